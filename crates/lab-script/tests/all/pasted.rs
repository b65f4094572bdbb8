//! Text that was copied from a console, with its prompts and output.

use std::borrow::Cow;

use lab_script::parse::without_prompts;

fn check(pasted: &str, commands: &[&str]) {
    let text = without_prompts(pasted, lab_script::cmdlet::built_in(), &|name| name == "Drain");
    assert_eq!(text.len(), pasted.len(), "{pasted}");
    let kept: Vec<&str> = text.lines().map(str::trim).filter(|line| !line.is_empty()).collect();
    assert_eq!(kept, commands, "{pasted}");
}

#[test]
fn pasted_console_text_keeps_only_the_commands() {
    check(
        "PS C:\\> Get-ClusterNode\n\nName State\n---- -----\nN1   Up\n\nPS C:\\> 5",
        &["Get-ClusterNode", "5"],
    );
    check("PS> 1\r\n1\r\nPS> 2", &["1", "2"]);
    check("$x = 1\nPS C:\\Users\\ada> $x\n1", &["$x = 1", "$x"]);
    check("[N1]: PS C:\\Users\\ada\\Documents> hostname\nN1", &["hostname"]);
    check("PS C:\\> if ($true) {\n>> 'yes'\n>> }\nyes", &["if ($true) {", "'yes'", "}"]);
    check("PS C:\\> Get-VM |\n  Stop-VM\nPS C:\\>", &["Get-VM |", "Stop-VM"]);
    check("PS> Get-VM\nVM1 Running\nGet-VMHost", &["Get-VM", "Get-VMHost"]);
}

#[test]
fn a_command_without_a_prompt_is_kept_with_all_its_lines() {
    for command in [
        "Write-Host a",
        "write-host a",
        "Rename-Nothing a",
        "gci",
        "Drain N1",
        "$a=1",
        "$a.Priority += 1",
        "$all | Stop-It",
        "(Get-Date).Year",
        "'a', 'b' | Sort-It",
        "1..3 | % {\n$_\n}",
        "[int]$a = 1",
        "[math]::Abs(1)",
        "& $block",
        ".\\a.ps1",
        "Get-Date |\nStop-It",
        "foreach ($a in 1)\n{\nfoo\n}",
        "if (1) {\n2\n}\nelse {\n3\n}",
        "function Mine { 1 }\nMine",
    ] {
        let lines: Vec<&str> = ["1"].into_iter().chain(command.lines()).collect();
        check(&format!("PS> 1\n1\n{command}\nsome output"), &lines);
    }
}

#[test]
fn pasted_output_that_resembles_a_command_is_dropped() {
    for output in [
        "Name State\r\n---- -----\r\nTest-VM1 Running\r\nGroup-A Online",
        "Get-Date : Cannot bind parameter 'Date'.",
        "Type : Majority\nGroup Node",
        "HV1-Public Up",
        "If the problem persists (it may), call us.",
        "Function Get-It",
        "(none)\n[SC] ChangeServiceConfig SUCCESS\n@{Name=N1}\n{N1, N2}\n\"a\",\"b\"\n10.0.0.1\n$5",
    ] {
        check(&format!("PS> 1\n{output}"), &["1"]);
    }
}

#[test]
fn script_without_prompts_is_unchanged() {
    for script in
        ["'PS' > 1", "PSomething\nx", "Get-VM # PS C:\\> Get-VM", "PS 5 > 3", "<#\nPS> Get-Up\n#>\n1"]
    {
        assert!(matches!(without_prompts(script, &[], &|_| false), Cow::Borrowed(_)), "{script}");
    }
}
