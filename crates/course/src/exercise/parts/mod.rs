//! The ordered parts of a long exercise, each of which has its own tests.

pub(crate) mod divisions;
pub(crate) mod practical;

use std::collections::BTreeSet;
use std::fmt;
use std::ops::Deref;

use borsh::{BorshDeserialize, BorshSerialize};
use serde::Deserialize;

use crate::names;

/// A `[[part]]` table in `exercise.toml`.
#[derive(Clone, Debug, PartialEq, Eq, Deserialize, BorshSerialize, BorshDeserialize)]
#[serde(deny_unknown_fields)]
pub struct Part {
    /// What the learner builds in this part.
    pub title: String,
    /// Its share of the exercise's estimate.
    pub minutes: Option<u32>,
    /// One sentence that says what works once the part passes.
    pub goal: Option<String>,
    /// One line of Markdown that says how to see the part work, for when it has passed.
    pub try_it: Option<String>,
    /// The titles of the statement's sections that its rules rely on, such as "Example".
    #[serde(default)]
    pub sections: Vec<String>,
    /// The text of the heading at which the exercise's chapter opens while this part is current.
    pub chapter_section: Option<String>,
    /// The stub's steps that it consists of, unless its title names them.
    #[serde(default)]
    pub steps: BTreeSet<u32>,
    /// The names of its tests, where a final `*` matches any ending. A stage's last part may have
    /// none, and then consists of the earlier stages' tests.
    #[serde(default)]
    pub tests: Vec<String>,
}

/// An exercise's parts, which are numbered from 1. Most exercises have none.
#[derive(Clone, Debug, Default, PartialEq, Eq, Deserialize, BorshSerialize, BorshDeserialize)]
#[serde(transparent)]
pub struct Parts(pub(crate) Vec<Part>);

/// Formats the title, followed by the minutes if it has any.
impl fmt::Display for Part {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self.minutes {
            Some(minutes) => write!(f, "{}, {minutes} min", self.title),
            None => f.write_str(&self.title),
        }
    }
}

impl Deref for Parts {
    type Target = [Part];

    fn deref(&self) -> &[Part] {
        &self.0
    }
}

impl Parts {
    /// Whether each part is a step of its own. Without their minutes, the exercise is one step.
    pub fn are_steps(&self) -> bool {
        !self.is_empty() && self.iter().all(|it| it.minutes.is_some())
    }

    /// Returns the number of the part that has one of the exercise's own tests.
    pub fn of_test(&self, test: &str) -> Option<usize> {
        self.best_match(test).map(|(number, _)| number)
    }

    /// Returns the number of the part that consists of the earlier stages' tests.
    pub fn of_regression_tests(&self) -> Option<usize> {
        self.last()?.tests.is_empty().then_some(self.len())
    }

    /// Returns each pattern with the number of its part.
    fn patterns(&self) -> impl Iterator<Item = (usize, &str)> {
        let numbered = self.iter().zip(1..);
        numbered.flat_map(|(part, number)| part.tests.iter().map(move |it| (number, it.as_str())))
    }

    /// Returns the most specific pattern that matches a test.
    fn best_match(&self, test: &str) -> Option<(usize, &str)> {
        let name = test.rsplit("::").next().unwrap_or(test);
        let matches = |pattern: &str| match pattern.strip_suffix('*') {
            Some(prefix) => name.starts_with(prefix),
            None => name == pattern,
        };
        let matching = self.patterns().filter(|(_, pattern)| matches(pattern));
        matching.max_by_key(|(_, pattern)| (*pattern == name, pattern.len()))
    }

    /// Says what keeps the parts from dividing the exercise's `estimate` among them.
    pub fn minutes_error(&self, estimate: u32) -> Option<String> {
        let minutes = self.iter().filter_map(|part| part.minutes.map(u64::from));
        let sum = minutes.reduce(|sum, minutes| sum + minutes)?;

        if self.iter().any(|part| part.minutes.unwrap_or(0) == 0) {
            return Some("give every part a positive number of `minutes`, or give none any".into());
        }
        if sum != u64::from(estimate) {
            return Some(format!(
                "the parts' `minutes` add up to {sum}, but the exercise has {estimate}"
            ));
        }
        None
    }

    /// Says what keeps the parts from dividing `tests` among them.
    pub fn errors(&self, tests: &[String], has_regression_tests: bool) -> Vec<String> {
        let mut errors = Vec::new();
        for (part, number) in self.iter().zip(1..) {
            if part.title.trim().is_empty() {
                errors.push(format!("part {number} needs a `title`"));
            }

            if let Some(try_it) = &part.try_it
                && try_it.trim().lines().count() != 1
            {
                errors.push(format!("`try_it` of part {number} must be one line"));
            }

            // The last part may consist of the earlier stages' tests alone.
            let may_have_no_tests = has_regression_tests && number == self.len();
            if part.tests.is_empty() && !may_have_no_tests {
                errors.push(format!("part {number} needs `tests`"));
            }
        }

        let used_patterns: Vec<_> = tests
            .iter()
            .filter_map(|test| self.best_match(test))
            .collect();
        let unused_patterns = self
            .patterns()
            .filter(|pattern| !used_patterns.contains(pattern));
        for (number, pattern) in unused_patterns {
            let test_names = tests
                .iter()
                .map(String::as_str)
                .filter(|test| *test != pattern);
            errors.push(format!(
                "\"{pattern}\" in part {number} matches no test, or only those listed elsewhere{}",
                names::hint(pattern, test_names)
            ));
        }

        if !self.is_empty() {
            let unlisted_tests = tests.iter().filter(|test| self.of_test(test).is_none());
            errors.extend(unlisted_tests.map(|test| format!("add the test \"{test}\" to a part")));
        }
        errors
    }
}
