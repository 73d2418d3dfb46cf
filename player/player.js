// The script of the page: it shows, hides and moves what is there, and draws nothing.

/**
 * @typedef {{id: string, shows: Record<string, [number, number]>,
 *   outcomes: Record<string, {from: number, text: string}[]>}} Race
 * @typedef {{trials: number, writes: number, margins: string[], rows: Record<string, [number, number][]>,
 *   limits: Record<string, string[]>}} Board
 * @typedef {{at: number, text: string}} Step
 */

/** @param {string} id @returns {HTMLElement} */
const the = (id) => /** @type {HTMLElement} */ (document.getElementById(id));

/** @type {{races: Race[], board: Board | null, extents: [number, number][] | null}} */
const data = JSON.parse(the("data").textContent ?? "");
const OFF = -1;
const grouped = new Intl.NumberFormat("en");
const still = matchMedia("(prefers-reduced-motion: reduce)").matches;

// What the reader has chosen, and the address says: a race, a margin of the dial, and whether there is a fence.
const chosen = { race: 0, margin: OFF, fence: false };

/** @type {HTMLElement[][]} */
const scenes = [[.../** @type {HTMLCollectionOf<HTMLElement>} */ (the("race").children)]];
let [scene, story] = scenes[0];
let now = 0;
/** @type {Step[]} */
let steps = [];
/** @type {{mark: Element, at: number, shown: boolean}[]} */
let flags = [];
/** @type {number | undefined} */
let playing;

/** Reports whether a mark belongs only to other margins. @param {HTMLElement} mark @param {number} margin */
const isGone = ({ dataset }, margin) => margin < Number(dataset.low) || margin >= Number(dataset.high);

/** Returns the headings and sentences of the race at a setting. @param {number} margin @param {boolean} fence */
const told = (margin, fence) => [...story.querySelectorAll("li")]
  .filter((li) => !isGone(li, margin) && li.dataset.fence !== (fence ? "off" : "on"));

/**
 * Returns one step for each instant that has sentences, with all of them.
 * @param {number} margin @param {boolean} fence @returns {Step[]}
 */
function stepsOf(margin, fence) {
  const sentences = told(margin, fence).filter((li) => li.classList.contains("step"));
  return [...Map.groupBy(sentences, (li) => Number(li.dataset.at))]
    .map(([at, items]) => ({ at, text: items.map((li) => li.textContent?.trim()).join(" ") }));
}

/** Lays all that the race can say, at any setting, invisibly under the current sentence. */
function reserveRoom() {
  const margins = new Set([...story.querySelectorAll("li")].map((li) => Number(li.dataset.low ?? OFF)));
  const all = [...margins].flatMap((margin) => [...stepsOf(margin, false), ...stepsOf(margin, true)]);
  const texts = new Set(all.map((s) => s.text));
  const copies = [...texts].map((textContent) => Object.assign(document.createElement("p"), { textContent }));
  the("narration").replaceChildren(the("say"), ...copies);
}

/** Shows a race: what the margin and the fence leave of it. */
function show() {
  if (!scenes[chosen.race]) {
    const copy = /** @type {HTMLTemplateElement} */ (the(`race-${chosen.race}`)).content.cloneNode(true);
    scenes[chosen.race] = [.../** @type {HTMLCollectionOf<HTMLElement>} */ (/** @type {DocumentFragment} */ (copy).children)];
  }
  if (scene !== scenes[chosen.race][0]) {
    [scene, story] = scenes[chosen.race];
    the("race").replaceChildren(scene, story);
    reserveRoom();
  }
  document.body.classList.toggle("fenced", chosen.fence);
  for (const mark of the("race").querySelectorAll("[data-low]")) {
    mark.classList.toggle("gone", isGone(/** @type {HTMLElement} */ (mark), chosen.margin));
  }
  steps = stepsOf(chosen.margin, chosen.fence);
  const title = told(chosen.margin, chosen.fence).find((li) => li.classList.contains("title"));
  the("title").textContent = title?.textContent?.trim() ?? document.title;
  flags = [...scene.querySelectorAll("[data-at]")]
    .map((mark) => ({ mark, at: Number(/** @type {HTMLElement} */ (mark).dataset.at), shown: !mark.classList.contains("later") }));
  scene.ariaValueMax = String(steps.length);
  seek(now);
}

/** @returns {[number, number]} the beginning and the end of the race, in seconds */
const span = () => [Number(scene.dataset.from), Number(scene.dataset.to)];

/** @returns {number} how many pixels of a picture that scrolls are in view left of the playhead */
function pastInView() {
  const width = the("race").clientWidth;
  return width - Math.min(Number(scene.dataset.ahead), width / 2);
}

/**
 * Returns where the playhead stops, in order: at both ends, at each step, and between two steps wherever an event
 * would otherwise be scrolled past unseen.
 * @returns {number[]}
 */
function stops() {
  const [from, to] = span();
  const all = new Set([from, ...steps.map((s) => s.at), to]);
  const extents = data.extents ?? [];
  if (scene.offsetWidth > the("race").clientWidth) {
    const past = pastInView();
    const secondsPerPixel = (to - from) / scene.offsetWidth;
    for (const [at, reach] of extents) {
      const latest = at + Math.max(past - reach, 0) * secondsPerPixel;
      if (![...all].some((stop) => at <= stop && stop <= latest)) {
        all.add(extents.findLast(([other]) => other <= latest)?.[0] ?? at);
      }
    }
  }
  return [...all].sort((a, b) => a - b);
}

/** Moves the playhead, which nothing outruns. @param {number} at */
function seek(at) {
  const [from, to] = span();
  now = Math.min(Math.max(at, from), to);
  const share = (100 * (now - from)) / (to - from);
  const wide = "7px"; // so that an arrow that arrives at this instant is seen whole
  const past = /** @type {HTMLElement} */ (scene.querySelector(".past"));
  past.style.clipPath = `inset(0 max(4px, ${100 - share}% - ${wide}) 0 0)`;
  /** @type {HTMLElement} */ (scene.querySelector(".head")).style.left = `min(100% - 4px, ${share}% + ${wide})`;
  const view = the("race");
  if (scene.offsetWidth > view.clientWidth) {
    view.scrollLeft = (scene.offsetWidth * share) / 100 - pastInView();
  }
  for (const flag of flags) {
    if (flag.shown !== flag.at <= now) {
      flag.shown = !flag.shown;
      flag.mark.classList.toggle("later", !flag.shown);
    }
  }
  const i = steps.findLastIndex((s) => s.at <= now + 1e-6);
  const text = steps[i]?.text ?? "";
  if (the("say").textContent !== text) {
    the("say").ariaLive = document.activeElement === scene ? "off" : "polite"; // the playhead says it too
    the("say").textContent = text;
  }
  scene.ariaValueNow = String(i + 1);
  scene.ariaValueText = text;
}

function pause() {
  if (playing !== undefined) {
    cancelAnimationFrame(playing);
  }
  playing = undefined;
  the("play").textContent = "Play";
}

/** Plays from the playhead on, or from the beginning, in about ten seconds; more than 40 steps take a quarter of a second each. */
function play() {
  const [from, to] = span();
  if (now >= to) {
    seek(from);
  }
  const route = [now, ...stops().filter((at) => at > now)];
  const each = Math.min(1400, Math.max(250, 10000 / route.length));
  const begun = performance.now();
  the("play").textContent = "Pause";
  const frame = (/** @type {number} */ time) => {
    const passed = Math.max(0, time - begun) / each;
    const i = Math.floor(passed);
    if (i >= route.length - 1) {
      pause();
      seek(to);
      return;
    }
    seek(route[i] + (still ? 0 : (route[i + 1] - route[i]) * (passed - i)));
    playing = requestAnimationFrame(frame);
  };
  playing = requestAnimationFrame(frame);
}

/** Goes to the next event, or to the one before. @param {number} way */
function step(way) {
  pause();
  seek((way > 0 ? stops().find((at) => at > now + 1e-6) : stops().findLast((at) => at < now - 1e-6)) ?? now);
}

/** Shows the counts at the margin. @param {Board} board */
function count(board) {
  const margin = board.margins[Math.max(chosen.margin, 0)];
  const check = chosen.margin > OFF;
  const most = [board.rows.unprotected[0][0], board.writes]; // of which the bars are shares
  const posture = check ? (chosen.fence ? "check+fencing" : "check") : chosen.fence ? "fencing" : "unprotected";
  for (const row of /** @type {NodeListOf<HTMLElement>} */ (document.querySelectorAll("[data-posture]"))) {
    const name = row.dataset.posture ?? "";
    const at = Math.min(Math.max(chosen.margin, 0), board.rows[name].length - 1);
    const pair = board.rows[name][at];
    const outcome = data.races[chosen.race].outcomes[name].findLast((o) => o.from <= Math.max(chosen.margin, 0));
    const [destroyed, stopped, thisRace] = row.querySelectorAll("td");
    if (thisRace.textContent !== outcome?.text) {
      thisRace.textContent = outcome?.text ?? "";
    }
    [destroyed, stopped].forEach((cell, i) => {
      cell.textContent = grouped.format(pair[i]) + (i === 0 ? board.limits[name][at] : "");
      cell.style.setProperty("--share", String(pair[i] / Math.max(most[i], pair[i], 1)));
    });
    row.ariaCurrent = String(row.dataset.posture === posture);
  }
  the("race").style.setProperty("--margin", String(Math.max(chosen.margin, 0) / board.margins.length));
  point(board, board.rows[posture][Math.max(chosen.margin, 0)], board.limits[posture][Math.max(chosen.margin, 0)]);
  const text = check ? `writes only with more than ${margin} left` : "off";
  the("insists").textContent = text;
  const dial = /** @type {HTMLInputElement} */ (the("margin"));
  dial.value = String(chosen.margin);
  dial.ariaValueText = text;
  the("fence").ariaChecked = String(chosen.fence);
}

/**
 * Moves the point on each curve, and writes its count above it. Without a check there is a count and no point.
 * @param {Board} board @param {[number, number]} pair newer work overwritten, and writes stopped
 * @param {string} limit follows the count of overwritten work
 */
function point(board, pair, limit) {
  for (const figure of /** @type {NodeListOf<HTMLElement>} */ (document.querySelectorAll("[data-count]"))) {
    const n = pair[Number(figure.dataset.count)];
    const share = n / Number(figure.dataset.most);
    const dot = /** @type {HTMLElement} */ (figure.querySelector("i"));
    dot.hidden = chosen.margin === OFF;
    figure.classList.toggle("beyond", share > 1);
    dot.style.left = `${(100 * chosen.margin) / (board.margins.length - 1)}%`;
    dot.style.bottom = `${100 * Math.min(share, 1)}%`;
    const value = /** @type {HTMLElement} */ (figure.querySelector("strong"));
    const isShare = figure.dataset.count === "1";
    value.textContent = isShare ? `${Math.round(100 * share)} %` : grouped.format(n);
    value.appendChild(document.createElement("span")).textContent = isShare ? "" : limit;
  }
}

/** Shows what is chosen. */
function choose() {
  show();
  if (data.board) {
    count(data.board);
  }
}

/** Records the reader's choice in the address. A note on the earlier address or choice no longer applies. */
function keep() {
  the("note").textContent = "";
  if (!data.board) {
    return;
  }
  const margin = chosen.margin === OFF ? "off" : data.board.margins[chosen.margin];
  try {
    history.replaceState(null, "", `#race=${data.races[chosen.race].id}&margin=${margin}&fence=${chosen.fence ? "on" : "off"}`);
  } catch {
    // A page inside a notebook has no address.
  }
}

/** @param {string} text a duration such as 1m30s or 1500ms @returns {number} its nanoseconds */
function nanoseconds(text) {
  /** @type {Record<string, number>} */
  const units = { ns: 1, us: 1e3, "µs": 1e3, ms: 1e6, s: 1e9, m: 60e9, h: 3600e9 };
  const parts = (text.match(/[\d.]+[^\d.]*|.+/g) ?? [text]).map((part) => /^([\d.]+)(.*)$/.exec(part) ?? []);
  return Math.round(parts.reduce((sum, [, number, unit]) => sum + Number(number) * units[unit], 0));
}

/** Reads the address, and says what of it this page does not have. What it leaves out is as at the start. */
function read() {
  const unknown = [];
  Object.assign(chosen, { race: 0, margin: OFF, fence: false });
  for (const [key, value] of new URLSearchParams(location.hash.slice(1))) {
    const margin = data.board?.margins.map(nanoseconds).findIndex((m) => m === nanoseconds(value)) ?? OFF;
    const race = data.races?.findIndex((r) => r.id === value) ?? OFF;
    if (key === "race" && race >= 0) {
      chosen.race = race;
    } else if (key === "margin" && (value === "off" || margin >= 0)) {
      chosen.margin = margin;
    } else if (key === "fence" && (value === "on" || value === "off")) {
      chosen.fence = value === "on";
    } else {
      unknown.push(`${key}=${value}`);
    }
  }
  the("note").textContent = unknown.length ? `This page does not have ${unknown.join(", ")}, which its address asks for.` : "";
}

/** Finds the next race of a kind, at the margin chosen if there is one. @param {string} kind */
function findRace(kind) {
  const all = data.races.map((race, i) => ({ i, shows: race.shows[kind] })).filter((r) => r.shows);
  const fits = all.filter(({ shows: [low, high] }) => low <= chosen.margin && chosen.margin < high);
  const from = fits.length ? fits : all;
  const { i, shows: [low, high] } = from.find((r) => r.i > chosen.race) ?? from[0];
  const movesMargin = fits.length === 0 && chosen.margin !== OFF;
  chosen.race = i;
  chosen.margin = Math.min(Math.max(chosen.margin, low), high - 1);
  start();
  keep();
  if (movesMargin) {
    the("note").textContent = "This page has no example at that margin, so the margin was moved.";
  }
  the("race").scrollIntoView({ block: "nearest" });
  the("title").scrollIntoView({ block: "nearest" });
}

/** Plays what is chosen from its beginning. */
function start() {
  pause();
  choose();
  seek(span()[0]);
  play();
}

/** Follows a pointer that drags the playhead. @param {PointerEvent} e */
function drag(e) {
  if (e.buttons & 1 && scene.contains(/** @type {Node} */ (e.target))) {
    pause();
    const box = scene.getBoundingClientRect();
    const [from, to] = span();
    seek(from + ((e.clientX - box.left) / box.width) * (to - from));
  }
}

the("race").addEventListener("pointerdown", drag);
the("race").addEventListener("pointermove", drag);
// The picture is a slider and takes all of these keys. Elsewhere only left, right and those of a presenter's clicker go from event to
// event; the others scroll the page.
addEventListener("keydown", (e) => {
  const [from, to] = span();
  /** @type {Record<string, () => void>} */
  const keys = {
    ArrowRight: () => step(1), PageDown: () => step(1), ArrowLeft: () => step(-1), PageUp: () => step(-1),
    ...(e.target === scene && {
      ArrowUp: () => step(1), ArrowDown: () => step(-1), " ": () => the("play").click(),
      Home: () => { pause(); seek(from); }, End: () => { pause(); seek(to); },
    }),
  };
  if (keys[e.key] && e.target !== the("margin") && !e.altKey && !e.ctrlKey && !e.metaKey) {
    e.preventDefault();
    keys[e.key]();
  }
});
the("play").addEventListener("click", () => (playing === undefined ? play() : pause()));
the("back").addEventListener("click", () => step(-1));
the("next").addEventListener("click", () => step(1));
if (data.board) {
  the("margin").addEventListener("input", (e) => {
    chosen.margin = Number(/** @type {HTMLInputElement} */ (e.target).value);
    choose();
  });
  the("margin").addEventListener("change", keep);
  the("fence").addEventListener("click", () => {
    chosen.fence = !chosen.fence;
    choose();
    keep();
  });
  for (const button of /** @type {NodeListOf<HTMLElement>} */ (document.querySelectorAll("[data-find]"))) {
    button.addEventListener("click", () => findRace(button.dataset.find ?? ""));
  }
}
addEventListener("hashchange", () => {
  read();
  start();
});
// A picture that scrolls hides each text that an edge of the view would cut.
const edges = new IntersectionObserver((entries) => {
  for (const { target, intersectionRatio } of entries) {
    target.classList.toggle("cut", intersectionRatio < 0.99);
  }
}, { root: the("race"), rootMargin: "20px 0px", threshold: 0.99 });
document.querySelectorAll(".gutter + #race text").forEach((text) => edges.observe(text));
const notebook = /** @type {HTMLIFrameElement | null} */ (frameElement);
if (notebook?.srcdoc) { // its frame becomes as high as the page
  new ResizeObserver(() => { notebook.style.height = `${document.documentElement.offsetHeight}px`; }).observe(document.documentElement);
}
document.body.classList.add("live");
reserveRoom();
read();
start();
