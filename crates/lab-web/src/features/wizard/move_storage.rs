//! The wizard that starts a storage migration.

use lab_units::VmId;
use lab_world::{Command, World};

use super::entries::{choices, none_to_choose};
use super::vms::{folders, is_shared};
use super::{Entries, Field, Next, Step, Todo, Wizard};

pub(super) static MOVE_STORAGE: Wizard =
    Wizard { name: "move-storage", verb: "Move", steps, next, reports: false };

fn steps(world: &World, entries: &Entries) -> Vec<Step> {
    let vms = choices(world.vms.iter().map(|(id, vm)| (id, &vm.name)));
    let vm = entries.number("vm").map(VmId).filter(|id| world.vms.contains(*id));
    let fields = vec![
        Field::choice("vm", "Virtual machine", vms, entries.subject_id("vm")),
        Field::text(
            "path",
            "Folder for its files",
            vm.and_then(|it| proposed_folder(world, it)).unwrap_or_default(),
        ),
    ];
    let now = vm.map(|it| format!(" They are now in {}.", world.vms[it].path)).unwrap_or_default();
    vec![Step::new(
        "The files",
        format!("The VM stays on its host and can keep running while its files are copied.{now}"),
        fields,
    )]
}

/// A folder on other storage that the VM may use, or else a new one on the same.
fn proposed_folder(world: &World, id: VmId) -> Option<String> {
    let vm = &world.vms[id];
    let present = format!(r"{}\", vm.path).to_lowercase();
    let roots = folders(world, world.hosts.get(world.vm_place(id))).into_iter().map(|(path, _)| path);
    let allowed = roots.filter(|root| vm.group.is_none() || is_shared(root));
    let root = allowed.rev().min_by_key(|root| present.starts_with(&format!(r"{}\", root.to_lowercase())))?;
    [format!(r"{root}\{}", vm.name), format!(r"{root}\Moved\{}", vm.name)]
        .into_iter()
        .find(|it| !vm.path.is(it))
}

fn next(_: &World, entries: &Entries, done: &[Command]) -> Next {
    let vm = entries.number("vm").map(VmId).ok_or_else(|| none_to_choose("vm", "virtual machine"))?;
    if entries.text("path").is_empty() {
        return Err(entries.invalid("path", r"a folder such as C:\ClusterStorage\Volume1\VMs"));
    }
    let command = Command::MoveStorage { vm, to: None, path: entries.name("path") };
    Ok(if done.is_empty() { Todo::Do("path", command) } else { Todo::Done })
}
