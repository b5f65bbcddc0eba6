//! Chooses the next hint, and remembers which hints the learner has seen.
//!
//! The progress file only counts the hints that were shown. That identifies them unless some were
//! skipped or belong to another version, in which case `.backlings/hint_order.json` lists them.

use std::collections::BTreeMap;
use std::iter;
use std::ops::Range;

use backlings_base::supervise::Cancel;
use backlings_course::{Course, Exercise, Language, hint_steps, hints};
use backlings_diagnosis::hint_for_error;
use backlings_judge::{Failure, JudgeStep, Sources, TestPlan, Verdict, VerdictKind};
use backlings_progress::{StateData, StateError, StateFile, Store};
use backlings_study::passed_parts;
use jiff::Timestamp;
use serde::{Deserialize, Serialize};

use crate::{Context, WorkingCopy, Workspace, answers};

/// A hint's ID is its index, plus a multiple of this that stands for its version.
const IDS_PER_VERSION: usize = 1_000;

/// The IDs of the hints shown, oldest first, keyed by exercise name.
#[derive(Default, PartialEq, Clone, Serialize, Deserialize)]
#[serde(transparent)]
pub(crate) struct HintOrder(BTreeMap<String, Vec<usize>>);

impl StateData for HintOrder {
    fn merge(&mut self, copy: Self) {
        for (name, theirs) in copy.0 {
            let ours = self.0.entry(name).or_default();
            for index in theirs {
                if !ours.contains(&index) {
                    ours.push(index);
                }
            }
        }
    }
}

/// Returns the IDs of one version's hints.
fn ids(version: &Exercise) -> Range<usize> {
    if version.subdirectory().is_none() {
        return 0..version.hints.len();
    }

    let position = match version.language() {
        Language::Python => 1,
        Language::Go => 2,
        Language::Rust => 3,
        Language::Any | Language::Other(_) => 4,
    };
    let first = position * IDS_PER_VERSION;
    first..first + version.hints.len()
}

/// Returns the IDs of the first `count` hints that were shown, in any of the exercise's versions.
fn first_shown(order: &HintOrder, exercise: &Exercise, count: u32) -> Vec<usize> {
    let mut names = iter::once(&exercise.name).chain(&exercise.aliases);
    let listed_ids = names.find_map(|name| order.0.get(name));
    let mut all_ids: Vec<usize> = exercise.separate_versions().flat_map(ids).collect();
    all_ids.sort_unstable();

    let mut seen_ids = Vec::new();
    for id in listed_ids.into_iter().flatten().chain(&all_ids) {
        if all_ids.contains(id) && !seen_ids.contains(id) {
            seen_ids.push(*id);
        }
    }
    seen_ids.truncate(count as usize);
    seen_ids
}

/// Returns the first `offered` hint that isn't in `seen`. Hints in `skip` come after all others.
pub fn next_hint(offered: &[usize], seen: &[usize], skip: &[usize]) -> Option<usize> {
    let unseen = offered.iter().copied().filter(|it| !seen.contains(it));
    unseen.min_by_key(|index| skip.contains(index))
}

/// Returns the indices of the hints that are only about work that the learner has finished.
pub fn finished_hints(
    course: &Course,
    exercise: &Exercise,
    sources: &Sources,
    verdict: &Verdict,
) -> Vec<usize> {
    if let Some(passed) = verdict.passed_parts()
        && exercise.is_practical()
    {
        // Its steps are its parts, and the stub only has the first one.
        let passed = passed.max(verdict.parts_passed_before);
        let mut finished = Vec::new();
        for (index, steps) in exercise.hint_steps.iter().enumerate() {
            let last_step = steps.iter().max();
            if last_step.is_some_and(|step| *step as usize <= passed) {
                finished.push(index);
            }
        }
        finished
    } else if only_steps_are_missing(exercise, verdict) {
        implemented_hints(course, exercise, sources)
    } else {
        Vec::new()
    }
}

/// Returns the indices of the hints that are only about steps that `sources` implements.
fn implemented_hints(course: &Course, exercise: &Exercise, sources: &Sources) -> Vec<usize> {
    let stub = course.original_files(exercise).unwrap_or_default();
    hint_steps::implemented(exercise, &stub, &sources.files)
}

/// Returns whether the implemented steps appear to be correct. If they don't, the learner may still
/// need their hints.
fn only_steps_are_missing(exercise: &Exercise, verdict: &Verdict) -> bool {
    // If a step is a comment, its failures look like any others.
    let has_comments = exercise.has_steps() && !exercise.has_failing_steps();
    let missing = |failure: &Failure| failure.is_todo() || has_comments;
    verdict.kind == VerdictKind::TestsFailed
        && verdict.filter.is_none()
        && verdict.current_failures().all(missing)
}

/// Returns the indices of the hints that the learner has seen, oldest first.
pub fn seen_hints(copy: WorkingCopy<'_>, store: &Store) -> Vec<usize> {
    let exercise = copy.exercise;
    // `repair_state` reports a corrupted file.
    let order = hint_order_file(copy.workspace).read().ok().flatten();
    let count = store.progress().hints_shown(&exercise.name);
    let seen = first_shown(&order.unwrap_or_default(), exercise, count);

    let own = ids(exercise);
    seen.into_iter()
        .filter(|id| own.contains(id))
        .map(|id| id - own.start)
        .collect()
}

/// Counts a hint as shown, unless the learner has seen it before.
///
/// # Errors
/// Fails if the progress can't be written.
pub fn record_hint(
    copy: WorkingCopy<'_>,
    index: usize,
    store: &mut Store,
) -> Result<(), StateError> {
    let exercise = copy.exercise;
    let file = hint_order_file(copy.workspace);
    let id = ids(exercise).start + index;

    // The order is written first. An ID that is listed but not counted is ignored.
    let result = store.show_hint_if(&exercise.name, Timestamp::now(), |lock, count| {
        let mut order = file.read()?.unwrap_or_default();
        let mut seen_ids = first_shown(&order, exercise, count);
        if seen_ids.contains(&id) {
            return Ok(false);
        }

        seen_ids.push(id);
        // The file is only needed if the new count alone would imply other hints.
        let implied_ids = first_shown(&order, exercise, count.saturating_add(1));
        if seen_ids != implied_ids {
            order.0.insert(exercise.name.clone(), seen_ids);
            file.write(lock, &order)?;
        }
        Ok(true)
    });
    result.map(drop)
}

pub(crate) fn hint_order_file(workspace: &Workspace) -> StateFile<HintOrder> {
    StateFile::at(workspace.state().join("hint_order.json"))
}

/// What the learner's code says about the order of the hints.
#[derive(Default)]
pub struct HintAdvice {
    /// The hint about the current compiler error.
    pub for_error: Option<usize>,
    /// The hints for steps that the learner has finished.
    pub finished: Vec<usize>,
}

/// Judges the learner's code, but only if the verdict can affect which hint comes next.
pub fn hint_advice(
    context: &Context,
    exercise: &Exercise,
    seen: &[usize],
    on: &mut dyn FnMut(JudgeStep),
) -> anyhow::Result<HintAdvice> {
    let course = &context.course;
    let Ok(sources) = context.sources(exercise) else {
        return Ok(HintAdvice::default());
    };

    let current_part =
        answers::current_part(context.working_copy(exercise), context.store.progress());
    let skippable_hints = implemented_hints(course, exercise, &sources);
    let offered_hints = hints::offered(&exercise.hints, current_part);
    let may_skip_a_hint = exercise.is_practical()
        || next_hint(&offered_hints, seen, &skippable_hints)
            != next_hint(&offered_hints, seen, &[]);
    let may_match_an_error = exercise.has_hints_for_errors()
        && !answers::is_untouched(context.working_copy(exercise), &sources);

    if !may_skip_a_hint && !may_match_an_error {
        return Ok(HintAdvice::default());
    }

    // A project's later parts may take long to fail.
    let open_part = if exercise.edits_project() {
        current_part
    } else {
        None
    };
    let judge = context.judge()?.with_plan(TestPlan {
        open_part,
        parts_passed_before: passed_parts(&context.store, exercise),
        is_scheduled: true,
        ..TestPlan::interactive(None, false)
    });
    let Ok(verdict) = judge.judge(course, exercise, &sources, &Cancel::new(), on) else {
        return Ok(HintAdvice::default());
    };
    Ok(HintAdvice {
        finished: finished_hints(course, exercise, &sources, &verdict),
        for_error: hint_for_error(&exercise.hints, &verdict.into()),
    })
}
