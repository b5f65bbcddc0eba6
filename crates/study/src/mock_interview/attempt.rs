//! The result of a design interview: its capacity check and the learner's own score.

use backlings_base::logging::LogError;
use backlings_progress::{StateData, StateFile};
use serde::{Deserialize, Serialize};

use super::{Mock, MockKind};

/// The name of the file that holds the results, next to the interview's record.
const RESULTS: &str = "attempt.toml";

/// One attempt at a design problem.
#[derive(Clone, Debug, Default, PartialEq, Serialize, Deserialize)]
#[serde(default)]
pub struct DesignAttempt {
    /// The directory of the answers, relative to the workspace. Earlier releases kept the answers
    /// in the state directory and didn't record it.
    pub folder: Option<String>,
    /// Whether the interview ended without any answers.
    pub blank: bool,
    /// The number of problems that the capacity check found when the interview ended.
    pub capacity_problems: Option<usize>,
    /// The score that the learner gave their own answer.
    pub self_score: Option<SelfScore>,
}

/// The rubric points that learners found in their own answer.
#[derive(Clone, Copy, Debug, PartialEq, Serialize, Deserialize)]
pub struct SelfScore {
    /// The mid-level points.
    pub mid: Tally,
    /// The senior points.
    pub senior: Tally,
}

/// The score for one level of a rubric.
#[derive(Clone, Copy, Debug, PartialEq, Serialize, Deserialize)]
pub struct Tally {
    /// The number of points covered.
    pub covered: usize,
    /// The number of points in the rubric.
    pub total: usize,
}

impl StateData for DesignAttempt {
    const IS_JSON: bool = false;

    fn merge(&mut self, copy: Self) {
        // Prefer the result of an interview that ended with answers.
        let rank = |one: &Self| (one.capacity_problems.is_some(), !one.blank);
        if rank(&copy) > rank(self) {
            self.blank = copy.blank;
            self.capacity_problems = copy.capacity_problems;
        }
        self.folder = self.folder.take().or(copy.folder);
        self.self_score = self.self_score.or(copy.self_score);
    }
}

impl Mock {
    /// Returns whether this is an interview about the given design problem.
    pub fn is_design(&self, name: &str) -> bool {
        self.kind == MockKind::Design && self.problems.iter().any(|problem| problem.name == name)
    }

    /// Returns the name of a design interview's problem.
    pub fn design_name(&self) -> &str {
        self.problems.first().map_or("", |problem| &problem.name)
    }

    /// Loads the details of a design interview. `Workspace::repair_state` reports a corrupted
    /// file.
    pub fn attempt(&self) -> DesignAttempt {
        let attempt = self.attempt_file().read();
        attempt
            .log_error("reading a design interview's results")
            .flatten()
            .unwrap_or_default()
    }

    pub fn attempt_file(&self) -> StateFile<DesignAttempt> {
        StateFile::at(self.folder().join(RESULTS))
    }
}
