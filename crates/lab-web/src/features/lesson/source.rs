//! What the pane needs of a lesson. A preview gives it too, so the pane must not reach the interpreter or the course's
//! texts in any other way: both would be fetched before a lesson can show. `cargo xtask size` notices.

use std::cell::Cell;
use std::rc::Rc;

use lab_lessons::{Card, LessonError};
use yew::Html;

use super::lesson_state::{Request, has_settled};
use super::pane::Draw;
use crate::state::course::lesson::LessonHandle;
use crate::state::lab::Lab;
use crate::state::page::Page;
use crate::widget::button::Reason;

pub(super) trait CardSource: LessonHandle {
    /// The lesson's number in its set or in the course; `None` for an exercise.
    fn number(&self) -> Option<usize>;
    /// The address that lists the trainer's set, if the lesson is in one.
    fn list_of_set(&self) -> Option<String>;
    fn is_exam(&self) -> bool {
        false
    }

    /// The card for the lab as it is. A wizard that is half done is not judged.
    fn current_card(&self, lab: &Lab, is_in_wizard: bool) -> Result<Card, LessonError>;
    /// What the last button printed.
    fn printed(&self) -> String;
    /// Says so if the step has replaced the lab.
    fn about_lab(&self) -> Option<String> {
        None
    }
    /// What the question is worth, or has earned.
    fn question_points_note(&self) -> Option<String>;
    /// What the goals pay, where that is not simply their points.
    fn goal_points_note(&self, card: &Card) -> Option<String>;
    /// Whether the step is passed by now, which the last card may not show yet.
    fn is_passed(&self) -> bool;
    /// How many times faster than real time this step runs.
    fn speed(&self) -> u32;
    /// How many submitted commands have had their chance to start the clock.
    fn commands_seen(&self) -> &Cell<u64>;
    fn apply(&self, lab: &mut Lab, what: Request) -> Result<(), Reason>;
    fn can_start_over(&self) -> bool {
        super::resume::is_on()
    }
    fn start_over(&self, page: &Page);
    /// Draws the card of a passed step, or the summary.
    fn result_html(self: Rc<Self>, draw: &mut Draw<'_>, card: &Card) -> Html;
    /// Stands in place of the whole pane; see [`super::exam::sheet`].
    fn exam_sheet(self: Rc<Self>, _page: &Page, _card: &Card) -> Option<Html> {
        None
    }
    fn skip_button(self: Rc<Self>, _page: &Page, _card: &Card) -> Html {
        Html::default()
    }
    /// Whether the learner has changed the lab in this step.
    fn has_commands(&self, lab: &Lab) -> bool {
        lab.session.played() > 0
    }
    /// Stands below the card.
    fn notice(&self, _lab: &Lab) -> Html {
        Html::default()
    }

    /// Starts the clock after a new command, and stops it when nothing more happens.
    fn set_clock(&self, lab: &mut Lab) {
        let submitted = lab.session.submitted();
        let is_new = submitted > self.commands_seen().replace(submitted);
        lab.is_running = is_new || lab.is_running && !has_settled(&lab.session);
    }
}
