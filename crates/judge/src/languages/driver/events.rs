//! Reads the events that a driver sends. They have a pipe to themselves, so nothing that the
//! learner prints is mistaken for one.

use std::time::Duration;

use serde::Deserialize;

use crate::runner::kit_events::{KitEvents, KitReport};
use crate::toolchains::rust::libtest::report::TestResult;
use crate::verdict::markers::TODO_PREFIX;
use crate::{Diagnostic, Failure, FailureKind, JudgeStep, Level, Location, Request, Stack};

/// How many bytes from each end of a test's output to retain.
const KEEP_OUTPUT: usize = 16 << 10;

/// Locations are `FILE` or `FILE:LINE`, relative to the exercise's directory.
#[derive(Deserialize)]
#[serde(tag = "event", rename_all = "snake_case")]
enum Event {
    /// The toolchain works, so any later failure is caused by the learner's code.
    Ready,
    /// The driver couldn't start a test after all.
    Unready,
    /// The code doesn't compile, or importing the tests failed.
    LoadError {
        title: String,
        location: Location,
        code: String,
    },
    Notes {
        notes: Vec<String>,
    },
    Listed {
        names: Vec<String>,
        selected: usize,
    },
    Started {
        name: String,
    },
    Output {
        text: String,
    },
    /// The output so far belongs to inputs that passed.
    NextInput,
    Passed {
        name: String,
    },
    Failed {
        name: String,
        message: String,
        is_todo: bool,
        traceback: String,
        location: Option<Location>,
        trace: Option<Box<Stack>>,
    },
    Finished,
}

/// Everything that one run has reported.
#[derive(Default)]
pub(crate) struct Report {
    pub(super) is_ready: bool,
    pub(super) is_finished: bool,
    pub(crate) load_errors: Vec<Diagnostic>,
    /// How long the build took, if there was one.
    pub(crate) compile: Duration,
    pub(crate) notes: Vec<String>,
    pub(super) kit: KitReport,
    /// All of the file's tests, whether or not the filter selects them.
    pub(super) listed: Vec<String>,
    selected: usize,
    /// The test that has started but has no result yet.
    pub(super) running: Option<String>,
    pub(super) results: Vec<(String, Option<TestResult>)>,
    /// The names and output of the passing tests that printed something.
    pub(super) printed: Vec<(String, String)>,
    /// The running test's output for its earlier inputs.
    earlier_output: String,
    /// The running test's output for its current input.
    pub(super) output: String,
}

impl Report {
    /// Applies one line, and calls `on` if there is progress to show.
    pub(super) fn read(
        &mut self,
        line: &[u8],
        request: &Request<'_>,
        kit_events: &mut KitEvents,
        on: &mut dyn FnMut(JudgeStep),
    ) {
        let Ok(event) = serde_json::from_slice(line) else {
            return;
        };

        let exercise = request.exercise;
        let in_workspace = |location: Location| location.under(&exercise.dir());
        match event {
            Event::Ready => self.is_ready = true,
            Event::Unready => self.is_ready = false,
            Event::Finished => self.is_finished = true,
            Event::LoadError {
                title,
                location,
                code,
            } => {
                let location = in_workspace(location);
                self.load_errors.push(Diagnostic {
                    level: Level::Error,
                    rendered: format!("{title}\n  at {location}\n{code}"),
                    location: Some(location),
                });
            }
            Event::Notes { mut notes } => {
                notes.retain(|note| !self.notes.contains(note));
                self.notes.extend(notes);
            }
            Event::Listed { names, selected } => {
                self.listed = names;
                self.selected = selected;
            }
            Event::Started { name } => {
                self.running = Some(name);
                on(JudgeStep::Testing {
                    done: self.results.len(),
                    total: self.selected,
                });
            }
            Event::Output { text } => append(&mut self.output, &text),
            Event::NextInput => {
                append(&mut self.earlier_output, &self.output);
                self.output.clear();
            }
            Event::Passed { name } => {
                let output = self.earlier_output.clone() + &self.output;
                if !output.is_empty() {
                    self.printed.push((name.clone(), output));
                }
                self.end(name, TestResult::Ok);
            }
            Event::Failed {
                name,
                message,
                is_todo,
                traceback,
                location,
                trace,
            } => {
                let test = name.strip_prefix(exercise.test_prefix()).unwrap_or(&name);
                let mut failure = Failure {
                    test: test.into(),
                    message: if is_todo {
                        format!("{TODO_PREFIX}: {message}")
                    } else {
                        message
                    },
                    location: location.map(in_workspace),
                    output: self.output.trim_end().into(),
                    details: traceback,
                    stack: trace,
                    ..Failure::default()
                };
                if let Some(Stack::Error { .. }) = failure.stack.as_deref() {
                    failure.facts.kinds.insert(FailureKind::Crash);
                }

                kit_events.update();
                let reported = &kit_events.report.failures;
                on(JudgeStep::Failed(Box::new(
                    reported.describe(&name, failure.clone()),
                )));
                self.end(name, TestResult::Described(failure));
            }
        }
    }

    fn end(&mut self, name: String, result: TestResult) {
        self.results.push((name, Some(result)));
        self.running = None;
        self.earlier_output.clear();
        self.output.clear();
    }
}

/// Appends `text`, and drops the middle of `output` if it has become too long.
fn append(output: &mut String, text: &str) {
    output.push_str(text);
    if output.len() > 4 * KEEP_OUTPUT {
        let start = output.floor_char_boundary(KEEP_OUTPUT);
        let end = output.ceil_char_boundary(output.len() - KEEP_OUTPUT);
        output.replace_range(start..end, "\n… output cut …\n");
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn long_output_keeps_its_first_and_last_lines() {
        let mut output = String::new();
        for number in 0..50_000 {
            append(&mut output, &format!("é {number}\n"));
        }

        assert!(output.starts_with("é 0\né 1\n") && output.ends_with("é 49999\n"));
        assert_eq!(output.matches("cut").count(), 1);
        assert!(output.len() <= 4 * KEEP_OUTPUT);
    }
}
