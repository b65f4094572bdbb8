//! The kinds of shared storage, and the commands that build an array or a file server.

use lab_units::{ArrayId, Bytes, CsvId, HostId, LunId, NetworkId, TargetId};
use lab_world::command::{ArrayChange, ArrayKind, ArraySpec, LunSpec, TargetSpec};
use lab_world::multipath::Bus;
use lab_world::preset::{WitnessKind, format_commands};
use lab_world::state::NetworkRole;
use lab_world::upkeep::edit::HostEdit;
use lab_world::{Command, World, is_named_for_storage};

use crate::SPACES_STAND_IN;
use crate::Step::{self, Must};
use crate::design::{Design, Network};
use crate::teams::edit_host;

const ARRAY: &str = "ARRAY1";
const FILE_SERVER: &str = "FS1";

/// Where the files of a cluster's VMs are.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub enum Storage {
    #[default]
    FibreChannel,
    Iscsi,
    /// Each volume is a share of a file server, so the cluster has no Cluster Shared Volumes.
    SmbShare,
    SpacesDirect,
}

impl Storage {
    pub const ALL: [Self; 4] = [Self::FibreChannel, Self::Iscsi, Self::SmbShare, Self::SpacesDirect];

    pub const fn title(self) -> &'static str {
        match self {
            Self::FibreChannel => "Fibre Channel",
            Self::Iscsi => "iSCSI",
            Self::SmbShare => "SMB share",
            Self::SpacesDirect => "Storage Spaces Direct",
        }
    }

    /// The networks that are added to a design which has none for its storage.
    const fn default_networks(self) -> &'static [&'static str] {
        match self {
            Self::Iscsi => &["iSCSI A", "iSCSI B"],
            Self::SmbShare => &["Storage"],
            Self::FibreChannel | Self::SpacesDirect => &[],
        }
    }
}

impl Design {
    /// The indexes of the networks that carry iSCSI or SMB storage: those that are named for storage, or else those that
    /// the cluster does not use.
    fn storage_networks(&self) -> Vec<u32> {
        let matching = |fits: fn(&Network) -> bool| -> Vec<u32> {
            (0..).zip(&self.networks).filter(|(_, it)| fits(it)).map(|(index, _)| index).collect()
        };
        let named = matching(|it| is_named_for_storage(&it.name.as_str().into()));
        if named.is_empty() { matching(|it| it.role == NetworkRole::None) } else { named }
    }

    /// The added networks are as fast as the fastest of the others.
    pub(crate) fn add_storage_networks(&mut self) {
        if !self.storage_networks().is_empty() {
            return;
        }
        let bandwidth = self.fastest_link();
        for (number, name) in (101..).zip(self.settings.storage.default_networks()) {
            // The range is reserved for benchmarks (RFC 2544), so no real network uses it.
            let subnet = format!("198.19.{number}.0/24");
            self.networks.push(Network { name: (*name).into(), subnet, role: NetworkRole::None, bandwidth });
        }
    }

    pub(crate) fn has_csvs(&self) -> bool {
        self.settings.storage != Storage::SmbShare
    }

    pub(crate) fn has_disk_witness(&self) -> bool {
        matches!(self.witness, WitnessKind::Disk | WitnessKind::DiskOnly)
    }

    pub(crate) fn needs_mpio(&self) -> bool {
        self.settings.storage == Storage::Iscsi && self.storage_networks().len() > 1
    }

    /// The path of the volume with this index.
    pub(crate) fn volume_path(&self, world: &World, index: u32) -> String {
        if self.has_csvs() {
            format!(r"C:\ClusterStorage\{}", world.csvs[CsvId(index)].folder)
        } else {
            format!(r"\\{FILE_SERVER}\{}", world.luns[LunId(index)].name)
        }
    }

    /// Volumes become LUNs in their order, and a witness disk follows them.
    pub(crate) fn add_storage(&self, world: &World) -> Vec<Step> {
        if self.builds_pool() {
            return self.add_drives();
        }
        let volumes = (1..).zip(&self.volumes).map(|(number, it)| (format!("Volume{number}"), it.size));
        let witness = self.has_disk_witness().then(|| ("Witness".to_owned(), Bytes::gib(1)));
        let networks: Vec<NetworkId> =
            self.storage_networks().into_iter().map(|index| self.network_id(world, index)).collect();
        let mut arrays = Arrays { hosts: self.hosts(), commands: Vec::new(), arrays: 0, luns: 0 };
        let mut disks: Vec<(String, Bytes)> = volumes.chain(witness).collect();
        match self.settings.storage {
            Storage::FibreChannel => arrays.add(ARRAY, ArrayKind::FibreChannel, None, &disks),
            Storage::SpacesDirect => arrays.add(SPACES_STAND_IN, ArrayKind::FibreChannel, None, &disks),
            Storage::Iscsi => {
                arrays.add(ARRAY, ArrayKind::Iscsi, networks.first().copied(), &disks);
                arrays.connect_iscsi(&networks);
            }
            Storage::SmbShare => {
                let shares: Vec<_> = disks.drain(..self.volumes.len()).collect();
                arrays.add(FILE_SERVER, ArrayKind::Smb, networks.first().copied(), &shares);
                // A share cannot be a disk witness.
                if !disks.is_empty() {
                    arrays.add(ARRAY, ArrayKind::FibreChannel, None, &disks);
                }
            }
        }
        let rescans = self.hosts().into_iter().map(Command::Rescan);
        let formats = (1..)
            .zip(disks)
            .flat_map(|(disk, (name, _))| format_commands(HostId(0), disk, None, name.into()));
        let note = (self.settings.storage == Storage::SpacesDirect)
            .then(|| Step::Note(crate::pool::CANNOT_BUILD.into()));
        arrays.commands.into_iter().chain(rescans).chain(formats).map(Must).chain(note).collect()
    }
}

/// Collects the commands for arrays, and counts the ids that they assign.
struct Arrays {
    hosts: Vec<HostId>,
    commands: Vec<Command>,
    arrays: u32,
    luns: u32,
}

impl Arrays {
    /// Adds an array with thin LUNs that every host may use.
    fn add(&mut self, name: &str, kind: ArrayKind, network: Option<NetworkId>, luns: &[(String, Bytes)]) {
        let pool = Bytes::gib(16_384 * 1_024);
        self.commands.push(Command::AddArray(ArraySpec { name: name.into(), kind, pool, network }));
        for (name, size) in luns {
            self.commands.push(Command::AddLun(LunSpec {
                array: ArrayId(self.arrays),
                name: name.as_str().into(),
                size: *size,
                thin: true,
                persistent_reservation: true,
                alua: false,
            }));
            self.commands.push(Command::GrantLun { lun: LunId(self.luns), hosts: self.hosts.clone() });
            self.luns += 1;
        }
        self.arrays += 1;
    }

    /// Offers all LUNs of the first array under one target, and logs every host in over each network.
    fn connect_iscsi(&mut self, networks: &[NetworkId]) {
        if self.luns == 0 {
            return;
        }
        let (array, target) = (ArrayId(0), TargetId(0));
        let portal = |network: &NetworkId| Command::SetArray { array, change: ArrayChange::Portal(*network) };
        self.commands.extend(networks.iter().skip(1).map(portal));
        let luns = (0..self.luns).map(LunId).collect();
        self.commands.push(Command::AddTarget(TargetSpec { array, luns, multiple: true }));
        for &host in &self.hosts {
            self.commands
                .extend((networks.len() > 1).then(|| edit_host(host, HostEdit::MpioClaim(Bus::Iscsi, true))));
            self.commands.push(Command::AddPortal { host, array });
            self.commands.extend(networks.iter().map(|&network| Command::ConnectPath {
                host,
                target,
                network,
                persistent: true,
                secret: None,
            }));
        }
    }
}
