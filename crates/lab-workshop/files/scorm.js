// Keeps the attempt and its score in the learning platform (ADL, "The SCORM Run-Time Environment", version 1.2).
(() => {
  const frame = document.querySelector("iframe");
  const warn = (text) => (document.querySelector("p").textContent = text);
  // All that a platform has to keep in cmi.suspend_data. Some cut a longer text without saying so.
  const ROOM = 4096;

  function findApi(from) {
    if (!from) return undefined;
    try {
      if (from.API) return from.API;
    } catch {
      // A frame of another origin; the platform may still be above it.
    }
    return from.parent === from ? undefined : findApi(from.parent);
  }

  const api = findApi(window) ?? findApi(top.opener);
  const isTrue = (answer) => String(answer) === "true";
  let isOpen = isTrue(api?.LMSInitialize(""));
  const get = (name) => (isOpen ? String(api.LMSGetValue(name)) : "");
  const set = (name, value) => isOpen && isTrue(api.LMSSetValue(name, String(value)));
  const isPassed = () => get("cmi.core.lesson_status") === "passed";

  // The best score stays, so that practising again costs nothing.
  function keep({ work, points, of, done }) {
    const score = of ? Math.round((100 * points) / of) : 100 * done;
    set("cmi.core.score.raw", Math.max(score, Number(get("cmi.core.score.raw")) || 0));
    if (done) set("cmi.core.lesson_status", "passed");
    const fits = work.length <= ROOM;
    const isSet = fits && set("cmi.suspend_data", work);
    if (isTrue(api.LMSCommit("")) && isSet) warn("");
    else if (fits) warn("The learning platform did not save your work. Press Share and keep the link.");
    else warn("Your score is saved, but this run is too long for the learning platform. Press Share and keep the link.");
  }

  function finish() {
    set("cmi.core.session_time", new Date(performance.now()).toISOString().slice(11, 19));
    if (isOpen) api.LMSFinish("");
    isOpen = false;
  }

  // A learner gets the same variant every time.
  const links = frame.dataset.links.split(" ");
  const hash = [...get("cmi.core.student_id")].reduce((sum, letter) => (sum * 31 + letter.codePointAt(0)) % 1_000_003, 0);
  const work = /x\d+\.[\w-]+~[\w-]{6}/.exec(get("cmi.suspend_data"));
  // resume=off: the platform has the run, and this tab may have served another learner.
  frame.src = `wolfpack.html?ui=embed&resume=off${links[hash % links.length]}${work ? `&work=${work}` : ""}`;

  if (!isOpen) warn("No learning platform was found, so your score and your work are not saved there.");
  if (!isPassed()) set("cmi.core.lesson_status", "incomplete");
  set("cmi.core.score.min", 0);
  set("cmi.core.score.max", 100);
  set("cmi.core.exit", "suspend");
  addEventListener("message", ({ source, data }) => isOpen && source === frame.contentWindow && data?.work && keep(data));
  addEventListener("pagehide", finish);
})();
