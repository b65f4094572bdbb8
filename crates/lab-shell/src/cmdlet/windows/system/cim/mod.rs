//! WMI. Its classes are tables over the objects of the cmdlets ([`schema`]); its methods call
//! those cmdlets ([`invoke`]).

mod connection;
mod dates;
pub(crate) mod instance;
pub(crate) mod invoke;
pub(crate) mod methods;
pub(crate) mod schema;
mod win32;
mod wql;

use lab_script::meter::Meter;

use super::arguments::missing_argument;
use crate::cmdlet::prelude::*;
use crate::cmdlet::windows::common::{COMPUTER, check_connection};
use connection::{Connection, DEFAULT_NAMESPACE};
use instance::{Dialect, Instance};
pub(crate) use win32::UPDATE;
pub(super) use win32::{COMPUTER_INFO, HOTFIX};
use wql::{Condition, Path, Query, Related, Select};

const CLASS: Param = Param::new("ClassName", Kind::Text, "The class.").at(0).alias(&["Class"]);
const FILTER: Param =
    Param::new("Filter", Kind::Text, "A condition in WQL, such as Name LIKE 'SQL%' AND State <> 0.");
const QUERY: Param =
    Param::new("Query", Kind::Text, "SELECT or ASSOCIATORS OF, in WQL.").not_with(&["ClassName", "Filter"]);
const PROPERTY: Param = Param::new("Property", Kind::List(&Kind::Text), "Only these properties.");
const NAMESPACE: Param = Param::new(
    "Namespace",
    Kind::Text,
    r"root\cimv2 by default; or root\MSCluster, root\virtualization\v2 or root\Microsoft\Windows\Storage.",
)
.alias(&["NS"]);
const SERVERS: Param = COMPUTER.alias(&["CimSession", "PSComputerName", "CN", "ServerName"]);
const INSTANCE: Param = Param::new("InputObject", Kind::Any, "An instance from Get-CimInstance.")
    .alias(&["CimInstance"])
    .from_pipe(Pipe::Value);
const KEY_ONLY: Param = Param::new("KeyOnly", Kind::Switch, "Only the properties that identify an instance.");
const TIMEOUT: Param =
    Param::new("OperationTimeoutSec", Kind::Int, "Ignored, because the lab responds immediately.")
        .alias(&["OT"]);
const ALLOWED: &str = "Ignored, because you are the administrator of every host.";

pub(super) const GET: Cmdlet = Cmdlet {
    name: "Get-CimInstance",
    aliases: &["gcim"],
    synopsis: "Reads computers, volumes, clusters and VMs through WMI. Get-CimClass lists the classes.",
    notes: &[
        "The lab models parts of root\\cimv2, root\\MSCluster, root\\virtualization\\v2 and root\\Microsoft\\Windows\\Storage. States are numbers. The management station has only Win32_TimeZone.",
        "Assigning to a property changes only your copy. Put() is reported as a gap, and so is any class, property or method that the lab does not model.",
    ],
    signature: &[
        CLASS,
        FILTER,
        QUERY,
        PROPERTY,
        NAMESPACE,
        SERVERS,
        INSTANCE,
        KEY_ONLY,
        TIMEOUT,
        Param::new("QueryDialect", Kind::Choice(&["WQL"]), "The language of the query."),
    ],
    input: Input::Each,
    examples: &[
        Example {
            script: "Use-LabPreset cluster -Nodes 2 -Witness Disk -Era 2016 -Seed 1\n(Get-CimInstance Win32_OperatingSystem -ComputerName N1).Version",
            output: "10.0.14393",
        },
        Example {
            script: "Use-LabPreset two-node-csv -Seed 1\n(Get-CimInstance MSCluster_ResourceGroup -Namespace root/MSCluster -ComputerName CLUSTER1 -Filter 'GroupType = 111 AND State = 0').Name",
            output: "SQL1\nWEB1",
        },
    ],
    run: Run::Now(get_instances),
    ..WINDOWS_CMDLET
};

pub(super) const GET_OBJECT: Cmdlet = Cmdlet {
    name: "Get-WmiObject",
    aliases: &["gwmi"],
    synopsis: "Reads the same as Get-CimInstance. Its objects have __SERVER, GetRelated and ConvertToDateTime, and their dates are text.",
    signature: &[
        CLASS,
        PROPERTY.at(1),
        FILTER,
        QUERY,
        NAMESPACE,
        SERVERS,
        Param::new("List", Kind::Switch, "Lists the classes, as Get-CimClass does."),
        Param::new("Authentication", Kind::Text, ALLOWED).list_in_windows(),
        Param::new("Impersonation", Kind::Text, ALLOWED).list_in_windows(),
        Param::new("Credential", Kind::Any, ALLOWED),
        Param::new("EnableAllPrivileges", Kind::Switch, ALLOWED),
        Param::new("ThrottleLimit", Kind::Int, "Ignored, because hosts are queried one at a time."),
    ],
    input: Input::Each,
    examples: &[Example {
        script: "Use-LabPreset two-node-csv -Seed 1\n$node = Get-WmiObject MSCluster_Node -Namespace root/MSCluster -ComputerName HV1 -Filter \"Name = 'HV2'\"\n$node.GetRelated('MSCluster_NetworkInterface').Address",
        output: "10.0.1.12\n10.0.2.12\n10.0.3.12\n10.0.4.12",
    }],
    run: Run::Now(|run| if run.flag("List") { list_classes(run) } else { query(run, Dialect::Wmi) }),
    ..WINDOWS_CMDLET
};

pub(super) const GET_ASSOCIATED: Cmdlet = Cmdlet {
    name: "Get-CimAssociatedInstance",
    aliases: &["gcai"],
    synopsis: "Gets the WMI instances that are associated with an instance, such as the settings of a VM.",
    signature: &[
        INSTANCE.at(0).required(),
        Param::new("Association", Kind::Text, "The association class.").at(1),
        Param::new("ResultClassName", Kind::Text, "The class of the result."),
        Param { about: "Ignored, because the instance identifies its namespace.", ..NAMESPACE },
        Param { about: "Ignored, because the instance identifies its computer.", ..SERVERS },
        KEY_ONLY,
        TIMEOUT,
    ],
    input: Input::Each,
    examples: &[Example {
        script: "Use-LabPreset two-node-csv -Seed 1\n$role = Get-CimInstance MSCluster_ResourceGroup -Namespace root/MSCluster -ComputerName HV1 -Filter \"Name = 'SQL1'\"\n($role | Get-CimAssociatedInstance -ResultClassName MSCluster_Resource).Type",
        output: "Virtual Machine Configuration\nVirtual Machine",
    }],
    run: Run::Now(get_associated),
    ..WINDOWS_CMDLET
};

pub(super) const GET_CLASS: Cmdlet = Cmdlet {
    name: "Get-CimClass",
    aliases: &["gcls"],
    synopsis: "Lists the WMI classes that the lab models in a namespace.",
    signature: &[
        Param { about: "Only these names. Wildcards are allowed.", ..CLASS },
        NAMESPACE.at(1),
        SERVERS,
    ],
    input: Input::Each,
    examples: &[Example {
        script: "Use-LabPreset two-node-csv -Seed 1\n(Get-CimClass Win32_Net* -ComputerName HV1).CimClassName",
        output: "Win32_NetworkAdapter\nWin32_NetworkAdapterConfiguration\nWin32_NetworkAdapterSetting",
    }],
    run: Run::Now(list_classes),
    ..WINDOWS_CMDLET
};

type Answer = Result<Vec<Instance>, ErrorRecord>;

fn get_instances(run: &mut Invocation<'_>) -> Result<(), ErrorRecord> {
    // A piped object may only name the machine to ask.
    let names_machine =
        run.value("ComputerName").is_some() && run.value("ClassName").or(run.value("Query")).is_some();
    match run.value("InputObject").filter(|_| !names_machine).map(instance_behind).transpose()? {
        Some(old) => requery(run, &old, &|connection, meter| {
            Ok(vec![connection.follow(&Path::parse(&old.relative_path())?, meter)?.1])
        }),
        None => query(run, Dialect::Cim),
    }
}

fn get_associated(run: &mut Invocation<'_>) -> Result<(), ErrorRecord> {
    let (class, association) = (run.word("ResultClassName"), run.word("Association"));
    let wanted = Related { class, association, ..Related::default() };
    for given in run.items("InputObject") {
        let instance = instance_behind(&given)?;
        requery(run, &instance, &|connection, meter| connection.related(&instance, &wanted, meter))?;
    }
    Ok(())
}

fn instance_behind(value: &Value) -> Result<Instance, ErrorRecord> {
    let object = if let Value::Object(object) = value { Some(object.borrow()) } else { None };
    object.as_ref().and_then(|it| it.handle().cloned()).ok_or_else(|| {
        let message = format!("'{value}' is not a WMI instance.");
        let error = if object.as_ref().is_none_or(|it| it.is_custom()) {
            ErrorRecord::refusal(Category::InvalidArgument, "InputObjectNotBound", message)
        } else {
            ErrorRecord::gap(
                "InputObjectNotBound",
                message + " On Windows, the storage and network cmdlets return such instances.",
            )
        };
        error.hint("Get-CimInstance returns one; name machines with -ComputerName.")
    })
}

/// Asks the machine from which an instance came.
fn requery(
    run: &mut Invocation<'_>,
    instance: &Instance,
    question: &dyn Fn(&Connection<'_>, &mut Meter) -> Answer,
) -> Result<(), ErrorRecord> {
    let host = find::host(run.world(), instance.server.as_str())?;
    check_connection(run, host)?;
    let found = ask(run, host, (instance.namespace, Dialect::Cim), question)?;
    emit(run, host, &found, &[]);
    Ok(())
}

fn query(run: &mut Invocation<'_>, dialect: Dialect) -> Result<(), ErrorRecord> {
    let query = parse_query(run).map_err(|error| with_exception_type(error, dialect))?;
    if let Query::Select(select) = &query
        && same_name(&select.class, win32::TIME_ZONE.name)
        && run.entered().is_none()
        && run.value("ComputerName").is_none()
        && same_name(&namespace(run).replace('/', r"\"), DEFAULT_NAMESPACE)
    {
        let all = vec![Instance::of_station(&win32::TIME_ZONE, dialect)];
        let found = connection::selected(all, select, run.meter())?;
        run.emit_all(found.iter().map(|it| it.object(&select.properties)));
        return Ok(());
    }
    on_each_host(run, "ComputerName", |run, host| {
        report_local_credential(run, host);
        let namespace = namespace(run);
        let found = ask(run, host, (&namespace, dialect), &|connection, meter| match &query {
            Query::Select(select) => connection.select(select, meter),
            Query::Associators(path, wanted) => {
                let (there, instance) = connection.follow(path, meter)?;
                there.related(&instance, wanted, meter)
            }
        })?;
        match &query {
            Query::Select(select) => {
                if queries_unmodelled_service(select, &found) {
                    run.gap(
                        "The lab does not model most Windows services.",
                        "Get-Service lists the services that the lab models.",
                    );
                } else if same_name(&select.class, "Win32_QuickFixEngineering") {
                    win32::check_updates(
                        run,
                        found.is_empty() || unmatched_values(select, &found, "HotFixID").next().is_some(),
                    );
                }
                emit(run, host, &found, &select.properties);
            }
            Query::Associators(..) => emit(run, host, &found, &[]),
        }
        Ok(())
    })
}

/// facts: wmi §1
fn report_local_credential(run: &mut Invocation<'_>, host: HostId) {
    let has_credential =
        run.takes("Credential") && run.value("Credential").is_some_and(|it| !matches!(it, Value::Null));
    if has_credential && (run.entered() == Some(host) || run.value("ComputerName").is_none()) {
        run.differs(
            "The lab accepts -Credential for WMI on the computer itself.",
            "Windows refuses: User credentials cannot be used for local connections.",
        );
    }
}

fn parse_query(run: &Invocation<'_>) -> Result<Query, ErrorRecord> {
    match (run.text("Query"), run.text("ClassName")) {
        (Some(query), _) => Query::parse(query),
        (None, Some(class)) => {
            // Windows puts these into a SELECT, so one text may hold several.
            let properties = run.texts("Property").join(",");
            let properties =
                properties.split([',', ' ']).filter(|it| !it.is_empty()).map(str::to_owned).collect();
            let condition = Condition::parse(&run.word("Filter"))?;
            Ok(Query::Select(Select { class: class.to_owned(), properties, condition }))
        }
        (None, None) => Err(missing_argument("Specify -ClassName, or -Query 'SELECT * FROM class'.")),
    }
}

/// Whether it looks for a service that Windows may well have although the lab does not.
fn queries_unmodelled_service(select: &Select, found: &[Instance]) -> bool {
    // Windows too has these only with their features.
    const OPTIONAL: [&str; 2] = ["ClusSvc", "vmms"];
    let mentions = |words: [&str; 2]| words.iter().any(|word| select.condition.mentions(word));
    let is_wide = (found.is_empty() || !mentions(["Name", "DisplayName"])) && !mentions(OPTIONAL);
    let mut names =
        unmatched_values(select, found, "Name").chain(unmatched_values(select, found, "DisplayName"));
    same_name(&select.class, "Win32_Service")
        && (is_wide || names.any(|name| !OPTIONAL.iter().any(|it| same_name(it, name))))
}

/// The values of a property that a query has asked for in vain.
fn unmatched_values<'a>(
    select: &'a Select,
    found: &'a [Instance],
    property: &'a str,
) -> impl Iterator<Item = &'a str> {
    let has =
        move |it: &Instance, text| it.get(property).is_some_and(|own| same_name(&own.to_string(), text));
    select.condition.sought(property).filter(move |text| !found.iter().any(|it| has(it, *text)))
}

fn namespace(run: &Invocation<'_>) -> String {
    run.text("Namespace").unwrap_or(DEFAULT_NAMESPACE).to_owned()
}

fn ask(
    run: &mut Invocation<'_>,
    host: HostId,
    (namespace, dialect): (&str, Dialect),
    question: &dyn Fn(&Connection<'_>, &mut Meter) -> Answer,
) -> Answer {
    // The connection borrows the run, so it charges a copy of the meter.
    let mut meter = run.meter().clone();
    let connection = Connection::open(run.session(), host, namespace, dialect);
    let answer = connection.and_then(|connection| question(&connection, &mut meter));
    *run.meter() = meter;
    answer.map_err(|error| with_exception_type(error, dialect))
}

/// Gives an error the type that `catch` expects.
fn with_exception_type(error: ErrorRecord, dialect: Dialect) -> ErrorRecord {
    match dialect {
        _ if !error.id.starts_with("Invalid") => error,
        Dialect::Wmi => error.exception("System.Management.ManagementException"),
        Dialect::Cim => error.exception("Microsoft.Management.Infrastructure.CimException"),
    }
}

fn emit(run: &mut Invocation<'_>, host: HostId, found: &[Instance], selected: &[String]) {
    // No property has the empty name, so only the keys are left.
    let no_property = [String::new()];
    let selected = if run.takes("KeyOnly") && run.flag("KeyOnly") { &no_property } else { selected };
    let computer = run.take_name_as_given(host);
    for instance in found {
        let object = instance.object(selected);
        if instance.may_have_words(&object) {
            run.differs(
                "The lab returns the states of storage classes as numbers, whereas Windows returns names once the Storage module is loaded.",
                "Cmdlets such as Get-Disk always return names, and Get-WmiObject always returns numbers.",
            );
        }
        run.emit(match instance.dialect {
            Dialect::Cim => object.with("PSComputerName", computer.as_str()),
            Dialect::Wmi => object,
        });
    }
}

fn list_classes(run: &mut Invocation<'_>) -> Result<(), ErrorRecord> {
    on_each_host(run, "ComputerName", |run, host| {
        let (namespace, pattern) = (namespace(run), run.text("ClassName").unwrap_or("*").to_owned());
        let connection = Connection::open(run.session(), host, &namespace, Dialect::Cim)?;
        let (names, mut missing) = (connection.class_names(), Some(connection.lacks_class(&pattern)));
        for name in names {
            if is_like(run, name, &pattern)? {
                run.emit(Object::new("CimClass").with("Name", name).with("CimClassName", name));
                missing = None;
            }
        }
        missing.map_or(Ok(()), Err)
    })
}
