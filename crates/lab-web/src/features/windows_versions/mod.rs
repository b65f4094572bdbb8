//! The lab's version of Windows Server: how the others differ, and the same lab with one of them.

use lab_units::WindowsVersion;
use lab_view::versions::{Fact, differences, year};
use yew::prelude::*;

use crate::state::page::current_page;
use crate::state::version::{offered_versions, oldest_version, start_with};
use crate::widget::button::Button;
use crate::widget::table::table;

pub(crate) fn choice() -> Html {
    let Some(page) = current_page() else { return Html::default() };
    let (present, offered, (_, reason)) =
        page.lab.read(|lab| (lab.version(), offered_versions(lab), oldest_version(lab)));
    let row = |version: WindowsVersion| {
        let page = page.clone();
        let start = Button::text(
            format!("Start with {}", year(version)),
            Callback::from(move |()| start_with(&page, version)),
        );
        html! { <li>{ render_comparison(present, version) } if version != present && offered.contains(&version) { { start.html() } }</li> }
    };
    html! {
        <div class="stack">
            <p>{ "Versions differ in their features and in how they respond to a failure. " }{ reason }</p>
            <ul class="version-list">{ for WindowsVersion::ALL.into_iter().rev().map(row) }</ul>
            if !offered.is_empty() {
                <p class="quiet">{ "The lab restarts with the version that you choose. If you have run any commands, you can reopen the current run from the front page." }</p>
            }
            <p><a class="button" href="docs/versions.html" target="_blank">{ "All versions side by side" }</a></p>
        </div>
    }
}

fn render_comparison(present: WindowsVersion, other: WindowsVersion) -> Html {
    let name = html! { <strong>{ year(other) }</strong> };
    if other == present {
        return html! { <p>{ name }{ " is the version of this lab" }</p> };
    }
    let all = differences(present, other);
    let cell = |fact: &Fact| html! { <td>{ &fact.value } if fact.is_assumed { <p class="quiet">{ "assumed" }</p> }</td> };
    let rows = all.iter().map(
        |(here, there)| html! { <tr><th scope="row">{ here.rule }</th>{ cell(here) }{ cell(there) }</tr> },
    );
    html! {
        <details>
            <summary>{ name }{ " " }<span class="quiet small">{ lab_text::counted(all.len(), "difference") }</span></summary>
            { table("Differences", &["Rule", &year(present), &year(other)], rows.collect()) }
        </details>
    }
}
