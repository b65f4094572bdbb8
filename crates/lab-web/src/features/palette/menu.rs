//! An object's context menu. It has the same actions in the same groups as the details panel.

use lab_world::World;
use yew::prelude::*;

use super::items::{Effect, MenuItem, class, label_html, run_item};
use crate::state::actions::group::{Group, Section, sections};
use crate::state::actions::setup::{set_up, wizards};
use crate::state::actions::{ActionState, drives, states};
use crate::state::lab::{Lab, use_lab_cached};
use crate::state::object::ObjectRef;
use crate::state::wizards::request;
use crate::widget::icon::{Icon, icon};
use crate::widget::menu_keys::{focus_item, on_key};

/// Items under a heading, or in a fold.
#[derive(Clone, PartialEq)]
struct Block {
    /// The group, and whether these are its rare actions.
    key: (Group, bool),
    is_fold: bool,
    label: String,
    items: Vec<MenuItem>,
}

fn blocks(lab: &Lab, key: &AttrValue) -> Vec<Block> {
    let world = lab.session.world();
    let object = ObjectRef::parse(key).filter(|object| object.is_in(world));
    let all = match object {
        Some(object) => sections(&states(lab, object)).into_iter().chain([set_up(lab, object)]).collect(),
        None => sections(&states_of_drive(lab, key)),
    };
    let items = |states: Vec<ActionState>| states.into_iter().map(MenuItem::of).collect::<Vec<_>>();
    let mut blocks = Vec::new();
    for section in all {
        let (fold_label, Section { group, shown, folded }) = (section.fold_label(), section);
        let mut first = Block {
            key: (group, false),
            is_fold: false,
            label: group.heading().to_owned(),
            items: items(shown),
        };
        if let Some(object) = object.filter(|_| group == Group::SetUp) {
            first.items.splice(..0, wizard_items(world, object));
            (first.is_fold, first.label) = (true, format!("{} ({})", first.label, first.items.len()));
        }
        blocks.extend([
            first,
            Block { key: (group, true), is_fold: true, label: fold_label, items: items(folded) },
        ]);
    }
    blocks.retain(|block| !block.items.is_empty());
    blocks
}

fn states_of_drive(lab: &Lab, key: &str) -> Vec<ActionState> {
    let world = lab.session.world();
    let named = world.drives().filter(|it| key.strip_prefix("drive-") == Some(&it.id.serial_number()));
    named.flat_map(|it| drives::of_drive(world, it)).map(|it| ActionState::of(lab, None, it)).collect()
}

fn wizard_items(world: &World, object: ObjectRef) -> impl Iterator<Item = MenuItem> {
    let requests = wizards(world, object).into_iter().filter_map(move |name| request(name, Some(object)));
    requests.map(|it| MenuItem::new(format!("{}…", it.title), "", Effect::Wizard(it)))
}

#[derive(Properties, Clone, PartialEq)]
pub(crate) struct MenuProps {
    /// Key of the object or drive.
    pub(crate) object: AttrValue,
}

#[component]
pub(crate) fn Menu(props: &MenuProps) -> Html {
    let blocks = use_lab_cached(props.object.clone(), blocks);
    // The open fold. One at a time keeps the menu short.
    let open = use_state_eq(|| None::<(Group, bool)>);
    let menu = use_node_ref();
    // The attribute `autofocus` does the same if the dialog opens after this effect.
    use_effect_with(menu.clone(), |menu| focus_item(menu, |at, _| at.unwrap_or(0)));
    if blocks.is_empty() {
        return html! { <p class="quiet">{ "No actions are available for this object." }</p> };
    }
    let onkeydown = {
        let menu = menu.clone();
        Callback::from(move |event: KeyboardEvent| on_key(&event, &menu))
    };
    let block = |(at, block): (usize, &Block)| {
        let key = format!("{} {}", block.key.0.heading(), block.key.1);
        if block.is_fold {
            render_submenu(key, block, at == 0, &open)
        } else {
            render_group(key, block, at == 0)
        }
    };
    html! { <div ref={menu} role="menu" aria-label="Available actions" {onkeydown}>{ for blocks.iter().enumerate().map(block) }</div> }
}

fn render_group(key: String, block: &Block, is_first: bool) -> Html {
    html! {
        <div {key} role="group" class="menu-group" aria-label={block.label.clone()}>
            <div class="menu-heading" aria-hidden="true">{ &block.label }</div>
            { for block.items.iter().enumerate().map(|(at, it)| render_item(it, is_first && at == 0)) }
        </div>
    }
}

fn render_submenu(
    key: String,
    block: &Block,
    is_first: bool,
    open: &UseStateHandle<Option<(Group, bool)>>,
) -> Html {
    let (open, is_open, this) = (open.clone(), **open == Some(block.key), block.key);
    let onclick = Callback::from(move |_: MouseEvent| open.set((*open != Some(this)).then_some(this)));
    let begins_group = (this == (Group::SetUp, false)).then_some("menu-group");
    html! {
        <div {key} role="none" class={classes!("menu-fold", begins_group)}>
            <button type="button" role="menuitem" class="offer" aria-expanded={is_open.to_string()} {onclick}
                tabindex={tab_index(is_first)} autofocus={is_first}>{ icon(Icon::Chevron) }{ &block.label }</button>
            if is_open { <div role="group" aria-label={block.label.clone()}>{ for block.items.iter().map(|it| render_item(it, false)) }</div> }
        </div>
    }
}

/// The menu is one tab stop.
fn tab_index(is_first: bool) -> &'static str {
    if is_first { "0" } else { "-1" }
}

fn render_item(item: &MenuItem, is_first: bool) -> Html {
    let onclick = {
        let item = item.clone();
        // The first click of a double-click may have opened a fold, and moved this item under the pointer.
        Callback::from(move |event: MouseEvent| {
            if event.detail() <= 1 {
                run_item(&item);
            }
        })
    };
    let title = item.refused.as_ref().map(|reason| format!("{} {}", reason.fact, reason.remedy));
    html! {
        <button type="button" role="menuitem" class={class(item)} tabindex={tab_index(is_first)} autofocus={is_first} {onclick} {title}
            aria-disabled={item.refused.is_some().then_some("true")}>{ label_html(item) }</button>
    }
}
