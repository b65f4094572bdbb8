//! The iSCSI targets of an array.

use lab_world::command::TargetSpec;

use super::common::submit_for_each;
use crate::cmdlet::prelude::*;

pub(super) const NEW: Cmdlet = Cmdlet {
    name: "New-LabIscsiTarget",
    synopsis: "Presents an array's LUNs through one iSCSI target.",
    signature: &[
        Param::new("Array", Names::Array.kind(), "Whose LUNs.").at(0).required(),
        Param::new("Lun", Kind::List(&Names::Lun.kind()), "Which LUNs.").at(1).required(),
        Param::new(
            "AllowMultipleConnections",
            Kind::Switch,
            "Allows several hosts to log in at the same time, as a cluster requires.",
        ),
        Param::new("Force", Kind::Switch, "Creates the target even if the first LUN already has one."),
    ],
    changes: true,
    examples: &[Example {
        script: "New-LabNetwork Storage -Subnet 10.0.2.0/24 | Out-Null\nNew-LabArray ARRAY1 -Kind iSCSI -Pool 4TB -Network Storage | Out-Null\nNew-LabLun ARRAY1 -Name Quorum -Size 1GB | Out-Null\nNew-LabIscsiTarget ARRAY1 -Lun Quorum -AllowMultipleConnections",
        output: "NodeAddress                            Lun      AllowMultipleConnections\n-----------                            ---      ------------------------\niqn.2009-10.lab.wolfpack:array1-quorum {Quorum}                     True",
    }],
    run: Run::Now(new_target),
    ..LAB_CMDLET
};

const ISCSI_TARGET_VIEW: View = plain("LabIscsiTarget", "an iSCSI target");

fn new_target(run: &mut Invocation<'_>) -> Result<(), ErrorRecord> {
    let array = find::array(run.world(), &run.word("Array"))?;
    let names = run.texts("Lun");
    let luns: Result<Vec<_>, ErrorRecord> = names.iter().map(|name| find::lun(run.world(), name)).collect();
    let multiple = run.flag("AllowMultipleConnections");
    let target = run.world().targets.next_id();
    let spec = TargetSpec { array, luns: luns?, multiple };
    let first = spec.luns.first().copied();
    let command = Command::AddTarget(spec);
    run.admit(&command)?;
    // Repeating the command would create a second target with a numeric suffix.
    let taken = first.filter(|_| !run.flag("Force")).and_then(|first| run.world().target_of(array, first));
    if let Some(taken) = taken {
        return Err(error_of(&Refusal::NameTaken(taken))
            .hint("The LUN already has a target. Use -Force to create another."));
    }
    if run.carry_out(&run.word("Array"), command)? {
        let address = run.world().targets[target].iqn.to_string();
        let object = Object::of(&ISCSI_TARGET_VIEW)
            .with("NodeAddress", address)
            .with("Lun", names)
            .with("AllowMultipleConnections", multiple);
        run.emit(object);
    }
    Ok(())
}

pub(super) const SET: Cmdlet = Cmdlet {
    name: "Set-LabIscsiTarget",
    synopsis: "Sets the secret that initiators must supply to a target (one-way CHAP). Without -ChapSecret, the target requires no secret.",
    signature: &[
        Param::new("NodeAddress", Names::Target.kind(), "The target's qualified name.")
            .at(0)
            .required()
            .from_pipe(Pipe::Either),
        Param::new("ChapSecret", Kind::Text, "The secret."),
    ],
    input: Input::Each,
    changes: true,
    examples: &[Example {
        script: "Use-LabPreset two-node-csv -Seed 1\nSet-LabIscsiTarget iqn.2009-10.lab.wolfpack:array1-quorum -ChapSecret 'twelve letters'",
        output: "",
    }],
    run: Run::Now(set_target),
    ..LAB_CMDLET
};

fn set_target(run: &mut Invocation<'_>) -> Result<(), ErrorRecord> {
    let address = run.word("NodeAddress");
    let target = find::target(run.world(), &address)?;
    let secret = run.text("ChapSecret").map(Into::into);
    run.carry_out(&address, Command::SetChap { target, secret }).map(drop)
}

pub(super) const REMOVE: Cmdlet = Cmdlet {
    name: "Remove-LabIscsiTarget",
    synopsis: "Deletes an iSCSI target that has no sessions. Its LUNs remain.",
    signature: &[Param::new(
        "NodeAddress",
        Kind::List(&Names::Target.kind()),
        "The target's qualified name.",
    )
    .at(0)
    .required()
    .from_pipe(Pipe::Either)],
    input: Input::Each,
    changes: true,
    examples: &[Example {
        script: "Use-LabPreset two-node-csv -Seed 1\nNew-LabLun ARRAY1 -Name Data -Size 10GB | Out-Null\nNew-LabIscsiTarget ARRAY1 -Lun Data | Out-Null\nRemove-LabIscsiTarget iqn.2009-10.lab.wolfpack:array1-data",
        output: "",
    }],
    run: Run::Now(|run| submit_for_each(run, "NodeAddress", find::target, Command::RemoveTarget)),
    ..LAB_CMDLET
};
