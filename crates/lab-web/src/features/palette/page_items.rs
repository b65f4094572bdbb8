//! Palette items for the page itself: keys, panels, wizards, branches, times, settings and presets.

use lab_kernel::SimTime;
use lab_units::text::parse_nanos;
use lab_view::text::clock;

use super::items::{Effect, MenuItem};
use crate::platform::pump::{SPEEDS, speed_text};
use crate::state::lab::Lab;
use crate::state::page::NOTHING_TO_REDO;
use crate::state::ui::{PauseOn, SIZES, Theme};
use crate::state::{panels, shortcuts};
use crate::widget::button::Reason;

/// The presets: label and URL fragment.
const WORLDS: [(&str, &str); 23] = [
    ("Figure: the memory copy of a live migration", "figure-migration"),
    ("Figure: quorum", "figure-quorum"),
    ("Figure: same failure, other design", "figure-failover"),
    ("Figure: one disk, two hosts", "figure-shared-disk"),
    ("Figure: a fire at one of two sites", "figure-two-sites"),
    ("Open: watch a VM move", "watch"),
    ("Open: an empty rack to build in", "build"),
    ("Open: a healthy cluster to break", "break"),
    ("Open: two nodes, no task", "free"),
    ("Open: the course, with every lesson and exercise", "learn"),
    ("Open: an exam on the course", "exam"),
    ("Open: a guest cluster to break", "guests"),
    ("Open: host HA, guest cluster and load balancing compared", "designs"),
    ("Open: Storage Spaces Direct (S2D) on three nodes", "s2d"),
    ("Open: a second site with Hyper-V Replica", "two-sites"),
    ("Open: CloudStack on Hyper-V", "cloud"),
    ("Open: 16 hosts, 64 LUNs, 200 VMs", "hosts-16"),
    ("Open: 64 hosts, 64 LUNs, 8,000 VMs", "hosts-64"),
    ("Your cluster: import its files and logs", "import"),
    ("Plan a cluster: patching, failures and sizing", "plan"),
    ("Plan this lab: patching, sizing and weak points", "plan-lab"),
    ("On call: take a ticket", "on-call"),
    ("Autopsy: find the cause of an incident", "autopsy"),
];

/// The items for the page itself.
pub(super) fn page_items(lab: &Lab) -> Vec<MenuItem> {
    let keys = shortcuts::ALL.iter().filter(|(_, action, _)| *action != shortcuts::Shortcut::Palette).map(
        |(key, action, words)| {
            let words = if *action == shortcuts::Shortcut::Help { "Help: keys and glossary" } else { words };
            let refused = match action {
                shortcuts::Shortcut::Undo => lab.undo_refusal().map(refusal),
                shortcuts::Shortcut::Redo if lab.session.to_redo().is_none() => {
                    Some(refusal(NOTHING_TO_REDO))
                }
                _ => None,
            };
            MenuItem { refused, ..MenuItem::new(words, shortcuts::key_label(key), Effect::Key(*action)) }
        },
    );
    let panels = panels::TABS.iter().map(|tab| {
        MenuItem::new(format!("Show: {}", tab.title), format!("panel {}", tab.name), Effect::Open(tab.name))
    });
    let themes =
        Theme::ALL.map(|theme| MenuItem::new(format!("Theme: {}", theme.name()), "", Effect::Theme(theme)));
    let rest = [
        MenuItem::new("Invariants", "self-checks of the simulator", Effect::Invariants),
        MenuItem::new("Start a new cluster", "nodes, witness, storage, preset", Effect::Chooser),
        MenuItem::new("Share a link to this run", "", Effect::Share),
        MenuItem::new("Save this run as a file", "", Effect::Export),
        MenuItem::new("Arrange the page, and choose when time stops by itself", "", Effect::Arrange),
        MenuItem::new("Reset the layout of the page", "", Effect::Reset),
    ];
    let worlds = WORLDS.map(|(words, fragment)| MenuItem::new(words, "", Effect::Go(fragment)));
    let versions = crate::state::version::offered_versions(lab).into_iter();
    let versions = versions.map(|version| {
        MenuItem::new(format!("Open this lab with {version}"), "version", Effect::Version(version))
    });
    keys.chain(panels)
        .chain(branch_items(lab))
        .chain(rest)
        .chain(themes)
        .chain(setting_items())
        .chain(worlds)
        .chain(versions)
        .collect()
}

fn branch_items(lab: &Lab) -> Vec<MenuItem> {
    let of_branch = |branch: lab_session::BranchInfo| {
        let refused = branch.current.then(|| refusal("This branch is already open."));
        let item = |label: String, compare| {
            let effect = Effect::Branch(branch.name.clone(), compare);
            MenuItem { refused: refused.clone(), ..MenuItem::new(label, "branch", effect) }
        };
        [
            item(format!("Show the branch {}", branch.name), false),
            item(format!("Compare with the branch {}", branch.name), true),
        ]
    };
    lab.session.branches().into_iter().flat_map(of_branch).collect()
}

fn setting_items() -> Vec<MenuItem> {
    let speeds =
        SPEEDS.iter().map(|it| MenuItem::new(format!("Speed: {}", speed_text(*it)), "", Effect::Speed(*it)));
    let folds = SIZES.iter().map(|(part, _)| {
        let name = if *part == crate::state::ui::Part::Side { "details" } else { part.name() };
        MenuItem::new(format!("Show or hide: {name}"), "part of the page", Effect::Fold(*part))
    });
    let pauses = PauseOn::ALL.iter().map(|it| {
        MenuItem::new(format!("Time stops by itself {}", it.words()), "setting", Effect::Pause(*it))
    });
    let letters = [true, false].map(|on| {
        let word = if on { "on" } else { "off" };
        MenuItem::new(format!("Single-key shortcuts: turn {word}"), "letters, setting", Effect::Letters(on))
    });
    speeds.chain(folds).chain(pauses).chain(letters).collect()
}

/// An item that seeks to a typed time, such as `5m`, `1:30` or `00:05:00`.
pub(super) fn seek_item(lab: &Lab, typed: &str) -> Option<MenuItem> {
    let word =
        typed.split_whitespace().last().filter(|word| word.starts_with(|c: char| c.is_ascii_digit()))?;
    let nanos = match word.contains(':') {
        true => clock_nanos(word)?,
        false => parse_nanos(word).filter(|_| !word.ends_with(|c: char| c.is_ascii_digit()))?,
    };
    let time = SimTime::from_nanos(nanos);
    let (origin, end) = (lab.session.origin(), lab.session.horizon());
    let refused = (time < origin || time > end).then(|| {
        Reason::new(
            format!("This run goes from {} to {}.", clock(origin), clock(end)),
            if time < origin { "Enter a later time." } else { "Let more time pass." },
        )
    });
    Some(MenuItem {
        refused,
        ..MenuItem::new(format!("Go to {}", clock(time)), "moment", Effect::Moment(time))
    })
}

/// Hours, minutes and seconds, or the last two.
fn clock_nanos(word: &str) -> Option<u64> {
    let (minutes, seconds) = word.rsplit_once(':')?;
    let (hours, minutes) = minutes.rsplit_once(':').unwrap_or(("0", minutes));
    let whole = |word: &str| word.parse::<u64>().ok();
    let minutes = whole(hours)?.checked_mul(60)?.checked_add(whole(minutes)?)?;
    minutes.checked_mul(60_000_000_000)?.checked_add(parse_nanos(seconds)?)
}

fn refusal(fact: &'static str) -> Reason {
    Reason::new(fact, "")
}
