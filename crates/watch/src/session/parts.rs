//! Keeps the screen on the part of a long exercise that the learner has reached.

use std::sync::Arc;
use std::time::Duration;

use backlings_judge::Verdict;
use backlings_study::PassedParts;
use backlings_ui::markdown;
use backlings_workspace::judging::Occasion;

use super::{Effect, Judged, Overlay, Session, Source, Work};

/// How long a part's pass waits for the run to end. Otherwise, a complete answer to a fast exercise would
/// flash a screen for each part, and count as several attempts.
const GRACE_PERIOD: Duration = Duration::from_millis(300);

/// A part's pass that arrived while the later parts were still being tested.
#[derive(Clone, Debug)]
pub(crate) struct EarlyPass {
    judged: Arc<Judged>,
    announce_at: Duration,
}

impl Session {
    fn failing_part(&self) -> Option<usize> {
        self.current.verdict.as_ref()?.view().failing_part()
    }

    /// Returns the number of the part that fails, if that comes before the current one.
    pub(crate) fn broken_part(&self) -> Option<usize> {
        let current = self.current_part()?;
        self.failing_part().filter(|&failing| failing < current)
    }

    /// Returns the path of the file that the failing part is named after, as in a shell exercise.
    pub(crate) fn file_of_part(&self) -> Option<String> {
        let parts = &self.current.verdict.as_ref()?.verdict.parts;
        let title = &parts.get(self.failing_part()? - 1)?.title;

        self.item().file_named(title)
    }

    /// Returns the last part whose tests the next run starts with. In an exercise that is done, all
    /// tests run at once until one fails.
    pub(super) fn part_to_test(&self) -> Option<usize> {
        // The first run starts before the details, which have the parts, are loaded.
        if !self.is_done(self.item()) || self.current.details.in_review {
            Some(self.recorded_parts() + 1)
        } else {
            self.failing_part()
        }
    }

    pub(super) fn hold_early_pass(&mut self, id: u64, judged: Arc<Judged>) {
        let is_bypassed = self.item().stage().is_some_and(|it| it.is_bypassed);
        if is_bypassed || !self.passes_new_part(&judged.verdict) {
            return;
        }

        if let Work::Judging {
            id: running,
            early_pass,
            ..
        } = &mut self.work
            && *running == id
        {
            let earlier = early_pass.as_ref().map(|it| it.announce_at);
            *early_pass = Some(EarlyPass {
                judged,
                announce_at: earlier.unwrap_or(self.now + GRACE_PERIOD),
            });
        }
    }

    /// Lets the learner go on while the earlier parts' tests are running. Nothing is recorded yet.
    pub(super) fn show_unconfirmed_part(&mut self, number: usize) {
        let is_bypassed = self.item().stage().is_some_and(|it| it.is_bypassed);
        if is_bypassed || !self.is_new_part(number) {
            return;
        }

        self.current.unconfirmed_part = Some(number);
        self.current.passed_part = (number < self.passed_parts().total).then_some(number);
        self.current.hint_dismissed = true;
        self.current.verdict = None;
        self.refresh_pager();
    }

    /// Takes back the pass of a part whose earlier parts no longer pass.
    pub(super) fn withdraw_unconfirmed_part(&mut self) {
        let Some(number) = self.current.unconfirmed_part else {
            return;
        };

        let is_confirmed = matches!(
            self.work,
            Work::Judging {
                early_pass: Some(_),
                ..
            }
        );
        if !is_confirmed {
            self.current.unconfirmed_part = None;
            self.current.passed_part.take_if(|it| *it == number);
        }
    }

    /// Withdraws an unconfirmed pass unless the run's verdict is about to confirm it.
    pub(super) fn settle_unconfirmed_part(&mut self, verdict: Option<&Verdict>) {
        if !verdict.is_some_and(|it| self.passes_new_part(it)) {
            self.withdraw_unconfirmed_part();
        }
    }

    /// Shows and records the pass that is being held, once its grace period is over.
    pub(super) fn announce_early_pass(&mut self) -> Vec<Effect> {
        let Work::Judging { early_pass, .. } = &mut self.work else {
            return Vec::new();
        };
        let Some(EarlyPass { judged, .. }) = early_pass.take_if(|it| it.announce_at <= self.now)
        else {
            return Vec::new();
        };

        self.current.measurements.add(&judged.verdict);
        self.pass_parts(&judged.verdict);
        // The earlier failure has been fixed, and the next part has no result yet.
        self.current.verdict = None;
        self.refresh_pager();

        // The save counts once, so the run's verdict is only recorded if it passes more.
        self.current.has_new_save = false;
        vec![Effect::Record(self.current.item, judged, Occasion::Looking)]
    }

    fn recorded_parts(&self) -> usize {
        let passed = self.sequence.parts.get(&self.item().name);
        passed.copied().unwrap_or(0)
    }

    pub(super) fn passed_parts(&self) -> PassedParts {
        let details = &self.current.details;
        let has_passed_all =
            self.sequence.has_passed_own_tests(&self.item().name) && !details.in_review;
        PassedParts::new(details.parts.len(), self.recorded_parts(), has_passed_all)
    }

    /// Keeps the verdict from saying that a part has passed before, once that pass is gone. An undo in
    /// another terminal replaces the code first, so the run may have begun with the old count.
    pub(super) fn forget_parts_taken_back(&mut self) {
        let Some(judged) = &self.current.verdict else {
            return;
        };
        let passed = self.passed_parts();
        if passed.are_all() || judged.view().parts_passed_before() <= passed.count {
            return;
        }

        let mut judged = Judged::clone(judged);
        judged.view_options.parts_still_passed = Some(passed.count);
        self.current.verdict = Some(Arc::new(judged));
    }

    /// Returns the number of the part that the header, the hints and the solution are about.
    pub(crate) fn current_part(&self) -> Option<usize> {
        // The verdict may be about another language's version, whose details have just been replaced.
        let parts = self.passed_parts();
        if let Some(number) = self.current.unconfirmed_part {
            return Some(parts.total.min(number + 1));
        }
        parts.current(self.failing_part().filter(|&number| number <= parts.total))
    }

    /// Whether the exercise is as it began. One whose code is gone still has its passed parts.
    pub(crate) fn is_at_start(&self) -> bool {
        self.current.untouched && self.recorded_parts() == 0
    }

    /// Opens the pass screen if a verdict passes a part for the first time.
    pub(super) fn pass_parts(&mut self, verdict: &Verdict) {
        if self.passes_new_part(verdict) {
            let passed = verdict.passed_parts().unwrap_or(0);
            self.sequence.parts.insert(self.item().name.clone(), passed);

            // The learner may already have closed that screen.
            if self.current.unconfirmed_part.take() != Some(passed) {
                self.current.passed_part = Some(passed);
                self.current.hint_dismissed = true;
            }
        }
    }

    fn passes_new_part(&self, verdict: &Verdict) -> bool {
        self.is_new_part(verdict.passed_parts().unwrap_or(0))
    }

    fn is_new_part(&self, number: usize) -> bool {
        let passed = self.passed_parts();
        number > passed.count && !passed.are_all() && !self.current.untouched
    }

    /// Returns the Markdown that says how to see a part of the current exercise work.
    pub(crate) fn how_to_try(&self, number: usize) -> Option<&str> {
        let index = number.checked_sub(1)?;
        self.current.details.how_to_try.get(index)?.as_deref()
    }

    /// Whether the earlier parts' tests are running, after the current part has passed its own.
    pub(crate) fn is_confirming_part(&self) -> bool {
        let is_undecided = matches!(
            self.work,
            Work::Judging {
                early_pass: None,
                ..
            }
        );
        is_undecided && self.current.unconfirmed_part.is_some()
    }

    pub(crate) fn is_part_pass_shown(&self) -> bool {
        self.passed.is_none() && self.current.passed_part.is_some()
    }

    /// Returns the problem statement, led by the rules of the current part.
    pub(super) fn statement(&self) -> String {
        let details = &self.current.details;
        match self.current_part().map(|it| (it, &details.rules[it - 1])) {
            Some((number, rules)) if !rules.is_empty() => format!(
                "## Part {number}: {}\n\n{rules}\n## The whole {}\n\n{}",
                details.parts[number - 1],
                self.item().noun(),
                markdown::without_title(&details.statement)
            ),
            _ => details.statement.clone(),
        }
    }

    /// Returns the heading in the chapter that the current part's reading begins at, if it names one.
    pub(crate) fn chapter_section(&self) -> Option<&str> {
        let part = &self.current.details.parts[self.current_part()? - 1];
        part.chapter_section.as_deref()
    }

    pub(super) fn scroll_to_chapter_section(&mut self) {
        let page = self.page();
        if let Some(heading) = self.chapter_section()
            && let Some(Overlay::Pager(pager)) = &self.overlay
            && let Source::Chapter(chapter) = &pager.source
            && let Some(row) = self.layout.heading_row(self, chapter, heading)
            && let Some(Overlay::Pager(pager)) = &mut self.overlay
        {
            pager.scroll_to(row, page);
        }
    }

    /// Scrolls the statement to the current part's heading, unless that is the first part.
    pub(super) fn scroll_to_current_part(&mut self) {
        let page = self.page();
        if let Some(number @ 2..) = self.current_part()
            && let Some(Overlay::Pager(pager)) = &mut self.overlay
        {
            let heading = format!("Part {number}: ");
            let row = pager.lines.iter().position(|it| it.contains(&heading));
            pager.scroll_to(row.unwrap_or(0), page);
        }
    }
}
