//! The tree of a script. Chains are flat lists, so a long line does not become a deep tree.

use std::rc::Rc;

use crate::lex::Span;
use crate::ops::{BinaryOp, Case, UnaryOp};
use crate::value::Value;

/// A script, the body of a function, or code in braces.
#[derive(Debug, Default)]
pub struct ScriptBlock {
    /// The attributes before `param`, such as `[CmdletBinding()]`.
    pub(crate) attributes: Vec<Rc<Attribute>>,
    pub(crate) params: Vec<Parameter>,
    pub(crate) begin: Block,
    /// Also the body of a `filter`.
    pub(crate) process: Option<Block>,
    /// Also the statements outside named blocks.
    pub(crate) end: Block,
    /// The text between the braces.
    pub(crate) text: Rc<str>,
    /// The whole script that it stands in.
    pub(crate) source: Rc<Source>,
    /// For a function: the byte of the source at which its keyword stands.
    pub(crate) declared_at: usize,
    pub(crate) is_workflow: bool,
}

/// The text of a whole script.
#[derive(Debug, Default, PartialEq)]
pub(crate) struct Source {
    pub(crate) text: Box<str>,
    /// The script's path, if another script has called or dot-sourced it.
    pub(crate) file: std::cell::OnceCell<String>,
    /// The script's path, if it was run from outside. Scripts can read it, but messages need not repeat it.
    pub(crate) main_file: std::cell::OnceCell<String>,
    /// A script has built this code from a string, so its line numbers mean nothing to the user.
    pub(crate) is_made: std::cell::Cell<bool>,
    /// A script file has built it, directly or through other such code.
    pub(crate) is_made_by_file: std::cell::Cell<bool>,
    /// Whether this is the console's own implementation of a method.
    pub(crate) is_method: std::cell::Cell<bool>,
}

impl Source {
    pub(crate) fn new(text: &str) -> Rc<Source> {
        Rc::new(Source { text: text.into(), ..Source::default() })
    }
}

impl std::ops::Deref for Source {
    type Target = str;

    fn deref(&self) -> &str {
        &self.text
    }
}

pub(crate) type Block = Vec<Statement>;

/// A parameter, or a property of a class.
#[derive(Debug)]
pub(crate) struct Parameter {
    pub(crate) variable: Variable,
    pub(crate) of: Option<TypeName>,
    pub(crate) attributes: Vec<Rc<Attribute>>,
    pub(crate) default: Option<Expr>,
}

/// `[Name(value, Key = value)]`. A key without a value has the value `$true`.
#[derive(Debug)]
pub(crate) struct Attribute {
    pub(crate) name: Rc<str>,
    pub(crate) values: Vec<Expr>,
    pub(crate) named: Vec<(Rc<str>, Expr)>,
}

/// The text between the outer brackets, without blanks.
pub(crate) type TypeName = Rc<str>;

#[derive(Clone, Debug)]
pub(crate) struct Variable {
    /// As written, without `$` and scope.
    pub(crate) name: Rc<str>,
    pub(crate) key: Key,
    pub(crate) scope: Option<Prefix>,
    /// Whether the variable is written with `using:`.
    pub(crate) is_using: bool,
}

/// A hash of a name in lower case, so that loops compare no text.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(crate) struct Key(pub(crate) u64);

impl Key {
    /// FNV-1a. `$PSItem` is `$_`.
    pub(crate) fn of(name: &str) -> Key {
        let name = if name.eq_ignore_ascii_case("psitem") { "_" } else { name };
        let lower = name.chars().flat_map(char::to_lowercase);
        Key(lower.fold(0xcbf2_9ce4_8422_2325, |hash, c| (hash ^ u64::from(c)).wrapping_mul(0x100_0000_01b3)))
    }
}

impl Variable {
    pub(crate) fn new(name: &str, scope: Option<Prefix>) -> Variable {
        Variable { name: name.into(), key: Key::of(name), scope, is_using: false }
    }
}

/// The part before the colon in `$env:Path`. `private:` is `local:`; `using:` and `variable:` are no prefix.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Prefix {
    Global,
    Script,
    Local,
    Private,
    Env,
    Function,
}

#[derive(Debug)]
pub(crate) struct Statement {
    pub(crate) kind: StatementKind,
    pub(crate) span: Span,
}

#[derive(Debug)]
pub(crate) enum StatementKind {
    /// An expression alone, without redirection.
    Expr(Expr),
    Pipeline(Pipeline),
    /// Pipelines joined by `&&` (true) or `||` (false).
    Chain(Box<Statement>, Vec<(bool, Statement)>),
    /// The target is a variable, a cast or checked variable, a property, an item, or a list of these.
    Assign {
        target: Expr,
        op: Option<BinaryOp>,
        value: Box<Statement>,
    },
    If {
        arms: Vec<(Statement, Block)>,
        otherwise: Block,
    },
    ForEach {
        label: Label,
        variable: Variable,
        source: Box<Statement>,
        body: Block,
    },
    Loop(Box<Loop>),
    Switch(Box<Switch>),
    Try {
        body: Block,
        catches: Vec<Catch>,
        finally: Block,
    },
    /// The parser moves traps to the front of their block, and classes and enums right behind them.
    Trap(Rc<Catch>),
    Function(Variable, Rc<ScriptBlock>),
    Enum {
        name: Rc<str>,
        is_flags: bool,
        words: Vec<(Rc<str>, Option<Expr>)>,
    },
    Class(Rc<Class>),
    UsingNamespace(Rc<str>),
    Break(Label),
    Continue(Label),
    Return(Option<Box<Statement>>),
    Throw(Option<Box<Statement>>),
    Exit(Option<Box<Statement>>),
}

pub(crate) type Label = Option<Rc<str>>;

/// `for`, `while` and `do`.
#[derive(Debug)]
pub(crate) struct Loop {
    pub(crate) label: Label,
    pub(crate) first: Option<Statement>,
    pub(crate) condition: Option<Statement>,
    pub(crate) next: Option<Statement>,
    /// `do`: the body runs before the condition is tested.
    pub(crate) tests_last: bool,
    pub(crate) is_until: bool,
    pub(crate) body: Block,
}

#[derive(Debug)]
pub(crate) struct Switch {
    pub(crate) label: Label,
    /// Eq, Like or Match.
    pub(crate) comparison: crate::ops::Comparison,
    pub(crate) case: Case,
    /// `-File`: the source is a path.
    pub(crate) is_file: bool,
    pub(crate) source: Statement,
    pub(crate) arms: Vec<(Expr, Block)>,
    pub(crate) default: Block,
}

/// A `catch` or a `trap`; without types it takes every error.
#[derive(Debug)]
pub(crate) struct Catch {
    pub(crate) types: Vec<TypeName>,
    pub(crate) body: Block,
}

#[derive(Debug)]
pub(crate) struct Class {
    pub(crate) name: Rc<str>,
    pub(crate) base: Option<TypeName>,
    pub(crate) properties: Vec<Parameter>,
    pub(crate) statics: Vec<Parameter>,
    /// The properties that are not listed.
    pub(crate) hidden: Vec<Rc<str>>,
    /// A constructor has the name of the class.
    pub(crate) methods: Vec<ClassMethod>,
}

#[derive(Debug)]
pub(crate) struct ClassMethod {
    pub(crate) name: Rc<str>,
    pub(crate) is_static: bool,
    pub(crate) returns: Option<TypeName>,
    /// The arguments of `: base(…)`.
    pub(crate) base: Vec<Expr>,
    pub(crate) body: Rc<ScriptBlock>,
}

#[derive(Debug)]
pub(crate) struct Pipeline {
    /// An expression can only come first.
    pub(crate) first: Option<(Expr, Vec<Redirection>)>,
    pub(crate) commands: Vec<Command>,
}

#[derive(Debug)]
pub(crate) struct Command {
    /// A literal, unless it follows `&` or `.`.
    pub(crate) name: Expr,
    pub(crate) is_dotted: bool,
    pub(crate) elements: Vec<Element>,
    pub(crate) redirections: Vec<Redirection>,
    /// The offset after its last word.
    pub(crate) end: u32,
}

/// `2>&1`, `>> file`, `*> $null`.
#[derive(Debug)]
pub(crate) struct Redirection {
    /// From 1 to 6; `None` for `*`.
    pub(crate) stream: Option<u8>,
    /// `None` for `&1`.
    pub(crate) file: Option<Expr>,
    pub(crate) appends: bool,
}

#[derive(Debug)]
pub(crate) enum Element {
    /// `-Name` or `-Name:value`; the name is without its dash.
    Parameter {
        name: Rc<str>,
        span: Span,
        value: Option<Expr>,
    },
    Argument(Expr),
    Splat(Variable, Span),
}

impl Element {
    pub(crate) fn span_of_last_word(&self) -> Span {
        match self {
            Element::Parameter { value: Some(value), .. } | Element::Argument(value) => value.span,
            Element::Parameter { span, .. } | Element::Splat(_, span) => *span,
        }
    }
}

#[derive(Debug)]
pub(crate) struct Expr {
    pub(crate) kind: ExprKind,
    pub(crate) span: Span,
}

#[derive(Debug)]
pub(crate) enum ExprKind {
    /// A number, or text in which nothing is expanded.
    Literal(Value),
    /// A word among a command's arguments, with its value if it reads as a number.
    Bare {
        text: Rc<str>,
        number: Option<Value>,
    },
    /// Expandable text: literals, variables and `$( … )`.
    Text(Vec<Expr>),
    /// Also `$true`, `$false`, `$null` and `$?`.
    Variable(Variable),
    /// `$( … )`.
    SubExpr(Block),
    /// `@( … )`.
    Array(Block),
    Paren(Box<Statement>),
    /// `a, b, c`.
    List(Vec<Expr>),
    Map(Vec<(Expr, Statement)>),
    Block(Rc<ScriptBlock>),
    Type(TypeName),
    Cast(TypeName, Box<Expr>),
    /// `[ValidateRange(1, 5)]$x`.
    Checked(Rc<Attribute>, Box<Expr>),
    Unary(UnaryOp, Box<Expr>),
    /// `++` (by 1) or `--` (by -1).
    Increment {
        target: Box<Expr>,
        by: i64,
        is_prefix: bool,
    },
    /// Operands of one precedence, applied from the left.
    Chain(Box<Expr>, Vec<(BinaryOp, Expr)>),
    /// `condition ? yes : no`.
    Choice(Box<[Expr; 3]>),
    Postfix(Box<Expr>, Vec<Accessor>),
}

#[derive(Debug)]
pub(crate) enum Accessor {
    /// `.Name`, `::Name`, `.$name`, or a call. The name is a literal unless it is computed.
    Member {
        name: Expr,
        is_static: bool,
        args: Option<Vec<Expr>>,
    },
    Index(Expr),
    /// The `?` of `?.` and `?[`: null skips the next step.
    UnlessNull,
}
