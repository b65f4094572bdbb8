//! A pool to test, which settles after every change.

use lab_kernel::SimDuration;
use lab_spaces::*;
use lab_units::{Bytes, HostId, WindowsVersion};

pub(crate) struct Lab(pub(crate) Spaces);

pub(crate) fn node(host: u32) -> Node {
    Node {
        host: HostId(host),
        name: format!("N{host}").into(),
        rack: None,
        is_virtual: false,
        is_up: true,
        is_drained: false,
    }
}

pub(crate) fn drives(hosts: std::ops::Range<u32>, count: u32, media: Media, gib: u64) -> Order {
    let spec = DriveSpec { media, size: Bytes::gib(gib), model: "M".into(), contents: Contents::Empty };
    Order::AddDrives { hosts: hosts.map(HostId).collect(), spec, count }
}

/// A mirror gets one column, so that every drive can be repaired.
pub(crate) fn tier(resiliency: Resiliency, gib: u64) -> TierSpec {
    let columns = (!resiliency.is_parity()).then_some(1);
    TierSpec { size: Bytes::gib(gib), resiliency: Some(resiliency), columns, ..TierSpec::default() }
}

pub(crate) fn volume(tiers: &[TierSpec]) -> VolumeSpec {
    VolumeSpec { tiers: tiers.to_vec(), ..VolumeSpec::new("V".into(), Bytes::ZERO) }
}

impl Lab {
    /// Four SSDs of 1 TB in each node: node 0 has the drives 0 to 3.
    pub(crate) fn new(nodes: u32) -> Lab {
        Lab::of(nodes, &[drives(0..nodes, 4, Media::Ssd, 1024)])
    }

    /// Without any volume.
    pub(crate) fn of(nodes: u32, drives: &[Order]) -> Lab {
        let mut lab = Lab::enabled(WindowsVersion::Ws2025, (0..nodes).map(node).collect(), drives);
        lab.obey(Order::RemoveVolume(Volume::HISTORY.into()));
        lab
    }

    pub(crate) fn enabled(version: WindowsVersion, nodes: Vec<Node>, drives: &[Order]) -> Lab {
        let mut lab = Lab(Spaces::default());
        (lab.0.rules, lab.0.nodes) = (Rules::of(version), nodes);
        lab.0.has_witness = true;
        drives.iter().for_each(|order| lab.obey(order.clone()));
        lab.obey(Order::Enable(Config::default(), Some("Pool".into())));
        lab
    }

    pub(crate) fn with(mut self, resiliency: Resiliency, gib: u64) -> Lab {
        self.obey(Order::AddVolume(volume(&[tier(resiliency, gib)])));
        self
    }

    #[track_caller]
    pub(crate) fn obey(&mut self, order: Order) {
        self.0.obey(&order).expect("the order is possible");
        self.0.settle();
    }

    pub(crate) fn change_nodes(&mut self, change: impl FnOnce(&mut Vec<Node>)) {
        let mut nodes = self.0.nodes.clone();
        change(&mut nodes);
        self.0.set_nodes(nodes);
        self.0.settle();
    }

    pub(crate) fn power(&mut self, node: usize, is_up: bool) {
        self.change_nodes(|nodes| nodes[node].is_up = is_up);
    }

    pub(crate) fn fault(&mut self, drive: u32, fault: DriveFault, is_active: bool) {
        if self.0.drive(DriveId(drive)).has(fault) != is_active {
            self.0.set_fault(DriveId(drive), fault, is_active);
            self.0.settle();
        }
    }

    /// Writes a gigabyte in too little time for any repair.
    pub(crate) fn write(&mut self) {
        self.0.volumes[0].write_rate = Bytes::gib(1_000).0;
        self.0.advance(self.0.now + SimDuration::from_millis(1));
        self.0.volumes[0].write_rate = 0;
        self.0.settle();
    }

    /// Gives the number of wakes.
    pub(crate) fn wait(&mut self, seconds: u64) -> usize {
        let (end, mut wakes) = (self.0.now + SimDuration::from_secs(seconds), 0);
        while let Some(wake) = self.0.next_wake().filter(|wake| *wake <= end) {
            self.0.advance(wake);
            self.0.settle();
            wakes += 1;
            assert!(wakes < 10_000, "time passes");
        }
        self.0.advance(end);
        wakes
    }

    pub(crate) fn state(&self) -> VolumeState {
        self.0.volume_state(&self.0.volumes[0])
    }

    pub(crate) fn retired(&self) -> usize {
        self.0.drives.iter().filter(|drive| drive.retired.is_some()).count()
    }
}
