//! Builds a cloud. The aliases are the names of CloudStack's API.

use lab_cloud::{Call, Denial, Offering, Pool, Protocol, Scope, Setting, Version};
use lab_units::Bytes;
use lab_world::cloud::CloudCommand;

use crate::cmdlet::prelude::*;

pub(crate) const INSTALL: Cmdlet = Cmdlet {
    name: "Install-LabCloud",
    synopsis: "Installs a CloudStack management server.",
    signature: &[
        Param::new(
            "Network",
            Names::Network.kind(),
            "The network that connects the management server to the hosts.",
        )
        .required(),
        Param::new(
            "Version",
            Kind::Choice(&["4.3", "4.4", "Clustering"]),
            "The CloudStack version. The default is Clustering.",
        ),
    ],
    changes: true,
    examples: &[Example {
        script: "Use-LabPreset cloud -CloudStack None -Seed 1\nInstall-LabCloud -Network Management\n(Get-LabCloud).State",
        output: "Running",
    }],
    run: Run::Now(install),
    ..LAB_CMDLET
};

pub(crate) const RUN: Cmdlet = Cmdlet {
    name: "Set-LabCloud",
    synopsis: "Stops or starts the management server. Instances keep running.",
    signature: &[Param::new("State", Kind::Choice(&["Running", "Stopped"]), "The new state.")
        .at(0)
        .required()],
    changes: true,
    examples: &[Example {
        script: "Use-LabPreset cloud -Seed 1\nSet-LabCloud Stopped\n(Get-LabCloud).State",
        output: "Stopped",
    }],
    run: Run::Now(|run| submit(run, CloudCommand::Run(run.word("State") == "Running"))),
    ..LAB_CMDLET
};

pub(crate) const AGENT: Cmdlet = Cmdlet {
    name: "Install-LabCloudAgent",
    synopsis: "Installs the CloudStack agent on hosts.",
    signature: &[Param::new("Name", Kind::List(&Names::Host.kind()), "The hosts.").at(0).required()],
    changes: true,
    examples: &[Example {
        script: "Use-LabPreset cloud -CloudStack None -Seed 1\nInstall-LabCloud -Network Management\nInstall-LabCloudAgent HV13\n(Get-LabEvent)[-1].Message",
        output: "The agent on HV13 started.",
    }],
    run: Run::Now(|run| on_hosts(run, |_, host| CloudCommand::InstallAgent(host))),
    ..LAB_CMDLET
};

pub(crate) const HANG: Cmdlet = Cmdlet {
    name: "Set-LabCloudAgent",
    synopsis: "Hangs or restarts the agent on hosts. The host stays Up, because a scheduled task writes its heartbeat file.",
    signature: &[
        Param::new("Name", Kind::List(&Names::Host.kind()), "The hosts.").at(0).required(),
        Param::new("State", Kind::Choice(&["Running", "Hung"]), "The new state.").at(1).required(),
    ],
    changes: true,
    examples: &[Example {
        script: "Use-LabPreset cloud -Seed 1\nSet-LabCloudAgent HV17 Hung\nWait-Lab 5m\n(Get-LabCloudHost).State",
        output: "Up\nUp",
    }],
    run: Run::Now(|run| {
        on_hosts(run, |run, host| CloudCommand::HangAgent(host, run.word("State") == "Hung"))
    }),
    ..LAB_CMDLET
};

pub(crate) const ZONE: Cmdlet = Cmdlet {
    name: "New-LabCloudZone",
    aliases: &["createZone"],
    synopsis: "Creates a zone: one datacenter of the cloud.",
    signature: &[Param::new("Name", Kind::Text, "The name.").at(0).required()],
    changes: true,
    examples: &[Example {
        script: "Use-LabPreset cloud -Seed 1\nNew-LabCloudZone Z2\n(Get-LabCloud).Zones",
        output: "HVCluster\nZ2",
    }],
    run: Run::Now(|run| call(run, Call::CreateZone(name(run, "Name")))),
    ..LAB_CMDLET
};

pub(crate) const POD: Cmdlet = Cmdlet {
    name: "New-LabCloudPod",
    aliases: &["createPod"],
    synopsis: "Creates a pod: one rack of a zone.",
    signature: &[
        Param::new("Name", Kind::Text, "The name.").at(0).required(),
        Param::new("Zone", Kind::Text, "The zone.").required(),
    ],
    changes: true,
    examples: &[Example {
        script: "Use-LabPreset cloud -Seed 1\nNew-LabCloudPod P2 -Zone HVCluster\n(Get-LabCloud).Pods",
        output: "P1\nP2",
    }],
    run: Run::Now(|run| call(run, Call::CreatePod(name(run, "Name"), name(run, "Zone")))),
    ..LAB_CMDLET
};

pub(crate) const CLUSTER: Cmdlet = Cmdlet {
    name: "Add-LabCloudCluster",
    aliases: &["addCluster"],
    synopsis: "Adds a cloud cluster, which represents one failover cluster.",
    signature: &[
        Param::new("Name", Kind::Text, "The name.").at(0).required(),
        Param::new("Pod", Kind::Text, "The pod.").required(),
    ],
    changes: true,
    examples: &[Example {
        script: "Use-LabPreset cloud -Seed 1\nAdd-LabCloudCluster CI2 -Pod P1\n(Get-LabCloud).Clusters",
        output: "CI1\nCI2",
    }],
    run: Run::Now(|run| call(run, Call::AddCluster(name(run, "Name"), name(run, "Pod")))),
    ..LAB_CMDLET
};

pub(crate) const ADD_HOST: Cmdlet = Cmdlet {
    name: "Add-LabCloudHost",
    aliases: &["addHost"],
    synopsis: "Adds hosts to a cloud cluster. Add the hosts to their failover cluster first.",
    signature: &[
        Param::new("Name", Kind::List(&Names::Host.kind()), "The hosts.").at(0).required(),
        Param::new("ClusterName", Kind::Text, "The cloud cluster.").required(),
    ],
    changes: true,
    examples: &[Example {
        script: "Use-LabPreset cloud -Seed 1\nStop-LabCloudInstance VM1\nRemove-LabCloudHost HV13\nAdd-LabCloudHost HV13 -ClusterName CI1\n(Get-LabCloudHost).State",
        output: "Up\nUp",
    }],
    run: Run::Now(add_hosts),
    ..LAB_CMDLET
};

pub(crate) const REMOVE_HOST: Cmdlet = Cmdlet {
    name: "Remove-LabCloudHost",
    aliases: &["deleteHost"],
    synopsis: "Removes hosts from the cloud.",
    signature: &[Param::new("Name", Kind::List(&Names::Host.kind()), "The hosts.").at(0).required()],
    changes: true,
    examples: &[Example {
        script: "Use-LabPreset cloud -Seed 1\nStop-LabCloudInstance VM1\nRemove-LabCloudHost HV13\n(Get-LabCloudHost).Name",
        output: "HV17",
    }],
    run: Run::Now(remove_hosts),
    ..LAB_CMDLET
};

pub(crate) const PRIMARY: Cmdlet = Cmdlet {
    name: "Add-LabCloudPrimaryStorage",
    aliases: &["createStoragePool"],
    synopsis: "Adds storage for the disks of instances.",
    signature: &[
        Param::new("Name", Kind::Text, "The name.").at(0).required(),
        Param::new(
            "Protocol",
            Kind::Choice(&["PreSetup", "SMB"]),
            "The type of storage. PreSetup means a Cluster Shared Volume.",
        )
        .required(),
        Param::new("Path", Kind::Text, "The folder of the volume, or the share.").required(),
        Param::new("ClusterName", Kind::Text, "The cloud cluster that uses the storage."),
        Param::new("Zone", Kind::Text, "The zone that uses the storage, instead of -ClusterName."),
    ],
    changes: true,
    examples: &[Example {
        script: "Use-LabPreset cloud -Seed 1\nAdd-LabCloudPrimaryStorage PS2 -Protocol SMB -Path '\\\\FS1\\Primary' -Zone HVCluster\n(Get-LabCloud).PrimaryStorage",
        output: "PS1\nPS2",
    }],
    run: Run::Now(add_primary_storage),
    ..LAB_CMDLET
};

pub(crate) const SECONDARY: Cmdlet = Cmdlet {
    name: "Add-LabCloudSecondaryStorage",
    aliases: &["addImageStore"],
    synopsis: "Adds the share that holds the templates of a zone.",
    signature: &[
        Param::new("Path", Kind::Text, "The share.").at(0).required(),
        Param::new("Zone", Kind::Text, "The zone.").required(),
    ],
    changes: true,
    examples: &[Example {
        script: "Use-LabPreset cloud -Seed 1\nAdd-LabCloudSecondaryStorage '\\\\FS1\\Primary' -Zone HVCluster\n(Get-LabCloud).SecondaryStorage",
        output: "\\\\FS1\\Secondary\n\\\\FS1\\Primary",
    }],
    run: Run::Now(|run| call(run, Call::AddImageStore(name(run, "Path"), name(run, "Zone")))),
    ..LAB_CMDLET
};

pub(crate) const OFFERING: Cmdlet = Cmdlet {
    name: "New-LabCloudOffering",
    aliases: &["createServiceOffering"],
    synopsis: "Creates a compute offering.",
    signature: &[
        Param::new("Name", Kind::Text, "The name.").at(0).required(),
        Param::new("Memory", Kind::Size, "The memory of each instance. The default is 512MB."),
        Param::new(
            "OfferHA",
            Kind::Switch,
            "Has the failover cluster restart these instances after a failure.",
        ),
    ],
    changes: true,
    examples: &[Example {
        script: "Use-LabPreset cloud -Seed 1\nNew-LabCloudOffering Large -Memory 8GB -OfferHA\n(Get-LabCloud).Offerings",
        output: "Small\nHA Offering\nLarge",
    }],
    run: Run::Now(add_offering),
    ..LAB_CMDLET
};

pub(crate) const SETTING: Cmdlet = Cmdlet {
    name: "Set-LabCloudSetting",
    aliases: &["updateConfiguration"],
    synopsis: "Changes a global setting. In the lab, it takes effect immediately.",
    signature: &[
        Param::new("Name", Kind::Text, "The name.").at(0).required(),
        Param::new("Value", Kind::Text, "The new value.").at(1).required(),
    ],
    changes: true,
    examples: &[Example {
        script: "Use-LabPreset cloud -Seed 1\nSet-LabCloudSetting ping.timeout 1.5\n(Get-LabCloudSetting ping.timeout).Value",
        output: "1.5",
    }],
    run: Run::Now(setting),
    ..LAB_CMDLET
};

pub(crate) fn version(given: Option<&str>) -> Option<Version> {
    Version::ALL.into_iter().find(|it| it.name() == given.unwrap_or(Version::Clustering.name()))
}

pub(super) fn name(run: &Invocation<'_>, param: &str) -> Name {
    run.word(param).into()
}

fn submit(run: &mut Invocation<'_>, command: CloudCommand) -> Result<(), ErrorRecord> {
    run.carry_out("the cloud", Command::Cloud(command)).map(drop)
}

fn call(run: &mut Invocation<'_>, call: Call) -> Result<(), ErrorRecord> {
    submit(run, CloudCommand::Call(call))
}

fn on_hosts(
    run: &mut Invocation<'_>,
    command: fn(&Invocation<'_>, HostId) -> CloudCommand,
) -> Result<(), ErrorRecord> {
    find::hosts(run.world(), &run.texts("Name"))?
        .into_iter()
        .try_for_each(|host| submit(run, command(run, host)))
}

/// The cloud still lists a host that has left the rack, and a new host may have its name.
fn remove_hosts(run: &mut Invocation<'_>) -> Result<(), ErrorRecord> {
    let world = run.world();
    let named = |name: &String| {
        let mut members = world.cloud.iter().flat_map(|cloud| cloud.server.members()).map(|it| it.machine);
        members.find(|host| world.host_name(*host).is(name)).map_or_else(|| find::host(world, name), Ok)
    };
    let hosts = run.texts("Name").iter().map(named).collect::<Result<Vec<_>, _>>()?;
    hosts.into_iter().try_for_each(|host| submit(run, CloudCommand::Call(Call::DeleteHost(host))))
}

fn install(run: &mut Invocation<'_>) -> Result<(), ErrorRecord> {
    let network = find::network(run.world(), &run.word("Network"))?;
    submit(run, CloudCommand::Install(version(run.text("Version")).unwrap_or(Version::Clustering), network))
}

fn add_hosts(run: &mut Invocation<'_>) -> Result<(), ErrorRecord> {
    let known = run.session().log().len();
    on_hosts(run, |run, host| CloudCommand::Call(Call::AddHost(host, name(run, "ClusterName"))))?;
    let session = &*run.session();
    let warned = session
        .log()
        .iter_from(known)
        .filter(|it| it.event.filing().level == lab_world::event::Level::Warning);
    let warnings: Vec<String> =
        warned.map(|it| lab_view::events::sentence(session.world(), &it.event)).collect();
    warnings.into_iter().for_each(|warning| run.warn(warning));
    Ok(())
}

fn add_primary_storage(run: &mut Invocation<'_>) -> Result<(), ErrorRecord> {
    let scope = match (run.text("ClusterName"), run.text("Zone")) {
        (Some(cluster), None) => Scope::Cluster(cluster.into()),
        (None, Some(zone)) => Scope::Zone(zone.into()),
        _ => {
            return Err(ErrorRecord::mistake(
                Category::InvalidArgument,
                "AmbiguousParameterSet",
                "Specify either -ClusterName or -Zone.",
            ));
        }
    };
    let protocol =
        if run.word("Protocol") == Protocol::Smb.name() { Protocol::Smb } else { Protocol::PreSetup };
    call(
        run,
        Call::CreateStoragePool(Pool { name: name(run, "Name"), protocol, scope, path: name(run, "Path") }),
    )
}

fn add_offering(run: &mut Invocation<'_>) -> Result<(), ErrorRecord> {
    let memory = run.bytes("Memory").unwrap_or(Bytes::mib(512));
    call(
        run,
        Call::CreateServiceOffering(Offering {
            name: name(run, "Name"),
            memory,
            offers_ha: run.flag("OfferHA"),
        }),
    )
}

fn setting(run: &mut Invocation<'_>) -> Result<(), ErrorRecord> {
    let setting = find::pick(
        "simulated setting",
        &run.word("Name"),
        Setting::ALL.into_iter().map(|it| (it, it.name().into())),
        "",
    )?;
    let value =
        setting.parse(&run.word("Value")).ok_or_else(|| error_of(&Refusal::from(Denial::Value(setting))))?;
    call(run, Call::Configure(setting, value))
}
