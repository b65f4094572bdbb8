//! The rows of the facts about networks, one test or more for each.

mod adapters;
mod bandwidth;
mod teams;

use lab_cluster::{MoveKind, Order};
use lab_kernel::{Engine, SimDuration};
use lab_units::{BitsPerSec, HostId, NetworkId, NicId, VmId, WindowsVersion};
use lab_world::command::NicSpec;
use lab_world::converged::{AdapterChange, Endpoint, ExternalSwitch, NetworkEdit, Stream};
use lab_world::preset::{Preset, WitnessKind};
use lab_world::traffic::Sender;
use lab_world::upkeep::Upkeep;
use lab_world::upkeep::edit::{Edit, HostEdit};
use lab_world::{Command, World};

const N1: HostId = HostId(0);
const N2: HostId = HostId(1);
const SQL1: VmId = VmId(0);
const SWITCH1: NetworkId = NetworkId(0);
const SWITCH2: NetworkId = NetworkId(1);
const VM_ADAPTER: &str = "Network Adapter";

struct Lab(Engine<World>);

impl std::ops::Deref for Lab {
    type Target = World;

    fn deref(&self) -> &World {
        self.0.model()
    }
}

impl Lab {
    /// Two nodes without teams.
    fn plain(version: WindowsVersion) -> Self {
        Self(Preset::Cluster { nodes: 2, witness: WitnessKind::None, version }.start(1))
    }

    /// Two nodes in the usual layout, with two ports of 10 Gbit/s each. The VMs write nothing.
    fn usual(version: WindowsVersion) -> Self {
        let mut lab = Self(
            Preset::Spaces { nodes: 2, witness: WitnessKind::FileShare, version, is_bare: false }.start(1),
        );
        (0..2).for_each(|vm| lab.run(Command::SetDiskLoad { vm: VmId(vm), rate: BitsPerSec(0) }));
        lab
    }

    #[track_caller]
    fn run(&mut self, command: impl Into<Command>) {
        self.0.submit(command.into()).expect("the lab accepts it");
        self.wait(0);
    }

    #[track_caller]
    fn refuses(&mut self, command: impl Into<Command>, words: &str) {
        let refusal = self.0.submit(command.into()).expect_err("the lab refuses it").to_string();
        assert!(refusal.contains(words), "{refusal}");
    }

    fn wait(&mut self, seconds: u64) {
        self.0.advance_to(self.0.now() + SimDuration::from_secs(seconds), u64::MAX);
    }

    fn nic(&self, host: HostId, name: &str) -> NicId {
        self.nics
            .ids_of(host)
            .find(|it| self.nics[*it].name.as_str().contains(name))
            .expect("the host has it")
    }

    fn end(&self, host: HostId, name: &str) -> Endpoint {
        Endpoint::Adapter(self.nic(host, name))
    }

    /// New adapters of N1 on these switches.
    fn cables<const N: usize>(&mut self, switches: [NetworkId; N]) -> [NicId; N] {
        switches.map(|network| {
            let nic = self.nics.next_id();
            let name = format!("Port{}", nic.0).into();
            self.run(Command::AddNic(NicSpec {
                host: N1,
                network,
                name,
                address: None,
                client: true,
                sharing: true,
            }));
            nic
        })
    }

    fn plug(&mut self, nic: NicId, enabled: bool) {
        self.run(Command::SetNicEnabled { nic, enabled });
    }

    #[track_caller]
    fn change(&mut self, host: HostId, name: &str, change: AdapterChange) {
        self.run(NetworkEdit::ChangeAdapter(host, self.nic(host, name), change));
    }

    fn send(&mut self, from: Option<Endpoint>, to: Option<Endpoint>, connections: u32) -> Sender {
        let index = self.streams().len() as u32;
        self.run(NetworkEdit::StartStream(Stream {
            name: format!("S{index}").into(),
            from,
            to,
            connections,
            rate: None,
        }));
        Sender::Stream(index)
    }

    /// Moves SQL1 to N2, and returns as soon as its memory flows.
    fn migrate(&mut self) -> Sender {
        let (id, group) = (self.migrations.next_id(), self.vms[SQL1].group.expect("it is a role"));
        self.run(Command::Cluster(Order::Move { group, to: None, kind: MoveKind::Live }));
        let end = self.0.now() + SimDuration::from_secs(10);
        while self.migrations.get(id).is_none_or(|it| it.rate.0 == 0) && self.0.step_to(end) {}
        Sender::Migration(id)
    }

    /// A rate in per cent of one port.
    fn percent(&self, sender: Sender) -> u64 {
        let port = self.payload_rate(SWITCH1).0;
        (100 * self.traffic().rate_of(sender).0 + port / 2) / port
    }

    fn megabits(&self, sender: Sender) -> u64 {
        self.traffic().rate_of(sender).0.div_ceil(1_000_000)
    }
}

fn of_host(host: HostId, edit: HostEdit) -> Command {
    Command::Upkeep(Upkeep::Edit(Edit::Host(host, edit)))
}

fn switch_on(members: &[NicId]) -> ExternalSwitch {
    ExternalSwitch::new(N1, &"Teamed".into(), members, members.len() > 1, true)
}

fn sql1() -> Endpoint {
    Endpoint::Vm(SQL1, VM_ADAPTER.into())
}
