//! Live migrations, their policy, and what a client feels of them.

use lab_kernel::SimTime;
use lab_units::MigrationId;
use lab_view::availability::Ledger;
use lab_world::command::{PolicyChange, StopRuleName};
use lab_world::precopy::Pass;

use super::common::warn_if_nothing_to_set;
use super::{seconds, span, time_of};
use crate::cmdlet::prelude::*;
use crate::cmdlet::windows::cluster::CLUSTER;

pub(super) const GET_MIGRATION: Cmdlet = Cmdlet {
    name: "Get-LabMigration",
    synopsis: "Shows current and past live migrations, with every pass of the memory copy. LimitedBy names what set the lowest rate: Link, OtherTraffic, OneStream, Compression or Cap.",
    signature: &[Param::new("VMName", Kind::List(&Names::Vm.kind()), "The VMs. The default is all VMs.")
        .at(0)
        .alias(&["Name", "VM"])
        .from_pipe(Pipe::Either)],
    input: Input::Each,
    examples: &[
        Example {
            script: "Use-LabPreset two-node-csv -Era 2008R2 -Seed 1\nMove-ClusterVirtualMachineRole SQL1 -Node HV2 | Out-Null\n$migration = Get-LabMigration SQL1\n$migration | Format-Table State, TotalTimeSeconds, BlackoutSeconds, TransferredBytes\n$migration.Passes",
            output: "State     TotalTimeSeconds BlackoutSeconds TransferredBytes\n-----     ---------------- --------------- ----------------\nCompleted     43.749430173     0.544384948       4918414176\n\nNumber   Pages Bytes        Seconds DirtiedPages\n------   ----- -----        ------- ------------\n     1 1048576 4 GB    36.266089772       115410\n     2  115410 452 MB   3.991574689        27392\n     3   27392 107 MB   0.947380764         7066\n     4    7066 27.7 MB  0.244384948            0",
        },
        Example {
            script: "Use-LabPreset two-node-csv -Era 2022 -Seed 1\nGet-LabNetwork | ForEach-Object { Set-LabNetwork $_.Name -Bandwidth 25Gbps }\nMove-ClusterVirtualMachineRole SQL1 -Node HV2 | Out-Null\n(Get-LabMigration SQL1).LimitedBy",
            output: "Compression",
        },
    ],
    run: Run::Now(get_migration),
    ..LAB_CMDLET
};

fn get_migration(run: &mut Invocation<'_>) -> Result<(), ErrorRecord> {
    let mut vms = Vec::new();
    for name in run.texts("VMName") {
        vms.push(find::vm_or_role(run.world(), &name)?);
    }
    let wanted = |vm| vms.is_empty() || vms.contains(vm);
    let found: Vec<MigrationId> = run
        .world()
        .migrations
        .iter()
        .filter(|(_, migration)| wanted(&migration.vm))
        .map(|(id, _)| id)
        .collect();
    for id in found {
        let object = migration_object(run, id);
        run.emit(object);
    }
    Ok(())
}

const MIGRATION_VIEW: View = table(
    "LabMigration",
    "a migration",
    &[
        same("VMName"),
        same("SourceHost"),
        same("DestinationHost"),
        same("State"),
        same("TotalTimeSeconds"),
        same("BlackoutSeconds"),
        size("TransferredBytes", "TransferredBytes"),
    ],
);

fn migration_object(run: &mut Invocation<'_>, id: MigrationId) -> Object {
    let now = run.session().now();
    let world = run.world();
    let view = lab_view::migration::migration(world, id, now).expect("the migration is in the world");
    let passes: Vec<Object> = world.migrations[id].passes.iter().map(pass_object).collect();
    Object::of(&MIGRATION_VIEW)
        .with("VMName", view.name.as_str())
        .with("Kind", "Live")
        .with("SourceHost", view.from.as_str())
        .with("DestinationHost", view.to.as_str())
        .with("State", view.stage.word())
        .with("TotalTimeSeconds", exact_seconds(view.took))
        .with("BlackoutSeconds", view.blackout.map(exact_seconds))
        .with("TransferredBytes", view.sent.0)
        .with("Passes", Value::from(passes))
        .with("Network", view.network.as_str())
        .with("LimitedBy", world.migrations[id].bottleneck.map(|(_, limit)| limit.word()))
        .with("Explanation", view.sentence)
}

const MIGRATION_PASS_VIEW: View = table(
    "LabMigrationPass",
    "a pass of a migration",
    &[same("Number"), same("Pages"), size("Bytes", "Bytes"), same("Seconds"), same("DirtiedPages")],
);

fn pass_object(pass: &Pass) -> Object {
    Object::of(&MIGRATION_PASS_VIEW)
        .with("Number", pass.number)
        .with("Pages", pass.sent.0)
        .with("Bytes", pass.bytes.0)
        .with("Seconds", exact_seconds(pass.took))
        .with("DirtiedPages", pass.dirtied.0)
}

fn exact_seconds(span: SimDuration) -> f64 {
    span.as_secs_f64()
}

pub(super) const STOP_MIGRATION: Cmdlet = Cmdlet {
    name: "Stop-LabMigration",
    synopsis: "Cancels the live migration of a VM, which keeps running on its current host.",
    signature: &[Param::new("VMName", Kind::List(&Names::Vm.kind()), "The VMs.")
        .at(0)
        .required()
        .alias(&["Name", "VM"])
        .from_pipe(Pipe::Either)],
    input: Input::Each,
    changes: true,
    examples: &[Example {
        script: "Use-LabPreset two-node-csv -Seed 1\nMove-ClusterVirtualMachineRole SQL1 -Node HV2 -Wait 0 | Out-Null\nStart-Sleep 3\nStop-LabMigration SQL1",
        output: "",
    }],
    run: Run::Now(stop_migration),
    ..LAB_CMDLET
};

fn stop_migration(run: &mut Invocation<'_>) -> Result<(), ErrorRecord> {
    for name in run.texts("VMName") {
        let vm = find::vm_or_role(run.world(), &name)?;
        let migration = run.world().migration_of(vm).ok_or_else(|| error_of(&Refusal::MigrationEnded))?;
        run.carry_out(&name, Command::CancelMigration(migration))?;
    }
    Ok(())
}

pub(super) const SET_MIGRATION_NETWORK: Cmdlet = Cmdlet {
    name: "Set-LabMigrationNetwork",
    synopsis: "Selects and orders the networks that live migrations may use, like Live Migration Settings in Failover Cluster Manager. If you name no networks, the cluster chooses them.",
    signature: &[
        Param::new("Network", Kind::List(&Names::Network.kind()), "The networks, in order of preference.")
            .at(0),
        CLUSTER,
    ],
    changes: true,
    examples: &[Example {
        script: "Use-LabPreset two-node-csv -Seed 1\nSet-LabMigrationNetwork Management\nMove-ClusterVirtualMachineRole WEB1 -Node HV2 -Wait 3s | Out-Null\n(Get-LabEvent -About WEB1 | Where-Object Message -like '*Management*').Id",
        output: "WARNING: Moving WEB1 has not finished after 3 s. It continues as simulated time passes.\n20413",
    }],
    run: Run::Now(set_migration_network),
    ..LAB_CMDLET
};

fn set_migration_network(run: &mut Invocation<'_>) -> Result<(), ErrorRecord> {
    let names = run.texts("Network");
    let networks =
        names.iter().map(|name| find::network(run.world(), name)).collect::<Result<Vec<_>, ErrorRecord>>()?;
    run.carry_out("the live migration networks", Command::SetMigrationNetworks(networks)).map(drop)
}

pub(super) const SET_MIGRATION_POLICY: Cmdlet = Cmdlet {
    name: "Set-LabMigrationPolicy",
    synopsis: "Sets the rule that determines when future live migrations stop copying memory and switch over.",
    signature: &[
        Param::new(
            "StopRule",
            Kind::Choice(&["HyperV", "Xen", "Qemu", "Vmware"]),
            "The stop rule, with its default limits. Memory is compressed only under HyperV.",
        ),
        Param::new("MaxPasses", Kind::IntIn(1, 1_000_000), "The maximum number of copy passes."),
        Param::new("DowntimeLimit", Kind::Duration, "The target for the longest blackout."),
        Param::new("MaxBandwidth", Kind::Size, "The bandwidth limit of one migration, in bytes per second."),
        Param::new(
            "AutoConverge",
            Kind::Bool,
            "Throttles a guest that changes memory faster than it can be copied. QEMU only.",
        ),
        Param::new("Xbzrle", Kind::Bool, "Sends only the changes to a page that was sent before. QEMU only."),
        Param::new("NoBandwidthLimit", Kind::Switch, "Removes the bandwidth limit.")
            .not_with(&["MaxBandwidth"]),
    ],
    changes: true,
    examples: &[Example { script: "Set-LabMigrationPolicy -StopRule Qemu -DowntimeLimit 100ms", output: "" }],
    run: Run::Now(set_migration_policy),
    ..LAB_CMDLET
};

pub(crate) const fn rule_word(rule: StopRuleName) -> &'static str {
    match rule {
        StopRuleName::HyperV => "HyperV",
        StopRuleName::Xen => "Xen",
        StopRuleName::Qemu => "Qemu",
        StopRuleName::Vmware => "Vmware",
    }
}

fn set_migration_policy(run: &mut Invocation<'_>) -> Result<(), ErrorRecord> {
    // An exported script may hold the empty command.
    if !run.preferences().is_replay() && warn_if_nothing_to_set(run) {
        return Ok(());
    }
    let cap = run.bytes("MaxBandwidth").map(|bytes| bytes.0);
    if cap == Some(0) {
        return Err(error_of(&Refusal::PolicyWithoutBandwidth));
    }
    let rules = [StopRuleName::HyperV, StopRuleName::Xen, StopRuleName::Qemu, StopRuleName::Vmware];
    let change = PolicyChange {
        stop_rule: rules.into_iter().find(|rule| run.text("StopRule") == Some(rule_word(*rule))),
        max_passes: run.count("MaxPasses"),

        downtime_limit_nanos: run.duration("DowntimeLimit").map(|limit| limit.nanos().unsigned_abs()),
        // In the command, zero means no cap.
        max_bandwidth: if run.flag("NoBandwidthLimit") { Some(0) } else { cap },
    };
    let option = |name| run.value(name).is_some().then(|| run.flag(name));
    let (slow, differences) = (option("AutoConverge"), option("Xbzrle"));
    if slow.is_none() && differences.is_none() {
        return run.carry_out("the migration policy", Command::SetMigrationPolicy(change)).map(drop);
    }
    if change != PolicyChange::default() {
        run.carry_out("the migration policy", Command::SetMigrationPolicy(change))?;
    }
    run.carry_out("the migration policy", Command::SetMigrationOptions { slow, differences }).map(drop)
}

pub(super) const GET_CLIENT: Cmdlet = Cmdlet {
    name: "Get-LabClient",
    synopsis: "Shows what a client PC on the VM's network observes: lost pings, and the effect on a TCP session, a file copy and a monitor's heartbeat.",
    signature: &[
        Param::new(
            "VMName",
            Kind::List(&Names::Vm.kind()),
            "The VMs. The default is every VM that clients can reach.",
        )
        .at(0)
        .alias(&["Name", "VM"])
        .from_pipe(Pipe::Either),
        Param::new(
            "Since",
            Kind::Duration,
            "The time in the run at which to start observing. The default is the VM's first start.",
        ),
    ],
    input: Input::Each,
    examples: &[Example {
        script: "Use-LabPreset two-node-csv -Seed 1\nMove-ClusterVirtualMachineRole WEB1 -Node HV2 -MigrationType Quick | Out-Null\nGet-LabClient WEB1 | Format-List VMName, PingsLost, LongestOutageSeconds, Session, SessionBreaks, HeartbeatAlarms",
        output: "VMName               : WEB1\nPingsLost            : 39\nLongestOutageSeconds : 38.19549564\nSession              : Connected\nSessionBreaks        : 1\nHeartbeatAlarms      : 1",
    }],
    run: Run::Now(get_client),
    ..LAB_CMDLET
};

fn get_client(run: &mut Invocation<'_>) -> Result<(), ErrorRecord> {
    let since = run.duration("Since").and_then(span).map(|span| SimTime::ZERO + span);
    let names = run.texts("VMName");
    let mut chosen: Vec<VmId> = Vec::new();
    for name in &names {
        match find::vm_or_role(run.world(), name) {
            Ok(vm) => chosen.push(vm),
            Err(error) => run.write_error(error),
        }
    }
    if names.is_empty() {
        chosen = run.world().vms.ids().collect();
    }
    // In a pipeline this runs once for each VM, and a ledger of one VM is much cheaper.
    let mut ledger = if let [vm] = chosen[..] { Ledger::only(vm) } else { Ledger::default() };
    let session = run.session();
    ledger.catch_up(session.world(), session.log());
    let now = session.now();
    for vm in chosen {
        match lab_view::client::client_in(run.world(), &ledger, vm, since, now) {
            Some(view) => run.emit(client_object(&view)),
            None if names.is_empty() => (),
            None => {
                let message = format!("No client reaches {}.", run.world().vms[vm].name);
                let hint = "The VM has never run, or its virtual switch has no external network.";
                let error = ErrorRecord::refusal(Category::InvalidOperation, "NoClient", message).hint(hint);
                run.write_error(error);
            }
        }
    }
    Ok(())
}

const CLIENT_VIEW: View = plain("LabClient", "a client");

fn client_object(view: &lab_view::client::ClientView) -> Object {
    let seen = &view.seen;
    let session = match (view.answers, view.outages.last()) {
        (true, _) | (false, None) => "Connected",
        (false, Some(last)) if seen.broken.last().is_some_and(|broken| *broken >= last.from) => "Broken",
        (false, Some(_)) => "Waiting",
    };
    let broken: Vec<Value> = seen.broken.iter().map(|at| time_of(*at).into()).collect();
    Object::of(&CLIENT_VIEW)
        .with("VMName", view.name.as_str())
        .with("Network", view.network.as_str())
        .with("Answers", view.answers)
        .with("PingsSent", seen.pings.0)
        .with("PingsLost", seen.pings.1)
        .with("LongestOutageSeconds", seconds(seen.longest))
        .with("Session", session)
        .with("SessionStalledSeconds", seconds(seen.stalled))
        .with("Retransmissions", seen.retransmissions)
        .with("SessionBreaks", seen.broken.len() as u64)
        .with("BrokenAt", Value::list(broken))
        .with("FileCopiedBytes", seen.copied.0)
        .with("HeartbeatsMissed", seen.heartbeats.1)
        .with("HeartbeatAlarms", seen.alarms)
}
