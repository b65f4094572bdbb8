// Times actions from inside the page, so that the driver's delays are not counted.

/** Any of these shows that the page is still working. */
const BUSY = "#lab label > progress, #lab [role=status].quiet:only-child, .figure[aria-busy], .plan-page[data-working], #boot-message.busy";
/** Work may begin a few frames after an action, so the page must be idle for this many frames. */
const IDLE_FRAMES = 10;
const POLL_MS = 5000;

/** @returns {Promise<number>} */
const nextFrame = () => new Promise((resolve) => requestAnimationFrame(() => setTimeout(() => resolve(performance.now()))));

/** @returns {Promise<number>} The time of the frame from which the page has been idle. */
async function idleSince() {
  let since = 0;
  for (let idle = 0; idle < IDLE_FRAMES; idle++) {
    const now = await nextFrame();
    if (idle === 0) since = now;
    if ([...document.querySelectorAll(BUSY)].some((it) => it.checkVisibility() && isWorking(it))) idle = -1;
  }
  return since;
}

/** @param {Element} element A status line means work only while a part is being fetched. */
const isWorking = (element) => !element.matches(".quiet") || element.textContent === "Loading…";

/** @param {HTMLInputElement | HTMLTextAreaElement} field @param {string} value */
function fill(field, value) {
  field.value = value;
  field.dispatchEvent(new Event("input", { bubbles: true }));
}

/** @param {() => unknown} isSo @returns {Promise<number>} The time of the first frame in which it is so. */
async function frameWhen(isSo) {
  let now = await nextFrame();
  while (!isSo()) now = await nextFrame();
  return now;
}

/** Each action returns the time at which it ended. */
const actions = {
  /** @param {string} line @param {string} done The beginning of the line's last output. */
  async enter(line, done) {
    const reports = () => [...document.querySelectorAll(".console-log .line:not(:has(.prompt))")];
    const lastReport = () => reports().findLast((it) => it.textContent.includes(done));
    const [before, field] = [lastReport(), document.querySelector(".console-entry textarea")];
    fill(field, line);
    field.dispatchEvent(new KeyboardEvent("keydown", { key: "Enter", bubbles: true, cancelable: true }));
    const now = await frameWhen(() => ![before, undefined].includes(lastReport()));
    if (!lastReport().textContent.includes(`${done}True`)) throw new Error(reports().at(-2)?.textContent);
    // Both sizes must meet the next line at the same simulated time.
    const button = document.querySelector(".run");
    if (button.textContent.includes("Pause")) button.click();
    return now;
  },
  /** @param {string} id */
  click(id) {
    document.getElementById(id).click();
    return idleSince();
  },
  /** @param {string} fragment */
  go(fragment) {
    location.hash = fragment;
    return idleSince();
  },
  /** @param {string} seed */
  openIncident(seed) {
    location.hash = `on-call-${seed}`;
    return frameWhen(() => document.querySelector(".ticket")?.textContent.startsWith(`Incident ${seed} `));
  },
  closeTicket() {
    // The first click only asks whether the ticket is to be closed without a repair.
    return frameWhen(() => {
      document.querySelector("#ticket-tools .primary")?.click();
      return document.querySelector(".post-mortem");
    });
  },
  maximise() {
    for (const slider of document.querySelectorAll(".knob > input[type=range]")) fill(slider, slider.max);
    return idleSince();
  },
};

/** @type {Promise<number | string>} The milliseconds of the last action, or its error. */
let result;

window.waits = {
  /** @param {keyof typeof actions} name @param {string[]} values */
  begin(name, values) {
    const begun = performance.now();
    result = actions[name](...values).then((ended) => ended - begun, String);
  },
  /** @returns {Promise<number | string | null>} `null` while the action is running. */
  poll: () => Promise.race([result, new Promise((resolve) => setTimeout(resolve, POLL_MS, null))]),
};
