//! Records verdicts in the progress store, and installs the solution after a pass.

use backlings_course::{Afterword, Exercise, File};
use backlings_judge::{Sources, Verdict, VerdictKind};
use backlings_progress::{Entry, Event, Passed, Progress, SnapshotContents, StateError, Store};
use backlings_study::note::{Audience, Note};
use backlings_study::{credited_stages, project_note, servers};
use jiff::Timestamp;

use super::WorkingCopy;
use super::overwrite::snapshot_entries;
use super::project::snapshot;
use super::update::renames::{current_names, hashes};
use crate::last_mistake;

/// The outcome of recording a verdict.
#[derive(Debug, Default)]
pub struct Recorded {
    /// Whether the result counts, and was stored.
    pub is_stored: bool,
    /// Whether the result should have been stored, but wasn't.
    pub is_lost: bool,
    /// Why the result doesn't count, if the learner may expect it to.
    pub note: Option<Note>,
    /// What went wrong, and which of the learner's files were saved before being replaced.
    pub warnings: Vec<String>,
}

impl WorkingCopy<'_> {
    /// Records a verdict, along with a snapshot if it is a pass. Judging an unmodified stub doesn't
    /// count as an attempt.
    pub fn record(&self, verdict: &Verdict, sources: &Sources, store: &mut Store) -> Recorded {
        let exercise = self.exercise;
        let sources = verdict.updated_sources.as_deref().unwrap_or(sources);
        let mut warnings = self.join_group(verdict);
        let started = verdict.passed() || !self.is_untouched(sources);
        let is_bypassed = store.progress().is_bypassed(&exercise.name);
        if !verdict.counts() || !started || is_bypassed {
            let stage = exercise.name.clone();
            return Recorded {
                note: is_bypassed.then_some(Note::Bypassed { stage }),
                warnings,
                ..Recorded::default()
            };
        }
        last_mistake::cache_mistake(self.workspace, exercise, verdict);
        let result = if verdict.passed() {
            self.pass(verdict, sources, store)
        } else {
            let hash = verdict.hash.to_string();
            let entry = Entry::judged(
                Timestamp::now(),
                &exercise.name,
                verdict.kind.name(),
                verdict.compile,
                verdict.run,
                &hash,
            );
            let parts = verdict.passed_parts();
            store.record(&Entry { parts, ..entry })
        };
        let is_lost = result.is_err();
        if let Err(error) = result {
            warnings.push(format!("this result could not be recorded: {error}"));
        }
        if verdict.passed()
            && let Some(variant) = &exercise.variant_in(&sources.files)
        {
            let copy = self.workspace.working_copy(self.course, variant);
            match copy.write_solution(store.progress()) {
                Ok(notes) => warnings.extend(notes),
                Err(error) => warnings.push(format!(
                    "the solution could not be written to {}: {error:#}",
                    variant.solution_dir()
                )),
            }
        }
        Recorded {
            is_stored: !is_lost,
            is_lost,
            note: None,
            warnings,
        }
    }

    /// Returns the notes about what follows a recorded pass. A mock interview has its own order.
    pub fn notes_after_pass(&self, progress: &Progress, audience: Audience) -> Vec<Note> {
        if self.workspace.mocks(self.course).live_coding().is_some() {
            return Vec::new();
        }
        let mut notes = Vec::from_iter(project_note(self.course, progress, self.exercise));
        // Watch mode says so when it arrives at the exercise after the lab.
        if audience != Audience::Watch {
            notes.extend(servers::skipped_lab_note(
                self.course,
                progress,
                self.exercise,
            ));
        }
        notes
    }

    /// Makes an exercise's dependency group available to rust-analyzer, if the verdict shows that
    /// it was built. Returns notes about the files that were saved.
    pub fn join_group(&self, verdict: &Verdict) -> Vec<String> {
        let (workspace, course, exercise) = (self.workspace, self.course, self.exercise);
        if matches!(verdict.kind, VerdictKind::Environment { .. }) || !exercise.is_cargo_target() {
            return Vec::new();
        }
        // A failure only affects the editor, and the next verdict tries again.
        workspace
            .cargo(course)
            .activate(course.group(exercise))
            .unwrap_or_default()
    }

    fn pass(
        &self,
        verdict: &Verdict,
        sources: &Sources,
        store: &mut Store,
    ) -> Result<(), StateError> {
        let (workspace, course, exercise) = (self.workspace, self.course, self.exercise);
        let project = exercise
            .edits_project()
            .then(|| workspace.project(course, exercise).tested_tree(sources));
        if let Some(project) = &project {
            workspace
                .project(course, exercise)
                .begin_following_stages(project, store)?;
        }
        let mut hash = verdict.hash.to_string();
        let mut finished = vec![&exercise.name];
        for earlier in credited_stages(course, store.progress(), exercise) {
            if !store.progress().is_done(&earlier.name) {
                store.credit(&earlier.name, &hash, Timestamp::now())?;
                finished.push(&earlier.name);
            }
        }
        let known = hashes(exercise, sources);
        // The learner may have undone a reset in the editor, so restore the earlier pass.
        if !store.progress().is_done(&exercise.name)
            && let Ok(done @ Some(_)) =
                store.pass_with(&exercise.name, &known, &current_names(course))
        {
            // If this fails, the pass is simply recorded with the current time.
            let _ = store.restore(&exercise.name, done.as_ref(), Timestamp::now());
        }
        // Reuse the recorded hash if these files already passed under a former exercise name.
        if let Some(done) = store.progress().done.get(&exercise.name)
            && known.contains(&done.hash)
        {
            hash.clone_from(&done.hash);
        }
        let folder = exercise.snapshot_dir();
        let passed = Passed {
            exercise: &exercise.name,
            folder: &folder,
            hash: &hash,
            at: Timestamp::now(),
            compile: verdict.compile,
            run: verdict.run,
        };
        let entries = snapshot_entries(&sources.files);
        let contents = match &project {
            Some(project) => snapshot::contents(project),
            None => SnapshotContents::of(&entries),
        };
        store.pass_contents(&passed, &contents, |progress| {
            let current = progress.current.as_ref();
            if current.is_none_or(|it| finished.contains(&it)) {
                backlings_study::advance_sequence(course, progress, &exercise.name);
            }
        })
    }

    /// Writes the solution and its explanation to the `solutions` directory. Returns notes about
    /// the files that were saved.
    fn write_solution(&self, progress: &Progress) -> anyhow::Result<Vec<String>> {
        let (workspace, course, exercise) = (self.workspace, self.course, self.exercise);
        let dir = exercise.solution_dir();
        if workspace.root().join(&dir).exists() && workspace.is_newer_than(course) {
            return Ok(Vec::new());
        }
        let mut files = if exercise.edits_project() {
            let language = workspace
                .project(course, exercise)
                .reference_language(progress);
            vec![File {
                bytes: course.changes(exercise, language)?.into_bytes(),
                name: format!("{}.diff", language.name()),
            }]
        } else {
            course.solution(exercise)?
        };
        files.retain(|file| !exercise.is_seed(&file.name));
        let afterword = Afterword::parse(&course.after(exercise));
        files.push(File {
            name: "after.md".into(),
            bytes: afterword.with_answer_command(&exercise.name).into_bytes(),
        });
        for file in &mut files {
            file.name = format!("{dir}/{}", file.name);
        }
        Ok(workspace.write_generated(&files, "solution")?)
    }
}

/// Records the reset of code that had the hash `before`.
pub(super) fn record_reset(
    exercise: &Exercise,
    before: String,
    store: &mut Store,
) -> Result<(), StateError> {
    let now = Timestamp::now();
    let mut reset = Entry::event(now, &exercise.name, Event::Reset);
    reset.hash = before.into();
    store.record(&reset)?;
    let progress = store.progress();
    // A reset during a review only restarts the review, so the exercise stays done.
    if progress.is_done(&exercise.name) && !progress.in_review(&exercise.name) {
        store.reopen(&exercise.name, now)?;
    }
    Ok(())
}
