//! The files of Hyper-V for the file cmdlets: on shared volumes (S1-18, S1-51), on a host's own disks, through its
//! share `C$`, and through the shares of a clustered file server.

use lab_script::files::{admin_share, through_share};
use lab_script::{FileChange, HostFile};
use lab_world::service::{Service, ServiceKind};
use lab_world::state::VmHome;
use lab_world::upkeep::edit::{Edit, FileEdit};

use super::cluster::address::addresses_of;
use super::common::no_host_entered;
use super::reach::check_share;
use super::smb::share::folder_on;
use crate::calendar::date_time;
use crate::cmdlet::computer_names::computer;
use crate::cmdlet::prelude::*;
use crate::host::Lab;

const ROOT: &str = r"c:\clusterstorage\";

/// A path as one host spells it.
struct Local {
    host: HostId,
    path: String,
    /// The share that led here, and its folder.
    share: Option<(String, String)>,
}

fn is_shared(path: &str) -> bool {
    (path.to_lowercase() + "\\").starts_with(ROOT)
}

/// `None` for a path that leads to no host.
fn locate(lab: &Lab, path: &str) -> Option<Result<Local, ErrorRecord>> {
    let world = lab.session.world();
    if let Some((server, path)) = admin_share(path) {
        let host = computer(world, lab.entered_host(), server).ok()?;
        let share = Some((format!(r"\\{server}\C$"), "C:".to_owned()));
        return Some(check_server(lab, host).map(|()| Local { host, path, share }));
    }
    if let Some(server) = file_server(world, path) {
        return Some(locate_on_server(lab, server, path));
    }
    match lab.entered_host() {
        Some(host) if is_shared(path) => {
            Some(check_reachable(world, host).map(|()| Local { host, path: path.to_owned(), share: None }))
        }
        Some(host) => world
            .home_of(host, &path.into())
            .ok()
            .map(|_| Ok(Local { host, path: path.to_owned(), share: None }))
            .or_else(|| out_of_reach(lab, host, path).map(Err)),
        None => is_shared(path).then(|| {
            Err(no_host_entered(r"Enter a host with Enter-PSSession, or write \\HOST\C$\ClusterStorage."))
        }),
    }
}

/// Whether the path is on a drive or share that the lab lacks, so that one in memory stands in.
pub(super) fn is_stand_in(lab: &Lab, path: &str) -> bool {
    !path.starts_with("C:") && locate(lab, path).is_none()
}

fn check_server(lab: &Lab, host: HostId) -> Result<(), ErrorRecord> {
    check_reachable(lab.session.world(), host).and_then(|()| check_share(lab, host))
}

/// The clustered file server that a path names by its name or address, even if its role was removed.
fn file_server<'w>(world: &'w World, path: &str) -> Option<&'w Service> {
    let name = path.strip_prefix(r"\\")?.split('\\').next()?;
    let has_address = |role| {
        let world = world.about(world.cluster_of_group(role));
        name.parse().is_ok_and(|address| addresses_of(&world, role).contains(&address))
    };
    world.services.values().find(|it| {
        matches!(it.spec.kind, ServiceKind::FileServer | ServiceKind::ScaleOut)
            && it.group.is_some_and(|role| it.spec.name.is(world.short_name(name)) || has_address(role))
    })
}

/// The nodes on which the role, its name and its disks are online.
fn serving_nodes(world: &World, server: &Service) -> Vec<HostId> {
    match server.spec.kind {
        ServiceKind::ScaleOut => world.scale_out_nodes(server),
        _ => world.serving(server),
    }
}

/// The folder behind `\\server\share` of a clustered file server.
pub(crate) fn folder_of(world: &World, share: &str) -> Option<String> {
    let (server, name) = (file_server(world, share)?, share.split('\\').nth(3)?);
    match server.spec.kind {
        ServiceKind::ScaleOut => {
            world.shares_of(server.group?).find(|it| it.0.is(name)).map(|it| it.1.to_string())
        }
        _ => folder_on(world, *world.serving(server).first()?, server, name),
    }
}

/// Any node that reaches the volume serves the client.
fn locate_on_server(lab: &Lab, server: &Service, path: &str) -> Result<Local, ErrorRecord> {
    let world = lab.session.world();
    let (name, nodes) = (&server.spec.name, serving_nodes(world, server));
    let missing = |hint: String| not_found(path).hint(hint);
    if nodes.is_empty() {
        return Err(missing(format!("The role {name} is not online; Get-ClusterGroup shows its state.")));
    }
    let (share, below) = path.split_at(path.match_indices('\\').nth(3).map_or(path.len(), |it| it.0));
    let folder = folder_of(world, share)
        .ok_or_else(|| missing(format!("Get-SmbShare on a node lists the shares of {name}.")))?;
    let host = nodes
        .into_iter()
        .filter(|host| world.home_of(*host, &folder.as_str().into()).is_ok())
        .min_by_key(|host| check_share(lab, *host).is_err());
    let host = host.ok_or_else(|| {
        missing(format!("The volume of {folder} is not online; Get-ClusterSharedVolume shows its state."))
    })?;
    check_share(lab, host)?;
    Ok(Local { host, path: [&folder, below].concat(), share: Some((share.to_owned(), folder)) })
}

/// The error for a drive or share of the lab that a host does not reach now. No stand-in may take its place.
fn out_of_reach(lab: &Lab, host: HostId, path: &str) -> Option<ErrorRecord> {
    let world = lab.session.world();
    if let Some(rest) = path.strip_prefix(r"\\") {
        let server = rest.split('\\').next()?;
        return match computer(world, Some(host), server) {
            Ok(server) => check_server(lab, server).err(),
            Err(_) => find::array(world, server).ok().map(|_| not_found(path)),
        };
    }
    let letter =
        path.split_once(':')?.0.parse().ok().filter(|letter| world.letters(host).contains(letter))?;
    let is_disk = world.hosts[host].disks.values().any(|disk| world.luns[disk.lun].letter() == Some(letter));
    Some(if is_disk {
        not_found(path).hint(format!("The volume {letter}: is not online on {}.", world.host_name(host)))
    } else {
        not_found(path)
            .hint(format!("{letter}: is the DVD drive of {}.", world.host_name(host)))
            .lacking(format!("The lab does not model the contents of the DVD drive {letter}:."))
    })
}

fn not_found(path: &str) -> ErrorRecord {
    let message = format!("Cannot find path '{path}' because it does not exist.");
    ErrorRecord::refusal(Category::ObjectNotFound, "PathNotFound", message)
        .exception("System.Management.Automation.ItemNotFoundException")
}

pub(crate) fn files_within(lab: &Lab, path: &str, most: usize) -> Option<Result<Vec<HostFile>, ErrorRecord>> {
    Some(locate(lab, path)?.and_then(|Local { host, path, share }| {
        let (world, files) = (lab.session.world(), lab.files());
        check_volume(world, host, &path, most)?;
        let listed = files.within(world, host, &path).take(most).map(|file| {
            let is_written = file.writer.is_some_and(|vm| world.vm_instance(vm).is_some());
            let written = date_time(if is_written { lab.session.now() } else { file.written });
            let path = file.path.as_str();
            HostFile::new(
                share
                    .as_ref()
                    .map_or_else(|| path.to_owned(), |(share, folder)| through_share(share, folder, path)),
                file.length,
                written,
            )
        });
        Ok(listed.collect())
    }))
}

/// Refuses a path on a shared volume that the host does not reach, or may not list. `most` is 0 for a new item.
fn check_volume(world: &World, host: HostId, path: &str, most: usize) -> Result<(), ErrorRecord> {
    if !is_shared(path) || path.len() <= ROOT.len() {
        return Ok(());
    }
    let Ok(VmHome::Csv(csv)) = world.home_of(host, &path.into()) else {
        let error = not_found(path).hint("Shared volumes are below C:\\ClusterStorage on running nodes.");
        return Err(if most == 0 && world.cluster_of(host).is_none() {
            error.lacking(
                "The lab cannot create an ordinary folder under C:\\ClusterStorage, even outside a cluster.",
            )
        } else {
            error
        });
    };
    let owner = world.csvs[csv].coordinator;
    if most > 1 && !lab_cluster::tool_rules(world.hosts[host].version).csvfs && owner != Some(host) {
        let message = format!("Access to the path '{path}' is denied.");
        let owner = owner.map_or_else(|| "its owner".to_string(), |owner| world.host_name(owner).to_string());
        return Err(ErrorRecord::refusal(Category::PermissionDenied, "UnauthorizedAccess", message)
            .hint(format!(
                "Access the volume from its owner, {owner}. In 2008 R2, a shared volume is for Hyper-V only."
            ))
            .rule("S1-18, S1-51"));
    }
    Ok(())
}

pub(crate) fn is_mount_point(lab: &Lab, path: &str) -> bool {
    let local = locate(lab, path).and_then(Result::ok);
    local.is_some_and(|it| lab.session.world().mounted_at(it.host, &it.path.into()).is_some())
}

pub(crate) fn change_file(lab: &mut Lab, path: &str, change: FileChange<'_>) -> Result<(), ErrorRecord> {
    let elsewhere = || {
        ErrorRecord::gap(
            "FileChangeNotModelled",
            "The lab copies a virtual disk only where one host reaches both paths.",
        )
        .hint("Connect to a host with Enter-PSSession, or copy through a shared volume.")
    };
    let from = locate(lab, path).ok_or_else(elsewhere)??;
    let disk = if is_mount_point(lab, path) {
        from.path.as_str().into()
    } else {
        movable_disk(lab, &from, matches!(change, FileChange::CopyTo(_)))?
    };
    let (host, edit) = match change {
        FileChange::Delete => (from.host, FileEdit::Delete(disk)),
        FileChange::CopyTo(to) | FileChange::MoveTo(to) => {
            let to = locate(lab, to).ok_or_else(elsewhere)??;
            if to.host != from.host && !is_shared(&from.path) && !is_shared(&to.path) {
                return Err(elsewhere());
            }
            let edit = if matches!(change, FileChange::CopyTo(_)) { FileEdit::Copy } else { FileEdit::Move };
            (if is_shared(&to.path) { from.host } else { to.host }, edit(disk, to.path.into()))
        }
    };
    lab.session
        .submit(Command::Upkeep(Upkeep::Edit(Edit::File(host, edit))))
        .map_err(|refusal| error_of(&refusal))
}

/// The path by which the World knows a file. Of a VM that is off, Windows would let a script do more.
fn movable_disk(lab: &Lab, file: &Local, is_copied: bool) -> Result<Name, ErrorRecord> {
    let (world, files) = (lab.session.world(), lab.files());
    let found =
        files.at(world, file.host, &file.path).and_then(|it| Some((&it.disk.as_ref()?.0, it.path.as_str())));
    match found {
        Some((disk, _)) if disk.vm.is_none_or(|vm| world.vm_instance(vm).is_some()) => {
            Ok(disk.vhd.path.clone())
        }
        Some((disk, path)) if is_copied && disk.vhd.path.is(path) => Ok(disk.vhd.path.clone()),
        Some(_) | None => {
            let message = format!("The lab cannot separate '{}' from its VM.", file.path);
            Err(ErrorRecord::gap("FileChangeNotModelled", message)
                .hint("Remove the VM or detach its disk first; Move-VMStorage moves its files."))
        }
    }
}
