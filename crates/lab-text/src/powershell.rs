//! Text as a part of a PowerShell command.

/// Text between single quotes. Every kind of single quote inside it is doubled.
pub fn quoted(text: &str) -> String {
    let doubled = |c| std::iter::repeat_n(c, if matches!(c, '\'' | '\u{2018}'..='\u{201b}') { 2 } else { 1 });
    format!("'{}'", text.chars().flat_map(doubled).collect::<String>())
}
