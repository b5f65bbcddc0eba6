//! Works out which parts of a long exercise a verdict passes.

use crate::{Failure, FailureKind, Verdict, VerdictKind};

impl Verdict {
    /// Returns the number of the part that a test belongs to. The learner's own tests have none.
    pub fn part_of(&self, test: &str) -> Option<usize> {
        if self.of_project && test.contains("::") {
            return self.parts.of_regression_tests();
        }
        let part = self.parts.of_test(test)?;
        // The tests aren't known until the code compiles.
        (self.expected.is_empty() || self.expected.iter().any(|it| it == test)).then_some(part)
    }

    /// Returns whether the service ended before any test could use it.
    pub fn fails_to_start(&self) -> bool {
        let is_early_exit = |failure: &Failure| failure.is(FailureKind::StartupExit);

        self.kind == VerdictKind::TestsFailed
            && self.of_project
            && self.passed.is_empty()
            && self.failures.iter().any(is_early_exit)
    }

    /// Returns the number of the first part that doesn't pass, if all tests were meant to run.
    pub fn failing_part(&self) -> Option<usize> {
        self.failing_part_after(self.parts_passed_before)
    }

    /// Like [`Self::failing_part`], if the learner had passed this many parts before the run.
    pub fn failing_part_after(&self, passed_before: usize) -> Option<usize> {
        if self.parts.is_empty() || self.filter.is_some() || !self.counts() {
            return None;
        }
        // Like a compiler error, this says nothing about the parts that have passed.
        if passed_before > 0 && self.fails_to_start() {
            return None;
        }

        let is_open =
            |test: &&String| !self.passed.contains(test) && !self.is_presumed(test, passed_before);
        let open = self.expected.iter().filter(is_open);
        open.filter_map(|test| self.part_of(test)).min()
    }

    /// Returns the tests that have passed, and those that only have no result because another part's
    /// failure ended the run, although their own part has passed before.
    pub fn presumed_passing(&self) -> Vec<String> {
        let is_presumed = |test: &&String| self.is_presumed(test, self.parts_passed_before);
        let presumed = self.expected.iter().filter(is_presumed);
        self.passed.iter().chain(presumed).cloned().collect()
    }

    fn is_presumed(&self, test: &String, passed_before: usize) -> bool {
        if self.kind != VerdictKind::TestsFailed || self.passed.contains(test) {
            return false;
        }

        let failed = self.failures.iter().filter_map(|it| self.part_of(&it.test));
        match (self.part_of(test), failed.min()) {
            (Some(part), Some(failed)) => part < failed && part <= passed_before,
            _ => false,
        }
    }

    /// Returns the number of parts before the [failing](Self::failing_part) one.
    pub fn passed_parts(&self) -> Option<usize> {
        self.failing_part().map(|number| number - 1)
    }

    /// Returns the failures to work on now, which leaves out those of the later parts.
    pub fn current_failures(&self) -> impl Iterator<Item = &Failure> {
        self.current_among(&self.failures)
    }

    /// Like [`Self::current_failures`], for another list of this run's failures.
    pub fn current_among<'a, F: AsRef<Failure>>(
        &self,
        failures: &'a [F],
    ) -> impl Iterator<Item = &'a F> {
        let part = |failure: &F| self.part_of(&failure.as_ref().test);
        // This is after the failing part if a later test's timeout stopped the run.
        let first = failures.iter().filter_map(part).min();
        let shows_all = self.failing_part().is_none();
        failures
            .iter()
            .filter(move |failure| shows_all || part(failure) <= first)
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_service_that_does_not_start_breaks_no_part() {
        let parts = r#"[{"title": "A", "tests": ["a"]}, {"title": "B", "tests": ["b"]}]"#;
        for (kind, broken_part) in [
            (FailureKind::StartupExit, None),
            (FailureKind::Exit, Some(1)),
        ] {
            let mut failure = Failure {
                test: "a".into(),
                ..Failure::default()
            };
            failure.facts.kinds.insert(kind);
            let verdict = Verdict {
                kind: VerdictKind::TestsFailed,
                of_project: true,
                parts: serde_json::from_str(parts).unwrap(),
                parts_passed_before: 1,
                expected: vec!["a".into(), "b".into()],
                failures: vec![failure],
                ..Verdict::default()
            };
            assert_eq!(verdict.failing_part(), broken_part, "{kind:?}");
        }
    }

    #[test]
    fn a_part_that_only_did_not_finish_is_not_broken() {
        let parts = r#"[{"title": "A", "tests": ["a"]}, {"title": "B", "tests": ["b"]}]"#;
        let verdict = Verdict {
            kind: VerdictKind::TestsFailed,
            parts: serde_json::from_str(parts).unwrap(),
            parts_passed_before: 1,
            expected: vec!["a".into(), "b".into()],
            failures: vec![Failure {
                test: "b".into(),
                ..Failure::default()
            }],
            ..Verdict::default()
        };

        assert_eq!(verdict.failing_part(), Some(2));
        assert_eq!(verdict.presumed_passing(), ["a"]);

        let first_attempt = Verdict {
            parts_passed_before: 0,
            ..verdict
        };
        assert_eq!(first_attempt.passed_parts(), Some(0));
    }
}
