//! Phrases that several parts of the report share.

use lab_kernel::SimDuration;
use lab_text::{counted, grouped, rate_exact};
use lab_units::Bytes;
use lab_world::preset::WitnessKind;
use lab_world::transport::Transport;

use crate::options::{Field, Options};
use crate::trial::Cause;

/// A simulated time, no more precisely than the assumed rates allow: `40 s`, `11 min`, `2 h 25 min`.
pub fn rounded_time(span: SimDuration) -> String {
    let seconds = (span.as_millis() + 500) / 1_000;
    let step = match seconds {
        ..10 => 1,
        10..90 => 5,
        90..1_800 => 60,
        1_800..14_400 => 300,
        14_400..43_200 => 900,
        43_200..345_600 => 3_600,
        345_600.. => return counted(((seconds + 43_200) / 86_400) as usize, "day"),
    };
    match (seconds + step / 2) / step * step {
        _ if span.as_millis() < 1_000 => "under 1 s".into(),
        seconds @ ..=90 => format!("{seconds} s"),
        seconds @ ..3_600 => format!("{} min", seconds / 60),
        seconds if seconds.is_multiple_of(3_600) => format!("{} h", seconds / 3_600),
        seconds => format!("{} h {} min", seconds / 3_600, seconds / 60 % 60),
    }
}

/// Always in GB from 10 GB on, so that sums can be compared with hosts.
pub(crate) fn memory(size: Bytes) -> String {
    if size < Bytes::gib(10) {
        lab_text::bytes(size.0)
    } else {
        format!("{} GB", grouped((size.0 + (1 << 29)) >> 30))
    }
}

/// For the results that a plan can give without the sizes of memory.
pub(crate) const AMPLE_MEMORY: &str =
    "Memory shortages were not simulated, because the files do not give all sizes.";

/// `1 VM stays off`, `20 VMs stay off`.
pub(crate) fn vms_off(count: usize) -> String {
    match count {
        0 => "No VM stays off".into(),
        1 => "1 VM stays off".into(),
        _ => format!("{} stay off", counted(count, "VM")),
    }
}

pub(crate) const fn cause_title(cause: Cause) -> &'static str {
    match cause {
        Cause::NoHost => "No host left",
        Cause::Quorum => "Quorum lost",
        Cause::Memory => "Too little memory",
        Cause::Storage => "Storage unavailable",
        Cause::Network => "Users cut off",
        Cause::NotClustered => "VMs not clustered",
        Cause::NoAutoStart => "No automatic start",
        Cause::NoOwner => "VMs cannot move",
    }
}

/// A clause that follows a failure, as in "If HV1 fails, …".
pub(crate) const fn cause_clause(cause: Cause) -> &'static str {
    match cause {
        Cause::NoHost => "no host is left",
        Cause::Quorum => "the cluster loses quorum and stops",
        Cause::Memory => "the other hosts have too little free memory",
        Cause::Storage => "the VMs lose their storage",
        Cause::Network => "users cannot reach the VMs",
        Cause::NotClustered => "its VMs that are not clustered cannot fail over",
        Cause::NoAutoStart => "some VMs are set not to start automatically",
        Cause::NoOwner => "some VMs cannot start on any other host",
    }
}

/// `host_memory` is that of the smallest host and of the largest, if it is known.
pub(crate) fn hardware(cluster: &Options, host_memory: Option<(Bytes, Bytes)>) -> String {
    let host_memory = host_memory.map(|(least, most)| match [least, most].map(memory) {
        [least, most] if least == most => format!("{most} per host"),
        [least, most] => format!("{least} to {most} per host"),
    });
    let parts = [
        host_memory,
        cluster.link.map(|link| rate_exact(link.0)),
        cluster.transport.map(|it| transport(it).into()),
        cluster.storage.map(|it| it.title().into()),
        cluster.witness.map(|it| witness(it).into()),
        cluster.version.map(|it| format!("Windows Server {}", it.short())),
    ];
    parts.into_iter().flatten().collect::<Vec<String>>().join(", ")
}

const fn witness(kind: WitnessKind) -> &'static str {
    match kind {
        WitnessKind::None => "no witness",
        WitnessKind::Disk => "disk witness",
        WitnessKind::FileShare => "file share witness",
        WitnessKind::Cloud => "cloud witness",
        WitnessKind::DiskOnly => "disk-only quorum",
    }
}

const fn transport(transport: Transport) -> &'static str {
    match transport {
        Transport::TcpIp => "migration over TCP/IP",
        Transport::Compression => "migration with compression",
        Transport::Smb => "migration over SMB",
    }
}

/// A default as an item of a list. `value` is that of the field in `cluster`.
pub(crate) fn assumed_phrase(field: &Field, value: &str, cluster: &Options) -> String {
    match field.key {
        "hosts" => format!("{value} hosts"),
        "memory" => format!("{value} per host"),
        "reserve" => format!("a reserve of {value} per host"),
        "link" => format!("networks of {value}"),
        "transport" => cluster.transport.map_or("", transport).into(),
        "witness" if cluster.witness == Some(WitnessKind::None) => "no witness".into(),
        "witness" => format!("a {}", cluster.witness.map_or("", witness)),
        "era" => format!("Windows Server {value}"),
        "replication" if !cluster.site.is_replicated() => "no second site".into(),
        "replication" => value.into(),
        "site-hosts" => {
            format!("{} in the second site", counted(cluster.site.hosts.unwrap_or(0) as usize, "host"))
        }
        "site-link" => format!("a site link of {value}"),
        "site-latency" => format!("a round trip of {value}"),
        "interval" => format!("a copy every {value}"),
        "write-rate" => format!("writes of {value} per VM"),
        "disk-size" => format!("{value} of disks per VM"),
        "stream-rate" => format!("{value} per migration stream"),
        "compression-rate" => format!("a compression speed of {value}"),
        "save-rate" => format!("{value} to save a VM"),
        "boot-time" => format!("{value} to boot a guest"),
        "restart-time" => format!("{value} to boot a host"),
        "patch-time" => format!("{value} to install updates"),
        _ => format!("{}: {value}", field.label),
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn longer_times_are_rounded_more_coarsely() {
        let texts =
            [300, 4_400, 43_000, 89_000, 636_000, 3_590_000, 8_790_000, 20_000_000, 200_000_000, 900_000_000]
                .map(|millis| rounded_time(SimDuration::from_millis(millis)));
        assert_eq!(
            texts,
            [
                "under 1 s",
                "4 s",
                "45 s",
                "90 s",
                "11 min",
                "1 h",
                "2 h 25 min",
                "5 h 30 min",
                "56 h",
                "10 days"
            ]
        );
    }
}
