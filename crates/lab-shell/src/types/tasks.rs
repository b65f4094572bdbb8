//! The objects of scheduled tasks and of CredSSP (facts: powershell §6).

use super::{View, plain, same, table};
use crate::value::Words;

pub(super) const ALL: &[View] = &[
    table("ScheduledTask", "a scheduled task", &[same("TaskPath"), same("TaskName"), same("State")]),
    table("ClusteredScheduledTask", "a clustered task", &[same("TaskName"), same("TaskType")]),
    plain("MSFT_TaskDynamicInfo", "the last run of a task")
        .gaps(&[(&["NextRunTime"], "The lab calculates it only for a plain trigger with -Once or -Daily.")]),
    plain("MSFT_TaskExecAction", "an action of a task"),
    plain("MSFT_TaskBootTrigger", TRIGGER),
    plain("MSFT_TaskDailyTrigger", TRIGGER),
    plain("MSFT_TaskLogonTrigger", TRIGGER),
    plain("MSFT_TaskTimeTrigger", TRIGGER),
    plain("MSFT_TaskWeeklyTrigger", TRIGGER),
    plain("MSFT_TaskRepetitionPattern", "the repetition of a trigger"),
    plain("MSFT_TaskPrincipal2", "the user of a task"),
    plain("MSFT_TaskSettings3", "the settings of a task"),
    plain("MSFT_TaskIdleSettings", "the idle settings of a task"),
    plain("WSManAuthentication", "the logon types"),
];

const TRIGGER: &str = "a trigger of a task";

pub(crate) static STATE: Words = Words {
    name: "Microsoft.PowerShell.Cmdletization.GeneratedTypes.ScheduledTask.StateEnum",
    words: &[("Unknown", 0), ("Disabled", 1), ("Queued", 2), ("Ready", 3), ("Running", 4)],
};

pub(crate) static RUN_LEVEL: Words = Words {
    name: "Microsoft.PowerShell.Cmdletization.GeneratedTypes.ScheduledTask.RunLevelEnum",
    words: &[("Limited", 0), ("Highest", 1)],
};

pub(crate) static LOGON_TYPE: Words = Words {
    name: "Microsoft.PowerShell.Cmdletization.GeneratedTypes.ScheduledTask.LogonTypeEnum",
    words: &[
        ("None", 0),
        ("Password", 1),
        ("S4U", 2),
        ("Interactive", 3),
        ("Group", 4),
        ("ServiceAccount", 5),
        ("InteractiveOrPassword", 6),
    ],
};
