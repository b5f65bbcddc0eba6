//! Short messages at the bottom of the screen.

use backlings_study::note::{Audience, Note};
use backlings_ui::Tone;

/// A message that stays on screen until the next key press or save.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Notice {
    /// How the message is styled.
    pub tone: Tone,
    /// The message.
    pub text: String,
}

impl Notice {
    /// Creates a success notice.
    pub fn good(text: impl Into<String>) -> Self {
        Self {
            tone: Tone::Good,
            text: text.into(),
        }
    }

    /// Creates an informational notice.
    pub fn info(text: impl Into<String>) -> Self {
        Self {
            tone: Tone::Info,
            text: text.into(),
        }
    }

    /// Creates an informational notice from a note.
    pub fn note(note: &Note) -> Self {
        Self::info(backlings_ui::note::render(note, Audience::Watch))
    }

    /// Creates a warning.
    pub fn warn(text: impl Into<String>) -> Self {
        Self {
            tone: Tone::Warn,
            text: text.into(),
        }
    }

    /// Appends another notice. The result is a warning if that one is.
    pub(super) fn followed_by(mut self, other: Option<&Self>) -> Self {
        if let Some(other) = other {
            self.text = format!("{} {}", self.text, other.text);
            if other.tone == Tone::Warn {
                self.tone = Tone::Warn;
            }
        }
        self
    }
}

/// The result of a reset or an undo. It has one row of its own until the next key press or save, so
/// neither a notice nor a move to another exercise replaces it.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Outcome {
    /// The sentence that says what happened.
    pub result: String,
    /// The sentence that says how to reverse it.
    pub way_back: &'static str,
}

impl Outcome {
    /// Creates the outcome of an operation that `u` reverses.
    pub fn undoable(result: String) -> Self {
        Self {
            result,
            way_back: "Press u to undo.",
        }
    }
}
