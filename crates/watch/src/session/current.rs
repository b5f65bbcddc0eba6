//! What the session knows about the current exercise.

use std::sync::Arc;

use backlings_course::Parts;
use backlings_course::project::Stack;
use backlings_progress::PartNumber;
use backlings_workspace::reading::SolutionAccess;

use super::measurements::Measurements;
use super::{Chapter, CodeOffers, Judged, Notice};

/// The state of the current exercise. Arriving at an exercise replaces all of it.
#[derive(Clone, Debug, Default)]
pub(crate) struct Current {
    pub(crate) item: usize,
    pub(crate) details: Details,
    /// Whether its files are the unmodified stub.
    pub(crate) untouched: bool,
    /// Whether its run waits for a check that is using its project.
    pub(crate) is_postponed: bool,
    pub(crate) read_error: Option<Notice>,
    pub(crate) verdict: Option<Arc<Judged>>,
    pub(crate) measurements: Measurements,
    /// A passing verdict that arrived while the previous exercise's pass screen was still open.
    pub(super) held: Option<Arc<Judged>>,
    /// The number of the part whose pass screen is open.
    pub(crate) passed_part: Option<usize>,
    /// The number of a part that has passed its own tests, while those of the earlier parts are running.
    pub(crate) unconfirmed_part: Option<usize>,
    /// The only test to run, until it passes.
    pub(crate) focus: Option<String>,
    /// The tests to start first in the next run.
    pub(super) failed_first: Vec<String>,
    /// Whether the latest save has yet to get a verdict, however often its run was restarted.
    pub(super) has_new_save: bool,
    /// The number of saves that have failed.
    pub(super) failed_saves: usize,
    /// The indices of the hints that have been shown, oldest first.
    pub(crate) hints: Vec<usize>,
    /// Whether the latest hint was dismissed.
    pub(super) hint_dismissed: bool,
    /// The part whose solution the learner has agreed to see, so that they aren't asked again.
    pub(super) revealed_part: Option<PartNumber>,
    /// The name of another exercise whose file was just saved.
    pub(super) elsewhere: Option<String>,
}

/// What the workspace says about the current exercise. It is loaded again when the progress changes.
#[derive(Clone, Debug, Default)]
pub struct Details {
    /// The problem statement as Markdown, or an empty string.
    pub statement: String,
    /// Its introduction, followed by the first part's rules.
    pub first_part: Option<String>,
    pub parts: Parts,
    /// The Markdown of each part's goal and rules, which may be empty.
    pub rules: Vec<String>,
    /// The Markdown that says how to see each part work.
    pub how_to_try: Vec<Option<String>>,
    /// What the learner's code is built with.
    pub stack: Stack,
    /// The unread chapters that come before the exercise, each with its section's id.
    pub reading: Vec<(String, Chapter)>,
    /// Whether the exercise builds on all of those chapters, as opposed to merely following them.
    pub builds_on_reading: bool,
    /// Whether the exercise is under review.
    pub in_review: bool,
    pub solution_access: SolutionAccess,
    /// The course's code that the learner can get for it.
    pub code_offers: CodeOffers,
    /// The file to begin a stage in, if that is known.
    pub first_file: Option<String>,
}
