//! The events of a wait.

use std::time::Duration;

use crate::json::Object;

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
    pub(crate) fn to_json(&self) -> Object {
        match self {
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
                    .literal("id", id)
                    .optional_text("test", test.as_deref())
                    .text("expected", expected)
                    .optional_text("received", received.as_deref())
                    .literal("remaining_ms", remaining.as_millis())
                    .optional_text("program", inspection.map(|it| it.activity.name()))
                    .optional_text("stacks", inspection.and_then(|it| it.stacks.as_deref()))
            }
            Self::WaitEnded { id } => Object::new("wait_ended").literal("id", id),
        }
    }
}

impl Activity {
    pub(crate) fn name(self) -> &'static str {
        match self {
            Self::Busy => "busy",
            Self::Idle => "idle",
        }
    }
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

        let examples = crate::json::examples(&["waiting", "wait_ended"]);
        assert_eq!(examples, events.map(|event| event.to_json().finish()));
    }
}
