// Does what must work without the lab's program: starts it, says why it cannot start, moves between the regions of the
// page, and shows what is left after a crash.
// A classic script, because browsers run no module from a file or in a sandboxed frame. The build writes the
// names of the program into this script's tag. `data-boot` on <html> is starting, ready or failed.
(() => {
  const root = document.documentElement;
  const url = (path) => new URL(path, document.baseURI).href;
  const element = (id) => document.getElementById(id);
  const [js, wasm] = ["js", "wasm"].map((name) => url(element("boot").dataset[name]));
  // If a policy or a sandbox forbids a feature, even reading it throws.
  const attempt = (action) => {
    try {
      return action();
    } catch {
      return undefined;
    }
  };

  // Starting.

  const TOO_OLD = "this browser is too old: use Chrome or Edge 114, Firefox 125, Safari 17 or newer";

  // The reason why the lab cannot start, if one is known before the program loads.
  function obstacle() {
    if (location.protocol === "file:" && !window.oneFile) {
      return "it was opened as a file: open wolfpack.html in the same folder, which needs no server";
    }
    // learn.microsoft.com/deployedge/microsoft-edge-policies#defaultjavascriptjitsetting
    if (!window.WebAssembly) {
      return "WebAssembly is turned off in this browser: use another one, or ask your IT team to allow it (in Edge and Chrome with the policy JavaScriptJitAllowedForSites)";
    }
    // The popover is the newest feature that the lab needs (MDN, browser-compat-data).
    if (!window.HTMLDialogElement || !root.showPopover) return TOO_OLD;
    // The host's policy applies as well as the page's own (w3.org/TR/CSP3/#multiple-policies).
    if (!attempt(() => new WebAssembly.Module(Uint8Array.of(0, 97, 115, 109, 1, 0, 0, 0)))) {
      return "the server's Content-Security-Policy forbids WebAssembly: ask its administrator to add 'wasm-unsafe-eval' to script-src";
    }
    if (!attempt(() => (document.createElement("p").innerHTML = "chart"))) {
      return "the server's Content-Security-Policy requires Trusted Types: ask its administrator to remove require-trusted-types-for for this folder";
    }
  }

  // Diagnoses how the server sends one of the program's files.
  async function faultOf(file, ending, rightType) {
    const response = await fetch(file).catch(() => undefined);
    if (!response) {
      return origin === "null"
        ? "its frame has a sandbox without allow-same-origin: open the lab in its own tab"
        : "its files did not arrive: check the connection and reload";
    }
    const type = response.headers.get("Content-Type") ?? "";
    if (response.status >= 500) return `the server reports error ${response.status}: reload in a moment`;
    if (response.ok && /html/.test(type)) return "the server sent a web page instead of the program: sign in again and reload";
    if (!response.ok || (file === js && !/script/.test(type))) {
      return `the server does not send ${ending} files as ${rightType}: ask its administrator to check that the file is there and to add this MIME type`;
    }
  }

  async function causeOf(error) {
    const fault = (await faultOf(js, ".js", "text/javascript")) ?? (await faultOf(wasm, ".wasm", "application/wasm"));
    if (error instanceof WebAssembly.CompileError) return fault ?? `its program is damaged or ${TOO_OLD}`;
    return fault ?? `of an unexpected error (${error}): reload to try again`;
  }

  function say(text, isBusy) {
    element("boot-message").textContent = text;
    element("boot-message").classList.toggle("busy", isBusy);
  }

  function fail(cause) {
    say(`The lab could not start because ${cause}.`, false);
    root.dataset.boot = "failed";
  }

  // Some hosts send Wasm with the wrong MIME type, which streaming compilation rejects.
  function acceptWasmOfAnyType() {
    const stream = WebAssembly.instantiateStreaming;
    WebAssembly.instantiateStreaming = async (source, imports) => {
      const response = await source;
      if (response.headers.get("Content-Type") === "application/wasm") return stream(response, imports);
      return WebAssembly.instantiate(await response.arrayBuffer(), imports);
    };
  }

  async function start() {
    element("no-script")?.remove();
    const cause = obstacle();
    if (cause) return fail(cause);
    // On a slow connection, the user might otherwise click the front page and lose the link.
    if (/^#[a-z]\d+\./.test(location.hash)) say("Opening the run…", true);
    if (/^#(x\d+\.|lesson-|file-|set-)/.test(location.hash)) say("Loading the lesson…", true);
    if (location.hash.startsWith("#on-call-")) say("Loading the incident…", true);
    if (/^#(figure-|lecture)/.test(location.hash)) say("Loading the figure…", true);
    // The program says what is wrong with a link.
    showTask().catch(() => undefined);
    acceptWasmOfAnyType();
    try {
      const { default: init } = window.oneFile ?? (await import(js));
      await init({ module_or_path: wasm });
    } catch (error) {
      fail(await causeOf(error));
      throw error;
    }
    root.dataset.boot = "ready";
    // Plain http, a private window or a sandbox has no service worker (MDN, "Secure contexts"), so it has no offline
    // mode.
    keepForOffline().catch(() => undefined);
  }

  // A class shares one connection, so loading may take a minute. The task is in the link: lab-lessons/src/saved.rs.
  async function showTask() {
    const letters = /^#x1\.([\w-]+)/.exec(location.hash)[1].replace(/-/g, "+").replace(/_/g, "/");
    const packed = new Blob([Uint8Array.from(atob(letters.slice(0, 16000)), (letter) => letter.charCodeAt())]);
    const bytes = new Uint8Array(await new Response(packed.stream().pipeThrough(new DecompressionStream("deflate-raw"))).arrayBuffer());
    const from = bytes.findIndex((byte) => byte < 128) + 1;
    const length = bytes.slice(0, from).reduceRight((sum, byte) => sum * 128 + (byte & 127), 0);
    const [, head, body] = new TextDecoder().decode(bytes.slice(from, from + length)).split(/^[-–—]+ *$/m);
    const task = body.split(/^\s*```(?:check|predict|question)/m)[0].replace(/^\s*```[^]*?(^\s*```|$(?![^]))|^## .*/gm, "");
    const [title, text] = element("task").children;
    title.textContent = /^title:(.*?)( # |$)/im.exec(head)[1];
    text.textContent = task.replace(/\{\{[^]*?\}\}/g, "…").replace(/\*\*|`/g, "").replace(/(?<!\n)\n(?![\n\d*-])/g, " ").trim();
    element("task").hidden = false;
    addEventListener("hashchange", () => (element("task").hidden = true));
  }

  // Offline.

  async function keepForOffline() {
    if (window.oneFile) return;
    // Let the downloads that the visitor is waiting for finish first.
    while (element("boot-message").matches(".busy")) await new Promise((resolve) => setTimeout(resolve, 200));
    const workers = navigator.serviceWorker;
    workers.onmessage = ({ data: { kept, isLatest } }) => {
      element("offline").hidden = kept.length === 0;
      element("newer").hidden = !isLatest || kept.length === 0 || kept.includes(js);
    };
    const ask = (worker) => worker?.postMessage("keep");
    workers.oncontrollerchange = () => ask(workers.controller);
    ask((await workers.register("sw.js")).active);
  }

  // After a crash. The program has left its run in the crash page, so no other tab and no storage is involved.

  function loadAgain(fragment) {
    history.replaceState(null, "", fragment || location.pathname + location.search);
    location.reload();
  }

  function showCrash(error) {
    const isTrap = root.dataset.panic || (window.WebAssembly && error instanceof WebAssembly.RuntimeError);
    // Only the first trap says what went wrong.
    if (!isTrap || !element("crash").hidden) return;
    const { run, doing } = element("crash").dataset;
    element("crash-panic").textContent = `${root.dataset.panic ?? error}${doing ? `\nLast command: ${doing}` : ""}`;
    element("crash-continue").hidden = !run;
    element("crash-continue").onclick = () => loadAgain(`#${run}`);
    element("crash-clean").onclick = () => loadAgain("");
    // An open dialog would block clicks on the crash page.
    document.querySelector("dialog[open]")?.close();
    for (const id of ["lab", "front", "sheet", "own", "figure", "work"]) element(id).hidden = true;
    element("crash").hidden = false;
    element("crash").focus();
  }

  // F6 moves between the regions of every page, as in desktop programs.

  const REGIONS = "header:not(main *), main:not(:has(section[aria-label])), nav:not(header *), section[aria-label], section[aria-labelledby]";
  // The place in a region that takes the focus. A region without one takes it itself.
  const ENTRIES = '#lesson-title, #console-input, [role=option][tabindex="0"], [role=grid]';

  /** @param {KeyboardEvent} event */
  function moveToRegion(event) {
    if (event.key !== "F6" || document.querySelector(":modal")) return;
    event.preventDefault();
    const isShown = (it) => it.getClientRects().length > 0 && it.getBoundingClientRect().height > 1;
    const regions = [...document.querySelectorAll(REGIONS)].filter((it) => isShown(it) && it.textContent);
    const at = regions.findLastIndex((it) => it.contains(document.activeElement));
    const region = regions.at(event.shiftKey ? Math.max(at, 0) - 1 : (at + 1) % regions.length);
    const entry = [...region.querySelectorAll(ENTRIES)].find((it) => isShown(it) && it.closest(REGIONS) === region);
    if (!entry) {
      region.tabIndex = -1;
      region.dataset.reached = "";
    }
    (entry ?? region).focus();
  }

  root.dataset.boot = "starting";
  // All folders of a host share one storage, so the keys of this copy begin with its folder.
  root.dataset.keys = `wolfpack:${new URL(url("./")).pathname}`;
  // Apply the last chosen theme before anything is drawn.
  const theme = /^theme=(light|dark|contrast)$/m.exec(attempt(() => localStorage.getItem(`${root.dataset.keys}desk`)));
  if (theme) root.dataset.theme = theme[1];
  // The switches of docs/how-to/embed.html, for the style sheets and the program.
  const switches = new URLSearchParams(location.search);
  for (const name of ["ui", "blind", "panels", "theme", "nav", "hints", "resume", "solution-cost"]) {
    if (switches.has(name)) root.setAttribute(`data-switch-${name}`, switches.get(name));
  }
  if (switches.get("scale") > 0) root.style.setProperty("--scale", Math.min(Math.max(switches.get("scale"), 0.5), 2));
  // A click on the front page, on a ready lab or in a notice opens exactly what it names. It may come before the program does.
  addEventListener("click", ({ target }) => {
    const link = target.closest?.("#front main a, .toast a, .ready-labs a");
    if (!link) return;
    root.dataset.clicked = link.hash;
    // The browser reports no change if a notice offers the original of the open link.
    if (link.matches(".toast a") && link.hash === location.hash) dispatchEvent(new Event("hashchange"));
  }, true);
  addEventListener("keydown", moveToRegion, true);
  addEventListener("error", (event) => showCrash(event.error));
  addEventListener("unhandledrejection", (event) => showCrash(event.reason));
  addEventListener("DOMContentLoaded", start);
})();
