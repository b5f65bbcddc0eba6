//! Keeps the code that was tested recently, so that the learner can get back what they had minutes ago.

use backlings_judge::Verdict;
use backlings_progress::{Results, SnapshotContents, Store, Tested, part_counts};
use jiff::Timestamp;

use crate::WorkingCopy;

/// Returns a warning if the code couldn't be kept.
pub(super) fn keep_revision(
    copy: WorkingCopy<'_>,
    verdict: &Verdict,
    contents: &SnapshotContents<'_>,
    store: &mut Store,
) -> Option<String> {
    let passed_parts = verdict.passed_parts().unwrap_or(0);
    let tested = Tested {
        exercise: copy.exercise.name.clone(),
        at: Timestamp::now(),
        hash: verdict.hash.to_string(),
        passed_tests: verdict.presumed_passing().len(),
        total_tests: verdict.expected.len(),
        original_parts: None,
        part_counts: part_counts(copy.exercise, passed_parts),
        bypassed: Results::of(store.progress(), &copy.answered()).bypassed,
    };

    let error = store
        .keep_revision(&copy.code_folder(), &tested, contents)
        .err()?;
    Some(format!(
        "a copy of this revision could not be kept: {error}"
    ))
}
