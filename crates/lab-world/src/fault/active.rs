//! Injects and clears faults, and keeps the list of those that are active.

use crate::event::Event;
use crate::fault::{Fault, FaultTarget};
use crate::refusal::Refusal;
use crate::world::{Cx, World};

impl World {
    pub(crate) fn admit_fault(&self, fault: Fault) -> Result<(), Refusal> {
        if self.faults.contains(&fault) {
            return Err(Refusal::FaultActive);
        }
        crate::fault::admit(self, fault)
    }

    pub(crate) fn admit_clear(&self, fault: Fault) -> Result<(), Refusal> {
        let waits = self.armed.iter().any(|armed| armed.faults.contains(&fault));
        if waits || self.faults.contains(&fault) { Ok(()) } else { Err(Refusal::FaultNotActive) }
    }

    pub(crate) fn inject(&mut self, fault: Fault, cx: &mut Cx<'_>) {
        cx.emit_as_cause(Event::FaultInjected(fault));
        if !fault.kind().momentary {
            self.fault_part().faults.insert(fault);
        }
        (fault.kind().inject)(self, fault.target, cx);
    }

    pub(crate) fn clear(&mut self, fault: Fault, cx: &mut Cx<'_>) {
        self.disarm(fault, cx);
        if self.fault_part().faults.remove(&fault) {
            cx.emit_as_cause(Event::FaultCleared(fault));
            (fault.kind().clear)(self, fault.target, cx);
        }
    }

    pub(crate) fn forget_faults(&mut self, cx: &mut Cx<'_>, concerned: &dyn Fn(FaultTarget) -> bool) {
        let armed = self.armed.iter().flat_map(|armed| armed.faults.iter());
        let all: Vec<Fault> =
            self.faults.iter().chain(armed).copied().filter(|fault| concerned(fault.target)).collect();
        for fault in all {
            self.clear(fault, cx);
        }
    }

    /// Takes a fault off the list without an event, because its target no longer exists.
    pub(crate) fn drop_fault(&mut self, fault: Fault) {
        self.fault_part().faults.remove(&fault);
    }
}
