//! Hyper-V Replica for many VMs.

use lab_kernel::{Engine, SimDuration};
use lab_units::{BitsPerSec, Bytes, HostId, ServiceId, WindowsVersion};
use lab_world::command::{VmAction, VmSpec};
use lab_world::preset::{Preset, Protection};
use lab_world::sites::{Action, Health, Link, Order, Server, Settings, Side};
use lab_world::{Command, World};

use super::Stopwatch;

const VMS: u32 = 200;

/// Each VM writes all day, and sends a log every five minutes.
pub(super) fn day(stopwatch: &Stopwatch) -> f64 {
    let built = build();
    stopwatch.milliseconds(|| {
        let mut lab = built.clone();
        wait(&mut lab, 86_400);
        let pairs = lab.model().replication().into_iter().flat_map(|it| it.pairs());
        assert_eq!(
            pairs.filter(|it| it.health(Side::Primary, lab.now()).0 == Health::Normal).count(),
            VMS as usize
        );
    })
}

fn build() -> Engine<World> {
    let link = Link { bandwidth: BitsPerSec::giga(1), ..Link::default() };
    let mut lab =
        Preset::TwoSites { protection: Protection::HyperV, link, version: WindowsVersion::Ws2025 }.start(7);
    for number in 1..VMS {
        let (vm, name) = (lab.model().vms.next_id(), format!("VM{number}").into());
        let (path, vhd) = (Some(r"C:\ClusterStorage\Volume1".into()), Some(Bytes::gib(1)));
        for command in [
            Command::AddVm(VmSpec {
                host: HostId(number % 2),
                name,
                memory: Bytes::mib(128),
                path,
                vhd,
                switch: None,
            }),
            Command::Vm { vm, action: VmAction::Start },
            Command::AddVmRole(vm),
            Command::SetDiskLoad { vm, rate: BitsPerSec::mega(1) },
            Order::Enable {
                vm,
                server: Server::Broker(ServiceId(1)),
                settings: Settings::default(),
                excluded: Vec::new(),
            }
            .into(),
            Order::on_vm(vm, Action::StartInitialCopy(SimDuration::ZERO)).into(),
        ] {
            lab.submit(command).expect("the lab has room for the VM");
            wait(&mut lab, 2);
        }
    }
    wait(&mut lab, 3_600);
    lab
}

fn wait(lab: &mut Engine<World>, seconds: u64) {
    lab.advance_to(lab.now() + SimDuration::from_secs(seconds), u64::MAX);
}
