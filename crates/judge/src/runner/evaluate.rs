//! Turns test results into a verdict. A pass requires an `ok` from every test in `tests.rs`.

use backlings_course::Exercise;

use super::libtest::TestResult;
use super::plan::TestPlan;
use super::{MAX_SIMULATOR_NOTES, Results, failure};
use crate::{Failure, TestOutput, Verdict, VerdictKind};

impl Verdict {
    /// Fills in the verdict from the results of a run. `expected` holds libtest's names for the
    /// required tests.
    pub(crate) fn fill(
        &mut self,
        results: Results,
        expected: &[String],
        plan: &TestPlan,
        exercise: &Exercise,
    ) {
        let prefix = exercise.test_prefix();
        let short = |name: &str| name.strip_prefix(prefix).unwrap_or(name).to_string();
        self.expected = expected.iter().map(|name| short(name)).collect();
        let expected = &plan.select(expected, exercise);
        let rank = |name: &String| {
            let position = expected.iter().position(|known| known == name);
            position.unwrap_or(usize::MAX)
        };
        let mut printed = results.printed;
        printed.sort_by_key(|(name, _)| rank(name));
        let printed = printed.into_iter().map(|(name, output)| TestOutput {
            test: short(&name),
            output,
        });
        self.printed = printed.collect();
        if results.printed_too_much {
            self.notes
                .push("The tests printed too much for all of their output to be shown.".into());
        }
        let notes = results.simulator_notes.into_iter();
        self.notes.extend(notes.take(MAX_SIMULATOR_NOTES));
        self.run = results.wall;
        self.cpu = results.processor;
        self.output = String::from_utf8_lossy(&results.output)
            .trim_end()
            .to_string();
        if results.left_behind > 0 {
            let processes = if results.left_behind == 1 {
                "a process"
            } else {
                "processes"
            };
            self.notes.push(format!(
                "The tests left {processes} running, which backlings killed."
            ));
        }
        let mut tests = results.tests;
        tests.sort_by_key(|(name, _)| rank(name));
        let mut missing = expected.to_vec();
        let culprit = results
            .abnormal_exit
            .as_ref()
            .and_then(|(_, test)| test.clone());
        for (name, end) in tests {
            missing.retain(|known| *known != name);
            match end {
                Some(TestResult::Ok) => self.passed.push(short(&name)),
                Some(TestResult::Ignored) if expected.contains(&name) => missing.push(name),
                Some(TestResult::Ignored) => {}
                Some(TestResult::Failed { output, message }) => {
                    self.failures
                        .push(failure(&name, &output, message, exercise));
                }
                Some(TestResult::Described(failure)) => self.failures.push(failure),
                None if culprit.as_ref() == Some(&name) => {
                    let panic = panic_before_exit(&short(&name), &results.crash_output);
                    self.failures.extend(panic);
                }
                None => {}
            }
        }
        if self.hit_simulator_limit() {
            self.notes
                .push("The simulator couldn't judge this file, so this run doesn't count as a failed attempt.".into());
        }
        if results.stopped {
            let has_result = |test: &String| {
                self.passed.contains(test) || self.failures.iter().any(|one| one.test == *test)
            };
            let unfinished = expected.iter().filter(|name| !has_result(&short(name)));
            self.unfinished = unfinished.count();
        }
        self.kind = match results.abnormal_exit {
            Some((abnormal_exit, test)) => abnormal_exit.kind(test.map(|name| short(&name))),
            None if !self.failures.is_empty() => VerdictKind::TestsFailed,
            // The filter selects none of the course's tests, but it may select the learner's own.
            None if expected.is_empty() && !self.expected.is_empty() => match self.passed.len() {
                0 => VerdictKind::NoTests {
                    what: "no test matches the filter".into(),
                },
                _ => VerdictKind::Passed,
            },
            None if expected.is_empty() && !exercise.declares_tests() => VerdictKind::Environment {
                what: format!("{} contains no tests", exercise.tests_file()),
                help: "this is an error in the course; report it to the course's author".into(),
            },
            None if missing.len() == expected.len() && exercise.runner().uses_cargo() => {
                VerdictKind::NoTests {
                    what: "the exercise file must end with `#[cfg(test)]` and `mod tests;`".into(),
                }
            }
            None if !missing.is_empty() => {
                let names: Vec<String> = missing.iter().map(|name| short(name)).collect();
                VerdictKind::Tampered {
                    what: format!("these tests did not run: {}", names.join(", ")),
                }
            }
            None => VerdictKind::Passed,
        };
    }
}

/// Describes the failure of the test that libtest calls `name`.
pub(super) fn failure(
    name: &str,
    output: &str,
    reason: Option<String>,
    exercise: &Exercise,
) -> Failure {
    let test = name.strip_prefix(exercise.test_prefix()).unwrap_or(name);
    if !exercise.edits_project() {
        return failure::failure(test.into(), output, reason);
    }
    // The details may quote a panic from the service's log, but only the test's own starts a line.
    let (before, panic) = output.split_at(output.find("\nthread '").unwrap_or(0));
    let mut failure = failure::failure(test.into(), panic, reason);
    let after = std::mem::take(&mut failure.output);
    // A test that prints details after its panic starts with such a line, to end the message.
    let after = after.lines().filter(|line| !line.starts_with("thread '"));
    failure.details = Vec::from_iter(
        before
            .trim_end()
            .lines()
            .skip_while(|line| line.trim().is_empty())
            .chain(after),
    )
    .join("\n");
    failure
}

/// Extracts the panic that a test printed before its process died, if there was one.
fn panic_before_exit(test: &str, text: &str) -> Option<Failure> {
    let panic = failure::panic(text)?;
    Some(Failure {
        test: test.into(),
        message: panic.message,
        location: Some(panic.location),
        output: panic.rest,
        details: String::new(),
    })
}
