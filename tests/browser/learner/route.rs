//! The last hint of a step, read as the acts that it asks for. `docs/contributing/course.md` has the rules.

use std::fmt;

#[derive(Clone, Debug, PartialEq, Eq)]
pub(super) enum Act {
    Click(String),
    /// A tab can have the name of something in the picture.
    OpenTab(String),
    Drag(String, String),
    Set(String, String),
    Type(String),
    Wait,
}

/// `spans` are pairs of a style and its words, as the page shows them.
pub(super) fn read(spans: &[(String, String)]) -> Vec<Act> {
    let (mut acts, mut between) = (Vec::new(), String::new());
    for (style, text) in spans.iter().chain([&Default::default()]) {
        if style == "Plain" {
            between += &text.to_lowercase();
            continue;
        }
        let words: Vec<&str> =
            between.split(|it: char| !it.is_alphabetic()).filter(|it| !it.is_empty()).collect();
        if let (Some(Act::Click(name)), ["tab" | "panel", ..]) = (acts.last().cloned(), &words[..]) {
            acts.pop();
            acts.push(Act::OpenTab(name));
        }
        acts.extend(words.contains(&"wait").then_some(Act::Wait));
        match (style.as_str(), acts.last().cloned(), &words[..]) {
            ("Bold", Some(Act::Click(part)), [.., "onto"]) => {
                acts.pop();
                acts.push(Act::Drag(part, text.clone()));
            }
            ("Bold", ..) => acts.push(Act::Click(text.clone())),
            ("Code", Some(Act::Click(field)), ["to"]) => {
                acts.pop();
                acts.push(Act::Set(field, text.clone()));
            }
            ("Code", _, [.., "type"])
            | ("Code", Some(Act::Type(_)), [] | ["and" | "then"] | ["and", "then"]) => {
                acts.push(Act::Type(text.clone()));
            }
            _ => (),
        }
        between.clear();
    }
    acts
}

impl fmt::Display for Act {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Act::Click(name) | Act::OpenTab(name) => write!(f, "click **{name}**"),
            Act::Drag(part, place) => write!(f, "drag **{part}** onto **{place}**"),
            Act::Set(field, value) => write!(f, "set **{field}** to `{value}`"),
            Act::Type(line) => write!(f, "type `{line}`"),
            Act::Wait => write!(f, "wait"),
        }
    }
}

#[test]
fn a_hint_is_parsed_into_user_actions() {
    let hint = "Open the **Quorum** tab. Set **Name** to `A`, not `B`. Wait, then type `x` and `y`. Choose **Go** and wait. \
        Drag **LUN** from the shelf onto **HV1**.";
    let spans = lab_lessons::markup::spans(hint).into_iter();
    let acts = read(&spans.map(|(style, text)| (format!("{style:?}"), text.to_owned())).collect::<Vec<_>>());
    assert_eq!(acts[0], Act::OpenTab("Quorum".into()));
    let rest: Vec<String> = acts[1..].iter().map(Act::to_string).collect();
    assert_eq!(
        rest,
        [
            "set **Name** to `A`",
            "wait",
            "type `x`",
            "type `y`",
            "click **Go**",
            "wait",
            "drag **LUN** onto **HV1**"
        ]
    );
}
