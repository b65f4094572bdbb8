//! The drives and the time zone of the entered machine.

use super::arguments::not_modelled;
use super::program::entered_host;
use crate::cmdlet::prelude::*;
use crate::cmdlet::windows::storage::wmi::drives;
use crate::value::TimeSpan;
use crate::value::number::to_int;

pub(super) const DRIVES: Cmdlet = Cmdlet {
    name: "Get-PSDrive",
    aliases: &["gdr"],
    synopsis: "Lists a host's volumes that have a letter.",
    signature: &[
        Param::new("Name", Kind::List(&Kind::Text), "Only these letters.").at(0),
        Param::new("PSProvider", Kind::Text, "Must be FileSystem, the only provider that the lab lists.")
            .if_empty(Empty::LeftOut)
            .list_in_windows(),
    ],
    examples: &[Example {
        script: "Use-LabPreset two-node-csv\nEnter-PSSession HV1\n(Get-PSDrive C).Root",
        output: r"C:\",
    }],
    run: Run::Now(get_drives),
    ..WINDOWS_CMDLET
};

fn get_drives(run: &mut Invocation<'_>) -> Result<(), ErrorRecord> {
    let (what, hint) = ("The lab lists only the drives of the file system.", "Give -PSProvider FileSystem.");
    let (host, names) = (entered_host(run)?, run.texts("Name"));
    match run.text("PSProvider") {
        Some(other) if !same_name(other, "FileSystem") => return Err(not_modelled(what.to_owned(), hint)),
        None if names.is_empty() || names.iter().any(|name| name.len() > 1 || name == "*") => {
            run.gap(what, hint)
        }
        _ => (),
    }
    let all: Vec<_> = drives(run.session(), host)?.into_iter().map(|volume| drive(&volume.into())).collect();
    select_by_name(run, "Name", "drive", &all).map(|found| run.emit_all(found))
}

fn drive(volume: &Value) -> (Name, Object) {
    let letter = volume.member("Drive").to_string().replace(':', "");
    let [size, free] = ["Size", "SizeRemaining"].map(|name| to_int(&volume.member(name)));
    let provider = Object::new("ProviderInfo")
        .with("Name", "FileSystem")
        .shown_as(r"Microsoft.PowerShell.Core\FileSystem");
    let object = Object::new("PSDriveInfo")
        .with("Name", letter.as_str())
        .with("Used", size.zip(free).map(|(size, free)| size - free))
        .with("Free", free)
        .with("Provider", provider)
        .with("Root", format!(r"{letter}:\"))
        .with("Description", volume.member("FileSystemLabel"));
    (Name::from(letter.as_str()), object)
}

pub(super) const TIME_ZONE: Cmdlet = Cmdlet {
    name: "Get-TimeZone",
    synopsis: "Returns UTC, the time zone of every computer.",
    examples: &[Example { script: "(Get-TimeZone).Id", output: "UTC" }],
    run: Run::Now(|run| {
        let title = "(UTC) Coordinated Universal Time";
        let zone = Object::new("TimeZoneInfo")
            .with("Id", "UTC")
            .with("DisplayName", title)
            .with("StandardName", title.trim_start_matches("(UTC) "))
            .with("BaseUtcOffset", Value::Duration(TimeSpan::default()))
            .with("SupportsDaylightSavingTime", false);
        run.emit(zone.shown_as(title));
        Ok(())
    }),
    ..WINDOWS_CMDLET
};
