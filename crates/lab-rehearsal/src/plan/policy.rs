//! The entries for each role's settings, preferred site and group set.

use lab_cluster::{Setting, Startup};
use lab_design::{GroupSet, Policy};
use lab_import::inventory::Workload;

use super::design::Entries;
use super::draft::{Draft, first_of, read_text};

/// Each label with its field and its choices.
const PLACEMENT: [(&str, &str, &[&str]); 7] = [
    ("Preferred site", "preferredSite", &[]),
    ("Group set", "groupSet", &[]),
    ("Starts after set", "provider", &[]),
    ("StartupDelayTrigger", "StartupDelayTrigger", &["Delay", "Online"]),
    ("StartupCount", "StartupCount", &[]),
    ("StartupDelay", "StartupDelay", &[]),
    ("IsGlobal", "IsGlobal", &["1", "0"]),
];

fn field_of(setting: Setting) -> &'static str {
    match setting {
        Setting::FailoverThreshold => "failoverThreshold",
        Setting::FailoverPeriod => "failoverPeriod",
        Setting::AutoFailbackType => "failback",
        Setting::FailbackWindowStart => "failbackFrom",
        Setting::FailbackWindowEnd => "failbackTo",
        other => other.name(),
    }
}

impl Draft<'_> {
    /// A default gets no entry, because there may be thousands of roles.
    pub(super) fn add_policy(&mut self, workload: &Workload<'_>) {
        let defaults = self.version.map(lab_cluster::Policy::of).unwrap_or_default();
        for setting in Setting::ALL {
            let readings =
                first_of([workload.role, workload.resource].map(|it| read_text(it, field_of(setting))));
            if readings.iter().any(|it| it.0.parse() != Ok(defaults.get(setting))) {
                self.add_if_known(setting.name(), readings, &[]);
            }
        }
        for (label, field, choices) in PLACEMENT {
            self.add_if_known(label, read_text(workload.role, field), choices);
        }
    }
}

pub(super) fn read_policy(vm: Entries<'_>) -> Policy {
    let number = |label| vm.get(label).parse().ok();
    let set = |name| GroupSet {
        name,
        provider: vm.named("Starts after set"),
        startup: Startup {
            online: vm.get("StartupDelayTrigger") == "Online",
            count: number("StartupCount").unwrap_or(Startup::NEW.count),
            delay: number("StartupDelay").unwrap_or(Startup::NEW.delay),
            is_global: vm.get("IsGlobal") == "1",
        },
    };
    Policy {
        settings: Setting::ALL.into_iter().filter_map(|it| Some((it, number(it.name())?))).collect(),
        site: vm.named("Preferred site"),
        set: vm.named("Group set").map(set),
    }
}
