//! Escapes text for Markdown. Names are untrusted: they can come from shared links.

/// The marks of CommonMark, and those that GitHub adds: `|`, `~`, `$` and `@`.
const MARKS: &str = r"\`*_[]<>&#|~$@";

/// Escapes anything that would become markup, a tag or a link.
pub fn escape(text: &str) -> String {
    let mut out = String::with_capacity(text.len());
    for (at, letter) in text.char_indices() {
        let is_mark = match letter {
            // GitHub makes links of bare addresses.
            ':' => text[at..].starts_with(":/"),
            '.' => {
                text.as_bytes()[..at].last_chunk::<3>().is_some_and(|word| word.eq_ignore_ascii_case(b"www"))
            }
            _ => MARKS.contains(letter),
        };
        if is_mark {
            out.push('\\');
        }
        out.push(if letter.is_control() { ' ' } else { letter });
    }
    out
}

/// Text as code in a table, where a `|` would end the cell even inside code.
pub fn code_cell(text: &str) -> String {
    let longest = text.split(|letter| letter != '`').map(str::len).max().unwrap_or(0);
    let fence = "`".repeat(longest + 1);
    let pad = if text.starts_with('`') || text.ends_with('`') { " " } else { "" };
    let text = text.replace(char::is_control, " ").replace('|', "\\|");
    format!("{fence}{pad}{text}{pad}{fence}")
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn markdown_syntax_in_names_is_escaped() {
        let table = [
            ("SQL1 on HV-1: 10.0.1.11 (50 %)", "SQL1 on HV-1: 10.0.1.11 (50 %)"),
            ("# SQL_1 WWW.x", "\\# SQL\\_1 WWW\\.x"),
            ("<img src=x onerror=alert(1)>", "\\<img src=x onerror=alert(1)\\>"),
            ("[a](javascript:x) *b* _c_ `d`", "\\[a\\](javascript:x) \\*b\\* \\_c\\_ \\`d\\`"),
            ("a|b\nc&lt;", "a\\|b c\\&lt;"),
            (
                "https://x.example www.x.example a@x.example",
                "https\\://x.example www\\.x.example a\\@x.example",
            ),
        ];
        for (text, shown) in table {
            assert_eq!(escape(text), shown);
        }
    }

    #[test]
    fn code_span_ends_at_its_own_delimiter() {
        assert_eq!(code_cell("Get-VM | Stop-VM"), "`Get-VM \\| Stop-VM`");
        assert_eq!(code_cell("a``b`"), "``` a``b` ```");
        assert_eq!(code_cell("<b>\n"), "`<b> `");
    }
}
