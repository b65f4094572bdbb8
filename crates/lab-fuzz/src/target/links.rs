//! Links to a run, `#r1.`. An input is read as a text that may hold a link, and as the payload of a forged link.

use lab_session::Session;
use lab_session::link::{self, Opened};
use lab_shell::{Item, Shell, scenario};

use crate::mutate::lossy;
use crate::oracle::{self, WORK};
use crate::seal::{seal, unseal};
use crate::{Target, forge, samples};

pub(crate) const TARGET: Target = Target { name: "links", check, mutate: forge::run, seeds, show };

fn check(input: &[u8]) {
    let text = lossy(input);
    std::hint::black_box((link::is_link(&text), oracle::decode_checked(&text)));
    let Some(opened) = open(&seal('r', input)) else { return };
    assert_replays_identically(&opened.session);
    std::hint::black_box(scenario::news(&opened));
    let script = scenario::write(&opened.session);
    let is_exact = opened.faithful && check_script(&script, &opened.session, Origin::Forged);
    if !is_exact {
        assert_texts_stay_text(input);
    }
}

/// Added to a text, it shows as code if the text is written bare, in double quotes, or with an unescaped quote.
const PLANTED: &str = "$planted'$planted";

/// Whatever else excuses an inexact script, no text of the link may have become code in it.
fn assert_texts_stay_text(input: &[u8]) {
    for opened in forge::with_suffix_on_each_text(input, PLANTED).filter_map(|it| open(&seal('r', &it))) {
        let script = scenario::write(&opened.session);
        assert!(!code_of(&script).contains("$planted"), "a text of a link becomes code:\n{script}");
    }
}

/// A script without its comment lines and single-quoted strings. The product's scanner is not used, so that a mistake
/// in it cannot hide one in the export.
fn code_of(script: &str) -> String {
    let (mut code, mut is_quoted) = (String::new(), false);
    for line in script.split_inclusive(['\n', '\r']) {
        if !is_quoted && line.starts_with('#') {
            continue;
        }
        for c in line.chars() {
            is_quoted ^= "'‘’‚‛".contains(c);
            code.extend((!is_quoted).then_some(c));
        }
    }
    code
}

/// Opens a link. No command of it is lost.
pub(crate) fn open(link: &str) -> Option<Opened> {
    let recipe = oracle::decode_checked(link)?;
    let commands = recipe.commands.len();
    let opened = recipe.begin().advance(WORK)?;
    assert_eq!(opened.session.journal().len(), commands, "a command is lost");
    Some(opened)
}

/// The same commands give the same run, and the invariants hold all the way.
fn assert_replays_identically(session: &Session) {
    let mut again = session.at_origin();
    oracle::guard(&mut again);
    for entry in session.journal() {
        again.advance_to(entry.time, u64::MAX);
        again.replay_entry(entry);
    }
    again.advance_to(session.horizon(), u64::MAX);
    oracle::assert_sound(&again);
    assert_eq!(again.digest(), session.digest_at_horizon(), "a run goes another way when it is played again");
}

#[derive(Clone, Copy, PartialEq)]
enum Origin {
    Forged,
    Console,
}

/// Whether the exported script gives the same run. If not, the console must have refused a forged value, because its
/// parameters have narrower ranges than the lab. Or it has respelled a forged text: the export must then warn, and the
/// respelled run must export exactly.
fn check_script(script: &str, session: &Session, origin: Origin) -> bool {
    let (mut shell, mut again) = (Shell::new(), oracle::empty_lab());
    assert!(shell.start(script).is_ok(), "an exported script cannot be read:\n{script}");
    let Some(outcome) = oracle::run(&mut shell, script, &mut again) else { return false };
    let is_refused = outcome.items.iter().any(|item| matches!(item, Item::Error(_)));
    if is_refused && origin == Origin::Forged {
        return false;
    }
    if again.digest() == session.digest() {
        return true;
    }
    let command = first_other_command(session, &again);
    let has_forged_text = origin == Origin::Forged && command.contains('"');
    assert!(has_forged_text, "an exported script gives another run from {command}:\n{script}");
    let is_told = scenario::write_checked(session) != script
        || again.digest_at_horizon() == session.digest_at_horizon();
    assert!(is_told, "an export does not warn of {command}:\n{script}");
    check_script(&scenario::write(&again), &again, Origin::Console);
    false
}

/// The command at which the runs part. Two commands can differ and still do the same, as the kinds of move do for a disk.
/// Only the shortest finding of each message is kept, so without this name one fault would hide the others.
fn first_other_command(session: &Session, again: &Session) -> String {
    let same = digests(session).zip(digests(again)).take_while(|(a, b)| a == b).count();
    let Some(entry) = session.journal().get(same) else { return "its end".to_owned() };
    format!("{:?}", *entry.command).replace('(', " ")
}

/// The lab's digest after each command.
fn digests(session: &Session) -> impl Iterator<Item = u64> {
    let mut again = session.at_origin();
    session.journal().iter().map(move |entry| {
        again.advance_to(entry.time, u64::MAX);
        again.replay_entry(entry);
        again.digest()
    })
}

fn seeds() -> Vec<Vec<u8>> {
    let links = samples::links('r');
    let addresses =
        links.iter().take(3).map(|link| format!("<https://lab.example/{link}>").replace('~', "%7E"));
    let played = samples::scenarios().into_iter().chain(samples::examples()).filter_map(|script| {
        let mut session = oracle::empty_lab();
        oracle::run(&mut Shell::new(), &script, &mut session)?;
        link::encode(&session).ok().filter(|_| !session.journal().is_empty())
    });
    let payloads = links.iter().cloned().chain(played).map(|link| unseal(&link));
    payloads.chain(addresses.map(String::into_bytes)).collect()
}

fn show(input: &[u8]) -> String {
    describe(&seal('r', input))
}

/// A link and what it says.
pub(crate) fn describe(link: &str) -> String {
    format!("{link}\n{:?}", link::decode(link))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_injection_check_detects_planted_code_unless_it_is_quoted() {
        let is_code = |script: String| code_of(&script).contains("$planted");
        assert!(is_code(format!("Get-VM {PLANTED}")));
        assert!(is_code(format!("Get-VM '{PLANTED}'")));
        assert!(is_code(format!("Get-VM \"{PLANTED}\"")));
        assert!(is_code(format!("# Refused: a\r{PLANTED}")));
        assert!(!is_code(format!("# Refused: {PLANTED}\nGet-VM '{}'", PLANTED.replace('\'', "''"))));
    }
}
