//! The types of whole numbers.

use super::Value;

/// A type of whole number. Arithmetic gives the later of its operands' types, and at least Int32.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
#[expect(missing_docs, reason = "named as in .NET")]
pub enum Width {
    SByte,
    Byte,
    Int16,
    UInt16,
    Int32,
    UInt32,
    Int64,
    UInt64,
}

impl Width {
    pub fn bits(self) -> u32 {
        8 << (self as u32 / 2)
    }

    pub(crate) fn is_signed(self) -> bool {
        matches!(self, Width::SByte | Width::Int16 | Width::Int32 | Width::Int64)
    }

    pub fn least(self) -> i128 {
        if self.is_signed() { -(1 << (self.bits() - 1)) } else { 0 }
    }

    pub fn most(self) -> i128 {
        self.least() + (1 << self.bits()) - 1
    }

    pub fn value(self, number: i128) -> Option<Value> {
        (self.least()..=self.most()).contains(&number).then(|| self.wrapped(number))
    }

    /// The low bits of the number in this type.
    pub fn wrapped(self, number: i128) -> Value {
        let number = ((number.wrapping_sub(self.least()) & ((1 << self.bits()) - 1)) + self.least()) as i64;
        if self == Width::of(number) { Value::Int(number) } else { Value::Whole(self, number) }
    }

    fn of(number: i64) -> Width {
        if i32::try_from(number).is_ok() { Width::Int32 } else { Width::Int64 }
    }
}

impl Value {
    /// The type and the exact value of a whole number.
    pub fn whole(&self) -> Option<(Width, i128)> {
        match *self {
            Value::Int(number) => Some((Width::of(number), number.into())),
            Value::Whole(Width::UInt64, bits) => Some((Width::UInt64, (bits as u64).into())),
            Value::Whole(width, number) => Some((width, number.into())),
            _ => None,
        }
    }
}
