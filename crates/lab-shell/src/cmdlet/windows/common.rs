//! Helpers that many cmdlets share: running on each host, waiting, and selecting by name.

use lab_script::ops::{Case, like};

use super::reach::check_network;
use crate::cmdlet::module_of;
use crate::cmdlet::prelude::*;
use crate::cmdlet::target_cluster::focused_world;
use crate::value::TimeSpan;

/// `-ComputerName`, as the cmdlets of Server Manager and of services have it.
pub(super) const COMPUTER: Param = Param::new(
    "ComputerName",
    Kind::List(&Names::Computer.kind()),
    "The hosts. The default is the host of the current Enter-PSSession.",
)
.alias(&["CimSession", "PSComputerName"])
.from_pipe(Pipe::Property);

/// `-ComputerName` of Hyper-V, which runs only on physical hosts.
pub(crate) const VM_HOST: Param = Param { kind: Kind::List(&Names::Host.kind()), ..COMPUTER };

/// `-CimSession`, as the cmdlets of storage and network have it.
pub(crate) const CIM: Param = Param::new(
    "CimSession",
    Kind::List(&Names::Computer.kind()),
    "The hosts. The default is the host of the current Enter-PSSession.",
)
.alias(&["PSComputerName"])
.from_pipe(Pipe::Property)
.exact_alias(&["Session"]);

/// `-Wait`: seconds.
pub(crate) const WAIT: Param = Param::new(
    "Wait",
    Kind::Duration,
    "How long to wait for the result. With 0, the cmdlet returns immediately.",
);

/// Runs an action on each host. An error on one host does not stop the others.
pub(crate) fn on_each_host(
    run: &mut Invocation<'_>,
    param: &str,
    act: impl Fn(&mut Invocation<'_>, HostId) -> Result<(), ErrorRecord>,
) -> Result<(), ErrorRecord> {
    visit_hosts(run, param, &act)
}

pub(super) type HostAction<'a> = dyn Fn(&mut Invocation<'_>, HostId) -> Result<(), ErrorRecord> + 'a;

// Not generic, or the page would load one copy for each cmdlet. The same holds for `wait_for` and `places_by_name`.
fn visit_hosts(run: &mut Invocation<'_>, param: &str, act: &HostAction<'_>) -> Result<(), ErrorRecord> {
    let asked = run.world().cluster_id();
    for host in known_hosts(run, param)? {
        run.set_target_cluster(run.world().cluster_of(host).or(Some(asked)));
        let result = check_role(run, host).and_then(|()| act(run, host));
        run.continue_after(result)?;
    }
    Ok(())
}

/// Like [`on_each_host`], for an action that waits.
pub(crate) async fn wait_on_each_host(
    run: &mut Invocation<'_>,
    param: &str,
    act: impl AsyncFn(&mut Invocation<'_>, HostId) -> Result<(), ErrorRecord>,
) -> Result<(), ErrorRecord> {
    let asked = run.world().cluster_id();
    for host in known_hosts(run, param)? {
        run.set_target_cluster(run.world().cluster_of(host).or(Some(asked)));
        let result = act(run, host).await;
        run.continue_after(result)?;
    }
    Ok(())
}

/// A query of CIM follows the associations of a piped object. Reports a gap if the lab takes only its host.
pub(crate) fn report_unrelated_input(run: &mut Invocation<'_>) {
    let Some(Value::Object(object)) = run.input().first().cloned() else { return };
    let (object, cmdlet) = (object.borrow(), run.cmdlet);
    let kind = object.type_name();
    let mut takers = cmdlet.signature.iter().filter(|param| match param.pipe {
        Pipe::No => false,
        Pipe::Value | Pipe::Either => true,
        Pipe::Type(types) => types.contains(&kind),
        Pipe::Property => param.aliases.iter().chain([&param.name]).any(|it| object.get(it).is_some()),
    });
    // For these, see `belongs_to_input`.
    let is_followed =
        run.needs(Need::Associations) && matches!(kind, "VirtualDisk" | "StoragePool" | "StorageSubSystem");
    let is_host = object.is_custom() || matches!(kind, "CimSession" | "PSSession");
    if !(cmdlet.changes || is_followed || is_host)
        && takers.next().is_some_and(|it| it.name == CIM.name && it.pipe == CIM.pipe)
        && takers.next().is_none()
    {
        let what = format!("The lab's {} uses only the host from this piped object.", cmdlet.name);
        run.differs(&what, "Select the related objects with a parameter or Where-Object.");
    }
}

/// Without `-CimSession`, the object in `param` says which host is meant.
pub(super) fn take_host_from(run: &mut Invocation<'_>, param: &str) {
    let host = run.items(param).first().map(|it| it.member("PSComputerName"));
    if let Some(host) = host.filter(|it| !it.is_null() && run.value(CIM.name).is_none()) {
        run.replace(CIM.name, Value::list(vec![host]));
    }
}

/// The hosts of a parameter, else the entered one. A name that reaches none is an error of its own.
pub(super) fn known_hosts(run: &mut Invocation<'_>, param: &str) -> Result<Vec<HostId>, ErrorRecord> {
    let names = run.names(param)?;
    if names.is_empty() {
        return run.hosts_or_entered(param);
    }
    let known = |name: &String| {
        let found = find::host(run.world(), name).and_then(|host| check_network(run, host).map(|()| host));
        found.map_err(|error| run.write_error(error)).ok()
    };
    Ok(names.iter().filter_map(known).collect())
}

/// The [`known_hosts`] that respond. Each of the others gets its own error.
pub(super) fn answering_hosts(run: &mut Invocation<'_>, param: &str) -> Result<Vec<HostId>, ErrorRecord> {
    if run.names(param)?.len() < 2 {
        let hosts = run.hosts_or_entered(param)?;
        return hosts
            .iter()
            .try_for_each(|host| check_connection(run, *host).and_then(|()| check_role(run, *host)))
            .map(|()| hosts);
    }
    let mut hosts = known_hosts(run, param)?;
    hosts.retain(|host| {
        check_reachable(run.world(), *host)
            .and_then(|()| check_role(run, *host))
            .map_err(|error| run.write_error(error))
            .is_ok()
    });
    Ok(hosts)
}

/// Refuses a query of Hyper-V on a server without that role (facts: hyper-v §4). The World refuses changes itself, and
/// a lesson's checks, which have direct access, ask hosts that the learner has yet to set up.
fn check_role(run: &Invocation<'_>, host: HostId) -> Result<(), ErrorRecord> {
    let (machine, feature) = (&run.world().hosts[host], Feature::HyperV);
    let is_exempt = run.cmdlet.changes || run.preferences().is_direct;
    if is_exempt || machine.features.contains(&feature) || module_of(run.cmdlet.name) != "Hyper-V" {
        return Ok(());
    }
    check_reachable(run.world(), host)?;
    Err(error_of(&Refusal::FeatureMissing { host: machine.name.clone(), feature }))
}

pub(crate) fn no_host_entered(hint: impl Into<String>) -> ErrorRecord {
    let message = "The console runs on the management station, not on a host.";
    ErrorRecord::refusal(Category::InvalidOperation, "NoHostEntered", message).hint(hint).gap_if_hidden()
}

/// Refuses a host that does not answer, even for read-only cmdlets.
pub(crate) fn check_reachable(world: &World, host: HostId) -> Result<(), ErrorRecord> {
    let answer = world.admit_running(host).and_then(|_| world.admit_remote(host));
    answer.map_err(|refusal| error_of(&refusal))
}

/// Like [`check_reachable`], and the network must lead there.
pub(super) fn check_connection(run: &mut Invocation<'_>, host: HostId) -> Result<(), ErrorRecord> {
    check_reachable(run.world(), host).and_then(|()| check_network(run, host))
}

pub(crate) fn host_name(run: &Invocation<'_>, host: HostId) -> String {
    run.world().host_name(host).to_string()
}

/// Says what became of the adapter that had the address of `-IPAddress`.
pub(crate) fn warn_of_former_holder(run: &mut Invocation<'_>, holder: Option<lab_units::NicId>) {
    let (world, address) = (run.world(), run.word("IPAddress"));
    if let Some(nic) = holder.filter(|_| world.nic_with_address(&address) != holder).map(|it| &world.nics[it])
    {
        let (host, new) = (world.host_name(nic.host), nic.address.clone());
        run.warn(format!("{host} is off and had {address}. The lab assigns it {new}. On Windows, it would start with an address conflict."));
    }
}

/// Submits a command. As in Windows, it is not an error if there is nothing to change.
pub(crate) fn submit_if_changed(run: &mut Invocation<'_>, command: Command) -> Result<(), ErrorRecord> {
    if matches!(run.refusal_of(&command)?, Some(Refusal::AlreadySo)) { Ok(()) } else { run.submit(command) }
}

/// Waits for the value of `-Wait`, or else for `at_most`, and reports a timeout.
pub(super) fn wait_as_requested<'a>(
    run: &'a mut Invocation<'_>,
    at_most: SimDuration,
    what: &'a str,
    done: impl Fn(&World) -> bool + 'a,
) -> impl Future<Output = Result<(), ErrorRecord>> {
    let limit = wait_limit(run, at_most);
    wait(run, limit, what, done)
}

/// The value of `-Wait`, or else `at_most`.
pub(super) fn wait_limit(run: &Invocation<'_>, at_most: SimDuration) -> SimDuration {
    if !run.takes("Wait") {
        return at_most;
    }
    let requested = run.duration("Wait").map(|span| SimDuration::from_nanos(span.nanos().unsigned_abs()));
    requested.unwrap_or(at_most)
}

/// Waits for up to `at_most`, and reports a timeout.
pub(super) fn wait<'a>(
    run: &'a mut Invocation<'_>,
    at_most: SimDuration,
    what: &'a str,
    done: impl Fn(&World) -> bool + 'a,
) -> impl Future<Output = Result<(), ErrorRecord>> {
    wait_for(run, at_most, what, Box::new(done))
}

async fn wait_for(
    run: &mut Invocation<'_>,
    at_most: SimDuration,
    what: &str,
    done: Box<dyn Fn(&World) -> bool + '_>,
) -> Result<(), ErrorRecord> {
    let asked = run.target_cluster();
    let is_done = run.wait_until(at_most, |session| done(&focused_world(session, asked))).await?;
    if !is_done && !at_most.is_zero() && run.waits() {
        let span = lab_view::text::span(at_most);
        run.warn(format!("{what} has not finished after {span}. It continues as simulated time passes."));
    }
    Ok(())
}

pub(in crate::cmdlet) fn time_span(span: SimDuration) -> TimeSpan {
    TimeSpan::from_nanos(i64::try_from(span.as_nanos()).unwrap_or(i64::MAX))
}

/// The items that match the given names, or all of them if no name is given. A name without wildcards that
/// matches nothing causes a non-terminating error.
///
/// An exact name is never read as a pattern, or an exported script would miss a VM called `SQL [prod]`.
pub(crate) fn select_by_name<T: Clone>(
    run: &mut Invocation<'_>,
    param: &str,
    what: &str,
    all: &[(Name, T)],
) -> Result<Vec<T>, ErrorRecord> {
    let names: Vec<&Name> = all.iter().map(|(name, _)| name).collect();
    Ok(places_by_name(run, param, what, &names)?.iter().map(|at| all[*at].1.clone()).collect())
}

fn places_by_name(
    run: &mut Invocation<'_>,
    param: &str,
    what: &str,
    names: &[&Name],
) -> Result<Vec<usize>, ErrorRecord> {
    let wanted = run.names(param)?;
    let is_short = |pattern: &str| pattern.contains('*') && crate::absent::is_in_windows(what, pattern);
    if wanted.is_empty() && is_short("*") || wanted.iter().any(|pattern| is_short(pattern)) {
        run.gap(
            format!("The lab does not list every {what} that Windows has."),
            "Request each parameter by name.",
        );
    }
    if wanted.is_empty() {
        return Ok((0..names.len()).collect());
    }
    let mut found = Vec::new();
    for pattern in wanted {
        let before = found.len();
        let is_exact = names.iter().any(|name| name.is(&pattern));
        for (at, name) in names.iter().enumerate() {
            if name.is(&pattern) || !is_exact && is_like(run, name.as_str(), &pattern)? {
                found.push(at);
            }
        }
        if found.len() == before && !pattern.contains(['*', '?', '[']) {
            run.write_error(find::unknown(what, &pattern, names, ""));
        }
    }
    if run.cmdlet.changes || run.takes(CIM.name) {
        // What two patterns match is changed once: the second time it may be gone. CIM makes one query of them.
        let mut is_seen = vec![false; names.len()];
        found.retain(|at| !std::mem::replace(&mut is_seen[*at], true));
    }
    Ok(found)
}

pub(crate) fn is_like(run: &mut Invocation<'_>, text: &str, pattern: &str) -> Result<bool, ErrorRecord> {
    like(text, pattern, Case::Ignored, run.meter())
}

/// `-Force`, where Windows would ask.
pub(crate) const FORCE: Param =
    Param::new("Force", Kind::Switch, "Ignored, because the lab does not ask for confirmation.");

/// Submits an upkeep command, unless `-WhatIf` is set or it would change nothing.
pub(crate) fn submit_upkeep(
    run: &mut Invocation<'_>,
    target: &str,
    command: Upkeep,
) -> Result<(), ErrorRecord> {
    if run.should_process(target) { submit_if_changed(run, Command::Upkeep(command)) } else { Ok(()) }
}

/// Emits the objects whose names match `param`.
pub(crate) fn emit_named(
    run: &mut Invocation<'_>,
    param: &str,
    what: &str,
    objects: Vec<Object>,
) -> Result<(), ErrorRecord> {
    let name = |object: &Object| object.get("Name").map(Value::to_string).unwrap_or_default().into();
    let all: Vec<(Name, Object)> = objects.into_iter().map(|object| (name(&object), object)).collect();
    select_by_name(run, param, what, &all)?.into_iter().for_each(|object| run.emit(object));
    Ok(())
}
