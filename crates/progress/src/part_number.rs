//! Identifies the part whose solution the learner has seen.

use serde::{Deserialize, Serialize};

/// One of an exercise's parts, as in "part 2 of 5". The count tells the divisions of an exercise apart.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
pub struct PartNumber {
    pub number: usize,
    pub of: usize,
}
