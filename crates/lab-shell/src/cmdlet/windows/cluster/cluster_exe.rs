//! `cluster.exe`, the command line from before the cmdlets: `cluster [NAME] [node|group|res|…] [NAME] [/option]`.

use lab_cluster::Order;

use super::common::{answering_database, database, group_object, group_rows, host_of, node_object};
use super::network_lists::network_object;
use super::quorum::quorum_object;
use super::resources::resource::{find_resource, resource_object, with_volumes};
use super::resources::resource_parameters::{Parameter, resource_parameters};
use super::whole_cluster::cluster_object;
use crate::cmdlet::prelude::*;
use crate::cmdlet::target_cluster::resolve_for_program;
use crate::cmdlet::windows::common::wait;
use crate::cmdlet::windows::hyper_v::disks::vm_folder::VmFolders;
use crate::cmdlet::windows::reach::check_network;
use crate::cmdlet::windows::system::arguments::{ARGUMENTS, missing_argument, not_modelled};
use crate::cmdlet::windows::system::{exit_code, start_cluster_service, start_mode, stop_cluster_service};
use crate::error::Ends;
use crate::lab::Handle;
use crate::value::number::to_int;

const LIMIT: SimDuration = SimDuration::from_secs(60);
const FORMS: &str = "It supports /status, /prop, /priv, /quorum, /list and /rename; for a node /pause, /resume, /start, /stop and /evict; for a group or resource /online, /offline, /moveto and /fail.";

pub(super) const CLUSTER_EXE: Cmdlet = Cmdlet {
    name: "cluster.exe",
    aliases: &["cluster"],
    synopsis: "Lists and controls nodes, groups, resources and networks, with options such as /prop, /moveto:N2, /online and /pause.",
    signature: &[Param { kind: Kind::List(&Kind::Written), ..ARGUMENTS }],
    changes: true,
    examples: &[Example {
        script: "Use-LabPreset cluster -Nodes 2 -Witness Disk -Era 2016 -Seed 1\ncluster group 'Cluster Group' /moveto:N2",
        output: "Group          Node  Status\n-------------  ----  ------\nCluster Group  N2    Online",
    }],
    run: Run::Waits(|run| {
        Box::pin(async {
            let result = self::run(run).await;
            exit_code(run, result)
        })
    }),
    ..PROGRAM
};

#[derive(Clone, Copy, PartialEq)]
enum Noun {
    Cluster,
    Node,
    Group,
    Resource,
    Network,
}

struct CommandLine {
    cluster: Option<String>,
    noun: Noun,
    name: Option<String>,
    /// In lower case and without its slash.
    option: String,
    /// What follows the colon of the option.
    value: Option<String>,
    rest: Vec<String>,
}

async fn run(run: &mut Invocation<'_>) -> Result<(), ErrorRecord> {
    let call = parse(run.items("Arguments").into_iter().flat_map(words_of).collect())?;
    let is_for_stopped_node = matches!(call.option.as_str(), "start" | "force" | "forcecleanup");
    run.focus = resolve_for_program(run, call.cluster.as_deref(), is_for_stopped_node)?;
    match (call.option.as_str(), &call.name) {
        ("status" | "stat", _) => show_status(run, &call),
        ("prop" | "properties" | "priv" | "privproperties", _) if !call.rest.is_empty() => {
            assign(run, &call).await
        }
        ("prop" | "properties", _) => properties(run, &call),
        ("priv" | "privproperties", _) if call.noun == Noun::Resource => properties(run, &call),
        ("quorum" | "quorumresource", None) if call.value.is_none() => {
            let quorum = quorum_object(run.world(), database(run)?)?;
            emit_table(
                run,
                &[("Quorum Resource Name", "QuorumResource"), ("Type", "QuorumType")],
                vec![quorum],
            );
            Ok(())
        }
        ("list", None) => {
            run.gap(
                "The lab's list of clusters has different headings from those of cluster.exe.",
                "Use Get-Cluster.",
            );
            let rows = run.world().clusters.values().map(|it| vec![it.name.to_string()]).collect();
            emit_columns(run, &["Cluster Name"], rows);
            Ok(())
        }
        ("rename" | "ren", _) => {
            assign(
                run,
                &CommandLine {
                    rest: vec![format!("Name={}", call.value.as_deref().unwrap_or_default())],
                    ..call
                },
            )
            .await
        }
        (_, Some(name)) if !run.should_process(name) => Ok(()),
        (_, Some(name)) if call.noun == Noun::Node => act_on_node(run, &call, name).await,
        (_, Some(name)) if call.noun != Noun::Network => act_on_role(run, &call, name).await,
        _ => Err(unknown_form()),
    }
}

fn unknown_form() -> ErrorRecord {
    not_modelled("The lab does not have this form of cluster.exe.", FORMS)
}

fn noun_of(word: &str) -> Option<Noun> {
    match word.to_lowercase().as_str() {
        "node" => Some(Noun::Node),
        "group" => Some(Noun::Group),
        "res" | "resource" => Some(Noun::Resource),
        "net" | "network" => Some(Noun::Network),
        _ => None,
    }
}

/// PowerShell reads the setting `Name=A,B` as a list. Any other list is several words.
fn words_of(argument: Value) -> Vec<String> {
    let words: Vec<String> = argument.into_items().iter().map(Value::to_string).collect();
    if words.iter().rposition(|word| word.contains('=')) == Some(0) { vec![words.join(",")] } else { words }
}

fn parse(words: Vec<String>) -> Result<CommandLine, ErrorRecord> {
    // The lab always waits.
    let mut words = words.into_iter().filter(|word| !word.to_lowercase().starts_with("/wait")).peekable();
    let names_cluster = |word: &String| {
        word.to_lowercase().starts_with("/cluster:") || !word.starts_with('/') && noun_of(word).is_none()
    };
    let cluster = words.next_if(names_cluster).and_then(|word| word.rsplit(':').next().map(str::to_owned));
    if cluster.as_ref().is_some_and(|word| {
        ["log", "netint", "netinterface", "restype", "resourcetype"].contains(&&*word.to_lowercase())
    }) {
        return Err(unknown_form()
            .hint("Get-ClusterLog, Get-ClusterNetworkInterface and Get-ClusterResourceType do the same."));
    }
    let noun = words
        .next_if(|word| !word.starts_with('/'))
        .map_or(Some(Noun::Cluster), |word| noun_of(&word))
        .ok_or_else(unknown_form)?;
    let name = words.next_if(|word| !word.starts_with('/'));
    let option = words.next().unwrap_or_else(|| "/status".to_owned());
    let mut parts = option.strip_prefix('/').ok_or_else(unknown_form)?.splitn(2, ':');
    let (option, value) = (parts.next().unwrap_or_default().to_lowercase(), parts.next().map(str::to_owned));
    let rest: Vec<String> = words.collect();
    let has_extra =
        if option.starts_with("pr") { value.is_some() } else { !rest.is_empty() && option != "start" };
    if has_extra {
        return Err(unknown_form());
    }
    Ok(CommandLine { cluster: cluster.filter(|it| it != "."), noun, name, option, value, rest })
}

fn selected_objects(world: &World, call: &CommandLine) -> Result<Vec<Object>, ErrorRecord> {
    let database = answering_database(world)?;
    let all: Vec<Object> = match call.noun {
        Noun::Cluster => vec![cluster_object(world, database)?],
        Noun::Node => database.nodes.keys().map(|node| node_object(world, database, *node)).collect(),
        Noun::Group => {
            group_rows(world, database).iter().map(|row| group_object(world, database, row)).collect()
        }
        Noun::Resource => with_volumes(world, database).iter().map(|it| resource_object(world, it)).collect(),
        Noun::Network => {
            world.networks_by_subnet().iter().map(|it| network_object(world, database, it)).collect()
        }
    };
    let Some(name) = &call.name else { return Ok(all) };
    let found = find::pick("cluster object", name, all.iter().map(|it| (it, cell(it, "Name").into())), "")?;
    Ok(vec![found.clone()])
}

fn cell(object: &Object, property: &str) -> String {
    Value::from(object.clone()).member(property).to_string()
}

fn emit_table(run: &mut Invocation<'_>, columns: &[(&str, &str)], objects: Vec<Object>) {
    let titles: Vec<&str> = columns.iter().map(|(title, _)| *title).collect();
    let row = |object: Object| columns.iter().map(|(_, property)| cell(&object, property)).collect();
    emit_columns(run, &titles, objects.into_iter().map(row).collect());
}

/// A program yields lines of text, not objects.
fn emit_columns(run: &mut Invocation<'_>, titles: &[&str], mut rows: Vec<Vec<String>>) {
    rows.insert(0, titles.iter().map(ToString::to_string).collect());
    let width = |at: usize| rows.iter().map(|row| row[at].chars().count()).max().unwrap_or(0);
    let widths: Vec<usize> = (0..titles.len()).map(width).collect();
    rows.insert(1, widths.iter().map(|width| "-".repeat(*width)).collect());
    for row in rows {
        let cells: Vec<String> =
            row.iter().zip(&widths).map(|(cell, width)| format!("{cell:width$}")).collect();
        run.emit(cells.join("  ").trim_end());
    }
}

fn show_status(run: &mut Invocation<'_>, call: &CommandLine) -> Result<(), ErrorRecord> {
    let columns: &[_] = match call.noun {
        Noun::Cluster => &[("Cluster Name", "Name")],
        Noun::Node => &[("Node", "Name"), ("Node ID", "ID"), ("Status", "State")],
        Noun::Group => &[("Group", "Name"), ("Node", "OwnerNode"), ("Status", "State")],
        Noun::Resource => {
            &[("Resource", "Name"), ("Group", "OwnerGroup"), ("Node", "OwnerNode"), ("Status", "State")]
        }
        Noun::Network => &[("Network", "Name"), ("Status", "State")],
    };
    let objects = selected_objects(run.world(), call)?;
    if call.noun == Noun::Group && call.name.is_none() {
        list_groups(run, &objects);
    } else {
        emit_table(run, columns, objects);
    }
    Ok(())
}

/// Scripts count these lines and columns (facts: powershell §3).
fn list_groups(run: &mut Invocation<'_>, groups: &[Object]) {
    let line = |name: &str, node: &str, state: &str| format!("{name:20} {node:15} {state}");
    run.emit("Listing status for all available resource groups:");
    run.emit("");
    run.emit(line("Group", "Node", "Status"));
    run.emit(line(&"-".repeat(20), &"-".repeat(15), "------"));
    for group in groups {
        run.emit(line(&cell(group, "Name"), &cell(group, "OwnerNode"), &cell(group, "State")));
    }
}

fn private_properties(run: &Invocation<'_>, resource: &str) -> Result<Vec<Parameter>, ErrorRecord> {
    let (world, folders) = (run.world(), VmFolders::of(&run.lab().session));
    let database = answering_database(world)?;
    Ok(resource_parameters(world, database, &folders, &find_resource(world, database, resource)?))
}

fn properties(run: &mut Invocation<'_>, call: &CommandLine) -> Result<(), ErrorRecord> {
    let mut rows = Vec::new();
    for thing in selected_objects(run.world(), call)? {
        let owner = cell(&thing, "Name");
        let row = |name: &str, value: &Value| {
            // Only PowerShell has words for the values of settings.
            let number = to_int(value).filter(|_| matches!(value, Value::Word(_)) && name != "State");
            vec![
                owner.clone(),
                name.to_owned(),
                number.map_or_else(|| value.to_string(), |it| it.to_string()),
            ]
        };
        if call.option.starts_with("priv") {
            rows.extend(private_properties(run, &owner)?.iter().map(|it| row(it.name, &it.value)));
        } else {
            rows.extend(thing.properties().iter().map(|it| row(&it.name, &it.value)));
        }
    }
    emit_columns(run, &["Object", "Name", "Value"], rows);
    Ok(())
}

async fn assign(run: &mut Invocation<'_>, call: &CommandLine) -> Result<(), ErrorRecord> {
    for word in &call.rest {
        let (property, value) =
            word.split_once('=').ok_or_else(|| missing_argument("Write a setting as Name=Value."))?;
        if let Some(command) = assignment(run, call, property, &setting_value(property, value))?
            && run.should_process(property)
        {
            submit_if_changed(run, command)?;
            wait(run, LIMIT, "The change", World::is_stored_everywhere).await?;
        }
    }
    Ok(())
}

/// Reads `value[,value…][:format]`. The names of the formats are unsourced.
fn setting_value(property: &str, text: &str) -> Value {
    const FORMATS: [&str; 5] = ["DWORD", "STR", "STRING", "MULTISTR", "MULTISTRING"];
    let typed = text.rsplit_once(':').filter(|(_, format)| FORMATS.iter().any(|it| same_name(it, format)));
    let text = typed.map_or(text, |(text, _)| text);
    let unquoted =
        |it: &str| Value::from(it.strip_prefix('"').and_then(|it| it.strip_suffix('"')).unwrap_or(it));
    if same_name(property, "AntiAffinityClassNames") {
        return Value::list(text.split(',').map(unquoted).collect());
    }
    text.parse::<u32>().ok().filter(|it| it.to_string() == text).map_or_else(|| unquoted(text), Value::from)
}

fn assignment(
    run: &Invocation<'_>,
    call: &CommandLine,
    property: &str,
    value: &Value,
) -> Result<Option<Command>, ErrorRecord> {
    let world = run.world();
    let handle = match (call.noun, call.name.clone(), call.option.starts_with("priv")) {
        (Noun::Resource, Some(name), true) => {
            let all = private_properties(run, &name)?;
            return find::pick("parameter", property, all.iter().map(|it| (it, it.name.into())), "")?
                .set(run, value);
        }
        (Noun::Cluster, _, false) => Handle::Cluster,
        (Noun::Node, Some(name), false) => Handle::ClusterNode(name),
        (Noun::Group, Some(name), false) => Handle::ClusterGroup(name),
        (Noun::Resource, Some(name), false) => Handle::ClusterResource(name),
        (Noun::Network, Some(name), false) => Handle::ClusterNetwork(name),
        (_, None, _) | (_, _, true) => return Err(unknown_form()),
    };
    crate::lab::command_for(world, &handle, property, value).map(Some)
}

async fn act_on_node(run: &mut Invocation<'_>, call: &CommandLine, name: &str) -> Result<(), ErrorRecord> {
    let node = find::node(run.world(), name)?;
    let host = host_of(run.world(), node)?;
    match call.option.as_str() {
        "start" => {
            check_network(run, host)?;
            return start_cluster_service(run, host, start_mode(&call.rest)?).await;
        }
        "stop" => {
            check_network(run, host)?;
            return stop_cluster_service(run, host).await;
        }
        "evict" => return run.submit_and_wait(name, Order::Evict(node)).await.map(drop),
        "pause" => run.submit_and_wait(name, Order::Pause { node, drain: false }).await?,
        "resume" => {
            super::nodes::drain::report_if_node_absent(run, node);
            run.submit_and_wait(name, Order::Resume(node)).await?
        }
        _ => return Err(unknown_form()),
    };
    show_status(run, call)
}

async fn act_on_role(run: &mut Invocation<'_>, call: &CommandLine, name: &str) -> Result<(), ErrorRecord> {
    let line = match (call.option.as_str(), call.noun, &call.value) {
        ("online" | "on", Noun::Group, None) => "Start-ClusterGroup",
        ("online" | "on", Noun::Resource, None) => "Start-ClusterResource",
        ("offline" | "off", Noun::Group, None) => "Stop-ClusterGroup",
        ("offline" | "off", Noun::Resource, None) => "Stop-ClusterResource",
        ("move" | "moveto", Noun::Group, None) => "Move-ClusterGroup",
        ("move" | "moveto", Noun::Group, Some(_)) => "Move-ClusterGroup -Node $c",
        ("fail", Noun::Resource, None) => "Test-ClusterResourceFailure",
        _ => return Err(unknown_form()),
    };
    database(run)?;
    // A node answers even while the cluster's name is offline.
    let node = call.cluster.as_ref().and(run.world().answering());
    let target = node.map_or_else(|| ".".to_owned(), |host| run.world().host_name(host).to_string());
    let args = [name.into(), target.into(), call.value.as_deref().into()];
    let result = run.run_as_method(&format!(r"PS\{line} -Name $a -Cluster $b"), &args).await;
    match result.err().and_then(|stop| stop.into_error()) {
        Some(error) if error.ends == Ends::Statement => return Err(error.ending(Ends::Nothing)),
        Some(error) => return Err(error),
        // This drops the copy of the lab from before the change.
        None => _ = run.session(),
    }
    wait(run, LIMIT, "The change", |world| world.database().is_some() && world.is_stored_everywhere())
        .await?;
    show_status(run, call)
}
