//! The lines of the cloud's commands.

use lab_cloud::{Call, Scope, Verb};
use lab_world::World;
use lab_world::cloud::CloudCommand;

use super::words::{Line, size};

pub(super) fn cloud(world: &World, command: &CloudCommand) -> Line {
    match command {
        CloudCommand::Install(version, network) => Line::new("Install-LabCloud")
            .name("Version", version.name())
            .name("Network", world.networks.get(*network).map_or("?", |it| it.name.as_str())),
        CloudCommand::Run(is_on) => Line::new("Set-LabCloud").arg(if *is_on { "Running" } else { "Stopped" }),
        CloudCommand::InstallAgent(host) => Line::new("Install-LabCloudAgent").arg(world.host_name(*host)),
        CloudCommand::HangAgent(host, is_hung) => Line::new("Set-LabCloudAgent")
            .arg(world.host_name(*host))
            .arg(if *is_hung { "Hung" } else { "Running" }),
        CloudCommand::Call(it) => call(world, it),
    }
}

fn call(world: &World, call: &Call) -> Line {
    match call {
        Call::CreateZone(name) => Line::new("New-LabCloudZone").arg(name),
        Call::CreatePod(name, zone) => Line::new("New-LabCloudPod").arg(name).name("Zone", zone),
        Call::AddCluster(name, pod) => Line::new("Add-LabCloudCluster").arg(name).name("Pod", pod),
        Call::AddHost(host, cluster) => {
            Line::new("Add-LabCloudHost").arg(world.host_name(*host)).name("ClusterName", cluster)
        }
        Call::DeleteHost(host) => Line::new("Remove-LabCloudHost").arg(world.host_name(*host)),
        Call::CreateStoragePool(pool) => {
            let line = Line::new("Add-LabCloudPrimaryStorage")
                .arg(&pool.name)
                .name("Protocol", pool.protocol.name())
                .name("Path", &pool.path);
            match &pool.scope {
                Scope::Cluster(name) => line.name("ClusterName", name),
                Scope::Zone(name) => line.name("Zone", name),
            }
        }
        Call::AddImageStore(path, zone) => {
            Line::new("Add-LabCloudSecondaryStorage").arg(path).name("Zone", zone)
        }
        Call::CreateServiceOffering(it) => Line::new("New-LabCloudOffering")
            .arg(&it.name)
            .raw("Memory", size(it.memory))
            .switch("OfferHA", it.offers_ha),
        Call::Deploy(name, offering, host) => {
            let line = Line::new("New-LabCloudInstance").arg(name).name("Offering", offering);
            host.iter().fold(line, |line, host| line.name("HostName", world.host_name(*host)))
        }
        Call::Instance(name, verb) => {
            let line = |verb: &str| Line::new(&format!("{verb}-LabCloudInstance")).arg(name);
            match verb {
                Verb::Start => line("Start"),
                Verb::Stop | Verb::ForceStop => line("Stop").switch("Forced", *verb == Verb::ForceStop),
                Verb::Migrate(to) => line("Move").name("HostName", world.host_name(*to)),
                Verb::MigrateVolume(to) => Line::new("Move-LabCloudVolume").arg(name).name("Storage", to),
                Verb::Destroy => line("Remove"),
            }
        }
        Call::Configure(setting, value) => {
            Line::new("Set-LabCloudSetting").arg(setting.name()).arg(setting.text(*value))
        }
    }
}
