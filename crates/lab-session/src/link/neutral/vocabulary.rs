//! The words that reveal nothing about a real cluster. Many must stay, because the lab gives them a meaning.

use lab_cluster::settings::{Values, table};
use lab_units::map::Set;

/// Words of default names and paths, and of the trade.
const NAMES: &str = "adapter address array available avhdx branch capacity cloud cluster clusterstorage configuration core csv \
    default direct disk disks documents drive ethernet file group hard heartbeat hyper internal ip iscsi iso live local \
    machine machines main management microsoft migration name network nic node on pool private programdata public \
    quorum s2d server share smb spaces storage switch team used users vethernet vhd vhds vhdx virtual vm volume windows \
    witness";
/// The words that may end in a small number, as `Volume2` does.
const NUMBERED: [&str; 9] = ["", "array", "disk", "network", "nic", "smb", "switch", "used", "volume"];
/// Keys and values of stored settings that have no row in the table of settings.
const STORED: &str = "access bandwidthreservationmode change controllerplace dvddrive empty everyone false feature \
    firewallrule firewallruleenabled fs full ide installed jumbopacket maximumbandwidth minimumbandwidthabsolute \
    minimumbandwidthweight read scsi scsicontrollers smbbw smbshare true";

pub(super) struct Vocabulary(Set<String>);

impl Vocabulary {
    pub(super) fn new() -> Self {
        let of_settings = table::all().flat_map(|setting| {
            let choices = if let Values::Choice(choices, _) = setting.values { choices } else { &[] };
            choices.iter().copied().chain([setting.name])
        });
        let fixed = [NAMES, STORED].into_iter().flat_map(str::split_whitespace);
        Self(fixed.chain(of_settings).map(str::to_lowercase).collect())
    }

    /// A single letter, such as that of a drive, counts too.
    pub(super) fn has_exactly(&self, word: &str) -> bool {
        word.len() == 1 || self.0.contains(&word.to_lowercase())
    }

    pub(super) fn has(&self, word: &str) -> bool {
        let stem = word.trim_end_matches(|letter: char| letter.is_ascii_digit());
        word.len() - stem.len() <= 2 && NUMBERED.contains(&&*stem.to_lowercase()) || self.has_exactly(word)
    }
}
