//! Resets an exercise to its stub and restores edited tests, after saving a snapshot of anything
//! that would be lost.

use backlings_base::exit::bail_usage;
use backlings_course::{Exercise, Runner};
use backlings_judge::Sources;
use backlings_progress::{StateError, Store};
use backlings_study::note::Note;
use jiff::Timestamp;

use super::contents::Contents;
use super::error::ResetError;
use super::formatting::is_equivalent;
use super::overwrite::Saved;
use super::project::replace::Replacement;
use super::record::record_reset;
use super::update::course_release::{StartingFiles, older_course_warning};
use super::{Context, TicketRepository, WorkingCopy};
use crate::go_module::install_go_module;
use crate::python_kit::install_python_kit;

/// The reason stored in a snapshot of edited tests. Existing snapshots contain this exact string.
pub(super) const EDITED_TESTS: &str = "edited tests";

impl WorkingCopy<'_> {
    /// Restores an exercise's tests and provided files if they were changed or deleted, and returns
    /// notes for the learner. Edited files are saved in a snapshot first, and files that were only
    /// reformatted are left alone.
    pub fn restore_tests(&self, store: &mut Store) -> Vec<String> {
        let mut notes = match self.try_restore_tests(store) {
            Ok(notes) => notes,
            Err(error) => vec![format!(
                "the course's tests are used for judging, but your copy differs and could not \
                 be restored: {error:#}"
            )],
        };
        notes.extend(self.workspace.filesystem_warning());
        notes
    }

    fn try_restore_tests(&self, store: &mut Store) -> anyhow::Result<Vec<String>> {
        let (workspace, course, exercise) = (self.workspace, self.course, self.exercise);
        let mut notes = Vec::new();
        let StartingFiles { files, newer } = self.starting_files()?;
        if newer {
            notes.push(older_course_warning(course));
        }
        if files
            .iter()
            .any(|it| workspace.is_forwarder(exercise, &it.name))
        {
            notes.extend(install_python_kit(workspace, course)?);
        } else if exercise.runner() == Runner::Go {
            notes.extend(install_go_module(workspace, course)?);
        }
        for file in files
            .iter()
            .filter(|file| !exercise.files.contains(&file.name))
        {
            let name = &file.name;
            let note = match Contents::of(&workspace.dir(exercise).join(name)) {
                Contents::Bytes(bytes) if is_equivalent(name, &bytes, &file.bytes) => continue,
                Contents::Bytes(bytes) if workspace.matches_base(exercise, name, &bytes) => {
                    workspace.record_installed(course)?;
                    format!("{name} was updated")
                }
                Contents::Missing if !workspace.has_base_copy(exercise, name) => {
                    format!("{name} was added")
                }
                Contents::Missing => format!("{name} was missing and has been restored"),
                _ => format!("{name} was modified, so the original was restored"),
            };
            let write = std::slice::from_ref(file);
            let saved =
                workspace.write_exercise_files(exercise, write, &[], EDITED_TESTS, store)?;
            notes.push(match &saved.path {
                Some(path) => format!(
                    "{note}; your copy was saved in {}",
                    workspace.display_path(path)
                ),
                None => note,
            });
            notes.extend(saved.moved_notes(workspace));
            workspace.save_base_copy(exercise, file)?;
        }
        Ok(notes)
    }

    /// Resets an exercise to its stub, after saving a snapshot of the learner's files. For a stage,
    /// it resets the project to the code that the stage began from, but a side stage only becomes
    /// pending. An incident with several causes gets a different one.
    ///
    /// # Errors
    /// Fails if a file can't be written. No file is replaced without a snapshot.
    pub fn reset(&self, store: &mut Store) -> Result<Saved, ResetError> {
        let (workspace, exercise) = (self.workspace, self.exercise);
        let before = workspace.current_hash(exercise);
        let saved = self.reset_files("reset", store)?;
        record_reset(exercise, before, store)?;
        Ok(saved)
    }

    /// Marks a stage as pending without changing any file, because an earlier stage was reset too.
    ///
    /// # Errors
    /// Fails if the progress can't be written.
    pub fn reopen(&self, store: &mut Store) -> Result<(), StateError> {
        let (workspace, exercise) = (self.workspace, self.exercise);
        record_reset(exercise, workspace.current_hash(exercise), store)
    }

    /// Resets a completed exercise to its stub for a review, after saving a snapshot of the
    /// learner's files. The exercise stays done.
    ///
    /// # Errors
    /// See [`Self::reset`].
    pub fn review(&self, store: &mut Store) -> Result<Saved, ResetError> {
        let (workspace, exercise) = (self.workspace, self.exercise);
        let before = workspace.current_hash(exercise);
        let saved = self.reset_files("review", store)?;
        store.review(&exercise.name, &before, Timestamp::now())?;
        Ok(saved)
    }

    fn reset_files(&self, why: &str, store: &mut Store) -> Result<Saved, ResetError> {
        let (workspace, course, exercise) = (self.workspace, self.course, self.exercise);
        if exercise.is_side_stage() {
            let mut saved = Saved::default();
            saved.remarks.push(
                "Your project is unchanged, because it may contain work on other stages. To start \
                 over, remove the code that you added for this one."
                    .into(),
            );
            return Ok(saved);
        }
        if let Some(project) = self.project() {
            let ticket = workspace.ticket(course, exercise);
            let start = Replacement {
                joins_at: project.join_after_reset(store.progress()),
                always_save: ticket
                    .as_ref()
                    .is_some_and(TicketRepository::has_work_in_git),
                ..Replacement::new(
                    project.start()?,
                    project.abandoned_starts(store.progress()),
                    why,
                )
            };
            let mut saved = project.replace(start, store)?;
            if let Some(ticket) = ticket {
                ticket.reset(&mut saved).map_err(ResetError::Ticket)?;
            }
            return Ok(saved);
        }
        self.prefer_version()?;
        let original_files = self.starting_files()?.files;
        let edited = workspace.edited_files(exercise, &original_files);
        let files = original_files
            .iter()
            .map(|it| workspace.with_new_seed(exercise, it));
        let files: Vec<_> = files.collect();
        let saved = workspace.write_exercise_files(exercise, &files, &edited, why, store)?;
        for file in &original_files {
            // If this fails, the stale base copy only makes the next update more conservative.
            let _ = workspace.save_base_copy(exercise, file);
        }
        Ok(saved)
    }

    /// Returns a note about the files that the learner added to an exercise, because a reset leaves
    /// them in place.
    pub fn added_files_note(&self) -> Option<Note> {
        let exercise = self.exercise;
        if exercise.edits_project() {
            return None;
        }
        match Sources::read(self.workspace.root(), exercise) {
            Ok(sources) => {
                (sources.files.len() > exercise.files.len()).then(|| Note::AddedFilesKept {
                    dir: exercise.dir(),
                })
            }
            Err(error) => Some(Note::AddedFilesUnreadable {
                error: error.to_string(),
            }),
        }
    }
}

impl Context {
    /// Saves a snapshot of a completed exercise and resets it for review.
    pub fn reset_for_review(&mut self, exercise: &Exercise) -> anyhow::Result<Saved> {
        let progress = self.store.progress();
        let name = &exercise.name;
        if exercise.is_stage() {
            bail_usage!("{name} can't be reviewed, because your project builds on it");
        }
        if !exercise.can_be_reviewed() {
            let kind = exercise.kind.name();
            bail_usage!(
                "{kind}s aren't reviewed; to do this one again, run `backlings reset {name}`"
            );
        }
        if !progress.is_done(name) {
            bail_usage!("you haven't passed {name} yet, so it can't be reviewed");
        }
        if progress.in_review(name) {
            bail_usage!(
                "you are already reviewing {name}; open {} to continue",
                exercise.main_path()
            );
        }
        self.workspace.install_version(&self.course, exercise)?;
        let saved = self
            .workspace
            .working_copy(&self.course, exercise)
            .review(&mut self.store)?;
        Ok(saved)
    }
}
