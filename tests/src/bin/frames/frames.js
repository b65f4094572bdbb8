// Times frames from inside the page. In every frame, two callbacks enclose the lab's own. The time between them is
// script: the simulation and the building of the page. The layout that is forced right after is timed separately.
// Painting is not counted, because without a graphics card it would measure the renderer, not the page.
const sleep = (ms) => new Promise((done) => setTimeout(done, ms));
const percentile = (values, share) => values.toSorted((a, b) => a - b)[Math.min(values.length - 1, Math.floor(values.length * share))] ?? 0;

const frame = () => new Promise((done) => requestAnimationFrame(done));

const figure = {
  /** @param {number} slider its place among the sliders @param {number} step */
  set(slider, step) {
    const input = document.querySelectorAll(".knob > input")[slider];
    input.value = String(step);
    input.dispatchEvent(new Event("input", { bubbles: true }));
  },
  /** Waits while the figure has this attribute. @param {string} attribute */
  async finish(attribute) {
    do await frame(); while (document.querySelector(`.figure[${attribute}]`));
  },
  // Sweeps the write rate over its whole range, and returns the time for one finished drawing.
  async drag() {
    const begun = performance.now();
    for (let step = 0; step < 48; step++) {
      figure.set(0, Math.abs(24 - step));
      await figure.finish("data-behind");
    }
    return (performance.now() - begun) / 48;
  },
  async firstMap() {
    const begun = performance.now();
    await figure.finish("aria-busy");
    return performance.now() - begun;
  },
  // Another working set leaves no square of the map as it was.
  async map() {
    await figure.finish("aria-busy");
    const begun = performance.now();
    figure.set(3, 10);
    await figure.finish("aria-busy");
    return performance.now() - begun;
  },
  // The largest and busiest VM on the slowest network.
  async slowest() {
    let longest = 0, last = performance.now();
    const timer = setInterval(() => {
      longest = Math.max(longest, performance.now() - last);
      last = performance.now();
    });
    for (const [slider, step] of [[0, 24], [1, 0], [2, 8], [3, 13]]) {
      figure.set(slider, step);
      await frame();
    }
    await figure.finish("aria-busy");
    clearInterval(timer);
    return longest;
  },
};

const bench = {
  figure,
  running: () => document.querySelector(".run").textContent.includes("Pause"),
  press: () => document.querySelector(".run").click(),
  async rest() {
    if (bench.running()) bench.press();
    await sleep(300);
  },
  speed(times) {
    const select = document.querySelector("select[aria-label=Speed]");
    select.value = String(times * 1000);
    select.dispatchEvent(new Event("change", { bubbles: true }));
  },
  wasm: async () => {
    const { js } = document.getElementById("boot").dataset;
    const { default: init } = await import(new URL(js, document.baseURI));
    return (await init()).memory.buffer.byteLength;
  },
  // Times `count` frames, and calls `act` at the start of each. The lab is paused at first.
  async frames(count, act, run) {
    await bench.rest();
    const script = [], layout = [], whole = [], long = [];
    const observer = new PerformanceObserver((list) => long.push(...list.getEntries().map((e) => e.duration)));
    observer.observe({ type: "longtask" });
    let begun = 0, last = 0;
    const done = new Promise((resolve) => {
      const head = (now) => {
        if (last) whole.push(now - last);
        last = now;
        if (script.length >= count) return resolve();
        requestAnimationFrame(head);
        begun = performance.now();
        act?.(script.length);
      };
      requestAnimationFrame(head);
    });
    if (run) bench.press();
    const tail = () => {
      const ended = performance.now();
      void document.body.offsetHeight;
      const laid = performance.now();
      if (begun) {
        script.push(ended - begun);
        layout.push(laid - ended);
      }
      if (script.length < count) requestAnimationFrame(tail);
    };
    await Promise.resolve();
    requestAnimationFrame(tail);
    await done;
    await sleep(200);
    observer.disconnect();
    await bench.rest();
    const drop = Math.min(5, count / 4);
    const numbers = (values) => ({ p50: percentile(values.slice(drop), 0.5), p95: percentile(values.slice(drop), 0.95), most: Math.max(0, ...values.slice(drop)) });
    return { script: numbers(script), layout: numbers(layout), whole: numbers(whole), long: long.length, longest: Math.max(0, ...long) };
  },
  // Times a click until its effect on the page is laid out.
  async click(selector, text) {
    const before = performance.now();
    const found = [...document.querySelectorAll(selector)].find((e) => e.textContent.includes(text));
    if (!found) throw new Error(`no ${selector} says ${text}`);
    let changed = 0;
    const observer = new MutationObserver(() => { void document.body.offsetHeight; changed ||= performance.now(); });
    observer.observe(document.getElementById("lab"), { subtree: true, childList: true, characterData: true, attributes: true });
    found.dispatchEvent(new MouseEvent('click', { bubbles: true }));
    for (let i = 0; i < 100 && !changed; i += 1) await sleep(10);
    observer.disconnect();
    return changed ? changed - before : 10_000;
  },
};
window.bench = bench;
