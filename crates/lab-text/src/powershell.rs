//! Text as PowerShell writes it, in a command or in CLIXML.

/// Text between single quotes. Every kind of single quote inside it is doubled.
pub fn quoted(text: &str) -> String {
    let doubled = |c| std::iter::repeat_n(c, if matches!(c, '\'' | '\u{2018}'..='\u{201b}') { 2 } else { 1 });
    format!("'{}'", text.chars().flat_map(doubled).collect::<String>())
}

/// Undoes the escapes of `Export-Clixml`, each a unit of UTF-16, such as `_x000A_` for a line break.
pub fn unescape_clixml(mut text: &str) -> String {
    let mut units = Vec::new();
    while let Some((before, after)) = text.split_once("_x") {
        units.extend(before.encode_utf16());
        let code = after.get(..5).and_then(|it| u16::from_str_radix(it.strip_suffix('_')?, 16).ok());
        units.push(code.unwrap_or(b'_'.into()));
        text = if code.is_some() { &after[5..] } else { &text[before.len() + 1..] };
    }
    String::from_utf16_lossy(&units) + text
}
