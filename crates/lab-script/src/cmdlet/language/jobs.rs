//! Jobs. Each runs to its end when it is started, and keeps its results for `Receive-Job`. That equals a job in the
//! background unless the job takes simulated time and something else happens before the script waits for it.

use std::cell::RefCell;

use super::runspace::Results;
use crate::cmdlet::prelude::*;
use crate::eval::errors::record;
use crate::eval::stream::{Message, Stream, handle_of};
use crate::format::view::{View, same, table};
use crate::value::{JOB, Words};

pub(crate) static JOB_STATE: Words = Words {
    name: "System.Management.Automation.JobState",
    words: &[
        ("NotStarted", 0),
        ("Running", 1),
        ("Completed", 2),
        ("Failed", 3),
        ("Stopped", 4),
        ("Blocked", 5),
    ],
};

static VIEW: View = table(
    JOB,
    "a job",
    &[
        same("Id"),
        same("Name"),
        same("PSJobTypeName"),
        same("State"),
        same("HasMoreData"),
        same("Location"),
        same("Command"),
    ],
);

/// The handle of a job: the results that have not been received. A parent job has them in its children.
struct Unread(RefCell<Vec<Value>>);

const JOBS: Param = Param::new("Job", Kind::Any, "The jobs, or their ids or names. Wildcards are allowed.")
    .at(0)
    .alias(&["Id", "Name", "InstanceId"])
    .from_pipe(Pipe::Value);
const STATE: Param = Param::new(
    "State",
    Kind::Choice(&["NotStarted", "Running", "Completed", "Failed", "Stopped", "Blocked", "Suspended"]),
    "Only the jobs in this state.",
);
const FORCE: Param = Param::new("Force", Kind::Switch, "Ignored, because every job has ended.");

pub(super) const START: Cmdlet<Run> = Cmdlet {
    name: "Start-Job",
    aliases: &["sajb", "Start-ThreadJob"],
    synopsis: "Runs a script block to completion, and stores its results in a job. The block sees only its arguments and the variables named with $using:.",
    notes: &[
        "Jobs run one at a time, so a job is never Running. If a job takes simulated time and the script uses the lab before it waits for the job, the lab reports a gap.",
        "A job fails with a gap after a million steps or 1,000 sleeps, or if it sleeps again after a day.",
        "As on Windows, the caller's -WhatIf, -Confirm and -Verbose do not apply inside a job.",
    ],
    signature: &[
        Param::new("ScriptBlock", Kind::Block, "The block.").at(0).alias(&["Command"]),
        Param::new("InitializationScript", Kind::Block, "Runs first, and may define functions.").at(1),
        Param::new("FilePath", Kind::Text, "A script file to run instead of a script block.")
            .alias(&["LiteralPath"])
            .not_with(&["ScriptBlock"]),
        Param::new("ArgumentList", Kind::Any, "Values for the script's parameters.").alias(&["Args"]),
        Param::new("InputObject", Kind::Any, "What the block reads as $input.").from_pipe(Pipe::Value),
        Param::new("Name", Kind::Text, "The job's name.").if_empty(Empty::LeftOut),
        Param::new("Credential", Kind::Any, "Ignored, because the lab has one administrator."),
        Param::new("ThrottleLimit", Kind::Int, "Ignored, because jobs run in turn."),
    ],
    input: Input::All,
    examples: &[Example {
        script: "$factor = 2\nStart-Job { param($n) $n * $using:factor } -ArgumentList 21 | Wait-Job | Receive-Job",
        output: "42",
    }],
    run: Run::Waits(|run| Box::pin(start(run))),
    ..BUILT_IN
};

async fn start(run: &mut Invocation<'_>) -> Result<(), Stop> {
    run.charge(64)?;
    let (code, input, scope) = (run.block_or_file()?, run.take_input(), run.machine.state.new_global());
    let (mut results, caller) = (None, run.machine.leave_process());
    for block in run.block("InitializationScript").iter().chain([&code]) {
        if results.as_ref().is_none_or(|results: &Results| results.failure.is_none()) {
            results = Some(
                run.run_isolated(block, &input, &scope, true, crate::eval::stream::Sink::collector()).await?,
            );
        }
    }
    run.machine.set_process_state(caller);
    // A job hands back copies, which no longer follow the lab.
    for value in results.iter_mut().flat_map(|results| &mut results.output) {
        if matches!(value, Value::Object(it) if (it.borrow().revision().is_some() || it.borrow().is_custom()) && it.borrow().get("PSComputerName").is_none())
        {
            *value = run.with_computer_name(value, "localhost", false);
        }
    }
    let name = run.text("Name").map(str::to_owned);
    let children = results.map(|results| ("localhost".to_owned(), results)).into_iter().collect();
    run.emit_job("BackgroundJob", name, code.text(), children);
    Ok(())
}

impl Invocation<'_> {
    /// Yields a job with a child job for each location.
    pub fn emit_job(
        &mut self,
        kind: &str,
        name: Option<String>,
        command: &str,
        children: Vec<(String, Results)>,
    ) {
        let (id, mut began, mut places) = (self.next_job_id(), self.now(), Vec::new());
        let (mut child_jobs, mut has_failed, mut has_data) = (Vec::new(), false, false);
        for (location, results) in children {
            (began, has_failed) = (began.min(results.began), has_failed || results.failure.is_some());
            has_data |= !results.output.is_empty() || results.failure.is_some();
            child_jobs.push(job(self.next_job_id(), command, &location, results));
            places.push(location);
        }
        let whole = Results { output: Vec::new(), failure: None, began, ended: self.now() };
        let parent = with_state(job(id, command, &places.join(","), whole), has_failed, Value::Null)
            .with("HasMoreData", has_data)
            .with("PSJobTypeName", kind)
            .with("ChildJobs", child_jobs);
        let parent = Value::from(name.into_iter().fold(parent, |parent, name| parent.with("Name", name)));
        self.machine.state.session.jobs.push(parent.clone());
        self.emit(parent);
    }

    /// For `-AsJob`: puts what this run has yielded since `began` into a job.
    pub fn wrap_in_job(&mut self, location: String, began: crate::value::DateTime) {
        if self.errors.iter().any(crate::eval::errors::is_limit) {
            return;
        }
        let mut errors = std::mem::take(&mut self.errors);
        for error in &mut errors {
            error.span.get_or_insert(self.span());
            self.machine.frame.locate(error, Some(self.cmdlet.name));
            self.machine.report_one_gap(error);
        }
        let (failure, mut output) = (errors.pop(), std::mem::take(&mut self.output));
        output.extend(errors.iter().map(record));
        self.machine.state.session.has_unawaited_job |= self.now() != began;
        let results = Results { output, failure, began, ended: self.now() };
        self.emit_job("RemoteJob", None, self.cmdlet.name, vec![(location, results)]);
    }

    /// Call this before anything that a job would have overlapped with, had it run in the background.
    pub fn check_jobs_have_ended(&mut self) {
        if std::mem::take(&mut self.machine.state.session.has_unawaited_job) {
            self.report_sequential_jobs();
        }
    }

    fn report_sequential_jobs(&mut self) {
        self.gap(
            "The lab ran a job to completion first, whereas Windows would have run it in parallel with the script.",
            "As a result, durations add up and nothing overlaps. To run cluster cmdlets in parallel, use -Wait 0.",
        );
    }

    fn next_job_id(&mut self) -> i64 {
        self.machine.state.session.last_job_id += 1;
        self.machine.state.session.last_job_id
    }
}

fn job(
    id: i64,
    command: &str,
    location: &str,
    Results { mut output, failure, began, ended }: Results,
) -> Object {
    let stream_of = |value: &Value| match handle_of::<ErrorRecord>(value) {
        Some(_) => Some(Stream::Error),
        None => handle_of::<Message>(value).map(|message| message.stream),
    };
    let mut job = Object::new(JOB)
        .shown_as("System.Management.Automation.PSRemotingJob")
        .with("Id", id)
        .with("Name", format!("Job{id}"))
        .with("PSJobTypeName", Value::Null)
        .with("HasMoreData", !output.is_empty() || failure.is_some())
        .with("Location", location)
        .with("Command", command)
        .with("StatusMessage", "")
        .with("InstanceId", crate::dotnet::guid(&format!("{id:032x}")))
        .with("PSBeginTime", Value::Date(began))
        .with("PSEndTime", Value::Date(ended))
        .with("ChildJobs", Value::list(Vec::new()))
        .with("Progress", Value::list(Vec::new()));
    for stream in std::iter::once(None).chain(Stream::ALL.map(Some)) {
        let records = output.iter().filter(|value| stream_of(value) == stream).cloned().collect();
        job = job
            .with(stream.map_or("Output".to_owned(), |stream| format!("{stream:?}")), Value::list(records));
    }
    let failure = failure.as_ref().map(record);
    let reason = failure.as_ref().map(|record| record.member("Exception")).unwrap_or_default();
    let mut job = with_state(job, failure.is_some(), reason).viewed(&VIEW);
    output.extend(failure);
    job.is_model = true;
    job.live(Unread(RefCell::new(output)))
}

fn with_state(job: Object, has_failed: bool, reason: Value) -> Object {
    let state = JOB_STATE.value(if has_failed { "Failed" } else { "Completed" });
    let info =
        Object::custom().shown_as(state.to_string()).with("State", state.clone()).with("Reason", reason);
    job.with("State", state).with("JobStateInfo", info)
}

fn children(job: &Value) -> Vec<Value> {
    job.member("ChildJobs").into_items()
}

/// The jobs that are given or piped in. Without any, a cmdlet that `may_take_all` gets all.
fn selected_jobs(run: &mut Invocation<'_>, may_take_all: bool) -> Result<Vec<Value>, ErrorRecord> {
    let (all, mut found) = (run.machine.state.session.jobs.clone(), Vec::new());
    let given = [run.take_input(), run.items("Job")].concat();
    let state = run.takes("State").then(|| run.text("State").map(str::to_owned)).flatten();
    if given.is_empty() && !run.is_piped() {
        if run.value("Job").is_some() || !may_take_all && state.is_none() {
            let message = format!("{} needs a job, or its id or name.", run.cmdlet.name);
            return Err(crate::bind::binding_error("MissingMandatoryParameter", message));
        }
        found.clone_from(&all);
    }
    for wanted in given {
        if wanted.type_name() == JOB {
            found.push(wanted);
        } else if !wanted.is_null() {
            found.extend(jobs_by_name(run, &all, &wanted.to_string())?);
        }
    }
    run.charge(found.len())?;
    found.retain(|job| state.as_ref().is_none_or(|state| job.member("State").to_string() == *state));
    Ok(found)
}

/// A child job is found only by its own id or name.
fn jobs_by_name(run: &mut Invocation<'_>, all: &[Value], wanted: &str) -> Result<Vec<Value>, ErrorRecord> {
    let (is_pattern, mut found) = (wanted.contains(['*', '?']), Vec::new());
    for job in all.iter().cloned().chain(all.iter().filter(|_| !is_pattern).flat_map(children)) {
        run.charge(1)?;
        if ["Id", "InstanceId"].iter().any(|id| job.member(id).to_string() == wanted)
            || like(&job.member("Name").to_string(), wanted, Case::Ignored, run.meter())?
        {
            found.push(job);
        }
    }
    if found.is_empty() && !is_pattern {
        let message = format!("There is no job with the id or name '{wanted}'.");
        run.write_error(ErrorRecord::refusal(Category::ObjectNotFound, "JobNotFound", message));
    }
    Ok(found)
}

/// Notes that the script has waited for these jobs, and returns the seconds that they took in all.
fn wait_for(run: &mut Invocation<'_>, jobs: &[Value]) -> f64 {
    let ticks = |job: &Value| match (job.member("PSBeginTime"), job.member("PSEndTime")) {
        (Value::Date(began), Value::Date(ended)) => ended.0 - began.0,
        _ => 0,
    };
    let seconds = jobs.iter().map(|job| ticks(job) as f64 / 1e7).sum();
    run.machine.state.session.has_unawaited_job &= seconds == 0.0;
    seconds
}

pub(super) const GET: Cmdlet<Run> = Cmdlet {
    name: "Get-Job",
    aliases: &["gjb"],
    synopsis: "Lists the jobs.",
    signature: &[
        JOBS,
        STATE,
        Param::new(
            "HasMoreData",
            Kind::Bool,
            "Only the jobs that have results to receive, or only those that have none.",
        ),
        Param::new("IncludeChildJob", Kind::Switch, "Lists the child jobs, too."),
        Param::new("Newest", Kind::IntIn(0, i32::MAX as i64), "The number of most recent jobs to return."),
    ],
    input: Input::All,
    examples: &[Example {
        script: "$null = Start-Job { throw 'no' } -Name Check\n(Get-Job Check).State",
        output: "Failed",
    }],
    run: Run::Now(get_jobs),
    ..BUILT_IN
};

fn get_jobs(run: &mut Invocation<'_>) -> Result<(), ErrorRecord> {
    let mut jobs = selected_jobs(run, true)?;
    jobs.retain(|job| run.truth("HasMoreData").is_none_or(|has| job.member("HasMoreData").is_true() == has));
    let older = run.count("Newest").map_or(0, |newest| jobs.len().saturating_sub(newest as usize));
    for job in jobs.drain(older..) {
        let more = if run.flag("IncludeChildJob") { children(&job) } else { Vec::new() };
        std::iter::once(job).chain(more).for_each(|job| run.emit(job));
    }
    Ok(())
}

pub(super) const WAIT: Cmdlet<Run> = Cmdlet {
    name: "Wait-Job",
    aliases: &["wjb"],
    synopsis: "Returns the jobs, which in the lab have already finished.",
    signature: &[
        JOBS,
        STATE,
        Param::new("Any", Kind::Switch, "Returns only the first."),
        Param::new("Timeout", Kind::Int, "The timeout in seconds. The lab reports it if a job took longer.")
            .alias(&["TimeoutSec"]),
        FORCE,
    ],
    input: Input::All,
    examples: &[Example { script: "(Start-Job { 1 } | Wait-Job).State", output: "Completed" }],
    run: Run::Now(wait),
    ..BUILT_IN
};

fn wait(run: &mut Invocation<'_>) -> Result<(), ErrorRecord> {
    let jobs = selected_jobs(run, false)?;
    let seconds = wait_for(run, &jobs);
    if run.int("Timeout").is_some_and(|timeout| timeout >= 0 && seconds > timeout as f64) {
        run.report_sequential_jobs();
    }
    let count = if run.flag("Any") { 1 } else { jobs.len() };
    jobs.into_iter().take(count).for_each(|job| run.emit(job));
    Ok(())
}

pub(super) const RECEIVE: Cmdlet<Run> = Cmdlet {
    name: "Receive-Job",
    aliases: &["rcjb"],
    synopsis: "Returns the results of jobs, with their errors and messages.",
    signature: &[
        JOBS,
        Param::new("Location", Kind::List(&Kind::Text), "Only the results from these computers.")
            .at(1)
            .alias(&["ComputerName"]),
        Param::new("Keep", Kind::Switch, "The results can be received again."),
        Param::new("Wait", Kind::Switch, "Ignored, because every job has ended."),
        Param::new("AutoRemoveJob", Kind::Switch, "Removes the jobs afterwards.").only_with("Wait"),
        FORCE,
    ],
    input: Input::All,
    examples: &[Example {
        script: "$job = Start-Job { 'up' }\nReceive-Job $job\n$job.HasMoreData",
        output: "up\nFalse",
    }],
    run: Run::Waits(|run| Box::pin(receive(run))),
    ..BUILT_IN
};

async fn receive(run: &mut Invocation<'_>) -> Result<(), Stop> {
    let (jobs, places) = (selected_jobs(run, false)?, run.texts("Location"));
    wait_for(run, &jobs);
    let is_wanted = |job: &Value| {
        places.is_empty()
            || places.iter().any(|it| it.eq_ignore_ascii_case(&job.member("Location").to_string()))
    };
    for job in jobs.iter().flat_map(|job| [vec![job.clone()], children(job)].concat()).filter(is_wanted) {
        for value in take_unread(&job, run.flag("Keep")) {
            match (handle_of::<ErrorRecord>(&value), handle_of::<Message>(&value)) {
                (Some(error), _) => run.write_error(error.ending(Ends::Nothing)),
                (_, Some(Message { stream: Stream::Warning, text, .. })) => run.warn(text),
                (_, Some(message)) => run.write_shown(message),
                _ => run.emit(value),
            }
            // The streams keep their order.
            run.finish(Ok(())).await?;
        }
    }
    for parent in run.machine.state.session.jobs.iter().chain(&jobs).filter(|job| !children(job).is_empty()) {
        set_has_data(parent, children(parent).iter().any(|child| child.member("HasMoreData").is_true()));
    }
    if run.flag("AutoRemoveJob") {
        remove_jobs(run, &jobs);
    }
    Ok(())
}

fn take_unread(job: &Value, keeps: bool) -> Vec<Value> {
    let Value::Object(object) = job else { return Vec::new() };
    let take = |Unread(unread): &Unread| if keeps { unread.borrow().clone() } else { unread.take() };
    let values = object.borrow().handle().map(take).unwrap_or_default();
    set_has_data(job, keeps && !values.is_empty());
    values
}

fn set_has_data(job: &Value, has_data: bool) {
    if let Value::Object(object) = job {
        object.borrow_mut().set("HasMoreData".into(), has_data.into());
    }
}

fn remove_jobs(run: &mut Invocation<'_>, jobs: &[Value]) {
    let ids: Vec<String> = jobs.iter().map(|job| job.member("Id").to_string()).collect();
    run.machine.state.session.jobs.retain(|job| !ids.contains(&job.member("Id").to_string()));
}

pub(super) const STOP: Cmdlet<Run> = Cmdlet {
    name: "Stop-Job",
    aliases: &["spjb"],
    synopsis: "Changes nothing, because every job has finished. The lab reports it if a job would still have been running on Windows.",
    signature: &[JOBS, STATE, Param::new("PassThru", Kind::Switch, "Returns the jobs.")],
    input: Input::All,
    changes: true,
    examples: &[Example { script: "(Start-Job { 1 } | Stop-Job -PassThru).State", output: "Completed" }],
    run: Run::Now(|run| {
        run.check_jobs_have_ended();
        let passes = run.flag("PassThru");
        selected_jobs(run, false)?.into_iter().filter(|_| passes).for_each(|job| run.emit(job));
        Ok(())
    }),
    ..BUILT_IN
};

pub(super) const REMOVE: Cmdlet<Run> = Cmdlet {
    name: "Remove-Job",
    aliases: &["rjb"],
    synopsis: "Removes jobs from the list.",
    signature: &[JOBS, STATE, FORCE],
    input: Input::All,
    changes: true,
    examples: &[Example { script: "Start-Job { 1 } | Remove-Job\n@(Get-Job).Count", output: "0" }],
    run: Run::Now(|run| {
        run.check_jobs_have_ended();
        let mut jobs = selected_jobs(run, false)?;
        jobs.retain(|job| run.should_process(&job.member("Name").to_string()));
        remove_jobs(run, &jobs);
        Ok(())
    }),
    ..BUILT_IN
};
