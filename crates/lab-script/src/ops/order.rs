//! Which of two values comes first.

use std::cmp::Ordering;

use super::{Case, same_reference};
use crate::dotnet::{text, time};
use crate::value::number::{to_decimal, to_float, to_time_span, to_typed};
use crate::value::{Distance, Value};

/// The order of `-lt`, if the right side can be read as the type of the left one.
pub(super) fn order(left: &Value, right: &Value, case: Case) -> Option<Ordering> {
    let converted = |cast: fn(&Value) -> Option<Value>| {
        let right =
            cast(right).filter(|right| std::mem::discriminant(right) == std::mem::discriminant(left))?;
        order(left, &right, case)
    };
    match (left, right) {
        (Value::Int(a), Value::Int(b)) => Some(a.cmp(b)),
        (Value::Str(a), Value::Str(b)) => Some(text_order(a, b, case)),
        _ if same_reference(left, right) => Some(Ordering::Equal),
        (Value::Null, _) => Some(order_with_null(right).reverse()),
        (_, Value::Null) => Some(order_with_null(left)),
        (Value::Str(a), _) => Some(text_order(a, &right.to_string(), case)),
        (Value::Bool(a) | Value::Switch(a), _) => Some(a.cmp(&right.is_true())),
        (Value::Char(a), Value::Char(b)) => Some(a.cmp(b)),
        (Value::Char(_), Value::Str(_)) => converted(text::CHAR.cast),
        // An enumeration reads a list as flags, and nothing else below can be made of one (facts: powershell §3).
        (Value::Word(_), Value::List(_)) => order(left, &right.to_string().replace(' ', ",").into(), case),
        (_, Value::List(_)) if !reads_list(left, right) => None,
        (Value::Word(word), _) => Some(word.number().cmp(&word.number_of(right)?)),
        (Value::Duration(span), Value::Str(_)) => {
            converted(time::TIME_SPAN.cast).or_else(|| Some(span.cmp(&to_time_span(right)?)))
        }
        (Value::Duration(span), _) => Some(span.cmp(&to_time_span(right)?)),
        (Value::Date(a), Value::Date(b)) => Some(a.cmp(b)),
        (Value::Date(_), _) => converted(time::DATE_TIME.cast),
        (Value::Native(a), Value::Native(b)) => a.order(&**b),
        (Value::Native(a), _) => converted(a.class().cast),
        (Value::Object(object), _) if object.borrow().is_named_host_object() => {
            Some(text_order(&left.to_string(), &right.to_string(), case))
        }
        _ => number_order(&to_typed(left)?, &to_typed(right)?),
    }
}

/// The exceptions: an object inside a remote result is text on Windows, and an address can be made of bytes.
fn reads_list(left: &Value, list: &Value) -> bool {
    match left {
        Value::Object(object) => object.borrow().distance == Distance::InsideResult,
        _ => list.type_name() == "System.Byte[]",
    }
}

/// Null stands between the negative numbers and everything else.
fn order_with_null(value: &Value) -> Ordering {
    if value.is_number() && to_float(value) < Some(0.0) { Ordering::Less } else { Ordering::Greater }
}

fn number_order(left: &Value, right: &Value) -> Option<Ordering> {
    if let (Some((_, a)), Some((_, b))) = (left.whole(), right.whole()) {
        return Some(a.cmp(&b));
    }
    if (matches!(left, Value::Decimal(_)) || matches!(right, Value::Decimal(_)))
        && let (Some(a), Some(b)) = (to_decimal(left), to_decimal(right))
    {
        return Some(a.cmp(&b));
    }
    to_float(left)?.partial_cmp(&to_float(right)?)
}

/// The order of an English dictionary: signs, digits, letters. Accents, and then case, only break ties.
pub(crate) fn text_order(a: &str, b: &str, case: Case) -> Ordering {
    let [low_a, low_b] = [a, b].map(|text| text.chars().flat_map(char::to_lowercase));
    let by_letters = low_a.clone().map(weight).cmp(low_b.clone().map(weight));
    by_letters.then_with(|| low_a.cmp(low_b)).then_with(|| match case {
        Case::Ignored => Ordering::Equal,
        Case::Sensitive => b.cmp(a),
    })
}

fn weight(c: char) -> usize {
    const SIGNS: &str = "\t\n\r _-,;:!?.'\"()[]{}@*/\\&#%`^+<=>|~$";
    let plain = match c {
        'a'..='z' | '0'..='9' => c,
        'à'..='æ' => 'a',
        'ç' => 'c',
        'è'..='ë' => 'e',
        'ì'..='ï' => 'i',
        'ñ' => 'n',
        'ò'..='ö' | 'ø' => 'o',
        'ß' => 's',
        'ù'..='ü' => 'u',
        'ý' | 'ÿ' => 'y',
        _ => return SIGNS.find(c).unwrap_or(SIGNS.len() + c as usize),
    };
    SIGNS.len() + plain as usize
}

/// The order of Sort-Object. It need not be a total order, so do not give it to the standard library's sort.
pub fn sort_order(left: &Value, right: &Value, case: Case) -> Ordering {
    order(left, right, case).unwrap_or_else(|| text_order(&left.to_string(), &right.to_string(), case))
}

/// A stable sort. Each use of the standard library's adds 5 kB of Wasm; these share their code.
pub fn sort_by_key<T, K: Ord>(items: &mut [T], key: impl Fn(&T) -> K) {
    let keys: Vec<K> = items.iter().map(key).collect();
    let swaps = sorting_swaps(items.len(), &|a, b| keys[a].cmp(&keys[b]));
    for (at, other) in swaps.into_iter().enumerate() {
        items.swap(at, other);
    }
}

/// Like `collect`, which for a tree would put another copy of the standard library's sort into the page.
pub(crate) fn tree_of<T, Tree: Default + Extend<T>>(items: impl Iterator<Item = T>) -> Tree {
    let mut tree = Tree::default();
    tree.extend(items);
    tree
}

/// For each place in turn, where the item that belongs there is by then.
fn sorting_swaps(count: usize, order: &dyn Fn(usize, usize) -> Ordering) -> Vec<usize> {
    let mut places: Vec<usize> = (0..count).collect();
    sort_by(&mut places, &mut |a, b| order(*a, *b));
    for at in 0..count {
        while places[at] < at {
            places[at] = places[places[at]];
        }
    }
    places
}

/// A stable sort that accepts any comparison.
pub fn sort_by<T>(items: &mut Vec<T>, order: &mut dyn FnMut(&T, &T) -> Ordering) {
    if items.len() < 2 {
        return;
    }
    let mut back = items.split_off(items.len() / 2);
    sort_by(items, order);
    sort_by(&mut back, order);
    let front = std::mem::replace(items, Vec::with_capacity(back.len() * 2));
    let mut back = back.into_iter().peekable();
    for item in front {
        while let Some(earlier) = back.next_if(|other| order(&item, other).is_gt()) {
            items.push(earlier);
        }
        items.push(item);
    }
    items.extend(back);
}
