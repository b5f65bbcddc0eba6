//! Notes that backlings shows next to the verdict.

/// Tells the learner something, once per process and without failing the test.
pub fn note(message: &str) {
    note_table(message, &[]);
}

/// Like [`note`], with a [`table`](crate::table) below the message.
pub fn note_table(message: &str, rows: &[Vec<String>]) {
    let mut lines = vec![message.replace('\n', " ")];
    lines.extend(crate::table(rows));
    test_events::note(&lines.join("\n"));
}
