//! The same moment on the screens of both managers.

use lab_cloud::{Call, Instance, State, Verb, internal_name};
use lab_view::events::{self, EventView};
use lab_view::roles::{priority_word, roles};
use lab_view::text::clock;
use lab_world::Command;
use lab_world::cloud::CloudCommand;
use yew::prelude::*;

use super::{CardContext, table};
use crate::state::controls::wizard_buttons;
use crate::widget::button::Button;

/// The Events and Lists panels show the rest.
const MAX_LINES: usize = 10;
const MAX_ROLES: usize = 200;

fn render_row(cells: &[&dyn ToString]) -> Html {
    html! { <tr>{ for cells.iter().map(|cell| html! { <td>{ cell.to_string() }</td> }) }</tr> }
}

impl CardContext<'_> {
    pub(super) fn cloudstack(&self) -> Html {
        let (session, server) = (&self.lab.session, &self.cloud.server);
        let world = session.world();
        let instances = (0..).zip(&server.instances).map(|(at, it)| self.instance(at, it)).collect();
        let hosts = server
            .members()
            .map(|it| {
                render_row(&[
                    &world.host_name(it.machine),
                    &lab_view::cloud::host_id(world, it.machine),
                    &it.cluster,
                    &format!("{:?}", it.state),
                ])
            })
            .collect();
        let offerings = server
            .offerings
            .iter()
            .map(|it| render_row(&[&it.name, &it.memory, &if it.offers_ha { "Yes" } else { "No" }]))
            .collect();
        let pools =
            server.pools.iter().map(|it| render_row(&[&it.name, &it.protocol.name(), &it.path])).collect();
        let log = lab_view::cloud::log(world, session.log()).rev().take(MAX_LINES);
        html! {
            <section class="card">
                <h2>{ "CloudStack" }<span class="quiet small">{ format!(" · {}", server.version.name()) }</span></h2>
                { table("Instances", &["Instance", "Internal name", "State", "Actions"], instances) }
                { table("Hosts", &["Host", "Id", "Cluster", "State"], hosts) }
                { table("Offerings", &["Offering", "Memory", "Offer HA"], offerings) }
                { table("Primary storage", &["Storage", "Protocol", "Path"], pools) }
                <div class="cloud-tools">{ wizard_buttons(self.ui, &["cloud-storage", "cloud-offering", "cloud-instance", "cloud-migrate", "cloud-setting"], None) }</div>
                { self.lines("Log", log.map(|it| (format!("{} {}", it.level, it.class), it.event)).collect()) }
            </section>
        }
    }

    fn instance(&self, at: u32, instance: &Instance) -> Html {
        let button = |(label, verb): (&str, Verb)| {
            let command = Command::Cloud(CloudCommand::Call(Call::Instance(instance.name.clone(), verb)));
            Button { class: "why", ..self.button(label.to_owned(), command) }.html()
        };
        let power = match instance.state {
            State::Stopped => ("Start", Verb::Start),
            _ if instance.has_failed => ("Force stop", Verb::ForceStop),
            _ => ("Stop", Verb::Stop),
        };
        let failure = lab_view::cloud::failure(self.lab.session.world(), self.lab.session.log(), at);
        html! {
            <>
                <tr>
                    <th scope="row">{ instance.name.as_str() }</th><td>{ internal_name(at).as_str() }</td><td>{ format!("{:?}", instance.state) }</td>
                    <td><div class="cloud-verdict">{ for [power, ("Destroy", Verb::Destroy)].map(button) }</div></td>
                </tr>
                if let Some(why) = failure { <tr class="is-current"><td colspan="4"><p role="alert">{ why }</p></td></tr> }
            </>
        }
    }

    pub(super) fn cluster_manager(&self) -> Html {
        let (world, log) = (self.lab.session.world(), self.lab.session.log());
        let world = &*world.about(self.cloud.server.members().find_map(|host| host.hello.failover));
        let Some(cluster) = lab_view::cluster::cluster(world) else { return Html::default() };
        let owner = |host: Option<_>| host.map(|host| world.host_name(host).to_string()).unwrap_or_default();
        let roles = roles(world)
            .iter()
            .take(MAX_ROLES)
            .map(|it| render_row(&[&it.name, &it.status, &owner(it.owner), &priority_word(it.priority)]))
            .collect();
        let voters = lab_view::cluster::known(world).map(|it| it.votes.nodes).unwrap_or_default();
        let current = |node| u32::from(voters.contains(node));
        let nodes = cluster
            .nodes
            .iter()
            .map(|it| render_row(&[&it.name, &format!("{:?}", it.status), &it.assigned, &current(it.node)]))
            .collect();
        let recent = log.iter_from(self.lab.session.events_at_origin()).rev();
        let events =
            recent.filter_map(|it| Some((it.event.filing().id?.to_string(), events::view(world, it))));
        html! {
            <section class="card">
                <h2>{ "Failover Cluster Manager" }<span class="quiet small">{ format!(" · {}", cluster.name) }</span></h2>
                { table("Roles", &["Role", "Status", "Owner Node", "Priority"], roles) }
                { table("Nodes", &["Node", "Status", "Assigned Vote", "Current Vote"], nodes) }
                { self.lines("Events", events.take(2 * MAX_LINES).collect()) }
            </section>
        }
    }

    fn lines(&self, title: &str, lines: Vec<(String, EventView)>) -> Html {
        html! {
            <>
                <h3>{ title }{ ", newest first" }</h3>
                if lines.is_empty() { <p class="quiet">{ "Nothing has happened yet." }</p> }
                <ul class="cloud-log">
                    { for lines.iter().map(|(writer, event)| html! {
                        <li key={event.id.0}><p><span class="quiet mono">{ format!("{} {writer}", clock(event.time)) }</span><br />{ &event.sentence }</p>{ self.why(event.id) }</li>
                    }) }
                </ul>
            </>
        }
    }
}
