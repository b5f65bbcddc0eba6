//! Text from the learner's program, made safe to display as it is parsed.

use std::fmt;
use std::ops::Deref;

use serde::{Deserialize, Serialize};

const MAX_CHARS: usize = 1000;

/// One line of limited length, without control characters. HTML still has to escape it.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash, Deserialize, Serialize)]
#[serde(from = "String")]
pub struct Text(String);

/// Whether a terminal might interpret the character, or use it to reorder text.
pub(super) fn is_unprintable(character: char) -> bool {
    character.is_control() || matches!(character, '\u{202a}'..='\u{202e}' | '\u{2066}'..='\u{2069}')
}

impl From<String> for Text {
    fn from(raw: String) -> Self {
        let mut safe = String::new();
        let mut characters = raw.chars();
        for character in characters.by_ref().take(MAX_CHARS) {
            match character {
                _ if character.is_whitespace() => safe.push(' '),
                _ if is_unprintable(character) => safe.extend(character.escape_unicode()),
                _ => safe.push(character),
            }
        }
        if characters.next().is_some() {
            safe.push_str("...");
        }
        Self(safe)
    }
}

impl Deref for Text {
    type Target = str;

    fn deref(&self) -> &str {
        &self.0
    }
}

impl fmt::Display for Text {
    fn fmt(&self, formatter: &mut fmt::Formatter<'_>) -> fmt::Result {
        self.0.fmt(formatter)
    }
}
