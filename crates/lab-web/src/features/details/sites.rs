//! The details of a site, of the link between the sites, and of replication.

use lab_kernel::{SimDuration, SimTime};
use lab_view::recovery::{describe_writes, recovery};
use lab_view::text::{rate, span};
use lab_workbench::replication::{FREQUENCIES, pair_of, partnership_of, state_words, status_words};
use lab_world::World;
use lab_world::sites::{Pair, Side, SiteId};
use yew::prelude::*;

use super::links::{Link, Links};
use super::model::Details;
use crate::state::lab::{Lab, use_lab};
use crate::state::object::ObjectRef;

pub(super) fn of_site(world: &World, id: SiteId) -> Details {
    let members = world.site_members(id).map(|it| Link::to(world, it.into()));
    let vms = world.vms.ids().map(ObjectRef::Vm).filter(|it| it.site(world) == Some(id));
    let vms = Links::new("Virtual machines", vms.map(|it| Link::to(world, it)));
    let link = ObjectRef::SiteLink.is_in(world).then(|| Link::to(world, ObjectRef::SiteLink));
    Details {
        properties: vec![
            ("Hosts", world.site_hosts(id).len().to_string()),
            ("VMs", vms.rows.len().to_string()),
        ],
        lists: vec![Links::new("Hardware", members), vms, Links::new("Link", link)],
        ..Details::new("Site", ObjectRef::Site(id).title(world))
    }
}

pub(super) fn of_link(world: &World) -> Option<Details> {
    let link = world.replication()?.link;
    let sites = [0, 1].map(|id| Link::to(world, ObjectRef::Site(SiteId(id))));
    Some(Details {
        properties: vec![("Bandwidth", rate(link.bandwidth)), ("Round trip", span(link.round_trip))],
        lists: vec![Links::new("Sites", sites)],
        ..Details::new("Link between the sites", ObjectRef::SiteLink.title(world))
    })
}

/// The other VMs or disks that hold the same data.
pub(super) fn other_copies(world: &World, object: ObjectRef) -> Links {
    let pair = if let ObjectRef::Vm(vm) = object { pair_of(world, vm) } else { None };
    let vms = pair.into_iter().flat_map(|(it, _)| [it.primary, it.replica].into_iter().chain(it.test));
    let luns = partnership_of(world, object).into_iter().flat_map(|it| [it.volume, it.copy]);
    let copies = vms.map(ObjectRef::Vm).chain(luns.map(ObjectRef::Lun));
    Links::new("Copies", copies.filter(|it| *it != object && it.is_in(world)).map(|it| Link::to(world, it)))
}

#[derive(Properties, PartialEq)]
pub(super) struct ReplicationProps {
    pub object: ObjectRef,
}

/// These properties change with the time alone, so the rest of the panel is not redrawn for them.
#[component]
pub(super) fn ReplicationProperties(props: &ReplicationProps) -> Html {
    super::render_properties(&use_lab(props.object, replication_properties))
}

pub(crate) fn replication_properties(lab: &Lab, object: &ObjectRef) -> Vec<(&'static str, String)> {
    let (world, now) = (lab.session.world(), lab.session.now());
    let vm = if let ObjectRef::Vm(vm) = *object { Some(vm) } else { None };
    let mut properties = match (vm.and_then(|vm| pair_of(world, vm)), partnership_of(world, *object)) {
        (Some((pair, _)), _) if pair.test == vm => {
            return vec![("Replication", "Test of the replica".to_owned())];
        }
        (Some((pair, side)), _) => pair_properties(pair, side, now),
        (None, Some(it)) => {
            vec![("Replication", format!("{:?}, {}", it.settings.mode, status_words(it.status())))]
        }
        (None, None) => Vec::new(),
    };
    if let Some(row) = vm.and_then(|vm| recovery(world, now, vm)) {
        // A text that wraps only at times would move the buttons below it.
        let at_risk = match row.at_risk.bytes.0 {
            0 => "none".to_owned(),
            _ => format!("{} in {}", row.at_risk.bytes, span(row.at_risk.span)),
        };
        properties.push(("Data at risk", at_risk));
        properties.extend(row.loss.map(|it| ("Lost data", describe_writes(it.lost))));
    }
    properties
}

fn pair_properties(pair: &Pair, side: Side, now: SimTime) -> Vec<(&'static str, String)> {
    let health = match pair.health(side, now) {
        (health, Some(reason)) => format!("{health:?}. {reason}"),
        (health, None) => format!("{health:?}"),
    };
    let frequency =
        FREQUENCIES.iter().find(|it| SimDuration::from_secs(it.0.into()) == pair.settings.interval);
    let last = pair.arrivals.last().map(|it| format!("{} ago", span(now.since(it.time))));
    vec![
        ("Replication", format!("{side:?}, {}", state_words(pair.state(side)))),
        ("Health", health),
        ("Frequency", frequency.map(|it| format!("every {}", it.1)).unwrap_or_default()),
        ("Compression", if pair.settings.is_compressed { "on" } else { "off" }.to_owned()),
        ("Last replication", last.unwrap_or_else(|| "none yet".to_owned())),
    ]
}
