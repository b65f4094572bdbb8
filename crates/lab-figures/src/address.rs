//! A figure's address: `figure-migration&link=100&pinned&link=1000`. It names only the settings that differ from the
//! defaults. Those after `pinned` belong to the second setting.

use crate::Figure;
use crate::controls::Settings;

const PREFIX: &str = "figure-";
const PINNED: &str = "pinned";

/// What an address asks for.
pub struct Address {
    pub figure: Box<dyn Figure>,
    pub settings: Settings,
    pub pinned: Option<Settings>,
    /// Some of the address could not be read. The settings that it should have given have their defaults.
    pub is_damaged: bool,
}

/// Reads a fragment without its `#`.
pub fn read(fragment: &str) -> Address {
    let mut words = fragment.split('&');
    let name = words.next().and_then(|word| word.strip_prefix(PREFIX));
    let words: Vec<&str> = words.collect();
    let known = crate::all().into_iter().find(|figure| Some(figure.about().name) == name);
    let is_known = known.is_some();
    let figure = known.unwrap_or_else(|| Box::<crate::memory::MemoryCopy>::default());
    let mut parts = words.splitn(2, |word| *word == PINNED).map(|words| parse_settings(&*figure, words));
    let ((settings, is_whole), pinned) = (parts.next().expect("a split has a first part"), parts.next());
    let is_damaged = !is_known || !is_whole || pinned.as_ref().is_some_and(|(_, is_whole)| !is_whole);
    Address { figure, settings, pinned: pinned.map(|it| it.0), is_damaged }
}

/// The settings, and whether every word gave another control one of its possible values.
fn parse_settings(figure: &dyn Figure, words: &[&str]) -> (Settings, bool) {
    let (mut settings, mut used) = (Settings::default_of(figure), 0);
    for index in 0..figure.about().defaults.len() {
        let control = figure.controls(&settings).swap_remove(index);
        let word = words.iter().find_map(|word| word.strip_prefix(control.key)?.strip_prefix('='));
        if let Some(value) = control.values.iter().find(|value| Some(&*control.word(**value)) == word) {
            settings = settings.with(&[(control.key, *value)]).fitted(figure);
            used += 1;
        }
    }
    (settings, used == words.len())
}

/// The fragment, without `#`.
pub fn write(figure: &dyn Figure, settings: &Settings, pinned: Option<&Settings>) -> String {
    let pinned =
        pinned.map(|pinned| format!("&{PINNED}{}", encode_settings(figure, pinned))).unwrap_or_default();
    format!("{PREFIX}{}{}{pinned}", figure.about().name, encode_settings(figure, settings))
}

/// A control is left out if [`parse_settings`] would come to its value anyway.
fn encode_settings(figure: &dyn Figure, settings: &Settings) -> String {
    let (mut implied, mut words) = (Settings::default_of(figure), String::new());
    for control in figure.controls(settings) {
        let value = settings.get(control.key);
        if value != implied.get(control.key) {
            words += &format!("&{}={}", control.key, control.word(value));
            implied = implied.with(&[(control.key, value)]).fitted(figure);
        }
    }
    words
}
