// @ts-check
// Shows the lessons of a package one at a time, and saves their total score, answers and work in the learning platform
// (ADL, "The SCORM Run-Time Environment", version 1.2).
(() => {
  /** @typedef {Record<"LMSInitialize" | "LMSGetValue" | "LMSSetValue" | "LMSCommit" | "LMSFinish", (...words: string[]) => unknown>} Api */
  /** @typedef {{ step: number, choice: number, right: number }} Answer */
  /** @typedef {{ work: string, points: number, lost?: number, done: boolean, answers?: Answer[] }} Report */
  /**
   * @typedef {object} Lesson
   * @property {HTMLOptionElement} option
   * @property {string} id Stays the same when the package is replaced.
   * @property {string} title
   * @property {number} maxPoints
   * @property {boolean} isExam
   * @property {number} points The best so far, so that practising again costs nothing.
   * @property {number} status The best so far, as an index of STATUSES.
   * @property {number} answersSent How many answers of the open attempt the platform has.
   * @property {string} work
   */

  const STATUSES = ["incomplete", "completed", "passed"];
  const [INCOMPLETE, COMPLETED, PASSED] = STATUSES.keys();
  // The first word of the suspend data. Each further word is a lesson, the most recent first: `id,points,status,answersSent,work`.
  const FORMAT = "s1";
  // All that a platform has to keep in cmi.suspend_data. Some cut a longer text without saying so.
  const SUSPEND_DATA_LIMIT = 4096;

  const menu = document.getElementsByTagName("select")[0];
  const nextButton = document.getElementsByTagName("button")[0];
  const total = document.getElementsByTagName("output")[0];
  const notice = document.getElementsByTagName("p")[0];
  const main = document.getElementsByTagName("main")[0];

  /** @type {Lesson[]} */
  const lessons = [...menu.options].map((option) => ({
    option,
    id: option.value,
    title: option.text,
    maxPoints: Number(option.dataset.points),
    isExam: option.hasAttribute("data-exam"),
    points: 0,
    status: INCOMPLETE,
    answersSent: 0,
    work: "",
  }));
  /** @type {Lesson[]} The lessons that the learner has opened, the most recent first. */
  let opened = [];

  /**
   * @param {(Window & { API?: Api }) | null} from
   * @returns {Api | undefined}
   */
  function findApi(from) {
    if (!from) return undefined;
    try {
      if (from.API) return from.API;
    } catch {
      // A frame of another origin; the platform may still be above it.
    }
    return from.parent === from ? undefined : findApi(from.parent);
  }

  const api = findApi(window) ?? findApi(top?.opener);
  const isTrue = (/** @type {unknown} */ answer) => String(answer) === "true";
  let isOpen = isTrue(api?.LMSInitialize(""));
  const get = (/** @type {string} */ name) => (isOpen ? String(api?.LMSGetValue(name) ?? "") : "");
  /** @type {(name: string, value: string | number) => boolean} */
  const set = (name, value) => isOpen && isTrue(api?.LMSSetValue(name, String(value)));
  const mode = get("cmi.core.lesson_mode");
  // Moodle opens every finished item for review without credit (mod/scorm/lib.php, scorm_check_mode), but still grades
  // what it is sent (datamodel.php). A preview saves nothing, or a lesson could be solved there and then be continued.
  const isSaving = isOpen && (mode === "review" || (mode !== "browse" && get("cmi.core.credit") !== "no-credit"));
  // A learner could read an exam or a solution here, and use it in the attempt that counts.
  const isPreview = isOpen && (mode === "review" || !isSaving);
  // A platform need not know interactions.
  const hasInteractions = get("cmi.interactions._count") !== "";
  const interactionCount = () => Number(get("cmi.interactions._count")) || 0;

  const isDone = (/** @type {Lesson} */ lesson) => lesson.status !== INCOMPLETE;
  const sum = (/** @type {(lesson: Lesson) => number} */ of) => lessons.reduce((all, lesson) => all + of(lesson), 0);
  const maxPoints = sum((lesson) => lesson.maxPoints);

  /** @param {string} text */
  function warn(text) {
    // A lab that fills the screen would cover it.
    if (text && text !== notice.textContent && document.fullscreenElement) document.exitFullscreen();
    notice.textContent = text;
  }

  /** Releases up to dc8ac331 saved only the work of a single lesson. */
  function convertedSuspendData() {
    const saved = get("cmi.suspend_data");
    if (saved.startsWith(FORMAT) || lessons.length > 1) return saved;
    const [{ id }] = lessons;
    const points = Math.round((Number(get("cmi.core.score.raw")) * maxPoints) / 100);
    const status = Math.max(STATUSES.indexOf(get("cmi.core.lesson_status")), INCOMPLETE);
    return `${FORMAT} ${[id, points, status, interactionCount(), saved]}`;
  }

  function restore() {
    for (const entry of convertedSuspendData().split(" ").slice(1)) {
      const [id, points, status, answersSent, work = ""] = entry.split(",");
      const lesson = lessons.find((it) => it.id === id);
      if (!lesson) continue;
      lesson.points = Math.min(Number(points) || 0, lesson.maxPoints);
      lesson.status = Number(status) || INCOMPLETE;
      lesson.answersSent = Number(answersSent) || 0;
      lesson.work = /x\d+\.[\w-]+~[\w-]{6}/.exec(work)?.[0] ?? "";
      opened.push(lesson);
    }
  }

  /** The results of all lessons always fit. Work fills the rest: that of an open exam first, that of finished lessons last. */
  function suspendData() {
    const result = (/** @type {Lesson} */ it) => `${[it.id, it.points, it.status, it.answersSent]},`;
    const rank = (/** @type {Lesson} */ it) => (isDone(it) ? 2 : Number(!it.isExam));
    let room = SUSPEND_DATA_LIMIT - [FORMAT, ...opened.map(result)].join(" ").length;
    /** @type {Lesson[]} */
    const leftOut = [];
    for (const lesson of [...opened].sort((one, other) => rank(one) - rank(other))) {
      if (lesson.work.length <= room) room -= lesson.work.length;
      else leftOut.push(lesson);
    }
    const entries = opened.map((it) => result(it) + (leftOut.includes(it) ? "" : it.work));
    return { text: [FORMAT, ...entries].join(" "), unsaved: leftOut.filter((it) => !isDone(it)) };
  }

  function save() {
    const share = maxPoints ? sum((it) => it.points) / maxPoints : sum((it) => Number(isDone(it))) / lessons.length;
    // No score passes or fails an exam, so an exam counts only if it is not done, or is all there is.
    const judged = lessons.filter((it) => !it.isExam || !isDone(it) || lessons.length === 1);
    const status = STATUSES[Math.min(PASSED, ...judged.map((it) => it.status))];
    const { text, unsaved } = suspendData();
    set("cmi.core.score.raw", Math.round(10_000 * share) / 100);
    set("cmi.core.lesson_status", status);
    const isSet = set("cmi.suspend_data", text);
    const titles = unsaved.map((it) => `“${it.title}”`).join(", ");
    if (!isTrue(api?.LMSCommit("")) || !isSet) warn("The learning platform did not save your work. Press Hand in and keep the line.");
    else warn(titles && `Your points are saved, but the learning platform has no room for your unfinished work on ${titles}. Finish it before you leave.`);
  }

  /**
   * Interactions cannot be read back, so each answer is added once, and those of a new attempt follow the old ones.
   * @param {Lesson} lesson
   * @param {Answer[]} answers
   */
  function sendAnswers(lesson, answers) {
    const letter = (/** @type {number} */ number) => (number + 9).toString(36);
    const prefix = lessons.length > 1 ? `lesson-${lessons.indexOf(lesson) + 1}-` : "";
    for (const { step, choice, right } of answers.slice(lesson.answersSent)) {
      const interaction = `cmi.interactions.${interactionCount()}`;
      set(`${interaction}.id`, `${prefix}step-${step}`);
      set(`${interaction}.type`, "choice");
      set(`${interaction}.time`, new Date().toTimeString().slice(0, 8));
      set(`${interaction}.correct_responses.0.pattern`, letter(right));
      set(`${interaction}.student_response`, letter(choice));
      set(`${interaction}.result`, choice === right ? "correct" : "wrong");
    }
    lesson.answersSent = answers.length;
  }

  /** @param {Report} report */
  function onReport({ work, points, lost, done, answers = [] }) {
    const [lesson] = opened;
    lesson.work = work;
    lesson.points = Math.max(lesson.points, points);
    // A learner who has paid for a solution has reached the end, but has not shown the skill.
    if (done) lesson.status = Math.max(lesson.status, lost || lesson.isExam ? COMPLETED : PASSED);
    if (isSaving && hasInteractions) sendAnswers(lesson, answers);
    if (isSaving) save();
    showProgress();
  }

  function showProgress() {
    for (const lesson of lessons) {
      const points = opened.includes(lesson) ? ` (${lesson.points} of ${lesson.maxPoints})` : "";
      const label = `${isDone(lesson) ? "✓ " : ""}${lessons.indexOf(lesson) + 1}. ${lesson.title}${points}`;
      // Writing it again would close an open menu in some browsers.
      if (lesson.option.label !== label) lesson.option.label = label;
    }
    const progress = `${sum((it) => Number(isDone(it)))} of ${lessons.length} lessons done · ${sum((it) => it.points)} of ${maxPoints} points`;
    if (total.value !== progress) total.value = progress;
    nextButton.disabled = opened[0] === lessons.at(-1);
    nextButton.classList.toggle("is-suggested", isDone(opened[0]));
  }

  /** @param {Lesson} lesson */
  function frameOf({ option, title, work }) {
    // A learner gets the same variant every time.
    const variants = (option.dataset.links ?? "").split(" ");
    const hash = [...get("cmi.core.student_id")].reduce((all, letter) => (all * 31 + Number(letter.codePointAt(0))) % 1_000_003, 0);
    // resume=off: the platform has the run, and this tab may have served another learner.
    const switches = `ui=embed&resume=off${isPreview ? "&hints=free" : ""}${main.dataset.switches}`;
    const src = `wolfpack.html?${switches}${variants[hash % variants.length]}${work && `&work=${work}`}`;
    return Object.assign(document.createElement("iframe"), { title, src, allow: "clipboard-write; fullscreen" });
  }

  /**
   * @param {Lesson} lesson
   * @returns {string} Empty if the lesson may be opened.
   */
  function reasonToStayClosed({ isExam, status, work, points, maxPoints }) {
    if (!isExam) return "";
    const result = status === INCOMPLETE ? "" : `You have finished this exam with ${points} of ${maxPoints} points.`;
    if (isPreview) return `${result} A preview or a review does not open an exam, because that would reveal its questions and answers.`.trim();
    // Without its work, a finished exam would start again.
    return work ? "" : result;
  }

  /**
   * Each lesson gets a new frame, so that a late report of the previous one cannot count for it.
   * @param {Lesson} lesson
   */
  function open(lesson) {
    opened = [lesson, ...opened.filter((it) => it !== lesson)];
    lesson.option.selected = true;
    const textContent = reasonToStayClosed(lesson);
    main.replaceChildren(textContent ? Object.assign(document.createElement("p"), { textContent }) : frameOf(lesson));
    showProgress();
  }

  function finish() {
    set("cmi.core.session_time", new Date(performance.now()).toISOString().slice(11, 19));
    if (isOpen) api?.LMSFinish("");
    isOpen = false;
  }

  restore();
  open(opened[0] ?? lessons[0]);
  if (isSaving) {
    set("cmi.core.score.min", 0);
    set("cmi.core.score.max", 100);
    // Some platforms take an item that ends without a status as completed.
    save();
  } else if (isOpen) {
    warn("The learning platform has opened this lesson without credit, so your score and your work are not saved.");
  } else {
    warn("No learning platform was found, so your score and your work are not saved there.");
  }
  set("cmi.core.exit", "suspend");

  document.getElementsByTagName("nav")[0].hidden = lessons.length === 1;
  menu.addEventListener("change", () => open(lessons[menu.selectedIndex]));
  nextButton.addEventListener("click", () => open(lessons[menu.selectedIndex + 1]));
  addEventListener("message", ({ source, data }) => source === main.querySelector("iframe")?.contentWindow && data?.work && onReport(data));
  addEventListener("pagehide", finish);
})();
