//! Short messages at the bottom of the screen.

use std::fmt;

use backlings_study::note::{Audience, Note};
use backlings_ui::{Tone, note};

use crate::keybindings::{Action, key_name};

/// A message that stays on screen until the next key press or save.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Notice {
    /// How the message is styled.
    pub tone: Tone,
    /// The message.
    pub text: String,
    /// Whether it tells the learner to press a key. Only one row outside the key bar may do that.
    pub names_key: bool,
}

impl Notice {
    fn new(tone: Tone, text: impl Into<String>) -> Self {
        Self {
            tone,
            text: text.into(),
            names_key: false,
        }
    }

    /// Creates a success notice.
    pub fn good(text: impl Into<String>) -> Self {
        Self::new(Tone::Good, text)
    }

    /// Creates an informational notice.
    pub fn info(text: impl Into<String>) -> Self {
        Self::new(Tone::Info, text)
    }

    /// Creates a warning.
    pub fn warn(text: impl Into<String>) -> Self {
        Self::new(Tone::Warn, text)
    }

    /// Creates an informational notice from a note.
    pub fn note(note: &Note) -> Self {
        Self {
            names_key: note::names_key(note),
            ..Self::info(note::render(note, Audience::Watch))
        }
    }

    /// Creates the tip that teaches an action's key.
    pub fn tip(action: Action, purpose: &str) -> Self {
        Self {
            names_key: true,
            ..Self::info(format!("Tip: press {} {purpose}.", key_name(action)))
        }
    }

    /// Appends the sentence that offers an action's key, as in "Press u to undo."
    pub fn press(self, action: Action, purpose: &str) -> Self {
        let offer = format!("Press {} {purpose}.", key_name(action));
        Self {
            names_key: true,
            ..self.and(&offer)
        }
    }

    /// Appends a sentence, unless it is empty.
    pub fn and(mut self, sentence: &str) -> Self {
        self.text = format!("{} {sentence}", self.text).trim().into();
        self
    }

    /// Appends another notice. The result is a warning if that one is.
    pub fn followed_by(mut self, other: Option<&Self>) -> Self {
        if let Some(other) = other {
            self.text = format!("{} {}", self.text, other.text);
            self.names_key |= other.names_key;
            if other.tone == Tone::Warn {
                self.tone = Tone::Warn;
            }
        }
        self
    }
}

impl fmt::Display for Notice {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(&self.text)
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
