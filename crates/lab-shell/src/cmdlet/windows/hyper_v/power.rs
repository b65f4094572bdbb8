//! Starts, stops, saves and resets VMs, and waits for them (facts: hyper-v §4).

use lab_view::vm::VmState;
use lab_world::command::VmAction;

use super::heartbeat::Heartbeat;
use super::vm::{VM_NAME, VM_OBJECT, pass_thru_vm, selected_vms, wait_on_each_vm, warn_if_in_state};
use crate::cmdlet::prelude::*;
use crate::cmdlet::windows::cluster::bring_online;
use crate::cmdlet::windows::cluster::roles::whole_role::check_vm_start;
use crate::cmdlet::windows::common::wait;
use crate::cmdlet::windows::edit::PASSTHRU;

/// Longer than reading the largest saved memory takes at the assumed 100 MB/s.
const LIMIT: SimDuration = SimDuration::from_secs(3_600);

pub(super) const START_VM: Cmdlet = Cmdlet {
    name: "Start-VM",
    synopsis: "Starts VMs that are off, or resumes them from their saved state, and waits until they are running.",
    signature: &[VM_NAME, VM_OBJECT, PASSTHRU, VM_HOST],
    input: Input::Each,
    changes: true,
    examples: &[Example {
        script: "Use-LabPreset empty -Seed 1\nNew-LabHost HV1 | Out-Null\nInstall-WindowsFeature Hyper-V -ComputerName HV1 -Restart | Out-Null\nEnter-PSSession HV1\nNew-VM TEST1 -MemoryStartupBytes 1GB\nStart-VM TEST1\n(Get-VM TEST1).State",
        output: "Name  State CPUUsage(%) MemoryAssigned(M) Uptime   Status             Version\n----  ----- ----------- ----------------- ------   ------             -------\nTEST1 Off             0                 0 00:00:00 Operating normally 9.0\nRunning",
    }],
    run: Run::Waits(|run| Box::pin(start_vm(run))),
    ..WINDOWS_CMDLET
};

async fn start_vm(run: &mut Invocation<'_>) -> Result<(), ErrorRecord> {
    let named = selected_vms(run, "Name")?;
    for &vm in &named {
        let name = run.world().vms[vm].name.to_string();
        let mut result = Ok(());
        if !warn_if_in_state(run, vm, is_up) && run.should_process(&name) {
            check_vm_start(run, vm, &named);
            result = start(run, vm).await;
        }
        let result = result.map(|()| pass_thru_vm(run, vm));
        run.continue_after(result)?;
    }
    Ok(())
}

/// Starts a VM and waits until it runs.
async fn start(run: &mut Invocation<'_>, vm: VmId) -> Result<(), ErrorRecord> {
    let name = run.world().vms[vm].name.to_string();
    run.set_target_cluster(run.world().cluster_of_vm(vm));
    match run.world().vms[vm].group {
        // The cluster brings it online, as after a start in Hyper-V Manager.
        Some(group) => bring_online(run, &name, &[group]).await?,
        None => run.submit(Command::Vm { vm, action: VmAction::Start })?,
    }
    wait(run, LIMIT, &format!("The start of {name}"), |world| {
        lab_view::vm::vm_state(world, vm) != VmState::Starting
    })
    .await
}

fn is_up(state: VmState) -> bool {
    matches!(state, VmState::Starting | VmState::Running | VmState::Moving | VmState::Blackout)
}

/// Far longer than a node needs to report a stopped VM.
const REPORTED: SimDuration = SimDuration::from_secs(1);
/// How long `-Force` lets a guest shut down (Microsoft's reference of Stop-VM).
const GRACE: SimDuration = SimDuration::from_secs(300);

pub(super) const STOP_VM: Cmdlet = Cmdlet {
    name: "Stop-VM",
    synopsis: "Shuts VMs down, and waits until they are off.",
    signature: &[
        VM_NAME,
        Param::new(
            "TurnOff",
            Kind::Switch,
            "Turns the VM off without shutting down the guest, like pulling the plug.",
        )
        .not_with(&["Save"]),
        Param::new("Save", Kind::Switch, "Saves memory and state to disk instead."),
        Param::new(
            "Force",
            Kind::Switch,
            "Turns the VM off if its guest has not shut down after five minutes, or immediately if the Shutdown integration service is disabled.",
        ),
        VM_OBJECT,
        PASSTHRU,
        VM_HOST,
    ],
    input: Input::Each,
    changes: true,
    examples: &[Example {
        script: "Use-LabPreset two-node-csv -Seed 1\nEnter-PSSession HV1\nGet-VM | Where-Object State -eq Running | Stop-VM -Save\nGet-VM | Select-Object Name, State",
        output: "Name  State\n----  -----\nSQL1  Saved\nTEST1   Off\nWEB1  Saved",
    }],
    run: Run::Waits(|run| Box::pin(stop_vm(run))),
    ..WINDOWS_CMDLET
};

pub(super) const SAVE: Cmdlet = Cmdlet {
    name: "Save-VM",
    synopsis: "Saves the memory and state of VMs to disk, and waits for the save to finish.",
    signature: &[VM_NAME, VM_OBJECT, PASSTHRU, VM_HOST],
    input: Input::Each,
    changes: true,
    examples: &[Example {
        script: "Use-LabPreset cluster -Nodes 2 -Witness Disk -Era 2022\nEnter-PSSession N1\nNew-LabRole APP -Node N1 | Out-Null\n(Save-VM APP -Passthru).State",
        output: "Saved",
    }],
    run: Run::Waits(|run| Box::pin(save(run))),
    ..WINDOWS_CMDLET
};

async fn stop_vm(run: &mut Invocation<'_>) -> Result<(), ErrorRecord> {
    let action = match (run.flag("TurnOff"), run.flag("Save")) {
        (true, _) => VmAction::TurnOff,
        (false, true) => VmAction::Save,
        (false, false) => VmAction::ShutDown,
    };
    stop_each(run, action).await
}

async fn save(run: &mut Invocation<'_>) -> Result<(), ErrorRecord> {
    stop_each(run, VmAction::Save).await
}

async fn stop_each(run: &mut Invocation<'_>, action: VmAction) -> Result<(), ErrorRecord> {
    wait_on_each_vm(run, "Name", async |run, vm| {
        let name = run.world().vms[vm].name.to_string();
        let is_so = match action {
            VmAction::Save => |state| state == VmState::Saved,
            _ => |state| matches!(state, VmState::Off | VmState::Failed),
        };
        if !warn_if_in_state(run, vm, is_so) && run.should_process(&name) {
            let is_forced = action == VmAction::ShutDown && run.flag("Force");
            let action = if is_forced { run.world().forced_shutdown(vm) } else { action };
            if is_forced && action == VmAction::ShutDown && run.world().is_hung(vm) {
                force_off(run, vm).await?
            } else {
                stop(run, vm, action).await?
            }
        }
        pass_thru_vm(run, vm);
        Ok(())
    })
    .await
}

/// Ends a VM whose guest hangs. Its cluster may notice that first, and restart it or leave it failed.
async fn force_off(run: &mut Invocation<'_>, vm: VmId) -> Result<(), ErrorRecord> {
    let runs_again =
        |world: &World| !world.is_hung(vm) && lab_view::vm::vm_state(world, vm) == VmState::Running;
    if run.wait_until(GRACE, |session| runs_again(session.world())).await? {
        stop(run, vm, VmAction::ShutDown).await
    } else if run.world().vm_instance(vm).is_some() {
        stop(run, vm, VmAction::TurnOff).await
    } else {
        let name = &run.world().vms[vm].name;
        run.warn(format!(
            "{name} has failed, and its cluster may start it again. Stop-ClusterGroup keeps it off."
        ));
        Ok(())
    }
}

/// Stops a VM and waits until its cluster knows.
pub(super) async fn stop(run: &mut Invocation<'_>, vm: VmId, action: VmAction) -> Result<(), ErrorRecord> {
    let name = run.world().vms[vm].name.to_string();
    run.submit(Command::Vm { vm, action })?;
    wait(run, LIMIT, &format!("Stopping {name}"), |world| {
        matches!(lab_view::vm::vm_state(world, vm), VmState::Off | VmState::Saved | VmState::Failed)
    })
    .await?;
    run.wait_until(REPORTED, |session| is_known_off(session.world(), vm)).await.map(drop)
}

/// Until the cluster knows that a VM is off, it would refuse to start it and try to move it running.
fn is_known_off(world: &World, vm: VmId) -> bool {
    let group = world.vms[vm].group.and_then(|group| world.group(group));
    group.is_none_or(|group| group.state != GroupState::Online || group.kind.wants_off(vm))
}

pub(super) const RESTART_VM: Cmdlet = Cmdlet {
    name: "Restart-VM",
    synopsis: "Turns running VMs off and starts them again, as the reset button does.",
    signature: &[VM_NAME, VM_OBJECT, WAIT, FORCE, PASSTHRU, VM_HOST],
    input: Input::Each,
    changes: true,
    confirms: Confirms::ByDefault,
    examples: &[Example {
        script: "Use-LabPreset cluster -Nodes 2 -Witness Disk -Era 2022\nEnter-PSSession N1\nNew-LabRole APP -Node N1 | Out-Null\n(Restart-VM APP -Force -Passthru).State",
        output: "Running",
    }],
    run: Run::Waits(|run| Box::pin(restart(run))),
    ..WINDOWS_CMDLET
};

const WAIT: Param =
    Param::new("Wait", Kind::Switch, "Waits until the VMs are running. The lab always waits.");

async fn restart(run: &mut Invocation<'_>) -> Result<(), ErrorRecord> {
    wait_on_each_vm(run, "Name", async |run, vm| {
        let name = run.world().vms[vm].name.to_string();
        if run.should_process(&name) {
            let waiting = run.always_wait();
            stop(run, vm, VmAction::TurnOff).await?;
            drop(waiting);
            check_vm_start(run, vm, &[vm]);
            start(run, vm).await?;
            pass_thru_vm(run, vm);
        }
        Ok(())
    })
    .await
}

pub(super) const WAIT_VM: Cmdlet = Cmdlet {
    name: "Wait-VM",
    synopsis: "Waits until VMs are running and have a heartbeat.",
    notes: &[
        "Without -Timeout, the cmdlet waits for at most an hour. The heartbeat starts as soon as the VM is running, whereas on Windows the guest must boot first.",
    ],
    signature: &[
        VM_NAME,
        VM_OBJECT,
        Param::new(
            "For",
            Kind::Choice(&["Heartbeat", "IPAddress", "Reboot", "MemoryOperations"]),
            "The lab models only Heartbeat, the default.",
        ),
        Param::new("Timeout", Kind::IntIn(-1, 2_147_483_647), "The longest wait, in seconds."),
        Param::new("Delay", Kind::Int, "Has no effect, because the lab checks continuously."),
        PASSTHRU,
        VM_HOST,
    ],
    input: Input::Each,
    changes: true,
    examples: &[Example {
        script: "Use-LabPreset cluster -Nodes 2 -Witness Disk -Era 2022\nEnter-PSSession N1\nNew-LabRole APP -Node N1 | Out-Null\n(Wait-VM APP -Passthru).State",
        output: "Running",
    }],
    run: Run::Waits(|run| Box::pin(wait_for_heartbeat(run))),
    ..WINDOWS_CMDLET
};

async fn wait_for_heartbeat(run: &mut Invocation<'_>) -> Result<(), ErrorRecord> {
    if run.text("For").is_some_and(|what| what != "Heartbeat") {
        run.gap("The lab waits only for the heartbeat of a VM.", "Wait-Lab -Until waits for any condition.");
    }
    let seconds = run.int("Timeout").and_then(|seconds| seconds.try_into().ok());
    let limit = seconds.map_or(LIMIT, SimDuration::from_secs);
    for vm in selected_vms(run, "Name")? {
        let name = run.world().vms[vm].name.clone();
        if !run.should_process(name.as_str()) {
            continue;
        }
        if run.wait_until(limit, |session| has_heartbeat(session, vm)).await? {
            pass_thru_vm(run, vm);
        } else if run.waits() {
            // A gap, because no source says what Windows reports here.
            let message = format!("{name} had no heartbeat within {}.", lab_view::text::span(limit));
            run.write_error(
                ErrorRecord::gap("WaitTimeout", message).hint("Start the VM, or specify a longer -Timeout."),
            );
        }
    }
    Ok(())
}

fn has_heartbeat(session: &Session, vm: VmId) -> bool {
    let world = session.world();
    world.vms.get(vm).is_some() && Heartbeat::of(world, vm) == Some(Heartbeat::Ok)
}
