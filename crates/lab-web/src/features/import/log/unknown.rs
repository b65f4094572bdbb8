//! The errors and warnings that were not understood, grouped and counted.

use lab_import::log::Group;
use lab_text::{counted, grouped};
use yew::prelude::*;

use super::{Viewer, focus_list, text, update};
use crate::features::import::State;

const GROUPS_PER_PAGE: usize = 8;

pub(super) fn view(state: &State) -> Html {
    let viewer = &state.import.viewer;
    let (shown, pager) = state.pages.of("Groups", &viewer.groups, GROUPS_PER_PAGE);
    let summary = match viewer.unknown_lines() {
        0 => "These lines contain none.".to_owned(),
        lines => format!(
            "{} in {}. The cause may be among them. Choose a group to see its lines.",
            counted(lines, "line"),
            counted(viewer.groups.len(), "group")
        ),
    };
    html! {
        <section class="card stack log-unknown">
            <div><h2>{ "Unrecognised errors and warnings" }</h2><p class="sub">{ summary }</p></div>
            if !shown.is_empty() { <ul>{ for shown.iter().map(|it| render_group(viewer, it)) }</ul> }
            { pager }
        </section>
    }
}

fn render_group(viewer: &Viewer, group: &Group) -> Html {
    let (id, first, line) = (group.id, group.first, viewer.line(group.first));
    let onclick = move |_| {
        update(|viewer| {
            viewer.clear_filter();
            viewer.change_filter(|filter| filter.group = Some(id));
            viewer.select(first);
        });
        focus_list();
    };
    html! {
        <li>
            <button type="button" class="own-pick" aria-current={(viewer.filter.group == Some(id)).then_some("true")} {onclick}>
                <strong>{ format!("{} ×", grouped(group.count as u64)) }</strong>
                { text::level(group.level) }
                <code>{ text::shortened(line.message()) }</code>
                <span class="quiet small">{ line.mark.at.period(viewer.log.mark(group.last).at) }</span>
            </button>
        </li>
    }
}
