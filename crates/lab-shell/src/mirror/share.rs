//! The lines for the shares of a clustered file server.

use lab_world::admin::{Admin, Key};
use lab_world::service::SHARE_PATH;
use lab_world::{Command, World};

use super::words::Line;
use crate::cmdlet::windows::smb::share_access::{ACCESS, REVOKED};

/// These cmdlets find their cluster by a node. `None` for any other command.
pub(super) fn line(world: &World, command: &Command) -> Option<Line> {
    let Command::Admin(Admin::Write(Key::Resource(role, share), name, value)) = command else { return None };
    let (_, server) = world.service_of(*role)?;
    let of_share = |cmdlet| Line::new(cmdlet).arg(share);
    let forced = |cmdlet| of_share(cmdlet).switch("Force", true);
    let line = match (name.as_str().strip_prefix(ACCESS), value.as_str()) {
        (Some(account), REVOKED) => forced("Revoke-SmbShareAccess").name("AccountName", account),
        (Some(account), right) => {
            forced("Grant-SmbShareAccess").name("AccountName", account).name("AccessRight", right)
        }
        (None, _) if !name.is(SHARE_PATH) => return None,
        (None, "") => forced("Remove-SmbShare"),
        (None, path) => of_share("New-SmbShare").arg(path),
    };
    let is_ready = |host: &_| world.admit_running(*host).and_then(|_| world.admit_remote(*host)).is_ok();
    let disk = server.spec.storage.first().and_then(|lun| world.luns.get(*lun));
    let owners = disk.into_iter().flat_map(|it| it.mounted.iter().copied());
    let node = owners.chain(world.scale_out_nodes(server)).find(is_ready)?;
    Some(line.name("ScopeName", &server.spec.name).name("CimSession", world.host_name(node)))
}
