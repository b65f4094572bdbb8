//! Draws an incident, plays it on copies, and draws again unless it is fair.

use std::rc::Rc;

use lab_kernel::Rng;
use lab_lessons::incident::{Level, Night};
use lab_lessons::{Lesson, LessonError, Saved};
use lab_session::{Session, Start};
use lab_world::preset::Preset;

use crate::history::History;
use crate::pick::{choose, shuffled};
use crate::traits::Traits;
use crate::write::Setting;
use crate::{Cause, Pick, cast, cluster};

const TITLE: &str = "Incident ";
/// How many settings a cause gets. Nearly every one is fair, so the second is rarely needed.
const MOST_SETTINGS: u32 = 12;
/// Every start builds its cluster again, and every draw simulates days of it.
const MOST_OWN: (usize, usize) = (16, 200);

/// Which incident to draw. The same values give the same incident, as long as the release is the same.
#[derive(Clone, Copy)]
pub struct Draw<'a> {
    pub seed: u32,
    /// Replaces the cause that the seed picks.
    pub cause: Option<&'a Cause>,
    /// Replaces the drawn cluster.
    pub cluster: Option<&'a Session>,
}

/// # Errors
/// A sentence that says what a seed is.
pub fn parse_seed(text: &str) -> Result<u32, String> {
    let seed = text.parse().ok().filter(|seed| *seed > 0);
    seed.ok_or_else(|| format!("There is no incident '{text}'. Write a whole number from 1 to {}.", u32::MAX))
}

/// The seed that draws the incident with this title, unless that has a cause or a cluster of its own.
pub fn seed_of_title(title: &str) -> Option<u32> {
    parse_seed(title.strip_prefix(TITLE)?).ok()
}

/// Opens the incident in a link, with whatever work it holds.
///
/// # Errors
/// A sentence that says what is wrong with the link.
pub fn resume(saved: &Saved) -> Result<(Night, Session), String> {
    if saved.is_bundle() {
        return Err("This hand-in holds several incidents. Mark it instead.".into());
    }
    let lesson = Lesson::read(&saved.source).map_err(|error| error.to_string())?;
    Night::resume(lesson.into(), &Cause::choices(), saved)
}

impl Draw<'_> {
    pub fn of(seed: u32) -> Self {
        Self { seed, cause: None, cluster: None }
    }

    /// # Errors
    /// A sentence, if no fair incident can be made of a given cause or cluster.
    pub fn night(self) -> Result<(Night, Session), String> {
        let mut tries = self.tries();
        loop {
            if let Some(outcome) = tries.advance() {
                return outcome;
            }
        }
    }

    /// Like [`Self::night`], one try at a time.
    pub fn tries(self) -> Tries {
        let kind = match (self.cluster, self.cause) {
            (Some(_), _) => "Drill ",
            (None, Some(_)) => "Special incident ",
            (None, None) => TITLE,
        };
        Tries {
            seed: self.seed,
            title: format!("{kind}{}", self.seed),
            cause: self.cause.cloned().map(Rc::new),
            cluster: self.cluster.cloned(),
            own_script: None,
            done: 0,
            last_setting: None,
        }
    }
}

/// A draw under way.
pub struct Tries {
    seed: u32,
    title: String,
    cause: Option<Rc<Cause>>,
    cluster: Option<Session>,
    /// The script of the given cluster, once it is written.
    own_script: Option<String>,
    done: u32,
    last_setting: Option<Setting>,
}

impl Tries {
    /// The share of the tries that are used up, in thousandths.
    pub fn permille(&self) -> u32 {
        1_000 * self.done / MOST_SETTINGS
    }

    /// Makes one try. Returns the incident, or why there is none, unless there is another try to make.
    pub fn advance(&mut self) -> Option<Result<(Night, Session), String>> {
        let mut rng = Rng::stream(u64::from(self.seed) << 8 | u64::from(self.done), "incident/setting");
        let (own_cause, picked) = (self.cause.clone(), Pick::of(self.seed));
        let cause = own_cause.as_deref().unwrap_or(picked.cause);
        let setting = match self.cluster.clone() {
            None => Ok(drawn_setting(cause, &mut rng)),
            Some(lab) => self.own_setting(&lab, &mut rng),
        };
        let setting = match setting {
            Ok(setting) => setting,
            Err(why) => return Some(Err(why)),
        };
        if self.cluster.is_some() && own_cause.is_some() && !cause.needs.fit(setting.traits) {
            return Some(Err(format!(
                "The cause {} needs another kind of cluster. Its header says: {}.",
                cause.name, cause.needs.text
            )));
        }
        // A given cluster stays as it is, so the cause has to change.
        let cause = match self.cluster.is_some()
            && own_cause.is_none()
            && (self.done > 0 || !cause.needs.fit(setting.traits))
        {
            true => shuffled(&mut rng, Vec::from_iter(Cause::all()))
                .into_iter()
                .find(|it| it.needs.fit(setting.traits))
                .unwrap_or(cause),
            false => cause,
        };
        let level = if cause.levels().contains(&picked.level) {
            picked.level
        } else {
            *choose(&mut rng, &cause.levels())
        };
        self.done += 1;
        match fair_night(self.last_setting.insert(setting), &self.title, cause, level) {
            Ok(opened) => Some(Ok(opened)),
            Err(_) if self.done < MOST_SETTINGS => None,
            Err(_) if self.cluster.is_some() && own_cause.is_none() => Some(Err(
                "No fair incident was found for this cluster. All its nodes and VMs must be healthy at first.".into(),
            )),
            Err(error) => Some(Err(format!("This cause gives no fair incident. {}", error.message))),
        }
    }

    pub(crate) fn last_setting(&self) -> Option<&Setting> {
        self.last_setting.as_ref()
    }

    fn own_setting(&mut self, lab: &Session, rng: &mut Rng) -> Result<Setting, String> {
        let (world, (most_hosts, most_vms)) = (lab.world(), MOST_OWN);
        if world.hosts.len() > most_hosts || world.vms.len() > most_vms {
            return Err(format!("A drill takes a cluster of up to {most_hosts} hosts and {most_vms} VMs."));
        }
        let mut lab = lab.clone();
        lab.seek(lab.horizon());
        let script = self.own_script.get_or_insert_with(|| script_of(&lab)).clone();
        let setting = setting_of(&lab, script, rng).filter(|_| !lab.is_frozen());
        setting.ok_or_else(|| "A drill needs a cluster with at least two nodes and two running VMs.".into())
    }
}

pub(crate) fn drawn_setting(cause: &Cause, rng: &mut Rng) -> Setting {
    let design = cluster::draw(cause.needs.draw(rng), rng);
    let start = Start { preset: Preset::Empty, seed: rng.below(1_000).into() };
    let lab = design.begin(start).finish().expect("every drawn design can be built");
    setting_of(&lab, script_of(&lab), rng).expect("a drawn cluster has nodes and VMs")
}

fn script_of(lab: &Session) -> String {
    format!(
        "{}\n{}\n$LabWaitPreference = $null",
        lab_shell::scenario::BEGIN_REPLAY,
        lab_shell::scenario::steps(lab).join("\n")
    )
}

fn setting_of(lab: &Session, cluster: String, rng: &mut Rng) -> Option<Setting> {
    let (traits, cast) = (Traits::of(lab.world())?, cast::draw(lab.world(), rng)?);
    let history = History::draw(lab.now(), rng);
    Some(Setting { traits, cluster, built: lab.now(), cast, history, rng: rng.clone() })
}

pub(crate) fn begin(text: &str) -> Result<(Night, Session), LessonError> {
    Night::begin(Lesson::read(text)?.into(), &Cause::choices())
}

fn fair_night(
    setting: &Setting,
    title: &str,
    cause: &Cause,
    level: Level,
) -> Result<(Night, Session), LessonError> {
    let (night, lab) = begin(&setting.write(title, cause, level))?;
    night.require_fair().map(|()| (night, lab))
}
