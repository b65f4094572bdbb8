//! The lines with which a script fetches PSWindowsUpdate from the PowerShell Gallery. The lab has that module already,
//! and can fetch no other.

use crate::cmdlet::prelude::*;

const NAME: Param = Param::new("Name", Kind::List(&Kind::Text), "The name.").at(0).required();

const fn ignored_param(name: &'static str, kind: Kind) -> Param {
    Param::new(name, kind, "Ignored, because nothing is downloaded.")
}

pub(super) const INSTALL_MODULE: Cmdlet = Cmdlet {
    name: "Install-Module",
    synopsis: "Accepts only PSWindowsUpdate, which is already installed in the lab.",
    signature: &[
        NAME,
        ignored_param("Scope", Kind::Text),
        ignored_param("Repository", Kind::Text),
        ignored_param("AllowClobber", Kind::Switch),
        ignored_param("SkipPublisherCheck", Kind::Switch),
        FORCE,
    ],
    changes: true,
    examples: &[Example { script: "Install-Module PSWindowsUpdate -Force; $?", output: "True" }],
    run: Run::Now(|run| accept_only(run, "PSWindowsUpdate")),
    ..WINDOWS_CMDLET
};

pub(super) const INSTALL_PROVIDER: Cmdlet = Cmdlet {
    name: "Install-PackageProvider",
    synopsis: "Accepts NuGet, which Install-Module needs on Windows.",
    signature: &[
        NAME,
        ignored_param("Scope", Kind::Text),
        ignored_param("MinimumVersion", Kind::Text),
        FORCE,
    ],
    examples: &[Example { script: "Install-PackageProvider NuGet -Force; $?", output: "True" }],
    run: Run::Now(|run| {
        if !run.is_piped_to(|it| it.has(Trait::Discards)) {
            run.advise_script_file("On Windows, Install-PackageProvider also returns the provider.");
        }
        accept_only(run, "NuGet")
    }),
    ..INSTALL_MODULE
};

pub(super) const SET_REPOSITORY: Cmdlet = Cmdlet {
    name: "Set-PSRepository",
    synopsis: "Accepts a policy for PSGallery. The lab never asks whether to trust it.",
    signature: &[NAME, ignored_param("InstallationPolicy", Kind::Choice(&["Trusted", "Untrusted"]))],
    changes: false,
    examples: &[Example {
        script: "Set-PSRepository PSGallery -InstallationPolicy Trusted; $?",
        output: "True",
    }],
    run: Run::Now(|run| accept_only(run, "PSGallery")),
    ..INSTALL_MODULE
};

fn accept_only(run: &Invocation<'_>, known: &str) -> Result<(), ErrorRecord> {
    run.texts(NAME.name).iter().find(|name| !same_name(name, known)).map_or(Ok(()), |name| {
        let error = ErrorRecord::gap(
            "NotModelled",
            format!("The lab downloads nothing, so it cannot set up '{name}'."),
        );
        Err(error.hint(format!("{} accepts only {known}.", run.cmdlet.name)))
    })
}
