//! Judges many exercises in parallel, and records their verdicts.

use std::collections::BTreeSet;

use backlings_base::supervise::{Cancel, run_parallel};
use backlings_course::{Exercise, Runner};
use backlings_judge::{Fingerprints, JudgeStep, PassCache, Rechecked, disk_use};
use backlings_study::labs::SkippedLabs;

use super::conclude::{Annotated, conclude};
use super::provided_files::restore_provided_files;
use super::record::Recorded;
use crate::{Context, WorkingCopy, files, setup};

/// The result of rechecking an exercise.
pub enum CheckResult {
    /// It hasn't changed since it passed this many tests.
    Unchanged(usize),
    Judged(Box<Annotated>, Recorded),
    /// The learner's files can't be read, or the course has an error.
    Error(anyhow::Error),
}

/// Removes the exercises whose toolchain isn't installed, unless the filters ask for them. Those in
/// the base language stay, unless the learner prefers another language and has its toolchain.
pub(super) fn skip_other_toolchains(
    context: &Context,
    selected: &mut Vec<&Exercise>,
    filters: &[String],
) -> anyhow::Result<Vec<SkippedLabs>> {
    let judge = context.judge()?;
    let languages = &context.store.progress().languages;
    let preferred = languages.first();
    let base = languages.base();

    let can_run_preferred = || {
        Runner::ALL
            .iter()
            .any(|runner| runner.language() == preferred && judge.compiler(*runner).is_ok())
    };
    let is_base_required = preferred == base || !can_run_preferred();

    let mut missing_runners: BTreeSet<Runner> = selected.iter().map(|it| it.runner()).collect();
    missing_runners.retain(|runner| {
        let is_required = is_base_required && runner.language() == base;
        !is_required && judge.compiler(*runner).is_err()
    });

    let reason_to_skip = |exercise: &Exercise| {
        if !missing_runners.contains(&exercise.runner()) {
            return None;
        }
        judge.compiler_for(&context.course, exercise).err()
    };
    Ok(SkippedLabs::remove_for(selected, filters, reason_to_skip))
}

/// Skips the exercises that haven't changed since they passed, unless `force` is set. Calls `on_done`
/// after each exercise.
pub fn recheck(
    context: &mut Context,
    selected: &[Exercise],
    force: bool,
    workers: usize,
    on_step: &(dyn Fn(JudgeStep) + Sync),
    on_done: &dyn Fn(&Exercise),
) -> anyhow::Result<Vec<CheckResult>> {
    let judge = context.judge()?;
    for exercise in selected {
        judge.compiler_for(&context.course, exercise)?;
        if files::is_left_out(&context.workspace, exercise) {
            setup::install_version(&context.workspace, &context.course, exercise)?;
        }
    }

    let mut pass_cache = PassCache::open(&context.workspace.state());
    // The workers read their own copy, because `pass_cache` changes while they run.
    let earlier_passes = PassCache::open(&context.workspace.state());
    let mut results: Vec<Option<CheckResult>> = selected.iter().map(|_| None).collect();

    let workspace = &context.workspace;
    let course = &context.course;
    let store = &mut context.store;
    let root = workspace.root();
    let progress = &store.progress().clone();
    let fingerprints = &Fingerprints::new(course);
    let judge_one = |_, exercise: &Exercise| {
        // Only a new verdict can be recorded.
        let may_skip = !force && !progress.awaits_pass(&exercise.name);
        backlings_judge::recheck(
            &judge,
            root,
            exercise,
            fingerprints,
            may_skip.then_some(&earlier_passes),
            &Cancel::new(),
            &mut |step| on_step(step),
        )
        .ok()
    };

    // Record each result as it arrives, so that an interrupted check keeps its progress.
    run_parallel(selected, workers, &judge_one, &mut |index, outcome| {
        let exercise = &selected[index];
        if !matches!(outcome, Rechecked::Judged { .. }) {
            restore_provided_files(WorkingCopy::new(workspace, course, exercise), store);
        }

        results[index] = Some(match outcome {
            Rechecked::Judged {
                verdict,
                sources,
                key,
            } => {
                if verdict.passed() {
                    pass_cache.remember(exercise, key, verdict.passed.len());
                }

                let cancel = Cancel::new();
                let request = judge.request(course, exercise, &sources, &cancel);
                let (annotated, recorded) = conclude(workspace, &request, *verdict, None, store);
                disk_use::evict_old_builds(judge.cache(), &cancel);
                CheckResult::Judged(Box::new(annotated), recorded)
            }
            Rechecked::Unchanged(tests) => CheckResult::Unchanged(tests),
            Rechecked::Unreadable(error) => {
                CheckResult::Error(files::explain_missing(workspace, exercise, error).into())
            }
            Rechecked::Broken(error) => CheckResult::Error(error.into()),
        });
        on_done(exercise);
    });

    pass_cache.save();
    Ok(results.into_iter().flatten().collect())
}
