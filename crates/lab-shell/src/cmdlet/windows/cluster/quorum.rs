//! The quorum configuration.

use lab_cluster::{Database, Order, Witness};

use super::common::{CLUSTER_INPUT, cluster_info, database};
use super::object_ref;
use super::resources::resource::witness_name;
use crate::cmdlet::computer_names::computer;
use crate::cmdlet::prelude::*;
use crate::cmdlet::windows::common::wait;
use crate::cmdlet::windows::smb::share::has_share;

pub(super) const GET: Cmdlet = Cmdlet {
    name: "Get-ClusterQuorum",
    synopsis: "Shows the quorum model and the witness.",
    notes: &["The table always has a QuorumType column, which newer Windows versions omit."],
    signature: &[CLUSTER_INPUT.at(0)],
    examples: &[Example {
        script: "Use-LabPreset two-node-csv -Era 2008R2 -Seed 1\nGet-ClusterQuorum",
        output: "Cluster  QuorumResource QuorumType\n-------  -------------- ----------\nCLUSTER1 Cluster Disk 1 NodeAndDiskMajority",
    }],
    run: Run::Now(get_quorum),
    ..WINDOWS_CMDLET
};

fn get_quorum(run: &mut Invocation<'_>) -> Result<(), ErrorRecord> {
    let object = quorum_object(run.world(), database(run)?)?;
    run.emit(object);
    Ok(())
}

pub(super) fn quorum_object(world: &World, database: &Database) -> Result<Object, ErrorRecord> {
    Ok(Object::new("ClusterQuorumSettings")
        .with("Cluster", object_ref::cluster(world))
        .with("QuorumResource", witness_name(world, database).map(|name| object_ref::resource(name.as_str())))
        .with("QuorumType", quorum_model_name(database)))
}

/// The model's name; from 2016 on the console shows only Majority or DiskOnly (facts: powershell §1).
fn quorum_model_name(database: &Database) -> &'static str {
    match database.witness {
        _ if database.disk_only => "DiskOnly",
        _ if lab_cluster::tool_rules(database.version).one_majority_model => "Majority",
        None => "NodeMajority",
        Some(Witness::Disk(_)) => "NodeAndDiskMajority",
        Some(Witness::FileShare) => "NodeAndFileShareMajority",
        Some(Witness::Cloud) => "NodeAndCloudMajority",
    }
}

/// Votes settle well within this time (facts: quorum §3).
const LIMIT: SimDuration = SimDuration::from_secs(60);

pub(super) const SET: Cmdlet = Cmdlet {
    name: "Set-ClusterQuorum",
    synopsis: "Sets the quorum model: node majority alone, node majority with a disk, file share or cloud witness, or disk only.",
    signature: &[
        Param::new("NoWitness", Kind::Switch, "Only nodes vote.").alias(&["NodeMajority"]),
        Param::new("DiskWitness", Names::ClusterDisk.kind(), "Gives this disk a vote.")
            .alias(&["NodeAndDiskMajority"]),
        Param::new(
            "FileShareWitness",
            Kind::Text,
            "Gives this file share a vote. The lab creates the share.",
        )
        .alias(&["NodeAndFileShareMajority"]),
        Param::new(
            "CloudWitness",
            Kind::Switch,
            "Gives a cloud blob a vote (2016 and later). The lab creates the blob.",
        ),
        Param::new("AccountName", Kind::Text, "The storage account of the blob.").only_with("CloudWitness"),
        Param::new(
            "AccessKey",
            Kind::Text,
            "The access key of the storage account. The lab does not check it.",
        )
        .only_with("CloudWitness"),
        Param::new("Endpoint", Kind::Text, "The cloud endpoint. The lab does not check it.")
            .only_with("CloudWitness"),
        Param::new(
            "DiskOnly",
            Names::ClusterDisk.kind(),
            "Gives this disk the only vote, which makes it a single point of failure.",
        ),
        CLUSTER_INPUT,
    ],
    changes: true,
    confirms: Confirms::Never,
    examples: &[
        Example {
            script: "Use-LabPreset cluster -Nodes 2 -Witness Disk -Era 2012R2 -Seed 1\nSet-ClusterQuorum -NoWitness",
            output: "Cluster  QuorumResource QuorumType\n-------  -------------- ----------\nCLUSTER1                NodeMajority",
        },
        Example {
            script: "Use-LabPreset cluster -Nodes 2 -Witness None -Era 2012R2 -Seed 1\nSet-ClusterQuorum -FileShareWitness '\\\\FS1\\Witness'",
            output: "Cluster  QuorumResource     QuorumType\n-------  --------------     ----------\nCLUSTER1 File Share Witness NodeAndFileShareMajority",
        },
    ],
    run: Run::Needs(&[Need::StableCluster], &Run::Waits(|run| Box::pin(set(run)))),
    ..WINDOWS_CMDLET
};

enum QuorumModel {
    None,
    Disk(String, bool),
    /// A share of a server, or a blob if there is none.
    Share(Name, Option<String>),
}

async fn set(run: &mut Invocation<'_>) -> Result<(), ErrorRecord> {
    let choice = requested_model(run)?;
    database(run)?;
    let target = cluster_info(run.world())?.name.to_string();
    let (witness, disk_only) = match &choice {
        QuorumModel::None => (None, false),
        QuorumModel::Disk(name, only) => (Some(Witness::Disk(find::witness_disk(run.world(), name)?)), *only),
        QuorumModel::Share(_, None) => (Some(Witness::Cloud), false),
        QuorumModel::Share(_, Some(_)) => (Some(Witness::FileShare), false),
    };
    if !run.should_process(&target) {
        return Ok(());
    }
    if let QuorumModel::Share(name, server) = choice {
        let admitted = run.world().admit_share_on(server.as_deref());
        admitted.map_err(|refusal| error_of(&refusal))?;
        warn_of_missing_share(run, &name);
        set_up_share(run, name, server.is_none()).await?;
    }
    set_quorum(run, witness, disk_only).await?;
    let object = quorum_object(run.world(), database(run)?)?;
    run.emit(object);
    Ok(())
}

fn requested_model(run: &Invocation<'_>) -> Result<QuorumModel, ErrorRecord> {
    let text = |param: &str| run.text(param).map(str::to_string);
    let mut choices = Vec::new();
    choices.extend(run.flag("NoWitness").then_some(QuorumModel::None));
    choices.extend(text("DiskWitness").map(|name| QuorumModel::Disk(name, false)));
    choices.extend(text("DiskOnly").map(|name| QuorumModel::Disk(name, true)));
    choices.extend(text("FileShareWitness").map(|path| parse_share(&path)).transpose()?);
    if run.flag("CloudWitness") {
        let account = text("AccountName").filter(|_| run.text("AccessKey").is_some());
        let Some(account) = account else {
            let message = "A cloud witness needs the storage account and its key.";
            return Err(ErrorRecord::mistake(
                Category::InvalidArgument,
                "MissingMandatoryParameter",
                message,
            )
            .hint("Specify -AccountName and -AccessKey. The lab accepts any values."));
        };
        choices.push(QuorumModel::Share(account.into(), None));
    }
    match choices.pop() {
        Some(only) if choices.is_empty() => Ok(only),
        Some(_) | None => {
            let message = "A cluster has one quorum model.";
            Err(ErrorRecord::mistake(Category::InvalidArgument, "AmbiguousParameterSet", message).hint(
                "Specify one of -NoWitness, -DiskWitness, -FileShareWitness, -CloudWitness, -DiskOnly.",
            ))
        }
    }
}

/// Parses `\\server\share`.
fn parse_share(path: &str) -> Result<QuorumModel, ErrorRecord> {
    let parts = path.strip_prefix(r"\\").and_then(|rest| rest.trim_end_matches('\\').split_once('\\'));
    match parts {
        Some((server, share)) if !server.is_empty() && !share.is_empty() => {
            Ok(QuorumModel::Share(path.trim_end_matches('\\').into(), Some(server.to_string())))
        }
        Some(_) | None => {
            let message = format!("'{path}' is not the path of a share.");
            Err(ErrorRecord::mistake(Category::InvalidArgument, "NoSharePath", message)
                .hint(r"Write it as \\server\share."))
        }
    }
}

/// Of a server that is not in the lab, nobody can say which shares it has.
fn warn_of_missing_share(run: &mut Invocation<'_>, path: &Name) {
    let [_, _, server, share, ..] = path.as_str().split('\\').collect::<Vec<_>>()[..] else { return };
    let Ok(host) = computer(run.world(), run.entered(), server) else { return };
    if !has_share(run.world(), host, share) {
        run.advise_script_file(&format!(
            "The lab has no share '{path}', but accepts it as the witness. On Windows, it must exist."
        ));
    }
}

/// A share or blob is set up when it is first named. A cluster has one, so it gives up the old one first.
async fn set_up_share(run: &mut Invocation<'_>, name: Name, cloud: bool) -> Result<(), ErrorRecord> {
    match run.world().witness_share() {
        Some(share) if share.cloud == cloud && run.world().is_witness_share(name.as_str()) => return Ok(()),
        Some(_) if run.world().may_use_share() => {
            run.world().admit_share_name(&name, cloud).map_err(|refusal| error_of(&refusal))?;
            set_quorum(run, None, false).await?;
        }
        Some(_) | None => (),
    }
    run.submit(Command::AddWitnessShare { name, cloud })
}

async fn set_quorum(
    run: &mut Invocation<'_>,
    witness: Option<Witness>,
    disk_only: bool,
) -> Result<(), ErrorRecord> {
    run.submit(Command::Cluster(Order::SetQuorum { witness, disk_only }))?;
    wait(run, LIMIT, "The new quorum model", |world| {
        world.database().is_some_and(|database| {
            (database.witness, database.disk_only) == (witness, disk_only) && database.prior_votes.is_none()
        })
    })
    .await?;
    Ok(())
}
