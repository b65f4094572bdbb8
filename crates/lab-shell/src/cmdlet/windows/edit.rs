//! Helpers for the cmdlets that change devices, and the settings in the World's store.

use lab_cluster::settings::{Definition, Values};
use lab_view::vm::{VmState, vm_state};
use lab_world::converged::{AdapterChange, NetworkEdit};
use lab_world::upkeep::edit::{Edit, Owner, Stored};

use super::common::HostAction;
use crate::cmdlet::prelude::*;
use crate::settings::script_value;

pub(super) const PASSTHRU: Param = Param::new("Passthru", Kind::Switch, "Returns the changed object.");

/// The parameters of a cmdlet, some of which are stored and read back as properties of the same name.
pub(crate) struct Settings {
    pub(super) signature: &'static [Param],
    pub(super) stored: &'static [Definition],
}

/// Ordinary parameters, then rows of the table of settings with their help.
macro_rules! settings {
    ([$($param:expr),* $(,)?], [$(($row:expr, $about:literal)),* $(,)?] $(,)?) => {
        Settings {
            signature: &[
                $($param,)*
                $(Param::new(
                    $row.name,
                    crate::cmdlet::windows::edit::kind_of(&$row),
                    if $row.effect.is_ignored() { concat!($about, " Stored only: the simulation ignores it.") } else { $about },
                ),)*
            ],
            stored: &[$($row),*],
        }
    };
}

pub(super) use settings;

/// The parameter that takes the values of a setting.
pub(crate) const fn kind_of(row: &Definition) -> Kind {
    match row.values {
        Values::Text => Kind::Text,
        Values::Flag(_) => Kind::Bool,
        Values::Choice(words, _) => Kind::Choice(words),
        Values::Number(numbers) => Kind::IntIn(numbers.bounds.0 as i64, numbers.bounds.1 as i64),
    }
}

/// Saved scripts change these on running VMs, so the lab cannot refuse (facts: hyper-v §1, §2).
const ONLY_WHILE_OFF: [&Definition; 2] = [&table::AUTOMATIC_STOP_ACTION, &table::NESTED_VIRTUALIZATION];

impl Settings {
    /// The settings that the cmdlet was given.
    pub(super) fn given(&self, run: &Invocation<'_>, part: &str) -> Vec<Stored> {
        self.stored
            .iter()
            .filter(|row| run.takes(row.name))
            .filter_map(|row| Some(setting(part, row.name, &run.value(row.name)?.to_string())))
            .collect()
    }

    /// Stores those that were given for a VM or one of its adapters.
    pub(super) fn store(&self, run: &mut Invocation<'_>, vm: VmId, part: &str) -> Result<(), ErrorRecord> {
        let read = |world: &World, row: &Definition| {
            script_value(world.setting(Owner::Vm(vm), part, row)).to_string()
        };
        let before = ONLY_WHILE_OFF.map(|row| (row, read(run.world(), row)));
        self.given(run, part).into_iter().try_for_each(|stored| edit_vm(run, vm, VmEdit::Store(stored)))?;
        for (row, old) in before {
            if read(run.world(), row) != old
                && !matches!(vm_state(run.world(), vm), VmState::Off | VmState::Failed)
            {
                run.differs(
                    &format!("On Windows, a VM must be off to change {}.", row.name),
                    "Run Stop-VM first.",
                );
            }
        }
        Ok(())
    }

    /// Adds them all to an object.
    pub(super) fn show(&self, world: &World, owner: Owner, part: &str, object: Object) -> Object {
        self.stored.iter().fold(object, |object, row| {
            let value = script_value(world.setting(owner, part, row));
            // On Windows these are only parameters, but saved scripts may read them (facts: powershell §2).
            match row.name {
                "EnableSecureBoot" => object.with("SecureBoot", value.clone()).with_hidden(row.name, value),
                "PortMirroring" => {
                    object.with("PortMirroringMode", value.clone()).with_hidden(row.name, value)
                }
                "StaticMacAddress" => object.with_hidden(row.name, value),
                name => object.with(name, value),
            }
        })
    }
}

pub(super) fn setting(part: &str, key: &str, value: &str) -> Stored {
    Stored { part: part.into(), key: key.into(), value: value.into() }
}

/// The path in a parameter. One that begins with a dot starts at the current folder.
pub(super) fn given_path(run: &Invocation<'_>, param: &str) -> Option<String> {
    let path = run.text(param)?;
    let is_relative = matches!(path.split(['\\', '/']).next(), Some("." | ".."));
    Some(if is_relative { run.full_path(path) } else { path.to_owned() })
}

pub(super) fn edit_vm(run: &mut Invocation<'_>, vm: VmId, edit: VmEdit) -> Result<(), ErrorRecord> {
    submit_upkeep(run, run.world().vms[vm].name.clone().as_str(), Upkeep::Edit(Edit::Vm(vm, edit)))
}

pub(super) fn edit_host(run: &mut Invocation<'_>, host: HostId, edit: HostEdit) -> Result<(), ErrorRecord> {
    submit_upkeep(run, &host_name(run, host), Upkeep::Edit(Edit::Host(host, edit)))
}

pub(super) fn edit_network(
    run: &mut Invocation<'_>,
    target: &str,
    edit: NetworkEdit,
) -> Result<(), ErrorRecord> {
    submit_upkeep(run, target, Upkeep::Edit(Edit::Network(Box::new(edit))))
}

pub(super) fn edit_adapter(
    run: &mut Invocation<'_>,
    id: NicId,
    change: AdapterChange,
) -> Result<(), ErrorRecord> {
    let nic = &run.world().nics[id];
    edit_network(run, nic.name.clone().as_str(), NetworkEdit::ChangeAdapter(nic.host, id, change))
}

/// For one change that takes several commands: if one is refused, those before it are taken back.
pub(super) fn all_or_nothing(
    run: &mut Invocation<'_>,
    act: &dyn Fn(&mut Invocation<'_>) -> Result<(), ErrorRecord>,
) -> Result<(), ErrorRecord> {
    let before = run.session().clone();
    act(run).inspect_err(|_| *run.session() = before)
}

/// Runs an action on each host that answers. An object in the parameter `objects` stands for its host and for the value
/// of the parameter `name`.
pub(super) fn on_each_given(
    run: &mut Invocation<'_>,
    (objects, name): (&str, &str),
    act: &HostAction<'_>,
) -> Result<(), ErrorRecord> {
    let (hosts, property) = if run.takes("ComputerName") {
        ("ComputerName", "ComputerName")
    } else {
        ("CimSession", "PSComputerName")
    };
    let act =
        |run: &mut Invocation<'_>, host| check_reachable(run.world(), host).and_then(|()| act(run, host));
    if !run.takes(objects) || run.value(objects).is_none() {
        return on_each_host(run, hosts, act);
    }
    for given in run.items(objects) {
        if given.member("Name").is_null() || given.member(property).is_null() {
            let fact = format!("-{objects} takes an object from a Get cmdlet, not '{given}'.");
            return Err(invalid_argument(
                "InputObjectUnfit",
                &fact,
                &format!("Specify a name with -{name}."),
            ));
        }
        run.replace(name, Value::list(vec![given.member("Name")]));
        run.replace(hosts, Value::list(vec![given.member(property)]));
        on_each_host(run, hosts, act)?;
    }
    Ok(())
}

/// Requires `param` if the cmdlet changes something.
pub(super) fn require(run: &Invocation<'_>, param: &str) -> Result<(), ErrorRecord> {
    if run.cmdlet.changes && run.value(param).is_none() {
        let fact = format!("{} needs -{param}.", run.cmdlet.name);
        return Err(invalid_argument(
            "MissingMandatoryParameter",
            &fact,
            "Specify the parameter, or pipe an object to the cmdlet.",
        ));
    }
    Ok(())
}

/// The parts of VMs that were given as objects: the name of each VM, and that of its part.
pub(crate) struct GivenParts(Vec<(String, String)>);

impl GivenParts {
    /// Objects of this type count. So do selections of their properties and an adapter's settings, unless `param` names the parts.
    pub(super) fn of(run: &Invocation<'_>, type_name: &str, param: &str) -> Self {
        let part = |given: &Value| {
            let Value::Object(object) = given else { return None };
            let [vm, name, adapter] =
                ["VMName", "Name", "VMNetworkAdapterName"].map(|it| given.member(it).to_string());
            // A selection from a VM has both names too.
            let is_vm = name == vm
                && object
                    .borrow()
                    .source_type()
                    .map_or_else(|| !has_namesake(run.world(), &vm, type_name), |it| it != type_name);
            match () {
                () if given.type_name() == type_name => Some((vm, name)),
                () if vm.is_empty() || run.value(param).is_some() => None,
                () if !adapter.is_empty() => Some((vm, adapter)),
                () => (object.borrow().is_custom() && !name.is_empty() && !is_vm).then_some((vm, name)),
            }
        };
        Self(run.given_objects().iter().filter_map(part).collect())
    }

    pub(super) fn is_empty(&self) -> bool {
        self.0.is_empty()
    }

    /// Refuses a change that would find none of the given parts among these.
    pub(super) fn check_found<T>(&self, found: &[T]) -> Result<(), ErrorRecord> {
        self.0.first().filter(|_| found.is_empty()).map_or(Ok(()), |(vm, name)| {
            let fact = format!("{vm} has no part named '{name}'.");
            Err(invalid_argument("NameNotFound", &fact, "Pipe in the VM or the part itself."))
        })
    }

    /// If none was given, every part is meant.
    pub(super) fn allow(&self, vm: &Name, part: &Name) -> bool {
        self.is_empty() || self.0.iter().any(|(its_vm, name)| vm.is(its_vm) && part.is(name))
    }
}

/// Whether a VM has a part of this type that is named after it.
fn has_namesake(world: &World, name: &str, type_name: &str) -> bool {
    world.vms.iter().filter(|(_, vm)| vm.name.is(name)).any(|(id, vm)| match type_name {
        "VMSnapshot" => vm.files.checkpoints.iter().any(|(it, _)| it.is(name)),
        "VMNetworkAdapter" => world.vm_adapters(id).iter().any(|it| it.name.is(name)),
        _ => false,
    })
}

pub(super) fn invalid_argument(id: &'static str, fact: &str, remedy: &str) -> ErrorRecord {
    // PowerShell finds these while it binds the parameters, which ends the statement.
    let is_of_binding = ["AmbiguousParameterSet", "MissingMandatoryParameter"].contains(&id);
    let error = if is_of_binding { ErrorRecord::mistake } else { ErrorRecord::refusal };
    error(Category::InvalidArgument, id, fact.to_owned()).hint(remedy.to_owned())
}

pub(super) fn not_found(fact: String, remedy: &str) -> ErrorRecord {
    ErrorRecord::refusal(Category::ObjectNotFound, "NameNotFound", fact).hint(remedy.to_owned())
}

/// An object of Hyper-V stays current, so the adapter or switch that a cmdlet was given shows its new name.
pub(super) fn rename_given(
    run: &mut Invocation<'_>,
    given: Vec<Value>,
    kind: &str,
    rename: fn(&mut Invocation<'_>) -> Result<(), ErrorRecord>,
) -> Result<(), ErrorRecord> {
    let mut given = if run.is_piped() { run.input().to_vec() } else { given };
    given.retain(|it| it.type_name().ends_with(kind));
    let before = run.session().played();
    rename(run)?;
    // Otherwise some were refused, or it was a dry run.
    let is_done = run.session().played() == before + given.len();
    for value in given.iter().filter(|_| is_done) {
        if let Value::Object(object) = value {
            object.borrow_mut().set("Name".into(), run.word("NewName").into());
        }
    }
    Ok(())
}
