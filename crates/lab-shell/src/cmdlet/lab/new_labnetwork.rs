//! `New-LabNetwork`: a switch with one subnet.

use lab_units::BitsPerSec;
use lab_world::Command;
use lab_world::command::NetworkSpec;

use super::common::rate;
use crate::bind::signature::{Kind, Param};
use crate::cmdlet::{Cmdlet, Example, Input, Invocation, Run};
use crate::error::ErrorRecord;
use crate::value::TimeSpan;

/// One switch between two machines of a rack; assumed.
const LATENCY: TimeSpan = TimeSpan::from_nanos(100_000);

pub(super) const CMDLET: Cmdlet = Cmdlet {
    name: "New-LabNetwork",
    aliases: &[],
    synopsis: "Makes a physical switch with a subnet. Virtual adapters may bring more subnets onto it.",
    signature: &[
        Param::new("Name", Kind::Text, "Its name.").at(0).required(),
        Param::new("Subnet", Kind::Text, "Its subnet, such as 10.0.1.0/24.").required(),
        Param::new("Bandwidth", Kind::Rate, "The bandwidth of each port; 1Gbps by default."),
        Param::new("Latency", Kind::Duration, "The one-way latency; 100us by default."),
        Param::new("LossPermille", Kind::IntIn(0, 1_000), "Heartbeats lost out of 1,000; none by default."),
    ],
    input: Input::None,
    changes: true,
    examples: &[Example {
        script: "New-LabNetwork Heartbeat -Subnet 10.0.3.0/24 -Bandwidth 1Gbps",
        output: "Name      Subnet      Bandwidth Latency          LossPermille\n----      ------      --------- -------          ------------\nHeartbeat 10.0.3.0/24 1 Gbps    00:00:00.0001000            0",
    }],
    run: Run::Now(run),
};

fn run(run: &mut Invocation<'_>) -> Result<(), ErrorRecord> {
    let latency = run.duration("Latency").unwrap_or(LATENCY);
    let bandwidth = rate(run, "Bandwidth").unwrap_or(BitsPerSec::giga(1));
    let spec = NetworkSpec {
        name: run.word("Name").into(),
        subnet: run.word("Subnet").into(),
        bandwidth,
        latency_nanos: u64::try_from(latency.nanos()).unwrap_or(u64::MAX),
        loss_permille: run.count("LossPermille").unwrap_or(0),
    };
    let network = run.world().networks.next_id();
    if run.carry_out(&run.word("Name"), Command::AddNetwork(spec))? {
        run.emit(super::get_labnetwork::object(run.world(), network));
    }
    Ok(())
}
