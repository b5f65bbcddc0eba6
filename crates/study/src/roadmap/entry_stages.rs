//! Finds the *entry stages*: each project's first stage in each block. They offer their starting code,
//! so nobody has to pass the earlier stages first.

use std::collections::HashSet;

use backlings_course::{Course, Exercise};
use backlings_progress::Progress;

use super::blocks;
use crate::inclusion::is_included;

/// Returns the entry stages of the learner's roadmap.
pub(crate) fn entry_stages<'c>(course: &'c Course, progress: &Progress) -> Vec<&'c Exercise> {
    blocks(course, progress, progress.roadmap())
        .iter()
        .flat_map(|block| entry_stages_in(progress, &block.exercises))
        .collect()
}

/// Returns the entry stages among a block's exercises.
pub(crate) fn entry_stages_in<'c>(
    progress: &Progress,
    block: &[&'c Exercise],
) -> Vec<&'c Exercise> {
    let mut stages = block.to_vec();
    stages.retain(|it| it.is_stage() && !it.is_side_stage() && is_included(progress, it));

    let mut projects = HashSet::new();
    stages.retain(|stage| projects.insert(stage.project()));
    stages
}
