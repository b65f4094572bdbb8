//! Group sets, which give roles a start order (facts: roles §10).

use lab_cluster::{GroupSet, Order, SetChange, Startup};

use crate::cmdlet::prelude::*;
use crate::cmdlet::windows::cluster::common::{CLUSTER_SESSION, database};
use crate::cmdlet::windows::system::arguments::PASS_THRU;

const NAME: Param = Param::new("Name", Kind::Text, "The set.")
    .at(0)
    .required()
    .alias(&["InputObject"])
    .from_pipe(Pipe::Property)
    .list_in_windows();
const GROUP: Param = Param::new("Group", Kind::List(&Names::Role.kind()), "The roles.").at(1);
const PROVIDER: Param =
    Param::new("Provider", Kind::Text, "The set that starts first.").at(1).alias(&["ProviderSet"]);

pub(crate) const NEW: Cmdlet = Cmdlet {
    name: "New-ClusterGroupSet",
    synopsis: "Creates a set of roles that can start before or after another set.",
    signature: &[
        NAME.named(),
        GROUP.named(),
        CLUSTER_SESSION,
        Param::new("Providers", Kind::Text, "The set that starts first. The lab accepts only one.")
            .list_in_windows(),
    ],
    input: Input::Each,
    changes: true,
    confirms: Confirms::Never,
    examples: &[Example {
        script: "Use-LabPreset cluster -Nodes 2 -Era 2022\nNew-LabRole APP -Node N1 | Out-Null\nNew-ClusterGroupSet -Name Apps -Group APP",
        output: "Name GroupNames ProviderNames StartupDelayTrigger StartupDelay IsGlobal\n---- ---------- ------------- ------------------- ------------ --------\nApps {APP}      {}            Delay                         20 False",
    }],
    run: Run::Needs(&[Need::StableCluster, Need::AllOrNothing], &Run::Waits(|run| Box::pin(create(run)))),
    ..WINDOWS_CMDLET
};

pub(crate) const GET: Cmdlet = Cmdlet {
    name: "Get-ClusterGroupSet",
    synopsis: "Lists the group sets.",
    signature: &[
        Param::new("Name", Kind::List(&Kind::Text), "Only these names. Wildcards are allowed.").at(0),
        CLUSTER_SESSION,
        Param::new("IsGlobal", Kind::Bool, "Only the global sets, or only the others."),
    ],
    input: Input::Each,
    examples: &[Example {
        script: "Use-LabPreset cluster -Nodes 2 -Era 2022\nNew-LabRole APP -Node N1 | Out-Null\nNew-ClusterGroupSet -Name Apps -Group APP | Out-Null\nGet-ClusterGroupSet",
        output: "Name GroupNames ProviderNames StartupDelayTrigger StartupDelay IsGlobal\n---- ---------- ------------- ------------------- ------------ --------\nApps {APP}      {}            Delay                         20 False",
    }],
    run: Run::Now(list_sets),
    ..WINDOWS_CMDLET
};

pub(crate) const SET: Cmdlet = Cmdlet {
    name: "Set-ClusterGroupSet",
    synopsis: "Sets when a group set counts as ready.",
    signature: &[
        NAME,
        Param::new(
            "StartupSetting",
            Kind::Choice(&["Delay", "Online"]),
            "Whether the set's roles must only have begun to start, or must be online.",
        )
        .alias(&["StartupDelayTrigger"]),
        Param::new(
            "StartupCount",
            Kind::IntIn(0, u32::MAX as i64),
            "The number of roles that must reach that state. The default is all of them.",
        )
        .alias(&["Count"]),
        Param::new(
            "StartupDelay",
            Kind::IntIn(0, u32::MAX as i64),
            "The additional delay, in seconds. The default is 20.",
        )
        .alias(&["Delay"]),
        Param::new("IsGlobal", Kind::Bool, "Starts this set before all sets that are not global."),
        CLUSTER_SESSION,
        PASS_THRU,
    ],
    input: Input::Each,
    changes: true,
    confirms: Confirms::Never,
    examples: &[Example {
        script: "Use-LabPreset cluster -Nodes 2 -Era 2022\nNew-LabRole APP -Node N1 | Out-Null\nNew-ClusterGroupSet -Name Apps -Group APP | Out-Null\nSet-ClusterGroupSet Apps -StartupSetting Online -StartupDelay 5\nGet-ClusterGroupSet",
        output: "Name GroupNames ProviderNames StartupDelayTrigger StartupDelay IsGlobal\n---- ---------- ------------- ------------------- ------------ --------\nApps {APP}      {}            Online                         5 False",
    }],
    run: Run::Needs(&[Need::StableCluster], &Run::Waits(|run| Box::pin(set(run)))),
    ..WINDOWS_CMDLET
};

pub(crate) const REMOVE: Cmdlet = Cmdlet {
    name: "Remove-ClusterGroupSet",
    synopsis: "Deletes a group set. Its roles remain.",
    signature: &[NAME, FORCE.lab_only(&["Force"], "Omit the parameter."), CLUSTER_SESSION],
    input: Input::Each,
    changes: true,
    examples: &[Example {
        script: "Use-LabPreset cluster -Nodes 2 -Era 2022\nNew-LabRole APP -Node N1 | Out-Null\nNew-ClusterGroupSet -Name Apps -Group APP | Out-Null\nNew-LabRole SQL -Node N2 | Out-Null\nNew-ClusterGroupSet -Name Data -Group SQL | Out-Null\nAdd-ClusterGroupSetDependency Apps -Provider Data\nRemove-ClusterGroupSet Data\nGet-ClusterGroupSet",
        output: "Name GroupNames ProviderNames StartupDelayTrigger StartupDelay IsGlobal\n---- ---------- ------------- ------------------- ------------ --------\nApps {APP}      {}            Delay                         20 False",
    }],
    run: Run::Needs(&[Need::StableCluster], &Run::Waits(|run| Box::pin(change(run, SetChange::Delete)))),
    ..WINDOWS_CMDLET
};

pub(crate) const ADD_GROUP: Cmdlet = Cmdlet {
    name: "Add-ClusterGroupToSet",
    synopsis: "Adds roles to a group set.",
    signature: &[NAME, GROUP.required().single_in_windows(), CLUSTER_SESSION, PASS_THRU],
    input: Input::Each,
    changes: true,
    confirms: Confirms::Never,
    examples: &[Example {
        script: "Use-LabPreset cluster -Nodes 2 -Era 2022\nNew-LabRole APP -Node N1 | Out-Null\nNew-ClusterGroupSet -Name Apps | Out-Null\nAdd-ClusterGroupToSet Apps -Group APP\nGet-ClusterGroupSet",
        output: "Name GroupNames ProviderNames StartupDelayTrigger StartupDelay IsGlobal\n---- ---------- ------------- ------------------- ------------ --------\nApps {APP}      {}            Delay                         20 False",
    }],
    run: Run::Needs(&[Need::StableCluster], &Run::Waits(|run| Box::pin(add_groups(run)))),
    ..WINDOWS_CMDLET
};

pub(crate) const REMOVE_GROUP: Cmdlet = Cmdlet {
    name: "Remove-ClusterGroupFromSet",
    synopsis: "Removes roles from a group set.",
    signature: &[NAME, GROUP.required().single_in_windows(), CLUSTER_SESSION, PASS_THRU],
    input: Input::Each,
    changes: true,
    confirms: Confirms::Never,
    examples: &[Example {
        script: "Use-LabPreset cluster -Nodes 2 -Era 2022\nNew-LabRole APP -Node N1 | Out-Null\nNew-ClusterGroupSet -Name Apps -Group APP | Out-Null\nRemove-ClusterGroupFromSet Apps -Group APP\nGet-ClusterGroupSet",
        output: "Name GroupNames ProviderNames StartupDelayTrigger StartupDelay IsGlobal\n---- ---------- ------------- ------------------- ------------ --------\nApps {}         {}            Delay                         20 False",
    }],
    run: Run::Needs(&[Need::StableCluster], &Run::Waits(|run| Box::pin(remove_groups(run)))),
    ..WINDOWS_CMDLET
};

pub(crate) const ADD_DEPENDENCY: Cmdlet = Cmdlet {
    name: "Add-ClusterGroupSetDependency",
    synopsis: "Makes a group set start after another one.",
    signature: &[NAME, PROVIDER.required(), CLUSTER_SESSION, PASS_THRU],
    input: Input::Each,
    changes: true,
    confirms: Confirms::Never,
    examples: &[Example {
        script: "Use-LabPreset cluster -Nodes 2 -Era 2022\nNew-LabRole APP -Node N1 | Out-Null\nNew-ClusterGroupSet -Name Apps -Group APP | Out-Null\nNew-LabRole SQL -Node N2 | Out-Null\nNew-ClusterGroupSet -Name Data -Group SQL | Out-Null\nAdd-ClusterGroupSetDependency Apps -Provider Data\nGet-ClusterGroupSet",
        output: "Name GroupNames ProviderNames StartupDelayTrigger StartupDelay IsGlobal\n---- ---------- ------------- ------------------- ------------ --------\nApps {APP}      {Data}        Delay                         20 False\nData {SQL}      {}            Delay                         20 False",
    }],
    run: Run::Needs(&[Need::StableCluster], &Run::Waits(|run| Box::pin(add_dependency(run)))),
    ..WINDOWS_CMDLET
};

pub(crate) const REMOVE_DEPENDENCY: Cmdlet = Cmdlet {
    name: "Remove-ClusterGroupSetDependency",
    synopsis: "Lets a group set start without waiting for another one.",
    signature: &[NAME, PROVIDER, CLUSTER_SESSION, PASS_THRU],
    input: Input::Each,
    changes: true,
    confirms: Confirms::Never,
    examples: &[Example {
        script: "Use-LabPreset cluster -Nodes 2 -Era 2022\nNew-LabRole APP -Node N1 | Out-Null\nNew-ClusterGroupSet -Name Apps -Group APP | Out-Null\nNew-LabRole SQL -Node N2 | Out-Null\nNew-ClusterGroupSet -Name Data -Group SQL | Out-Null\nAdd-ClusterGroupSetDependency Apps -Provider Data\nRemove-ClusterGroupSetDependency Apps -Provider Data\nGet-ClusterGroupSet",
        output: "Name GroupNames ProviderNames StartupDelayTrigger StartupDelay IsGlobal\n---- ---------- ------------- ------------------- ------------ --------\nApps {APP}      {}            Delay                         20 False\nData {SQL}      {}            Delay                         20 False",
    }],
    run: Run::Needs(&[Need::StableCluster], &Run::Waits(|run| Box::pin(remove_dependency(run)))),
    ..WINDOWS_CMDLET
};

pub(crate) const GET_DEPENDENCY: Cmdlet = Cmdlet {
    name: "Get-ClusterGroupSetDependency",
    synopsis: "Lists the group sets that depend on another one.",
    signature: &[
        Param::new("Name", Kind::List(&Kind::Text), "Only these names. Wildcards are allowed.")
            .single_in_windows(),
        CLUSTER_SESSION,
        Param::new("Provider", Kind::Text, "The sets that wait for this one."),
        Param::new("ContainedGroup", Names::Role.kind(), "The sets that contain this role.")
            .not_with(&["DependentGroup", "Provider"]),
        Param::new("DependentGroup", Names::Role.kind(), "The sets that this role waits for.")
            .not_with(&["Provider"]),
    ],
    input: Input::Each,
    confirms: Confirms::Never,
    examples: &[Example {
        script: "Use-LabPreset cluster -Nodes 2 -Era 2022\nNew-LabRole APP -Node N1 | Out-Null\nNew-ClusterGroupSet -Name Apps -Group APP | Out-Null\nNew-LabRole SQL -Node N2 | Out-Null\nNew-ClusterGroupSet -Name Data -Group SQL | Out-Null\nAdd-ClusterGroupSetDependency Apps -Provider Data\nGet-ClusterGroupSetDependency",
        output: "Name GroupNames ProviderNames StartupDelayTrigger StartupDelay IsGlobal\n---- ---------- ------------- ------------------- ------------ --------\nApps {APP}      {Data}        Delay                         20 False",
    }],
    run: Run::Now(list_dependencies),
    ..WINDOWS_CMDLET
};

async fn change(run: &mut Invocation<'_>, change: SetChange) -> Result<(), ErrorRecord> {
    let name = run.word("Name");
    run.submit_and_wait(&name, Order::ChangeSet(name.as_str().into(), change)).await.map(drop)
}

fn groups(run: &Invocation<'_>) -> Result<Vec<GroupId>, ErrorRecord> {
    run.texts("Group").iter().map(|name| find::group(run.world(), name)).collect()
}

fn named_set<'r>(run: &'r Invocation<'_>) -> Option<&'r GroupSet> {
    run.world().database()?.sets.named(&run.word("Name").into())
}

async fn create(run: &mut Invocation<'_>) -> Result<(), ErrorRecord> {
    let groups = groups(run)?;
    change(run, SetChange::Create).await?;
    for group in groups {
        change(run, SetChange::Add(group)).await?;
    }
    if let Some(provider) = run.text("Providers").map(Name::from) {
        change(run, SetChange::Provider(Some(provider))).await?;
    }
    named_set(run).map(|set| object(run.world(), set)).into_iter().for_each(|set| run.emit(set));
    Ok(())
}

async fn set(run: &mut Invocation<'_>) -> Result<(), ErrorRecord> {
    let now = named_set(run).map_or(Startup::NEW, |set| set.startup);
    let startup = Startup {
        online: run.text("StartupSetting").map_or(now.online, |word| word == "Online"),
        count: run.count("StartupCount").unwrap_or(now.count),
        delay: run.count("StartupDelay").unwrap_or(now.delay),
        is_global: run.truth("IsGlobal").unwrap_or(now.is_global),
    };
    change(run, SetChange::Startup(startup)).await?;
    pass_thru(run)
}

async fn remove_dependency(run: &mut Invocation<'_>) -> Result<(), ErrorRecord> {
    if let Some((set, given)) = named_set(run).zip(run.text("Provider")) {
        find::pick("provider of this set", given, set.provider.iter().map(|name| ((), name.clone())), "")?;
    }
    change(run, SetChange::Provider(None)).await?;
    pass_thru(run)
}

fn list_sets(run: &mut Invocation<'_>) -> Result<(), ErrorRecord> {
    let global = run.truth("IsGlobal");
    list_if(run, |set| global.is_none_or(|global| set.startup.is_global == global))
}

fn list_if(run: &mut Invocation<'_>, fits: impl Fn(&GroupSet) -> bool) -> Result<(), ErrorRecord> {
    let sets = database(run)?.sets.0.iter();
    let all: Vec<_> =
        sets.map(|set| (set.name.clone(), fits(set).then(|| object(run.world(), set)))).collect();
    select_by_name(run, "Name", "group set", &all)?.into_iter().for_each(|object| run.emit_all(object));
    Ok(())
}

fn object(world: &World, set: &GroupSet) -> Object {
    crate::cmdlet::windows::cluster::object_ref::in_cluster(world, "ClusterGroupSet")
        .with("Name", set.name.as_str())
        .with(
            "GroupNames",
            set.groups.iter().map(|group| world.group_name(*group).to_string()).collect::<Vec<_>>(),
        )
        .with("ProviderNames", set.provider.iter().map(Name::to_string).collect::<Vec<_>>())
        .with("StartupDelayTrigger", if set.startup.online { "Online" } else { "Delay" })
        .with("StartupCount", set.startup.count)
        .with("IsGlobal", set.startup.is_global)
        .with("StartupDelay", set.startup.delay)
}

async fn add_groups(run: &mut Invocation<'_>) -> Result<(), ErrorRecord> {
    for group in groups(run)? {
        change(run, SetChange::Add(group)).await?;
    }
    pass_thru(run)
}

async fn remove_groups(run: &mut Invocation<'_>) -> Result<(), ErrorRecord> {
    for group in groups(run)? {
        change(run, SetChange::Remove(group)).await?;
    }
    pass_thru(run)
}

async fn add_dependency(run: &mut Invocation<'_>) -> Result<(), ErrorRecord> {
    change(run, SetChange::Provider(Some(run.word("Provider").into()))).await?;
    pass_thru(run)
}

fn pass_thru(run: &mut Invocation<'_>) -> Result<(), ErrorRecord> {
    if run.passes_thru() { list_if(run, |_| true) } else { Ok(()) }
}

fn list_dependencies(run: &mut Invocation<'_>) -> Result<(), ErrorRecord> {
    let role = |param| run.text(param).map(|name| find::group(run.world(), name)).transpose();
    if let Some(group) = role("ContainedGroup")? {
        return list_if(run, |set| set.groups.contains(&group));
    }
    if let Some(group) = role("DependentGroup")? {
        let own = database(run)?.sets.0.iter().filter(|set| set.groups.contains(&group));
        let providers: Vec<Name> = own.filter_map(|set| set.provider.clone()).collect();
        return list_if(run, |set| providers.iter().any(|name| set.name.is(name.as_str())));
    }
    let asked = run.word("Provider");
    if !asked.is_empty() {
        find::pick("group set", &asked, database(run)?.sets.0.iter().map(|set| ((), set.name.clone())), "")?;
    }
    list_if(run, |set| set.provider.as_ref().is_some_and(|name| asked.is_empty() || name.is(&asked)))
}
