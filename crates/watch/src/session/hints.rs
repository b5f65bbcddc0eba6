//! Helps a learner who is stuck: shows hints, and offers the solution after the last one.

use backlings_course::hints;
use backlings_diagnosis::hint_for_error;
use backlings_workspace::feedback;
use backlings_workspace::reading::SolutionAccess;

use super::{Effect, Notice, Overlay, Question, Session, Source};
use crate::keybindings::Action;

const NO_HINTS: &str = "There are no hints for this exercise.";

impl Session {
    /// Shows the hint about the compiler error, the dismissed hint or the next hint, in that order
    /// of preference.
    pub(super) fn next_hint(&mut self) -> Vec<Effect> {
        if self.passed.is_some() {
            self.show_passed_hints();
            return Vec::new();
        }

        let was_dismissed = self.current.hint_dismissed;
        self.current.hint_dismissed = false;
        let judged = self.current.verdict.as_ref();
        let seen = &self.current.hints;

        if let Some(judged) = judged
            && let Some(index) = hint_for_error(&self.item().hints, &judged.verdict)
            && (was_dismissed || !seen.contains(&index))
        {
            return self.show_hint(index);
        }
        if was_dismissed && self.latest_hint().is_some() {
            // Clearing the flag has brought that hint back.
            return Vec::new();
        }

        let offered = self.offered_hints();
        let finished_hints: &[usize] = match judged {
            Some(judged) => &judged.finished_hints,
            None => &[],
        };
        if let Some(index) = feedback::next_hint(&offered, seen, finished_hints) {
            let next_in_order = feedback::next_hint(&offered, seen, &[]);
            if next_in_order != Some(index) {
                self.notice = Some(Notice::info(
                    "Hints for the steps that you have finished come last.",
                ));
            }
            return self.show_hint(index);
        }

        if self.offers_solution() {
            self.overlay = Some(Overlay::Confirm(Question::ShowSolution));
        } else if offered.is_empty() {
            self.notice = Some(Notice::info(NO_HINTS));
        } else {
            let notice = Notice::info("That was the last hint.");
            self.notice = Some(notice.press(Action::Everything, "to see them all"));
        }
        Vec::new()
    }

    /// Opens all hints of the exercise that has passed. They no longer count as help.
    fn show_passed_hints(&mut self) {
        let Some(pass) = &self.passed else {
            return;
        };
        let item = &self.items[pass.item];
        if item.hints.is_empty() {
            self.notice = Some(Notice::info(NO_HINTS));
            return;
        }

        let mut text = String::new();
        for (hint, number) in item.hints.iter().zip(1..) {
            text += &format!("## Hint {number}\n\n{}\n\n", hint.text_for(pass.stack));
        }
        self.open_pager(Source::Hints(text), format!("Hints for {}", item.name));
    }

    pub(crate) fn offered_hints(&self) -> Vec<usize> {
        hints::offered(&self.item().hints, self.current_part())
    }

    /// Returns the hints shown so far, oldest first, leaving out those for other parts.
    pub(crate) fn seen_hints(&self) -> Vec<usize> {
        let offered = self.offered_hints();
        let seen = self.current.hints.iter().copied();
        seen.filter(|index| offered.contains(index)).collect()
    }

    pub(crate) fn latest_hint(&self) -> Option<usize> {
        self.seen_hints().pop()
    }

    /// Scrolls the details to the hint that was on screen, if their first page cuts it off.
    pub(super) fn scroll_to_shown_hint(&mut self) {
        let page = self.page();
        if self.is_hint_shown()
            && let Some(index) = self.latest_hint()
            && let Some(Overlay::Pager(pager)) = &self.overlay
            && let Some(rows) = self.layout.hint_rows(self, index, pager)
            && rows.end > page
            && let Some(Overlay::Pager(pager)) = &mut self.overlay
        {
            pager.scroll_to(rows.start, page);
        }
    }

    fn show_hint(&mut self, index: usize) -> Vec<Effect> {
        self.current.hints.retain(|&shown| shown != index);
        self.current.hints.push(index);
        vec![Effect::ShowHint(self.current.item, index)]
    }

    /// Whether the latest hint is on screen.
    pub(crate) fn is_hint_shown(&self) -> bool {
        self.latest_hint().is_some() && !self.current.hint_dismissed && self.passed.is_none()
    }

    pub(crate) fn offers_solution(&self) -> bool {
        let next = feedback::next_hint(&self.offered_hints(), &self.current.hints, &[]);
        let counts_as_help = self.current.details.solution_access != SolutionAccess::Free;
        let is_available = !self.is_disabled(Action::Solution) && !self.item().runs_on_request;
        next.is_none() && is_available && counts_as_help
    }
}
