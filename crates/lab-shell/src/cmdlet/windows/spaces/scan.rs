//! The one scheduled task of Windows that the lab has: the scan that empties a full dirty region log (facts: s2d T3).

use lab_world::spaces::Order;

use super::scope::{Scope, order};
use crate::cmdlet::prelude::*;
use crate::mirror::spaces::SCAN_TASK;
use crate::types::tasks::STATE;

const FOLDER: &str = r"\Microsoft\Windows\Data Integrity Scan\";

/// Whether the parameters name it. The management station asks the cluster that has drives, if there is one.
pub(crate) fn is_meant(run: &mut Invocation<'_>, host: &Option<Name>) -> Result<bool, ErrorRecord> {
    let names = run.texts("TaskName");
    let mut is_named = names.is_empty();
    for name in names.iter().map(|it| it.trim_matches('\\')) {
        is_named |=
            is_like(run, SCAN_TASK, name)? || name.eq_ignore_ascii_case(&[&FOLDER[1..], SCAN_TASK].concat());
    }
    let path = run.text("TaskPath").unwrap_or("*").trim_matches('\\').to_owned();
    let has_scan = host.is_some() || run.world().spaces().is_some() && run.world().cluster().is_some();
    Ok(has_scan && is_named && is_like(run, FOLDER.trim_matches('\\'), &path)?)
}

pub(crate) fn show(run: &mut Invocation<'_>, host: &Option<Name>) -> Result<(), ErrorRecord> {
    let scope = match host.as_ref().map(|name| find::host(run.world(), name.as_str())).transpose()? {
        Some(host) => Scope::new(run.session(), host)?,
        None => Scope::one(run)?,
    };
    let state = if scope.spaces.volumes.iter().any(|it| it.is_scanning) { "Running" } else { "Ready" };
    let task = Object::new("ScheduledTask")
        .with("TaskPath", FOLDER)
        .with("TaskName", SCAN_TASK)
        .with("State", STATE.former_text(state));
    run.emit(task.with("PSComputerName", scope.world.host_name(scope.host).as_str()));
    Ok(())
}

pub(crate) fn start(run: &mut Invocation<'_>) -> Result<(), ErrorRecord> {
    Scope::one(run)?.check_enabled()?;
    order(run, SCAN_TASK, Order::Scan).map(drop)
}
