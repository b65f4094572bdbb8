//! What a console around the shell needs: questions, colours, and scripts with arguments.

use lab_shell::{Item, Shell};

use crate::support::empty_lab;

/// The output of a script file, with each prompt in angle brackets.
fn dialogue(script: &str, arguments: &[&str], answers: &[&str]) -> String {
    let (mut shell, mut session) = (Shell::new(), empty_lab());
    shell.set_prompts(true);
    shell.set_colours(true);
    let arguments: Vec<String> = arguments.iter().map(|word| word.to_string()).collect();
    let mut run = shell.start_file(r"C:\Scripts\patch.ps1", script, &arguments).expect("it parses");
    let (mut said, mut answers) = (Vec::new(), answers.iter().copied());
    while !run.is_done() {
        said.extend(shell.step(&mut run, &mut session).iter().flat_map(Item::lines));
        if let Some(question) = run.question() {
            assert!(shell.step(&mut run, &mut session).is_empty(), "it waits for the answer");
            said.push(format!("<{}{}>", question.prompt(), if question.is_secret() { "*" } else { "" }));
            run.answer(answers.next());
        }
    }
    said.join("|")
}

#[test]
fn confirming_a_missing_target_is_reported_as_a_gap() {
    let call =
        "Use-LabPreset two-node-csv -Era 2008R2; Remove-NetIPAddress 10.9.9.9 -CimSession HV1 -Confirm";
    let is_told = |end| dialogue(&[call, end].concat(), &[], &["Y"]).contains("before it looks");
    assert_eq!([is_told(""), is_told(":$false")], [true, false]);
}

#[test]
fn high_impact_function_asks_for_confirmation() {
    let function = "function f { [CmdletBinding(SupportsShouldProcess, ConfirmImpact='High')] param()
        foreach ($n in 1, 2) { if ($PSCmdlet.ShouldProcess('x')) { 'done' } } }";
    let done = |call, answers| dialogue(&format!("{function}; {call}"), &[], answers).matches("done").count();
    assert_eq!([done("f", &["N", "Y"]), done("f", &["A"]), done("f -Confirm:$false", &[])], [1, 2, 2]);
}

#[test]
fn script_continues_after_a_prompt() {
    let table: &[(&str, &[&str], &str)] = &[
        (
            "'a'; (Read-Host 'Node') + '!'; Pause",
            &["HV2", ""],
            "a|<Node: >|HV2!|<Press Enter to continue...: >",
        ),
        ("Write-Host 'Node? ' -NoNewline -ForegroundColor Red; Read-Host", &["HV2"], "<Node? >|HV2"),
        (
            "[pscredential]::new('u', (Read-Host P -AsSecureString)).GetNetworkCredential().Password",
            &["x"],
            "<P: *>|x",
        ),
        (
            "$no = New-Object System.Management.Automation.Host.ChoiceDescription '&No', 'Stay'
             1, 2 | % { $Host.UI.PromptForChoice('', 'Drain?', @('&Yes', $no), 1) }",
            &["y", ""],
            r#"Drain?|<[Y] Yes  [N] No (default is "N"): >|0|Drain?|<[Y] Yes  [N] No (default is "N"): >|1"#,
        ),
        ("$Host.UI.RawUI.WindowTitle = 'x'; $Host.UI.RawUI.ReadKey('NoEcho').Character", &["q"], "<>|q"),
        ("param([Parameter(Mandatory)][int[]]$N) $N[1] + 1", &["1", "2", ""], "<N[0]: >|<N[1]: >|<N[2]: >|3"),
    ];
    for (script, answers, expected) in table {
        assert_eq!(dialogue(script, &[], answers), *expected);
    }
}

#[test]
fn a_menu_ends_when_no_input_is_left() {
    let menu = "do { try { $c = Read-Host Choice } catch { } } until ($c -eq 'q')";
    assert!(dialogue(menu, &[], &["1"]).contains("ERROR: The script keeps asking 'Choice'"));
    assert!(dialogue("while (1) { Pause }", &[], &[]).contains("EndOfInput"));
    assert!(dialogue("Pause; 'on'", &[], &[]).ends_with("|on"));
    assert!(dialogue("param([Parameter(Mandatory)]$N)", &[], &[]).contains("MissingMandatoryParameter"));
}

#[test]
fn a_script_file_receives_its_arguments_as_text() {
    let script = "param([string[]]$Node, [string]$Note, [int]$Wait, [switch]$Force = $true, [bool]$Mail)
        \"$($Node.Count) $Note $($Wait + 1) $Force $Mail $args\"";
    let arguments = ["HV1,HV2", "-Note", "a,b", "-W", "-5", "-Force:$false", "-Mail", "true", "rest"];
    assert_eq!(dialogue(script, &arguments, &[]), "2 a,b -4 False True rest");
    let place = "$PSScriptRoot; $MyInvocation.MyCommand.Name; function f { $MyInvocation.ScriptName }; f";
    assert_eq!(dialogue(place, &[], &[]), r"C:\Scripts|patch.ps1|C:\Scripts\patch.ps1");
}

#[test]
fn write_host_colours_appear_in_the_console_but_not_in_captured_text() {
    let script =
        "Write-Host up -ForegroundColor Green; (Write-Host up -ForegroundColor Green 6>&1).MessageData";
    assert_eq!(dialogue(script, &[], &[]), "\u{1b}[92mup\u{1b}[0m|up");
}

#[test]
fn script_parameters_expose_their_help_and_choices_to_a_form() {
    let script = "<#\n.PARAMETER Mode\nHow to move.\n#>
        param([Parameter(Mandatory)][ValidateSet('Live', 'Quick')][string]$Mode, $Day = (Get-Date).AddDays(1))";
    let [mode, day] = &Shell::new().parameters(script).unwrap()[..] else { panic!("two parameters") };
    assert!(mode.is_mandatory && mode.choices == ["Live", "Quick"]);
    assert_eq!(mode.help.as_deref(), Some("How to move."));
    assert_eq!(day.default.as_deref(), Some("(Get-Date).AddDays(1)"));
}

#[test]
fn the_confirm_parameter_prompts_once_for_each_object() {
    let script = "Use-LabPreset two-node-csv -Era 2008R2; $null = 'SQL1', 'WEB1' | Stop-ClusterGroup -Confirm
        function Set-It { [CmdletBinding(SupportsShouldProcess)] param() $PSCmdlet.ShouldProcess('it') }
        Set-It -Confirm; (Get-ClusterGroup SQL1, WEB1).State -join ' '";
    let said = dialogue(script, &[], &["n", "", "n"]);
    assert!(said.contains("\"Stop-ClusterGroup\" on target \"WEB1\".|<[Y] Yes  [A] Yes to All"), "{said}");
    assert!(said.ends_with("|False|Online Offline"), "{said}");
}

#[test]
fn redeclaring_a_common_parameter_is_reported_as_a_gap() {
    for (head, is_gap) in [
        ("[CmdletBinding(SupportsShouldProcess)] param([switch]$WhatIf)", true),
        ("param([Parameter()]$x, [switch]$verbose)", true),
        ("[CmdletBinding()] param([Alias('ea')]$x)", true),
        ("[CmdletBinding()] param($db)", true),
        ("[CmdletBinding()] param($WhatIf, $Verb)", false),
        ("param($Verbose)", false),
    ] {
        for script in [format!("{head} 'ran'"), format!("function f {{ {head} 'ran' }}; f")] {
            let said = dialogue(&script, &[], &[]);
            assert!(said.ends_with("ran") && said.contains("common parameter") == is_gap, "{script}: {said}");
        }
    }
}

#[test]
fn out_gridview_outputs_only_the_selected_rows() {
    let table: &[(&str, &[&str], &str)] = &[
        ("-PassThru", &["#3, A"], "a1"),
        ("-PassThru", &["1"], "1"),
        ("-PassThru", &["#1"], "a"),
        ("-PassThru", &[""], ""),
        ("-OutputMode Multiple", &["*"], "ab1"),
        ("-OutputMode Single", &["0", "4", "x", "a,b", "2"], "b"),
        ("-PassThru", &[], "ab1"),
    ];
    for (mode, answers, picked) in table {
        let said =
            dialogue(&format!("'=' + -join ('a', $null, 'b', '1' | Out-GridView {mode})"), &[], answers);
        assert!(said.starts_with("a|b|1|<") && said.ends_with(&format!("={picked}")), "{answers:?}: {said}");
        assert_eq!(said.contains("Gap in the lab"), answers.is_empty(), "{said}");
    }
    assert!(dialogue("(@{ a = 7; b = 8 } | Out-GridView -PassThru).Value", &[], &["b"]).ends_with(">|8"));
}

#[test]
fn question_mark_parameter_shows_help() {
    assert_eq!(dialogue("Stop-VM SQL1 -?", &[], &[]), dialogue("Get-Help Stop-VM", &[], &[]));
}
