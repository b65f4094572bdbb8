//! A figure as a page of its own, or as a scene of the lecture.

use gloo::timers::callback::Timeout;
use lab_figures::address;
use lab_figures::lecture::{self, SCENES};
use lab_figures::player::Player;
use yew::prelude::*;

use super::OpenInLab;
use super::share::Share;
use super::view::{FigureView, open_in_lab};
use crate::platform::{browser, dom, pump};
use crate::state::route::{self, Route};
use crate::state::store::{Store, use_watch};
use crate::widget::button::Button;
use crate::widget::icon;

const DAMAGED: &str = "This address is damaged, so the figure shows its default settings.";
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
    let scene = lecture::index(fragment);
    let opened = use_memo((), |()| {
        let read = address::read(scene.map_or(fragment, |index| SCENES[index].address));
        let mut player = Player::new(read.figure, read.settings, read.pinned, pump::is_motion_reduced());
        if scene.is_some() {
            // The class first answers the question.
            player.scrub(0);
        }
        (Store::new(player), read.is_damaged)
    });
    let (store, is_damaged) = &*opened;
    let notice = use_state_eq(|| if *is_damaged { DAMAGED.to_owned() } else { String::new() });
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
                <h1>{ scene.map_or(about.title, |index| SCENES[index].question) }</h1>
                { scene.map_or_else(|| render_menu(about.name), scene_links) }
                <div class="figure-tools">
                    { pin.html() }
                    { open_in_lab(store, open, &onfailure) }
                    <Share player={store.clone()} {address} />
                    <a class="button plain square" href={about.manual} target="_blank" aria-label="Help" title="Help">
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
        let next = scene.and_then(|index| if is_forward { Some(index + 1) } else { index.checked_sub(1) });
        next.filter(|next| *next < SCENES.len())
            .into_iter()
            .for_each(|next| route::navigate(&Route::Figure(scene_fragment(next))));
    });
    html! { <main class="figure-page"><FigureView player={store.clone()} {header} {onleave} /></main> }
}

fn render_menu(current: &str) -> Html {
    let links = lab_figures::MENU.map(|about| {
        html! { <a href={format!("#figure-{}", about.name)} aria-current={(about.name == current).then_some("page")}>{ about.subject }</a> }
    });
    html! { <nav aria-label="Figures">{ for links }</nav> }
}

fn scene_fragment(index: usize) -> String {
    format!("lecture-{}", index + 1)
}

fn scene_links(index: usize) -> Html {
    let link = |label, index: Option<usize>| {
        index.map(|index| html! { <a href={format!("#{}", scene_fragment(index))}>{ label }</a> })
    };
    html! {
        <nav aria-label="Lecture">
            { link("Back", index.checked_sub(1)) }
            <span>{ format!("{} of {}", index + 1, SCENES.len()) }</span>
            { link("Next", Some(index + 1).filter(|next| *next < SCENES.len())) }
        </nav>
    }
}
