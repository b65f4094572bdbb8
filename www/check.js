// Tells the host's IT team which of the lab's requirements are not met.
(async () => {
  const say = (text) => (document.getElementById("verdict").textContent = text);
  say("Checking…");

  // The site's own files are fetched with HEAD, which the offline store never answers.
  const head = (file) => fetch(file, { method: "HEAD", cache: "no-store" });
  const isSentAs = async (file, type) => {
    const response = await head(file);
    return response.ok && type.test(response.headers.get("Content-Type"));
  };
  const page = await fetch("index.html").then((response) => response.text(), () => "");
  const named = (attribute) => [...page.matchAll(new RegExp(` ${attribute}="([^"]+)"`, "g"))].map(([, file]) => file);
  const [[js], [wasm]] = ["data-js", "data-wasm"].map(named);
  const stores = (storage) => (storage.setItem("wolfpack-check", ""), storage.removeItem("wolfpack-check"), true);

  // Returns the sizes of a real download. The offline store leaves an address with this query to the server.
  async function download(file, cache) {
    const url = new URL(`${file}?check`, location.href).href;
    const timing = new Promise((resolve) => {
      new PerformanceObserver((list) => list.getEntriesByName(url).forEach(resolve)).observe({ type: "resource" });
    });
    const response = await fetch(url, { cache });
    await response.arrayBuffer();
    if (!response.ok) throw new Error(`${file} was not sent`);
    const { transferSize, encodedBodySize, decodedBodySize } = await timing;
    // A sandboxed frame is told no sizes.
    return { transferSize, isCompressed: encodedBodySize < decodedBodySize || response.headers.has("Content-Encoding") };
  }
  const firstVisit = download(wasm, "reload");
  const secondVisit = firstVisit.then(() => download(wasm, "default"));
  // More than any headers, and far less than the program.
  const UNCHANGED_BYTES = 20_000;

  // Without the slash, the page would look for its files in the folder above.
  async function isShownWithoutSlash() {
    const folder = new URL("./", location.href).pathname;
    return folder !== "/" && (await fetch(folder.slice(0, -1), { method: "HEAD", cache: "no-store", redirect: "manual" })).ok;
  }

  // Each entry has a name, a test and a remedy. The lab needs the first list, and works better with the second.
  const NEEDED = [
    ["Browser version", () => document.body.showPopover, "Use Chrome or Edge 114, Firefox 125, Safari 17 or newer."],
    ["WebAssembly", () => WebAssembly, "Allow it. In Edge and Chrome, add this site to the policy JavaScriptJitAllowedForSites."],
    ["Content-Security-Policy", () => !window.WebAssembly || WebAssembly.compile(Uint8Array.of(0, 97, 115, 109, 1, 0, 0, 0)), "Add 'wasm-unsafe-eval' to script-src."],
    ["Trusted Types", () => (document.createElement("p").innerHTML = "text"), "Remove require-trusted-types-for from the policy of this folder."],
    ["Web server", () => js, "Serve index.html by http or https. Without a server, open wolfpack.html."],
    ["Scripts", () => isSentAs(js, /script/), "Send .js files as text/javascript."],
    ["Program files", async () => (await Promise.all([wasm, ...named("data-later")].map((file) => isSentAs(file, /^(?!text\/html)/)))).every(Boolean), "Copy the whole folder, add the MIME type application/wasm, and let .wasm files through the proxy."],
  ];
  const ADVISED = [
    ["Type of .wasm files", () => isSentAs(wasm, /^application\/wasm$/), "Send them as application/wasm, so that the lab starts sooner."],
    ["Compression", async () => (await firstVisit).isCompressed, "Compress application/wasm, or send the .br or .gz files that sit next to the originals. The download shrinks to about a third."],
    ["Second visit", async () => (await secondVisit).transferSize < UNCHANGED_BYTES, "Let the server answer 304 Not Modified for an unchanged file, and do not send Cache-Control: no-store. In Apache, add FileETag None. Otherwise every visit over plain http downloads the whole lab again."],
    ["Address without the last slash", async () => !(await isShownWithoutSlash()), "Redirect it to the address with the slash, or hand out only that address. Without the slash the lab does not start."],
    ["Offline use", () => navigator.serviceWorker, "Use https, outside a private window. Otherwise a reload needs the server."],
    ["Storage", () => stores(localStorage) && stores(sessionStorage), "Allow site data. Otherwise a reload loses your work."],
    ["Frame", () => top === window || origin !== "null", "Add allow-same-origin to the sandbox of the frame."],
  ];

  async function check([name, test, cure], failure) {
    const row = document.getElementById("checks").insertRow();
    const isMet = await Promise.resolve().then(test).catch(() => false);
    const word = isMet ? "OK" : failure;
    const result = Object.assign(document.createElement("span"), { textContent: word, className: word });
    for (const cell of [name, result, isMet ? "" : cure]) row.insertCell().append(cell);
    return word;
  }

  const words = await Promise.all([...NEEDED.map((it) => check(it, "Missing")), ...ADVISED.map((it) => check(it, "Advised"))]);
  if (words.includes("Missing")) say("The lab cannot run here yet.");
  else say(`The lab can run here.${words.includes("Advised") ? " The rows marked Advised explain how to make it run better." : ""}`);
})();
