//! Decides in which order a project's tests start, and when the learner has seen enough.
//!
//! The tests that failed last time come first, then those of the open part, and then those of the earlier
//! parts. Each group keeps the order of `tests.rs`.

use backlings_course::Parts;

use crate::TestPlan;

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
enum State {
    Pending,
    Running,
    Passed,
    Failed,
}

/// The groups of tests, in the order in which they start.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
enum Priority {
    FailedLastTime,
    OpenPart,
    EarlierPart,
    LaterPart,
}

struct Test {
    name: String,
    /// An exercise without parts is all part 1.
    part: usize,
    priority: Priority,
    state: State,
}

impl Test {
    fn is_finished(&self) -> bool {
        matches!(self.state, State::Passed | State::Failed)
    }
}

pub(super) struct Schedule {
    tests: Vec<Test>,
    open_part: usize,
    parts_passed_before: usize,
}

impl Schedule {
    /// Orders `tests`, which are named as in a verdict.
    pub(super) fn new(tests: Vec<String>, parts: &Parts, plan: &TestPlan) -> Self {
        let part_of = |test: &String| parts.of_test(test).unwrap_or(1);
        let last_part = tests.iter().map(part_of).max().unwrap_or(1);
        let first_part = tests.iter().map(part_of).min().unwrap_or(1);
        let open_part = plan.open_part.unwrap_or(last_part);
        let open_part = open_part.clamp(first_part, last_part);

        let mut tests = Vec::from_iter(tests.into_iter().map(|name| {
            let part = part_of(&name);
            let priority = if part > open_part {
                Priority::LaterPart
            } else if plan.first.contains(&name) {
                Priority::FailedLastTime
            } else if part == open_part {
                Priority::OpenPart
            } else {
                Priority::EarlierPart
            };
            Test {
                name,
                part,
                priority,
                state: State::Pending,
            }
        }));
        tests.sort_by_key(|test| test.priority);

        Self {
            tests,
            open_part,
            parts_passed_before: plan.parts_passed_before,
        }
    }

    pub(super) fn names(&self) -> impl Iterator<Item = &str> {
        self.tests.iter().map(|test| test.name.as_str())
    }

    /// Returns the tests that have started and not finished, in order.
    pub(super) fn running(&self) -> impl Iterator<Item = &str> {
        let running = self.tests.iter().filter(|it| it.state == State::Running);
        running.map(|test| test.name.as_str())
    }

    pub(super) fn is_running(&self, name: &str) -> bool {
        self.running().any(|test| test == name)
    }

    /// Marks the next test as running, and returns its name.
    pub(super) fn start_next(&mut self) -> Option<&str> {
        let is_next = |test: &Test| test.state == State::Pending && self.is_needed(test);
        let index = self.tests.iter().position(is_next)?;

        let test = &mut self.tests[index];
        test.state = State::Running;
        Some(&test.name)
    }

    pub(super) fn finish(&mut self, name: &str, has_passed: bool) {
        if let Some(test) = self.tests.iter_mut().find(|test| test.name == name) {
            test.state = if has_passed {
                State::Passed
            } else {
                State::Failed
            };
        }
    }

    /// Returns the first failure in the order, once no test before it can still fail.
    pub(super) fn first_failure(&self) -> Option<&str> {
        let mut needed = self.tests.iter().filter(|test| self.is_needed(test));
        let first = needed.find(|it| it.state != State::Passed)?;
        (first.state == State::Failed).then_some(&first.name)
    }

    /// Returns the open part's number while it has passed for the first time and other tests remain.
    pub(super) fn passed_open_part(&self) -> Option<usize> {
        let mut own = self
            .tests
            .iter()
            .filter(|it| it.priority <= Priority::OpenPart);
        let has_passed = own.all(|test| test.state == State::Passed);

        let is_news = self.open_part > self.parts_passed_before && self.failing_part().is_none();
        let has_earlier_tests = self
            .tests
            .iter()
            .any(|it| it.priority == Priority::EarlierPart && !it.is_finished());
        (has_passed && is_news && has_earlier_tests).then_some(self.open_part)
    }

    /// Returns whether tests remain, but their results would change nothing.
    pub(super) fn can_end_early(&self) -> bool {
        let mut remaining = self.tests.iter().filter(|it| !it.is_finished()).peekable();
        remaining.peek().is_some() && !remaining.any(|test| self.is_needed(test))
    }

    /// Returns how many of the tests that the verdict needs have finished, and their total.
    pub(super) fn progress(&self) -> (usize, usize) {
        let needed = Vec::from_iter(self.tests.iter().filter(|test| self.is_needed(test)));
        let done = needed.iter().filter(|test| test.is_finished()).count();
        (done, needed.len())
    }

    fn failing_part(&self) -> Option<usize> {
        let failed = self.tests.iter().filter(|it| it.state == State::Failed);
        failed.map(|test| test.part).min()
    }

    /// After a failure, the earlier parts only matter if one of them is about to pass for the first time.
    fn is_needed(&self, test: &Test) -> bool {
        match self.failing_part() {
            None => true,
            Some(failing) if failing > self.parts_passed_before + 1 => test.part <= failing,
            Some(failing) => test.part == failing,
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    /// Returns the schedule of a learner at part 2, whose tests are in this order in the file.
    fn schedule(failed_last_time: &[&str], tests: &[&str]) -> Schedule {
        let parts = r#"[{"title": "A", "tests": ["a*"]}, {"title": "B", "tests": ["b*"]},
                        {"title": "C", "tests": ["c*"]}]"#;
        let plan = TestPlan {
            first: failed_last_time.iter().map(ToString::to_string).collect(),
            open_part: Some(2),
            parts_passed_before: 1,
            ..TestPlan::interactive(None, false)
        };
        let tests = tests.iter().map(ToString::to_string).collect();
        Schedule::new(tests, &serde_json::from_str(parts).unwrap(), &plan)
    }

    fn start_all(schedule: &mut Schedule) -> Vec<String> {
        std::iter::from_fn(|| schedule.start_next().map(String::from)).collect()
    }

    #[test]
    fn the_last_failure_starts_first_and_the_earlier_parts_last() {
        let mut schedule = schedule(&["b1", "c1"], &["c1", "a2", "a1", "b3", "b1", "b2"]);
        assert_eq!(
            start_all(&mut schedule),
            ["b1", "b3", "b2", "a2", "a1", "c1"]
        );
    }

    #[test]
    fn a_failure_waits_for_the_tests_before_it_and_ends_with_its_part() {
        let mut schedule = schedule(&[], &["a1", "b1", "b2", "b3"]);
        schedule.start_next();
        schedule.start_next();

        schedule.finish("b2", false);
        assert_eq!(schedule.first_failure(), None);
        schedule.finish("b1", true);
        assert_eq!(schedule.first_failure(), Some("b2"));
        assert_eq!(schedule.progress(), (2, 3));

        assert_eq!(start_all(&mut schedule), ["b3"]);
        assert!(!schedule.can_end_early());
        schedule.finish("b3", true);
        assert!(schedule.can_end_early());
    }

    #[test]
    fn an_earlier_parts_failure_takes_over() {
        let mut schedule = schedule(&[], &["a1", "a2", "b1"]);
        schedule.start_next();
        schedule.start_next();

        schedule.finish("a1", false);

        assert_eq!(schedule.first_failure(), Some("a1"));
        assert_eq!(start_all(&mut schedule), ["a2"]);
        schedule.finish("a2", true);
        assert!(schedule.can_end_early());
    }

    #[test]
    fn the_open_part_passes_once_the_last_failure_is_fixed_too() {
        let mut schedule = schedule(&["a2"], &["a1", "a2", "b1"]);
        start_all(&mut schedule);

        schedule.finish("b1", true);
        assert_eq!(schedule.passed_open_part(), None);
        schedule.finish("a2", true);
        assert_eq!(schedule.passed_open_part(), Some(2));

        schedule.finish("a1", true);
        assert!(!schedule.can_end_early());
    }

    #[test]
    fn a_later_failure_leaves_no_gap_in_a_first_pass() {
        let mut schedule = schedule(&[], &["a1", "b1", "c1"]);
        start_all(&mut schedule);

        schedule.finish("c1", false);
        schedule.finish("b1", true);

        assert!(!schedule.can_end_early());
    }
}
