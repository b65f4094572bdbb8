// @ts-check
// The manual's search, and the redirects from addresses of earlier releases.
import MiniSearch from "../../.tools/npm/node_modules/minisearch/dist/es/index.js";

/** @typedef {{ id: string, page: string, heading: string, text: string }} Section */

const MAX_RESULTS = 12;
const EXCERPT_LENGTH = 140;
// These pages have hundreds of short entries, which would otherwise outrank the explanations.
const LONG_LISTS = /^(cmdlets|rules)/;
const STOP_WORDS = new Set("a an and are can do does how i in is it my of the to what why".split(" "));

/** @param {string} selector */
const findLinks = (selector) => [...document.links].filter((link) => link.matches(selector));

// The anchor may have moved, or the whole page. An entry of the cmdlet reference is now on its module's page.
function followMove() {
  const anchor = CSS.escape(location.hash.slice(1));
  const [movedPage] = findLinks('[data-moved=""]');
  if (!movedPage && (!anchor || document.querySelector(`#${anchor}`))) return;
  const [movedAnchor] = findLinks(`[data-moved~="${anchor}"], .manual-text [href$="#${anchor}"]`);
  const link = movedAnchor ?? movedPage;
  if (link) location.replace(link.hash ? link.href : link.href + location.hash);
}

function openTarget() {
  const target = document.getElementById(location.hash.slice(1));
  if (target instanceof HTMLDetailsElement) target.open = true;
}

/** @param {string} address */
async function loadIndex(address) {
  const response = await fetch(address);
  if (!response.ok) throw new Error(`${address} was not sent`);
  const rows = (await response.text()).split("\n").filter(Boolean).map((line) => line.split("\t"));
  /** @type {MiniSearch<Section>} */
  const index = new MiniSearch({
    fields: ["heading", "page", "text"],
    storeFields: ["heading", "page", "text"],
    tokenize: (text) => text.split(/[^\p{L}\p{N}]+/u),
    processTerm: (term) => (STOP_WORDS.has(term.toLowerCase()) ? null : term.toLowerCase()),
  });
  index.addAll(rows.map(([id, page, heading, text]) => ({ id, page, heading, text })));
  return index;
}

/**
 * @param {MiniSearch<Section>} index
 * @param {string} query
 */
function search(index, query) {
  return index.search(query, {
    boost: { heading: 3 },
    prefix: true,
    fuzzy: (term) => (term.length > 5 ? 1 : 0),
    boostDocument: (id, _, stored) => {
      const isExact = String(stored?.heading).toLowerCase() === query.toLowerCase();
      return (isExact ? 5 : 1) * (LONG_LISTS.test(id) ? 0.4 : 1);
    },
  });
}

/**
 * The text around the first match, with the matching words marked.
 * @param {string} text
 * @param {string[]} terms They hold only letters and digits.
 */
function excerpt(text, terms) {
  const match = new RegExp(`\\b(${terms.join("|")})\\b`, "i");
  const start = text.lastIndexOf(" ", text.search(match) - EXCERPT_LENGTH / 4) + 1;
  const shown = (start > 0 ? "…" : "") + text.slice(start, start + EXCERPT_LENGTH);
  const parts = shown.split(match).map((part, place) => (place % 2 ? element("mark", part) : part));
  return element("span", ...parts, start + EXCERPT_LENGTH < text.length ? "…" : "");
}

/**
 * @param {string} tag
 * @param {...(Node | string)} children
 */
function element(tag, ...children) {
  const created = document.createElement(tag);
  created.append(...children);
  return created;
}

/** @param {HTMLElement} box */
function setUpSearch(box) {
  const [input, status, list] = /** @type {[HTMLInputElement, HTMLElement, HTMLElement]} */ (
    ["input", "[role=status]", "ul"].map((selector) => box.querySelector(selector))
  );
  const address = box.dataset.index ?? "";
  /** @type {Promise<MiniSearch<Section>> | undefined} */
  let loading;

  /** @param {import("../../.tools/npm/node_modules/minisearch/dist/es/index.js").SearchResult} result */
  function renderResult({ id, page, heading, text, terms }) {
    const link = element("a", element("b", heading), element("small", page === heading ? "" : page), excerpt(text, terms));
    link.setAttribute("href", address.replace(/[^/]*$/, "") + id);
    return element("li", link);
  }

  async function showResults() {
    try {
      const index = await (loading ??= loadIndex(address));
      const query = input.value.trim();
      const results = search(index, query).slice(0, MAX_RESULTS);
      list.replaceChildren(...results.map(renderResult));
      status.textContent = query && results.length === 0 ? "Nothing was found. Try another word." : "";
    } catch {
      loading = undefined;
      status.textContent = "The search could not be loaded. Check your connection.";
    }
  }

  function clear() {
    input.value = "";
    list.replaceChildren();
    status.textContent = "";
  }

  box.hidden = false;
  input.addEventListener("focus", showResults, { once: true });
  input.addEventListener("input", showResults);
  addEventListener("click", ({ target }) => target !== input && setTimeout(clear));
  addEventListener("keydown", (event) => {
    const stops = [input, ...list.querySelectorAll("a")];
    const place = stops.findIndex((stop) => stop === document.activeElement);
    const isShortcut = (event.key === "/" && place !== 0) || (event.key === "k" && (event.ctrlKey || event.metaKey));
    if (isShortcut) input.focus();
    else if (place < 0) return;
    else if (event.key === "ArrowDown") stops[place + 1]?.focus();
    else if (event.key === "ArrowUp") stops[place - 1]?.focus();
    else if (event.key === "Enter" && place === 0) stops[1]?.click();
    else if (event.key === "Escape") {
      clear();
      input.focus();
    } else return;
    event.preventDefault();
  });
}

function start() {
  const box = document.getElementById("manual-search");
  if (!box) return;
  setUpSearch(box);
  for (const follow of [followMove, openTarget]) {
    follow();
    addEventListener("hashchange", follow);
  }
}

start();
// wolfpack.html inserts the page after its scripts have run.
addEventListener("manual-shown", start);
