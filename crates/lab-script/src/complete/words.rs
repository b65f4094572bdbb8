//! The words in front of the cursor. Works on unfinished text, so it does not parse.

use std::mem::take;

#[derive(Clone, Debug, Default)]
pub(super) struct Word {
    pub(super) start: usize,
    /// Without its quotes.
    pub(super) text: String,
    /// Began with a quote.
    pub(super) quote: bool,
    /// Stands after a comma.
    pub(super) continues_list: bool,
    /// The word begins with brackets around this one of [`Line::pipelines`]. `start` and `text` are what follows them.
    pub(super) inner: Option<usize>,
}

/// The words of a command, its name first.
pub(super) type Stage = Vec<Word>;

/// The statement that is being read, outside or inside a bracket.
#[derive(Default)]
pub(super) struct Frame {
    /// The earlier commands of its pipeline.
    pub(super) stages: Vec<Stage>,
    pub(super) words: Stage,
    word: Option<Word>,
    /// The variable that gets its result.
    target: Option<String>,
    /// Whether the bracket evaluates to its pipeline's value, unlike a block or the arguments of a method.
    is_value: bool,
}

#[derive(Default)]
pub(super) struct Line {
    /// The frames around the innermost one, from the outside in.
    pub(super) outer: Vec<Frame>,
    pub(super) frame: Frame,
    /// The word being typed; empty between words.
    pub(super) current: Word,
    /// The finished pipelines.
    pub(super) pipelines: Vec<Vec<Stage>>,
    /// Each variable that the text assigns, with its pipeline.
    pub(super) assigned: Vec<(String, usize)>,
    after_comma: bool,
}

/// `None` if the text ends in a comment.
pub(super) fn line_before(text: &str) -> Option<Line> {
    let (mut line, mut at) = (Line::default(), 0);
    while let Some(c) = text[at..].chars().next() {
        let (start, rest) = (at, &text[at + c.len_utf8()..]);
        at += c.len_utf8();
        match c {
            '#' if line.frame.word.is_none() => at += rest.find('\n')?,
            '<' if rest.starts_with('#') => at += rest[1..].find("#>")? + 3,
            '\'' | '"' => match rest.split_once(c) {
                None if let Some(code) = code_in(rest).filter(|_| c == '"') => {
                    line.end_word();
                    at += code;
                }
                closed => {
                    let inside = closed.map_or(rest, |(inside, _)| inside);
                    line.word(start, true).text += inside;
                    at += inside.len() + usize::from(closed.is_some());
                }
            },
            '`' => {
                let escaped =
                    if rest.starts_with("\r\n") { "\r\n" } else { &rest[..rest.ceil_char_boundary(1)] };
                at += escaped.len();
                if escaped.ends_with('\n') {
                    line.end_word()
                } else {
                    line.word(start, false).text += escaped
                }
            }
            '{' | '(' => line.open(c == '('),
            '}' | ')' => line.close(at),
            '|' => line.end_stage(),
            // A pipeline goes on after a line that ends in `|`.
            '\n' if line.frame.words.is_empty() && line.frame.word.is_none() => (),
            ';' | '\n' | '&' => _ = line.end_statement(),
            '=' => line.assign(),
            ',' => {
                line.end_word();
                line.after_comma = true;
            }
            c if c.is_whitespace() => line.end_word(),
            c => line.word(start, false).text.push(c),
        }
    }
    line.current = take(line.word(text.len(), false));
    Some(line)
}

/// Where the subexpression or variable begins with which an open text in double quotes ends.
fn code_in(text: &str) -> Option<usize> {
    let is_open = |at: &usize| text[*at..].matches('(').count() > text[*at..].matches(')').count();
    text.rfind("$(").filter(is_open).or_else(|| text.rfind('$'))
}

impl Line {
    /// The word that is being read. If there is none, it begins here.
    fn word(&mut self, start: usize, quote: bool) -> &mut Word {
        let continues_list = self.after_comma;
        self.frame.word.get_or_insert_with(|| Word { start, quote, continues_list, ..Word::default() })
    }

    fn end_word(&mut self) {
        match self.frame.word.take() {
            // The variable of a `foreach` loop.
            Some(word) if word.text.eq_ignore_ascii_case("in") && self.variable().is_some() => self.assign(),
            Some(word) => {
                self.frame.words.push(word);
                self.after_comma = false;
            }
            None => (),
        }
    }

    /// The name of the variable, if the statement is only that so far.
    fn variable(&self) -> Option<&str> {
        let [word] = self.frame.words.as_slice() else { return None };
        word.text.strip_prefix('$')
    }

    fn assign(&mut self) {
        self.end_word();
        let target = self.variable().map(str::to_owned);
        self.end_statement();
        self.frame.target = target;
    }

    fn end_stage(&mut self) {
        self.end_word();
        self.after_comma = false;
        self.frame.stages.push(take(&mut self.frame.words));
    }

    /// Returns the place of its pipeline.
    fn end_statement(&mut self) -> usize {
        self.end_stage();
        let at = self.pipelines.len();
        self.pipelines.push(take(&mut self.frame.stages));
        self.assigned.extend(self.frame.target.take().map(|name| (name, at)));
        at
    }

    fn open(&mut self, is_round: bool) {
        self.frame.word.take_if(|word| matches!(word.text.as_str(), "$" | "@"));
        let is_value = is_round && self.frame.word.is_none();
        self.word(0, false);
        self.after_comma = false;
        self.outer.push(std::mem::replace(&mut self.frame, Frame { is_value, ..Frame::default() }));
    }

    /// The text between the brackets begins a word of the command around them.
    fn close(&mut self, start: usize) {
        let inner = self.end_statement();
        if !self.frame.is_value {
            self.pipelines.push(Vec::new());
        }
        let inner = Some(inner + usize::from(!self.frame.is_value));
        self.frame = self.outer.pop().unwrap_or_default();
        let word = self.word(start, false);
        *word = Word { start, inner, continues_list: word.continues_list, ..Word::default() };
    }
}
