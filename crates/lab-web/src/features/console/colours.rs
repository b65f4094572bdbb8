//! The colours of `Write-Host`, which arrive as ANSI codes.

use yew::prelude::*;

pub(super) const ESCAPE: char = '\u{1b}';

/// Each is one of the eight hues, if it is set. The style sheet picks a shade that is readable in the theme, so the
/// bright and the dark form look the same.
#[derive(Clone, Copy, Debug, Default, PartialEq)]
struct Colours {
    ink: Option<u8>,
    ground: Option<u8>,
}

/// The text without its codes, and its view.
pub(super) fn coloured(text: &str) -> (String, Html) {
    let pieces = split_by_colour(text);
    let span = |&(Colours { ink, ground }, text): &(Colours, &str)| {
        let class = classes!(ink.map(|hue| format!("ink-{hue}")), ground.map(|hue| format!("ground-{hue}")));
        html! { <span {class}>{ text }</span> }
    };
    (pieces.iter().map(|(_, text)| *text).collect(), pieces.iter().map(span).collect())
}

fn split_by_colour(text: &str) -> Vec<(Colours, &str)> {
    let mut parts = text.split(ESCAPE);
    let mut colours = Colours::default();
    let mut pieces = vec![(colours, parts.next().unwrap_or_default())];
    for part in parts {
        let end = part.strip_prefix('[').and_then(|rest| rest.find(|c: char| c.is_ascii_alphabetic()));
        let (code, text) = part.split_at(end.map_or(0, |end| end + 2));
        if let Some(numbers) = code.strip_prefix('[').and_then(|code| code.strip_suffix('m')) {
            colours.apply(numbers);
        }
        pieces.push((colours, text));
    }
    pieces.retain(|(_, text)| !text.is_empty());
    pieces
}

impl Colours {
    fn apply(&mut self, numbers: &str) {
        for number in numbers.split(';').map(|number| number.parse().unwrap_or(0_u8)) {
            match number {
                0 => *self = Colours::default(),
                30..=37 | 90..=97 => self.ink = Some(number % 10),
                40..=47 | 100..=107 => self.ground = Some(number % 10),
                39 => self.ink = None,
                49 => self.ground = None,
                // The numbers after these are a colour of a larger palette.
                38 | 48 => return,
                _ => (),
            }
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn known_ansi_codes_set_colours_and_others_are_dropped() {
        let found = split_by_colour("a\x1b[92m\x1b[41mb\x1b[0m\x1b[2J\x1b[38;5;31mc\x1bü");
        let (plain, set) = (Colours::default(), Colours { ink: Some(2), ground: Some(1) });
        assert_eq!(found, [(plain, "a"), (set, "b"), (plain, "c"), (plain, "ü")]);
    }
}
