//! The verdicts of the stages that run in a real container or cluster.
//!
//! The judge never runs such a stage, so no recheck, hint or grade can start a build. `ops` runs it when
//! the learner asks, and has the result turned into a verdict here.

use std::time::Duration;

use backlings_course::RuntimeTest;

use crate::{EnvironmentError, Failure, Request, RunNote, Section, Verdict, VerdictKind};

/// What happened in a container or a cluster.
pub struct RuntimeResults {
    /// The tests that passed, in order.
    pub passed: Vec<RuntimeTest>,
    /// Why the next test didn't pass.
    pub problem: Option<RuntimeProblem>,
    pub notes: Vec<String>,
    pub elapsed: Duration,
}

/// Why a run in a container or a cluster ended early.
pub enum RuntimeProblem {
    /// The learner's files are at fault.
    Failure {
        message: String,
        evidence: Vec<Section>,
    },
    Environment(EnvironmentError),
}

impl Request<'_> {
    /// Returns the verdict for a run of the exercise's built-in tests. It only passes if all of them did.
    pub fn runtime_verdict(&self, results: RuntimeResults) -> Verdict {
        let runtime = self.exercise.runtime();
        let mut verdict = Verdict {
            expected: runtime.map(|it| it.test_names()).unwrap_or_default(),
            passed: results.passed.iter().map(|it| it.name().into()).collect(),
            notes: results.notes.into_iter().map(RunNote::Remark).collect(),
            run: results.elapsed,
            ..self.new_verdict()
        };

        let mut expected = verdict.expected.iter();
        let open_test = expected.find(|it| !verdict.passed.contains(it)).cloned();
        match (results.problem, open_test) {
            (Some(RuntimeProblem::Environment(error)), _) => verdict.blame(error),
            (Some(RuntimeProblem::Failure { message, evidence }), Some(test)) => {
                let mut failure = Failure {
                    test,
                    message,
                    ..Failure::default()
                };
                failure.set_sections(&evidence);
                verdict.failures.push(failure);
                verdict.kind = VerdictKind::TestsFailed;
            }
            (None, None) => verdict.kind = VerdictKind::Passed,
            (_, Some(test)) => {
                let what = format!("{test} didn't run");
                verdict.kind = VerdictKind::Tampered { what };
            }
            (Some(RuntimeProblem::Failure { message, .. }), None) => {
                verdict.kind = VerdictKind::Tampered { what: message };
            }
        }
        verdict
    }

    /// Returns the verdict for a caller that judges such a stage like any other exercise.
    pub(super) fn unrequested_verdict(&self) -> Verdict {
        let name = &self.exercise.name;
        let mut verdict = self.new_verdict();
        verdict.blame(EnvironmentError::new(
            format!("{name} builds and runs your image, so it only runs when you ask for it"),
            format!("Run `backlings run {name}`."),
        ));
        verdict
    }
}
