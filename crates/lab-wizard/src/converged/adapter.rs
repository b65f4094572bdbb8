//! The VLAN, weight, maximum and member of a virtual adapter of a host or a VM (facts: networks A2, A3, B2, B3).

use lab_cluster::host_rules;
use lab_cluster::settings::table::VLAN;
use lab_units::{BitsPerSec, Name, NicId};
use lab_view::link::ports::endpoint_name;
use lab_view::object::ObjectRef;
use lab_world::converged::{AdapterChange, BandwidthChange, Endpoint, NetworkEdit, Reservation};
use lab_world::upkeep::Upkeep;
use lab_world::upkeep::edit::{Edit, Stored, VmEdit};
use lab_world::{Command, World};

use super::port::belongs_to;
use super::{
    Entries, Field, NONE, Step, Todo, Wizard, invalid_field, is_none, or_none, submit_differences, vlan,
    weight,
};
use crate::entries::numeric_choice;

pub(crate) static ADAPTER: Wizard = Wizard {
    name: "adapter",
    verb: "Apply",
    steps: |world, entries| {
        let is_near = |end: &Endpoint| match end {
            Endpoint::Adapter(nic) => entries.about.is_some_and(|it| belongs_to(world, *nic, it)),
            Endpoint::Vm(vm, _) => entries.about == Some(ObjectRef::Vm(*vm)),
        };
        let near = endpoints(world).find(is_near).map(|it| endpoint_key(&it)).unwrap_or_default();
        let choices = endpoints(world).map(|it| (endpoint_key(&it), endpoint_label(world, &it))).collect();
        let mut all = vec![Field::choice("adapter", "Adapter", choices, near)];
        all.extend(chosen_endpoint(world, entries).into_iter().flat_map(|end| fields(world, &end)));
        vec![Step::new(
            "The adapter",
            "Two adapters can communicate only if they are in the same VLAN and their switch ports carry it.",
            all,
        )]
    },
    next: |world, entries, done| {
        let end = chosen_endpoint(world, entries).ok_or_else(|| {
            invalid_field(
                "adapter",
                "There is no virtual adapter.",
                "Add a VM, or build a converged network.",
            )
        })?;
        let changes = [
            vlan_change(world, entries, &end)?,
            bandwidth_change(world, entries, &end)?,
            member_change(world, entries, &end),
        ];
        submit_differences(changes.into_iter().flatten().next(), done)
    },
    reports: false,
};

/// Only what the adapter's switch and version can do is asked.
fn fields(world: &World, end: &Endpoint) -> Vec<Field> {
    let (host, switch, set) = (world.host_at(end), world.switch_at(end), world.bandwidth_of(end));
    let vlan = Some(world.vlan_setting(end)).filter(|it| !it.is_empty()).unwrap_or(NONE);
    let mut all = vec![Field::text("vlan", "VLAN", vlan).help("From 1 to 4094, or none.")];
    if switch.is_some_and(|it| world.reservation_of(host, &it.name) == Reservation::Weight) {
        all.push(
            Field::text("weight", "Weight", or_none(set.weight.into(), |it| it.to_string()))
                .help("From 1 to 100, or none to share the default flow."),
        );
    }
    if world.hosts.get(host).is_some_and(|it| host_rules(it.version).manages_bandwidth) {
        all.push(
            Field::text("maximum", "Maximum", or_none(set.maximum.0, lab_text::rate_exact))
                .help("A rate such as 2Gbps, or none."),
        );
    }
    if let (Endpoint::Adapter(nic), Some(members)) = (end, switch.and_then(|it| world.team_of(it))) {
        let members = members.iter().map(|it| numeric_choice(*it, world.nics[*it].name.as_str()));
        let choices = [("any".into(), "Any".into())].into_iter().chain(members).collect();
        let present = world.adapter_options(*nic).mapping.map(|it| it.0.to_string()).unwrap_or_default();
        all.push(
            Field::choice("member", "Team member", choices, present)
                .help("The adapter uses another member only while this one has no link."),
        );
    }
    all
}

fn vlan_change(world: &World, entries: &Entries, end: &Endpoint) -> Result<Option<Todo>, Todo> {
    // A trunk, which only the console sets, stays as it is.
    let present = world.vlan_setting(end);
    if entries.text("vlan") == present {
        return Ok(None);
    }
    let value: Name =
        Some(vlan(entries, "vlan")?).filter(|id| *id > 0).map(|id| id.to_string()).unwrap_or_default().into();
    let command = (!value.is(present)).then(|| match end {
        Endpoint::Adapter(nic) => change_adapter(world, *nic, AdapterChange::Vlan(value)),
        Endpoint::Vm(vm, name) => {
            let stored = Stored { part: name.clone(), key: VLAN.name.into(), value };
            Command::Upkeep(Upkeep::Edit(Edit::Vm(*vm, VmEdit::Store(stored))))
        }
    });
    Ok(command.map(|it| Todo::Do("vlan", it)))
}

fn bandwidth_change(world: &World, entries: &Entries, end: &Endpoint) -> Result<Option<Todo>, Todo> {
    let weight = if is_none(entries, "weight") { 0 } else { weight(entries, "weight")? };
    let maximum = if is_none(entries, "maximum") { BitsPerSec(0) } else { entries.rate("maximum")? };
    let set = world.bandwidth_of(end);
    let all = [
        ("weight", weight != set.weight, BandwidthChange::Weight(weight)),
        ("maximum", maximum != set.maximum, BandwidthChange::Maximum(maximum)),
    ];
    let first = all.into_iter().find(|(field, differs, _)| *differs && entries.has(field));
    Ok(first.map(|(field, _, new)| match end {
        Endpoint::Adapter(nic) => Todo::Do(field, change_adapter(world, *nic, AdapterChange::Bandwidth(new))),
        Endpoint::Vm(vm, name) => Todo::Do(field, NetworkEdit::VmBandwidth(*vm, name.clone(), new).into()),
    }))
}

fn member_change(world: &World, entries: &Entries, end: &Endpoint) -> Option<Todo> {
    let (Endpoint::Adapter(nic), member) = (end, entries.number("member").map(NicId)) else { return None };
    (world.adapter_options(*nic).mapping != member)
        .then(|| Todo::Do("member", change_adapter(world, *nic, AdapterChange::Mapping(member))))
}

fn change_adapter(world: &World, nic: NicId, change: AdapterChange) -> Command {
    NetworkEdit::ChangeAdapter(world.nics[nic].host, nic, change).into()
}

fn endpoints(world: &World) -> impl Iterator<Item = Endpoint> {
    let of_hosts = world.nics.ids().filter(|it| world.host_adapter_name(*it).is_some());
    of_hosts.map(Endpoint::Adapter).chain(world.vms.ids().flat_map(|vm| world.endpoints_of(vm)))
}

fn chosen_endpoint(world: &World, entries: &Entries) -> Option<Endpoint> {
    endpoints(world).find(|it| endpoint_key(it) == entries.text("adapter"))
}

fn endpoint_key(end: &Endpoint) -> String {
    match end {
        Endpoint::Adapter(nic) => nic.0.to_string(),
        Endpoint::Vm(vm, name) => format!("{} {name}", vm.0),
    }
}

fn endpoint_label(world: &World, end: &Endpoint) -> String {
    match end {
        Endpoint::Adapter(_) => {
            format!("{} of {}", endpoint_name(world, end), world.host_name(world.host_at(end)))
        }
        Endpoint::Vm(..) => endpoint_name(world, end),
    }
}
