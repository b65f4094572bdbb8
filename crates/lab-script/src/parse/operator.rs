//! Operators: spelling and precedence.

use super::{Parsed, Parser, syntax};
use crate::ops::{BinaryOp, Case, Comparison, UnaryOp};

/// How tightly an operator binds; the higher the tighter.
pub(super) type Level = u8;

const COMPARISONS: &[(&str, Comparison)] = &[
    ("eq", Comparison::Eq),
    ("ne", Comparison::Ne),
    ("gt", Comparison::Gt),
    ("ge", Comparison::Ge),
    ("lt", Comparison::Lt),
    ("le", Comparison::Le),
    ("like", Comparison::Like),
    ("notlike", Comparison::NotLike),
    ("match", Comparison::Match),
    ("notmatch", Comparison::NotMatch),
    ("in", Comparison::In),
    ("notin", Comparison::NotIn),
    ("contains", Comparison::Contains),
    ("notcontains", Comparison::NotContains),
];

pub(super) fn level_of(op: BinaryOp) -> Level {
    use BinaryOp::*;
    match op {
        And | Or | Xor => 0,
        BitAnd | BitOr | BitXor => 1,
        Compare(..) | Join | Split(_) | Replace(_) | Is | IsNot | As | ShiftLeft | ShiftRight => 2,
        Coalesce => 3,
        Add | Subtract => 4,
        Multiply | Divide | Remainder => 5,
        Format => 6,
        Range => 7,
    }
}

/// An operator by its word without the dash, as used by the simplified Where-Object too.
pub(crate) fn operator_by_word(word: &str) -> Option<BinaryOp> {
    let word = word.to_ascii_lowercase();
    let plain = match word.as_str() {
        "and" => Some(BinaryOp::And),
        "or" => Some(BinaryOp::Or),
        "xor" => Some(BinaryOp::Xor),
        "join" => Some(BinaryOp::Join),
        "is" => Some(BinaryOp::Is),
        "isnot" => Some(BinaryOp::IsNot),
        "as" => Some(BinaryOp::As),
        "band" => Some(BinaryOp::BitAnd),
        "bor" => Some(BinaryOp::BitOr),
        "bxor" => Some(BinaryOp::BitXor),
        "shl" => Some(BinaryOp::ShiftLeft),
        "shr" => Some(BinaryOp::ShiftRight),
        "f" => Some(BinaryOp::Format),
        _ => None,
    };
    plain.or_else(|| with_case(&word, Case::Ignored)).or_else(|| {
        let sensitive = word.strip_prefix('c').and_then(|rest| with_case(rest, Case::Sensitive));
        sensitive.or_else(|| word.strip_prefix('i').and_then(|rest| with_case(rest, Case::Ignored)))
    })
}

fn with_case(word: &str, case: Case) -> Option<BinaryOp> {
    match word {
        "split" => Some(BinaryOp::Split(case)),
        "replace" => Some(BinaryOp::Replace(case)),
        _ => {
            let found = COMPARISONS.iter().find(|(name, _)| *name == word);
            found.map(|(_, comparison)| BinaryOp::Compare(*comparison, case))
        }
    }
}

impl Parser<'_> {
    /// Takes the operator here if it binds at least as tightly as `least`.
    pub(super) fn operator(&mut self, least: Level) -> Parsed<Option<BinaryOp>> {
        let start = self.scan.mark();
        let found = self.any_operator()?;
        if found.is_none_or(|op| level_of(op) < least) {
            self.scan.reset(start);
            return Ok(None);
        }
        Ok(found)
    }

    fn any_operator(&mut self) -> Parsed<Option<BinaryOp>> {
        let second = self.scan.peek_second();
        let op = match self.scan.peek() {
            Some('.') if second == Some('.') => {
                self.scan.bump();
                BinaryOp::Range
            }
            Some('+' | '-' | '*' | '/' | '%') if second == Some('=') => return Ok(None),
            Some('?') if second == Some('?') && !self.scan.starts_with("??=") => {
                self.scan.bump();
                BinaryOp::Coalesce
            }
            Some('*') if second == Some('>') => return Ok(None),
            Some('-') if second.is_some_and(|c| c.is_ascii_alphabetic()) => return self.dash_word(),
            Some('+') => BinaryOp::Add,
            Some('-') => BinaryOp::Subtract,
            Some('*') => BinaryOp::Multiply,
            Some('/') => BinaryOp::Divide,
            Some('%') => BinaryOp::Remainder,
            Some(_) | None => return Ok(None),
        };
        self.scan.bump();
        Ok(Some(op))
    }

    fn dash_word(&mut self) -> Parsed<Option<BinaryOp>> {
        let start = self.scan.mark();
        self.scan.bump();
        let word = self.scan.eat_while(|c| c.is_ascii_alphabetic());
        operator_by_word(word).map(Some).ok_or_else(|| {
            let message = format!("Unexpected token '-{word}' in expression or statement.");
            syntax("UnknownOperator", self.scan.span_from(start), &message)
                .hint(format!("There is no operator -{word}."))
                .into()
        })
    }

    /// Takes the operator in front of an operand.
    pub(super) fn unary_operator(&mut self) -> Option<UnaryOp> {
        let start = self.scan.mark();
        let sign = self.scan.peek();
        self.scan.bump();
        let op = match sign {
            Some('!') => Some(UnaryOp::Not),
            Some(',') => Some(UnaryOp::One),
            Some('+') => Some(UnaryOp::Plus),
            Some('-') => match self.scan.eat_while(char::is_alphabetic).to_ascii_lowercase().as_str() {
                "" => Some(UnaryOp::Minus),
                "not" => Some(UnaryOp::Not),
                "bnot" => Some(UnaryOp::BitNot),
                "join" => Some(UnaryOp::Join),
                "split" | "isplit" | "csplit" => Some(UnaryOp::Split),
                _ => None,
            },
            _ => None,
        };
        if op.is_none() {
            self.scan.reset(start);
        }
        op
    }

    /// Takes `++` or `--`.
    pub(super) fn increment(&mut self) -> Option<i64> {
        if self.scan.eat("++") { Some(1) } else { self.scan.eat("--").then_some(-1) }
    }

    /// `Some(None)` for `=`, `Some(op)` for `+=` and the like.
    pub(super) fn assignment_operator(&mut self) -> Option<Option<BinaryOp>> {
        const SIGNS: [(&str, Option<BinaryOp>); 7] = [
            ("=", None),
            ("+=", Some(BinaryOp::Add)),
            ("-=", Some(BinaryOp::Subtract)),
            ("*=", Some(BinaryOp::Multiply)),
            ("/=", Some(BinaryOp::Divide)),
            ("%=", Some(BinaryOp::Remainder)),
            ("??=", Some(BinaryOp::Coalesce)),
        ];
        SIGNS.iter().find(|(sign, _)| self.scan.eat(sign)).map(|(_, op)| *op)
    }
}
