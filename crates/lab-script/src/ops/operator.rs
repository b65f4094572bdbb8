//! The operators.

/// Operators with one operand.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum UnaryOp {
    /// `-not` or `!`.
    Not,
    /// `-`.
    Minus,
    /// `+`.
    Plus,
    /// Leading `,`: a list of one.
    One,
    /// `-join` in front.
    Join,
    /// `-split` in front.
    Split,
    /// `-bnot`.
    BitNot,
}

/// Operators with two operands.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum BinaryOp {
    /// `-and`.
    And,
    /// `-or`.
    Or,
    /// `-xor`.
    Xor,
    /// A comparison.
    Compare(Comparison, Case),
    /// `-join`.
    Join,
    /// `-split`.
    Split(Case),
    /// `-replace`.
    Replace(Case),
    /// `+`.
    Add,
    /// `-`.
    Subtract,
    /// `*`.
    Multiply,
    /// `/`.
    Divide,
    /// `%`.
    Remainder,
    /// `-f`.
    Format,
    /// `..`.
    Range,
    /// `-is`.
    Is,
    /// `-isnot`.
    IsNot,
    /// `-as`.
    As,
    /// `-band`.
    BitAnd,
    /// `-bor`.
    BitOr,
    /// `-bxor`.
    BitXor,
    /// `-shl`.
    ShiftLeft,
    /// `-shr`.
    ShiftRight,
    /// `??`.
    Coalesce,
}

/// Whether letters of different case are the same.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Case {
    /// The default: `N1` equals `n1`.
    Ignored,
    /// The `-c…` operators.
    Sensitive,
}

/// Comparison operators.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Comparison {
    /// `-eq`.
    Eq,
    /// `-ne`.
    Ne,
    /// `-gt`.
    Gt,
    /// `-ge`.
    Ge,
    /// `-lt`.
    Lt,
    /// `-le`.
    Le,
    /// `-like`.
    Like,
    /// `-notlike`.
    NotLike,
    /// `-match`.
    Match,
    /// `-notmatch`.
    NotMatch,
    /// `-in`.
    In,
    /// `-notin`.
    NotIn,
    /// `-contains`.
    Contains,
    /// `-notcontains`.
    NotContains,
}
