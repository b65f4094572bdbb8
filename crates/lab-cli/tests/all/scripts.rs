//! A script as it comes: its lab, its arguments, its questions and its gaps; and the prompt.

use std::io::{BufRead, BufReader};
use std::process::{Command, Stdio};

use crate::folder::{Folder, WOLFPACK};

#[test]
fn a_script_runs_on_a_node_with_its_arguments_and_answers() {
    let folder = Folder::new("foreign");
    folder
        .write("a.ps1", "param($Name, [switch]$Force)\n\"$Name $Force $env:COMPUTERNAME\"\nRead-Host Node\n");
    for line in [
        "run a.ps1 --preset cluster --on N2 -- -Name x -Force",
        "run a.ps1 -Name x --preset cluster -Force --on N2",
    ] {
        let words: Vec<&str> = line.split(' ').collect();
        assert_eq!(folder.answer(&words, "N1\r\n"), ("x True N2\nN1\n".into(), "Node: N1\n".into(), 0));
    }
    folder.write("plain.ps1", "1");
    folder.assert_refuses("run plain.ps1 -x", 2, "takes no arguments; leave out '-x'");
    folder.assert_refuses("run plain.ps1 --dir=", 2, "--dir takes the name of a folder");
    folder.assert_refuses("run plain.ps1 --preset cluster --era 2030", 2, "--era: There is no version");
    folder.assert_refuses("run plain.ps1 --preset clutser --json", 2, "Did you mean cluster?");
    folder.assert_refuses("run plain.ps1 --preset cluster --on HV1", 2, "--on: There is no host named 'HV1'");
}

#[test]
fn a_comma_separated_argument_becomes_a_list_unless_it_is_quoted() {
    let folder = Folder::new("lists");
    folder.write("a.ps1", "param([string[]]$Set) $Set -join '|'");
    for (given, seen) in [("a,b", "a|b\n"), ("'a,b'", "a,b\n")] {
        assert_eq!(folder.answer(&["run", "a.ps1", "-Set", given], "").0, seen);
    }
}

#[test]
fn a_preset_defaults_to_a_current_windows_version() {
    let folder = Folder::new("era");
    let build = |words: &[&str]| {
        folder.answer(&[&["-c", "(Get-ClusterNode)[0].BuildNumber", "--preset"], words].concat(), "").0
    };
    assert_eq!(build(&["cluster"]), "20348\n");
    assert_eq!(build(&["cluster", "--era", "2016"]), "14393\n");
    assert_eq!(build(&["cluster -Nodes 1 -Era 2016"]), "14393\n");
    assert_eq!(folder.prints("-c 1 --preset empty"), "1\n");
}

#[test]
fn a_run_ends_with_a_summary_of_unsaved_files_and_gaps() {
    let folder = Folder::new("gaps");
    let script = "try { Add-Type Nothing } catch { }; 'x' > report.txt; 'done'";
    for (words, status) in [(&["-c", script][..], 3), (&["-c", script, "--strict"], 1)] {
        let (printed, said, code) = folder.answer(words, "");
        assert_eq!((printed.as_str(), code), ("done\n", status));
        let (files, gaps) = said.split_once("This run met 1 gap").expect("the list is there");
        assert!(
            files.contains("report.txt was not saved")
                && files.contains("--dir")
                && files.matches("WARNING: Gap in the lab").count() == 1
                && gaps.contains("Add-Type"),
            "{said}"
        );
    }
    assert!(!folder.0.join("report.txt").exists());
}

#[test]
fn every_kind_of_gap_exits_with_status_3() {
    let folder = Folder::new("gap-status");
    let statuses = |script: &str| {
        [&[][..], &["--allow-gaps"], &["--strict"]]
            .map(|flag| folder.answer(&[&["-c", script], flag].concat(), "").2)
    };
    for script in [
        "$PROFILE",
        "[Net.WebClient]::new()",
        "Get-ADUser ann",
        "Add-Type Nothing",
        "try { Get-Nonsense } catch { }",
        "$PROFILE; exit 0",
    ] {
        assert_eq!(statuses(script), [3, 0, 1], "{script}");
    }
    for script in ["$PROFILE; 1 / 0", "$PROFILE; throw 'no'", "Get-Nonsense", "Get-Dtae"] {
        assert_eq!(statuses(script), [1; 3], "{script}");
    }
    assert_eq!(statuses("$PROFILE; exit 7"), [7; 3]);
    folder.assert_refuses("run -c 1 --strict --allow-gaps", 2, "choose one");
}

#[test]
fn a_failed_drain_fails_the_run_only_if_the_script_stops_on_errors() {
    let folder = Folder::new("drain-status");
    for (action, status) in [("Continue", 0), ("Stop", 1)] {
        let script = format!(
            "Set-ClusterOwnerNode -Resource 'Virtual Machine SQL1' -Owners HV1
            Suspend-ClusterNode HV1 -Drain -Wait -ErrorAction {action}"
        );
        let (_, said, code) = folder.answer(&["-c", &script, "--preset", "two-node-csv"], "");
        assert!(code == status && said.contains("drain of HV1 failed"), "{code} {said}");
    }
}

#[test]
fn a_failed_seed_outranks_a_gap_in_the_exit_code_of_sweep_and_merge() {
    let folder = Folder::new("gap-seeds");
    // The second seed finds the file of the first.
    folder.write("a.ps1", "if (Test-Path seen) { exit 7 }; 1 > seen; $PROFILE");
    for (seeds, status) in [("1..1", 3), ("1..2", 7)] {
        let sweep = |more: &str| {
            std::fs::remove_file(folder.0.join("seen")).ok();
            folder.call(&format!("sweep a.ps1 --dir . --seeds {seeds}{more}")).status.code()
        };
        assert_eq!([sweep(""), sweep(" --for-merge --out shard.txt")], [Some(status), Some(0)]);
        assert_eq!(folder.call("merge shard.txt").status.code(), Some(status));
    }
}

#[test]
fn a_script_may_end_by_restarting_its_own_host() {
    let folder = Folder::new("last-line");
    for (script, status) in [
        ("Restart-Computer -Force # Done.\n", 0),
        ("function Finish { shutdown /r /t 0 }; try { Finish } finally { 'Restarting' >> log.txt }", 0),
        ("Stop-Computer $env:COMPUTERNAME -Force; 'Stopping'", 0),
        ("Restart-Computer -Force; Start-Sleep 300; 'Back'", 1),
        ("'HV1', 'HV2' | ForEach-Object { Restart-Computer $_ -Force }", 1),
        ("Restart-Computer HV1 -Wait", 1),
    ] {
        folder.write("a.ps1", script);
        let (_, said, code) =
            folder.answer(&["run", "a.ps1", "--preset", "two-node-csv", "--on", "HV1", "--strict"], "");
        assert_eq!(code, status, "{said}");
    }
}

#[test]
fn every_seed_of_a_sweep_receives_the_same_prompt_answers() {
    let folder = Folder::new("seeds");
    let (_, said, status) =
        folder.answer(&["sweep", "-c", "exit [int](Read-Host) - 7", "--seeds", "1..2"], "7\n");
    assert_eq!((said.as_str(), status), ("7\n", 0));
    for shard in ["1/2 --out 1.txt", "2/2 --out 2.txt --preset empty"] {
        let line = format!("sweep -c 1 --seeds 1..2 --for-merge --shard {shard}");
        assert_eq!(folder.answer(&line.split(' ').collect::<Vec<_>>(), "").2, 0);
    }
    folder.assert_refuses("merge 1.txt 2.txt", 1, "(-c and -c) or options");
}

#[test]
fn piped_output_has_colour_only_on_request_and_files_never_do() {
    let folder = Folder::new("colour");
    let script = "Write-Host up -ForegroundColor Green; Write-Warning low";
    assert_eq!(folder.answer(&["-c", script], ""), ("up\n".into(), "WARNING: low\n".into(), 0));
    let (printed, said, _) = folder.answer(&["-c", script, "--color", "always"], "");
    assert!(printed.starts_with("\x1b[92mup") && said.starts_with("\x1b[33mWARNING"), "{printed:?} {said:?}");
    folder.answer(&["-c", script, "--color=always", "--out", "a.txt"], "");
    assert_eq!(folder.read("a.txt"), "\u{feff}up\n");
}

#[test]
fn the_interactive_console_keeps_its_variables_after_an_error() {
    let typed = "$a = 2\nthrow 'no'\n1..2 |\n% { $_ * $a }\nRead-Host\nanswer\nexit 3\n'never'\n";
    let (printed, said, status) = Folder::new("prompt").answer(&["console"], typed);
    assert_eq!((printed.as_str(), status), ("2\n4\nanswer\n", 3));
    assert!(said.starts_with("ERROR: no"), "{said}");
}

#[test]
fn no_arguments_print_help_and_each_shell_gets_completions() {
    let folder = Folder::new("help");
    assert_eq!(folder.answer(&[], ""), (String::new(), folder.prints("--help"), 2));
    for shell in ["bash", "zsh", "fish", "powershell", "elvish"] {
        assert!(folder.prints(&format!("completions {shell}")).contains("for-merge"), "{shell}");
    }
}

#[test]
fn a_script_warning_that_resembles_a_gap_warning_is_still_shown() {
    let (_, said, _) =
        Folder::new("own-warning").answer(&["-c", "$PROFILE; Write-Warning 'Gap in the lab: mine'"], "");
    let (gap, rest) = said.split_once('\n').expect("it has several lines");
    assert!(gap.starts_with("WARNING: Gap in the lab, line 1: The lab has no value for $PROFILE."), "{said}");
    assert!(rest.starts_with("WARNING: Gap in the lab: mine\nThis run met 1 gap"), "{said}");
}

#[test]
fn a_gap_is_reported_before_an_endless_script_is_killed() {
    let mut child = Command::new(WOLFPACK)
        .args(["-c", "while ($true) { $PROFILE; Write-Warning again; Start-Sleep 1 }"])
        .stdin(Stdio::null())
        .stderr(Stdio::piped())
        .spawn()
        .expect("it was just built");
    let first = BufReader::new(child.stderr.take().expect("it is piped")).lines().next();
    child.kill().ok();
    child.wait().expect("it was started");
    let first = first.expect("it warns").expect("it writes text");
    assert!(first.contains("Gap in the lab, line 1: The lab has no value for $PROFILE."), "{first}");
}

#[test]
fn a_sweep_warns_of_a_gap_only_once() {
    let (_, said, _) = Folder::new("gap-sweep").answer(&["sweep", "-c", "$PROFILE", "--seeds", "1..3"], "");
    assert_eq!(said.matches("WARNING: Gap in the lab").count(), 1, "{said}");
}

#[cfg(unix)]
#[test]
fn a_stopped_sweep_names_its_seed_and_keeps_older_files() {
    let folder = Folder::new("stopped");
    folder.write("in/old.txt", "old");
    folder.write("r.json", "old");
    let script =
        "if (Test-Path seen) { del old.txt; Write-Warning now; while ($true) { Start-Sleep 1 } }; 1 > seen";
    let mut child = Command::new(WOLFPACK)
        .args(["sweep", "-c", script, "--seeds", "1..9", "--dir", "in", "--json", "--out", "r.json"])
        .current_dir(&folder.0)
        .stdin(Stdio::null())
        .stdout(Stdio::piped())
        .stderr(Stdio::piped())
        .spawn()
        .expect("it was just built");
    let mut said = BufReader::new(child.stderr.take().expect("it is piped")).lines().map_while(Result::ok);
    assert_eq!(said.next().as_deref(), Some("WARNING: now"));
    Command::new("sh").args(["-c", &format!("kill -INT {}", child.id())]).status().expect("there is a shell");
    let said: String = said.collect();
    let output = child.wait_with_output().expect("it was started");
    assert!(said.contains("stopped at seed 2") && output.status.code() == Some(130), "{said}");
    assert!(crate::text(&output.stdout).contains("\"Seed\":1,\"Digest\""));
    assert_eq!([folder.read("in/old.txt"), folder.read("r.json")], ["old", "old"]);
}

#[test]
fn an_impossible_bandwidth_between_the_sites_is_a_mistake() {
    let words = ["-c", "Set-LabSiteLink -Bandwidth 0", "--preset", "two-sites"];
    assert_eq!(Folder::new("bandwidth").answer(&words, "").2, 1);
}

#[test]
fn known_differences_from_windows_fail_a_strict_run() {
    let folder = Folder::new("differences");
    for script in [
        r"Invoke-Command HV1 { 'x' | Set-Content C:\a.txt }; Invoke-Command HV2 { Test-Path C:\a.txt }",
        "Enter-PSSession HV1; hostname",
        "(New-TimeSpan -Minutes 5) -lt 600",
        "3, 1 | Sort-Object -Top 1",
    ] {
        folder.write("a.ps1", script);
        let (_, said, status) = folder.answer(&["run", "a.ps1", "--preset", "two-node-csv", "--strict"], "");
        assert_eq!((said.contains("met 1 gap"), status), (true, 1), "{script}: {said}");
    }
}

#[test]
fn the_id_of_a_node_is_text_in_a_script_and_a_number_in_the_json() {
    let script = "$node = Get-ClusterNode HV2; $node.Id -is [string]; $node";
    let (printed, ..) =
        crate::folder::Folder::new("id").answer(&["-c", script, "--preset", "two-node-csv", "--json"], "");
    assert!(printed.contains("true,") && printed.contains(r#""ID":2,"#), "{printed}");
}

#[test]
fn a_blind_run_starts_in_the_lab_that_another_script_has_broken() {
    let folder = Folder::new("blind");
    folder.write(
        "break.ps1",
        "Use-LabPreset cluster; $secret = 'N2'; Invoke-LabFault HostPowerLost $secret; Wait-Lab 5m",
    );
    let words =
        ["run", "--prepare", "break.ps1", "--blind", "-c", "\"$secret$((Get-ClusterNode N2).State)\""];
    assert_eq!(folder.answer(&words, ""), ("Down\n".into(), String::new(), 0));
}
