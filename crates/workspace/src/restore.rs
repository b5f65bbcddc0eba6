//! Restores a snapshot of the learner's files, along with its completion status.

use backlings_base::exit::bail_usage;
use backlings_course::{Exercise, File};
use backlings_judge::Sources;
use backlings_progress::{Snapshot, StateError, Store};
use jiff::Timestamp;

use super::contents::Contents;
use super::error::ResetError;
use super::overwrite::FORMATTING;
use super::overwrite::Saved;
use super::project::changes::Current;
use super::project::replace::Replacement;
use super::project::snapshot::load as load_project;
use super::reset::EDITED_TESTS;
use super::update::renames::{current_file_name, current_names};
use super::{TicketRepository, WorkingCopy};

impl WorkingCopy<'_> {
    /// Returns the snapshots that differ from the current files or bring back a ticket's repository,
    /// newest first. Those that only saved a reformatted stub come last.
    ///
    /// # Errors
    /// Fails if the snapshots are unreadable.
    pub fn restorable_snapshots(&self, store: &Store) -> Result<Vec<Snapshot>, StateError> {
        let (workspace, course, exercise) = (self.workspace, self.course, self.exercise);
        let dir = workspace.dir(exercise);
        let differs = |file: &File| !Contents::of(&dir.join(&file.name)).is(&file.bytes);
        // A project's snapshot is restored as a whole, so an additional file is a difference too.
        let ticket = workspace.ticket(course, exercise);
        let location = ticket.as_ref().map_or_else(
            || workspace.project_dir(exercise),
            TicketRepository::location,
        );
        let project = exercise.edits_project().then(|| Current::read(&location));
        let is_different = |snapshot: &Snapshot| match &project {
            _ if ticket.iter().any(|it| it.was_kept_with(&snapshot.path)) => true,
            Some(Ok(project)) => load_project(snapshot, store).is_ok_and(|it| !project.matches(it)),
            Some(Err(_)) => true,
            None => files(exercise, snapshot, store).is_ok_and(|it| it.iter().any(differs)),
        };
        let mut snapshots = self.all_snapshots(store)?;
        snapshots.retain(|snapshot| snapshot.why != EDITED_TESTS && is_different(snapshot));
        snapshots.sort_by_key(|snapshot| snapshot.why == FORMATTING);
        Ok(snapshots)
    }

    /// Returns the snapshots of edited tests and provided files, newest first. They can't be
    /// restored, because the next run would replace them again.
    ///
    /// # Errors
    /// Fails if the snapshots are unreadable.
    pub fn edited_test_snapshots(&self, store: &Store) -> Result<Vec<Snapshot>, StateError> {
        let mut snapshots = self.all_snapshots(store)?;
        snapshots.retain(|snapshot| snapshot.why == EDITED_TESTS);
        Ok(snapshots)
    }

    /// Returns all of an exercise's snapshots, newest first.
    fn all_snapshots(&self, store: &Store) -> Result<Vec<Snapshot>, StateError> {
        let exercise = self.exercise;
        let mut snapshots = Vec::new();
        let of_project = exercise.is_stage().then(|| exercise.code_dir());
        for folder in self
            .workspace
            .snapshot_dirs(exercise)
            .into_iter()
            .chain(of_project)
        {
            snapshots.extend(store.snapshots(&folder)?);
        }
        snapshots.sort_by(|one, two| two.at.cmp(&one.at).then_with(|| two.path.cmp(&one.path)));
        Ok(snapshots)
    }

    /// Returns whether the current files contain the learner's work and are newer than the snapshot
    /// that would be restored by default.
    ///
    /// # Errors
    /// Fails if the snapshots are unreadable.
    pub fn is_newest(&self, store: &Store) -> Result<bool, StateError> {
        let (workspace, exercise) = (self.workspace, self.exercise);
        let current = if let Some(project) = self.project() {
            let sources = Sources::read(workspace.root(), exercise).ok();
            let edited = sources.filter(|it| !self.is_untouched(it));
            edited.map_or_else(Vec::new, |it| project.tested_tree(&it).files)
        } else {
            workspace.edited_files(exercise, &self.base_files())
        };
        let Some(first) = self.restorable_snapshots(store)?.into_iter().next() else {
            return Ok(false);
        };
        let older = self.all_snapshots(store)?.into_iter().any(|snapshot| {
            let same = files(exercise, &snapshot, store)
                .is_ok_and(|files| current.iter().all(|file| files.contains(file)));
            same && snapshot.at < first.at
        });
        Ok(current.iter().any(|file| !exercise.is_seed(&file.name)) && !older)
    }

    /// Backs up the current files, then restores a snapshot and its completion status. `number` is
    /// a 1-based index into [`Self::restorable_snapshots`].
    ///
    /// # Errors
    /// Fails if there is no such snapshot or a file can't be written.
    pub fn restore(&self, number: u32, store: &mut Store) -> anyhow::Result<Saved> {
        let (workspace, course, exercise) = (self.workspace, self.course, self.exercise);
        let snapshots = self.restorable_snapshots(store)?;
        let (name, count) = (&exercise.name, snapshots.len());
        if snapshots.is_empty() {
            bail_usage!(
                "nothing to restore for {name}: there is no snapshot that differs from your \
                 current files"
            );
        }
        let Some(snapshot) = snapshots.get(number.saturating_sub(1) as usize) else {
            bail_usage!(
                "no such snapshot ({name} has {count}): list them with `backlings restore {name} \
                 --list`"
            );
        };
        let ticket = workspace.ticket(course, exercise);
        let ticket = ticket.filter(|it| it.was_kept_with(&snapshot.path));
        let mut hashes = Vec::new();
        let mut saved = if let Some(project) = self.project() {
            let code = load_project(snapshot, store)?;
            // The result may have another hash than the code that passed, because of ignored files.
            hashes.push(Sources::from_files(code.files.clone()).hash.to_string());
            let new = Replacement {
                joins_at: project.join_as_of(snapshot.at, store)?,
                always_save: ticket
                    .as_ref()
                    .is_some_and(TicketRepository::has_work_in_git),
                ..Replacement::new(code, project.starts_as_of(snapshot.at)?, "restore")
            };
            project.replace(new, store)?
        } else {
            let files = files(exercise, snapshot, store)?;
            let edited = workspace.edited_files(exercise, &self.base_files());
            workspace.write_exercise_files(exercise, &files, &edited, "restore", store)?
        };
        if let Some(ticket) = ticket {
            ticket
                .restore(&snapshot.path, &mut saved)
                .map_err(ResetError::Ticket)?;
        }
        // A pass in either language counts. A version with a missing file has no pass to restore.
        let versions = workspace.versions_in(exercise, &exercise.shared_dir());
        hashes.extend(versions.iter().flat_map(|it| workspace.current_hashes(it)));
        match store.pass_with(&exercise.name, &hashes, &current_names(course))? {
            Some(done) => store.restore(&exercise.name, Some(&done), Timestamp::now())?,
            None => store.restore_parts(&exercise.name, &hashes)?,
        }
        Ok(saved)
    }

    /// Returns the base copies of the files that the learner edits.
    fn base_files(&self) -> Vec<File> {
        let (workspace, exercise) = (self.workspace, self.exercise);
        let base = |name: &String| Some(File::new(name, workspace.base_copy(exercise, name)?));
        exercise.files.iter().filter_map(base).collect()
    }
}

/// Loads a snapshot's files under their current names.
fn files(exercise: &Exercise, snapshot: &Snapshot, store: &Store) -> Result<Vec<File>, StateError> {
    let files = store.load(snapshot)?.into_iter();
    let files = files.map(|(name, bytes)| File::new(current_file_name(exercise, &name), bytes));
    Ok(files.collect())
}
