//! A learner's answers about the time and space complexity of a solution.

use backlings_course::Resource;
use serde::{Deserialize, Serialize};

/// A learner's answer to a question about complexity.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct ComplexityAnswer {
    /// The answer as it was typed, or `None` if the question was skipped.
    pub answer: Option<String>,
    /// The reference solution's complexity.
    pub reference: String,
    /// Whether the answer matches the reference or one of the alternatives.
    pub accepted: bool,
}

/// A learner's answers for one problem.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct ComplexityAnswers {
    /// The answer about time.
    pub time: ComplexityAnswer,
    /// The answer about space.
    pub space: ComplexityAnswer,
}

impl ComplexityAnswers {
    /// Returns the answer about `resource`.
    pub fn get(&self, resource: Resource) -> &ComplexityAnswer {
        match resource {
            Resource::Time => &self.time,
            Resource::Space => &self.space,
        }
    }
}
