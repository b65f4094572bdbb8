//! Every link stays readable for ever.
//!
//! `tests/links/v<n>.txt` holds recorded links of version n. Each has a comment, the link, and its command count and
//! length. These files never change. After a correction of the lab's rules, a run may take another course or have
//! refused commands, but it loses no command.

use std::path::PathBuf;
use std::{env, fs};

use lab_kernel::SimTime;
use lab_session::{Session, Start, link};
use lab_shell::{Shell, scenario};
use lab_tests::scenario::digest_of_events;
use lab_world::World;
use lab_world::preset::{GuestStorage, Preset, Protection, WitnessKind};

struct StoredLink {
    title: String,
    link: String,
    facts: String,
}

/// The properties of a run that never change.
fn describe_run(commands: usize, horizon: SimTime) -> String {
    format!("{commands} commands, {} ns", horizon.as_nanos())
}

#[test]
fn every_stored_link_opens_with_all_its_commands_and_its_full_duration() {
    let mut wrong = Vec::new();
    for StoredLink { title, link, facts: kept } in stored_links() {
        let commands =
            link::decode(&link).unwrap_or_else(|error| panic!("{title}\n{link}\n{error}")).commands;
        let session = link::open(&link).unwrap_or_else(|error| panic!("{title}\n{link}\n{error}")).session;
        let found = describe_run(session.journal().len(), session.horizon());
        if found != kept || session.journal() != commands {
            wrong.push(format!("{link}\n{found}"));
        }
    }
    assert!(wrong.is_empty(), "{}", wrong.join("\n"));
}

#[test]
fn every_stored_link_keeps_its_content_when_encoded_again() {
    for StoredLink { title, link, .. } in stored_links() {
        let recipe = link::decode(&link).unwrap_or_else(|error| panic!("{title}: {error}"));
        let again = recipe.encode().and_then(|link| link::decode(&link));
        assert_eq!(again, Ok(recipe), "{title}");
    }
}

/// The console accepts every command that the lab accepts from a link.
#[test]
fn the_script_of_every_stored_link_reproduces_its_run() {
    let mut wrong = Vec::new();
    for StoredLink { title, link, .. } in stored_links() {
        let session = link::open(&link).unwrap_or_else(|error| panic!("{title}: {error}")).session;
        let script = scenario::write(&session);
        let mut again = Session::new(Start { preset: Preset::Empty, seed: 0 });
        let mut output = Shell::new().run(&script, &mut again).lines();
        output.retain(|line| line.starts_with("ERROR"));
        // A link skips the numbers of what a refused command would have made. A script goes by names and skips none, so
        // the two labs then number their objects differently, and only their events can agree.
        let is_same = match session.refused() {
            [] => again.digest() == session.digest(),
            _ => digest_of_events(&again) == digest_of_events(&session),
        };
        if !output.is_empty() || !is_same {
            wrong.push(format!("{title}\n{link}\n{}", output.join("\n")));
        }
    }
    assert!(wrong.is_empty(), "{}", wrong.join("\n\n"));
}

/// This forged link addresses an order to N2, which is in the same partition as the first node.
#[test]
fn exported_script_reproduces_an_order_sent_to_the_first_partition() {
    let forged = "#r1.AB8A4P8BygQAkeqO6wIBAU4CygQAAlRSCwQEAgQGAgICDgAAAQAA__8~r5qP2w";
    let session = link::open(forged).expect("it is a link").session;
    let mut again = Session::new(Start { preset: Preset::Empty, seed: 0 });
    let output = Shell::new().run(&scenario::write(&session), &mut again).lines();
    assert!(!output.iter().any(|line| line.starts_with("ERROR")), "{output:?}");
    assert_eq!(again.digest(), session.digest());
}

/// In an empty lab most commands are refused. None is lost, and the run can still be described.
#[test]
fn a_run_with_refused_commands_can_still_be_described() {
    for StoredLink { title, link, .. } in stored_links() {
        let mut recipe = link::decode(&link).unwrap_or_else(|error| panic!("{title}: {error}"));
        recipe.start.preset = Preset::Empty;
        let commands = recipe.commands.len();
        let opened = recipe.play();
        let refused = opened.session.refused().len();
        assert_eq!((opened.session.journal().len(), opened.faithful), (commands, refused == 0), "{title}");
        let reported = scenario::news(&opened).len();
        assert!(refused == 0 || reported == refused + 1, "{title}: {reported} lines");
        let script = scenario::write(&opened.session);
        let output = script.lines().filter(|line| line.starts_with("# Refused: ")).count();
        assert_eq!(output, refused, "{title}\n{script}");
    }
}

/// Links refer to objects by number, and a preset numbers objects in order of creation. Another order would change the
/// meaning of every link. So new objects in a preset come last. A name may change, but a number never does.
#[test]
fn preset_object_ids_are_stable() {
    use lab_units::WindowsVersion::{Ws2008R2, Ws2012R2, Ws2022};
    let guests = |storage| Preset::GuestCluster {
        hosts: 2,
        nodes: 2,
        storage,
        witness: WitnessKind::Disk,
        version: Ws2012R2,
    };
    let sites = |protection| Preset::TwoSites { protection, link: Default::default(), version: Ws2022 };
    let presets = [
        ("two-node-csv", Preset::TwoNodeCsv(Ws2008R2)),
        ("cluster", Preset::Cluster { nodes: 3, witness: WitnessKind::Disk, version: Ws2012R2 }),
        ("cluster", Preset::Cluster { nodes: 2, witness: WitnessKind::FileShare, version: Ws2022 }),
        ("datacenter", Preset::Datacenter { nodes: 2, luns: 2, vms: 3, version: Ws2022 }),
        ("guest-cluster", guests(GuestStorage::Iscsi)),
        ("guest-cluster", guests(GuestStorage::FibreChannel)),
        ("three-designs", Preset::ThreeDesigns(Ws2022)),
        ("cloud", Preset::Cloud(Some(lab_cloud::Version::Clustering))),
        (Preset::TWO_SITES, sites(Protection::HyperV)),
        (Preset::TWO_SITES, sites(Protection::Synchronous)),
    ];
    let text = fs::read_to_string(folder().join("numbers.txt")).expect("the numbers are kept");
    let mut kept = text.split("\n\n");
    for (name, preset) in presets {
        let now = list_object_ids(Session::new(Start { preset, seed: 1 }).world());
        let kept = kept.next().unwrap_or_default();

        let is_there = |line: &&str| !line.starts_with('#') && !now.iter().any(|one| one == line);
        let gone: Vec<&str> = kept.lines().filter(is_there).collect();
        assert!(kept.starts_with(&format!("# {name}")) && gone.is_empty(), "{gone:#?}\n{}", now.join("\n"));
    }
}

/// Every object that a command can name, by its kind, its number and its name.
fn list_object_ids(world: &World) -> Vec<String> {
    let mut all = Vec::new();
    all.extend(
        world
            .services
            .iter()
            .map(|(id, it)| format!("service {} {} {:?}", id.0, it.spec.name, it.group.map(|group| group.0))),
    );
    all.extend(world.hosts.with_guests().iter().map(|(id, host)| format!("host {} {}", id.0, host.name)));
    all.extend(world.networks.iter().map(|(id, network)| format!("network {} {}", id.0, network.name)));
    let nic_host = |id| world.host_name(world.nics[id].host);
    all.extend(world.nics.iter().map(|(id, nic)| format!("nic {} {} {}", id.0, nic_host(id), nic.name)));
    all.extend(world.arrays.iter().map(|(id, array)| format!("array {} {}", id.0, array.name)));
    all.extend(world.luns.iter().map(|(id, lun)| format!("lun {} {}", id.0, lun.name)));
    all.extend(world.targets.iter().map(|(id, target)| format!("target {} {}", id.0, target.iqn)));
    all.extend(world.vms.iter().map(|(id, vm)| format!("vm {} {}", id.0, vm.name)));
    all.extend(world.csvs.iter().map(|(id, csv)| format!("csv {} {}", id.0, csv.folder)));
    let groups = world.database().map(|database| database.groups.keys().copied().collect::<Vec<_>>());
    all.extend(groups.into_iter().flatten().map(|id| format!("group {} {}", id.0, world.group_name(id))));
    let hosts = world.hosts.ids().filter_map(|host| Some((world.node_of(host)?, world.host_name(host))));
    all.extend(hosts.map(|(node, host)| format!("node {} {host}", node.0)));
    all
}

fn stored_links() -> Vec<StoredLink> {
    let files = fs::read_dir(folder()).expect("there are links").flatten().map(|entry| entry.path());
    let is_version =
        |path: &PathBuf| path.file_name().is_some_and(|name| name.to_string_lossy().starts_with('v'));
    let mut files: Vec<_> = files.filter(is_version).collect();
    files.sort();
    let texts = files.iter().map(|path| fs::read_to_string(path).expect("it was just listed"));
    let all: Vec<StoredLink> =
        texts.flat_map(|text| text.split("\n\n").map(parse_block).collect::<Vec<_>>()).collect();
    assert!(all.len() >= 130, "{} links", all.len());
    all
}

fn parse_block(block: &str) -> StoredLink {
    let mut lines = block.lines().map(str::to_owned);
    let mut next = || lines.next().expect("a comment, a link and its facts");
    StoredLink { title: next(), link: next(), facts: next() }
}

fn folder() -> PathBuf {
    PathBuf::from(env!("CARGO_MANIFEST_DIR")).join("links")
}
