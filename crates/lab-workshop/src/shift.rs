//! The link and the files with which a shift of incidents is handed out.

use lab_incident::Shift;
use lab_lessons::incident::Marks;

use crate::pack::one_file;
use crate::scorm::{self, Item, Package};
use crate::{Output, site};

/// A learning platform gives each learner one of this many draws, by the learner's ID.
const DRAWS: u32 = 97;

pub struct ShiftPack(pub Shift);

impl ShiftPack {
    /// `site` is the address at which learners open the lab.
    pub fn address(&self, site: &str) -> String {
        format!("{}#{}", site::tidy(site), self.0.name())
    }

    /// The SCORM package, or else the one file. `lab` is the site's `wolfpack.html`.
    ///
    /// # Errors
    /// When `lab` is another file.
    pub fn file(&self, output: Output, lab: &str) -> Result<Vec<u8>, String> {
        let lab = one_file(lab, &self.0.title(), &[self.address("")])?;
        if output == Output::Scorm { scorm::write(&self.package(), &lab) } else { Ok(lab.into()) }
    }

    /// The package holds its own release, so a seed is enough for each incident.
    fn package(&self) -> Package {
        let draws: Vec<Vec<u32>> = (0..DRAWS).map(|draw| self.0.seeds(draw)).collect();
        let item = |at: usize| Item {
            id: at as u32 + 1,
            title: format!("Incident {}", at + 1),
            chapter: String::new(),
            points: Marks::ALL,
            is_single_try: true,
            links: draws.iter().map(|seeds| format!("#on-call-{}", seeds[at])).collect(),
        };
        let id = crc32fast::hash(self.0.name().as_bytes());
        Package {
            id,
            title: self.0.title(),
            items: (0..self.0.count).map(item).collect(),
            solution_cost: None,
        }
    }
}
