//! The values and the message of each event, from `catalogue.txt`.

use std::sync::LazyLock;

use lab_units::map::Map;

pub(super) struct Definition {
    /// The keys of its values, in the order of Windows.
    pub(super) values: &'static str,
    names: &'static str,
    /// A template with keys in braces.
    pub(super) message: &'static str,
}

static CATALOGUE: LazyLock<Map<u32, Definition>> = LazyLock::new(|| {
    let rows = include_str!("catalogue.txt").lines().filter(|row| !row.is_empty() && !row.starts_with('#'));
    let definition = |row: &'static str| {
        let mut cells = row.splitn(4, '|').map(str::trim);
        let id = cells.next()?.parse().ok()?;
        Some((id, Definition { values: cells.next()?, names: cells.next()?, message: cells.next()? }))
    };
    rows.map(|row| definition(row).expect("each row of the catalogue has four cells")).collect()
});

pub(super) fn definition(id: u32) -> Option<&'static Definition> {
    CATALOGUE.get(&id)
}

/// True if the lab's computers ever log an event with this ID.
pub(crate) fn is_logged(id: u32) -> bool {
    definition(id).is_some()
}

/// The names of an event's values in XML; none if they are not known.
pub(crate) fn value_names(id: u32) -> Vec<&'static str> {
    definition(id).map(|it| it.names.split_whitespace().collect()).unwrap_or_default()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn every_numbered_event_of_the_lab_has_a_message() {
        // Storage Replica has a log of its own, which the lab does not keep.
        let of_storage_replica = [1_215, 1_239, 1_240, 4_004];
        let is_missing = |id: &u32| lab_world::event::is_logged(*id) && !is_logged(*id);
        assert_eq!(Vec::from_iter((0..u32::from(u16::MAX)).filter(is_missing)), of_storage_replica);
    }
}
