//! What the session needs to know about the screen. The view implements it.

use std::fmt::Debug;
use std::ops::Range;

use super::{Notice, Pager, Session, Source};

/// Says how text wraps and what fits, which scrolling and the timing of notices depend on.
pub trait Layout: Debug {
    /// Returns the lines for the pager to scroll and search.
    fn pager_lines(&self, session: &Session, source: &Source) -> Vec<String>;

    /// Finds the hint with this index among the pager's lines.
    fn hint_rows(&self, session: &Session, index: usize, pager: &Pager) -> Option<Range<usize>>;

    /// Finds the heading with this text among the pager's lines for a chapter.
    fn heading_row(&self, session: &Session, chapter: &str, heading: &str) -> Option<usize>;

    /// Whether the latest hint can be shown without cutting off the first failure.
    fn hint_fits(&self, session: &Session) -> bool;

    /// Whether a notice can be shown without cutting off the first failure.
    fn notice_fits(&self, session: &Session, notice: &Notice) -> bool;

    /// Whether a tip fits below the verdict without shrinking the header or the footer.
    fn tip_fits(&self, session: &Session, tip: &Notice) -> bool;

    /// Whether the session's notice may be cut off to leave room for the first failure.
    fn is_notice_cut(&self, session: &Session) -> bool;
}
