//! Places the output of the learner's own `main` below the verdict.

use backlings_ui::{Tone, own_main};

use super::layout;
use crate::session::Session;

/// The rows that the output can take from a failure: its title and three more.
const MIN_ROWS: usize = 4;

/// Renders the output for a body that has `rows`. It gets the rows that the first failure doesn't
/// need, and never more than half.
pub(super) fn lines(session: &Session, rows: usize) -> Vec<String> {
    let Some(main) = session.shown_main() else {
        return Vec::new();
    };
    let spare_rows = rows.saturating_sub(layout::failure_rows(session));
    let height = spare_rows.max(MIN_ROWS).min(rows / 2);

    let mut lines = match &main.run {
        Some(run) => own_main::lines(run, session.size.width, height, &session.style),
        None => vec![session.style.paint(Tone::Dim, "Running your main")],
    };
    lines.truncate(height);
    lines
}
