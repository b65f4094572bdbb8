//! The permissions of a scale-out share. They are stored and not enforced, because the lab has one administrator.

use lab_world::admin::{Admin, Key};

use super::share::{Keeper, NAMES, SCOPE, Share, selected};
use super::witness_access;
use crate::cmdlet::prelude::*;
use crate::cmdlet::windows::edit::invalid_argument;

/// A right is stored under this prefix and the name of the account.
pub(crate) const ACCESS: &str = "SmbAccess ";
/// The stored right of an account that has none.
pub(crate) const REVOKED: &str = "None";
/// May read a share, unless something else is stored.
const EVERYONE: &str = "Everyone";
const RIGHTS: &[&str] = &["Read", "Change", "Full"];

const ACCOUNTS: Param =
    Param::new("AccountName", Kind::List(&Kind::Text), "The accounts. The lab does not look them up.")
        .required();
const RIGHT: Param = Param::new("AccessRight", Kind::Choice(RIGHTS), "The access right.").required();
const SHARE_NAME: Param = Param::new("ShareName", Kind::Text, "The share.").at(0).required();

pub(super) const GET: Cmdlet = Cmdlet {
    name: "Get-SmbShareAccess",
    synopsis: "Lists the permissions of a scale-out share or a witness share.",
    signature: &[NAMES.required(), SCOPE.list_in_windows(), CIM],
    input: Input::Each,
    examples: &[Example {
        script: "Use-LabPreset s2d\nEnter-PSSession N1\nAdd-ClusterScaleOutFileServerRole SOFS | Out-Null\nNew-SmbShare Data C:\\ClusterStorage\\Volume1 | Out-Null\n(Get-SmbShareAccess Data).AccountName",
        output: "Everyone",
    }],
    run: Run::Now(|run| apply_everywhere(run, None)),
    ..WINDOWS_CMDLET
};

pub(super) const GRANT: Cmdlet = Cmdlet {
    name: "Grant-SmbShareAccess",
    synopsis: "Grants accounts access to a scale-out share or a witness share. Only the cluster's right on its witness has an effect.",
    signature: &[NAMES.required(), SCOPE.list_in_windows(), ACCOUNTS, RIGHT, FORCE, CIM],
    input: Input::Each,
    changes: true,
    confirms: Confirms::ByDefault,
    examples: &[Example {
        script: "Use-LabPreset s2d\nEnter-PSSession N1\nAdd-ClusterScaleOutFileServerRole SOFS | Out-Null\nNew-SmbShare Data C:\\ClusterStorage\\Volume1 | Out-Null\n(Grant-SmbShareAccess Data -AccountName Admins -AccessRight Full -Force).AccessRight",
        output: "Read\nFull",
    }],
    run: Run::Now(|run| apply_everywhere(run, Some(&run.word(RIGHT.name)))),
    ..WINDOWS_CMDLET
};

pub(super) const REVOKE: Cmdlet = Cmdlet {
    name: "Revoke-SmbShareAccess",
    synopsis: "Revokes accounts' access to a scale-out share or a witness share. Only the cluster's right on its witness has an effect.",
    signature: &[NAMES.required(), SCOPE.list_in_windows(), ACCOUNTS, FORCE, CIM],
    input: Input::Each,
    changes: true,
    confirms: Confirms::ByDefault,
    examples: &[Example {
        script: "Use-LabPreset s2d\nEnter-PSSession N1\nAdd-ClusterScaleOutFileServerRole SOFS | Out-Null\nNew-SmbShare Data C:\\ClusterStorage\\Volume1 | Out-Null\n@(Revoke-SmbShareAccess Data -AccountName Everyone -Force).Count",
        output: "0",
    }],
    run: Run::Now(|run| apply_everywhere(run, Some(REVOKED))),
    ..WINDOWS_CMDLET
};

pub(super) const SET_ACL: Cmdlet = Cmdlet {
    name: "Set-SmbPathAcl",
    synopsis: "On Windows, copies a share's permissions to its folder. Folders in the lab have no permissions, so this cmdlet only checks that the share exists.",
    signature: &[
        SHARE_NAME,
        SCOPE,
        CIM.lab_only(&["CimSession"], "Use Invoke-Command.").exact_alias(&["Session"]),
    ],
    input: Input::Each,
    examples: &[Example {
        script: "Use-LabPreset s2d\nEnter-PSSession N1\nAdd-ClusterScaleOutFileServerRole SOFS | Out-Null\nNew-SmbShare Data C:\\ClusterStorage\\Volume1 | Out-Null\nSet-SmbPathAcl -ShareName Data\n$?",
        output: "True",
    }],
    run: Run::Now(|run| on_each_host(run, "CimSession", check_share)),
    ..WINDOWS_CMDLET
};

fn key(share: &Share) -> Option<Key> {
    match share.keeper {
        Keeper::ScaleOut(role) => Some(Key::Resource(role, share.name.clone())),
        Keeper::Host(_) | Keeper::Role(_) => None,
    }
}

fn write(key: &Key, account: &str, right: &str) -> Result<Command, ErrorRecord> {
    if !Name::from(account.replace('\\', "-")).is_usable() {
        return Err(invalid_argument(
            "AccountUnusable",
            "An account cannot have this name.",
            r"Write it as DOMAIN\Name, in up to 64 characters.",
        ));
    }
    Ok(Command::Admin(Admin::Write(key.clone(), [ACCESS, account].concat().into(), right.into())))
}

/// The commands for the permissions that `New-SmbShare` was given. They replace the default.
pub(super) fn first_permissions(run: &Invocation<'_>, share: &Share) -> Result<Vec<Command>, ErrorRecord> {
    let Some(key) = key(share) else { return Ok(Vec::new()) };
    let mut commands = Vec::new();
    for right in RIGHTS {
        for account in run.texts(&format!("{right}Access")) {
            commands.push(write(&key, &account, right)?);
        }
    }
    if !commands.is_empty() {
        commands.insert(0, write(&key, EVERYONE, REVOKED)?);
    }
    Ok(commands)
}

fn check_share(run: &mut Invocation<'_>, host: HostId) -> Result<(), ErrorRecord> {
    selected(run, host, SHARE_NAME.name).map(drop)
}

fn apply_everywhere(run: &mut Invocation<'_>, right: Option<&str>) -> Result<(), ErrorRecord> {
    match witness_access::named_cluster(run) {
        Some(cluster) => witness_access::apply(run, cluster, right),
        None => on_each_host(run, "CimSession", |run, host| apply(run, host, right)),
    }
}

/// Gives the accounts a right, if there is one, and lists the permissions.
fn apply(run: &mut Invocation<'_>, host: HostId, right: Option<&str>) -> Result<(), ErrorRecord> {
    for share in selected(run, host, NAMES.name)? {
        let Some(key) = key(&share) else {
            run.gap(
                "The lab stores permissions only for scale-out shares.",
                "The lab's only administrator has full access.",
            );
            continue;
        };
        if let Some(right) = right {
            let commands: Vec<_> =
                run.texts(ACCOUNTS.name).iter().map(|it| write(&key, it, right)).collect::<Result<_, _>>()?;
            if !run.should_process(share.name.as_str()) {
                continue;
            }
            commands.into_iter().try_for_each(|command| submit_if_changed(run, command))?;
        }
        run.emit_all(permissions(run.world(), host, &share, key));
    }
    Ok(())
}

fn permissions(world: &World, host: HostId, share: &Share, key: Key) -> Vec<Object> {
    let default = world.written(&key, &[ACCESS, EVERYONE].concat()).is_none().then_some((EVERYONE, "Read"));
    let stored = world
        .all_written(key)
        .filter_map(|it| Some((it.key.as_str().strip_prefix(ACCESS)?, it.value.as_str())));
    let object = |(account, right)| permission(share.name.as_str(), share.scope(world, host), account, right);
    default.into_iter().chain(stored).filter(|it| it.1 != REVOKED).map(object).collect()
}

pub(super) fn permission(share: &str, scope: &str, account: &str, right: &str) -> Object {
    Object::new("SmbShareAccess")
        .with("Name", share)
        .with("ScopeName", scope)
        .with("AccountName", account)
        .with("AccessControlType", "Allow")
        .with("AccessRight", right)
}
