//! CredSSP for remoting (facts: powershell §7). The lab connects without it, and warns where Windows would refuse.

use super::arguments::{missing_argument, not_modelled};
use super::kept;
use crate::cmdlet::prelude::*;
use crate::cmdlet::windows::remoting::AUTHENTICATION;

const ROLE: Param = Param::new(
    "Role",
    Kind::Choice(&["Client", "Server"]),
    "Whether the computer delegates credentials or receives them.",
)
.at(0)
.required();

pub(super) const ENABLE: Cmdlet = Cmdlet {
    name: "Enable-WSManCredSSP",
    synopsis: "Allows CredSSP on the computer where it runs.",
    notes: &[
        "The console stores this setting for each computer, but it has no effect. -Authentication CredSSP always connects, and warns if the setting or -Credential is missing.",
    ],
    signature: &[
        ROLE,
        Param::new(
            "DelegateComputer",
            Kind::List(&Kind::Text),
            "The computers to which a client may delegate credentials. Wildcards are allowed.",
        )
        .at(1),
        FORCE,
    ],
    changes: true,
    confirms: Confirms::Never,
    examples: &[Example {
        script: "Enable-WSManCredSSP Client HV1 -Force | Out-Null\n(Get-WSManCredSSP)[0]\nDisable-WSManCredSSP Client",
        output: "The machine is configured to allow delegating fresh credentials to the following target(s): wsman/HV1",
    }],
    run: Run::Now(enable),
    ..WINDOWS_CMDLET
};

pub(super) const DISABLE: Cmdlet = Cmdlet {
    name: "Disable-WSManCredSSP",
    synopsis: "Turns CredSSP off on the computer where it runs.",
    notes: &[],
    signature: &[ROLE],
    run: Run::Now(|run| {
        match run.word(ROLE.name).as_str() {
            role if !run.should_process(role) => (),
            "Client" => kept::change_here(run).delegates.clear(),
            _ => kept::change_here(run).takes_credentials = false,
        }
        Ok(())
    }),
    ..ENABLE
};

pub(super) const GET: Cmdlet = Cmdlet {
    name: "Get-WSManCredSSP",
    synopsis: "Shows whether the computer delegates credentials, and whether it receives them.",
    notes: &[],
    signature: &[],
    changes: false,
    run: Run::Now(|run| {
        let computer = kept::here(run);
        run.emit(match computer.delegates.join(",wsman/").as_str() {
            "" => "The machine is not configured to allow delegating fresh credentials.".to_owned(),
            all => format!(
                "The machine is configured to allow delegating fresh credentials to the following target(s): wsman/{all}"
            ),
        });
        let not = if computer.takes_credentials { "" } else { "not " };
        run.emit(format!(
            "This computer is {not}configured to receive credentials from a remote client computer."
        ));
        Ok(())
    }),
    ..ENABLE
};

const MAX_DELEGATES: usize = 1_000;

fn enable(run: &mut Invocation<'_>) -> Result<(), ErrorRecord> {
    let (role, names) = (run.word(ROLE.name), run.texts("DelegateComputer"));
    let is_client = role == "Client";
    if is_client == names.is_empty() {
        return Err(missing_argument("Specify -DelegateComputer with the role Client, and not with Server."));
    }
    if kept::here(run).delegates.len() + names.len() > MAX_DELEGATES {
        let fact = format!("The lab stores at most {MAX_DELEGATES} names for -DelegateComputer.");
        return Err(not_modelled(fact, "Use a wildcard, such as HV*."));
    }
    if !run.should_process(&role) {
        return Ok(());
    }
    let computer = kept::change_here(run);
    computer.takes_credentials |= !is_client;
    for name in names {
        if !computer.delegates.iter().any(|it| same_name(it, &name)) {
            computer.delegates.push(name);
        }
    }
    run.emit(settings(is_client));
    Ok(())
}

fn settings(is_client: bool) -> Object {
    let (side, is_offered) = if is_client { ("client", "true") } else { ("service", "false") };
    Object::new("WSManAuthentication")
        .with("cfg", format!("http://schemas.microsoft.com/wbem/wsman/1/config/{side}/auth"))
        .with("lang", "en-US")
        .with("Basic", is_offered)
        .with_if(is_client, "Digest", "true")
        .with("Kerberos", "true")
        .with("Negotiate", "true")
        .with("Certificate", is_offered)
        .with("CredSSP", "true")
        .with_if(!is_client, "CbtHardeningLevel", "Relaxed")
}

/// Before each cmdlet. It is no gap, because a site may have set CredSSP up beforehand.
pub(in crate::cmdlet) fn warn_of_credssp(run: &mut Invocation<'_>) {
    let name = AUTHENTICATION.name;
    if !run.takes(name) || !run.text(name).is_some_and(|it| same_name(it, "CredSSP")) {
        return;
    }
    if !run.was_given("Credential") {
        run.differs_slightly("On Windows, CredSSP needs -Credential.");
    }
    let delegates = kept::here(run).delegates;
    for (host, given) in run.names_given.clone() {
        let is_delegate = delegates.iter().any(|it| is_like(run, &given, it).unwrap_or(false));
        if !is_delegate || !kept::of(run, &Some(run.world().host_name(host))).takes_credentials {
            run.differs_slightly("On Windows, CredSSP needs Enable-WSManCredSSP on both computers.");
        }
    }
}
