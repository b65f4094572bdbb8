//! The drives inside a host.

use lab_units::Bytes;
use lab_world::HOST_DVD_DRIVE;
use lab_world::spaces::{Contents, Drive, DriveFault, DriveSpec, Media, Order};
use lab_world::upkeep::edit::{Edit, Stored};

use super::common::HOSTS;
use crate::cmdlet::prelude::*;
use crate::mirror::spaces::CONTENTS;

pub(super) const ADD: Cmdlet = Cmdlet {
    name: "Add-LabDrive",
    synopsis: "Installs drives in hosts. Storage Spaces Direct can pool blank drives. A host can partition drives that were added without -Media.",
    signature: &[
        HOSTS.from_pipe(Pipe::Either),
        Param::new("Size", Kind::Size, "The size of each drive. The default is 127GB."),
        Param::new("Count", Kind::IntIn(1, 64), "The number of drives. The default is 1."),
        Param::new("Dvd", Kind::Switch, "Adds a DVD drive instead, with the letter D.")
            .not_with(&["Size", "Count", "Media"]),
        Param::new("Media", Kind::Choice(&["NVMe", "SSD", "HDD"]), "The media type."),
        Param::new("Model", Kind::Text, "The model, which Windows shows as the drive's name.")
            .only_with("Media"),
        Param::new(
            "Contents",
            Kind::Choice(&CONTENTS),
            "The existing contents of the drives. A pool accepts only empty drives.",
        )
        .only_with("Media"),
    ],
    input: Input::Each,
    changes: true,
    examples: &[Example {
        script: "New-LabHost HV1 | Out-Null\nAdd-LabDrive HV1 -Size 500GB -Count 2\n(Get-Disk -CimSession HV1).Number",
        output: "0\n1\n2",
    }],
    run: Run::Now(add),
    ..LAB_CMDLET
};

fn add(run: &mut Invocation<'_>) -> Result<(), ErrorRecord> {
    let size = run.bytes("Size").unwrap_or(Bytes::gib(127));
    if run.value("Size").is_none() && !run.flag("Dvd") {
        warn_if_small(run, size);
    }
    if let Some(media) = Media::ALL.into_iter().find(|it| run.text("Media") == Some(it.name())) {
        return add_for_pool(run, media, size);
    }
    let edit = match run.flag("Dvd") {
        true => HostEdit::Store(Stored { part: "".into(), key: HOST_DVD_DRIVE.into(), value: "True".into() }),
        false => HostEdit::AddDrive(size),
    };
    on_each_host(run, "Host", |run, host| {
        let name = run.world().host_name(host);
        let add = || Upkeep::Edit(Edit::Host(host, edit.clone()));
        let added =
            (0..run.count("Count").unwrap_or(1)).try_for_each(|_| submit_upkeep(run, name.as_str(), add()));
        added.map_err(|error| match run.world().vm_of(host) {
            Some(_) => error.hint("A guest accepts only drives for Storage Spaces Direct. Add -Media SSD."),
            None => error,
        })
    })
}

/// A replacement drive of the default size would leave a repair suspended, with nothing to say why.
fn warn_if_small(run: &mut Invocation<'_>, size: Bytes) {
    let (world, hosts) = (run.world(), run.hosts_or_entered("Host").unwrap_or_default());
    let pooled = world.drives().filter(|it| it.is_pooled() && hosts.contains(&it.host));
    if let Some(usual) = pooled.map(|it| it.spec.size).max().filter(|it| *it > size) {
        run.warn(format!("Without -Size a new drive has only {size}. The pool has drives of {usual}."));
    }
}

fn add_for_pool(run: &mut Invocation<'_>, media: Media, size: Bytes) -> Result<(), ErrorRecord> {
    let is_named = |it: &Contents| run.text("Contents") == Some(CONTENTS[*it as usize]);
    let contents =
        [Contents::Partitions, Contents::OtherPool].into_iter().find(is_named).unwrap_or(Contents::Empty);
    let model = run.text("Model").map_or_else(|| format!("WOLFPACK {}", media.name()).into(), Into::into);
    let order = Order::AddDrives {
        hosts: run.hosts_or_entered("Host")?,
        spec: DriveSpec { media, size, model, contents },
        count: run.count("Count").unwrap_or(1),
    };
    run.carry_out(&run.texts("Host").join(", "), Command::Spaces(Box::new(order))).map(drop)
}

pub(super) const GET: Cmdlet = Cmdlet {
    name: "Get-LabDrive",
    synopsis: "Lists each host's drives for Storage Spaces Direct, even if the host is off. Drives without a media type appear once they are claimed.",
    signature: &[Param { required: false, ..HOSTS }.from_pipe(Pipe::Either)],
    input: Input::Each,
    examples: &[Example { script: "Use-LabPreset s2d\n(Get-LabDrive N1)[0].SerialNumber", output: "WP0001" }],
    run: Run::Now(get_drives),
    ..LAB_CMDLET
};

const FAULTS: [(DriveFault, &str); 3] =
    [(DriveFault::Pulled, "DriveLost"), (DriveFault::Failed, "DriveFailed"), (DriveFault::Slow, "DriveSlow")];

fn get_drives(run: &mut Invocation<'_>) -> Result<(), ErrorRecord> {
    let world = run.world();
    let hosts = find::hosts(world, &run.names("Host")?)?;
    let object = |drive: &Drive| {
        Object::new("LabDrive")
            .with("Host", world.host_name(drive.host).as_str())
            .with("SerialNumber", drive.id.serial_number())
            .with("Media", drive.spec.media.name())
            .with("Size", drive.spec.size.0)
            .with("Model", drive.spec.model.as_str())
            .with("Slot", drive.slot)
            .with("Fault", FAULTS.iter().find(|it| drive.has(it.0)).map(|it| it.1))
            .with("CacheDrive", drive.cache.map(|it| it.serial_number()))
            .with("HasVote", world.spaces().is_some_and(|it| it.voters().any(|voter| voter.id == drive.id)))
            .shown_as(drive.id.serial_number())
    };
    let all: Vec<_> =
        world.drives().filter(|it| hosts.is_empty() || hosts.contains(&it.host)).map(object).collect();
    run.emit_all(all);
    Ok(())
}
