//! The commands and options, with their help pages. Lines that must not be wrapped have at most 80 columns.

use std::ffi::{OsStr, OsString};
use std::net::IpAddr;
use std::str::FromStr;

use clap::builder::{PossibleValue, StringValueParser, Styles, TypedValueParser, ValueParser};
use clap::{Arg, ArgAction, Command, ValueHint, value_parser};
use lab_lessons::SolutionCost;
use lab_workshop::mark::Counts;
use lab_world::preset;

use super::cluster_options;
use crate::colour;
use crate::import::LEVELS;
use crate::mark::Sheet;

pub(super) const COUNTS: [(&str, Counts); 2] = [("best", Counts::Best), ("last", Counts::Last)];
pub(super) const SHEETS: [(&str, Sheet); 4] = [
    ("class", Sheet::Class),
    ("details", Sheet::Details),
    ("ideas", Sheet::Ideas),
    ("readiness", Sheet::Readiness),
];

pub(super) fn program() -> Command {
    let examples = "
  wolfpack run FILE.ps1 --preset two-node-csv --on HV1
  wolfpack -c Get-ClusterGroup --preset two-node-csv --json
  wolfpack link story.ps1 --seed 7 --out link.txt
  wolfpack open link.txt
  wolfpack explore lab.ps1 --pairs
  wolfpack sweep lab.ps1 --seeds 1..100 --shard 1/4 --for-merge
  wolfpack merge shards
  wolfpack import logs.zip --incident 2
  wolfpack import logs.zip --node HV1 --level warning --search quorum
  wolfpack plan --hosts 4 --memory 384GB --vms 4x128GB:high,40x8GB
  wolfpack plan exports --out plan.html
  wolfpack import exports --report
  wolfpack import exports --script
  wolfpack incident play 4711
  wolfpack lesson test my.lesson.md
  wolfpack lesson pack course --site https://lab.example/ --out class
  wolfpack lesson pack course --files scorm --lab wolfpack.html --out class
  wolfpack mark course hand-ins --csv

`wolfpack COMMAND --help` explains one command. A file name of - reads
standard input, and file names may contain * and ?.

Results go to standard output, and messages to standard error. The exit status
is 0 for success, 1 for a mistake in the input, 2 if the command line is
not understood, and 3 if a script met a gap in the lab. A script can set its
own with `exit`.";
    let colour =
        option("color", "WHEN", "When to use colour; auto uses it in a terminal, unless NO_COLOR is set");
    command("wolfpack", "The failover-cluster lab on the command line", examples)
        .bin_name("wolfpack")
        .version(env!("CARGO_PKG_VERSION"))
        .override_usage("wolfpack COMMAND [OPTIONS]\n       wolfpack -c COMMANDS [OPTIONS]")
        .max_term_width(80)
        .args_override_self(true)
        .arg_required_else_help(true)
        .arg(colour.value_parser(colour::CHOICES.map(|(name, _)| name)).global(true).display_order(900))
        .subcommands([
            serve(),
            run(),
            console(),
            explore(),
            sweep(),
            merge(),
            link(),
            open(),
            import(),
            plan(),
            super::incident::grammar(),
            lesson(),
            mark(),
        ])
        .subcommand(shell_completions())
}

/// The script that makes a shell complete the commands and options.
pub(super) fn completions(shell: clap_complete::Shell) -> String {
    let mut script = Vec::new();
    clap_complete::generate(shell, &mut program(), "wolfpack", &mut script);
    String::from_utf8_lossy(&script).into_owned()
}

fn serve() -> Command {
    let examples = "
  wolfpack serve
  wolfpack serve --listen 0.0.0.0 --port 8080";
    command("serve", "Open the lab in your browser", examples).args([
        positional("folder", "FOLDER", "The unpacked wolfpack-site.zip; release builds include it")
            .value_hint(ValueHint::DirPath),
        option("port", "N", "The port; 9653 by default, and 0 takes any free one")
            .value_parser(value_parser_for::<u16>("a number up to 65535, or 0 for any free port")),
        option(
            "listen",
            "ADDRESS",
            "Accept connections from other computers on this IP address, or on all with 0.0.0.0",
        )
        .value_parser(value_parser_for::<IpAddr>(
            "an IP address of this computer without a port, or 0.0.0.0 for all of them",
        )),
        flag("no-browser", "Only print the address"),
    ])
}

fn run() -> Command {
    let examples = "
  # A script that builds its own lab
  wolfpack run failover.ps1

  # A script for a real cluster, unchanged, on a node and with its parameters
  wolfpack run Drain.ps1 --preset two-node-csv --on HV1 -- -Node HV2 -Verbose

  # The same script in a copy of your own cluster
  wolfpack run Drain.ps1 --import ClusterInventory.json -- -Node HV2

  # Keep the report that it writes
  wolfpack run Report.ps1 --preset 'datacenter -Nodes 4' --dir reports

Read-Host reads standard input. The run ends with a list of gaps, the features
that the script used but the lab does not model. The exit status is then 3.";
    script_command("run", "Run a PowerShell script in the lab", examples)
        .args([seed(), flag("json", "Print the objects as one JSON array"), out_option()])
        .args(own_cluster())
}

fn console() -> Command {
    let examples = "
  wolfpack console --preset two-node-csv --on HV1
  wolfpack console --preset 'cluster -Nodes 4' --era 2016 --dir scripts
  wolfpack console --hosts 3 --memory 256GB --storage iscsi --vms 20x8GB

Tab completes, Up and Ctrl+R find earlier lines, Ctrl+C stops a command, and
Ctrl+D or `exit` quits.";
    command("console", "Type commands at a prompt", examples)
        .aliases(["shell", "repl"])
        .args(setup_options())
        .arg(seed())
        .args(own_cluster())
}

fn explore() -> Command {
    let examples = "
  wolfpack explore lab.ps1
  wolfpack explore --import ClusterInventory.json
  wolfpack explore -c 'Stop-LabHost N1' --preset 'datacenter -Nodes 3' --pairs";
    script_command("explore", "Run a script, then find the failures that take a service down", examples)
        .args([
            flag("pairs", "Also list pairs of failures that do more harm together than alone"),
            seed(),
            flag("json", "Print the failures as one JSON array"),
            out_option(),
        ])
        .args(own_cluster())
}

fn sweep() -> Command {
    let examples = "
  wolfpack sweep failover.ps1 --seeds 1..100

  # One of four computers; `wolfpack merge` joins their files
  wolfpack sweep lab.ps1 --seeds 1..9000 --shard 1/4 --for-merge --out 1.txt

On Slurm, I is $SLURM_ARRAY_TASK_ID of --array=1-N. On Kubernetes, it is
$JOB_COMPLETION_INDEX plus 1.";
    script_command("sweep", "Run a script with each seed, and print one line per seed", examples)
        .override_usage("wolfpack sweep FILE.ps1 --seeds A..B [OPTIONS] [-- ARGUMENTS...]")
        .args([
            option("seeds", "A..B", "The first and the last seed, for a script that does not name its own"),
            option("shard", "I/N", "Run part I of N equal parts of the seeds; I starts at 1"),
            flag(
                "for-merge",
                "Print the shard for `wolfpack merge`; a failed seed then makes the merge fail, not the shard",
            ),
            flag("json", "Print the lines as one JSON array"),
            out_option(),
        ])
}

fn merge() -> Command {
    let examples = "
  wolfpack merge shard-*.txt
  wolfpack merge shards --json --out sweep.json

The lines and the exit status are those of the same sweep on one computer.";
    command("merge", "Join the shards of a sweep", examples).args([
        positional_list("shards", "SHARDS", "Files or folders with the output of `sweep --for-merge`")
            .required(true),
        flag("json", "Print the lines as one JSON array"),
        out_option(),
    ])
}

fn link() -> Command {
    let examples = "
  wolfpack link failover.ps1
  wolfpack link Drain.ps1 --preset two-node-csv --on HV1 -- -Node HV2

Append the result to the lab's address to watch the run in a browser.";
    script_command("link", "Run a script, and print a link to its run", examples).args([
        seed(),
        flag("real-names", "Keep the names and addresses of an imported cluster in the link"),
        out_option(),
    ])
}

fn open() -> Command {
    let examples = "
  wolfpack open link.txt
  wolfpack open mail.txt --out failover.ps1";
    command("open", "Print the script that a link contains", examples).args([
        positional("link", "LINK", "A link in quotes, or a file that holds one; standard input by default"),
        out_option(),
    ])
}

fn import() -> Command {
    let examples = "
  wolfpack import nodes.csv cluster.log
  wolfpack import exports --report --out plan.html
  wolfpack import exports --script --out lab.ps1";
    command("import", "Read the exports and logs of a real cluster", examples).args([
        positional_list(
            "exports",
            "FILE",
            "Files, folders or ZIP files with RVTools, console output, CSV, JSON, Clixml, HTML, events or cluster.log",
        )
        .required(true),
        flag("json", "Print the imported data as one JSON object"),
        cluster(),
        flag("script", "Print the script that builds the cluster as a lab"),
        flag("report", "Print the cluster's plan as Markdown, or write it as HTML with --out FILE.html"),
        flag("neutral-names", "Replace the names and addresses in the report, so that you can share it")
            .requires("report"),
        option("incident", "NUMBER", "Explain this incident from the list instead of the worst one")
            .value_parser(value_parser_for::<usize>("a number from the list of incidents")),
        flag("lines", "Print the lines of all logs, or of the incident, in time order"),
        option("search", "WORDS", "Print only lines with these words, \"a phrase\", and without -this"),
        option("node", "NAME", "Print only lines from these nodes")
            .action(ArgAction::Append)
            .value_delimiter(','),
        option("level", "LEVEL", "Print only lines of this level or worse")
            .value_parser(LEVELS.map(|(name, _)| name)),
        out_option(),
    ])
}

fn plan() -> Command {
    let examples = "
  # A cluster that you describe
  wolfpack plan --hosts 4 --memory 384GB --link 10Gbps --vms 4x128GB:high,40x8GB

  # The VMs of an export on new hosts, as a page for the change ticket
  wolfpack plan rv.xlsx --cluster PROD --hosts 8 --memory 1TB --out plan.html

  # The lab of a script, with one migration that you have timed
  wolfpack plan lab.ps1 --measured 64GB:95s

With files or a preset, the options change that cluster. Without them, the
defaults are 4 hosts of 384GB, 10Gbps, compression, fc and a disk witness.";
    command("plan", "Plan the patching, failover and size of a cluster", examples)
        .args([
            positional_list(
                "exports",
                "FILE",
                "The files of an import, or one .ps1 script that builds a lab",
            ),
            option("command", "TEXT", "Build the lab with these commands")
                .short('c')
                .conflicts_with("exports"),
            preset(),
            cluster().requires("exports"),
            flag("json", "Print the answers as one JSON object"),
            flag("neutral-names", "Replace the names and addresses of an imported cluster"),
            out_option().help("Write the plan to a file; as a page with charts if its name ends in .html"),
        ])
        .args(cluster_options::args())
}

fn lesson() -> Command {
    let examples = "
  wolfpack lesson list
  wolfpack lesson test my.lesson.md
  wolfpack lesson pack first-steps --site https://lab.example/ --out monday";
    let list = command(
        "list",
        "Print the names of the course, its chapters and its lessons",
        "\n  wolfpack lesson list",
    );
    let test_examples = "
  wolfpack lesson test
  wolfpack lesson test lessons/*.lesson.md";
    let test = command(
        "test",
        "Test lessons by doing nothing, making each expected mistake and solving them",
        test_examples,
    )
    .arg(positional_list(
        "lessons",
        "LESSONS",
        "Lesson files, or names of lessons; the whole course by default",
    ));
    command("lesson", "List, test or pack lessons", examples).arg_required_else_help(true).subcommands([
        list.arg(out_option()),
        test.arg(out_option()),
        pack(),
    ])
}

fn pack() -> Command {
    let examples = "
  wolfpack lesson pack my.lesson.md --site https://lab.example/ --out monday
  wolfpack lesson pack course --files scorm --out package

Several lessons make a set, in the order in which you name them.";
    let lessons =
        "Lesson files, names from `lesson list`, an exam such as exam-4711, or the link or file of a set";
    let files =
        "Any of links,handout,worksheet,lab,scorm; by default all but the worksheet, which has an answer key";
    command("pack", "Write the links, handouts and packages of a workshop", examples)
        .args([
            positional_list("lessons", "LESSONS", lessons).required(true),
            path_option("out", "DIR", "The folder for the files")
                .value_hint(ValueHint::DirPath)
                .required(true),
            option("site", "URL", "The address at which learners open the lab; lab and scorm need none"),
            option("files", "LIST", files),
            option("title", "TEXT", "The title of the set"),
            solution_cost(),
            option(
                "short",
                "NAME",
                "Also write a file to put beside the lab; links and QR codes then name only that file",
            ),
            path_option("lab", "FILE", "The site's wolfpack.html; release builds include it"),
        ])
        .args(separators())
}

fn mark() -> Command {
    let examples = "
  wolfpack mark course submissions.zip
  wolfpack mark my.lesson.md hand-ins --count last --out marks.csv";
    let table = "The table to print: one row per learner, one row per learner and lesson, common mistakes, or readiness by symptom";
    command("mark", "Replay hand-ins, and print the marks", examples)
        .args([
            positional("lesson", "LESSON", "A lesson file, a set, an exam, or a name from `lesson list`")
                .required(true),
            positional_list("hand-ins", "HANDINS", "Files, folders or ZIPs with hand-ins").required(true),
            path_option("with", "LESSON", "One more lesson or set; may be repeated")
                .action(ArgAction::Append),
            option("count", "WHICH", "Which of a learner's attempts counts; the best by default")
                .value_parser(COUNTS.map(|(name, _)| name)),
            solution_cost(),
            option("table", "TABLE", table).value_parser(SHEETS.map(|(name, _)| name)),
            flag("csv", "Print CSV; the default table is the details"),
        ])
        .args(separators())
        .arg(out_option().help("Write the marks to a file; as CSV for Excel if its name ends in .csv"))
}

fn shell_completions() -> Command {
    let examples = "
  # In ~/.bashrc; with zsh in place of bash, in ~/.zshrc
  source <(wolfpack completions bash)

  # In the $PROFILE of PowerShell
  wolfpack completions powershell | Out-String | Invoke-Expression

  # Once, for fish
  wolfpack completions fish > ~/.config/fish/completions/wolfpack.fish";
    let shell = Arg::new("shell").value_name("SHELL").value_parser(value_parser!(clap_complete::Shell));
    command("completions", "Print a shell's tab completion script for wolfpack", examples)
        .arg(shell.required(true))
}

pub(super) fn command(name: &'static str, about: &'static str, examples: &str) -> Command {
    let styles = Styles::default();
    let heading = styles.get_header();
    Command::new(name).about(about).after_help(format!("{heading}Examples:{heading:#}{examples}"))
}

fn script_command(name: &'static str, about: &'static str, examples: &str) -> Command {
    let arguments =
        "The script's own arguments; -- can be left out if the first is a parameter such as -Name";
    command(name, about, examples)
        .args([
            positional("script", "FILE.ps1", "The script; - reads it from standard input"),
            Arg::new("arguments").value_name("ARGUMENTS").help(arguments).num_args(0..).last(true),
            option("command", "TEXT", "Run these commands in place of a file")
                .short('c')
                .conflicts_with_all(["script", "arguments"]),
        ])
        .args(setup_options())
        .arg(flag("allow-gaps", "Exit with 0, not 3, if the script meets a gap in the lab"))
        .arg(flag("strict", "Exit with 1, not 3, if the script meets a gap in the lab"))
}

fn setup_options() -> [Arg; 7] {
    [
        preset(),
        option("era", "VERSION", "").help("The preset's version of Windows Server; 2022 by default"),
        option("on", "HOST", "Start on this host of the preset, not on the management station"),
        path_option(
            "dir",
            "FOLDER",
            "The working folder; scripts read and write real files there, and nowhere else",
        )
        .value_hint(ValueHint::DirPath),
        flag("allow-delete", "Let a clean run delete, move, empty or copy over files that exist in --dir"),
        path_option(
            "prepare",
            "FILE.ps1",
            "Run this script first, without its output, to build or break the lab",
        ),
        flag(
            "blind",
            "Show only what Windows shows: no advice, and no cmdlet of the lab that shows or mends a fault",
        ),
    ]
}

/// The options that start a script or the console in a described or imported cluster, or change a preset's hardware.
pub(super) fn own_cluster() -> impl Iterator<Item = Arg> {
    let import = path_option("import", "FILE", "Start in the cluster of this export; may be repeated")
        .action(ArgAction::Append);
    let files = [import, cluster().requires("import")].map(|arg| arg.help_heading(cluster_options::HEADING));
    files.into_iter().chain(cluster_options::hardware_args())
}

fn preset() -> Arg {
    option(
        "preset",
        "NAME",
        "Start in this lab; parameters of Use-LabPreset may follow the name, all in quotes",
    )
    .value_parser(PresetWords)
}

fn cluster() -> Arg {
    option("cluster", "NAME", "The cluster to read, if an RVTools export has several")
}

fn seed() -> Arg {
    option("seed", "N", "The seed of the lab; 1 by default")
        .value_parser(value_parser_for::<u64>("a whole number from 0 up"))
}

fn out_option() -> Arg {
    path_option("out", "FILE", "Write the result to a file; on Windows, > may corrupt accented letters")
}

fn solution_cost() -> Arg {
    option(
        "solution-cost",
        "COST",
        "How many of a step's points its solution costs; the lesson's own setting by default",
    )
    .value_parser(SolutionCost::NAMES.map(|(name, _)| name))
}

fn separators() -> [Arg; 2] {
    [
        flag("commas", "Write CSV for Excel, with commas").overrides_with("semicolons"),
        flag("semicolons", "Write CSV for Excel, with semicolons"),
    ]
}

pub(super) fn flag(name: &'static str, help: &'static str) -> Arg {
    Arg::new(name).long(name).help(help).action(ArgAction::SetTrue)
}

pub(super) fn option(name: &'static str, value: &'static str, help: &'static str) -> Arg {
    Arg::new(name).long(name).value_name(value).help(help).action(ArgAction::Set).allow_hyphen_values(true)
}

pub(super) fn path_option(name: &'static str, value: &'static str, help: &'static str) -> Arg {
    option(name, value, help).value_parser(value_parser!(OsString)).value_hint(ValueHint::FilePath)
}

/// An argument without a name, which may be a path.
pub(super) fn positional(id: &'static str, value: &'static str, help: &'static str) -> Arg {
    Arg::new(id)
        .value_name(value)
        .help(help)
        .value_parser(value_parser!(OsString))
        .value_hint(ValueHint::AnyPath)
}

pub(super) fn positional_list(id: &'static str, value: &'static str, help: &'static str) -> Arg {
    positional(id, value, help).action(ArgAction::Append)
}

/// Its error says what the option takes.
fn value_parser_for<T: FromStr + Clone + Send + Sync + 'static>(takes: &'static str) -> ValueParser {
    ValueParser::new(move |text: &str| text.parse::<T>().map_err(|_| takes))
}

/// Takes any text, but gives the names of the presets to the help and to completions.
#[derive(Clone)]
struct PresetWords;

impl TypedValueParser for PresetWords {
    type Value = String;

    fn parse_ref(&self, command: &Command, arg: Option<&Arg>, value: &OsStr) -> Result<String, clap::Error> {
        StringValueParser::new().parse_ref(command, arg, value)
    }

    fn possible_values(&self) -> Option<Box<dyn Iterator<Item = PossibleValue> + '_>> {
        Some(Box::new(preset::names().map(PossibleValue::new)))
    }
}
