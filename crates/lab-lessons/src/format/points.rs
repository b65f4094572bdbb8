//! The ways in which authors write what a check or a question is worth.

/// Other words than these after a number may begin a title, as in `2 nodes: both are up`.
const WORDS: [&str; 6] = ["points", "point", "pts", "pt", "punkte", "punkt"];

const SEPARATORS: [char; 4] = [':', '-', '–', '—'];

/// The number and the title in `2 points: TITLE`, `(2 pts) - TITLE`, `2: TITLE` or `2 points`.
pub(crate) fn split(label: &str) -> Option<(&str, &str)> {
    let (number, rest) = leading_number(label)?;
    let (word, rest) = rest.split_at(rest.find(|letter: char| !letter.is_alphabetic()).unwrap_or(rest.len()));
    // As in `2 point-to-point links are up`.
    let is_compound = rest.strip_prefix('-').is_some_and(|next| next.starts_with(char::is_alphabetic));
    let rest = rest.trim_start_matches(['.', ')', ' ']);
    let title = match word {
        // As in `10:30 all are up`.
        "" => {
            rest.strip_prefix(':').filter(|title| !title.starts_with(|letter: char| letter.is_ascii_digit()))
        }
        _ if is_word_for_points(word) && !is_compound => rest.strip_prefix(SEPARATORS),
        _ => return None,
    };
    Some((number, title.or(rest.is_empty().then_some(""))?.trim()))
}

/// Whether a label that [`split`] does not read seems to state points all the same.
pub(crate) fn seems_to_state_points(label: &str) -> bool {
    let words: Vec<&str> =
        label.split(|letter: char| !letter.is_alphanumeric()).filter(|it| !it.is_empty()).collect();
    let has_short_head =
        label.split_once(SEPARATORS).is_some_and(|(head, _)| head.split_whitespace().count() <= 2);
    leading_number(label).is_some() && has_short_head
        || words.windows(2).any(|pair| pair[0].parse::<u32>().is_ok() && is_word_for_points(pair[1]))
        || label.split_once(':').is_some_and(|(head, _)| head.split_whitespace().any(is_word_for_points))
}

fn leading_number(label: &str) -> Option<(&str, &str)> {
    let label = label.trim_start_matches([':', '(', ' ']);
    let end =
        label.find(|letter: char| !letter.is_ascii_digit() && !".,".contains(letter)).unwrap_or(label.len());
    label
        .starts_with(|letter: char| letter.is_ascii_digit())
        .then(|| (&label[..end], label[end..].trim_start()))
}

fn is_word_for_points(word: &str) -> bool {
    WORDS.iter().any(|known| known.eq_ignore_ascii_case(word))
}
