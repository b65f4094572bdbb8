//! Two hosts, their cables, and the disk between them.

use lab_session::Session;
use lab_stage::drawing::{Font, Point, Rect};
use lab_view::mark::Mark;
use lab_world::World;

use super::{Access, HOSTS, access, holder, is_damaged};
use crate::sheet::{GAP, PAD, Sheet};

/// The class of each host's writes.
const WRITES: [&str; 2] = ["page-sending", "page-again"];
const CROSS: &str = "M-6-6 6 6M6-6-6 6";
const PACKETS_APART: i32 = 26;

pub(super) fn draw(sheet: &mut Sheet, area: Rect, session: &Session, cables: u32) {
    let world = session.world();
    sheet.rect(area.grown(-1, -1), 10, "f-card");
    let inside = area.grown(-(area.width - 760).max(2 * PAD) / 2, -(area.height - 420).max(2 * PAD) / 2);
    let (width, height) = (inside.width * 43 / 100, (inside.height * 24 / 100).max(70));
    let hosts = [inside.x, inside.right() - width].map(|x| Rect::new(x, inside.y, width, height));
    let disk_height = (inside.height * 34 / 100).max(104);
    let disk = Rect::new(
        inside.x + inside.width / 10,
        inside.bottom() - disk_height,
        inside.width * 8 / 10,
        disk_height,
    );
    let shift = (session.now().as_millis() / 20 % PACKETS_APART as u64) as i32;

    let network = hosts[0].centre().1;
    sheet.line(&[(hosts[0].right(), network), (hosts[1].x, network)], "f-wire");
    for (index, host) in HOSTS.into_iter().enumerate() {
        let (card, other, access) = (hosts[index], hosts[1 - index], access(world, host));
        let (x, name) = (card.centre().0, world.host_name(host));
        let (cable, middle) = ([(x, card.bottom()), (x, disk.y)], (x, (card.bottom() + disk.y) / 2));
        let is_pulled = matches!(access, Access::NoPath | Access::Redirected);
        sheet.line(&cable, if is_pulled { "f-pulled" } else { "f-wire" });
        match access {
            Access::Writes => draw_packets(sheet, cable, shift, WRITES[index]),
            Access::Refused => {
                draw_packets(sheet, [cable[0], (x, disk.y - 20)], shift, WRITES[index]);
                sheet.rect(Rect::new(x - 16, disk.y - 10, 32, 5), 2, "fill-bad");
                sheet.text((x + 20, disk.y - 4), "refused", Font::Strong, "ink-bad");
            }
            Access::Redirected => {
                let edges = if index == 0 { [card.right(), other.x] } else { [card.x, other.right()] };
                draw_packets(sheet, edges.map(|x| (x, network)), shift, WRITES[index]);
                let through = other.centre().0;
                draw_packets(
                    sheet,
                    [(through, other.bottom()), (through, disk.y)],
                    shift + PACKETS_APART / 2,
                    WRITES[index],
                );
            }
            Access::Offline | Access::NoPath => (),
        }
        if is_pulled {
            sheet.path(middle, CROSS, "f-cut");
        }
        let grip = Rect::new(x - 22, card.bottom(), 44, disk.y - card.bottom());
        sheet.button(
            grip,
            format!("Pull the cable of {name}"),
            cables >> index & 1 == 1,
            vec![("cable", cables ^ 1 << index)],
        );
        draw_host(sheet, card, world, index, access);
    }
    if hosts[1].x - hosts[0].right() > 70 {
        sheet.text_around((inside.centre().0, network - 12), "network", Font::Note, "");
    }
    if sheet.is_operable() {
        let middle = (inside.centre().0, (hosts[0].bottom() + disk.y) / 2 + 4);
        sheet.text_around(middle, "Click a cable to pull it.", Font::Note, "");
    }
    draw_disk(sheet, disk, world);
}

fn draw_host(sheet: &mut Sheet, card: Rect, world: &World, index: usize, access: Access) {
    let (mark, word) = match access {
        Access::Offline => (Mark::Off, "disk is offline"),
        Access::Writes => (Mark::Ok, "writes directly"),
        Access::Refused => (Mark::Off, "may not write"),
        Access::Redirected => (Mark::Warn, "writes redirected"),
        Access::NoPath => (Mark::Bad, "has no path"),
    };
    let host = HOSTS[index];
    let role = match world.csvs.values().next() {
        Some(csv) if csv.coordinator == Some(host) => "coordinator",
        None if world.luns[super::LUN].mounted.contains(&host) => "owner",
        _ => "",
    };
    sheet.rect(card, 8, "f-up");
    let (name, y) = (world.host_name(host), card.centre().1);
    let end = sheet.text((card.x + PAD, y - 6), name.as_str(), Font::Large, "");
    sheet.text((end + GAP, y - 6), role, Font::Strong, "");
    sheet.status((card.x + PAD, y + 18), mark, word);
    sheet.say(&if role.is_empty() {
        format!("{name}: {word}.")
    } else {
        format!("{name}, the {role}: {word}.")
    });
}

/// Squares along a straight line.
fn draw_packets(sheet: &mut Sheet, [from, to]: [Point; 2], shift: i32, class: &str) {
    let (across, down) = ((to.0 - from.0).signum(), (to.1 - from.1).signum());
    let length = (to.0 - from.0).abs() + (to.1 - from.1).abs();
    let places = (5 + shift % PACKETS_APART..length - 5).step_by(PACKETS_APART as usize);
    sheet.rects(places.map(|at| Rect::new(from.0 + across * at - 5, from.1 + down * at - 5, 10, 10)), class);
}

/// The disk has two parts: the file system's tables, which one host at most may change, and the data.
fn draw_disk(sheet: &mut Sheet, disk: Rect, world: &World) {
    let is_damaged = is_damaged(world);
    sheet.rect(disk, 10, if is_damaged { "f-bad" } else { "f-up" });
    let (mark, state) = match holder(world) {
        _ if is_damaged => (Mark::Bad, "damaged".to_owned()),
        Some(_) if !world.csvs.is_empty() => (Mark::Ok, "open to cluster nodes".to_owned()),
        Some(host) => (Mark::Ok, format!("reserved by {}", world.host_name(host))),
        None => (Mark::Off, "no reservation".to_owned()),
    };
    let end = sheet.text((disk.x + PAD, disk.y + 24), "Disk", Font::Large, "");
    sheet.status((end + PAD, disk.y + 23), mark, &state);
    sheet.say(&format!("The disk: {state}."));

    let writes = |host| matches!(access(world, host), Access::Writes | Access::Redirected);
    let coordinator = world.csvs.values().next().map(|csv| csv.coordinator);
    let keeps_tables = |host| coordinator.map_or(writes(host), |it| it == Some(host) && writes(host));
    let parts: [(&str, &dyn Fn(lab_units::HostId) -> bool); 2] =
        [("NTFS tables", &keeps_tables), ("File data", &writes)];
    let pitch = (disk.height - 38) / 2;
    for (y, (label, is_writer)) in (disk.y + 34..).step_by(pitch as usize).zip(parts) {
        let row = Rect::new(disk.x + PAD + 80, y, disk.width - 2 * PAD - 80, pitch - 6);
        sheet.text((disk.x + PAD, row.centre().1 + 4), label, Font::Note, "ink-full");
        let writers: Vec<usize> = (0..HOSTS.len()).filter(|index| is_writer(HOSTS[*index])).collect();
        let names = Vec::from_iter(writers.iter().map(|index| world.host_name(HOSTS[*index]).to_string()));
        sheet.say(&format!(
            "{label}, written by: {}.",
            if names.is_empty() { "nobody".into() } else { names.join(" and ") }
        ));
        sheet.rect(row, 4, "f-empty");
        for (turn, index) in (0..).zip(&writers) {
            let width = row.width / writers.len() as i32;
            let part = Rect { x: row.x + turn * width, width: width - 2, ..row };
            sheet.rect(part, 4, WRITES[*index]);
            let (name, ink) =
                (world.host_name(HOSTS[*index]), if *index == 0 { "f-on-accent" } else { "f-on-orange" });
            sheet.text_around(
                (part.centre().0, part.centre().1 + 4),
                &format!("{name} writes"),
                Font::Strong,
                ink,
            );
        }
    }
}
