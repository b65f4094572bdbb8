//! The parts from which a script puts a task together (facts: powershell §6).

use super::{ACTION, DESCRIPTION, PRINCIPAL, RUN_LEVEL, SETTINGS, TRIGGER, TYPE};
use crate::calendar::to_date;
use crate::cmdlet::prelude::*;
use crate::cmdlet::windows::system::arguments::{missing_argument, not_modelled};
use crate::types::tasks;
use crate::value::TimeSpan;

const STORED: &str = "Only stored.";
const PART: &str = "MSFT_Task";

const fn stored_param(name: &'static str, kind: Kind) -> Param {
    Param::new(name, kind, STORED)
}

pub(super) const NEW_ACTION: Cmdlet = Cmdlet {
    name: "New-ScheduledTaskAction",
    synopsis: "Describes the program that a task runs.",
    signature: &[
        Param::new("Execute", Kind::Text, "The program.").at(0).required(),
        Param::new("Argument", Kind::Text, "The command line.").at(1),
        Param::new("WorkingDirectory", Kind::Text, "The folder in which the program starts.").at(2),
        stored_param("Id", Kind::Text),
    ],
    examples: &[Example { script: "(New-ScheduledTaskAction net 'start clussvc').Execute", output: "net" }],
    run: Run::Now(|run| {
        let action = Object::new("MSFT_TaskExecAction");
        yields(run, with_parameters(run, action, "Id Arguments=Argument Execute WorkingDirectory"))
    }),
    ..WINDOWS_CMDLET
};

pub(super) const NEW_TRIGGER: Cmdlet = Cmdlet {
    name: "New-ScheduledTaskTrigger",
    synopsis: "Describes when Windows would start a task. In the lab, no trigger fires.",
    signature: &[
        Param::new("Once", Kind::Switch, "At one time.").not_with(&["Daily", "Weekly"]),
        Param::new("Daily", Kind::Switch, "Every day.").not_with(&["Weekly"]),
        Param::new("Weekly", Kind::Switch, "Every week."),
        Param::new("AtStartup", Kind::Switch, "When the computer starts.").not_with(&["At", "AtLogOn"]),
        Param::new("AtLogOn", Kind::Switch, "When a user signs in.").not_with(&["At"]),
        Param::new("At", Kind::Any, "The first start time."),
        stored_param("DaysInterval", Kind::IntIn(1, 365)).only_with("Daily"),
        stored_param("WeeksInterval", Kind::IntIn(1, 52)).only_with("Weekly"),
        stored_param("DaysOfWeek", Kind::List(&Kind::Choice(DAYS))).only_with("Weekly"),
        stored_param("RepetitionInterval", Kind::Duration).only_with("Once"),
        stored_param("RepetitionDuration", Kind::Duration).only_with("Once"),
        stored_param("RandomDelay", Kind::Duration),
        stored_param("User", Kind::Text).only_with("AtLogOn"),
    ],
    examples: &[Example {
        script: "(New-ScheduledTaskTrigger -Daily -At '03:00').StartBoundary",
        output: "2026-01-05T03:00:00Z",
    }],
    run: Run::Now(|run| yields(run, trigger(run)?)),
    ..NEW_ACTION
};

const DAYS: &[&str] = &["Sunday", "Monday", "Tuesday", "Wednesday", "Thursday", "Friday", "Saturday"];

pub(super) const NEW_SETTINGS: Cmdlet = Cmdlet {
    name: "New-ScheduledTaskSettingsSet",
    synopsis: "Describes the settings of a task.",
    signature: &[
        Param::new("Disable", Kind::Switch, "The task cannot run."),
        Param::new(
            "DisallowDemandStart",
            Kind::Switch,
            "Prevents Start-ScheduledTask from starting the task.",
        ),
        Param::new(
            "ExecutionTimeLimit",
            Kind::Duration,
            "The time limit. A task that exceeds it is reported as a gap.",
        ),
        stored_param("AllowStartIfOnBatteries", Kind::Switch),
        stored_param("Compatibility", Kind::Choice(&["At", "V1", "Vista", "Win7", "Win8"])),
        stored_param("DeleteExpiredTaskAfter", Kind::Duration),
        stored_param("DisallowHardTerminate", Kind::Switch),
        stored_param("DontStopIfGoingOnBatteries", Kind::Switch),
        stored_param("DontStopOnIdleEnd", Kind::Switch),
        stored_param("Hidden", Kind::Switch),
        stored_param("IdleDuration", Kind::Duration),
        stored_param("IdleWaitTimeout", Kind::Duration),
        stored_param("MultipleInstances", Kind::Choice(&["Parallel", "Queue", "IgnoreNew"])),
        stored_param("Priority", Kind::IntIn(0, 10)),
        stored_param("RestartCount", Kind::Int),
        stored_param("RestartInterval", Kind::Duration),
        stored_param("RestartOnIdle", Kind::Switch),
        stored_param("RunOnlyIfIdle", Kind::Switch),
        stored_param("RunOnlyIfNetworkAvailable", Kind::Switch),
        stored_param("StartWhenAvailable", Kind::Switch),
        stored_param("WakeToRun", Kind::Switch),
    ],
    examples: &[Example { script: "(New-ScheduledTaskSettingsSet).ExecutionTimeLimit", output: "PT72H" }],
    run: Run::Now(|run| yields(run, settings(run))),
    ..NEW_ACTION
};

pub(super) const NEW_PRINCIPAL: Cmdlet = Cmdlet {
    name: "New-ScheduledTaskPrincipal",
    synopsis: "Describes the user of a task. In the lab, every task runs as the administrator.",
    signature: &[
        stored_param("UserId", Kind::Text).at(0),
        stored_param("GroupId", Kind::Text).not_with(&["UserId", "LogonType"]),
        stored_param(
            "LogonType",
            Kind::Choice(&[
                "None",
                "Password",
                "S4U",
                "Interactive",
                "Group",
                "ServiceAccount",
                "InteractiveOrPassword",
            ]),
        )
        .at(1),
        RUN_LEVEL.at(2),
        stored_param("Id", Kind::Text),
    ],
    examples: &[Example { script: "(New-ScheduledTaskPrincipal SYSTEM).RunLevel", output: "Limited" }],
    run: Run::Now(|run| {
        let logon = match (run.value("UserId"), run.value("GroupId")) {
            (None, None) => return Err(missing_argument("Specify -UserId or -GroupId.")),
            (None, _) => "Group",
            _ => run.text("LogonType").unwrap_or("Interactive"),
        };
        yields(run, principal(run, logon))
    }),
    ..NEW_ACTION
};

pub(super) const NEW_TASK: Cmdlet = Cmdlet {
    name: "New-ScheduledTask",
    synopsis: "Assembles a task for Register-ScheduledTask -InputObject.",
    signature: &[ACTION.at(0), TRIGGER.at(1), SETTINGS.at(2), PRINCIPAL.at(3), DESCRIPTION.at(4)],
    examples: &[Example { script: "(New-ScheduledTask -Description Patch).Description", output: "Patch" }],
    run: Run::Now(|run| {
        let task = definition(run, &Value::Null)?;
        yields(run, with_parameters(run, task, "State TaskName TaskPath"))
    }),
    ..NEW_ACTION
};

/// Scripts tell the kinds of triggers apart by their class.
pub(super) fn yields(run: &mut Invocation<'_>, part: Object) -> Result<(), ErrorRecord> {
    let name = part.type_name().replace(TYPE, "MSFT_ScheduledTask");
    let part = part.with_hidden("CimClass", Object::new("CimClass").with("CimClassName", name));
    run.emit(part.derived_from("Microsoft.Management.Infrastructure.CimInstance"));
    Ok(())
}

/// The value of a parameter that the cmdlet may not have.
pub(super) fn given(run: &Invocation<'_>, name: &str) -> Option<Value> {
    run.takes(name).then(|| run.value(name).cloned()).flatten().filter(|it| !it.is_null())
}

/// Adds properties from parameters. Each entry is `Property`, or `Property=Parameter`, and may end in `:default`.
/// `?` before the parameter marks a switch, and `!` one that means the opposite.
fn with_parameters(run: &Invocation<'_>, mut object: Object, entries: &'static str) -> Object {
    for entry in entries.split_whitespace() {
        let (entry, default) = entry.split_once(':').map_or((entry, None), |(entry, it)| (entry, Some(it)));
        let (name, source) = entry.split_once('=').unwrap_or((entry, entry));
        let value = match (given(run, source.trim_start_matches(['?', '!'])), source.chars().next()) {
            (switch, Some(mark @ ('?' | '!'))) => {
                (switch.is_some_and(|it| it.is_true()) == (mark == '?')).into()
            }
            (Some(Value::Duration(span)), _) => iso_duration(span).into(),
            (Some(value), _) => value,
            (None, _) => {
                default.map(|it| it.parse().map_or_else(|_| it.into(), Value::Int)).unwrap_or_default()
            }
        };
        object.set(name.trim_start_matches('?').into(), value);
    }
    object
}

const UNITS: [(char, i64); 4] = [('D', 86_400), ('H', 3_600), ('M', 60), ('S', 1)];

/// A time span as ISO 8601 writes it: `P1DT30M`.
fn iso_duration(span: TimeSpan) -> String {
    let (mut text, mut rest) = ("P".to_owned(), span.ticks() / TimeSpan::SECOND);
    for (letter, seconds) in UNITS {
        if rest >= seconds || text == "PT" && letter == 'S' {
            text += &format!("{}{letter}", rest / seconds);
        }
        rest %= seconds;
        if letter == 'D' && (rest > 0 || text == "P") {
            text.push('T');
        }
    }
    text
}

/// The ticks of such a text; 0 if it is none.
pub(super) fn ticks(period: &Value) -> i64 {
    let of_piece = |piece: &str| {
        let (letter, seconds) = UNITS.into_iter().find(|(letter, _)| piece.ends_with(*letter))?;
        piece.trim_matches(['P', 'T', letter]).parse::<i64>().ok()?.checked_mul(seconds * TimeSpan::SECOND)
    };
    period.to_string().split_inclusive(['D', 'H', 'M', 'S']).filter_map(of_piece).fold(0, i64::saturating_add)
}

fn trigger(run: &Invocation<'_>) -> Result<Object, ErrorRecord> {
    const KINDS: [(&str, &str, &str); 5] = [
        ("AtStartup", "MSFT_TaskBootTrigger", "Delay"),
        ("AtLogOn", "MSFT_TaskLogonTrigger", "Delay UserId=User"),
        ("Once", "MSFT_TaskTimeTrigger", "RandomDelay"),
        ("Daily", "MSFT_TaskDailyTrigger", "DaysInterval:1 RandomDelay"),
        ("Weekly", "MSFT_TaskWeeklyTrigger", "DaysOfWeek RandomDelay WeeksInterval:1"),
    ];
    let at = run.value("At").map(start_boundary).transpose()?;
    let kind = KINDS.iter().find(|(switch, ..)| run.flag(switch) && switch.starts_with("At") == at.is_none());
    let missing =
        || missing_argument("Specify -AtStartup or -AtLogOn, or else -At with -Once, -Daily or -Weekly.");
    let (_, class, own) = kind.ok_or_else(missing)?;
    let repetition = run.value("RepetitionInterval").or(run.value("RepetitionDuration")).map(|_| {
        let entries = "Duration=RepetitionDuration Interval=RepetitionInterval";
        with_parameters(run, Object::new("MSFT_TaskRepetitionPattern"), entries)
            .with("StopAtDurationEnd", true)
    });
    let common =
        with_parameters(run, Object::new(*class).with("Enabled", true), "EndBoundary ExecutionTimeLimit Id");
    let mut trigger =
        with_parameters(run, common.with("Repetition", repetition).with("StartBoundary", at), own);
    let (days, mut bits) = (run.texts("DaysOfWeek"), 0);
    for (bit, day) in DAYS.iter().enumerate() {
        bits |= i64::from(days.iter().any(|it| same_name(it, day))) << bit;
    }
    if bits != 0 {
        trigger.set("DaysOfWeek".into(), bits.into());
    }
    Ok(trigger)
}

fn start_boundary(at: &Value) -> Result<String, ErrorRecord> {
    let unread = || not_modelled(format!("The lab cannot read '{at}' as a time."), "Write it as 03:00.");
    let [year, month, day, hour, minute, second] = to_date(at).ok_or_else(unread)?.parts();
    Ok(format!("{year:04}-{month:02}-{day:02}T{hour:02}:{minute:02}:{second:02}Z"))
}

pub(super) fn settings(run: &Invocation<'_>) -> Object {
    let idle =
        "IdleDuration:PT10M ?RestartOnIdle StopOnIdleEnd=!DontStopOnIdleEnd WaitTimeout=IdleWaitTimeout:PT1H";
    let entries = "MultipleInstances:IgnoreNew Compatibility:Win7 AllowDemandStart=!DisallowDemandStart \
        AllowHardTerminate=!DisallowHardTerminate DeleteExpiredTaskAfter \
        DisallowStartIfOnBatteries=!AllowStartIfOnBatteries Enabled=!Disable ExecutionTimeLimit:PT72H ?Hidden \
        Priority:7 RestartCount:0 RestartInterval ?RunOnlyIfIdle ?RunOnlyIfNetworkAvailable ?StartWhenAvailable \
        StopIfGoingOnBatteries=!DontStopIfGoingOnBatteries ?WakeToRun";
    with_parameters(run, Object::new("MSFT_TaskSettings3"), entries)
        .with("IdleSettings", with_parameters(run, Object::new("MSFT_TaskIdleSettings"), idle))
}

pub(super) fn principal(run: &Invocation<'_>, logon: &str) -> Object {
    let level = given(run, RUN_LEVEL.name).map_or("Limited".to_owned(), |it| it.to_string());
    let object = Object::new("MSFT_TaskPrincipal2")
        .with("RunLevel", tasks::RUN_LEVEL.value(&level))
        .with("LogonType", tasks::LOGON_TYPE.value(logon));
    with_parameters(run, object, "DisplayName GroupId Id UserId")
}

/// A task with the parts that the cmdlet was given, and otherwise those of `old`.
pub(super) fn definition(run: &mut Invocation<'_>, old: &Value) -> Result<Object, ErrorRecord> {
    let description = given(run, DESCRIPTION.name).unwrap_or_else(|| old.member("Description"));
    let mut task = Object::new(TYPE).with("Description", description.as_str().map(str::to_owned));
    for (name, param) in
        [("Actions", ACTION), ("Principal", PRINCIPAL), ("Settings", SETTINGS), ("Triggers", TRIGGER)]
    {
        let mut parts = given(run, param.name).unwrap_or_else(|| old.member(name)).into_items();
        parts.retain(|it| !it.is_null());
        if !parts.iter().all(|it| it.type_name().starts_with(PART) && it.type_name().contains(param.name)) {
            let message =
                format!("In the lab, -{0} accepts only an object from New-ScheduledTask{0}….", param.name);
            return Err(not_modelled(message, "Create the object with that cmdlet."));
        }
        let is_list = name != param.name && !parts.is_empty();
        let parts = if is_list { Value::list(parts) } else { parts.pop().unwrap_or_default() };
        task.set(name.into(), copy(run, &parts, DEPTH)?);
    }
    Ok(task)
}

/// A list, its triggers, and their repetitions.
const DEPTH: u8 = 3;

pub(super) fn copy_of(run: &mut Invocation<'_>, definition: &Value) -> Result<Object, ErrorRecord> {
    let copy = copy(run, definition, DEPTH + 1)?;
    Ok(if let Value::Object(object) = copy { object.borrow().clone() } else { Object::default() })
}

/// What a script assigns to its own parts must not reach a registered task.
fn copy(run: &mut Invocation<'_>, value: &Value, depth: u8) -> Result<Value, ErrorRecord> {
    run.charge(1)?;
    Ok(match (value, depth.checked_sub(1)) {
        (Value::List(_), Some(depth)) => {
            let items = value.clone().into_items();
            Value::list(items.iter().map(|it| copy(run, it, depth)).collect::<Result<_, _>>()?)
        }
        (Value::Object(object), Some(depth)) => {
            let mut object = object.borrow().clone();
            for property in object.properties().to_vec() {
                object.set(property.name, copy(run, &property.value, depth)?);
            }
            object.into()
        }
        _ => value.clone(),
    })
}

/// Whether assigning to it changes only the script's copy, until `Set-ScheduledTask` gets that.
pub(crate) fn is_local_property(object: &Object, name: &str) -> bool {
    (object.type_name() == TYPE || object.type_name().starts_with(PART)) && object.get(name).is_some()
}
