//! The files and folders that Hyper-V has, derived from the VMs and their disks (facts: space §2).

use std::collections::BTreeMap;

use lab_kernel::SimTime;
use lab_world::Event;
use lab_world::guest_os::GuestEvent;
use lab_world::state::VmHome;
use lab_world::upkeep::edit::DiskFile;

use crate::cmdlet::prelude::*;
use crate::cmdlet::windows::guid::{GuidKind, guid, named_guid, vm_number};

/// A file, or a folder that exists even when it is empty.
pub(crate) struct File {
    pub(crate) path: Name,
    home: VmHome,
    /// `None` for a folder.
    pub(crate) length: Option<u64>,
    pub(crate) written: SimTime,
    /// The VM that writes to it whenever it runs.
    pub(crate) writer: Option<VmId>,
    /// The virtual disk that it is a part of, and the file from which it differs.
    pub(crate) disk: Option<(DiskFile, Option<Name>)>,
}

/// By path in lower case. Several hosts may each have a file at one path.
pub(crate) struct FileList(BTreeMap<String, Vec<File>>);

impl FileList {
    pub(crate) fn of(session: &Session) -> FileList {
        let (world, mut list) = (session.world(), FileList(BTreeMap::new()));
        let (of_vms, of_disks) = file_times(session);
        let new = |path: &str, home, length, vm: Option<VmId>| {
            let written = vm.and_then(|vm| of_vms.get(&vm)).max(of_disks.get(path)).copied();
            File {
                path: tidy(path).into(),
                home,
                length,
                written: written.unwrap_or(SimTime::ZERO),
                writer: None,
                disk: None,
            }
        };
        for (id, csv) in world.csvs.iter() {
            list.add(new(&format!(r"C:\ClusterStorage\{}", csv.folder), VmHome::Csv(id), None, None));
        }
        for (id, host) in world.hosts.iter().filter(|(_, host)| host.features.contains(&Feature::HyperV)) {
            for path in [&host.vm_path, &host.vhd_path] {
                world
                    .home_of(id, path)
                    .into_iter()
                    .for_each(|home| list.add(new(path.as_str(), home, None, None)));
            }
        }
        let folders = super::vm_folder::VmFolders::of(session);
        for (id, vm) in world.vms.iter() {
            let name = guid(world.seed, GuidKind::Vm, vm_number(world, id)).to_ascii_uppercase();
            for (ending, length) in world.state_files(id) {
                let path = format!(r"{}\Virtual Machines\{name}.{ending}", folders.path(id));
                list.add(new(&path, vm.home, Some(length.0), Some(id)));
            }
        }
        for disk in world.disk_files() {
            let mut parent = disk.format.parent.clone();
            for (layer, length) in disk.lengths.iter().enumerate() {
                let path = layer_path(world, disk.vm, disk.vhd.path.as_str(), layer);
                let file = new(&path, disk.vhd.home, Some(length.0), disk.vm);
                let writer = disk.vm.filter(|_| layer + 1 == disk.lengths.len());
                list.add(File {
                    writer,
                    disk: Some((disk.clone(), parent.replace(file.path.clone()))),
                    ..file
                });
            }
        }
        list
    }

    fn add(&mut self, file: File) {
        self.0.entry(file.path.as_str().to_lowercase()).or_default().push(file);
    }

    /// What a host finds at a path.
    pub(crate) fn at(&self, world: &World, host: HostId, path: &str) -> Option<&File> {
        self.0.get(&tidy(path).to_lowercase())?.iter().find(|file| world.sees(host, &file.path, file.home))
    }

    /// What a host finds at a path and below it.
    pub(crate) fn within(&self, world: &World, host: HostId, path: &str) -> impl Iterator<Item = &File> {
        let folder = tidy(path).to_lowercase() + "\\";
        let below = self.0.range(folder.clone()..).take_while(move |(key, _)| key.starts_with(&folder));
        let seen =
            below.filter_map(move |(_, all)| all.iter().find(|it| world.sees(host, &it.path, it.home)));
        self.at(world, host, path).into_iter().chain(seen)
    }
}

/// When each VM last wrote to its files, and when each virtual disk was made.
fn file_times(session: &Session) -> (BTreeMap<VmId, SimTime>, BTreeMap<&str, SimTime>) {
    let (mut of_vms, mut of_disks) = (BTreeMap::new(), BTreeMap::new());
    for record in session.log().iter() {
        match &record.event {
            Event::VmCreated(vm) | Event::VmStopped { vm, .. } => _ = of_vms.insert(*vm, record.time),
            Event::Guest(_, GuestEvent::VhdWritten(path)) => _ = of_disks.insert(path.as_str(), record.time),
            _ => (),
        }
    }
    (of_vms, of_disks)
}

/// Refuses work on the files of a VM whose storage does not answer. A script with direct access goes on.
pub(crate) fn check_storage(run: &Invocation<'_>, vm: VmId) -> Result<(), ErrorRecord> {
    if run.preferences().is_direct {
        return Ok(());
    }
    run.world().check_files_open(vm).map_err(|it| error_of(&it))
}

/// A path with single backslashes between its names, and none at its end.
pub(crate) fn tidy(path: &str) -> String {
    let names: Vec<&str> = path.split(['\\', '/']).filter(|name| !name.is_empty()).collect();
    [if path.starts_with(r"\\") { r"\\" } else { "" }, &names.join("\\")].concat()
}

/// The file of a disk (layer 0), or the one that takes its writes after so many checkpoints of its VM.
pub(crate) fn layer_path(world: &World, vm: Option<VmId>, disk: &str, layer: usize) -> String {
    let (Some(vm), Some(checkpoint)) = (vm, layer.checked_sub(1)) else { return disk.to_owned() };
    let (stem, ending) = disk.rsplit_once('.').unwrap_or((disk, "vhdx"));
    let name = world.vms[vm].files.checkpoints[checkpoint].0.as_str();
    format!("{stem}_{}.a{ending}", named_guid(world.seed, GuidKind::VirtualDisk, vm.0, name))
}
