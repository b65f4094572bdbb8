//! `Get-Counter`: the few performance counters whose values the lab knows.

use lab_world::state::InstanceState;

use super::arguments::not_modelled;
use crate::calendar::date;
use crate::cmdlet::computer_names::computer;
use crate::cmdlet::prelude::*;
use crate::cmdlet::windows::common::{COMPUTER, check_connection, known_hosts};
use crate::cmdlet::windows::load;

/// The name and value of each instance. A counter without instances has one with an empty name.
type Instances = Vec<(String, f64)>;

/// Counters of one set that have the same value in the lab (facts: wmi §5).
pub(super) struct Counter {
    set: &'static str,
    names: &'static [&'static str],
    read: fn(&World, HostId) -> Instances,
}

/// Keeps a long series of samples within the memory of a page.
const STEPS_PER_INSTANCE: usize = 20;

/// The hypervisor itself takes no time.
const RUN_TIME: &[&str] = &["% Total Run Time", "% Guest Run Time"];

pub(super) const PROCESSORS: Counter = Counter {
    set: "Processor",
    names: &["% Processor Time"],
    read: |world, host| each_processor(world, host, "", load::in_windows(world, host)),
};

pub(super) const LOGICAL_PROCESSORS: Counter = Counter {
    set: "Hyper-V Hypervisor Logical Processor",
    names: RUN_TIME,
    read: |world, host| each_processor(world, host, "Hv LP ", load::in_hypervisor(world, host)),
};

const COUNTERS: &[Counter] = &[
    Counter { set: "Memory", names: &["Available Bytes"], read: |world, host| memory(world, host, "", 0) },
    Counter { set: "Memory", names: &["Available KBytes"], read: |world, host| memory(world, host, "", 10) },
    Counter { set: "Memory", names: &["Available MBytes"], read: |world, host| memory(world, host, "", 20) },
    Counter {
        set: "Hyper-V Dynamic Memory Balancer",
        names: &["Available Memory"],
        read: |world, host| memory(world, host, "System Balancer", 20),
    },
    Counter {
        set: "Hyper-V Hypervisor",
        names: &["Logical Processors"],
        read: |world, host| vec![(String::new(), load::processors(world, host).into())],
    },
    PROCESSORS,
    LOGICAL_PROCESSORS,
    Counter {
        set: "Hyper-V Hypervisor Root Virtual Processor",
        names: RUN_TIME,
        read: |world, host| each_processor(world, host, "Root VP ", load::in_windows(world, host)),
    },
    Counter { set: "Hyper-V Hypervisor Virtual Processor", names: RUN_TIME, read: virtual_processors },
];

impl Counter {
    fn instances(&self, world: &World, host: HostId) -> Result<Instances, ErrorRecord> {
        // Saved scripts may ask any machine for the number of its processors.
        let needs_role = self.set.starts_with("Hyper-V") && self.set != "Hyper-V Hypervisor";
        if needs_role && !world.hosts[host].features.contains(&Feature::HyperV) {
            return Err(unknown_counter_error("the counters of Hyper-V on a machine without that role"));
        }
        Ok((self.read)(world, host))
    }

    /// The counter's instances for WMI, which has only whole numbers.
    pub(super) fn objects(&self, world: &World, host: HostId) -> Result<Vec<Object>, ErrorRecord> {
        let object = |(name, value): (String, f64)| {
            Object::new("Counter").with("Name", name).with("Value", value as i64)
        };
        Ok(self.instances(world, host)?.into_iter().map(object).collect())
    }
}

fn memory(world: &World, host: HostId, instance: &str, shift: u32) -> Instances {
    vec![(instance.to_owned(), (world.hosts[host].free_memory().0 >> shift) as f64)]
}

fn each_processor(world: &World, host: HostId, prefix: &str, load: f64) -> Instances {
    let names = (0..load::processors(world, host)).map(|number| format!("{prefix}{number}"));
    names.chain(["_Total".to_owned()]).map(|name| (name, load)).collect()
}

fn virtual_processors(world: &World, host: HostId) -> Instances {
    let of_vm = |vm: VmId| {
        let (name, load) = (&world.vms[vm].name, load::in_vm(world, vm, host));
        (0..world.vm_processors(vm)).map(move |number| (format!("{name}:Hv VP {number}"), load))
    };
    let started = world.hosts[host].instances.iter().filter(|(_, it)| it.state != InstanceState::Reserved);
    let mut all: Instances = started.flat_map(|(vm, _)| of_vm(*vm)).collect();
    let mean = all.iter().fold(0.0, |sum, (_, load)| sum + load) / all.len().max(1) as f64;
    all.push(("_Total".to_owned(), mean));
    all
}

pub(super) const GET: Cmdlet = Cmdlet {
    name: "Get-Counter",
    synopsis: "Reads the counters for available memory and processor load. The load is estimated from the guests' memory writes.",
    notes: &[
        "The lab has counters for available memory (also from the Dynamic Memory Balancer), the number of logical processors, and the load of Processor and of the hypervisor's logical, virtual and root processors.",
        "Simulated time passes between samples. All other counters, and -Continuous, are reported as gaps.",
    ],
    signature: &[
        Param::new("Counter", Kind::List(&Kind::Text), r"The paths, such as \Memory\Available MBytes, \Processor(_Total)\% Processor Time or \Hyper-V Hypervisor Logical Processor(*)\% Total Run Time.")
            .at(0)
            .from_pipe(Pipe::Value),
        Param::new("MaxSamples", Kind::IntIn(1, i64::MAX), "The number of samples. A pipeline receives the samples only after the last one is taken."),
        Param::new("SampleInterval", Kind::IntIn(1, i64::MAX), "The seconds between samples. The default is 1."),
        COMPUTER,
    ],
    input: Input::Each,
    examples: &[Example {
        script: "Use-LabPreset cluster -Nodes 2 -Era 2022\n(Get-Counter '\\\\N1\\Memory\\Available MBytes').CounterSamples.Path",
        output: r"\\n1\memory\available mbytes",
    }],
    run: Run::Waits(|run| Box::pin(get(run))),
    ..WINDOWS_CMDLET
};

async fn get(run: &mut Invocation<'_>) -> Result<(), ErrorRecord> {
    let paths = run.texts("Counter");
    if paths.is_empty() {
        return Err(unknown_counter_error("the default counters"));
    }
    let interval =
        SimDuration::from_secs(run.int("SampleInterval").unwrap_or(1).min(i32::MAX.into()).cast_unsigned());
    let mut left = run.int("MaxSamples").unwrap_or(1);
    while emit_set(run, &paths) && left > 1 && !run.is_stopping() {
        left -= 1;
        run.note_sleep().await?;
        let next = run.session().now() + interval;
        run.advance_to(next).await?;
    }
    Ok(())
}

/// The machines that a path means, and the rest of it.
fn split_computers<'a>(
    run: &mut Invocation<'_>,
    path: &'a str,
) -> Result<(Vec<HostId>, &'a str), ErrorRecord> {
    Ok(match path.strip_prefix(r"\\").and_then(|rest| rest.split_once('\\')) {
        Some((machine, rest)) => (vec![computer(run.world(), run.entered(), machine)?], rest),
        None => (known_hosts(run, "ComputerName")?, path),
    })
}

/// Returns whether any counter has answered.
fn emit_set(run: &mut Invocation<'_>, paths: &[String]) -> bool {
    let (now, mut samples) = (date(run.session().now()), Vec::new());
    for path in paths {
        let (hosts, path) =
            split_computers(run, path).map_err(|error| run.write_error(error)).unwrap_or_default();
        for host in hosts {
            samples
                .extend(sample(run, host, path).map_err(|error| run.write_error(error)).unwrap_or_default());
        }
    }
    let has_samples = !samples.is_empty();
    if has_samples {
        let readings: String = samples.iter().map(format_sample).collect();
        run.emit(
            Object::new("PerformanceCounterSampleSet")
                .with("Timestamp", now)
                .with("CounterSamples", samples)
                .with("Readings", readings),
        );
    }
    has_samples
}

fn format_sample(sample: &Object) -> String {
    let text = |name| sample.get(name).map(Value::to_string).unwrap_or_default();
    format!("{} :\n{}\n\n", text("Path"), text("CookedValue"))
}

/// The counter, its name and the pattern in `\Set(pattern)\Name`.
fn parse(path: &str) -> Option<(&'static Counter, &str, &str)> {
    let (set, name) = path.trim_start_matches('\\').rsplit_once('\\')?;
    let (set, pattern) = set.strip_suffix(')').and_then(|it| it.split_once('(')).unwrap_or((set, ""));
    let fits = |it: &&Counter| same_name(it.set, set) && it.names.iter().any(|it| same_name(it, name));
    Some((COUNTERS.iter().find(fits)?, name, pattern))
}

fn sample(run: &mut Invocation<'_>, host: HostId, path: &str) -> Result<Vec<Object>, ErrorRecord> {
    check_connection(run, host)?;
    let (counter, name, pattern) =
        parse(path).ok_or_else(|| unknown_counter_error(&format!("the counter '{path}'")))?;
    let is_load = name.starts_with('%');
    if is_load && let Some((what, hint)) = load::gap(run.world(), host) {
        run.gap(what, hint);
    }
    let (now, machine, mut samples) = (date(run.session().now()), run.world().host_name(host), Vec::new());
    for (instance, value) in counter.instances(run.world(), host)? {
        run.charge(STEPS_PER_INSTANCE)?;
        if same_name(&instance, pattern) || is_like(run, &instance, pattern)? {
            let instance = (!instance.is_empty()).then(|| instance.to_lowercase());
            let brackets = instance.as_ref().map(|it| format!("({it})")).unwrap_or_default();
            let sample = Object::new("PerformanceCounterSample")
                .with("Path", format!(r"\\{machine}\{}{brackets}\{name}", counter.set).to_lowercase())
                .with("InstanceName", instance)
                .with("CookedValue", value);
            // The raw value of a load is the time spent so far, which the lab does not count.
            let sample = if is_load { sample } else { sample.with("RawValue", value as u64) };
            samples.push(sample.with("Timestamp", now.clone()));
        }
    }
    if samples.is_empty() {
        let message = format!("{machine} has no instance '{pattern}' of {}.", counter.set);
        return Err(ErrorRecord::refusal(Category::ObjectNotFound, "CounterApiError", message)
            .hint("Write (*) to get all instances."));
    }
    Ok(samples)
}

fn unknown_counter_error(what: &str) -> ErrorRecord {
    let hint = "Get-Help Get-Counter describes the available counters; Get-LabVMDiskLoad and Get-LabMigration show rates.";
    not_modelled(format!("The lab does not model {what}."), hint)
}
