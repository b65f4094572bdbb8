//! The end of a run, in facts that every version of the lab can state: which hosts are on, and where each VM runs.
//!
//! A link stores a check of these facts. After the lab's rules change, the check shows whether the run still ends as it
//! did. The layout of the lab's state and any new fields do not affect it.

use lab_world::World;
use lab_world::state::Power;

/// Whether a run ends as it did when its link was made.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Ending {
    Same,
    /// The run ends differently, because the lab's rules have changed.
    Other,
    /// The link does not say. Links of the lab's first version hold a digest of its state, which can no longer be
    /// compared.
    Unknown,
}

/// The check of a link that does not say how its run ends.
pub(super) const UNKNOWN: u32 = 0;

/// The check of a lab at the end of a run. The upper half covers the facts. The lower half is a mark that distinguishes
/// it from the digests of the first version.
pub(super) fn check(world: &World) -> u32 {
    check_renamed(world, &mut str::to_owned)
}

/// The check that the lab would have with other names.
pub(super) fn check_renamed(world: &World, rename: &mut dyn FnMut(&str) -> String) -> u32 {
    let facts = crc32fast::hash(describe_final_state(world, rename).as_bytes()) >> 16;
    facts << 16 | short_checksum(facts)
}

/// Compares the check of a link with the lab at the end of its run.
pub(super) fn compare(kept: u32, world: &World) -> Ending {
    match kept {
        _ if kept == check(world) => Ending::Same,
        _ if kept & 0xffff == short_checksum(kept >> 16) => Ending::Other,
        _ => Ending::Unknown,
    }
}

fn short_checksum(facts: u32) -> u32 {
    crc32fast::hash(&facts.to_be_bytes()) & 0xffff
}

/// One line for each host and each VM. These words are part of every link: they never change.
fn describe_final_state(world: &World, rename: &mut dyn FnMut(&str) -> String) -> String {
    let mut facts = String::new();
    for host in world.hosts.values() {
        let power = if host.power == Power::On { "on" } else { "off" };
        facts += &format!("host {} {power}\n", rename(host.name.as_str()));
    }
    let instances = world.vm_instances();
    for (id, vm) in world.vms.iter() {
        let runs = instances[id.0 as usize].filter(|(_, state)| state.runs());
        let place = runs.map(|(host, _)| rename(world.hosts[host].name.as_str()));
        facts.extend(["vm ", &rename(vm.name.as_str()), " ", place.as_deref().unwrap_or("nowhere"), "\n"]);
    }
    facts
}

#[cfg(test)]
mod tests {
    use lab_units::{HostId, WindowsVersion};
    use lab_world::preset::Preset;

    use super::*;
    use crate::session::{Session, Start};

    #[test]
    fn final_state_text_and_checksum_match_the_recorded_values() {
        let mut session = Session::new(Start { preset: Preset::TwoNodeCsv(WindowsVersion::Ws2019), seed: 7 });
        let before = check(session.world());
        session.submit(lab_world::Command::CutPower(vec![HostId(1)])).expect("it has power");
        let facts = describe_final_state(session.world(), &mut str::to_owned);
        assert_eq!(facts, "host HV1 on\nhost HV2 off\nvm SQL1 HV1\nvm WEB1 HV1\nvm TEST1 nowhere\n");
        assert_eq!(check(session.world()), 2_564_266_105);
        assert_eq!(compare(before, session.world()), Ending::Other);
        assert_eq!(compare(check(session.world()), session.world()), Ending::Same);
        for unknown in [UNKNOWN, 0xdead_beef] {
            assert_eq!(compare(unknown, session.world()), Ending::Unknown);
        }
    }
}
