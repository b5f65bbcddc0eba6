//! Tells a failure message that has changed from one that differs in every run, for example because
//! it prints a hash map.

use std::collections::{BTreeMap, BTreeSet};

use backlings_course::ExpectedFailure;
use backlings_judge::Verdict;
use serde::{Deserialize, Serialize};

/// How many runs must print the same new message before it counts as changed.
pub(super) const CONFIRMING_RUNS: u32 = 5;

/// The hashes of the failure messages that were the same in every run of a target, by test.
#[derive(Clone, Debug, Default, Serialize, Deserialize)]
pub(super) struct StableMessages(pub(super) BTreeMap<String, BTreeSet<String>>);

impl StableMessages {
    pub(super) fn of(verdicts: &[Verdict]) -> Self {
        let mut runs = verdicts.iter().map(Verdict::message_hashes);
        let mut stable = runs.next().unwrap_or_default();
        for run in runs {
            stable.retain(|test, hashes| run.get(test) == Some(hashes));
        }
        Self(stable)
    }

    /// Returns the tests whose messages differ from the recorded ones.
    pub(super) fn changed_since<'a>(&self, recorded: &'a ExpectedFailure) -> Vec<&'a str> {
        let mut changed = Vec::new();
        for (test, hash) in &recorded.messages {
            if self.0.get(test).is_some_and(|now| !now.contains(hash)) {
                changed.push(test.as_str());
            }
        }
        changed
    }
}

#[cfg(test)]
mod tests {
    use backlings_course::ContentHash;
    use backlings_judge::{Failure, VerdictKind};

    use super::*;

    fn run(message: &str) -> Verdict {
        Verdict {
            kind: VerdictKind::TestsFailed,
            expected: vec!["a".into()],
            failures: vec![Failure {
                test: "a".into(),
                message: message.into(),
                ..Failure::default()
            }],
            ..Verdict::empty("x", ContentHash::default())
        }
    }

    fn has_changed(recorded: &Verdict, runs: &[Verdict]) -> bool {
        let recorded = recorded.failure_summary();
        !StableMessages::of(runs).changed_since(&recorded).is_empty()
    }

    #[test]
    fn a_message_has_changed_only_if_every_run_agrees_on_the_new_one() {
        let recorded = run("actual: 1");
        let reworded = run("got: 1");

        assert!(has_changed(
            &recorded,
            &[reworded.clone(), reworded.clone()]
        ));
        assert!(!has_changed(&recorded, &[reworded.clone(), run("got: 2")]));
        assert!(!has_changed(&recorded, &[reworded, recorded.clone()]));
    }

    #[test]
    fn a_record_may_lack_what_followed_the_panic() {
        let runs = [run("actual: 1\nwhile testing: f(0)")];

        assert!(!has_changed(&run("actual: 1"), &runs));
        assert!(has_changed(&run("got: 1"), &runs));
    }
}
