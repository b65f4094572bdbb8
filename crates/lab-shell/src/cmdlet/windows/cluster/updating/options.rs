//! The parameters that give an updating run its options, and the self-updating role its schedule (facts: updating §1, §2).

use lab_cluster::Failback;
use lab_world::upkeep::{REPAIR_TIMEOUT, RunOptions, Schedule, Weeks};

use crate::calendar;
use crate::cmdlet::prelude::*;
use crate::cmdlet::windows::cluster::common::{CLUSTER, host_of};
use crate::lab::{invalid_value, to_u32};
use crate::value::number::to_time_span;

pub(super) const OF: Param = CLUSTER.at(0).alias(&["ClusterName"]);
pub(super) const MAX_FAILED: Param = Param::new(
    "MaxFailedNodes",
    Kind::Int,
    "The run stops if more than this number of nodes fail. The default is a third of the nodes, but at least one.",
);
pub(super) const MAX_RETRIES: Param =
    Param::new("MaxRetriesPerNode", Kind::Int, "How many times a failed drain is retried. The default is 3.");
pub(super) const ALL_ONLINE: Param = Param::new(
    "RequireAllNodesOnline",
    Kind::Switch,
    "The run does not begin while a node is down or paused.",
);
pub(super) const REBOOT: Param = Param::new(
    "RebootTimeoutMinutes",
    Kind::Int,
    "The restart time after which a node counts as failed. The default is 15 minutes.",
);
pub(super) const REPAIR: Param = Param::new(
    REPAIR_TIMEOUT,
    Kind::IntIn(1, 1_439),
    "The longest wait before a drain for Storage Spaces Direct volumes to become healthy. After that, the run fails. The default is 720 minutes.",
);
pub(super) const SUSPEND: Param = Param::new(
    "SuspendClusterNodeTimeoutMinutes",
    REPAIR.kind,
    "Limits the same wait as -WaitForStorageRepairTimeoutMinutes, which takes precedence.",
);
pub(super) const ORDER: Param = Param::new(
    "NodeOrder",
    Kind::List(&Names::Node.kind()),
    "The nodes to update first. By default, the run starts with the node that has the fewest roles.",
);
pub(super) const FAILBACK: Param = Param::new(
    "FailbackMode",
    Kind::Choice(&["NoFailback", "Immediate", "Policy"]),
    "Which roles fail back to an updated node. The default is Immediate.",
);
pub(super) const STOP_AFTER: Param =
    Param::new("StopAfter", Kind::Written, "Cancels the run after this time, such as 02:00:00.");
pub(super) const FIREWALL: Param =
    Param::new("EnableFirewallRules", Kind::Switch, "Ignored, because the lab's firewalls are open.");
pub(super) const PLUGIN: Param = Param::new("CauPluginName", Kind::List(&Kind::Text), ONE_UPDATE);
const ONE_UPDATE: &str = "Ignored, because the lab has one kind of update.";
pub(super) const PLUGIN_ARGUMENTS: Param = Param::new("CauPluginArguments", Kind::Any, ONE_UPDATE);
pub(super) const SERIALLY: Param = Param::new("RunPluginsSerially", Kind::Switch, ONE_UPDATE);
pub(super) const SEPARATE_REBOOTS: Param = Param::new("SeparateReboots", Kind::Switch, ONE_UPDATE);
pub(super) const STOP_ON_PLUGIN_FAILURE: Param = Param::new("StopOnPluginFailure", Kind::Switch, ONE_UPDATE);
pub(super) const CREDENTIAL: Param =
    Param::new("Credential", Kind::Any, "Ignored, because you are the administrator of every host.");
pub(super) const START: Param = Param::new(
    "StartDate",
    Kind::Any,
    "The earliest date of a run, and the time of day of every run. The default is today at 03:00.",
);
pub(super) const DAYS: Param = Param::new(
    "DaysOfWeek",
    Kind::List(&Kind::Text),
    "The days on which a run begins. The default is Tuesday.",
);
pub(super) const WEEKS: Param = Param::new(
    "WeeksOfMonth",
    Kind::List(&Kind::Int),
    "The weeks of the month in which a run begins: 1 to 4, or 5 for the last week. The default is 3.",
);
pub(super) const INTERVAL: Param =
    Param::new("IntervalWeeks", Kind::Int, "The number of weeks between runs, instead of -WeeksOfMonth.");

/// A signature: the cluster, `-Force`, the given parameters, and the options of a run.
macro_rules! with_run_options {
    ($($own:expr),* $(,)?) => {{
        use crate::cmdlet::windows::cluster::updating::options::*;
        &[OF, FORCE.alias(&["f"]), $($own,)* MAX_FAILED, MAX_RETRIES, ALL_ONLINE, REBOOT, REPAIR, ORDER, FAILBACK, STOP_AFTER, FIREWALL, PLUGIN,
          PLUGIN_ARGUMENTS, SERIALLY, SEPARATE_REBOOTS, STOP_ON_PLUGIN_FAILURE, CREDENTIAL]
    }};
}

pub(super) use with_run_options;

/// In the order of their bits in DaysOfWeek.
const DAY_NAMES: [&str; 7] = ["Sunday", "Monday", "Tuesday", "Wednesday", "Thursday", "Friday", "Saturday"];

/// The options that were given, and the others from `base`.
pub(super) fn options(run: &mut Invocation<'_>, base: RunOptions) -> Result<RunOptions, ErrorRecord> {
    let stop_after = stop_after(run)?;
    let world = run.world();
    let order = run.texts(ORDER.name).into_iter().map(|name| host_of(world, find::node(world, &name)?));
    Ok(RunOptions {
        // Windows writes the default as -1.
        max_failed: match run.int(MAX_FAILED.name) {
            Some(-1) => None,
            Some(_) | None => number(run, MAX_FAILED.name)?.or(base.max_failed),
        },
        max_retries: number(run, MAX_RETRIES.name)?.unwrap_or(base.max_retries),
        requires_all_online: run
            .value(ALL_ONLINE.name)
            .map_or(base.requires_all_online, |_| run.flag(ALL_ONLINE.name)),
        reboot_minutes: number(run, REBOOT.name)?.unwrap_or(base.reboot_minutes),
        order: if run.value(ORDER.name).is_some() { order.collect::<Result<_, _>>()? } else { base.order },
        failback: run.text(FAILBACK.name).map_or(base.failback, |word| {
            [Some(Failback::Immediate), Some(Failback::Policy)]
                .into_iter()
                .find(|it| failback_word(*it) == word)?
        }),
        stop_after: stop_after.or(base.stop_after),
    })
}

/// Microsoft's list of options gives this time in minutes, so people write a bare number.
fn stop_after(run: &mut Invocation<'_>) -> Result<Option<SimDuration>, ErrorRecord> {
    let Some(given) = run.value(STOP_AFTER.name) else { return Ok(None) };
    let given = Value::from_output(given.clone().into_items());
    let (text, hint) = (given.to_string(), "Write hours, minutes and seconds, such as 02:00:00.");
    let span = to_time_span(&given).filter(|span| span.ticks() >= 0);
    let span = span.ok_or_else(|| {
        let message = format!("-StopAfter cannot convert \"{text}\" to Duration.");
        ErrorRecord::mistake(Category::InvalidArgument, "CannotConvertArgument", message).hint(hint)
    })?;
    if text.trim().parse::<f64>().is_ok() {
        run.warn(format!("The lab reads -StopAfter {text} as seconds, not minutes. {hint}"));
    }
    Ok(Some(SimDuration::from_nanos(span.nanos().unsigned_abs())))
}

/// The parts of a schedule that were given, and the others from `base`.
pub(super) fn schedule(run: &Invocation<'_>, base: Schedule) -> Result<Schedule, ErrorRecord> {
    let start = run.value(START.name).map(|date| {
        let error =
            || invalid_value(START.name, &date.to_string()).hint("Dates are written '2026-03-31 03:00'.");
        calendar::seconds_to(date).ok_or_else(error)
    });
    let days = run.value(DAYS.name).map(|_| parse_days(&run.texts(DAYS.name).join(",")));
    let weeks = match (run.value(WEEKS.name), number(run, INTERVAL.name)?) {
        (Some(_), Some(_)) => {
            return Err(ambiguous_parameters("A schedule has -WeeksOfMonth or -IntervalWeeks, not both."));
        }
        (Some(_), None) => {
            let weeks = run.items(WEEKS.name).into_iter().map(|week| to_u32(WEEKS.name, &week));
            Weeks::OfMonth(weeks.collect::<Result<_, _>>()?)
        }
        (None, interval) => interval.map_or(base.weeks, Weeks::Every),
    };
    Ok(Schedule { start: start.unwrap_or(Ok(base.start))?, days: days.unwrap_or(Ok(base.days))?, weeks })
}

pub(super) fn ambiguous_parameters(message: &str) -> ErrorRecord {
    ErrorRecord::mistake(Category::InvalidArgument, "AmbiguousParameterSet", message)
        .hint("Omit one of them.")
}

pub(super) fn number(run: &Invocation<'_>, name: &str) -> Result<Option<u32>, ErrorRecord> {
    run.value(name).map(|value| to_u32(name, value)).transpose()
}

/// Reads a list of days, each a name or a sum of bits.
fn parse_days(list: &str) -> Result<u32, ErrorRecord> {
    list.split(',').map(str::trim).try_fold(0, |days, day| {
        let named = DAY_NAMES.iter().position(|name| same_name(name, day)).map(|bit| 1 << bit);
        let error =
            || invalid_value(DAYS.name, day).hint("Specify the names of days, such as Tuesday, Saturday.");
        named.or(day.parse().ok()).map(|bits: u32| days | bits).ok_or_else(error)
    })
}

/// `Tuesday, Saturday`.
pub(crate) fn day_names(days: u32) -> String {
    let chosen = DAY_NAMES.into_iter().enumerate().filter(|(bit, _)| days >> bit & 1 == 1);
    chosen.map(|(_, name)| name).collect::<Vec<_>>().join(", ")
}

pub(crate) const fn failback_word(failback: Option<Failback>) -> &'static str {
    match failback {
        None => "NoFailback",
        Some(Failback::Immediate) => "Immediate",
        Some(Failback::Policy) => "Policy",
    }
}
