//! Joins machines to the domain of the lab, and takes them out.

use lab_world::command::HostAccess;

use crate::cmdlet::prelude::*;

const COMPUTERS: Param = Param::new(
    "ComputerName",
    Kind::List(&Names::Computer.kind()),
    "The hosts. The default is the host of the current Enter-PSSession.",
)
.at(0)
.alias(&["PSComputerName"])
.from_pipe(Pipe::Either);

pub(super) const ADD: Cmdlet = Cmdlet {
    name: "Add-Computer",
    synopsis: "Joins hosts to the domain of the lab.",
    signature: &[
        COMPUTERS,
        Param::new(
            "DomainName",
            Kind::Text,
            "The domain: lab.wolfpack, unless Set-LabDomain has renamed it.",
        )
        .required(),
        Param::new("Restart", Kind::Switch, "Windows requires a restart, but the lab does not."),
    ],
    input: Input::Each,
    changes: true,
    examples: &[Example {
        script: "New-LabHost HV1 -Workgroup | Out-Null\nAdd-Computer HV1 -DomainName lab.wolfpack",
        output: "",
    }],
    run: Run::Now(add),
    ..WINDOWS_CMDLET
};

fn add(run: &mut Invocation<'_>) -> Result<(), ErrorRecord> {
    let domain = run.word("DomainName");
    let own = run.world().domain_name();
    if ![own].into_iter().chain(own.split('.').next()).any(|name| domain.eq_ignore_ascii_case(name)) {
        let message = format!("The domain '{domain}' could not be contacted.");
        return Err(ErrorRecord::refusal(Category::ObjectNotFound, "NoSuchDomain", message)
            .hint(format!("The lab has one domain: {own}.")));
    }
    on_each_host(run, "ComputerName", join)
}

fn join(run: &mut Invocation<'_>, host: HostId) -> Result<(), ErrorRecord> {
    let (name, domain) = (host_name(run, host), run.word("DomainName"));
    let joined = run.carry_out(&name, Command::SetAccess { host, change: HostAccess::Domain });
    joined.map(drop).map_err(|mut error| {
        // Scripts look for these words, to go on after them (facts: powershell §3).
        if error.id == Refusal::AlreadySo.code() {
            error.message = format!(
                "Cannot add computer '{name}' to domain '{domain}' because it is already in that domain."
            );
        }
        error
    })
}

pub(super) const REMOVE: Cmdlet = Cmdlet {
    name: "Remove-Computer",
    synopsis: "Removes hosts from the domain.",
    signature: &[COMPUTERS, Param::new("WorkgroupName", Kind::Text, "The workgroup that they join.")],
    input: Input::Each,
    changes: true,
    examples: &[Example {
        script: "New-LabHost HV1 | Out-Null\nRemove-Computer HV1 -WorkgroupName HOME",
        output: "",
    }],
    run: Run::Now(remove),
    ..WINDOWS_CMDLET
};

fn remove(run: &mut Invocation<'_>) -> Result<(), ErrorRecord> {
    on_each_host(run, "ComputerName", |run, host| {
        run.carry_out(&host_name(run, host), Command::SetAccess { host, change: HostAccess::Workgroup })
            .map(drop)
    })
}
