//! The file that receives the events.

use std::env;
use std::fs::File;
use std::io::Write;
use std::path::PathBuf;
use std::sync::LazyLock;

use crate::json::Object;

/// The environment variable that names the file. A learner's program must not inherit it.
pub const VARIABLE: &str = "BACKLINGS_EVENTS";

static PATH: LazyLock<Option<PathBuf>> = LazyLock::new(|| env::var_os(VARIABLE).map(PathBuf::from));

/// Returns whether anything reads the events.
pub(crate) fn is_enabled() -> bool {
    PATH.is_some()
}

/// Returns whether a learner is watching the run, so that its waits are worth reporting.
pub fn reports_waits() -> bool {
    static IS_ASKED: LazyLock<bool> = LazyLock::new(|| env::var_os("BACKLINGS_WAITS").is_some());
    is_enabled() && *IS_ASKED
}

/// Appends an event. Errors are ignored, because events never decide whether a test passes.
pub(crate) fn append(event: Object) {
    let Some(path) = &*PATH else {
        return;
    };

    // A single write keeps the lines of different processes apart.
    let line = event.finish() + "\n";
    let file = File::options().append(true).open(path);
    file.and_then(|mut file| file.write(line.as_bytes())).ok();
}
