//! `powercfg.exe`. The plan is only kept: no host of the lab is slower for it (facts: powershell §7).

use super::arguments::{ARGUMENTS, not_modelled};
use super::kept;
use super::program::exit_code;
use crate::cmdlet::prelude::*;

/// GUID, alias and name. Windows starts with the first.
const PLANS: [[&str; 3]; 3] = [
    ["381b4222-f694-41f0-9685-ff5bb260df2e", "scheme_balanced", "Balanced"],
    ["8c5e7fda-e8bf-4a96-9a85-a6e23a8c635c", "scheme_min", "High performance"],
    ["a1841308-3541-4fab-bc81-f71556f20b4a", "scheme_max", "Power saver"],
];

pub(super) const POWERCFG: Cmdlet = Cmdlet {
    name: "powercfg.exe",
    aliases: &["powercfg"],
    synopsis: "Shows or sets the power plan, with /list, /getactivescheme and /setactive. The plan has no effect in the lab.",
    signature: &[ARGUMENTS],
    changes: true,
    examples: &[Example {
        script: "powercfg /setactive SCHEME_MIN\npowercfg /getactivescheme",
        output: "Power Scheme GUID: 8c5e7fda-e8bf-4a96-9a85-a6e23a8c635c  (High performance)",
    }],
    run: Run::Needs(
        &[Need::DashedWords],
        &Run::Now(|run| {
            let result = powercfg(run);
            exit_code(run, result)
        }),
    ),
    ..PROGRAM
};

fn powercfg(run: &mut Invocation<'_>) -> Result<(), ErrorRecord> {
    let (line, active) = (run.texts("Arguments").join(" ").to_lowercase(), kept::here(run).power_plan);
    let (switch, name) = line.split_once(' ').unwrap_or((&line, ""));
    let shown = |at: usize| format!("Power Scheme GUID: {}  ({})", PLANS[at][0], PLANS[at][2]);
    let named = PLANS.iter().position(|plan| plan[..2].contains(&name));
    match (switch.trim_start_matches(['/', '-']), named.or((name == "scheme_current").then_some(active))) {
        ("getactivescheme", _) => run.emit(shown(active)),
        ("l" | "list", _) => {
            run.emit_all(["", "Existing Power Schemes (* Active)", "-----------------------------------"]);
            (0..PLANS.len()).for_each(|at| run.emit(shown(at) + if at == active { " *" } else { "" }));
        }
        ("s" | "setactive", Some(plan)) => {
            if run.should_process(PLANS[plan][2]) {
                kept::change_here(run).power_plan = plan;
            }
        }
        _ => {
            let hint = "It supports /list, /getactivescheme, and /setactive for the three built-in plans.";
            return Err(not_modelled(format!("The lab's powercfg.exe cannot do this: {line}."), hint));
        }
    }
    Ok(())
}
