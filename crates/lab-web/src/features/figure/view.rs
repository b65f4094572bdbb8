//! A figure with its controls, its sentence and its player.

use std::cell::Cell;
use std::rc::Rc;

use lab_figures::player::Player;
use lab_figures::sheet::Action;
use web_sys::Element;
use yew::prelude::*;

use super::OpenInLab;
use super::track::PlayerBar;
use crate::platform::job::{Slice, Slices};
use crate::platform::pump::Pump;
use crate::state::store::{Store, use_watch};
use crate::widget::announcement::Announcer;
use crate::widget::button::Button;
use crate::widget::dropdown::Dropdown;
use crate::widget::knobs::knobs;
use crate::widget::sheet::SheetView;

/// While a map fills in, the figure is drawn only after this many slices, so that a slow screen cannot starve the work.
const SLICES_PER_DRAWING: u32 = 8;
/// A frame after a pause of the tab counts as this long at most.
const LONGEST_FRAME_MS: f64 = 200.0;

#[derive(Properties, PartialEq)]
pub(super) struct ViewProps {
    pub player: Store<Player>,
    /// Above the figure. The clicker's keys work there too.
    pub header: Html,
    /// Gets whether a key asked for the chapter after the last one, or for that before the first.
    #[prop_or_default]
    pub onleave: Callback<bool>,
}

#[component]
pub(super) fn FigureView(ViewProps { player: store, header, onleave }: &ViewProps) -> Html {
    use_watch(store.clone(), Box::new(|_| true));
    use_engine(store);
    let set = |change: fn(&mut Player, &[(&'static str, u32)])| {
        store.callback(move |player, changes: Vec<_>| {
            change(player, &changes);
            // Most experiments end within one slice, so the drawing follows in the same frame.
            let slice = Slice::new();
            while player.is_behind() && !slice.is_over() {
                player.work();
            }
        })
    };
    let (onset, onexample) = (set(Player::set), set(Player::set_example));
    let onaction = {
        let (store, onset) = (store.clone(), onset.clone());
        Callback::from(move |action| match action {
            Action::Set(changes) => onset.emit(changes),
            Action::OpenTab(tab) => store.write(|player| player.tab = tab),
        })
    };
    let draw = {
        let store = store.clone();
        Callback::from(move |frame| store.read(|player| player.draw(frame)))
    };
    let onkeydown = {
        let (store, onleave) = (store.clone(), onleave.clone());
        Callback::from(move |event| on_key(&event, &store, &onleave))
    };
    store.read(|player| {
        let example = |(name, changes): &(&'static str, &'static [_])| Button::text(*name, onexample.reform(|()| changes.to_vec())).html();
        let examples = player.figure().about().examples;
        html! {<>
            <div id="figure-keys" class="figure" role="group" aria-label={player.figure().about().title} tabindex="-1" {onkeydown} aria-busy={player.has_work().then_some("true")}
                data-behind={player.is_behind().then_some("")}>
                { header.clone() }
                <div class="figure-body">
                    <section class="card knobs" aria-label="Settings">
                        { knobs(player.controls(), player.settings(), &onset.reform(|change| vec![change])) }
                        if !examples.is_empty() {
                            <div class="figure-examples" role="group" aria-label="Examples">{ for examples.iter().map(example) }</div>
                        }
                    </section>
                    <SheetView {draw} {onaction} />
                </div>
                <section class="card figure-player" aria-label="Player">
                    { for player.comparison().map(comparison) }
                    <p class="figure-sentence">{ lab_text::unbroken(player.sentence().unwrap_or("Simulating…")) }</p>
                    <PlayerBar player={store.clone()} place={player.place()} track={player.track().cloned()} is_playing={player.is_playing()} />
                </section>
            </div>
            // Outside the figure, because a screen reader is silent about whatever is busy.
            { announcer(player) }
        </>}
    })
}

/// Another setting may lead to the same sentence, which is then spoken again.
fn announcer(player: &Player) -> Html {
    let text = player.sentence().unwrap_or_default().to_owned();
    html! { <Announcer topic={player.address() + &text} {text} /> }
}

fn comparison(both: [(String, &str); 2]) -> Html {
    let row = |(name, (settings, result)): (&str, &(String, &str))| {
        let settings = if settings.is_empty() { String::new() } else { format!(" ({settings})") };
        html! { <p><b>{ name }{ settings }{ ": " }</b>{ lab_text::unbroken(result) }</p> }
    };
    let is_same = both[0].0.is_empty();
    html! {
        <div class="figure-comparison">
            { for ["Pinned", "Now"].into_iter().zip(&both).take(if is_same { 1 } else { 2 }).map(row) }
            if is_same { <p>{ "Change a setting to compare." }</p> }
        </div>
    }
}

/// Keeps the player's clock running while it plays, and its experiments while it has any.
#[hook]
fn use_engine(store: &Store<Player>) {
    let engine = use_memo(store.clone(), |store| {
        let store = store.clone();
        let tick = move |ms: f64| {
            store.write_silently(|player| player.tick(ms.min(LONGEST_FRAME_MS) as u32));
            if !store.read(Player::has_work) {
                store.announce();
            }
            store.read(Player::is_playing)
        };
        (Pump::new(tick), Cell::new(None::<Slices>), Rc::new(Cell::new(false)))
    });
    let store = store.clone();
    use_effect(move || {
        let (pump, slices, is_working) = &*engine;
        if store.read(Player::is_playing) {
            pump.start();
        }
        if store.read(Player::has_work) && !is_working.replace(true) {
            slices.set(Some(start_computation(store, is_working.clone())));
        }
    });
}

fn start_computation(store: Store<Player>, is_working: Rc<Cell<bool>>) -> Slices {
    let mut slices = 0;
    Slices::new(move |slice| {
        let is_news = store.write_silently(|player| {
            let was_behind = player.is_behind();
            while player.has_work() && player.is_behind() == was_behind && !slice.is_over() {
                player.work();
            }
            is_working.set(player.has_work());
            player.is_behind() != was_behind || !player.has_work()
        });
        slices += 1;
        if is_news || slices % SLICES_PER_DRAWING == 0 {
            store.announce();
        }
        is_working.get()
    })
}

/// A clicker sends Page Down and Page Up, or the arrow keys.
fn on_key(event: &KeyboardEvent, store: &Store<Player>, onleave: &Callback<bool>) {
    let target: Element = event.target_unchecked_into();
    let is_on = |selector| target.closest(selector).is_ok_and(|found| found.is_some());
    let is_free = !is_on("select, input:not(.track-thumb)");
    let is_forward = match event.key().as_str() {
        _ if is_on("dialog") || event.ctrl_key() || event.alt_key() || event.meta_key() => return,
        "PageDown" => true,
        "PageUp" => false,
        "ArrowRight" | "ArrowDown" if is_free => true,
        "ArrowLeft" | "ArrowUp" if is_free => false,
        " " if is_free && !is_on("button, a") => {
            consume_key_event(event);
            return store.write(Player::toggle_playing);
        }
        _ => return,
    };
    consume_key_event(event);
    if !store.write(if is_forward { Player::step_forward } else { Player::step_back }) {
        onleave.emit(is_forward);
    }
}

/// Neither the browser nor the lab around the figure acts on the key.
fn consume_key_event(event: &KeyboardEvent) {
    event.prevent_default();
    event.stop_propagation();
}

/// The button that opens the run in the lab, or a menu if the figure has several.
pub(super) fn open_in_lab(store: &Store<Player>, open: &OpenInLab, onfailure: &Callback<String>) -> Html {
    let open_run = |index: usize| {
        let (store, open, onfailure) = (store.clone(), open.clone(), onfailure.clone());
        Callback::from(move |()| {
            if let Some(session) =
                store.read(|player| player.runs().get(index).map(|run| run.session.clone()))
            {
                open.emit((session, onfailure.clone()));
            }
        })
    };
    let (names, label) = (store.read(Player::run_names), "Open in the lab");
    if names.is_empty() {
        return Button::text(label, open_run(0)).html();
    }
    let buttons =
        names.into_iter().enumerate().map(|(index, name)| Button::text(name, open_run(index)).html());
    let content = html! { <div class="actions-list">{ for buttons }</div> };
    Dropdown { name: "runs", label: label.into(), about: "Designs", content }.html()
}
