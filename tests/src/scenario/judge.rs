//! Judges a played scenario: its answers, its invariants, and whether its link reproduces the run.

use lab_kernel::Digest;
use lab_session::{Session, Start, link};
use lab_shell::Shell;
use lab_view::record;
use lab_world::invariant;
use lab_world::preset::Preset;

use super::play::play;
use super::text::Scenario;

pub struct Verdict {
    /// The text of the file with the current answers.
    pub text: String,
    /// The digest of all that happened.
    pub digest: u64,
    /// The problems other than changed answers or a changed digest.
    pub problems: Vec<String>,
}

/// Plays a scenario and judges it.
///
/// # Errors
/// When the text is not a scenario.
pub fn judge(text: &str) -> Result<Verdict, String> {
    let scenario = Scenario::parse(text).map_err(|malformed| malformed.to_string())?;
    let played = play(&scenario);
    let broken = played.broken.iter().map(|(line, broken)| {
        format!("after the lines from {line} on, {} does not hold: {}", broken.name, broken.by)
    });
    let mut problems: Vec<String> = broken.collect();
    let digest = replay(&played.session, &mut problems).unwrap_or_else(|error| {
        problems.push(format!("its link: {error}"));
        0
    });
    if !script_plays_the_same(&played.session) {
        problems.push("its script, as Export-LabScenario writes it, plays another run".into());
    }
    Ok(Verdict { text: scenario.with_answers(&played.answers), digest, problems })
}

/// Checks that the run, exported as a script, gives the same run again.
fn script_plays_the_same(session: &Session) -> bool {
    let mut again = Session::new(Start { preset: Preset::Empty, seed: 0 });
    Shell::new().run(&lab_shell::scenario::write(session), &mut again);
    let same_run = again.start() == session.start() && again.journal() == session.journal();
    same_run && again.now() == session.now() && again.digest() == session.digest()
}

/// Opens the link of a run and replays it, checking every invariant at every instant.
fn replay(session: &Session, problems: &mut Vec<String>) -> Result<u64, link::LinkError> {
    let text = link::encode(session)?;
    let opened = link::open(&text)?;
    let is_same = opened.faithful && opened.ending == link::Ending::Same;
    if !is_same || opened.session.digest() != session.digest() {
        problems.push(format!("its link plays another run: {text}"));
    }
    let mut again = opened.session;
    let end = again.horizon();
    again.seek(again.origin());
    again.advance_until(end, |now| {
        let broken = invariant::broken(now.world());
        if let Some(first) = broken.first().filter(|_| problems.is_empty()) {
            problems.push(format!("at {} s {} does not hold: {}", now.now(), first.name, first.by));
        }
        false
    });
    if again.digest() != session.digest_at_horizon() {
        problems.push("it ends in another state when no quiet round is skipped".into());
    }
    Ok(digest_of_events(&again))
}

/// A digest of every event with its time to the nanosecond, in the stable form of the scenario files. It ignores the
/// layout of the lab's state, so a new field changes no digest.
pub fn digest_of_events(session: &Session) -> u64 {
    let mut digest = Digest::default();
    digest.u64(session.now().as_nanos());
    for event in session.log().iter() {
        let record::Entry { who, name, fields } = record::entry(session.world(), &event.event);
        digest.u64(event.time.as_nanos());
        digest.text(who.as_str());
        digest.text(name);
        for (key, value) in fields {
            digest.text(key);
            digest.text(&value);
        }
    }
    digest.finish()
}
