//! The lab's console: the cmdlets of Windows and of the lab, run by the interpreter in `lab-script`.
//!
//! ```
//! use lab_session::{Session, Start};
//! use lab_shell::Shell;
//! use lab_world::preset::Preset;
//! let mut session = Session::new(Start { preset: Preset::Empty, seed: 1 });
//! let outcome = Shell::new().run("1..3 | % { $_ * 2 }", &mut session);
//! assert_eq!(outcome.lines(), ["2", "4", "6"]);
//! ```

pub mod absent;
mod calendar;
pub mod cmdlet;

pub mod error;
pub mod file_text;
mod find;
pub mod format;
mod host;
pub mod lab;
mod live;
pub mod mirror;
mod preferences;
mod remedy;
pub mod scenario;
mod settings;
pub mod shell;
mod stored;
pub mod teams;
pub mod ticket;
mod types;
pub mod windows_view;

pub use cmdlet::weak_point;

pub use lab::{Handle, Names};
pub use lab_script::files::{Change, Offer, REAL_FOLDER, RealEntry, RealFolder, TextStyle};
pub use lab_script::format::{TableLine, TablePart};
use lab_script::suggest;
pub use lab_script::{
    Category, Ends, ErrorRecord, Gap, IsOver, Item, Object, Outcome, Question, Run, ScriptParameter, Span,
    TimeSpan, Value, Word,
};
pub use lab_script::{bind, complete, help, highlight, value};
pub use remedy::remedy_line;
pub use shell::{Before, Shell};
pub use stored::{convert_lesson_script, with_windows_parameters};
pub use windows_view::blind::is_offered_blind;
