//! Tells the words for a script from those for the program. PowerShell's parameters have one dash and the program's
//! options have two, so they may be mixed.

use std::ffi::OsString;

use clap::{Arg, Command};

use super::{cluster_options, usage};
use crate::output::Error;

/// The same call in its full form: with its command, and with the script's arguments last, after `--`.
pub(super) fn sort(program: &Command, mut words: Vec<OsString>) -> Result<Vec<OsString>, Error> {
    let gives_commands = |word: &OsString| word == "-c" || word.to_string_lossy().starts_with("--command");
    let first = words.iter().position(|word| gives_commands(word) || program.find_subcommand(word).is_some());
    let Some(mut at) = first else { return Ok(words) };
    if gives_commands(&words[at]) && words[0].to_string_lossy().starts_with('-') {
        words.insert(0, "run".into());
        at = 0;
    }
    let runs_script = |command: &&Command| command.get_arguments().any(Arg::is_last_set);
    let Some(command) = program.find_subcommand(&words[at]).filter(runs_script) else { return Ok(words) };
    let options: Vec<&Arg> = command.get_arguments().chain(program.get_arguments()).collect();
    let rest = words.split_off(at + 1);
    let for_script = split(&options, rest, &mut words)?;
    if !for_script.is_empty() {
        words.push("--".into());
        words.extend(for_script);
    }
    Ok(words)
}

/// Adds the program's words to `own`, and returns the others.
fn split(options: &[&Arg], words: Vec<OsString>, own: &mut Vec<OsString>) -> Result<Vec<OsString>, Error> {
    let option = |name: &str| options.iter().find(|option| option.get_long() == Some(name));
    let (mut words, mut for_script, mut has_script) = (words.into_iter(), Vec::new(), false);
    while let Some(word) = words.next().filter(|word| word != "--") {
        let text = word.to_string_lossy().into_owned();
        let parameter = text.strip_prefix('-').filter(|name| !name.is_empty());
        // Scripts often have parameters such as -memory or -cluster.
        let is_general = |option: &&&Arg| option.get_help_heading() != Some(cluster_options::HEADING);
        if parameter.and_then(option).filter(is_general).is_some() {
            return Err(usage(format!(
                "write -{text} for wolfpack's own option, or put -- before {text} to pass it to the script"
            )));
        }
        let begins_arguments = has_script && parameter.is_some() && text != "-h";
        if !text.starts_with("--") && (begins_arguments || !for_script.is_empty()) {
            for_script.push(word);
            continue;
        }
        own.push(word);
        has_script |= parameter.is_none();
        let name = if text == "-c" { Some("command") } else { text.strip_prefix("--") };
        if name.and_then(option).is_some_and(|option| option.get_action().takes_values()) {
            own.extend(words.next());
        }
    }
    for_script.extend(words);
    Ok(for_script)
}
