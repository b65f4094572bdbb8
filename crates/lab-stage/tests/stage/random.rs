//! Random labs of 1 to 8 hosts, in the middle of some trouble.

use lab_cluster::{MoveKind, Order};
use lab_kernel::{Rng, SimDuration};
use lab_session::{Session, Start};
use lab_shell::Shell;
use lab_world::preset::Preset;

pub(crate) fn lab(seed: u64) -> Session {
    let mut dice = Dice(Rng::stream(seed, "stage"));
    let mut session = Session::new(Start { preset: Preset::Empty, seed });
    crate::situations::run(&mut session, &format!("{} -Seed {seed}", random_preset(&mut dice)));
    // A random command is often refused, which does no harm.
    let mut shell = Shell::new();
    shell.run("$LabWaitPreference = 'None'", &mut session);
    if session.world().vms.is_empty() {
        for number in 0..dice.0.below(7) {
            let name = dice.pick(&["SQL", "WEB", "Accounting-Database-"]);
            let host = dice.pick(&host_names(&session));
            crate::situations::run(
                &mut session,
                &format!("New-LabRole {name}{number} -Node {host} -Memory 2GB"),
            );
        }
    }
    for _ in 0..dice.0.below(4) {
        apply_random_fault(&mut dice, &mut shell, &mut session);
        session
            .advance_by(SimDuration::from_millis(dice.pick(&[500, 3_000, 8_000, 22_000, 40_000, 100_000])));
    }
    session
}

struct Dice(Rng);

impl Dice {
    fn pick<T: Clone>(&mut self, from: &[T]) -> T {
        from[self.0.below(from.len() as u32) as usize].clone()
    }
}

fn random_preset(dice: &mut Dice) -> String {
    let (nodes, version) = (1 + dice.0.below(8), dice.pick(&["2012R2", "2016", "2022"]));
    let witness = dice.pick(&[
        "None",
        "Disk",
        "FileShare",
        "DiskOnly",
        if version == "2012R2" { "Disk" } else { "Cloud" },
    ]);
    let (luns, vms) = (1 + dice.0.below(6), 1 + dice.0.below(5 * nodes));
    let preset = match dice.0.below(12) {
        0..=3 => format!("cluster -Nodes {nodes} -Witness {witness} -Era {version}"),
        4..=6 => format!("datacenter -Nodes {nodes} -Luns {luns} -Vms {vms} -Era {version}"),
        7 | 8 => format!("two-node-csv -Era {version}"),
        9 => format!("guest-cluster -Hosts {} -Era {version}", nodes.clamp(2, 4)),
        10 => format!("three-designs -Era {version}"),
        _ => "cloud".to_owned(),
    };
    format!("Use-LabPreset {preset}")
}

fn host_names(session: &Session) -> Vec<String> {
    session.world().hosts.values().map(|host| host.name.to_string()).collect()
}

fn apply_random_fault(dice: &mut Dice, shell: &mut Shell, session: &mut Session) {
    let hosts = host_names(session);
    let networks: Vec<String> =
        session.world().networks.values().map(|it| format!("'{}'", it.name)).collect();
    let (host, network) = (dice.pick(&hosts), dice.pick(&networks));
    let line = match dice.0.below(13) {
        0 | 1 => format!("Stop-LabHost {host} -TurnOff"),
        2 | 3 => {
            let (these, those) = hosts.split_at(dice.0.below(hosts.len() as u32).max(1) as usize);
            let (networks, these, those) = (networks.join(","), these.join(","), those.join(","));
            format!("{networks} | ForEach-Object {{ Disable-LabNetwork $_ -Between {these} -And {those} }}")
        }
        4 => format!("Invoke-LabFault NetworkDown -Target {network}"),
        5 => format!("Invoke-LabFault StoragePathLost -Target {host}"),
        6 => format!("Invoke-LabFault {} -Target {host}", dice.pick(&["ClusterServiceKilled", "NodeHung"])),
        7 => {
            dice.pick(&["Invoke-LabFault WitnessLost", "Invoke-LabFault ArrayDown -Target ARRAY1"]).to_owned()
        }
        8 => format!("Disable-NetAdapter -Name {network} -CimSession {host} -Confirm:$false"),
        9 => format!("Suspend-ClusterNode {host} -Drain"),
        _ => return move_role(dice, session),
    };
    shell.run(&line, session);
}

fn move_role(dice: &mut Dice, session: &mut Session) {
    let roles: Vec<_> = session.world().vms.values().filter_map(|vm| vm.group).collect();
    if !roles.is_empty() {
        let kind = dice.pick(&[MoveKind::Live, MoveKind::Live, MoveKind::Quick]);
        _ = session.submit(lab_world::Command::Cluster(Order::Move {
            group: dice.pick(&roles),
            to: None,
            kind,
        }));
    }
}
