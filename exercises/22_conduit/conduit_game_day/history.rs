//! Records a game day, and tells the story of the one tip or payout that went wrong.
//!
//! A `fault-injection` timeline would show every fault, and leave no room for the tip's own events.

use std::sync::Mutex;
use std::time::Instant;

use http_tests::lock;

/// A longer timeline loses its middle.
const MAX_ROWS: usize = 24;

const MAX_TEXT_CHARS: usize = 66;

/// A broken rule.
pub struct Violation {
    /// The operation or the account whose timeline explains it.
    pub subject: String,
    /// This is the same in every run.
    pub message: String,
}

impl Violation {
    pub fn new(subject: &str, message: impl Into<String>) -> Self {
        Self {
            subject: subject.into(),
            message: message.into(),
        }
    }
}

#[derive(Default)]
pub struct History(Mutex<Vec<Event>>);

struct Event {
    time: Instant,
    /// `None` for a fault.
    subject: Option<String>,
    text: String,
}

impl History {
    pub fn record(&self, subject: &str, text: &str) {
        self.record_at(Instant::now(), subject, text);
    }

    pub fn record_at(&self, time: Instant, subject: &str, text: &str) {
        let (subject, text) = (Some(subject.into()), text.into());
        lock(&self.0).push(Event {
            time,
            subject,
            text,
        });
    }

    pub fn record_fault(&self, text: &str) {
        let (time, subject, text) = (Instant::now(), None, format!("FAULT: {text}"));
        lock(&self.0).push(Event {
            time,
            subject,
            text,
        });
    }

    /// Formats the events of one operation without repetitions, and the faults that happened among
    /// them or right after them. `subjects` has the operation's names, of which the first is its title.
    pub fn describe(&self, subjects: &[String]) -> String {
        let mut events = lock(&self.0);
        events.sort_by_key(|event| event.time);
        let mut shown: Vec<&Event> = Vec::new();
        // A fault can only explain an event that is close to it.
        let (mut faults_in_a_row, mut latest_fault) = (0, None);
        for event in events.iter() {
            match &event.subject {
                None if shown.is_empty() || faults_in_a_row >= 2 => latest_fault = Some(event),
                None => {
                    faults_in_a_row += 1;
                    shown.push(event);
                }
                Some(subject) if subjects.contains(subject) => {
                    let mut recent = shown.iter().rev().filter(|it| it.subject.is_some()).take(3);
                    if !recent.any(|it| it.text == event.text) {
                        shown.extend(latest_fault.take().filter(|_| !shown.is_empty()));
                        shown.push(event);
                        faults_in_a_row = 0;
                    }
                }
                Some(_) => {}
            }
        }
        let row = |event: &&Event| {
            let milliseconds = (event.time - shown[0].time).as_millis();
            let printable = event.text.chars().filter(|c| !c.is_control());
            let text: String = printable.take(MAX_TEXT_CHARS).collect();
            format!("{milliseconds:>5} ms  {text}\n")
        };
        let mut rows: Vec<String> = shown.iter().map(row).collect();
        if rows.len() > MAX_ROWS + 1 {
            let middle = MAX_ROWS / 2..rows.len() - MAX_ROWS / 2;
            let gap = format!("{:10}({} more events)\n", "", middle.len());
            rows.splice(middle, [gap]);
        }
        format!("Timeline of {}:\n{}", subjects[0], rows.concat())
    }
}
