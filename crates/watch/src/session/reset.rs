//! Asks how much of the current exercise to reset, or whether to reset one in the list.

use backlings_base::text::{and_list, count, first_few};
use backlings_workspace::rewind::ResetPreview;

use super::{Effect, Notice, Overlay, Question, Session};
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
    /// Opens the question about the list's selection, or else about the current exercise.
    pub(super) fn ask_to_reset(&mut self, preview: ResetPreview) {
        match &mut self.overlay {
            Some(Overlay::List(list)) => list.to_reset = list.chosen().map(|it| (it, preview)),
            _ => self.overlay = Some(Overlay::Confirm(Question::Reset(preview))),
        }
    }

    /// Returns the question, which names the passes and the work that a reset removes.
    pub(crate) fn reset_question(&self, preview: &ResetPreview) -> String {
        let name = &self.item().name;
        let has_pass = self.is_done(self.item()) && !self.current.details.in_review;
        let loss = loss(has_pass, self.passed_parts().count, &preview.other_stages);

        let Some(part) = &preview.part else {
            return whole_reset_question(name, loss);
        };
        let which_removes = |loss: Option<String>| match loss {
            Some(loss) => format!(", which removes {loss}"),
            None => String::new(),
        };
        format!(
            "Reset {name}? Press p to go back to the start of part {}{}, or y to start over{}. \
             {WAY_BACK} (p/y/n)",
            part.number,
            which_removes(work_on(&part.other_stages)),
            which_removes(loss)
        )
    }

    pub(super) fn answer_reset(&mut self, preview: &ResetPreview, key: Key) -> Vec<Effect> {
        let size = match key {
            Key::Char('y' | 'Y') => ResetSize::Exercise,
            Key::Char('p' | 'P') if preview.part.is_some() => ResetSize::Part,
            _ => {
                self.notice = Some(Notice::info("Nothing was reset."));
                return Vec::new();
            }
        };
        vec![Effect::Reset(self.current.item, size)]
    }

    /// Returns the question for a row of the list.
    pub(crate) fn list_reset_question(&self, index: usize, preview: &ResetPreview) -> String {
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

        let has_pass = self.is_done(item) && !is_in_review;
        whole_reset_question(
            &item.name,
            loss(has_pass, passed_parts, &preview.other_stages),
        )
    }

    /// Answers the list's question.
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
}

fn whole_reset_question(name: &str, loss: Option<String>) -> String {
    match loss {
        Some(loss) => format!("Reset {name}? That removes {loss}. {WAY_BACK} (y/n)"),
        None => format!("Reset {name}? {WAY_BACK} (y/n)"),
    }
}

/// Names what the reset of a whole exercise removes besides its own code.
fn loss(has_pass: bool, passed_parts: usize, other_stages: &[String]) -> Option<String> {
    let mut losses = Vec::new();
    if has_pass {
        losses.push("your pass".into());
    } else if passed_parts > 0 {
        losses.push(format!("your {}", count(passed_parts, "passed part")));
    }
    losses.extend(work_on(other_stages));

    (!losses.is_empty()).then(|| and_list(&losses))
}

fn work_on(stages: &[String]) -> Option<String> {
    (!stages.is_empty()).then(|| format!("your work on {}", first_few(stages)))
}
