//! The description of a cluster. One table gives its fields to the command line, the form and the address.

use std::fmt;
use std::ops::RangeInclusive;
use std::str::FromStr;

use lab_design::Storage;
use lab_kernel::SimDuration;
use lab_text::{bytes_exact, rate_exact};
use lab_units::{BitsPerSec, Bytes, WindowsVersion};
use lab_world::preset::WitnessKind;
use lab_world::rates::{Rate, Rates};
use lab_world::sites::Link;
use lab_world::transport::Transport;

use crate::adjust::Repair;
use crate::hardware::offers_disks;
use crate::quantity::{self, parse_speed, size_for_field};
use crate::site_options::{PROTECTIONS, SiteOptions};
use crate::vm_kind::{VM_SIZES, VmKind, parse_kinds};

pub const MAX_HOSTS: u32 = lab_world::MAX_HOSTS as u32;

const SECOND: u64 = 1_000_000_000;
/// In bits per second, as is the next.
const KILOBYTE_PER_SECOND: u64 = 8_000;
pub(crate) const MEGABYTE_PER_SECOND: u64 = 8_000_000;
pub(crate) const SPEEDS: RangeInclusive<u64> = BitsPerSec::mega(1).0..=BitsPerSec::giga(1_000).0;
const TIMES: RangeInclusive<u64> = SECOND..=12 * 3_600 * SECOND;

/// Describes a cluster, or the changes to an imported one or a lab. What is `None` stays as the source has it.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Options {
    pub hosts: Option<u32>,
    /// Of each host, as are the reserve and the cores.
    pub memory: Option<Bytes>,
    pub reserve: Option<Bytes>,
    pub cores: Option<u32>,
    pub link: Option<BitsPerSec>,
    pub transport: Option<Transport>,
    pub storage: Option<Storage>,
    pub witness: Option<WitnessKind>,
    pub version: Option<WindowsVersion>,
    pub vms: Option<Vec<VmKind>>,
    /// Of each VM whose memory the files do not give.
    pub vm_memory: Option<Bytes>,
    pub site: SiteOptions,
    /// In the order of [`Rate::ALL`], in bits per second or nanoseconds.
    pub rates: [Option<u64>; Rate::ALL.len()],
    pub measured: Option<Measured>,
    pub repairs: Vec<Repair>,
}

/// One live migration that was timed on the real cluster.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Measured {
    pub memory: Bytes,
    pub time: SimDuration,
}

#[derive(Debug, PartialEq, Eq)]
pub struct Field {
    /// Its name in an address, and on the command line after `--`.
    pub key: &'static str,
    pub label: &'static str,
    /// The values that it takes, in words that follow "takes".
    pub takes: &'static str,
    pub example: &'static str,
    /// The word and the label of each value, if there are only a few.
    pub choices: &'static [(&'static str, &'static str)],
    pub rate: Option<Rate>,
    pub is_for_second_site: bool,
}

const fn typed(key: &'static str, label: &'static str, takes: &'static str, example: &'static str) -> Field {
    Field { key, label, takes, example, choices: &[], rate: None, is_for_second_site: false }
}

const fn of_site(
    key: &'static str,
    label: &'static str,
    takes: &'static str,
    example: &'static str,
) -> Field {
    Field { is_for_second_site: true, ..typed(key, label, takes, example) }
}

const fn assumed(rate: Rate, key: &'static str, example: &'static str) -> Field {
    let takes = if rate.is_duration() { "a time from 1s to 12h" } else { "a speed from 1MB/s to 125GB/s" };
    Field { rate: Some(rate), ..typed(key, rate.title(), takes, example) }
}

const STORAGES: [Storage; 4] =
    [Storage::Iscsi, Storage::FibreChannel, Storage::SmbShare, Storage::SpacesDirect];

/// The choices are in the order of [`Transport::ALL`], [`STORAGES`], [`WitnessKind::ALL`] and [`PROTECTIONS`].
pub const FIELDS: [Field; 26] = [
    typed("hosts", "Hosts", "a number from 1 to 64", "4"),
    typed("memory", "Memory of a host", "a size from 1GB to 48TB", "384GB"),
    typed("reserve", "Memory reserve of a host", "a size from 0GB to 1TB", "16GB"),
    typed("cores", "Cores of a host", "a number from 1 to 2048", "32"),
    typed("link", "Network speed", "a speed from 100Mbps to 1000Gbps", "10Gbps"),
    Field {
        choices: &[("tcp", "TCP/IP"), ("compression", "Compression"), ("smb", "SMB")],
        ..typed("transport", "Live migration", "tcp, compression or smb", "smb")
    },
    Field {
        choices: &[("iscsi", "iSCSI"), ("fc", "FC"), ("smb", "SMB"), ("s2d", "S2D")],
        ..typed("storage", "Storage", "iscsi, fc, smb or s2d", "iscsi")
    },
    Field {
        choices: &[("none", "None"), ("disk", "Disk"), ("share", "Share"), ("cloud", "Cloud")],
        ..typed("witness", "Witness", "none, disk, share or cloud", "share")
    },
    typed("era", "Windows Server", "a version from 2008R2 to 2025", "2022"),
    typed("vms", "VMs", "kinds of VM", "4x128GB:high:16cpu,40x8GB"),
    typed("vm-memory", "Memory of a VM of unknown size", "a size from 32MB to 12TB", "8GB"),
    Field {
        choices: &[
            ("none", "No second site"),
            ("hyperv", "Hyper-V Replica"),
            ("synchronous", "Storage Replica, synchronous"),
            ("asynchronous", "Storage Replica, asynchronous"),
        ],
        ..of_site("replication", "Replication", "none, hyperv, synchronous or asynchronous", "hyperv")
    },
    of_site("site-hosts", "Hosts in the second site", "a number from 1 to 63", "2"),
    of_site("site-link", "Bandwidth of the site link", "a speed from 100Kbps to 1000Gbps", "100Mbps"),
    of_site("site-latency", "Round trip of the site link", "a time from 0ms to 1000ms", "5ms"),
    Field {
        choices: &[("30s", "30 s"), ("5m", "5 min"), ("15m", "15 min")],
        ..of_site("interval", "Interval", "30s, 5m or 15m", "5m")
    },
    of_site("write-rate", "Write rate of a VM", "a speed from 0KB/s to 1000MB/s", "500KB/s"),
    of_site("disk-size", "Disk size of a VM", "a size from 1GB to 64TB", "100GB"),
    assumed(Rate::MigrationStream, "stream-rate", "900MB/s"),
    assumed(Rate::Compression, "compression-rate", "800MB/s"),
    assumed(Rate::VmSave, "save-rate", "500MB/s"),
    assumed(Rate::GuestBoot, "boot-time", "45s"),
    assumed(Rate::HostBoot, "restart-time", "8m"),
    assumed(Rate::UpdateInstall, "patch-time", "20m"),
    typed("measured", "Measured migration", "a VM's memory and the time of its live migration", "64GB:95s"),
    typed(
        "repairs",
        "Repairs",
        "any of hosts, witness, networks, second-network and live-migration",
        "hosts,witness",
    ),
];

pub fn field(key: &str) -> Option<&'static Field> {
    FIELDS.iter().find(|field| field.key == key)
}

impl Field {
    fn choose<T: Copy>(&self, text: &str, values: &[T]) -> Option<T> {
        self.choices.iter().position(|(word, _)| word.eq_ignore_ascii_case(text)).map(|index| values[index])
    }

    fn word_for<T: PartialEq>(&self, value: T, values: &[T]) -> Option<String> {
        Some(self.choices.get(values.iter().position(|it| *it == value)?)?.0.into())
    }
}

impl Options {
    /// The cluster that the form shows at first.
    pub fn example() -> Self {
        "hosts=4&memory=384GB&cores=48&link=10Gbps&storage=iscsi&witness=disk&vms=4x64GB:high:16cpu,40x16GB:4cpu,16x8GB:2cpu"
            .parse()
            .expect("the example is valid")
    }

    /// Sets a field from its text, or unsets it if the text is empty. After an error nothing has changed.
    pub fn set(&mut self, key: &str, text: &str) -> Result<(), String> {
        let field = field(key).ok_or_else(|| format!("A plan has no setting '{key:.40}'."))?;
        let text = text.trim();
        let mut new = self.clone();
        if key == "vms" && !text.is_empty() {
            new.vms = Some(parse_kinds(text)?);
        } else {
            new.set_or_unset(field, text);
        }
        if !text.is_empty() && new.get(key).is_none() {
            let Field { label, takes, example, .. } = field;
            return Err(format!("“{label}” takes {takes}, such as {example}, and not '{text:.40}'."));
        }
        *self = new;
        Ok(())
    }

    fn set_or_unset(&mut self, field: &Field, text: &str) {
        let number = |most| text.parse().ok().filter(|number| (1..=most).contains(number));
        if let Some(rate) = field.rate {
            return self.set_rate(rate, if rate.is_duration() { parse_time(text) } else { parse_rate(text) });
        }
        match field.key {
            "hosts" => self.hosts = number(MAX_HOSTS),
            "memory" => self.memory = parse_size(text, Bytes::gib(48 * 1_024)),
            "reserve" => self.reserve = quantity::parse_size(text).filter(|size| *size <= Bytes::gib(1_024)),
            "vm-memory" => self.vm_memory = quantity::parse_size(text).filter(|size| VM_SIZES.contains(size)),
            "cores" => self.cores = number(2_048),
            "link" => {
                let speeds = BitsPerSec::mega(100)..=BitsPerSec::giga(1_000);
                self.link = parse_speed(text).filter(|speed| speeds.contains(speed));
            }
            "transport" => self.transport = field.choose(text, &Transport::ALL),
            "storage" => {
                self.storage = field.choose(text, &STORAGES);
                // Storage without disks cannot hold the disk witness, so a share takes its place.
                let has_disks = self.storage.is_none_or(offers_disks);
                self.witness.take_if(|witness| *witness == WitnessKind::Disk && !has_disks);
            }
            "witness" => self.witness = field.choose(text, &WitnessKind::ALL),
            "era" => self.version = WindowsVersion::from_short(text).filter(|it| lab_cluster::rules(*it).csv),
            "vms" => self.vms = None,
            "replication" => self.site.protection = field.choose(text, &PROTECTIONS),
            "site-hosts" => self.site.hosts = number(MAX_HOSTS - 1),
            "site-link" => {
                let is_possible = |&bandwidth: &_| Link { bandwidth, ..Link::default() }.is_possible();
                self.site.bandwidth = parse_speed(text).filter(is_possible);
            }
            "site-latency" => {
                let is_possible = |&round_trip: &_| Link { round_trip, ..Link::default() }.is_possible();
                let micros = quantity::parse_time(text).map(|nanos| SimDuration::from_micros(nanos / 1_000));
                self.site.round_trip = micros.filter(is_possible);
            }
            "interval" => {
                let is_offered = |nanos: &u64| field.choices.iter().any(|it| it.0 == time_text(*nanos));
                self.site.interval = parse_time(text).filter(is_offered).map(SimDuration::from_nanos);
            }
            "write-rate" => {
                let rates = KILOBYTE_PER_SECOND..=1_000 * MEGABYTE_PER_SECOND;
                let bits = parse_speed(text).map(|it| it.0).filter(|bits| *bits == 0 || rates.contains(bits));
                self.site.write_rate = bits.map(whole_kilobytes_per_second);
            }
            "disk-size" => self.site.disk = parse_size(text, Bytes::gib(64 * 1_024)),
            "measured" => self.measured = parse_measured(text),
            _ => {
                self.repairs =
                    text.split([',', ' ']).map(Repair::parse).collect::<Option<_>>().unwrap_or_default()
            }
        }
    }

    /// The text of a field, which [`Self::set`] reads back.
    pub fn get(&self, key: &str) -> Option<String> {
        let field = field(key)?;
        if let Some(rate) = field.rate {
            return self.rate(rate).map(if rate.is_duration() { time_text } else { speed_text });
        }
        let list = |items: Vec<String>| (!items.is_empty()).then(|| items.join(","));
        match key {
            "hosts" => Some(self.hosts?.to_string()),
            "memory" | "reserve" | "vm-memory" | "disk-size" => self.size(key).map(size_text),
            "cores" => Some(self.cores?.to_string()),
            "link" => Some(rate_exact(self.link?.0).replace(' ', "")),
            "transport" => field.word_for(self.transport?, &Transport::ALL),
            "storage" => field.word_for(self.storage?, &STORAGES),
            "witness" => field.word_for(self.witness?, &WitnessKind::ALL),
            "era" => Some(self.version?.short().into()),
            "vms" => list(self.vms.iter().flatten().map(VmKind::to_string).collect()),
            "replication" => field.word_for(self.site.protection?, &PROTECTIONS),
            "site-hosts" => Some(self.site.hosts?.to_string()),
            "site-link" => Some(rate_exact(self.site.bandwidth?.0).replace(' ', "")),
            "site-latency" => Some(thousandths(self.site.round_trip?.as_nanos() / 1_000) + "ms"),
            "interval" => Some(time_text(self.site.interval?.as_nanos())),
            "write-rate" => Some(match self.site.write_rate?.0 / KILOBYTE_PER_SECOND {
                kilobytes @ ..1_000 => format!("{kilobytes}KB/s"),
                kilobytes => thousandths(kilobytes) + "MB/s",
            }),
            "measured" => {
                self.measured.map(|it| format!("{}:{}", size_text(it.memory), time_text(it.time.as_nanos())))
            }
            _ => list(self.repairs.iter().map(|repair| repair.word().into()).collect()),
        }
    }

    /// The value of a field as people read it. [`Self::set`] takes every such size, speed and time.
    pub fn show(&self, key: &str) -> Option<String> {
        let text = self.get(key)?;
        let choice = field(key)?.choices.iter().find(|(word, _)| *word == text).map(|it| it.1.to_owned());
        let with_space = || match text.find(char::is_alphabetic).map(|unit| text.split_at(unit)) {
            Some((number, "m")) => format!("{number} min"),
            Some((number, unit)) => format!("{number} {unit}"),
            None => text.clone(),
        };
        Some(choice.or(self.size(key).map(size_for_field)).unwrap_or_else(with_space))
    }

    /// `None` for a field that is unset or no size.
    fn size(&self, key: &str) -> Option<Bytes> {
        match key {
            "memory" => self.memory,
            "reserve" => self.reserve,
            "vm-memory" => self.vm_memory,
            "disk-size" => self.site.disk,
            _ => None,
        }
    }

    pub fn rate(&self, rate: Rate) -> Option<u64> {
        self.rates[rate as usize]
    }

    pub(crate) fn set_rate(&mut self, rate: Rate, value: Option<u64>) {
        self.rates[rate as usize] = value;
    }

    /// Replaces those of the rates that the options set.
    pub(crate) fn apply_to_rates(&self, mut rates: Rates) -> Rates {
        for rate in Rate::ALL {
            rates.set(rate, self.rate(rate).unwrap_or(rates.get(rate)));
        }
        rates
    }
}

/// The form for an address: `hosts=4&memory=384GB`. It needs no escaping.
impl fmt::Display for Options {
    fn fmt(&self, out: &mut fmt::Formatter<'_>) -> fmt::Result {
        let pairs = FIELDS.iter().filter_map(|field| Some(format!("{}={}", field.key, self.get(field.key)?)));
        out.write_str(&pairs.collect::<Vec<_>>().join("&"))
    }
}

impl FromStr for Options {
    type Err = String;

    fn from_str(text: &str) -> Result<Self, String> {
        let mut options = Self::default();
        for pair in text.split('&').filter(|pair| !pair.is_empty()) {
            let (key, value) = pair.split_once('=').unwrap_or((pair, ""));
            options.set(key, value)?;
        }
        Ok(options)
    }
}

fn parse_size(text: &str, most: Bytes) -> Option<Bytes> {
    quantity::parse_size(text).filter(|size| (Bytes::gib(1)..=most).contains(size))
}

/// Always with a unit, so a fraction of a megabyte is dropped.
pub(crate) fn size_text(size: Bytes) -> String {
    if size < Bytes::mib(1) { "0GB".into() } else { bytes_exact(size.0 >> 20 << 20) }
}

/// In whole seconds.
fn parse_time(text: &str) -> Option<u64> {
    quantity::parse_time(text).filter(|it| TIMES.contains(it)).map(|nanos| nanos / SECOND * SECOND)
}

fn time_text(nanos: u64) -> String {
    match nanos / SECOND {
        seconds if seconds.is_multiple_of(60) => format!("{}m", seconds / 60),
        seconds => format!("{seconds}s"),
    }
}

fn parse_rate(text: &str) -> Option<u64> {
    parse_speed(text).map(|it| it.0).filter(|bits| SPEEDS.contains(bits))
}

pub(crate) fn whole_kilobytes_per_second(bits: u64) -> BitsPerSec {
    BitsPerSec(bits.next_multiple_of(KILOBYTE_PER_SECOND))
}

/// 2500 as `2.5`.
fn thousandths(count: u64) -> String {
    let text = format!("{}.{:03}", count / 1_000, count % 1_000);
    text.trim_end_matches('0').trim_end_matches('.').to_owned()
}

fn speed_text(bits: u64) -> String {
    match bits % MEGABYTE_PER_SECOND {
        0 => format!("{}MB/s", bits / MEGABYTE_PER_SECOND),
        _ => rate_exact(bits).replace(' ', ""),
    }
}

fn parse_measured(text: &str) -> Option<Measured> {
    let (memory, time) = text.split_once(':')?;
    let memory = parse_size(memory, Bytes::gib(4 * 1_024))?;
    Some(Measured { memory, time: SimDuration::from_nanos(parse_time(time)?) })
}
