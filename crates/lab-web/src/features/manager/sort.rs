//! Which rows of a list are shown, and in which order.

use lab_shell::windows_view::manager::Row;
use lab_view::roles::priority_word;

/// A column, and whether its order is reversed.
pub(super) type Order = (usize, bool);

/// The places of the rows that have all the words, in natural order. Priorities go from high to low.
pub(super) fn filter_and_sort(rows: &[Row], words: &str, (column, is_reversed): Order) -> Vec<usize> {
    let words = Vec::from_iter(words.split_whitespace().map(str::to_lowercase));
    let has_words = |at: &usize| {
        let text = rows[*at].cells.join(" ").to_lowercase();
        words.iter().all(|word| text.contains(word.as_str()))
    };
    let mut shown = Vec::from_iter((0..rows.len()).filter(|at| words.is_empty() || has_words(at)));
    shown.sort_by_cached_key(|at| {
        let cells = &rows[*at].cells;
        let priority = [3_000, 2_000, 1_000, 0].iter().position(|it| priority_word(*it) == cells[column]);
        (priority, natural_key(&[&cells[column], &cells[0]]))
    });
    if is_reversed {
        shown.reverse();
    }
    shown
}

/// `VM12` comes after `VM9`, and `S1-VM12` after `S1-VM9`.
fn natural_key(texts: &[&str]) -> Vec<u8> {
    let mut key = Vec::new();
    for text in texts {
        for run in text.as_bytes().chunk_by(|a, b| a.is_ascii_digit() == b.is_ascii_digit()) {
            // Of two numbers, the one with more digits is the larger.
            key.extend(run[0].is_ascii_digit().then_some(run.len() as u8));
            key.extend(run.iter().map(u8::to_ascii_lowercase));
        }
        key.push(0);
    }
    key
}

#[cfg(test)]
mod tests {
    use lab_shell::windows_view::manager::Item;
    use lab_view::mark::Mark;

    use super::*;

    fn names(words: &str, order: Order) -> Vec<String> {
        let row = |cells: [&str; 2]| Row {
            item: Item::Cluster,
            mark: Mark::Ok,
            cells: cells.map(str::to_owned).into(),
        };
        let rows = [["A", "Low"], ["S1-VM10", "Medium"], ["S1-VM2", "Medium"], ["Z", "High"]].map(row);
        filter_and_sort(&rows, words, order).into_iter().map(|at| rows[at].cells[0].clone()).collect()
    }

    #[test]
    fn names_sort_by_every_number_and_priorities_from_high_to_low() {
        assert_eq!(names("", (0, false)), ["A", "S1-VM2", "S1-VM10", "Z"]);
        assert_eq!(names("", (1, false)), ["Z", "S1-VM2", "S1-VM10", "A"]);
        assert_eq!(names("", (1, true)), ["A", "S1-VM10", "S1-VM2", "Z"]);
    }

    #[test]
    fn filter_requires_every_word_to_match() {
        assert_eq!(names("medium vm1", (0, false)), ["S1-VM10"]);
        assert!(names("zebra", (0, false)).is_empty());
    }
}
