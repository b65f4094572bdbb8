//! Chooses storage objects by name, by property, and by the objects that they belong to.

use lab_world::spaces::Health;

use super::scope::Scope;
use super::thing::Thing;
use crate::cmdlet::prelude::*;
use crate::cmdlet::windows::edit::{invalid_argument, not_found};

pub(super) const TEXTS: Kind = Kind::List(&Kind::Text);
pub(super) const NAME: Param =
    Param::new("FriendlyName", TEXTS, "Only these names. Wildcards are allowed.").at(0).alias(&["Name"]);
pub(super) const ID: Param =
    Param::new("UniqueId", TEXTS, "Only those with these identifiers.").exact_alias(&["Id"]);
pub(super) const HEALTH: Param = Param::new(
    "HealthStatus",
    Kind::List(&Kind::Choice(&["Healthy", "Warning", "Unhealthy", "Unknown"])),
    "Only objects with this health status.",
);
pub(super) const OWNER: Param =
    Param::new("InputObject", Kind::Any, "Only those that belong to these storage objects.")
        .alias(&[
            "StoragePool",
            "StorageSubSystem",
            "StorageNode",
            "StorageFaultDomain",
            "StorageTier",
            "PhysicalDisk",
            "VirtualDisk",
            "Disk",
        ])
        .from_pipe(Pipe::Value);
pub(super) const INPUT: Param =
    Param::new("InputObject", Kind::Any, "The objects, instead of their names.").from_pipe(Pipe::Value);
pub(super) const SESSION: Param = Param {
    about: "A host or a cluster. The default is the current host, or otherwise the cluster that has drives.",
    pipe: Pipe::No,
    ..CIM
};

/// A kind of storage object.
pub(super) struct Noun {
    pub(super) what: &'static str,
    pub(super) all: fn(&Scope) -> Vec<Thing>,
}

/// Each selects by the property of its name.
const KEYS: [&str; 4] = ["FriendlyName", "SerialNumber", "UniqueId", "Model"];
const FILTERS: [&str; 7] =
    ["CanPool", "HealthStatus", "IsPrimordial", "JobState", "MediaType", "Type", "Usage"];

pub(super) fn is_given(run: &Invocation<'_>, param: &str) -> bool {
    run.takes(param) && run.value(param).is_some()
}

fn has_key(run: &Invocation<'_>) -> bool {
    KEYS.iter().any(|key| is_given(run, key))
}

/// The body of a `Get-` cmdlet.
pub(super) fn list(run: &mut Invocation<'_>, noun: &Noun) -> Result<(), ErrorRecord> {
    let is_direct = run.takes("PhysicallyConnected") && run.flag("PhysicallyConnected");
    let has_owner = is_given(run, "InputObject");
    if is_direct && !has_owner {
        let fact = "-PhysicallyConnected needs a storage node or a drive.";
        return Err(invalid_argument(
            "NothingNamed",
            fact,
            "Pipe one in from Get-StorageNode or Get-PhysicalDisk.",
        ));
    }
    for scope in Scope::all(run)? {
        if scope.spaces.pool.is_some() && scope.world.is_apart(scope.host) {
            run.differs(
                "The lab shows the pool as the cluster sees it, even on a node that is out of the cluster.",
                "On Windows, that node cannot see the others' drives. Query a node that is up.",
            );
        }
        let mut things = (noun.all)(&scope);
        if has_owner && !things.is_empty() {
            let owners = given_objects(run, &scope, "InputObject")?;
            if owners.contains(&Thing::HostPrimordial) && noun.what == super::drive::DRIVES.what {
                run.gap(
                    "The lab does not know which drives Windows lists in each of a node's primordial pools.",
                    "Run Get-PhysicalDisk without a pool.",
                );
            }
            let narrowed = |thing| match thing {
                Thing::Node(host) if is_direct => Thing::ScaleUnit(host),
                other => other,
            };
            things.retain(|it| owners.iter().any(|owner| narrowed(*it).is_related(&scope, narrowed(*owner))));
        } else {
            things.retain(|it| is_listed_by_default(&scope, *it));
        }
        if run.takes("HasMetadata") && run.flag("HasMetadata") {
            things.retain(|it| scope.spaces.voters().any(|voter| *it == Thing::Drive(voter.id)));
        }
        // A name is not unknown just because it belongs to another of the piped objects.
        let known = if has_owner && has_key(run) { (noun.all)(&scope) } else { things.clone() };
        for (thing, object) in filter_by_name(run, &scope, noun, &known)? {
            if things.contains(&thing) && FILTERS.iter().all(|param| matches_filter(run, param, &object)) {
                if thing == Thing::ClusterSubsystem && super::health::overall(&scope) != Health::Healthy {
                    super::health::warn_of_lag(run);
                }
                run.emit(object);
            }
        }
    }
    Ok(())
}

/// A host sees the drives of the other nodes only once Storage Spaces Direct is enabled.
pub(super) fn is_listed_by_default(scope: &Scope, thing: Thing) -> bool {
    match thing {
        Thing::Drive(id) => {
            scope.is_whole_cluster || Thing::Node(scope.host).has(scope, scope.spaces.drive(id))
        }
        Thing::OtherDisk(at) => !scope.is_whole_cluster && scope.other_disks[at].0 == scope.host,
        _ => true,
    }
}

/// `-Usage AutoSelect` finds `Auto-Select`.
fn matches_filter(run: &Invocation<'_>, param: &str, object: &Value) -> bool {
    let actual = || object.member(param).to_string().replace('-', "");
    !is_given(run, param) || run.texts(param).iter().any(|wanted| same_name(wanted, &actual()))
}

/// What a cmdlet is to change. It must be named, so that a forgotten name never means all.
pub(super) fn targets(run: &mut Invocation<'_>, noun: &Noun) -> Result<(Scope, Vec<Thing>), ErrorRecord> {
    let scope = Scope::one(run)?;
    let things = if is_given(run, "InputObject") {
        given_of(run, &scope, "InputObject", noun)?
    } else if has_key(run) {
        (noun.all)(&scope)
    } else {
        let fact = format!("No {} was specified.", noun.what);
        return Err(invalid_argument("NothingNamed", &fact, "Specify its name, or pipe it in."));
    };
    let found = filter_by_name(run, &scope, noun, &things)?;
    Ok((scope, found.into_iter().map(|it| it.0).collect()))
}

fn given_objects(run: &Invocation<'_>, scope: &Scope, param: &str) -> Result<Vec<Thing>, ErrorRecord> {
    let thing = |value: &Value| {
        Thing::of(scope, value).ok_or_else(|| {
            let fact =
                format!("The {} passed to -{param} is not an existing storage object.", value.type_name());
            not_found(fact, "Specify an object from a cmdlet such as Get-PhysicalDisk or Get-VirtualDisk.")
        })
    };
    run.items(param).iter().map(thing).collect()
}

/// The objects of a parameter, which must all be of one kind.
pub(super) fn given_of(
    run: &Invocation<'_>,
    scope: &Scope,
    param: &str,
    noun: &Noun,
) -> Result<Vec<Thing>, ErrorRecord> {
    let (things, all) = (given_objects(run, scope, param)?, (noun.all)(scope));
    if things.is_empty() || things.iter().any(|it| !all.contains(it)) {
        let found = if things.is_empty() { "nothing" } else { "something else" };
        let fact = format!("-{param} takes a {}, but was given {found}.", noun.what);
        return Err(invalid_argument("WrongObject", &fact, "Check the output of the preceding command."));
    }
    Ok(things)
}

fn filter_by_name(
    run: &mut Invocation<'_>,
    scope: &Scope,
    noun: &Noun,
    things: &[Thing],
) -> Result<Vec<(Thing, Value)>, ErrorRecord> {
    run.charge(things.len())?;
    let mut found: Vec<_> = things.iter().map(|it| (*it, shown(run, scope, *it))).collect();
    for key in KEYS {
        if is_given(run, key) {
            let has_wildcard = run.texts(key).iter().any(|it| it.contains(['*', '?']));
            let names_of = |(thing, object): &(Thing, Value)| -> Vec<(Name, Thing)> {
                // `Cluster*` must not find the subsystem of a host named CLUSTER-N1.
                let has_two = key == NAME.name && !(has_wildcard && *thing == Thing::HostSubsystem);
                let properties: &[&str] = if has_two { &[key, "Name"] } else { &[key] };
                properties
                    .iter()
                    .filter_map(|it| Some((object.member(it).as_str()?.into(), *thing)))
                    .collect()
            };
            let kept =
                select_by_name(run, key, noun.what, &found.iter().flat_map(names_of).collect::<Vec<_>>())?;
            found.retain(|it| kept.contains(&it.0));
        }
    }
    Ok(found)
}

pub(super) fn shown(run: &Invocation<'_>, scope: &Scope, thing: Thing) -> Value {
    thing
        .object(scope, &run.lab().session)
        .with("PSComputerName", scope.world.host_name(scope.host).as_str())
        .into()
}

/// Emits what an order has made.
pub(super) fn emit_new(run: &mut Invocation<'_>, before: &Scope, thing: Thing) -> Result<(), ErrorRecord> {
    let scope = Scope::new(run.session(), before.host)?;
    run.emit(shown(run, &scope, thing));
    Ok(())
}

/// Refuses any value of a parameter but the one that the lab has.
pub(super) fn check_fixed(
    run: &Invocation<'_>,
    param: &str,
    value: &str,
    remedy: &str,
) -> Result<(), ErrorRecord> {
    match run.value(param).map(Value::to_string).filter(|given| !same_name(given, value)) {
        Some(given) => Err(invalid_argument(
            "NotModelled",
            &format!("{param} is {value} here, and the lab cannot change it to {given}."),
            remedy,
        )),
        None => Ok(()),
    }
}
