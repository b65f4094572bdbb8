//! What the page needs of the open lesson. The implementation is fetched with the lessons.

use std::rc::Rc;

use lab_session::Session;
use lab_shell::ticket::SharedTicket;
use lab_stage::scene::Layer;

use crate::state::lab::Lab;
use crate::state::route::Route;
use crate::widget::button::Reason;

/// Why a preview cannot do something yet.
pub(crate) const STILL_LOADING: &str = "The lesson is still loading.";

/// A lesson that is being taken.
pub trait LessonHandle {
    fn title(&self) -> String;
    /// The lesson's title in the list of runs.
    fn title_with_step(&self) -> String {
        self.title()
    }
    /// Whether the lesson is a preview, shown until the interpreter loads. Nothing is checked or saved yet.
    fn is_preview(&self) -> bool {
        false
    }
    /// Whether the learner has changed nothing since it was opened.
    fn is_as_opened(&self, _session: &Session) -> bool {
        false
    }
    /// The panels that it has opened.
    fn panels(&self) -> Vec<&'static str>;
    /// Whether it shows only what Windows shows.
    fn is_blind(&self) -> bool {
        false
    }
    /// The ticket, if it is an incident.
    fn ticket(&self) -> Option<SharedTicket> {
        None
    }
    /// What stands below the lab in place of the usual controls of time.
    fn player(self: Rc<Self>) -> Option<yew::Html> {
        None
    }
    /// The layers that its picture leaves out.
    fn hidden_layers(&self) -> Vec<Layer> {
        Vec::new()
    }
    /// The labels of the fields that wizards leave for the learner in this step.
    fn asked_fields(&self) -> Vec<String> {
        Vec::new()
    }
    /// Whether its text, hints included, has these words.
    fn mentions(&self, _words: &str) -> bool {
        false
    }
    /// How many commands of the lab belong to earlier steps, and so cannot be undone.
    fn settled_commands(&self) -> usize {
        0
    }
    /// Grows with each answer and step.
    fn revision(&self) -> u32;
    /// The link that holds the lesson and this attempt.
    ///
    /// # Errors
    /// When the run is too large.
    fn link(&self, session: &Session) -> Result<String, Reason>;
    /// The lab that takes the place of this one, with a notice, if another tab has continued the exam that this tab
    /// last saved as `link`.
    fn successor(&self, _link: &str, _route: &Route) -> Option<(Lab, String)> {
        None
    }
    /// The progress; `None` while the lesson has an error.
    fn score(&self, session: &Session) -> Option<Score>;
    /// Draws the dialog that hands it in.
    fn hand_in(self: Rc<Self>) -> yew::Html;
    fn view(self: Rc<Self>) -> yew::Html;
}

impl Lab {
    /// See [`LessonHandle::is_preview`].
    pub(crate) fn is_preview(&self) -> bool {
        self.lesson.as_ref().is_some_and(|lesson| lesson.is_preview())
    }

    /// See [`LessonHandle::settled_commands`].
    pub(crate) fn settled_commands(&self) -> usize {
        self.lesson.as_ref().map_or(0, |lesson| lesson.settled_commands())
    }

    /// Why nothing can be undone, if so.
    pub(crate) fn undo_refusal(&self) -> Option<&'static str> {
        match self.session.played() {
            0 => Some("There is nothing to undo yet."),
            played if played <= self.settled_commands() => {
                Some("The remaining commands belong to completed steps and cannot be undone.")
            }
            _ => None,
        }
    }
}

/// A learner's progress, for the parent page.
pub struct Score {
    /// Points earned and points possible.
    pub points: (u32, u32),
    /// The points that solutions have cost.
    pub lost: u32,
    /// Whether the last step is passed.
    pub is_done: bool,
    /// The attempt as a link without the lesson's text.
    pub work: String,
    pub answers: Vec<lab_lessons::FirstAnswer>,
}
