//! The tags of HTML as a browser reads them, each with the text after it.

use html5gum::{DefaultEmitter, StartTag, Token, Tokenizer};

pub(super) struct Tag {
    /// In lower case, with the `/` of an end tag.
    pub(super) name: String,
    pub(super) text: String,
    /// Its offset in the page.
    pub(super) at: usize,
    start: Option<StartTag<usize>>,
}

pub(super) fn tags(html: &str) -> impl Iterator<Item = Tag> {
    let mut emitter = DefaultEmitter::new_with_span();
    // A script or a style sheet holds no tags.
    emitter.naively_switch_states(true);
    let mut tokens = Tokenizer::new_with_emitter(html, emitter).flatten().peekable();
    std::iter::from_fn(move || {
        let mut tag = tokens.find_map(Tag::of)?;
        while let Some(token) = tokens.next_if(|it| !matches!(it, Token::StartTag(_) | Token::EndTag(_))) {
            if let Token::String(piece) = token {
                tag.text += &String::from_utf8_lossy(&piece).replace('\u{a0}', " ");
            }
        }
        Some(tag)
    })
}

impl Tag {
    fn of(token: Token<usize>) -> Option<Self> {
        let (name, at, start) = match token {
            Token::StartTag(tag) => (String::from_utf8_lossy(&tag.name).into(), tag.span.start, Some(tag)),
            Token::EndTag(tag) => (format!("/{}", String::from_utf8_lossy(&tag.name)), tag.span.start, None),
            _ => return None,
        };
        Some(Self { name, text: String::new(), at, start })
    }

    /// Whether it begins or ends one of these space-separated elements.
    pub(super) fn is_one_of(&self, names: &str) -> bool {
        names.split(' ').any(|name| name == self.name.trim_start_matches('/'))
    }

    /// Empty if the tag lacks it.
    pub(super) fn attribute(&self, name: &str) -> String {
        let value = self.start.as_ref().and_then(|tag| tag.attributes.get(name.as_bytes()));
        value.map(|it| String::from_utf8_lossy(it).into()).unwrap_or_default()
    }
}
