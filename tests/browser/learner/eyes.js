// @ts-check
// What a learner sees of a lesson, and where on the screen. `mod.rs` decides what to do, and moves the mouse.

/** @typedef {{ x: number, y: number } | { why: string }} Aim */

/** Where a name is looked for, in the order of preference. An open dialog or menu covers the rest. */
const PLACES = {
  "in the menu": ".bench-menu button",
  "in the picture": ".stage [role=option], .plug button, #bench [data-name]",
  "in the details": ".part-side :is(button, summary, input)",
  "among the tabs": "[role=tab]",
  "in the panels": ":is(.part-centre, .part-dock, .part-tree) :is(button, summary, input, a, [role=treeitem], tr[id])",
  "in the lesson": "#lesson button",
  "in the bar": ".bar button",
};
const CONTROLS = "button, summary, input, [role=option]";
/** The simulated seconds after which a lab that never comes to rest counts as resting. */
const LONGEST_WAIT = 30 * 60;
/** The checks see only three moments a second, so a short state can be missed at the highest speed. */
const WATCHED_CLOSELY = 30;

/** @type {(selector: string, root?: ParentNode) => HTMLElement[]} */
const all = (selector, root = document) => /** @type {HTMLElement[]} */ ([...root.querySelectorAll(selector)]);
/** @type {(selector: string, root?: ParentNode) => HTMLElement[]} */
const visible = (selector, root) => all(selector, root).filter((it) => it.checkVisibility({ visibilityProperty: true }));
/** @type {(text?: string | null) => string} */
const tidy = (text) => (text ?? "").replace(/\s+/g, " ").trim();
/** Ignores what nobody reads aloud: the count of a fold, and the dots of a wizard. @type {(name: string) => string} */
const bare = (name) => tidy(name).replace(/ \(\d+\)$|…$/, "");

/** @type {(node: Node) => string} */
function written(node) {
  if (!(node instanceof Element)) return node instanceof Text ? node.data : "";
  return node.matches(".unseen, .term-says, select") ? "" : [...node.childNodes].map(written).join("");
}

/** Its names, the most likely one first. @type {(element: Element) => string[]} */
function names(element) {
  const label = element.matches("input, select") ? element.closest("label") : null;
  const found =
    element instanceof SVGElement
      ? [element.querySelector("text")?.textContent, element.querySelector("title")?.textContent?.split(", ")[0]]
      : [element.getAttribute("data-name") ?? element.getAttribute("data-gesture"), element.querySelector(".grow, .tree-label, th, legend")?.textContent, written(label ?? element), element.ariaLabel];
  return found.map(tidy).filter(Boolean);
}

/** @type {(elements: HTMLElement[], name: string) => HTMLElement | undefined} */
const named = (elements, name) =>
  elements.find((it) => bare(names(it)[0] ?? "") === bare(name)) ??
  elements.find((it) => names(it).some((other) => bare(other) === bare(name)));

/** @type {(elements: HTMLElement[]) => string} */
const list = (elements) =>
  [...new Set(elements.map((it) => names(it).at(it.querySelector("text")?.textContent?.endsWith("…") ? 1 : 0)))].join(" | ");

const cover = () => visible("dialog[open], .dropdown-list:popover-open")[0];

/** @returns {[string, HTMLElement[]][]} */
function places() {
  const isControl = (/** @type {Element} */ it) => !it.matches(".term-word");
  if (cover()) return [[`in “${cover().ariaLabel}”`, visible(CONTROLS, cover()).filter(isControl)]];
  return Object.entries(PLACES).map(([place, selector]) => [place, visible(selector).filter(isControl)]);
}

// Yew and the console go on in timers without a delay, so the page has done its work when none is pending.
const later = window.setTimeout.bind(window);
const pending = new Set();
const cancel = window.clearTimeout.bind(window);
Object.assign(window, {
  setTimeout(/** @type {() => void} */ work, delay = 0) {
    const id = later(() => {
      pending.delete(id);
      work();
    }, delay);
    if (delay <= 1) pending.add(id);
    return id;
  },
  clearTimeout(/** @type {number} */ id) {
    pending.delete(id);
    cancel(id);
  },
});

const pause = (ms = 0) => new Promise((resolve) => later(resolve, ms));
const isBusy = () =>
  pending.size > 0 ||
  // A preview judges nothing.
  visible("#lesson.is-preview").length > 0 ||
  visible("#work, dialog[open] .wizard progress").length > 0 ||
  all("#lab p[role=status]").some((it) => it.textContent === "Loading…");

async function settle() {
  await pause();
  while (isBusy()) await pause(2);
}

/** The element at which the mouse is aimed, until a click has reached it. @type {Element | undefined} */
let target;
/** The click only closes a notice that is in the way, or opens a menu again. */
let isDetour = false;
/** The part of the Build tab whose menu was open last. A hint names it once, and then several of its buttons. */
let selectedPart = "";
// A running lab can move something else under the pointer. That must not get the click.
for (const type of ["pointerdown", "mousedown", "pointerup", "mouseup", "click"]) {
  const guard = (/** @type {Event} */ event) => {
    if (target && !target.contains(/** @type {Node} */ (event.target))) {
      event.preventDefault();
      event.stopImmediatePropagation();
    } else if (type === "click") {
      target = undefined;
    }
  };
  window.addEventListener(type, guard, true);
}

/** A point at which nothing covers it. @type {(element: Element) => Aim} */
function aim(element) {
  if (element.ariaDisabled === "true") return { why: `It is grey. ${element.getAttribute("title") ?? ""}` };
  const shares = [0.5, 0.1, 0.9, 0.3, 0.7];
  const points = () =>
    [...element.querySelectorAll("text, path"), element]
      .flatMap((part) => [...part.getClientRects()])
      .flatMap((box) => shares.flatMap((x) => shares.map((y) => ({ x: box.x + box.width * x, y: box.y + box.height * y }))));
  const free = () => points().find(({ x, y }) => element.contains(document.elementFromPoint(x, y)));
  const point = free() ?? (element.scrollIntoView({ block: "center", inline: "center", behavior: "instant" }), free());
  if (point) {
    [target, isDetour] = [element, false];
    return point;
  }
  const notice = visible(".toast [aria-label='Close this notice']").at(-1);
  if (!notice || element.closest(".toast")) return { why: "Something covers it." };
  return detour(notice);
}

/** @type {(element: Element) => Aim} */
function detour(element) {
  const point = aim(element);
  isDetour = true;
  return point;
}

/** @type {(name: string) => string} */
function whyMissing(name) {
  const hidden = named(all("details:not([open]) button, .dropdown-list:not(:popover-open) button"), name);
  const box = hidden?.closest("details, .dropdown-list");
  const opener = box?.querySelector("summary") ?? box?.previousElementSibling;
  if (opener && !cover()) return `It shows only after a click on **${bare(written(opener))}**.`;
  const offers = places().filter(([, elements]) => elements.length > 0);
  return `It is not there.${offers.map(([place, elements]) => `\n      ${place}: ${list(elements)}`).join("")}`;
}

/** @type {(select: HTMLSelectElement, value: string) => void} */
function choose(select, value) {
  if (select.value === value) return;
  select.value = value;
  for (const type of ["input", "change"]) select.dispatchEvent(new Event(type, { bubbles: true }));
}

const speed = () => /** @type {HTMLSelectElement} */ (all(".bar select[aria-label=Speed]")[0]);
const clock = () => tidy(all(".bar .clock")[0].textContent).split(":").reduce((sum, part) => sum * 60 + parseFloat(part), 0);
const isRunning = () => tidy(all(".bar .run")[0].textContent) === "Pause";
const inPane = (/** @type {string} */ label) => all("#lesson button").some((it) => written(it) === label);
const hints = () => all("#lesson .lesson-hint");

function phase() {
  if (!all("#lesson:not([data-left])").some((it) => it.checkVisibility())) return "Closed";
  if (all("#lesson .lesson-card > [role=alert]").length > 0) return "Broken";
  if (all("#lesson .lesson-choices").length > 0) return "Asking";
  if (inPane("Next step") || inPane("Finish")) return "Passed";
  return all("#lesson .lesson-note").some((it) => written(it).includes("Lesson done")) ? "Summary" : "Doing";
}

/** The replies to wrong ways that have appeared. @type {Set<string>} */
const replies = new Set();
const noteReply = () => {
  if (phase() === "Doing") all("#lesson-reply p").forEach((it) => replies.add(tidy(written(it))));
};

/** @type {(node: Node) => string[][]} */
function spans(node) {
  if (node instanceof Element && node.matches("strong, .as-link")) return [["Bold", tidy(written(node))]];
  if (node instanceof Element && node.matches("code")) return [["Code", written(node)]];
  if (node instanceof Element && node.matches("p, li, ul, ol, div")) return [...[...node.childNodes].flatMap(spans), ["Plain", " "]];
  return [["Plain", written(node)]];
}

const eyes = {
  settle,

  pane() {
    noteReply();
    return {
      phase: phase(),
      step: all("#lesson > header span")[1]?.textContent ?? "Step 1 of 1",
      hints: hints().length,
      next_hint: ["Hint", "Another hint", "Last hint, with the picture", "Show the solution"].find(inPane) ?? "",
      solution: all("#lesson .lesson-solution")[0]?.textContent ?? "",
      is_covered: Boolean(cover()),
      has_part_menu: visible(".bench-menu").length > 0,
      wizard_button: tidy(visible("#wizard-go")[0]?.textContent),
      wizard_page: tidy(visible(".wizard [aria-current=step]")[0]?.textContent),
    };
  },

  /** The next lesson is known by its new pane. */
  leave: () => all("#lesson").forEach((it) => (it.dataset.left = "")),

  lastHint: () => hints().slice(-1).flatMap(spans),

  takeReplies: () => [...replies].filter((it) => replies.delete(it)),

  /** Everything that says why the learner is stuck. */
  complaints: () =>
    visible(".lesson-goals li, #lab [role=alert], .wizard .form-note:has(svg), .bench-status [role=status], .toast, #front [role=alert], #front [role=status]")
      .concat(all(".line-error").slice(-1))
      .map((it) => tidy(it.innerText))
      .filter(Boolean)
      .join("\n      "),

  /** @type {(selector: string) => Aim} */
  aimAt: (selector) => visible(selector).slice(0, 1).map(aim)[0] ?? { why: "It is not there." },

  /** @type {(name: string, first: string) => Aim} */
  aimAtName(name, first) {
    const open = visible("#bench .tile[aria-expanded=true]")[0];
    selectedPart = open?.id ?? selectedPart;
    const groups = [visible(first), ...places().map(([, elements]) => elements)];
    const found = groups.map((elements) => named(elements, name)).find(Boolean);
    if (found) return aim(found);
    const part = visible("#bench .tile").find((it) => it.id === selectedPart);
    return part && !open && !cover() ? detour(part) : { why: whyMissing(name) };
  },

  /** What the pointer says, unless it promises a gesture. The stage has no such words. */
  refusalOfDrop: () => visible("#bench-ghost:not(.is-accepted)").map((it) => tidy(it.innerText))[0] ?? null,

  /**
   * The next click that brings a field closer to its value, and whether the value is then typed. Null when it has it.
   * @type {(name: string, value: string) => (Aim & { is_typed?: boolean, is_there?: boolean }) | null}
   */
  aimAtField(name, value) {
    const fields = visible("input:not([type=radio]), select, fieldset", cover());
    const field = named(fields, name);
    if (!field) return { why: `It is not there. The fields are: ${list(fields)}` };
    const refuse = (/** @type {HTMLElement[]} */ offers) => ({ why: `It offers only: ${list(offers)}`, is_there: true });
    if (field instanceof HTMLSelectElement) {
      const option = named([...field.options], value);
      if (!(option instanceof HTMLOptionElement)) return refuse([...field.options]);
      // The list that a click opens is a window of its own, which the mouse of a test cannot reach.
      choose(field, option.value);
      return null;
    }
    if (field instanceof HTMLInputElement && field.type !== "checkbox") {
      return field.value === value ? null : { ...aim(field), is_typed: true };
    }
    const boxes = /** @type {HTMLInputElement[]} */ (field instanceof HTMLInputElement ? [field] : all("input", field));
    const labels = named(boxes, value) ? [value] : value.split(/, ?| and /);
    /** @type {(HTMLElement | undefined)[]} */
    const wanted = boxes[0] === field ? boxes.filter(() => /^(on|yes|true)$/i.test(value)) : labels.map((it) => named(boxes, it));
    if (wanted.includes(undefined)) return refuse(boxes);
    // A radio button is cleared by choosing another.
    const candidates = boxes.filter((box) => box.type !== "radio" || wanted.includes(box));
    return candidates.filter((box) => box.checked !== wanted.includes(box)).slice(0, 1).map(aim)[0] ?? null;
  },

  hasHit() {
    const missed = Boolean(target) || isDetour;
    target = undefined;
    return !missed;
  },

  /** Enter was pressed in the console. Its interpreter may still be on its way. @param {string} line */
  async waitForEcho(line) {
    while (!all(".line-input").slice(-1).some((it) => tidy(it.textContent).endsWith(tidy(line)))) await pause(10);
  },

  /** Lets time fly until the step is passed or the lab rests. */
  async waitForRest() {
    const [began, usual] = [clock(), speed().value];
    while (isRunning() && phase() === "Doing" && clock() - began < LONGEST_WAIT) {
      choose(speed(), clock() - began < WATCHED_CLOSELY ? "100000" : "1000000");
      await pause(30);
      await settle();
      noteReply();
    }
    // While time runs, a slow machine skips checks. A pause makes the page judge the lab as it is.
    if (isRunning() && phase() === "Doing") all(".bar .run")[0].click();
    choose(speed(), usual);
  },
};
Object.assign(window, { eyes });
