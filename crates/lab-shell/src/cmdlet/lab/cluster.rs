//! What is true of a cluster, whatever its nodes believe.

use lab_cluster::{ClusterService, Database};
use lab_script::format::view::Shape;
use lab_session::explore::{Explorer, Layer, Lost, Matrix, Outcome};
use lab_view::choice;
use lab_view::hosts::{NodeStatus, node_state};
use lab_view::matrix::because;
use lab_view::record::node_name;
use lab_world::state::Power;

use super::common::vms_and_services;
use crate::cmdlet::prelude::*;
use crate::cmdlet::windows::cluster::CLUSTER;

pub(super) const GET_CLUSTER_TRUTH: Cmdlet = Cmdlet {
    name: "Get-LabClusterTruth",
    synopsis: "Shows the actual state of each node and its own view of the cluster, even if the node cannot be reached.",
    signature: &[
        Param::new("Name", Kind::List(&Names::Node.kind()), "The nodes. The default is all nodes.").at(0),
        CLUSTER,
    ],
    examples: &[Example {
        script: "Use-LabPreset cluster -Nodes 3 -Witness Disk -Era 2019 -Seed 1\nGet-LabClusterTruth | Format-Table Name, PowerState, ClusterService, Quorate, NodeWeight, DynamicWeight, WitnessDynamicWeight, OwnsWitness",
        output: "Name PowerState ClusterService Quorate NodeWeight DynamicWeight WitnessDynamicWeight OwnsWitness\n---- ---------- -------------- ------- ---------- ------------- -------------------- -----------\nN1   On         Up                True          1             1                    0        True\nN2   On         Up                True          1             1                    0       False\nN3   On         Up                True          1             1                    0       False",
    }],
    run: Run::Now(get_cluster_truth),
    ..LAB_CMDLET
};

fn get_cluster_truth(run: &mut Invocation<'_>) -> Result<(), ErrorRecord> {
    let world = run.world();
    let cluster = world.cluster().ok_or_else(|| error_of(&Refusal::NoCluster))?;
    let mut wanted = Vec::new();
    for name in run.texts("Name") {
        wanted.push(find::node(world, &name)?);
    }
    let votes = authoritative_database(world);
    let rows: Vec<Object> = cluster
        .nodes
        .iter()
        .filter(|(node, _)| wanted.is_empty() || wanted.contains(node))
        .map(|(node, host)| cluster_truth_row(world, votes, *node, *host))
        .collect();
    run.emit_all(rows);
    Ok(())
}

/// The authoritative database: that of the running partition, or else the newest stored on any node.
fn authoritative_database(world: &World) -> Option<&Database> {
    let stored = || {
        let hosts = world.cluster().into_iter().flat_map(|cluster| cluster.nodes.values());
        hosts.filter_map(|host| world.hosts[*host].stored_database()).max_by_key(|database| database.tag)
    };
    world.database().or_else(stored)
}

const NODE_TRUTH_VIEW: View = table(
    "LabNodeTruth",
    "the actual state of a node",
    &[
        same("Name"),
        same("PowerState"),
        same("ClusterService"),
        same("Quorate"),
        same("Members"),
        same("DynamicWeight"),
        same("OwnsWitness"),
    ],
);

fn cluster_truth_row(world: &World, votes: Option<&Database>, node: NodeId, host: HostId) -> Object {
    let machine = &world.hosts[host];
    let service = machine.service();
    let members = service.map(ClusterService::members).unwrap_or_default();
    let members: Vec<String> = members
        .iter()
        .filter_map(|node| world.host_of(node))
        .map(|host| world.host_name(host).to_string())
        .collect();
    let own = node_state(machine).map_or(NodeStatus::Down, |state| state.status);
    let barred = votes.is_some_and(|database| database.quarantined().contains(node));
    let status = match own {
        NodeStatus::Joining | NodeStatus::Isolated | NodeStatus::Down
            if barred && machine.power == Power::On =>
        {
            NodeStatus::Quarantined
        }
        own => own,
    };
    // Each side of a split counts its own votes.
    let votes = service
        .filter(|it| it.is_quorate() && world.is_apart(host))
        .and_then(ClusterService::database)
        .or(votes);
    let entry = votes.and_then(|database| database.nodes.get(&node));
    Object::of(&NODE_TRUTH_VIEW)
        .with("Name", machine.name.as_str())
        .with("PowerState", power_word(machine.power))
        .with("ClusterService", service_word(status))
        .with("Quorate", service.is_some_and(ClusterService::is_quorate))
        .with("Members", members)
        .with("NodeWeight", entry.map_or(0, |entry| entry.weight))
        .with("DynamicWeight", votes.map_or(0, |database| u32::from(database.votes.nodes.contains(node))))
        .with("WitnessDynamicWeight", votes.map_or(0, |database| database.votes.witness.0))
        .with("OwnsWitness", service.is_some_and(ClusterService::owns_witness))
}

fn power_word(power: Power) -> &'static str {
    match power {
        Power::Off => "Off",
        Power::Starting => "Starting",
        Power::On => "On",
        Power::ShuttingDown => "ShuttingDown",
    }
}

fn service_word(status: NodeStatus) -> &'static str {
    match status {
        NodeStatus::Up => "Up",
        NodeStatus::Paused => "Paused",
        NodeStatus::Joining => "Joining",
        NodeStatus::Isolated => "Isolated",
        NodeStatus::Quarantined => "Quarantined",
        NodeStatus::Down => "Stopped",
    }
}

pub(super) const GET_ROLE_TRUTH: Cmdlet = Cmdlet {
    name: "Get-LabRoleTruth",
    synopsis: "Shows where roles are actually running, which may differ from what the cluster reports.",
    signature: &[Param::new(
        "Name",
        Kind::List(&Names::Vm.kind()),
        "The roles. The default is all VM roles. Get-LabService lists the other roles.",
    )
    .at(0)
    .from_pipe(Pipe::Either)],
    input: Input::Each,
    examples: &[Example {
        script: "Use-LabPreset two-node-csv -Seed 1\nGet-LabRoleTruth",
        output: "Name  RunsOn State\n----  ------ -----\nSQL1  {HV1}  Running\nWEB1  {HV1}  Running\nTEST1 {}     Off",
    }],
    run: Run::Now(get_role_truth),
    ..LAB_CMDLET
};

const ROLE_TRUTH_VIEW: View = plain("LabRoleTruth", "the actual state of a role");

fn get_role_truth(run: &mut Invocation<'_>) -> Result<(), ErrorRecord> {
    let names = run.names("Name")?;
    let mut chosen = vms_and_services(run, &names);
    if names.is_empty() {
        chosen = run.world().vms.iter().filter(|(_, vm)| vm.group.is_some()).map(|(id, _)| id).collect();
    }
    for vm in chosen {
        let world = run.world();
        let hosts: Vec<Value> =
            world.running_on(vm).into_iter().map(|host| world.host_name(host).as_str().into()).collect();
        let object = Object::of(&ROLE_TRUTH_VIEW)
            .with("Name", world.vms[vm].name.as_str())
            .with("RunsOn", Value::list(hosts))
            .with("State", lab_view::vm::vm_state(world, vm).word());
        run.emit(object);
    }
    Ok(())
}

pub(super) const GET_PLACEMENT: Cmdlet = Cmdlet {
    name: "Get-LabPlacement",
    synopsis: "Shows, node by node and rule by rule, why the cluster chose the owner of a role.",
    signature: &[
        Param::new("Name", Names::Role.kind(), "The role.").at(0).required().from_pipe(Pipe::Either),
        Param::new(
            "Next",
            Kind::Switch,
            "Shows where the role would go if it had to leave its owner node now.",
        ),
        CLUSTER,
    ],
    input: Input::Each,
    examples: &[Example {
        script: "Use-LabPreset cluster -Nodes 3 -Era 2022\nNew-LabRole APP -Node N1 | Out-Null\nNew-LabRole SQL -Node N2 -Memory 64GB | Out-Null\nStop-LabHost N1 -TurnOff\nWait-Lab 5m\nGet-LabPlacement APP",
        output: "When APP was placed: The cluster chooses N3. It has the most free memory.\nNode Chosen Free      Up Most free memory\n---- ------ ----      -- ----------------\nN1    False        False\nN2    False 190 GB  True False\nN3     True 254 GB  True True",
    }],
    run: Run::Now(get_placement),
    ..LAB_CMDLET
};

const PLACEMENT_VIEW: View = View::new("LabPlacement", "a candidate node", Shape::Wide, &[]);

fn get_placement(run: &mut Invocation<'_>) -> Result<(), ErrorRecord> {
    let (group, asks_ahead) = (find::group(run.world(), &run.word("Name"))?, run.flag("Next"));
    let (name, session) = (run.world().group_name(group), run.session());
    let last = choice::last(session.world(), session.log(), group).filter(|_| !asks_ahead);
    let lead = if last.is_some() {
        format!("When {name} was placed:")
    } else {
        format!("If {name} had to leave its owner now:")
    };
    let choice = last
        .or_else(|| choice::next(run.world(), group))
        .ok_or_else(|| error_of(&Refusal::ClusterNotAnswering))?;
    run.host(format!("{lead} {}", choice.sentence));
    for node in choice.nodes {
        let object = Object::of(&PLACEMENT_VIEW)
            .with("Node", node.name)
            .with("Chosen", node.is_chosen)
            .with("Free", node.free.map(|free| free.to_string()));
        run.emit(
            choice.rules.iter().zip(node.met).fold(object, |object, (rule, met)| object.with(*rule, met)),
        );
    }
    Ok(())
}

pub(super) const GET_QUORUM_MATRIX: Cmdlet = Cmdlet {
    name: "Get-LabQuorumMatrix",
    synopsis: "Shows whether the cluster survives each combination of node and witness failures, without changing the lab.",
    signature: &[CLUSTER],
    examples: &[
        Example {
            script: "Use-LabPreset cluster -Nodes 2 -Witness Disk -Era 2022 -Seed 1\nGet-LabQuorumMatrix | Format-Table Up, Down, Witness, Verdict, Orders",
            output: "Up       Down     Witness Verdict Orders\n--       ----     ------- ------- ------\n{N1, N2} {}       Up      Alive        1\n{N2}     {N1}     Up      Alive        1\n{N1}     {N2}     Up      Alive        1\n{}       {N1, N2} Up      Dead         2\n{N1, N2} {}       Lost    Alive        1\n{N2}     {N1}     Lost    Dead         2\n{N1}     {N2}     Lost    Depends      2\n{}       {N1, N2} Lost    Dead         6",
        },
        Example {
            script: "Use-LabPreset cluster -Nodes 3 -Witness None -Era 2022 -Seed 1\n(Get-LabQuorumMatrix | Where-Object Verdict -eq Depends)[0].Because",
            output: "If they fail at once: 1 of 3 votes left, 2 needed. If they fail one after another, the cluster survives 1 of 2 orders, such as N1, then N3. It stops in the others, such as N3, then N1: 0 of 1 vote left, 1 needed.",
        },
        Example {
            script: "Use-LabPreset s2d -Seed 1\n(Get-LabQuorumMatrix)[1, 3]",
            output: "Up       Down     Witness Verdict Pool  Volumes Orders\n--       ----     ------- ------- ----  ------- ------\n{N2, N3} {N1}     Up      Alive   Alive Alive        1\n{N3}     {N1, N2} Up      Depends Dead  Dead         2",
        },
    ],
    run: Run::Waits(|run| Box::pin(get_quorum_matrix(run))),
    ..LAB_CMDLET
};

async fn get_quorum_matrix(run: &mut Invocation<'_>) -> Result<(), ErrorRecord> {
    let cluster = run.world().cluster_id();
    let mut explorer = Explorer::of(run.session(), cluster).map_err(|refusal| error_of(&refusal))?;
    run.work_on_copies(&mut |budget| (!explorer.advance(budget)).then(|| explorer.progress_permille()))
        .await?;
    let rows: Vec<_> = (0..explorer.matrix().cells.len())
        .map(|place| quorum_matrix_row(run.world(), &explorer, place))
        .collect();
    run.emit_all(rows);
    Ok(())
}

const CELL_VIEW: View = table(
    "LabQuorumCell",
    "a combination of failures",
    &[same("Up"), same("Down"), same("Witness"), same("Verdict"), same("Orders"), same("Because")],
);

const POOL_CELL_VIEW: View = table(
    "LabPoolQuorumCell",
    "a combination of failures",
    &[
        same("Up"),
        same("Down"),
        same("Witness"),
        same("Verdict"),
        same("Pool"),
        same("Volumes"),
        same("Orders"),
    ],
);

fn quorum_matrix_row(world: &World, explorer: &Explorer, place: usize) -> Object {
    let (matrix, cell) = (explorer.matrix(), &explorer.matrix().cells[place]);
    let lost = cell.lost;
    let left = Lost { nodes: matrix.nodes.minus(lost.nodes), witness: false };
    let witness = match (matrix.witness, lost.witness) {
        (false, _) => "None",
        (true, false) => "Up",
        (true, true) => "Lost",
    };
    let cluster = Object::of(if explorer.storage().next().is_some() { &POOL_CELL_VIEW } else { &CELL_VIEW })
        .with("Up", lost_node_names(world, matrix, left))
        .with("Down", lost_node_names(world, matrix, lost))
        .with("Witness", witness)
        .with("Verdict", cell.fate().map_or("Unknown", outcome_name))
        .with("Because", because(world, matrix, cell))
        .with("Orders", cell.in_turn.alive.saturating_add(cell.in_turn.dead).max(1));
    explorer.storage().fold(cluster, |row, (layer, matrix)| {
        let (cell, reason) =
            (&matrix.cells[place], if layer == Layer::Pool { "PoolBecause" } else { "VolumesBecause" });
        row.with(layer.name(), cell.fate().map_or("Unknown", outcome_name))
            .with(reason, because(world, matrix, cell))
    })
}

/// Names; in a large cluster, where a cell stands for all combinations of as many nodes, their number.
fn lost_node_names(world: &World, matrix: &Matrix, lost: Lost) -> Value {
    if !matrix.exhaustive {
        return i64::from(lost.nodes.len()).into();
    }
    let names: Vec<String> = lost.nodes.iter().map(|node| node_name(world, node)).collect();
    names.into()
}

const fn outcome_name(fate: Outcome) -> &'static str {
    match fate {
        Outcome::Alive => "Alive",
        Outcome::Dead => "Dead",
        Outcome::Depends => "Depends",
    }
}
