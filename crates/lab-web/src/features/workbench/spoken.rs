//! The Build tab for a screen reader: the rack in tables, and the progress of the checklist.

use lab_charts::Description;
use lab_workbench::needs::Need;
use lab_workbench::picture::{ArrayCard, Chip, HostCard, Picture, Stage, Tile};
use yew::prelude::*;

use crate::widget::announcement::Announcer;
use crate::widget::status::Mark;

pub(super) fn describe(picture: &Picture) -> Description {
    let mut all = Description::default();
    for group in &picture.groups {
        let heading = group
            .cluster
            .as_ref()
            .map_or("Hosts in no cluster".into(), |it| format!("Nodes of {}", it.cluster.name));
        let columns = ["Host", "Details", "Installed", "Networks", "Virtual switches", "Shared disks", "VMs"];
        all.table(&heading, &columns, group.hosts.iter().map(host_row).collect());
        group.cluster.iter().flat_map(|it| [&it.cluster, &it.witness]).for_each(|it| all.say(&with_note(it)));
    }
    let networks = picture.networks.iter().enumerate().map(|(at, bus)| {
        let hosts =
            picture.hosts().filter(|host| host.ports.iter().any(|port| port.bus == at)).map(|it| &it.tile);
        let arrays = picture.arrays.iter().filter(|it| it.buses.contains(&at)).map(|it| &it.tile);
        vec![
            bus.tile.name.clone(),
            bus.tile.note.clone(),
            list(hosts.chain(arrays).map(|it| it.name.clone())),
        ]
    });
    all.table("Networks", &["Network", "Details", "Connected"], networks.collect());
    picture.arrays.iter().for_each(|array| describe_array(&mut all, array));
    all.table(
        "Sites",
        &["Part", "State"],
        picture.sites.iter().map(|it| vec![it.name.clone(), it.note.clone()]).collect(),
    );
    picture.left_out.iter().for_each(|sentence| all.say(sentence));
    all
}

fn host_row(host: &HostCard) -> Vec<String> {
    let tiles = |all: &[Tile]| list(all.iter().map(with_note));
    let ports = list(host.ports.iter().map(|it| with_note(&it.tile)));
    let Tile { name, note, .. } = host.tile.clone();
    vec![
        name,
        note,
        chips(&host.roles, true),
        ports,
        tiles(&host.switches),
        tiles(&host.disks),
        tiles(&host.vms),
    ]
}

fn describe_array(all: &mut Description, array: &ArrayCard) {
    all.begin(&array.tile.name);
    all.say(&array.tile.note);
    for way in &array.ways {
        let row = |it: &Stage| vec![it.title.to_owned(), chips(&it.chips, true), chips(&it.chips, false)];
        let heading = way.tile.as_ref().map_or("Drives".into(), with_note);
        all.table(&heading, &["Step", "Done", "To do"], way.stages.iter().map(row).collect());
    }
}

fn with_note(tile: &Tile) -> String {
    if tile.note.is_empty() { tile.name.clone() } else { format!("{} ({})", tile.name, tile.note) }
}

fn chips(all: &[Chip], is_done: bool) -> String {
    list(all.iter().filter(|it| (it.mark == Mark::Ok) == is_done).map(|it| it.text.clone()))
}

fn list(names: impl Iterator<Item = String>) -> String {
    Some(Vec::from_iter(names).join(", ")).filter(|it| !it.is_empty()).unwrap_or_else(|| "none".into())
}

/// The live region that tells which needs have just been met, and the next step if it is another.
#[hook]
pub(super) fn use_progress(needs: &[Need], offers_help: bool) -> Html {
    let met: Vec<&'static str> = needs.iter().filter(|it| it.mark == Mark::Ok).map(|it| it.title).collect();
    let open = needs.iter().find(|it| it.mark != Mark::Ok).filter(|_| offers_help);
    let next = open.and_then(|need| need.findings.iter().find_map(|it| Some(it.fix.as_ref()?.label.clone())));
    let (before, news) = (use_mut_ref(|| (met.clone(), next.clone())), use_mut_ref(|| (0, String::new())));
    let (met_before, next_before) = before.replace((met.clone(), next.clone()));
    let done = met.iter().filter(|it| !met_before.contains(it)).map(|it| format!("Done: {it}."));
    let next = next.filter(|it| Some(it) != next_before.as_ref()).map(|it| format!("Next: {it}."));
    let (text, news) = (Vec::from_iter(done.chain(next)).join(" "), &mut *news.borrow_mut());
    if !text.is_empty() {
        *news = (news.0 + 1, text);
    }
    // It comes after the result of the gesture.
    html! { <Announcer topic={news.0.to_string()} text={news.1.clone()} /> }
}
