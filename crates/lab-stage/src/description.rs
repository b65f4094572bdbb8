//! The picture in words and tables. It is made from the same scene and drawing, so the two cannot differ.

use lab_charts::Description;

use crate::drawing::Drawing;
use crate::scene::{Host, Label, Presence, Scene};

/// Nobody listens to a longer table. The Manager lists every VM.
const MOST_VMS: usize = 60;

pub fn description(scene: &Scene, drawing: &Drawing) -> Description {
    let mut all = Description::default();
    let clusters = scene.groups.iter().filter_map(|it| it.boundary.as_ref());
    let clusters = clusters.chain(scene.guest_groups.iter().map(|it| &it.boundary)).map(|it| &it.label);
    all.say(&scene.summary);
    clusters.chain(scene.remotes.iter().map(|it| &it.label)).for_each(|it| all.say(&it.spoken));
    all.table("Users", &["Users of", "State"], scene.users.iter().map(|it| row(&it.label)).collect());

    let hosts = || scene.groups.iter().flat_map(|it| &it.hosts);
    all.table("Hosts", &["Host", "State", "Cables"], hosts().map(host_row).collect());
    let vms = hosts().flat_map(|it| &it.vms).filter(|it| it.presence != Presence::Expected);
    let rows: Vec<_> = vms.take(MOST_VMS).map(|it| row(&it.label)).collect();
    let (listed, count) = (rows.len() as u32, hosts().map(|it| it.counts.all).sum::<u32>());
    all.table("Virtual machines", &["VM", "State"], rows);
    if listed < count {
        all.say(&format!("The table has {listed} of the {count} VMs. The Manager lists the others."));
    }
    all.table("Networks", &["Network", "State"], scene.networks.iter().map(|it| row(&it.label)).collect());
    all.table("Storage", &["Part", "State"], storage(scene).into_iter().map(row).collect());
    if let Some(sites) = &scene.sites {
        let rooms = sites.rooms.iter().filter_map(|it| it.label.as_ref());
        let copies = sites.disks.iter().flatten().map(|it| &it.label);
        let parts = rooms.chain(sites.link.iter().map(|it| &it.label)).chain(copies);
        all.table("Sites and copies", &["Part", "State"], parts.map(row).collect());
    }
    all.begin("Traffic");
    let notes = drawing.items.iter().filter(|item| item.object.is_none() && !item.spoken.is_empty());
    notes.for_each(|item| all.say(&item.spoken));
    all
}

fn row(Label { name, spoken, .. }: &Label) -> Vec<String> {
    let state = spoken
        .strip_prefix(name.as_str())
        .map_or(spoken.as_str(), |it| it.trim_start_matches([',', ':', ' ']));
    vec![name.clone(), state.to_owned()]
}

fn host_row(host: &Host) -> Vec<String> {
    let cables = host.cables.iter().map(|it| match it.label.note.as_str() {
        "" => it.label.name.clone(),
        trouble => format!("{} ({trouble})", it.label.name),
    });
    [row(&host.label), vec![Vec::from_iter(cables).join(", ")]].concat()
}

fn storage(scene: &Scene) -> Vec<&Label> {
    let arrays =
        scene.arrays.iter().flat_map(|it| [&it.label].into_iter().chain(it.disks.iter().map(|it| &it.label)));
    let spaces = scene.spaces.iter().flat_map(|it| it.pool.iter().chain(&it.volumes)).map(|it| &it.label);
    arrays.chain(spaces).collect()
}
