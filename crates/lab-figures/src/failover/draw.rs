//! One picture for each design: its votes, its hosts and VMs, and under them its timeline.

use lab_design::Run;
use lab_session::Session;
use lab_stage::drawing::{Font, Rect};
use lab_units::{HostId, VmId};
use lab_view::cluster::{Vote, VoteCount, sides};
use lab_view::mark::{self, Mark, object_mark};
use lab_view::object::ObjectRef;
use lab_world::World;

use super::comparison::Comparison;
use super::timeline;
use crate::quorum::vote_words;
use crate::sheet::{GAP, LINE, PAD, Sheet, columns, split_off_top};

/// A narrower picture does not read, so the pictures then go one under the other.
const NARROWEST: i32 = 280;
const NARROWEST_HOST: i32 = 84;
const CHIP: i32 = 34;

pub(super) fn draw(sheet: &mut Sheet, area: Rect, comparison: &Comparison, runs: &[Run]) {
    let count = runs.len() as i32;
    let places = if area.width >= count * NARROWEST {
        columns(area, &vec![1; runs.len()])
    } else {
        let height = (area.height - GAP * (count - 1)) / count;
        (0..count).map(|row| Rect { y: area.y + row * (height + GAP), height, ..area }).collect()
    };
    for ((place, lane), run) in places.into_iter().zip(&comparison.lanes).zip(runs) {
        let inside = sheet.card(place, &lane.name);
        sheet.description.begin(&lane.name);
        let is_tall = inside.height >= 230;
        let sides = sides(run.session.world());
        let (hosts, users) = if is_tall {
            let (votes, rest) = split_off_top(inside, 2 * LINE);
            draw_sides(sheet, place, votes, run.session.world(), &sides);
            split_off_top(rest, (rest.height * 30 / 100).max(2 * LINE + CHIP + 12))
        } else {
            sides.iter().take(1).for_each(|side| draw_count_beside_title(sheet, place, side));
            let inside = Rect { height: inside.height + 4, ..inside };
            split_off_top(inside, inside.height - (inside.height * 45 / 100).clamp(34, 64) - GAP / 2)
        };
        draw_hosts(sheet, hosts, &run.session, &sides, is_tall);
        timeline::draw(sheet, users, lane, run.session.now().since(run.began), comparison.end);
    }
}

/// A line for each of the two strongest sides, and the witness's vote beside the title.
fn draw_sides(sheet: &mut Sheet, card: Rect, area: Rect, world: &World, sides: &[VoteCount]) {
    for (y, side) in (area.y + 12..).step_by(LINE as usize + 2).zip(sides.iter().take(2)) {
        let mut text = format!("{}: {}", side.fraction(), side.standing.word());
        if sides.len() > 1 {
            let hosts = side.nodes.iter().filter_map(|node| world.host_of(node));
            let names: Vec<String> = hosts.map(|host| world.host_name(host).to_string()).collect();
            text = format!("{} · {text}", names.join(", "));
        }
        sheet.status((area.x, y), side.standing.mark(), &Font::Strong.fit(&text, area.width - 16));
        sheet.say(&format!("{text}."));
    }
    let holder = sides.iter().find(|side| side.has_witness).or(sides.first());
    if let Some(vote) = holder.map(VoteCount::witness_vote).filter(|vote| *vote != Vote::Withdrawn) {
        let witness = format!("Witness: {}", vote_words(vote).0);
        sheet.text_before((card.right() - PAD, card.y + 20), &witness, Font::Note, "ink-full");
        sheet.say(&format!("{witness}."));
    }
}

fn draw_count_beside_title(sheet: &mut Sheet, card: Rect, side: &VoteCount) {
    let whole = format!("{}: {}", side.fraction(), side.standing.word());
    sheet.say(&format!("{whole}."));
    let text = if card.width > 400 { whole } else { side.fraction() };
    sheet.status(
        (card.right() - PAD - 16 - Font::Strong.width(&text), card.y + 20),
        side.standing.mark(),
        &text,
    );
}

/// As many hosts as fit, with a red line where the network is cut. Those in trouble are never left out.
fn draw_hosts(sheet: &mut Sheet, area: Rect, session: &Session, sides: &[VoteCount], has_votes: bool) {
    let world = session.world();
    let side_of =
        |host| sides.iter().find(|side| world.node_of(host).is_some_and(|it| side.nodes.contains(it)));
    let state = |host| object_mark(session, ObjectRef::Host(host)).unwrap_or((Mark::Off, ""));
    let mut hosts: Vec<HostId> = world.hosts.ids().collect();
    lab_units::OrderBy::order_by(&mut hosts[..], |host| state(*host).0 == Mark::Ok);
    hosts.truncate((area.width / NARROWEST_HOST).max(1) as usize);
    lab_units::OrderBy::order_by(&mut hosts[..], |host| *host);
    let cards = columns(area, &vec![1; hosts.len()]);
    for (card, pair) in cards.iter().zip(hosts.windows(2)) {
        if side_of(pair[0]).zip(side_of(pair[1])).is_some_and(|(one, other)| one != other) {
            let x = card.right() + GAP / 2;
            sheet.line(&[(x, card.y - 3), (x, card.bottom() + 3)], "f-cut");
            sheet.say(&format!(
                "The network is cut between {} and {}.",
                world.host_name(pair[0]),
                world.host_name(pair[1])
            ));
        }
    }
    for (rect, host) in cards.into_iter().zip(hosts) {
        let ((mark, word), name) = (state(host), world.host_name(host));
        let class = match mark {
            Mark::Ok => "f-up",
            Mark::Moving | Mark::Warn => "f-warn",
            Mark::Bad | Mark::Off => "f-off",
        };
        sheet.rect(rect, 8, class);
        sheet.say(&format!("{name}: {word}."));
        let vms: Vec<VmId> = world.vms.ids().filter(|vm| world.vm_place(*vm) == host).collect();
        let inside = rect.grown(-6, -4);
        let title = Font::Name.fit_name(name.as_str(), inside.width / 2);
        let end = sheet.text((inside.x, inside.y + 12), &title, Font::Name, "") + 5;
        let ink = if mark == Mark::Ok { "" } else { "ink-bad" };
        if inside.height < 2 * LINE {
            // There is only one line, and where the VM is matters most.
            let vm = vms.first().map(|vm| (mark::vm::mark(world, *vm).0, world.vms[*vm].name.as_str()));
            match vm {
                Some((mark, name)) => {
                    _ = sheet.status(
                        (end, inside.y + 12),
                        mark,
                        &Font::Strong.fit_name(name, inside.right() - end - 16),
                    )
                }
                None => {
                    _ = sheet.text(
                        (end, inside.y + 12),
                        &Font::Note.fit(word, inside.right() - end),
                        Font::Note,
                        ink,
                    )
                }
            }
            continue;
        }
        let side = side_of(host).or(sides.first()).filter(|_| has_votes);
        let vote = side.zip(world.node_of(host)).map(|(side, node)| vote_words(side.vote_of(node)).0);
        let has_two_lines = inside.height >= 2 * LINE + CHIP + 4;
        if let Some(vote) = vote.filter(|vote| has_two_lines && end + Font::Note.width(vote) < inside.right())
        {
            sheet.text_before((inside.right(), inside.y + 12), vote, Font::Note, "ink-full");
            sheet.say(&format!("{name}: {vote}."));
        }
        let at = if has_two_lines { (inside.x, inside.y + 12 + LINE) } else { (end, inside.y + 12) };
        sheet.text(at, &Font::Note.fit(word, inside.right() - at.0), Font::Note, ink);
        draw_vms(sheet, Rect { y: at.1 + 5, height: inside.bottom() - at.1 - 5, ..inside }, &vms, world);
    }
}

fn draw_vms(sheet: &mut Sheet, area: Rect, vms: &[VmId], world: &World) {
    let has_words = area.height >= CHIP * vms.len().min(3) as i32;
    let pitch = if has_words { CHIP + 3 } else { LINE + 3 };
    let room = ((area.height + 3) / pitch).max(1) as usize;
    let shown = if vms.len() > room && room > 1 { room - 1 } else { room };
    for (y, vm) in (area.y..).step_by(pitch as usize).zip(vms.iter().take(shown)) {
        let ((mark, word), name) = (mark::vm::mark(world, *vm), world.vms[*vm].name.as_str());
        sheet.rect(Rect { y, height: pitch - 3, ..area }, 5, "f-chip");
        sheet.status(
            (area.x + 4, y + if has_words { 14 } else { 12 }),
            mark,
            &Font::Strong.fit_name(name, area.width - 22),
        );
        if has_words {
            sheet.text((area.x + 4, y + 28), &Font::Note.fit(word, area.width - 6), Font::Note, "");
        }
        sheet.say(&format!("{name}, on that host: {word}."));
    }
    if vms.len() > shown && room > 1 {
        sheet.text(
            (area.x + 4, area.y + shown as i32 * pitch + 12),
            &format!("{} more", vms.len() - shown),
            Font::Note,
            "",
        );
    }
}
