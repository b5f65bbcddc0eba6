//! Notes that backlings shows with the verdict, whether or not the tests pass.

use std::collections::BTreeSet;
use std::io::Write;
use std::sync::Mutex;

static SHOWN: Mutex<BTreeSet<String>> = Mutex::new(BTreeSet::new());

/// Tells the learner, once per process, that the simulator skipped `what`.
pub fn ignored(what: String) {
    warning(format!("The simulator ignores {what}."));
}

/// Shows a `sentence`, once per process. It usually points out something that the real tool
/// accepts, but that probably doesn't do what the learner meant.
pub fn warning(sentence: String) {
    let line = format!("simulator note: {}\n", sentence.replace('\n', " "));
    if SHOWN.lock().is_ok_and(|mut shown| shown.insert(sentence)) {
        // Unlike `eprintln!`, this isn't captured, so the note is also shown if the test passes.
        let _ = std::io::stderr().write_all(line.as_bytes());
    }
}

/// Returns whether this process has shown a note that contains `text`.
pub fn was_shown(text: &str) -> bool {
    let shown = SHOWN.lock();
    shown.is_ok_and(|shown| shown.iter().any(|note| note.contains(text)))
}
