//! The picture: hosts in columns, networks in rows, and each cable as a line through the cells of its port.
//! The browser's grid does the layout, so nothing can overlap.

use std::cmp::Ordering;

use lab_units::ClusterId;
use lab_workbench::picture::{Bus, Group, HostCard, Purpose};
use lab_workbench::{Part, Stock};
use yew::prelude::*;

use super::bench::id_of;
use super::drag::SCROLLERS;
use super::tiles::Painter;
use crate::state::controls::wizard_buttons;
use crate::state::object::ObjectRef;
use crate::widget::status::Mark;

/// With more hosts, the picture scrolls.
const MOST_COLUMNS: usize = 8;

impl Painter<'_> {
    pub(super) fn rack(&self) -> Html {
        let picture = &self.view.picture;
        let columns = picture.hosts().count().clamp(1, MOST_COLUMNS);
        let is_empty = picture.tiles().next().is_none();
        let onplain = self.bench.state.callback(|state, _| state.is_plain ^= true);
        let onadd = self.bench.callback(|bench, _| bench.click(Part::Shelf(Stock::Host)));
        html! {
            <section id={SCROLLERS[1]} class={classes!("bench-rack", self.light(Part::Rack))} data-drop={Part::Rack.key()} aria-label="Rack">
                <div id={id_of(Part::Rack)} class="rack-rows" tabindex="-1" data-columns={columns.to_string()}>
                    if is_empty {
                        <div class="rack-empty">
                            <h2>{ "The rack is empty" }</h2>
                            <p>{ "Choose a part on the shelf, or drag it here. Start with two hosts." }</p>
                            <button type="button" class="button" onclick={onadd}>{ "Add a host" }</button>
                        </div>
                    } else {
                        if !picture.sites.is_empty() {
                            <div class="rack-sites">{ for picture.sites.iter().map(|it| self.tile(it, if it.part == Part::SiteLink { "site-link" } else { "site" })) }</div>
                        }
                        <div class="rack-row">
                            { self.uplinks(|_, _| "") }
                            { for picture.groups.iter().map(|group| self.group(group)) }
                            <div class="rack-end">
                                <label class="check"><input type="checkbox" checked={!self.state.is_plain} onchange={onplain} />{ "Details" }</label>
                                <button type="button" class="add-host" aria-label="Add a host" onclick={onadd}>{ "+ Host" }</button>
                            </div>
                        </div>
                        { for picture.networks.iter().enumerate().map(|(row, bus)| self.bus(row, bus)) }
                        { for picture.arrays.iter().enumerate().map(|(place, array)| self.array(place, array)) }
                        if let Some(text) = &picture.left_out { <p class="quiet small left-out">{ text }</p> }
                    }
                </div>
            </section>
        }
    }

    fn group(&self, group: &Group) -> Html {
        let hosts =
            html! { <div class="rack-hosts">{ for group.hosts.iter().map(|host| self.host(host)) }</div> };
        let wizards = |names: &[&str], about| wizard_buttons(&self.bench.ui, names, about);
        let (part, head) = match &group.cluster {
            Some(it) => {
                let about =
                    if let Part::Cluster(id) = it.cluster.part { Some(ObjectRef::Cluster(id)) } else { None };
                let tiles = html! { <>{ self.heading(&it.cluster, "cluster-name") }{ self.tile(&it.witness, "witness") }</> };
                (it.cluster.part, html! { <>{ tiles }{ wizards(&["validate", "quorum"], about) }</> })
            }
            None if group.hosts.is_empty() => return Html::default(),
            None if self.view.picture.groups.len() > 1 => {
                return html! { <div class="rack-group is-outside">{ hosts }</div> };
            }
            None => (Part::Cluster(ClusterId::FIRST), wizards(&["validate", "cluster"], None)),
        };
        let class = classes!("rack-group", group.cluster.is_some().then_some("is-cluster"), self.light(part));
        html! {
            <div {class} data-drop={part.key()} id={group.cluster.is_none().then(|| id_of(part))}>
                <div class="group-head">{ head }</div>
                { hosts }
            </div>
        }
    }

    fn host(&self, host: &HostCard) -> Html {
        let part = host.tile.part;
        let port = |port: &lab_workbench::picture::Port| {
            html! { <span class={classes!("slot", self.cable_class(port.bus, port.tile.mark))}>{ self.tile(&port.tile, "port") }</span> }
        };
        html! {
            <div key={part.key()} class="rack-cell">
                <div class={classes!("host-card", host.tile.mark.class(), self.light(part))} data-drop={part.key()}
                    role="group" aria-label={host.tile.name.clone()}>
                    { self.heading(&host.tile, "host-name") }
                    <div class="steps detail">{ for host.roles.iter().map(|role| self.chip(role)) }</div>
                    <div class="host-tiles">{ for host.vms.iter().map(|it| self.tile(it, "vm")) }</div>
                    <div class="host-fittings detail">
                        { for host.switches.iter().chain([&host.local_disk]).map(|it| self.tile(it, "fitting")) }
                    </div>
                    <div class="host-tiles detail">
                        { for host.disks.iter().map(|it| self.tile(it, "disk")) }
                        { for (0..host.free_places).map(|_| html! { <span class="disk-place" /> }) }
                    </div>
                    if !host.rest.is_empty() { <p class="quiet small">{ host.rest.join(", ") }</p> }
                    <div class="slots ports">
                        { for host.ports.iter().map(port) }
                        <span class="slot">{ self.heading(&host.free_port, "port free-port") }</span>
                    </div>
                </div>
            </div>
        }
    }

    fn bus(&self, row: usize, bus: &Bus) -> Html {
        let cell = |host: &HostCard| {
            let slots = host.ports.iter().map(|port| {
                let course = match port.bus.cmp(&row) {
                    Ordering::Less => "",
                    Ordering::Equal => "ends",
                    Ordering::Greater => "passes",
                };
                html! { <span class={classes!("slot", course, self.cable_class(port.bus, port.tile.mark))} /> }
            });
            html! { <div class="rack-cell"><div class="slots">{ for slots }<span class="slot" /></div></div> }
        };
        let course = |_, from: usize| match from.cmp(&row) {
            Ordering::Less => "passes",
            Ordering::Equal => "starts",
            Ordering::Greater => "",
        };
        let part = bus.tile.part;
        html! {
            <div key={part.key()} class={classes!("rack-row", "bus", network_class(bus), bus.tile.mark.class(), self.light(part))} data-drop={part.key()}>
                { self.uplinks(course) }
                { for self.view.picture.hosts().map(cell) }
                <div class="rack-end">{ self.heading(&bus.tile, "bus-name") }</div>
            </div>
        }
    }

    /// The cables of the arrays run down the left edge. `course` gets the places of an array and of its network.
    pub(super) fn uplinks(&self, course: impl Fn(usize, usize) -> &'static str) -> Html {
        let arrays = self.view.picture.arrays.iter().enumerate();
        let cables = arrays.flat_map(|(place, array)| array.buses.iter().map(move |bus| (place, *bus)));
        let slot = |(place, bus)| html! { <span class={classes!("slot", course(place, bus), self.cable_class(bus, Mark::Ok))} /> };
        html! { <div class="uplinks">{ for cables.rev().map(slot) }</div> }
    }

    fn cable_class(&self, bus: usize, mark: Mark) -> Classes {
        classes!(network_class(&self.view.picture.networks[bus]), (mark == Mark::Bad).then_some("is-cut"))
    }
}

fn network_class(bus: &Bus) -> &'static str {
    match bus.purpose {
        Purpose::Client => "net-client",
        Purpose::Heartbeat => "net-heartbeat",
        Purpose::Storage => "net-storage",
        Purpose::Management => "net-management",
        Purpose::Migration => "net-migration",
    }
}
