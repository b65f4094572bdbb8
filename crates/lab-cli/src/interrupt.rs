//! Ctrl+C. It stops the running script. At the prompt the program goes on; otherwise it ends.

use std::sync::atomic::{AtomicBool, Ordering};
use std::sync::{Mutex, MutexGuard, PoisonError};
use std::time::Duration;

use crate::out_file::OutFile;
use crate::output::{self, Error};

static IS_CAUGHT: AtomicBool = AtomicBool::new(false);
static HAS_COME: AtomicBool = AtomicBool::new(false);
/// The seed that a sweep is running.
static SEED: Mutex<Option<u64>> = Mutex::new(None);
static SAVING: Mutex<()> = Mutex::new(());

/// How long a script has to finish its statement, so that the program can end in order.
const GRACE: Duration = Duration::from_secs(2);

/// Lets Ctrl+C end the program, but only with a message, and never while files are being saved.
pub(crate) fn exit_cleanly_on_interrupt() {
    let handler = || {
        raise();
        std::thread::sleep(GRACE);
        let _saving = defer();
        let saved = OutFile::current().map_or(Ok(()), |out| out.save(false));
        saved.err().into_iter().chain([stopped()]).for_each(|error| output::report(&error));
        std::process::exit(stopped().exit_code().into());
    };
    // If the system refuses, Ctrl+C ends the program at once.
    ctrlc::set_handler(handler).ok();
}

/// Ctrl+C does not end the program while the result is held.
pub(crate) fn defer() -> MutexGuard<'static, ()> {
    SAVING.lock().unwrap_or_else(PoisonError::into_inner)
}

pub(crate) fn set_seed(seed: u64) {
    *SEED.lock().unwrap_or_else(PoisonError::into_inner) = Some(seed);
}

/// The error of a script that Ctrl+C has stopped.
pub(crate) fn stopped() -> Error {
    Error::Stopped(*SEED.lock().unwrap_or_else(PoisonError::into_inner))
}

/// For the prompt. If the system refuses, Ctrl+C goes on ending the program.
pub(crate) fn catch() {
    IS_CAUGHT.store(ctrlc::set_handler(raise).is_ok(), Ordering::Relaxed);
}

pub(crate) fn is_caught() -> bool {
    IS_CAUGHT.load(Ordering::Relaxed)
}

/// The line editor reads Ctrl+C as a key, and passes it on with this.
pub(crate) fn raise() {
    HAS_COME.store(true, Ordering::Relaxed);
}

pub(crate) fn is_interrupted() -> bool {
    HAS_COME.load(Ordering::Relaxed)
}

pub(crate) fn forget() {
    HAS_COME.store(false, Ordering::Relaxed);
}
