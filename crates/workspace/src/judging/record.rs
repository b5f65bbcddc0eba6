//! Records verdicts in the progress store. This module decides which ones count, for every command.
//!
//! `Verdict::counts` says whether a verdict can count at all. Watch mode's recheck at the end of a
//! roadmap stores no attempts, and only reopens an exercise for a failure that counts.

use std::time::Duration;

use backlings_base::logging::LogError;
use backlings_base::paths;
use backlings_course::Exercise;
use backlings_diagnosis::Explained;
use backlings_judge::{Sources, Verdict, VerdictKind};
use backlings_progress::{
    Code, Entry, Event, Passed, Progress, Snapshot, SnapshotContents, StateError, Store,
};
use backlings_study::note::{Audience, Note};
use backlings_study::{credited_stages, current_names, project_note, servers};
use jiff::{SignedDuration, Timestamp};

use super::old_answer::{give_up_review, is_old_answer};
use super::revisions::keep_revision;
use super::waiting::is_finished_code;
use crate::interviews::Mocks;
use crate::projects::{self, ProjectCode, has_later_reference, has_unedited_reference};
use crate::setup::CargoPackages;
use crate::{WorkingCopy, answers, feedback, files, git, reading};

/// An exercise that is already done gets at most one more snapshot in this time.
const SNAPSHOT_INTERVAL: SignedDuration = SignedDuration::from_hours(24);

/// Why code was tested.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Occasion {
    /// The learner ran a command that tests it.
    Attempt,
    /// Watch mode saw it change. That is an attempt, unless Git changed it.
    Change,
    /// Watch mode arrived at the exercise, or ran its tests again.
    Looking,
    /// Watch mode checked a waiting stage or ticket in the background.
    Check,
}

/// What a verdict did to the progress.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub enum RecordStatus {
    /// The verdict doesn't count.
    #[default]
    Ignored,
    /// It was stored as an attempt or a pass.
    Stored,
    /// The code is the learner's old answer, so the review ended without an attempt or a pass.
    ReviewEnded,
    /// The progress should have changed, but couldn't be written.
    Lost,
}

impl RecordStatus {
    pub fn has_changed_progress(self) -> bool {
        matches!(self, Self::Stored | Self::ReviewEnded)
    }
}

/// The outcome of recording a verdict.
#[derive(Debug, Default)]
pub struct Recorded {
    pub status: RecordStatus,
    /// Why the result doesn't count, if the learner may expect it to.
    pub note: Option<Note>,
    /// What went wrong, and which of the learner's files were saved before being replaced.
    pub warnings: Vec<String>,
}

/// Records a verdict if it counts, along with a snapshot if it passes the exercise or a part.
pub fn record(
    copy: WorkingCopy<'_>,
    verdict: &Explained,
    sources: &Sources,
    occasion: Occasion,
    store: &mut Store,
) -> Recorded {
    let exercise = copy.exercise;
    let sources = verdict.updated_sources.as_deref().unwrap_or(sources);
    let mut recorded = Recorded {
        warnings: join_group(copy, verdict),
        ..Recorded::default()
    };

    answers::cache_failing_part(copy, verdict, store.progress());

    let decision = decide(copy, verdict, sources, occasion, store);
    recorded.note = decision.note(exercise);
    if !matches!(decision, Decision::Bypassed | Decision::DoesNotCount) {
        feedback::cache_mistake(copy.workspace, exercise, verdict);
    }

    let written = match decision {
        Decision::Bypassed
        | Decision::DoesNotCount
        | Decision::WrittenByGit
        | Decision::CheckedOut => return recorded,
        Decision::OldAnswer => {
            give_up_review(copy, store).map(|()| (RecordStatus::ReviewEnded, None))
        }
        Decision::Store => {
            let stored = store_verdict(copy, verdict, sources, occasion, store);
            stored.map(|warning| (RecordStatus::Stored, warning))
        }
    };
    match written {
        Ok((status, warning)) => {
            recorded.status = status;
            recorded.warnings.extend(warning);
        }
        Err(error) => {
            recorded.status = RecordStatus::Lost;
            recorded
                .warnings
                .push(format!("this result could not be recorded: {error}"));
        }
    }

    if verdict.passed() && !verdict.is_provisional() {
        recorded
            .warnings
            .extend(reveal_solution(copy, sources, store.progress()));
    }
    recorded
}

/// Whether a verdict is stored, or why it isn't.
#[derive(Clone, Copy)]
enum Decision {
    Store,
    /// The learner took the course's code for this stage.
    Bypassed,
    DoesNotCount,
    /// Git changed the code, and the verdict adds nothing to the progress.
    WrittenByGit,
    /// Git changed the code, and has the learner's work in a stash or on another commit.
    CheckedOut,
    /// The learner passed a review with their old answer, which ends it.
    OldAnswer,
}

impl Decision {
    /// Says why the verdict isn't stored, if the learner may expect it to be.
    fn note(self, exercise: &Exercise) -> Option<Note> {
        let exercise = exercise.name.clone();
        match self {
            Self::Bypassed => Some(Note::Bypassed { stage: exercise }),
            Self::CheckedOut => Some(Note::CheckedOut { exercise }),
            Self::OldAnswer => Some(Note::OldAnswer { exercise }),
            Self::Store | Self::DoesNotCount | Self::WrittenByGit => None,
        }
    }
}

/// Decides what to do with a verdict, without changing anything.
fn decide(
    copy: WorkingCopy<'_>,
    verdict: &Verdict,
    sources: &Sources,
    occasion: Occasion,
    store: &Store,
) -> Decision {
    let exercise = copy.exercise;
    let progress = store.progress();

    if progress.is_bypassed(&exercise.name) {
        return Decision::Bypassed;
    }
    if !counts(copy, verdict, sources, occasion, progress) {
        return Decision::DoesNotCount;
    }

    // A change to the history could keep Git from popping a stash or leaving an old commit.
    let dir = copy.workspace.project_dir(exercise);
    if occasion != Occasion::Attempt && git::wrote_last(copy.workspace, &dir, &sources.files) {
        let ends_wait = ends_wait(copy, verdict, sources, occasion, progress);
        if !ends_wait && !is_news(exercise, verdict, progress) {
            return Decision::WrittenByGit;
        }
        if git::is_work_set_aside(copy.workspace) {
            return Decision::CheckedOut;
        }
    }

    if verdict.passed() && is_old_answer(copy, sources, store) {
        return Decision::OldAnswer;
    }
    Decision::Store
}

/// Every attempt counts, unless it is the unmodified stub. Looking only counts if it finds a pass, of
/// the exercise or a part, that the progress lacks.
fn counts(
    copy: WorkingCopy<'_>,
    verdict: &Verdict,
    sources: &Sources,
    occasion: Occasion,
    progress: &Progress,
) -> bool {
    let exercise = copy.exercise;
    if !verdict.counts() {
        return false;
    }
    if occasion == Occasion::Check {
        return progress.is_waiting(&exercise.name);
    }
    if verdict.is_provisional() {
        return !progress.is_done(&exercise.name);
    }
    if ends_wait(copy, verdict, sources, occasion, progress) {
        return true;
    }

    // The learner has asked for this run, and its task is to run the code as it is.
    if exercise.runs_on_request() {
        return true;
    }

    (occasion != Occasion::Looking || is_news(exercise, verdict, progress))
        && (verdict.passed() || !answers::is_untouched(copy, sources))
}

/// Returns whether a waiting stage or ticket has failed.
fn ends_wait(
    copy: WorkingCopy<'_>,
    verdict: &Verdict,
    sources: &Sources,
    occasion: Occasion,
    progress: &Progress,
) -> bool {
    if verdict.passed() || !progress.is_waiting(&copy.exercise.name) {
        return false;
    }

    occasion == Occasion::Check || is_finished_code(copy, progress, sources)
}

fn is_news(exercise: &Exercise, verdict: &Verdict, progress: &Progress) -> bool {
    if verdict.passed() {
        progress.awaits_pass(&exercise.name)
    } else {
        passes_new_part(exercise, verdict, progress)
    }
}

fn passes_new_part(exercise: &Exercise, verdict: &Verdict, progress: &Progress) -> bool {
    let name = &exercise.name;
    progress.awaits_pass(name)
        && verdict.passed_parts().unwrap_or(0) > progress.passed_parts_of(exercise)
}

/// Returns a warning if the verdict was stored, but its code couldn't be kept.
fn store_verdict(
    copy: WorkingCopy<'_>,
    verdict: &Verdict,
    sources: &Sources,
    occasion: Occasion,
    store: &mut Store,
) -> Result<Option<String>, StateError> {
    let name = &copy.exercise.name;
    let project = ProjectCode::edited_in(copy);
    let project_tree = project.map(|it| it.tested_tree(sources));
    let entries = files::snapshot_entries(&sources.files);
    let contents = match &project_tree {
        Some(tree) => projects::snapshot_contents(tree),
        None => SnapshotContents::of(&entries),
    };
    let code = Code {
        folder: &copy.exercise.snapshot_dir(),
        contents: &contents,
        exercises: &copy.answered(),
    };

    if ends_wait(copy, verdict, sources, occasion, store.progress()) {
        projects::end_wait(copy.course, name, store)?;
    }
    if !verdict.passed() {
        return record_failure(copy, verdict, &code, store);
    }

    record_later_reference(copy, store)?;

    // The stages after a waiting one began when its own tests passed.
    let begins_next_stage = verdict.is_provisional() || !store.progress().is_waiting(name);
    if begins_next_stage
        && let Some(project) = project
        && let Some(tree) = &project_tree
    {
        project.begin_following_stages(tree, store)?;
    }

    if verdict.is_provisional() {
        return record_provisional_pass(copy, verdict, &code, store);
    }
    record_pass(copy, verdict, sources, &code, store)
}

/// If a stage is about to pass its own tests with the course's code for a later one, records that its
/// solution was seen. The statistics only know whether the learner took the stage's own reference.
fn record_later_reference(copy: WorkingCopy<'_>, store: &mut Store) -> Result<(), StateError> {
    let name = &copy.exercise.name;
    if store.progress().has_passed_own_tests(name) {
        return Ok(());
    }

    if has_later_reference(copy, store)? || has_unedited_reference(copy) {
        store.record(&Entry::event(Timestamp::now(), name, Event::Solution))?;
    }
    Ok(())
}

/// Makes a stage or a ticket wait for its check, and advances to the next exercise. Returns a warning if
/// the code couldn't be kept.
fn record_provisional_pass(
    copy: WorkingCopy<'_>,
    verdict: &Verdict,
    code: &Code<'_>,
    store: &mut Store,
) -> Result<Option<String>, StateError> {
    let name = &copy.exercise.name;
    let advance = |progress: &mut Progress| {
        if progress
            .current
            .as_ref()
            .is_none_or(|current| current == name)
        {
            backlings_study::advance_sequence(copy.course, progress, name);
        }
    };

    let hash = verdict.hash.to_string();
    record_own_parts(copy.exercise, &hash, code, store)?;
    store.pass_own_tests(name, &hash, Timestamp::now(), advance)?;
    Ok(keep_revision(copy, verdict, code.contents, store))
}

/// Records the parts of a stage whose own tests have passed. They stay passed if its check fails, and the
/// last one is recorded with the stage.
fn record_own_parts(
    stage: &Exercise,
    hash: &str,
    code: &Code<'_>,
    store: &mut Store,
) -> Result<(), StateError> {
    let parts = stage.parts.len().saturating_sub(1);
    if parts > store.progress().passed_parts_of(stage) {
        store.pass_part_provisionally(stage, parts, hash, code)?;
    }
    Ok(())
}

/// Completes an earlier stage whose tests have passed as regression tests. The pass of one that was
/// waiting counts for the statistics and for `export` like any other, even if the reference has replaced it.
fn credit(copy: WorkingCopy<'_>, hash: &str, store: &mut Store) -> Result<(), StateError> {
    let stage = copy.exercise;
    if !store.progress().is_waiting(&stage.name) {
        record_later_reference(copy, store)?;
        return store.credit(&stage.name, hash, Timestamp::now());
    }

    let passed = Passed {
        exercise: &stage.name,
        folder: &stage.snapshot_dir(),
        hash,
        at: Timestamp::now(),
        compile: Duration::ZERO,
        run: Duration::ZERO,
    };
    store.pass_again(&passed, |_| ())
}

/// Returns whether a pass only changes an answer that is done, and whose pass has a recent snapshot.
fn is_tidying(exercise: &Exercise, verdict: &Verdict, store: &Store) -> bool {
    if store.progress().awaits_pass(&exercise.name) {
        return false;
    }

    let snapshots = store
        .snapshots(&exercise.snapshot_dir())
        .unwrap_or_default();
    let is_saved = snapshots
        .last()
        .is_some_and(|it| it.hash == verdict.hash.to_string());
    let is_recent_pass = |snapshot: &Snapshot| {
        snapshot.why == verdict.kind.name()
            && Timestamp::now().duration_since(snapshot.at) < SNAPSHOT_INTERVAL
    };
    !is_saved && snapshots.iter().any(is_recent_pass)
}

/// Records a failed attempt, and keeps its code as a recent revision. Returns a warning if the code
/// couldn't be kept.
fn record_failure(
    copy: WorkingCopy<'_>,
    verdict: &Verdict,
    code: &Code<'_>,
    store: &mut Store,
) -> Result<Option<String>, StateError> {
    let hash = verdict.hash.to_string();
    let mut entry = Entry::judged(
        Timestamp::now(),
        &copy.exercise.name,
        verdict.kind.name(),
        verdict.compile,
        verdict.run,
        &hash,
    );
    let passed_parts = verdict.passed_parts();
    entry.set_passed_parts(copy.exercise, passed_parts);

    if let Some(number) = passed_parts
        && passes_new_part(copy.exercise, verdict, store.progress())
    {
        store.pass_part(copy.exercise, number, &entry, code)?;
    } else {
        store.record(&entry)?;
    }

    // A command runs the own tests of a stage or a ticket and its check at once.
    let stage = copy.exercise;
    if verdict.passed_own_tests && !store.progress().is_done(&stage.name) {
        record_later_reference(copy, store)?;
        record_own_parts(stage, &hash, code, store)?;
        store.record(&Entry::event(
            Timestamp::now(),
            &stage.name,
            Event::OwnTestsPassed,
        ))?;
    }

    Ok(keep_revision(copy, verdict, code.contents, store))
}

/// Writes the solution for the variant that passed, and returns warnings.
fn reveal_solution(copy: WorkingCopy<'_>, sources: &Sources, progress: &Progress) -> Vec<String> {
    let Some(variant) = copy.exercise.variant_in(&sources.files) else {
        return Vec::new();
    };

    let copy = WorkingCopy::new(copy.workspace, copy.course, &variant);
    reading::write_solution(copy, progress).unwrap_or_else(|error| {
        let dir = paths::shown(variant.solution_dir());
        vec![format!(
            "the solution could not be written to {dir}: {error:#}"
        )]
    })
}

/// Returns the notes about what follows a recorded pass. A mock interview has its own order.
pub fn notes_after_pass(
    copy: WorkingCopy<'_>,
    progress: &Progress,
    audience: Audience,
) -> Vec<Note> {
    if Mocks::new(copy.workspace, copy.course)
        .live_coding()
        .is_some()
    {
        return Vec::new();
    }

    let mut notes = Vec::new();
    notes.extend(project_note(copy.course, progress, copy.exercise));
    // Watch mode says so when it arrives at the exercise after the lab.
    if audience != Audience::Watch {
        notes.extend(servers::skipped_lab_note(
            copy.course,
            progress,
            copy.exercise,
        ));
    }
    notes
}

/// Makes an exercise's dependency group available to rust-analyzer, if the verdict shows that
/// it was built. Returns notes about the files that were saved.
pub fn join_group(copy: WorkingCopy<'_>, verdict: &Verdict) -> Vec<String> {
    let is_environment_error = matches!(verdict.kind, VerdictKind::Environment { .. });
    if is_environment_error || !copy.exercise.is_cargo_target() {
        return Vec::new();
    }

    // A failure only affects the editor, and the next verdict tries again.
    let packages = CargoPackages::new(copy.workspace, copy.course);
    let added = packages
        .add_target(copy.exercise)
        .log_error("adding the exercise to its package");
    let activated = packages
        .activate(copy.course.group(copy.exercise))
        .log_error("activating the dependency group");
    added.into_iter().chain(activated).flatten().collect()
}

/// Records a pass, credits the earlier stages that it proves, and advances to the next exercise.
/// Returns a warning if the code couldn't be kept.
fn record_pass(
    copy: WorkingCopy<'_>,
    verdict: &Verdict,
    sources: &Sources,
    code: &Code<'_>,
    store: &mut Store,
) -> Result<Option<String>, StateError> {
    let course = copy.course;
    let exercise = copy.exercise;
    let needs_snapshot = !is_tidying(exercise, verdict, store);

    let mut hash = verdict.hash.to_string();
    let mut passed_names = vec![&exercise.name];
    for earlier_stage in credited_stages(course, store.progress(), exercise) {
        if !store.progress().is_done(&earlier_stage.name) {
            let earlier = WorkingCopy::new(copy.workspace, course, earlier_stage);
            credit(earlier, &hash, store)?;
            passed_names.push(&earlier_stage.name);
        }
    }

    let code_hashes = files::hashes(exercise, sources);
    // The learner may have undone a reset in the editor, so restore the earlier pass.
    if !store.progress().is_done(&exercise.name)
        && let Ok(Some(done)) =
            store.earlier_pass(&exercise.name, &code_hashes, &current_names(course))
    {
        // If this fails, the pass is simply recorded with the current time.
        store
            .restore(&exercise.name, Some(&done), Timestamp::now())
            .log_error("restoring the earlier pass");
    }

    // Reuse the recorded hash if these files already passed under a former exercise name.
    if let Some(done) = store.progress().done.get(&exercise.name)
        && code_hashes.contains(&done.hash)
    {
        hash.clone_from(&done.hash);
    }

    let passed = Passed {
        exercise: &exercise.name,
        folder: code.folder,
        hash: &hash,
        at: Timestamp::now(),
        compile: verdict.compile,
        run: verdict.run,
    };
    let place = store.progress().place_before_review().map(String::from);
    let advance = |progress: &mut Progress| {
        // A learner who is at another exercise stays there.
        let current = progress.current.as_ref();
        if current.is_none_or(|it| passed_names.contains(&it)) {
            match &place {
                Some(place) => backlings_study::resume_sequence(course, progress, place),
                None => backlings_study::advance_sequence(course, progress, &exercise.name),
            }
        }
    };

    if needs_snapshot {
        store.pass_code(&passed, code, advance)?;
        return Ok(None);
    }
    store.pass_again(&passed, advance)?;
    Ok(keep_revision(copy, verdict, code.contents, store))
}
