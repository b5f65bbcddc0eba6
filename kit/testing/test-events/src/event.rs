//! The events, and their encoding as JSON.

use std::time::Duration;

/// Whether a program is using the CPU.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Activity {
    /// It's computing, or waiting for a core.
    Busy,
    /// It's blocked, or has nothing to do.
    Idle,
}

/// What the learner's program is doing while a test waits for it.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Inspection {
    /// Whether it's using the CPU.
    pub activity: Activity,
    /// Its raw stack dump, if it can write one without being disturbed.
    pub stacks: Option<String>,
}

#[derive(Debug, PartialEq, Eq)]
pub(crate) enum Event {
    Waiting {
        id: u64,
        test: Option<String>,
        expected: String,
        received: Option<String>,
        remaining: Duration,
        inspection: Option<Inspection>,
    },
    WaitEnded {
        id: u64,
    },
}

impl Event {
    pub(crate) fn to_json(&self) -> String {
        let object = match self {
            Self::Waiting {
                id,
                test,
                expected,
                received,
                remaining,
                inspection,
            } => {
                let inspection = inspection.as_ref();
                Object::new("waiting")
                    .number("id", (*id).into())
                    .text("test", test.as_deref())
                    .text("expected", Some(expected))
                    .text("received", received.as_deref())
                    .number("remaining_ms", remaining.as_millis())
                    .text("program", inspection.map(|it| it.activity.name()))
                    .text("stacks", inspection.and_then(|it| it.stacks.as_deref()))
            }
            Self::WaitEnded { id } => Object::new("wait_ended").number("id", (*id).into()),
        };
        object.finish()
    }
}

impl Activity {
    fn name(self) -> &'static str {
        match self {
            Self::Busy => "busy",
            Self::Idle => "idle",
        }
    }
}

/// A JSON object without its closing brace.
struct Object(String);

impl Object {
    fn new(kind: &str) -> Self {
        Self(format!("{{\"event\":{}", quote(kind)))
    }

    fn number(self, key: &str, value: u128) -> Self {
        Self(format!("{},\"{key}\":{value}", self.0))
    }

    /// Leaves out the key if there is no value.
    fn text(self, key: &str, value: Option<&str>) -> Self {
        match value {
            Some(value) => Self(format!("{},\"{key}\":{}", self.0, quote(value))),
            None => self,
        }
    }

    fn finish(self) -> String {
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

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_shared_examples_are_written_exactly() {
        let stacks = "Main thread with a connection (most recent call first):\n  \
                      File \"/project/main.py\", line 12 in list_tags\n";
        let events = [
            Event::Waiting {
                id: 7,
                test: Some("tests::tags_are_listed".into()),
                expected: "a response to GET /api/tags".into(),
                received: Some("nothing".into()),
                remaining: Duration::from_millis(6500),
                inspection: Some(Inspection {
                    activity: Activity::Busy,
                    stacks: Some(stacks.into()),
                }),
            },
            Event::Waiting {
                id: 8,
                test: Some("ping_gets_pong".into()),
                expected: r#""+PONG\r\n" to reach ann"#.into(),
                received: Some(r#""+PONG""#.into()),
                remaining: Duration::from_millis(5400),
                inspection: Some(Inspection {
                    activity: Activity::Idle,
                    stacks: None,
                }),
            },
            Event::Waiting {
                id: 9,
                test: None,
                expected: "a response to GET /profiles/Zoë".into(),
                received: None,
                remaining: Duration::ZERO,
                inspection: None,
            },
            Event::WaitEnded { id: 7 },
        ];

        let examples = Vec::from_iter(include_str!("../examples.jsonl").lines());
        assert_eq!(examples, events.map(|event| event.to_json()));
    }

    #[test]
    fn control_characters_are_escaped() {
        assert_eq!(quote("\r\t\x1b"), r#""\u000d\u0009\u001b""#);
    }
}
