//! The stage: `lab-stage` decides what is drawn and where; this keeps it up to date and makes it selectable.

pub(crate) mod plug;
pub(crate) mod snapshot;
pub mod svg;

use std::rc::Rc;

use lab_session::Session;
use lab_stage::build::{Focus, scene};
use lab_stage::drawing::Drawing;
use lab_stage::scene::{Layer, Scene};
use lab_view::availability::Ledger;
use yew::prelude::*;

use self::svg::Picture;
use crate::platform::pump::throttle;
use crate::state::lab::{CommandMark, Lab, use_lab, use_lab_unhurried};
use crate::state::object::{ObjectRef, use_selected};
use crate::state::pace;
use crate::state::spotlight::{Spotlight, use_spotlight};
use crate::state::store::{Store, use_store};
use crate::state::ui::UiState;
use crate::state::view_model::is_large;
use crate::widget::button::Button;
use crate::widget::description::description;
use crate::widget::measure;

/// Redraws a second while time runs fast or memory is copied: for a small lab, and for a large one.
const BUSY_REDRAWS: (f64, f64) = (10.0, 3.0);

/// Changes whenever the lab is worth drawing again.
#[derive(Clone, PartialEq)]
struct Revision {
    command: CommandMark,
    changes: u64,
    tick: u64,
}

fn revision(lab: &Lab) -> Revision {
    let (now, is_large) = (lab.session.now().as_nanos(), is_large(lab.session.world()));
    let (changes, tick) = match lab.is_running {
        false => (lab.stamp().1, now),
        true if lab.speed_permille > 1_000 || pace::is_migrating(lab) || is_large => {
            (0, throttle(true, if is_large { BUSY_REDRAWS.1 } else { BUSY_REDRAWS.0 }))
        }
        true => (lab.session.log().len() as u64, pace::ticks(lab)),
    };
    Revision { command: lab.command_mark(), changes, tick }
}

/// A lab as the stage shows it.
#[derive(PartialEq)]
struct View {
    scene: Rc<Scene>,
    is_empty: bool,
    /// The picture counts its VMs, so its summary is shown to all and not only spoken.
    is_large: bool,
}

impl View {
    fn of(session: &Session, ledger: &mut Ledger, selected: Option<ObjectRef>, hidden: &[Layer]) -> View {
        let world = session.world();
        View {
            scene: Rc::new(scene(session, ledger, &Focus { selected, hidden })),
            is_empty: world.hosts.is_empty() && world.networks.is_empty() && world.arrays.is_empty(),
            is_large: is_large(world),
        }
    }
}

/// Draws the button beside the selected object. It is passed in because it brings the code of every action with it.
pub(crate) type Plug = Callback<(ObjectRef, Rc<Drawing>), Html>;

#[derive(Properties, PartialEq)]
pub(super) struct StageProps {
    pub plug: Option<Plug>,
}

#[component]
pub(super) fn Stage(StageProps { plug }: &StageProps) -> Html {
    let lab = use_context::<Store<Lab>>().expect("the page provides the lab");
    let ui = use_context::<Store<UiState>>().expect("the page provides the UI state");
    let (selected, past, revision) = (use_selected(), use_spotlight(), use_lab_unhurried(revision));
    let hidden = use_store((), |ui: &UiState, ()| ui.hidden_layers());
    let is_running = use_lab((), |lab, ()| lab.is_running) && past.is_none();
    // A ledger starts over when time goes back, so the past has its own.
    let (ledger, past_ledger) = (use_mut_ref(Ledger::default), use_mut_ref(Ledger::default));
    let shown = (past.is_none().then_some(revision), selected, hidden, past.clone());
    let view = use_memo(shown, |(_, selected, hidden, past)| match past {
        Some(past) => {
            View::of(&past.session, &mut past_ledger.borrow_mut(), past.objects.first().copied(), hidden)
        }
        None => lab.read(|lab| View::of(&lab.session, &mut ledger.borrow_mut(), *selected, hidden)),
    });
    let frame = use_node_ref();
    let (width, height) = measure::use_size(&frame);
    let drawing = use_memo((view.scene.clone(), width, height), |(scene, ..)| {
        // The browser may have rounded the size up, and half a pixel too much would bring scroll bars.
        (width > 0).then(|| Rc::new(lab_stage::layout::draw(scene, (width as i32 - 1, height as i32 - 1))))
    });
    let onbuild = view.is_empty.then(|| ui.callback(|ui, ()| ui.open("build")));
    let onselect = use_callback(ui, |object: Option<ObjectRef>, ui| match object {
        Some(object) => ui.write(|ui| ui.select(object.key().into())),
        None => ui.write(|ui| ui.selected = None),
    });
    let picture = (*drawing).clone().filter(|_| !view.is_empty).map(|drawing| {
        let lit = past.as_ref().map(|past| past.objects.clone()).unwrap_or_default();
        let selected = selected.filter(|_| past.is_none());
        html! {
            <>
                <Picture drawing={drawing.clone()} {selected} {lit} {onselect} {is_running} is_odd_beat={view.scene.is_odd_beat} />
                if let Some((object, plug)) = selected.zip(plug.as_ref()) { { plug.emit((object, drawing)) } }
            </>
        }
    });
    html! {
        <div class={classes!("stage", past.is_some().then_some("is-past"))}>
            <p class="stage-moment" role="status">{ past.as_ref().map(past_time_caption) }</p>
            <div class="diagram" ref={frame}>{ picture }{ onbuild.map(empty_rack) }</div>
            if view.is_large { <p class="stage-summary" aria-hidden="true">{ &view.scene.summary }</p> }
            { in_words(&view.scene, drawing.as_deref()) }
        </div>
    }
}

fn in_words(scene: &Scene, drawing: Option<&Drawing>) -> Html {
    html! { { for drawing.map(|it| description("The picture in words", &lab_stage::description(scene, it))) } }
}

fn past_time_caption(past: &Spotlight) -> String {
    format!("As it was at {}", lab_view::text::clock(past.session.now()))
}

fn empty_rack(onbuild: Callback<()>) -> Html {
    html! {
        <div class="card empty">
            <h2>{ "The rack is empty" }</h2>
            <p>{ "Add hosts, networks and storage in the Build tab." }</p>
            <p>{ Button::text("Start building", onbuild).html() }</p>
        </div>
    }
}
