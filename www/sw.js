// Caches this copy of the site, so that the lab starts without a network. Three rules:
// * A failure to cache never blocks a response: storage may be full or forbidden.
// * The page is cached last, so a cached page always has its files. The previous version's files stay, for open tabs.
// * All folders of a host share one storage (MDN, "Storage quotas and eviction criteria"). This worker has its own
//   store, and answers for its own files only.
const PAGE = self.registration.scope;
const STORE = `wolfpack ${new URL(PAGE).pathname}`;
// The first release used one store for all copies. A tab that still runs it finds its files there.
const FIRST_STORE = "wolfpack-1";
const OWN = /^([^/]+\.(js|css|wasm|svg)|(lab-[0-9a-f]{16}|snippets|fonts|docs)\/.*|LICENSES\.txt|mark\.html|)$/;
// A hash in the name of a file or of its folder: the content never changes.
const HASHED = /-[0-9a-f]{8,16}(\/[^/]+|(_bg)?\.(js|wasm|css))$/;
const CODE = /\.(js|css|wasm)$/;
const DOCUMENT = /(\/|\.html)$/;
// The build lists the files of the manual here.
const MANUAL_LIST = "docs/offline.txt";
// The page does not name these, and the lab works without them.
const EXTRAS = [
  "fonts/red-hat-text-400.woff2",
  "fonts/red-hat-text-600.woff2",
  "fonts/red-hat-mono-400.woff2",
  "style.css",
  "mark.html",
  MANUAL_LIST,
];
// A hung connection never fails, so serve the cached response after this time.
const PATIENCE_MS = 3000;

const nothing = () => undefined;
const absolute = (name) => new URL(name, PAGE).href;
// A file is cached under its address without the query. A folder and its index.html share a key.
const keyOf = (url) => url.replace(/[?#].*/, "").replace(/\/index\.html$/, "/");
const isOwn = (key) => key.startsWith(PAGE) && OWN.test(key.slice(PAGE.length));
const isLab = (html) => html.includes('id="boot"');

const named = (html, attributes) =>
  [...html.matchAll(new RegExp(` (?:${attributes})="([^"#]+)"`, "g"))].map(([, name]) => absolute(name));
const allFiles = (html) => [...new Set(named(html, "href|src|data-js|data-wasm|data-later"))];
const codeOf = (html) => allFiles(html).filter((url) => CODE.test(url));
const startFiles = (html) => codeOf(html).filter((url) => !named(html, "data-later").includes(url));

self.addEventListener("install", (event) => {
  self.skipWaiting();
  event.waitUntil(keepSite().catch(nothing));
});

self.addEventListener("activate", (event) => event.waitUntil(self.clients.claim()));

// A page asks for the cache status. Reply at once, and again after caching the host's version.
self.addEventListener("message", (event) => {
  const tell = async (isLatest) => event.source.postMessage({ kept: await keptCode(), isLatest });
  event.waitUntil(tell(false).then(keepSite).then(() => tell(true)).catch(nothing));
});

self.addEventListener("fetch", (event) => {
  const key = keyOf(event.request.url);
  // check.js measures the host, not this store.
  const isCheck = event.request.url.endsWith("?check");
  if (event.request.method === "GET" && isOwn(key) && !isCheck) event.respondWith(answer(event, key));
});

// Answering.

async function answer(event, key) {
  const old = (await kept(key)) ?? (await kept(key, FIRST_STORE));
  if (HASHED.test(key) || key.endsWith(".woff2")) return old ?? fetch(event.request);
  const asked = fetch(event.request, { cache: "no-cache" });
  if (!old) return asked;
  const fresh = asked.then((response) => ifUsable(response, key)).catch(nothing);
  event.waitUntil(fresh);
  const late = new Promise((resolve) => setTimeout(resolve, PATIENCE_MS));
  return (await Promise.race([fresh, late])) ?? old;
}

// The host's complete response, or nothing if the cached one should be used.
async function ifUsable(response, key) {
  // The user must see sign-in pages and not-found pages.
  if (!isFile(response, key)) return DOCUMENT.test(key) && response.status < 500 ? response : undefined;
  const text = await response.clone().text();
  if (key !== PAGE) put(key, response.clone());
  // Fetch a new page's program first, or the page would appear and then stall on a slow connection.
  else if (isLab(text)) await Promise.all(startFiles(text).map(keepFile));
  return response;
}

// A host whose session has ended answers every request with its sign-in page, and with status 200.
function isFile(response, key) {
  const isHtml = response.headers.get("Content-Type")?.startsWith("text/html");
  const isElsewhere = response.redirected && keyOf(response.url).replace(/\.html$/, "") !== key.replace(/\.html$/, "");
  return response.status === 200 && !isElsewhere && (!isHtml || DOCUMENT.test(key));
}

// Caching.

async function keepSite() {
  const page = await downloadPage(PAGE).catch(() => downloadPage(absolute("index.html")));
  const [html, before] = [await page.clone().text(), await keptPage()];
  const extras = allFiles(html).filter((url) => !CODE.test(url)).concat(EXTRAS.map(absolute));
  // One at a time, so that most of a slow connection remains for what the visitor is waiting for.
  for (const url of codeOf(html)) await keepFile(url);
  const refresh = async (url) => (html === before && (await kept(keyOf(url)))) || keepFile(url);
  await Promise.allSettled(extras.map(refresh));
  await Promise.allSettled((await manualFiles()).map(refresh));
  if (!(await areKept(codeOf(html)) && await put(PAGE, page))) throw new Error("no room");
  if (before && html !== before) await keepOnly(codeOf(html).concat(codeOf(before)));
}

/** @returns {Promise<string[]>} The addresses in the cached list of the manual's files. */
async function manualFiles() {
  const list = (await (await kept(absolute(MANUAL_LIST)))?.text()) ?? "";
  return list.split("\n").filter(Boolean).map((name) => absolute(`docs/${name}`));
}

// Learning platforms serve index.html only by that name, and answer a request for its folder with a file list.
async function downloadPage(url) {
  const response = await download(url);
  if (!isLab(await response.clone().text())) throw new Error(`${url} is another page`);
  return response;
}

// Fails if the host does not send the file, but not if the browser has no room for it.
async function keepFile(url) {
  if (!(HASHED.test(url) && (await kept(url)))) await put(keyOf(url), await download(url));
}

// The browser's HTTP cache may hold an old version of a file whose name has no hash.
async function download(url) {
  const response = await fetch(url, { cache: HASHED.test(url) ? "default" : "no-cache" });
  if (!isFile(response, keyOf(url))) throw new Error(`${url} was not sent`);
  return new Response(await response.arrayBuffer(), response);
}

// The store.

async function kept(key, cacheName = STORE) {
  const response = await caches.match(key, { cacheName, ignoreVary: true }).catch(nothing);
  return response && isFile(response, key) ? response : undefined;
}

const keptPage = async () => (await (await kept(PAGE))?.text()) ?? "";
const areKept = async (urls) => (await Promise.all(urls.map((url) => kept(url)))).every(Boolean);

// The files of the cached lab; none if any is missing.
async function keptCode() {
  const code = codeOf(await keptPage());
  return (await areKept(code)) ? code : [];
}

// Returns whether the response was cached. A store refuses one with "Vary: *" (w3c.github.io/ServiceWorker/#cache-put).
async function put(key, response) {
  const plain = new Response(response.body, response);
  plain.headers.delete("Vary");
  return caches.open(STORE).then((store) => store.put(key, plain)).then(() => true, () => false);
}

async function keepOnly(needed) {
  await remove(STORE, (key) => HASHED.test(key) && !needed.includes(key));
  await remove(FIRST_STORE, isOwn);
}

async function remove(name, isUnwanted) {
  if (!(await caches.has(name))) return;
  const store = await caches.open(name);
  for (const request of await store.keys()) if (isUnwanted(keyOf(request.url))) await store.delete(request);
}
