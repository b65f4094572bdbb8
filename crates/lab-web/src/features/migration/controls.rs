//! The controls with which a live migration of the lab is tried again, and the commands behind them.

use lab_figures::controls::{Control, Settings, Style};
use lab_figures::memory::{TRANSPORTS, WRITE_RATES, megabytes_per_second};
use lab_kernel::SimDuration;
use lab_units::Bytes;
use lab_world::command::{PolicyChange, StopRuleName, WorkloadSpec};
use lab_world::precopy::StopRule;
use lab_world::state::Migration;
use lab_world::transport::Transport;
use lab_world::{Command, World};

const RULES: [StopRuleName; 4] =
    [StopRuleName::HyperV, StopRuleName::Xen, StopRuleName::Qemu, StopRuleName::Vmware];
const RULE_NAMES: [(&str, &str); 4] =
    [("hyper-v", "Hyper-V"), ("xen", "Xen"), ("qemu", "QEMU"), ("vmware", "VMware")];
/// The value of the bandwidth limit that stands for none.
const NO_LIMIT: u32 = u32::MAX;

fn megabytes(bytes: Bytes) -> u32 {
    u32::try_from(bytes.0 >> 20).unwrap_or(u32::MAX)
}

/// What the migration ran with.
pub(super) fn settings(migration: &Migration) -> Settings {
    let Migration { policy, work, transport, .. } = migration;
    let (rule, passes) = match policy.stop {
        StopRule::HyperV { max_passes, .. } => (0, max_passes),
        StopRule::Xen { max_passes, .. } => (1, max_passes),
        StopRule::Qemu { .. } => (2, 0),
        StopRule::Vmware { max_passes, .. } => (3, max_passes),
    };
    Settings::new(&[
        ("writes", megabytes(lab_units::Pages(work.per_second).bytes())),
        ("working-set", megabytes(work.working_set.bytes())),
        ("bandwidth", policy.max_bandwidth.map_or(NO_LIMIT, |rate| megabytes(Bytes(rate.bytes_per_sec())))),
        ("downtime", policy.downtime_limit().map_or(0, |limit| limit.as_millis() as u32)),
        ("passes", passes),
        ("rule", rule),
        ("transport", *transport as u32),
    ])
}

/// Each slider also offers the value that the migration ran with.
pub(super) fn controls(world: &World, migration: &Migration) -> Vec<Control> {
    let used = settings(migration);
    let slider = |key, label, values: &[u32], reads| {
        let mut control = Control::slider(key, label, values, reads);
        if let Err(place) = control.values.binary_search(&used.get(key)) {
            control.values.insert(place, used.get(key));
        }
        control
    };
    let most = megabytes(migration.work.resident.bytes());
    let sizes: Vec<u32> =
        (4..20).map(|power| 1 << power).take_while(|size| *size < most).chain([most]).collect();
    let limit_text = |limit| if limit == NO_LIMIT { "none".to_owned() } else { megabytes_per_second(limit) };
    let mut controls = vec![
        slider("writes", "Write rate", &WRITE_RATES, megabytes_per_second),
        slider("working-set", "Working set", &sizes, |size| Bytes::mib(size.into()).to_string()),
        slider(
            "bandwidth",
            "Bandwidth limit",
            &[5, 12, 25, 50, 75, 100, 250, 500, 1_000, NO_LIMIT],
            limit_text,
        ),
    ];
    // A stop rule that lacks a limit has 0 for it.
    let milliseconds = |ms: u32| lab_view::text::span(SimDuration::from_millis(ms.into()));
    let limits = [
        slider("downtime", "Downtime limit", &[50, 100, 300, 500, 1_000, 2_000, 4_000, 10_000], milliseconds),
        slider("passes", "Pass limit", &[1, 2, 3, 5, 10, 20, 30], |passes| passes.to_string()),
    ];
    controls.extend(limits.into_iter().filter(|control| used.get(control.key) > 0));
    controls.push(Control::choice("rule", "Stop rule", Style::List, &RULE_NAMES));
    let has_choice = world
        .hosts
        .get(migration.from)
        .is_some_and(|host| lab_cluster::host_rules(host.version).compresses_migrations);
    controls.extend(has_choice.then(|| Control::choice("transport", "Transport", Style::List, &TRANSPORTS)));
    controls
}

/// The commands that lead from what the migration ran with to these settings.
pub(super) fn commands(migration: &Migration, wanted: &Settings) -> Vec<Command> {
    let used = settings(migration);
    let changed = |key| Some(wanted.get(key)).filter(|value| *value != used.get(key));
    let pages = |key| changed(key).map(|size| Bytes::mib(size.into()).pages());
    let workload = WorkloadSpec {
        per_second: pages("writes").map_or(migration.work.per_second, |pages| pages.0),
        working_set: pages("working-set").unwrap_or(migration.work.working_set),
        ..migration.work
    };
    let policy = PolicyChange {
        stop_rule: changed("rule").map(|rule| RULES[rule as usize]),
        max_passes: changed("passes"),
        downtime_limit_nanos: changed("downtime").map(|ms| SimDuration::from_millis(ms.into()).as_nanos()),
        max_bandwidth: changed("bandwidth")
            .map(|limit| if limit == NO_LIMIT { 0 } else { Bytes::mib(limit.into()).0 }),
    };
    let commands = [
        (workload != migration.work).then_some(Command::SetWorkload { vm: migration.vm, workload }),
        (policy != PolicyChange::default()).then_some(Command::SetMigrationPolicy(policy)),
        changed("transport")
            .map(|it| Command::SetTransport { host: migration.from, transport: Transport::ALL[it as usize] }),
    ];
    commands.into_iter().flatten().collect()
}

#[cfg(test)]
mod tests {
    use lab_design::BuiltLabs;
    use lab_units::MigrationId;
    use lab_view::moves;

    use super::*;
    use crate::state::lab::Lab;
    use crate::state::route::Route;

    const MOVE: MigrationId = MigrationId(0);

    fn moved() -> Lab {
        let mut lab = Lab::open(&Route::Watch).expect("it opens at once");
        lab.session.advance_by(SimDuration::from_secs(60));
        lab
    }

    fn changes(lab: &Lab, key: &'static str, value: u32) -> Vec<Command> {
        let migration = &lab.session.world().migrations[MOVE];
        commands(migration, &settings(migration).with(&[(key, value)]))
    }

    #[test]
    fn the_lab_accepts_every_value_of_every_control() {
        let lab = moved();
        let migration = &lab.session.world().migrations[MOVE];
        for control in controls(lab.session.world(), migration) {
            for value in control.values {
                let commands = changes(&lab, control.key, value);
                assert_eq!(commands.len(), usize::from(value != settings(migration).get(control.key)));
                assert!(commands.iter().all(|it| lab.session.admit(it).is_ok()), "{} {value}", control.key);
            }
        }
    }

    #[test]
    fn migration_preview_matches_the_run_on_the_new_branch() {
        let mut lab = moved();
        let move_in =
            |session: &lab_session::Session| moves::of_migration(session.world(), MOVE, session.now());
        let (before, changes) = (move_in(&lab.session), changes(&lab, "downtime", 4_000));
        let labs = &mut BuiltLabs::default();
        let mut playing = lab.repeated_migration(MOVE, changes.clone()).unwrap().begin(labs);
        let preview = move_in(
            &std::iter::repeat_with(|| playing.advance(labs)).flatten().next().unwrap().unwrap().session,
        );
        lab.retry_migration(MOVE, "4 s", changes).unwrap();
        lab.session.advance_by(SimDuration::from_secs(120));
        assert_eq!((lab.branch().as_str(), &preview), ("4 s", &move_in(&lab.session)));
        assert!(preview.took() < before.took() && preview.downtime() > before.downtime());
        assert_eq!(lab.compared_branch().map(|it| it.branch.as_str()), Some("main"));
    }

    #[test]
    fn retrying_a_migration_repeats_only_the_commands_issued_during_it() {
        let mut lab = Lab::open(&Route::Watch).expect("it opens at once");
        let (vm, work) = (lab_units::VmId(0), lab.session.world().migrations[MOVE].work);
        lab.session.advance_by(SimDuration::from_secs(3));
        let meanwhile = WorkloadSpec { per_second: work.per_second + 256, ..work };
        lab.submit(Command::SetWorkload { vm, workload: meanwhile }).unwrap();
        lab.session.advance_by(SimDuration::from_secs(120));
        lab.submit(Command::SetWorkload { vm, workload: work }).unwrap();
        lab.retry_migration(MOVE, "4 s", changes(&lab, "downtime", 4_000)).unwrap();
        assert_eq!(lab.session.world().vms[vm].work, work, "the page shows the beginning");
        lab.session.advance_by(SimDuration::from_secs(300));
        assert_eq!(lab.session.world().vms[vm].work, meanwhile);
    }

    #[test]
    fn a_duplicate_branch_name_leaves_the_lab_unchanged() {
        let mut lab = moved();
        let before = (lab.session.now(), lab.session.digest());
        assert!(lab.retry_migration(MOVE, "main", changes(&lab, "passes", 1)).is_err());
        assert_eq!((before, lab.session.branches().len()), ((lab.session.now(), lab.session.digest()), 1));
    }
}
