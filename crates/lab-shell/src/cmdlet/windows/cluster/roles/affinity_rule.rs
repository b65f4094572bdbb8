//! The cmdlets of affinity rules (2022 and later; facts: roles §6).

use lab_cluster::{AffinityRule, Order, RuleChange, RuleType};

use crate::cmdlet::prelude::*;
use crate::cmdlet::windows::cluster::common::{CLUSTER_SESSION, database};
use crate::cmdlet::windows::cluster::nodes::drain::PROPAGATION_LIMIT;
use crate::cmdlet::windows::common::{emit_named, wait};
use crate::cmdlet::windows::system::arguments::{PASS_THRU, missing_argument};

const NAME: Param = Param::new("Name", Kind::Text, "The rule.")
    .at(0)
    .required()
    .alias(&["InputObject"])
    .from_pipe(Pipe::Property)
    .list_in_windows();
const GROUPS: Param = Param::new("Groups", Kind::List(&Names::Role.kind()), "The roles.").at(1).required();
const VOLUMES: Param =
    Param::new("ClusterSharedVolumes", Kind::List(&Names::Csv.kind()), "The volumes.").at(1).required();
const TYPES: Kind = Kind::Choice(&["SameFaultDomain", "SameNode", "DifferentFaultDomain", "DifferentNode"]);

pub(crate) const NEW: Cmdlet = Cmdlet {
    name: "New-ClusterAffinityRule",
    synopsis: "Creates a rule that keeps roles together or apart, by node or by fault domain.",
    signature: &[NAME, Param::new("RuleType", TYPES, "The type of the rule.").required(), CLUSTER_SESSION],
    input: Input::Each,
    changes: true,
    confirms: Confirms::Never,
    examples: &[Example {
        script: "Use-LabPreset cluster -Nodes 3 -Era 2022 -Seed 1\nNew-LabRole SQL1, SQL2 -Node N1 | Out-Null\nNew-ClusterAffinityRule Apart -RuleType DifferentNode",
        output: "Name  RuleType      Groups Enabled\n----  --------      ------ -------\nApart DifferentNode {}           1",
    }],
    run: Run::Needs(&[Need::StableCluster], &Run::Now(create_rule)),
    ..WINDOWS_CMDLET
};

pub(crate) const GET: Cmdlet = Cmdlet {
    name: "Get-ClusterAffinityRule",
    synopsis: "Lists the affinity rules.",
    signature: &[
        Param::new("Name", Kind::List(&Kind::Text), "Only these names. Wildcards are allowed.").at(0),
        CLUSTER_SESSION,
    ],
    examples: &[Example {
        script: "Use-LabPreset cluster -Nodes 3 -Era 2022 -Seed 1\nNew-LabRole SQL1, SQL2 -Node N1 | Out-Null\nNew-ClusterAffinityRule R1 -RuleType SameNode | Out-Null\nGet-ClusterAffinityRule",
        output: "Name RuleType Groups Enabled\n---- -------- ------ -------\nR1   SameNode {}           1",
    }],
    run: Run::Now(list_rules),
    ..WINDOWS_CMDLET
};

pub(crate) const SET: Cmdlet = Cmdlet {
    name: "Set-ClusterAffinityRule",
    synopsis: "Enables or disables an affinity rule, or changes its type.",
    signature: &[
        NAME,
        Param::new("Enabled", Kind::IntIn(0, 1), "1 for on, 0 for off."),
        Param::new("RuleType", TYPES, "The new type of the rule."),
        CLUSTER_SESSION,
        PASS_THRU,
    ],
    input: Input::Each,
    changes: true,
    confirms: Confirms::Never,
    examples: &[Example {
        script: "Use-LabPreset cluster -Nodes 3 -Era 2022 -Seed 1\nNew-LabRole SQL1, SQL2 -Node N1 | Out-Null\nNew-ClusterAffinityRule R1 -RuleType SameNode | Out-Null\nSet-ClusterAffinityRule R1 -Enabled 0\nGet-ClusterAffinityRule",
        output: "Name RuleType Groups Enabled\n---- -------- ------ -------\nR1   SameNode {}           0",
    }],
    run: Run::Needs(&[Need::StableCluster], &Run::Waits(|run| Box::pin(set(run)))),
    ..WINDOWS_CMDLET
};

pub(crate) const REMOVE: Cmdlet = Cmdlet {
    name: "Remove-ClusterAffinityRule",
    synopsis: "Deletes an affinity rule.",
    signature: &[NAME, CLUSTER_SESSION],
    input: Input::Each,
    changes: true,
    examples: &[Example {
        script: "Use-LabPreset cluster -Nodes 3 -Era 2022 -Seed 1\nNew-LabRole SQL1, SQL2 -Node N1 | Out-Null\nNew-ClusterAffinityRule R1 -RuleType SameNode | Out-Null\nRemove-ClusterAffinityRule R1\n@(Get-ClusterAffinityRule).Count",
        output: "0",
    }],
    run: Run::Needs(&[Need::StableCluster], &Run::Now(|run| change_rule(run, RuleChange::Delete).map(drop))),
    ..WINDOWS_CMDLET
};

pub(crate) const ADD_GROUP: Cmdlet = Cmdlet {
    name: "Add-ClusterGroupToAffinityRule",
    synopsis: "Adds roles to an affinity rule. The rule takes effect at their next move or failover.",
    signature: &[NAME, GROUPS, CLUSTER_SESSION, PASS_THRU],
    input: Input::Each,
    changes: true,
    confirms: Confirms::Never,
    examples: &[Example {
        script: "Use-LabPreset cluster -Nodes 3 -Era 2022 -Seed 1\nNew-LabRole SQL1, SQL2 -Node N1 | Out-Null\nNew-ClusterAffinityRule R1 -RuleType SameNode | Out-Null\nAdd-ClusterGroupToAffinityRule R1 -Groups SQL1, SQL2\nGet-ClusterAffinityRule",
        output: "Name RuleType Groups       Enabled\n---- -------- ------       -------\nR1   SameNode {SQL1, SQL2}       1",
    }],
    run: Run::Needs(
        &[Need::StableCluster],
        &Run::Waits(|run| Box::pin(async move { change_members(run, &GROUPS, RuleChange::Add).await })),
    ),
    ..WINDOWS_CMDLET
};

pub(crate) const REMOVE_GROUP: Cmdlet = Cmdlet {
    name: "Remove-ClusterGroupFromAffinityRule",
    synopsis: "Removes roles from an affinity rule.",
    signature: &[NAME, GROUPS, CLUSTER_SESSION, PASS_THRU],
    input: Input::Each,
    changes: true,
    confirms: Confirms::Never,
    examples: &[Example {
        script: "Use-LabPreset cluster -Nodes 3 -Era 2022 -Seed 1\nNew-LabRole SQL1, SQL2 -Node N1 | Out-Null\nNew-ClusterAffinityRule R1 -RuleType SameNode | Out-Null\nAdd-ClusterGroupToAffinityRule R1 -Groups SQL1, SQL2\nRemove-ClusterGroupFromAffinityRule R1 -Groups SQL1\nGet-ClusterAffinityRule",
        output: "Name RuleType Groups Enabled\n---- -------- ------ -------\nR1   SameNode {SQL2}       1",
    }],
    run: Run::Needs(
        &[Need::StableCluster],
        &Run::Waits(|run| Box::pin(async move { change_members(run, &GROUPS, RuleChange::Remove).await })),
    ),
    ..WINDOWS_CMDLET
};

pub(crate) const ADD_VOLUME: Cmdlet = Cmdlet {
    name: "Add-ClusterSharedVolumeToAffinityRule",
    synopsis: "Adds shared volumes to an affinity rule, which then applies to their coordinator node.",
    signature: &[NAME, VOLUMES, CLUSTER_SESSION, PASS_THRU],
    input: Input::Each,
    changes: true,
    confirms: Confirms::Never,
    examples: &[Example {
        script: "Use-LabPreset cluster -Nodes 3 -Era 2022 -Seed 1\nNew-LabRole SQL1, SQL2 -Node N1 | Out-Null\nNew-ClusterAffinityRule R1 -RuleType SameNode | Out-Null\nAdd-ClusterSharedVolumeToAffinityRule R1 -ClusterSharedVolumes 'Cluster Disk 1'\nGet-ClusterAffinityRule",
        output: "Name RuleType Groups           Enabled\n---- -------- ------           -------\nR1   SameNode {Cluster Disk 1}       1",
    }],
    run: Run::Needs(
        &[Need::StableCluster],
        &Run::Waits(|run| Box::pin(async move { change_members(run, &VOLUMES, RuleChange::Add).await })),
    ),
    ..WINDOWS_CMDLET
};

pub(crate) const REMOVE_VOLUME: Cmdlet = Cmdlet {
    name: "Remove-ClusterSharedVolumeFromAffinityRule",
    synopsis: "Removes shared volumes from an affinity rule.",
    signature: &[NAME, VOLUMES, CLUSTER_SESSION, PASS_THRU],
    input: Input::Each,
    changes: true,
    confirms: Confirms::Never,
    examples: &[Example {
        script: "Use-LabPreset cluster -Nodes 3 -Era 2022 -Seed 1\nNew-LabRole SQL1, SQL2 -Node N1 | Out-Null\nNew-ClusterAffinityRule R1 -RuleType SameNode | Out-Null\nAdd-ClusterSharedVolumeToAffinityRule R1 -ClusterSharedVolumes 'Cluster Disk 1'\nRemove-ClusterSharedVolumeFromAffinityRule R1 -ClusterSharedVolumes 'Cluster Disk 1'\nGet-ClusterAffinityRule",
        output: "Name RuleType Groups Enabled\n---- -------- ------ -------\nR1   SameNode {}           1",
    }],
    run: Run::Needs(
        &[Need::StableCluster],
        &Run::Waits(|run| Box::pin(async move { change_members(run, &VOLUMES, RuleChange::Remove).await })),
    ),
    ..WINDOWS_CMDLET
};

fn change_rule(run: &mut Invocation<'_>, change: RuleChange) -> Result<bool, ErrorRecord> {
    let name = run.word("Name");
    run.carry_out(&name, Command::Cluster(Order::SetRule(name.as_str().into(), change)))
}

async fn change_members(
    run: &mut Invocation<'_>,
    param: &Param,
    how: fn(GroupId) -> RuleChange,
) -> Result<(), ErrorRecord> {
    let groups: Result<Vec<_>, _> =
        run.texts(param.name).iter().map(|name| find::group(run.world(), name)).collect();
    groups?.into_iter().try_for_each(|group| change_rule(run, how(group)).map(drop))?;
    pass_thru(run).await
}

fn create_rule(run: &mut Invocation<'_>) -> Result<(), ErrorRecord> {
    let kind = rule_type(run);
    if change_rule(run, RuleChange::Create(kind))? {
        let rule =
            AffinityRule { name: run.word("Name").into(), kind, groups: Default::default(), enabled: true };
        run.emit(rule_object(run.world(), &rule));
    }
    Ok(())
}

fn list_rules(run: &mut Invocation<'_>) -> Result<(), ErrorRecord> {
    let all = database(run)?.affinity.rules.iter().map(|rule| rule_object(run.world(), rule)).collect();
    emit_named(run, "Name", "affinity rule", all)
}

fn rule_object(world: &World, rule: &AffinityRule) -> Object {
    let groups: Vec<String> = rule.groups.iter().map(|group| world.group_name(*group).to_string()).collect();
    crate::cmdlet::windows::cluster::object_ref::in_cluster(world, "ClusterAffinityRule")
        .with("Name", rule.name.as_str())
        .with("RuleType", format!("{:?}", rule.kind))
        .with("Groups", groups)
        .with("Enabled", u32::from(rule.enabled))
}

fn rule_type(run: &Invocation<'_>) -> RuleType {
    match run.text("RuleType") {
        Some("SameNode") => RuleType::SameNode,
        Some("DifferentNode") => RuleType::DifferentNode,
        Some("SameFaultDomain") => RuleType::SameFaultDomain,
        _ => RuleType::DifferentFaultDomain,
    }
}

async fn set(run: &mut Invocation<'_>) -> Result<(), ErrorRecord> {
    if run.value("RuleType").is_some() {
        change_type(run).await?;
    } else {
        let on = run.truth("Enabled").ok_or_else(|| missing_argument("Specify -Enabled or -RuleType."))?;
        if run.should_process(&run.word("Name")) {
            submit_if_changed(
                run,
                Command::Cluster(Order::SetRule(run.word("Name").into(), RuleChange::Enable(on))),
            )?;
        }
    }
    pass_thru(run).await
}

/// A rule gets another type by being created again with the same roles.
async fn change_type(run: &mut Invocation<'_>) -> Result<(), ErrorRecord> {
    let rules = database(run)?.affinity.rules.iter().map(|rule| (rule, rule.name.clone()));
    let old = find::pick("affinity rule", &run.word("Name"), rules, "")?.clone();
    let mut steps = vec![RuleChange::Delete, RuleChange::Create(rule_type(run))];
    steps.extend((!run.truth("Enabled").unwrap_or(old.enabled)).then_some(RuleChange::Enable(false)));
    steps.extend(old.groups.iter().copied().map(RuleChange::Add));
    if run.should_process(old.name.as_str()) {
        for step in steps {
            run.submit_and_wait(old.name.as_str(), Order::SetRule(old.name.clone(), step)).await?;
        }
    }
    Ok(())
}

async fn pass_thru(run: &mut Invocation<'_>) -> Result<(), ErrorRecord> {
    if !run.passes_thru() {
        return Ok(());
    }
    wait(run, PROPAGATION_LIMIT, "The change", World::is_stored_everywhere).await?;
    list_rules(run)
}
