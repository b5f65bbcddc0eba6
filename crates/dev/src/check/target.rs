//! The targets that are verified for each exercise, and their results.

use std::collections::{BTreeMap, BTreeSet};

use backlings_course::{ExpectedFailure, File};
use backlings_judge::Verdict;
use serde::{Deserialize, Serialize};

use super::finding::{Finding, Rule};
use super::stable_messages::StableMessages;

/// A part of an exercise that is verified independently. A wrong answer serializes as its file
/// name.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
#[serde(into = "String", from = "String")]
pub enum TargetKind {
    /// The stub, which must fail the tests.
    Stub,
    /// The solution, which must pass the tests.
    Solution,
    /// The style check, in which rustfmt and Clippy must report no problems.
    Lints,
    /// The solution with the prelude's names shadowed, which must still pass.
    Names,
    /// The wrong answer with this name, which must fail the tests.
    Wrong(String),
}

impl From<TargetKind> for String {
    fn from(kind: TargetKind) -> Self {
        match kind {
            TargetKind::Stub => "stub".into(),
            TargetKind::Solution => "solution".into(),
            TargetKind::Lints => "lints".into(),
            TargetKind::Names => "names".into(),
            TargetKind::Wrong(name) => format!("{name}.diff"),
        }
    }
}

impl From<String> for TargetKind {
    fn from(name: String) -> Self {
        match name.as_str() {
            "stub" => Self::Stub,
            "solution" => Self::Solution,
            "lints" => Self::Lints,
            "names" => Self::Names,
            name => Self::Wrong(name.trim_end_matches(".diff").to_string()),
        }
    }
}

/// The result of judging a target.
#[derive(Clone, Debug, Default, Serialize, Deserialize)]
pub struct TargetResult {
    /// A hash of all inputs.
    pub(super) key: String,
    /// The verdict and the failing tests.
    #[serde(rename = "ended")]
    pub(super) outcome: ExpectedFailure,
    pub(super) messages: StableMessages,
    /// The hashes of the messages that at least one run printed.
    #[serde(default)]
    pub(super) all_messages: BTreeSet<String>,
    pub(super) findings: Vec<Finding>,
    /// Whether `cargo test` gave the same result.
    pub(super) cargo: bool,
    /// The number of times the target was run.
    pub(super) runs: u32,
    /// The fastest test run, in milliseconds.
    pub(super) run_ms: Option<u64>,
    /// The compile time plus the test time of the latest run, in milliseconds.
    pub(super) verdict_ms: Option<u64>,
    /// Whether the tests used so much CPU time here that they may time out on a slower machine.
    #[serde(default)]
    pub(super) near_limit: bool,
}

impl TargetResult {
    /// Summarizes the runs of a target, without a key or findings. The first run decides the outcome.
    pub(super) fn of_runs(verdicts: &[Verdict]) -> Option<Self> {
        let messages_by_test = verdicts.iter().flat_map(Verdict::message_hashes);
        Some(Self {
            outcome: verdicts.first()?.failure_summary(),
            messages: StableMessages::of(verdicts),
            all_messages: messages_by_test.flat_map(|(_, hashes)| hashes).collect(),
            runs: u32::try_from(verdicts.len()).ok()?,
            ..Self::default()
        })
    }

    /// Returns whether the result can be reused, which is not the case after an environment error.
    pub(super) fn is_reusable(&self) -> bool {
        let reusable = |finding: &Finding| finding.rule != Rule::Environment;
        self.findings.iter().all(reusable)
    }

    /// Records the result of comparing the judge with the language's own test command.
    pub(super) fn set_parity(&mut self, mismatch: Option<Finding>) {
        self.findings.retain(|known| known.rule != Rule::Agreement);
        self.cargo = mismatch.is_none();
        self.findings.extend(mismatch);
    }

    /// Merges in an earlier result for the same target, so that a flaky failure stays reported
    /// until the solution changes or `restart` is set.
    pub(super) fn merge(&mut self, before: Self, target: &Target, restart: bool) {
        if before.key != self.key {
            return;
        }
        self.cargo |= before.cargo && before.outcome.agrees(&self.outcome, false);
        if target.kind == TargetKind::Solution && !restart {
            self.runs = self.runs.max(before.runs);
            self.run_ms = self.run_ms.into_iter().chain(before.run_ms).min();
            self.findings.extend(before.findings);
            self.findings.sort();
            self.findings.dedup();
        }
    }
}

/// An exercise's results by target.
pub type TargetResults = BTreeMap<TargetKind, TargetResult>;

/// A target with its current files.
pub(super) struct Target {
    pub(super) kind: TargetKind,
    pub(super) files: Vec<File>,
    pub(super) key: String,
    /// For a stage, a key that also covers the earlier stages' tests.
    pub(super) regression_key: Option<String>,
    /// Whether to judge the target in this run.
    pub(super) scheduled: bool,
}

impl Target {
    /// Returns the hash of the inputs that `outcome` depends on. If one of a stage's own tests fails,
    /// the earlier stages' tests don't run, so changing them doesn't invalidate that result.
    pub(super) fn key(&self, outcome: &ExpectedFailure) -> &str {
        // The name of a regression test starts with that of its stage.
        let fails_own_test = outcome.tests.iter().any(|test| !test.contains("::"));
        match &self.regression_key {
            Some(key) if !fails_own_test && self.kind != TargetKind::Lints => key,
            _ => &self.key,
        }
    }
}
