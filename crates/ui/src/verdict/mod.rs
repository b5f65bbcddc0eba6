//! Renders a verdict: the headline, any notes, and then the errors or failed tests in the order
//! they should be fixed.

mod block;
mod diagnostics;
mod events;
mod failures;
mod fit;
mod group_failures;
mod headline;
mod log;
mod message;
mod notes;
mod output;
mod parts;
mod passages;
mod preamble;
mod report;
mod rows;
mod snippet;
mod table;
mod timeouts;
mod view;
mod wait;
mod wrapping;

use backlings_judge::VerdictKind;

use super::style::Style;
use wrapping::Format;

pub use failures::failure;
pub use headline::{headline, own_tests_passed, part_tests_passed, summary};
pub use notes::{file_note, run_note};
pub use preamble::note_table_rows;
pub use view::{View, ViewOptions};
pub use wait::wait;

/// The space available for a verdict.
#[derive(Clone, Copy, Debug)]
pub struct Viewport {
    /// The number of columns. With `None`, as in a pipe, lines aren't wrapped.
    pub width: Option<usize>,
    /// The number of rows. With `None`, everything is shown.
    pub height: Option<usize>,
    /// How to see whatever doesn't fit, for example "press a to see everything".
    pub more: &'static str,
}

impl Viewport {
    /// Shows everything, without wrapping.
    pub const UNBOUNDED: Self = Self {
        width: None,
        height: None,
        more: "",
    };
}

/// Returns the viewport's height for output that scrolls in a window with this many `rows`. It has room
/// for every compiler error, or for the first failure and as many others as fit in the window.
pub fn scrolling_height(view: &View<'_>, width: Option<usize>, rows: Option<usize>) -> usize {
    const MIN_ROWS: usize = 20;
    /// The rows for the advice and the shell's prompt that follow.
    const MARGIN: usize = 6;
    if view.verdict.kind == VerdictKind::CompileFailed {
        return usize::MAX;
    }
    let room = rows.unwrap_or(0).saturating_sub(MARGIN).max(MIN_ROWS);
    min_height(view, width.unwrap_or(usize::MAX), &Style::plain()).max(room)
}

/// Renders the verdict. Lines wider than the viewport are wrapped.
pub fn lines(view: &View<'_>, viewport: Viewport, style: &Style) -> Vec<String> {
    let width = viewport.width.unwrap_or(usize::MAX);
    let mut format = Format::brief(width, style);
    let lines = match viewport.height {
        Some(height) => fit::lines(view, height, viewport.more, format),
        None => {
            format.brief = false;
            let texts = |rows: Vec<rows::Row>| rows.into_iter().map(|row| row.text);
            let mut lines = Vec::from_iter(texts(preamble::rows(view, format)));
            for block in block::blocks(view, format) {
                lines.push(String::new());
                lines.extend(texts(block.rows(view, format)));
            }
            lines
        }
    };

    // A marker or a wide character can still overflow.
    lines
        .iter()
        .map(|line| style.cut(line, width).into_owned())
        .collect()
}

/// Returns the height of the smallest viewport that shows the advice and the first error or failure
/// in full.
pub fn min_height(view: &View<'_>, width: usize, style: &Style) -> usize {
    fit::min_height(view, Format::brief(width, style))
}

#[cfg(test)]
mod tests;
