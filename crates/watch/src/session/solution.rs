//! Offers the solution to a learner who has run out of hints: that of their part, if it has its own.

use backlings_progress::PartNumber;
use backlings_workspace::reading::SolutionAccess;

use super::{Effect, Notice, Overlay, Question, Session};
use crate::keybindings::Action;

impl Session {
    /// Shows the solution to a completed exercise, or offers it in a review or once the hints have run out.
    pub(super) fn solution(&mut self) -> Vec<Effect> {
        let item = self.shown_item();
        let access = self.current.details.solution_access;
        if self.passed.is_some() || access == SolutionAccess::Free || self.item().runs_on_request {
            return vec![Effect::LoadSolution(item)];
        }
        if access == SolutionAccess::InReview || self.offers_solution() {
            let part = self.part_with_solution();
            if part.is_some() && part == self.current.revealed_part {
                return self.reveal_solution();
            }
            self.overlay = Some(Overlay::Confirm(Question::ShowSolution));
            return Vec::new();
        }

        let part = self.part_with_solution();
        let text = match part {
            Some(PartNumber { number, .. }) => {
                format!("The solution to part {number} unlocks after its last hint.")
            }
            None => format!(
                "The solution to {} unlocks when you pass, or after the last hint.",
                self.items[item].name
            ),
        };

        let mut notice = Notice::info(text).press(Action::Hint, "for a hint");
        if self.offers_to_skip_stage() {
            notice = notice.press(Action::Join, "to skip the stage");
        }
        self.notice = Some(notice);
        Vec::new()
    }

    /// Returns the current part, if it has a solution of its own.
    fn part_with_solution(&self) -> Option<PartNumber> {
        let details = &self.current.details;
        let number = self.current_part()?;
        let has_solution = details.code_offers.part_solutions.contains(&number);
        has_solution.then_some(PartNumber {
            number,
            of: details.parts.len(),
        })
    }

    /// Returns the question to ask before showing a solution that counts as help.
    pub(crate) fn solution_question(&self) -> String {
        let name = &self.item().name;
        let question = match (self.part_with_solution(), self.current_part()) {
            (Some(PartNumber { number, .. }), _) => {
                format!("Show the solution to part {number} only?")
            }
            (None, Some(number)) => format!(
                "Part {number} has no solution of its own. Show the one for all {} parts of {name}?",
                self.current.details.parts.len()
            ),
            (None, None) => format!("Show the solution to {name}?"),
        };

        if self.current.details.in_review {
            return format!(
                "{question} That counts as help, so the next review comes sooner. (y/n)"
            );
        }

        let take = self.take_advice();
        format!("{question} Your progress will show that you used it.{take} (y/n)")
    }

    fn take_advice(&self) -> String {
        match &self.current.details.code_offers.take_part {
            Some(command) => format!(" To continue from its code, run `{command}`."),
            None => String::new(),
        }
    }

    pub(super) fn reveal_solution(&mut self) -> Vec<Effect> {
        let item = self.current.item;
        self.current.revealed_part = self.part_with_solution();
        match self.current.revealed_part {
            Some(part) => vec![Effect::RevealPartSolution(item, part)],
            None => vec![Effect::RecordSolutionUse(item), Effect::LoadSolution(item)],
        }
    }
}
