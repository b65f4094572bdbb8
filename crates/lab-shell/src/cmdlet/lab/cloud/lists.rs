//! Lists the management server's view, and compares it with reality.

use lab_cloud::{Denial, Server, Setting, State, internal_name};
use lab_view::cloud as view;
use lab_view::text::clock;
use lab_world::cloud::Cloud;

use crate::cmdlet::prelude::*;

pub(crate) const CLOUD: Cmdlet = Cmdlet {
    name: "Get-LabCloud",
    synopsis: "Shows the management server and the parts of its cloud.",
    examples: &[Example {
        script: "Use-LabPreset cloud -Seed 1\n(Get-LabCloud).Version",
        output: "Clustering",
    }],
    run: Run::Now(cloud),
    ..LAB_CMDLET
};

pub(crate) const HOSTS: Cmdlet = Cmdlet {
    name: "Get-LabCloudHost",
    aliases: &["listHosts"],
    synopsis: "Lists the hosts as the management server sees them.",
    signature: &[
        Param::new("Name", Kind::List(&Kind::Text), "Only these names. Wildcards are allowed.").at(0)
    ],
    examples: &[Example {
        script: "Use-LabPreset cloud -Seed 1\nGet-LabCloudHost",
        output: "Name Id State ClusterName\n---- -- ----- -----------\nHV13  1 Up    CI1\nHV17  2 Up    CI1",
    }],
    run: Run::Now(list_hosts),
    ..LAB_CMDLET
};

pub(crate) const INSTANCES: Cmdlet = Cmdlet {
    name: "Get-LabCloudInstance",
    aliases: &["listVirtualMachines"],
    synopsis: "Lists the instances as the management server sees them.",
    signature: &[
        Param::new("Name", Kind::List(&Kind::Text), "Only these names. Wildcards are allowed.").at(0)
    ],
    examples: &[Example {
        script: "Use-LabPreset cloud -Seed 1\nGet-LabCloudInstance",
        output: "Name  InternalName Zone      State   HostName Offering\n----  ------------ ----      -----   -------- --------\nVM1   i-4-3-VM     HVCluster Running HV13     Small\nHAVM1 i-4-5-VM     HVCluster Running HV17     HA Offering\nHAVM2 i-4-6-VM     HVCluster Running HV17     HA Offering",
    }],
    run: Run::Now(list_instances),
    ..LAB_CMDLET
};

pub(crate) const SETTINGS: Cmdlet = Cmdlet {
    name: "Get-LabCloudSetting",
    aliases: &["listConfigurations"],
    synopsis: "Lists the global settings that have an effect in the lab.",
    signature: &[
        Param::new("Name", Kind::List(&Kind::Text), "Only these names. Wildcards are allowed.").at(0)
    ],
    examples: &[Example {
        script: "Use-LabPreset cloud -Seed 1\nGet-LabCloudSetting ping.interval",
        output: "Name          Value Description\n----          ----- -----------\nping.interval 60    Seconds between a host's reports.",
    }],
    run: Run::Now(list_settings),
    ..LAB_CMDLET
};

pub(crate) const LOG: Cmdlet = Cmdlet {
    name: "Get-LabCloudLog",
    synopsis: "Shows the management server's log.",
    examples: &[Example {
        script: "Use-LabPreset cloud -Seed 1\nStop-LabHost HV17 -TurnOff\nWait-Lab 1m\n(Get-LabCloudLog)[-1].Message",
        output: "NoRouteToHostException for https://10.102.192.17:8250.",
    }],
    run: Run::Now(log),
    ..LAB_CMDLET
};

pub(crate) const COMPARE: Cmdlet = Cmdlet {
    name: "Compare-LabCloud",
    synopsis: "Compares the management server's records with the actual state, and shows the age of each record.",
    signature: &[
        Param::new("Name", Kind::List(&Kind::Text), "Only these names. Wildcards are allowed.").at(0)
    ],
    examples: &[Example {
        script: "Use-LabPreset cloud -Seed 1\nStop-LabHost HV17 -TurnOff\nWait-Lab 30s\nCompare-LabCloud HAVM1",
        output: "Name  Believed        Truth           Agree AgeSeconds\n----  --------        -----           ----- ----------\nHAVM1 Running on HV17 Running on HV13 False         32",
    }],
    run: Run::Now(compare),
    ..LAB_CMDLET
};

fn installed_cloud(world: &World) -> Result<&Cloud, ErrorRecord> {
    world.cloud.as_deref().ok_or_else(|| error_of(&Refusal::from(Denial::NoServer)))
}

/// The API answers only while the service runs.
fn server(world: &World) -> Result<&Server, ErrorRecord> {
    let cloud = installed_cloud(world)?;
    cloud.is_running.then_some(&cloud.server).ok_or_else(|| error_of(&Refusal::from(Denial::Stopped)))
}

fn emit_selected(run: &mut Invocation<'_>, what: &str, all: Vec<(Name, Object)>) -> Result<(), ErrorRecord> {
    select_by_name(run, "Name", what, &all)?.into_iter().for_each(|object| run.emit(object));
    Ok(())
}

fn named_row(view: &'static View, name: &Name, more: impl FnOnce(Object) -> Object) -> (Name, Object) {
    (name.clone(), more(Object::of(view).with("Name", name.as_str())))
}

const CLOUD_VIEW: View = table(
    "LabCloud",
    "a cloud",
    &[same("Version"), same("State"), same("Zones"), same("Pods"), same("Clusters"), same("PrimaryStorage")],
);

fn cloud(run: &mut Invocation<'_>) -> Result<(), ErrorRecord> {
    let Cloud { server, is_running, .. } = installed_cloud(run.world())?;
    let names = |names: &mut dyn Iterator<Item = &Name>| names.map(Name::to_string).collect::<Vec<_>>();
    let object = Object::of(&CLOUD_VIEW)
        .with("Version", server.version.name())
        .with("State", if *is_running { "Running" } else { "Stopped" })
        .with("Zones", names(&mut server.zones.iter()))
        .with("Pods", names(&mut server.pods.iter().map(|it| &it.0)))
        .with("Clusters", names(&mut server.clusters.iter().map(|it| &it.0)))
        .with("PrimaryStorage", names(&mut server.pools.iter().map(|it| &it.name)))
        .with("SecondaryStorage", names(&mut server.image_stores.iter().map(|it| &it.0)))
        .with("Offerings", names(&mut server.offerings.iter().map(|it| &it.name)));
    run.emit(object);
    Ok(())
}

const HOST_VIEW: View =
    table("LabCloudHost", "a cloud host", &[same("Name"), same("Id"), same("State"), same("ClusterName")]);

fn list_hosts(run: &mut Invocation<'_>) -> Result<(), ErrorRecord> {
    let world = run.world();
    let one = |host: &lab_cloud::Host| {
        named_row(&HOST_VIEW, &world.host_name(host.machine), |it| {
            it.with("Id", view::host_id(world, host.machine) as i64)
                .with("State", format!("{:?}", host.state))
                .with("ClusterName", host.cluster.as_str())
        })
    };
    emit_selected(run, "host", server(world)?.members().map(one).collect())
}

const INSTANCE_VIEW: View = table(
    "LabCloudInstance",
    "an instance",
    &[same("Name"), same("InternalName"), same("Zone"), same("State"), same("HostName"), same("Offering")],
);

fn list_instances(run: &mut Invocation<'_>) -> Result<(), ErrorRecord> {
    let (world, server) = (run.world(), server(run.world())?);
    let one = |(at, instance): (u32, &lab_cloud::Instance)| {
        let is_off = matches!(instance.state, State::Stopped | State::Destroyed);
        let zone = server.host(instance.host).and_then(|host| server.zone_of(&host.cluster).ok());
        named_row(&INSTANCE_VIEW, &instance.name, |it| {
            it.with("InternalName", internal_name(at).as_str())
                .with("Zone", zone.map(Name::as_str))
                .with("State", format!("{:?}", instance.state))
                .with("HostName", (!is_off).then(|| world.host_name(instance.host).to_string()))
                .with("Offering", instance.offering.name.as_str())
                .with("HAEnabled", instance.offering.offers_ha)
                .with("Storage", instance.pool.name.as_str())
        })
    };
    emit_selected(run, "instance", (0..).zip(&server.instances).map(one).collect())
}

const SETTING_VIEW: View =
    table("LabCloudSetting", "a global setting", &[same("Name"), same("Value"), same("Description")]);

fn list_settings(run: &mut Invocation<'_>) -> Result<(), ErrorRecord> {
    let server = server(run.world())?;
    let one = |setting: Setting| {
        named_row(&SETTING_VIEW, &setting.name().into(), |it| {
            it.with("Value", setting.text(server.setting(setting))).with("Description", setting.about())
        })
    };
    emit_selected(run, "simulated setting", Setting::ALL.map(one).to_vec())
}

const CLOUD_LOG_LINE_VIEW: View =
    table("LabCloudLogLine", "a log entry", &[same("Time"), same("Level"), same("Class"), same("Message")]);

fn log(run: &mut Invocation<'_>) -> Result<(), ErrorRecord> {
    installed_cloud(run.world())?;
    let session = &*run.session();
    for line in view::log(session.world(), session.log()).collect::<Vec<_>>() {
        run.emit(
            Object::of(&CLOUD_LOG_LINE_VIEW)
                .with("Time", clock(line.event.time))
                .with("Level", line.level)
                .with("Class", line.class)
                .with("Message", line.event.sentence),
        );
    }
    Ok(())
}

const BELIEF_VIEW: View = table(
    "LabCloudBelief",
    "a record of the management server",
    &[same("Name"), same("Believed"), same("Truth"), same("Agree"), same("AgeSeconds")],
);

fn compare(run: &mut Invocation<'_>) -> Result<(), ErrorRecord> {
    installed_cloud(run.world())?;
    let now = run.session().now();
    let one = |belief: view::Belief| {
        named_row(&BELIEF_VIEW, &belief.name, |it| {
            it.with("Believed", belief.believed)
                .with("Truth", belief.truth)
                .with("Agree", belief.agrees)
                .with(
                    "AgeSeconds",
                    belief.reported.map(|when| crate::cmdlet::lab::rounded_seconds(now.since(when))),
                )
                .with("WrongFrom", belief.gap.map(|gap| clock(gap.from)))
                .with("WrongUntil", belief.gap.and_then(|gap| gap.until).map(clock))
        })
    };
    emit_selected(run, "instance or host", view::beliefs(run.world()).into_iter().map(one).collect())
}
