//! A lesson before its interpreter has arrived. It is drawn from its opening, and nothing of it is judged or saved.

use std::cell::{Cell, OnceCell, RefCell};
use std::rc::Rc;

use lab_lessons::{Card, LessonError, Opening, Preview, Saved};
use lab_session::Session;
use lab_stage::scene::Layer;
use yew::prelude::*;

use super::lesson_state::Request;
use super::pane::{Draw, Pane};
use super::source::CardSource;
use crate::platform::switches;
use crate::state::course::lesson::{LessonHandle, STILL_LOADING, Score};
use crate::state::embed;
use crate::state::lab::Lab;
use crate::state::page::Page;
use crate::state::route::Route;
use crate::widget::button::{Button, Reason};

pub(crate) struct PreviewState {
    pub(super) preview: RefCell<Preview>,
    /// What the learner has asked for and only the interpreter can do.
    pub(super) waiting: RefCell<Vec<Request>>,
    /// Identifies the lab that this preview belongs to.
    pub(super) serial: u64,
    /// The lesson that has taken over. Until the pane is drawn again, its clicks and effects still arrive here.
    pub(super) successor: OnceCell<Rc<dyn CardSource>>,
    /// Why the lesson cannot take over, and how to try again if that may help.
    failure: RefCell<Option<(Reason, Option<Callback<()>>)>>,
    revision: Cell<u32>,
    commands_seen: Cell<u64>,
}

/// The opening that a link holds, as a line.
pub(crate) fn opening_in_link(link: &str) -> Option<String> {
    Opening::of(&Saved::read(link).ok()?).map(|opening| opening.line())
}

/// The lab of the opening in this line. `None` if the lesson has to be opened whole.
pub(crate) fn open_preview(route: &Route, line: &str) -> Option<(Lab, Rc<PreviewState>)> {
    let (preview, session) = Preview::begin(Opening::read(line).filter(|it| !it.needs_late_code())?)?;
    let mut lab = Lab::without_mirror(session, route);
    let state = Rc::new(PreviewState {
        preview: preview.into(),
        waiting: RefCell::default(),
        serial: lab.command_mark().0,
        successor: OnceCell::new(),
        failure: None.into(),
        revision: Cell::new(0),
        commands_seen: Cell::new(0),
    });
    if let Route::Link(link) = route {
        lab.opened_from.clone_from(link);
    }
    lab.lesson = Some(state.clone());
    Some((lab, state))
}

impl PreviewState {
    /// Says why the lesson cannot take over; `None` takes that back.
    pub(crate) fn show_failure(&self, page: &Page, failure: Option<(Reason, Option<Callback<()>>)>) {
        self.failure.replace(failure);
        self.note_change();
        page.lab.announce();
    }

    fn note_change(&self) {
        self.revision.set(self.revision.get() + 1);
    }
}

impl CardSource for PreviewState {
    fn number(&self) -> Option<usize> {
        self.preview.borrow().opening.number
    }

    fn current_card(&self, lab: &Lab, _: bool) -> Result<Card, LessonError> {
        let card = self.preview.borrow().card(&lab.session);
        Ok(Card { next_rung: card.next_rung.filter(|_| !switches::is_set("hints", "off")), ..card })
    }

    fn printed(&self) -> String {
        String::new()
    }

    fn list_of_set(&self) -> Option<String> {
        None
    }

    fn question_points_note(&self) -> Option<String> {
        self.preview.borrow().points_at_stake().map(super::score::first_choice_points_text)
    }

    fn goal_points_note(&self, _: &Card) -> Option<String> {
        None
    }

    fn is_passed(&self) -> bool {
        false
    }

    /// Within what a lesson file may ask for.
    fn speed(&self) -> u32 {
        self.preview.borrow().opening.speed.clamp(1, 100)
    }

    fn commands_seen(&self) -> &Cell<u64> {
        self.successor.get().map_or(&self.commands_seen, |lesson| lesson.commands_seen())
    }

    fn apply(&self, lab: &mut Lab, what: Request) -> Result<(), Reason> {
        if let Some(lesson) = self.successor.get() {
            return lesson.apply(lab, what);
        }
        let (mut preview, mut waiting) = (self.preview.borrow_mut(), self.waiting.borrow_mut());
        self.note_change();
        match what {
            Request::Pick(choice) => preview.pick(choice),
            Request::Press(button) if waiting.is_empty() && preview.press(button, &mut lab.session) => {
                lab.is_running = true;
            }
            Request::RestartStep => {
                preview.restart_step(&mut lab.session);
                waiting.clear();
                lab.is_running = false;
            }
            // An impatient second click means the same as the first.
            _ if waiting.contains(&what) => (),
            _ => waiting.push(what),
        }
        Ok(())
    }

    fn start_over(&self, page: &Page) {
        if let Some(lesson) = self.successor.get() {
            return lesson.start_over(page);
        }
        self.preview.borrow_mut().forget_picks();
        // A preview refuses nothing.
        let _ = page.lab.write(|lab| self.apply(lab, Request::RestartStep));
    }

    fn result_html(self: Rc<Self>, _: &mut Draw<'_>, _: &Card) -> Html {
        Html::default()
    }

    fn notice(&self, lab: &Lab) -> Html {
        if let Some((Reason { fact, remedy, .. }, onretry)) = self.failure.borrow().clone() {
            return html! {
                <div class="lesson-note is-warn stack" role="alert">
                    <p>{ fact }{ " " }{ remedy }</p>
                    if let Some(onretry) = onretry { <p>{ Button::text("Try again", onretry).html() }</p> }
                </div>
            };
        }
        let next = if !self.waiting.borrow().is_empty() {
            " Your click takes effect as soon as the lesson has loaded."
        } else if lab.session.played() > 0 || self.preview.borrow().is_answered() {
            " Your work is checked as soon as the lesson has loaded."
        } else {
            ""
        };
        html! { <p class={if next.is_empty() { "unseen" } else { "quiet" }} role="status">if !next.is_empty() { { STILL_LOADING }{ next } }</p> }
    }
}

impl LessonHandle for PreviewState {
    fn title(&self) -> String {
        self.preview.borrow().opening.title.clone()
    }

    fn is_preview(&self) -> bool {
        true
    }

    fn panels(&self) -> Vec<&'static str> {
        self.preview.borrow().panels(embed::panels())
    }

    fn hidden_layers(&self) -> Vec<Layer> {
        let hidden = &self.preview.borrow().opening.hidden_layers;
        Layer::ALL.into_iter().filter(|layer| hidden.iter().any(|name| name == layer.name())).collect()
    }

    fn revision(&self) -> u32 {
        self.revision.get()
    }

    fn link(&self, _: &Session) -> Result<String, Reason> {
        Err(Reason::new(STILL_LOADING, "Try again in a moment."))
    }

    fn score(&self, _: &Session) -> Option<Score> {
        None
    }

    fn hand_in(self: Rc<Self>) -> Html {
        Html::default()
    }

    fn view(self: Rc<Self>) -> Html {
        html! { <Pane key={self.serial} source={self.clone() as Rc<dyn CardSource>} /> }
    }
}
