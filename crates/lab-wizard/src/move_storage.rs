//! The wizard that starts a storage migration.

use lab_units::VmId;
use lab_world::{Command, World};

use super::entries::{none_to_choose, vm_choices};
use super::vms::{folders, is_shared};
use super::{Choice, Entries, Field, Next, Step, Todo, Wizard};

pub(super) static MOVE_STORAGE: Wizard =
    Wizard { name: "move-storage", verb: "Move", steps, next, reports: false };

fn steps(world: &World, entries: &Entries) -> Vec<Step> {
    let vm = entries.number("vm").map(VmId).filter(|id| world.vms.contains(*id));
    let fields = vec![
        Field::choice("vm", "Virtual machine", vm_choices(world), entries.subject_id("vm")),
        Field::choice(
            "path",
            "Folder for its files",
            vm.map(|it| destinations(world, it)).unwrap_or_default(),
            String::new(),
        )
        .help("The lab copies the VM's first disk at full size, so moving a real dynamic disk is faster."),
    ];
    let now = vm.map(|it| format!(" The files are now in {}.", world.vms[it].path)).unwrap_or_default();
    vec![Step::new(
        "The files",
        format!("The VM stays on its host and can keep running while its files are copied.{now}"),
        fields,
    )]
}

/// A new folder on each storage that the VM may use. Its present storage comes last.
fn destinations(world: &World, id: VmId) -> Vec<Choice> {
    let (vm, host) = (&world.vms[id], world.vm_place(id));
    let roots = folders(world, world.hosts.get(host)).into_iter().map(|(path, _)| path);
    let new_folder = |root| {
        [format!(r"{root}\{}", vm.name), format!(r"{root}\Moved\{}", vm.name)]
            .into_iter()
            .find(|it| !vm.path.is(it))
    };
    let mut paths =
        Vec::from_iter(roots.filter(|root| vm.group.is_none() || is_shared(root)).filter_map(new_folder));
    paths.sort_by_key(|it| (world.home_of(host, &it.as_str().into()) == Ok(vm.home), it.clone()));
    paths.dedup();
    paths.into_iter().map(|it| (it.clone(), it)).collect()
}

fn next(_: &World, entries: &Entries, done: &[Command]) -> Next {
    let vm = entries.number("vm").map(VmId).ok_or_else(|| none_to_choose("vm", "virtual machine"))?;
    if entries.text("path").is_empty() {
        return Err(none_to_choose("path", "shared volume"));
    }
    let command = Command::MoveStorage { vm, to: None, path: entries.name("path") };
    Ok(if done.is_empty() { Todo::Do("path", command) } else { Todo::Done })
}
