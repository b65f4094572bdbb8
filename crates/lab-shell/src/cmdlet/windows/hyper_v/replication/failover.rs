//! Test, planned and unplanned failover (facts: replication F1 to F7, C7).

use lab_world::sites::{Action, COMMAND_TIME, Side, State};

use super::{RELATIONSHIP, act_on_each, recovery_points, submit_action};
use crate::cmdlet::prelude::*;
use crate::cmdlet::windows::common::wait;
use crate::cmdlet::windows::edit::{PASSTHRU, not_found};
use crate::cmdlet::windows::hyper_v::vm::{
    OF_VM, VM_OBJECT, on_each_vm, pass_thru_vm, vm_object, vm_part_object, wait_on_each_vm,
};

/// Longer than the last log takes on all but the slowest links.
const PREPARE_LIMIT: SimDuration = SimDuration::from_secs(6 * 3_600);
const POINT: &str = "VMRecoverySnapshot";

pub(super) const START: Cmdlet = Cmdlet {
    name: "Start-VMFailover",
    synopsis: "Fails a VM over to its replica, which Start-VM can then start. It also prepares a planned failover, and starts a test.",
    notes: &[
        "For a planned failover, shut down the primary and run this cmdlet there with -Prepare. Then run it at the replica, followed by Set-VMReplication -Reverse and Start-VM.",
    ],
    signature: &[
        OF_VM,
        Param::new("Prepare", Kind::Switch, "At the primary: sends the last writes for a planned failover.")
            .not_with(&["AsTest", POINT]),
        Param::new(
            "AsTest",
            Kind::Switch,
            "Creates a disconnected test VM from the replica, while replication continues.",
        ),
        Param::new(
            POINT,
            Kind::Any,
            "A recovery point from Get-VMSnapshot, instead of the VM. The default is the latest.",
        )
        .alias(&["VMRecoveryCheckpoint"])
        .from_pipe(Pipe::Type(&["VMSnapshot"])),
        VM_OBJECT,
        RELATIONSHIP.lab_only(&["ReplicationRelationshipType"], "Run it on the server that has the replica."),
        PASSTHRU,
        VM_HOST,
    ],
    input: Input::Each,
    changes: true,
    confirms: Confirms::ByDefault,
    examples: &[
        Example {
            script: "Use-LabPreset two-sites\nInvoke-LabFault SiteLost -Target Main\nEnter-PSSession DR1\nStart-VMFailover SQL1 -Confirm:$false\nStart-VM SQL1\n(Get-VM SQL1).State",
            output: "Running",
        },
        Example {
            script: "Use-LabPreset two-sites\n(Start-VMFailover SQL1 -AsTest -ComputerName DR1 -Confirm:$false).Name",
            output: "SQL1 - Test",
        },
    ],
    run: Run::Waits(|run| Box::pin(start(run))),
    ..WINDOWS_CMDLET
};

/// Submits a failover command, and lets the time pass that it takes.
pub(super) async fn submit_and_wait(
    run: &mut Invocation<'_>,
    vm: VmId,
    action: Action,
) -> Result<bool, ErrorRecord> {
    let is_done = submit_action(run, vm, action)?;
    if is_done {
        run.wait_until(COMMAND_TIME, |_| false).await?;
    }
    Ok(is_done)
}

async fn start(run: &mut Invocation<'_>) -> Result<(), ErrorRecord> {
    if let Some(point) = run.value(POINT).cloned() {
        for name in ["VMName", "ComputerName"] {
            run.replace(name, Value::list(vec![point.member(name)]));
        }
    }
    wait_on_each_vm(run, "VMName", async |run, vm| {
        let (point, test) = (chosen_point(run, vm)?, run.world().vms.next_id());
        let action = match () {
            () if run.flag("Prepare") => Action::Prepare,
            () if run.flag("AsTest") => Action::TestFailover(point),
            () => Action::FailOver(point),
        };
        if !submit_and_wait(run, vm, action).await? {
            return Ok(());
        }
        if run.flag("Prepare") {
            wait_until_prepared(run, vm).await?;
        }
        if run.flag("AsTest") {
            let object = vm_object(run.session(), test);
            run.emit_all(object);
        } else {
            pass_thru_vm(run, vm);
        }
        Ok(())
    })
    .await
}

fn chosen_point(run: &Invocation<'_>, vm: VmId) -> Result<Option<u32>, ErrorRecord> {
    let Some(name) = run.value(POINT).map(|it| it.member("Name").to_string()) else { return Ok(None) };
    let index = recovery_points(run.world(), vm)
        .iter()
        .position(|it| it.get("Name").and_then(Value::as_str) == Some(&name));
    let missing = || {
        not_found(
            format!("The replica has no recovery point '{name}'."),
            "List its current points with Get-VMSnapshot.",
        )
    };
    index.map(|it| Some(it as u32)).ok_or_else(missing)
}

async fn wait_until_prepared(run: &mut Invocation<'_>, vm: VmId) -> Result<(), ErrorRecord> {
    let state = |world: &World| Some(world.replication()?.sending(vm)?.state(Side::Primary));
    wait(run, PREPARE_LIMIT, "Sending the last writes", |world| state(world) != Some(State::Replicating))
        .await?;
    if matches!(state(run.world()), Some(State::Replicating | State::PreparedForFailover)) {
        return Ok(());
    }
    let error = ErrorRecord::refusal(
        Category::InvalidOperation,
        "PrepareFailed",
        "The last writes did not reach the replica.",
    );
    Err(error.hint("Check the state with Get-VMReplication. Stop-VMFailover lets the primary start again."))
}

const PLAIN: &[Param] = &[OF_VM, VM_OBJECT, RELATIONSHIP, PASSTHRU, VM_HOST];

async fn finish(run: &mut Invocation<'_>, action: Action) -> Result<(), ErrorRecord> {
    wait_on_each_vm(run, "VMName", async |run, vm| {
        submit_and_wait(run, vm, action.clone()).await.map(|_| pass_thru_vm(run, vm))
    })
    .await
}

pub(super) const STOP: Cmdlet = Cmdlet {
    name: "Stop-VMFailover",
    synopsis: "Ends a test failover and deletes its VM, or cancels a failover that is not complete. At the primary, it cancels the preparation.",
    signature: PLAIN,
    input: Input::Each,
    changes: true,
    examples: &[Example {
        script: "Use-LabPreset two-sites\nEnter-PSSession DR1\nStart-VMFailover SQL1 -AsTest -Confirm:$false | Out-Null\nStop-VMFailover SQL1\n(Get-VM).Name",
        output: "SQL1",
    }],
    run: Run::Waits(|run| Box::pin(finish(run, Action::CancelFailover))),
    ..WINDOWS_CMDLET
};

pub(super) const COMPLETE: Cmdlet = Cmdlet {
    name: "Complete-VMFailover",
    synopsis: "Makes a failover final, and deletes the other recovery points.",
    confirms: Confirms::ByDefault,
    examples: &[Example {
        script: "Use-LabPreset two-sites\nInvoke-LabFault SiteLost -Target Main\nEnter-PSSession DR1\nStart-VMFailover SQL1 -Confirm:$false\nComplete-VMFailover SQL1 -Confirm:$false\n(Get-VMReplication SQL1).State",
        output: "FailedOver",
    }],
    run: Run::Waits(|run| Box::pin(finish(run, Action::CompleteFailover))),
    ..STOP
};

const ADDRESS_EXAMPLE: &[Example] = &[Example {
    script: "Use-LabPreset two-sites\nEnter-PSSession DR1\nSet-VMNetworkAdapterFailoverConfiguration SQL1 -IPv4Address 10.0.9.20 -IPv4SubnetMask 255.255.255.0\n(Get-VMNetworkAdapterFailoverConfiguration SQL1).IPv4Address",
    output: "10.0.9.20",
}];

pub(super) const SET_ADDRESS: Cmdlet = Cmdlet {
    name: "Set-VMNetworkAdapterFailoverConfiguration",
    synopsis: "Sets the address that the guest of a replica gets in a failover, so that its users find it on another network.",
    signature: &[
        OF_VM,
        Param::new("IPv4Address", Kind::Text, "The address.").required(),
        Param::new("IPv4SubnetMask", Kind::Text, "Accepted."),
        Param::new("IPv4DefaultGateway", Kind::Text, "Accepted."),
        Param::new("IPv4PreferredDNSServer", Kind::Text, "Accepted."),
        VM_OBJECT,
        VM_HOST,
    ],
    examples: ADDRESS_EXAMPLE,
    run: Run::Now(|run| act_on_each(run, &Action::SetFailoverAddress(run.word("IPv4Address").into()))),
    ..STOP
};

pub(super) const GET_ADDRESS: Cmdlet = Cmdlet {
    name: "Get-VMNetworkAdapterFailoverConfiguration",
    synopsis: "Shows the address that the guest of a replica gets in a failover.",
    signature: &[OF_VM, VM_OBJECT, VM_HOST],
    input: Input::Each,
    examples: ADDRESS_EXAMPLE,
    run: Run::Now(|run| {
        on_each_vm(run, "VMName", &|run, vm| {
            let address = run.world().replication().and_then(|it| it.receiving(vm)?.failover_address.clone());
            let object = vm_part_object(run.world(), vm, ADDRESS_VIEW.name).viewed(&ADDRESS_VIEW);
            run.emit(object.with("IPv4Address", address.as_ref().map(Name::as_str)));
            Ok(())
        })
    }),
    ..WINDOWS_CMDLET
};

const ADDRESS_VIEW: View = table(
    "VMNetworkAdapterFailoverSetting",
    "the failover address of a VM",
    &[same("VMName"), same("IPv4Address")],
);
