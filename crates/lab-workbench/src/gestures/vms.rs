//! Creating, protecting and moving VMs.

use lab_cluster::{GroupState, MoveKind, Order, host_rules, rules};
use lab_units::{HostId, LunId, Name, VmId};
use lab_view::migration::{cure, failure_sentence};
use lab_world::command::{Feature, VmAction, VmSpec};
use lab_world::state::InstanceState;
use lab_world::upkeep::Upkeep;
use lab_world::upkeep::edit::{Edit, VmEdit};
use lab_world::{Command, Refusal, World};

use super::storage::disk_number;
use crate::rehearsal::Rehearsal;
use crate::{Gesture, Part, Problem, Stock, defaults, free_name};

/// On a host's own disk.
pub(crate) fn add_local(world: &World, host: HostId) -> Gesture {
    let (name, on) = (free_vm_name(world), world.host_name(host));
    let path = (Part::Shelf(Stock::Vm), Part::Host(host));
    Gesture::drag(path, format!("Create {name} on the local disk of {on}"), move |lab| {
        create_vm(lab, host, &name, r"C:\VMs".into())?;
        Ok(format!("{name} is stored on the local disk of {on}, where no other host can reach it."))
    })
}

/// On storage that a cluster shares, the VM also becomes a role and starts, as in Failover Cluster Manager.
pub(crate) fn add_on(world: &World, lun: LunId, host: Option<HostId>) -> Gesture {
    let (name, on) = (free_vm_name(world), world.luns[lun].name.clone());
    let path = (Part::Shelf(Stock::Vm), Part::Lun(lun));
    Gesture::drag(path, format!("Create {name} on {on}"), move |lab| {
        let folder = vm_folder(lab.world(), lun)?;
        let host = host.or(host_for(lab.world(), &folder)).ok_or_else(|| {
            Problem::new(
                format!("No host can write to {on}."),
                "Complete the steps in its row from left to right.",
            )
        })?;
        let vm = create_vm(lab, host, &name, folder)?;
        let world = lab.world();
        if world.cluster_of(host).is_none() || !(world.clustered(lun) || world.is_share(lun)) {
            return Ok(format!("{name} is stored on {on}. No cluster protects it."));
        }
        make_role(world, vm).perform(lab)?;
        start(lab.world(), vm).perform(lab)?;
        Ok(format!(
            "{name} is running, and is highly available. Move it to another node, by dragging or in its menu."
        ))
    })
}

fn free_vm_name(world: &World) -> Name {
    free_name("VM", world.vms.values().map(|vm| &vm.name))
}

fn vm_folder(world: &World, lun: LunId) -> Result<Name, Problem> {
    defaults::folder_on(world, lun).ok_or_else(|| {
        let fact = format!("{} has no file system with a folder for VMs.", world.luns[lun].name);
        Problem::new(fact, "Format it, and make it a Cluster Shared Volume.")
    })
}

/// A host that can open the folder, and preferably one with Hyper-V.
fn host_for(world: &World, folder: &Name) -> Option<HostId> {
    let able = world.hosts.ids().filter(|host| world.home_of(*host, folder).is_ok());
    able.min_by_key(|id| {
        (!world.hosts[*id].features.contains(&Feature::HyperV), world.cluster_of(*id).is_none())
    })
}

fn create_vm(lab: &mut Rehearsal, host: HostId, name: &Name, folder: Name) -> Result<VmId, Problem> {
    let (vm, machine) = (lab.world().vms.next_id(), &lab.world().hosts[host]);
    let spec = VmSpec {
        host,
        name: name.clone(),
        memory: defaults::VM_MEMORY,
        path: Some(folder),
        vhd: Some(defaults::VM_DISK),
        switch: defaults::switch_for_vms(machine).cloned(),
    };
    lab.give(Command::AddVm(spec))?;
    lab.made = Some(Part::Vm(vm));
    Ok(vm)
}

pub(crate) fn make_role(world: &World, vm: VmId) -> Gesture {
    let name = world.vms[vm].name.clone();
    let cluster = world.cluster_of(world.vm_place(vm)).unwrap_or(lab_units::ClusterId::FIRST);
    Gesture::drag(
        (Part::Vm(vm), Part::Cluster(cluster)),
        format!("Make {name} highly available"),
        move |lab| {
            lab.submit_to(cluster, Command::AddVmRole(vm))?;
            lab.wait("the cluster has added the role", &|world| {
                world.vms[vm].group.is_some_and(|it| world.group(it).is_some())
                    && !world.about(Some(cluster)).orders_are_open()
            })?;
            Ok(format!(
                "{name} is a role of the cluster, which restarts it on another node if its host fails."
            ))
        },
    )
}

pub(crate) fn start(world: &World, vm: VmId) -> Gesture {
    let name = world.vms[vm].name.clone();
    Gesture::click(Part::Vm(vm), format!("Start {name}"), move |lab| {
        let role = lab.world().vms[vm].group;
        // One that is on its way up needs only time.
        if lab.world().vm_instance(vm).is_none() {
            let by_host = Command::Vm { vm, action: VmAction::Start };
            lab.give(role.map_or(by_host, |role| Command::Cluster(Order::Online(role))))?;
        }
        lab.wait("the VM is running", &|world| {
            let is_online = |role| world.group(role).is_some_and(|it| it.state == GroupState::Online);
            matches!(world.vm_instance(vm), Some((_, InstanceState::Running))) && role.is_none_or(is_online)
        })?;
        Ok(format!("{name} is running on {}.", lab.world().host_name(lab.world().vm_place(vm))))
    })
}

pub(crate) fn shut_down(world: &World, vm: VmId) -> Gesture {
    let name = world.vms[vm].name.clone();
    Gesture::click(Part::Vm(vm), format!("Shut down {name}"), move |lab| {
        lab.give(Command::Vm { vm, action: VmAction::ShutDown })?;
        wait_until_off(lab, vm)?;
        Ok(format!("{name} is off."))
    })
}

pub(crate) fn wait_until_off(lab: &mut Rehearsal, vm: VmId) -> Result<(), Problem> {
    lab.wait("the VM is off", &|world| {
        let role = world.vms[vm].group.and_then(|it| world.group(it));
        world.vm_instance(vm).is_none() && role.is_none_or(|it| it.is_down())
    })
}

/// Live where that is possible. A VM outside a cluster takes its files along.
pub(crate) fn migrate(world: &World, vm: VmId, to: HostId) -> Gesture {
    let (name, target) = (world.vms[vm].name.clone(), world.host_name(to));
    Gesture::drag((Part::Vm(vm), Part::Host(to)), format!("Move {name} to {target}"), move |lab| {
        lab.is_worth_watching = true;
        let world = lab.world().about(lab.world().cluster_of_vm(vm)).into_owned();
        let guest = &world.vms[vm];
        let Some(group) = guest.group else {
            let path = if world.on_cluster_storage(guest) { &guest.path } else { &world.hosts[to].vm_path };
            lab.give(Command::MoveStorage { vm, to: Some(to), path: path.clone() })?;
            return Ok(format!("{name} is not clustered, so it moves to {target} together with its files."));
        };
        let node = world
            .node_of(to)
            .ok_or(Refusal::NotANode(target.clone()))
            .map_err(Problem::with_gesture_remedy)?;
        let is_live = world.vm_instance(vm).is_some() && rules(world.level_of(to)).live_migration;
        let kind = if is_live { MoveKind::Live } else { MoveKind::Quick };
        let order = Command::Cluster(Order::Move { group, to: Some(node), kind });
        if let Some(failure) = lab.submit_move(group, order)? {
            let fact = format!("{name} cannot move to {target}: {}", failure_sentence(failure));
            return Err(Problem::new(fact, cure(failure)));
        }
        Ok(if is_live {
            format!("{name} keeps running while its memory is copied to {target}.")
        } else {
            format!("{name} moves to {target} by quick migration.")
        })
    })
}

/// To a LUN or a share. Without one, to the local disk of its host.
pub(crate) fn move_files(world: &World, vm: VmId, to: Option<LunId>) -> Gesture {
    let (name, host) = (world.vms[vm].name.clone(), world.vm_place(vm));
    let place = to.map_or_else(|| "the local disk".into(), |lun| world.luns[lun].name.clone());
    let path = (Part::Vm(vm), to.map_or(Part::LocalDisk(host), Part::Lun));
    Gesture::drag(path, format!("Move the files of {name} to {place}"), move |lab| {
        if !host_rules(lab.world().hosts[host].version).smb_and_storage_migration {
            let fact = "Before Windows Server 2012, the files of a VM cannot be moved.";
            return Err(Problem::new(fact, format!("Remove {name}, and create it again on {place}.")));
        }
        let path = to.map_or_else(|| Ok(r"C:\VMs".into()), |lun| vm_folder(lab.world(), lun))?;
        lab.give(Command::MoveStorage { vm, to: None, path })?;
        // A long copy goes on in the simulation.
        if !lab.try_to_wait(&|world| world.vms[vm].moving.is_none()) {
            lab.is_worth_watching = true;
            return Ok(format!("The files of {name} are being copied to {place}."));
        }
        if lab.world().lun_of(&lab.world().vms[vm]) != to {
            let fact = format!("The copy of the files of {name} to {place} would fail.");
            return Err(Problem::new(
                fact,
                "Check that the host can reach both locations, and that there is enough free space.",
            ));
        }
        Ok(format!("The files of {name} are in {}.", lab.world().vms[vm].path))
    })
}

pub(crate) fn set_dvd(world: &World, vm: VmId, attached: bool) -> Gesture {
    let name = world.vms[vm].name.clone();
    let label =
        if attached { format!("Insert a DVD into {name}") } else { format!("Eject the DVD of {name}") };
    let mut gesture = Gesture::click(Part::Vm(vm), label, move |lab| {
        lab.give(Command::SetDvd { vm, attached })?;
        Ok(if attached {
            format!("The DVD is in the drive of one host, so {name} cannot move to another.")
        } else {
            format!("The DVD drive of {name} is empty.")
        })
    });
    gesture.from = attached.then_some(Part::Shelf(Stock::Dvd));
    gesture
}

pub(crate) fn connect(world: &World, vm: VmId, place: usize) -> Gesture {
    let (name, host) = (world.vms[vm].name.clone(), world.vm_place(vm));
    let switch = world.hosts[host].switches[place].name.clone();
    Gesture::drag(
        (Part::Vm(vm), Part::Switch(host, place)),
        format!("Connect {name} to {switch}"),
        move |lab| {
            let edit = match lab.world().vm_adapters(vm).first() {
                Some(adapter) => VmEdit::Connect(adapter.name.clone(), Some(switch.clone())),
                None => VmEdit::AddAdapter("Network Adapter".into(), Some(switch.clone())),
            };
            lab.give(Command::Upkeep(Upkeep::Edit(Edit::Vm(vm, edit))))?;
            Ok(format!("{name} is connected to the virtual switch {switch}."))
        },
    )
}

/// A VM without a disk of its own boots from it, so it goes on the IDE controller.
pub(crate) fn pass_through(world: &World, lun: LunId, vm: VmId) -> Gesture {
    let (disk, name) = (world.luns[lun].name.clone(), world.vms[vm].name.clone());
    Gesture::drag((Part::Lun(lun), Part::Vm(vm)), format!("Pass {disk} through to {name}"), move |lab| {
        let (world, guest) = (lab.world(), &lab.world().vms[vm]);
        let ide = guest.vhd.is_none() && guest.pass_through.is_empty() && !guest.config.is_generation_2;
        lab.give(Command::AddPassThrough { vm, disk: disk_number(world, world.vm_place(vm), lun)?, ide })?;
        let controller = if ide { "IDE" } else { "SCSI" };
        Ok(format!(
            "{name} has the whole of {disk} on its {controller} controller. The disk stays offline on the host."
        ))
    })
}

pub(crate) fn refresh(world: &World, vm: VmId) -> Gesture {
    let name = world.vms[vm].name.clone();
    Gesture::click(Part::Vm(vm), format!("Refresh the configuration of {name}"), move |lab| {
        let (world, guest) = (lab.world().clone(), lab.world().vms[vm].clone());
        let adds_disks = lab_cluster::host_rules(world.hosts[world.vm_place(vm)].version).refresh_adds_disks;
        let outside =
            guest.pass_through.iter().map(|it| it.lun).filter(|it| !adds_disks && !world.clustered(*it));
        for (lun, cluster) in outside.zip(world.cluster_of_vm(vm).into_iter().cycle()) {
            super::cluster::add_disk(lab.world(), cluster, lun).perform(lab)?;
            if let Some(take_offline) = super::storage::set_resource_online(lab.world(), lun, false) {
                take_offline.perform(lab)?;
            }
        }
        lab.give(Command::RefreshVm(vm))?;
        lab.wait("the cluster has recorded the VM's disks", &|world| !world.is_stale(vm))?;
        Ok(format!("The cluster has recorded the disks of {name}, and moves them with the VM."))
    })
}

pub(crate) fn detach(world: &World, lun: LunId, vm: VmId) -> Gesture {
    let (disk, name) = (world.luns[lun].name.clone(), world.vms[vm].name.clone());
    Gesture::click(Part::Lun(lun), format!("Detach {disk} from {name}"), move |lab| {
        let world = lab.world();
        let attached = world.vms[vm]
            .pass_through
            .iter()
            .find(|it| it.lun == lun)
            .ok_or(Refusal::Gone)
            .map_err(Problem::with_gesture_remedy)?;
        lab.give(Command::RemovePassThrough { vm, disk: world.number_of(world.vm_place(vm), attached) })?;
        Ok(format!("{name} no longer has {disk}."))
    })
}
