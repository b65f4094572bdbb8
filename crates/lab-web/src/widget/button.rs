//! Buttons that say why they cannot be pressed.

use yew::prelude::*;

use super::icon::{Icon, icon};

/// Weight of a button.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Default)]
pub enum Weight {
    /// The main action; one per screen.
    Primary,
    /// The ordinary one.
    #[default]
    Normal,
    /// Borderless, for toolbars.
    Plain,
    /// Breaks something.
    Danger,
}

/// A refusal as the page shows it: the problem and its remedy.
#[derive(Clone, Debug, PartialEq)]
pub struct Reason {
    pub fact: AttrValue,
    pub remedy: AttrValue,
    pub fix: Option<FixButton>,
}

impl Reason {
    pub fn new(fact: impl Into<AttrValue>, remedy: impl Into<AttrValue>) -> Self {
        Self { fact: fact.into(), remedy: remedy.into(), fix: None }
    }
}

/// A button that removes the cause of a refusal. The frame draws it, so it holds no command: that would bring the code
/// that gives commands into the first load.
#[derive(Clone, Debug)]
pub struct FixButton {
    pub label: AttrValue,
    pub onpress: Callback<()>,
}

/// The label says what it does.
impl PartialEq for FixButton {
    fn eq(&self, other: &Self) -> bool {
        self.label == other.label
    }
}

/// A plain value that renders itself, because it has no state.
#[derive(Clone, PartialEq, Default)]
pub struct Button {
    /// The label: a verb and its object.
    pub label: AttrValue,
    /// Beside or instead of the label.
    pub icon: Option<Icon>,
    /// Show the icon alone; the label is still spoken and shown on hover.
    pub icon_only: bool,
    pub weight: Weight,
    /// Pressed state of a switch; `None` for an ordinary button.
    pub pressed: Option<bool>,
    /// Why the button is unavailable now; `None` if it is available.
    pub refused: Option<Reason>,
    /// The key that does the same, for the hint on hover.
    pub key_hint: Option<&'static str>,
    pub onpress: Callback<()>,
    /// Called when an unavailable button is pressed, so that the page can show the reason.
    pub onrefused: Callback<Reason>,
    /// Ignore the second click of a double-click, because the button may show another action by then.
    pub once: bool,
    pub class: &'static str,
}

impl Button {
    /// A button with a label.
    pub fn text(label: impl Into<AttrValue>, onpress: Callback<()>) -> Button {
        Button { label: label.into(), onpress, ..Button::default() }
    }

    /// A quiet button that shows only its icon.
    pub(crate) fn icon(label: impl Into<AttrValue>, icon: Icon, onpress: Callback<()>) -> Button {
        Button { icon: Some(icon), icon_only: true, weight: Weight::Plain, ..Button::text(label, onpress) }
    }

    /// Draws the button. A refused one stays reachable by keyboard, says why, and does nothing else.
    pub fn html(self) -> Html {
        let hint = tooltip_text(&self);
        let Button { label, refused, onpress, onrefused, .. } = self;
        let spoken = refused.as_ref().map(|r| format!(". {} {}", r.fact, r.remedy));
        let is_refused = refused.is_some();
        let once = self.once;
        let onclick = Callback::from(move |event: MouseEvent| match &refused {
            _ if once && event.detail() > 1 => (),
            Some(reason) => onrefused.emit(reason.clone()),
            None => onpress.emit(()),
        });
        let weight = match self.weight {
            Weight::Primary => "primary",
            Weight::Normal => "",
            Weight::Plain => "plain",
            Weight::Danger => "danger",
        };
        let square = if self.icon_only { "square" } else { "" };
        html! {
            <button type="button" class={classes!("button", weight, square, self.class)} {onclick} title={hint}
                aria-label={self.icon_only.then(|| label.clone())}
                aria-pressed={self.pressed.map(|p| if p { "true" } else { "false" })}
                aria-disabled={is_refused.then_some("true")}>
                { for self.icon.map(icon) }
                if !self.icon_only { <span>{ label }</span> }
                if let Some(spoken) = spoken { <span class="unseen">{ spoken }</span> }
            </button>
        }
    }
}

fn tooltip_text(props: &Button) -> Option<String> {
    if let Some(reason) = &props.refused {
        return Some(format!("{} {}", reason.fact, reason.remedy));
    }
    match (&props.key_hint, props.icon_only) {
        (Some(key), _) => Some(format!("{} ({key})", props.label)),
        (None, true) => Some(props.label.to_string()),
        (None, false) => None,
    }
}
