//! A script that takes down the host on which it runs. On Windows it ends with the host (facts: powershell §3).

use crate::cmdlet::prelude::*;
use crate::host::Lab;

/// A script has a moment left to write its log, so the gap waits for [`check_own_host`].
pub(super) fn note_own_shutdown(run: &mut Invocation<'_>, host: HostId) {
    if is_own_host(run, host) {
        run.outside_mut::<Lab>().script.is_going_down = true;
    }
}

/// Reports the gap at once.
pub(super) fn note_own_host(run: &mut Invocation<'_>, host: HostId) {
    if is_own_host(run, host) {
        report_own_host_gap(run);
    }
}

/// Before each cmdlet that waits or uses the lab.
pub(super) fn check_own_host(run: &mut Invocation<'_>) {
    if run.lab().script.is_going_down {
        run.outside_mut::<Lab>().script.is_going_down = false;
        report_own_host_gap(run);
    }
}

fn is_own_host(run: &Invocation<'_>, host: HostId) -> bool {
    let lab = run.lab();
    lab.callers.first().unwrap_or(&lab.entered).as_ref() == Some(&run.world().hosts[host].name)
}

fn report_own_host_gap(run: &mut Invocation<'_>) {
    run.differs(
        "The lab lets a script continue when its own host goes down.",
        "On Windows, the script would end with the host.",
    );
}
