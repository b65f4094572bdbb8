//! Places where a real server has something, so that "not found" would be a false answer.

use super::{is_within, path};
use crate::bind::has_prefix;
use crate::dotnet::is_among;
use crate::error::ErrorRecord;
use crate::value::same_name;

/// Drives of PowerShell's providers and of Microsoft's modules.
const PROVIDERS: &str = "AD Cert HKCU HKLM IIS Registry WSMan";
/// Folders to which programs add their own. Those are missing on a plain server too.
const OF_PROGRAMS: [&str; 3] = ["Program Files", "Program Files (x86)", "ProgramData"];

/// What the lab lacks, if it cannot know whether this full path exists.
pub(crate) fn place(full: &str) -> Option<String> {
    let place = match path::split_drive(full).0 {
        _ if full.starts_with(r"\\") => path::root(full).to_owned(),
        Some("C") if is_within(full, r"C:\Windows\Temp") => return None,
        Some("C") => system_folder(full)?,
        Some(drive) if drive.len() == 1 || is_among(PROVIDERS, drive) => [drive, ":"].concat(),
        _ => return None,
    };
    Some(format!("The lab does not model the contents of '{place}'."))
}

/// The gap for a command that knows only files, if this full path is on a drive of the session.
pub(crate) fn session_drive(full: &str) -> Option<ErrorRecord> {
    let drive = path::split_drive(full).0.filter(|it| is_among("Alias Env Function Variable", it))?;
    let gap = ErrorRecord::gap("NotModelled", format!("The lab cannot do this on the drive '{drive}:'."));
    Some(
        gap.hint("Use $env:Name, $function:Name, or the cmdlets for variables and aliases.")
            .ending(crate::Ends::Nothing),
    )
}

fn system_folder(full: &str) -> Option<String> {
    let mut names = full.split('\\').skip(1);
    let (top, below) = (names.next()?, names.next().unwrap_or_default());
    let is_of_windows = below.is_empty() || ["Microsoft", "Windows"].iter().any(|it| has_prefix(below, it));
    let is_system =
        same_name(top, "Windows") || is_of_windows && OF_PROGRAMS.iter().any(|it| same_name(it, top));
    is_system.then(|| path::join("C:", top))
}

impl ErrorRecord {
    /// Makes the error about a missing path a gap, if the lab cannot know whether the path exists.
    pub(super) fn at_place(self, full: &str) -> Self {
        match place(full) {
            Some(what) if self.hint.is_some() => self.lacking(what),
            Some(what) => self.lacking(what).hint("It contains only the files that scripts write there."),
            None => self,
        }
    }
}
