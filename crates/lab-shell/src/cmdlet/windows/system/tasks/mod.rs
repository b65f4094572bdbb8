//! The scheduled tasks that scripts register (facts: powershell §6). Of those of Windows, the lab has only [`scan`].

mod clustered;
mod parts;
mod query;
mod start;
mod store;
mod triggers;

use lab_script::DateTime;

use super::arguments::PASS_THRU;
use crate::cmdlet::prelude::*;
use crate::cmdlet::windows::spaces::scan;
use crate::types::tasks;
pub(crate) use parts::is_local_property;
use query::{follow_object, given_task, on_each_place, on_each_task, search, take_from};
use store::{complete, register, save_and_show, set_enabled, unregister};
pub(in crate::cmdlet) use triggers::{check_tasks, check_triggers};

pub(in crate::cmdlet) const SCHEDULED_TASKS: &[&Cmdlet] = &[
    &DISABLE,
    &ENABLE,
    &GET,
    &GET_INFO,
    &REGISTER,
    &SET,
    &UNREGISTER,
    &clustered::GET,
    &clustered::REGISTER,
    &clustered::UNREGISTER,
    &parts::NEW_ACTION,
    &parts::NEW_PRINCIPAL,
    &parts::NEW_SETTINGS,
    &parts::NEW_TASK,
    &parts::NEW_TRIGGER,
    &start::START,
    &start::STOP,
];

const TYPE: &str = "ScheduledTask";
/// `SCHED_S_TASK_HAS_NOT_RUN`.
const HAS_NOT_RUN: i64 = 0x41303;

#[derive(Clone, Default)]
pub(super) struct Task {
    /// The task's folder and name: `\Patching\Resume`.
    uri: String,
    /// Never changed in place, because a snapshot of the console may share it.
    definition: Value,
    is_running: bool,
    last_run: Option<(DateTime, i64)>,
    armed: triggers::Armed,
    /// The type and the resource of a clustered task.
    clustered: Option<(String, String)>,
}

impl Task {
    fn folder_and_name(&self) -> (&str, &str) {
        self.uri.split_at(self.uri.rfind('\\').map_or(0, |at| at + 1))
    }

    fn setting(&self, name: &str) -> Value {
        self.definition.member("Settings").member(name)
    }

    fn parts(&self, name: &str) -> Vec<Value> {
        self.definition.member(name).into_items().into_iter().filter(|it| !it.is_null()).collect()
    }
}

/// A computer; `None` is the management station.
type Place = Option<Name>;

const NAME: Param = Param::new("TaskName", Kind::Text, "The task.").at(0).from_pipe(Pipe::Property);
const PATH: Param =
    Param::new("TaskPath", Kind::Text, "The folder.").at(1).from_pipe(Pipe::Property).list_in_windows();
const NAMES: Param =
    Param { kind: Kind::List(&Kind::Text), about: "The tasks. Wildcards are allowed.", ..NAME };
const INPUT: Param =
    Param::new("InputObject", Kind::Any, "The task as an object.").from_pipe(Pipe::Type(&[TYPE]));
const SESSION: Param =
    Param { about: "The computers. The default is the computer that runs the script.", ..CIM };
const ACTION: Param = Param::new("Action", Kind::Any, "From New-ScheduledTaskAction.");
const TRIGGER: Param = Param::new(
    "Trigger",
    Kind::Any,
    "A trigger from New-ScheduledTaskTrigger. Triggers never fire in the lab.",
);
const SETTINGS: Param = Param::new("Settings", Kind::Any, "From New-ScheduledTaskSettingsSet.");
const PRINCIPAL: Param = Param::new("Principal", Kind::Any, "From New-ScheduledTaskPrincipal.");
const DESCRIPTION: Param = Param::new("Description", Kind::Text, "The description.");
const RUN_LEVEL: Param = Param::new("RunLevel", Kind::Choice(&["Limited", "Highest"]), "Only stored.");
const USER: Param = Param::new("User", Kind::Text, "Only stored.").not_with(&["Principal"]);
const PASSWORD: Param = Param::new("Password", Kind::Text, "Accepted.");
const ONE_TASK: &[Param] = &[NAME.list_in_windows(), PATH, INPUT, SESSION];

const EXAMPLE: &[Example] = &[Example {
    script: "$action = New-ScheduledTaskAction powershell.exe '-Command exit 3'\n$task = Register-ScheduledTask Patch -Action $action\nStart-ScheduledTask Patch\n(Get-ScheduledTaskInfo Patch).LastTaskResult\nUnregister-ScheduledTask Patch -Confirm:$false",
    output: "3",
}];

const REGISTER: Cmdlet = Cmdlet {
    name: "Register-ScheduledTask",
    synopsis: "Adds a task to a computer. Only Start-ScheduledTask runs it.",
    notes: &[
        "The console stores up to 100 tasks for each computer. They are not included in links or Undo, and are lost on a reload or in a new lab.",
        "Triggers never fire. The lab reports a gap once a trigger would have fired on Windows.",
    ],
    signature: &[
        NAME.list_in_windows(),
        PATH,
        ACTION.at(2),
        TRIGGER.at(3),
        SETTINGS.at(4),
        PRINCIPAL,
        DESCRIPTION,
        USER,
        PASSWORD,
        RUN_LEVEL.not_with(&["Principal"]),
        Param::new("Force", Kind::Switch, "Replaces a task of that name."),
        INPUT,
        SESSION,
    ],
    input: Input::Each,
    changes: true,
    confirms: Confirms::Never,
    examples: EXAMPLE,
    run: Run::Now(|run| {
        let old = run.value(INPUT.name).cloned().unwrap_or_default();
        take_from(run, &old, &[NAME, PATH]);
        on_each_place(run, &|run, place| register(run, place, &old))
    }),
    ..WINDOWS_CMDLET
};

const SET: Cmdlet = Cmdlet {
    name: "Set-ScheduledTask",
    synopsis: "Replaces parts of a task, or saves what a script has changed in its object.",
    notes: &[],
    signature: &[
        NAME.list_in_windows(),
        PATH,
        ACTION.at(2),
        TRIGGER.at(3),
        SETTINGS.at(4),
        PRINCIPAL,
        USER,
        PASSWORD,
        INPUT,
        SESSION,
    ],
    examples: &[Example {
        script: "$task = Register-ScheduledTask Patch -Action (New-ScheduledTaskAction hostname)\n$task.Description = 'Monthly'\n($task | Set-ScheduledTask).Description",
        output: "Monthly",
    }],
    run: Run::Now(|run| {
        let changed = given_task(run);
        on_each_task(run, &|run, place, task| {
            let definition = complete(run, changed.as_ref().unwrap_or(&task.definition))?;
            save_and_show(run, place, Task { definition, ..task })
        })
    }),
    ..REGISTER
};

const DISABLE: Cmdlet = Cmdlet {
    name: "Disable-ScheduledTask",
    synopsis: "Disables a task.",
    notes: &[],
    signature: ONE_TASK,
    examples: &[Example {
        script: "$task = Register-ScheduledTask Patch -Action (New-ScheduledTaskAction hostname)\n(Disable-ScheduledTask Patch).State\n(Enable-ScheduledTask Patch).State",
        output: "Disabled\nReady",
    }],
    run: Run::Now(|run| set_enabled(run, false)),
    ..REGISTER
};

const ENABLE: Cmdlet = Cmdlet {
    name: "Enable-ScheduledTask",
    synopsis: "Enables a task.",
    run: Run::Now(|run| set_enabled(run, true)),
    ..DISABLE
};

const UNREGISTER: Cmdlet = Cmdlet {
    name: "Unregister-ScheduledTask",
    synopsis: "Removes tasks.",
    notes: &[],
    signature: &[NAMES, PATH, INPUT, SESSION, PASS_THRU],
    confirms: Confirms::ByDefault,
    run: Run::Now(|run| {
        follow_object(run);
        on_each_place(run, &unregister)
    }),
    ..REGISTER
};

const GET: Cmdlet = Cmdlet {
    name: "Get-ScheduledTask",
    synopsis: "Lists the tasks that scripts have registered, and the data integrity scan. The lab has no other built-in Windows tasks.",
    notes: &[],
    signature: &[NAMES, PATH, SESSION],
    changes: false,
    confirms: Confirms::OnRequest,
    examples: &[Example {
        script: "Use-LabPreset s2d\n(Get-ScheduledTask 'Data Integrity Scan for Crash Recovery').State",
        output: "Ready",
    }],
    run: Run::Needs(&[Need::TaskState], &Run::Now(|run| on_each_place(run, &list))),
    ..REGISTER
};

const GET_INFO: Cmdlet = Cmdlet {
    name: "Get-ScheduledTaskInfo",
    synopsis: "Shows when a task last ran, and its exit code.",
    notes: &[],
    signature: ONE_TASK,
    changes: false,
    confirms: Confirms::OnRequest,
    run: Run::Needs(&[Need::TaskState], &Run::Now(|run| on_each_task(run, &show_info))),
    ..REGISTER
};

type Done = Result<(), ErrorRecord>;

fn list(run: &mut Invocation<'_>, place: &Place) -> Done {
    let has_scan = scan::is_meant(run, place)?;
    for task in search(run, place, has_scan)? {
        show(run, place, &task)?;
    }
    if has_scan { scan::show(run, place) } else { Ok(()) }
}

fn object(run: &mut Invocation<'_>, task: &Task) -> Result<Object, ErrorRecord> {
    let state = match (task.is_running, task.setting("Enabled").is_true()) {
        (true, _) => "Running",
        (_, true) => "Ready",
        _ => "Disabled",
    };
    let (folder, name) = task.folder_and_name();
    Ok(parts::copy_of(run, &task.definition)?
        .with("State", tasks::STATE.value(state))
        .with("TaskName", name)
        .with("TaskPath", folder)
        .with("URI", task.uri.as_str()))
}

fn show(run: &mut Invocation<'_>, place: &Place, task: &Task) -> Done {
    let object = object(run, task)?.with("PSComputerName", place.as_ref().map(Name::as_str));
    parts::yields(run, object)
}

fn show_info(run: &mut Invocation<'_>, place: &Place, task: Task) -> Done {
    let never = DateTime::from_parts([1999, 11, 30, 0, 0, 0]);
    let mut info = Object::new("MSFT_TaskDynamicInfo")
        .with("LastRunTime", task.last_run.map(|(time, _)| time).or(never).map(Value::Date))
        .with("LastTaskResult", task.last_run.map_or(HAS_NOT_RUN, |(_, result)| result));
    if triggers::are_plain(&task) {
        info = info.with("NextRunTime", triggers::next_run(&task, run.now()).map(Value::Date));
    }
    let (folder, name) = task.folder_and_name();
    let info = info.with("NumberOfMissedRuns", 0_i64).with("TaskName", name).with("TaskPath", folder);
    parts::yields(run, info.with("PSComputerName", place.as_ref().map(Name::as_str)))
}
