// @ts-check
// `cargo xtask serve` adds this to every page. It shows the progress of a build, reloads the page after it, and swaps
// edited styles in place.
(() => {
  /** @typedef {{ what: string, seconds: number, detail: string, count: [number, number] | null }} Task */
  /** @typedef {{ message: string, tasks: Task[], site: number, styles: number }} Builds */

  const site = Number(document.currentScript?.dataset.site);
  let styles = 0;

  // Only the message is announced, because the tasks change every second.
  const message = styled("strong", "display: block");
  message.role = "status";
  const tasks = document.createElement("div");
  const notice = document.getElementById("xtask-builds") ?? floatingNotice();
  notice.append(message, tasks);

  /**
   * The lab's policy allows styles only through the object model.
   * @param {string} tag
   * @param {string} style
   */
  function styled(tag, style) {
    const element = document.createElement(tag);
    element.style.cssText = style;
    return element;
  }

  function floatingNotice() {
    const place = "position: fixed; z-index: 99; inset: auto auto 8px 8px; width: min(22rem, 90vw); pointer-events: none";
    const floating = styled("div", `${place}; padding: 8px 12px; border-radius: 6px; background: CanvasText; color: Canvas`);
    floating.hidden = true;
    return document.body.appendChild(floating);
  }

  /** @param {Task} task */
  function rowOf({ what, seconds, detail, count }) {
    const bar = document.createElement("progress");
    bar.style.cssText = "display: block; width: 100%";
    if (count) [bar.max, bar.value] = [count[1], count[0]];
    const details = styled("small", "display: block; overflow: hidden; white-space: nowrap; text-overflow: ellipsis");
    details.textContent = detail;
    const row = styled("label", "display: block; margin-top: 0.75em");
    row.append(`${what}, ${seconds} s`, bar, details);
    return row;
  }

  /** @param {Builds} builds */
  function follow(builds) {
    if (builds.site !== site) return location.reload();
    if (builds.styles !== styles) {
      styles = builds.styles;
      for (const link of document.querySelectorAll("link")) {
        if (link.rel === "stylesheet") link.href = link.href.replace(/(\?.*)?$/, `?${styles}`);
      }
    }
    if (message.textContent !== builds.message) message.textContent = builds.message;
    tasks.replaceChildren(...builds.tasks.map(rowOf));
    notice.hidden = !builds.message;
  }

  // While the server is stopped, the page goes on as it is.
  const ask = () => fetch("/xtask-status").then((response) => response.json()).then(follow, () => undefined);
  setInterval(ask, 500);
  ask();
})();
