//! Gaps: what a script has asked for that Windows has and the lab does not model. A script can catch or silence the
//! error about one, but it cannot hide the gap from the user.
//!
//! An error about something unmodelled carries a mark (`ErrorRecord::gap`, `lacking`). The run records each such gap,
//! and warns of it wherever the error is caught, silenced or redirected (`eval/gaps.rs`). `Invocation::gap` reports a
//! gap that is not an error. If a script gets a value that Windows would not return, `eval/differences.rs` or a
//! `Difference` in the type's view reports it.

use std::rc::Rc;

use crate::error::ErrorRecord;
use crate::lex::Span;

/// The most gaps that a run keeps.
const MAX_GAPS: usize = 100;
/// The most gaps that the closing list spells out.
const MAX_LISTED: usize = 20;
/// Begins the warning about a gap.
const WARNING: &str = "Gap in the lab";
/// Ends the hint of a gap that may be a mistake of the script.
const DOUBT: &str = "Windows may refuse this too.";

/// One gap, with the place where a run first met it.
#[derive(Clone, Debug, PartialEq)]
pub struct Gap {
    what: String,
    hint: Option<String>,
    file: Option<Rc<str>>,
    span: Option<Span>,
}

impl Gap {
    /// What the lab lacks, as a sentence.
    pub fn what(&self) -> &str {
        &self.what
    }

    /// What to do about it.
    pub fn hint(&self) -> Option<&str> {
        self.hint.as_deref()
    }

    /// The called or dot-sourced script in which it was met; `None` for the script that was started.
    pub fn file(&self) -> Option<&str> {
        self.file.as_deref()
    }

    pub fn span(&self) -> Option<Span> {
        self.span
    }

    /// The lines that close a run; none if it has met no gap.
    pub fn summary(gaps: &[Gap]) -> Vec<String> {
        Gap::list(gaps, MAX_LISTED)
    }

    /// Whether this warning tells of a gap.
    pub(crate) fn is_warning(text: &str) -> bool {
        text.strip_prefix(WARNING).is_some_and(|rest| rest.starts_with([',', ':']))
    }

    /// Whether this is the warning about it.
    pub fn is_told_by(&self, warning: &str) -> bool {
        Gap::is_warning(warning) && warning.contains(&self.what)
    }

    /// A summary that spells out at most so many.
    pub fn list(gaps: &[Gap], most: usize) -> Vec<String> {
        let count = match gaps.len() {
            0 => return Vec::new(),
            1 => "1 gap".to_owned(),
            count => format!("{count} gaps"),
        };
        let mut lines =
            vec![format!("This run met {count} in the lab, so its results may differ on Windows:")];
        for gap in gaps.iter().take(most) {
            lines.push(format!("  {}{}", gap.place(), gap.what));
            lines.extend(gap.hint.iter().map(|hint| format!("    {hint}")));
        }
        if gaps.len() > most {
            lines.push(format!("  and {} more", gaps.len() - most));
        }
        lines
    }

    fn behind(error: &ErrorRecord) -> Option<Gap> {
        let Mark { what, is_doubtful, .. } = error.mark()?;
        let hint = match &error.hint {
            hint if !is_doubtful => hint.clone(),
            Some(hint) => Some([hint, DOUBT].join(" ")),
            None => Some(DOUBT.to_owned()),
        };
        let source = error.origin.as_ref().and_then(|origin| origin.source.as_ref());
        let span = error.span.filter(|span| span.line > 0 && !source.is_some_and(|it| it.is_made.get()));
        let what = what.unwrap_or_else(|| error.message.clone());
        Some(Gap { what, hint, file: error.file().map(Rc::from), span })
    }

    fn place(&self) -> String {
        let file = self.file().map(|file| format!("{file}, ")).unwrap_or_default();
        self.span.map(|span| format!("{file}line {}: ", span.line)).unwrap_or_default()
    }

    /// What the user reads when no error tells of the gap.
    fn warning(&self) -> String {
        let sign = if self.span.is_some() { ',' } else { ':' };
        let text =
            format!("{WARNING}{sign} {}{} {}", self.place(), self.what, self.hint().unwrap_or_default());
        text.trim_end().to_owned()
    }
}

/// The handle of an object that Windows would list and the lab does not, with the gap and its hint.
#[derive(Clone, Copy)]
pub(crate) struct LeftOut(pub(crate) &'static str, pub(crate) &'static str);

/// The handle of the object that tells `Where-Object` that Windows may have listed more, with the gap and its hint.
#[derive(Clone, Copy)]
pub(crate) struct EndOfPartialList(pub(crate) &'static str, pub(crate) &'static str);

/// Marks an error as being about a gap.
#[derive(Clone, Debug, Default, PartialEq)]
pub(crate) struct Mark {
    /// What the lab lacks, where the error has the words of PowerShell.
    pub(crate) what: Option<String>,
    /// The cause is more likely a mistake in the script, so it counts only if the user does not see the error.
    pub(crate) is_doubtful: bool,
    /// The script names a command that the lab does not know Windows to have.
    pub(crate) is_unknown_command: bool,
}

/// The gaps of one run.
#[derive(Default)]
pub(crate) struct Gaps(Vec<Entry>);

struct Entry {
    gap: Gap,
    is_told: bool,
    /// Where its error has been shown.
    shown_at: Vec<Option<Span>>,
}

impl Gaps {
    pub(crate) fn all(&self) -> Vec<Gap> {
        self.0.iter().map(|entry| entry.gap.clone()).collect()
    }

    /// Keeps the gap that an error is about, if there is one, and returns its index.
    pub(crate) fn add(&mut self, error: &ErrorRecord) -> Option<usize> {
        let gap = Gap::behind(error)?;
        match self.0.iter().position(|entry| entry.gap.what.eq_ignore_ascii_case(&gap.what)) {
            // An error out of made text gets its line on the way up.
            Some(at) if self.0[at].gap.span.is_none() => {
                self.0[at].gap = gap;
                Some(at)
            }
            None if self.0.len() < MAX_GAPS => {
                self.0.push(Entry { gap, is_told: false, shown_at: Vec::new() });
                Some(self.0.len() - 1)
            }
            known => known,
        }
    }

    /// Notes that an error is on its way to the user. Returns false if it would only repeat a gap, as in a loop.
    pub(crate) fn show(&mut self, error: &ErrorRecord) -> bool {
        let Some(at) = self.add(error) else { return true };
        let entry = &mut self.0[at];
        if error.mark().is_some_and(|mark| mark.is_doubtful) {
            if !entry.is_told {
                self.0.remove(at);
            }
            return true;
        }
        entry.is_told = true;
        let is_new = !entry.shown_at.contains(&error.span);
        if is_new {
            entry.shown_at.push(error.span);
        }
        is_new
    }

    /// A warning for each gap of which the user has not heard yet.
    pub(crate) fn take_warnings(&mut self) -> Vec<String> {
        let untold = self.0.iter_mut().filter(|entry| !entry.is_told);
        untold
            .map(|entry| {
                entry.is_told = true;
                entry.gap.warning()
            })
            .collect()
    }
}
