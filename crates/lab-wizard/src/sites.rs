//! The wizards for a second site: its link, Hyper-V Replica and Storage Replica.

use lab_kernel::SimDuration;
use lab_units::{HostId, LunId, Name, VmId};
use lab_workbench::replication::{Enabling, FREQUENCIES, receivers};
use lab_workbench::{fields, free_name};
use lab_world::sites::{Group, Link, Mode, Order, PartnershipSpec, Settings, VolumeSettings};
use lab_world::{Command, Refusal, World};

use super::entries::{choices, none_to_choose, vm_choices};
use super::{Entries, Field, Next, Problem, Step, Todo, Wizard};

pub(super) static LINK: Wizard =
    Wizard { name: "site-link", verb: "Apply", steps: link_steps, next: set_link, reports: false };
pub(super) static VM: Wizard =
    Wizard { name: "replication", verb: "Enable", steps: vm_steps, next: enable_replication, reports: false };
pub(super) static VOLUME: Wizard = Wizard {
    name: "volume-replication",
    verb: "Replicate",
    steps: volume_steps,
    next: add_partnership,
    reports: false,
};

fn link_steps(world: &World, _: &Entries) -> Vec<Step> {
    let link = world.replication().map(|it| it.link).unwrap_or_default();
    let fields = vec![
        Field::text("bandwidth", "Bandwidth", lab_text::rate_exact(link.bandwidth.0)),
        Field::text("round-trip", "Round trip", link.round_trip)
            .help("Every 100 km of fibre adds about 1 ms."),
    ];
    vec![Step::new("The link", "All traffic between the two sites shares this link.", fields)]
}

fn set_link(world: &World, entries: &Entries, done: &[Command]) -> Next {
    if world.sites().len() < 2 {
        return Err(Todo::Wrong("", (&Refusal::NoSecondSite).into()));
    }
    let round_trip =
        fields::duration(entries.text("round-trip")).map_err(|it| Todo::Wrong("round-trip", it))?;
    let link = Link { bandwidth: entries.rate("bandwidth")?, round_trip };
    Ok(if done.is_empty() { Todo::Do("bandwidth", Order::SetLink(link).into()) } else { Todo::Done })
}

fn chosen_vm(world: &World, entries: &Entries) -> Option<VmId> {
    entries.number("vm").map(VmId).filter(|id| world.vms.contains(*id))
}

fn vm_steps(world: &World, entries: &Entries) -> Vec<Step> {
    let servers = chosen_vm(world, entries).map(|vm| receivers(world, vm)).unwrap_or_default();
    let fields = vec![
        Field::choice("vm", "Virtual machine", vm_choices(world), entries.subject_id("vm")),
        Field::choice(
            "server",
            "Replica server",
            choices(servers.iter().map(|(id, name)| (*id, name))),
            String::new(),
        ),
        Field::numbered("frequency", "Frequency", &FREQUENCIES, 300)
            .help("A failover loses the writes since the last replication."),
        Field::text("points", "Additional recovery points", 0).help("The replica keeps one for each hour."),
        Field::check("prepare", "Prepare both sides to receive replicas", true).help(
            "This enables the listener and its firewall rule, and adds a Replica Broker to each cluster.",
        ),
    ];
    let words = "Hyper-V copies the VM's disks once, and then sends their changes. The replica stays off until a failover.";
    vec![Step::new("The replica", words, fields)]
}

fn enable_replication(world: &World, entries: &Entries, done: &[Command]) -> Next {
    let vm = chosen_vm(world, entries).ok_or_else(|| none_to_choose("vm", "virtual machine"))?;
    let receiver = entries.number("server").map(HostId).filter(|id| world.hosts.contains(*id));
    let receiver = receiver.ok_or_else(|| none_to_choose("server", "other cluster or standalone host"))?;
    let settings = Settings {
        interval: SimDuration::from_secs(entries.whole_number("frequency")?.into()),
        history: entries.whole_number("points")?,
        ..Settings::default()
    };
    let rules = lab_world::sites::Rules::of(world.hosts[world.vm_place(vm)].version);
    let field = if settings.history > rules.recovery_points { "points" } else { "server" };
    let enabling = Enabling { vm, receiver, settings, prepares_receivers: entries.is("prepare") };
    Ok(Todo::of(enabling.next_step(world, done), |_| field))
}

const VOLUME_FIELDS: [(&str, &str); 4] = [
    ("lun", "Source volume"),
    ("log", "Source log"),
    ("copy", "Destination volume"),
    ("copy-log", "Destination log"),
];

/// Each field offers the formatted disks that no earlier field has taken, and proposes one on the right side.
fn volume_steps(world: &World, entries: &Entries) -> Vec<Step> {
    let chosen = |name| entries.number(name).map(LunId).filter(|id| world.luns.contains(*id));
    let source = chosen("lun").map(|id| &world.luns[id]);
    let (mut fields, mut taken) = (Vec::new(), Vec::new());
    for (name, label) in VOLUME_FIELDS {
        let free = || world.luns.iter().filter(|(id, lun)| lun.volume().is_some() && !taken.contains(id));
        let best = free().min_by_key(|(_, lun)| {
            let is_beside_source = source.is_some_and(|it| it.array == lun.array);
            let is_same_size = source.is_some_and(|it| it.size == lun.size);
            (
                is_beside_source != (name == "log"),
                is_same_size != (name == "copy"),
                std::cmp::Reverse(lun.size),
            )
        });
        let about = Some(entries.subject_id(name)).filter(|it| !it.is_empty());
        let default = about.or(best.map(|(id, _)| id.0.to_string())).unwrap_or_default();
        fields.push(Field::choice(name, label, choices(free().map(|(id, lun)| (id, &lun.name))), default));
        taken.extend(chosen(name));
    }
    fields.push(
        Field::numbered("mode", "Mode", &[(0, "Synchronous"), (1, "Asynchronous")], 0)
            .help("Synchronous replication loses no writes, but each write waits for the other site."),
    );
    let words = "Storage Replica overwrites the destination volume with the blocks of the source. Both must have the same size, and each side needs a log volume.";
    vec![Step::new("The volumes", words, fields)]
}

fn add_partnership(world: &World, entries: &Entries, done: &[Command]) -> Next {
    let lun = |name: &'static str| {
        let id = entries.number(name).map(LunId).filter(|id| world.luns.contains(*id));
        id.ok_or_else(|| {
            Todo::Wrong(
                name,
                Problem::new(
                    "Storage Replica needs four formatted disks.",
                    "Give each side a data volume and a log volume.",
                ),
            )
        })
    };
    let model = world.replication().cloned().unwrap_or_default();
    let paired = model.partnerships.iter().flat_map(|it| [&it.source, &it.destination]);
    let mut names: Vec<Name> =
        paired.chain(model.lone_groups.iter().map(|it| &it.group)).map(|it| it.name.clone()).collect();
    let mut group = |data: &'static str, log| -> Result<Group, Todo> {
        let id = lun(data)?;
        let seeing = world.hosts.ids().filter(|host| world.disk_number(*host, id).is_some());
        let host = seeing.min_by_key(|host| !world.luns[id].mounted.contains(host)).ok_or_else(|| {
            Todo::Wrong(
                data,
                Problem::new(format!("No host sees {}.", world.lun_name(id)), "Connect one first."),
            )
        })?;
        let name = free_name("RG", names.iter());
        names.push(name.clone());
        Ok(Group { name, host, log: lun(log)? })
    };
    let mode = if entries.number("mode") == Some(1) { Mode::Asynchronous } else { Mode::Synchronous };
    let spec = PartnershipSpec {
        source: group("lun", "log")?,
        volume: lun("lun")?,
        destination: group("copy", "copy-log")?,
        copy: lun("copy")?,
        settings: VolumeSettings { mode, ..VolumeSettings::default() },
        is_seeded: false,
    };
    Ok(if done.is_empty() { Todo::Do("copy", Order::AddPartnership(spec).into()) } else { Todo::Done })
}
