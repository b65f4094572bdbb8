// Runs in wolfpack.html before boot.js, and stands in for the web server.
(() => {
  const stored = (name) => [...document.scripts].find((it) => it.dataset.file === name);
  const address = (path, from = "") => new URL(path, `wolfpack:/${from}`);
  // A page of the guide is this file with ?page=NAME.
  const shown = new URLSearchParams(location.search).get("page") ?? "";
  let source;

  window.fetch = async (path) => {
    const name = address(path, shown).pathname.slice(1);
    if (name === "wolfpack.html") return new Response(source);
    const bytes = Uint8Array.from(atob(stored(name).text), (letter) => letter.charCodeAt());
    return new Response(new Blob([bytes]).stream().pipeThrough(new DecompressionStream("gzip")));
  };

  function redirect({ target }) {
    const link = target.closest?.("a[href]");
    if (!link || /^(#|\w+:)/.test(link.getAttribute("href"))) return;
    const { pathname, hash } = address(link.getAttribute("href"), shown);
    link.href = location.href.replace(/[?#].*/, "") + (stored(pathname.slice(1)) ? `?page=${pathname.slice(1)}` : "") + hash;
  }

  /**
   * Saves the file behind a download link. A browser would open this page again instead, and drop the work in it.
   * @param {MouseEvent} event
   */
  async function download(event) {
    const link = event.target.closest?.("a[download]");
    const name = link && new URL(link.href).searchParams.get("page");
    if (!name || event.button > 1) return;
    event.preventDefault();
    const href = URL.createObjectURL(new Blob([await (await fetch(`/${name}`)).blob()], { type: "application/octet-stream" }));
    Object.assign(document.createElement("a"), { href, download: link.download || name.split("/").pop() }).click();
  }

  async function showPage() {
    const text = await (await fetch(`/${shown}`)).text();
    if (shown.endsWith(".html")) document.body.innerHTML = text.slice(text.indexOf("<div"));
    else document.body.replaceChildren(Object.assign(document.createElement("pre"), { textContent: text }));
    for (const target of document.links) redirect({ target });
    if (location.hash) location.replace(location.hash);
    dispatchEvent(new Event("manual-shown"));
  }

  // Offers a lesson that is packed into this file. If it has one variant, it opens at once where the learner left it.
  function offerLesson(nav) {
    const links = nav.querySelectorAll("a");
    Object.assign(nav, { hidden: links.length === 0, ariaLabel: "Your exercise" });
    // A learner would take this button for the start of the class's work.
    document.getElementById("start-course").hidden = links.length > 0;
    if (links.length !== 1 || location.href.includes("#")) return;
    history.replaceState(null, "", `?resume=on${links[0].hash}`);
    document.documentElement.dataset.switchResume = "on";
  }

  for (const kind of ["click", "auxclick", "contextmenu"]) addEventListener(kind, redirect, true);
  for (const kind of ["click", "auxclick"]) addEventListener(kind, download, true);
  addEventListener("DOMContentLoaded", (event) => {
    source = `<!DOCTYPE html>\n<html lang="en">${document.documentElement.innerHTML}</html>\n`;
    if (!stored(shown)) return offerLesson(document.getElementById("packed"));
    event.stopImmediatePropagation();
    document.head.append(...document.querySelectorAll("[data-file]"));
    showPage();
  });
})();
