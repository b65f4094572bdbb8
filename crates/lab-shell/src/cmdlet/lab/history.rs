//! Undo, redo and branches.

use super::{branch_error, command_object, time_of};
use crate::cmdlet::prelude::*;
use crate::mirror;

pub(super) const UNDO: Cmdlet = Cmdlet {
    name: "Undo-Lab",
    synopsis: "Undoes the last command, and returns to the moment just before it.",
    changes: true,
    examples: &[Example {
        script: "New-LabHost HV1 | Out-Null\nWait-Lab 5s\nStop-LabHost HV1 -TurnOff\nUndo-Lab",
        output: "Time     Command\n----     -------\n00:00:05 Stop-LabHost HV1 -TurnOff",
    }],
    run: Run::Waits(|run| Box::pin(undo(run))),
    ..LAB_CMDLET
};

async fn undo(run: &mut Invocation<'_>) -> Result<(), ErrorRecord> {
    if !run.should_process("the last command") {
        return Ok(());
    }
    let Some(entry) = run.session().begin_undo() else {
        let message = "There is nothing to undo.";
        return Err(ErrorRecord::refusal(Category::InvalidOperation, "NothingToUndo", message));
    };
    run.advance_to(entry.time).await?;
    let line = mirror::line(run.world(), &entry.command);
    run.emit(command_object(entry.time, line));
    Ok(())
}

pub(super) const REDO: Cmdlet = Cmdlet {
    name: "Redo-Lab",
    synopsis: "Repeats the last undone command at its original time.",
    changes: true,
    examples: &[Example {
        script: "New-LabHost HV1 | Out-Null\nUndo-Lab | Out-Null\nRedo-Lab",
        output: "Time     Command\n----     -------\n00:00:00 New-LabHost HV1 -Era 2019 -Edition Datacenter -Processor 'Xeon E5-2640' -Stepping 7 -Cores 16 -Memory 64GB",
    }],
    run: Run::Waits(|run| Box::pin(redo(run))),
    ..LAB_CMDLET
};

async fn redo(run: &mut Invocation<'_>) -> Result<(), ErrorRecord> {
    if !run.should_process("the last undone command") {
        return Ok(());
    }
    let session = run.session();
    let line = session.to_redo().map(|command| mirror::line(session.world(), command));
    match (line, run.session().begin_redo()) {
        (Some(line), Some((entry, goal))) => {
            run.advance_to(goal).await?;
            run.emit(command_object(entry.time, line));
            Ok(())
        }
        _ => {
            let message = "There is nothing to redo.";
            Err(ErrorRecord::refusal(Category::InvalidOperation, "NothingToRedo", message))
        }
    }
}

pub(super) const NEW_BRANCH: Cmdlet = Cmdlet {
    name: "New-LabBranch",
    synopsis: "Starts a new branch at this point. The current branch is preserved.",
    signature: &[Param::new("Name", Kind::Text, "The name.").at(0).required()],
    changes: true,
    examples: &[Example { script: "New-LabBranch 'without witness'", output: "" }],
    run: Run::Now(new_branch),
    ..LAB_CMDLET
};

fn new_branch(run: &mut Invocation<'_>) -> Result<(), ErrorRecord> {
    let name = run.word("Name");
    if run.should_process(&name) {
        run.session().branch_off(&name).map_err(branch_error)?;
    }
    Ok(())
}

pub(super) const GET_BRANCH: Cmdlet = Cmdlet {
    name: "Get-LabBranch",
    synopsis: "Lists the branches of the run, and marks the current one.",
    examples: &[Example {
        script: "New-LabBranch other\nGet-LabBranch",
        output: "Name  Current Commands Horizon\n----  ------- -------- -------\nmain  False          0 00:00:00\nother True           0 00:00:00",
    }],
    run: Run::Now(get_branch),
    ..LAB_CMDLET
};

const BRANCH_VIEW: View =
    table("LabBranch", "a branch", &[same("Name"), same("Current"), same("Commands"), same("Horizon")]);

fn get_branch(run: &mut Invocation<'_>) -> Result<(), ErrorRecord> {
    for branch in run.session().branches() {
        let object = Object::of(&BRANCH_VIEW)
            .with("Name", branch.name)
            .with("Current", branch.current)
            .with("Commands", branch.commands as u64)
            .with("Horizon", time_of(branch.horizon));
        run.emit(object);
    }
    Ok(())
}

pub(super) const SWITCH_BRANCH: Cmdlet = Cmdlet {
    name: "Switch-LabBranch",
    synopsis: "Switches to another branch of the run.",
    signature: &[Param::new("Name", Names::Branch.kind(), "The branch.").at(0).required()],
    changes: true,
    examples: &[Example {
        script: "New-LabHost HV1 | Out-Null\nNew-LabBranch other\nSwitch-LabBranch main\nGet-LabBranch",
        output: "Name  Current Commands Horizon\n----  ------- -------- -------\nother False          1 00:00:00\nmain  True           1 00:00:00",
    }],
    run: Run::Waits(|run| Box::pin(switch_branch(run))),
    ..LAB_CMDLET
};

async fn switch_branch(run: &mut Invocation<'_>) -> Result<(), ErrorRecord> {
    let name = run.word("Name");
    if run.should_process(&name) {
        let goal = run.session().begin_switch(&name).map_err(branch_error)?;
        run.advance_to(goal).await?;
    }
    Ok(())
}

pub(super) const RENAME_BRANCH: Cmdlet = Cmdlet {
    name: "Rename-LabBranch",
    synopsis: "Renames a branch of the run.",
    signature: &[
        Param::new("Name", Names::Branch.kind(), "The branch.").at(0).required(),
        Param::new("NewName", Kind::Text, "The new name.").at(1).required(),
    ],
    changes: true,
    examples: &[Example {
        script: "New-LabBranch other\nRename-LabBranch other 'without witness'\nGet-LabBranch",
        output: "Name            Current Commands Horizon\n----            ------- -------- -------\nmain            False          0 00:00:00\nwithout witness True           0 00:00:00",
    }],
    run: Run::Now(rename_branch),
    ..LAB_CMDLET
};

fn rename_branch(run: &mut Invocation<'_>) -> Result<(), ErrorRecord> {
    let (name, new) = (run.word("Name"), run.word("NewName"));
    if run.should_process(&name) {
        run.session().rename_branch(&name, &new).map_err(branch_error)?;
    }
    Ok(())
}
