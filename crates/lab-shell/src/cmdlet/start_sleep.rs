//! `Start-Sleep`: the Windows equivalent of `Wait-Lab`.

use crate::cmdlet::prelude::*;

/// The longest pause in Windows: as many milliseconds as a signed number of 32 bits holds.
const MOST_MILLIS: i64 = 2_147_483_647;

pub(super) const CMDLET: Cmdlet = Cmdlet {
    name: "Start-Sleep",
    aliases: &["sleep"],
    synopsis: "Advances simulated time, as Wait-Lab does.",
    signature: &[
        Param::new("Seconds", Kind::Number, "The number of seconds.").at(0),
        Param::new("Milliseconds", Kind::IntIn(0, MOST_MILLIS), "The number of milliseconds.").alias(&["ms"]),
    ],
    changes: true,
    examples: &[Example {
        script: "New-LabHost HV1 | Out-Null\nStart-Sleep -Seconds 30\nStop-LabHost HV1 -TurnOff\n(Get-LabEvent -About HV1)[-1].Time",
        output: "00:00:30",
    }],
    run: Run::Needs(&[Need::NoLab], &Run::Waits(|run| Box::pin(self::run(run)))),
    ..WINDOWS_CMDLET
};

async fn run(run: &mut Invocation<'_>) -> Result<(), ErrorRecord> {
    let seconds = run.value("Seconds").and_then(crate::value::number::to_float);
    let span = match (seconds.map(|seconds| (seconds * 1e3).round() as i64), run.int("Milliseconds")) {
        (Some(millis @ 0..=MOST_MILLIS), None) | (None, Some(millis)) => {
            SimDuration::from_millis(millis.cast_unsigned())
        }
        (Some(_), None) => {
            let message = format!("Start-Sleep -Seconds must be from 0 to {}.", MOST_MILLIS / 1_000);
            return Err(ErrorRecord::mistake(
                Category::InvalidArgument,
                "ParameterArgumentValidationError",
                message,
            ));
        }
        (None, None) | (Some(_), Some(_)) => {
            let message = "Start-Sleep takes seconds or milliseconds.";
            return Err(ErrorRecord::mistake(Category::InvalidArgument, "AmbiguousParameterSet", message)
                .hint("Write Start-Sleep -Seconds 30; Wait-Lab takes 30s, 5m and 2h as well."));
        }
    };
    // On Windows it has no -WhatIf, so it sleeps in a dry run too.
    if run.was_given("WhatIf") && !run.should_process("the lab") {
        return Ok(());
    }
    run.note_sleep().await?;
    let until = run.session().now() + span;
    run.advance_to(until).await
}
