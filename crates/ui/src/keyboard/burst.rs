//! Tells pasted text from key presses.
//!
//! A terminal marks the text that is pasted into it (bracketed paste), but an editor that types a
//! command into its terminal may not. Such text gives itself away by arriving faster than anyone
//! types.

use std::time::Duration;

use super::key::Key;

/// The most keys that a person presses at once. A repeated key counts as one.
const MAX_KEYS: usize = 3;
/// The pause that ends a burst of keys. Every key is delayed by this much.
const KEY_PAUSE: Duration = Duration::from_millis(25);
/// The pause that ends text, which may arrive in chunks or with a separate Enter.
const TEXT_PAUSE: Duration = Duration::from_millis(150);
/// How long to wait for the rest of a bracketed paste before giving up on its end marker.
const BRACKET_PAUSE: Duration = Duration::from_secs(2);

/// Input that arrived without a pause.
#[derive(Default)]
pub(super) struct Burst {
    pub keys: Vec<Key>,
    /// Whether the terminal marked the start of a paste.
    pub is_bracketed: bool,
    /// Whether the end of that paste is still to come.
    pub is_open: bool,
    /// Whether the window was resized, which Windows reports along with the keys.
    pub is_resized: bool,
}

impl Burst {
    /// Returns the text, unless a person pressed these keys.
    pub fn text(&self) -> Option<String> {
        let characters = self.keys.iter().filter_map(|key| key.character());
        self.is_text().then(|| characters.collect())
    }

    fn is_text(&self) -> bool {
        let runs = self.keys.chunk_by(Key::eq);
        let mut characters = runs.filter_map(|run| run[0].character());
        self.is_bracketed || characters.nth(MAX_KEYS).is_some()
    }

    /// Returns how long to wait for more of this burst.
    pub fn pause(&self) -> Duration {
        let is_held = |run: &[Key]| run.len() > MAX_KEYS;
        if self.is_open {
            BRACKET_PAUSE
        } else if self.is_text() {
            TEXT_PAUSE
        } else if self.keys.chunk_by(Key::eq).any(is_held) {
            // A key that is held down may repeat without ever pausing.
            Duration::ZERO
        } else {
            KEY_PAUSE
        }
    }
}
