//! What the tests tell the learner, whether or not they pass.

use std::collections::BTreeSet;
use std::io::{self, Write};
use std::sync::{Mutex, PoisonError};

use crate::file;
use crate::json::Object;

static NOTES: Mutex<BTreeSet<String>> = Mutex::new(BTreeSet::new());

/// Shows `text` with the verdict, once per process. Lines after the first are the rows of a table.
pub fn note(text: &str) {
    note_once(text, None);
}

/// Like [`note`], for figures that backlings compares with those of the learner's previous code.
pub fn measurement(text: &str) {
    note_once(text, Some("measurement"));
}

/// Like [`note`], for a description of an answer that passes, as opposed to a flaw in it.
pub fn summary(text: &str) {
    note_once(text, Some("summary"));
}

fn note_once(text: &str, kind: Option<&str>) {
    let mut notes = NOTES.lock().unwrap_or_else(PoisonError::into_inner);
    if notes.insert(text.into()) {
        announce(note_event(text, kind), &format!("simulator note: {text}\n"));
    }
}

/// Returns whether this process has shown a note that contains `text`.
pub fn has_noted(text: &str) -> bool {
    let notes = NOTES.lock().unwrap_or_else(PoisonError::into_inner);
    notes.iter().any(|note| note.contains(text))
}

/// Shows a slow command on the status line, until the next one starts or a test ends.
pub fn running(command: &str) {
    announce(running_event(command), &format!("lab command: {command}\n"));
}

/// Reports that one of a lab's programs got SIGKILL, which isn't the learner's fault.
pub fn program_killed(name: &str) {
    announce(killed_event(name), &format!("lab program killed: {name}\n"));
}

/// Like [`program_killed`], for a `problem` such as "Prometheus didn't start".
pub fn program_failed(problem: &str, log: &str) {
    let lines = String::from_iter(log.lines().map(|line| format!("lab log: {line}\n")));
    let text = format!("{lines}lab program failed: {problem}\n");
    announce(failed_event(problem, log), &text);
}

/// Reports an event to backlings or, under plain `cargo test`, prints `text`.
fn announce(event: Object, text: &str) {
    if file::is_enabled() {
        file::append(event);
    } else {
        // Unlike `eprintln!`, this isn't captured, so it is also shown if the test passes.
        io::stderr().write_all(text.as_bytes()).ok();
    }
}

fn note_event(text: &str, kind: Option<&str>) -> Object {
    Object::new("note")
        .text("text", text)
        .optional_text("kind", kind)
}

fn running_event(command: &str) -> Object {
    Object::new("running").text("command", command)
}

fn killed_event(name: &str) -> Object {
    Object::new("program_killed").text("name", name)
}

fn failed_event(problem: &str, log: &str) -> Object {
    // A crash is at the end of a long log.
    const MAX_LOG: usize = 32 << 10;
    let start = log.ceil_char_boundary(log.len().saturating_sub(MAX_LOG));
    Object::new("program_failed")
        .text("problem", problem)
        .text("log", &log[start..])
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_shared_examples_are_written_exactly() {
        let events = [
            note_event("1 row\n| name |\n| Al   |", None),
            note_event("Measured: 4 queries.", Some("measurement")),
            note_event("The design needs 9 machines.", Some("summary")),
            running_event("terraform plan"),
            failed_event("Prometheus stopped", "panic: no query log\n"),
            killed_event("etcd"),
        ];

        let names = ["note", "running", "program_failed", "program_killed"];
        assert_eq!(crate::json::examples(&names), events.map(Object::finish));
    }
}
