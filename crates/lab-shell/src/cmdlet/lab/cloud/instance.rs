//! Jobs for instances of the cloud. The aliases are the names of CloudStack's API.

use lab_cloud::{Call, Verb};
use lab_world::cloud::CloudCommand;

use super::setup::name;
use crate::cmdlet::prelude::*;

const INSTANCE: Param = Param::new("Name", Kind::Text, "The display name or internal name of the instance.")
    .at(0)
    .required()
    .from_pipe(Pipe::Either);
/// Longer than the server's job timeout.
const LIMIT: SimDuration = SimDuration::from_secs(3_600);

pub(crate) const NEW: Cmdlet = Cmdlet {
    name: "New-LabCloudInstance",
    aliases: &["deployVirtualMachine"],
    synopsis: "Creates an instance and starts it.",
    signature: &[
        Param::new("Name", Kind::Text, "The name.").at(0).required(),
        Param::new("Offering", Kind::Text, "The compute offering.").required(),
        Param::new(
            "HostName",
            Names::Host.kind(),
            "The host to run on. By default, the management server chooses one.",
        ),
    ],
    changes: true,
    examples: &[Example {
        script: "Use-LabPreset cloud -Seed 1\nNew-LabCloudInstance WEB1 -Offering 'HA Offering'\n(Get-ClusterGroup i-4-7-VM).Priority",
        output: "2000",
    }],
    run: Run::Waits(|run| Box::pin(deploy(run))),
    ..LAB_CMDLET
};

pub(crate) const START: Cmdlet = Cmdlet {
    name: "Start-LabCloudInstance",
    aliases: &["startVirtualMachine"],
    synopsis: "Starts an instance. If that fails on one host, the server tries the others.",
    signature: &[INSTANCE],
    input: Input::Each,
    changes: true,
    examples: &[Example {
        script: "Use-LabPreset cloud -Seed 1\nStop-LabCloudInstance VM1\nStart-LabCloudInstance VM1\n(Get-LabCloudInstance VM1).State",
        output: "Running",
    }],
    run: Run::Waits(|run| Box::pin(act_on_instance(run, Verb::Start))),
    ..LAB_CMDLET
};

pub(crate) const STOP: Cmdlet = Cmdlet {
    name: "Stop-LabCloudInstance",
    aliases: &["stopVirtualMachine"],
    synopsis: "Shuts an instance down.",
    signature: &[
        INSTANCE,
        Param::new(
            "Forced",
            Kind::Switch,
            "Marks the instance as stopped even if its host does not respond.",
        ),
    ],
    input: Input::Each,
    changes: true,
    examples: &[Example {
        script: "Use-LabPreset cloud -Seed 1\nStop-LabCloudInstance VM1\n(Get-LabCloudInstance VM1).State",
        output: "Stopped",
    }],
    run: Run::Waits(|run| {
        Box::pin(act_on_instance(run, if run.flag("Forced") { Verb::ForceStop } else { Verb::Stop }))
    }),
    ..LAB_CMDLET
};

pub(crate) const MOVE: Cmdlet = Cmdlet {
    name: "Move-LabCloudInstance",
    aliases: &["migrateVirtualMachine"],
    synopsis: "Live-migrates an instance to another host in its cluster.",
    signature: &[INSTANCE, Param::new("HostName", Names::Host.kind(), "The destination.").at(1).required()],
    input: Input::Each,
    changes: true,
    examples: &[Example {
        script: "Use-LabPreset cloud -Seed 1\nMove-LabCloudInstance VM1 HV17\n(Get-LabCloudInstance VM1).HostName",
        output: "HV17",
    }],
    run: Run::Waits(|run| {
        Box::pin(async move {
            act_on_instance(run, Verb::Migrate(find::host(run.world(), &run.word("HostName"))?)).await
        })
    }),
    ..LAB_CMDLET
};

pub(crate) const VOLUME: Cmdlet = Cmdlet {
    name: "Move-LabCloudVolume",
    aliases: &["migrateVolume"],
    synopsis: "Moves the disk of an instance to other primary storage.",
    signature: &[INSTANCE, Param::new("Storage", Kind::Text, "The destination.").at(1).required()],
    input: Input::Each,
    changes: true,
    examples: &[Example {
        script: "Use-LabPreset cloud -Seed 1\nAdd-LabCloudPrimaryStorage PS2 -Protocol SMB -Path '\\\\FS1\\Primary' -ClusterName CI1\nMove-LabCloudVolume VM1 PS2\n(Get-LabCloudInstance VM1).Storage",
        output: "PS2",
    }],
    run: Run::Waits(|run| Box::pin(act_on_instance(run, Verb::MigrateVolume(name(run, "Storage"))))),
    ..LAB_CMDLET
};

pub(crate) const REMOVE: Cmdlet = Cmdlet {
    name: "Remove-LabCloudInstance",
    aliases: &["destroyVirtualMachine"],
    synopsis: "Destroys an instance. Its VM stays on the host, switched off.",
    signature: &[INSTANCE],
    input: Input::Each,
    changes: true,
    examples: &[Example {
        script: "Use-LabPreset cloud -Seed 1\nRemove-LabCloudInstance VM1\n(Get-LabCloudInstance VM1).State",
        output: "Destroyed",
    }],
    run: Run::Waits(|run| Box::pin(act_on_instance(run, Verb::Destroy))),
    ..LAB_CMDLET
};

async fn deploy(run: &mut Invocation<'_>) -> Result<(), ErrorRecord> {
    let host = run.text("HostName").map(|host| find::host(run.world(), host)).transpose()?;
    run_job(run, Call::Deploy(name(run, "Name"), name(run, "Offering"), host)).await
}

async fn act_on_instance(run: &mut Invocation<'_>, verb: Verb) -> Result<(), ErrorRecord> {
    run_job(run, Call::Instance(name(run, "Name"), verb)).await
}

/// Waits for the end of the job, as CloudMonkey does.
async fn run_job(run: &mut Invocation<'_>, call: Call) -> Result<(), ErrorRecord> {
    let name = run.word("Name");
    let is_given = run.carry_out(&name, Command::Cloud(CloudCommand::Call(call)))?;
    let at = run.world().cloud.as_ref().and_then(|cloud| cloud.server.find(&name));
    let Some(at) = at.filter(|_| is_given && run.waits()) else { return Ok(()) };
    run.wait_until(LIMIT, |lab| lab.world().cloud.iter().all(|cloud| !cloud.server.instance(at).is_busy()))
        .await?;
    let session = &*run.session();
    let failure = lab_view::cloud::failure(session.world(), session.log(), at);
    failure.map_or(Ok(()), |why| {
        Err(ErrorRecord::refusal(Category::InvalidOperation, "CloudJobFailed", why)
            .hint("Compare-LabCloud shows where the management server's records are wrong."))
    })
}
