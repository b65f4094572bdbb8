//! Simulated time.

use std::ops::Range;

use lab_kernel::SimTime;

use super::{span, time_of};
use crate::cmdlet::invocation::block_output;
use crate::cmdlet::prelude::*;
use crate::scenario::ON_ERROR;

/// How long an `-Until` waits unless told otherwise.
const TIMEOUT: SimDuration = SimDuration::from_secs(5 * 60);

pub(super) const WAIT_LAB: Cmdlet = Cmdlet {
    name: "Wait-Lab",
    synopsis: "Advances simulated time for a given duration, or until a condition is true.",
    signature: &[
        Param::new("Duration", Kind::Duration, "How long to wait.").not_with(&["Timeout"]).at(0),
        Param::new(
            "Until",
            Kind::Block,
            "The condition to wait for. It is checked after every simulation step.",
        ),
        Param::new("Timeout", Kind::Duration, "The longest wait for -Until. The default is 5m."),
    ],
    changes: true,
    examples: &[
        Example {
            script: "New-LabHost HV1 | Out-Null\nWait-Lab 30s\nStop-LabHost HV1 -TurnOff\n(Get-LabEvent -About HV1)[-1].Time",
            output: "00:00:30",
        },
        Example {
            script: "Use-LabPreset two-node-csv -Seed 1\nStop-LabHost HV1 -TurnOff\nWait-Lab -Until { (Get-LabRoleTruth SQL1).State -eq 'Running' } -Timeout 5m\nGet-LabRoleTruth SQL1",
            output: "Name RunsOn State\n---- ------ -----\nSQL1 {HV2}  Running",
        },
    ],
    run: Run::Waits(|run| Box::pin(wait_lab(run))),
    ..LAB_CMDLET
};

async fn wait_lab(run: &mut Invocation<'_>) -> Result<(), ErrorRecord> {
    let until = run.block("Until");
    let Some(limit) = run.duration("Duration").or_else(|| run.duration("Timeout")).and_then(span) else {
        return match until {
            Some(_) => wait(run, TIMEOUT).await,
            None => Err(ErrorRecord::mistake(
                Category::InvalidArgument,
                "NothingToWaitFor",
                "Wait-Lab needs a duration or a condition.",
            )
            .hint("Write Wait-Lab 30s, or Wait-Lab -Until { … }.")),
        };
    };
    wait(run, limit).await
}

async fn wait(run: &mut Invocation<'_>, limit: SimDuration) -> Result<(), ErrorRecord> {
    if !run.should_process("the lab") {
        return Ok(());
    }
    let deadline = run.session().now() + limit;
    let Some(block) = run.block("Until") else { return run.advance_to(deadline).await };
    // A mistake in the condition ends the wait, because waiting cannot fix it.
    run.catch_mistakes();
    let whole = run.session().now()..deadline;
    let known = newest_error(run);
    loop {
        // Hide errors about objects that do not exist yet. They would repeat at every instant, so only the last check
        // records them.
        let is_last = run.session().now() >= deadline;
        let _quiet = run.shadow(ON_ERROR, if is_last { "SilentlyContinue" } else { "Ignore" }.into());
        let item = run.variable("_");
        if Value::from_output(block_output(run.call(&block, item).await)?).is_true() {
            return Ok(());
        }
        let step = whole.start..latest_check(run.session(), &whole);
        if !run.next_instant(&step).await? {
            break;
        }
    }
    let hint = match (known, newest_error(run)) {
        (Some(Value::Object(old)), Some(Value::Object(new))) if old.is(&new) => None,
        (_, error) => error.map(|it| format!("The condition had an error: {it}")),
    };
    let message = format!("The -Until condition was not met within {}.", lab_view::text::span(limit));
    Err(ErrorRecord::refusal(Category::InvalidOperation, "WaitTimeout", message).hint(
        hint.as_deref().unwrap_or("Specify a longer -Timeout, or look for the cause with Get-LabEvent."),
    ))
}

/// With nothing due, a condition may still ask the clock. The steps grow, so that a wait of months stays cheap.
fn latest_check(session: &Session, whole: &Range<SimTime>) -> SimTime {
    if session.next_event_time().is_some() {
        return whole.end;
    }
    let waited_secs = session.now().since(whole.start).as_millis() / 1_000;
    whole.end.min(session.now() + SimDuration::from_secs(1 + waited_secs / 100))
}

fn newest_error(run: &Invocation<'_>) -> Option<Value> {
    let Value::List(errors) = run.variable("Error") else { return None };
    errors.borrow().items.first().cloned()
}

pub(super) const SET_TIME: Cmdlet = Cmdlet {
    name: "Set-LabTime",
    synopsis: "Shows the lab as it was at a given time in this run. A command entered at that point starts a new branch.",
    signature: &[Param::new("Time", Kind::Duration, "The time, measured from the start of the run.")
        .at(0)
        .required()],
    changes: true,
    examples: &[Example {
        script: "New-LabHost HV1 | Out-Null\nWait-Lab 1m\nSet-LabTime 20s\nGet-LabBranch",
        output: "Name Current Commands Horizon\n---- ------- -------- -------\nmain True           1 00:01:00",
    }],
    run: Run::Waits(|run| Box::pin(set_time(run))),
    ..LAB_CMDLET
};

async fn set_time(run: &mut Invocation<'_>) -> Result<(), ErrorRecord> {
    let time = run.duration("Time").and_then(span).map(|span| SimTime::ZERO + span);
    let (origin, horizon) = (run.session().origin(), run.session().horizon());
    match time.filter(|time| (origin..=horizon).contains(time)) {
        Some(time) => {
            if run.should_process("the lab") {
                let goal = run.session().begin_seek(time);
                run.advance_to(goal).await?;
            }
            Ok(())
        }
        None => {
            let message = format!("This run lasts from {} to {}.", time_of(origin), time_of(horizon));
            Err(ErrorRecord::refusal(Category::InvalidArgument, "OutsideOfRun", message)
                .hint("Use Wait-Lab to advance further."))
        }
    }
}
