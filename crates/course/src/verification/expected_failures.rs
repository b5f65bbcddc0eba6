//! Records how the stub and each wrong answer fail, so that a learner's code can be matched to a
//! known mistake.

use std::collections::BTreeMap;

use serde::{Deserialize, Serialize};

use crate::{Language, WrongAnswer};

/// How a stub or a wrong answer fails.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct ExpectedFailure {
    /// The verdict's name, as it appears in JSON output.
    pub verdict: String,
    /// The failing tests, sorted and without the `tests::` prefix. Empty for verdicts where the set
    /// of failing tests isn't deterministic.
    pub tests: Vec<String>,
    /// Digests of the failure messages. Empty in records from earlier releases.
    #[serde(default, skip_serializing_if = "BTreeMap::is_empty")]
    pub messages: Messages,
}

/// Digests of failure messages, keyed by test name.
pub type Messages = BTreeMap<String, String>;

impl ExpectedFailure {
    /// Creates a record from a verdict's name and its failing tests, in any order.
    pub fn new(verdict: &str, mut tests: Vec<String>) -> Self {
        if !DETERMINISTIC_VERDICTS.contains(&verdict) {
            tests.clear();
        }
        tests.sort();
        tests.dedup();
        Self {
            verdict: verdict.to_string(),
            tests,
            messages: Messages::new(),
        }
    }

    /// Attaches failure messages, ignoring those of tests that aren't in the record.
    #[must_use]
    pub fn with_messages(mut self, messages: Messages) -> Self {
        self.messages = messages;
        self.messages.retain(|test, _| self.tests.contains(test));
        self
    }

    /// Returns whether two runs have the same verdict and the same failing tests, regardless of
    /// their messages. If the exercise's outcome `varies`, one failing test in common is enough.
    pub fn agrees(&self, other: &Self, varies: bool) -> bool {
        let overlap = || self.tests.iter().any(|test| other.tests.contains(test));
        self.verdict == other.verdict && (self.tests == other.tests || (varies && overlap()))
    }

    /// Returns whether every recorded message also occurs in `seen`. If not, the same tests may
    /// have failed for a different reason.
    fn messages_match(&self, seen: &Self) -> bool {
        let same = |(test, message)| seen.messages.get(test) == Some(message);
        self.messages.iter().all(same)
    }

    /// Returns whether most of the tests that fail in either run fail in both, with the same message.
    fn resembles(&self, seen: &Self) -> bool {
        let is_same =
            |&(test, message): &(&String, &String)| seen.messages.get(test) == Some(message);
        let same = self.messages.iter().filter(is_same).count();
        let only_seen = seen.tests.iter().filter(|test| !self.tests.contains(test));
        self.verdict == seen.verdict && 2 * same > self.tests.len() + only_seen.count()
    }
}

/// The expected failures of an exercise's stub and wrong answers.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct ExpectedFailures {
    /// How the unmodified stub fails.
    pub stub: ExpectedFailure,
    /// How each wrong answer fails, keyed by name.
    #[serde(default)]
    pub wrong: BTreeMap<String, ExpectedFailure>,
}

/// The verdicts for which wrong answers can be told apart by the tests they fail. With any other
/// verdict, which tests fail depends on resource limits and timing.
const DETERMINISTIC_VERDICTS: [&str; 3] = ["tests_failed", "crashed", "out_of_memory"];

impl ExpectedFailures {
    /// Keeps the wrong answers whose hints suit a project in `language`. One that was written for
    /// the language replaces a general one that fails in the same way.
    #[must_use]
    pub fn for_language(&self, language: Option<Language>) -> Self {
        let is_own = |name: &str| language.is_some() && WrongAnswer::language(name) == language;
        let is_replaced = |failure: &ExpectedFailure| {
            let mut all = self.wrong.iter();
            all.any(|(name, other)| is_own(name) && other == failure)
        };
        let mut kept = self.clone();
        kept.wrong.retain(|name, failure| {
            is_own(name) || (WrongAnswer::language(name).is_none() && !is_replaced(failure))
        });
        kept
    }

    /// Returns whether the wrong answer `name` can't be told from the stub.
    pub fn fails_like_stub(&self, name: &str) -> bool {
        self.wrong.get(name).is_some_and(|own| {
            self.is_like_stub(own) || (own.tests == self.stub.tests && own.messages.is_empty())
        })
    }

    fn is_like_stub(&self, seen: &ExpectedFailure) -> bool {
        let stub = &self.stub;
        seen.tests == stub.tests && !stub.messages.is_empty() && stub.messages_match(seen)
    }

    /// Returns the name of the wrong answer that fails the same tests as `seen`, with the same
    /// messages.
    ///
    /// Returns `None` if a hint could be misleading: several wrong answers match, the stub fails
    /// with the same messages, or no messages were recorded and the stub fails the same tests.
    pub fn recognize(&self, seen: &ExpectedFailure) -> Option<&str> {
        if self.is_like_stub(seen) {
            return None;
        }

        let fails_stubs_tests = seen.tests == self.stub.tests;
        let mut matching = self.wrong.iter().filter(|(_, known)| {
            !seen.tests.is_empty()
                && known.agrees(seen, false)
                && known.messages_match(seen)
                && !(fails_stubs_tests && known.messages.is_empty())
        });
        match (matching.next(), matching.next()) {
            (Some((name, _)), None) => Some(name),
            _ => None,
        }
    }

    /// Like [`Self::recognize`], for an exercise whose failures vary between runs. It is enough that
    /// most of them match, as long as that is true of only one wrong answer.
    pub fn recognize_similar(&self, seen: &ExpectedFailure) -> Option<&str> {
        let mut similar = self.wrong.iter().filter(|(_, known)| known.resembles(seen));
        match (similar.next(), similar.next()) {
            (Some((name, _)), None) if !self.stub.resembles(seen) => Some(name),
            _ => None,
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn failure(verdict: &str, tests: &[&str]) -> ExpectedFailure {
        ExpectedFailure::new(verdict, tests.iter().map(|test| (*test).into()).collect())
    }

    fn known() -> ExpectedFailures {
        ExpectedFailures {
            stub: failure("tests_failed", &["a", "b", "c"]),
            wrong: [
                ("one", failure("tests_failed", &["a"])),
                ("two", failure("tests_failed", &["a", "b"])),
                ("too", failure("tests_failed", &["b", "a"])),
                ("all", failure("tests_failed", &["a", "b", "c"])),
                ("deep", failure("crashed", &["c"])),
                ("slow", failure("timed_out", &["b"])),
            ]
            .map(|(name, failure)| (name.to_string(), failure))
            .into(),
        }
    }

    #[test]
    fn unique_match_is_recognized() {
        let seen = |verdict, tests: &[&str]| {
            known()
                .recognize(&failure(verdict, tests))
                .map(str::to_string)
        };
        assert_eq!(seen("tests_failed", &["a"]).as_deref(), Some("one"));
        assert_eq!(seen("crashed", &["c"]).as_deref(), Some("deep"));
        // Two wrong answers fail these tests.
        assert_eq!(seen("tests_failed", &["a", "b"]), None);
        // The stub fails these tests too.
        assert_eq!(seen("tests_failed", &["c", "b", "a"]), None);
        assert_eq!(seen("crashed", &["a"]), None);
        assert_eq!(seen("timed_out", &["b"]), None);
        assert_eq!(seen("tests_failed", &["b"]), None);
        assert_eq!(seen("tests_failed", &[]), None);
    }

    #[test]
    fn same_tests_with_different_messages_do_not_match() {
        let saying = |tests: &[&str], words: &[&str]| {
            let messages = tests.iter().zip(words);
            let messages = messages.map(|(test, word)| (test.to_string(), word.to_string()));
            failure("tests_failed", tests).with_messages(messages.collect())
        };
        let mut failures = known();
        failures.wrong = [
            ("bytes", saying(&["a", "b"], &["1", "2"])),
            ("chars", saying(&["a", "b"], &["1", "3"])),
            ("one", saying(&["a"], &["1"])),
            ("old", failure("tests_failed", &["b"])),
            ("all", saying(&["a", "b", "c"], &["1", "2", "3"])),
        ]
        .map(|(name, failure)| (name.to_string(), failure))
        .into();

        let seen = |tests: &[&str], words: &[&str]| {
            let found = failures.recognize(&saying(tests, words));
            found.unwrap_or_default().to_string()
        };
        assert_eq!(seen(&["a"], &["1"]), "one");
        assert_eq!(seen(&["a"], &["2"]), "");
        assert_eq!(seen(&["a", "b"], &["1", "2"]), "bytes");
        assert_eq!(seen(&["a", "b"], &["1", "3"]), "chars");
        assert_eq!(seen(&["a", "b"], &["4", "5"]), "");
        // This also works when all tests fail, but every message must match.
        assert_eq!(seen(&["a", "b", "c"], &["1", "2", "3"]), "all");
        assert_eq!(seen(&["a", "b", "c"], &["1", "2", "4"]), "");
        // A record without messages.
        assert_eq!(seen(&["b"], &["9"]), "old");
    }

    #[test]
    fn one_common_test_is_enough_when_the_outcome_varies() {
        let known = failure("tests_failed", &["a", "b"]);
        let less = failure("tests_failed", &["b"]);
        let other = failure("tests_failed", &["c"]);
        let dead = failure("crashed", &["a", "b"]);
        assert!(known.agrees(&known, false));
        assert!(known.agrees(&less, true) && less.agrees(&known, true));
        assert!(!known.agrees(&less, false));
        assert!(!known.agrees(&other, true));
        assert!(!known.agrees(&dead, true));
    }

    #[test]
    fn a_varying_run_matches_the_only_wrong_answer_that_shares_most_of_its_failures() {
        // "a1" is the test "a" with the message "1".
        let run = |failures: &str| {
            let pairs = failures
                .split(' ')
                .map(|it| (it[..1].into(), it[1..].into()));
            let messages: Messages = pairs.collect();
            ExpectedFailure::new("tests_failed", messages.keys().cloned().collect())
                .with_messages(messages)
        };
        let wrong = [
            ("one", "a1 b1 c1"),
            ("two", "a2 b2 c2"),
            ("too", "a2 b2 d2"),
            ("stubby", "a0 b0 c0"),
        ];
        let known = ExpectedFailures {
            stub: run("a0 b0 c0 d0"),
            wrong: wrong.map(|(name, it)| (name.into(), run(it))).into(),
        };
        for seen in ["a1 b1", "a1 b1 c9", "a1 b1 c1 d9"] {
            assert_eq!(known.recognize_similar(&run(seen)), Some("one"), "{seen}");
        }
        for seen in ["a1", "a1 b1 d9", "a9 b9 c9", "a2 b2", "a0 b0 c0 d0"] {
            assert_eq!(known.recognize_similar(&run(seen)), None, "{seen}");
        }
    }
}
