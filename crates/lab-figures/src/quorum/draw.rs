//! The nodes and the witness, a bar of votes for each side, the votes step by step, and three verdicts.

use lab_session::Session;
use lab_stage::drawing::{Font, Rect};
use lab_units::{HostId, NodeId, NodeSet};
use lab_view::cluster::{Standing, Vote, VoteCount, witness_holder};
use lab_view::mark::Mark;
use lab_world::World;
use lab_world::state::Power;

use super::{Disruption, Round, VOTERS, Votes, WITNESS, is_running, sides, toggle, vote_words, words};
use crate::sheet::{GAP, LINE, PAD, Sheet, columns, is_roomy, split_off_top};

const WITNESS_NAME: &str = "Witness";
const ROUNDS: &str = "The votes, step by step";
const COUNTS: [&str; 2] = ["At the failure", "After the recount"];
const VERDICTS: &str = "Failures it survives from full health";
/// A mark for the cut, with a grip to drag it by.
const GRIP: &str = "M-9-9h18v18h-18z";
const SCISSORS: &str = "M-4-5 3 3M4-5-3 3M-2 4a2 2 0 1 0-4 0 2 2 0 0 0 4 0M6 4a2 2 0 1 0-4 0 2 2 0 0 0 4 0";

pub(super) fn draw(sheet: &mut Sheet, area: Rect, votes: &Votes, session: &Session) {
    let sides = sides(session.world());
    let (top, bottom) =
        split_off_top(area, (area.height * 62 / 100).max(area.height - 190).min(area.height - 92));
    sheet.rect(top.grown(-1, -1), 10, "f-card");
    let inside = top.grown(-PAD, -GAP);
    let (voters, bars) = split_off_top(inside, inside.height * 58 / 100);
    draw_voters(sheet, voters, votes, session, &sides);
    draw_bars(sheet, bars, &sides);
    describe_rounds(sheet, votes, session);
    describe_verdicts(sheet, votes);
    if is_roomy(area) {
        let halves = columns(bottom, &[3, 2]);
        let inside = sheet.card(halves[0], ROUNDS);
        draw_rounds(sheet, inside, votes, session);
        let inside = sheet.card(halves[1], VERDICTS);
        sheet.result_panel(inside, |sheet, area| draw_verdicts(sheet, area, votes));
    } else {
        match sheet.tabs(bottom, &["What it survives", "Step by step"]) {
            (0, inside) => sheet.result_panel(inside, |sheet, area| draw_verdicts(sheet, area, votes)),
            (_, inside) => draw_rounds(sheet, inside, votes, session),
        }
    }
}

fn draw_voters(sheet: &mut Sheet, area: Rect, votes: &Votes, session: &Session, sides: &[VoteCount]) {
    let (world, count) = (session.world(), votes.settings.get("nodes") as i32);
    // The first column holds the scissors while nothing is cut.
    let (rest, pitch) = (24, ((area.width - 24) / count).min(150));
    let (left, gap) = (area.x + rest + (area.width - rest - pitch * count) / 2, (pitch / 5).min(26));
    let height = (area.height * 52 / 100).clamp(50, 84);
    let card = |index: i32| {
        Rect::new(left + index * pitch + gap / 2, area.bottom() - height - 8, pitch - gap, height)
    };
    let rail = area.bottom();
    sheet.line(&[(card(0).centre().0, rail), (card(count - 1).centre().0, rail)], "f-wire");

    if world.configured_witness().is_some() {
        let holder = witness_holder(world).map(|host| card(host.0 as i32));
        draw_witness(
            sheet,
            Rect::new(area.x + area.width / 2 - 84, area.y, 168, 26),
            holder,
            votes,
            world,
            sides,
        );
    }
    for index in 0..count {
        let (rect, node) = (card(index), NodeId(index as u32 + 1));
        let side = sides.iter().find(|side| side.nodes.contains(node));
        let (class, state) = match side.map(|side| side.standing) {
            _ if world.hosts[HostId(index as u32)].power == Power::Off => ("f-off", "off"),
            Some(Standing::Down(_)) => ("f-bad", "stopped"),
            _ => ("f-up", "up"),
        };
        let (name, vote) = (VOTERS[index as usize].1, vote_words(side.unwrap_or(&sides[0]).vote_of(node)));
        sheet.line(&[(rect.centre().0, rect.bottom()), (rect.centre().0, rail)], "f-wire");
        sheet.rect(rect, 8, class);
        let (middle, top) = (rect.centre().0, rect.centre().1 - 8);
        let fitted = |text: &str, short: &'static str| {
            if Font::Note.width(text) < rect.width { text.to_owned() } else { short.to_owned() }
        };
        sheet.text_around((middle, top), name, Font::Large, "");
        sheet.text_around(
            (middle, top + LINE - 1),
            &fitted(state, "stop"),
            Font::Note,
            if state == "up" { "" } else { "ink-bad" },
        );
        sheet.text_around((middle, top + 2 * LINE - 2), &fitted(vote.0, vote.1), Font::Note, "");
        sheet.say(&format!("{name} is {state}: {}.", vote.0));
        let is_lost = votes.settings.get(VOTERS[index as usize].0) > 0;
        sheet.button(rect, format!("Turn off {name}"), is_lost, toggle(&votes.settings, index as usize));
    }

    for after in 0..count {
        let x = left + after * pitch - if after == 0 { 10 } else { 0 };
        let width = gap.max(22);
        sheet.drag_target(
            Rect::new(x - width / 2, card(0).y, width, rail + 10 - card(0).y),
            vec![("cut", after as u32)],
        );
        if after as u32 != votes.settings.get("cut") {
            continue;
        }
        if votes
            .rounds
            .iter()
            .any(|round| matches!(round.blow, Disruption::Cut(_)) && round.from <= session.now())
        {
            sheet.line(&[(x, card(0).y - 4), (x, rail)], "f-cut");
        }
        sheet.path((x, rail), GRIP, "f-grip");
        sheet.path((x, rail), SCISSORS, "d-icon");
    }
    let hint = "Click a node to turn it off.";
    let second = "Drag the scissors between two nodes.";
    if sheet.is_operable() && area.width / 2 - 84 > Font::Note.width(second) + GAP {
        sheet.text((area.x, area.y + 11), hint, Font::Note, "");
        sheet.text((area.x, area.y + 11 + LINE), second, Font::Note, "");
    }
}

fn draw_witness(
    sheet: &mut Sheet,
    rect: Rect,
    holder: Option<Rect>,
    votes: &Votes,
    world: &World,
    sides: &[VoteCount],
) {
    if let Some(holder) = holder {
        let bend = (rect.bottom() + holder.y) / 2;
        let (from, to) = (rect.centre().0, holder.centre().0);
        sheet.line(&[(from, rect.bottom()), (from, bend), (to, bend), (to, holder.y)], "f-holds");
    }
    let side = sides.iter().find(|side| side.has_witness).unwrap_or(&sides[0]);
    let (class, state) = match side.witness_vote() {
        _ if !world.witness_answers() => ("f-off", "lost"),
        Vote::Missing => ("f-card", "not held"),
        vote => ("f-up", vote_words(vote).0),
    };
    sheet.rect(rect, 8, class);
    let end = sheet.text((rect.x + 24, rect.y + 17), WITNESS_NAME, Font::Name, "");
    sheet.text((end + GAP, rect.y + 17), state, Font::Note, "");
    sheet.say(&format!("The witness: {state}."));
    let is_lost = votes.settings.get(VOTERS[WITNESS].0) > 0;
    sheet.button(rect, "Lose the witness".to_owned(), is_lost, toggle(&votes.settings, WITNESS));
}

/// One bar for each side, from left to right, all on one scale.
fn draw_bars(sheet: &mut Sheet, area: Rect, sides: &[VoteCount]) {
    let mut sides: Vec<&VoteCount> = sides.iter().collect();
    lab_units::OrderBy::order_by(&mut sides[..], |side| side.nodes.iter().next());
    let area = Rect { y: area.y + 6, height: area.height - 6, ..area };
    let is_narrow = area.width < 520;
    let pitch = (area.height / sides.len() as i32).min(if is_narrow { 60 } else { 44 });
    let most = sides.iter().map(|side| side.total().0 as i32).max().unwrap_or(1).max(1);
    let (labels, verdicts) = if is_narrow { (0, 0) } else { (area.width / 7, 190) };
    let cell = ((area.width - labels - verdicts) / most).min(72);
    for (y, side) in
        (area.y + (area.height - pitch * sides.len() as i32) / 2..).step_by(pitch as usize).zip(&sides)
    {
        let who = if sides.len() > 1 { side_name(side.nodes) } else { "Votes".to_owned() };
        let mark = side.standing.mark();
        let verdict = format!("{} of {}: {}", side.held(), side.total(), side.standing.word());
        let bar = if is_narrow {
            Rect::new(area.x, y + LINE + 2, cell, (pitch - LINE - 6).min(26))
        } else {
            Rect::new(area.x + labels, y + 3, cell, pitch - 8)
        };
        let baseline = if is_narrow { y + 11 } else { bar.centre().1 + 4 };
        let end = sheet.text((area.x, baseline), &who, Font::Name, "");
        sheet.status(
            (if is_narrow { end + GAP } else { bar.x + most * cell + PAD }, baseline),
            mark,
            &verdict,
        );
        draw_bar(sheet, bar, side, true);
        if sides.len() == 1 && area.height >= bar.height + 2 * LINE + GAP {
            sheet.text_around(
                (bar.x + side.total().0 as i32 * cell / 2 - 1, bar.bottom() + LINE + 1),
                "half",
                Font::Note,
                "",
            );
        }
        sheet.say(&format!("{who}: {verdict}."));
    }
}

fn side_name(nodes: NodeSet) -> String {
    match &words::names(nodes)[..] {
        [first, _, .., last] => format!("{first} to {last}"),
        few => few.join(", "),
    }
}

fn voters(side: &VoteCount) -> Vec<(&'static str, Vote)> {
    let nodes = (1..=WITNESS as u32).map(|id| (VOTERS[id as usize - 1].1, side.vote_of(NodeId(id))));
    nodes.chain([(WITNESS_NAME, side.witness_vote())]).collect()
}

/// The votes that are present, then those that are missing, and a line at half. `first` is the place of one vote.
fn draw_bar(sheet: &mut Sheet, first: Rect, side: &VoteCount, has_names: bool) {
    let mut rect = Rect { width: first.width - 2, ..first };
    for (wanted, class, ink) in
        [(Vote::Present, "vote-present", "f-on-accent"), (Vote::Missing, "f-missing", "")]
    {
        for (name, _) in voters(side).into_iter().filter(|(_, vote)| *vote == wanted) {
            let name = if name == WITNESS_NAME && first.width <= 56 { "W" } else { name };
            sheet.rect(rect, 3, class);
            if has_names {
                sheet.text_around((rect.centre().0, rect.centre().1 + 4), name, Font::Strong, ink);
            }
            rect.x += first.width;
        }
    }
    // The line leaves the names clear.
    let (half, clear) =
        (first.x + side.total().0 as i32 * first.width / 2 - 2, if has_names { 6 } else { 0 });
    let reach = first.height / 2 + 3 - clear;
    sheet.rects([first.y - 3, first.bottom() + 3 - reach].map(|y| Rect::new(half, y, 2, reach)), "f-now");
}

fn draw_rounds(sheet: &mut Sheet, area: Rect, votes: &Votes, session: &Session) {
    if votes.rounds.is_empty() {
        sheet.paragraph(
            area,
            "Turn off some nodes to see how the cluster counts its votes after each failure.",
            Font::Note,
            "",
        );
        return;
    }
    let reached = votes.rounds.iter().filter(|round| round.from <= session.now()).count();
    let room = ((area.height - LINE) / LINE).max(1) as usize;
    let rounds = &votes.rounds[reached.saturating_sub(room)..];
    let pitch = ((area.height - LINE) / rounds.len().min(room) as i32).min(24);
    let (left, column) = (area.x + 80, (area.width - 80) / 2);
    let cell = ((column - 50) / VOTERS.len() as i32).min(20);
    sheet.text((left, area.y + 10), COUNTS[0], Font::Note, "");
    sheet.text((left + column, area.y + 10), COUNTS[1], Font::Note, "");
    for (y, round) in (area.y + LINE..).step_by(pitch as usize).zip(rounds.iter().take(room)) {
        let baseline = y + pitch / 2 + 4;
        let is_reached = round.from <= session.now();
        sheet.text(
            (area.x, baseline),
            &words::label(round.blow),
            Font::Note,
            if is_reached { "ink-full" } else { "" },
        );
        let mut count = |x, side: &VoteCount| {
            sheet.text((x, baseline), &format!("{} of {}", side.held(), side.total()), Font::Note, "");
            draw_bar(sheet, Rect::new(x + 40, y + 3, cell, pitch - 6), side, false);
        };
        if is_reached {
            count(left, round.survivors_at_failure());
        }
        match is_running(&round.settled) {
            _ if session.now() < round.until => (),
            true => count(left + column, &round.settled[0]),
            false => _ = sheet.status((left + column, baseline), Mark::Bad, "stopped"),
        }
    }
}

fn draw_verdicts(sheet: &mut Sheet, area: Rect, votes: &Votes) {
    let verdicts = lab_view::matrix::verdicts(votes.trials.borrow().matrix());
    let pitch = (area.height / 3).min(30);
    for (y, (loss, mark, verdict)) in (area.y + 12..).step_by(pitch as usize).zip(verdicts) {
        sheet.text((area.x, y), loss, Font::Note, "ink-full");
        sheet.status((area.x + 190, y), mark, verdict);
    }
}

fn describe_rounds(sheet: &mut Sheet, votes: &Votes, session: &Session) {
    let count = |side: &VoteCount| {
        let present = voters(side).into_iter().filter(|it| it.1 == Vote::Present).map(|it| it.0);
        format!("{}: {}", side.fraction(), Vec::from_iter(present).join(", "))
            .trim_end_matches(": ")
            .to_owned()
    };
    let row = |round: &Round| {
        let recount = match is_running(&round.settled) {
            _ if session.now() < round.until => "not yet".to_owned(),
            true => count(&round.settled[0]),
            false => "stopped".to_owned(),
        };
        let at_failure =
            if session.now() < round.from { "not yet".into() } else { count(round.survivors_at_failure()) };
        vec![words::label(round.blow), at_failure, recount]
    };
    let rows = votes.rounds.iter().map(row).collect();
    sheet.description.table(ROUNDS, &["Failure", COUNTS[0], COUNTS[1]], rows);
}

fn describe_verdicts(sheet: &mut Sheet, votes: &Votes) {
    if sheet.tells_result() {
        let verdicts = lab_view::matrix::verdicts(votes.trials.borrow().matrix());
        let rows = verdicts.into_iter().map(|(loss, _, verdict)| vec![loss.to_owned(), verdict.to_owned()]);
        sheet.description.table(VERDICTS, &["Failure", "Outcome"], rows.collect());
    }
}
