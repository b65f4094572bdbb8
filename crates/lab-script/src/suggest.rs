//! "Did you mean …?": the nearest of some names.

use strsim::{levenshtein, osa_distance};

use crate::value::same_name;

/// The candidate a mistyped name most likely means, if one is near.
pub fn nearest<'a>(name: &str, candidates: impl Iterator<Item = &'a str>) -> Option<&'a str> {
    let given: String = name.to_lowercase().chars().take(64).collect();
    let allowed = match given.chars().count() {
        0..=2 => 1,
        3..=5 => 2,
        _ => 3,
    };
    candidates
        .map(|candidate| (levenshtein(&given, &candidate.to_lowercase()), candidate))
        .filter(|(distance, candidate)| *distance <= allowed && !same_name(candidate, name))
        .min_by_key(|(distance, _)| *distance)
        .map(|(_, candidate)| candidate)
}

/// The cmdlet that a mistyped name most likely means. The noun must be close on its own, because a different
/// noun means a different thing.
pub fn nearest_command<'a>(name: &str, candidates: impl Iterator<Item = &'a str>) -> Option<&'a str> {
    let noun = |name: &str| name.split_once('-').map_or(name, |(_, noun)| noun).to_lowercase();
    let given = noun(name);
    nearest(name, candidates.filter(|candidate| levenshtein(&given, &noun(candidate)) <= 2))
}

/// Whether a long name is one letter off. Short names that close may both be real.
pub(crate) fn is_typo_of(given: &str, name: &str) -> bool {
    name.chars().count() > 12 && levenshtein(&given.to_lowercase(), &name.to_lowercase()) == 1
}

/// Whether a name is a cmdlet's with one slip of the fingers. Any other may be a command that the lab lacks, as
/// `Get-Tpm` is beside `Get-VM`.
pub(crate) fn is_mistyped_command(given: &str, name: &str) -> bool {
    /// Verbs that are one letter from another verb.
    const CLOSE_VERBS: &str = "Get Set Step Stop Lock Block Unlock Unblock";
    let Some(((verb, _), (known, _))) = given.split_once('-').zip(name.split_once('-')) else { return false };
    if !same_name(verb, known) && crate::dotnet::is_among(CLOSE_VERBS, verb) {
        return false;
    }
    differs_by_one_typo(given, name)
}

/// One letter is wrong, missing or extra, or two are swapped.
pub(crate) fn differs_by_one_typo(given: &str, name: &str) -> bool {
    osa_distance(&given.to_lowercase(), &name.to_lowercase()) <= 1
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn typo_gets_a_suggestion_and_nonsense_does_not() {
        let names = ["Get-ClusterNode", "Get-VM", "Wait-Lab"];
        assert_eq!(nearest("Get-ClusterNod", names.into_iter()), Some("Get-ClusterNode"));
        assert_eq!(nearest("wiat-lab", names.into_iter()), Some("Wait-Lab"));
        assert_eq!(nearest("Remove-Everything", names.into_iter()), None);
        let names = ["Get-Disk", "Get-LabLun", "Get-ClusterNode"];
        for other_thing in ["Get-Data", "Get-CanRun"] {
            assert_eq!(nearest_command(other_thing, names.into_iter()), None);
        }
        assert_eq!(nearest_command("Get-ClsuterNode", names.into_iter()), Some("Get-ClusterNode"));
    }
}
