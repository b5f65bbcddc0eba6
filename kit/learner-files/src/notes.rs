//! Notes that backlings shows next to the verdict.

use std::collections::BTreeSet;
use std::io::Write;
use std::sync::Mutex;

/// Tells the learner something, once per process and without failing the test.
pub fn note(message: &str) {
    static SEEN: Mutex<BTreeSet<String>> = Mutex::new(BTreeSet::new());
    let line = format!("simulator note: {}\n", message.replace('\n', " "));
    if SEEN.lock().is_ok_and(|mut seen| seen.insert(line.clone())) {
        // Unlike `eprintln!`, this isn't captured, so the note is also shown if the test passes.
        let _ = std::io::stderr().write_all(line.as_bytes());
    }
}
