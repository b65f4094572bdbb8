//! The lab's top bar: the places of the site, and the few tools that are used most.

use lab_units::WindowsVersion;
use yew::prelude::*;

use super::full_screen::{self, FullScreen};
use crate::state::places::{self, Place};
use crate::state::shortcuts::Shortcut;
use crate::widget::button::{Button, Weight};
use crate::widget::icon::{Icon, mark};
use crate::widget::status::{Mark, dot};

#[derive(Clone, PartialEq)]
pub(crate) struct Bar {
    pub place: Place,
    /// What is simulated: preset and era.
    pub scenario: AttrValue,
    /// The simulator's self-check has found a violated invariant.
    pub has_violation: bool,
    /// A bare lab has the controls of time here, and no links to other places.
    pub time: Option<Html>,
    pub is_presenting: bool,
    /// A blind session has no use for the extra tools.
    pub is_blind: bool,
    /// A tool that has a key was pressed.
    pub onkey: Callback<Shortcut>,
    pub onshare: Callback<()>,
    pub version: WindowsVersion,
    pub onversion: Callback<()>,
    pub onchoose: Callback<()>,
    pub onlight: Callback<()>,
    pub onmore: Callback<()>,
    /// Back to the front page.
    pub onhome: Callback<()>,
}

impl Bar {
    pub(crate) fn html(&self) -> Html {
        html! {
            <header class={classes!("bar", self.time.is_none().then_some("has-places"), self.is_blind.then_some("is-blind"))}>
                <a class="skip" href="#centre" onclick={on_skip_link()}>{ "Skip to the picture" }</a>
                <div class="bar-start">
                    <button type="button" class="button plain home" onclick={self.onhome.reform(|_: MouseEvent| ())} title="To the front page">
                        { mark() }<span class="name">{ "Wolfpack" }</span>
                    </button>
                    if self.time.is_none() { { places::links(self.place) } }
                    <h1 class="scenario" title={self.scenario.clone()}>{ &self.scenario }</h1>
                    { self.version() }
                    { tool("New cluster", Icon::Cluster, self.onchoose.clone(), "new-cluster extra").html() }
                    if self.has_violation { { self.light() } }
                </div>
                { self.time.clone().unwrap_or_default() }
                { self.end_tools() }
            </header>
        }
    }

    fn version(&self) -> Html {
        let year = lab_view::versions::year(self.version);
        let onclick = self.onversion.reform(|_: MouseEvent| ());
        html! {
            <button type="button" class="button version extra" {onclick} aria-label={format!("Version: {year}")}>
                <span>{ "Version: " }</span>{ year }
            </button>
        }
    }

    fn light(&self) -> Html {
        let onclick = self.onlight.reform(|_: MouseEvent| ());
        html! {
            <button type="button" class="button plain light word-wide" {onclick}>{ dot(Mark::Bad) }<span>{ "Self-check failed" }</span></button>
        }
    }

    fn shortcut_button(
        &self,
        label: &'static str,
        icon: Icon,
        key: Shortcut,
        hint: &'static str,
        class: &'static str,
    ) -> Button {
        Button { key_hint: Some(hint), ..tool(label, icon, self.onkey.reform(move |()| key), class) }
    }

    /// On a phone and in a lesson, "More" also holds the buttons that the bar leaves out.
    fn end_tools(&self) -> Html {
        let present = if self.is_presenting { "Stop presenting" } else { "Present" };
        html! {
            <div class="bar-end">
                { self.shortcut_button(present, Icon::Present, Shortcut::Present, "P", "present phone-hide extra").html() }
                { tool("Share", Icon::Share, self.onshare.clone(), "phone-hide extra").html() }
                if full_screen::is_offered() { <FullScreen /> }
                { self.shortcut_button("Find", Icon::Find, Shortcut::Palette, "Ctrl+K", "word-wide extra").html() }
                { tool("More", Icon::More, self.onmore.clone(), "more").html() }
                { self.shortcut_button("Help", Icon::Help, Shortcut::Help, "?", "word-wide phone-hide").html() }
            </div>
        }
    }
}

pub(super) fn tool(label: &'static str, icon: Icon, onpress: Callback<()>, class: &'static str) -> Button {
    Button { icon: Some(icon), weight: Weight::Plain, class, ..Button::text(label, onpress) }
}

/// Moves the focus without touching the address, which belongs to the run.
fn on_skip_link() -> Callback<MouseEvent> {
    Callback::from(|event: MouseEvent| {
        event.prevent_default();
        crate::platform::dom::focus_id("centre");
    })
}
