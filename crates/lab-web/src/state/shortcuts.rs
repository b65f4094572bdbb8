//! Keys for the whole page. Single letters can be switched off; keys typed into a field stay there.

use super::lab::Lab;
use super::page::current_page;

/// The effect of a shortcut.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Shortcut {
    RunPause,
    /// One event further.
    Step,
    /// One moment back.
    StepBack,
    Slower,
    Faster,
    /// To the next event worth seeing.
    NextEvent,
    Undo,
    Redo,
    /// The layout for a projector, on or off.
    Present,
    /// The list of keys.
    Help,
    Palette,
    /// Moves the focus to the answer to the last command.
    LatestOutput,
}

impl Shortcut {
    pub(crate) fn is_offered_in(self, lab: &Lab) -> bool {
        match lab.is_on_call() {
            true => matches!(self, Self::Help | Self::LatestOutput),
            false => !lab.is_blind() || self.is_blind(lab.lesson.is_some()),
        }
    }

    /// True if a blind session has it. Going back would show or mend a fault, except in a lesson, whose start stays.
    fn is_blind(self, is_in_lesson: bool) -> bool {
        match self {
            Self::RunPause | Self::Slower | Self::Faster | Self::Help | Self::LatestOutput => true,
            Self::Undo | Self::Redo => is_in_lesson,
            Self::Step | Self::StepBack | Self::NextEvent | Self::Present | Self::Palette => false,
        }
    }
}

/// Every shortcut: its `KeyboardEvent.key` value, its effect and its description.
pub const ALL: &[(&str, Shortcut, &str)] = &[
    (" ", Shortcut::RunPause, "Run or pause"),
    (".", Shortcut::Step, "Step to the next event"),
    (",", Shortcut::StepBack, "Step back"),
    ("[", Shortcut::Slower, "Slower"),
    ("]", Shortcut::Faster, "Faster"),
    ("n", Shortcut::NextEvent, "Run to the next logged event"),
    ("p", Shortcut::Present, "Start or stop presenting"),
    ("Ctrl+z", Shortcut::Undo, "Undo the last command"),
    ("Ctrl+y", Shortcut::Redo, "Redo"),
    ("Ctrl+k", Shortcut::Palette, "Find any command or object"),
    ("f2", Shortcut::LatestOutput, "Read the console’s latest output"),
    ("?", Shortcut::Help, "This list"),
];

/// Whether this key alone is a shortcut now. Its capital letter is not.
pub(crate) fn has_key(key: &str) -> bool {
    ALL.iter().any(|it| it.0 == key) && current_page().is_some_and(|page| page.ui.read(|ui| ui.letters))
}

/// A key press, without the browser.
#[derive(Clone, Debug, PartialEq, Eq, Default)]
pub(crate) struct Press {
    /// `KeyboardEvent.key`.
    pub key: String,
    /// Control, or Command on a Mac.
    pub control: bool,
    /// Alt; with Control it is the AltGr of many keyboards.
    pub alt: bool,
    pub shift: bool,
    /// The focus is in a text field.
    pub in_field: bool,
    /// The focus is on something that the space bar presses.
    pub on_button: bool,
}

impl Press {
    /// The shortcut for this press. `letters` is false if single-key shortcuts are off.
    pub(crate) fn action(&self, letters: bool) -> Option<Shortcut> {
        let key = self.key.to_ascii_lowercase();
        // German and many other keyboards write brackets with AltGr, a Mac with Option.
        let is_written_with_alt = self.alt && matches!(key.as_str(), "[" | "]");
        let is_single = !self.control || is_written_with_alt;
        let name = match (is_single, self.shift) {
            (true, _) => key,
            (false, false) => format!("Ctrl+{key}"),
            // Ctrl+Shift+Z is Redo on a Mac and in many editors. Other such combinations belong to the
            // browser.
            (false, true) if key == "z" => "Ctrl+y".to_owned(),
            (false, true) => return None,
        };
        let action = ALL.iter().find(|(key, _, _)| *key == name).map(|(_, action, _)| *action)?;
        if action == Shortcut::LatestOutput {
            return Some(action);
        }
        let is_taken = (self.in_field && action != Shortcut::Palette) || (self.on_button && self.key == " ");
        ((!self.alt || is_written_with_alt) && !is_taken && (!is_single || letters)).then_some(action)
    }
}

/// The key as the list shows it.
pub(crate) fn key_label(key: &str) -> String {
    if key == " " {
        "Space".into()
    } else {
        // Show the letter in upper case, as on the keyboard.
        let (before, letter) = key.split_at(key.find('+').map_or(0, |at| at + 1));
        format!("{before}{}", letter.to_ascii_uppercase())
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn press(key: &str) -> Press {
        Press { key: key.into(), ..Press::default() }
    }

    #[test]
    fn space_toggles_the_simulation_unless_a_button_has_focus() {
        assert_eq!(press(" ").action(true), Some(Shortcut::RunPause));
        assert_eq!(Press { on_button: true, ..press(" ") }.action(true), None);
    }

    #[test]
    fn typing_in_a_field_triggers_no_shortcut_except_the_palette() {
        assert_eq!(Press { in_field: true, ..press("n") }.action(true), None);
        assert_eq!(Press { in_field: true, control: true, ..press("z") }.action(true), None);
        let palette = Press { in_field: true, control: true, ..press("k") };
        assert_eq!(palette.action(false), Some(Shortcut::Palette), "it is no letter to type");
    }

    #[test]
    fn ctrl_z_still_works_when_single_key_shortcuts_are_disabled() {
        assert_eq!(press("n").action(false), None);
        assert_eq!(Press { control: true, ..press("z") }.action(false), Some(Shortcut::Undo));
    }

    #[test]
    fn other_key_combinations_are_left_to_the_browser() {
        assert_eq!(Press { alt: true, ..press(".") }.action(true), None);
        assert_eq!(Press { control: true, ..press("n") }.action(true), None);
    }

    #[test]
    fn ctrl_shift_z_is_redo_and_ctrl_shift_k_is_left_to_the_browser() {
        let with_shift = |key| Press { control: true, shift: true, ..press(key) }.action(true);
        assert_eq!(with_shift("Z"), Some(Shortcut::Redo));
        assert_eq!(with_shift("K"), None);
        assert_eq!(Press { shift: true, ..press("?") }.action(true), Some(Shortcut::Help));
    }

    #[test]
    fn bracket_shortcuts_work_on_layouts_that_need_alt() {
        let alt_gr = Press { control: true, alt: true, ..press("]") };
        assert_eq!(alt_gr.action(true), Some(Shortcut::Faster));
        assert_eq!(Press { alt: true, ..press("[") }.action(true), Some(Shortcut::Slower));
        assert_eq!(alt_gr.action(false), None, "it is a single key");
        assert_eq!(Press { control: true, alt: true, ..press("z") }.action(true), None);
    }

    #[test]
    fn shortcut_list_uses_the_labels_on_the_keyboard() {
        assert_eq!(
            ALL.iter().map(|(k, _, _)| key_label(k)).collect::<Vec<_>>(),
            ["Space", ".", ",", "[", "]", "N", "P", "Ctrl+Z", "Ctrl+Y", "Ctrl+K", "F2", "?"]
        );
    }
}
