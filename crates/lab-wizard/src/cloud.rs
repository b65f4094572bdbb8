//! Wizards for the cloud, with the labels of CloudStack's own dialogs.

use lab_cloud::{Call, Denial, Offering, Pool, Protocol, Scope, Server, Setting, Verb, Version};
use lab_units::{HostId, Name, NetworkId};
use lab_workbench::free_name;
use lab_world::cloud::CloudCommand;
use lab_world::{Command, Refusal, World};

use super::entries::{host_choices, network_choices, none_to_choose};
use super::{Choice, Entries, Field, Next, Step, Todo, Wizard};

pub(super) static SET_UP: Wizard =
    Wizard { name: "cloud", verb: "Set up", steps: set_up_steps, next: set_up, reports: false };

pub(super) static STORAGE: Wizard = Wizard {
    name: "cloud-storage",
    verb: "Add",
    steps: storage_steps,
    next: |_, entries, done| {
        let scope = if entries.text("scope") == "Zone" {
            Scope::Zone(entries.name("zone"))
        } else {
            Scope::Cluster(entries.name("cluster"))
        };
        let protocol = if entries.text("protocol") == SMB { Protocol::Smb } else { Protocol::PreSetup };
        call_once(
            "path",
            done,
            Call::CreateStoragePool(Pool {
                name: entries.name("name"),
                protocol,
                scope,
                path: entries.name("path"),
            }),
        )
    },
    reports: false,
};

pub(super) static OFFERING: Wizard = Wizard {
    name: "cloud-offering",
    verb: "Add",
    steps: |world, _| {
        let name = free_name("Offering", server(world).offerings.iter().map(|it| &it.name));
        let ha = Field::check("ha", "Offer HA", false)
            .help("The instance is monitored and restarted after a failure.");
        let fields = vec![Field::text("name", "Name", name), Field::text("memory", "Memory", "512MB"), ha];
        vec![Step::new("The offering", "An offering defines an instance size that users can order.", fields)]
    },
    next: |_, entries, done| {
        call_once(
            "name",
            done,
            Call::CreateServiceOffering(Offering {
                name: entries.name("name"),
                memory: entries.size("memory")?,
                offers_ha: entries.is("ha"),
            }),
        )
    },
    reports: false,
};

pub(super) static INSTANCE: Wizard = Wizard {
    name: "cloud-instance",
    verb: "Add",
    steps: |world, _| {
        let server = server(world);
        let hosts = [(String::new(), "Any".to_owned())].into_iter().chain(hosts(world)).collect();
        let fields = vec![
            Field::text("name", "Name", free_name("VM", server.instances.iter().map(|it| &it.name))),
            // The newest is the default, because it was probably made for this instance.
            choice_field("offering", "Compute offering", server.offerings.iter().rev().map(|it| &it.name)),
            Field::choice("host", "Host", hosts, String::new()),
        ];
        vec![Step::new("The instance", "An instance is a VM that the cloud manages.", fields)]
    },
    next: |_, entries, done| {
        call_once(
            "name",
            done,
            Call::Deploy(entries.name("name"), entries.name("offering"), entries.number("host").map(HostId)),
        )
    },
    reports: false,
};

pub(super) static MIGRATE: Wizard = Wizard {
    name: "cloud-migrate",
    verb: "Migrate",
    steps: |world, entries| {
        let server = server(world);
        let its = server.find(entries.text("instance")).map(|at| server.instance(at));
        let hosts =
            hosts(world).into_iter().filter(|(id, _)| its.is_none_or(|it| it.host.0.to_string() != *id));
        let pools = server.pools.iter().filter(|pool| its.is_none_or(|it| it.pool != **pool));
        let places = hosts
            .chain(pools.map(|it| (format!("{POOL}{}", it.name), format!("{POOL}{}", it.name))))
            .collect();
        let fields = vec![
            choice_field("instance", "Instance", server.instances.iter().map(|it| &it.name)),
            Field::choice("to", "To", places, String::new()),
        ];
        vec![Step::new("Migration", "The instance keeps running.", fields)]
    },
    next: |_, entries, done| {
        let to_pool = || Verb::MigrateVolume(entries.text("to").replacen(POOL, "", 1).into());
        call_once(
            "to",
            done,
            Call::Instance(
                entries.name("instance"),
                entries.number("to").map_or_else(to_pool, |host| Verb::Migrate(HostId(host))),
            ),
        )
    },
    reports: false,
};

pub(super) static SETTING: Wizard = Wizard {
    name: "cloud-setting",
    verb: "Change",
    steps: |world, _| {
        let server = server(world);
        let field =
            |it: Setting| Field::text(it.name(), it.name(), it.text(server.setting(it))).help(it.about());
        vec![Step::new(
            "Global settings",
            "In the lab, changes take effect immediately.",
            Setting::ALL.map(field).to_vec(),
        )]
    },
    next: |world, entries, _| {
        let cloud = world.cloud.as_ref().ok_or_else(|| {
            Todo::Wrong(Setting::PingInterval.name(), (&Refusal::from(Denial::NoServer)).into())
        })?;
        for setting in Setting::ALL {
            let value = setting
                .parse(entries.text(setting.name()))
                .ok_or_else(|| entries.invalid(setting.name(), setting.allowed().1))?;
            if value != cloud.server.setting(setting) {
                return call_once(setting.name(), &[], Call::Configure(setting, value));
            }
        }
        Ok(Todo::Done)
    },
    reports: false,
};

const SMB: &str = "SMB/CIFS";
const POOL: &str = "Storage ";

/// Without a server every list is empty, and the refusal says why.
fn server(world: &World) -> Server {
    world.cloud.as_ref().map_or_else(|| Server::new(Version::Clustering, None), |cloud| cloud.server.clone())
}

fn hosts(world: &World) -> Vec<Choice> {
    server(world)
        .members()
        .map(|it| (it.machine.0.to_string(), world.host_name(it.machine).to_string()))
        .collect()
}

fn choice_field(
    name: &'static str,
    label: &'static str,
    words: impl IntoIterator<Item = impl ToString>,
) -> Field {
    Field::choice(
        name,
        label,
        words.into_iter().map(|it| (it.to_string(), it.to_string())).collect(),
        String::new(),
    )
}

fn call_once(field: &'static str, done: &[Command], call: Call) -> Next {
    Ok(if done.is_empty() { Todo::Do(field, Command::Cloud(CloudCommand::Call(call))) } else { Todo::Done })
}

fn share_paths(world: &World) -> Vec<String> {
    world
        .luns
        .iter()
        .filter(|(id, _)| world.is_share(*id))
        .map(|(_, lun)| format!(r"\\{}\{}", world.arrays[lun.array].name, lun.name))
        .collect()
}

fn set_up_steps(world: &World, _: &Entries) -> Vec<Step> {
    let networks = network_choices(world, false);
    let usual =
        networks.iter().find(|(_, name)| name == "Management").map(|it| it.0.clone()).unwrap_or_default();
    let version = choice_field("version", "Version", Version::ALL.into_iter().rev().map(Version::name)).help(
        "Only the CloudStack version “Clustering” uses failover clusters. That version was proposed but never released.",
    );
    let cluster = world.cluster().map_or("CI1", |it| it.name.as_str());
    let secondary = choice_field("store", "Secondary storage", share_paths(world).into_iter().rev())
        .help("An SMB share for templates.");
    vec![
        Step::new(
            "Server",
            "The management server talks to an agent on each host.",
            vec![version, Field::choice("network", "Management network", networks, usual)],
        ),
        Step::new(
            "Zone",
            "A zone is a datacenter, and a pod is a rack in it.",
            vec![
                Field::text("zone", "Zone", "HVCluster"),
                Field::text("pod", "Pod", "P1"),
                Field::text("cluster", "Cluster", cluster),
            ],
        ),
        Step::new(
            "Hosts",
            "Add hosts to their failover cluster first.",
            vec![Field::many("hosts", "Hosts", host_choices(world), None), secondary],
        ),
    ]
}

fn set_up(_: &World, entries: &Entries, done: &[Command]) -> Next {
    let version = Version::ALL
        .into_iter()
        .find(|it| it.name() == entries.text("version"))
        .unwrap_or(Version::Clustering);
    let network = entries.number("network").ok_or_else(|| none_to_choose("network", "network"))?;
    let [zone, pod, cluster, store]: [Name; 4] =
        ["zone", "pod", "cluster", "store"].map(|it| entries.name(it));
    let mut plan = vec![
        ("network", CloudCommand::Install(version, NetworkId(network))),
        ("zone", CloudCommand::Call(Call::CreateZone(zone.clone()))),
        ("pod", CloudCommand::Call(Call::CreatePod(pod.clone(), zone.clone()))),
        ("cluster", CloudCommand::Call(Call::AddCluster(cluster.clone(), pod))),
    ];
    for host in entries.hosts() {
        plan.extend(
            [CloudCommand::InstallAgent(host), CloudCommand::Call(Call::AddHost(host, cluster.clone()))]
                .map(|it| ("hosts", it)),
        );
    }
    plan.extend(store.is_usable().then_some(("store", CloudCommand::Call(Call::AddImageStore(store, zone)))));
    Ok(plan
        .into_iter()
        .nth(done.len())
        .map_or(Todo::Done, |(field, command)| Todo::Do(field, Command::Cloud(command))))
}

fn storage_steps(world: &World, entries: &Entries) -> Vec<Step> {
    let server = server(world);
    let within = |parts: &[(Name, Name)], field| -> Vec<Name> {
        parts.iter().filter(|it| it.1.is(entries.text(field))).map(|it| it.0.clone()).collect()
    };
    let mut place = vec![
        choice_field("scope", "Scope", ["Cluster", "Zone"]),
        choice_field("zone", "Zone", &server.zones),
    ];
    if entries.text("scope") != "Zone" {
        place.extend([
            choice_field("pod", "Pod", within(&server.pods, "zone")),
            choice_field("cluster", "Cluster", within(&server.clusters, "pod")),
        ]);
    }
    let volumes = || world.csvs.values().map(|csv| format!(r"C:\ClusterStorage\{}", csv.folder)).collect();
    let storage = vec![
        Field::text("name", "Name", free_name("PS", server.pools.iter().map(|it| &it.name))),
        choice_field("protocol", "Protocol", [Protocol::PreSetup.name(), SMB])
            .help("For Hyper-V: SMB/CIFS, or PreSetup for a Cluster Shared Volume."),
        choice_field(
            "path",
            "Path",
            if entries.text("protocol") == SMB { share_paths(world) } else { volumes() },
        ),
    ];
    vec![
        Step::new("Scope", "Primary storage holds the disks of instances.", place),
        Step::new("Storage", "Every host in the scope must be able to reach this storage.", storage),
    ]
}

#[cfg(test)]
mod tests {
    use lab_session::{Session, Start};
    use lab_world::preset::Preset;

    use super::*;

    #[test]
    fn s4_19_s4_20_s4_21_s4_23_the_cloud_wizards_build_a_cloud_with_their_defaults() {
        let (mut session, mut shown) =
            (Session::new(Start { preset: Preset::Cloud(None), seed: 1 }), String::new());
        for wizard in [&SET_UP, &STORAGE, &OFFERING, &INSTANCE, &MIGRATE] {
            let ((steps, entries), mut done) =
                (crate::apply_defaults(wizard, session.world(), &Entries::default()), Vec::new());
            shown.extend(
                steps
                    .iter()
                    .flat_map(|step| &step.fields)
                    .map(|it| format!("{}={} {}", it.label, entries.text(it.name), it.help)),
            );
            while let Todo::Do(_, command) = wizard.todo(session.world(), &entries, &done) {
                session
                    .submit(command.clone())
                    .unwrap_or_else(|refusal| panic!("{}: {refusal:?}", wizard.title()));
                done.push(command);
            }
            session.advance_by(lab_kernel::SimDuration::from_secs(30));
        }
        assert!(shown.contains("Scope=Cluster Zone=HVCluster Pod=P1 Cluster=CI1 Name=PS1 Protocol=PreSetup For Hyper-V: SMB/CIFS"), "{shown}");
        assert!(shown.contains("Offer HA=false The instance is monitored"), "{shown}");
        assert_eq!(session.world().cloud_place(0), Some(HostId(1)));
    }
}
