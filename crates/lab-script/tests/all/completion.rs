//! What the Tab key offers.

use lab_script::bind::signature::{Kind, Names, Param};
use lab_script::cmdlet::{Cmdlet, Run};
use lab_script::{Interpreter, NoHost};

const STOP: Cmdlet<Run> = Cmdlet {
    name: "Stop-Thing",
    aliases: &["st"],
    synopsis: "Stops.",
    signature: &[
        Param::new("Name", Kind::List(&Kind::Name(Names(0))), "Which.").at(0),
        Param::new("Mode", Kind::Choice(&["Soft", "Hard"]), "How.").at(1),
        Param::new("Wait", Kind::Switch, "Waits."),
    ],
    input: lab_script::cmdlet::Input::None,
    changes: true,
    ..Cmdlet::new(Run::Now(|_| Ok(())))
};

/// `¦` marks the cursor, at the end if missing.
fn check(text: &str, replaced: &str, expected: &[&str]) {
    let shell = Interpreter::new(NoHost, &[&STOP]);
    let cursor = text.find('¦').unwrap_or(text.len());
    let text = text.replace('¦', "");
    let completion = shell.complete(&text, cursor, &|_| vec!["HV1".into(), "Rack 2".into()]);
    let offered: Vec<&str> = completion.candidates.iter().map(|c| c.text.as_str()).collect();
    assert_eq!(offered, expected, "{text}");
    assert_eq!(&text[completion.span], replaced, "{text}");
}

#[test]
fn commands_are_offered_where_a_command_may_start() {
    check("sto", "sto", &["Stop-Thing"]);
    check("1..3 | % { St", "St", &["Stop-Thing"]);
    check("$x = st", "st", &["Stop-Thing"]);
    check("if ($true) { st", "st", &["Stop-Thing"]);
    check("1 |\n  st", "st", &["Stop-Thing"]);
    check("# st", "", &[]);
}

#[test]
fn completion_offers_each_parameter_once() {
    check(
        "Stop-Thing -",
        "-",
        &[
            "-Name",
            "-Mode",
            "-Wait",
            "-ErrorAction",
            "-WarningAction",
            "-Verbose",
            "-Debug",
            "-InformationAction",
            "-ErrorVariable",
            "-WarningVariable",
            "-InformationVariable",
            "-OutVariable",
            "-PipelineVariable",
            "-WhatIf",
            "-Confirm",
        ],
    );
    check("st -w", "-w", &["-Wait", "-WarningAction", "-WarningVariable", "-WhatIf"]);
    check("st -Wait -w", "-w", &["-WarningAction", "-WarningVariable", "-WhatIf"]);
}

#[test]
fn completion_offers_values_for_named_and_positional_parameters() {
    check("st h", "h", &["HV1"]);
    check("st ", "", &["HV1", "'Rack 2'"]);
    check("st HV1, r", "r", &["'Rack 2'"]);
    check("st HV1 s", "s", &["Soft"]);
    check("st -Mode ", "", &["Soft", "Hard"]);
    check("st -Wait ", "", &["HV1", "'Rack 2'"]);
    check("st -Wait:", "", &["$true", "$false"]);
    check("st 'ra", "'ra", &["'Rack 2'"]);
    check("st -Mode h¦ HV1", "h", &["Hard"]);
    check("st -Name HV1 ", "", &["Soft", "Hard"]);
}

#[test]
fn completion_offers_matching_variables() {
    check("1 + $nu", "$nu", &["$null"]);
    check("$votes = 3; \"There are $vo", "$vo", &["$votes"]);
    check("$env:SystemD", "$env:SystemD", &["$env:SystemDrive"]);
    check("<# it's #> $nu", "$nu", &["$null"]);
}

#[test]
fn completion_offers_types_and_their_members() {
    check("[math", "math", &["System.Math"]);
    check("$x = [pscu", "pscu", &["pscustomobject"]);
    check("[math]::Ro", "Ro", &["Round("]);
    check("[datetime]::Now.Ye", "Ye", &["Year"]);
    check("[DayOfWeek]::Mo", "Mo", &["Monday"]);
}

#[test]
fn completion_does_not_duplicate_a_closing_quote() {
    check("st 'ra¦'", "'ra", &["'Rack 2"]);
}
