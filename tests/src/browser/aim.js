// @ts-check

/**
 * The centre of an element or of a selector's first match, if a click there reaches it without scrolling.
 * @param {Element | string} target
 */
export function aim(target) {
  const element = typeof target === "string" ? document.querySelector(target) : target;
  const box = element?.getClientRects()[0];
  if (!element || !box || window !== top) return null;
  const [x, y] = [box.left + box.width / 2, box.top + box.height / 2];
  if (!element.contains(document.elementFromPoint(x, y))) return null;
  if (element instanceof HTMLElement) follow(element, x, y);
  return [x, y];
}

/**
 * A running lab can move the element before the click arrives. The click then goes to it, and not to what took its
 * place. One that was replaced or hidden meanwhile is still missed.
 * @type {(element: HTMLElement, x: number, y: number) => void}
 */
function follow(element, x, y) {
  const done = new AbortController();
  const options = { capture: true, signal: done.signal };
  let hasMoved = false;
  const guard = (/** @type {Event} */ event) => {
    const box = element.getClientRects()[0];
    hasMoved ||= Boolean(box) && (x < box.left || x >= box.right || y < box.top || y >= box.bottom);
    if (event.type === "click") done.abort();
    if (!hasMoved || element.contains(/** @type {Node} */ (event.target))) return;
    event.preventDefault();
    event.stopImmediatePropagation();
    if (event.type === "click") {
      element.focus();
      element.click();
    }
  };
  for (const type of ["pointerdown", "mousedown", "mouseup", "click"]) window.addEventListener(type, guard, options);
  // Not every press ends in a click.
  window.addEventListener("pointerup", () => setTimeout(() => done.abort()), options);
}
