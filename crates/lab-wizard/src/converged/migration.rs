//! Live migration over SMB, and its limit (facts: networks B5 to B7).

use lab_cluster::host_rules;
use lab_text::{bytes_exact, rate};
use lab_units::text::parse_bytes;
use lab_units::{BitsPerSec, HostId};
use lab_world::converged::{Layout, NetworkEdit, SMB_LIMIT_FEATURE, SmbCategory};
use lab_world::transport::Transport;
use lab_world::upkeep::Upkeep;
use lab_world::upkeep::edit::{Edit, HostEdit, Stored};
use lab_world::{Command, World};

use super::{Entries, Field, Forecast, Step, Todo, Wizard, is_none, layout, submit_differences};
use crate::entries::host_choices;

const CATEGORY: SmbCategory = SmbCategory::LiveMigration;
const ADVISED: &str = "750MB";

pub(crate) static SMB_LIMIT: Wizard = Wizard {
    name: "smb-limit",
    verb: "Apply",
    steps: |world, entries| {
        vec![step(world, entries, vec![Field::many("hosts", "Hosts", host_choices(world), None)])]
    },
    next: |world, entries, done| submit_differences(next(world, entries)?, done),
    reports: false,
};

pub(super) fn step(world: &World, entries: &Entries, mut fields: Vec<Field>) -> Step {
    let present =
        entries.hosts().into_iter().chain(world.hosts.ids()).find_map(|it| world.own_smb_limit(it, CATEGORY));
    fields.extend([
        Field::check("smb", "Live migration over SMB", true),
        Field::text(
            "limit",
            "Limit for live migration",
            present.map_or(ADVISED.into(), |it| bytes_exact(it.0 / 8)),
        )
        .help("Enter bytes per second, or none."),
    ]);
    let words = "Live migration and storage share the same virtual adapters, so weights cannot separate them. A bandwidth limit can.";
    let forecast = Forecast { note: describe_effect(world, entries), rows: Vec::new() };
    Step { forecast: Some(forecast), ..Step::new("Live migration", words, fields) }
}

fn describe_effect(world: &World, entries: &Entries) -> String {
    let hosts = entries.hosts();
    let of_cluster = hosts.iter().filter_map(|it| world.cluster_smb_limit(*it)).min();
    // The cluster's limit begins only with the feature, which this wizard may install.
    let may_follow = hosts.iter().any(|it| {
        host_rules(world.hosts[*it].version).limits_smb_migrations && !world.has_smb_limit_feature(*it)
    });
    match (parse_limit(entries), of_cluster) {
        (Err(_), _) => String::new(),
        _ if !entries.is("smb") => "Without SMB, a migration uses one port and ignores the limit.".into(),
        (Ok(own), Some(lower)) if own.is_none_or(|it| lower < it) => {
            format!("The cluster's own limit of {} applies instead.", rate(lower.0))
        }
        (Ok(None), _) => "Without a limit, migrations can fill the ports and slow storage down.".into(),
        (Ok(Some(own)), _) => format!(
            "All migrations on a host share a limit of {}.{}",
            rate(own.0),
            if may_follow {
                " By default, a cluster of this version also limits them to a quarter of a node's bandwidth."
            } else {
                ""
            }
        ),
    }
}

/// The next setting that a chosen host lacks.
pub(super) fn next(world: &World, entries: &Entries) -> Result<Option<Todo>, Todo> {
    let (hosts, limit, is_smb) = (entries.some_hosts()?, parse_limit(entries)?, entries.is("smb"));
    Ok(hosts.into_iter().find_map(|host| {
        if (world.hosts.get(host)?.transport == Transport::Smb) != is_smb {
            let transport = if is_smb { Transport::Smb } else { Transport::Compression };
            Some(Todo::Do("smb", Command::SetTransport { host, transport }))
        } else if world.own_smb_limit(host, CATEGORY) == limit {
            None
        } else if world.has_smb_limit_feature(host) {
            Some(Todo::Do("limit", NetworkEdit::SmbLimit(host, CATEGORY, limit).into()))
        } else {
            let feature = Stored::feature(SMB_LIMIT_FEATURE);
            Some(Todo::Do("limit", Command::Upkeep(Upkeep::Edit(Edit::Host(host, HostEdit::Store(feature))))))
        }
    }))
}

/// Lets the cluster of a host migrate over SMB1 and SMB2, once all its nodes are on them.
pub(super) fn use_smb_networks(world: &World, host: HostId, layout: &Layout) -> Option<Todo> {
    let world = world.about(Some(world.cluster_of(host)?));
    let adapters = layout.adapters[1..].iter().filter_map(|plan| layout::adapter(&world, host, &plan.name));
    let networks: Vec<_> = adapters.map(|it| world.nics[it].network).collect();
    let is_usable = |id: &_| {
        world.cluster_networks().any(|it| it == *id)
            && world.node_hosts().all(|node| world.nic_on(node, *id).is_some())
    };
    (networks.iter().all(is_usable) && world.chosen_migration_networks() != networks)
        .then(|| Todo::Do("smb", world.address(Command::SetMigrationNetworks(networks))))
}

fn parse_limit(entries: &Entries) -> Result<Option<BitsPerSec>, Todo> {
    if is_none(entries, "limit") {
        return Ok(None);
    }
    let bits = parse_bytes(entries.text("limit")).and_then(|it| it.0.checked_mul(8));
    bits.map(|it| Some(BitsPerSec(it)))
        .ok_or_else(|| entries.invalid("limit", "a number of bytes such as 750MB"))
}
