//! The cards about nodes: load and versions, the balancer, and Cluster-Aware Updating.

use lab_cluster::{ClusterEvent, Decision, Property, rules};
use lab_kernel::{Record, SimTime};
use lab_units::HostId;
use lab_view::cluster::{NodeRow, cluster};
use lab_view::events;
use lab_view::text::clock;
use lab_view::versions::year;
use lab_wizard::offer::{BALANCER_LEVELS, BALANCER_MODES};
use lab_world::Event;
use lab_world::state::Power;
use lab_world::upkeep::Stage;
use yew::prelude::*;

use super::{CardContext, card};
use crate::state::actions::upkeep;
use crate::state::ui::Dialog;
use crate::state::view_model::{member_mark, size};
use crate::widget::button::Button;
use crate::widget::status::{Mark, status};
use crate::widget::table::table;

/// The balancer's latest moves that are listed.
const MAX_MOVES: usize = 8;

impl CardContext<'_> {
    pub(super) fn nodes(&self) -> Html {
        let nodes = cluster(self.world).map(|it| it.nodes).unwrap_or_default();
        let rows = nodes.iter().map(|node| self.node(node)).collect();
        let raise = upkeep::raise_level(self.world).map(|action| self.button(action));
        let body = html! {
            <>
                <p class="sub">{ self.level() }</p>
                { table("Nodes", &["Node", "Status", "Memory in use", "Site", "Version"], rows) }
            </>
        };
        card("Nodes", html! { <>{ for raise }{ self.wizard("upgrade", None) }</> }, body)
    }

    fn level(&self) -> String {
        let (world, version) = (self.world, self.database.version);
        let newer = world.node_hosts().filter(|host| world.hosts[*host].version > version).count();
        let level = format!("Functional level {} ({version}).", rules(version).level);
        if newer == 0 {
            return level;
        }
        let all = world.node_hosts().count();
        format!(
            "{level} Mixed mode: {newer} of {all} nodes upgraded. The old rules apply until you raise the level."
        )
    }

    fn node(&self, node: &NodeRow) -> Html {
        let (host, (mark, word)) = (&self.world.hosts[node.host], member_mark(node));
        let percent = (host.memory.saturating_sub(host.free_memory()).0 * 100).div_ceil(host.memory.0.max(1));
        html! {
            <tr>
                <th scope="row">{ node.name.as_str() }</th>
                <td>{ status(mark, word) }</td>
                <td>
                    if host.power == Power::On && host.guest.is_none() {
                        <progress max="100" value={percent.to_string()} aria-hidden="true" />
                        { format!("{percent} % of {}", size(host.memory)) }
                    } else { { "–" } }
                </td>
                <td>{ self.database.domains.site(node.node).map_or("–", |site| site.name.as_str()) }</td>
                <td>{ year(host.version) }</td>
            </tr>
        }
    }

    pub(super) fn balancer(&self) -> Html {
        let since = Property::AutoBalancerMode.since();
        if self.database.version < since {
            let body = html! { <p class="sub">{ format!("The balancer needs {since} or later.") }</p> };
            return card("Balancer", Html::default(), body);
        }
        let setting = |property, all: [(u32, &str); 3]| {
            let found = all.into_iter().find(|(value, _)| *value == self.database.properties.get(property));
            found.map(|(value, words)| format!("{value}: {words}. "))
        };
        let log = self.lab.session.log();
        let moves = log.iter().rev().filter(|record| {
            matches!(record.event, Event::Cluster { note: ClusterEvent::Role(group, Decision::Balanced(_)), .. }
                if self.database.groups.get(&group).is_some() && !events::is_hidden(log, record))
        });
        let moves: Vec<Html> = moves.take(MAX_MOVES).map(|record| self.balanced(record)).collect();
        let body = html! {
            <>
                <p class="sub">
                    { "Mode " }{ setting(Property::AutoBalancerMode, BALANCER_MODES) }
                    { "Level " }{ setting(Property::AutoBalancerLevel, BALANCER_LEVELS) }
                </p>
                if moves.is_empty() { <p>{ "The balancer has not moved a VM yet." }</p> } else { <h3>{ "Latest moves" }</h3><ul>{ for moves }</ul> }
            </>
        };
        card("Balancer", self.wizard("balancer", None), body)
    }

    fn balanced(&self, record: &Record<Event>) -> Html {
        let (ui, serial) = (self.ui.clone(), record.id.0.into());
        let onpress = Callback::from(move |()| ui.write(|ui| ui.dialog = Some(Dialog::Why(serial))));
        html! {
            <li>
                <p><span class="quiet">{ clock(record.time) }</span>{ " " }{ events::sentence(self.world, &record.event) }</p>
                { Button { class: "why", ..Button::text("Why?", onpress) }.html() }
            </li>
        }
    }

    pub(super) fn updating(&self) -> Html {
        let run = self.world.cluster().and_then(|it| it.updating.as_ref());
        let is_running = run.is_some_and(|run| run.is_running());
        let row = |(host, stage, since): &(HostId, Stage, SimTime)| {
            let (mark, words) = stage_mark(*stage, is_running);
            let since = if *stage == Stage::Waiting { "–".to_owned() } else { clock(*since) };
            html! { <tr><th scope="row">{ self.world.host_name(*host).to_string() }</th><td>{ status(mark, words) }</td><td>{ since }</td></tr> }
        };
        let body = html! {
            <>
                <p class="sub">{ "An updating run drains, patches, restarts and resumes one node at a time. Each node takes several minutes, so increase the simulation speed." }</p>
                { for run.map(|run| table("Updating run", &["Node", "Stage", "Since"], run.nodes.iter().map(row).collect())) }
            </>
        };
        card("Cluster-Aware Updating", self.button(upkeep::updating(self.world)), body)
    }
}

fn stage_mark(stage: Stage, is_running: bool) -> (Mark, &'static str) {
    match stage {
        Stage::Waiting if is_running => (Mark::Off, "Waiting for its turn"),
        Stage::Waiting => (Mark::Off, "Not updated"),
        Stage::Suspending => (Mark::Moving, "Draining roles"),
        Stage::Installing => (Mark::Moving, "Installing updates"),
        Stage::Restarting => (Mark::Moving, "Restarting"),
        Stage::Resuming => (Mark::Moving, "Failing roles back"),
        Stage::Succeeded => (Mark::Ok, "Updated"),
        Stage::Failed => (Mark::Bad, "The run failed here"),
        Stage::Canceled => (Mark::Warn, "The run was stopped here"),
    }
}
