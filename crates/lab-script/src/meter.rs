//! Limits that keep any script finite: steps, nesting, sizes.

use crate::error::{Category, ErrorRecord};

/// Steps a script may take unless told otherwise; a statement takes one, and so does each item or 16 bytes of text
/// that it makes. So the steps limit its memory, too.
pub const DEFAULT_STEP_LIMIT: u64 = 10_000_000;

/// Longest text a script may build, bytes.
pub(crate) const MAX_TEXT_BYTES: usize = 1 << 20;

/// How deep statements and expressions may run inside each other. A call of a function takes about ten levels. The
/// browsers' stacks set the limit (`tests/browser/scripts.rs`); a debug build has larger frames.
const MAX_DEPTH: u32 = if cfg!(debug_assertions) { 800 } else { 1_200 };

/// Bytes of stack that the levels may take together. Their frames differ with the construct and the compiler, so counting
/// them is not enough. Tests and the fuzzer have 1 MB, the page 4 MB and the program 8 MB.
const MAX_STACK: usize = if cfg!(debug_assertions) { 800 << 10 } else { 3 << 20 };
/// Bytes of stack that must be free for each new level.
const LEVEL_STACK: usize = 1 << 10;

/// The parser's worst-case stack use, in levels.
pub(crate) const PARSER_DEPTH: u32 = 400;

/// Counts what a script uses up.
#[derive(Clone, Debug)]
pub struct Meter {
    steps_left: u64,
    limit: u64,
    depth: u32,
    /// The [`stack_position`] of the outermost level.
    stack_start: usize,
}

/// The address decreases as the stack grows.
#[inline(never)]
fn stack_position() -> usize {
    let marker = 0_u8;
    std::ptr::from_ref(std::hint::black_box(&marker)).addr()
}

impl Meter {
    pub fn new(limit: u64) -> Meter {
        Meter { steps_left: limit, limit, depth: 0, stack_start: 0 }
    }

    pub fn steps_left(&self) -> u64 {
        self.steps_left
    }

    pub fn limit(&self) -> u64 {
        self.limit
    }

    /// Uses steps up, or ends the script.
    pub fn charge(&mut self, steps: u64) -> Result<(), ErrorRecord> {
        match self.steps_left.checked_sub(steps) {
            Some(left) => {
                self.steps_left = left;
                Ok(())
            }
            None => {
                self.steps_left = 0;
                let message = format!("The script took more than {} steps and was stopped.", self.limit);
                Err(ErrorRecord::mistake(Category::LimitsExceeded, "StepLimit", message)
                    .hint("A loop may be endless, or may process more items than necessary."))
            }
        }
    }

    /// Leaves at most a tenth of the limit, and returns the steps that it has set aside.
    pub(crate) fn set_aside(&mut self) -> u64 {
        let aside = self.steps_left.saturating_sub(self.limit / 10);
        self.steps_left -= aside;
        aside
    }

    pub(crate) fn give_back(&mut self, steps: u64) {
        self.steps_left += steps;
    }

    /// Charges for a text of that length and refuses one that is too long.
    pub fn text(&mut self, bytes: usize) -> Result<(), ErrorRecord> {
        if bytes > MAX_TEXT_BYTES {
            let message = format!("A string would grow beyond {MAX_TEXT_BYTES} bytes.");
            return Err(ErrorRecord::mistake(Category::LimitsExceeded, "TextTooLong", message));
        }
        self.charge(bytes as u64 / 16)
    }

    /// Adds `weight` levels of stack depth.
    pub fn enter(&mut self, weight: u32) -> Result<(), ErrorRecord> {
        if self.depth == 0 {
            self.set_stack_used(0);
        }
        if self.depth + weight > MAX_DEPTH || self.stack_used() + weight as usize * LEVEL_STACK > MAX_STACK {
            let message = "The script failed due to call depth overflow.";
            return Err(ErrorRecord::mistake(Category::LimitsExceeded, "CallDepthOverflow", message)
                .hint("A function may be calling itself endlessly."));
        }
        self.depth += weight;
        Ok(())
    }

    pub(crate) fn stack_used(&self) -> usize {
        if self.depth == 0 { 0 } else { self.stack_start.saturating_sub(stack_position()) }
    }

    pub(crate) fn set_stack_used(&mut self, bytes: usize) {
        self.stack_start = stack_position().saturating_add(bytes);
    }

    /// Removes `weight` levels of stack depth.
    pub fn leave(&mut self, weight: u32) {
        self.depth -= weight;
    }
}
