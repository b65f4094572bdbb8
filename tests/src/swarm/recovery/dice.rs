//! Random values for commands. They name objects that the lab has, so that most commands are accepted.

use lab_cluster::{MoveKind, Order, Witness};
use lab_kernel::Rng;
use lab_units::scsi::{PrKey, ReservationType};
use lab_units::{
    ArrayId, Bytes, CsvId, GroupId, HostId, LunId, Name, NetworkId, NicId, NodeId, TargetId, VmId,
    WindowsVersion,
};
use lab_world::World;
use lab_world::command::{HostSpec, LunSpec, ScsiAction, ScsiSpec, VmSpec};
use lab_world::fault::{self, Fault, FaultTarget, FaultTargetKind};
use lab_world::spaces::DriveId;
use lab_world::upkeep::edit::Stored;

/// A random stream, and the lab with one cluster in focus. A draw returns `None` if the lab has no such object.
pub(super) struct Dice<'a> {
    pub(super) rng: &'a mut Rng,
    pub(super) world: &'a World,
}

impl Dice<'_> {
    pub(super) fn pick<T>(&mut self, from: impl IntoIterator<Item = T>) -> Option<T> {
        let mut all: Vec<T> = from.into_iter().collect();
        (!all.is_empty()).then(|| all.swap_remove(self.below(all.len() as u32) as usize))
    }

    pub(super) fn one_of<T, const N: usize>(&mut self, from: [T; N]) -> T {
        self.pick(from).expect("there is a choice")
    }

    pub(super) fn some_of<T>(&mut self, from: impl IntoIterator<Item = T>) -> Vec<T> {
        from.into_iter().filter(|_| self.flag()).collect()
    }

    pub(super) fn maybe<T>(&mut self, draw: impl FnOnce(&mut Self) -> Option<T>) -> Option<T> {
        if self.flag() { draw(self) } else { None }
    }

    pub(super) fn below(&mut self, bound: u32) -> u32 {
        self.rng.below(bound)
    }

    pub(super) fn flag(&mut self) -> bool {
        self.below(2) == 0
    }

    /// A value of a setting. The highest values would let a wait outlast the run, as they should.
    pub(super) fn within(&mut self, (low, high): (u32, u32)) -> u32 {
        low.saturating_add(self.one_of([0, 1, 2, 5, 30, 1_000, 3_000])).min(high)
    }

    pub(super) fn size(&mut self) -> Bytes {
        Bytes::gib(self.one_of([1, 2, 4, 16]))
    }

    /// One of few names, so that one command finds what another has made.
    pub(super) fn name(&mut self) -> Name {
        self.one_of(["Alpha", "Beta"]).into()
    }

    /// A name that is probably new.
    pub(super) fn new_name(&mut self) -> Name {
        format!("X{}", self.below(10_000)).into()
    }

    pub(super) fn version(&mut self) -> WindowsVersion {
        self.one_of(WindowsVersion::ALL)
    }

    /// Usually a node of the cluster in focus, else any host or guest.
    pub(super) fn host(&mut self) -> Option<HostId> {
        let node = self.pick(self.world.node_hosts()).filter(|_| self.below(3) > 0);
        node.or_else(|| self.pick(self.world.hosts.with_guests().ids()))
    }

    /// Usually one.
    pub(super) fn hosts(&mut self) -> Option<Vec<HostId>> {
        Some(match self.below(6) {
            0 => self.world.node_hosts().collect(),
            1 => self.some_of(self.world.hosts.with_guests().ids()),
            _ => vec![self.host()?],
        })
    }

    /// One host, and the other nodes.
    pub(super) fn sides(&mut self) -> Option<(Vec<HostId>, Vec<HostId>)> {
        let alone = self.host()?;
        Some((vec![alone], self.world.node_hosts().filter(|host| *host != alone).collect()))
    }

    pub(super) fn node(&mut self) -> Option<NodeId> {
        self.pick(self.world.cluster()?.nodes.keys().copied())
    }

    pub(super) fn nodes(&mut self) -> Option<Vec<NodeId>> {
        Some(self.some_of(self.world.cluster()?.nodes.keys().copied()))
    }

    pub(super) fn group(&mut self) -> Option<GroupId> {
        self.pick(self.world.database()?.groups.keys().copied())
    }

    pub(super) fn vm(&mut self) -> Option<VmId> {
        self.pick(self.world.vms.ids())
    }

    pub(super) fn network(&mut self) -> Option<NetworkId> {
        self.pick(self.world.networks.ids())
    }

    pub(super) fn nic(&mut self) -> Option<NicId> {
        self.pick(self.world.nics.ids())
    }

    pub(super) fn array(&mut self) -> Option<ArrayId> {
        self.pick(self.world.arrays.ids())
    }

    pub(super) fn lun(&mut self) -> Option<LunId> {
        self.pick(self.world.luns.ids())
    }

    pub(super) fn target(&mut self) -> Option<TargetId> {
        self.pick(self.world.targets.ids())
    }

    pub(super) fn csv(&mut self) -> Option<CsvId> {
        self.pick(self.world.csvs.ids())
    }

    /// The number of a disk on some host.
    pub(super) fn disk(&mut self) -> Option<u32> {
        let host = self.host()?;
        self.pick(self.world.hosts[host].disks.keys().copied())
    }

    pub(super) fn letter(&mut self) -> char {
        self.one_of(['G', 'H', 'Q'])
    }

    pub(super) fn switch(&mut self) -> Option<Name> {
        let switches = self.world.hosts.values().flat_map(|host| &host.switches);
        self.pick(switches.map(|switch| switch.name.clone()))
    }

    /// The name of an adapter of some VM.
    pub(super) fn adapter(&mut self) -> Name {
        if self.flag() { "Network Adapter".into() } else { self.name() }
    }

    /// Usually a shared volume.
    pub(super) fn folder(&mut self) -> Name {
        match self.csv().filter(|_| self.below(4) > 0) {
            Some(csv) => format!(r"C:\ClusterStorage\{}", self.world.csvs[csv].folder).into(),
            None => self.one_of([r"C:\VMs", r"G:\", r"H:\", r"\\FS1\Primary"]).into(),
        }
    }

    pub(super) fn new_vhd(&mut self) -> Name {
        let folder = self.folder();
        let folder = folder.as_str().trim_end_matches('\\');
        format!(r"{folder}\{}.{}", self.new_name(), self.one_of(["vhdx", "vhds"])).into()
    }

    pub(super) fn vhd(&mut self) -> Option<Name> {
        self.pick(self.world.vhds.iter().map(|vhd| vhd.path.clone()))
    }

    pub(super) fn stored(&mut self) -> Stored {
        Stored { part: "".into(), key: "Notes".into(), value: self.new_name() }
    }

    pub(super) fn witness(&mut self) -> Option<Witness> {
        let disk = self.lun().map(Witness::Disk);
        self.one_of([None, disk, disk, Some(Witness::FileShare), Some(Witness::Cloud)])
    }

    pub(super) fn move_kind(&mut self) -> MoveKind {
        use MoveKind::{Live, Quick, ShutDown, TurnOff};
        self.one_of([Live, Live, Live, Quick, Quick, ShutDown, TurnOff])
    }

    pub(super) fn move_order(&mut self) -> Option<Order> {
        Some(Order::Move { group: self.group()?, to: self.maybe(Self::node), kind: self.move_kind() })
    }

    pub(super) fn fault(&mut self) -> Option<Fault> {
        self.fault_among(crate::swarm::draw::common_faults())
    }

    pub(super) fn drive(&mut self) -> Option<DriveId> {
        Some(self.pick(self.world.drives())?.id)
    }

    pub(super) fn fault_among(&mut self, kinds: &[fault::Kind]) -> Option<Fault> {
        let kind = self.pick(kinds)?;
        let target = match kind.strikes {
            FaultTargetKind::Cluster => FaultTarget::Cluster(self.world.cluster_id()),
            FaultTargetKind::Witness => FaultTarget::Witness(self.world.cluster_id()),
            FaultTargetKind::Array => FaultTarget::Array(self.array()?),
            FaultTargetKind::Host => FaultTarget::Host(self.host()?),
            FaultTargetKind::Drive => FaultTarget::Drive(self.drive()?),
            FaultTargetKind::Site | FaultTargetKind::SiteLink => return None,
            FaultTargetKind::Vm => FaultTarget::Vm(self.vm()?),
            FaultTargetKind::Network => FaultTarget::Network(self.network()?),
            FaultTargetKind::Nic => FaultTarget::Nic(self.nic()?),
        };
        Some(Fault { name: kind.name, target })
    }

    /// A host like one that the lab has.
    pub(super) fn host_spec(&mut self) -> Option<HostSpec> {
        let like = self.pick(self.world.hosts.values())?;
        Some(HostSpec {
            name: self.new_name(),
            version: like.version,
            edition: like.edition,
            processor: like.processor.clone(),
            stepping: like.stepping,
            cores: like.cores,
            memory: self.one_of([like.memory, Bytes::gib(8)]),
        })
    }

    pub(super) fn lun_spec(&mut self) -> Option<LunSpec> {
        Some(LunSpec {
            array: self.array()?,
            name: self.new_name(),
            size: Bytes::gib(self.one_of([1, 50])),
            thin: self.flag(),
            persistent_reservation: self.below(8) > 0,
            alua: self.flag(),
        })
    }

    pub(super) fn vm_spec(&mut self) -> Option<VmSpec> {
        Some(VmSpec {
            host: self.host()?,
            name: self.new_name(),
            memory: Bytes::gib(self.one_of([1, 1, 4])),
            path: Some(self.folder()),
            vhd: self.maybe(|dice| Some(dice.size())),
            switch: self.maybe(Self::switch),
        })
    }

    pub(super) fn scsi(&mut self) -> Option<ScsiSpec> {
        use ScsiAction::{Clear, Preempt, Register, RegisterAndIgnore, Release, Reserve, Reset, Write};
        Some(ScsiSpec {
            lun: self.lun()?,
            host: self.host()?,
            action: self.one_of([
                Register,
                RegisterAndIgnore,
                Reserve,
                Release,
                Clear,
                Preempt,
                Write,
                Reset,
            ]),
            key: PrKey(self.below(2).into()),
            service_key: PrKey(self.below(2).into()),
            kind: self.pick(ReservationType::ALL),
        })
    }

    pub(super) fn server(&self) -> Option<lab_cloud::Server> {
        Some(self.world.cloud.as_ref()?.server.clone())
    }

    pub(super) fn zone(&mut self) -> Option<Name> {
        self.pick(self.server()?.zones)
    }

    pub(super) fn cloud_cluster(&mut self) -> Option<Name> {
        Some(self.pick(self.server()?.clusters)?.0)
    }

    pub(super) fn instance(&mut self) -> Option<Name> {
        Some(self.pick(self.server()?.instances)?.name)
    }
}
