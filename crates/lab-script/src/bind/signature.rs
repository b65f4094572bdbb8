//! A cmdlet's parameters: the one source for binding, help, completion and tests.

/// A kind of name that the host can list while someone types.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Names(pub u8);

impl Names {
    /// Cmdlets and functions, which the interpreter lists itself.
    pub const COMMANDS: Names = Names(u8::MAX);
}

/// What a parameter accepts.
#[derive(Clone, Copy, Debug, PartialEq)]
pub enum Kind {
    /// Present or absent; `-Name:$false` turns it off.
    Switch,
    /// `$true` or `$false`.
    Bool,
    Text,
    Int,
    /// A whole number within bounds, both included.
    IntIn(i64, i64),
    Number,
    /// Bytes: `4GB` or a number.
    Size,
    /// Bits per second: `1Gbps` or a number.
    Rate,
    /// Simulated time: `30s`, `5m`, `300ms`, or a number of seconds.
    Duration,
    Any,
    /// Anything; a number stays as it was written, such as `1GB`.
    Written,
    Block,
    /// One of these words.
    Choice(&'static [&'static str]),
    /// A name that the host can list for completion.
    Name(Names),
    /// One or several of another kind.
    List(&'static Kind),
}

impl Kind {
    /// The word for it in help and errors.
    pub fn word(self) -> String {
        match self {
            Kind::Switch => "Switch".to_string(),
            Kind::Bool => "Boolean".to_string(),
            Kind::Text | Kind::Name(_) => "String".to_string(),
            Kind::Int | Kind::IntIn(..) => "Int64".to_string(),
            Kind::Number => "Double".to_string(),
            Kind::Size => "Size".to_string(),
            Kind::Rate => "Bandwidth".to_string(),
            Kind::Duration => "Duration".to_string(),
            Kind::Any | Kind::Written => "Object".to_string(),
            Kind::Block => "ScriptBlock".to_string(),
            Kind::Choice(words) => format!("{{{}}}", words.join(" | ")),
            Kind::List(of) => format!("{}[]", of.word()),
        }
    }

    /// Whether a block is a value of this kind, and not the way to compute one.
    pub(crate) fn takes_blocks(self) -> bool {
        match self {
            Kind::List(of) => of.takes_blocks(),
            kind => matches!(kind, Kind::Any | Kind::Written | Kind::Block),
        }
    }

    /// How such a value is written, when that is not obvious.
    pub(crate) fn example(self) -> Option<String> {
        match self {
            Kind::Duration => Some("Durations are written 30s, 5m, 300ms or 2h.".to_string()),
            Kind::Size => Some("Sizes are written 512MB, 4GB or 2TB.".to_string()),
            Kind::Rate => Some("Bandwidths are written 100Mbps or 1Gbps.".to_string()),
            Kind::Bool => Some("Write $true or $false.".to_string()),
            Kind::Block => Some("Write code in braces: { … }.".to_string()),
            Kind::Choice(words) => Some(format!("Choose one of {}.", words.join(", "))),
            Kind::List(of) => of.example(),
            Kind::Switch
            | Kind::Text
            | Kind::Int
            | Kind::IntIn(..)
            | Kind::Number
            | Kind::Any
            | Kind::Written
            | Kind::Name(_) => None,
        }
    }
}

/// How a parameter takes what comes down the pipeline.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Pipe {
    No,
    /// The whole object.
    Value,
    /// The object's property of the same name.
    Property,
    /// The property of the same name, else the whole object.
    Either,
    /// The whole object, if it is of one of these types; no other parameter takes it then.
    Type(&'static [&'static str]),
}

/// How many values a parameter takes on Windows (facts: powershell §3).
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Arity {
    AsHere,
    /// One, although it takes a list here.
    Single,
    /// A list or an enumeration, although it takes one value here.
    List,
    /// One in Windows PowerShell, and a list in later versions.
    ByVersion,
}

/// What a parameter makes of `$null` and `''`, which a failed line often leaves behind. The declarations follow the
/// attributes in PowerShell 7.6, unless 5.1 is known to be stricter.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Empty {
    /// The values are converted to its kind, like any other value.
    Converted,
    /// `$null` is the same as leaving the parameter out.
    LeftOut,
    /// The same, but leaving it out chooses more files.
    ChoosesAllFiles,
    /// `$null` is the empty text.
    Text,
    Refused,
}

/// Names of a parameter that Windows does not have (facts: powershell §3). Saved scripts may rely on them.
#[derive(Clone, Copy, Debug)]
pub struct LabOnly {
    pub names: &'static [&'static str],
    /// What to write for Windows.
    pub hint: &'static str,
}

#[derive(Clone, Copy, Debug)]
pub struct Param {
    /// Without the dash.
    pub name: &'static str,
    pub kind: Kind,
    /// One sentence for help and completion.
    pub about: &'static str,
    /// The parameter's position among unnamed arguments, from 0.
    pub position: Option<u8>,
    pub required: bool,
    pub pipe: Pipe,
    pub aliases: &'static [&'static str],
    /// Takes all values left over.
    pub rest: bool,
    /// The parameters that cannot be given together with this one.
    pub excludes: &'static [&'static str],
    /// The parameter without which this one would have no effect.
    pub needs: Option<&'static str>,
    /// Aliases that are tried last and only in full, so that they make no abbreviation ambiguous.
    pub exact_aliases: &'static [&'static str],
    pub arity: Arity,
    pub empty: Empty,
    pub lab_only: Option<LabOnly>,
    /// Windows PowerShell 5.1 lacks it, so giving it is a gap.
    pub is_of_powershell_7: bool,
    /// Windows binds it from the pipeline although the lab does not, so a block can compute it.
    pub is_computable: bool,
    /// See [`Param::shifted_to`].
    pub shift: Option<(&'static str, &'static [&'static str])>,
}

impl Param {
    /// Whether this is its name or one of its aliases.
    pub(crate) fn is_called(&self, name: &str) -> bool {
        self.name.eq_ignore_ascii_case(name)
            || self.aliases.iter().any(|alias| alias.eq_ignore_ascii_case(name))
    }

    /// An optional parameter given by name.
    pub const fn new(name: &'static str, kind: Kind, about: &'static str) -> Param {
        Param {
            name,
            kind,
            about,
            position: None,
            required: false,
            pipe: Pipe::No,
            aliases: &[],
            rest: false,
            excludes: &[],
            needs: None,
            exact_aliases: &[],
            arity: Arity::AsHere,
            empty: Empty::Converted,
            lab_only: None,
            is_of_powershell_7: false,
            is_computable: false,
            shift: None,
        }
    }

    /// Must be given with its name.
    #[must_use]
    pub const fn named(mut self) -> Param {
        self.position = None;
        self
    }

    /// May be given without its name, at this position.
    #[must_use]
    pub const fn at(mut self, position: u8) -> Param {
        self.position = Some(position);
        self
    }

    #[must_use]
    pub const fn required(mut self) -> Param {
        self.required = true;
        self
    }

    #[must_use]
    pub const fn from_pipe(mut self, pipe: Pipe) -> Param {
        self.pipe = pipe;
        self
    }

    #[must_use]
    pub const fn alias(mut self, aliases: &'static [&'static str]) -> Param {
        self.aliases = aliases;
        self
    }

    /// Takes all values left over.
    #[must_use]
    pub const fn rest(mut self) -> Param {
        self.rest = true;
        self
    }

    /// Refuses this parameter beside any of these, which belong to another parameter set.
    #[must_use]
    pub const fn not_with(mut self, others: &'static [&'static str]) -> Param {
        self.excludes = others;
        self
    }

    /// Refuses this parameter without the other one.
    #[must_use]
    pub const fn only_with(mut self, other: &'static str) -> Param {
        self.needs = Some(other);
        self
    }

    #[must_use]
    pub const fn exact_alias(self, exact_aliases: &'static [&'static str]) -> Param {
        Param { exact_aliases, ..self }
    }

    #[must_use]
    pub const fn single_in_windows(self) -> Param {
        Param { arity: Arity::Single, ..self }
    }

    #[must_use]
    pub const fn list_in_windows(self) -> Param {
        Param { arity: Arity::List, ..self }
    }

    #[must_use]
    pub const fn list_in_later_versions(self) -> Param {
        Param { arity: Arity::ByVersion, ..self }
    }

    #[must_use]
    pub const fn if_empty(self, empty: Empty) -> Param {
        Param { empty, ..self }
    }

    #[must_use]
    pub const fn of_powershell_7(self) -> Param {
        Param { is_of_powershell_7: true, ..self }
    }

    #[must_use]
    pub const fn computable(self) -> Param {
        Param { is_computable: true, ..self }
    }

    /// Makes it a gap to write one of these names or aliases.
    #[must_use]
    pub const fn lab_only(self, names: &'static [&'static str], hint: &'static str) -> Param {
        Param { lab_only: Some(LabOnly { names, hint }), ..self }
    }

    /// A piped object of one of these types takes this parameter, whose given value then goes to the other one.
    #[must_use]
    pub const fn shifted_to(self, other: &'static str, types: &'static [&'static str]) -> Param {
        Param { shift: Some((other, types)), ..self }
    }
}

/// The actions for errors and warnings, in numeric order.
pub(crate) const PREFERENCES: &[&str] = &["SilentlyContinue", "Stop", "Continue", "Inquire", "Ignore"];
pub(crate) const PREFERENCE: Kind = Kind::Choice(PREFERENCES);

/// The colours of a Windows console, by their numbers.
pub(crate) const COLOURS: &[&str] = &[
    "Black",
    "DarkBlue",
    "DarkGreen",
    "DarkCyan",
    "DarkRed",
    "DarkMagenta",
    "DarkYellow",
    "Gray",
    "DarkGray",
    "Blue",
    "Green",
    "Cyan",
    "Red",
    "Magenta",
    "Yellow",
    "White",
];

/// Parameters every cmdlet has.
pub const COMMON: &[Param] = &[
    Param::new(
        "ErrorAction",
        PREFERENCE,
        "The response to an error: show it and continue, hide it, or end the script.",
    )
    .alias(&["ea"]),
    Param::new("WarningAction", PREFERENCE, "Whether warnings are shown.").alias(&["wa"]),
    Param::new("Verbose", Kind::Switch, "Shows what the cmdlet is doing.").alias(&["vb"]),
    Param::new("Debug", Kind::Switch, "Shows debug messages.").alias(&["db"]),
    Param::new("InformationAction", PREFERENCE, "Whether information messages are shown.").alias(&["infa"]),
    Param::new("ErrorVariable", Kind::Text, "A variable for the errors; +name appends.").alias(&["ev"]),
    Param::new("WarningVariable", Kind::Text, "A variable for the warnings.").alias(&["wv"]),
    Param::new("InformationVariable", Kind::Text, "A variable for the information messages.").alias(&["iv"]),
    Param::new("OutVariable", Kind::Text, "A variable for a copy of the output.").alias(&["ov"]),
    Param::new("PipelineVariable", Kind::Text, "A variable for the current object.").alias(&["pv"]),
];

/// Parameters of every cmdlet that changes something.
pub const CHANGING: &[Param] = &[
    Param::new("WhatIf", Kind::Switch, "Shows what the cmdlet would do, without doing it.").alias(&["wi"]),
    Param::new("Confirm", Kind::Switch, "Asks for confirmation first.").alias(&["cf"]),
];

/// Parameters of every cmdlet that has `-ComputerName` or `-CimSession`, unless it has its own of that name.
pub const REMOTE: &[Param] = &[
    Param::new("Credential", Kind::Any, "Ignored, because you are the administrator of every host."),
    Param::new("AsJob", Kind::Switch, "Runs to completion, and returns a job that holds the results."),
    Param::new("ThrottleLimit", Kind::Int, "Ignored, because hosts are queried one at a time."),
];
