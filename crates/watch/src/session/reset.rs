//! Asks how much of the current exercise to reset.

use backlings_base::text::count;

use super::{Effect, Notice, Session};
use crate::keybindings::Key;

/// How much of an exercise a reset takes back.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum ResetSize {
    Exercise,
    /// Only the work on the current part.
    Part,
}

impl Session {
    /// Returns the question, which names the passes that a reset removes.
    pub(crate) fn reset_question(&self) -> String {
        let name = &self.item().name;
        let way_back = "Your code will be saved, and u undoes the reset.";

        if let Some(passed) = self.parts_to_keep() {
            let lost = count(passed, "passed part");
            return format!(
                "Reset {name}? Press p to go back to the start of part {}, or y to start over, which \
                 removes your {lost}. {way_back} (p/y/n)",
                passed + 1
            );
        }
        if self.is_done(self.item()) && !self.current.details.in_review {
            return format!("Reset {name}? That removes your pass. {way_back} (y/n)");
        }
        format!("Reset {name}? {way_back} (y/n)")
    }

    pub(super) fn answer_reset(&mut self, key: Key) -> Vec<Effect> {
        let size = match key {
            Key::Char('y' | 'Y') => ResetSize::Exercise,
            Key::Char('p' | 'P') if self.parts_to_keep().is_some() => ResetSize::Part,
            _ => {
                self.notice = Some(Notice::info("Nothing was reset."));
                return Vec::new();
            }
        };
        vec![Effect::Reset(self.current.item, size)]
    }

    /// Returns the number of passed parts, if the exercise is unfinished and has any.
    pub(crate) fn parts_to_keep(&self) -> Option<usize> {
        let passed = self.passed_parts();
        (passed.count > 0 && !passed.are_all()).then_some(passed.count)
    }
}
