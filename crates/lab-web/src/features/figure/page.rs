//! A figure as a page of its own, or as a scene of the lecture.

use gloo::timers::callback::Timeout;
use lab_figures::address;
use lab_figures::lecture::{Place, SCENES};
use lab_figures::player::Player;
use yew::prelude::*;

use super::OpenInLab;
use super::share::Share;
use super::view::{FigureView, open_in_lab};
use crate::platform::{browser, dom, pump};
use crate::state::places;
use crate::state::route::{self, Route};
use crate::state::store::{Store, use_watch};
use crate::widget::button::Button;
use crate::widget::icon;

const DAMAGED: &str = "This address is damaged. The settings that could not be read have their defaults.";
const NO_SUCH_SCENE: &str = "The lecture has no such scene, so it starts at the first one.";
const THE_END: &str = "This is the end of the lecture.";
/// Browsers limit how often a page may change its address, so it follows the controls after this many milliseconds.
const ADDRESS_DELAY_MS: u32 = 250;

#[derive(Properties, PartialEq)]
pub(crate) struct PageProps {
    /// Without `#`.
    pub fragment: String,
    pub open: OpenInLab,
}

#[component]
pub(crate) fn FigurePage(PageProps { fragment, open }: &PageProps) -> Html {
    let asked = Place::read(fragment);
    let scene = fragment.starts_with("lecture").then(|| asked.unwrap_or(Place::START));
    let opened = use_memo((), |()| {
        let is_still = pump::is_motion_reduced();
        if let Some(scene) = scene {
            return (Store::new(scene.player(is_still)), asked.is_none().then_some(NO_SUCH_SCENE));
        }
        let read = address::read(fragment);
        (
            Store::new(Player::new(read.figure, read.settings, read.pinned, is_still)),
            read.is_damaged.then_some(DAMAGED),
        )
    });
    let (store, warning) = &*opened;
    let notice = use_state_eq(|| warning.unwrap_or_default().to_owned());
    let shown = |player: &Player| (player.address(), player.run_names());
    let seen = store.read(shown);
    let address = seen.0.clone();
    use_watch(store.clone(), Box::new(move |player| shown(player) != seen));
    // In a frame, taking the focus would scroll the page around it.
    use_effect_with((), |()| _ = (!browser::is_framed()).then(|| dom::focus_id("figure-keys")));
    use_effect_with(address.clone(), move |address| {
        let address = address.clone();
        let follow = move || {
            _ = matches!(route::current(), Route::Figure(_)).then(|| route::replace_fragment(&address))
        };
        let timer = scene.is_none().then(|| Timeout::new(ADDRESS_DELAY_MS, follow));
        move || drop(timer)
    });

    let (about, is_pinned) =
        store.read(|player| (player.figure().about(), player.pinned_settings().is_some()));
    let pin = Button::text(
        if is_pinned { "Unpin" } else { "Pin to compare" },
        store.callback(|player, ()| player.toggle_pin()),
    );
    let onfailure = {
        let notice = notice.setter();
        Callback::from(move |why| notice.set(why))
    };
    let header = html! {
        <>
            <header class={classes!("figure-head", scene.map(|_| "is-lecture"))}>
                <a class="figure-home" href="#" aria-label="Wolfpack, front page">{ icon::mark() }</a>
                <h1>{ scene.map_or(about.title, |it| SCENES[it.index].question) }</h1>
                { scene.map_or_else(|| render_menu(about.name), scene_links) }
                <div class="figure-tools">
                    { pin.html() }
                    { open_in_lab(store, open, &onfailure) }
                    <Share player={store.clone()} {address} />
                    <a class="button plain square figure-help" href={about.manual} target="_blank" aria-label="Help" title="Help">
                        { icon::icon(icon::Icon::Help) }
                    </a>
                </div>
            </header>
            if !notice.is_empty() {
                <p class="notice" role="alert">{ &*notice }{ " " }{ Button::text("Close", onfailure.reform(|()| String::new())).html() }</p>
            }
        </>
    };
    let onleave = Callback::from(move |is_forward| {
        let Some(scene) = scene else { return };
        match if is_forward { scene.next() } else { scene.previous() } {
            Some(other) => route::navigate(&Route::Figure(other.fragment())),
            None if is_forward => notice.set(THE_END.to_owned()),
            None => (),
        }
    });
    html! {
        <div class="figure-screen">
            if scene.is_none() { <header class="site-head">{ places::bar(places::Place::Figures, about.manual) }</header> }
            <main class="figure-page"><FigureView player={store.clone()} {header} {onleave} /></main>
        </div>
    }
}

fn render_menu(current: &str) -> Html {
    let links = lab_figures::MENU.map(|about| {
        html! { <a href={format!("#figure-{}", about.name)} aria-current={(about.name == current).then_some("page")}>{ about.subject }</a> }
    });
    html! { <nav aria-label="Figures">{ for links }</nav> }
}

fn scene_links(scene: Place) -> Html {
    let link = |label, place: Option<Place>| {
        place.map(|place| html! { <a href={format!("#{}", place.fragment())}>{ label }</a> })
    };
    html! {
        <nav aria-label="Lecture">
            { link("Back", scene.previous()) }
            <span>{ format!("{} of {}", scene.index + 1, SCENES.len()) }</span>
            { link("Next", scene.next()) }
        </nav>
    }
}
