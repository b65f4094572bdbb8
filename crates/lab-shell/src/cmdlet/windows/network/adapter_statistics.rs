//! `Get-NetAdapterStatistics`: whether an adapter sends and receives. The lab counts only an assumed background traffic.

use lab_kernel::SimTime;
use lab_world::Event;
use lab_world::fault::{Fault, FaultTarget};

use super::adapter::NAMES;
use crate::cmdlet::prelude::*;

const PACKETS_PER_SECOND: u64 = 10;
const PACKET_BYTES: u64 = 134;

pub(super) const GET: Cmdlet = Cmdlet {
    name: "Get-NetAdapterStatistics",
    synopsis: "Shows how much each adapter has sent and received. Run it twice to see which counters still rise.",
    notes: &["The lab counts only a background traffic of ten packets a second in each direction."],
    signature: &[NAMES, CIM],
    input: Input::Each,
    examples: &[Example {
        script: "Use-LabPreset two-node-csv\nInvoke-LabFault NicReceiveLost HV1/Heartbeat\nWait-Lab 1m\n$it = Get-NetAdapterStatistics Heartbeat -CimSession HV1\n$it.SentUnicastPackets - $it.ReceivedUnicastPackets",
        output: "600",
    }],
    run: Run::Now(|run| on_each_host(run, "CimSession", list)),
    ..WINDOWS_CMDLET
};

fn list(run: &mut Invocation<'_>, host: HostId) -> Result<(), ErrorRecord> {
    check_reachable(run.world(), host)?;
    run.advise_script_file("The lab's adapters count only a background traffic.");
    let world = run.world();
    let is_ethernet = |nic: &NicId| world.networks[world.nics[*nic].network].fabric.is_none();
    let all = Vec::from_iter(
        world.nics.ids_of(host).filter(is_ethernet).map(|it| (world.nics[it].name.clone(), it)),
    );
    for nic in select_by_name(run, "Name", "network adapter", &all)? {
        let [received, sent] = ["NicReceiveLost", "NicSendLost"].map(|it| packets(run.session(), nic, it));
        let object = Object::new("NetAdapterStatistics")
            .with("Name", run.world().nics[nic].name.as_str())
            .with("ReceivedBytes", received * PACKET_BYTES)
            .with("ReceivedUnicastPackets", received)
            .with("SentBytes", sent * PACKET_BYTES)
            .with("SentUnicastPackets", sent)
            .with("PSComputerName", host_name(run, host));
        run.emit(object);
    }
    Ok(())
}

/// The packets in one direction since the host started. None pass without a link, or while this fault lasts.
fn packets(session: &Session, nic: NicId, fault: &'static str) -> u64 {
    let (host, network) = (session.world().nics[nic].host, session.world().nics[nic].network);
    let fault = Fault { name: fault, target: FaultTarget::Nic(nic) };
    let (mut millis, mut last) = (0, SimTime::ZERO);
    let [mut is_broken, mut is_unplugged, mut is_network_down] = [false; 3];
    for record in session.log().iter() {
        if !(is_broken || is_unplugged || is_network_down) {
            millis += record.time.since(last).as_millis();
        }
        last = record.time;
        match record.event {
            Event::HostStarted(it) if it == host => millis = 0,
            Event::NicEnabled { nic: it, enabled } | Event::NicAdminStatus { nic: it, enabled }
                if it == nic =>
            {
                is_unplugged = !enabled;
            }
            Event::NetworkCut { network: it, pairs: 0 } if it == network => is_network_down = true,
            Event::NetworkMended(it) if it == network => is_network_down = false,
            Event::FaultInjected(it) if it == fault => is_broken = true,
            Event::FaultCleared(it) if it == fault => is_broken = false,
            _ => (),
        }
    }
    if !(is_broken || is_unplugged || is_network_down) {
        millis += session.now().since(last).as_millis();
    }
    millis * PACKETS_PER_SECOND / 1_000
}
