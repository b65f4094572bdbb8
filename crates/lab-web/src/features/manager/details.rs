//! The tabs below a list: the summary, the lists and the dependency report of its selected row.

use std::rc::Rc;

use lab_shell::windows_view::manager::{self, Content, Dependency, Item, Pane};
use yew::prelude::*;

use super::grid::Grid;
use super::{Source, menu};
use crate::widget::status::status;

#[derive(Properties, Clone, PartialEq)]
pub(super) struct DetailsProps {
    pub source: Source,
    pub item: Item,
    /// The title of the open tab.
    pub tab: UseStateHandle<&'static str>,
}

#[component]
pub(super) fn Details(DetailsProps { source, item, tab }: &DetailsProps) -> Html {
    let selected = use_state_eq(|| None::<Item>);
    let panes = use_memo((source.key(), item.clone()), |(_, item)| {
        source.read(|world| manager::details(world, item))
    });
    let Some(open) = panes.iter().find(|it| it.title == **tab).or(panes.first()) else {
        return Html::default();
    };
    let button = |pane: &Pane| {
        let (tab, title) = (tab.setter(), pane.title);
        let onclick = Callback::from(move |_| tab.set(title));
        html! { <button key={title} type="button" aria-pressed={(title == open.title).to_string()} {onclick}>{ title }</button> }
    };
    let actions = match &open.content {
        Content::List(table) => table.rows.iter().find(|row| Some(&row.item) == selected.as_ref()),
        _ => None,
    };
    let actions = actions.map(|row| menu::button("Actions of this row", source, row.item.clone()));
    let content = match &open.content {
        Content::Summary(facts) => html! {
            <dl class="manager-facts" tabindex="0">{ for facts.iter().map(|(label, value)| html! { <div><dt>{ *label }</dt><dd>{ value }</dd></div> }) }</dl>
        },
        Content::List(table) => {
            let (chosen, onselect) = ((*selected).clone(), Callback::from(move |it| selected.set(Some(it))));
            html! {
                <Grid key={open.title} table={Rc::new(table.clone())} empty="This list is empty." selected={chosen} {onselect} onmenu={source.onmenu.clone()} />
            }
        }
        Content::Dependencies(roots) => html! {
            <div class="manager-report" tabindex="0" role="group" aria-label="Dependency report">
                <p class="quiet small">{ "Each resource comes online only after those to its right." }</p>
                { dependencies(roots) }
            </div>
        },
    };
    let name = match item {
        Item::Cluster => "",
        Item::Role(name)
        | Item::Node(name)
        | Item::Resource(name)
        | Item::Network(name)
        | Item::Interface(name) => name.as_str(),
    };
    html! {
        <section class="manager-details" aria-label="Details of the selected row">
            <header>{ for panes.iter().map(button) }<h3>{ name }</h3>{ for actions }</header>
            { content }
        </section>
    }
}

fn dependencies(all: &[Dependency]) -> Html {
    let dependency = |Dependency { row, needs }: &Dependency| {
        html! {
            <li>
                <div class="manager-resource"><strong>{ &row.cells[0] }</strong>{ status(row.mark, &row.cells[1]) }</div>
                if !needs.is_empty() { <span class="unseen">{ "depends on" }</span>{ dependencies(needs) } }
            </li>
        }
    };
    html! { <ul>{ for all.iter().map(dependency) }</ul> }
}
