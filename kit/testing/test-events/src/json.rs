//! Encodes an event. The kit's smallest groups build without a registry, so they can't use serde.

use std::fmt::Display;

/// How many bytes of a value are reported.
const MAX_TEXT: usize = 64 << 10;

/// A JSON object without its closing brace.
#[derive(Debug)]
pub(crate) struct Object(String);

impl Object {
    pub(crate) fn new(event: &str) -> Self {
        Self(format!("{{\"event\":{}", quote(event)))
    }

    /// Adds a number or a Boolean.
    pub(crate) fn literal(self, key: &str, value: impl Display) -> Self {
        Self(format!("{},\"{key}\":{value}", self.0))
    }

    pub(crate) fn text(self, key: &str, value: &str) -> Self {
        let value = &value[..value.floor_char_boundary(MAX_TEXT)];
        self.literal(key, quote(value))
    }

    /// Leaves out the key if there is no value.
    pub(crate) fn optional_text(self, key: &str, value: Option<&str>) -> Self {
        match value {
            Some(value) => self.text(key, value),
            None => self,
        }
    }

    /// Leaves out the key if there is no value.
    pub(crate) fn optional_literal(self, key: &str, value: Option<impl Display>) -> Self {
        match value {
            Some(value) => self.literal(key, value),
            None => self,
        }
    }

    pub(crate) fn finish(self) -> String {
        self.0 + "}"
    }
}

fn quote(text: &str) -> String {
    let mut quoted = String::from('"');
    for character in text.chars() {
        match character {
            '"' | '\\' => quoted.extend(['\\', character]),
            '\n' => quoted += "\\n",
            ..' ' => quoted += &format!("\\u{:04x}", u32::from(character)),
            _ => quoted.push(character),
        }
    }
    quoted + "\""
}

/// Returns the lines of the shared examples that have one of these `events`.
#[cfg(test)]
pub(crate) fn examples(events: &[&str]) -> Vec<&'static str> {
    let is_wanted = |line: &&str| {
        let mut starts = events.iter().map(|event| Object::new(event).0);
        starts.any(|start| line.starts_with(&start))
    };
    let lines = include_str!("../examples.jsonl").lines();
    lines.filter(is_wanted).collect()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn control_characters_are_escaped() {
        assert_eq!(quote("\r\t\x1b"), r#""\u000d\u0009\u001b""#);
    }

    #[test]
    fn a_long_value_is_cut_between_characters() {
        let json = Object::new("note").text("text", &"€".repeat(MAX_TEXT));
        assert_eq!(json.finish().matches('€').count(), MAX_TEXT / 3);
    }
}
