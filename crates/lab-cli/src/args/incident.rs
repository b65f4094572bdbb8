//! The commands and options of `wolfpack incident`.

use std::ffi::OsString;

use lab_incident::Shift;
use lab_lessons::incident::Level;

use super::grammar::{command, flag, option, own_cluster, path_option, positional, positional_list};
use super::{Command, Given, usage};
use crate::incident::{Order, Which};
use crate::output::Error;
use crate::wildcard;

pub(super) fn grammar() -> clap::Command {
    let examples = "
  wolfpack incident list
  wolfpack incident show 4711
  wolfpack incident play 4711";
    let list = command("list", "Print the causes, by symptom", "\n  wolfpack incident list --json");
    let show = "Print the trainer's copy of an incident, with its cause and repair";
    let link = "Print a link that holds an incident and does not show its cause";
    let test = "Test causes on several clusters, and against their look-alikes";
    command("incident", "Practise being on call, or prepare incidents for others", examples)
        .arg_required_else_help(true)
        .subcommands([
            list.arg(flag("json", "Print the causes as one JSON array")),
            about_incident("show", show, "\n  wolfpack incident show 4711 --json")
                .arg(flag("json", "Print it as one JSON object")),
            play(),
            about_incident(
                "link",
                link,
                "\n  wolfpack incident link 7 --cause my.cause.md --site https://lab.example/",
            )
            .arg(site()),
            command("test", test, "\n  wolfpack incident test my.cause.md").arg(positional_list(
                "causes",
                "CAUSES",
                "Cause files, or names of causes; all causes by default",
            )),
            pack(),
        ])
}

fn about_incident(name: &'static str, about: &'static str, examples: &str) -> clap::Command {
    command(name, about, examples)
        .args([
            positional(
                "incident",
                "SEED",
                "A number from 1 to 4294967295, or the link or hand-in of an incident",
            )
            .required(true),
            path_option("cause", "FILE", "Use this cause file, or the cause with this name"),
        ])
        .args(own_cluster())
}

fn site() -> clap::Arg {
    option("site", "URL", "The address at which learners open the lab")
}

fn play() -> clap::Command {
    let examples = "
  wolfpack incident play 4711
  wolfpack incident play 4711 repair.ps1 --json
  wolfpack incident play 7 --hosts 3 --storage iscsi --vms 20x8GB";
    about_incident("play", "Work on a ticket with only what Windows shows, and get its results", examples)
        .args([
            positional("script", "FILE.ps1", "The script to play; without it, you type at a prompt"),
            flag("json", "End with the results as one line of JSON"),
        ])
}

fn pack() -> clap::Command {
    let examples = "
  wolfpack incident pack 12 --level easy --site https://lab.example/ --out shift";
    command("pack", "Write a shift as one file and as a SCORM package, and print its link", examples).args([
        positional("shift", "NUMBER", "Any number that tells this shift from your others").required(true),
        path_option("out", "DIR", "The folder for the files").required(true),
        option("incidents", "N", "How many incidents each learner gets; one of each symptom by default"),
        option("level", "LEVEL", "The level of the incidents, where their symptom has it; mixed by default")
            .value_parser(Level::ALL.map(Level::name)),
        option("symptoms", "LIST", "Names from `incident list`, with commas between them; all by default"),
        site(),
        path_option("lab", "FILE", "The site's wolfpack.html; release builds include it"),
    ])
}

impl Given<'_> {
    pub(super) fn incident(&self) -> Result<Command, Error> {
        let json = self.has("json");
        Ok(Command::Incident(match self.name {
            "list" => Order::List { json },
            "show" => Order::Show { incident: self.which_incident()?, json },
            "link" => {
                Order::Link { incident: self.which_incident()?, site: self.one("site").unwrap_or_default() }
            }
            "play" => {
                let script = self.path("script")?.map(wildcard::expand_one).transpose()?;
                Order::Play { incident: self.which_incident()?, script, json }
            }
            "test" => Order::Test(self.inputs("causes")?),
            "pack" => Order::Pack {
                shift: self.shift().map_err(usage)?,
                site: self.one("site").unwrap_or_default(),
                out: self.path("out")?.unwrap_or_default().into(),
                lab: self.path("lab")?.map(wildcard::expand_one).transpose()?,
            },
            _ => return Err(usage("no command was given; `wolfpack incident --help` lists the commands")),
        }))
    }

    fn word(&self, id: &str) -> String {
        self.one::<OsString>(id).unwrap_or_default().to_string_lossy().into_owned()
    }

    fn which_incident(&self) -> Result<Which, Error> {
        let cause = self.path("cause")?.map(wildcard::expand_one).transpose()?;
        Ok(Which { name: self.word("incident"), cause, cluster: self.own_cluster()? })
    }

    fn shift(&self) -> Result<Shift, String> {
        let mut shift = Shift::parse(&format!("{}{}", Shift::PREFIX, self.word("shift")))?;
        for key in ["incidents", "level", "symptoms"] {
            self.one::<String>(key).iter().try_for_each(|value| shift.set(key, value))?;
        }
        Ok(shift)
    }
}
