//! Storage inside a Windows server: its own drives, and the iSCSI Target Server (facts: storage §1).
//!
//! Both are arrays, so every rule for LUNs holds for them. A target server has the name of its host and a portal on each
//! of the host's networks, and answers while the host does.

use lab_units::{ArrayId, Bytes, HostId, LunId, Name, NetworkId};

use crate::command::{ArrayKind, ArraySpec, LunSpec};
use crate::limits::{Limit, admit_count, admit_lun_size, admit_name};
use crate::refusal::Refusal;
use crate::upkeep::edit::{Owner, Stored};
use crate::upkeep::store::Place;
use crate::world::{Cx, World};

/// The role service that makes a host an iSCSI target server.
pub const TARGET_FEATURE: &str = "FS-iSCSITarget-Server";
/// The stored setting of a host that has a DVD drive.
pub const HOST_DVD_DRIVE: &str = "DvdDrive";
const LOCAL_DRIVES: &str = "Local drives";
/// Large enough for the most LUNs of the greatest size.
const POOL: Bytes = Bytes::gib(16_384 * 1_024);

impl World {
    /// The Windows server whose iSCSI Target Server this array is.
    pub fn server_of(&self, array: ArrayId) -> Option<HostId> {
        self.target_servers.iter().find(|(it, _)| *it == array).map(|(_, host)| *host)
    }

    /// The array that is the iSCSI Target Server of a host.
    pub fn target_server_on(&self, host: HostId) -> Option<ArrayId> {
        self.target_servers.iter().find(|(_, it)| *it == host).map(|(array, _)| *array)
    }

    /// True for a drive inside a host.
    pub fn is_local_drive(&self, lun: LunId) -> bool {
        self.local_drives == Some(self.luns[lun].array)
    }

    /// False if the array is a Windows server that is off, or that `host` does not reach on this network.
    pub(super) fn server_answers(&self, host: HostId, array: ArrayId, network: NetworkId) -> bool {
        self.server_of(array).is_none_or(|server| {
            self.runs_windows(server) && self.path(host, server, network) && self.path(server, host, network)
        })
    }

    /// An iSCSI array that already has the name of a host becomes its target server.
    fn array_named_after(&self, host: HostId) -> Option<ArrayId> {
        let name = self.host_name(host);
        self.arrays
            .ids()
            .find(|id| self.arrays[*id].kind == ArrayKind::Iscsi && self.arrays[*id].name.is(name.as_str()))
    }

    pub(crate) fn admit_target_server(&self, host: HostId) -> Result<(), Refusal> {
        if self.target_server_on(host).is_some() {
            return Err(Refusal::AlreadySo);
        }
        let others = self.arrays.values().filter(|array| array.kind != ArrayKind::Iscsi);
        admit_name(&self.host_name(host), others.map(|array| &array.name))
    }

    pub(crate) fn install_target_server(&mut self, host: HostId, cx: &mut Cx<'_>) {
        let array = self
            .array_named_after(host)
            .unwrap_or_else(|| self.add_own_array(self.host_name(host), ArrayKind::Iscsi, cx));
        self.storage_part().target_servers.retain(|(it, _)| *it != array);
        self.storage_part().target_servers.push((array, host));
        let feature = Stored::feature(TARGET_FEATURE);
        self.store(Place::Machine(Owner::Host(host)), feature);
        self.open_portals(host);
        self.on_storage_changed(cx);
    }

    fn add_own_array(&mut self, name: Name, kind: ArrayKind, cx: &mut Cx<'_>) -> ArrayId {
        let id = self.arrays.next_id();
        self.add_array(ArraySpec { name, kind, pool: POOL, network: None }, cx);
        id
    }

    /// A target server listens on every network on which its host has an address.
    pub(crate) fn open_portals(&mut self, host: HostId) {
        let Some(id) = self.target_server_on(host) else { return };
        for network in self.networks_of(&[host]).into_iter().flat_map(|network| network.switches) {
            let array = &mut self.storage_part().arrays[id];
            if array.network.is_none() {
                array.network = Some(network);
            } else if !array.portals().any(|portal| portal == network) {
                array.more_portals.push(network);
            }
        }
    }

    /// The virtual disk of a target server is a file, so its name is a path on one of the server's volumes.
    pub(super) fn admit_file_on_server(&self, spec: &LunSpec) -> Result<(), Refusal> {
        let Some(server) = self.server_of(spec.array) else { return Ok(()) };
        self.admit_running(server)?;
        self.home_of(server, &spec.name).map(drop)
    }

    pub(crate) fn admit_drive(&self, host: HostId, size: Bytes) -> Result<(), Refusal> {
        self.admit_physical(host)?;
        if self.local_drives.is_none() {
            admit_name(&LOCAL_DRIVES.into(), self.arrays.values().map(|array| &array.name))?;
        }
        admit_count(self.luns.len(), Limit::LUNS)?;
        admit_lun_size(size)?;
        self.local_drives.map_or(Ok(()), |array| self.admit_pool_room(array, size))
    }

    /// No cluster takes the drive, because it cannot be reserved.
    pub(crate) fn add_drive(&mut self, host: HostId, size: Bytes, cx: &mut Cx<'_>) {
        let array = self
            .local_drives
            .unwrap_or_else(|| self.add_own_array(LOCAL_DRIVES.into(), ArrayKind::FibreChannel, cx));
        *self.storage_part().local_drives = Some(array);
        let mut names = (1..).map(|number| format!("{} drive {number}", self.host_name(host)));
        let name = names
            .find(|name| !self.luns.values().any(|lun| lun.name.is(name)))
            .expect("numbers do not run out");
        let lun = self.luns.next_id();
        self.add_lun(
            LunSpec {
                array,
                name: name.into(),
                size,
                thin: false,
                persistent_reservation: false,
                alua: false,
            },
            cx,
        );
        self.grant_lun(lun, &[host], cx);
        self.rescan(host, cx);
    }

    pub(crate) fn skip_target_server(&mut self, host: HostId) {
        if self.array_named_after(host).is_none() {
            self.skip_array_id();
        }
    }
}
