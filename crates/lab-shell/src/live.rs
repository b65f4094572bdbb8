//! Objects in variables stay current, as in Hyper-V and in the cluster's module (facts: hyper-v §4).

use lab_script::format::view::Difference;
use lab_session::Session;
use lab_units::VmId;

use crate::cmdlet::target_cluster::focused_world;
use crate::cmdlet::windows::hyper_v::vm::reread;
use crate::lab::{self, Handle};
use crate::types::{self, enums};
use crate::value::{Object, Value};

/// The handle of a VM, and of each of its parts.
pub(crate) struct OfVm(pub(crate) VmId);

/// Lets an object follow the lab from now on, if it stands for something there.
pub(crate) fn follow(session: &Session, value: &Value) {
    if let Value::Object(object) = value {
        let object = &mut *object.borrow_mut();
        if object.handle::<OfVm>().is_some() || object.handle::<Handle>().is_some() {
            object.set_revision(session.revision());
        }
    }
}

/// Whether an object comes from this lab, and not from one that it has replaced.
pub(crate) fn is_of(session: &Session, object: &Object) -> bool {
    object.revision().is_some_and(|revision| revision >= session.first_revision())
}

/// Reads the properties again if the lab has changed. What came back from a remote block is only a copy.
pub(crate) fn refresh(session: &Session, object: &mut Object) {
    if object.revision() == Some(session.revision())
        || !is_of(session, object)
        || object.get("PSComputerName").is_some()
    {
        return;
    }
    object.set_revision(session.revision());
    let (fresh, focus) = match (object.handle::<OfVm>(), object.handle::<Handle>().map(Handle::parts)) {
        (Some(OfVm(vm)), _) => (reread(session, *vm, object), None),
        (None, Some((focus, thing))) => {
            (lab::expand(&focused_world(session, focus), thing).or_else(|| unknown_state(thing)), focus)
        }
        (None, None) => return,
    };
    let host = |it: &Object| it.get("ComputerName").map(Value::to_string);
    let hosts = fresh.as_ref().and_then(host).zip(host(object));
    if hosts.is_some_and(|(new, old)| new != old) {
        *object = std::mem::take(object).differing(&MOVED);
    }
    for property in fresh.iter().flat_map(Object::properties) {
        types::describe(&property.value, focus);
        object.set(property.name.clone(), property.value.clone());
    }
    enums::type_settings(object);
}

/// For the object of a VM that has changed its host since (facts: powershell §4).
const MOVED: Difference = Difference::new(
    &[],
    "In the lab, a VM stored in a variable is updated when the VM moves to another host. Windows may keep the old values.",
    "Call Get-VM again after the move.",
)
.when(|_, _, name| !["Id", "Name", "VMId", "VMName"].iter().any(|it| it.eq_ignore_ascii_case(name)));

/// The state of something that is gone, or whose cluster does not answer.
fn unknown_state(thing: &Handle) -> Option<Object> {
    let states = match thing {
        Handle::ClusterNode(_) => &enums::NODE_STATE,
        Handle::ClusterGroup(_) => &enums::GROUP_STATE,
        Handle::ClusterResource(_) | Handle::ClusterSharedVolume(_) => &enums::RESOURCE_STATE,
        Handle::ClusterNetwork(_) => &enums::NETWORK_STATE,
        Handle::Cluster | Handle::At(..) => return None,
    };
    Some(Object::custom().with("State", states.value("Unknown")))
}
