//! Notes when a script makes a result out of a missing value. The result stays PowerShell's: `$null -le 60` is true.

use super::Machine;
use crate::ops::{BinaryOp, Comparison};
use crate::parse::ast::{Expr, ExprKind};
use crate::value::Value;

impl Machine {
    /// `written` are the operands as the script has them. One that spells out `$null` asks for a missing value.
    pub(super) fn note_missing_operand(&mut self, op: BinaryOp, operands: [&Value; 2], written: [&Expr; 2]) {
        use BinaryOp::{Add, Compare, Divide, Multiply, Remainder, Subtract};
        use Comparison::{Contains, Eq, In, Like, Match};
        let [left, right] = operands.map(is_missing);
        let is_used = match op {
            _ if !left && !right || written.into_iter().any(is_null_literal) => false,
            // A missing value matches nothing that exists, so these are false.
            Compare(Contains | In, _) => left && right,
            Compare(Eq | Like | Match, _) if operands[0].is_null() => right,
            Compare(Eq, _) => left,
            Compare(..) | Subtract | Multiply | Divide | Remainder => true,
            // Texts and lists are built up from nothing.
            Add => operands.iter().any(|it| it.is_null()) && operands.iter().any(|it| it.is_number()),
            _ => false,
        };
        self.state.has_used_missing_value |= is_used && !self.frame.source.is_made.get();
    }

    /// For a cast or a static method, as in `[int]$null` and `[math]::Ceiling($null)`.
    pub(super) fn note_missing_number(&mut self, has_null_input: bool, result: &Value) {
        self.state.has_used_missing_value |=
            has_null_input && result.is_number() && !self.frame.source.is_made.get();
    }
}

fn is_missing(value: &Value) -> bool {
    if let Value::List(list) = value { list.borrow().items.is_empty() } else { value.is_null() }
}

fn is_null_literal(expression: &Expr) -> bool {
    matches!(&expression.kind, ExprKind::Variable(variable) if variable.name.eq_ignore_ascii_case("null"))
}
