//! Orders a verdict's failures, so that the one that explains the others comes first.

use std::cmp::Reverse;

use backlings_judge::FailureKind;

use crate::explained::{Explained, ExplainedFailure};

/// How much a failure says about the others, from most to least.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
enum Role {
    /// The service ignores `PORT`. The tests that ran beside this one only found the address
    /// in use.
    WrongPort,
    /// The service crashed in the learner's code.
    Crash,
    /// The service hung on a known line of the learner's code, or a warning points to one.
    Located,
    Ordinary,
    /// The test reached code that is yet to be written.
    Todo,
}

impl Explained {
    /// Returns the failures to work on now, in the order in which to fix them.
    pub fn failures_in_order(&self) -> Vec<&ExplainedFailure> {
        self.in_order(Vec::from_iter(self.current_among(&self.failures)), |test| {
            self.part_of(test)
        })
    }

    /// Returns every failure, in the order that they would have in an exercise without parts.
    pub fn all_failures_in_order(&self) -> Vec<&ExplainedFailure> {
        self.in_order(Vec::from_iter(&self.failures), |_| None)
    }

    /// Returns the failure to fix first.
    pub fn first_failure(&self) -> Option<&ExplainedFailure> {
        self.failures_in_order().first().copied()
    }

    fn in_order<'a>(
        &self,
        unordered: Vec<&'a ExplainedFailure>,
        part_of: impl Fn(&str) -> Option<usize>,
    ) -> Vec<&'a ExplainedFailure> {
        let mut failures = unordered.clone();
        failures.sort_by_cached_key(|failure| {
            let role = self.role(failure);
            let is_about_rules = !matches!(role, Role::WrongPort | Role::Todo);
            let group = if is_about_rules { Role::Ordinary } else { role };
            let is_begun = self
                .passed
                .iter()
                .any(|test| part_of(test) == part_of(&failure.test));
            let vagueness = (self.of_project && is_begun).then(|| vagueness(failure, &unordered));
            (group, self.last_rule(failure), role, vagueness)
        });

        // The screen only changes under the learner's eyes for a better explanation.
        let is_shown =
            |failure: &&ExplainedFailure| self.first_shown.as_ref() == Some(&failure.test);
        if let Some(shown) = failures.iter().position(is_shown) {
            let best = self.role(failures[0]);
            let is_replaced = best <= Role::Crash && best < self.role(failures[shown]);
            if !is_replaced {
                failures[..=shown].rotate_right(1);
            }
        }
        failures
    }

    fn role(&self, failure: &ExplainedFailure) -> Role {
        if failure.is_todo() {
            return Role::Todo;
        }
        // An exercise's tests are independent, and those with the smallest inputs come first.
        if !self.of_project {
            return Role::Ordinary;
        }
        if failure.is(FailureKind::WrongPort) {
            return Role::WrongPort;
        }

        match &failure.trace {
            Some(trace) if trace.is_located_error() => Role::Crash,
            Some(trace) if trace.frame.is_some() => Role::Located,
            _ => Role::Ordinary,
        }
    }

    /// Ranks a stage's test by its stage and by the last rule that it needs, because later rules build on
    /// earlier ones. A test that names no rule comes after the others.
    fn last_rule(&self, failure: &ExplainedFailure) -> Option<(usize, u32)> {
        if !self.of_project {
            return None;
        }
        let Some(rules) = &failure.rules else {
            return Some((usize::MAX, 0));
        };

        let is_in_stage =
            |other: &ExplainedFailure| other.rules.iter().any(|it| it.path == rules.path);
        let stage = self.failures.iter().position(is_in_stage)?;
        Some((stage, *rules.numbers.iter().max()?))
    }
}

/// Ranks a stage's test by how well it isolates the mistake: it checks few rules, and many other
/// `failures` are about them too. Until some test of its part passes, the tests keep their order,
/// which says where to begin.
fn vagueness(
    failure: &ExplainedFailure,
    failures: &[&ExplainedFailure],
) -> (usize, Reverse<usize>) {
    let Some(rules) = &failure.rules else {
        return (usize::MAX, Reverse(0));
    };

    let others = failures.iter().filter_map(|it| it.rules.as_ref());
    let related = others.filter(|other| other.numbers.iter().any(|it| rules.numbers.contains(it)));
    (rules.numbers.len(), Reverse(related.count()))
}

#[cfg(test)]
mod tests {
    use backlings_judge::{Failure, Verdict};

    use super::*;
    use crate::{Frame, RuleReference, Trace, TraceKind};

    fn located_error() -> Trace {
        Trace {
            kind: TraceKind::Error,
            summary: "Address already in use".into(),
            frame: Some(Frame {
                path: "projects/chat/src/main.rs".into(),
                line: 7,
                code: "bind().unwrap()".into(),
            }),
        }
    }

    fn with_failures(verdict: Verdict, failures: Vec<ExplainedFailure>) -> Explained {
        let mut explained = Explained::from(verdict);
        explained.failures = failures;
        explained
    }

    fn stage() -> Verdict {
        Verdict {
            of_project: true,
            ..Verdict::default()
        }
    }

    fn order(verdict: Verdict) -> String {
        let failure = |test: &str, message: &str| {
            ExplainedFailure::from(Failure {
                test: test.into(),
                message: message.into(),
                ..Failure::default()
            })
        };
        let mut crash = failure("crash", "the service exited with status 101");
        crash.trace = Some(located_error());
        let mut hang = failure("hang", "backend b must get a probe");
        hang.trace = crash.trace.clone();
        hang.trace.as_mut().unwrap().kind = TraceKind::Hang;
        let mut port = failure("port", "it listens on 7878");
        port.failure.facts.kinds.insert(FailureKind::WrongPort);

        let failures = vec![
            failure("todo", "not yet implemented"),
            failure("refused", "connection refused"),
            failure(
                "host",
                "it listens on ::1, but it has to listen on the address in HOST",
            ),
            hang,
            crash,
            port,
        ];
        let verdict = with_failures(verdict, failures);

        let failures = verdict.failures_in_order();
        assert_eq!(verdict.first_failure(), Some(failures[0]));
        Vec::from_iter(failures.iter().map(|it| it.test.as_str())).join(" ")
    }

    #[test]
    fn in_a_stage_a_cause_comes_before_its_symptoms() {
        assert_eq!(order(stage()), "port crash hang refused host todo");
    }

    fn failure(test: &str, numbers: Vec<u32>) -> ExplainedFailure {
        let mut failure = ExplainedFailure::default();
        failure.failure.test = test.into();
        failure.rules = Some(RuleReference {
            numbers,
            path: "README.md".into(),
        });
        failure
    }

    #[test]
    fn the_lowest_rule_leads_even_if_a_later_one_has_a_crash() {
        let mut crash = failure("restart", vec![2, 5]);
        crash.trace = Some(located_error());
        let failures = vec![crash, failure("split", vec![3]), failure("echo", vec![2])];
        let verdict = with_failures(stage(), failures);

        let tests = Vec::from_iter(verdict.failures_in_order().into_iter().map(|it| &it.test));
        assert_eq!(tests, ["echo", "split", "restart"]);
    }

    #[test]
    fn the_test_that_isolates_the_broken_rule_leads_once_its_part_is_begun() {
        let parts = r#"[{"title": "A", "tests": ["old"]}, {"title": "B", "tests": ["*"]}]"#;
        let first_failure = |passed: &str| {
            let verdict = Verdict {
                parts: serde_json::from_str(parts).unwrap(),
                passed: vec![passed.into()],
                ..stage()
            };
            let failures = vec![
                failure("broad", vec![2, 3]),
                failure("unrelated", vec![5]),
                failure("narrow", vec![3]),
            ];
            with_failures(verdict, failures)
                .first_failure()
                .unwrap()
                .test
                .clone()
        };

        assert_eq!(first_failure("old"), "broad");
        assert_eq!(first_failure("new"), "narrow");
    }

    #[test]
    fn only_a_crash_or_a_wrong_port_replaces_the_failure_that_was_shown() {
        let verdict = Verdict {
            first_shown: Some("shown".into()),
            ..stage()
        };
        let failures = vec![failure("basic", vec![1]), failure("shown", vec![2])];
        let mut verdict = with_failures(verdict, failures);
        assert_eq!(verdict.first_failure().unwrap().test, "shown");

        verdict.failures[0].trace = Some(located_error());
        assert_eq!(verdict.first_failure().unwrap().test, "basic");

        verdict.failures[1].trace = Some(located_error());
        assert_eq!(verdict.first_failure().unwrap().test, "shown");
    }

    #[test]
    fn an_exercise_keeps_the_order_of_its_tests() {
        assert_eq!(
            order(Verdict::default()),
            "refused host hang crash port todo"
        );
    }
}
