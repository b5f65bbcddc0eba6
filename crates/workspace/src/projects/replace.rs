//! Replaces a project's code and its stages' starts, either completely or not at all.

use std::io;
use std::path::{Path, PathBuf};

use backlings_base::paths;
use backlings_course::{Course, Exercise, Language};
use backlings_judge::{PROJECT_JOURNAL, PROJECT_STAGING, ProjectTree};
use backlings_progress::{Code, Lock, Results, StateError, Store, write_atomically};

use super::changes::{Changes, Current};
use super::error::{ReplaceError, ResetError};
use super::journal::Journal;
use super::notes::Notes;
use super::snapshot::snapshot_contents;
use super::starts::{Starts, StartsDir, archive_name};
use super::ticket::TicketRepository;
use super::{ProjectCode, working_copies};
use crate::Workspace;
use crate::files::{FormerCode, Replaced, ReplacedProject, Saved, Version};

/// New code for a project.
pub(crate) struct Replacement<'a> {
    pub(crate) code: ProjectTree,
    /// The starts that change along with the code.
    pub(crate) starts: Starts<'a>,
    /// The stage at which the learner's own work begins in this code. With `None`, the bypassed stages
    /// stay as they are.
    pub(crate) joins_at: Option<&'a Exercise>,
    pub(crate) notes: Notes,
    /// The reason to store in the snapshot, such as "reset".
    pub(crate) why: &'a str,
    /// Whether to save a snapshot even if no work in the files is lost. A ticket's repository is kept
    /// under its snapshot's name.
    pub(crate) always_save: bool,
}

impl<'a> Replacement<'a> {
    pub(crate) fn new(code: ProjectTree, starts: Starts<'a>, why: &'a str) -> Self {
        Self {
            code,
            starts,
            joins_at: None,
            notes: Notes::Keep,
            why,
            always_save: false,
        }
    }
}

impl ProjectCode<'_> {
    /// Replaces the project, after saving all of it in one snapshot. Ignored files stay in place.
    pub(crate) fn replace(
        &self,
        new: Replacement<'_>,
        store: &mut Store,
    ) -> Result<Saved, ResetError> {
        let workspace = self.workspace;
        let course = self.course;
        let stage = self.stage;
        let dir = workspace.project_dir(stage);
        log::info!("replacing the code in {} ({})", dir.display(), new.why);

        let mut saved = Saved::default();
        if let Some(ticket) = TicketRepository::new(workspace, course, stage) {
            let remarks = ticket.open().map_err(ResetError::Ticket)?;
            saved.remarks.extend(remarks);
        }
        // An earlier replacement may have been interrupted.
        let remarks = self.finish_replacement(&workspace.state_dir().lock()?)?;
        saved.remarks.extend(remarks);

        let current = Current::read(&dir)?;
        let code = new.notes.carry_over(course, stage, &current.tree, new.code);
        let changes = current.changes(code)?;
        let new_hash = changes.new_hash.clone();

        let has_changes = changes.names().next().is_some();
        let provided = provided_code(course, stage, &current.tree);
        let would_lose_work = has_changes && provided.is_none();
        let mut former_code = FormerCode::Unchanged;
        if new.always_save || would_lose_work {
            let path = self.save_snapshot(&current.tree, new.why, store)?;
            former_code = FormerCode::Snapshot(store.snapshot_name(&path));
            saved.path = Some(path);
        } else if has_changes && let Some(provided) = provided {
            former_code = provided;
        }

        // This is later than the snapshot, so restoring that brings back these starts too.
        let archive = archive_name();
        self.log_replaced(former_code, new_hash, &new.starts, archive, store)?;

        let lock = workspace.state_dir().lock()?;
        // Another process may have been interrupted while we didn't hold the lock.
        saved.remarks.extend(self.finish_replacement(&lock)?);
        // Even after a failed commit, the staged files have to be cleaned up.
        let commit_result =
            self.commit(&current.tree, &changes, &new.starts, new.joins_at, archive);
        let finish_result = self.finish_replacement(&lock);
        commit_result?;
        saved.remarks.extend(finish_result?);
        saved.remarks.extend(kept_note(&changes.kept));
        drop(lock);

        self.record_pending_join(store)?;
        if has_changes {
            self.end_replaced_waits(store)?;
        }
        Ok(saved)
    }

    /// Saves the whole project with the results of its stages, and returns the snapshot's directory.
    fn save_snapshot(
        &self,
        tree: &ProjectTree,
        why: &str,
        store: &mut Store,
    ) -> Result<PathBuf, StateError> {
        let copy = self.working_copy();
        let code = Code {
            folder: &copy.code_folder(),
            contents: &snapshot_contents(tree),
            exercises: &copy.answered(),
        };
        store.save_code(&code, why)
    }

    /// Logs what `undo` needs in order to put back the code and the starts that are about to change.
    fn log_replaced(
        &self,
        former_code: FormerCode,
        new_hash: String,
        new_starts: &Starts<'_>,
        archive: i64,
        store: &mut Store,
    ) -> Result<(), StateError> {
        let starts_dir = StartsDir::of(self.workspace);
        let is_same_start = |(stage, new): &(&Exercise, ProjectTree)| {
            starts_dir
                .read(stage)
                .is_ok_and(|old| old.files == new.files)
        };
        // A ticket's step is needed for its repository.
        if self.stage.is_stage()
            && matches!(former_code, FormerCode::Unchanged)
            && new_starts.iter().all(is_same_start)
        {
            return Ok(());
        }

        let had_begun = new_starts
            .iter()
            .map(|(stage, _)| (stage.name.clone(), starts_dir.has_begun(stage)));
        let results = Results::of(store.progress(), &self.working_copy().answered());

        store.log_replaced(&Replaced::Project(ReplacedProject {
            version: Version::of(self.stage),
            code: former_code,
            starts: had_begun.collect(),
            archive,
            bypassed: results.bypassed,
            result: new_hash,
        }))
    }

    /// Finishes or discards an interrupted replacement, and returns notes for the learner.
    fn recover(&self) -> Result<Vec<String>, ResetError> {
        let stage = self.stage;
        let lock = self.workspace.state_dir().lock()?;

        let mut notes = Vec::new();
        let is_committed = self
            .workspace
            .project_dir(stage)
            .join(PROJECT_JOURNAL)
            .exists();
        log::info!(
            "recovering {} (committed: {is_committed})",
            stage.code_dir()
        );
        if is_committed {
            notes.push(format!(
                "an interrupted command was replacing {}, and that is now finished; `backlings \
                 restore {} --list` lists your earlier code",
                paths::shown(stage.code_dir()),
                stage.name
            ));
        }

        notes.extend(self.finish_replacement(&lock)?);
        Ok(notes)
    }

    /// Prepares and commits the changes, provided that the project is still what was `saved`.
    fn commit(
        &self,
        saved: &ProjectTree,
        changes: &Changes,
        starts: &Starts<'_>,
        joins_at: Option<&Exercise>,
        archive: i64,
    ) -> Result<(), ResetError> {
        let dir = self.workspace.project_dir(self.stage);
        let mut journal = Journal::prepare(&dir, changes)?;
        journal.joins_at = joins_at.map(|it| it.name.clone());
        journal.archive = Some(archive);

        let starts_dir = StartsDir::of(self.workspace);
        starts_dir
            .prepare(self.stage, starts)
            .map_err(ReplaceError::unwritable(&starts_dir.path))?;

        if ProjectTree::read(&dir)? != *saved {
            return Err(ReplaceError::Edited(dir).into());
        }
        journal
            .commit(&dir)
            .map_err(ReplaceError::unwritable(&dir))?;
        Ok(())
    }

    /// Applies a replacement that was committed, or discards one that wasn't. Returns notes about
    /// the files that were edited in between.
    fn finish_replacement(&self, _lock: &Lock) -> Result<Vec<String>, ReplaceError> {
        let dir = self.workspace.project_dir(self.stage);
        if !dir.join(PROJECT_JOURNAL).exists() {
            self.clear_staging(&dir)
                .map_err(ReplaceError::unwritable(&dir))?;
            return Ok(Vec::new());
        }

        let renamed = self
            .apply_journal(&dir)
            .map_err(|cause| ReplaceError::Unfinished { dir, cause })?;
        let notes = renamed
            .iter()
            .map(|path| self.workspace.display_path(path))
            .map(|path| format!("The changes that you made in the meantime are in {path}"));
        Ok(notes.collect())
    }

    /// Returns the new paths of the files that had to be renamed.
    fn apply_journal(&self, dir: &Path) -> io::Result<Vec<PathBuf>> {
        let journal = Journal::read(dir)?;
        let renamed = journal.apply(dir)?;

        if let Some(name) = journal.joins_at {
            write_atomically(&self.pending_join_path(), name.as_bytes())
                .map_err(io::Error::other)?;
        }
        let archive = journal.archive.unwrap_or_else(archive_name);
        StartsDir::of(self.workspace).install_prepared(self.stage, archive)?;

        self.clear_staging(dir)?;
        Ok(renamed)
    }

    fn clear_staging(&self, dir: &Path) -> io::Result<()> {
        StartsDir::of(self.workspace).discard_prepared(self.stage)?;
        Journal::clear(dir)
    }
}

/// Finishes the replacements that a crash interrupted, and returns notes for the learner.
pub fn recover_projects(workspace: &Workspace, course: &Course) -> Vec<String> {
    working_copies(workspace, course)
        .iter()
        .filter(|stage| workspace.project_dir(stage).join(PROJECT_STAGING).exists())
        .flat_map(|stage| {
            ProjectCode::new(workspace, course, stage)
                .recover()
                .unwrap_or_else(|error| vec![error.to_string()])
        })
        .collect()
}

/// Returns whether the project has anything that the course couldn't recreate.
pub(super) fn has_work(course: &Course, stage: &Exercise, project: &ProjectTree) -> bool {
    provided_code(course, stage, project).is_none()
}

/// Returns which of the course's code the project is, unless it has anything else.
fn provided_code(course: &Course, stage: &Exercise, project: &ProjectTree) -> Option<FormerCode> {
    if !project.attributes.links.is_empty() {
        return None;
    }
    if project.files.is_empty() {
        return Some(FormerCode::Empty);
    }
    if !stage.is_stage() && course.stub(stage).is_ok_and(|it| it == project.files) {
        return Some(FormerCode::TicketStub);
    }

    let is_starter = |language: &&Language| {
        course
            .starter(stage, **language)
            .is_ok_and(|it| it == project.files)
    };
    let language = course.project_languages(stage).iter().find(is_starter)?;
    Some(FormerCode::Starter(*language))
}

fn kept_note(kept: &[String]) -> Option<String> {
    if kept.is_empty() {
        return None;
    }

    let names = backlings_base::text::first_few(kept);
    Some(format!(
        "Ignored files are never replaced, so you still have your own {names}."
    ))
}
