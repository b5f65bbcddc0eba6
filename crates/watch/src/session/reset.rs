//! Asks how much of the current exercise to reset, or whether to reset one in the list.

use backlings_base::text::count;

use super::{Effect, Notice, Session};
use crate::keybindings::Key;

const WAY_BACK: &str = "Your code will be saved, and u undoes the reset.";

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

        if let Some(passed) = self.parts_to_keep() {
            let lost = count(passed, "passed part");
            return format!(
                "Reset {name}? Press p to go back to the start of part {}, or y to start over, which \
                 removes your {lost}. {WAY_BACK} (p/y/n)",
                passed + 1
            );
        }
        if self.is_done(self.item()) && !self.current.details.in_review {
            return format!("Reset {name}? That removes your pass. {WAY_BACK} (y/n)");
        }
        format!("Reset {name}? {WAY_BACK} (y/n)")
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

    /// Returns the question for a row of the list.
    pub(crate) fn list_reset_question(&self, index: usize) -> String {
        let item = self.listed(index);
        let passed_parts = self
            .searchable()
            .started(item)
            .map_or(0, |it| it.parts_passed);
        let is_in_review = self
            .agenda
            .iter()
            .flat_map(|it| &it.reviews_begun)
            .any(|it| it.name == item.name);

        let loss = if self.is_done(item) && !is_in_review {
            " That removes your pass.".into()
        } else if passed_parts > 0 {
            format!(" That removes your {}.", count(passed_parts, "passed part"))
        } else {
            String::new()
        };
        format!("Reset {}?{loss} {WAY_BACK} (y/n)", item.name)
    }

    /// Answers the list's question. The current exercise stays the same either way.
    pub(super) fn answer_list_reset(&mut self, index: usize, key: Key) -> Vec<Effect> {
        if !matches!(key, Key::Char('y' | 'Y')) {
            self.notice = Some(Notice::info("Nothing was reset."));
            return Vec::new();
        }
        if index == self.current.item {
            return vec![Effect::Reset(index, ResetSize::Exercise)];
        }

        // The screen behind the list must not go on showing a pass that is gone.
        self.finished = false;
        if self.passed.as_ref().is_some_and(|pass| pass.item == index) {
            self.passed = None;
        }
        vec![Effect::ResetOther(self.listed(index).name.clone())]
    }

    /// Returns the number of passed parts, if the exercise is unfinished and has any.
    pub(crate) fn parts_to_keep(&self) -> Option<usize> {
        let passed = self.passed_parts();
        (passed.count > 0 && !passed.are_all()).then_some(passed.count)
    }
}
