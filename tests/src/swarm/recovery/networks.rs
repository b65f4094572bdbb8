//! Runs on random teams, which are built while the cluster runs: VLANs, limits and traffic, among commands of every other kind.

use lab_cluster::{MoveKind, Order};
use lab_kernel::{Rng, SimDuration};
use lab_session::Start;
use lab_units::{BitsPerSec, HostId, Name, NetworkId, NicId, WindowsVersion};
use lab_world::command::{NetworkSpec, NicSpec};
use lab_world::converged::{
    AdapterChange, Algorithm, BandwidthChange, Endpoint, ExternalSwitch, NetworkEdit, Reservation,
    SMB_LIMIT_FEATURE, SmbCategory, Stream, TeamChange, TeamMode,
};
use lab_world::preset::{GuestStorage, Preset, WitnessKind};
use lab_world::transport::Transport;
use lab_world::upkeep::Upkeep;
use lab_world::upkeep::edit::{Edit, HostEdit, Stored, VmEdit};
use lab_world::{Command, World};

use super::dice::Dice;
use super::{Run, Stuck, TRIES, pause, random_command, with_dice};
use crate::swarm::{Failure, guarded};

const SWITCH: &str = "Teamed";
const VM_ADAPTER: &str = "Network Adapter";

/// Plays the run of this seed, and returns the commands that the lab accepted.
///
/// # Errors
/// If an invariant or a rule of traffic breaks, or the lab does not recover.
pub fn run(seed: u64) -> Result<Vec<Command>, Box<Stuck>> {
    let mut rng = Rng::stream(seed, "recovery/networks");
    let mut run = Run::new(Start {
        preset: random_preset(&mut Dice { rng: &mut rng, world: &World::new(seed) }),
        seed,
    });
    let played =
        guarded(|| build_networks(&mut run, &mut rng).and_then(|()| run_random_commands(&mut run, &mut rng)));
    let campaign = run.campaign.clone();
    match played.and_then(|()| guarded(|| run.recover())) {
        Ok(()) => Ok(campaign.steps.into_iter().map(|step| step.1).collect()),
        Err(failure) => Err(Box::new(Stuck { failure, campaign })),
    }
}

fn random_preset(dice: &mut Dice<'_>) -> Preset {
    use WindowsVersion::{Ws2012, Ws2012R2, Ws2016, Ws2019, Ws2022, Ws2025};
    loop {
        let (version, nodes) =
            (dice.one_of([Ws2012, Ws2012R2, Ws2016, Ws2019, Ws2022, Ws2025]), 2 + dice.below(3));
        let witness = WitnessKind::FileShare;
        let preset = match dice.below(6) {
            0 | 1 => Preset::Spaces { nodes, witness, version, is_bare: false },
            2 | 3 => Preset::TwoNodeCsv(version),
            4 => Preset::Datacenter { nodes, luns: 2, vms: 6, version },
            _ => Preset::GuestCluster {
                hosts: nodes,
                nodes: 2,
                storage: dice.one_of(GuestStorage::ALL),
                witness,
                version,
            },
        };
        if preset.check().is_ok() {
            return preset;
        }
    }
}

fn of_host(host: HostId, edit: HostEdit) -> Command {
    Command::Upkeep(Upkeep::Edit(Edit::Host(host, edit)))
}

fn submit_drawn(
    run: &mut Run,
    rng: &mut Rng,
    draw: impl FnOnce(&mut Dice<'_>) -> Vec<Command>,
) -> Result<(), Failure> {
    draw(&mut Dice { rng, world: run.world() }).into_iter().try_for_each(|it| run.submit_if_admitted(it))
}

fn build_networks(run: &mut Run, rng: &mut Rng) -> Result<(), Failure> {
    let hosts: Vec<HostId> = run.world().hosts.ids().collect();
    for &host in &hosts {
        let feature = Stored { part: SMB_LIMIT_FEATURE.into(), key: "Feature".into(), value: "True".into() };
        run.submit_if_admitted(of_host(host, HostEdit::Store(feature)))?;
        run.submit_if_admitted(Command::SetTransport { host, transport: Transport::Smb })?;
    }
    if !run.world().teams().is_empty() {
        return Ok(());
    }
    let world = run.world();
    let wires = world.networks.iter().filter(|(_, it)| it.fabric.is_none() && !it.is_virtual);
    let (first, like) = Dice { rng, world }.pick(wires).expect("every preset has a network");
    let switches = [first, if rng.below(3) == 0 { first } else { world.networks.next_id() }];
    let (subnet, bandwidth) = (like.subnet.clone(), like.bandwidth);
    run.submit_if_admitted(Command::AddNetwork(NetworkSpec {
        name: "Second".into(),
        subnet,
        bandwidth,
        latency_nanos: 100_000,
        loss_permille: 0,
    }))?;
    for host in hosts {
        submit_drawn(run, rng, |dice| cable_commands(dice, host, switches))?;
        submit_drawn(run, rng, |dice| team_commands(dice, host, switches))?;
        for number in 1..=2 {
            let (nic, address) = (run.world().nics.next_id(), format!("10.71.{number}.{}", 11 + host.0));
            run.submit_if_admitted(of_host(
                host,
                HostEdit::AddAdapter(format!("SMB{number}").into(), SWITCH.into()),
            ))?;
            run.submit_if_admitted(of_host(host, HostEdit::AddressInSubnet(nic, address.into(), 24)))?;
        }
    }
    let connect = |vm| {
        Command::Upkeep(Upkeep::Edit(Edit::Vm(vm, VmEdit::Connect(VM_ADAPTER.into(), Some(SWITCH.into())))))
    };
    submit_drawn(run, rng, |dice| dice.world.vms.ids().map(connect).collect())
}

fn cable_commands(dice: &mut Dice<'_>, host: HostId, switches: [NetworkId; 2]) -> Vec<Command> {
    let cable = |(number, network)| {
        Command::AddNic(NicSpec {
            host,
            network,
            name: format!("Port{number}").into(),
            address: None,
            client: true,
            sharing: true,
        })
    };
    (1..=2 + dice.below(2)).zip(switches.into_iter().cycle()).map(cable).collect()
}

/// An LBFO team or an embedded one. The lab refuses the commands that do not fit the version, or that come too late.
fn team_commands(dice: &mut Dice<'_>, host: HostId, switches: [NetworkId; 2]) -> Vec<Command> {
    let world = dice.world;
    let is_free =
        |nic: &NicId| switches.contains(&world.nics[*nic].network) && world.switch_with(*nic).is_none();
    let mut members: Vec<NicId> = world.nics.ids_of(host).filter(is_free).collect();
    members.rotate_left(dice.below(2) as usize);
    let reservation =
        dice.one_of([Reservation::Weight, Reservation::Weight, Reservation::Absolute, Reservation::None]);
    let switch = |members: &[NicId]| {
        NetworkEdit::AddSwitch(ExternalSwitch {
            reservation,
            allows_lbfo: true,
            ..ExternalSwitch::new(host, &SWITCH.into(), members, members.len() > 1, true)
        })
    };
    let lbfo = |mode, algorithm| NetworkEdit::AddTeam {
        host,
        name: "Team".into(),
        members: members.clone(),
        mode,
        algorithm,
    };
    let edits = [
        switch(&members),
        lbfo(dice.one_of(TeamMode::ALL), dice.one_of(Algorithm::ALL)),
        lbfo(TeamMode::SwitchIndependent, Algorithm::HyperVPort),
        switch(&[world.nics.next_id()]),
    ];
    edits.into_iter().skip(dice.one_of([0, 0, 1])).map(Command::from).collect()
}

fn run_random_commands(run: &mut Run, rng: &mut Rng) -> Result<(), Failure> {
    for _ in 0..20 + rng.below(50) {
        let command = match rng.below(6) {
            0 => random_command(rng, run.world(), run.life.engine.now()),
            _ => (0..TRIES).find_map(|_| with_dice(rng, run.world(), command).filter(|it| run.admits(it))),
        };
        command.into_iter().try_for_each(|command| run.submit_if_admitted(command))?;
        // Most waits are shorter than a migration.
        run.wait(if rng.below(4) == 0 { pause(rng) } else { SimDuration::from_millis(700) })?;
    }
    Ok(())
}

fn command(dice: &mut Dice<'_>) -> Option<Command> {
    Some(match dice.below(40) {
        0..6 => Command::Cluster(Order::Move { group: dice.group()?, to: None, kind: MoveKind::Live }),
        6 | 7 => Command::SetDiskLoad { vm: dice.vm()?, rate: random_rate(dice) },
        8 | 9 => Command::SetNicEnabled { nic: dice.nic()?, enabled: dice.flag() },
        10 => Command::CutNetwork { network: dice.network()?, between: None },
        11..14 => Command::MendNetwork(dice.pick(dice.world.networks.iter().filter(|it| it.1.down))?.0),
        14 => {
            let stored = Stored { part: VM_ADAPTER.into(), key: "Vlan".into(), value: random_vlan(dice) };
            Command::Upkeep(Upkeep::Edit(Edit::Vm(dice.vm()?, VmEdit::Store(stored))))
        }
        15 => of_host(dice.host()?, HostEdit::RemoveSwitch(dice.switch()?)),
        _ => random_edit(dice)?.into(),
    })
}

/// Occasionally the command names an object that does not exist, as a damaged link would.
fn random_edit(dice: &mut Dice<'_>) -> Option<NetworkEdit> {
    let (world, host) = (dice.world, if dice.below(30) == 0 { HostId(u32::MAX) } else { dice.host()? });
    let mut adapter = || dice.pick(world.nics.ids_of(host).chain([NicId(0), NicId(u32::MAX)]));
    let (nic, other) = (adapter()?, adapter()?);
    let team = dice
        .pick(world.teams().iter().map(|it| it.adapter).filter(|it| world.nics[*it].host == host))
        .unwrap_or(nic);
    Some(match dice.below(32) {
        0 => NetworkEdit::AddTeam {
            host,
            name: dice.name(),
            members: dice.some_of([nic, other]),
            mode: dice.one_of(TeamMode::ALL),
            algorithm: dice.one_of(Algorithm::ALL),
        },
        1 => NetworkEdit::RemoveTeam(host, team),
        2 => NetworkEdit::AddSwitch(ExternalSwitch::new(
            host,
            &dice.name(),
            &dice.some_of([nic, other]),
            dice.flag(),
            dice.flag(),
        )),
        3..9 => NetworkEdit::ChangeTeam(host, team, team_change(dice, nic, other)),
        9 => NetworkEdit::DefaultFlow(host, dice.switch()?, random_bandwidth(dice)),
        10..14 => NetworkEdit::ChangeAdapter(host, nic, AdapterChange::Bandwidth(random_bandwidth(dice))),
        14..19 => NetworkEdit::ChangeAdapter(host, nic, adapter_change(dice, other)),
        19 | 20 => NetworkEdit::VmBandwidth(dice.vm()?, VM_ADAPTER.into(), random_bandwidth(dice)),
        21 | 22 => {
            NetworkEdit::SmbLimit(host, dice.one_of(SmbCategory::ALL), dice.maybe(|it| Some(random_rate(it))))
        }
        23 => NetworkEdit::StopStream(dice.pick(world.streams())?.name.clone()),
        _ => NetworkEdit::StartStream(Stream {
            name: dice.new_name(),
            from: random_endpoint(dice),
            to: dice.maybe(random_endpoint),
            connections: 1 + dice.below(6),
            rate: (dice.below(3) == 0).then(|| random_rate(dice)),
        }),
    })
}

fn team_change(dice: &mut Dice<'_>, nic: NicId, other: NicId) -> TeamChange {
    match dice.below(6) {
        0 => TeamChange::Mode(dice.one_of(TeamMode::ALL)),
        1 => TeamChange::Algorithm(dice.one_of(Algorithm::ALL)),
        2 => TeamChange::Add(nic),
        3 => TeamChange::Remove(nic),
        4 => TeamChange::Members(dice.some_of([nic, other])),
        _ => TeamChange::Standby(nic, dice.flag()),
    }
}

fn adapter_change(dice: &mut Dice<'_>, member: NicId) -> AdapterChange {
    match dice.below(4) {
        0 => AdapterChange::Vlan(random_vlan(dice)),
        1 => AdapterChange::Mapping(dice.flag().then_some(member)),
        2 => AdapterChange::Frame(dice.one_of([0, 1_514, 9_014])),
        _ => AdapterChange::PortVlans(dice.maybe(|it| it.pick(["0", "30", "711-712", "-"])).map(Name::from)),
    }
}

fn random_endpoint(dice: &mut Dice<'_>) -> Option<Endpoint> {
    Some(match dice.below(12) {
        0 => return None,
        1 => dice.one_of([
            Endpoint::Adapter(NicId(u32::MAX)),
            Endpoint::Vm(lab_units::VmId(u32::MAX), VM_ADAPTER.into()),
        ]),
        2..5 => Endpoint::Vm(dice.vm()?, VM_ADAPTER.into()),
        _ => Endpoint::Adapter(dice.nic()?),
    })
}

fn random_vlan(dice: &mut Dice<'_>) -> Name {
    dice.one_of(["", "30", "711", "0 20-40", "5000"]).into()
}

fn random_rate(dice: &mut Dice<'_>) -> BitsPerSec {
    dice.one_of([
        BitsPerSec::mega(200),
        BitsPerSec::mega(800),
        BitsPerSec::giga(3),
        BitsPerSec::giga(8),
        BitsPerSec(u64::MAX - 7),
    ])
}

fn random_bandwidth(dice: &mut Dice<'_>) -> BandwidthChange {
    match dice.below(4) {
        0 => BandwidthChange::Absolute(random_rate(dice)),
        1 => BandwidthChange::Maximum(random_rate(dice)),
        _ => BandwidthChange::Weight(dice.below(105)),
    }
}
