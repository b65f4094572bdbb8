//! The cluster and CloudStack under random failures: the invariants hold, and the server's database corrects itself.

use lab_cloud::{Bug, Call, Setting, Verb, Version};
use lab_cluster::{MoveKind, Order};
use lab_kernel::{Engine, Rng, SimDuration};
use lab_units::{HostId, NetworkId};
use lab_world::cloud::CloudCommand;
use lab_world::preset::{Preset, Step};
use lab_world::{Command, World, invariant};

const HOSTS: [HostId; 2] = [HostId(0), HostId(1)];
const NETWORKS: [NetworkId; 2] = [NetworkId(1), NetworkId(3)];

fn wait(engine: &mut Engine<World>, span: SimDuration) -> Result<(), String> {
    let until = engine.now() + span;
    loop {
        invariant::broken(engine.model())
            .first()
            .map_or(Ok(()), |it| Err(format!("{}: {}", it.name, it.by)))?;
        let Some(next) = engine.next_due().filter(|next| *next <= until) else { break };
        engine.advance_to(next, u64::MAX);
    }
    engine.advance_to(until, u64::MAX);
    Ok(())
}

fn random_command(rng: &mut Rng, world: &World) -> Command {
    let mut below = |count: usize| rng.below(count as u32) as usize;
    let (host, network, is_on, at) = (HOSTS[below(2)], NETWORKS[below(2)], below(2) == 0, below(3) as u32);
    let call = |call| Command::Cloud(CloudCommand::Call(call));
    let mut all = vec![
        Command::CutPower(vec![host]),
        Command::ShutDown(vec![host]),
        Command::PowerOn(vec![host]),
        Command::CutNetwork { network, between: None },
        Command::MendNetwork(network),
        Command::Cloud(CloudCommand::HangAgent(host, is_on)),
        Command::Cloud(CloudCommand::Run(is_on)),
        call(Call::Configure(Setting::OwnRestart, is_on.into())),
        call(Call::Deploy(format!("NEW{at}").into(), "HA Offering".into(), None)),
    ];
    all.extend(
        [Verb::Start, Verb::Stop, Verb::ForceStop, Verb::Migrate(host)]
            .map(|verb| call(Call::Instance(lab_cloud::internal_name(at), verb))),
    );
    if let Some(group) = world.cloud_vm(at).and_then(|vm| world.vms[vm].group) {
        all.extend(
            [
                Order::Online(group),
                Order::Offline(group),
                Order::Move { group, to: None, kind: MoveKind::Live },
            ]
            .map(Command::Cluster),
        );
    }
    all.swap_remove(below(all.len()))
}

/// Moves an instance to a silent host while the server restarts instances itself. Random commands seldom do that.
fn hide_an_instance(engine: &mut Engine<World>) -> Result<(), String> {
    let world = engine.model();
    let vm = world.cloud_vm(1).expect("the preset has three instances");
    let group = world.vms[vm].group.expect("the instance offers HA");
    let other = HOSTS.into_iter().find(|host| *host != world.vm_place(vm)).expect("there are two hosts");
    for command in [
        Command::Cloud(CloudCommand::Call(Call::Configure(Setting::OwnRestart, 1))),
        Command::Cloud(CloudCommand::HangAgent(other, true)),
        Command::Cluster(Order::Move { group, to: None, kind: MoveKind::Live }),
    ] {
        engine.submit(command).map_err(|it| it.to_string())?;
    }
    wait(engine, SimDuration::from_secs(180))
}

fn run_campaign(seed: u64, cloud_bug: Option<Bug>) -> Result<(), String> {
    let (mut world, mut rng) = (World::new(seed), Rng::stream(seed, "cloud"));
    if let Some(bug) = cloud_bug {
        world.plant(lab_world::world::Defect::Cloud(bug));
    }
    let mut engine = Engine::new(world);
    for step in
        Preset::Cloud(Some(if seed.is_multiple_of(3) { Version::V44 } else { Version::Clustering })).steps()
    {
        match step {
            Step::Do(command) => engine.submit(command).map_err(|it| it.to_string())?,
            Step::Wait(span) => wait(&mut engine, span)?,
        }
    }
    if seed % 12 == 1 {
        hide_an_instance(&mut engine)?;
    }
    for _ in 0..40 {
        // Many of these commands are refused, as they would be for a user.
        let _ = engine.submit(random_command(&mut rng, engine.model()));
        wait(&mut engine, SimDuration::from_secs([0, 1, 5, 30, 300][rng.below(5) as usize]))?;
    }
    // Twice, because a host may still be shutting down.
    for _ in 0..2 {
        let of_hosts = HOSTS.into_iter().flat_map(|host| {
            [Command::PowerOn(vec![host]), Command::Cloud(CloudCommand::HangAgent(host, false))]
        });
        let repairs = of_hosts
            .chain(NETWORKS.map(Command::MendNetwork))
            .chain([Command::Cloud(CloudCommand::Run(true))]);
        repairs.for_each(|repair| drop(engine.submit(repair)));
        wait(&mut engine, SimDuration::from_secs(1_200))?;
    }
    let is_fresh = |it: &lab_view::cloud::Belief| {
        it.gap.is_some_and(|gap| engine.now().since(gap.from) < SimDuration::from_secs(60))
    };
    let wrong = lab_view::cloud::beliefs(engine.model())
        .into_iter()
        .find(|it| it.agrees != Some(true) && !is_fresh(it));
    wrong.map_or(Ok(()), |it| Err(format!("{it:?}")))
}

#[test]
fn cloud_database_becomes_consistent_after_random_failures() {
    let runs = lab_effort::number_in("SWARM_RUNS").unwrap_or(60);
    let failed: Vec<_> = (0..runs).filter_map(|seed| Some((seed, run_campaign(seed, None).err()?))).collect();
    assert!(failed.is_empty(), "{failed:#?}");
}

#[test]
fn each_injected_cloud_bug_is_detected_by_its_invariant() {
    for (bug, name) in
        [(Bug::IgnoresOpenDisk, "CloudStartsOneCopy"), (Bug::SilenceIsNews, "CloudKnowsOnlyReports")]
    {
        let found = (0..200).find_map(|seed| run_campaign(seed, Some(bug)).err());
        assert!(found.as_ref().is_some_and(|it| it.starts_with(name)), "{bug:?}: {found:?}");
    }
}

#[test]
fn the_exported_script_of_a_scenario_gives_the_same_run() {
    const FOLDERS: [&str; 6] = ["cloud/", "placement/", "health/", "trouble/", "upgrade/", "removal/"];
    let played = |script: &str| {
        let mut session = lab_session::Session::new(lab_session::Start { preset: Preset::Empty, seed: 1 });
        lab_shell::Shell::new().run(script, &mut session);
        session
    };
    for (name, text) in
        lab_tests::scenario::ALL.iter().filter(|(name, _)| FOLDERS.iter().any(|folder| name.contains(folder)))
    {
        let scripts: Vec<&str> =
            text.split("\n\n").filter_map(|block| Some(block.split_once("\n----\n")?.0)).collect();
        let first = played(&scripts.join("\n"));
        assert!(first.played() > 0, "{name}");
        assert_eq!(played(&lab_shell::scenario::write(&first)).digest(), first.digest(), "{name}");
    }
}
