//! A sweep on many machines: shards, their merge, and the files for Kubernetes and Slurm.

use std::fs;
use std::path::{Path, PathBuf};
use std::process::{Command, Output};

use crate::text;

const WOLFPACK: &str = env!("CARGO_BIN_EXE_wolfpack");
const QUIET: &str = "Use-LabPreset empty\nWait-Lab 1s\n";
#[cfg(unix)]
const FAILOVER: &str = include_str!("../../../../docs/sweeps/failover.ps1");
/// Ends in each way that a script can, by its seed. The error has letters outside ASCII.
const ENDS_BY_SEED: &str =
    "$seed = [int]((Export-LabScenario | Out-String) -replace '(?s).*-Seed (\\d+).*', '$1')
if ($seed -eq 3) { exit 7 }
if ($seed -eq 4) { throw 'Pr\u{fc}fung \"4\" \u{1f43a}' }
if ($seed -eq 5) { Get-Nonsense }
";

/// A test's own folder, with a script in `sweep.ps1`.
struct Folder(PathBuf);

impl Folder {
    fn new(test: &str, script: &str) -> Self {
        let folder = Self(Path::new(env!("CARGO_TARGET_TMPDIR")).join(format!("sweeps-{test}")));
        fs::remove_dir_all(&folder.0).ok();
        fs::create_dir_all(&folder.0).expect("the folder can be made");
        folder.write("sweep.ps1", script);
        folder
    }

    fn write(&self, name: &str, content: impl AsRef<[u8]>) {
        fs::write(self.0.join(name), content).expect("the file can be written");
    }

    fn wolfpack(&self, line: &str) -> Output {
        let words = line.split_whitespace();
        Command::new(WOLFPACK).args(words).current_dir(&self.0).output().expect("it was just built")
    }

    fn shard(&self, script: &str, seeds: &str, shard: &str) -> String {
        succeeded(&self.wolfpack(&format!("sweep {script} --seeds {seeds} --shard {shard} --for-merge")))
    }

    /// Compares a merge with the sweep on one machine, as text and as JSON. Returns their exit code.
    fn merges_as(&self, shards: &str, sweep: &str) -> Option<i32> {
        let codes = ["", "--json"].map(|form| {
            let merged = self.wolfpack(&format!("merge {shards} {form}"));
            let whole = self.wolfpack(&format!("sweep {sweep} {form}"));
            assert!(text(&whole.stdout).contains("Seed"), "{}", text(&whole.stderr));
            assert_eq!(text(&merged.stdout), text(&whole.stdout), "{}", text(&merged.stderr));
            assert_eq!(merged.status.code(), whole.status.code());
            merged.status.code()
        });
        codes[0]
    }

    /// The one sentence with which a merge of these texts, in the files `a`, `b` and `c`, is refused.
    fn refusal(&self, files: &[&str]) -> String {
        let names = &["a", "b", "c"][..files.len()];
        names.iter().zip(files).for_each(|(name, content)| self.write(name, content));
        let output = self.wolfpack(&format!("merge {}", names.join(" ")));
        let said = text(&output.stderr);
        assert_eq!(
            (output.status.code(), output.stdout.len(), said.lines().count()),
            (Some(1), 0, 1),
            "{said}"
        );
        said
    }
}

fn succeeded(output: &Output) -> String {
    assert!(output.status.success(), "{}", text(&output.stderr));
    text(&output.stdout)
}

#[test]
fn merged_shards_match_the_output_and_exit_code_of_an_unsharded_sweep() {
    let folder = Folder::new("equal", ENDS_BY_SEED);
    let largest = format!("{}..{}", u64::MAX - 1, u64::MAX);
    // The first seed that fails is not in the first shard, and some shards have no seed at all.
    for (seeds, shards, code) in [("1..11", 3, 7), ("4..6", 1, 1), ("1..2", 4, 0), (largest.as_str(), 2, 1)] {
        let all =
            (1..=shards).rev().map(|shard| folder.shard("sweep.ps1", seeds, &format!("{shard}/{shards}")));
        folder.write("all", all.collect::<String>());
        assert_eq!(folder.merges_as("all", &format!("sweep.ps1 --seeds {seeds}")), Some(code), "{seeds}");
    }
}

#[test]
fn shards_merge_despite_different_script_paths_and_line_endings() {
    let folder = Folder::new("paths", ENDS_BY_SEED);
    folder.write("copy.ps1", format!("\u{feff}{}", ENDS_BY_SEED.replace('\n', "\r\n")));
    folder.write("a", folder.shard("sweep.ps1", "3..6", "1/2"));
    folder.write("b", folder.shard("copy.ps1", "3..6", "2/2"));
    folder.merges_as("b a", "sweep.ps1 --seeds 3..6");
}

#[test]
fn a_shard_is_read_from_windows_encodings_and_from_inside_a_log() {
    let folder = Folder::new("saved", ENDS_BY_SEED);
    let shard = folder.shard("sweep.ps1", "4..6", "1/1");
    assert!(shard.is_ascii(), "no code page can change it: {shard}");
    let windows = format!("\u{feff}{}", shard.replace('\n', "\r\n"));
    let log = shard.lines().flat_map(|line| ["WARNING: look\n[pod/sweep-0] 12:00:00 ", line, "  \n\n"]);
    for saved in [
        windows.encode_utf16().flat_map(u16::to_le_bytes).collect(),
        windows.into_bytes(),
        log.collect::<String>().into_bytes(),
        shard.trim_end().into(),
    ] {
        folder.write("saved", saved);
        folder.merges_as("saved", "sweep.ps1 --seeds 4..6");
    }
}

#[test]
fn incomplete_or_mismatched_shards_are_refused_in_one_sentence() {
    let folder = Folder::new("refused", QUIET);
    folder.write("other.ps1", QUIET.replace("1s", "2s"));
    let shard = |seeds: &str, shard: &str| folder.shard("sweep.ps1", seeds, shard);
    let (one, two) = (shard("1..6", "1/2"), shard("1..6", "2/2"));
    let without = |gone: usize| {
        let mut lines: Vec<_> = two.lines().collect();
        lines.remove(gone);
        lines.join("\n")
    };
    let plain = succeeded(&folder.wolfpack("sweep sweep.ps1 --seeds 1..6 --shard 2/2"));
    let cut = &two[..two.find("\"seed\":4").unwrap()];
    for (files, expected) in [
        (&[one.as_str()][..], "shard 2/2 is missing"),
        (&[&shard("1..6", "2/3")], "shards 1/3, 3/3 are missing"),
        (&[&shard("1..6", "1/1000000000000")], "11/1000000000000 and 999999999989 more are missing"),
        (&[&two, &one, &two], "a:1 and c:1 both hold shard 2/2"),
        (&[&one.repeat(2), &two], "a:1 and a:6 both hold shard 1/2"),
        (&[&one, cut], "b:1: shard 2/2 is cut off after seed 2"),
        (&[&format!("{cut}{one}")], "a:1: shard 2/2 is cut off after seed 2"),
        (&[&one, &without(4)], "b:1: shard 2/2 is cut off after seed 6"),
        (&[&one, two.lines().next().unwrap()], "b:1: shard 2/2 is cut off before its first seed"),
        (&[&one, &without(0)], "b:1: this shard lacks its first line"),
        (&[&one, &without(2)], "b:1: shard 2/2 has missing or changed lines"),
        (&[&one, &two.replace("\"vms\":0", "\"vms\":1")], "b:1: shard 2/2 has missing or changed lines"),
        (&[&one, &two.replace("(model ", "(model 0")], "b:1: shard 2/2 is from wolfpack "),
        (&[&one, &folder.shard("other.ps1", "1..6", "2/2")], "different text (sweep.ps1 and other.ps1)"),
        (&[&one, &shard("1..7", "2/2")], "a:1 and b:1 have different seeds (1..6 and 1..7)"),
        (&[&one, &shard("1..6", "2/3")], "a:1 and b:1 divide the seeds differently (1/2 and 2/3)"),
        (&[&one, ""], "b holds no shard"),
        (&[&one, &plain], "--for-merge"),
    ] {
        let said = folder.refusal(files);
        assert!(said.contains(expected), "{expected}: {said}");
    }
    fs::create_dir(folder.0.join("empty")).unwrap();
    assert!(text(&folder.wolfpack("merge empty").stderr).contains("holds no files"));
}

/// The shipped files need a POSIX shell.
#[cfg(unix)]
mod schedulers {
    use std::env;

    use super::*;

    const JOB: &str = include_str!("../../../../docs/sweeps/job.yaml");
    const ARRAY: &str = include_str!("../../../../docs/sweeps/array.sh");
    /// Fewer than the files name, but more than they have shards.
    const SEEDS: &str = "1..10";

    /// A shell in the folder, which finds the program that was just built.
    fn shell(folder: &Folder) -> Command {
        let ours = Path::new(WOLFPACK).parent().expect("it lies in a folder");
        let mut shell = Command::new("sh");
        shell.env("PATH", format!("{}:{}", ours.display(), env::var("PATH").unwrap_or_default()));
        shell.current_dir(&folder.0);
        shell
    }

    fn between<'a>(text: &'a str, start: &str, end: char) -> &'a str {
        let found = text.split_once(start).and_then(|(_, rest)| rest.split_once(end));
        found.unwrap_or_else(|| panic!("the file has no {start}")).0
    }

    #[test]
    fn kubernetes_job_shards_merge_into_the_full_sweep() {
        let folder = Folder::new("kubernetes", "");
        let value = |name: &str| between(JOB, &format!("{{ name: {name}, value: \""), '"');
        folder.write(value("SCRIPT"), FAILOVER);
        let command = between(JOB, "- -c\n", '\n').trim_start_matches([' ', '-']);
        let logs = (0..between(JOB, "completions: ", ' ').parse::<u32>().unwrap()).map(|index| {
            let mut pod = shell(&folder);
            pod.envs([("SCRIPT", value("SCRIPT")), ("SHARDS", value("SHARDS")), ("SEEDS", SEEDS)]);
            succeeded(
                &pod.env("JOB_COMPLETION_INDEX", index.to_string()).args(["-c", command]).output().unwrap(),
            )
        });
        folder.write("logs", logs.collect::<String>());
        assert_eq!(folder.merges_as("logs", &format!("failover.ps1 --seeds {SEEDS}")), Some(0));
    }

    #[test]
    fn slurm_array_shards_merge_into_the_full_sweep_and_can_be_rerun() {
        let folder = Folder::new("slurm", FAILOVER);
        folder.write("array.sh", ARRAY);
        let task = |id: u32, count: &str, more: &[&str]| {
            let mut task = shell(&folder);
            task.env("SLURM_ARRAY_TASK_ID", id.to_string()).env("SLURM_ARRAY_TASK_COUNT", count);
            succeeded(&task.args(["array.sh", "sweep.ps1", SEEDS]).args(more).output().unwrap());
        };
        let count = between(ARRAY, "\n#SBATCH --array=1-", '\n');
        (1..=count.parse().unwrap()).for_each(|id| task(id, count, &[]));
        folder.write("shards/3.txt", "lost");
        task(3, "1", &[count]);
        assert_eq!(folder.merges_as("shards", &format!("sweep.ps1 --seeds {SEEDS}")), Some(0));
    }
}

#[test]
fn very_large_downtime_totals_do_not_overflow() {
    let script =
        "Use-LabPreset datacenter -Era 2019 -Nodes 2 -VMs 220; Stop-LabHost N1, N2 -TurnOff; Wait-Lab 1000d";
    let folder = Folder::new("centuries", script);
    folder.write("a", folder.shard("sweep.ps1", "1..1", "1/1"));
    let row = succeeded(&folder.wolfpack("merge a"));
    assert!(row.contains("  LostSeconds=19008000000  "), "{row}");
}

#[test]
fn a_sweep_warns_once_if_the_script_overrides_the_seed() {
    let folder = Folder::new("own-seed", "Use-LabPreset empty -Seed 2");
    folder.write("quiet.ps1", QUIET);
    for (line, notes) in [
        ("sweep sweep.ps1 --seeds 1..3", 1),
        ("run sweep.ps1 --seed 1", 1),
        ("run sweep.ps1", 0),
        ("sweep quiet.ps1 --seeds 1..3", 0),
    ] {
        let output = folder.wolfpack(line);
        assert_eq!(
            (text(&output.stderr).matches("own seed").count(), output.status.code()),
            (notes, Some(0)),
            "{line}"
        );
    }
}
