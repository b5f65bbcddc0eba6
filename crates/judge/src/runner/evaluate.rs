//! Turns test results into a verdict. A pass requires an `ok` from every test in `tests.rs`.

use std::mem::take;

use backlings_course::{Exercise, ExerciseKind, Runner};

use super::failure;
use super::results::{MAX_SIMULATOR_NOTES, Results};
use crate::context::plan::TestPlan;
use crate::toolchains::rust::libtest::report::TestResult;
use crate::{Failure, RunNote, TestOutput, Verdict, VerdictKind};

impl Verdict {
    /// Fills in the verdict from the results of a run. `expected` holds libtest's names for the
    /// required tests.
    pub(crate) fn fill(
        &mut self,
        mut results: Results,
        expected: &[String],
        plan: &TestPlan,
        exercise: &Exercise,
    ) {
        let shorten = |name: &str| short_name(name, exercise);
        self.expected = expected.iter().map(|name| shorten(name)).collect();
        let selected = plan.select(expected, exercise);

        let rank = |name: &String| {
            let position = selected.iter().position(|test| test == name);
            position.unwrap_or(usize::MAX)
        };
        results.printed.sort_by_key(|(name, _)| rank(name));
        results.tests.sort_by_key(|(name, _)| rank(name));

        self.run = results.wall;
        self.cpu = results.processor;
        self.first_shown = results.first_shown.take();
        self.add_output(&mut results, exercise);
        let missing = self.add_test_results(&mut results, &selected, exercise);

        if self.hit_simulator_limit() {
            // A small screen keeps the first note.
            self.notes.insert(0, RunNote::NotJudged);
        }
        if results.stopped {
            let unfinished = selected
                .iter()
                .filter(|name| !self.has_result_for(&shorten(name)));
            self.unfinished = unfinished.count();
        }

        self.kind = match results.abnormal_exit {
            Some((abnormal_exit, test)) => abnormal_exit.kind(test.map(|name| shorten(&name))),
            None => self.kind_after_normal_exit(&selected, &missing, exercise),
        };
    }

    /// Adds what the tests printed, and the notes about the run.
    fn add_output(&mut self, results: &mut Results, exercise: &Exercise) {
        self.output = String::from_utf8_lossy(&results.output)
            .trim_end()
            .to_string();
        self.printed = take(&mut results.printed)
            .into_iter()
            .map(|(name, output)| TestOutput {
                test: short_name(&name, exercise),
                output,
            })
            .collect();

        if results.printed_too_much {
            self.notes.push(RunNote::PrintedTooMuch);
        }
        let simulator_notes = results.kit.notes.values().take(MAX_SIMULATOR_NOTES);
        self.notes.extend(simulator_notes.cloned());

        if results.left_behind > 0 {
            self.notes.push(RunNote::LeftRunning(results.left_behind));
        }
    }

    /// Records each test's pass or failure. Returns the `selected` tests that didn't run.
    fn add_test_results(
        &mut self,
        results: &mut Results,
        selected: &[String],
        exercise: &Exercise,
    ) -> Vec<String> {
        let culprit = results
            .abnormal_exit
            .as_ref()
            .and_then(|(_, test)| test.as_ref());
        let mut missing = selected.to_vec();

        for (name, result) in take(&mut results.tests) {
            missing.retain(|missing_name| *missing_name != name);
            let test = short_name(&name, exercise);
            let failure = match result {
                Some(TestResult::Ok) => {
                    self.passed.push(test);
                    continue;
                }
                Some(TestResult::Ignored) if selected.contains(&name) => {
                    missing.push(name);
                    continue;
                }
                Some(TestResult::Failed { output, message }) => {
                    Some(failure(&name, &output, message, exercise))
                }
                Some(TestResult::Described(failure)) => Some(failure),
                None if culprit == Some(&name) => panic_before_exit(&test, &results.crash_output),
                Some(TestResult::Ignored) | None => None,
            };
            let Some(failure) = failure else {
                continue;
            };

            let mut failure = results.kit.failures.describe(&name, failure);
            if exercise.runner() == Runner::Rust && matches!(exercise.kind, ExerciseKind::Code(_)) {
                failure::separate_late_output(&mut failure);
            }
            self.failures.push(failure);
        }
        missing
    }

    fn has_result_for(&self, test: &str) -> bool {
        self.passed.iter().any(|passed| passed == test)
            || self.failures.iter().any(|failure| failure.test == test)
    }

    /// Decides the verdict of a run that finished. `missing` has the `selected` tests without a
    /// result.
    fn kind_after_normal_exit(
        &self,
        selected: &[String],
        missing: &[String],
        exercise: &Exercise,
    ) -> VerdictKind {
        if !self.failures.is_empty() {
            return VerdictKind::TestsFailed;
        }

        // The filter selects none of the course's tests, but it may select the learner's own.
        if selected.is_empty() && !self.expected.is_empty() {
            if self.passed.is_empty() {
                return VerdictKind::NoTests {
                    what: "no test matches the filter".into(),
                };
            }
            return VerdictKind::Passed;
        }
        if selected.is_empty() && !exercise.declares_tests() {
            return VerdictKind::Environment {
                what: format!("{} contains no tests", exercise.tests_file()),
                help: "this is an error in the course; report it to the course's author".into(),
            };
        }

        if missing.len() == selected.len() && exercise.runner().uses_cargo() {
            return VerdictKind::NoTests {
                what: "the exercise file must end with `#[cfg(test)]` and `mod tests;`".into(),
            };
        }
        if !missing.is_empty() {
            let names: Vec<String> = missing
                .iter()
                .map(|name| short_name(name, exercise))
                .collect();
            return VerdictKind::Tampered {
                what: format!("these tests did not run: {}", names.join(", ")),
            };
        }
        VerdictKind::Passed
    }
}

/// Describes the failure of the test that libtest calls `name`.
pub(super) fn failure(
    name: &str,
    output: &str,
    reason: Option<String>,
    exercise: &Exercise,
) -> Failure {
    let test = short_name(name, exercise);
    if !exercise.edits_project() {
        return failure::failure(test, output, reason);
    }

    // The details may quote a panic from the service's log, but only the test's own starts a line.
    let panic_start = output.find("\nthread '").unwrap_or(0);
    let (before_panic, panic) = output.split_at(panic_start);
    let mut failure = failure::failure(test, panic, reason);
    let after_panic = take(&mut failure.output);

    let mut details: Vec<&str> = before_panic
        .trim_end()
        .lines()
        .skip_while(|line| line.trim().is_empty())
        .collect();
    // A test that prints details after its panic starts with such a line, to end the message.
    for line in after_panic.lines() {
        if !line.starts_with("thread '") {
            details.push(line);
        }
    }
    failure.details = details.join("\n");
    failure
}

/// Returns the name in a verdict of the test that libtest calls `name`.
pub(super) fn short_name(name: &str, exercise: &Exercise) -> String {
    name.strip_prefix(exercise.test_prefix())
        .unwrap_or(name)
        .into()
}

/// Extracts the panic that a test printed before its process died, if there was one.
fn panic_before_exit(test: &str, text: &str) -> Option<Failure> {
    let panic = failure::panic(text)?;
    Some(Failure {
        test: test.into(),
        message: panic.message,
        location: Some(panic.location),
        output: panic.rest,
        ..Failure::default()
    })
}
