// Notes in `heard` what a screen reader would say by itself: each change of a live region that was there before.

/** @type {string[]} */
window.heard = [];

new MutationObserver((changes) => {
  const added = changes.flatMap((it) => [...it.addedNodes]);
  const regionOf = ({ target }) => (target.closest ? target : target.parentElement)?.closest("[role=status], [role=alert], [aria-live=polite]");
  for (const region of new Set(changes.map(regionOf))) {
    const text = region?.textContent.replace(/\s+/g, " ").trim();
    if (text && region.checkVisibility() && !added.some((it) => it.contains(region))) window.heard.push(text);
  }
}).observe(document, { childList: true, characterData: true, subtree: true });
