//! Divides the screen's rows. A hint that the learner asks for has priority, and then the first failure.

use std::ops::Range;

use backlings_ui::{markdown, verdict};

use super::pass::PASS_ROWS;
use super::{file, hints, notice, pager_text};
use crate::session::{Layout, Notice, Pager, Session, Source};

/// A lower terminal gets the small frame: the path and the count at the top, and the keys at the bottom.
const MIN_HEIGHT_FOR_FULL_FRAME: usize = 20;
const MIN_HEIGHT_FOR_TITLE: usize = 11;
const MIN_HEIGHT_FOR_HEADER: usize = 5;
const MIN_HEIGHT_FOR_KEYS: usize = 3;

/// The rows of the full frame's header: the topic, the title and a rule.
const FULL_HEADER_ROWS: usize = 3;

/// The most rows that the status of a run takes above its first failure.
const STATUS_ROWS: usize = 4;

/// The layout of the frames that this view renders.
#[derive(Debug)]
pub(crate) struct ScreenLayout;

impl Layout for ScreenLayout {
    fn pager_lines(&self, session: &Session, source: &Source) -> Vec<String> {
        pager_text::lines(session, source)
    }

    fn hint_rows(&self, session: &Session, index: usize, pager: &Pager) -> Option<Range<usize>> {
        let hint = hints::lines(session, index);
        let title = hint.first()?;
        let top = pager.lines.iter().position(|line| line == title)?;
        Some(top..top + hint.len())
    }

    fn heading_row(&self, session: &Session, chapter: &str, heading: &str) -> Option<usize> {
        markdown::heading_row(chapter, heading, session.size.width, &session.style)
    }

    fn hint_fits(&self, session: &Session) -> bool {
        let hint = session.latest_hint().map(|it| hints::lines(session, it));
        hint.is_some_and(|hint| fits_below_failure(session, &hint))
    }

    fn notice_fits(&self, session: &Session, notice: &Notice) -> bool {
        notice_fits(session, notice)
    }

    fn tip_fits(&self, session: &Session, tip: &Notice) -> bool {
        let (above, below) = margins(session, failure_rows(session));
        let tip = 1 + notice::full_width(session, tip).len();
        above + failure_rows(session).max(PASS_ROWS) + tip + below <= session.size.height
    }

    fn is_notice_cut(&self, session: &Session) -> bool {
        is_notice_cut(session)
    }
}

pub(super) fn is_small(session: &Session) -> bool {
    session.size.height < MIN_HEIGHT_FOR_FULL_FRAME
}

/// Returns the heights of the header and the footer. Titles and rules give way to a `body` that needs
/// their rows, but the path, the count and the keys never move.
pub(super) fn margins(session: &Session, body: usize) -> (usize, usize) {
    let height = session.size.height;
    if height < MIN_HEIGHT_FOR_HEADER {
        return (0, usize::from(height >= MIN_HEIGHT_FOR_KEYS));
    }

    let path_rows = file::space(session).rows;
    if is_small(session) {
        let has_title = body == 0 && height >= MIN_HEIGHT_FOR_TITLE;
        return (path_rows + usize::from(has_title), 1);
    }

    // The progress bar and the keys surround the path, and a rule may come above them.
    let footer_rows = path_rows + 2;
    if FULL_HEADER_ROWS + body + footer_rows < height {
        (FULL_HEADER_ROWS, footer_rows + 1)
    } else {
        (1, footer_rows)
    }
}

/// Returns the number of rows that the verdict needs to show its first error or failing test in
/// full, or zero if no verdict is on screen.
pub(super) fn failure_rows(session: &Session) -> usize {
    let is_pass = session.passed.is_some() || session.is_part_pass_shown();
    if is_pass || session.finished || session.is_not_started() {
        return 0;
    }
    let width = session.size.width;
    let style = &session.style;

    if let Some(early) = session.early_failure() {
        let height = Some(session.size.height);
        return verdict::failure(early, width, height, style).len() + STATUS_ROWS;
    }
    if let Some((wait, remaining)) = session.wait() {
        return verdict::wait(wait, remaining, width, None, style).len() + STATUS_ROWS;
    }
    match &session.current.verdict {
        Some(judged) => verdict::min_height(&judged.view(), width, style),
        None => 0,
    }
}

/// Whether the notice only gets the rows that the first failure can spare, and at least one. It is whole
/// next to a hint or a prompt, which the learner asked for.
pub(super) fn is_notice_cut(session: &Session) -> bool {
    let is_covered =
        session.is_hint_shown() || session.overlay.is_some() || session.debrief().is_some();
    let is_too_long = |notice| failure_rows(session) > 0 && !notice_fits(session, notice);

    !is_covered && session.notice.as_ref().is_some_and(is_too_long)
}

fn notice_fits(session: &Session, notice: &Notice) -> bool {
    fits_below_failure(session, &notice::full_width(session, notice))
}

fn fits_below_failure(session: &Session, lines: &[String]) -> bool {
    let body = failure_rows(session) + 1 + lines.len();
    let (above, below) = margins(session, body);
    above + body + below <= session.size.height
}
