//! Formats untrusted text for spreadsheets.

use backlings_base::text::one_line;
use backlings_course::escape_controls;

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
    format!(
        "\"{}\"",
        parts.collect::<Vec<_>>().join(";").replace('"', "\"\"")
    )
}
