// Takes the open lesson to its summary by the buttons of the page. Each call presses what can be pressed now.
return (async () => {
  const all = (selector) => [...document.querySelectorAll(selector)];
  const button = (...labels) => all("#lesson button, .result button").find((it) => labels.includes(it.textContent));
  const once = (element) => (element && !element.dataset.pressed ? ((element.dataset.pressed = "yes"), element) : undefined);
  for (let turn = 0; turn < 20; turn++) {
    const text = document.getElementById("lesson").innerText;
    if (text.includes("Lesson done")) return text;
    const next =
      button("Next step", "Finish", "Hint", "Another hint", "Last hint, with the picture", "Show the solution") ??
      all(".lesson-choices button").find(once) ??
      once(button("Do it for me") ?? all(".lesson-buttons button")[0]);
    if (next) {
      next.click();
    } else {
      const speed = /** @type {HTMLSelectElement} */ (all("select[aria-label=Speed]")[0]);
      speed.selectedIndex = speed.length - 1;
      speed.dispatchEvent(new Event("change", { bubbles: true }));
    }
    await new Promise((resolve) => setTimeout(resolve));
  }
  return null;
})();
