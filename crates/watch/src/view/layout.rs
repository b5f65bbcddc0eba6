//! Divides the screen's rows. A hint that the learner asks for has priority, and then the first failure.

use std::ops::Range;

use backlings_ui::{markdown, verdict};

use super::pass::PASS_ROWS;
use super::{file, header, hints, notice, pager_text};
use crate::session::{Layout, Notice, Pager, Session, Source, Work};

/// The heights of the header and the footer, from the full size down. Each pair comes with the
/// height of the smallest terminal that uses it.
const MARGINS: [((usize, usize), usize); 4] =
    [((3, 4), 18), ((2, 2), 11), ((1, 2), 10), ((1, 1), 5)];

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

    fn is_notice_in_footer(&self, session: &Session) -> bool {
        footer_notice(session).is_some()
    }
}

/// Returns the heights of the header and the footer, which shrink to leave `body` rows between
/// them if they can.
pub(super) fn margins(session: &Session, body: usize) -> (usize, usize) {
    let height = session.size.height;
    let path_rows = file::lines(session).len();
    let mut margins = (0, usize::from(height >= 3));
    for ((above, below), _) in MARGINS.into_iter().filter(|(_, min)| height >= *min) {
        // The header has the path if the footer is only the key bar.
        margins = match below {
            1 => (header::file_rows(session), below),
            _ => (above, below + path_rows - 1),
        };

        let (above, below) = margins;
        if above + body + below <= height {
            break;
        }
    }
    margins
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

    if let Work::Judging {
        failure: Some(early),
        ..
    } = &session.work
    {
        return verdict::failure(early, width, session.size.height, style).len() + STATUS_ROWS;
    }
    match &session.current.verdict {
        Some(judged) => verdict::min_height(&judged.verdict, width, style),
        None => 0,
    }
}

/// Returns the notice if it has to replace the footer so that it doesn't cut off the first
/// failure. It stays in the body next to a hint or a prompt, which the learner asked for.
pub(super) fn footer_notice(session: &Session) -> Option<&Notice> {
    let is_covered =
        session.is_hint_shown() || session.overlay.is_some() || session.debrief().is_some();
    if is_covered {
        return None;
    }

    let notice = session.notice.as_ref()?;
    (failure_rows(session) > 0 && !notice_fits(session, notice)).then_some(notice)
}

fn notice_fits(session: &Session, notice: &Notice) -> bool {
    fits_below_failure(session, &notice::full_width(session, notice))
}

fn fits_below_failure(session: &Session, lines: &[String]) -> bool {
    let body = failure_rows(session) + 1 + lines.len();
    let (above, below) = margins(session, body);
    above + body + below <= session.size.height
}
