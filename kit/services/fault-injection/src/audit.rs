//! Timelines of the operations that an audit checks.
//!
//! An audit runs many operations, injects faults, and then compares what was acknowledged with what
//! happened. When it fails, the learner needs the story of one operation, not of all of them.
//!
//! Draw a randomized workload from [`seeded::cases`], usually with a single case. Its seed is fixed,
//! and a failure prints the `backlings run --seed` command that replays it.

use std::sync::{Mutex, MutexGuard};
use std::time::Instant;

use http_tests::{Service, lock};

/// A longer timeline loses its middle.
const MAX_EVENTS: usize = 10;

const MAX_TEXT_CHARS: usize = 66;

/// The events of a test, each of which belongs to one operation or to all. Threads can share it.
#[derive(Default)]
pub struct Timeline(Mutex<Vec<Event>>);

struct Event {
    time: Instant,
    /// `None` for a fault, which can affect every operation.
    operation: Option<String>,
    text: String,
}

impl Timeline {
    /// Returns an empty timeline.
    pub fn new() -> Self {
        Self::default()
    }

    /// Records that something has just happened to `operation`, such as `comment "Hi"`.
    pub fn record(&self, operation: &str, text: &str) {
        self.record_at(Instant::now(), operation, text);
    }

    /// Records something that happened to `operation` at `time`.
    pub fn record_at(&self, time: Instant, operation: &str, text: &str) {
        self.push(time, Some(operation), text);
    }

    /// Records a fault or another event that appears in the timeline of every operation.
    pub fn record_fault(&self, text: &str) {
        self.push(Instant::now(), None, text);
    }

    /// Formats the events of `operation` and the faults, in order, with times relative to the first.
    pub fn describe(&self, operation: &str) -> String {
        let all = self.lock();
        let is_relevant = |it: &&Event| it.operation.as_deref().is_none_or(|it| it == operation);
        let mut events: Vec<&Event> = all.iter().filter(is_relevant).collect();
        events.sort_by_key(|event| event.time);
        let Some(start) = events.first().map(|event| event.time) else {
            return String::new();
        };
        let row = |event: &&Event| {
            let milliseconds = (event.time - start).as_millis();
            format!("{milliseconds:>5} ms  {}\n", shorten(&event.text))
        };
        let mut rows: Vec<String> = events.iter().map(row).collect();
        if rows.len() > MAX_EVENTS + 1 {
            let middle = MAX_EVENTS / 2..rows.len() - MAX_EVENTS / 2;
            let gap = format!("{:10}({} more events)\n", "", middle.len());
            rows.splice(middle, [gap]);
        }
        format!("Timeline of {}:\n{}", escape(operation), rows.concat())
    }

    /// Prints the timeline of `operation`, and fails the test with the log of `service`. `message`
    /// must be the same in every run.
    #[track_caller]
    pub fn fail(&self, service: &Service, operation: &str, message: &str) -> ! {
        print!("{}", self.describe(operation));
        service.fail(message)
    }

    fn push(&self, time: Instant, operation: Option<&str>, text: &str) {
        self.lock().push(Event {
            time,
            operation: operation.map(String::from),
            text: text.into(),
        });
    }

    fn lock(&self) -> MutexGuard<'_, Vec<Event>> {
        lock(&self.0)
    }
}

/// Escapes control characters, because an operation can be named after a deliberately invalid ID.
fn escape(text: &str) -> String {
    let mut escaped = String::new();
    for character in text.chars() {
        if character.is_control() {
            escaped.extend(character.escape_debug());
        } else {
            escaped.push(character);
        }
    }
    escaped
}

/// Fits `text` on one row. It may come from the service, so control characters are replaced.
fn shorten(text: &str) -> String {
    let printable = text.chars().map(|c| if c.is_control() { ' ' } else { c });
    if text.chars().count() > MAX_TEXT_CHARS {
        printable.take(MAX_TEXT_CHARS - 1).chain(['…']).collect()
    } else {
        printable.collect()
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use std::time::Duration;

    #[test]
    fn a_timeline_has_one_operation_and_the_faults_in_order() {
        let (timeline, start) = (Timeline::new(), Instant::now());
        let after = |milliseconds| start + Duration::from_millis(milliseconds);
        timeline.record_at(after(30), "order 1", "paid");
        timeline.record_at(after(10), "order 1", "placed");
        timeline.record_at(after(0), "order 2", "placed");
        timeline.push(after(15), None, "worker\nkilled");
        assert_eq!(
            timeline.describe("order 1"),
            "Timeline of order 1:\n    0 ms  placed\n    5 ms  worker killed\n   20 ms  paid\n"
        );
    }

    #[test]
    fn control_characters_in_the_operation_are_escaped() {
        let timeline = Timeline::new();
        timeline.record("order \"é\0\"", "placed");
        assert_eq!(
            timeline.describe("order \"é\0\""),
            "Timeline of order \"é\\0\":\n    0 ms  placed\n"
        );
    }

    #[test]
    fn a_long_timeline_keeps_both_ends() {
        let timeline = Timeline::new();
        (1..=50).for_each(|number| timeline.record("order", &format!("attempt {number}.")));
        let text = timeline.describe("order");
        assert_eq!(text.lines().count(), MAX_EVENTS + 2);
        for part in ["attempt 1.", "(40 more events)", "attempt 50."] {
            assert!(text.contains(part), "{text}");
        }
    }
}
