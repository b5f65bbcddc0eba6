//! The file that receives the events.

use std::env;
use std::fs::File;
use std::io::Write;
use std::path::PathBuf;
use std::sync::LazyLock;

use crate::event::Event;

/// The environment variable that names the file. A learner's program must not inherit it.
pub const VARIABLE: &str = "BACKLINGS_EVENTS";

static PATH: LazyLock<Option<PathBuf>> = LazyLock::new(|| env::var_os(VARIABLE).map(PathBuf::from));

/// Returns whether anything reads the events.
pub fn is_enabled() -> bool {
    PATH.is_some()
}

/// Appends an event. Errors are ignored, because events never decide whether a test passes.
pub(crate) fn append(event: &Event) {
    let Some(path) = &*PATH else {
        return;
    };

    // A single write keeps the lines of different processes apart.
    let line = event.to_json() + "\n";
    let file = File::options().create(true).append(true).open(path);
    file.and_then(|mut file| file.write(line.as_bytes())).ok();
}
