//! Judges many exercises in parallel, and records their verdicts.

use std::collections::BTreeSet;

use backlings_base::supervise::{Cancel, run_parallel};
use backlings_course::{Exercise, Runner};
use backlings_diagnosis::explain;
use backlings_judge::{Fingerprints, JudgeStep, PassCache, Rechecked, disk_use};
use backlings_study::labs::SkippedLabs;
use backlings_study::note::Note;

use super::provided_files::restore_provided_files;
use super::record::{Occasion, record};
use crate::{Context, WorkingCopy, answers, files, setup};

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
/// after each exercise, and `render` to add a note to its verdict.
pub fn recheck(
    context: &mut Context,
    selected: &[Exercise],
    force: bool,
    workers: usize,
    render: &dyn Fn(&Note) -> String,
    on_step: &(dyn Fn(JudgeStep) + Sync),
    on_done: &dyn Fn(&Exercise),
) -> anyhow::Result<Vec<Rechecked>> {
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
    let mut notes: Vec<Vec<String>> = selected
        .iter()
        .map(|exercise| prepare_recheck(context, exercise, render))
        .collect();
    let mut results: Vec<Option<Rechecked>> = selected.iter().map(|_| None).collect();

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
    run_parallel(selected, workers, &judge_one, &mut |index, mut outcome| {
        let exercise = &selected[index];
        if let Rechecked::Judged {
            verdict,
            sources,
            key,
        } = &mut outcome
        {
            explain(
                &judge.request(course, exercise, sources, &Cancel::new()),
                verdict,
            );
            verdict.notes.append(&mut notes[index]);
            let recorded = record(
                WorkingCopy::new(workspace, course, exercise),
                verdict,
                sources,
                Occasion::Attempt,
                store,
            );
            verdict.notes.extend(recorded.note.as_ref().map(render));
            verdict.notes.extend(recorded.warnings);
            if verdict.passed() {
                pass_cache.remember(exercise, std::mem::take(key), verdict.passed.len());
            }
        }

        if let Rechecked::Unreadable(error) = outcome {
            outcome = Rechecked::Unreadable(files::explain_missing(workspace, exercise, error));
        }
        if matches!(outcome, Rechecked::Judged { .. }) {
            disk_use::evict_old_builds(judge.cache(), &Cancel::new());
        }

        on_done(exercise);
        results[index] = Some(outcome);
    });

    pass_cache.save();
    Ok(results.into_iter().flatten().collect())
}

/// Restores an exercise's tests, and returns the notes to add to its verdict.
fn prepare_recheck(
    context: &mut Context,
    exercise: &Exercise,
    render: &dyn Fn(&Note) -> String,
) -> Vec<String> {
    let copy = WorkingCopy::new(&context.workspace, &context.course, exercise);
    let mut notes = restore_provided_files(copy, &mut context.store);

    let version = answers::version_note(copy, context.store.progress());
    notes.extend(version.as_ref().map(render));
    notes
}
