//! Cells for spreadsheets. Names are free text, and a spreadsheet runs a cell that begins like a formula.

const FORMULA_STARTS: [char; 4] = ['=', '+', '-', '@'];

/// One line of CSV (RFC 4180), with its CR LF.
pub fn line(cells: &[String]) -> String {
    cells.iter().map(|text| cell(text)).collect::<Vec<_>>().join(",") + "\r\n"
}

/// A cell that stays text even if it begins like a formula, as `-5` does.
pub fn cell(text: &str) -> String {
    if text.starts_with(FORMULA_STARTS) { quote(&format!("'{text}")) } else { quote_if_needed(text) }
}

/// A cell of a tab-separated line that is pasted into a spreadsheet. `text` has no tab and no line break.
pub fn pasted_cell(text: &str) -> String {
    // A leading quote would take the following cells into this one.
    if text.starts_with(FORMULA_STARTS) || text.starts_with('"') {
        format!("'{text}")
    } else {
        text.to_owned()
    }
}

/// Without the formula guard, for files that imitate those of Windows.
pub fn quote_if_needed(text: &str) -> String {
    if text.contains([',', '"', '\r', '\n']) { quote(text) } else { text.to_owned() }
}

pub fn quote(text: &str) -> String {
    format!("\"{}\"", text.replace('"', "\"\""))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn csv_cells_with_commas_quotes_or_newlines_are_quoted() {
        let cells = ["plain", "a,b", "\"hi\"", "a\rb", "a\nb"].map(String::from);
        assert_eq!(line(&cells), "plain,\"a,b\",\"\"\"hi\"\"\",\"a\rb\",\"a\nb\"\r\n");
    }

    #[test]
    fn csv_cells_that_look_like_formulas_are_escaped() {
        for text in ["=1+1", "+1", "-5", "-inf", "@A1"] {
            assert_eq!([cell(text), pasted_cell(text)], [format!("\"'{text}\""), format!("'{text}")]);
        }
        assert_eq!(["\"a", "a-b"].map(pasted_cell), ["'\"a", "a-b"]);
    }
}
