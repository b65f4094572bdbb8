//! A cluster under CloudStack (facts: seeds): two hosts, a CSV on iSCSI, a file server, and three instances. The
//! source names the hosts HYPERVCLLOUD13 and 17; a narrow list would cut off the part that tells them apart.

use lab_cloud::{Call, Offering, Pool, Protocol, Scope, Version};
use lab_units::{ArrayId, Bytes, LunId, NetworkId, WindowsVersion};

use super::Step;
use super::two_node_csv::{HOSTS, ISCSI, Site, cluster, lun, wait};
use crate::cloud::CloudCommand;
use crate::command::{ArrayKind, ArraySpec, Command};

const MANAGEMENT: NetworkId = NetworkId(3);
const HEARTBEAT: NetworkId = NetworkId(2);
const SITE: Site = Site {
    cluster: "CI1",
    hosts: ["HV13", "HV17"],
    management: "10.102.192.0/24",
    addresses: Some(["10.102.192.13", "10.102.192.17"]),
    volume: Bytes::gib(100),
};
const ZONE: &str = "HVCluster";
const OFFERINGS: [&str; 2] = ["Small", "HA Offering"];

pub(super) fn steps(version: Option<Version>) -> Vec<Step> {
    let mut steps = cluster(&SITE, WindowsVersion::Ws2012R2);
    let mut give = |command| steps.push(Step::Do(command));
    give(Command::SetMigrationNetworks(vec![MANAGEMENT, HEARTBEAT]));
    give(Command::AddArray(ArraySpec {
        name: "FS1".into(),
        kind: ArrayKind::Smb,
        pool: Bytes::gib(1_024),
        network: Some(ISCSI),
    }));
    for (share, name) in [(LunId(2), "Primary"), (LunId(3), "Secondary")] {
        give(lun(ArrayId(1), name, Bytes::gib(200)));
        give(Command::GrantLun { lun: share, hosts: HOSTS.to_vec() });
    }
    if let Some(version) = version {
        give(Command::Cloud(CloudCommand::Install(version, MANAGEMENT)));
        HOSTS.into_iter().for_each(|host| give(Command::Cloud(CloudCommand::InstallAgent(host))));
        emit_setup_calls(version, &mut |call| give(Command::Cloud(CloudCommand::Call(call))));
    }
    // The hosts have just reported.
    steps.push(wait(62));
    steps
}

fn emit_setup_calls(version: Version, call: &mut dyn FnMut(Call)) {
    call(Call::CreateZone(ZONE.into()));
    call(Call::CreatePod("P1".into(), ZONE.into()));
    call(Call::AddCluster(SITE.cluster.into(), "P1".into()));
    HOSTS.into_iter().for_each(|host| call(Call::AddHost(host, SITE.cluster.into())));
    let (protocol, path) = match version {
        Version::Clustering => (Protocol::PreSetup, r"C:\ClusterStorage\Volume1"),
        Version::V43 | Version::V44 => (Protocol::Smb, r"\\FS1\Primary"),
    };
    call(Call::CreateStoragePool(Pool {
        name: "PS1".into(),
        protocol,
        scope: Scope::Cluster(SITE.cluster.into()),
        path: path.into(),
    }));
    call(Call::AddImageStore(r"\\FS1\Secondary".into(), ZONE.into()));
    for name in OFFERINGS {
        call(Call::CreateServiceOffering(Offering {
            name: name.into(),
            memory: Bytes::mib(512),
            offers_ha: name == OFFERINGS[1],
        }));
    }
    for (name, at) in [("VM1", 0), ("HAVM1", 1), ("HAVM2", 1)] {
        call(Call::Deploy(name.into(), OFFERINGS[at].into(), Some(HOSTS[at])));
    }
}
