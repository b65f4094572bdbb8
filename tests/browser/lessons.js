// Takes the open lesson to its summary by the buttons of the page. Each call presses what can be pressed now.
return (async () => {
  const all = (selector) => [...document.querySelectorAll(selector)];
  const button = (...labels) => all("#lesson button, .result button").find((it) => labels.includes(it.textContent));
  const once = (element) => (element && !element.dataset.pressed ? ((element.dataset.pressed = "yes"), element) : undefined);
  for (let turn = 0; turn < 20; turn++) {
    const text = document.getElementById("lesson").innerText;
    if (text.includes("Lesson done")) return text;
    const next =
      button("Next step", "Finish", "Hint", "Another hint", "Show the solution") ??
      all(".lesson-choices button").find(once) ??
      once(button("Do it for me") ?? all(".lesson-buttons button")[0]) ??
      all(".bar .segments input").at(-1);
    next.click();
    await new Promise((resolve) => setTimeout(resolve));
  }
  return null;
})();
