//! Orders a verdict's failures, so that the one that explains the others comes first.

use super::markers;
use crate::{Failure, Verdict};

/// How much a failure says about the others, from most to least.
#[derive(PartialEq, Eq, PartialOrd, Ord)]
enum Role {
    /// The service ignores `PORT`. The tests that ran beside this one only found the address
    /// in use.
    WrongPort,
    /// The service crashed in the learner's code. The tests that shared it only lost their connections.
    Crash,
    Ordinary,
    /// The test reached code that is yet to be written.
    Todo,
}

impl Verdict {
    /// Returns the failures to work on now, in the order in which to fix them.
    pub fn failures_in_order(&self) -> Vec<&Failure> {
        let mut failures = Vec::from_iter(self.current_failures());
        failures.sort_by_key(|failure| self.role(failure));
        failures
    }

    /// Returns the failure to fix first.
    pub fn first_failure(&self) -> Option<&Failure> {
        self.current_failures()
            .min_by_key(|failure| self.role(failure))
    }

    fn role(&self, failure: &Failure) -> Role {
        if failure.is_todo() {
            return Role::Todo;
        }
        // An exercise's tests are independent, and those with the smallest inputs come first.
        if !self.of_project {
            return Role::Ordinary;
        }
        if failure.message.contains(markers::WRONG_PORT) {
            return Role::WrongPort;
        }

        match &failure.trace {
            Some(trace) if trace.is_located_error() => Role::Crash,
            _ => Role::Ordinary,
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::{Frame, Trace, TraceKind};

    fn order(of_project: bool) -> String {
        let failure = |test: &str, message: &str| Failure {
            test: test.into(),
            message: message.into(),
            ..Failure::default()
        };
        let mut crash = failure("crash", "the service exited with status 101");
        crash.trace = Some(Box::new(Trace {
            kind: TraceKind::Error,
            summary: "Address already in use".into(),
            frame: Some(Frame {
                path: "projects/chat/src/main.rs".into(),
                line: 7,
                code: "bind().unwrap()".into(),
            }),
        }));
        let verdict = Verdict {
            of_project,
            failures: vec![
                failure("todo", "not yet implemented"),
                failure("refused", "connection refused"),
                failure(
                    "host",
                    "it listens on ::1, but it has to listen on the address in HOST",
                ),
                crash,
                failure(
                    "port",
                    "it listens on 7878, but it has to listen on the port in PORT",
                ),
            ],
            ..Verdict::default()
        };

        let failures = verdict.failures_in_order();
        assert_eq!(verdict.first_failure(), Some(failures[0]));
        Vec::from_iter(failures.iter().map(|it| it.test.as_str())).join(" ")
    }

    #[test]
    fn in_a_stage_a_cause_comes_before_its_symptoms() {
        assert_eq!(order(true), "port crash refused host todo");
    }

    #[test]
    fn an_exercise_keeps_the_order_of_its_tests() {
        assert_eq!(order(false), "refused host crash port todo");
    }
}
