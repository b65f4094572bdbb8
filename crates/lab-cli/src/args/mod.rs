//! Parses the command line: `grammar` says what there is, and this module makes a command of it.

mod cluster_options;
mod grammar;
mod incident;
mod mistake;
mod script_words;
#[cfg(test)]
mod tests;

use std::ffi::OsString;
use std::path::{Path, PathBuf};

use clap::ArgMatches;
use lab_lessons::SolutionCost;
use lab_session::link;
use lab_workshop::Output;
use lab_workshop::mark::{Rules, Separator};
use serde::{Deserialize, Serialize};

use crate::console::Setup;
use crate::import::{Files, Format, LEVELS, Wanted};
use crate::input::Input;
use crate::out_file::{Encoding, OutFile};
use crate::output::Error;
use crate::plan::OwnCluster;
use crate::script::{self, OnGap, Source};
use crate::{colour, mark, pack, plan, serve, wildcard, windows};

/// The default seed, the same as for Use-LabPreset.
const SEED: u64 = 1;

/// What to do, and where its result goes.
pub(crate) struct Call {
    pub(crate) command: Command,
    /// `None` for standard output.
    pub(crate) out: Option<OutFile>,
}

#[derive(Debug, PartialEq, Eq)]
pub(crate) enum Command {
    /// A help page, the version, or the completions for a shell.
    Print(String),
    Serve(serve::Order),
    Console {
        setup: Setup,
        seed: u64,
    },
    Script(script::Order, Task),
    Open(LinkSource),
    Import {
        files: Files,
        format: Format,
        incident: Option<usize>,
    },
    Plan(Box<plan::Order>),
    TestLessons(Vec<Input>),
    ListLessons,
    Incident(crate::incident::Order),
    Pack(pack::Order),
    Mark(mark::Request),
    Merge {
        shards: Vec<Input>,
        json: bool,
    },
}

/// What a script is run for.
#[derive(Debug, PartialEq, Eq)]
pub(crate) enum Task {
    Run { seed: u64, json: bool },
    Link { seed: u64, has_real_names: bool },
    Explore { seed: u64, pairs: bool, json: bool },
    Sweep { seeds: Seeds, json: bool },
    Shard { seeds: Seeds },
}

impl Command {
    /// What `--out` must not write over. `mark` and `lesson pack` check that themselves.
    fn inputs(&self) -> Vec<Input> {
        match self {
            Self::Script(order, _) => order.inputs(),
            Self::Open(LinkSource::File(file)) => vec![file.clone()],
            Self::Import { files, .. } => files.inputs.clone(),
            Self::Plan(order) => order.cluster.inputs(),
            Self::TestLessons(files) | Self::Merge { shards: files, .. } => files.clone(),
            Self::Print(_)
            | Self::Serve(_)
            | Self::Console { .. }
            | Self::Open(LinkSource::Link(_))
            | Self::ListLessons
            | Self::Incident(_)
            | Self::Pack(_)
            | Self::Mark(_) => Vec::new(),
        }
    }
}

#[derive(Debug, PartialEq, Eq)]
pub(crate) enum LinkSource {
    /// On the command line itself.
    Link(String),
    File(Input),
}

/// The seeds of a sweep, or one part of them.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub(crate) struct Seeds {
    pub(crate) first: u64,
    pub(crate) last: u64,
    /// Counted from 1. The seeds are dealt to the shards in turn.
    pub(crate) shard: u64,
    pub(crate) shards: u64,
}

impl Seeds {
    /// The seeds of this shard, in order.
    pub(crate) fn each(self) -> impl Iterator<Item = u64> {
        let step = usize::try_from(self.shards).unwrap_or(usize::MAX);
        let skipped = usize::try_from(self.shard - 1).unwrap_or(usize::MAX);
        (self.first..=self.last).skip(skipped).step_by(step)
    }
}

/// Parses the arguments after the program's name.
pub(crate) fn parse(words: Vec<OsString>) -> Result<Call, Error> {
    let grammar = grammar::program();
    let words = script_words::sort(&grammar, words)?;
    colour::choose(&words);
    let matches = match grammar.clone().no_binary_name(true).try_get_matches_from(&words) {
        Ok(matches) => matches,
        Err(error) => {
            return mistake::explain(&error, &grammar, &words).map(|command| Call { command, out: None });
        }
    };
    let given = Given::innermost("", &matches);
    let command =
        if matches.subcommand_name() == Some("incident") { given.incident()? } else { given.command()? };
    let path = given.out_file()?.filter(|_| given.name != "pack");
    let out = path.map(|path| OutFile::new(path, given.encoding()?, &command.inputs())).transpose()?;
    Ok(Call { command, out })
}

/// A subcommand with its arguments. An argument that it does not have counts as not given.
struct Given<'a> {
    name: &'a str,
    matches: &'a ArgMatches,
}

impl<'a> Given<'a> {
    fn innermost(name: &'a str, matches: &'a ArgMatches) -> Self {
        matches.subcommand().map_or(Self { name, matches }, |(name, inner)| Self::innermost(name, inner))
    }

    fn all<T: Clone + Send + Sync + 'static>(&self, id: &str) -> Vec<T> {
        self.matches.try_get_many(id).ok().flatten().into_iter().flatten().cloned().collect()
    }

    fn one<T: Clone + Send + Sync + 'static>(&self, id: &str) -> Option<T> {
        self.all(id).pop()
    }

    fn has(&self, flag: &str) -> bool {
        self.one(flag) == Some(true)
    }

    fn choice<T: Copy>(&self, id: &str, choices: &[(&str, T)]) -> Option<T> {
        let word: String = self.one(id)?;
        choices.iter().find(|(name, _)| *name == word).map(|(_, choice)| *choice)
    }

    fn paths(&self, id: &str) -> Result<Vec<OsString>, Error> {
        let paths: Vec<OsString> = self.all(id);
        paths.iter().try_for_each(|path| windows::check_quotes(path)).map(|()| paths)
    }

    fn path(&self, id: &str) -> Result<Option<OsString>, Error> {
        Ok(self.paths(id)?.pop())
    }

    fn inputs(&self, id: &str) -> Result<Vec<Input>, Error> {
        self.paths(id).map(wildcard::expand)
    }

    fn command(&self) -> Result<Command, Error> {
        let (seed, json) = (self.one("seed").unwrap_or(SEED), self.has("json"));
        match self.name {
            "serve" => {
                let (folder, ip, port) =
                    (self.path("folder")?.map(PathBuf::from), self.one("listen"), self.one("port"));
                Ok(Command::Serve(serve::Order::new(folder, ip, port, !self.has("no-browser"))))
            }
            "console" => Ok(Command::Console { setup: self.setup()?, seed }),
            "run" => self.script(Task::Run { seed, json }),
            "link" => self.script(Task::Link { seed, has_real_names: self.has("real-names") }),
            "explore" => self.script(Task::Explore { seed, pairs: self.has("pairs"), json }),
            "sweep" => self.script(self.sweep()?),
            "merge" => Ok(Command::Merge { shards: self.inputs("shards")?, json }),
            "open" => self.open(),
            "import" => self.import(),
            "plan" => self.plan(),
            "test" => Ok(Command::TestLessons(self.inputs("lessons")?)),
            "list" => Ok(Command::ListLessons),
            "pack" => self.pack(),
            "mark" => self.mark(),
            "completions" => {
                Ok(Command::Print(self.one("shell").map(grammar::completions).unwrap_or_default()))
            }
            _ => Err(usage("no command was given; `wolfpack --help` lists the commands")),
        }
    }

    fn out_file(&self) -> Result<Option<PathBuf>, Error> {
        Ok(self.path("out")?.filter(|out| out != "-").map(PathBuf::from))
    }

    fn out_ending(&self) -> Option<String> {
        Some(Path::new(&self.one::<OsString>("out")?).extension()?.to_str()?.to_lowercase())
    }

    /// Refuses a name that promises another format than the file would have. A script prints whatever it likes.
    fn encoding(&self) -> Result<Encoding, Error> {
        let is_ascii = self.has("json") || self.has("for-merge") || self.name == "link";
        match (self.out_ending().as_deref(), self.name) {
            (Some("xlsx" | "xls"), "mark") => {
                Err(usage("--out writes CSV or text; end the name in .csv, which Excel opens"))
            }
            (Some("docx" | "doc" | "odt" | "ods" | "pptx" | "pdf" | "zip"), _) => {
                Err(usage("--out writes plain text; use another extension, such as .txt"))
            }
            (Some("json"), "run") => Ok(Encoding::Ascii),
            (Some("csv"), "mark" | "run") if !self.has("json") => Ok(Encoding::Text),
            (Some("csv" | "xlsx" | "xls"), _) => {
                Err(usage("this result is not a CSV or Excel file; use another extension with --out"))
            }
            (Some("json"), _) if !is_ascii => Err(usage(
                "this result is text; use another extension with --out, or add --json if the command supports it",
            )),
            _ => Ok(if is_ascii { Encoding::Ascii } else { Encoding::Text }),
        }
    }

    fn setup(&self) -> Result<Setup, Error> {
        let dir = self.path("dir")?.map(PathBuf::from);
        if dir.as_ref().is_some_and(|dir| dir.as_os_str().is_empty()) {
            return Err(usage("--dir takes the name of a folder; for the current one, write --dir ."));
        }
        let (preset, version, host) = (self.one("preset"), self.one("era"), self.one("on"));
        let allows_delete = self.has("allow-delete");
        if allows_delete && dir.is_none() {
            return Err(usage("--allow-delete needs a working folder; add --dir FOLDER"));
        }
        let setup = Setup {
            preset,
            version,
            host,
            dir,
            allows_delete,
            preparation: self.path("prepare")?.map(|it| Input::File(it.into())),
            is_blind: self.has("blind"),
            cluster: self.own_cluster()?,
        };
        if !setup.has_lab() && (setup.version.is_some() || setup.host.is_some()) {
            let option = if setup.host.is_some() { "--on" } else { "--era" };
            return Err(usage(format!(
                "{option} needs a lab with hosts; add one, such as --preset two-node-csv"
            )));
        }
        Ok(setup)
    }

    /// `None` if no option imports or describes a cluster.
    fn own_cluster(&self) -> Result<Option<Box<OwnCluster>>, Error> {
        let files = Files { inputs: self.inputs("import")?, cluster: self.one("cluster") };
        let is_given = |arg: clap::Arg| self.one::<String>(arg.get_id().as_str()).is_some();
        if files.inputs.is_empty() && !cluster_options::hardware_args().any(is_given) {
            return Ok(None);
        }
        if self.one::<u64>("seed").is_some() {
            return Err(usage("a described or imported cluster always has seed 1; leave out --seed"));
        }
        if !files.inputs.is_empty() && self.one::<String>("preset").is_some() {
            return Err(usage("choose one of --import and --preset"));
        }
        Ok(Some(Box::new(OwnCluster { files, options: cluster_options::parse(self.matches)? })))
    }

    fn script(&self, task: Task) -> Result<Command, Error> {
        let (mut arguments, setup) = (self.all::<String>("arguments"), self.setup()?);
        let source = match (self.one("command"), self.path("script")?) {
            (Some(commands), _) => Source::Commands(commands),
            (None, Some(file)) => Source::File(wildcard::expand_one(file)?),
            // A file whose name begins with a dash stands after `--`.
            (None, None) if !arguments.is_empty() => {
                Source::File(wildcard::expand_one(arguments.remove(0).into())?)
            }
            (None, None) if self.name == "explore" && setup.has_lab() => Source::Commands(String::new()),
            (None, None) => {
                return Err(usage(format!(
                    "name a script, as in `wolfpack {} FILE.ps1`, or give commands with -c",
                    self.name
                )));
            }
        };
        let is_seed_given = self.one::<u64>("seed").is_some() || self.one::<String>("seeds").is_some();
        let on_gap = match (self.has("strict"), self.has("allow-gaps")) {
            (false, false) => OnGap::Report,
            (false, true) => OnGap::Allow,
            (true, false) => OnGap::Fail,
            (true, true) => return Err(usage("choose one of --strict and --allow-gaps")),
        };
        let order = script::Order { source, arguments, setup, on_gap, is_seed_given };
        Ok(Command::Script(order, task))
    }

    fn sweep(&self) -> Result<Task, Error> {
        match (self.seeds()?, self.has("for-merge"), self.has("json")) {
            (seeds, false, json) => Ok(Task::Sweep { seeds, json }),
            (seeds, true, false) => Ok(Task::Shard { seeds }),
            (_, true, true) => {
                Err(usage("--for-merge has only one output format; give --json to `wolfpack merge`"))
            }
        }
    }

    fn seeds(&self) -> Result<Seeds, Error> {
        let range =
            self.one::<String>("seeds").and_then(|seeds| parse_pair(&seeds, "..")).filter(|(a, b)| a <= b);
        let (first, last) =
            range.ok_or_else(|| usage("--seeds takes the first and the last seed: 1..100"))?;
        let part = self.one::<String>("shard").map_or(Some((1, 1)), |shard| parse_pair(&shard, "/"));
        let part = part.filter(|(part, parts)| (1..=*parts).contains(part));
        let (shard, shards) =
            part.ok_or_else(|| usage("--shard takes the part and the number of parts, such as 1/4 to 4/4"))?;
        Ok(Seeds { first, last, shard, shards })
    }

    /// Treats the argument as a link if it looks like one and names no file. Otherwise it is a file with a link.
    fn open(&self) -> Result<Command, Error> {
        let word = self.path("link")?.unwrap_or_else(|| "-".into());
        let holds_link = |text: &str| link::is_link(text) || link::decode(text).is_ok();
        Ok(Command::Open(match word.to_str().filter(|text| holds_link(text) && !Path::new(text).exists()) {
            Some(link) => LinkSource::Link(link.to_owned()),
            None => LinkSource::File(wildcard::expand_one(word)?),
        }))
    }

    fn import(&self) -> Result<Command, Error> {
        let (words, nodes, least) = (self.one("search"), self.all("node"), self.choice("level", &LEVELS));
        let wants_lines = self.has("lines") || words.is_some() || !nodes.is_empty() || least.is_some();
        let wanted = Wanted { words: words.unwrap_or_default(), nodes, least: least.unwrap_or_default() };
        let incident = self.one("incident");
        let format = match (self.has("json"), self.has("script"), self.has("report")) {
            (false, false, false) if wants_lines => Format::Lines(wanted),
            (false, false, false) => Format::Text,
            _ if wants_lines => {
                return Err(usage("lines are printed as text; leave out --json, --script and --report"));
            }
            (false, ..) if incident.is_some() => {
                return Err(usage("a script or report is not about an incident; leave out --incident"));
            }
            (true, false, false) => Format::Json,
            (false, true, false) => Format::Script,
            (false, false, true) => Format::Report(self.layout(plan::Format::Markdown)?),
            _ => return Err(usage("choose one of --json, --script and --report")),
        };
        Ok(Command::Import { files: self.files()?, format, incident })
    }

    fn files(&self) -> Result<Files, Error> {
        Ok(Files { inputs: self.inputs("exports")?, cluster: self.one("cluster") })
    }

    fn plan(&self) -> Result<Command, Error> {
        let (options, mut files) = (cluster_options::parse(self.matches)?, self.files()?);
        let preset: Option<String> = self.one("preset");
        let is_script = |input: &Input| input.to_string().to_lowercase().ends_with(".ps1");
        let script = match (self.one("command"), &files.inputs[..]) {
            (Some(commands), _) => Some(Source::Commands(commands)),
            (None, [file]) if is_script(file) => files.inputs.pop().map(Source::File),
            (None, []) => preset.is_some().then(|| Source::Commands(String::new())),
            (None, _) if preset.is_some() => {
                return Err(usage("plan either the files of an import or a preset"));
            }
            (None, _) => None,
        };
        let cluster = match script {
            Some(source) => {
                let version = self.one("era").filter(|_| preset.is_some());
                let setup = Setup {
                    preset,
                    version,
                    host: None,
                    dir: None,
                    allows_delete: false,
                    preparation: None,
                    is_blind: false,
                    cluster: None,
                };
                let (arguments, on_gap) = (Vec::new(), OnGap::Report);
                plan::Cluster::Script(
                    script::Order { source, arguments, setup, on_gap, is_seed_given: false },
                    SEED,
                )
            }
            None if !files.inputs.is_empty() => plan::Cluster::Imported(files),
            None if options.vms.is_some() => plan::Cluster::Described,
            None => {
                return Err(usage(
                    "a plan needs --vms, as in `wolfpack plan --hosts 4 --memory 384GB --vms 40x8GB`, or the files of a cluster",
                ));
            }
        };
        Ok(Command::Plan(Box::new(plan::Order {
            cluster,
            options,
            layout: self.layout(plan::Format::Text)?,
        })))
    }

    /// The ending of `--out` chooses the format of a plan.
    fn layout(&self, usual: plan::Format) -> Result<plan::Layout, Error> {
        let format = match (self.out_ending().as_deref(), self.has("json")) {
            (Some("html" | "htm"), true) => return Err(usage("choose one of --json and an HTML file")),
            (_, true) => plan::Format::Json,
            (Some("html" | "htm"), false) => plan::Format::Html,
            (Some("md"), false) => plan::Format::Markdown,
            (_, false) => usual,
        };
        Ok(plan::Layout { format, has_neutral_names: self.has("neutral-names") })
    }

    fn separator(&self) -> Option<Separator> {
        self.has("commas")
            .then_some(Separator::Comma)
            .or(self.has("semicolons").then_some(Separator::Semicolon))
    }

    fn pack(&self) -> Result<Command, Error> {
        let files =
            self.one::<String>("files").map_or_else(|| Ok(Output::ALL.into()), |list| parse_files(&list))?;
        let (site, short_name): (Option<String>, Option<String>) = (self.one("site"), self.one("short"));
        if site.is_none() && !files.iter().all(|file| file.holds_lab()) {
            return Err(usage("links and handouts need a site; add the address of the lab with --site URL"));
        }
        let schemes = ["https://", "http://", "file://"];
        let scheme =
            |site: &String| schemes.into_iter().find(|scheme| site.to_lowercase().starts_with(scheme));
        match site.as_ref().map(scheme) {
            Some(None) => {
                return Err(usage(
                    "--site takes the whole address of the lab: https://example.org/wolfpack/",
                ));
            }
            None | Some(Some("file://")) if short_name.is_some() => {
                return Err(usage(
                    "--short needs a web site: give --site an address with https:// or http://",
                ));
            }
            _ => (),
        }
        Ok(Command::Pack(pack::Order {
            lessons: self.inputs("lessons")?,
            files,
            site: site.unwrap_or_default(),
            out: self.path("out")?.unwrap_or_default().into(),
            lab: self.path("lab")?.map(wildcard::expand_one).transpose()?,
            separator: self.separator(),
            title: self.one("title"),
            solution_cost: self.choice("solution-cost", &SolutionCost::NAMES),
            short_name,
        }))
    }

    fn mark(&self) -> Result<Command, Error> {
        let out = self.out_file()?;
        let is_csv =
            self.has("csv") || self.separator().is_some() || self.out_ending().as_deref() == Some("csv");
        // Programs read standard output, and Excel reads files.
        let usual = if out.is_some() { windows::list_separator() } else { Separator::Comma };
        Ok(Command::Mark(mark::Request {
            lessons: [self.inputs("lesson")?, self.inputs("with")?].concat(),
            hand_ins: self.inputs("hand-ins")?,
            rules: Rules {
                counts: self.choice("count", &grammar::COUNTS).unwrap_or_default(),
                solution_cost: self.choice("solution-cost", &SolutionCost::NAMES),
            },
            sheet: self.choice("table", &grammar::SHEETS),
            csv: is_csv.then_some(self.separator().unwrap_or(usual)),
            out,
        }))
    }
}

/// PowerShell passes `a,b` on as `a b`.
fn parse_files(list: &str) -> Result<Vec<Output>, Error> {
    let words: Vec<&str> = list.split([',', ' ']).filter(|word| !word.is_empty()).collect();
    if words.is_empty() || !words.iter().all(|word| pack::FILES.iter().any(|(name, _)| name == word)) {
        return Err(usage(format!("--files takes any of links,handout,worksheet,lab,scorm, not '{list}'")));
    }
    Ok(pack::FILES.into_iter().filter(|(name, _)| words.contains(name)).map(|(_, file)| file).collect())
}

/// Parses two whole numbers separated by `between`.
fn parse_pair(text: &str, between: &str) -> Option<(u64, u64)> {
    let (one, other) = text.split_once(between)?;
    one.parse().ok().zip(other.parse().ok())
}

fn usage(what: impl Into<String>) -> Error {
    Error::Usage(what.into())
}
