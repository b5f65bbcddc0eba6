//! Tells backlings which of the learner's lines an error is about.
//!
//! Simulators are given a file's text, and rarely its name. A text is recognized if [`crate::read`] has
//! returned it, so an error in a provided file, or in a copy that a test has changed, gets no place.

use std::collections::BTreeMap;
use std::fmt::Display;
use std::sync::{Mutex, MutexGuard, PoisonError};

use test_events::Facts;

/// A line of one of the learner's files.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Place {
    file: String,
    line: usize,
}

impl Place {
    /// Returns a line of `text`, counting from 1, if that is the whole text of one of the learner's files.
    pub fn in_text(text: &str, line: usize) -> Option<Self> {
        let texts = texts();
        let (file, _) = texts.iter().find(|(_, known)| **known == text)?;
        Some(Self {
            file: file.clone(),
            line,
        })
    }

    /// Returns another line of the same file.
    pub fn on_line(&self, line: usize) -> Self {
        Self {
            file: self.file.clone(),
            line,
        }
    }

    /// Reports that any failure that contains the `error` is about this line.
    pub fn blame(&self, error: impl Display) {
        let facts = Facts::about(&error.to_string());
        facts.place(&self.file, self.line).report();
    }
}

/// Returns the number of the line that has the byte at `offset`.
pub fn line_at(text: &str, offset: usize) -> usize {
    let before = text.bytes().take(offset);
    1 + before.filter(|byte| *byte == b'\n').count()
}

/// Reports that `message` is about a `key` in the learner's YAML `file`, unless several lines have that
/// key. Returns the message.
#[track_caller]
pub fn blame_key(file: &str, key: &str, message: String) -> String {
    let entry = format!("{key}:");
    let has_key = |line: &str| {
        let code = line.split('#').next().unwrap_or_default();
        code.split([' ', '{', ',']).any(|word| word == entry)
    };

    let lines = crate::read(file).lines().zip(1..);
    let matches = Vec::from_iter(lines.filter(|(line, _)| has_key(line)));
    if let [(_, line)] = matches[..] {
        Facts::about(&message).place(file, line).report();
    }
    message
}

pub(crate) fn remember(file: &str, text: &'static str) {
    texts().insert(file.into(), text);
}

/// Returns the text of each file that has been read, by its name.
fn texts() -> MutexGuard<'static, BTreeMap<String, &'static str>> {
    static TEXTS: Mutex<BTreeMap<String, &str>> = Mutex::new(BTreeMap::new());
    TEXTS.lock().unwrap_or_else(PoisonError::into_inner)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn only_the_unchanged_text_of_a_file_that_was_read_has_places() {
        let text = crate::read("notes.rs").to_string();
        let place = Place {
            file: "notes.rs".into(),
            line: 3,
        };

        assert_eq!(Place::in_text(&text, 3), Some(place));
        assert_eq!(Place::in_text(&(text + "\n"), 3), None);
        assert_eq!(Place::in_text(include_str!("table.rs"), 3), None);
    }
}
