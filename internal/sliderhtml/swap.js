// Shows the state that the sliders select. The states were drawn beforehand; pack.go describes how they are stored.

/** @typedef {{name: string, values: string[], start: number}} Slider */
/**
 * @typedef {object} Packed
 * @property {Slider[]} sliders
 * @property {boolean} pin
 * @property {string} download
 * @property {string[]} templates
 * @property {[number, number, number][][][]} columns
 * @property {number[][] | null} differences
 * @property {number[][][]} states
 */
/** @typedef {{svg: string[], alt: string, tips: string[]}} Picture The SVG has one tag per element of the array. */
/** @typedef {{html: string[], pictures: Picture[]}} State */
/** @typedef {{x: number, y: number, width: number, height: number, text: string}} Tip */

/**
 * @template {keyof HTMLElementTagNameMap} K
 * @param {Element} parent
 * @param {K} tag
 * @param {string} style
 * @param {object} [properties]
 * @returns {HTMLElementTagNameMap[K]}
 */
const append = (parent, tag, style, properties) => {
  const element = document.createElement(tag);
  Object.assign(element, properties);
  element.style.cssText = style;
  return parent.appendChild(element);
};

/**
 * Keeps keys from Jupyter, where an arrow would go to the next cell. Those with Ctrl or Cmd stay Jupyter's.
 * @param {HTMLElement} element the one that has the focus; JupyterLab ignores the attribute on a parent
 */
const keepKeys = (element) => {
  element.toggleAttribute("data-lm-suppress-shortcuts", true);
  element.addEventListener("keydown", (e) => {
    if (element.toggleAttribute("data-lm-suppress-shortcuts", !e.ctrlKey && !e.metaKey)) e.stopPropagation();
  });
};

/**
 * @param {string} base64
 * @returns {Promise<Packed>}
 */
const unzip = (base64) => {
  const bytes = Uint8Array.from(atob(base64), (c) => c.charCodeAt(0));
  return new Response(new Blob([bytes]).stream().pipeThrough(new DecompressionStream("gzip"))).json();
};

/**
 * @param {Packed} packed
 * @returns {(index: number) => State}
 */
const stateReader = ({ templates, columns, differences, states }) => {
  const pieces = templates.map((template) => template.split("\0"));
  const sums = (differences ?? []).map((steps) => {
    let sum = 0;
    return [0, ...steps.map((step) => (sum += step))];
  });
  // A column has a row only for the states that use it.
  const rowCounts = columns.map((occurrences) => occurrences.map(() => 0));
  const rows = states.map((lists) => {
    const seen = new Uint32Array(templates.length);
    return lists.flat().filter((id) => pieces[id].length > 1).map((id) => rowCounts[id][seen[id]++]++);
  });
  return (index) => {
    const seen = new Uint32Array(templates.length);
    let next = 0;
    const fill = (/** @type {number} */ id) => {
      if (pieces[id].length === 1) return templates[id];
      const row = rows[index][next++];
      return columns[id][seen[id]++].reduce(
        (text, [first, factor, sum], i) => text + (first + factor * (sums[sum][row] ?? 0)) / 1e6 + pieces[id][i + 1],
        pieces[id][0]);
    };
    const [html, ...lists] = states[index].map((ids) =>
      Array.from({ length: ids.length / 2 }, (_, i) => fill(ids[2 * i]) + fill(ids[2 * i + 1])));
    const pictures = Array.from({ length: lists.length / 3 },
      (_, i) => ({ svg: lists[3 * i], alt: lists[3 * i + 1][0], tips: lists[3 * i + 2] }));
    return { html, pictures };
  };
};

/**
 * Splits a picture into the opening tags of its root and its group, and the children of that group.
 * @param {Picture} picture
 */
const splitPicture = ({ svg }) => {
  const group = svg.findIndex((tag) => tag.startsWith("<g "));
  /** @type {string[]} */
  const marks = [];
  let depth = 0;
  for (const tag of svg.slice(group + 1, svg.lastIndexOf("</g>\n"))) {
    if (depth === 0) marks.push(tag);
    else marks[marks.length - 1] += tag;
    if (tag.startsWith("<g ")) depth++;
    if (tag.startsWith("</g>")) depth--;
  }
  return { opening: svg.find((tag) => tag.startsWith("<svg ")) + svg[group], marks };
};

/**
 * Returns a function that sets the children of a group. It leaves those that stay in place, because laying out text
 * takes most of the time of a step.
 * @param {Element} group
 * @returns {(marks: string[]) => void}
 */
const childSetter = (group) => {
  /** @type {string[]} */
  let shown = [];
  return (marks) => {
    /** @type {Map<string, Element[]>} */
    const unused = new Map(shown.map((mark) => [mark, []]));
    [...group.children].forEach((child, i) => unused.get(shown[i])?.push(child));
    const reused = marks.map((mark) => unused.get(mark)?.shift());
    unused.forEach((children) => children.forEach((child) => child.remove()));
    const fresh = /** @type {Element} */ (group.cloneNode());
    fresh.innerHTML = marks.filter((_, i) => !reused[i]).map((mark) => mark.trim()).join("");
    let next = group.firstElementChild;
    for (const child of reused) {
      if (child && child === next) next = next.nextElementSibling;
      else group.insertBefore(child ?? fresh.children[0], next);
    }
    shown = marks;
  };
};

/**
 * Returns the marks that only the pinned picture has, in grey and without text. Bars, cells and boxes lose their
 * fill, which would cover the current ones.
 * @param {Picture} pinned
 * @param {string[]} marks those of the current picture
 */
const ghostOf = (pinned, marks) => {
  const current = new Set(marks);
  const areas = pinned.tips.map(parseTip).filter((tip) => tip.width > 0);
  const fillsArea = (/** @type {string} */ mark) => {
    const corners = /^<path d="M([\d.]+),([\d.]+)L([\d.]+),\2L\3,[^>]*"fill:#\w+"/.exec(mark);
    if (!corners) return false;
    const [left, bottom, right] = corners.slice(1).map(Number);
    const widestMarker = 8, slack = 0.2; // points; tips are rounded
    return Math.abs(right - left) > widestMarker ||
      areas.some(({ x, y }) => Math.abs(left - x) < slack && Math.abs(bottom - y) < slack);
  };
  return splitPicture(pinned).marks.filter((mark) => !current.has(mark) && !mark.includes("<text") && !fillsArea(mark))
    .map((mark) => mark.replace(/(fill|stroke):#(?!FFFFFF)\w+/g, "$1:#777777"));
};

/**
 * @param {string} line
 * @returns {Tip}
 */
const parseTip = (line) => {
  const [x, y, width, height] = line.split(/\s/, 4).map(Number);
  return { x, y, width, height, text: line.slice(line.indexOf("\t") + 1) };
};

/**
 * Shows the tip of the mark that the reader points at, touches, or selects with the arrow keys.
 * @param {HTMLElement} slot
 * @returns {(lines: string[], group: SVGGElement) => void} sets the tips, and the group that has their coordinates
 */
const tipViewer = (slot) => {
  const reach = 24; // pixels
  const floating = "position:absolute;display:none;pointer-events:none;box-sizing:border-box;";
  const ring = append(slot, "div", floating + "border:2px solid #111;outline:1px solid #fff");
  const box = append(slot, "div", floating + "z-index:1;width:max-content;max-width:100%;padding:4px 8px;" +
    "border-radius:4px;background:#222;color:#fff;font:13px/1.4 system-ui,sans-serif;white-space:pre-line",
  { className: "swap-tip", role: "status" });
  let lines = /** @type {string[]} */ ([]), group = /** @type {SVGGElement | null} */ (null), selected = -1;

  const locateTips = () => {
    const matrix = group?.getScreenCTM() ?? undefined; // it also undoes the flip of the y axis
    return lines.map(parseTip).map(({ x, y, width, height, text }) => {
      const from = new DOMPoint(x, y + height).matrixTransform(matrix);
      const to = new DOMPoint(x + width, y).matrixTransform(matrix);
      return { x: from.x, y: from.y, width: to.x - from.x, height: to.y - from.y, text };
    });
  };
  const select = (/** @type {number} */ index) => {
    selected = index < lines.length ? index : -1;
    ring.style.display = box.style.display = selected < 0 ? "none" : "block";
    if (selected < 0) return;
    const tips = locateTips(), tip = tips[selected], frame = slot.getBoundingClientRect();
    const covered = tips.filter((t) => Math.hypot(t.x - tip.x, t.y - tip.y, t.width - tip.width) < 1);
    box.textContent = covered.slice(0, 4).map((t) => t.text).join("\n\n");
    const pad = tip.width > 0 ? 0 : 7, x = tip.x - frame.x - pad, y = tip.y - frame.y - pad;
    const width = tip.width + 2 * pad, height = tip.height + 2 * pad, above = y - box.offsetHeight - 6;
    const left = Math.max(0, Math.min(x + (width - box.offsetWidth) / 2, frame.width - box.offsetWidth));
    Object.assign(ring.style,
      { left: `${x}px`, top: `${y}px`, width: `${width}px`, height: `${height}px`, borderRadius: `${pad}px` });
    Object.assign(box.style, { left: `${left}px`, top: `${above >= 0 ? above : y + height + 6}px` });
  };
  slot.onpointermove = slot.onpointerdown = ({ clientX, clientY }) => {
    const distances = locateTips().map(({ x, y, width, height }) =>
      Math.hypot(Math.max(x - clientX, 0, clientX - x - width), Math.max(y - clientY, 0, clientY - y - height)));
    select(distances.indexOf(distances.reduce((a, b) => Math.min(a, b), reach)));
  };
  slot.onpointerleave = (e) => {
    if (e.pointerType !== "touch") select(-1); // a finger leaves as soon as it is lifted
  };
  slot.onblur = () => select(-1);
  slot.onkeydown = (e) => {
    const last = lines.length - 1, forward = Math.min(selected + 1, last), back = Math.max(selected - 1, 0);
    const to = { ArrowRight: forward, ArrowDown: forward, ArrowLeft: back, ArrowUp: back, Home: 0, End: last,
      Escape: -1 }[e.key];
    if (to === undefined || e.altKey || e.ctrlKey || e.metaKey) return;
    e.preventDefault();
    select(to);
  };
  keepKeys(slot);
  Object.assign(slot, { tabIndex: 0, role: "group", ariaLabel: "Figure. The arrow keys read out its values." });
  return (newLines, newGroup) => {
    lines = newLines;
    group = newGroup;
    select(selected);
  };
};

/**
 * Replaces the image in a slot by inline SVG.
 * @param {HTMLElement} slot
 * @returns {(picture: Picture, pinned?: Picture) => void}
 */
const pictureViewer = (slot) => {
  let opened = "";
  /** @type {ReturnType<typeof childSetter>[]} */
  let setters = [];
  /** @type {ReturnType<typeof tipViewer> | undefined} */
  let setTips;
  const width = slot.firstElementChild?.getAttribute("width");
  Object.assign(slot.style, { position: "relative", maxWidth: width ? `${width}px` : "" });
  return (picture, pinned) => {
    const { opening, marks } = splitPicture(picture);
    if (opening !== opened) {
      opened = opening;
      slot.firstElementChild?.remove();
      slot.insertAdjacentHTML("afterbegin", `${opening}<g></g><g class="swap-pinned" opacity="0.5"></g></g></svg>`);
      setters = [...slot.querySelectorAll("g > g")].map(childSetter);
    }
    const svg = /** @type {SVGSVGElement} */ (slot.firstElementChild);
    Object.assign(svg.style, { width: width ? "100%" : "", maxWidth: "100%", height: "auto" });
    svg.setAttribute("aria-label", picture.alt);
    setters[0](marks);
    setters[1](pinned ? ghostOf(pinned, marks) : []);
    if (picture.tips.length > 0) setTips ??= tipViewer(slot);
    setTips?.(picture.tips, /** @type {SVGGElement} */ (svg.firstElementChild));
  };
};

/**
 * @param {Element} bar
 * @param {Slider} slider
 */
const addSlider = (bar, { name, values, start }) => {
  const label = append(bar, "label", "display:flex;flex:1 1 18em;flex-wrap:wrap;min-width:0;max-width:40em;" +
    "gap:0 0.6em;align-items:center;overflow-wrap:anywhere");
  append(label, "span", "", { textContent: name });
  // With autocomplete, a browser that returns to the page may move the thumb back without sending an event.
  const input = append(label, "input", "flex:1;min-width:5em;height:2em",
    { type: "range", autocomplete: "off", max: String(values.length - 1), value: String(start), ariaLabel: name });
  const longest = Math.max(...values.map((value) => value.length));
  // A fixed width keeps the slider still under the pointer.
  const output = append(label, "output", `flex:0 1 ${Math.min(longest + 1, 24)}ch`, { ariaHidden: "true" });
  keepKeys(input);
  return { name, values, input, output };
};

/**
 * @param {Element} bar
 * @param {string} textContent
 * @param {() => void} onclick
 */
const addButton = (bar, textContent, onclick) => {
  const button = append(bar, "button", "font:inherit;min-height:2em;min-width:4.5em", { textContent, onclick });
  button.type = "button";
  keepKeys(button);
  return button;
};

/** @param {Picture} picture */
const asSVG = async (picture) => new Blob(picture.svg, { type: "image/svg+xml" });

/**
 * Returns a picture with a line below it that names the sliders' values, which only the page would show.
 * @param {Picture} picture
 * @param {string} setting
 */
const labelled = async (picture, setting) => {
  const source = await (await asSVG(picture)).text();
  const svg = new DOMParser().parseFromString(source, "image/svg+xml").documentElement;
  const [left, top, width, height] = (svg.getAttribute("viewBox") ?? "").split(" ").map(Number);
  if (setting === "" || !(height > 0)) return svg;
  const line = 12, size = svg.getAttribute("height") ?? "";
  svg.setAttribute("viewBox", `${left} ${top} ${width} ${height + line}`);
  svg.setAttribute("height", size.replace(/[\d.]+/, (n) => String(Number(n) * (height + line) / height)));
  const add = (/** @type {string} */ tag, /** @type {Record<string, string | number>} */ attributes) => {
    const element = svg.appendChild(svg.ownerDocument.createElementNS(svg.namespaceURI, tag));
    for (const [name, value] of Object.entries(attributes)) element.setAttribute(name, String(value));
    return element;
  };
  add("rect", { x: left, y: top + height, width, height: line, fill: "white" });
  add("text", { x: left + 4, y: top + height + 8, "font-family": "sans-serif", "font-size": 8 }).textContent = setting;
  return svg;
};

/**
 * Returns a chunk of a PNG file.
 * @param {string} type
 * @param {Uint8Array} data
 */
const chunk = (type, data) => {
  const bytes = new Uint8Array(data.length + 12), view = new DataView(bytes.buffer);
  view.setUint32(0, data.length);
  bytes.set(new TextEncoder().encode(type), 4);
  bytes.set(data, 8);
  let crc = ~0;
  for (const byte of bytes.subarray(4, -4)) {
    crc ^= byte;
    for (let bit = 0; bit < 8; bit++) crc = crc & 1 ? (crc >>> 1) ^ 0xedb88320 : crc >>> 1;
  }
  view.setInt32(bytes.length - 4, ~crc);
  return bytes;
};

/**
 * Renders a picture at its paper size, with 300 pixels per inch. The file records that, and the picture's origin.
 * @param {Picture} picture
 * @param {string} setting
 * @returns {Promise<Blob>}
 */
const asPNG = async (picture, setting) => {
  const svg = await labelled(picture, setting);
  const image = new Image(), dpi = 300, scale = dpi / 96;
  image.src = "data:image/svg+xml," + encodeURIComponent(new XMLSerializer().serializeToString(svg));
  await image.decode();
  const canvas = Object.assign(document.createElement("canvas"),
    { width: Math.round(image.width * scale), height: Math.round(image.height * scale) });
  canvas.getContext("2d")?.drawImage(image, 0, 0, canvas.width, canvas.height);
  const png = await new Promise((resolve, reject) =>
    canvas.toBlob((blob) => blob ? resolve(blob) : reject(new Error("no PNG"))));
  const density = new DataView(new ArrayBuffer(9)), perMetre = Math.round(dpi / 0.0254);
  density.setUint32(0, perMetre);
  density.setUint32(4, perMetre);
  density.setUint8(8, 1); // the unit is the metre
  const texts = [...svg.getElementsByTagNameNS("urn:fence:figure", "entry")].map((entry) =>
    chunk("iTXt", new TextEncoder().encode(`${entry.getAttribute("key")}\0\0\0\0\0${entry.textContent}`)));
  const header = 33; // the signature and IHDR
  return new Blob([png.slice(0, header), chunk("pHYs", new Uint8Array(density.buffer)), ...texts, png.slice(header)],
    { type: "image/png" });
};

/**
 * @param {Blob} content
 * @param {string} name
 * @param {string} extension
 */
const download = (content, name, extension) => {
  const href = URL.createObjectURL(content);
  const file = name.replace(/[^\p{L}\p{N}.]+/gu, "-").slice(0, 160) + "." + extension;
  Object.assign(document.createElement("a"), { href, download: file }).click();
  setTimeout(() => URL.revokeObjectURL(href), 60_000);
};

/**
 * Adds the controls to an element from Set.Wrap. If its states cannot be read, the start state stays.
 * @param {HTMLElement} root
 */
const activate = async (root) => {
  const base64 = root.dataset.swapStates ?? "";
  delete root.dataset.swapStates; // so that the next copy of this script skips the element
  const packed = await unzip(base64), read = stateReader(packed);
  const slots = (/** @type {string} */ kind) =>
    [.../** @type {NodeListOf<HTMLElement>} */ (root.querySelectorAll(`[data-swap-${kind}]`))]
      .map((slot) => ({ slot, index: Number(slot.getAttribute(`data-swap-${kind}`)) }));
  const pictures = slots("picture").map(({ slot, index }) => ({ show: pictureViewer(slot), index }));
  const fragments = slots("html");
  const bar = /** @type {HTMLElement} */ (root.querySelector(".swap-controls"));
  bar.replaceChildren();
  bar.style.cssText = "display:flex;flex-wrap:wrap;gap:0.3em 1em;align-items:center";
  const sliders = packed.sliders.map((slider) => addSlider(bar, slider));
  const current = () => read(sliders.reduce((n, s) => n * s.values.length + s.input.valueAsNumber, 0));
  const setting = () => sliders.map((s) => `${s.name} ${s.output.textContent}`).join(", ");
  /** @type {State | undefined} */
  let pinned;
  const draw = () => {
    const state = current();
    for (const s of sliders) s.input.ariaValueText = s.output.textContent = s.values[s.input.valueAsNumber];
    for (const { slot, index } of fragments) slot.innerHTML = state.html[index];
    for (const { show, index } of pictures) show(state.pictures[index], pinned?.pictures[index]);
  };
  for (const s of sliders) s.input.oninput = draw;
  // Pin gets a row of its own, where its note cannot resize the sliders.
  const buttons = packed.pin ?
    append(bar, "div", "display:flex;flex:1 1 100%;gap:0.6em;align-items:center;margin-bottom:0.4em") : bar;
  if (packed.pin) {
    const button = addButton(buttons, "Pin", () => {
      pinned = pinned ? undefined : current();
      button.textContent = pinned ? "Unpin" : "Pin";
      note.textContent = pinned ? `Grey: ${setting()}` : "";
      draw();
    });
    const note = append(buttons, "small", "order:1", { role: "status" });
  }
  for (const [extension, encode] of Object.entries(packed.download ? { svg: asSVG, png: asPNG } : {})) {
    addButton(buttons, `Download ${extension.toUpperCase()}`, async () => {
      const name = `${packed.download.slice(0, 60)} ${setting()}`.trim();
      download(await encode(current().pictures[0], setting()), name, extension);
    });
  }
  draw();
};

/** @type {NodeListOf<HTMLElement>} */ (document.querySelectorAll("[data-swap-states]")).forEach(activate);
