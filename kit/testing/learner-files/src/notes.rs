//! Notes that backlings shows next to the verdict.

use std::collections::BTreeSet;
use std::io::Write;
use std::sync::Mutex;

/// Tells the learner something, once per process and without failing the test.
pub fn note(message: &str) {
    note_table(message, &[]);
}

/// Like [`note`], with a [`table`](crate::table) below the message.
pub fn note_table(message: &str, rows: &[Vec<String>]) {
    static SEEN: Mutex<BTreeSet<String>> = Mutex::new(BTreeSet::new());
    let mut text = format!("simulator note: {}\n", message.replace('\n', " "));
    text.extend(crate::table(rows).into_iter().map(|row| row + "\n"));
    if SEEN.lock().is_ok_and(|mut seen| seen.insert(text.clone())) {
        // Unlike `eprintln!`, this isn't captured, so the note is also shown if the test passes.
        let _ = std::io::stderr().write_all(text.as_bytes());
    }
}
