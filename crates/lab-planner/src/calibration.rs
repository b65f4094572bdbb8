//! Turns one measured migration into rates, by repeating that migration on two simulated hosts.

use lab_cluster::{MoveKind, Order};
use lab_kernel::SimDuration;
use lab_session::Session;
use lab_text::{bytes, rate_exact};
use lab_units::{BitsPerSec, Bytes, VmId};
use lab_world::Command;
use lab_world::rates::{Rate, Rates};
use lab_world::state::MigrationState;
use lab_world::transport::Transport;

use crate::options::{MEGABYTE_PER_SECOND, Measured, Options, SPEEDS};
use crate::source::Source;
use crate::vm_kind::{Priority, VmKind};
use crate::work::{advance_by, finish_build};

/// Finds the lowest rates at which the simulated migration is as fast as the measured one. `cluster` has the link, the
/// transport and the version on which it was measured.
pub(crate) async fn calibrate(
    measured: Measured,
    cluster: &Options,
    options: &Options,
) -> Result<Options, String> {
    let vm = VmKind { count: 1, memory: measured.memory, priority: Priority::Medium, processors: None };
    let two_hosts = Options {
        hosts: Some(2),
        memory: Some(measured.memory + Bytes::gib(4)),
        reserve: Some(lab_units::HOST_RESERVE),
        vms: Some(vec![vm]),
        link: cluster.link,
        transport: cluster.transport,
        version: cluster.version,
        ..Options::default()
    };
    let lab = finish_build(&mut Source::described().build(&two_hosts)?).await?;
    let compresses = lab.world().hosts.values().any(|host| host.transport == Transport::Compression);
    let with_stream = |megabytes: u64| {
        let (mut options, stream) =
            (Options { measured: None, ..options.clone() }, megabytes * MEGABYTE_PER_SECOND);
        options.set_rate(Rate::MigrationStream, Some(stream));
        if compresses {
            // One measurement cannot separate the two rates, so they keep their proportion.
            let in_proportion = megabytes * Rates::DEFAULT.compression.0 / Rates::DEFAULT.stream.0;
            options.set_rate(Rate::Compression, Some(in_proportion * MEGABYTE_PER_SECOND));
        }
        options
    };
    let (mut slow, mut fast) = (0, SPEEDS.end() / MEGABYTE_PER_SECOND / 2);
    if !migrates_within(&lab, &with_stream(fast), measured.time).await {
        let link = lab.world().networks.values().map(|it| it.bandwidth).max().unwrap_or(BitsPerSec(0));
        return Err(format!(
            "A VM of {} cannot migrate that fast over {}; check the measured time and the network speed.",
            bytes(measured.memory.0),
            rate_exact(link.0)
        ));
    }
    while fast - slow > 1 {
        let middle = (slow * fast).isqrt().max(slow + 1);
        if migrates_within(&lab, &with_stream(middle), measured.time).await {
            fast = middle
        } else {
            slow = middle
        }
    }
    Ok(with_stream(fast))
}

async fn migrates_within(lab: &Session, options: &Options, time: SimDuration) -> bool {
    let (world, mut copy) = (lab.world(), lab.fork());
    let mut commands = options.apply_to_rates(world.rates).commands_from(&world.rates);
    let role = world.vms[VmId(0)].group;
    commands
        .extend(role.map(|group| Command::Cluster(Order::Move { group, to: None, kind: MoveKind::Live })));
    if commands.into_iter().try_for_each(|command| copy.submit(command)).is_err() {
        return false;
    }
    advance_by(&mut copy, time).await;
    copy.model().migrations.values().any(|migration| migration.state == MigrationState::Completed)
}
