//! "Did you mean …?": the nearest of some names.

use crate::value::same_name;

/// The candidate a mistyped name most likely means, if one is near.
pub fn nearest<'a>(name: &str, candidates: impl Iterator<Item = &'a str>) -> Option<&'a str> {
    let given: Vec<char> = name.to_lowercase().chars().take(64).collect();
    let allowed = match given.len() {
        0..=2 => 1,
        3..=5 => 2,
        _ => 3,
    };
    candidates
        .map(|candidate| (distance(&given, &candidate.to_lowercase().chars().collect::<Vec<_>>()), candidate))
        .filter(|(distance, candidate)| *distance <= allowed && !same_name(candidate, name))
        .min_by_key(|(distance, _)| *distance)
        .map(|(_, candidate)| candidate)
}

/// The cmdlet that a mistyped name most likely means. The noun must be close on its own, because a different
/// noun means a different thing.
pub fn nearest_command<'a>(name: &str, candidates: impl Iterator<Item = &'a str>) -> Option<&'a str> {
    let noun = |name: &str| -> Vec<char> {
        name.split_once('-').map_or(name, |(_, noun)| noun).to_lowercase().chars().collect()
    };
    let given = noun(name);
    nearest(name, candidates.filter(|candidate| distance(&given, &noun(candidate)) <= 2))
}

/// Whether a long name is one letter off. Short names that close may both be real.
pub(crate) fn is_typo_of(given: &str, name: &str) -> bool {
    let [given, name] = [given, name].map(|it| it.to_lowercase().chars().collect::<Vec<_>>());
    name.len() > 12 && distance(&given, &name) == 1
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
    is_one_slip(given, name)
}

/// One letter is wrong, missing or extra, or two are swapped.
pub(crate) fn is_one_slip(given: &str, name: &str) -> bool {
    let [mut given, name] = [given, name].map(|it| it.to_lowercase().chars().collect::<Vec<_>>());
    let is_one_off = distance(&given, &name) == 1;
    let at = given.iter().zip(&name).take_while(|(a, b)| a == b).count();
    if let Some(pair) = given.get_mut(at..at + 2) {
        pair.reverse();
    }
    is_one_off || given == name
}

/// Edit distance: insertions, deletions, replacements.
fn distance(a: &[char], b: &[char]) -> usize {
    let mut row: Vec<usize> = (0..=b.len()).collect();
    for (i, x) in a.iter().enumerate() {
        let mut diagonal = row[0];
        row[0] = i + 1;
        for (j, y) in b.iter().enumerate() {
            let replaced = diagonal + usize::from(x != y);
            diagonal = row[j + 1];
            row[j + 1] = replaced.min(row[j] + 1).min(row[j + 1] + 1);
        }
    }
    row[b.len()]
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_typo_finds_its_name_and_nonsense_finds_none() {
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
