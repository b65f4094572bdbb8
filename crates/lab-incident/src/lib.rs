//! Draws the incidents of On call. Causes, symptoms and routine work are text files, so no Rust code knows one by name.
//!
//! ```text
//! seed -> Pick (cause, level) -> Setting (cluster, names, history) -> the text of a lesson -> a fair Night
//! ```
//!
//! `lab-lessons` plays and judges that text. `docs/reference/cause-format.md` describes the files.

mod audit;
mod cast;
mod cause;
mod cluster;
mod draw;
mod fields;
mod history;
mod pick;
pub mod readiness;
mod shift;
mod symptom;
mod traits;
mod write;

pub use audit::Audit;
pub use cause::Cause;
pub use draw::{Draw, Tries, parse_seed, resume, seed_of_title};
pub use pick::{Pick, seed_of_day};
pub use shift::Shift;
pub use symptom::Symptom;
