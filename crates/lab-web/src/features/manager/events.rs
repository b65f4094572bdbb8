//! Cluster Events, and the logs of one computer, with their filters.

use std::rc::Rc;

use lab_shell::windows_view::manager::{Branch, EVENT_COLUMNS, EventFilter, EventList};
use lab_world::event::Level;
use yew::prelude::*;

use super::grid::selectable;
use super::{Source, command_button};
use crate::widget::button::Button;
use crate::widget::form::{option, value};
use crate::widget::status::{Mark, dot};
use crate::widget::windowed::Windowed;

const LEVELS: [(Option<Level>, &str); 4] = [
    (None, "All levels"),
    (Some(Level::Warning), "Warning and above"),
    (Some(Level::Error), "Error and above"),
    (Some(Level::Critical), "Critical"),
];
const SPANS: [(Option<u64>, &str); 4] = [
    (None, "Any time"),
    (Some(10), "Last 10 minutes"),
    (Some(60), "Last hour"),
    (Some(1_440), "Last 24 hours"),
];
/// While time runs, a longer log is read again only when the lab pauses, because that would slow the page.
const LONGEST_LIVE_LOG: usize = 10_000;

/// Prints the command that finds these of the cluster's events. Returns the message of the newest one that gives a reason.
pub(super) fn query(source: &Source, filter: &EventFilter) -> String {
    let (line, message) = source.lab.read(|lab| {
        let world = lab.about(source.cluster);
        let list = EventList::of(&lab.session, &world, Branch::ClusterEvents);
        let found = list.select(&world, lab.session.now(), filter);
        let newest = found
            .iter()
            .map(|at| &list.entries[*at])
            .min_by_key(|it| (std::cmp::Reverse(it.time), it.id != 21_502));
        (list.command(&world, filter), newest.map(|it| it.message(&world)))
    });
    source.lab.write(|lab| lab.console.mirror(&line));
    message.unwrap_or_else(|| "No node has logged an error about this role.".into())
}

#[derive(Properties, Clone, PartialEq)]
pub(super) struct EventsProps {
    pub source: Source,
    pub branch: Branch,
    pub filter: EventFilter,
    pub onfilter: Callback<EventFilter>,
}

#[component]
pub(super) fn Events(EventsProps { source, branch, filter, onfilter }: &EventsProps) -> Html {
    let is_frozen = source.lab.read(|lab| lab.is_running && lab.session.log().len() > LONGEST_LIVE_LOG);
    let key = (source.cluster, source.revision.0, (!is_frozen).then_some(source.revision));
    let list = use_memo(key, |_| {
        source.lab.read(|lab| EventList::of(&lab.session, &lab.about(source.cluster), *branch))
    });
    let shown = use_memo((key, filter.clone()), |(_, filter)| {
        source.lab.read(|lab| list.select(&lab.about(source.cluster), lab.session.now(), filter))
    });
    // An event is known by its computer, its log and its number there, because new ones push it down.
    let selected = use_state_eq(|| None);
    let typed_ids = use_state_eq(String::new);
    let identity = {
        let (list, shown) = (list.clone(), shown.clone());
        move |index: usize| list.entries.get(shown[index]).map(|it| (it.host, it.source.log, it.index))
    };
    let at = selected.and_then(|_| (0..shown.len()).find(|index| identity(*index) == *selected));
    let onselect = Callback::from(move |index| selected.set(identity(index)));
    let cells = {
        let (source, list, shown) = (source.clone(), list.clone(), shown.clone());
        Callback::from(move |index: usize| event_cells(&source, &list, shown[index]))
    };
    let title = match *branch {
        Branch::Logs(host) => format!("Events of {}", source.read(|world| world.host_name(host))),
        _ => "Cluster Events".to_owned(),
    };
    let rows = html! {
        <Windowed label={title.clone()} class="of-log" columns={EVENT_COLUMNS} count={shown.len()} {cells} selected={at} is_grid=true />
    };
    let unreachable = source
        .read(|world| Vec::from_iter(list.unreachable.iter().map(|it| world.host_name(*it).to_string())));
    html! {
        <>
            <header class="manager-head">
                <h2>{ format!("{title} ({})", shown.len()) }</h2>
                if !list.hosts.is_empty() { { command_button(source, source.read(|world| list.command(world, filter))) } }
            </header>
            { filters(source, &list, filter, onfilter, &typed_ids) }
            if !unreachable.is_empty() {
                <p class="manager-tip" role="status">{ format!("The events of these computers are missing, because they do not answer: {}.", unreachable.join(", ")) }</p>
            }
            if is_frozen { <p class="manager-tip quiet">{ "This long log is read again when time pauses." }</p> }
            if shown.is_empty() {
                <p class="manager-empty quiet">{ if list.entries.is_empty() { "There are no events." } else { "No event passes these filters." } }</p>
            } else {
                { selectable(rows, shown.len(), at, onselect, None) }
            }
            if let Some(at) = at { { event_details(source, &list, shown[at]) } }
        </>
    }
}

fn event_cells(source: &Source, list: &EventList, at: usize) -> Html {
    let [level, others @ ..] = source.read(|world| list.cells(world, at));
    let mark = match list.entries[at].level {
        Level::Information => Mark::Off,
        Level::Warning => Mark::Warn,
        Level::Error | Level::Critical => Mark::Bad,
    };
    html! {
        <>
            <span role="gridcell" class={classes!("status", mark.class())}>{ dot(mark) }{ level }</span>
            { for others.into_iter().map(|text| html! { <span role="gridcell" title={text.clone()}>{ text }</span> }) }
        </>
    }
}

fn event_details(source: &Source, list: &EventList, at: usize) -> Html {
    let [level, time, node, id, provider, message] = source.read(|world| list.cells(world, at));
    let log = list.entries[at].source.log.to_owned();
    let facts = [
        ("Event ID", id),
        ("Level", level),
        ("Logged", time),
        ("Node", node),
        ("Source", provider),
        ("Log Name", log),
    ];
    html! {
        <section class="manager-details of-event" aria-label="Details of the selected event" tabindex="0">
            <p>{ message }</p>
            <dl class="manager-facts">{ for facts.into_iter().map(|(label, value)| html! { <div><dt>{ label }</dt><dd>{ value }</dd></div> }) }</dl>
        </section>
    }
}

fn filters(
    source: &Source,
    list: &Rc<EventList>,
    filter: &EventFilter,
    onfilter: &Callback<EventFilter>,
    typed_ids: &UseStateHandle<String>,
) -> Html {
    let (nodes, logs, role) = source.read(|world| {
        let nodes = Vec::from_iter(list.hosts.iter().map(|it| (Some(*it), world.host_name(*it).to_string())));
        (nodes, list.logs(world), filter.role.map(|it| world.group_name(it)))
    });
    let nodes = [(None, "All nodes".to_owned())].into_iter().chain(nodes).collect();
    let named = |log: &'static str| (Some(log), log.trim_start_matches("Microsoft-Windows-").to_owned());
    let has_logs = !logs.is_empty();
    let logs = [(None, "All logs".to_owned())].into_iter().chain(logs.into_iter().map(named)).collect();
    let fields = Fields { filter, onfilter };
    let ids_in = |text: &str| -> Vec<u32> {
        text.split(|it: char| !it.is_ascii_digit()).filter_map(|it| it.parse().ok()).collect()
    };
    // A click in the tree clears the filter.
    let ids = if ids_in(typed_ids) == filter.ids { (**typed_ids).clone() } else { String::new() };
    let typed_ids = typed_ids.setter();
    let onids = fields.on(move |filter, event: InputEvent| {
        filter.ids = ids_in(&value(&event));
        typed_ids.set(value(&event));
    });
    html! {
        <div class="manager-filters" role="group" aria-label="Filters">
            if has_logs { { fields.choice("Log", logs, |it| &mut it.log) } } else { { fields.choice("Node", nodes, |it| &mut it.node) } }
            { fields.choice("Level", LEVELS.map(|(it, label)| (it, label.to_owned())).into(), |it| &mut it.level) }
            { fields.choice("Logged", SPANS.map(|(it, label)| (it, label.to_owned())).into(), |it| &mut it.minutes) }
            <input class="field" type="search" inputmode="numeric" aria-label="Event IDs" placeholder="Event IDs, such as 1135" value={ids} oninput={onids} />
            if let Some(role) = role { { Button::text(format!("Show all roles, not only {role}"), fields.on(|filter, ()| filter.role = None)).html() } }
        </div>
    }
}

/// The controls that change a filter.
struct Fields<'a> {
    filter: &'a EventFilter,
    onfilter: &'a Callback<EventFilter>,
}

impl Fields<'_> {
    fn on<T: 'static>(&self, change: impl Fn(&mut EventFilter, T) + 'static) -> Callback<T> {
        let filter = self.filter.clone();
        self.onfilter.reform(move |input| {
            let mut filter = filter.clone();
            change(&mut filter, input);
            filter
        })
    }

    fn choice<T: Copy + PartialEq + 'static>(
        &self,
        label: &'static str,
        choices: Vec<(T, String)>,
        field: fn(&mut EventFilter) -> &mut T,
    ) -> Html {
        let chosen = *field(&mut self.filter.clone());
        let options = Html::from_iter(choices.iter().map(|(it, text)| option(text, text, *it == chosen)));
        let onchange = self.on(move |filter, event: Event| {
            choices.iter().filter(|it| it.1 == value(&event)).for_each(|it| *field(filter) = it.0);
        });
        html! { <select class="field" aria-label={label} {onchange}>{ options }</select> }
    }
}
