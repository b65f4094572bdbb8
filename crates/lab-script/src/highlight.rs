//! The colours of an editor. Unlike the parser, this reads any text to its end, because a script is seldom whole while
//! it is typed.

use std::ops::Range;

use crate::lex::{Mark, Scanner, continues_line, ends_word, is_name, is_name_start};
use crate::value::same_name;

const KEYWORDS: &str = "begin break catch class clean continue do else elseif end enum exit filter finally for foreach \
                        function if in param process return switch throw trap try until using while workflow";

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub enum Token {
    Comment,
    String,
    Variable,
    Number,
    Keyword,
    Command,
    Parameter,
    Operator,
    Type,
}

/// The byte ranges that have a colour, in order. They do not overlap, and may span lines.
pub fn tokens(text: &str) -> Vec<(Range<usize>, Token)> {
    let mut reader =
        Reader { scan: Scanner::new(text), mode: Mode::Start, open: Vec::new(), found: Vec::new() };
    while let Some(next) = reader.scan.peek() {
        let start = reader.scan.mark();
        let token = match reader.mode {
            Mode::Text(quote) => Some(reader.text(quote)),
            Mode::Start | Mode::Expression | Mode::Arguments => reader.code(next),
        };
        if let Some(token) = token {
            reader.add(start, token);
        }
    }
    reader.found
}

/// What may come next.
#[derive(Clone, Copy, PartialEq)]
enum Mode {
    /// A statement, so a word is a keyword or a command.
    Start,
    Expression,
    Arguments,
    Text(Quote),
}

#[derive(Clone, Copy, PartialEq)]
struct Quote {
    sign: char,
    is_here_string: bool,
}

struct Reader<'s> {
    scan: Scanner<'s>,
    mode: Mode,
    /// For each open bracket or string, the mode after its end.
    open: Vec<Mode>,
    found: Vec<(Range<usize>, Token)>,
}

impl Reader<'_> {
    fn add(&mut self, start: Mark, token: Token) {
        let span = self.scan.span_from(start);
        match self.found.last_mut() {
            Some((last, kind)) if *kind == token && last.end == span.start as usize => {
                last.end = span.end as usize
            }
            _ => self.found.push((span.start as usize..span.end as usize, token)),
        }
    }

    /// Reads at least one character outside a string.
    fn code(&mut self, next: char) -> Option<Token> {
        let second = self.scan.peek_second().unwrap_or('\n');
        let is_argument = self.mode == Mode::Arguments;
        let token = match (next, second) {
            ('#', _) | ('<', '#') => return self.comment(),
            ('\'' | '"', _) => return self.open_text(next, false),
            ('@', '\'' | '"') => return self.open_text(second, true),
            ('$' | '@', '(') | ('@', '{') | ('(' | '{' | ')' | '}' | '\n' | ';' | '|' | '&' | '`', _) => {
                return self.sign(next);
            }
            ('=', _) | ('.', ' ') if !is_argument => return self.sign(next),
            _ if next.is_whitespace() => return self.sign(next),
            ('$' | '@', _) => Some(self.variable()),
            ('-', _) if second.is_alphabetic() => {
                self.take(is_name);
                Some(if is_argument { Token::Parameter } else { Token::Operator })
            }
            ('[', _) if !is_argument && is_name_start(second) => {
                self.scan.bump();
                let name = self.scan.mark();
                self.take(|c| is_name(c) || c == '.');
                self.add(name, Token::Type);
                None
            }
            ('0'..='9', _) if !is_argument => {
                self.take(is_name);
                Some(Token::Number)
            }
            ('.', '0'..='9') if self.is_after(Token::Number) => {
                self.take(is_name);
                Some(Token::Number)
            }
            _ if is_argument => {
                self.take(|c| !ends_word(c) && !"$`".contains(c));
                None
            }
            _ if self.mode == Mode::Start && (is_name_start(next) || ".\\%?~".contains(next)) => {
                return self.first_word();
            }
            // `in`, `else` or `catch` may follow an expression. A member has been taken with its dot.
            _ if is_name_start(next) => {
                let word = self.scan.eat_while(is_name);
                return self.keyword(word);
            }
            _ => {
                self.take(|c| ".:".contains(next) && is_name_start(second) && is_name(c));
                None
            }
        };
        self.mode = self.after_value();
        token
    }

    /// Takes the next character, and those after it that fit.
    fn take(&mut self, fits: impl Fn(char) -> bool) {
        self.scan.bump();
        self.scan.eat_while(fits);
    }

    fn after_value(&self) -> Mode {
        if self.mode == Mode::Start { Mode::Expression } else { self.mode }
    }

    fn is_after(&self, token: Token) -> bool {
        let here = self.scan.here().start as usize;
        self.found.last().is_some_and(|(range, last)| *last == token && range.end == here)
    }

    fn enter(&mut self, mode: Mode) {
        self.open.push(self.after_value());
        self.mode = mode;
    }

    fn leave(&mut self) {
        self.mode = self.open.pop().unwrap_or(Mode::Expression);
    }

    /// What has no colour, but may change the mode.
    fn sign(&mut self, sign: char) -> Option<Token> {
        let (is_attribute, continues) = (self.is_after(Token::Type), continues_line(self.scan.rest()));
        self.scan.bump();
        match sign {
            '(' if is_attribute => self.enter(Mode::Expression),
            '(' | '{' => self.enter(Mode::Start),
            ')' | '}' => self.leave(),
            '\n' | ';' | '|' | '&' | '=' => self.mode = Mode::Start,
            '`' if continues => self.take(|c| c.is_whitespace()),
            '`' => _ = self.scan.bump(),
            _ => (),
        }
        None
    }

    fn comment(&mut self) -> Option<Token> {
        if self.scan.starts_with("<#") {
            self.scan.skip_block_comment();
        } else {
            self.scan.eat_while(|c| c != '\n');
        }
        Some(Token::Comment)
    }

    fn first_word(&mut self) -> Option<Token> {
        let word = self.scan.eat_while(|c| !ends_word(c) && !"$=".contains(c));
        // The key of a hashtable.
        if self.scan.rest().trim_start_matches([' ', '\t']).starts_with('=') {
            self.mode = Mode::Expression;
            return None;
        }
        self.mode = Mode::Arguments;
        self.keyword(word).or(Some(Token::Command))
    }

    fn keyword(&mut self, word: &str) -> Option<Token> {
        KEYWORDS.split(' ').find(|keyword| same_name(keyword, word))?;
        self.mode = Mode::Start;
        Some(Token::Keyword)
    }

    fn variable(&mut self) -> Token {
        if self.scan.eat("${") {
            self.scan.eat_while(|c| c != '}' && c != '\n');
            self.scan.eat("}");
            return Token::Variable;
        }
        if self.scan.eat("$?") || self.scan.eat("$$") {
            return Token::Variable;
        }
        self.take(is_name);
        if self.scan.starts_with(":") && self.scan.peek_second().is_some_and(is_name) {
            self.take(is_name);
        }
        Token::Variable
    }

    fn open_text(&mut self, sign: char, is_here_string: bool) -> Option<Token> {
        self.scan.eat("@");
        self.scan.bump();
        self.enter(Mode::Text(Quote { sign, is_here_string }));
        Some(Token::String)
    }

    /// Reads one piece of a string. A doubled quote ends the string and opens the next, which looks the same.
    fn text(&mut self, Quote { sign, is_here_string }: Quote) -> Token {
        let (next, second) = (self.scan.peek(), self.scan.peek_second().unwrap_or(' '));
        let is_line_start = self.scan.here().column == 1;
        match next {
            Some('$') if sign == '"' && second == '(' => {
                self.scan.eat("$(");
                self.enter(Mode::Start);
            }
            Some('$') if sign == '"' && (is_name(second) || second == '{') => return self.variable(),
            Some('`') if sign == '"' => _ = (self.scan.bump(), self.scan.bump()),
            _ if next == Some(sign) && (!is_here_string || is_line_start && second == '@') => {
                self.scan.bump();
                self.scan.eat(if is_here_string { "@" } else { "" });
                self.leave();
            }
            _ => self.take(|c| c != sign && c != '$' && c != '`'),
        }
        Token::String
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn check(text: &str, expected: &str) {
        let shown = tokens(text).into_iter().map(|(range, token)| format!("{token:?}:{}", &text[range]));
        assert_eq!(shown.collect::<Vec<_>>().join(" "), expected, "{text}");
    }

    #[test]
    fn word_is_highlighted_by_its_position() {
        check(
            "foreach ($n in Get-It -Name end) { $n.End -gt 1.5GB } # done",
            "Keyword:foreach Variable:$n Keyword:in Command:Get-It Parameter:-Name Variable:$n Operator:-gt \
             Number:1.5GB Comment:# done",
        );
        check("@{ End = dir; A=1..2 }", "Command:dir Number:1 Number:2");
        check("[Parameter(Mandatory)][int[]]$env:N", "Type:Parameter Type:int Variable:$env:N");
        check(". .\\a.ps1 `\r\n –B a#b | % x", "Command:.\\a.ps1 Parameter:–B Command:%");
    }

    #[test]
    fn variables_and_code_in_strings_are_highlighted() {
        check(
            "\"a `\" $b $(f \")\") c\" 'it''s $x'",
            "String:\"a `\"  Variable:$b String: $( Command:f String:\")\" String: c\" String:'it''s $x'",
        );
        check("@'\n'a' '@\n'@; <# b\n#> 1", "String:@'\n'a' '@\n'@ Comment:<# b\n#> Number:1");
    }

    #[test]
    fn highlight_tokens_are_ordered_and_non_empty_for_any_text() {
        let signs: Vec<char> = "$@\"'`(){}[<#>.-=:%1aé \n\r".chars().collect();
        for number in 0..signs.len().pow(3) {
            let text: String = (0..3).map(|at| signs[number / signs.len().pow(at) % signs.len()]).collect();
            let mut end = 0;
            for (range, _) in tokens(&text) {
                assert!(
                    end <= range.start && text.get(range.clone()).is_some_and(|it| !it.is_empty()),
                    "{text:?}"
                );
                end = range.end;
            }
        }
    }
}
