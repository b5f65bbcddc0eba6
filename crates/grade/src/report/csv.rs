//! Formats grades as CSV, and escapes untrusted text for spreadsheets.

use backlings_base::text::one_line;
use backlings_course::escape_controls;

use crate::Record;

pub(super) const HEADER: &str = "submission,exercise,verdict,passed,tests,reason\r\n";

/// Returns one row for each exercise.
pub(super) fn rows(record: &Record) -> String {
    let rows = record.results.iter().map(|grade| {
        let texts = [
            record.submission.as_str(),
            &grade.exercise,
            grade.verdict.name(),
            &grade.reason,
        ];
        let [name, exercise, verdict, reason] = texts.map(cell);
        format!(
            "{name},{exercise},{verdict},{},{},{reason}\r\n",
            grade.passed, grade.tests
        )
    });
    rows.collect()
}

/// Formats a single-line CSV field (RFC 4180). To prevent formula injection, anything a spreadsheet
/// could interpret as a formula is prefixed with `'`, including text after a `;`, which some
/// spreadsheets treat as a separator.
pub(super) fn cell(text: &str) -> String {
    const FORMULA: [char; 8] = ['=', '+', '-', '@', '＝', '＋', '－', '＠'];

    let line = one_line(&escape_controls(text));
    let parts = line.split(';').map(|part| {
        if part.trim_start_matches([' ', '"']).starts_with(FORMULA) {
            format!("'{part}")
        } else {
            part.to_string()
        }
    });
    let text = parts.collect::<Vec<_>>().join(";");

    format!("\"{}\"", text.replace('"', "\"\""))
}
