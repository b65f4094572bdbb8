//! The controls of a figure, and their values.

use crate::Figure;

/// The key of a control, and a value for it.
pub type Change = (&'static str, u32);

/// The value of every control.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Settings(Vec<Change>);

#[derive(Clone, Debug)]
pub struct Control {
    /// In addresses.
    pub key: &'static str,
    pub label: &'static str,
    pub style: Style,
    pub scale: Scale,
    /// The values that are possible now, in rising order. There is at least one.
    pub values: Vec<u32>,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Style {
    Slider,
    /// Buttons for one less and one more.
    Stepper,
    /// All values are shown side by side.
    Switch,
    /// The same, one under the other.
    Stack,
    List,
    /// The control is operated inside the drawing.
    Drawn,
    /// The control has no effect with the other settings, but keeps its value.
    Hidden,
}

#[derive(Clone, Copy, Debug)]
pub enum Scale {
    /// A number, and how it reads.
    Number(fn(u32) -> String),
    /// An index into this list of words for addresses and labels for people.
    Named(&'static [(&'static str, &'static str)]),
}

impl Settings {
    pub fn new(values: &[Change]) -> Self {
        Self(values.to_vec())
    }

    pub fn default_of(figure: &dyn Figure) -> Self {
        Self::new(figure.about().defaults).fitted(figure)
    }

    pub fn get(&self, key: &str) -> u32 {
        self.0.iter().find(|(known, _)| *known == key).expect("the defaults name every control").1
    }

    #[must_use]
    pub fn with(&self, changes: &[Change]) -> Self {
        let changed = |(key, _): &Change| changes.iter().find(|change| change.0 == *key).copied();
        Self(self.0.iter().map(|setting| changed(setting).unwrap_or(*setting)).collect())
    }

    /// The nearest settings that are possible.
    #[must_use]
    pub fn fitted(self, figure: &dyn Figure) -> Self {
        self.fitted_to(|settings| figure.controls(settings))
    }

    /// The same, for controls that belong to no figure.
    #[must_use]
    pub fn fitted_to(self, controls: impl Fn(&Self) -> Vec<Control>) -> Self {
        (0..self.0.len()).fold(self, |settings, index| {
            let control = controls(&settings).swap_remove(index);
            settings.with(&[(control.key, control.nearest(settings.get(control.key)))])
        })
    }
}

impl Control {
    pub fn slider(key: &'static str, label: &'static str, values: &[u32], reads: fn(u32) -> String) -> Self {
        Self { key, label, style: Style::Slider, scale: Scale::Number(reads), values: values.to_vec() }
    }

    /// A choice among all the names.
    pub fn choice(
        key: &'static str,
        label: &'static str,
        style: Style,
        names: &'static [(&'static str, &'static str)],
    ) -> Self {
        Self { key, label, style, scale: Scale::Named(names), values: (0..names.len() as u32).collect() }
    }

    /// Keeps only the values that are possible.
    #[must_use]
    pub fn only(mut self, is_possible: impl Fn(u32) -> bool) -> Self {
        self.values.retain(|value| is_possible(*value));
        self
    }

    #[must_use]
    pub(crate) fn shown_if(self, has_effect: bool) -> Self {
        Self { style: if has_effect { self.style } else { Style::Hidden }, ..self }
    }

    pub fn nearest(&self, wanted: u32) -> u32 {
        self.values.iter().copied().min_by_key(|value| value.abs_diff(wanted)).expect("a control has a value")
    }

    /// A value as people read it.
    pub fn text(&self, value: u32) -> String {
        match self.scale {
            Scale::Number(reads) => reads(value),
            Scale::Named(names) => names[value as usize].1.to_owned(),
        }
    }

    /// A value in an address.
    pub fn word(&self, value: u32) -> String {
        match self.scale {
            Scale::Number(_) => value.to_string(),
            Scale::Named(names) => names[value as usize].0.to_owned(),
        }
    }
}

/// The controls in which `settings` differ from `others`, with their values: `Network: 10 Gbps, Transport: SMB`.
pub fn differences(controls: &[Control], settings: &Settings, others: &Settings) -> String {
    let differing = controls.iter().filter(|control| settings.get(control.key) != others.get(control.key));
    let named =
        differing.map(|control| format!("{}: {}", control.label, control.text(settings.get(control.key))));
    named.collect::<Vec<_>>().join(", ")
}
