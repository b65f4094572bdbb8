//! The whole test of a cause. It adds what would take too long before every incident: look-alikes and lazy repairs.

use lab_kernel::Rng;
use lab_lessons::incident::{Diagnosis, Level, Marks, Night};
use lab_lessons::{LessonError, Member};
use lab_session::Session;
use lab_shell::Shell;
use lab_shell::help::quoted;
use lab_shell::teams::TASKS;
use lab_world::World;

use crate::Cause;
use crate::draw::{begin, drawn_setting};
use crate::write::Setting;

const TITLE: &str = "Test";

/// How a cause did on several clusters.
#[derive(Debug, Default, PartialEq, Eq)]
pub struct Audit {
    pub fair: u32,
    /// Why each of the other draws would be drawn again.
    pub unfair: Vec<LessonError>,
    /// How often its evidence was compared with that of a look-alike.
    pub compared: u32,
}

impl Audit {
    /// Tries the cause on this many clusters, at each of its levels in turn.
    ///
    /// # Errors
    /// A mistake, with its line in the cause's file. A few unfair draws are none, unless they are the majority.
    pub fn of(cause: &Cause, clusters: u32) -> Result<Self, LessonError> {
        if !cause.lesson.is_empty() && Member::named(&cause.lesson).is_none() {
            let line = cause.text.lines().position(|it| it.starts_with("lesson")).unwrap_or_default();
            return Err(LessonError::new(
                line + 1,
                "lesson",
                format!("The course has no lesson '{}'.", cause.lesson),
            ));
        }
        let mut audit = Self::default();
        for (seed, level) in (0..clusters).zip(cause.levels().into_iter().cycle()) {
            let setting = drawn_setting(cause, &mut Rng::stream(seed.into(), &cause.name));
            let text = setting.write(TITLE, cause, level);
            let locate = |error| locate(error, cause, &text, &setting, level);
            match begin(&text).and_then(|(night, _)| night.require_fair().map(|()| night)) {
                Ok(night) => {
                    audit.compared += require_distinct(&night, cause, &setting).map_err(locate)?;
                    require_no_lazy_repair(&night).map_err(locate)?;
                    audit.fair += 1;
                }
                Err(error) => audit.unfair.push(locate(error)),
            }
        }
        if audit.unfair.len() > audit.fair as usize { Err(audit.unfair.remove(0)) } else { Ok(audit) }
    }

    /// The same for the incident of a seed, which is known to be fair.
    ///
    /// # Errors
    /// What is wrong with it.
    pub fn of_seed(seed: u32) -> Result<Self, String> {
        let mut tries = crate::Draw::of(seed).tries();
        let (night, _) =
            std::iter::repeat_with(|| tries.advance()).flatten().next().expect("it never ends")?;
        let (cause, setting) = (crate::Pick::of(seed).cause, tries.last_setting().expect("a try was made"));
        let compared = require_distinct(&night, cause, setting).map_err(|error| error.message)?;
        require_no_lazy_repair(&night).map_err(|error| error.message)?;
        Ok(Self { fair: 1, unfair: Vec::new(), compared })
    }
}

/// Plants each look-alike in the same cluster. Returns how many could be compared.
fn require_distinct(night: &Night, cause: &Cause, setting: &Setting) -> Result<u32, LessonError> {
    let (sighting, mut compared) = (night.sighting()?, 0);
    for other in cause.look_alikes().filter(|it| it.needs.fit(setting.traits)) {
        let Ok((its_night, lab)) = begin(&setting.write(TITLE, other, other.least_level)) else { continue };
        if its_night.alert(&lab)?.is_none() {
            continue;
        }
        if sighting.is_in(&sighting.output_in(&lab)) {
            let message = format!("It does not tell this cause from {}, which shows the same.", other.name);
            return Err(LessonError::new(0, "evidence", message));
        }
        compared += 1;
    }
    Ok(compared)
}

/// Even with the right diagnosis.
fn require_no_lazy_repair(night: &Night) -> Result<(), LessonError> {
    let world = night.start().world();
    let lazy =
        [("Restarting everything", restart_everything(world)), ("Asking every team", ask_every_team(world))];
    let before = night.ticket.borrow().clone();
    for (what, script) in lazy {
        let target = night.right_targets()?.swap_remove(0);
        night.ticket.borrow_mut().diagnosis =
            Some(Diagnosis { cause: night.incident().cause.name.clone(), target });
        let marks = night.results(&play(night, &script))?.marks();
        night.ticket.replace(before.clone());
        if marks.count() == Marks::ALL {
            return Err(LessonError::new(0, "plant", format!("{what} gets all four results.")));
        }
    }
    Ok(())
}

fn play(night: &Night, script: &str) -> Session {
    let (mut shell, mut lab) = (Shell::new(), night.start().clone());
    night.equip(&mut shell);
    for line in script.lines() {
        shell.run(line, &mut lab);
    }
    lab
}

fn restart_everything(world: &World) -> String {
    let hosts = Vec::from_iter(world.node_hosts().map(|it| quoted(world.hosts[it].name.as_str())));
    let each = |line: &str| hosts.iter().map(|host| line.replace("HOST", host) + "\n").collect::<String>();
    let start_roles =
        "Wait-Lab 5m\nGet-ClusterSharedVolume | Start-ClusterResource\nGet-ClusterGroup | Start-ClusterGroup";
    each("Stop-LabHost HOST -TurnOff") + &each("Start-LabHost HOST") + start_roles
}

fn ask_every_team(world: &World) -> String {
    let lines = TASKS
        .iter()
        .flat_map(|task| task.targets(world).into_iter().map(|(_, name)| task.line(name.as_str())));
    Vec::from_iter(lines).join("\n")
}

/// Finds the line of the cause's file from which a line of the incident came, and says on which cluster it failed.
fn locate(error: LessonError, cause: &Cause, incident: &str, setting: &Setting, level: Level) -> LessonError {
    let failed = incident.lines().nth(error.line.wrapping_sub(1)).map(str::trim).filter(|it| it.len() > 3);
    let line_of = |is_it: &dyn Fn(&str) -> bool| cause.text.lines().position(|line| is_it(line.trim()));
    let opening = format!("```{}", error.field);
    let line = line_of(&|line| Some(line) == failed).or_else(|| line_of(&|line| line.starts_with(&opening)));
    let traits = setting.traits;
    let place = format!(
        "{} nodes, {}, {}, level {}",
        traits.nodes,
        traits.storage.title(),
        traits.version,
        level.name()
    );
    LessonError::new(line.map_or(1, |at| at + 1), &error.field, format!("{} ({place})", error.message))
}
