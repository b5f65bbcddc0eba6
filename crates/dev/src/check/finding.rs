//! The problems that `dev check` reports, and the rules they violate.

use std::fmt;

use backlings_course::{Course, HouseRule};
use serde::{Deserialize, Serialize};

/// The rule that a finding violates.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum Rule {
    /// `exercise.toml` is incomplete or invalid.
    Metadata,
    /// A file is missing or unexpected.
    Files,
    /// The problem statement has the wrong length or differs between stub and solution.
    Header,
    /// The stub's steps are missing or misnumbered.
    Steps,
    /// There are too few or too many hints, or one is too short.
    Hints,
    /// A term is needed before it is explained.
    Terms,
    /// A README or `after.md` is too short.
    Words,
    /// A source file has long lines, is badly formatted or doesn't end with the required lines.
    Layout,
    /// Clippy reports a warning.
    Clippy,
    /// The tests that the judge expects differ from those that run, or the tests depend on the
    /// learner's imports.
    Tests,
    /// The stub does not fail as expected.
    Stub,
    /// The solution does not pass cleanly.
    Solution,
    /// A wrong answer does not fail as expected.
    Wrong,
    /// The judged outcomes differ from the verification record.
    Signatures,
    /// The verification record is missing or outdated.
    Record,
    /// The judge and `cargo test` disagree.
    Agreement,
    /// An environment error prevented a check from running.
    Environment,
    /// A figure has no alt text or is too wide.
    Figures,
    /// A command can't be pasted into zsh, or can change something that isn't the course's. Only the
    /// official course has this rule.
    Commands,
}

/// Writes the same name as in JSON.
impl fmt::Display for Rule {
    fn fmt(&self, formatter: &mut fmt::Formatter<'_>) -> fmt::Result {
        self.serialize(formatter)
    }
}

/// A problem that the author needs to fix.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
pub struct Finding {
    /// The rule that was violated.
    pub rule: Rule,
    /// The path relative to the course directory, with a `:line` suffix if the line is known.
    pub place: String,
    /// What is wrong and how to fix it.
    pub what: String,
    /// The house rule that enables this finding. If `None`, it applies to every course.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub house_rule: Option<HouseRule>,
}

impl Rule {
    /// Returns a finding for each error in one place.
    pub(super) fn findings(self, place: &str, errors: Vec<String>) -> Vec<Finding> {
        let finding = |error| Finding::new(self, place, error);
        errors.into_iter().map(finding).collect()
    }
}

impl Finding {
    /// Creates a finding with the default house rule for `rule`.
    pub fn new(rule: Rule, place: impl Into<String>, what: impl Into<String>) -> Self {
        Self {
            rule,
            place: place.into(),
            what: what.into(),
            house_rule: match rule {
                Rule::Header | Rule::Words => Some(HouseRule::Texts),
                Rule::Steps => Some(HouseRule::Steps),
                Rule::Hints => Some(HouseRule::Hints),
                Rule::Terms => Some(HouseRule::Terms),
                Rule::Layout | Rule::Clippy => Some(HouseRule::Style),
                _ => None,
            },
        }
    }

    /// Restricts the finding to courses that enable this house rule.
    pub(super) fn under(mut self, rule: HouseRule) -> Self {
        self.house_rule = Some(rule);
        self
    }

    /// Returns whether the finding applies to `course`.
    pub(super) fn counts(&self, course: &Course) -> bool {
        self.house_rule.is_none_or(|rule| course.enforces(rule))
    }
}
