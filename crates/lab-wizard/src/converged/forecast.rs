//! The bandwidth guaranteed to each virtual adapter, with all members and after the loss of a physical switch.

use lab_world::World;
use lab_world::converged::Layout;
use lab_world::timing::LINK_PAYLOAD;

use super::{Entries, layout, members};

#[derive(Clone, Debug, Default, PartialEq)]
pub struct Forecast {
    pub note: String,
    pub rows: Vec<[String; 3]>,
}

impl Forecast {
    /// Empty while an entry that it needs is wrong.
    pub(super) fn of_layout(world: &World, entries: &Entries) -> Self {
        let hosts = entries.hosts().into_iter().map(|host| members::switch_names(world, entries, host));
        let weakest = hosts.filter(|it| !it.is_empty()).min_by_key(|it| is_redundant(it));
        match (
            weakest,
            members::speed(world, entries),
            layout::with_weights(Layout::usual("".into()), entries),
        ) {
            (Some(switches), Ok(speed), Ok(layout)) => Self::new(&switches, speed.0, &layout),
            _ => Self::default(),
        }
    }

    /// SMB1 and SMB2 are mapped to different members, and meet only when one of those fails (facts: networks A2, B2).
    fn new(switches: &[&str], speed: u64, layout: &Layout) -> Self {
        let weights = [
            ("Management", layout.adapters[0].weight),
            ("SMB1 and SMB2, each", layout.adapters[1].weight),
            ("The VMs together", layout.default_weight),
        ];
        let apart: u32 = weights.iter().map(|it| it.1).sum();
        let together = apart + layout.adapters[2].weight;
        let capacity = u128::from(speed) * u128::from(LINK_PAYLOAD.0) / u128::from(LINK_PAYLOAD.1);
        let share = |weight: u32, sum: u32| {
            let rate = lab_text::rate((capacity * u128::from(weight) / u128::from(sum)) as u64);
            format!("{rate} ({} %)", (weight * 100 + sum / 2) / sum)
        };
        let rows = weights.map(|(name, weight)| {
            let after = if is_redundant(switches) { share(weight, together) } else { "cut off".to_owned() };
            [name.to_owned(), share(weight, if switches.len() > 1 { apart } else { together }), after]
        });
        let note = if is_redundant(switches) {
            "If one physical switch fails, its traffic moves to another, and no connection breaks.".to_owned()
        } else {
            format!("If {} fails, the team loses all its networks at once.", switches[0])
        };
        Self { note, rows: rows.into() }
    }
}

fn is_redundant(switches: &[&str]) -> bool {
    switches.iter().any(|it| *it != switches[0])
}
