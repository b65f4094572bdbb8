//! Each command of the program, with its output and its exit code.

use std::io::{BufRead, BufReader, Write};
use std::path::PathBuf;
use std::process::{Command, Output, Stdio};
use std::{env, fs};

use crate::text;

pub(crate) fn wolfpack(words: &[&str]) -> Output {
    Command::new(env!("CARGO_BIN_EXE_wolfpack")).args(words).output().expect("the program was just built")
}

/// Runs the program with something at its standard input.
fn with_stdin(words: &[&str], input: &[u8]) -> Output {
    let mut child = Command::new(env!("CARGO_BIN_EXE_wolfpack"))
        .args(words)
        .stdin(Stdio::piped())
        .stdout(Stdio::piped())
        .stderr(Stdio::piped())
        .spawn()
        .expect("the program was just built");
    child.stdin.take().expect("it is piped").write_all(input).expect("it reads");
    child.wait_with_output().expect("it ends")
}

pub(crate) fn script(name: &str, text: &str) -> String {
    let path = PathBuf::from(env!("CARGO_TARGET_TMPDIR")).join(name);
    fs::write(&path, text).expect("the folder for this is there");
    path.to_string_lossy().into_owned()
}

#[test]
fn a_successful_script_prints_its_output_and_exits_with_0() {
    let file = script("good.ps1", "1..3 | ForEach-Object { $_ * 2 }\n");
    let output = wolfpack(&["run", &file]);
    assert_eq!((text(&output.stdout).as_str(), output.status.code()), ("2\n4\n6\n", Some(0)));
    assert!(output.stderr.is_empty(), "{}", text(&output.stderr));
}

#[test]
fn objects_are_printed_as_one_json_array() {
    let file = script("json.ps1", "'a'\n@{ Name = 'N1'; Votes = 1 }\n");
    let output = wolfpack(&["run", &file, "--json"]);
    let value: serde_json::Value = serde_json::from_slice(&output.stdout).expect("it is JSON");
    assert_eq!(value[0], "a");
    assert_eq!(value[1]["Votes"], 1);
}

#[test]
fn a_script_continues_after_an_error_reports_its_line_and_exits_with_1() {
    let file = script("bad.ps1", "'before'\n\n  Get-Nonsense\n'after'\n");
    let output = wolfpack(&["run", &file]);
    assert_eq!((text(&output.stdout).as_str(), output.status.code()), ("before\nafter\n", Some(1)));
    let said = text(&output.stderr);
    assert!(said.starts_with(&format!("{file}:3:3: ")) && said.contains("Get-Nonsense"), "{said}");
    assert_eq!(said.matches("is not recognized").count(), 1, "{said}");
}

#[test]
fn json_output_is_valid_even_when_the_script_fails() {
    let file = script("half.ps1", "1\nGet-Nonsense\n2\n");
    let output = wolfpack(&["run", &file, "--json"]);
    assert_eq!((text(&output.stdout).as_str(), output.status.code()), ("[\n1,\n2\n]\n", Some(1)));
}

#[test]
fn an_unreadable_script_is_reported() {
    let file = script("syntax.ps1", "1 +\n");
    let output = wolfpack(&["run", &file]);
    assert_eq!(output.status.code(), Some(1));
    assert!(text(&output.stderr).starts_with(&format!("{file}:")), "{}", text(&output.stderr));
    let output = wolfpack(&["run", "no-such-file.ps1"]);
    assert_eq!(output.status.code(), Some(1));
    assert!(text(&output.stderr).contains("no-such-file.ps1"), "{}", text(&output.stderr));
}

#[test]
fn opening_a_link_prints_a_script_that_reproduces_the_link() {
    let file = script(
        "story.ps1",
        "Use-LabPreset cluster -Nodes 3 -Witness Disk -Era 2016 -Seed 7\nWait-Lab 30s\n\
         Stop-LabHost N1 -TurnOff\nWait-Lab 2m\nStart-LabHost N1\nWait-Lab 90s\n",
    );
    let made = wolfpack(&["link", &file]);
    assert_eq!(made.status.code(), Some(0), "{}", text(&made.stderr));
    let link = text(&made.stdout);
    assert!(link.starts_with("#r1.") && link.len() < 200, "{link}");
    let opened = wolfpack(&["open", link.trim()]);
    assert_eq!(opened.status.code(), Some(0), "{}", text(&opened.stderr));
    let again = script("again.ps1", &text(&opened.stdout));
    assert_eq!(text(&wolfpack(&["link", &again]).stdout), link);
}

#[test]
fn a_link_is_opened_from_a_file_and_from_standard_input() {
    let file = script("kept.ps1", "Use-LabPreset two-node-csv -Era 2008R2 -Seed 3\nWait-Lab 30s\n");
    let link = text(&wolfpack(&["link", &file]).stdout);
    let printed = wolfpack(&["open", link.trim()]).stdout;
    let mail = script("mail.txt", &format!("Look at this:\r\n> https://lab.example/{link}\r\nBye"));
    assert_eq!(wolfpack(&["open", &mail]).stdout, printed);
    for words in [&["open"][..], &["open", "-"]] {
        let output = with_stdin(words, link.as_bytes());
        assert_eq!((output.stdout, output.status.code()), (printed.clone(), Some(0)));
    }
    let nothing = wolfpack(&["open", &file]);
    assert_eq!(nothing.status.code(), Some(1));
    assert!(text(&nothing.stderr).contains("not a link"), "{}", text(&nothing.stderr));
}

#[test]
fn a_script_is_read_in_every_encoding_that_windows_writes() {
    let source = "# f\u{fc}r die Pr\u{fc}fung\r\n'done'\r\n";
    let utf_16 = source.encode_utf16().flat_map(u16::to_le_bytes).collect::<Vec<u8>>();
    let windows = source.chars().map(|letter| letter as u8).collect::<Vec<u8>>();
    for (bytes, said) in [(utf_16, ""), (windows, "standard input:1: not UTF-8")] {
        let output = with_stdin(&["run", "-"], &bytes);
        assert_eq!((text(&output.stdout).as_str(), output.status.code()), ("done\n", Some(0)));
        assert!(text(&output.stderr).contains(said), "{}", text(&output.stderr));
    }
    for (bytes, words) in [(b"\x7fELF", "line 1 is not text"), (b"PK\x03\x04", "it is a ZIP")] {
        let output = with_stdin(&["run", "-"], bytes);
        assert_eq!(output.status.code(), Some(1));
        assert!(text(&output.stderr).contains(words), "{}", text(&output.stderr));
    }
}

/// A run that would take days ends when its standard output is closed.
#[test]
fn the_program_stops_when_its_output_pipe_closes() {
    let file = script("empty.ps1", "Use-LabPreset empty\n");
    for words in [
        &["sweep", &file, "--seeds", "1..1000000000"][..],
        &["sweep", &file, "--seeds", "1..1000000000", "--json"],
    ] {
        let mut child = Command::new(env!("CARGO_BIN_EXE_wolfpack"))
            .args(words)
            .stdout(Stdio::piped())
            .spawn()
            .expect("the program was just built");
        let mut output = BufReader::new(child.stdout.take().expect("it is piped"));
        output.read_line(&mut String::new()).expect("it says something");
        drop(output);
        assert_eq!(child.wait().expect("it ends").code(), Some(0));
    }
}

#[test]
fn an_invalid_value_exits_with_1_wherever_it_is_detected() {
    for line in ["New-LabHost HV1 -Cores many", "New-LabNetwork LAN -Subnet LAN", "New-LabHost (' ' * 3)"] {
        let file = script("value.ps1", &format!("{line}\n"));
        let output = wolfpack(&["run", &file]);
        assert_eq!(output.status.code(), Some(1), "{line}: {}", text(&output.stderr));
    }
    let file = script("refused.ps1", "New-LabHost HV1 | Out-Null\nStart-LabHost HV1\n'on it goes'\n");
    assert_eq!(wolfpack(&["run", &file]).status.code(), Some(0), "what is refused now may be right later");
}

#[test]
fn a_one_year_wait_works_and_an_excessive_wait_is_refused_at_once() {
    let file = script("year.ps1", "Use-LabPreset empty\nWait-Lab 365d\n'a year later'\n");
    assert_eq!(text(&wolfpack(&["run", &file]).stdout), "a year later\n");
    let file = script("ages.ps1", "Use-LabPreset two-node-csv -Era 2008R2\nWait-Lab 36500d\n");
    let output = wolfpack(&["run", &file]);
    assert_eq!(output.status.code(), Some(1));
    assert!(
        text(&output.stderr).contains(":2:1: A script can advance simulated time by about"),
        "{}",
        text(&output.stderr)
    );
}

#[test]
fn a_broken_link_is_reported() {
    let output = wolfpack(&["open", "#r1.abc~defghi"]);
    assert_eq!(output.status.code(), Some(1));
    assert!(text(&output.stderr).contains("damaged"), "{}", text(&output.stderr));
}

#[test]
fn an_argument_that_is_neither_a_link_nor_a_file_is_reported() {
    let output = wolfpack(&["open", "zzz"]);
    assert_eq!(output.status.code(), Some(1));
    assert!(text(&output.stderr).contains("'zzz' is neither a link nor a file"), "{}", text(&output.stderr));
}

#[test]
fn an_unknown_command_prints_a_one_line_error() {
    let output = wolfpack(&["explode"]);
    assert_eq!(output.status.code(), Some(2));
    let said = text(&output.stderr);
    assert!(said.lines().count() == 1 && said.contains("'explode'"), "{said}");
    let help = wolfpack(&["--help"]);
    assert_eq!(help.status.code(), Some(0));
    assert!(text(&help.stdout).contains("wolfpack run FILE.ps1"));
}

/// Two nodes without a witness under dynamic votes: N1 is the one that counts, N2 is not.
const TWO_NODES: &str =
    "Use-LabPreset cluster -Nodes 2 -Witness None -Era 2012R2\nNew-LabRole VM1 -Node N1\n";

#[test]
fn the_explore_command_lists_failures_that_cause_an_outage() {
    let file = script("explore.ps1", TWO_NODES);
    let output = wolfpack(&["explore", &file, "--json"]);
    assert_eq!(output.status.code(), Some(0), "{}", text(&output.stderr));
    let rows: serde_json::Value = serde_json::from_slice(&output.stdout).expect("it is JSON");
    let rows = rows.as_array().expect("an array");
    let gone = |failure: &str, service: &str| {
        rows.iter().any(|row| row["Failure"] == failure && row["Service"] == service && row["Back"] == false)
    };
    assert!(gone("ArrayDown ARRAY1", "VM1"));
    assert!(!rows.iter().any(|row| row["Failure"] == "HostPowerLost N2" && row["Service"] == "VM1"));
    let plain = wolfpack(&["explore", &file]);
    assert_eq!(text(&plain.stdout).lines().count(), rows.len() + 2, "{}", text(&plain.stdout));
    assert!(text(&plain.stderr).contains("wolfpack: tried "));
}

#[test]
fn the_sweep_command_continues_after_a_failed_seed() {
    let file = script("sweep.ps1", TWO_NODES);
    let output = wolfpack(&["sweep", &file, "--seeds", "1..5", "--shard", "2/2"]);
    let said = text(&output.stdout);
    assert_eq!(output.status.code(), Some(0), "{}", text(&output.stderr));
    let lines: Vec<&str> = said.lines().collect();
    assert!(
        matches!(lines[..], [two, four] if two.starts_with("Seed=2  Digest=") && four.starts_with("Seed=4  "))
    );
    let file = script("sweep-bad.ps1", "Use-LabPreset two-node-csv -Era 2008R2\nGet-Nonsense\n");
    let output = wolfpack(&["sweep", &file, "--seeds", "1..2", "--json"]);
    let rows: serde_json::Value = serde_json::from_slice(&output.stdout).expect("it is JSON");
    assert_eq!((rows.as_array().map(Vec::len), output.status.code()), (Some(2), Some(1)));
    assert!(rows[1]["Error"].as_str().is_some_and(|error| error.contains("Get-Nonsense")));
    let output = wolfpack(&["sweep", &file, "--seeds", "1..2"]);
    assert_eq!(text(&output.stdout).lines().count(), 2, "{}", text(&output.stdout));
    let quiet = script("quiet.ps1", "Use-LabPreset empty\n");
    let output = wolfpack(&["sweep", &quiet, "--seeds", "1..1"]);
    assert!(text(&output.stdout).contains("  LostSeconds=0  "), "{}", text(&output.stdout));
}

#[test]
fn a_refused_command_reports_the_actual_reason() {
    for (script, sentence) in [
        ("Move-LabCloudInstance VM1 HV13", "The server already lists VM1 on that host."),
        ("Set-LabMigrationPolicy -MaxBandwidth 4000000TB", "The bandwidth limit is too high."),
    ] {
        let said = text(&wolfpack(&["-c", script, "--preset", "cloud"]).stderr);
        assert!(said.contains(sentence), "{said}");
    }
}

#[test]
fn the_largest_seeds_are_printed_exactly() {
    let file = script("large-seed.ps1", "Use-LabPreset two-node-csv -Era 2008R2\n");
    let last = u64::MAX.to_string();
    let output = wolfpack(&["sweep", &file, "--seeds", &format!("{last}..{last}")]);
    assert!(text(&output.stdout).starts_with(&format!("Seed={last}  Digest=")), "{}", text(&output.stdout));
}

#[test]
fn a_link_is_found_inside_other_text() {
    let link = text(&with_stdin(&["link", "-"], b"New-LabHost A").stdout);
    let link = link.trim();
    for given in [
        link.replace('#', "%23"),
        format!("[run](https://lab.example/{link})."),
        format!("lab.example/{link}"),
    ] {
        assert!(text(&wolfpack(&["open", &given]).stdout).contains("New-LabHost A"), "{given}");
    }
}

#[test]
fn the_lesson_test_command_accepts_a_chapter_name() {
    let tested = wolfpack(&["lesson", "test", "first-steps", "no-such-chapter"]);
    assert!(text(&tested.stdout).contains("first-steps, A host dies"), "{}", text(&tested.stdout));
    assert!(text(&tested.stderr).contains("it is not a name from `wolfpack lesson list` either"));
}

#[test]
fn a_lesson_file_can_be_tested_packed_and_marked() {
    let lesson = concat!(env!("CARGO_MANIFEST_DIR"), "/../../docs/scripts/sql1.lesson.md");
    let wrong = script("wrong.lesson.md", "---\nminutes: soon\n---\n");
    let tested = wolfpack(&["lesson", "test", &wrong, lesson]);
    assert!(text(&tested.stderr).contains("wrong.lesson.md:2: minutes: 'soon'"));
    assert!(text(&tested.stdout).contains("ok (variants: 3") && tested.status.code() == Some(1));

    let (lab, out) = (
        script("lab.html", "<nav id=\"packed\" hidden=\"\"></nav>"),
        concat!(env!("CARGO_TARGET_TMPDIR"), "/pack"),
    );
    let packed =
        wolfpack(&["lesson", "pack", lesson, "--site", "https://lab.example/", "--out", out, "--lab", &lab]);
    assert_eq!((text(&packed.stdout).lines().count(), text(&packed.stderr)), (4, String::new()));

    let links = format!("{out}/links.csv");
    let own = wolfpack(&["mark", lesson, &links, "--table", "class", "--csv"]);
    assert_eq!((text(&own.stderr).matches("contains no work").count(), own.status.code()), (3, Some(0)));

    let table = fs::read_to_string(&links).expect("it was written");
    let mut saved = lab_lessons::Saved::read(table.lines().last().unwrap()).expect("it is a link");
    saved.learner = "P1".into();
    let hand_in = script("untouched.txt", &saved.link().expect("it is small"));
    let marked = wolfpack(&["mark", lesson, &wrong, &hand_in, "--csv"]);
    let last = format!("P1,3,0,2,0,0,,SQL1 does not come back,0,0,0,1,,\"{hand_in}, line 1\",0\r\n");
    assert!(text(&marked.stdout).ends_with(&last), "{}", text(&marked.stdout));
    assert!(text(&marked.stderr).contains("holds no hand-in") && marked.status.code() == Some(1));

    let said = text(&wolfpack(&["mark", "course", lesson, &hand_in]).stderr);
    assert!(said.contains("put --with before it") && said.contains("use --with FILE"), "{said}");
    assert!(text(&wolfpack(&["open", &links]).stderr).contains("`wolfpack mark`"));
}

#[test]
fn a_failure_that_takes_two_services_down_is_counted_once() {
    let found = wolfpack(&["explore", "-c", "", "--preset", "two-node-csv"]);
    let rows =
        text(&found.stdout).lines().filter(|line| line.contains("SQL1") || line.contains("WEB1")).count();
    // Four faults of the storage path only make the VMs wait for their disk.
    assert_eq!(rows, 28);
    assert!(text(&found.stderr).contains("; 15 take a service down"), "{}", text(&found.stderr));
}

#[test]
fn marking_warns_of_a_truncated_link_even_if_the_table_has_no_notes() {
    let cut = script("cut-hand-in.txt", "Anna\tMonday\t2 lessons\t#x1.Y2BgYHHMy0tk");
    for table in ["class", "ideas"] {
        let marked = wolfpack(&["mark", "course", &cut, "--table", table, "--csv"]);
        assert!(
            text(&marked.stderr).contains("Anna: The link is cut off") && marked.status.code() == Some(1)
        );
    }
}

/// The ZIP is deflated, and holds the first hand-in of a whole course, once as a file and once in a web page.
#[test]
fn a_zip_of_hand_ins_becomes_a_class_table_that_excel_reads() {
    let zip = concat!(env!("CARGO_MANIFEST_DIR"), "/../../tests/links/course-hand-in-v1.zip");
    let out = script("class.csv", "");
    let marked = wolfpack(&["mark", "course", zip, "--table", "class", "--commas", "--out", &out]);
    assert_eq!((text(&marked.stderr).as_str(), marked.status.code()), ("", Some(0)));
    let csv = fs::read_to_string(&out).expect("it was written");
    assert!(
        csv.starts_with("\u{feff}Name,") && csv.ends_with("Solutions,Notes\r\nP01 Ä,2,2,5,9,9,9,9,0,0,\r\n"),
        "{csv}"
    );
}

#[test]
fn the_whole_course_is_packed_as_one_scorm_package() {
    let lab = script("set-lab.html", "<nav id=\"packed\" hidden=\"\"></nav>");
    let out = concat!(env!("CARGO_TARGET_TMPDIR"), "/set");
    let pack = |words: &[&str]| {
        text(&wolfpack(&[&["lesson", "pack", "--out", out, "--lab", &lab], words].concat()).stdout)
    };
    assert!(pack(&["course", "--files", "scorm"]).trim().ends_with("scorm12.zip"));

    let listed = text(&wolfpack(&["lesson", "list"]).stdout);
    let chapter =
        listed.lines().nth(1).and_then(|line| line.split_whitespace().next()).expect("it has chapters");
    let own = concat!(env!("CARGO_MANIFEST_DIR"), "/../../docs/scripts/sql1.lesson.md");
    let links = |words: &[&str]| {
        pack(&[words, &["--site", "https://lab.example/lab", "--files", "links"]].concat());
        fs::read_to_string(format!("{out}/links.csv")).expect("it was written")
    };
    assert!(
        links(&[chapter, own, "--title", "Monday", "--short", "day1"])
            .contains("1,https://lab.example/lab/#set-day1\r")
    );
    let set =
        lab_lessons::LessonSet::read(&links(&[&format!("{out}/day1.set.txt")])).expect("it holds the link");
    assert_eq!((set.title.as_str(), set.members()[0].name), ("Monday", Some("moving-a-vm")));
    links(&["moving-a-vm", own, "--title", "Tuesday", "--short", "day2"]);
    let tested = text(&wolfpack(&["lesson", "test", &format!("{out}/day2.set.txt")]).stdout);
    assert_eq!(tested.matches(": ok (").count(), 2, "{tested}");
}

#[test]
fn a_lesson_that_is_too_large_to_hand_out_fails_its_test() {
    let lesson = include_str!("../../../../docs/scripts/sql1.lesson.md");
    let file = script("large.lesson.md", &format!("{lesson}\n{}", "One more line.\n".repeat(75_000)));
    let out = concat!(env!("CARGO_TARGET_TMPDIR"), "/large");
    for words in [
        &["lesson", "test", &file][..],
        &["lesson", "pack", &file, "--site", "https://lab.example/", "--out", out],
    ] {
        let output = wolfpack(words);
        assert!(text(&output.stderr).contains("The lesson is too large"), "{}", text(&output.stderr));
        assert_eq!(output.status.code(), Some(1));
    }
}

#[test]
fn the_script_of_an_import_warns_at_most_once_for_each_host() {
    let nodes = script("two-nodes.csv", "Name,State\nN1,Up\nN2,Up\n");
    let script = wolfpack(&["import", &nodes, "--script"]).stdout;
    assert!(script.ends_with(b"\n"), "commands can be appended");
    let built = with_stdin(&["run", "-"], &script);
    assert_eq!(built.status.code(), Some(0));
    assert!(text(&built.stderr).lines().count() <= 2, "{}", text(&built.stderr));
}

#[test]
fn the_script_and_the_report_of_an_import_say_what_the_lab_leaves_out() {
    let farm = r#"{"Cluster": {"Name": "FARM", "DrainOnShutdown": 0},
        "Nodes": [{"Name": "N1", "State": "Up"}, {"Name": "N2", "State": "Up"}],
        "Groups": [{"Name": "shop", "GroupType": 111, "OwnerNode": "N1", "State": "Online"}]}"#;
    let file = script("no-drain.json", farm);
    for (option, start) in [("--script", "# "), ("--report", "\n")] {
        let output = wolfpack(&["import", &file, option]);
        assert!(
            text(&output.stdout).contains(&format!("{start}DVDs and ISO files are not checked")),
            "{option}"
        );
    }
    assert!(
        text(&wolfpack(&["import", &file, "--script"]).stdout).contains("(Get-Cluster).DrainOnShutdown = 0")
    );
}

#[test]
fn an_import_cites_source_lines_and_explains_unusable_files() {
    let nodes = script("nodes.csv", "Name,State\nN1,Up\nN2,Up\n");
    let archive = script("logs.zip", "PK\x03\x04");
    let both = wolfpack(&["import", &nodes, &archive]);
    assert!(text(&both.stdout).contains(&format!("N2, state Up [{nodes}:3]")));
    assert!(text(&both.stderr).contains("too damaged to unpack"));
    assert_eq!(both.status.code(), Some(0));
    assert_eq!(wolfpack(&["import", &archive]).status.code(), Some(1));
    assert!(text(&wolfpack(&["import", &nodes, "--json"]).stdout).contains(r#""name": "N2""#));
    assert_eq!(wolfpack(&["import", &nodes, "--json", "--script"]).status.code(), Some(2));
}
