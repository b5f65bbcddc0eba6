//! The record of a run: every event with its output and log lines, and notes about what the test did.

use std::collections::BTreeMap;
use std::fmt::Write;

use super::picture::Conditions;
use crate::protocol::{Node, name};

/// The oldest steps lose their logs to stay below this size.
const MAX_LOG_BYTES: usize = 4 << 20;

/// The width of the columns before the text of each row.
const MARGIN: usize = 27;

/// One event, and what the node made of it.
pub(super) struct Step {
    pub time: u64,
    pub node: Node,
    /// The number of the node's process, and of the line in that process's input.
    pub life: usize,
    pub line: usize,
    pub input: String,
    pub output: String,
    pub log: String,
    /// What the network did to the input or the output.
    pub remarks: Vec<String>,
    /// For a message, the step that sent it.
    pub source: Option<usize>,
    pub conditions: Conditions,
}

impl Step {
    /// Returns the name of the file with this process's input.
    pub fn file(&self) -> String {
        format!("{}.{}.jsonl", name(self.node), self.life)
    }

    /// Returns about how many bytes the step takes in a rendered timeline.
    pub fn size(&self) -> usize {
        let rows = self.log.lines().chain([&*self.input, &self.output]);
        rows.map(|row| MARGIN + row.len() + 1).sum()
    }

    pub fn place(&self) -> String {
        format!("{}.{}:{}", name(self.node), self.life, self.line)
    }
}

pub(super) struct Note {
    pub time: u64,
    /// The number of steps that precede it.
    pub after: usize,
    pub text: String,
}

#[derive(Default)]
pub(super) struct Timeline {
    pub steps: Vec<Step>,
    pub notes: Vec<Note>,
    /// The numbers of the notes that begin a schedule.
    schedules: Vec<usize>,
    /// The first step that still has its log, and the size of the logs from there on.
    first_logged: usize,
    log_bytes: usize,
}

impl Timeline {
    pub fn push(&mut self, step: Step) {
        self.log_bytes += step.log.len();
        self.steps.push(step);
        while self.log_bytes > MAX_LOG_BYTES {
            let log = &mut self.steps[self.first_logged].log;
            self.log_bytes -= log.len();
            if !log.is_empty() {
                *log = format!("({} bytes omitted)", log.len());
            }
            self.first_logged += 1;
        }
    }

    pub fn note(&mut self, time: u64, text: String) {
        let after = self.steps.len();
        self.notes.push(Note { time, after, text });
    }

    pub fn begin_schedule(&mut self, time: u64, title: &str) {
        self.schedules.push(self.notes.len());
        self.note(time, format!("Schedule: {title}"));
    }

    /// Returns the labeled title of the latest schedule that began within the first `steps` steps.
    pub fn schedule(&self, steps: usize) -> Option<&str> {
        let mut titles = self.schedules.iter().map(|&number| &self.notes[number]);
        Some(&titles.rfind(|note| note.after < steps)?.text)
    }

    /// Returns a line of evidence that refers to a step.
    pub fn cite(&self, step: usize, text: &str) -> String {
        let step = &self.steps[step];
        format!("{:>6} ms  {text} ({})", step.time, step.place())
    }

    /// Returns the number of notes that were made before the step with the number `step`.
    pub fn notes_before(&self, step: usize) -> usize {
        self.notes.partition_point(|note| note.after <= step)
    }

    /// Returns the last `count` of the first `end` notes, within their schedule, after a line that
    /// counts any earlier ones.
    pub fn last_notes(&self, end: usize, count: usize) -> Vec<String> {
        let title = self.schedules.iter().rfind(|&&it| it < end);
        let notes = &self.notes[title.map_or(0, |it| it + 1)..end];
        let (earlier, last) = notes.split_at(notes.len().saturating_sub(count));

        let mut lines = Vec::new();
        if !earlier.is_empty() {
            lines.push(format!("… ({} more)", earlier.len()));
        }
        lines.extend(last.iter().map(|it| format!("{} ms  {}", it.time, it.text)));
        lines
    }

    /// Returns the steps of each process, by the name of its input file.
    pub fn processes(&self) -> BTreeMap<String, Vec<&Step>> {
        let mut processes = BTreeMap::<_, Vec<_>>::new();
        for step in &self.steps {
            processes.entry(step.file()).or_default().push(step);
        }
        processes
    }

    /// Renders every note, and as many of the last steps as fit in about `max_bytes`.
    pub fn render(&self, max_bytes: usize) -> String {
        let (mut first, mut size) = (self.steps.len(), 0);
        while first > 0 && size < max_bytes {
            first -= 1;
            size += self.steps[first].size();
        }
        let mut text = String::new();
        if first > 0 {
            writeln!(
                text,
                "(The run is too long, so its first {first} events are omitted.)"
            )
            .ok();
        }
        let mut notes = self.notes.iter().peekable();
        for number in first..=self.steps.len() {
            while let Some(note) = notes.next_if(|note| note.after <= number) {
                writeln!(text, "{:>6} ms  == {}", note.time, note.text).ok();
            }
            let Some(step) = self.steps.get(number) else {
                break;
            };
            writeln!(
                text,
                "{:>6} ms  {:<10} in   {}",
                step.time,
                step.place(),
                step.input
            )
            .ok();
            let log = step.log.lines().map(|line| ("log", line));
            let remarks = step.remarks.iter().map(|remark| ("net", remark.as_str()));
            for (label, line) in log.chain([("out", step.output.as_str())]).chain(remarks) {
                writeln!(text, "{:22}{label}  {line}", "").ok();
            }
        }
        text
    }
}

/// Replaces the middle of a long string, so that at most about `width` characters remain.
pub(super) fn shorten(text: &str, width: usize) -> String {
    let length = text.chars().count();
    if length <= width {
        return text.into();
    }
    let head: String = text.chars().take(width / 2).collect();
    let tail: String = text.chars().skip(length - width / 2).collect();
    format!("{head}...{tail}")
}

/// Lists nodes by their IDs.
pub(super) fn names(nodes: &[Node]) -> String {
    let mut names: Vec<_> = nodes.iter().map(|&node| name(node)).collect();
    names.sort();
    if names.is_empty() {
        "no node".into()
    } else {
        names.join(", ")
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_last_notes_stay_within_their_schedule() {
        let mut timeline = Timeline::default();
        timeline.note(1, "too early".into());
        timeline.begin_schedule(2, "n2 votes");
        for (time, text) in [(3, "a"), (4, "b"), (5, "too late")] {
            timeline.note(time, text.into());
        }

        assert_eq!(timeline.last_notes(4, 5), ["3 ms  a", "4 ms  b"]);
        assert_eq!(timeline.last_notes(4, 1), ["… (1 more)", "4 ms  b"]);
        assert_eq!(timeline.schedule(1), Some("Schedule: n2 votes"));
    }

    #[test]
    fn a_long_run_keeps_its_latest_logs_and_events() {
        let mut timeline = Timeline::default();
        for line in 1..=100 {
            timeline.push(Step {
                time: 0,
                node: 0,
                life: 1,
                line,
                input: String::new(),
                output: String::new(),
                log: "x".repeat(MAX_LOG_BYTES / 10),
                remarks: Vec::new(),
                source: None,
                conditions: Conditions::default(),
            });
        }
        assert_eq!(timeline.render(usize::MAX).matches("log  x").count(), 10);
        let text = timeline.render(1);
        assert!(text.contains("first 99 events") && text.contains("n1.1:100"));
    }
}
