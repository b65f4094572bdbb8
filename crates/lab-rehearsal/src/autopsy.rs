//! An incident of On call, told afterwards as the files that a colleague has collected.

use lab_incident::{Cause, Draw, Pick};
use lab_kernel::{SimDuration, SimTime};
use lab_lessons::LessonError;
use lab_lessons::incident::{NamedCause, Night, day_and_time};
use lab_session::Session;

use crate::evidence::{Clock, Evidence, ExportFormat};

/// The logs go back this far, which includes the planting of every weakness.
const LOOK_BACK: SimDuration = SimDuration::from_secs(16 * 3_600);
/// The day on which every lab begins, as its console shows it.
const CLOCK: Clock = Clock { month: 1, day: 5, midnight: 0 };

pub struct Autopsy {
    /// The ticket, in the markup of lessons.
    pub ticket: String,
    /// Names and texts: console output, event exports and cluster logs.
    pub files: Vec<(String, String)>,
    /// The possible answers to "What?".
    pub choices: Vec<NamedCause>,
    /// The possible answers to "Where?".
    pub suspects: Vec<String>,
    /// The name of the right choice.
    pub cause: String,
    /// The right suspects.
    pub targets: Vec<String>,
    /// What really happened, in sentences.
    pub truth: Vec<String>,
    /// The run, up to the end of the reference repair.
    pub session: Session,
}

impl Autopsy {
    /// # Errors
    /// A sentence, if the seed gives no incident.
    pub fn of(seed: u32) -> Result<Self, String> {
        let seed = Self::incident_seed(seed);
        let (night, _) = Draw::of(seed).night()?;
        Self::tell(&night, Pick::of(seed).cause).map_err(|error| error.to_string())
    }

    /// Another than that of On call, whose answer an autopsy with the same number would give away.
    pub fn incident_seed(seed: u32) -> u32 {
        !seed
    }

    fn tell(night: &Night, cause: &Cause) -> Result<Self, LessonError> {
        let (lab, post_mortem) = (night.start(), night.post_mortem(night.start())?);
        // The colleague has run the test for every cause of the symptom, so the commands give nothing away.
        let mut looks =
            cause.symptom.causes().map(|it| night.sighting_by(&it.look())).collect::<Result<Vec<_>, _>>()?;
        looks.sort_by(|one, other| one.script.cmp(&other.script));
        looks.dedup();
        let entry = |it: &lab_lessons::incident::Sighting| {
            format!("PS C:\\> {}\n\n{}\n\n", it.script.replace('\n', "\nPS C:\\> "), it.output_in(lab))
        };
        let from = SimTime::ZERO + night.opened().since(SimTime::ZERO).saturating_sub(LOOK_BACK);
        let mut files = vec![("console.txt".to_owned(), looks.iter().map(entry).collect())];
        files.extend(Evidence::since(lab, from).files(lab.world(), CLOCK, ExportFormat::Viewer));
        let ticket = night.ticket.borrow();
        let happened =
            post_mortem.happened.iter().map(|it| format!("{}: {}", day_and_time(it.time), it.text));
        Ok(Self {
            ticket: format!("**{}: {}**\n\n{}", day_and_time(night.opened()), night.subject, night.text),
            files,
            choices: ticket
                .causes
                .iter()
                .filter(|it| cause.symptom.causes().any(|own| own.name == it.name))
                .cloned()
                .collect(),
            suspects: ticket.targets.clone(),
            cause: cause.name.clone(),
            targets: night.right_targets()?,
            truth: happened.chain([post_mortem.sign, post_mortem.story]).collect(),
            session: night.whole_run()?,
        })
    }
}
