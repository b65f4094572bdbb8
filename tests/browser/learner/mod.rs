//! A learner who knows the right answers, and otherwise does only what the page says.

mod route;

use lab_lessons::Lesson;
use lab_tests::browser::{Key, Motion, Pointer, Tab};
use serde::Deserialize;
use serde::de::DeserializeOwned;
use serde_json::{Value, json};

use self::route::Act;

/// How the learner gets through a step.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Way {
    /// Follows the last hint with the mouse.
    Hints,
    /// Types the solution as it is printed.
    Solution,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, Deserialize)]
enum Phase {
    Closed,
    Broken,
    Asking,
    Doing,
    Passed,
    Summary,
}

/// What the page shows of the lesson.
#[derive(Debug, Deserialize)]
struct Pane {
    phase: Phase,
    step: String,
    hints: usize,
    next_hint: String,
    solution: String,
    /// A dialog or a menu is open.
    is_covered: bool,
    /// The menu of a part in the Build tab is open.
    has_part_menu: bool,
    /// The main button of the open wizard; empty if none is open.
    wizard_button: String,
    wizard_page: String,
}

/// Where to click, or why that cannot be done.
#[derive(Debug, Default, Deserialize)]
#[serde(default)]
struct Aim {
    x: f64,
    y: f64,
    why: Option<String>,
    /// Whether the target is a text field.
    is_typed: bool,
    /// The field is there, but not the value.
    is_there: bool,
}

/// The error says why the learner is stuck.
type Outcome = Result<(), String>;

pub(crate) struct Learner<'a> {
    tab: &'a Tab,
    way: Way,
}

impl<'a> Learner<'a> {
    pub(crate) fn new(tab: &'a Tab, way: Way) -> Self {
        tab.wait_for_lab();
        tab.resize(1366, 768);
        tab.script(include_str!("eyes.js"), &[]);
        Self { tab, way }
    }

    /// Takes the lesson at this address to its summary, and returns what went wrong. After a step that fails, it goes
    /// on by the solution.
    pub(crate) fn take(&self, lesson: &Lesson, address: &str) -> Vec<String> {
        let (mut answers, mut failures) = (right_answers(lesson).into_iter(), Vec::new());
        self.see::<Value>("leave", &[]);
        self.tab.goto(address);
        self.tab.wait_until("the lesson is open", |tab| {
            self.pane().phase != Phase::Closed || tab.text().contains("cannot be opened")
        });
        loop {
            let pane = self.pane();
            let outcome = match pane.phase {
                Phase::Closed | Phase::Broken => Err(self.stuck("The lesson cannot go on.")),
                Phase::Asking => {
                    let choice = answers.next().expect("each question has a right answer") + 1;
                    self.turn_page(&format!(".lesson-choices > :nth-child({choice})"))
                }
                Phase::Doing => self.do_step().or_else(|why| {
                    failures.push(format!("{}: {why}", pane.step));
                    self.tab.screenshot(&format!("{} {}", lesson.title, pane.step).replace(' ', "-"));
                    self.give_up()
                }),
                Phase::Passed => self.turn_page("#lesson .lesson-tools .primary"),
                Phase::Summary => break,
            };
            if let Err(why) = outcome {
                failures.push(format!("{}: {why}", pane.step));
                return failures;
            }
        }
        let summary = self.tab.css("#lesson").text();
        let has_all_points = summary.contains(&format!("Lesson done: {} point", lesson.points()));
        if failures.is_empty() && self.way == Way::Hints && !has_all_points {
            failures.push(format!("The summary lacks the full points: {summary}"));
        }
        failures
    }

    fn do_step(&self) -> Outcome {
        self.see::<Value>("takeReplies", &[]);
        let acts = self.ask_for_help(self.way)?;
        if acts.is_empty() {
            self.click(|| self.see("aimAt", &[json!(".lesson-buttons > :only-child")])).map_err(
                |_| "It is not a single button, and its last hint has nothing to click, set or type.",
            )?;
        }
        let route = acts.iter().map(Act::to_string).collect::<Vec<_>>().join(", ");
        for (number, act) in (1..).zip(&acts) {
            if self.pane().phase == Phase::Doing {
                self.act(act)
                    .map_err(|why| format!("Cannot {act} (act {number} of: {route}).\n    {why}"))?;
            }
        }
        self.pass().map_err(|why| format!("After: {route}.\n    {why}"))?;
        let replies: Vec<String> = self.see("takeReplies", &[]);
        replies.first().map_or(Ok(()), |reply| Err(format!("A right way gets the reply: {reply}")))
    }

    fn ask_for_help(&self, way: Way) -> Result<Vec<Act>, String> {
        loop {
            let Pane { next_hint, hints, solution, .. } = self.pane();
            if next_hint.is_empty() || way == Way::Hints && next_hint == "Show the solution" {
                let hint: Vec<(String, String)> = self.see("lastHint", &[]);
                return Ok(if solution.is_empty() { route::read(&hint) } else { vec![Act::Type(solution)] });
            }
            self.click_name(&next_hint, "#lesson .lesson-tools button")?;
            self.tab.wait_until("the hint is shown", |_| {
                let pane = self.pane();
                pane.hints > hints || !pane.solution.is_empty() || pane.phase != Phase::Doing
            });
        }
    }

    fn give_up(&self) -> Outcome {
        if self.pane().is_covered {
            self.tab.press(&[Key::Escape]);
        }
        if self.pane().phase == Phase::Doing {
            self.ask_for_help(Way::Solution)?;
            self.click_name("Do it for me", "#lesson button")
                .map_err(|_| "There is no solution to go on with.")?;
        }
        self.pass()
    }

    fn act(&self, act: &Act) -> Outcome {
        match act {
            Act::Click(name) => self.search(true, || self.click_name(name, ":not(*)")),
            Act::OpenTab(name) => self.search(true, || self.click_name(name, "[role=tab]")),
            Act::Drag(part, place) => self.search(true, || self.drag(part, place)),
            Act::Set(field, value) => {
                let aim = || self.see::<Option<Aim>>("aimAtField", &[json!(field), json!(value)]);
                self.search(false, || self.find_field(aim))?;
                self.fill(aim, value)
            }
            Act::Type(line) => {
                self.finish_wizard()?;
                self.click(|| self.see("aimAt", &[json!("#console-input")]))?;
                self.tab.paste(line);
                self.tab.press(&[Key::Enter]);
                self.see::<Value>("waitForEcho", &[json!(line)]);
                Ok(())
            }
            Act::Wait => self.wait(),
        }
    }

    /// Tries something here, on the next pages of a wizard, and once the lab has come to rest.
    fn search(&self, may_finish_wizard: bool, attempt: impl Fn() -> Outcome) -> Outcome {
        let mut whys = Vec::<String>::new();
        while let Err(why) = attempt() {
            let Pane { wizard_button, wizard_page, .. } = self.pane();
            if wizard_button.is_empty() {
                self.wait()?;
                self.tab.wait_for_frames(3);
                if self.pane().phase != Phase::Doing {
                    break;
                }
                return attempt().map_err(|why| self.stuck(&(whys.concat() + why.as_str())));
            }
            whys.push(format!("On the page “{wizard_page}”: {why}\n    "));
            if wizard_button != "Next" && !may_finish_wizard {
                return Err(whys.concat());
            }
            self.continue_wizard().map_err(|why| whys.concat() + why.as_str())?;
        }
        Ok(())
    }

    fn drag(&self, part: &str, place: &str) -> Outcome {
        let point = |name: &str| {
            let aim: Aim = self.see("aimAtName", &[json!(name), json!("#bench [data-name]")]);
            self.see::<bool>("hasHit", &[]);
            aim.why.map_or(Ok([aim.x, aim.y]), Err)
        };
        point(place)?;
        self.tab.pick_up(Pointer::Mouse, point(part)?);
        // Near an edge, the picture would scroll away under the pointer.
        let centre = "document.querySelector(`#bench [data-name=\"${arguments[0]}\"]`).scrollIntoView({ block: 'center' })";
        self.tab.script(centre, &[json!(place)]);
        let end = point(place)?;
        self.tab.point(Pointer::Mouse, Motion::Move, end);
        let refusal: Option<String> = self.see("refusalOfDrop", &[]);
        self.tab.point(Pointer::Mouse, Motion::Up, end);
        refusal.map_or(Ok(()), Err)
    }

    fn find_field(&self, aim: impl Fn() -> Option<Aim>) -> Outcome {
        let why = aim().filter(|aim| !aim.is_there).and_then(|aim| aim.why);
        self.see::<bool>("hasHit", &[]);
        why.map_or(Ok(()), Err)
    }

    fn fill(&self, aim: impl Fn() -> Option<Aim>, value: &str) -> Outcome {
        self.tab.wait_for("the field has its value", |tab| {
            let Some(aim) = aim() else { return Some(Ok(())) };
            match self.click_at(&aim) {
                Ok(true) if aim.is_typed => {
                    tab.script("document.activeElement.select()", &[]);
                    tab.paste(value);
                    if self.pane().has_part_menu {
                        tab.press(&[Key::Enter]);
                    }
                    Some(Ok(()))
                }
                Ok(_) => None,
                Err(why) => Some(Err(why)),
            }
        })
    }

    /// A route need not name the buttons that only lead on through a wizard.
    fn finish_wizard(&self) -> Outcome {
        while !self.pane().wizard_button.is_empty() {
            self.continue_wizard()?;
        }
        Ok(())
    }

    fn continue_wizard(&self) -> Outcome {
        let before = self.pane();
        let has_clicked = before.wizard_button != "Change the answers"
            && self.click(|| self.see("aimAt", &[json!("#wizard-go")])).is_ok();
        let after = self.pane();
        if has_clicked
            && (after.wizard_button, after.wizard_page) != (before.wizard_button, before.wizard_page)
        {
            return Ok(());
        }
        Err(self.stuck("The wizard does not go on."))
    }

    fn wait(&self) -> Outcome {
        self.finish_wizard()?;
        // A dialog holds time still.
        if self.pane().is_covered {
            self.tab.press(&[Key::Escape]);
        }
        self.see::<Value>("waitForRest", &[]);
        Ok(())
    }

    fn pass(&self) -> Outcome {
        self.wait()?;
        if self.pane().phase == Phase::Passed { Ok(()) } else { Err(self.stuck("The step is not passed.")) }
    }

    /// Clicks a button that leads to another card.
    fn turn_page(&self, selector: &str) -> Outcome {
        let place = |pane: Pane| (pane.phase, pane.step);
        let before = place(self.pane());
        self.click(|| self.see("aimAt", &[json!(selector)]))?;
        self.tab.wait_until("the next card is shown", |_| place(self.pane()) != before);
        Ok(())
    }

    /// `first` selects the elements that are preferred.
    fn click_name(&self, name: &str, first: &str) -> Outcome {
        self.click(|| self.see("aimAtName", &[json!(name), json!(first)]))
    }

    fn click(&self, aim: impl Fn() -> Aim) -> Outcome {
        self.tab.wait_for("the click reaches its aim", |_| match self.click_at(&aim()) {
            Ok(has_hit) => has_hit.then_some(Ok(())),
            Err(why) => Some(Err(why)),
        })
    }

    /// Returns whether the element was still there.
    fn click_at(&self, aim: &Aim) -> Result<bool, String> {
        aim.why.clone().map_or(Ok(()), Err)?;
        self.tab.click_at(aim.x, aim.y);
        Ok(self.see("hasHit", &[]))
    }

    fn stuck(&self, why: &str) -> String {
        format!("{why}\n    The page says:\n      {}", self.see::<String>("complaints", &[]))
    }

    fn pane(&self) -> Pane {
        self.see("pane", &[])
    }

    /// Calls a function of `eyes.js`, once the page has done its work.
    fn see<T: DeserializeOwned>(&self, function: &str, arguments: &[Value]) -> T {
        let seen =
            self.tab.evaluate(&format!("eyes.settle().then(() => eyes.{function}(...{}))", json!(arguments)));
        serde_json::from_value(seen).expect("eyes.js answers in this form")
    }
}

/// The index of the right choice of each prediction and question, in their order.
fn right_answers(lesson: &Lesson) -> Vec<usize> {
    let blocks =
        lesson.source.split("\n```").filter(|it| it.starts_with("predict") || it.starts_with("question"));
    let choices = blocks.map(|block| block.lines().filter(|line| line.starts_with("- [")));
    choices.filter_map(|mut choices| choices.position(|line| line.starts_with("- [x]"))).collect()
}
