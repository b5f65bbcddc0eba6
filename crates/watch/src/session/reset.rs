//! Asks before a reset removes anything. `y` resets the current part if there is one, and `a` all parts.

use backlings_workspace::rewind::ResetPreview;

use super::{Effect, Notice, Overlay, Question, Session};
use crate::keybindings::Key;

/// How much of an exercise a reset takes back.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum ResetSize {
    Exercise,
    /// Only the work on the current part.
    Part,
}

/// Returns the question, which names what each answer removes.
pub(crate) fn reset_question(preview: &ResetPreview) -> String {
    let name = &preview.name;
    let all = preview.whole.describe().unwrap_or_default();
    let Some(part) = &preview.part else {
        return format!("Reset {name}? That removes {all}. You can undo it with u. (y/n)");
    };

    let number = part.number;
    match part.losses.describe() {
        Some(loss) => format!(
            "Reset part {number} of {name}? That removes {loss} since the part began. Starting \
             over removes {all}. You can undo either with u. (y/a/n)"
        ),
        None => format!(
            "{name} is at the start of part {number}. Starting over removes {all}. You can undo \
             it with u. (a/n)"
        ),
    }
}

/// Returns the keys that answer the question, with their labels.
pub(crate) fn reset_keys(preview: &ResetPreview) -> Vec<(&'static str, &'static str)> {
    let mut keys = match &preview.part {
        Some(part) if part.losses.describe().is_none() => vec![("a", "start over")],
        Some(_) => vec![("y", "reset this part"), ("a", "start over")],
        None => vec![("y", "reset")],
    };
    keys.push(("any other key", "cancel"));
    keys
}

impl Session {
    /// Opens the question in the list or on the main screen. If nothing is at stake, it resets at once.
    pub(super) fn ask_to_reset(&mut self, preview: ResetPreview) -> Vec<Effect> {
        if preview.whole.describe().is_none() {
            return self.answer_reset(&preview, Key::Char('y'));
        }

        match &mut self.overlay {
            Some(Overlay::List(list)) => list.to_reset = Some(preview),
            _ => self.overlay = Some(Overlay::Confirm(Question::Reset(preview))),
        }
        Vec::new()
    }

    pub(super) fn answer_reset(&mut self, preview: &ResetPreview, key: Key) -> Vec<Effect> {
        let size = match (key, &preview.part) {
            (Key::Char('y' | 'Y'), Some(_)) => ResetSize::Part,
            (Key::Char('y' | 'Y'), None) | (Key::Char('a' | 'A'), Some(_)) => ResetSize::Exercise,
            _ => {
                self.notice = Some(Notice::info("Nothing was reset."));
                return Vec::new();
            }
        };

        // The screen behind the list must not go on showing a pass that is gone.
        self.finished = false;
        let item = self.find(&preview.name);
        self.passed.take_if(|pass| Some(pass.item) == item);
        vec![Effect::Reset(preview.name.clone(), size)]
    }
}
