//! What a course derives from its exercises on first use, because a single report asks for it many times.

use std::collections::{BTreeMap, HashMap};
use std::sync::{Mutex, OnceLock};

/// Whatever changes the course's exercises has to reset this.
#[derive(Debug, Default)]
pub(crate) struct Lookups {
    /// The indices of the exercises in each block, by the roadmap's name.
    pub(crate) blocks: Mutex<BTreeMap<String, Vec<Vec<usize>>>>,
    /// The indices of the stages, by the project's name.
    pub(crate) stages: OnceLock<BTreeMap<String, Vec<usize>>>,
    /// The index of the section within its topic, by the exercise's name.
    pub(crate) sections: OnceLock<HashMap<String, usize>>,
}
