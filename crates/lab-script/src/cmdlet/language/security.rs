//! Credentials and the execution policy. The lab has one administrator, and runs every script.

use crate::cmdlet::prelude::*;
use crate::dotnet::credential::{credential, secure_string};

pub(super) const CREDENTIAL: Cmdlet<Run> = Cmdlet {
    name: "Get-Credential",
    synopsis: "Asks for a user name and password, if the console can prompt. Any answer is accepted.",
    signature: &[
        Param::new("UserName", Kind::Any, "The user, or a credential to pass on.")
            .at(0)
            .alias(&["Credential"]),
        Param::new("Message", Kind::Text, "Shown in front of the question."),
    ],
    examples: &[Example { script: "(Get-Credential Operator).UserName", output: "Operator" }],
    run: Run::Waits(|run| Box::pin(get_credential(run))),
    ..BUILT_IN
};

async fn get_credential(run: &mut Invocation<'_>) -> Result<(), Stop> {
    let given = run.value("UserName").cloned().unwrap_or_default();
    if let Value::Object(_) = given {
        run.emit(given);
        return Ok(());
    }
    let mut message = run.text("Message").map(|message| format!("{message} ")).unwrap_or_default();
    let mut user = given.to_string();
    if user.is_empty() {
        user = run.ask(&(std::mem::take(&mut message) + "User: "), false).await.unwrap_or_default();
    }
    if user.is_empty() {
        let parts = ["USERDOMAIN", "USERNAME"].map(|name| run.machine.state.environment(name));
        user = parts.iter().filter_map(Value::as_str).collect::<Vec<_>>().join("\\");
    }
    let password = run.ask(&format!("{message}Password for {user} (any will do): "), true).await;
    run.emit(credential(&user, &password.unwrap_or_default()));
    Ok(())
}

pub(super) const SECURE_STRING: Cmdlet<Run> = Cmdlet {
    name: "ConvertTo-SecureString",
    synopsis: "Converts plain text to a password for a credential.",
    signature: &[
        Param::new("String", Kind::Text, "The text.")
            .at(0)
            .required()
            .from_pipe(Pipe::Value)
            .if_empty(Empty::Refused),
        Param::new(
            "AsPlainText",
            Kind::Switch,
            "The text is not encrypted. The lab supports only plain text.",
        ),
        Param::new("Force", Kind::Switch, "Accepted."),
    ],
    input: Input::Each,
    traits: &[Trait::MakesReport],
    examples: &[Example {
        script: "(ConvertTo-SecureString 'secret' -AsPlainText -Force).Length",
        output: "6",
    }],
    run: Run::Now(|run| {
        if !run.flag("AsPlainText") {
            run.gap(
                "The lab cannot decrypt a stored password.",
                "The lab continues with a different password, because it never checks passwords.",
            );
        }
        run.emit(secure_string(&run.word("String")));
        Ok(())
    }),
    ..BUILT_IN
};

/// The first scope with a policy decides.
const SCOPES: &[&str] = &["MachinePolicy", "UserPolicy", "Process", "CurrentUser", "LocalMachine"];
const SCOPE: Param = Param::new("Scope", Kind::Choice(SCOPES), "Where the policy applies.");
const UNDEFINED: &str = "Undefined";
/// The default on Windows Server.
const DEFAULT_POLICY: &str = "RemoteSigned";

pub(super) const GET_POLICY: Cmdlet<Run> = Cmdlet {
    name: "Get-ExecutionPolicy",
    synopsis: "Shows the execution policy.",
    signature: &[SCOPE.at(0), Param::new("List", Kind::Switch, "Shows the policy for every scope.")],
    examples: &[Example { script: "Get-ExecutionPolicy", output: DEFAULT_POLICY }],
    run: Run::Now(get_policy),
    ..BUILT_IN
};

fn get_policy(run: &mut Invocation<'_>) -> Result<(), ErrorRecord> {
    if run.flag("List") {
        for scope in SCOPES {
            run.emit(Object::custom().with("Scope", *scope).with("ExecutionPolicy", policy(run, scope)));
        }
        return Ok(());
    }
    let effective = || SCOPES.iter().map(|scope| policy(run, scope)).find(|policy| policy != UNDEFINED);
    let found = run.text("Scope").map(|scope| policy(run, scope)).or_else(effective);
    run.emit(found.unwrap_or_else(|| DEFAULT_POLICY.to_owned()));
    Ok(())
}

fn policy(run: &Invocation<'_>, scope: &str) -> String {
    let usual = if scope == "LocalMachine" { DEFAULT_POLICY } else { UNDEFINED };
    run.machine.state.session.policies.get(&scope.into()).map_or_else(|| usual.to_owned(), Value::to_string)
}

pub(super) const SET_POLICY: Cmdlet<Run> = Cmdlet {
    name: "Set-ExecutionPolicy",
    synopsis: "Sets the console's execution policy. The console runs every script regardless.",
    signature: &[
        Param::new(
            "ExecutionPolicy",
            Kind::Choice(&["AllSigned", "Bypass", DEFAULT_POLICY, "Restricted", UNDEFINED, "Unrestricted"]),
            "The policy.",
        )
        .at(0)
        .required(),
        SCOPE.at(1),
        Param::new("Force", Kind::Switch, "Ignored, because the lab does not ask for confirmation."),
    ],
    changes: true,
    examples: &[Example {
        script: "Set-ExecutionPolicy Bypass -Scope Process\nGet-ExecutionPolicy",
        output: "Bypass",
    }],
    run: Run::Now(|run| {
        let (scope, policy) =
            (run.text("Scope").unwrap_or("LocalMachine").into(), run.word("ExecutionPolicy"));
        if run.should_process(&policy) {
            run.machine.state.session.policies.set(scope, policy.into());
        }
        Ok(())
    }),
    ..BUILT_IN
};
