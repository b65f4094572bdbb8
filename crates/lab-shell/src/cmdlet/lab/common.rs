//! Parameters and helpers that several Lab cmdlets share.

use lab_units::BitsPerSec;

use crate::cmdlet::prelude::*;

pub(super) const LAB_VM: Param =
    Param::new("VM", Names::Vm.kind(), "Which VM.").at(0).required().alias(&["Name"]).from_pipe(Pipe::Either);
pub(super) const LUNS: Param = Param::new("Name", Kind::List(&Names::Lun.kind()), "Which LUNs.")
    .at(0)
    .required()
    .alias(&["Lun"])
    .from_pipe(Pipe::Either);
pub(super) const HOSTS: Param = Param::new("Host", Kind::List(&Names::Host.kind()), "The hosts.")
    .at(0)
    .required()
    .alias(&["ComputerName"]);
pub(super) const IN_WINDOWS: Param = Param::new(
    "InWindows",
    Kind::Switch,
    "Changes only the state in Windows, and leaves the cable as it is.",
);
pub(super) const NICS: Param =
    Param::new("Name", Kind::List(&Names::Nic.kind()), "The adapters, by their name in Windows.")
        .at(1)
        .required();
pub(super) const HOST_NAMES: Param = Param::new("Name", Kind::List(&Names::Host.kind()), "The hosts.")
    .at(0)
    .required()
    .from_pipe(Pipe::Either);
pub(super) const NEW_NAME: Param = Param::new("NewName", Kind::Text, "The new name.");

/// Carries out the changes of the part that `-Name` names.
pub(super) fn edit_part(run: &mut Invocation<'_>, commands: Vec<Command>) -> Result<(), ErrorRecord> {
    if commands.is_empty() {
        return Err(nothing_to_set(run));
    }
    let name = run.word("Name");
    commands.into_iter().try_for_each(|command| run.carry_out(&name, command).map(drop))
}

/// Submits a command for each object that `param` names.
pub(super) fn submit_for_each<Id>(
    run: &mut Invocation<'_>,
    param: &str,
    find: fn(&World, &str) -> Result<Id, ErrorRecord>,
    command: fn(Id) -> Command,
) -> Result<(), ErrorRecord> {
    for name in run.texts(param) {
        run.carry_out(&name, command(find(run.world(), &name)?))?;
    }
    Ok(())
}

/// Emits the services among these names, and returns the VMs.
pub(super) fn vms_and_services(run: &mut Invocation<'_>, names: &[String]) -> Vec<VmId> {
    let mut vms = Vec::new();
    for name in names {
        match (find::vm(run.world(), name), find::service(run.world(), name)) {
            (Ok(vm), _) => vms.push(vm),
            (Err(_), Some(id)) => {
                let service = super::service::object(run.session(), id);
                run.emit(service);
            }
            (Err(error), None) => match find::vms_of_role(run.world(), name) {
                found if found.is_empty() => run.write_error(error),
                found => vms.extend(found),
            },
        }
    }
    vms
}

/// The value of a [`Kind::Rate`]. One that is round only in binary was probably written as a size, such as 100MB.
pub(super) fn rate(run: &mut Invocation<'_>, param: &str) -> Option<BitsPerSec> {
    let bits = run.int(param)?.unsigned_abs();
    let is_size =
        |power| bits.is_multiple_of(1_024_u64.pow(power)) && !bits.is_multiple_of(1_000_u64.pow(power));
    // An exported script means the number that it writes.
    if (1..=2).any(is_size) && !run.preferences().is_replay() {
        run.warn(format!("-{param} is in bits per second, not bytes. For 100 MB a second, write 800Mbps."));
    }
    Some(BitsPerSec(bits))
}

pub(super) fn nothing_to_set(run: &Invocation<'_>) -> ErrorRecord {
    ErrorRecord::mistake(Category::InvalidArgument, "NothingToSet", "No setting was specified.")
        .hint(format!("Get-Help {} lists the settings.", run.cmdlet.name))
}

/// For the cmdlets that saved scripts may call with no optional parameter. Returns whether it warned.
pub(super) fn warn_if_nothing_to_set(run: &mut Invocation<'_>) -> bool {
    let is_bare = run.cmdlet.signature.iter().all(|it| it.required || run.value(it.name).is_none());
    if is_bare {
        run.warn(nothing_to_set(run).message);
    }
    is_bare
}
