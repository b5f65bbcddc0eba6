//! Divides the screen's rows. The first error or failing test has priority over everything else.

use backlings_ui::verdict;

use super::verdicts::PASS_ROWS;
use super::{Notice, Session, Work};

/// The heights of the header and the footer, from the full size down. Each pair comes with the
/// height of the smallest terminal that uses it.
const MARGINS: [((usize, usize), usize); 4] =
    [((3, 4), 18), ((2, 2), 11), ((1, 2), 10), ((1, 1), 5)];

/// The most rows that the status of a run takes above its first failure.
const STATUS_ROWS: usize = 4;

impl Session {
    /// Returns the heights of the header and the footer, which shrink to leave `body` rows between
    /// them if they can.
    pub(crate) fn margins(&self, body: usize) -> (usize, usize) {
        let height = self.size.height;
        let mut margins = (0, usize::from(height >= 3));
        for ((above, below), _) in MARGINS.into_iter().filter(|(_, min)| height >= *min) {
            margins = (above, below);
            if above + body + below <= height {
                break;
            }
        }
        margins
    }

    /// Returns the number of rows that the verdict needs to show its first error or failing test in
    /// full, or zero if no verdict is on screen.
    pub(crate) fn failure_rows(&self) -> usize {
        let is_pass = self.passed.is_some() || self.is_part_pass_shown();
        if is_pass || self.finished || self.is_not_started() {
            return 0;
        }
        let width = self.size.width;
        let style = &self.style;

        if let Work::Judging {
            failure: Some(early),
            ..
        } = &self.work
        {
            return verdict::failure(early, width, self.size.height, style).len() + STATUS_ROWS;
        }
        match &self.current.verdict {
            Some(judged) => verdict::min_height(&judged.verdict, width, style),
            None => 0,
        }
    }

    /// Whether the latest hint can be shown without cutting off the first failure.
    pub(super) fn hint_fits(&self) -> bool {
        let hint = self.latest_hint().map(|it| self.hint(it, self.size.width));
        hint.is_some_and(|hint| self.fits_below_failure(&hint))
    }

    /// Like [`Self::hint_fits`], for the notice that is waiting to be shown.
    pub(super) fn deferred_notice_fits(&self) -> bool {
        let notice = self.deferred_notice.as_ref();
        notice.is_some_and(|notice| self.notice_fits(notice))
    }

    /// Returns the notice if it has to replace the footer so that it doesn't cut off the first
    /// failure. It stays in the body next to a hint or a prompt, which the learner asked for.
    pub(crate) fn footer_notice(&self) -> Option<&Notice> {
        let is_covered = self.is_hint_shown() || self.overlay.is_some() || self.debrief().is_some();
        if is_covered {
            return None;
        }

        let notice = self.notice.as_ref()?;
        (self.failure_rows() > 0 && !self.notice_fits(notice)).then_some(notice)
    }

    /// Whether a tip fits below the verdict without shrinking the header or the footer.
    pub(super) fn tip_fits(&self, tip: &Notice) -> bool {
        let (above, below) = self.margins(self.failure_rows());
        let tip = 1 + tip.lines(self.size.width, &self.style).len();
        above + self.failure_rows().max(PASS_ROWS) + tip + below <= self.size.height
    }

    fn notice_fits(&self, notice: &Notice) -> bool {
        self.fits_below_failure(&notice.lines(self.size.width, &self.style))
    }

    fn fits_below_failure(&self, lines: &[String]) -> bool {
        let body = self.failure_rows() + 1 + lines.len();
        let (above, below) = self.margins(body);
        above + body + below <= self.size.height
    }
}
