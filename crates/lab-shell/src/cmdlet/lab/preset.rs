//! `Use-LabPreset`: starts from a named world.

use lab_session::Start;
use lab_units::WindowsVersion;
use lab_world::preset::{self, Classroom, ClassroomServer, GuestStorage, Preset, Protection, WitnessKind};

use crate::cmdlet::prelude::*;
use crate::error::Ends;

pub(super) const CMDLET: Cmdlet = Cmdlet {
    name: "Use-LabPreset",
    synopsis: "Starts a new lab from a preset: an empty rack, two-node-csv, a cluster of any size, a datacenter full of VMs, a guest cluster, three designs for one service, a cloud, Storage Spaces Direct, two sites, or the bare servers of a classroom.",
    signature: &[
        Param::new(
            "Name",
            Names::Preset.kind(),
            "empty, two-node-csv, cluster, datacenter, guest-cluster, three-designs, cloud, s2d, two-sites or classroom.",
        )
        .at(0)
        .required(),
        Param::new(
            "Nodes",
            Kind::IntIn(1, 64),
            "For cluster, datacenter, guest-cluster and s2d: the number of nodes. The default is 2, or 3 for s2d.",
        ),
        Param::new(
            "Witness",
            Kind::Choice(&["None", "Disk", "FileShare", "Cloud", "DiskOnly"]),
            "For cluster, guest-cluster and s2d: the witness. The default is a disk, or a file share for s2d.",
        ),
        Param::new("Luns", Kind::IntIn(1, 64), "For datacenter: the number of volumes. The default is 2."),
        Param::new("VMs", Kind::IntIn(1, 8_000), "For datacenter: the number of running VMs. The default is 20."),
        Param::new(
            "Hosts",
            Kind::IntIn(1, 64),
            "For guest-cluster: the number of hosts. The default is one more than the number of nodes, up to 8.",
        ),
        Param::new(
            "Storage",
            Kind::Choice(&["iSCSI", "FibreChannel", "SMB", "SharedVHDX", "VHDSet"]),
            "For guest-cluster: the shared storage. The default is the newest type that the Windows version supports.",
        ),
        Param::new(
            "CloudStack",
            Kind::Choice(&["4.3", "4.4", "Clustering", "None"]),
            "For cloud: the CloudStack version. The default is Clustering. With None, you build the cloud yourself.",
        ),
        Param::new(
            "Servers",
            Kind::List(&Kind::Text),
            "For classroom: the server names. The defaults are SEA-DC1, SEA-SVR1, SEA-SVR2 and SEA-ADM1.",
        ),
        Param::new("Domain", Kind::Text, "For classroom: the domain. The default is contoso.com."),
        Param::new("Subnet", Kind::Text, "For classroom: the subnet. The default is 172.16.10.0/24."),
        Param::new(
            "Addresses",
            Kind::List(&Kind::Text),
            "For classroom: one address for each server. By default, the addresses start at .11.",
        ),
        Param::new(
            "Drives",
            Kind::List(&Kind::IntIn(0, 16)),
            "For classroom: the number of blank drives, as one number for all servers or one for each. The default is 1.",
        ),
        Param::new(
            "Replication",
            Kind::Choice(&["HyperV", "Synchronous", "Asynchronous", "None"]),
            "For two-sites: HyperV, the default, uses Hyper-V Replica between two clusters. Synchronous and Asynchronous use Storage Replica in a stretch cluster.",
        ),
        Param::new("Link", Kind::Rate, "For two-sites: the bandwidth between the sites. The default is 100Mbps."),
        Param::new("Latency", Kind::Duration, "For two-sites: the round-trip time between the sites. The default is 5ms."),
        Param::new("Bare", Kind::Switch, "For s2d: creates only the cluster, without drives or VMs."),
        Param::new(
            "Imported",
            Kind::Switch,
            "For empty: marks the lab as a copy of a real cluster, so that links to it use neutral names.",
        ),
        Param::new("Era", Kind::Text, "The version of Windows, 2008 to 2025. The default is 2022. Shared volumes need 2008R2 or later."),
        Param::new("Seed", Kind::Int, "The seed for all random numbers. The default is the current lab's seed."),
    ],
    changes: true,
    examples: &[Example {
        script: "Use-LabPreset cluster -Nodes 2 -Witness Disk -Era 2016 -Seed 7\nGet-LabClusterTruth | Format-Table Name, ClusterService, OwnsWitness",
        output: "Name ClusterService OwnsWitness\n---- -------------- -----------\nN1   Up                    True\nN2   Up                   False",
    }],
    run: Run::Needs(&[Need::Success], &Run::Waits(|run| Box::pin(self::run(run)))),
    ..LAB_CMDLET
};

async fn run(run: &mut Invocation<'_>) -> Result<(), ErrorRecord> {
    // Ends the script: its remaining lines were written for the other lab.
    let (preset, commands) = requested_lab(run).map_err(|error| error.ending(Ends::Script))?;
    preset.check().map_err(|error| {
        ErrorRecord::mistake(Category::InvalidArgument, "PresetImpossible", error.to_string())
    })?;
    let given = run.int("Seed").map(i64::cast_unsigned);
    let seed = given.unwrap_or_else(|| run.session().start().seed);
    if run.should_process(&run.word("Name")) {
        run.replace_lab(Start { preset, seed }).await?;
        run.set_target_cluster(None);
        commands.into_iter().try_for_each(|command| run.submit(command))?;
        let steps = usize::try_from(run.session().steps()).unwrap_or(usize::MAX);
        run.enter(None);
        run.charge(steps)?;
    }
    Ok(())
}

/// The preset, and the commands that follow it.
fn requested_lab(run: &Invocation<'_>) -> Result<(Preset, Vec<Command>), ErrorRecord> {
    let name = find::pick("preset", &run.word("Name"), preset::names().map(|name| (name, name.into())), "")?;
    let version = run.text("Era").map(find::windows_version).transpose()?;
    let version = version.unwrap_or(WindowsVersion::Ws2022);
    let preset = requested_preset(run, name, version)?;
    Ok((preset, if name == Classroom::NAME { classroom_commands(run, version)? } else { Vec::new() }))
}

/// The commands are tried in a lab of their own, so that a mistake leaves the present lab as it is.
fn classroom_commands(run: &Invocation<'_>, version: WindowsVersion) -> Result<Vec<Command>, ErrorRecord> {
    let (mut names, addresses, drives) =
        (run.names("Servers")?, run.names("Addresses")?, run.names("Drives")?);
    if names.is_empty() {
        names = ["SEA-DC1", "SEA-SVR1", "SEA-SVR2", "SEA-ADM1"].map(String::from).to_vec();
    }
    if ![0, names.len()].contains(&addresses.len()) || ![0, 1, names.len()].contains(&drives.len()) {
        let message = "-Addresses and -Drives need one value for each server.";
        return Err(ErrorRecord::mistake(Category::InvalidArgument, "PresetImpossible", message));
    }
    let server = |(at, name): (usize, String)| ClassroomServer {
        name: name.into(),
        address: addresses.get(at).map(|address| address.as_str().into()),
        drives: drives.get(at).or(drives.first()).and_then(|count| count.parse().ok()).unwrap_or(1),
    };
    let classroom = Classroom {
        domain: run.text("Domain").unwrap_or("contoso.com").into(),
        subnet: run.text("Subnet").unwrap_or("172.16.10.0/24").into(),
        version,
        servers: names.into_iter().enumerate().map(server).collect(),
    };
    let mut trial = Session::new(Start { preset: Preset::Empty, seed: 0 });
    let tried = classroom.commands().into_iter().try_for_each(|command| trial.submit(command));
    tried.map(|()| classroom.commands()).map_err(|refusal| error_of(&refusal))
}

fn requested_preset(
    run: &Invocation<'_>,
    name: &str,
    version: WindowsVersion,
) -> Result<Preset, ErrorRecord> {
    let known: &[&str] = match name {
        "cluster" => &["Nodes", "Witness", "Era"],
        "datacenter" => &["Nodes", "Luns", "VMs", "Era"],
        "guest-cluster" => &["Hosts", "Nodes", "Storage", "Witness", "Era"],
        "two-node-csv" | "three-designs" => &["Era"],
        Preset::SPACES => &["Nodes", "Witness", "Era", "Bare"],
        Preset::TWO_SITES => &["Replication", "Link", "Latency", "Era"],
        "cloud" => &["CloudStack"],
        "empty" => &["Imported"],
        Classroom::NAME => &["Servers", "Domain", "Subnet", "Addresses", "Drives", "Era"],
        _ => &[],
    };
    let all = CMDLET.signature.iter().map(|param| param.name).filter(|name| !["Name", "Seed"].contains(name));
    if let Some(param) = all.filter(|param| run.value(param).is_some()).find(|param| !known.contains(param)) {
        return Err(not_for_preset(name, param));
    }
    let nodes = run.count("Nodes").unwrap_or(2);
    let witness = WitnessKind::ALL.into_iter().find(|known| run.text("Witness") == Some(known.name()));
    match name {
        "cluster" => Ok(Preset::Cluster { nodes, witness: witness.unwrap_or(WitnessKind::Disk), version }),
        Preset::SPACES => Ok(Preset::Spaces {
            nodes: run.count("Nodes").unwrap_or(3),
            witness: witness.unwrap_or(WitnessKind::FileShare),
            version,
            is_bare: run.flag("Bare"),
        }),
        Preset::TWO_SITES => {
            let protection =
                Protection::ALL.into_iter().find(|known| run.text("Replication") == Some(known.name()));
            let link = super::site::requested_link(run, "Link", lab_world::sites::Link::default());
            Ok(Preset::TwoSites { protection: protection.unwrap_or(Protection::HyperV), link, version })
        }
        "guest-cluster" => {
            let storage =
                GuestStorage::ALL.into_iter().find(|known| run.text("Storage") == Some(known.name()));
            let storage = storage.unwrap_or(GuestStorage::usual(version));
            let hosts = run.count("Hosts").unwrap_or(8.min(nodes + 1));
            Ok(Preset::GuestCluster {
                hosts,
                nodes,
                storage,
                witness: witness.unwrap_or(storage.usual_witness()),
                version,
            })
        }
        "three-designs" => Ok(Preset::ThreeDesigns(version)),
        "datacenter" => Ok(Preset::Datacenter {
            nodes,
            luns: run.count("Luns").unwrap_or(2),
            vms: run.count("VMs").unwrap_or(20),
            version,
        }),
        "two-node-csv" => Ok(Preset::TwoNodeCsv(version)),
        "cloud" => Ok(Preset::Cloud(super::cloud::setup::version(run.text("CloudStack")))),
        _ => Ok(if run.flag("Imported") { Preset::Imported } else { Preset::Empty }),
    }
}

fn not_for_preset(name: &str, param: &str) -> ErrorRecord {
    let message = format!("The preset {name} has no -{param}.");
    ErrorRecord::mistake(Category::InvalidArgument, "ParameterNotForPreset", message)
}
