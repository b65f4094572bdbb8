//! `wolfpack incident`: lists causes, shows and plays incidents, tests causes, and packs a shift.

use std::path::PathBuf;

use lab_incident::{Audit, Cause, Draw, Shift, Symptom};
use lab_lessons::Saved;
use lab_lessons::incident::{Night, PostMortem, day_and_time};
use lab_lessons::markup::plain;
use lab_session::Session;
use lab_workshop::{Output, ShiftPack};
use serde_json::json;

use crate::console::Setup;
use crate::input::Input;
use crate::output::{self, Error};
use crate::plan::OwnCluster;
use crate::{pack, prompt};

/// On how many clusters a cause is tested.
const TESTED_CLUSTERS: u32 = 6;

const GREETING: &str = "Looking is free; time passes when you act, or with Wait-Lab. Get-LabTeam lists what other teams can check,\n\
    and Get-LabHint gives a hint. Name the cause with Get-LabCause and Set-LabDiagnosis. `exit` closes the ticket.\n";

#[derive(Debug, PartialEq, Eq)]
pub(crate) enum Order {
    List { json: bool },
    Show { incident: Which, json: bool },
    Link { incident: Which, site: String },
    Play { incident: Which, script: Option<Input>, json: bool },
    Test(Vec<Input>),
    Pack { shift: Shift, site: String, out: PathBuf, lab: Option<Input> },
}

/// The incident that the arguments name.
#[derive(Debug, PartialEq, Eq)]
pub(crate) struct Which {
    /// A seed, a link, or a file that holds a link.
    pub(crate) name: String,
    pub(crate) cause: Option<Input>,
    pub(crate) cluster: Option<Box<OwnCluster>>,
}

pub(crate) fn run(order: Order) -> Result<(), Error> {
    match order {
        Order::List { json } => list(json),
        Order::Show { incident, json } => show(&incident.open()?.0, json),
        Order::Link { incident, site } => {
            let link = Saved::fresh(&incident.open()?.0.lesson, 1).link().map_err(Error::Link)?;
            output::stdout(&format!("{}{link}\n", lab_workshop::site_address(&site)))
        }
        Order::Play { incident, script, json } => play(&incident, script.as_ref(), json),
        Order::Test(files) => test(&files),
        Order::Pack { shift, site, out, lab } => pack_shift(ShiftPack(shift), &site, &out, lab.as_ref()),
    }
}

impl Which {
    fn open(&self) -> Result<(Night, Session), Error> {
        let seed = self.name.split_once("#on-call-").map_or(self.name.as_str(), |it| it.1);
        if seed.chars().all(|it| it.is_ascii_digit() || it == '-') {
            let seed = lab_incident::parse_seed(seed).map_err(Error::Usage)?;
            let cause = self.cause.as_ref().map(read_cause).transpose()?;
            let cluster = self.cluster.as_ref().map(|it| it.build(None)).transpose()?;
            return Draw { seed, cause: cause.as_ref(), cluster: cluster.as_ref() }
                .night()
                .map_err(Error::Other);
        }
        if self.cause.is_some() || self.cluster.is_some() {
            return Err(Error::Usage("a link holds its own cause and cluster; give a seed instead".into()));
        }
        let is_link = self.name.contains("x1.") && self.name.contains('~');
        let text =
            if is_link { self.name.clone() } else { Input::File(self.name.clone().into()).read()?.text };
        lab_incident::resume(&Saved::read(&text).map_err(Error::Link)?).map_err(Error::Other)
    }
}

/// A file comes before the name of one of the lab's causes.
fn read_cause(input: &Input) -> Result<Cause, Error> {
    match input.read() {
        Ok(file) => Cause::read(&file.name, &file.text).map_err(|error| Error::Lesson(file.name, error)),
        Err(error) if input.to_string().contains(['.', '/', '\\']) => Err(error),
        Err(_) => Cause::named(&input.to_string()).cloned().ok_or_else(|| {
            Error::Usage(format!("there is no cause '{input}'; `wolfpack incident list` has their names"))
        }),
    }
}

fn list(json: bool) -> Result<(), Error> {
    let causes = || Symptom::all().iter().flat_map(Symptom::causes);
    if json {
        let row = |it: &Cause| json!({ "Cause": it.name, "Symptom": it.symptom.name, "Title": it.title });
        return print_json(&causes().map(row).collect());
    }
    let width = causes().map(|it| it.name.len()).max().unwrap_or_default();
    let group = |symptom: &Symptom| {
        let rows: String =
            symptom.causes().map(|it| format!("  {:width$}  {}\n", it.name, it.title)).collect();
        format!("{}: {}\n{rows}", symptom.name, symptom.title)
    };
    output::stdout(&Symptom::all().iter().map(group).collect::<String>())
}

fn show(night: &Night, json: bool) -> Result<(), Error> {
    let (incident, ticket) = (night.incident(), night.ticket.borrow().text.clone());
    let (target, solution) =
        (night.right_targets().map_err(mistake)?.swap_remove(0), night.solution().map_err(mistake)?);
    if json {
        return print_json(&json!({
            "Ticket": ticket,
            "Level": incident.level.name(),
            "Symptom": incident.symptom.name,
            "Cause": incident.cause.name,
            "Target": target,
            "Evidence": night.sighting().map_err(mistake)?.script,
            "Solution": solution,
        }));
    }
    print_text(&format!(
        "{ticket}\n\nLevel:    {}\nSymptom:  {}\nCause:    {} ({})\nTarget:   {target}\n\nEvidence:\n{}\nSolution:\n{}",
        incident.level.name(),
        incident.symptom.title,
        incident.cause.title,
        incident.cause.name,
        indented(&night.sighting().map_err(mistake)?.script),
        indented(&solution),
    ))
}

fn play(which: &Which, script: Option<&Input>, json: bool) -> Result<(), Error> {
    let script = script.map(Input::read).transpose()?;
    let (night, mut lab) = which.open()?;
    let setup = Setup::default();
    let mut console = setup.open(1)?;
    night.equip(&mut console.shell);
    console.session = lab.clone();
    if !night.is_closed {
        if !json {
            print_text(&format!("{}\n\n", night.ticket.borrow().text))?;
        }
        lab = prompt::work_on(console, &setup, script.as_ref(), GREETING)?;
    }
    let post_mortem = night.post_mortem(&lab).map_err(mistake)?;
    if !json {
        return print_text(&post_mortem_text(&night, &post_mortem));
    }
    let results = &post_mortem.results;
    print_json(&json!({
        "Diagnosed": results.marks().is_diagnosed,
        "Restored": results.is_restored,
        "Lasts": results.lasts,
        "Harm": results.harm,
        "AffectedSeconds": results.affected.as_millis() / 1_000,
        "ParSeconds": results.par.as_millis() / 1_000,
        "Hints": night.ticket.borrow().hints_shown,
    }))
}

fn post_mortem_text(night: &Night, post_mortem: &PostMortem) -> String {
    let mut text = format!("\nPOST-MORTEM: {}\n\n", post_mortem.headline);
    for verdict in &post_mortem.verdicts {
        let mark = if verdict.is_reached { "[x]" } else { "[ ]" };
        text += &format!(
            "{mark} {:<22} {}\n{}",
            verdict.title,
            verdict.value,
            indented(&verdict.sentences.join("\n"))
        );
    }
    text += &format!("\n{}\n\nWHAT HAPPENED\n", plain(&post_mortem.story));
    text.extend(
        post_mortem.happened.iter().map(|it| format!("    {}  {}\n", day_and_time(it.time), it.text)),
    );
    let evidence = format!("PS> {}\n{}", post_mortem.look.replace('\n', "\nPS> "), post_mortem.output);
    text += &format!(
        "\nWHAT WOULD HAVE SETTLED IT\n{}{}\n",
        indented(&evidence),
        indented(&plain(&post_mortem.sign))
    );
    text += &format!("THE REFERENCE REPAIR\n{}\nLOOK-ALIKES\n", indented(&post_mortem.solution));
    let look_alikes = night.incident().look_alikes.iter();
    text.extend(look_alikes.map(|it| format!("    {}: {}\n", it.cause.title, plain(&it.sign))));
    text
}

/// Tests these causes, or all of the lab's own if none is given. A failing cause does not stop the others.
fn test(files: &[Input]) -> Result<(), Error> {
    let own = Cause::all().iter().filter(|_| files.is_empty()).map(|it| (it.name.clone(), Ok(it.clone())));
    let mut result = Ok(());
    for (name, cause) in files.iter().map(|file| (file.to_string(), read_cause(file))).chain(own) {
        let audit =
            |cause| Audit::of(&cause, TESTED_CLUSTERS).map_err(|error| Error::Lesson(name.clone(), error));
        match cause.and_then(audit) {
            Ok(Audit { fair, unfair, compared }) => {
                let counts = format!(
                    "fair on {fair} of {TESTED_CLUSTERS} clusters, look-alikes told apart: {compared}"
                );
                output::stdout(&format!("{name}: ok ({counts})\n"))?;
                for error in unfair {
                    output::stdout(&format!(
                        "  Drawn again: line {}, {}: {}\n",
                        error.line, error.field, error.message
                    ))?;
                }
            }
            Err(error) => {
                output::report(&error);
                result = Err(Error::Reported);
            }
        }
    }
    result
}

fn pack_shift(shift: ShiftPack, site: &str, out: &std::path::Path, lab: Option<&Input>) -> Result<(), Error> {
    let files = [Output::OneFile, Output::Scorm];
    if let Some(input) = lab.filter(|lab| files.iter().any(|file| lab.is_at(&out.join(file.name())))) {
        return Err(Error::Usage(format!("--out would overwrite {input}; name another folder")));
    }
    lab_workshop::site_warning(site).into_iter().for_each(output::note);
    output::stdout(&format!("{}\n", shift.address(site)))?;
    let lab = pack::lab_text(lab)?.ok_or_else(|| pack::no_lab(&files))?;
    for file in files {
        pack::write(out, file.name(), &shift.file(file, &lab).map_err(Error::Other)?)?;
    }
    Ok(())
}

fn mistake(error: lab_lessons::LessonError) -> Error {
    Error::Other(error.to_string())
}

fn indented(text: &str) -> String {
    text.lines().map(|line| format!("    {line}").trim_end().to_owned() + "\n").collect()
}

/// An incident may come from anyone's link, so no control character reaches the terminal.
fn print_text(text: &str) -> Result<(), Error> {
    output::stdout(&Vec::from_iter(text.split('\n').map(lab_lessons::printable)).join("\n"))
}

fn print_json(value: &serde_json::Value) -> Result<(), Error> {
    output::stdout(&format!("{}\n", output::ascii_json(&value.to_string())))
}
