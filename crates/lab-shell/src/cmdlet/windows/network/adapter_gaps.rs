//! The adapters and addresses that Windows lists and the lab does not.

use lab_world::command::SwitchKind;

use super::adapter::{Listed, virtual_twins};
use crate::cmdlet::prelude::*;

/// Reports the host's adapter on an internal switch, if `param` would select it.
pub(crate) fn report_internal_switch(
    run: &mut Invocation<'_>,
    host: HostId,
    param: &str,
    adapter_name: fn(&Name) -> String,
) -> Result<(), ErrorRecord> {
    let internal = run.world().hosts[host].switches.iter().filter(|it| it.kind == SwitchKind::Internal);
    let names: Vec<_> = internal.map(|it| adapter_name(&it.name)).collect();
    for name in names {
        if matches_filter(run, param, &name)? {
            run.gap(
                "In the lab, an internal switch does not add an adapter to its host.",
                "Only an external switch does.",
            );
        }
    }
    Ok(())
}

/// Saved scripts know a guest's first adapter by this name.
const FIRST_OF_GUEST: &str = "Network Adapter";
pub(crate) const GUEST_NAMES: Difference = Difference::new(
    &["Name", "InterfaceAlias", "ifAlias", "NetConnectionID"],
    "In the lab, a guest's adapters have the names that they have on its host.",
    "Windows calls them Ethernet, Ethernet 2 and so on.",
)
.when(|_, adapter, name| crate::types::text(adapter, name) == FIRST_OF_GUEST);

/// Lets `param` call a guest's first adapter Ethernet. Any other such name is a gap.
pub(super) fn add_ethernet(run: &mut Invocation<'_>, param: &str, all: &mut Vec<(Name, Listed)>) {
    let is_ethernet = |name: &str| name.to_ascii_lowercase().contains("ethernet");
    let asked: Vec<_> = run.texts(param).into_iter().filter(|it| is_ethernet(it)).collect();
    if asked.is_empty() || all.iter().any(|it| is_ethernet(it.0.as_str())) {
        return;
    }
    let first = all.iter().find(|it| it.0.is(FIRST_OF_GUEST)).map(|it| it.1.clone());
    if first.is_none() || all.len() > 1 && !asked.concat().eq_ignore_ascii_case("Ethernet") {
        run.gap(GUEST_NAMES.what, GUEST_NAMES.hint);
    }
    all.extend(first.map(|it| ("Ethernet".into(), it)));
}

/// Reports a physical adapter that shows what belongs to the virtual one above it (facts: hyper-v §4).
pub(super) fn report_bound_adapter(run: &mut Invocation<'_>, host: HostId, adapters: &[Listed]) {
    let is_listed = |nic| adapters.iter().any(|it| it.nic == nic && it.virtual_name.is_none());
    if virtual_twins(run.world(), host).iter().any(|(_, twin)| is_listed(twin.nic)) {
        run.differs(
            "In the lab, the physical adapter behind a switch keeps the host's address and bindings.",
            "On Windows, only the vEthernet adapter has them.",
        );
    }
}

/// Reports the addresses that Windows assigns itself, unless the script filters them out. `own` are those of the
/// selected adapters.
pub(super) fn report_omitted_addresses(
    run: &mut Invocation<'_>,
    host: HostId,
    own: Vec<Object>,
) -> Result<(), ErrorRecord> {
    if !run.reports_differences() {
        return Ok(());
    }
    let loopback = Object::new("NetIPAddress")
        .with("InterfaceAlias", "Loopback Pseudo-Interface 1")
        .with("InterfaceIndex", 1_u32)
        .with("AddressState", "Preferred")
        .with("Type", "Unicast")
        .with("SkipAsSource", false)
        .with("PSComputerName", run.world().host_name(host).as_str());
    let mut all = vec![
        with_automatic_address(loopback.clone(), "127.0.0.1", 8, "WellKnown"),
        with_automatic_address(loopback, "::1", 128, "WellKnown"),
    ];
    all.extend(own.into_iter().map(|it| with_automatic_address(it, "fe80::", 64, "Link")));
    for stand_in in all {
        let mut is_selected = true;
        for param in run.cmdlet.signature {
            if let Some(value) = stand_in.get(param.name) {
                is_selected &= matches_filter(run, param.name, &value.to_string())?;
            }
        }
        if is_selected {
            run.leave_out(
                stand_in.viewed(crate::types::of("NetIPAddress").expect("addresses have a view")),
                "The lab omits loopback and IPv6 addresses.",
                "Ask for -PrefixOrigin Manual.",
            );
        }
    }
    Ok(())
}

fn with_automatic_address(interface: Object, address: &str, bits: u32, suffix_origin: &str) -> Object {
    interface
        .with("IPAddress", address)
        .with("AddressFamily", if address.contains(':') { "IPv6" } else { "IPv4" })
        .with("PrefixLength", bits)
        .with("PrefixOrigin", "WellKnown")
        .with("SuffixOrigin", suffix_origin)
}

/// Whether a parameter is absent or fits this text.
fn matches_filter(run: &mut Invocation<'_>, param: &str, text: &str) -> Result<bool, ErrorRecord> {
    let patterns = run.items(param);
    for pattern in &patterns {
        if is_like(run, text, &pattern.to_string())? {
            return Ok(true);
        }
    }
    Ok(patterns.is_empty())
}
