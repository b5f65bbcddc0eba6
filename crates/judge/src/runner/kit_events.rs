//! Reads the typed events that the kit appends to a file. `docs/reference/events.md` defines them.

use std::collections::BTreeMap;
use std::fs::File;
use std::io::{self, Read as _};
use std::path::Path;
use std::time::{Duration, Instant};

use backlings_base::logging::LogError;
use serde::Deserialize;

use crate::line_buffer::LineBuffer;
use crate::{CpuUse, Wait};

/// The environment variable with the file's path.
pub(super) const VARIABLE: &str = "BACKLINGS_EVENTS";

/// How many bytes of events a run may write.
const MAX_BYTES: u64 = 16 << 20;

#[derive(Debug, Deserialize)]
#[serde(tag = "event", rename_all = "snake_case")]
enum Event {
    Waiting {
        id: u64,
        test: Option<String>,
        expected: String,
        received: Option<String>,
        remaining_ms: u32,
        program: Option<CpuUse>,
        stacks: Option<String>,
    },
    WaitEnded {
        id: u64,
    },
}

/// Follows the file while the tests run.
pub(super) struct KitEvents {
    file: io::Take<File>,
    lines: LineBuffer,
    /// The waits, by their IDs, each with the time of its latest event.
    waits: BTreeMap<u64, (Instant, Wait)>,
}

impl KitEvents {
    /// Creates an empty file at `path`.
    pub(super) fn create(path: &Path) -> io::Result<Self> {
        File::create(path)?;
        Ok(Self {
            file: File::open(path)?.take(MAX_BYTES),
            lines: LineBuffer::default(),
            waits: BTreeMap::new(),
        })
    }

    /// Reads the events that have arrived. `test_name` returns the test that a thread runs, if any.
    pub(super) fn update(&mut self, test_name: &dyn Fn(&str) -> Option<String>) {
        let mut bytes = Vec::new();
        self.file
            .read_to_end(&mut bytes)
            .log_error("reading the tests' events");

        self.lines.push(&bytes, &mut |line| {
            // A course's kit may be newer than we are.
            match serde_json::from_slice(&line.head).log_error("reading an event") {
                Some(Event::Waiting {
                    id,
                    test,
                    expected,
                    received,
                    remaining_ms,
                    program,
                    stacks,
                }) => {
                    let wait = Wait {
                        test: test.as_deref().and_then(test_name),
                        expected,
                        received,
                        remaining: Duration::from_millis(remaining_ms.into()),
                        cpu_use: program,
                        stacks,
                        trace: None,
                    };
                    self.waits.insert(id, (Instant::now(), wait));
                }
                Some(Event::WaitEnded { id }) if !self.waits.get(&id).is_some_and(has_run_out) => {
                    self.waits.remove(&id);
                }
                Some(Event::WaitEnded { .. }) | None => {}
            }
        });
    }

    /// Returns the waits that haven't succeeded, oldest first, each with the time at which it was reported.
    pub(super) fn waits(&self) -> impl Iterator<Item = &(Instant, Wait)> {
        self.waits.values()
    }
}

/// Such a wait stays until its test ends, because writing the failure's report takes a moment.
fn has_run_out((reported, wait): &(Instant, Wait)) -> bool {
    const TOLERANCE: Duration = Duration::from_millis(100);
    wait.test.is_some() && reported.elapsed() + TOLERANCE >= wait.remaining
}

#[cfg(test)]
mod tests {
    use std::io::Write as _;

    use super::*;

    #[test]
    fn the_kits_examples_are_understood() {
        let examples = include_str!("../../../../kit/testing/test-events/examples.jsonl");
        let dir = tempfile::tempdir().unwrap();
        let path = dir.path().join("events");
        let mut events = KitEvents::create(&path).unwrap();
        for line in examples.lines() {
            serde_json::from_str::<Event>(line).unwrap();
        }

        std::fs::write(&path, examples).unwrap();
        events.update(&|name| Some(name.into()));

        let waits = Vec::from_iter(events.waits().map(|(_, wait)| wait));
        assert_eq!(waits.len(), 2);
        assert_eq!(waits[0].received.as_deref(), Some("\"+PONG\""));
        assert_eq!(waits[0].cpu_use, Some(CpuUse::Idle));
        assert_eq!(waits[1].test, None);
    }

    #[test]
    fn a_wait_lasts_from_its_whole_line_until_its_end() {
        let dir = tempfile::tempdir().unwrap();
        let path = dir.path().join("events");
        let mut events = KitEvents::create(&path).unwrap();
        let mut file = File::options().append(true).open(&path).unwrap();
        let mut append = |text: &str| {
            file.write_all(text.as_bytes()).unwrap();
            events.update(&|name| Some(name.to_uppercase()));
            Vec::from_iter(events.waits().map(|(_, wait)| wait.clone()))
        };

        assert_eq!(append("{\"event\":\"newer\"}\nnonsense\n"), []);
        assert_eq!(append(r#"{"event":"waiting","id":1,"test":"a","#), []);
        let wait = Wait {
            test: Some("A".into()),
            expected: "a reply".into(),
            remaining: Duration::from_secs(600),
            ..Wait::default()
        };
        assert_eq!(
            append("\"expected\":\"a reply\",\"remaining_ms\":600000}\n"),
            [wait]
        );
        assert_eq!(append("{\"event\":\"wait_ended\",\"id\":1}\n"), []);
    }
}
