//! The shares of a host. Files are read only through those of a clustered file server; of the others the lab keeps name
//! and path.

use lab_world::admin::{Admin, Key};
use lab_world::service::{SHARE_PATH, Service};
use lab_world::state::VmHome;
use lab_world::upkeep::edit::Owner;

use super::share_access::first_permissions;
use crate::cmdlet::prelude::*;
use crate::cmdlet::windows::cluster::roles::scale_out_server::servers;
use crate::cmdlet::windows::edit::{edit_host, invalid_argument, not_found, setting};

/// Under its name, a share is stored as its path.
pub(crate) const SHARE: &str = "SmbShare";
/// The shares of every Windows server.
const ADMINISTRATIVE: [(&str, &str); 3] = [("ADMIN$", r"C:\Windows"), ("C$", r"C:\"), ("IPC$", "")];

pub(super) const NAMES: Param =
    Param::new("Name", Kind::List(&Kind::Text), "The shares. Wildcards are allowed.")
        .at(0)
        .from_pipe(Pipe::Property);

pub(super) const SCOPE: Param = Param::new("ScopeName", Kind::Text, "Only the shares of this file server.")
    .at(1)
    .from_pipe(Pipe::Property);

const fn access_param(name: &'static str) -> Param {
    Param::new(
        name,
        Kind::List(&Kind::Text),
        "Stored for a scale-out share, but not enforced, because the lab has one administrator.",
    )
}

pub(super) const NEW: Cmdlet = Cmdlet {
    name: "New-SmbShare",
    synopsis: "Shares a folder. A share on a cluster disk moves with that disk. A share on a Cluster Shared Volume belongs to the Scale-Out File Server.",
    notes: &[
        "A share shows its folder's files only on a clustered file server, and only while that role is online. Any other share stores its files separately from its folder.",
    ],
    signature: &[
        Param::new("Name", Kind::Text, "The name.").at(0).required(),
        Param::new("Path", Kind::Text, "The folder.").at(1).required(),
        Param::new(
            "ScopeName",
            Kind::Text,
            "The Scale-Out File Server, if there are several. Otherwise the disk determines the scope.",
        )
        .at(2)
        .list_in_windows(),
        access_param("FullAccess"),
        access_param("ChangeAccess"),
        access_param("ReadAccess"),
        Param::new(
            "ContinuouslyAvailable",
            Kind::Bool,
            "In the lab, clustered shares are always continuously available, and other shares never are.",
        ),
        Param::new("FolderEnumerationMode", Kind::Choice(&["AccessBased", "Unrestricted"]), "Accepted."),
        Param::new(
            "Description",
            Kind::Text,
            "Accepted, but not stored. Reading the description is reported as a gap.",
        ),
        CIM,
    ],
    changes: true,
    examples: &[Example {
        script: "Use-LabPreset classroom\nEnter-PSSession SEA-SVR1\nmkdir C:\\FSW | Out-Null\n(New-SmbShare FSW C:\\FSW -FullAccess Everyone).Path",
        output: "C:\\FSW",
    }],
    run: Run::Now(|run| on_each_host(run, "CimSession", create_share)),
    ..WINDOWS_CMDLET
};

pub(super) const GET: Cmdlet = Cmdlet {
    name: "Get-SmbShare",
    synopsis: "Lists the shares of a host.",
    signature: &[NAMES, SCOPE.list_in_windows(), CIM],
    input: Input::Each,
    examples: &[Example {
        script: "Use-LabPreset classroom\nEnter-PSSession SEA-SVR1\n(Get-SmbShare).Name",
        output: "ADMIN$\nC$\nIPC$",
    }],
    run: Run::Now(|run| on_each_host(run, "CimSession", list_shares)),
    ..WINDOWS_CMDLET
};

pub(super) const REMOVE: Cmdlet = Cmdlet {
    name: "Remove-SmbShare",
    synopsis: "Stops sharing folders.",
    signature: &[NAMES.required(), SCOPE.list_in_windows(), FORCE, CIM],
    input: Input::Each,
    changes: true,
    confirms: Confirms::ByDefault,
    examples: &[Example {
        script: "Use-LabPreset classroom\nEnter-PSSession SEA-SVR1\nmkdir C:\\FSW | Out-Null\nNew-SmbShare FSW C:\\FSW | Out-Null\nRemove-SmbShare FSW -Force\n(Get-SmbShare).Count",
        output: "3",
    }],
    run: Run::Now(|run| on_each_host(run, "CimSession", remove_shares)),
    ..WINDOWS_CMDLET
};

#[derive(Clone)]
pub(crate) struct Share {
    pub(crate) name: Name,
    path: Name,
    pub(super) keeper: Keeper,
}

/// Who stores a share.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(crate) enum Keeper {
    Host(HostId),
    /// The role that has the share's disk.
    Role(GroupId),
    ScaleOut(GroupId),
}

impl Share {
    /// The name of its clustered file server, or `*`.
    pub(super) fn scope<'w>(&self, world: &'w World, host: HostId) -> &'w str {
        let lun = lun_under(world, host, self.path.as_str());
        let server = world.services.values().find(|it| match self.keeper {
            Keeper::Host(_) => lun.is_some_and(|lun| it.spec.storage.contains(&lun)),
            Keeper::Role(role) | Keeper::ScaleOut(role) => it.group == Some(role),
        });
        server.map_or("*", |it| it.spec.name.as_str())
    }

    fn is_administrative(&self) -> bool {
        matches!(self.keeper, Keeper::Host(_)) && ADMINISTRATIVE.iter().any(|(name, _)| self.name.is(name))
    }

    /// An empty path ends the share.
    fn store(&self, run: &mut Invocation<'_>, path: &str) -> Result<(), ErrorRecord> {
        match self.keeper {
            Keeper::Host(host) => {
                edit_host(run, host, HostEdit::Store(setting(self.name.as_str(), SHARE, path)))
            }
            Keeper::Role(role) | Keeper::ScaleOut(role) => {
                let write =
                    Admin::Write(Key::Resource(role, self.name.clone()), SHARE_PATH.into(), path.into());
                run.carry_out(self.name.as_str(), Command::Admin(write)).map(drop)
            }
        }
    }
}

/// The LUN whose drive letter a path begins with.
fn lun_under(world: &World, host: HostId, path: &str) -> Option<LunId> {
    let letter = path.chars().next()?.to_ascii_uppercase();
    world.hosts[host]
        .disks
        .values()
        .map(|disk| disk.lun)
        .find(|lun| world.luns[*lun].letter() == Some(letter))
}

/// The roles whose disks are online on a host.
fn roles_with_disk(world: &World, host: HostId) -> impl Iterator<Item = (GroupId, LunId)> {
    let roles = world.services.values().filter_map(|it| Some((it.group?, &it.spec.storage)));
    let all = roles.flat_map(|(role, disks)| disks.iter().map(move |lun| (role, *lun)));
    all.filter(move |(_, lun)| world.luns.get(*lun).is_some_and(|it| it.mounted.contains(&host)))
}

/// An exported script names the scope of every share that no host keeps.
fn is_exported_for_host(run: &Invocation<'_>) -> bool {
    run.preferences().is_replay() && run.value("ScopeName").is_none()
}

fn shares(world: &World, host: HostId) -> Vec<(Name, Share)> {
    let mut all = ADMINISTRATIVE
        .map(|(name, path)| Share { name: name.into(), path: path.into(), keeper: Keeper::Host(host) })
        .to_vec();
    for keeper in world.hosts.with_guests().ids() {
        for stored in world.all_stored(Owner::Host(keeper)).filter(|it| it.key.is(SHARE)) {
            let disk = lun_under(world, keeper, stored.value.as_str()).filter(|lun| world.clustered(*lun));
            if disk.map_or(keeper == host, |lun| world.luns[lun].mounted.contains(&host)) {
                all.push(Share {
                    name: stored.part.clone(),
                    path: stored.value.clone(),
                    keeper: Keeper::Host(keeper),
                });
            }
        }
    }
    let scale_out = servers(world).filter(|(_, it)| world.scale_out_nodes(it).contains(&host));
    let mut roles: Vec<_> =
        roles_with_disk(world, host).map(|(role, _)| (role, Keeper::Role(role))).collect();
    roles.dedup();
    for (role, keeper) in roles.into_iter().chain(scale_out.map(|(role, _)| (role, Keeper::ScaleOut(role)))) {
        all.extend(world.shares_of(role).map(|(name, path)| Share {
            name: name.clone(),
            path: path.clone(),
            keeper,
        }));
    }
    all.into_iter().map(|share| (share.name.clone(), share)).collect()
}

pub(crate) fn has_share(world: &World, host: HostId, name: &str) -> bool {
    shares(world, host).iter().any(|it| it.0.is(name))
}

/// The folder that a file server with disks shares under this name, on the node that has them. Each of its drives has
/// an administrative share, such as `S$`.
pub(crate) fn folder_on(world: &World, host: HostId, server: &Service, name: &str) -> Option<String> {
    let mut letters = server.spec.storage.iter().filter_map(|lun| world.luns[*lun].letter());
    let drive = letters.find(|letter| name.eq_ignore_ascii_case(&format!("{letter}$")));
    let is_it = |share: &Share| share.name.is(name) && server.spec.name.is(share.scope(world, host));
    let share = shares(world, host).into_iter().map(|it| it.1).find(is_it);
    share
        .map(|it| it.path.as_str().trim_end_matches('\\').to_owned())
        .or(drive.map(|letter| format!("{letter}:")))
}

fn create_share(run: &mut Invocation<'_>, host: HostId) -> Result<(), ErrorRecord> {
    let share = new_share(run, host)?;
    let permissions = first_permissions(run, &share)?;
    let lacks_folder = !has_folder(run, host, share.path.as_str());
    share.store(run, share.path.as_str())?;
    if !is_taken(run.world(), host, &share) {
        return Ok(());
    }
    permissions.into_iter().try_for_each(|command| submit_if_changed(run, command))?;
    if lacks_folder {
        let what = format!("The lab has no folder '{}', but shares it.", share.path);
        run.differs(&what, "On Windows, the folder must exist. Create it with New-Item.");
    }
    let is_clustered = share.scope(run.world(), host) != "*";
    if run.value("ContinuouslyAvailable").is_some_and(|it| it.is_true() != is_clustered) {
        run.gap(
            "In the lab, all clustered shares are continuously available, and no other shares are.",
            "Omit -ContinuouslyAvailable.",
        );
    }
    run.emit(share_object(run.world(), host, &share));
    Ok(())
}

/// Looks from the host, which with `-CimSession` is not where the script runs.
fn has_folder(run: &mut Invocation<'_>, host: HostId, path: &str) -> bool {
    run.as_if_on(Some(host), |run| run.has_folder(path))
}

/// Each file server has names of its own.
fn is_taken(world: &World, host: HostId, new: &Share) -> bool {
    let is_beside = |old: &Share| {
        old.scope(world, host) == new.scope(world, host)
            || matches!((old.keeper, new.keeper), (Keeper::Host(_), Keeper::Host(_)))
    };
    shares(world, host).iter().any(|(name, old)| name.is(new.name.as_str()) && is_beside(old))
}

fn new_share(run: &Invocation<'_>, host: HostId) -> Result<Share, ErrorRecord> {
    let (world, name, path) = (run.world(), run.word("Name"), run.word("Path"));
    let is_online = |lun: LunId| {
        world.luns[lun].mounted.contains(&host)
            || world.hosts[host].disks.values().any(|it| it.lun == lun && it.online)
    };
    // Exports of earlier releases may share a partition without a file system.
    let is_formatted = |lun: &LunId| world.luns[*lun].volume().is_some() || run.preferences().is_direct;
    let lun = lun_under(world, host, &path).filter(is_formatted);
    if path.get(1..3) != Some(r":\") || !(path.starts_with(['C', 'c']) || lun.is_some_and(is_online)) {
        return Err(not_found(
            format!("'{path}' is not on any volume of {}.", world.host_name(host)),
            "Get-Volume lists them.",
        ));
    }
    let mut share = Share { name: name.into(), path: path.as_str().into(), keeper: Keeper::Host(host) };
    let full = run.full_path(&path);
    if let Some(role) = scale_out_role(run, host, &full)? {
        (share.path, share.keeper) = (full.into(), Keeper::ScaleOut(role));
        check_shared_volume(world, host, &share.path)?;
    } else if let Some((role, _)) = roles_with_disk(world, host).find(|it| Some(it.1) == lun)
        && !is_exported_for_host(run)
    {
        share.keeper = Keeper::Role(role);
    }
    if let Some(scope) = run.text("ScopeName").filter(|it| *it != "*" && !world.host_name(host).is(it))
        && !world.short_name(scope).eq_ignore_ascii_case(share.scope(world, host))
    {
        let fact = format!("'{path}' is not on any disk of a file server named '{scope}'.");
        return Err(not_found(fact, "Share a folder on that server's disk, or omit -ScopeName."));
    }
    check_name(run, host, &share).map(|()| share)
}

fn check_name(run: &Invocation<'_>, host: HostId, share: &Share) -> Result<(), ErrorRecord> {
    let (world, name) = (run.world(), &share.name);
    let is_odd = name.as_str().contains(|it| r#"\/[]:|<>+=;,?*""#.contains(it));
    let (is_unusable, is_stored) = match share.keeper {
        Keeper::Host(_) if is_exported_for_host(run) => (false, false),
        // A host also keeps the shares whose disks have moved away.
        Keeper::Host(_) => (is_odd, world.stored(Owner::Host(host), name.as_str(), SHARE).is_some()),
        Keeper::Role(_) | Keeper::ScaleOut(_) => (is_odd || !name.is_usable() || name.is("C$"), false),
    };
    if is_unusable {
        return Err(invalid_argument(
            "NameUnusable",
            "A share cannot have this name.",
            "Use up to 64 letters, digits, spaces and hyphens.",
        ));
    }
    if name.is("") || is_stored || is_taken(world, host, share) {
        return Err(invalid_argument(
            "NameTaken",
            "A share needs a unique name.",
            "Get-SmbShare lists them.",
        ));
    }
    Ok(())
}

/// The Scale-Out File Server that `-ScopeName` names, or else the one that a folder on a shared volume falls to.
fn scale_out_role(run: &Invocation<'_>, host: HostId, path: &str) -> Result<Option<GroupId>, ErrorRecord> {
    let (world, scope) = (run.world(), run.text("ScopeName"));
    let all: Vec<_> = servers(world).filter(|_| world.cluster_of(host).is_some()).collect();
    let named = all.iter().find(|(_, it)| scope.is_some_and(|scope| it.spec.name.is(scope)));
    let (role, server) = match (named, scope, &all[..]) {
        (Some(named), ..) => named,
        _ if all.is_empty() || !path.to_lowercase().starts_with(r"c:\clusterstorage\") => return Ok(None),
        (None, None, [only]) => only,
        (None, None, _) => {
            return Err(invalid_argument(
                "ScopeNeeded",
                "The cluster has several Scale-Out File Servers.",
                "Choose one with -ScopeName.",
            ));
        }
        (None, Some(scope), _) => {
            let names: Vec<_> = all.iter().map(|(_, it)| &it.spec.name).collect();
            return Err(find::unknown("Scale-Out File Server", scope, &names, ""));
        }
    };
    check_reachable(world, host)?;
    if !world.scale_out_nodes(server).contains(&host) {
        let fact = format!("{} is not online on {}.", server.spec.name, world.host_name(host));
        return Err(invalid_argument("ServerOffline", &fact, "Start it with Start-ClusterGroup."));
    }
    Ok(Some(*role))
}

fn check_shared_volume(world: &World, host: HostId, path: &Name) -> Result<(), ErrorRecord> {
    if !matches!(world.home_of(host, path), Ok(VmHome::Csv(_))) {
        let fact = format!("'{path}' is not on an online Cluster Shared Volume.");
        return Err(not_found(
            fact,
            "A Scale-Out File Server needs one; Get-ClusterSharedVolume lists them.",
        ));
    }
    Ok(())
}

pub(super) fn selected(
    run: &mut Invocation<'_>,
    host: HostId,
    param: &str,
) -> Result<Vec<Share>, ErrorRecord> {
    check_reachable(run.world(), host)?;
    let (pattern, mut in_scope) = (run.text("ScopeName").unwrap_or("*").to_owned(), Vec::new());
    // The `*` of a piped share is its scope, not a pattern.
    let is_exact = run.value("ScopeName").is_some() && !run.input().is_empty();
    for (name, share) in shares(run.world(), host) {
        let scope = share.scope(run.world(), host).to_owned();
        if scope.eq_ignore_ascii_case(&pattern) || !is_exact && is_like(run, &scope, &pattern)? {
            in_scope.push((name, share));
        }
    }
    select_by_name(run, param, "share", &in_scope)
}

fn list_shares(run: &mut Invocation<'_>, host: HostId) -> Result<(), ErrorRecord> {
    selected(run, host, "Name")?.iter().for_each(|share| run.emit(share_object(run.world(), host, share)));
    // A script's report of all shares is short (facts: powershell §4).
    if run.value("Name").is_none() && run.world().cluster_of(host).is_some() {
        run.differs(
            "The lab omits the default shares of a cluster, such as ClusterStorage$.",
            "Ask for other shares by their names.",
        );
    }
    Ok(())
}

fn remove_shares(run: &mut Invocation<'_>, host: HostId) -> Result<(), ErrorRecord> {
    let mut all = selected(run, host, "Name")?;
    let is_own = |share: &Share| share.keeper == Keeper::Host(host);
    if is_exported_for_host(run)
        && all.iter().any(is_own)
        && all.iter().all(|it| it.name.is(all[0].name.as_str()))
    {
        all.retain(is_own);
    }
    for share in all {
        if share.is_administrative() {
            run.gap("The lab cannot remove ADMIN$, C$ or IPC$.", "The share stays.");
        } else {
            share.store(run, "")?;
        }
    }
    Ok(())
}

fn share_object(world: &World, host: HostId, share: &Share) -> Object {
    let scope = share.scope(world, host);
    let availability = match share.keeper {
        Keeper::ScaleOut(_) => "ScaleOut",
        Keeper::Host(_) if scope == "*" => "NonClustered",
        Keeper::Host(_) | Keeper::Role(_) => "Clustered",
    };
    Object::new("SmbShare")
        .with("Name", share.name.as_str())
        .with("ScopeName", scope)
        .with("Path", share.path.as_str())
        .with("Special", share.is_administrative())
        .with("AvailabilityType", availability)
        .with("ContinuouslyAvailable", scope != "*")
        .with("PSComputerName", world.host_name(host).as_str())
}
