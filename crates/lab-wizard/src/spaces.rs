//! The wizards of Storage Spaces Direct.

use lab_units::{Bytes, HostId};
use lab_workbench::free_name;
use lab_world::spaces::{
    Config, Contents, DriveSpec, Media, Node, Order, Rules, Spaces, TierSpec, VolumeSpec,
};
use lab_world::{Command, Refusal, World};

use super::design::{self, Designs, KINDS};
use super::{Entries, Field, Problem, Step, Todo, Wizard};

/// The capacity drives, and the cache in front of them (facts: s2d D2, D5).
const MEDIA: [(&str, Media, Option<Media>); 4] = [
    ("SSD", Media::Ssd, None),
    ("NVMe", Media::Nvme, None),
    ("SSD with NVMe cache", Media::Ssd, Some(Media::Nvme)),
    ("HDD with SSD cache", Media::Hdd, Some(Media::Ssd)),
];
const CACHE_DRIVE: Bytes = Bytes::gib(800);

pub(super) static ENABLE: Wizard = Wizard {
    name: "s2d",
    verb: "Enable",
    steps: |world, entries| {
        let (words, fields) = if empty_nodes(world).is_empty() {
            ("The empty drives of all nodes become one pool.", Vec::new())
        } else {
            let media: Vec<_> = (0..).zip(MEDIA.map(|it| it.0)).collect();
            let fields = vec![
                Field::numbered("media", "Kind of drives", &media, 0),
                Field::text("count", "Capacity drives per node", "4"),
                Field::text("size", "Size of each drive", "2TB"),
            ];
            (
                "Each node that has no drives gets this set, and all drives form one pool. A cache adds two 800 GB drives.",
                fields,
            )
        };
        let designs = designs_after(world, enable_orders(world, entries), |spaces| {
            Designs::of(world, spaces, &TierSpec::default())
        });
        vec![Step { designs, ..Step::new("Drives", words, fields) }]
    },
    next: |world, entries, done| {
        let is_enabling =
            |it: &Command| matches!(it.inner(), Command::Spaces(it) if matches!(**it, Order::Enable(..)));
        if done.iter().any(is_enabling) {
            return Ok(Todo::Done);
        }
        // The cache goes into the nodes that have just got their capacity drives.
        let hosts = match done.first().map(Command::inner) {
            Some(Command::Spaces(order)) => order.hosts().to_vec(),
            _ => empty_nodes(world),
        };
        let order = add_drives_and_enable(world, entries, hosts)?.into_iter().nth(done.len());
        Ok(order.map_or(Todo::Done, |order| Todo::Do("", Command::Spaces(Box::new(order)))))
    },
    reports: false,
};

pub(super) static VOLUME: Wizard = Wizard {
    name: "volume",
    verb: "Create volume",
    steps: |world, entries| {
        let kinds =
            KINDS.into_iter().filter(|kind| world.spaces().is_some_and(|it| design::is_possible(it, *kind)));
        let mut fields = vec![
            Field::text("name", "Name", free_name("Volume", world.luns.values().map(|lun| &lun.name))),
            Field::text("size", "Size", "500GB"),
            Field::choice(
                "kind",
                "Resiliency",
                kinds.map(|it| (it.0.into(), it.0.into())).collect(),
                String::new(),
            ),
            Field::numbered(
                "columns",
                "Columns of a mirror",
                &[(0, "Automatic"), (1, "1"), (2, "2"), (3, "3"), (4, "4"), (8, "8")],
                0,
            ),
        ];
        // The columns of parity follow from the pool.
        let has_parity = kind(entries).is_some_and(|it| it.1.iter().any(|tier| tier.0.is_parity()));
        fields.retain(|field| field.name != "columns" || !has_parity);
        let has_thin = world.spaces().is_some_and(|it| it.rules.thin);
        fields.extend(
            has_thin.then(|| Field::numbered("thin", "Provisioning", &[(0, "Fixed"), (1, "Thin")], 0)),
        );
        let designs = designs_after(world, volume_order(world, entries).map(|it| vec![it]), |spaces| {
            let new = spaces.volumes.last().expect("it was just made");
            let rest =
                TierSpec { resiliency: new.tiers.last().map(|it| it.resiliency), ..TierSpec::default() };
            let mut designs = Designs::of(world, spaces, &rest);
            (designs.chosen, designs.note) = (kind(entries).map_or("", |it| it.0), design::cost(spaces, new));
            designs
        });
        vec![Step {
            designs,
            ..Step::new(
                "The volume",
                "The volume becomes a Cluster Shared Volume. You cannot change its resiliency later.",
                fields,
            )
        }]
    },
    next: |world, entries, done| {
        if done.is_empty() {
            return Ok(Todo::Do("", Command::Spaces(Box::new(volume_order(world, entries)?))));
        }
        let lun = world.lun_of_virtual_disk(&entries.name("name"));
        let is_pending = world.csvs.values().any(|csv| Some(csv.lun) == lun && csv.coordinator.is_none());
        Ok(if is_pending { Todo::Wait("a node coordinates the volume") } else { Todo::Done })
    },
    reports: false,
};

/// Describes the pool after these orders, or their refusal.
fn designs_after(
    world: &World,
    orders: Result<Vec<Order>, Todo>,
    describe: impl Fn(&Spaces) -> Designs,
) -> Option<Designs> {
    let mut designs = Designs::default();
    match orders.map(|orders| pool_after(world, &orders)) {
        Ok(Ok(spaces)) => designs = describe(&spaces),
        Ok(Err(refusal)) => designs.note = Problem::from(&refusal).sentence(),
        Err(_) => (),
    }
    Some(designs)
}

fn pool_after(world: &World, orders: &[Order]) -> Result<Spaces, Refusal> {
    let mut spaces = world.spaces().cloned().unwrap_or_default();
    // Until Storage Spaces Direct is enabled, the model knows neither the nodes nor their plain drives.
    if spaces.config.is_none() {
        spaces.rules = Rules::of(world.database().ok_or(Refusal::ClusterNotAnswering)?.version);
        spaces.has_witness = world.configured_witness().is_some();
        spaces.nodes = world.node_hosts().map(|host| node(world, host)).collect();
        for host in world.node_hosts() {
            for (_, spec) in world.plain_drives(host) {
                // The World also leaves out a drive that is beyond the limits.
                _ = spaces.obey(&Order::AddDrives { hosts: vec![host], spec, count: 1 });
            }
        }
    }
    orders.iter().try_for_each(|order| spaces.obey(order)).map_err(Refusal::Spaces)?;
    Ok(spaces)
}

fn node(world: &World, host: HostId) -> Node {
    Node {
        host,
        name: world.host_name(host),
        rack: world.rack_of(host).cloned(),
        is_virtual: world.vm_of(host).is_some(),
        is_up: world.hosts[host].service().is_some(),
        is_drained: false,
    }
}

fn empty_nodes(world: &World) -> Vec<HostId> {
    let is_empty = |host: &HostId| {
        world.drives().all(|it| it.host != *host) && world.plain_drives(*host).next().is_none()
    };
    world.node_hosts().filter(is_empty).collect()
}

fn enable_orders(world: &World, entries: &Entries) -> Result<Vec<Order>, Todo> {
    add_drives_and_enable(world, entries, empty_nodes(world))
}

/// Plugs drives into `hosts`, and enables.
fn add_drives_and_enable(world: &World, entries: &Entries, hosts: Vec<HostId>) -> Result<Vec<Order>, Todo> {
    let add = |media: Media, size, count| {
        let spec = DriveSpec {
            media,
            size,
            model: format!("WOLFPACK {}", media.name()).into(),
            contents: Contents::Empty,
        };
        Order::AddDrives { hosts: hosts.clone(), spec, count }
    };
    let mut orders = Vec::new();
    if !hosts.is_empty() {
        let (_, media, cache) = MEDIA[entries.number("media").unwrap_or(0) as usize];
        orders.push(add(media, entries.size("size")?, entries.whole_number("count")?));
        orders.extend(cache.map(|media| add(media, CACHE_DRIVE, 2)));
    }
    orders.push(Order::Enable(
        Config::default(),
        world.cluster().map(|it| format!("S2D on {}", it.name).into()),
    ));
    Ok(orders)
}

fn kind(entries: &Entries) -> Option<design::Kind> {
    KINDS.into_iter().find(|kind| kind.0 == entries.text("kind"))
}

fn volume_order(world: &World, entries: &Entries) -> Result<Order, Todo> {
    let (spaces, kind) = world.spaces().zip(kind(entries)).ok_or_else(|| {
        let remedy = "Enable Storage Spaces Direct, and start all its nodes.";
        Todo::Wrong("kind", Problem::new("There is no storage pool available for a new volume.", remedy))
    })?;
    let mut tiers = design::tiers(spaces, kind, entries.size("size")?);
    tiers[0].columns = entries.number("columns").filter(|it| *it > 0);
    let is_thin = entries.number("thin") == Some(1);
    Ok(Order::AddVolume(VolumeSpec { tiers, is_thin, ..VolumeSpec::new(entries.name("name"), Bytes::ZERO) }))
}
