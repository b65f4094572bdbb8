//! LUNs and their masking.

use lab_world::command::{GuestSan, LunSpec};
use lab_world::hardware::HardwareEdit;

use super::common::{LUNS, NEW_NAME, edit_part, submit_for_each};
use super::flag_or_true;
use crate::cmdlet::prelude::*;

pub(super) const NEW: Cmdlet = Cmdlet {
    name: "New-LabLun",
    synopsis: "Creates a LUN in an array's pool. No host sees the LUN until you run Grant-LabLun.",
    signature: &[
        Param::new("Array", Names::Array.kind(), "The array.").at(0).required(),
        Param::new("Name", Kind::Text, "The name.").at(1).required(),
        Param::new("Size", Kind::Size, "The size that hosts see.").at(2).required(),
        Param::new("Thin", Kind::Switch, "Allocates blocks from the pool only as they are written."),
        Param::new(
            "PersistentReservation",
            Kind::Switch,
            "Supports SCSI-3 persistent reservations. This is on by default; add :$false to turn it off.",
        ),
        Param::new("Alua", Kind::Switch, "Reports preferred paths (ALUA)."),
    ],
    changes: true,
    examples: &[Example {
        script: "New-LabArray ARRAY1 -Kind FibreChannel -Pool 4TB | Out-Null\nNew-LabLun ARRAY1 -Name Volume1 -Size 500GB",
        output: "Name    Array  Size   Thin  PersistentReservation\n----    -----  ----   ----  ---------------------\nVolume1 ARRAY1 500 GB False True",
    }],
    run: Run::Now(new_lun),
    ..LAB_CMDLET
};

const LUN_VIEW: View = table(
    "LabLun",
    "a LUN",
    &[same("Name"), same("Array"), size("Size", "Size"), same("Thin"), same("PersistentReservation")],
);

fn new_lun(run: &mut Invocation<'_>) -> Result<(), ErrorRecord> {
    let array = find::array(run.world(), &run.word("Array"))?;
    let name = run.word("Name");
    let spec = LunSpec {
        array,
        name: name.as_str().into(),
        size: run.bytes("Size").unwrap_or_default(),
        thin: run.flag("Thin"),
        persistent_reservation: flag_or_true(run, "PersistentReservation"),
        alua: run.flag("Alua"),
    };
    let object = Object::of(&LUN_VIEW)
        .with("Name", name.as_str())
        .with("Array", run.world().arrays[array].name.as_str())
        .with("Size", spec.size.0)
        .with("Thin", spec.thin)
        .with("PersistentReservation", spec.persistent_reservation);
    if run.carry_out(&name, Command::AddLun(spec))? {
        run.emit(object);
    }
    Ok(())
}

pub(super) const GET: Cmdlet = Cmdlet {
    name: "Get-LabLun",
    synopsis: "Lists the LUNs with their allocated space and the hosts that reach them.",
    signature: &[Param::new(
        "Name",
        Kind::List(&Names::Lun.kind()),
        "Only these names. Wildcards are allowed.",
    )
    .at(0)
    .from_pipe(Pipe::Either)],
    input: Input::Each,
    examples: &[Example {
        script: "Use-LabPreset two-node-csv -Seed 1\nGet-LabLun Volume1 | Format-List Name, Allocated, Purpose, ReachedBy, Damaged",
        output: "Name      : Volume1\nAllocated : 536870912000\nPurpose   : Cluster Shared Volume\nReachedBy : {HV1, HV2}\nDamaged   : False",
    }],
    run: Run::Now(get_luns),
    ..LAB_CMDLET
};

const LUN_STATE_VIEW: View = plain("LabLunState", "the state of a LUN");

fn get_luns(run: &mut Invocation<'_>) -> Result<(), ErrorRecord> {
    let arrays = lab_view::storage::arrays(run.world());
    let all: Vec<_> = arrays
        .into_iter()
        .flat_map(|array| array.luns)
        .filter(|lun| run.world().vhd_of(lun.id).is_none())
        .map(|lun| (lun.name.clone(), lun))
        .collect();
    for lun in select_by_name(run, "Name", "LUN", &all)? {
        let world = run.world();
        let reached: Vec<String> =
            lun.reached_by.iter().map(|host| world.host_name(*host).to_string()).collect();
        let object = Object::of(&LUN_STATE_VIEW)
            .with("Name", lun.name.as_str())
            .with("ClusterDisk", world.name_in_cluster(lun.id).map(ToString::to_string))
            .with("Size", lun.size.0)
            .with("Allocated", world.luns[lun.id].allocated.0)
            .with("Purpose", lun.purpose.words())
            .with("ReachedBy", reached)
            .with("Damaged", lun.damaged);
        run.emit(object);
    }
    Ok(())
}

pub(super) const SET: Cmdlet = Cmdlet {
    name: "Set-LabLun",
    synopsis: "Changes the size or name of a LUN.",
    signature: &[
        Param::new("Name", Names::Lun.kind(), "Which LUN.").at(0).required().from_pipe(Pipe::Either),
        Param::new(
            "Size",
            Kind::Size,
            "The new size. A LUN that has a partition table or is in use can only grow.",
        ),
        NEW_NAME,
    ],
    input: Input::Each,
    changes: true,
    examples: &[Example {
        script: "Use-LabPreset two-node-csv -Seed 1\nNew-LabLun ARRAY1 -Name Data -Size 10GB | Out-Null\nSet-LabLun Data -Size 4GB -NewName Logs\n(Get-LabLun Logs).Size",
        output: "4294967296",
    }],
    run: Run::Now(set_lun),
    ..LAB_CMDLET
};

fn set_lun(run: &mut Invocation<'_>) -> Result<(), ErrorRecord> {
    let lun = find::lun(run.world(), &run.word("Name"))?;
    let edits = [
        run.bytes("Size").map(|size| HardwareEdit::LunSize(lun, size)),
        run.text("NewName").map(|name| HardwareEdit::RenameLun(lun, name.into())),
    ];
    edit_part(run, edits.into_iter().flatten().map(Into::into).collect())
}

pub(super) const RESIZE: Cmdlet = Cmdlet {
    name: "Resize-LabLun",
    synopsis: "Extends a LUN and the volume on it.",
    signature: &[
        Param::new("Name", Names::Lun.kind(), "The LUN.").at(0).required().from_pipe(Pipe::Either),
        Param::new("Size", Kind::Size, "The new size.").at(1).required(),
    ],
    input: Input::Each,
    changes: true,
    examples: &[Example {
        script: "Use-LabPreset cluster -Nodes 2 -Era 2022\nResize-LabLun Volume1 5TB\n(Get-LabLun Volume1).Size / 1tb",
        output: "5",
    }],
    run: Run::Now(resize_lun),
    ..LAB_CMDLET
};

fn resize_lun(run: &mut Invocation<'_>) -> Result<(), ErrorRecord> {
    let name = run.word("Name");
    submit_upkeep(
        run,
        &name,
        Upkeep::ExtendLun(find::lun(run.world(), &name)?, run.bytes("Size").unwrap_or_default()),
    )
}

pub(super) const REMOVE: Cmdlet = Cmdlet {
    name: "Remove-LabLun",
    synopsis: "Deletes a LUN that is not granted to any host. Its blocks return to the pool.",
    signature: &[Param::new("Name", Kind::List(&Names::Lun.kind()), "The LUNs.")
        .at(0)
        .required()
        .from_pipe(Pipe::Either)],
    input: Input::Each,
    changes: true,
    examples: &[Example {
        script: "Use-LabPreset two-node-csv -Seed 1\nNew-LabLun ARRAY1 -Name Data -Size 10GB | Out-Null\nRemove-LabLun Data",
        output: "",
    }],
    run: Run::Now(|run| submit_for_each(run, "Name", find::lun, Command::RemoveLun)),
    ..LAB_CMDLET
};

pub(super) const GRANT: Cmdlet = Cmdlet {
    name: "Grant-LabLun",
    synopsis: "Unmasks a LUN, so that hosts may see it.",
    signature: &[
        LUNS,
        Param::new("To", Kind::List(&Names::Host.kind()), "The hosts.").at(1),
        Param::new("ToVM", Kind::List(&Names::Vm.kind()), "VMs that connect to the LUN directly."),
        Param::new(
            "OnlyAddressSetA",
            Kind::Switch,
            "With -ToVM, omits virtual Fibre Channel address set B, which is a common mistake.",
        )
        .only_with("ToVM"),
    ],
    input: Input::Each,
    changes: true,
    examples: &[Example {
        script: "'HV1', 'HV2' | % { New-LabHost $_ } | Out-Null\nNew-LabArray ARRAY1 -Kind FibreChannel -Pool 4TB | Out-Null\nNew-LabLun ARRAY1 -Name Volume1 -Size 500GB | Grant-LabLun -To 'HV1', 'HV2'",
        output: "",
    }],
    run: Run::Now(grant_access),
    ..LAB_CMDLET
};

fn grant_access(run: &mut Invocation<'_>) -> Result<(), ErrorRecord> {
    let hosts = find::hosts(run.world(), &run.texts("To"))?;
    let guests = run.texts("ToVM");
    for name in run.texts("Name") {
        let lun = find::lun(run.world(), &name)?;
        // With no host or VM named, submit the command anyway to get the lab's refusal.
        if guests.is_empty() || !hosts.is_empty() {
            run.carry_out(&name, Command::GrantLun { lun, hosts: hosts.clone() })?;
        }
        for guest in &guests {
            let vm = find::vm(run.world(), guest)?;
            let change =
                if run.flag("OnlyAddressSetA") { GuestSan::GrantSetA(lun) } else { GuestSan::Grant(lun) };
            run.carry_out(&name, Command::SetGuestSan { vm, change })?;
        }
    }
    Ok(())
}

pub(super) const REVOKE: Cmdlet = Cmdlet {
    name: "Revoke-LabLun",
    synopsis: "Masks a LUN, so that hosts no longer see it, even if they are using it.",
    signature: &[LUNS, Param::new("From", Kind::List(&Names::Host.kind()), "The hosts.").at(1).required()],
    input: Input::Each,
    changes: true,
    examples: &[Example {
        script: "Use-LabPreset two-node-csv -Era 2019 -Seed 1\nRevoke-LabLun Volume1 -From HV2\n(Get-ClusterSharedVolumeState).StateInfo",
        output: "Direct\nBlockRedirected",
    }],
    run: Run::Now(revoke_access),
    ..LAB_CMDLET
};

fn revoke_access(run: &mut Invocation<'_>) -> Result<(), ErrorRecord> {
    let hosts = find::hosts(run.world(), &run.texts("From"))?;
    for name in run.texts("Name") {
        let lun = find::lun(run.world(), &name)?;
        run.carry_out(&name, Command::RevokeLun { lun, hosts: hosts.clone() })?;
    }
    Ok(())
}
