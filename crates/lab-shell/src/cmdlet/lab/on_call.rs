//! Being on call: the ticket, requests to other teams, and the diagnosis.

use lab_world::fault::FaultTarget;

use crate::cmdlet::prelude::*;
use crate::teams::{REQUEST_TIME, TASKS, Task};
use crate::ticket::{Diagnosis, Request, SharedTicket};

pub(super) const SEND_REQUEST: Cmdlet = Cmdlet {
    name: "Send-LabRequest",
    synopsis: "Asks another team to check its equipment and repair what it finds. The reply takes ten minutes.",
    signature: &[
        Param::new("Task", Names::Task.kind(), "What to check. Get-LabTeam lists the tasks.")
            .at(0)
            .required(),
        Param::new(
            "Target",
            Names::FaultTarget.kind(),
            "The host, network, array or VM, if the task needs one.",
        )
        .at(1),
    ],
    changes: true,
    examples: &[Example {
        script: "Use-LabPreset two-node-csv -Seed 1\nDisable-LabNic HV2 Heartbeat\nSend-LabRequest Cables HV2",
        output: "Network team: The cable of Heartbeat on HV2 was unplugged. We have plugged it in.",
    }],
    run: Run::Waits(|run| Box::pin(send_request(run))),
    ..LAB_CMDLET
};

async fn send_request(run: &mut Invocation<'_>) -> Result<(), ErrorRecord> {
    let task = find::pick("task", &run.word("Task"), TASKS.iter().map(|it| (it, it.name.into())), "")?;
    let target = find_target(run, task)?;
    if !run.should_process(task.team) {
        return Ok(());
    }
    let sent = run.session().now();
    run.advance_to(sent + REQUEST_TIME).await?;
    let mut replies = Vec::new();
    for (command, reply) in task.repairs(run.world(), target) {
        // An earlier repair may have made this one unnecessary.
        if run.session().submit(command).is_ok() {
            replies.push(reply);
        }
    }
    let has_found_fault = !replies.is_empty();
    let reply = if has_found_fault { replies.join(" ") } else { task.healthy_reply(run.world(), target) };
    run.emit(format!("{} team: {reply}", task.team));
    if let Ok(ticket) = open_ticket(run) {
        ticket.borrow_mut().requests.push(Request { sent, team: task.team.into(), reply, has_found_fault });
    }
    Ok(())
}

fn find_target(run: &Invocation<'_>, task: &Task) -> Result<FaultTarget, ErrorRecord> {
    let targets = task.targets(run.world());
    let refuse = |message| Err(ErrorRecord::refusal(Category::InvalidArgument, "TargetMissing", message));
    match (run.text("Target").filter(|_| task.needs_target()), &targets[..]) {
        (_, []) => refuse(format!("This lab has nothing that the task {} applies to.", task.name)),
        (Some(given), _) => find::pick("target of this task", given, targets.iter().cloned(), ""),
        (None, [(only, _)]) => Ok(*only),
        (None, [(_, first), ..]) => {
            refuse(format!("The task {} needs a target, as in: {}", task.name, task.line(first.as_str())))
        }
    }
}

pub(super) const GET_TEAM: Cmdlet = Cmdlet {
    name: "Get-LabTeam",
    synopsis: "Lists what the other teams can check with Send-LabRequest.",
    examples: &[Example {
        script: "Get-LabTeam | Where-Object Team -eq Backup",
        output: "Team   Task   Description\n----   ----   -----------\nBackup Backup Check the backup job of a VM",
    }],
    run: Run::Now(|run| {
        let object = |task: &Task| {
            Object::of(&TASK_VIEW)
                .with("Team", task.team)
                .with("Task", task.name)
                .with("Description", task.title)
        };
        run.emit_all(TASKS.iter().map(object));
        Ok(())
    }),
    ..LAB_CMDLET
};

const TASK_VIEW: View = table("LabTask", "a task", &[same("Team"), same("Task"), same("Description")]);

fn open_ticket(run: &Invocation<'_>) -> Result<SharedTicket, ErrorRecord> {
    run.outside::<crate::host::Lab>().ticket.clone().ok_or_else(|| {
        ErrorRecord::refusal(Category::InvalidOperation, "NoTicket", "No ticket is open.")
            .hint("Take one under On call in the page, or with wolfpack incident play.")
    })
}

pub(super) const GET_TICKET: Cmdlet = Cmdlet {
    name: "Get-LabTicket",
    synopsis: "Shows the ticket of the open incident.",
    examples: &[Example {
        script: "Get-LabTicket",
        output: "Incident 7, opened Thu 02:34: Monitoring: HV2 is down",
    }],
    run: Run::Now(|run| {
        let text = open_ticket(run)?.borrow().text.clone();
        run.emit(text);
        Ok(())
    }),
    ..LAB_CMDLET
};

pub(super) const GET_HINT: Cmdlet = Cmdlet {
    name: "Get-LabHint",
    synopsis: "Reveals the next of the three hints for the open incident. Its results record this.",
    examples: &[Example {
        script: "Get-LabHint",
        output: "Hint 1: First find out whether the host is alive.",
    }],
    run: Run::Now(|run| {
        let ticket = open_ticket(run)?;
        ticket.borrow_mut().show_hint();
        let number = |(at, hint)| format!("Hint {at}: {hint}");
        run.emit_all((1..).zip(ticket.borrow().shown_hints()).map(number));
        Ok(())
    }),
    ..LAB_CMDLET
};

pub(super) const GET_CAUSE: Cmdlet = Cmdlet {
    name: "Get-LabCause",
    synopsis: "Lists the causes that Set-LabDiagnosis accepts.",
    examples: &[Example { script: "(Get-LabCause).Name", output: "cluster-port\nquarantine" }],
    run: Run::Now(|run| {
        for cause in &open_ticket(run)?.borrow().causes {
            run.emit(Object::of(&CAUSE_VIEW).with("Name", &*cause.name).with("Description", &*cause.title));
        }
        Ok(())
    }),
    ..LAB_CMDLET
};

const CAUSE_VIEW: View = table("LabCause", "a cause", &[same("Name"), same("Description")]);

pub(super) const SET_DIAGNOSIS: Cmdlet = Cmdlet {
    name: "Set-LabDiagnosis",
    synopsis: "Notes in the open ticket what caused the incident, and where. The last diagnosis counts.",
    signature: &[
        Param::new("Cause", Kind::Text, "A name from Get-LabCause.").at(0).required(),
        Param::new(
            "Target",
            Names::FaultTarget.kind(),
            "The host, VM, disk, network, array or cluster, or Witness.",
        )
        .at(1)
        .required(),
    ],
    examples: &[Example { script: "Set-LabDiagnosis cluster-port HV2", output: "" }],
    run: Run::Now(set_diagnosis),
    ..LAB_CMDLET
};

fn set_diagnosis(run: &mut Invocation<'_>) -> Result<(), ErrorRecord> {
    let ticket = open_ticket(run)?;
    let ticket = &mut *ticket.borrow_mut();
    let causes = ticket.causes.iter().map(|it| (&it.name, it.name.as_str().into()));
    let cause = find::pick("cause", &run.word("Cause"), causes, "")?.clone();
    let targets = ticket.targets.iter().map(|it| (it, it.as_str().into()));
    let target = find::pick("target", &run.word("Target"), targets, "")?.clone();
    ticket.diagnosis = Some(Diagnosis { cause, target });
    Ok(())
}
