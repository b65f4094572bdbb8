//! The command line.

use std::num::NonZero;

use lexopt::Arg::{Long, Value};
use lexopt::{Parser, ValueExt};

use crate::build::Profile;
use crate::error::{Error, Result};
use crate::fuzz::Task;
use crate::serve;
use crate::test::{self, STEPS};

const PORT: u16 = 8080;
const FUZZ_SECONDS: u32 = 10;

#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) enum Subcommand {
    Help,
    Tools,
    Audit { offline: bool },
    Build(Profile),
    Assets,
    Serve(serve::Options),
    Test(test::Options),
    Size { accept: bool },
    Bench { store: bool, count: Option<String> },
    Frames { store: bool },
    Waits(Vec<String>),
    Fuzz { targets: Vec<String>, task: Task },
    Mutants(Vec<String>),
    Pictures,
    Release,
}

pub(crate) fn help() -> String {
    let steps =
        STEPS.map(|step| format!("  {:<6} {:<8} {}\n", step.group.unwrap_or(""), step.name, step.what));
    let steps = steps.concat();
    format!(
        "cargo xtask <subcommand>; each installs into .tools/ what it lacks\n\n\
         serve [--port N] [--base /a/b/]          serves a quick build on 127.0.0.1 (port {PORT}), and rebuilds after each edit\n\
         serve --release                          serves the site as it is shipped\n\
         test  [STEP …] [--keep-going]            runs the quick tests, or the named groups and steps\n\
         test  [STEP …] -- NAME …                 runs only the tests with NAME in their names\n\
         build [--dev]                            writes the static site to dist/, or the quick build to target/dist-dev/\n\
         assets                                   adds the style sheets and the manual to Trunk's site; Trunk calls it\n\
         size  [--accept]                         weighs dist/ against the budget; --accept takes its size as the new measure\n\
         bench [--no-store]                       times the lab natively and in Wasm; appends to the ledger\n\
         bench --count WORDS                      counts the instructions of the benchmarks whose names contain WORDS\n\
         frames [--no-store]                      times the frames of dist/ in a browser; appends to their ledger\n\
         waits [GROUP …]                          times the panels, figures, subcommands and Lab cmdlets in a small and a large lab\n\
         fuzz  [TARGET …] [--seconds N]           fuzzes each target ({FUZZ_SECONDS} s); or --minimise, or --replay FILE\n\
         mutants [AREA …] [OPTION …]              checks that the tests catch small faults; options go to cargo-mutants\n\
         pictures                                 takes the pictures of the manual from dist/ in a browser\n\
         audit [--offline]                        checks the dependencies: advisories, bans, licences and sources\n\
         release                                  writes the files of a release to target/release-files/\n\
         tools                                    installs the tools of serve, build and test now\n\n\
         --ci (or CI=true in the environment): a test that cannot run has failed\n\n\
         The groups and steps of test, in order:\n{steps}"
    )
}

/// Returns the subcommand, and whether `--ci` was given.
pub(crate) fn parse(arguments: &[String]) -> Result<(Subcommand, bool)> {
    let (ci, words): (Vec<_>, Vec<_>) = arguments.iter().cloned().partition(|word| word == "--ci");
    let subcommand = match words.split_first() {
        _ if words.iter().any(|word| word == "--help" || word == "-h") => Subcommand::Help,
        None => Subcommand::Help,
        // Its options are those of cargo-mutants.
        Some((name, rest)) if name == "mutants" => Subcommand::Mutants(rest.to_vec()),
        Some((name, rest)) => {
            let mut subcommand = with_defaults(name)?;
            read_options(&mut subcommand, Parser::from_args(rest))
                .map_err(|error| usage_error(format!("`{name}`: {error}")))?;
            subcommand
        }
    };
    Ok((subcommand, !ci.is_empty()))
}

fn with_defaults(name: &str) -> Result<Subcommand> {
    Ok(match name {
        "help" => Subcommand::Help,
        "tools" => Subcommand::Tools,
        "audit" => Subcommand::Audit { offline: false },
        "build" => Subcommand::Build(Profile::Release),
        "assets" => Subcommand::Assets,
        "serve" => Subcommand::Serve(serve::Options { port: PORT, base: "/".into(), profile: Profile::Dev }),
        "test" => Subcommand::Test(test::Options::default()),
        "fuzz" => Subcommand::Fuzz { targets: Vec::new(), task: Task::Run(FUZZ_SECONDS) },
        "size" => Subcommand::Size { accept: false },
        "bench" => Subcommand::Bench { store: true, count: None },
        "frames" => Subcommand::Frames { store: true },
        "waits" => Subcommand::Waits(Vec::new()),
        "release" => Subcommand::Release,
        "pictures" => Subcommand::Pictures,
        _ => return Err(usage_error(format!("there is no subcommand `{name}`"))),
    })
}

fn read_options(subcommand: &mut Subcommand, mut parser: Parser) -> Result<(), lexopt::Error> {
    use Subcommand::*;
    loop {
        if let Test(options) = subcommand
            && let Some(mut rest) = parser.try_raw_args()
            && rest.next_if(|word| word == "--").is_some()
        {
            options.test_arguments = rest.map(|word| word.string()).collect::<Result<_, _>>()?;
        }
        let Some(argument) = parser.next()? else { return Ok(()) };
        match (&mut *subcommand, argument) {
            (Audit { offline }, Long("offline")) => *offline = true,
            (Build(profile) | Serve(serve::Options { profile, .. }), Long("dev")) => *profile = Profile::Dev,
            (Build(profile) | Serve(serve::Options { profile, .. }), Long("release")) => {
                *profile = Profile::Release
            }
            (Serve(options), Long("port")) => options.port = parser.value()?.parse()?,
            (Serve(options), Long("base")) => options.base = parser.value()?.string()?,
            (Test(options), Long("keep-going")) => options.keep_going = true,
            (Test(options), Value(name)) => options.names.push(name.string()?),
            (Waits(groups), Value(group)) => groups.push(group.string()?),
            (Fuzz { task, .. }, Long("minimise")) => *task = Task::Minimise,
            (Fuzz { task, .. }, Long("replay")) => *task = Task::Replay(parser.value()?.into()),
            // To libFuzzer, 0 means no end.
            (Fuzz { task, .. }, Long("seconds")) => {
                *task = Task::Run(parser.value()?.parse::<NonZero<u32>>()?.get())
            }
            (Fuzz { targets, .. }, Value(name)) => targets.push(name.string()?),
            (Size { accept }, Long("accept")) => *accept = true,
            (Bench { count, .. }, Long("count")) => *count = Some(parser.value()?.string()?),
            (Bench { store, .. } | Frames { store }, Long("no-store")) => *store = false,
            (_, argument) => return Err(argument.unexpected()),
        }
    }
}

fn usage_error(why: String) -> Error {
    Error::new("command line", why, "`cargo xtask help` lists all")
}

#[cfg(test)]
mod tests {
    use super::*;

    fn parsed(line: &str) -> Result<(Subcommand, bool)> {
        parse(&line.split_whitespace().map(str::to_owned).collect::<Vec<_>>())
    }

    #[test]
    fn serve_subcommand_accepts_options_in_any_order() {
        let serve = |profile| {
            Ok((Subcommand::Serve(serve::Options { port: 9000, base: "/a/b/".into(), profile }), false))
        };
        assert_eq!(parsed("serve --base /a/b/ --dev --port 9000"), serve(Profile::Dev));
        assert_eq!(parsed("serve --port=9000 --base /a/b/"), serve(Profile::Dev));
        assert_eq!(parsed("serve --release --port 9000 --base /a/b/"), serve(Profile::Release));
    }

    #[test]
    fn test_subcommand_accepts_step_names_mixed_with_flags() {
        let words = |line: &str| line.split(' ').map(str::to_owned).collect();
        let options = test::Options {
            names: words("wasm size"),
            test_arguments: words("a:: --ignored"),
            keep_going: true,
        };
        let line = "test wasm --keep-going size --ci -- a:: --ignored";
        assert_eq!(parsed(line), Ok((Subcommand::Test(options), true)));
    }

    #[test]
    fn fuzz_subcommand_distinguishes_targets_from_option_values() {
        let subcommand =
            Subcommand::Fuzz { targets: vec!["links".into(), "kept".into()], task: Task::Run(5) };
        assert_eq!(parsed("fuzz links --seconds 5 kept"), Ok((subcommand, false)));
    }

    #[test]
    fn an_invalid_argument_is_named_in_the_error() {
        for (line, named) in [
            ("fly", "`fly`"),
            ("build --fast", "'--fast'"),
            ("serve --port", "'--port'"),
            ("serve --port x", "\"x\""),
            ("fuzz links --seconds 0", "\"0\""),
        ] {
            assert!(parsed(line).unwrap_err().to_string().contains(named), "{line}");
        }
    }

    #[test]
    fn no_arguments_or_the_help_flag_shows_help() {
        assert_eq!(parsed(""), Ok((Subcommand::Help, false)));
        assert_eq!(parsed("build --help"), Ok((Subcommand::Help, false)));
    }
}
