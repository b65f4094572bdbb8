//! The program as cmd and Windows PowerShell call it. These tests run on every system, and under Wine.

use std::process::Command;

use crate::folder::{Folder, WOLFPACK, native};
use crate::text;

const LESSON: &str = include_str!("../../../../docs/scripts/sql1.lesson.md");
/// Its learner is "P01 Ä".
const HAND_INS: &[u8] = include_bytes!("../../../../tests/links/course-hand-in-v1.zip");
const GREETING: &str = "'Grüße'\r\n";
const NODES: &str = "Name,State\r\nKöln1,Up\r\nKöln2,Up\r\n";

/// What the `>` of Windows PowerShell makes of a text.
fn redirected(text: &str) -> Vec<u8> {
    let lines: String = text.lines().map(|line| format!("{line}\r\n")).collect();
    format!("\u{feff}{lines}").encode_utf16().flat_map(u16::to_le_bytes).collect()
}

#[test]
fn a_wildcard_lists_lessons_in_name_order() {
    let folder = Folder::new("lessons");
    for name in ["b/2.lesson.md", "a/ü.lesson.md", "b/1.lesson.md"] {
        folder.write(name, LESSON);
    }
    folder.write("a/notes.md", "");
    folder.write("a/.hidden.lesson.md", "");
    let tested = folder.prints("lesson test ?/*.lesson.md");
    let names: Vec<_> = tested.lines().filter_map(|line| Some(line.split_once(": ok")?.0)).collect();
    assert_eq!(names, ["a/ü.lesson.md", "b/1.lesson.md", "b/2.lesson.md"].map(native));
}

#[test]
fn every_command_refuses_a_wildcard_with_no_match_or_too_many() {
    let folder = Folder::new("matches");
    for call in ["run", "link", "explore", "merge", "import", "lesson test", "mark course"] {
        folder.assert_refuses(&format!("{call} *.txt"), 1, "*.txt cannot be read: no file matches");
    }
    // Its words differ by system, because it first says that this is no link.
    folder.assert_refuses("open *.txt", 1, "*.txt");
    folder.assert_refuses(
        "lesson pack *.md --files lab --out out",
        1,
        "*.md cannot be read: no file matches",
    );
    folder.write("a.ps1", GREETING);
    assert_eq!(folder.prints("run *.ps1"), "Grüße\n");
    folder.write("b.ps1", GREETING);
    folder.assert_refuses("run *.ps1", 2, "matches 2 files, such as a.ps1 and b.ps1");
}

#[test]
fn a_wildcard_without_a_match_does_not_stop_the_other_hand_ins() {
    let folder = Folder::new("others");
    folder.write("a.zip", HAND_INS);
    let marked = folder.call("mark course *.txt *.zip --csv");
    assert_eq!(text(&marked.stdout), folder.prints("mark course a.zip --csv"));
    assert!(text(&marked.stderr).contains("*.txt cannot be read") && marked.status.code() == Some(1));
}

#[cfg(unix)]
#[test]
fn an_existing_file_name_is_not_treated_as_a_wildcard() {
    let folder = Folder::new("literal");
    folder.write("why?.ps1", "1");
    folder.write("why2.ps1", "2");
    assert_eq!(folder.prints("run why?.ps1"), "1\n");
}

#[test]
fn the_out_option_writes_ascii_or_adds_a_byte_order_mark() {
    let folder = Folder::new("out");
    folder.write("a.ps1", redirected(GREETING));
    folder.write("nodes.csv", NODES);
    folder.write("a.lesson.md", LESSON);
    folder.prints("link a.ps1 --out link.txt");
    folder.prints("sweep a.ps1 --seeds 1..2 --for-merge --out shard.txt");
    assert_eq!(folder.read("link.txt"), folder.prints("link a.ps1"));
    assert_eq!(folder.read("shard.txt"), folder.prints("sweep a.ps1 --seeds 1..2 --for-merge"));
    for call in [
        "run a.ps1",
        "open link.txt",
        "explore a.ps1 --preset two-node-csv",
        "sweep a.ps1 --seeds 1..2",
        "merge shard.txt",
        "import nodes.csv",
        "lesson test a.lesson.md",
        "lesson list",
    ] {
        assert_eq!(folder.prints(&format!("{call} --out result.txt")), "");
        assert_eq!(folder.read("result.txt"), format!("\u{feff}{}", folder.prints(call)), "{call}");
    }
    folder.prints("run a.ps1 --json --out result.json");
    assert_eq!(folder.read("result.json"), "[\n\"Gr\\u00fc\\u00dfe\"\n]\n");
}

#[test]
fn the_out_option_never_destroys_an_input_or_an_older_result() {
    let folder = Folder::new("keeps");
    folder.write("a.ps1", GREETING);
    folder.write("exports/nodes.txt", NODES);
    folder.write("old.txt", "old");
    folder.assert_refuses("run a.ps1 --out ./a.ps1", 2, "would overwrite");
    folder.assert_refuses("import exports --out exports/nodes.txt", 2, "would overwrite");
    folder.assert_refuses("run missing.ps1 --out old.txt", 1, "missing.ps1 cannot be read");
    folder.assert_refuses("run a.ps1 --out exports", 1, "it is a folder");
    folder.assert_refuses("run a.ps1 --out new/a.txt", 1, "its folder does not exist");
    folder.assert_refuses("explore a.ps1 --out a.csv", 2, "not a CSV");
    folder.assert_refuses("explore a.ps1 --out a.json", 2, "--json");
    assert_eq!(
        ["a.ps1", "exports/nodes.txt", "old.txt"].map(|name| folder.read(name)),
        [GREETING, NODES, "old"]
    );
}

#[test]
fn marks_with_umlauts_and_links_become_csv_files_for_excel() {
    let folder = Folder::new("marks");
    folder.write("Abgaben/Müller.zip", HAND_INS);
    folder.write("a.lesson.md", LESSON);
    for (option, sign) in [("--commas", ','), ("--semicolons", ';')] {
        folder.prints(&format!("mark course Abgaben/M*.zip {option} --out Noten.csv"));
        let marks = folder.read("Noten.csv");
        assert!(marks.starts_with(&format!("\u{feff}Name{sign}")), "{marks}");
        assert!(marks.contains(&format!("\r\nP01 Ä{sign}")), "{marks}");

        folder.prints(&format!(
            "lesson pack a.*.md --site https://lab.example/ --files links {option} --out out"
        ));
        assert!(folder.read("out/links.csv").starts_with(&format!("\u{feff}Variant{sign}Link\r\n1{sign}")));
    }
    folder.prints("lesson pack a.lesson.md --site https://lab.example/ --files links --out out");
    assert!(folder.read("out/links.csv").starts_with("Variant,Link\r\n1,"), "programs read it");
}

#[test]
fn output_redirected_by_windows_powershell_can_be_read_back() {
    let folder = Folder::new("redirected");
    folder.write("a.ps1", GREETING);
    for shard in 1..=2 {
        let call = ["sweep", "a.ps1", "--seeds", "1..4", "--for-merge", "--shard", &format!("{shard}/2")];
        let output = Command::new(WOLFPACK).args(call).current_dir(&folder.0).output().unwrap();
        folder.write(&format!("shard{shard}.txt"), redirected(&text(&output.stdout)));
    }
    assert_eq!(folder.prints("merge shard?.txt"), folder.prints("sweep a.ps1 --seeds 1..4"));

    folder.write("link.txt", redirected(&folder.prints("link a.ps1")));
    assert!(folder.prints("open link.txt").contains("Use-LabPreset"));

    folder.write("exports/nodes.csv", redirected(NODES));
    assert!(folder.prints("import exports/*.csv").contains("Köln2"));

    let all = include_str!("../../../../tests/links/hand-ins-v1.txt");
    let hand_ins = &lab_effort::sample(all.split_inclusive('\n'), 20).collect::<String>();
    folder.write("hand-ins.txt", hand_ins);
    let marks = folder.prints("mark course hand-ins.txt --csv");
    folder.write("hand-ins.txt", redirected(hand_ins));
    assert_eq!(folder.prints("mark course hand-ins.txt --csv"), marks);
}

#[test]
fn a_path_may_be_longer_than_260_characters() {
    let folder = Folder::new("long");
    let deep = ["a folder with a long name".replace(' ', "-").as_str(); 11].join("/");
    folder.write(&format!("{deep}/a.ps1"), GREETING);
    folder.prints(&format!("run {deep}/*.ps1 --out {deep}/result.txt"));
    assert_eq!(folder.read(&format!("{deep}/result.txt")), "\u{feff}Grüße\n");
}

#[cfg(windows)]
mod only_windows {
    use std::fs;
    use std::os::windows::fs::OpenOptionsExt;
    use std::os::windows::process::CommandExt;

    use super::*;

    #[test]
    fn a_quoted_folder_may_end_in_a_backslash() {
        let folder = Folder::new("quotes");
        folder.write("my exports/nodes.csv", NODES);
        let typed = |line| Command::new(WOLFPACK).raw_arg(line).current_dir(&folder.0).output().unwrap();
        assert!(text(&typed(r#"import ".\my exports\" --json"#).stdout).contains("\"Köln1\""));
        let twice = typed(r#"import "my exports\" "my exports\""#);
        assert!(text(&twice.stderr).contains("without its last backslash"), "{}", text(&twice.stderr));
    }

    #[test]
    fn the_working_folder_accepts_every_windows_path_form() {
        let folder = Folder::new("working");
        folder.write("my files/in/tools/a.ps1", r"$PSScriptRoot; 1 >> .\tools\log.txt; 2 > ..\up.txt");
        let whole = format!(r"{}\my files\in", folder.0.display());
        for dir in
            [r"my files\in", r".\My Files\in\", r"my files\in\tools\..", &whole, &format!(r"\\?\{whole}")]
        {
            let line = format!(r#"run "my files\in\tools\a.ps1" --dir "{dir}" --strict"#);
            let output = Command::new(WOLFPACK).raw_arg(line).current_dir(&folder.0).output().unwrap();
            assert_eq!(text(&output.stdout), "C:\\Work\\tools\n", "{dir}: {}", text(&output.stderr));
        }
        assert_eq!(folder.read("my files/in/tools/log.txt"), "1\n".repeat(5));
        assert!(!folder.0.join(r"my files\up.txt").exists());
    }

    #[test]
    fn a_verbatim_prefix_is_not_a_wildcard_and_wildcards_ignore_case() {
        let folder = Folder::new("verbatim");
        folder.write("a.ps1", GREETING);
        for name in ["a.ps1", "*.PS1"] {
            let path = format!(r"\\?\{}\{name}", folder.0.display());
            assert_eq!(
                text(&Command::new(WOLFPACK).args(["run", &path]).output().unwrap().stdout),
                "Grüße\n"
            );
        }
    }

    #[test]
    fn an_output_file_name_that_windows_forbids_is_refused() {
        let folder = Folder::new("names");
        folder.write("a.ps1", GREETING);
        folder.assert_refuses("run a.ps1 --out aux.txt", 1, "reserves the name AUX");
        folder.assert_refuses("run a.ps1 --out 12:30.txt", 1, "allows no :");
        let mut exclusive = fs::OpenOptions::new();
        let _in_excel =
            exclusive.write(true).create(true).share_mode(0).open(folder.0.join("open.txt")).unwrap();
        folder.assert_refuses("run a.ps1 --out open.txt", 1, "close it there");
    }
}

#[test]
fn the_out_option_refuses_to_overwrite_a_file_that_the_script_reads() {
    let folder = Folder::new("reads");
    folder.write("d/v.txt", "old");
    folder.write("reads.ps1", "'Report'; Get-Content V.txt");
    folder.write("broken.ps1", "throw 'no'");
    folder.write("other.ps1", "'new'");
    folder.assert_refuses("run reads.ps1 --dir d --out d/v.txt", 2, "would overwrite");
    folder.assert_refuses("run broken.ps1 --json --out d/v.txt", 1, "no");
    assert_eq!(folder.read("d/v.txt"), "old");
    folder.prints("run other.ps1 --dir d --out d/v.txt");
    assert_eq!(folder.read("d/v.txt"), "\u{feff}new\n");
}

#[test]
fn the_out_option_replaces_a_file_only_after_a_clean_run() {
    let folder = Folder::new("success");
    folder.write("r.txt", "old");
    folder.write("hand-ins.zip", HAND_INS);
    for (words, status) in [
        (&["-c", "'half'; throw 'no'"][..], 1),
        (&["-c", "'untested'; $PROFILE"], 3),
        (&["-c", "'untested'; $PROFILE", "--allow-gaps"], 1),
        (&["-c", "Get-ClusterGroup NOPE; 'partial'", "--preset", "two-node-csv"], 1),
        (&["-c", "Write-Error no"], 1),
        (&["-c", "$x = 1"], 0),
        (&["sweep", "-c", "throw 'no'", "--seeds", "1..2"], 1),
        (&["mark", "course", "hand-ins.zip", "r.zip"], 1),
    ] {
        let (printed, said, code) = folder.answer(&[words, &["--out", "r.txt"]].concat(), "");
        assert_eq!((folder.read("r.txt").as_str(), code), ("old", status), "{words:?}");
        assert!(said.contains("r.txt was not replaced"), "{said}");
        assert_eq!(printed, folder.answer(words, "").0);
    }
    folder.write("photo", b"\xff\xd8\xff\0");
    folder.assert_refuses("run -c 1 --out photo", 1, "not a text file");
    folder.assert_refuses("run -c 1 --out thesis.docx", 2, "plain text");
    folder.prints("run -c 1 --out r.txt");
    assert_eq!(folder.read("r.txt"), "\u{feff}1\n");
}

#[test]
fn packing_does_not_overwrite_another_set() {
    let folder = Folder::new("other-set");
    let pack = |words: &str| format!("lesson pack {words} --site https://lab.example/ --files links --out .");
    for (first, other, same) in [
        (
            "moving-a-vm --title A --short a",
            "a-host-dies --title B --short a",
            "a-host-dies --title A --short a",
        ),
        (
            "moving-a-vm a-host-dies --short b",
            "a-host-dies moving-a-vm --short b",
            "moving-a-vm a-host-dies --short b",
        ),
    ] {
        folder.prints(&pack(first));
        let files = || {
            [format!("{}.set.txt", &first[first.len() - 1..]), "links.csv".into()].map(|it| folder.read(&it))
        };
        let before = files();
        folder.assert_refuses(&pack(other), 2, "another lesson or set");
        assert_eq!(files(), before);
        folder.prints(&pack(same));
    }
}

#[test]
fn packing_preserves_source_files_and_solution_costs() {
    let folder = Folder::new("sources");
    let pack = |words: &str| format!("lesson pack {words} --site https://lab.example/ --files links --out .");
    folder.write("own.lesson.md", LESSON);
    folder.write("wolfpack.html", "lab");
    folder.assert_refuses(&pack("moving-a-vm --short own"), 2, "another lesson");
    folder.assert_refuses(
        "lesson pack moving-a-vm --files lab --lab wolfpack.html --out .",
        2,
        "would overwrite",
    );
    assert_eq!([folder.read("own.lesson.md"), folder.read("wolfpack.html")], [LESSON, "lab"]);
    for _ in 0..2 {
        folder.prints(&pack("moving-a-vm --short copy"));
    }
    folder.prints(&pack("moving-a-vm --solution-cost all --short a"));
    folder.prints(&pack("a-host-dies --solution-cost none --short b"));
    folder.assert_refuses(&pack("a.set.txt b.set.txt"), 2, "different solution costs");
    folder.prints(&pack("a.set.txt b.set.txt --solution-cost half"));
    folder.prints(&pack("b.set.txt own.lesson.md"));
}

#[test]
fn endless_recursion_ends_in_an_error() {
    let folder = Folder::new("recursion");
    folder.write("deep.ps1", "function f { echo (echo (echo (echo (f)))) }; f");
    assert!(text(&folder.call("run deep.ps1").stderr).contains("call depth overflow"));
}
