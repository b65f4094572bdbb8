//! Sites, racks and chassis (facts: sites §1).

use lab_cluster::{Database, DomainChange, DomainKind, Order};
use lab_world::admin::Key;

use crate::cmdlet::prelude::*;
use crate::cmdlet::windows::cluster::common::{CLUSTER_SESSION, database, node_name};
use crate::cmdlet::windows::cluster::stored_settings::{self, write_text};
use crate::cmdlet::windows::system::arguments::PASS_THRU;

const PARENT: Param =
    Param::new("Parent", Kind::Text, "The parent fault domain, or an empty string for none.")
        .alias(&["FaultDomain"]);
const DESCRIPTION: Param = Param::new("Description", Kind::Text, "The description.");
const LOCATION: Param = Param::new("Location", Kind::Text, "The location.");

/// What the lab leaves out of sites (facts: sites §1).
const NO_STORAGE_AFFINITY: &str = "The lab has no storage affinity: a VM stays in its site even if another site owns its shared volume. Windows moves the VM to that site after a minute.";

pub(crate) const NEW: Cmdlet = Cmdlet {
    name: "New-ClusterFaultDomain",
    synopsis: "Creates a site, a rack or a chassis.",
    signature: &[
        Param::new("Name", Kind::Text, "The name.").required(),
        Param::new("Type", Kind::Choice(&["Site", "Rack", "Chassis"]), "The type of fault domain.")
            .required()
            .alias(&["FaultDomainType"]),
        PARENT,
        DESCRIPTION,
        LOCATION,
        CLUSTER_SESSION,
    ],
    input: Input::Each,
    changes: true,
    confirms: Confirms::Never,
    examples: &[Example {
        script: "Use-LabPreset cluster -Nodes 2 -Era 2022\nNew-ClusterFaultDomain -Name East -Type Site",
        output: "WARNING: The lab has no storage affinity: a VM stays in its site even if another site owns its shared volume. Windows moves the VM to that site after a minute.\nName Type ParentName ChildrenNames\n---- ---- ---------- -------------\nEast Site            {}",
    }],
    run: Run::Needs(&[Need::StableCluster, Need::AllOrNothing], &Run::Waits(|run| Box::pin(create(run)))),
    ..WINDOWS_CMDLET
};

pub(crate) const GET: Cmdlet = Cmdlet {
    name: "Get-ClusterFaultDomain",
    synopsis: "Lists the fault domains, nodes included.",
    signature: &[
        Param::new("Name", Kind::List(&Kind::Text), "Only these names. Wildcards are allowed.").at(0),
        Param::new("Type", Kind::Choice(&["Site", "Rack", "Chassis", "Node"]), "Only this type.")
            .alias(&["FaultDomainType"]),
        CLUSTER_SESSION,
    ],
    input: Input::Each,
    examples: &[Example {
        script: "Use-LabPreset cluster -Nodes 2 -Era 2022\nNew-ClusterFaultDomain -Name East -Type Site | Out-Null\nGet-ClusterFaultDomain",
        output: "WARNING: The lab has no storage affinity: a VM stays in its site even if another site owns its shared volume. Windows moves the VM to that site after a minute.\nName Type ParentName ChildrenNames\n---- ---- ---------- -------------\nEast Site            {}\nN1   Node            {}\nN2   Node            {}",
    }],
    run: Run::Now(list_fault_domains),
    ..WINDOWS_CMDLET
};

pub(crate) const SET: Cmdlet = Cmdlet {
    name: "Set-ClusterFaultDomain",
    synopsis: "Assigns nodes, chassis or racks to a parent fault domain, or sets their description.",
    signature: &[
        Param::new("Name", Kind::List(&Kind::Text), "The nodes or fault domains.")
            .at(0)
            .required()
            .alias(&["InputObject"])
            .from_pipe(Pipe::Property),
        PARENT,
        DESCRIPTION,
        LOCATION,
        PASS_THRU,
        CLUSTER_SESSION,
    ],
    input: Input::Each,
    changes: true,
    confirms: Confirms::Never,
    examples: &[Example {
        script: "Use-LabPreset cluster -Nodes 2 -Era 2022\nNew-ClusterFaultDomain -Name East -Type Site | Out-Null\nSet-ClusterFaultDomain N1 -Parent East\nGet-ClusterFaultDomain",
        output: "WARNING: The lab has no storage affinity: a VM stays in its site even if another site owns its shared volume. Windows moves the VM to that site after a minute.\nName Type ParentName ChildrenNames\n---- ---- ---------- -------------\nEast Site            {N1}\nN1   Node East       {}\nN2   Node            {}",
    }],
    run: Run::Needs(&[Need::StableCluster], &Run::Waits(|run| Box::pin(set(run)))),
    ..WINDOWS_CMDLET
};

pub(crate) const REMOVE: Cmdlet = Cmdlet {
    name: "Remove-ClusterFaultDomain",
    synopsis: "Deletes an empty fault domain.",
    signature: &[
        Param::new("Name", Kind::Text, "The fault domain.")
            .at(0)
            .required()
            .alias(&["InputObject"])
            .from_pipe(Pipe::Property)
            .list_in_windows(),
        CLUSTER_SESSION,
    ],
    input: Input::Each,
    changes: true,
    examples: &[Example {
        script: "Use-LabPreset cluster -Nodes 2 -Era 2022\nNew-ClusterFaultDomain -Name East -Type Site | Out-Null\nRemove-ClusterFaultDomain East\nGet-ClusterFaultDomain",
        output: "WARNING: The lab has no storage affinity: a VM stays in its site even if another site owns its shared volume. Windows moves the VM to that site after a minute.\nName Type ParentName ChildrenNames\n---- ---- ---------- -------------\nN1   Node            {}\nN2   Node            {}",
    }],
    run: Run::Needs(
        &[Need::StableCluster],
        &Run::Waits(|run| {
            Box::pin(
                async move { change(run, DomainChange::Delete(run.word("Name").into())).await.map(drop) },
            )
        }),
    ),
    ..WINDOWS_CMDLET
};

async fn change(run: &mut Invocation<'_>, change: DomainChange) -> Result<bool, ErrorRecord> {
    run.submit_and_wait(&run.texts("Name").join(", "), Order::ChangeDomain(change)).await
}

async fn create(run: &mut Invocation<'_>) -> Result<(), ErrorRecord> {
    let kind = match run.text("Type") {
        Some("Site") => DomainKind::Site,
        Some("Rack") => DomainKind::Rack,
        _ => DomainKind::Chassis,
    };
    let is_first_site = database(run)?.domains.all.iter().all(|it| it.kind != DomainKind::Site);
    if !change(run, DomainChange::Create(run.word("Name").into(), kind)).await? {
        return Ok(());
    }
    if kind == DomainKind::Site && is_first_site {
        run.warn(NO_STORAGE_AFFINITY);
    }
    if run.value("Parent").is_some() {
        set_parent(run).await?;
    }
    set_description(run)?;
    list_fault_domains(run)
}

async fn set(run: &mut Invocation<'_>) -> Result<(), ErrorRecord> {
    if run.value("Parent").is_some() {
        set_parent(run).await?;
    }
    set_description(run)?;
    if run.passes_thru() { list_fault_domains(run) } else { Ok(()) }
}

fn set_description(run: &mut Invocation<'_>) -> Result<(), ErrorRecord> {
    for param in [DESCRIPTION.name, LOCATION.name] {
        let Some(text) = run.text(param).map(str::to_owned) else { continue };
        let mut known = find::node_names(run.world());
        known.extend(database(run)?.domains.all.iter().map(|it| it.name.clone()));
        for given in run.texts("Name") {
            let name = find::pick("fault domain", &given, known.iter().map(|name| (name, name.clone())), "")?;
            if run.should_process(&given) {
                submit_if_changed(run, write_text(Key::Domain(name.clone()), param, &text)?)?;
            }
        }
    }
    Ok(())
}

async fn set_parent(run: &mut Invocation<'_>) -> Result<(), ErrorRecord> {
    let parent = run.text("Parent").filter(|name| !name.is_empty()).map(Name::from);
    for name in run.texts("Name") {
        let step = match find::node(run.world(), &name) {
            Ok(node) => DomainChange::Assign(node, parent.clone()),
            Err(_) => DomainChange::Nest(name.into(), parent.clone()),
        };
        change(run, step).await?;
    }
    Ok(())
}

fn list_fault_domains(run: &mut Invocation<'_>) -> Result<(), ErrorRecord> {
    let Database { domains, nodes, .. } = database(run)?;
    let larger = domains.all.iter().map(|it| (it.name.clone(), format!("{:?}", it.kind), domains.parent(it)));
    let rows: Vec<_> = larger
        .chain(
            nodes
                .keys()
                .map(|node| (node_name(run.world(), *node), "Node".to_owned(), domains.around(*node).next())),
        )
        .collect();
    let is_asked = |kind| !run.takes("Type") || run.text("Type").is_none_or(|asked| asked == kind);
    let all: Vec<_> = rows
        .iter()
        .map(|(name, kind, parent)| {
            let children =
                rows.iter().filter(|(.., parent)| parent.is_some_and(|parent| parent.name == *name));
            let object =
                crate::cmdlet::windows::cluster::object_ref::in_cluster(run.world(), "ClusterFaultDomain")
                    .with("Name", name.as_str())
                    .with("Type", kind.as_str())
                    .with("ParentName", parent.map(|parent| parent.name.as_str()))
                    .with("ChildrenNames", children.map(|(name, ..)| name.to_string()).collect::<Vec<_>>());
            let object = stored_settings::add_to(
                object,
                run.world(),
                "ClusterFaultDomain",
                &Key::Domain(name.clone()),
            );
            (name.clone(), is_asked(kind).then_some(object))
        })
        .collect();
    select_by_name(run, "Name", "fault domain", &all)?.into_iter().for_each(|object| run.emit_all(object));
    Ok(())
}
