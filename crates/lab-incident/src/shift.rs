//! A shift: incidents that a trainer hands out. Every learner gets the same symptoms, with causes and clusters of their own.

use lab_kernel::Rng;
use lab_lessons::incident::Level;

use crate::pick::shuffled;
use crate::{Pick, Symptom, parse_seed};

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Shift {
    /// Tells shifts apart.
    pub number: u32,
    /// How many incidents it has.
    pub count: usize,
    /// `None` mixes them.
    pub level: Option<Level>,
    /// Empty for all.
    pub symptoms: Vec<&'static Symptom>,
}

impl Shift {
    pub const PREFIX: &str = "shift-";
    pub const MOST_INCIDENTS: usize = 24;

    /// One incident of each symptom.
    pub fn new(number: u32) -> Self {
        Self { number, count: Symptom::all().len(), level: None, symptoms: Vec::new() }
    }

    /// Reads a [name](Self::name).
    ///
    /// # Errors
    /// A sentence that says what is wrong with it.
    pub fn parse(name: &str) -> Result<Self, String> {
        let mut parts = name.split('&');
        let number = parts.next().and_then(|it| parse_seed(it.strip_prefix(Self::PREFIX)?).ok());
        let mut shift = Self::new(
            number.ok_or("The name of a shift begins with 'shift-' and a number, as in shift-4711.")?,
        );
        for part in parts {
            let (key, value) = part.split_once('=').unwrap_or((part, ""));
            shift.set(key, value)?;
        }
        Ok(shift)
    }

    /// Sets `incidents`, `level` or `symptoms`.
    ///
    /// # Errors
    /// A sentence that says what is allowed.
    pub fn set(&mut self, key: &str, value: &str) -> Result<(), String> {
        match key {
            "incidents" => {
                let count = value.parse().ok().filter(|it| (1..=Self::MOST_INCIDENTS).contains(it));
                self.count = count.ok_or(format!("A shift has 1 to {} incidents.", Self::MOST_INCIDENTS))?;
            }
            "level" => self.level = Some(Level::named(value).ok_or("The level is easy, medium or hard.")?),
            "symptoms" => {
                let unknown =
                    |name| format!("There is no symptom '{name}'. There are: {}.", Symptom::names());
                let value = value.replace("%2C", ",");
                let names = value.split([',', ' ']).filter(|it| !it.is_empty());
                self.symptoms = names
                    .map(|it| Symptom::named(it).ok_or_else(|| unknown(it)))
                    .collect::<Result<_, _>>()?;
            }
            _ => {
                return Err(format!("A shift has no setting '{key}'. It has incidents, level and symptoms."));
            }
        }
        Ok(())
    }

    /// `shift-4711&incidents=4&level=easy&symptoms=node-down,slow-disk`: its address, without `#`.
    pub fn name(&self) -> String {
        let mut name = format!("{}{}&incidents={}", Self::PREFIX, self.number, self.count);
        name.extend(self.level.map(|it| format!("&level={}", it.name())));
        let symptoms: Vec<&str> = self.symptoms.iter().map(|it| it.name.as_str()).collect();
        name.extend((!symptoms.is_empty()).then(|| format!("&symptoms={}", symptoms.join(","))));
        name
    }

    pub fn title(&self) -> String {
        format!("Shift {}", self.number)
    }

    /// The seeds of one learner, whom `draw` stands for. A cause repeats only when its symptom has no other.
    pub fn seeds(&self, draw: u32) -> Vec<u32> {
        let symptoms =
            if self.symptoms.is_empty() { Symptom::all().iter().collect() } else { self.symptoms.clone() };
        let symptoms = shuffled(&mut Rng::stream(self.number.into(), "shift/symptoms"), symptoms);
        let mut rng = Rng::stream(u64::from(self.number) << 32 | u64::from(draw), "shift/seeds");
        let mut seeds: Vec<u32> = Vec::new();
        for symptom in symptoms.iter().cycle().take(self.count) {
            let uses = |cause: &crate::Cause| {
                seeds.iter().filter(|it| Pick::of(**it).cause.name == cause.name).count()
            };
            let level = self.level.filter(|level| symptom.has_level(*level));
            let fitting =
                || symptom.causes().filter(|it| level.is_none_or(|level| it.levels().contains(&level)));
            let least = fitting().map(uses).min();
            let due: Vec<&str> =
                fitting().filter(|it| Some(uses(it)) == least).map(|it| it.name.as_str()).collect();
            let is_wanted =
                |pick: Pick| due.contains(&&*pick.cause.name) && level.is_none_or(|it| it == pick.level);
            seeds.extend(Pick::find_seed(rng.next_u64(), is_wanted));
        }
        seeds
    }
}
