//! Searches of Active Directory: the domain, and the computer objects of hosts and clusters (facts: directory §3).

use lab_script::dotnet::{DOMAIN_SID, Type};
use lab_script::meter::{DEFAULT_STEP_LIMIT, Meter};
use lab_units::ClusterId;
use lab_world::fault::{Fault, FaultTarget, NAME_DELETED};

use super::arguments::not_modelled;
use super::condition::Condition;
use crate::cmdlet::computer_names::look_up;
use crate::cmdlet::prelude::*;
use crate::cmdlet::windows::cluster::nt_version;
use crate::cmdlet::windows::common::emit_named;
use crate::error::Ends;

const CREDENTIAL: Param =
    Param::new("Credential", Kind::Any, "Ignored, because you may read the whole directory.");
const SERVER: Param =
    Param::new("Server", Kind::Text, "Ignored, because every domain controller gives the same answer.");

pub(super) const GET_COMPUTER: Cmdlet = Cmdlet {
    name: "Get-ADComputer",
    synopsis: "Lists the computer objects of hosts, clusters and roles that have a network name.",
    notes: &[
        "The lab's directory has no users, groups, organizational units or dates. Asking for them is reported as a gap.",
    ],
    signature: &[
        Param::new("Identity", Kind::List(&Kind::Text), "Only these names. Wildcards are allowed.")
            .at(0)
            .from_pipe(Pipe::Either)
            .single_in_windows(),
        Param::new("Filter", Kind::Any, "A condition such as \"Name -like 'HV*'\", or * for all."),
        Param::new("LDAPFilter", Kind::Text, "A condition such as (servicePrincipalName=MSServerCluster/*)."),
        Param::new(
            "Properties",
            Kind::List(&Kind::Text),
            "The properties to return. The lab always returns all of them.",
        )
        .alias(&["Property"]),
        Param::new("SearchBase", Kind::Text, "The container to search. The lab has only Computers."),
        SERVER,
        CREDENTIAL,
    ],
    input: Input::Each,
    examples: &[
        Example {
            script: "Use-LabPreset cluster -Nodes 2 -Era 2022\nGet-ADComputer -Filter *",
            output: "Name     DNSHostName           Enabled\n----     -----------           -------\nN1       N1.lab.wolfpack       True\nN2       N2.lab.wolfpack       True\nCLUSTER1 CLUSTER1.lab.wolfpack True",
        },
        Example {
            script: "Use-LabPreset cluster -Nodes 2 -Era 2022\n(Get-ADComputer -Filter { ServicePrincipalName -like 'MSServerCluster/*' }).Name",
            output: "CLUSTER1",
        },
    ],
    run: Run::Now(computers),
    ..WINDOWS_CMDLET
};

pub(super) const GET_OBJECT: Cmdlet = Cmdlet {
    name: "Get-ADObject",
    synopsis: "Lists computer objects, and with -IncludeDeletedObjects also those of clusters that have been deleted.",
    notes: &["The lab's directory has no other objects."],
    signature: &[
        Param::new("Filter", Kind::Any, "A condition such as 'isDeleted -eq $true', or * for all.")
            .required(),
        Param::new("IncludeDeletedObjects", Kind::Switch, "Includes deleted objects."),
        Param::new(
            "Properties",
            Kind::List(&Kind::Text),
            "The properties to return. The lab always returns all of them.",
        )
        .alias(&["Property"]),
        SERVER,
        CREDENTIAL,
    ],
    examples: &[Example {
        script: "Use-LabPreset cluster -Nodes 2 -Era 2022\nRemove-ADComputer CLUSTER1\nGet-ADObject -Filter 'isDeleted -eq $true' -IncludeDeletedObjects",
        output: "Name     ObjectClass Deleted\n----     ----------- -------\nCLUSTER1 computer    True",
    }],
    run: Run::Now(objects),
    ..WINDOWS_CMDLET
};

pub(super) const GET_DOMAIN: Cmdlet = Cmdlet {
    name: "Get-ADDomain",
    synopsis: "Shows the names of the lab's domain.",
    signature: &[Param::new("Identity", Kind::Text, "The domain.").at(0), SERVER, CREDENTIAL],
    examples: &[Example { script: "(Get-ADDomain).DistinguishedName", output: "DC=lab,DC=wolfpack" }],
    run: Run::Now(domain),
    ..WINDOWS_CMDLET
};

pub(super) const GET_CONTROLLER: Cmdlet = Cmdlet {
    name: "Get-ADDomainController",
    synopsis: "Shows a running VM that Set-LabVM has made a domain controller.",
    notes: &["Domain controllers outside the lab, sites and roles are reported as gaps."],
    signature: &[
        Param::new(
            "Identity",
            Kind::List(&Kind::Text),
            "Returns these domain controllers instead, even if they are not running.",
        )
        .at(0)
        .single_in_windows(),
        Param::new("Filter", Kind::Text, "Must be *, which lists all domain controllers."),
        Param::new("Discover", Kind::Switch, "Accepted."),
        SERVER,
        CREDENTIAL,
    ],
    examples: &[Example {
        script: "Use-LabPreset two-node-csv\nSet-LabVM WEB1 -DomainController $true\n(Get-ADDomainController).HostName",
        output: "WEB1.lab.wolfpack",
    }],
    run: Run::Now(controllers),
    ..WINDOWS_CMDLET
};

fn controllers(run: &mut Invocation<'_>) -> Result<(), ErrorRecord> {
    let (world, domain) = (run.world(), run.world().domain_name());
    check_controller(world)?;
    if run.text("Filter").is_some_and(|it| it != "*") {
        return Err(not_modelled("The lab cannot read this filter.", "Specify *, and use Where-Object."));
    }
    let running = world.controllers.iter().find(|vm| world.serves(**vm)).ok_or_else(|| {
        not_modelled(
            "The domain controllers are outside this lab.",
            "Set-LabVM -DomainController $true makes a VM a domain controller.",
        )
    })?;
    let lists_all = run.value("Identity").or(run.value("Filter")).is_some();
    let all = world.controllers.iter().filter(|vm| lists_all || *vm == running).map(|vm| {
        let name = world.vms[*vm].name.as_str();
        Object::new("ADDomainController")
            .with("Name", name)
            .with("HostName", format!("{name}.{domain}"))
            .with("Domain", domain)
            .with("Forest", domain)
    });
    emit_named(run, "Identity", "domain controller", all.collect())
}

/// The distinguished name of the domain.
fn root(world: &World) -> String {
    ["DC=", &world.domain_name().replace('.', ",DC=")].concat()
}

fn container(world: &World) -> String {
    ["CN=Computers,", &root(world)].concat()
}

fn check_controller(world: &World) -> Result<(), ErrorRecord> {
    if world.has_directory(world.cluster().map(|_| world.cluster_id())) {
        return Ok(());
    }
    let message = "Unable to contact the server: no domain controller answers.";
    Err(ErrorRecord::mistake(Category::InvalidOperation, "ADServerDown", message)
        .hint("Get-LabFault shows what has failed."))
}

fn domain(run: &mut Invocation<'_>) -> Result<(), ErrorRecord> {
    check_controller(run.world())?;
    let full_name = run.world().domain_name();
    let name = full_name.split('.').next().unwrap_or_default();
    if let Some(given) =
        run.text("Identity").filter(|it| !same_name(it, name) && !same_name(it, &root(run.world())))
    {
        find::pick("domain", given, [((), full_name.into())].into_iter(), "")?;
    }
    let object = Object::new("ADDomain")
        .with("Name", name)
        .with("NetBIOSName", name.to_uppercase())
        .with("DNSRoot", full_name)
        .with("Forest", full_name)
        .with("DistinguishedName", root(run.world()))
        .with("DomainSID", sid(DOMAIN_SID))
        .with("ComputersContainer", container(run.world()))
        .shown_as(root(run.world()));
    run.emit(object);
    Ok(())
}

fn computers(run: &mut Invocation<'_>) -> Result<(), ErrorRecord> {
    check_controller(run.world())?;
    if let Some(base) = run
        .text("SearchBase")
        .filter(|it| !same_name(it, &root(run.world())) && !same_name(it, &container(run.world())))
    {
        let hint = format!("Its computers are in {}.", container(run.world()));
        return Err(not_modelled(format!("The lab's directory has no container '{base}'."), &hint));
    }
    // An account is also known by its name with a dollar sign, and by its distinguished name.
    let suffix = [",", &container(run.world())].concat();
    let plain =
        |name: &String| name.trim_start_matches("CN=").trim_end_matches(&suffix).trim_end_matches('$').into();
    let mut names: Vec<Value> = run.texts("Identity").iter().map(plain).collect();
    let mut conditions = Vec::new();
    match run.value("Filter") {
        Some(Value::Block(code)) => conditions.push(filter(run, code.text())),
        Some(Value::Str(text)) if text.contains(" -") => conditions.push(filter(run, text)),
        // `*`, or other patterns for names.
        _ => names.extend(run.items("Filter")),
    }
    conditions.extend(run.text("LDAPFilter").map(Condition::parse_ldap));
    let lacks = |what: &str| {
        not_modelled(
            what,
            "Get-ADComputer -Filter * | Get-Member lists the attributes; Where-Object takes any condition.",
        )
        .ending(Ends::Statement)
    };
    let conditions = conditions.into_iter().collect::<Option<_>>();
    let condition = Condition::All(conditions.ok_or_else(|| lacks("The lab cannot read this filter."))?);
    if names.is_empty() {
        names.push("*".into());
    }
    let all = accounts(run.world());
    for name in names.iter_mut().filter(|it| it.to_string().starts_with(DOMAIN_SID)) {
        if let Some((known, _)) = all.iter().find(|(known, _)| account_sid(known) == name.to_string()) {
            *name = known.as_str().into();
        }
    }
    if let [name] = &names[..]
        && run.value("Identity").is_some()
        && run.is_caught()
    {
        check_exists(&name.to_string(), &all)?;
    }
    run.replace("Identity", names.into());
    for object in select_by_name(run, "Identity", "computer object", &all)? {
        let attribute = |name: &str| object.get(name).map_or(vec![Value::Null], |it| it.clone().into_items());
        let holds = condition.holds(&attribute, run.meter())?;
        if holds.ok_or_else(|| lacks("The lab lacks an attribute that this filter tests."))? {
            run.emit(object);
        }
    }
    Ok(())
}

fn objects(run: &mut Invocation<'_>) -> Result<(), ErrorRecord> {
    let world = run.world();
    check_controller(world)?;
    let unreadable = || not_modelled("The lab cannot read this filter.", "Specify *, and use Where-Object.");
    let condition = match run.value("Filter") {
        Some(Value::Block(code)) => filter(run, code.text()),
        _ if run.word("Filter") == "*" => Some(Condition::All(Vec::new())),
        _ => filter(run, &run.word("Filter")),
    };
    let condition = condition.ok_or_else(unreadable)?;
    let deleted =
        world.clusters.iter().filter(|(id, _)| is_deleted(world, *id) && run.flag("IncludeDeletedObjects"));
    let present = accounts(world).into_iter().map(|(name, _)| (name, false));
    for (name, is_deleted) in Vec::from_iter(present.chain(deleted.map(|(_, it)| (it.name.clone(), true)))) {
        let object = Object::new("ADObject")
            .with("Name", name.as_str())
            .with("ObjectClass", "computer")
            .with("Deleted", is_deleted)
            .with("SamAccountName", format!("{name}$"))
            .with_hidden("IsDeleted", is_deleted)
            .shown_as(name.to_string());
        let attribute = |name: &str| vec![object.get(name).cloned().unwrap_or_default()];
        if condition.holds(&attribute, run.meter())?.ok_or_else(unreadable)? {
            run.emit(object);
        }
    }
    Ok(())
}

/// Scripts test for an account with `try` and `catch` (facts: powershell §4). Outside `try` the error ends nothing, so
/// that it leaves the exit code as it is.
fn check_exists(name: &str, all: &[(Name, Object)]) -> Result<(), ErrorRecord> {
    let known: Vec<_> = all.iter().map(|(known, _)| known).collect();
    if name.contains(['*', '?', '[']) || known.iter().any(|known| known.is(name)) {
        return Ok(());
    }
    Err(find::unknown("computer object", name, &known, "")
        .exception("Microsoft.ActiveDirectory.Management.ADIdentityNotFoundException")
        .ending(Ends::Statement))
}

fn filter(run: &Invocation<'_>, text: &str) -> Option<Condition> {
    Condition::parse(text, &|path| {
        let mut names = path.split('.');
        let variable = run.variable(names.next().unwrap_or_default());
        names.fold(variable, |value, name| value.member(name))
    })
}

fn accounts(world: &World) -> Vec<(Name, Object)> {
    let mut all = Vec::new();
    for (id, host) in world.hosts.with_guests().iter().filter(|(_, host)| host.domain) {
        let mut services = vec!["WSMAN"];
        if host.features.contains(&Feature::HyperV) {
            services
                .extend(["Microsoft Virtual Console Service", "Microsoft Virtual System Migration Service"]);
        }
        services.extend(world.cluster_of(id).map(|_| "MSServerClusterMgmtAPI"));
        all.push(account(world, &host.name, Some(id), &services));
    }
    for (id, cluster) in
        world.clusters.iter().filter(|(_, it)| it.nodes.values().all(|host| world.hosts[*host].domain))
    {
        let node = cluster.nodes.values().next().copied();
        if !is_deleted(world, id) {
            all.push(account(
                world,
                &cluster.name,
                node,
                &[VIRTUAL, "MSServerCluster", "MSServerClusterMgmtAPI"],
            ));
        }
        let roles = cluster.labels.iter().filter(|(group, _)| world.service_of(**group).is_some());
        all.extend(roles.map(|(_, name)| account(world, name, node, &[VIRTUAL])));
    }
    let disabled = world.disabled_accounts.iter().map(|name| account(world, name, None, &[VIRTUAL]));
    all.extend(disabled.map(|(name, object)| (name, object.with("Enabled", false))));
    all
}

fn is_deleted(world: &World, cluster: ClusterId) -> bool {
    world.faults.contains(&Fault { name: NAME_DELETED, target: FaultTarget::Cluster(cluster) })
}

/// The RID is derived from the name, so it is stable as other accounts change. Lower RIDs are built in.
fn account_sid(name: &Name) -> String {
    let letters = name.as_str().bytes().map(|it| u64::from(it.to_ascii_uppercase()));
    format!("{DOMAIN_SID}-{}", 1_100 + letters.fold(0, |number, it| (number * 131 + it) % 999_999_937))
}

fn sid(text: &str) -> Value {
    let of = Type::known("System.Security.Principal.SecurityIdentifier");
    of.cast(&text.into(), &mut Meter::new(DEFAULT_STEP_LIMIT)).unwrap_or_default()
}

/// The service that marks a name of a cluster.
const VIRTUAL: &str = "MSClusterVirtualServer";

/// `machine` is the one whose Windows the account shows.
fn account(world: &World, name: &Name, machine: Option<HostId>, services: &[&str]) -> (Name, Object) {
    let (full, path) = (format!("{name}.{}", world.domain_name()), format!("CN={name},{}", container(world)));
    let principals =
        services.iter().chain(&["HOST"]).flat_map(|it| [format!("{it}/{name}"), format!("{it}/{full}")]);
    let principals: Vec<_> = principals.collect();
    let mut object = Object::new("ADComputer")
        .with("Name", name.as_str())
        .with("DNSHostName", full)
        .with("Enabled", true)
        .with("DistinguishedName", path)
        .with("SamAccountName", format!("{name}$"))
        .with("SID", sid(&account_sid(name)))
        .with("ObjectClass", "computer")
        .with(
            "Description",
            services.contains(&VIRTUAL).then_some("Failover cluster virtual network name account"),
        )
        .with("IPv4Address", look_up(world, None, name.as_str()).map(|found| found.address))
        .with("ServicePrincipalName", principals.clone())
        .with("ServicePrincipalNames", principals)
        .with_hidden("CN", name.as_str())
        .with_hidden("ObjectCategory", "computer");
    if let Some(host) = machine.map(|host| &world.hosts[host]) {
        let ((major, minor), build) = (nt_version(host.version), lab_cluster::host_rules(host.version).build);
        object = object
            .with("OperatingSystem", format!("{} {}", host.version, host.edition.title()))
            .with("OperatingSystemVersion", format!("{major}.{minor} ({build})"));
    }
    (name.clone(), object)
}
