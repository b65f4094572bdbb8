//! The tree administrators know from the cluster manager, as flat rows.

use yew::prelude::*;

use crate::platform::dom;
use crate::widget::icon::{Icon, icon};
use crate::widget::status::{Mark, dot};

/// In the key of an object's second row, this and a number follow the key of the object.
pub(super) const REPEAT: char = '_';

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct TreeRow {
    /// Unique among the rows.
    pub key: AttrValue,
    /// 0 for a heading at the root.
    pub depth: u8,
    /// The row belongs to a guest cluster.
    pub is_guest: bool,
    pub label: AttrValue,
    /// Secondary text at the right: owner, size, count.
    pub note: AttrValue,
    /// The object's state; `None` for a folder.
    pub mark: Option<Mark>,
    /// The word for the state, for those who do not see the mark.
    pub state: AttrValue,
    /// Whether the row is expanded; `None` for a leaf.
    pub open: Option<bool>,
    /// Index of its parent row.
    pub parent: Option<usize>,
}

impl TreeRow {
    pub(crate) fn selection_key(&self) -> AttrValue {
        self.key.split_once(REPEAT).map_or_else(|| self.key.clone(), |(key, _)| key.to_owned().into())
    }
}

/// The tree, or the part of it that is visible.
#[derive(Clone, PartialEq)]
pub struct Tree {
    /// What the tree shows.
    pub label: AttrValue,
    /// The visible rows, in order.
    pub rows: Vec<TreeRow>,
    /// The number of rows above them.
    pub first: usize,
    /// How many rows there are in all.
    pub count: usize,
    /// Key of the selected row.
    pub selected: Option<AttrValue>,
    pub onselect: Callback<AttrValue>,
    /// Expands or collapses a folder.
    pub ontoggle: Callback<AttrValue>,
    /// Scrolls to the row at this index.
    pub onreach: Callback<usize>,
    pub list: NodeRef,
}

impl Tree {
    /// Draws the tree, with arrow-key navigation and one tab stop.
    pub fn html(&self) -> Html {
        let stop = self.rows.iter().position(|row| Some(row.selection_key()) == self.selected).unwrap_or(0);
        html! {
            <ul ref={self.list.clone()} role="tree" class="tree" aria-label={&self.label}>
                { for self.rows.iter().enumerate().map(|(i, row)| render_item(self, row, i, i == stop)) }
            </ul>
        }
    }
}

fn render_item(props: &Tree, row: &TreeRow, index: usize, is_stop: bool) -> Html {
    let is_selected = Some(row.selection_key()) == props.selected;
    let onclick = {
        let (select, key) = (props.onselect.clone(), row.selection_key());
        Callback::from(move |_: MouseEvent| select.emit(key.clone()))
    };
    let fold = {
        let (toggle, key) = (props.ontoggle.clone(), row.key.clone());
        Callback::from(move |event: MouseEvent| {
            event.stop_propagation();
            toggle.emit(key.clone());
        })
    };
    let onkeydown = {
        let (props, row) = (props.clone(), row.clone());
        Callback::from(move |event: KeyboardEvent| on_key(&props, &row, props.first + index, &event))
    };
    let title =
        if row.note.is_empty() { row.label.to_string() } else { format!("{}: {}", row.label, row.note) };
    let folder = (row.open.is_some() || row.mark.is_none()).then_some("is-folder");
    html! {
        <li key={row.key.to_string()} role="treeitem" id={row_id(&row.key)} class={classes!("tree-row", format!("depth-{}", row.depth), folder, row.is_guest.then_some("is-guest"))}
            aria-level={(row.depth + 1).to_string()} aria-posinset={(props.first + index + 1).to_string()} aria-setsize={props.count.to_string()} aria-selected={is_selected.to_string()}
            aria-expanded={row.open.map(|open| open.to_string())}
            tabindex={if is_stop { "0" } else { "-1" }} {onclick} {onkeydown}>
            <span class="twist" onclick={fold}>{ for row.open.map(|_| icon(Icon::Chevron)) }</span>
            { for row.mark.map(dot) }
            <span class="tree-words" {title}>
                <span class="tree-label">{ &row.label }</span>
                if !row.state.is_empty() { <span class="unseen">{ format!(", {}", row.state) }</span> }
                if !row.note.is_empty() { <span class="tree-note">{ &row.note }</span> }
            </span>
        </li>
    }
}

fn on_key(props: &Tree, row: &TreeRow, index: usize, event: &KeyboardEvent) {
    let last = props.count.saturating_sub(1);
    let goal = match (event.key().as_str(), row.open) {
        ("ArrowDown", _) => Some((index + 1).min(last)),
        ("ArrowUp", _) => Some(index.saturating_sub(1)),
        ("Home", _) => Some(0),
        ("End", _) => Some(last),
        ("ArrowRight", Some(false)) | ("ArrowLeft", Some(true)) => {
            props.ontoggle.emit(row.key.clone());
            Some(index)
        }
        ("ArrowRight", Some(true)) => Some((index + 1).min(last)),
        ("ArrowLeft", _) => row.parent,
        ("Enter" | " ", _) => {
            props.onselect.emit(row.selection_key());
            Some(index)
        }
        _ => None,
    };
    let Some(goal) = goal else { return };
    event.prevent_default();
    event.stop_propagation();
    match goal.checked_sub(props.first).and_then(|i| props.rows.get(i)) {
        Some(row) => dom::focus_id(&row_id(&row.key)),
        None => props.onreach.emit(goal),
    }
}

/// The id of a row's element.
pub(crate) fn row_id(key: &str) -> String {
    format!("tree-{key}")
}
