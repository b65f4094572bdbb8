//! The step of "Create a cluster" that asks for the witness.

use lab_cluster::{Database, rules};
use lab_units::{HostId, LunId, NodeId, WindowsVersion};
use lab_world::World;

use super::quorum::{Quorum, WORDS, place_field};
use super::votes::Outlook;
use super::{Choice, Entries, Field, FieldKind, Problem, Step, Todo};

const FIELD: &str = "witness";

/// The step has no default, because the answer decides which failures the cluster survives.
pub(super) fn step(world: &World, entries: &Entries) -> Step {
    let hosts = Vec::from_iter(entries.hosts().into_iter().filter(|host| world.hosts.contains(*host)));
    let version = hosts.first().map_or(WindowsVersion::Ws2022, |host| world.hosts[*host].version);
    let disks = world.luns.iter().filter(|(id, _)| may_be_witness(world, &hosts, *id));
    let mut choices: Vec<Choice> =
        disks.map(|(id, lun)| (format!("disk-{}", id.0), format!("Disk {}", lun.name))).collect();
    let help = if choices.is_empty() {
        "A disk is listed once it is formatted and visible to every node."
    } else {
        ""
    };
    choices.push(("share".into(), "File share".into()));
    choices.extend(rules(version).cloud_witness.then(|| ("cloud".into(), "Cloud".into())));
    choices.push(("none".into(), "No witness".into()));

    // The command refuses more nodes than a cluster can have.
    let nodes = Vec::from_iter((1..=rules(version).max_nodes).map(NodeId).take(hosts.len()));
    let database = Database::new(version, &nodes, None, false);
    let name = |node: NodeId| world.host_name(hosts[node.0 as usize - 1]).to_string();
    let votes = choices.iter().map(|(value, _)| Outlook::of(&database, database.all_nodes(), value, &name));
    let field = Field {
        votes: votes.collect(),
        is_open: entries.text(FIELD).is_empty(),
        ..Field::new(FIELD, "Witness", FieldKind::Choice(choices.clone()), "").help(help)
    };
    let place = place_field(world, entries.text(FIELD), false);
    Step::new("Witness", WORDS, [field].into_iter().chain(place).collect())
}

/// The dry run tells if it fails a further rule, such as the least size.
fn may_be_witness(world: &World, hosts: &[HostId], lun: LunId) -> bool {
    world.luns[lun].volume().is_some()
        && world.name_in_cluster(lun).is_none()
        && !world.is_local_drive(lun)
        && hosts.iter().all(|host| world.disk_number(*host, lun).is_some())
}

pub(super) fn chosen(entries: &Entries) -> Result<Quorum, Todo> {
    if entries.text(FIELD).is_empty() {
        return Err(Todo::Wrong(FIELD, Problem::new("No witness is chosen yet.", "")));
    }
    Quorum::entered(FIELD, entries)
}
