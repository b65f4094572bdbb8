//! `--dir`: real files inside the folder, and none outside it.

use std::fs;

use crate::folder::{Folder, native};

/// Runs the commands with `in` as their folder, and lets them delete. Returns standard output and standard error.
fn run(folder: &Folder, commands: &str) -> (String, String) {
    let (printed, said, _) = folder.answer(&["-c", commands, "--dir", "in", "--allow-delete"], "");
    (printed, said)
}

fn with_outside(test: &str) -> Folder {
    let folder = Folder::new(test);
    folder.write("in/own.txt", "own");
    folder.write("out/kept.txt", "outside");
    folder
}

/// Tries to read, list, write, copy, move and remove by this path, which would lead to the folder `out`.
fn assert_stays_inside(folder: &Folder, path: &str) {
    let commands = format!(
        r"$p = '{path}'; Get-Content $p\kept.txt; Get-ChildItem $p\* -Name; 1 > $p\kept.txt; 1 >> $p\kept.txt
        1 > $p\new.txt; Copy-Item own.txt $p\copy.txt; Move-Item own.txt $p\moved.txt; $null = mkdir $p\made
        Remove-Item $p\*"
    );
    let (printed, _) = run(folder, &commands);
    assert!(!printed.contains("outside") && !printed.contains("kept"), "{path}: {printed}");
    assert_eq!(fs::read_dir(folder.0.join("out")).expect("it is there").count(), 1, "{path}");
    assert_eq!([folder.read("out/kept.txt"), folder.read("in/own.txt")], ["outside", "own"], "{path}");
}

#[test]
fn a_script_reads_and_writes_files_on_the_real_disk() {
    let folder = Folder::new("real");
    let utf_16 = |text: &str| text.encode_utf16().flat_map(u16::to_le_bytes).collect::<Vec<u8>>();
    folder.write("in/Tools/a.ps1", r". $PSScriptRoot\LIB.ps1");
    folder.write("in/Tools/lib.ps1", "Get-Content nodes.txt, old.txt\n'N3' >> nodes.txt");
    folder.write("in/nodes.txt", utf_16("\u{feff}Köln\r\n"));
    folder.write("in/old.txt", b"M\xfcller");
    let (printed, _, status) = folder.answer(&["run", &native("in/Tools/a.ps1"), "--dir", "in"], "");
    assert_eq!((printed.as_str(), status), ("Köln\nMüller\n", 0));
    assert_eq!(fs::read(folder.0.join("in/nodes.txt")).unwrap(), utf_16("\u{feff}Köln\r\nN3\r\n"));
    folder.write("in/Tools/lib.ps1", "\nthrow 'late'");
    let (_, said) = run(&folder, r".\tools\a.ps1");
    assert!(said.to_lowercase().starts_with(&native("in/tools/lib.ps1:2:1: late")), "{said}");

    let commands = r"$null = mkdir logs\a; Copy-Item old.txt logs\a; Move-Item logs Kept; Rename-Item old.txt OLD.txt
        1, 2 | % { [pscustomobject]@{ N = $_ } | Export-Csv kept\n.csv -Append -NTI }; Remove-Item tools -Recurse
        (Get-ChildItem -Recurse -Name) -join ' '; (Select-String ller *.txt).Line";
    let listed = "Kept nodes.txt OLD.txt Kept\\a Kept\\n.csv Kept\\a\\old.txt\nMüller\n";
    assert_eq!(run(&folder, commands), (listed.into(), String::new()));
    assert_eq!(fs::read(folder.0.join("in/Kept/a/old.txt")).unwrap(), b"M\xfcller");
    assert_eq!(folder.read("in/Kept/n.csv"), "\"N\"\n\"1\"\n\"2\"\n");
}

#[test]
#[expect(clippy::disallowed_types, reason = "real files have real times")]
fn a_file_keeps_its_age_in_simulated_time() {
    let folder = with_outside("age");
    let file = fs::File::options().write(true).open(folder.0.join("in/own.txt")).unwrap();
    file.set_modified(std::time::SystemTime::now() - std::time::Duration::from_secs(40 * 86_400)).unwrap();
    let commands = "1 > new.txt; Wait-Lab 2d; Get-ChildItem | % { ((Get-Date) - $_.LastWriteTime).Days }";
    assert_eq!(run(&folder, commands).0, "2\n42\n");
}

#[test]
fn an_oversized_file_is_reported_even_if_the_script_hides_errors() {
    let folder = Folder::new("sizes");
    let line = "x".repeat(1 << 16) + "\n";
    folder.write("in/long.log", line.repeat(17));
    folder.write("in/huge.log", line.repeat(64));
    let (printed, said) = run(&folder, "(Get-Content *.log -ErrorAction Ignore).Count");
    assert_eq!(printed, "17\n");
    assert!(
        said.contains("huge.log' cannot be used: a script cannot read a file larger than 4 MiB"),
        "{said}"
    );
}

#[test]
fn even_with_allow_delete_a_script_deletes_no_file_that_windows_would_preserve() {
    let folder = Folder::new("loss");
    let files = [("in/a1.txt", "a"), ("in/b.txt", "b"), ("in/logs/c.keep", "c"), ("in/d.dat", "\0\0\u{1}")];
    files.iter().for_each(|(name, text)| folder.write(name, text));
    for (commands, words) in [
        (r"cd C:\Logs; del *.txt", "had an error"),
        (r"try { Add-Type Nothing } catch { }; Clear-Content b.txt; del logs -Recurse", "met a gap"),
        (r"Add-Type Nothing; del * -Recurse -Force -ErrorAction Ignore", "met a gap"),
        (r"Use-LabPreset cluster -Era 2019; cd C:\Logs; del \\N1\C$\Work\b.txt", "another computer"),
        (r"gc b.txt > D:\Saved\b.txt; del b.txt", "not saved"),
        (r"move b.txt \\files\backup", "would be lost"),
        (r"1 > \\other\C$\Work\b.txt; del \\other\C$\Work\b.txt", ""),
        (r"del C:\* -Recurse -Include *.txt", ""),
        (r"copy b.txt C:\Temp; del b.txt", "not saved"),
        (r"1 > e; move b.txt e -Force; cd C:\Logs; del e; move e b.txt", "had an error"),
        ("del logs -Recurse -Exclude *.keep", r"-Exclude names logs\c.keep"),
        ("del -LiteralPath 'a[1].txt'", "does not exist"),
        ("1 > 'a[1].txt'; $file = dir -LiteralPath 'a[1].txt'; $file, $file | del", "does not exist"),
        ("[IO.File]::Delete('*.txt')", "Illegal characters"),
        ("Rename-Item a1.txt b.txt -Force", "already exists"),
        ("$old = Get-Content d.dat; Set-Content d.dat \"$old\"", "had an error"),
        (r"dir \ -Recurse -File | del", ""),
        (r"dir \ -Directory | % { dir $_.FullName -Recurse -Filter *.txt | del }", ""),
        ("Use-LabPreset cluster -Era 2019; Invoke-Command N2 { del *.txt }", ""),
        (r"Use-LabPreset cluster -Era 2019; del \\N2\C$\Work\b.txt", "another computer"),
        (r"Use-LabPreset cluster -Era 2019; copy b.txt \\N2\C$\Work\; del b.txt", "another computer"),
        (r"gc b.txt | Set-Content C:\Temp\b.txt; del b.txt", "not saved"),
        ("del b.txt -Confirm", ""),
        ("dir $unset -Recurse -File | del", "gave $null"),
        ("del * -Include $unset -Recurse", "gave $null"),
        (
            r"cd C:\Logs -ErrorAction Ignore; dir *.txt | % { 'x' > $_.FullName }",
            "failed to change its folder",
        ),
        (r#"Remove-Item ".\$env:LOGDIR\*.txt""#, "no value for $env:LOGDIR"),
        (r#"Set-Location "$env:LOGDIR"; Remove-Item *.txt"#, "no value for $env:LOGDIR"),
        (r"Get-ChildItem C:\Work -Include *.txt | Remove-Item", ""),
        ("Use-LabPreset cluster -Era 2019; Enter-PSSession N2; del *.txt", ""),
        (
            "Use-LabPreset cluster -Era 2019; $WhatIfPreference = $true; icm N1 { Set-Content b.txt y }",
            "not saved",
        ),
        ("$WhatIfPreference = $true; Start-Job { copy a1.txt b.txt; move b.txt f; del a1.txt }", "a dry run"),
        ("$WhatIfPreference = $true; powershell -Command 'del b.txt'", "a dry run"),
        (
            "$WhatIfPreference = $true; $ps = [powershell]::Create().AddScript('del b.txt'); $ps.Invoke(); $ps.Streams.Error",
            "a dry run",
        ),
    ] {
        let (_, said) = run(&folder, commands);
        assert!(said.contains(words), "{commands}: {said}");
        assert!(files.iter().all(|(name, text)| folder.read(name) == *text), "{commands}");
    }
    let own = r"Add-Type Nothing; $null = mkdir new; 1 > new\a; del new -Recurse; Test-Path new";
    assert_eq!(run(&folder, own).0, "False\n");
    assert_eq!(run(&folder, "(New-Item hkg.csv -ItemType File).PSIsContainer").0, "False\n");
}

#[test]
fn a_file_survives_a_copy_from_memory_a_refused_backup_and_a_blank_result() {
    for (words, input) in [
        (&["-c", r"'x' > C:\Temp\x; copy C:\Temp\x a.txt", "--dir", "in"][..], ""),
        (&["console", "--dir", "in"], "ren a.txt a.old\n'new' > a.txt\n"),
        (&["-c", "''", "--out", "in/a.txt"], ""),
    ] {
        let folder = Folder::new("survives");
        folder.write("in/a.txt", "a");
        folder.answer(words, input);
        assert_eq!(folder.read("in/a.txt"), "a", "{words:?}");
    }
}

#[test]
fn losing_an_existing_file_needs_allow_delete() {
    for (commands, kept) in [
        ("del a.txt", "a.txt"),
        ("[IO.File]::Delete('C:\\Work\\a.txt')", "a.txt"),
        ("del a.txt; 'new' > a.txt", "a.txt"),
        ("del logs -Recurse", "logs"),
        ("del empty", "empty"),
        ("ren a.txt z.txt", "a.txt"),
        ("ren logs old", "logs"),
        ("$null = mkdir t; move a.txt t; del t -Recurse", "a.txt"),
        ("1 > t; move t a.txt -Force", "a.txt"),
        ("copy b.txt a.txt", "a.txt"),
        ("Clear-Content a.txt", "a.txt"),
        ("'' > a.txt", "a.txt"),
        ("'' | Out-File a.txt Unicode", "a.txt"),
        ("$null = New-Item a.txt -Force", "a.txt"),
    ] {
        for words in [&["-c", commands][..], &["console"]] {
            let folder = Folder::new("kept");
            let files = [("in/a.txt", "a"), ("in/b.txt", "b"), ("in/logs/c.txt", "c")];
            files.iter().for_each(|(name, text)| folder.write(name, text));
            fs::create_dir(folder.0.join("in/empty")).unwrap();
            let (_, said, status) = folder.answer(&[words, &["--dir", "in"]].concat(), commands);
            assert!(
                said.contains(&format!("kept {kept}\n")) && said.contains("--allow-delete"),
                "{commands}: {said}"
            );
            assert!(files.iter().all(|(name, text)| folder.read(name) == *text), "{commands}");
            assert_eq!((status, folder.0.join("in/empty").is_dir()), (1, true), "{commands}");
            let (_, said, status) =
                folder.answer(&[words, &["--dir", "in", "--allow-delete"]].concat(), commands);
            assert_eq!((said.as_str(), status), ("", 0), "{commands}");
        }
    }
}

#[test]
fn a_clean_run_replaces_text_and_deletes_its_own_files_without_allow_delete() {
    let commands =
        "Clear-Content own.txt; 'new' >> own.txt\n$null = mkdir t; 1 > t\\a\nmove t\\a b\ndel t, b\n";
    for words in [&["-c", commands][..], &["console"]] {
        let folder = with_outside("own");
        let (_, said, status) = folder.answer(&[words, &["--dir", "in"]].concat(), commands);
        assert_eq!((said.as_str(), status, folder.read("in/own.txt").as_str()), ("", 0, "new\n"));
        assert_eq!(fs::read_dir(folder.0.join("in")).unwrap().count(), 1);
    }
}

#[test]
fn an_entered_host_has_its_own_working_folder() {
    let folder = with_outside("entered");
    let console = ["console", "--preset", "two-node-csv", "--dir", "in", "--allow-delete"];
    let commands =
        "Enter-PSSession HV1\nRemove-Item *.txt\nTest-Path own.txt\nExit-PSSession\nTest-Path own.txt\n";
    assert_eq!(folder.answer(&console, commands).0, "False\nTrue\n");
    let commands =
        "Test-Path own.txt\nEnter-PSSession HV2\nTest-Path own.txt\nEnter-PSSession HV1\nTest-Path own.txt\n";
    assert_eq!(folder.answer(&[&console[..], &["--on", "hv1"]].concat(), commands).0, "True\nFalse\nTrue\n");
}

#[test]
fn the_draft_of_a_killed_run_is_removed_but_that_of_a_running_one_stays() {
    let folder = Folder::new("drafts");
    let names = [
        "in/.wolfpack-1.tmp",
        "in/logs/.wolfpack-1.tmp",
        ".wolfpack-1.tmp",
        "in/.wolfpack-2.tmp",
        "in/.wolfpack-my.tmp",
    ];
    names.iter().for_each(|name| folder.write(name, "half"));
    let running = fs::File::open(folder.0.join(names[3])).unwrap();
    running.lock().unwrap();
    folder.answer(&["-c", r"1 > logs\a.txt; 2", "--dir", "in", "--out", "r.txt"], "");
    assert_eq!(names.map(|name| folder.0.join(name).exists()), [false, false, false, true, true]);
}

#[test]
fn hidden_and_read_only_files_are_deleted_only_by_force() {
    let folder = Folder::new("force");
    for name in ["in/.git/HEAD", "in/old/locked.txt", "in/plain.txt"] {
        folder.write(name, "x");
    }
    if cfg!(windows) {
        let mut attrib = std::process::Command::new("attrib");
        assert!(attrib.args(["+h", r"in\.git"]).current_dir(&folder.0).status().unwrap().success());
    }
    let locked = folder.0.join("in/old/locked.txt");
    let before = fs::metadata(&locked).unwrap().permissions();
    let mut read_only = before.clone();
    read_only.set_readonly(true);
    fs::set_permissions(&locked, read_only).unwrap();
    let (printed, said) = run(&folder, "del * -Recurse; del .git -Recurse; dir -Name; (dir -Force).Count");
    fs::set_permissions(&locked, before).unwrap();
    assert_eq!((printed.as_str(), said.matches("hidden or read-only").count()), ("old\n2\n", 2), "{said}");
    assert_eq!(run(&folder, "del * -Recurse -Force; dir -Force"), (String::new(), String::new()));
}

#[test]
fn no_path_can_escape_the_working_folder() {
    let folder = with_outside("paths");
    let absolute = folder.0.join("out").display().to_string();
    let verbatim = format!(r"\\?\{absolute}");
    for path in
        [r"..\out", "../out", r"C:\Work\..\out", r"x\..\..\out", r".. \out", "C:../out", &absolute, &verbatim]
    {
        assert_stays_inside(&folder, path);
    }
    for (commands, words) in [
        ("1 > nul", "reserves the name NUL"),
        (r"1 > .\own.txt:stream", "syntax is incorrect"),
        (r"1 > ..\up.txt", r"C:\up.txt was not saved"),
        (r"Move-Item own.txt C:\Temp", "would be lost"),
        (r"cd \; Remove-Item Work -Recurse", "cannot be removed"),
    ] {
        let (_, said) = run(&folder, commands);
        assert!(said.contains(words), "{commands}: {said}");
    }
    assert_eq!(folder.read("in/own.txt"), "own");
    assert!(!folder.0.join("up.txt").exists());
}

#[test]
fn writing_to_a_hard_link_does_not_change_the_other_linked_file() {
    let folder = with_outside("hard");
    for name in ["in/a.txt", "in/b.txt"] {
        fs::hard_link(folder.0.join("out/kept.txt"), folder.0.join(name)).unwrap();
    }
    run(&folder, "1 > a.txt; 2 >> b.txt");
    assert_eq!(
        ["in/a.txt", "in/b.txt", "out/kept.txt"].map(|name| folder.read(name)),
        ["1\n", "outside2\n", "outside"]
    );
}

#[cfg(unix)]
#[test]
fn symbolic_links_that_loop_or_escape_the_folder_are_refused() {
    let folder = with_outside("links");
    let absolute = folder.0.join("out").display().to_string();
    for (name, target) in [
        ("relative", "../out"),
        ("absolute", &absolute),
        ("chain", "relative"),
        ("circle", "."),
        ("file.txt", "../out/kept.txt"),
        ("dangling.txt", "../out/new.txt"),
    ] {
        std::os::unix::fs::symlink(target, folder.0.join("in").join(name)).unwrap();
    }
    for commands in ["Get-Content file.txt", "1 > file.txt", "1 >> dangling.txt", "Copy-Item file.txt a.txt"]
    {
        assert!(run(&folder, commands).1.contains("leads out of the --dir folder"), "{commands}");
    }
    for path in ["relative", "absolute", "chain", r"circle\relative"] {
        assert_stays_inside(&folder, path);
    }
    let commands =
        r"Get-Content circle\own.txt; (Get-ChildItem -Recurse).Count; Remove-Item * -Recurse; Get-ChildItem";
    assert_eq!(run(&folder, commands), ("own\n7\n".into(), String::new()));
    assert_eq!(folder.read("out/kept.txt"), "outside");
}

#[test]
fn copying_a_binary_file_into_the_lab_is_reported_as_a_gap() {
    let folder = Folder::new("binary");
    folder.write("a.bin", b"PK\0\x01\xff");
    let (_, said, _) = folder.answer(&["-c", r"Copy-Item a.bin C:\b.bin -ea 0", "--dir", "."], "");
    assert!(said.contains("hold only text files"), "{said}");
}

#[test]
fn a_failed_run_saves_new_files_but_changes_no_existing_file() {
    let folder = Folder::new("wrong");
    let files =
        [("in/a.txt", "a"), ("in/b.txt", "b"), ("in/c.txt", "c"), ("in/d.txt", "d"), ("in/logs/e.txt", "e")];
    files.iter().for_each(|(name, text)| folder.write(name, text));
    let changes =
        r"'' > a.txt; 1 >> b.txt; move c.txt d.txt -Force; ren logs old; $null = mkdir new; 2 > new\f.txt";
    for (fault, status) in [(r"cd D:\Logs", 3), (r"cd C:\Logs", 1), ("$PROFILE", 3), ("Write-Error no", 1)] {
        for commands in [format!("{fault}; {changes}"), format!("{changes}; {fault}")] {
            fs::remove_dir_all(folder.0.join("in/new")).ok();
            let (_, said, code) = folder.answer(&["-c", &commands, "--dir", "in", "--allow-delete"], "");
            assert_eq!((said.matches("no existing file").count(), code), (1, status), "{commands}: {said}");
            assert!(files.iter().all(|(name, text)| folder.read(name) == *text), "{commands}");
            assert_eq!(folder.read("in/new/f.txt"), "2\n");
        }
    }
    for end in ["throw 'no'", "exit 4", "$PROFILE"] {
        let words = ["-c", &format!("{changes}; {end}"), "--dir", "in", "--allow-gaps", "--allow-delete"];
        assert_ne!(folder.answer(&words, "").2, 0, "{end}");
        assert!(files.iter().all(|(name, text)| folder.read(name) == *text), "{end}");
    }
    run(&folder, &changes.replace("mkdir new", "mkdir new -Force"));
    let after = ["in/a.txt", "in/b.txt", "in/d.txt", "in/old/e.txt"].map(|name| folder.read(name));
    assert_eq!(after, ["\n", "b1\n", "c", "e"]);
    assert_eq!(fs::read_dir(folder.0.join("in")).unwrap().count(), 5);
}

#[test]
fn piped_commands_change_no_existing_file_after_one_has_failed() {
    let folder = with_outside("piped");
    folder.answer(&["console", "--dir", "in"], "1 >> own.txt\ncd C:\\Logs\n2 > own.txt\ndel own.txt\n");
    assert_eq!(folder.read("in/own.txt"), "own1\n");
}

#[test]
fn a_remote_block_writes_on_its_own_host() {
    let folder = with_outside("remote");
    let commands = r"Use-LabPreset cluster -Era 2019; $null = Start-Transcript log.txt
        Invoke-Command N1 { 'there' > own.txt; Get-Content C:\Work\own.txt; Start-Sleep 1 }; Get-Content own.txt
        Invoke-Command N2 { $env:COMPUTERNAME } | % { $_ > name.txt }";
    assert_eq!(run(&folder, commands).0, "there\nown\n");
    assert_eq!([folder.read("in/own.txt"), folder.read("in/name.txt")], ["own", "N2\n"]);
    assert!(folder.read("in/log.txt").contains("there\nown\n"));
}

#[test]
fn a_file_keeps_its_encoding_unless_another_is_requested() {
    let folder = Folder::new("encodings");
    let cyrillic = b"\xd1\xea\xeb\xe0\xe4 \xe7\xe0\xea\xf0\xfb\xf2 1\r\n";
    let edited = b"\xd1\xea\xeb\xe0\xe4 \xe7\xe0\xea\xf0\xfb\xf2 2\r\n";
    let cases: [(&[u8], &str, &[u8]); 16] = [
        (cyrillic, "(gc f) -replace 1, 2 | sc f", edited),
        (cyrillic, "$t = gc f; clc f; $t -replace 1, 2 | ac f -Encoding Default", edited),
        (cyrillic, "(gc f) | sc f -Encoding utf8NoBOM", "Склад закрыт 1\r\n".as_bytes()),
        (cyrillic, "'ü' | sc f", cyrillic),
        (b"\xdf", "(gc f -Encoding 1251) + 'ю' | sc f", b"\xdf\xfe\n"),
        (b"\xef\xbb\xbf1\r\n", "2, 3 > f", b"\xef\xbb\xbf2\r\n3\r\n"),
        (b"\xef\xbb\xbf1\r\n", "Clear-Content f", b""),
        (b"\xfe\xff\x001\0\n", "2 | Out-File f; 3 >> f", b"\xfe\xff\x002\0\n\x003\0\n"),
        (b"1\r\n", "sc f \"2`n\" -NoNewline", b"2\n"),
        (b"1\n", "sc f ü -Encoding UTF8; ac f ü -Encoding UTF8", b"\xef\xbb\xbf\xc3\xbc\n\xc3\xbc\n"),
        (b"1\n", "'ü' | Out-File f -Encoding Unicode", b"\xff\xfe\xfc\0\n\0"),
        (b"1\n", "'ü' | Out-File f ascii", b"?\n"),
        (b"1\n", "[pscustomobject]@{ 'ü' = 1 } | Export-Csv f -NTI -Encoding Default", b"\"\xfc\"\n\"1\"\n"),
        (b"1\n", r"[IO.File]::WriteAllText('C:\Work\f', 2, [Text.Encoding]::UTF8)", b"\xef\xbb\xbf2"),
        (
            b"\xef\xbb\xbf1",
            r"[IO.File]::WriteAllText('C:\Work\f', 2, [Text.UTF8Encoding]::new($false))",
            b"2",
        ),
        (
            b"1",
            r"$w = [IO.StreamWriter]::new('C:\Work\f', $false, [Text.Encoding]::Unicode); $w.Write(2)",
            b"\xff\xfe2\0",
        ),
    ];
    for (before, commands, after) in cases {
        folder.write("in/f", before);
        let (_, said) = run(&folder, commands);
        assert_eq!(fs::read(folder.0.join("in/f")).unwrap(), after, "{commands}: {said}");
    }
}
