// The page's side of Tweak. It asks Fence's kernel for drawings, over a socket to the server of this page and with its login.
/* exported fenceTweak */

/** @typedef {{alive: boolean, html: string, outdated?: string}} Reply */
/**
 * @typedef {object} Offer
 * @property {string} id
 * @property {string} program
 * @property {number} tweak
 * @property {string} kernel
 * @property {string} form the controls as HTML
 * @property {string[]} formats those in which figures can be exported
 * @property {number} outputs how many the first drawing has
 * @property {boolean} figures whether it has a figure
 * @property {boolean} embedded whether it has sliders of its own, for a page without a kernel
 */
/** @typedef {HTMLInputElement | HTMLSelectElement} Control */
/**
 * @typedef {object} Shared What all controls of a page share.
 * @property {Map<string, Promise<(request: object) => Promise<Reply | null>>>} lines by kernel
 * @property {Map<string, (() => boolean)[]>} boxes by program: whether each still stands in its notebook
 */

/** @type {Shared} */
const shared = (/** @type {{fenceTweaks1?: Shared}} */ (globalThis).fenceTweaks1 ??= { lines: new Map(), boxes: new Map() });

/** @param {number} ms */
const later = (ms) => new Promise((go) => setTimeout(go, ms));

const unique = () => crypto.getRandomValues(new Uint32Array(4)).join("-"); // randomUUID needs https

/** @returns {string | undefined} the path of the Jupyter server, if this page has one */
const baseUrl = () => JSON.parse(document.getElementById("jupyter-config-data")?.textContent || "null")?.baseUrl ??
  document.body.dataset.baseUrl;

/**
 * @param {string} kernel
 * @returns {Promise<(request: object) => Promise<Reply | null>>} asks the kernel; null means that the line broke
 */
const connect = (kernel) => new Promise((opened) => {
  const session = unique();
  /** @type {Map<string, (reply: Reply | null) => void>} */
  const waiting = new Map();
  const server = location.origin.replace(/^http/, "ws") + baseUrl();
  const socket = new WebSocket(`${server}api/kernels/${kernel}/channels?session_id=${session}`);
  const drop = () => {
    socket.onclose = socket.onmessage = null;
    socket.close();
    shared.lines.delete(kernel);
    waiting.forEach((done) => done(null));
    opened(async () => null);
  };
  socket.onclose = drop;
  socket.onmessage = (event) => {
    if (typeof event.data !== "string") return;
    const { header, parent_header: parent, content } = JSON.parse(event.data);
    if (header.msg_type === "shutdown_reply" || ["restarting", "dead"].includes(content.execution_state)) return drop();
    if (parent.msg_type === "execute_request" && content.execution_state === "idle") {
      document.dispatchEvent(new Event(`fence-cell-ended-${kernel}`));
    }
    waiting.get(parent.msg_id)?.(content);
    waiting.delete(parent.msg_id);
  };
  socket.onopen = () => opened((content) => new Promise((done) => {
    const header = { msg_id: unique(), msg_type: "fence_request", session, username: "", version: "5.3", date: new Date() };
    waiting.set(header.msg_id, done);
    socket.send(JSON.stringify({ channel: "shell", header, parent_header: {}, metadata: {}, content }));
  }));
});

/**
 * @param {Offer} offer
 * @param {object} request
 */
const ask = async ({ kernel, program }, request) => {
  const line = shared.lines.get(kernel) ?? connect(kernel);
  shared.lines.set(kernel, line);
  return (await line)({ program, ...request });
};

/**
 * Ends the program when its outputs are cleared or its cell is deleted, but not when the notebook is closed.
 * @param {Offer} offer
 * @param {HTMLElement} box
 */
const watch = (offer, box) => {
  const known = shared.boxes.get(offer.program), boxes = known ?? [];
  const cell = box.closest(".jp-Cell"), notebook = box.closest(".jp-Notebook, #notebook");
  // Lab takes collapsed outputs off the page, and shows those of a moved cell anew.
  boxes.push(() => box.isConnected || Boolean(cell?.isConnected && box.closest(".jp-OutputArea")));
  shared.boxes.set(offer.program, boxes);
  if (known) return;
  let missed = 0;
  const timer = setInterval(() => {
    missed = boxes.some((stands) => stands()) ? 0 : missed + 1;
    if (missed < 3) return;
    clearInterval(timer);
    shared.boxes.delete(offer.program);
    if (notebook?.isConnected) ask(offer, { end: true });
  }, 500);
};

/**
 * Hides the outputs of the first drawing. They stay in the notebook's file.
 * @param {HTMLElement} box
 * @param {number} count
 * @param {number} [tries] how often to look again for outputs that the page has not shown yet
 */
const hideFirst = (box, count, tries = 50) => {
  let left = count;
  let output = box.closest(".jp-OutputArea-child, .output_area")?.nextElementSibling;
  for (; left > 0 && output instanceof HTMLElement; output = output.nextElementSibling) {
    if (output.querySelector('.output_stream, [data-mime-type^="application/vnd.jupyter.std"]')) continue;
    output.style.display = "none";
    left--;
  }
  if (left > 0 && tries > 0) setTimeout(hideFirst, 100, box, count, tries - 1);
};

/** @param {Control} c */
const textOf = (c) => (c instanceof HTMLInputElement && c.type === "checkbox" ? String(c.checked) : c.value);

/** @param {Control} c */
const writeValue = (c) => {
  const shown = c.parentElement?.querySelector("output"), x = Number(c.value);
  if (!shown) return;
  const rounded = (/** @type {number} */ y) => Number(y.toPrecision(12));
  if (c.dataset.fence !== "duration") shown.textContent = c.value;
  else shown.textContent = x !== 0 && Math.abs(x) < 1 ? rounded(x * 1000) + " ms" : rounded(x) + " s";
};

/**
 * @param {Control} c
 * @param {string} [text]
 */
const setText = (c, text = "") => {
  if (c instanceof HTMLInputElement && c.type === "checkbox") c.checked = text === "true";
  else c.value = text;
};

/**
 * Stores the values of the controls for as long as the tab is open, or returns them. The key names the running program,
 * so a cell that is run again starts from its initial values.
 * @param {Offer} offer
 * @param {string[]} [values]
 * @returns {string[] | null}
 */
const remember = ({ kernel, id }, values) => {
  const key = `${id}-${kernel}`;
  try {
    if (values) sessionStorage.setItem(key, JSON.stringify(values));
    return JSON.parse(sessionStorage.getItem(key) ?? "null");
  } catch {
    return null; // the browser refuses storage
  }
};

/** @param {Reply | null} reply */
const trouble = (reply) => reply?.alive ? "" : reply ?
  reply.outdated ?? "These controls have ended. Run the cell again." :
  "The kernel does not answer. If it was restarted, run the cell again.";

/**
 * Makes the Export button work.
 * @param {Offer} offer
 * @param {HTMLElement} box
 * @param {Control[]} controls
 */
const enableExport = (offer, box, controls) => {
  const button = /** @type {HTMLButtonElement} */ (box.querySelector("[data-export]"));
  const format = /** @type {HTMLSelectElement} */ (box.querySelector("[data-format]"));
  const note = /** @type {HTMLElement} */ (box.querySelector("[data-note]"));
  format.append(...offer.formats.map((name) => new Option(name.toUpperCase(), name)));
  button.addEventListener("click", async () => {
    note.textContent = "Exporting …";
    const step = { tweak: offer.tweak, values: controls.map(textOf), resting: true, export: format.value };
    const reply = await ask(offer, { step });
    const answer = new DOMParser().parseFromString(reply?.html ?? "", "text/html");
    note.textContent = trouble(reply) || answer.body.textContent;
  });
};

/**
 * Waits until a picture can be painted at once; before that it would flicker. Waiting for decode() would cost a frame more.
 * @param {HTMLImageElement} img
 */
const loaded = (img) => new Promise((go) => {
  img.decoding = "sync";
  if (img.complete) go(null);
  for (const kind of ["load", "error"]) img.addEventListener(kind, go);
});

/**
 * Keeps keys from the page, where an arrow would go to the next cell. Those with Ctrl or Cmd, as for saving, stay the page's.
 * @param {HTMLElement} bar
 */
const keepKeys = (bar) => {
  const keep = (/** @type {KeyboardEvent} */ e) => {
    if (bar.toggleAttribute("data-lm-suppress-shortcuts", !e.ctrlKey && !e.metaKey)) e.stopPropagation();
  };
  bar.addEventListener("keydown", keep);
  bar.addEventListener("keyup", keep);
};

/**
 * Puts the controls into a box, and draws whenever one moves: one request at a time, for the latest values.
 * @param {Offer} offer
 * @param {HTMLElement} box
 */
const operate = (offer, box) => {
  box.innerHTML = `<div data-lm-suppress-shortcuts="true" style="display:flex;flex-wrap:wrap;gap:0.4em 1.5em;align-items:center;
    padding:0.4em 0">${offer.form}<button type="button" data-reset>Reset</button><span data-exporter hidden>
    <button type="button" data-export>Export</button> <select data-format aria-label="format to export"></select>
    </span><small data-note role="status"></small></div><div data-view></div>`;
  const controls = [.../** @type {NodeListOf<Control>} */ (box.querySelectorAll("[data-fence]"))];
  const [button, exporter, note, view] = ["reset", "exporter", "note", "view"]
    .map((part) => /** @type {HTMLElement} */ (box.querySelector(`[data-${part}]`)));
  const waiting = "Drawing … Interrupt the kernel to stop.";
  let busy = false, moved = false, outdated = false, rest = 0;
  const draw = async (/** @type {boolean} */ resting) => {
    clearTimeout(rest);
    moved = busy;
    if (busy) return;
    busy = true;
    const slow = setTimeout(() => (note.textContent = waiting), 700);
    const reply = await ask(offer, { step: { tweak: offer.tweak, values: controls.map(textOf), resting } });
    clearTimeout(slow);
    outdated = Boolean(reply?.outdated);
    if (reply?.alive) {
      const drawing = document.createRange().createContextualFragment(reply.html); // unlike innerHTML, it runs scripts
      await Promise.all([...drawing.querySelectorAll("img")].map(loaded));
      view.replaceChildren(drawing);
      hideFirst(box, offer.outputs);
      if (view.querySelector("img")) exporter.hidden = false;
    }
    if (!resting || !reply?.alive || note.textContent === waiting) note.textContent = trouble(reply);
    busy = false;
    if (moved) draw(false);
    else if (reply?.alive && !resting && view.querySelector("img")) rest = setTimeout(draw, 200, true);
  };
  const changed = () => {
    controls.forEach(writeValue);
    remember(offer, controls.map(textOf));
    draw(false);
  };
  // A cell may have changed what the controls use, or have undone such a change.
  document.addEventListener(`fence-cell-ended-${offer.kernel}`, async () => {
    if (shared.boxes.has(offer.program) && ((await ask(offer, {}))?.outdated || outdated)) draw(false);
  });
  const kept = remember(offer);
  if (kept) controls.forEach((c, i) => setText(c, kept[i]));
  if (kept || offer.embedded) draw(true);
  exporter.hidden = !offer.figures;
  enableExport(offer, box, controls);
  controls.forEach(writeValue);
  controls.forEach((c) => c.addEventListener("input", changed));
  button.addEventListener("click", () => {
    controls.forEach((c) => setText(c, c.dataset.initial));
    changed();
  });
  keepKeys(/** @type {HTMLElement} */ (button.parentElement));
};

/**
 * Replaces the line on how to get the controls by the controls, if their program is there.
 * @param {Offer} offer
 */
const fenceTweak = async (offer) => {
  if (baseUrl() === undefined) return;
  const find = () => /** @type {HTMLElement | null} */ (document.querySelector(`.${offer.id}:not([data-taken])`));
  for (let i = 0; i < 60 && !find(); i++) await later(50); // a page may run a script before it shows its output
  const box = find();
  if (!box) return;
  box.dataset.taken = "";
  watch(offer, box);
  if ((await ask(offer, {}))?.alive) operate(offer, box);
};
