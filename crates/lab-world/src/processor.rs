//! Processor features, and which processors a running or saved VM can move between.

use lab_cluster::{VmFailure, host_rules};
use lab_units::{HostId, Name, VmId};

use crate::state::Host;
use crate::world::World;

/// A processor as far as a virtual machine depends on it.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct Processor {
    pub model: Name,
    pub stepping: u32,
}

/// What a processor can do.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) struct Abilities {
    /// The processor runs 64-bit systems.
    pub(crate) wide: bool,
    /// The processor has hardware virtualisation and 64 bits: Hyper-V needs both (S2-04).
    pub(crate) hyper_v: bool,
}

/// Processors that lack features, matched by part of their name. The vendor data is from memory.
const OLD: [(&str, Abilities); 6] = [
    ("pentium iii", Abilities { wide: false, hyper_v: false }),
    ("pentium m", Abilities { wide: false, hyper_v: false }),
    ("athlon xp", Abilities { wide: false, hyper_v: false }),
    ("core duo", Abilities { wide: false, hyper_v: false }),
    ("celeron d", Abilities { wide: true, hyper_v: false }),
    ("celeron-d", Abilities { wide: true, hyper_v: false }),
];

/// The features of the named processor. An unknown one has them all.
pub(crate) fn abilities(name: &str) -> Abilities {
    let name = name.to_ascii_lowercase();
    let known = OLD.iter().find(|(part, _)| name.contains(part));
    known.map_or(Abilities { wide: true, hyper_v: true }, |(_, abilities)| *abilities)
}

/// The vendor, judged by the processor's name: Intel, unless it names AMD or one of its brands.
pub(crate) fn vendor(processor: &str) -> &'static str {
    let name = processor.to_ascii_lowercase();
    let amd = ["amd", "athlon", "epyc", "opteron", "phenom", "ryzen", "threadripper"];
    if amd.iter().any(|word| name.contains(word)) { "AMD" } else { "Intel" }
}

/// The beginning of a made-up name for a processor. It keeps what the lab reads from the real one.
pub fn neutral_model(processor: &str) -> String {
    let generation = generation(processor).map(|it| format!(" generation {it}")).unwrap_or_default();
    format!("{}{generation} model ", vendor(processor))
}

/// The place of a model among its vendor's server processors, judged by its name (facts: migration §2). A later
/// generation has all the features of an earlier one. `None` if the name does not show it.
pub fn generation(processor: &str) -> Option<u32> {
    let name = processor.to_ascii_lowercase();
    let words: Vec<&str> = name.split(|letter: char| !letter.is_ascii_alphanumeric()).collect();
    // A made-up name states it.
    if let [_, "generation", number, ..] = words[..] {
        return number.parse().ok();
    }
    let has = |word: &str| words.contains(&word);
    // The model number has four characters, and may have letters around it: X5550, 6248R, 74F3.
    let is_number = |word: &&str| word.len() >= 4 && word.bytes().filter(u8::is_ascii_digit).count() >= 3;
    let number = words.iter().copied().find(is_number)?.trim_start_matches(char::is_alphabetic);
    let digit = |at: usize| number.chars().nth(at)?.to_digit(10);
    let revision = name.split('v').skip(1).find_map(|rest| rest.chars().next()?.to_digit(10));
    match digit(0)? {
        _ if has("epyc") => digit(3),
        _ if !has("xeon") => None,
        _ if ["bronze", "silver", "gold", "platinum"].into_iter().any(has) => Some(20 + digit(1)?),
        _ if has("e5") => Some(10 + revision.unwrap_or(1)),
        _ if has("e7") => Some(10 + revision?),
        5 if !has("w") && !has("d") => digit(1),
        6 if number.ends_with('p') => Some(26),
        _ => None,
    }
}

impl Host {
    pub(crate) fn chip(&self) -> Processor {
        Processor { model: self.processor.clone(), stepping: self.stepping }
    }
}

impl World {
    /// Checks whether a VM that booted on `seen` can continue on `host` from copied or saved memory. An older model
    /// needs processor compatibility, and another vendor never works (facts: migration §2).
    pub(crate) fn check_processor(&self, vm: VmId, seen: &Processor, host: HostId) -> Result<(), VmFailure> {
        let machine = &self.hosts[host];
        let chip = machine.chip();
        if *seen == chip {
            return Ok(());
        }
        let (old, new) = (seen.model.as_str(), chip.model.as_str());
        let has_features = match generation(old).zip(generation(new)) {
            Some((old, new)) if old != new => old < new,
            // S1-09 asks even for the same stepping.
            _ if host_rules(machine.version).compares_steppings => false,
            generations => generations.is_some() || seen.model == chip.model,
        };
        let fits = vendor(old) == vendor(new) && (has_features || self.vms[vm].compatible);
        if fits { Ok(()) } else { Err(VmFailure::Processor) }
    }

    /// The processor whose features a VM on this host uses: the one on which its guest booted.
    pub(crate) fn processor_in_use(&self, vm: VmId, host: HostId) -> Processor {
        self.vms[vm].booted_on.clone().unwrap_or_else(|| self.hosts[host].chip())
    }
}

#[cfg(test)]
mod tests {
    #[test]
    fn vendor_is_derived_from_the_brand() {
        let names = ["Ryzen 9 5950X", "Athlon XP", "EPYC 7302", "Core i7"];
        assert_eq!(names.map(super::vendor), ["AMD", "AMD", "AMD", "Intel"]);
    }

    #[test]
    fn processor_generations_are_ordered_by_name() {
        let intel = [
            "Intel(R) Xeon(R) CPU E5450 @ 3.00GHz",
            "Xeon 5550",
            "Intel(R) Xeon(R) CPU X5670",
            "Xeon E5-2640",
            "Xeon E5-2680v2",
            "Intel(R) Xeon(R) CPU E7-8890 v3 @ 2.50GHz",
            "Xeon E5-2620 v4",
            "Xeon Silver 4110",
            "Intel(R) Xeon(R) Gold 6248R CPU",
            "Xeon Gold 5318Y",
            "Xeon Platinum 8480+",
            "Xeon 6767P",
        ];
        for names in
            [&intel[..], &["EPYC 7551", "AMD EPYC 7302P 16-Core Processor", "EPYC 74F3", "EPYC 9654"]]
        {
            let generations = Vec::from_iter(names.iter().map(|it| super::generation(it).expect(it)));
            let neutral = names.iter().filter_map(|it| super::generation(&super::neutral_model(it)));
            assert_eq!(Vec::from_iter(neutral), generations);
            assert!(generations.is_sorted_by(|a, b| a < b), "{generations:?}");
        }
        assert_eq!(["Xeon E5", "Core 2 Duo 6420", "Xeon E3-1230 v5", ""].map(super::generation), [None; 4]);
    }
}
