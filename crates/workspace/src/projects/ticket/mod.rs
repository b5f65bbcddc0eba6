//! Opens tickets, and replaces their Git repositories along with their code.

mod packed;
mod repository;
mod switch;

use std::fs;
use std::path::{Path, PathBuf};

use anyhow::Context as _;
use backlings_base::exit::bail_usage;
use backlings_base::fs_util::{create_dir_all, create_parent, save};
use backlings_base::paths;
use backlings_course::project::TICKETS;
use backlings_course::{Course, Exercise, File};
use backlings_judge::{Sources, TicketDirs, read_project};
use backlings_progress::Store;
use backlings_study::labs::require_server;
use tempfile::TempDir;

use super::provenance::code_hash;
use crate::files::{self, Replaced, Saved, Version};
use crate::{Context, Workspace};

pub(crate) use packed::sync_tickets;

/// A ticket in a workspace, whether it is open, put aside or new.
pub struct TicketRepository<'a> {
    workspace: &'a Workspace,
    course: &'a Course,
    ticket: &'a Exercise,
    dirs: TicketDirs,
}

impl<'a> TicketRepository<'a> {
    /// Returns `None` unless the exercise is a ticket.
    pub fn new(
        workspace: &'a Workspace,
        course: &'a Course,
        exercise: &'a Exercise,
    ) -> Option<Self> {
        exercise.ticket().map(|_| Self {
            workspace,
            course,
            ticket: exercise,
            dirs: TicketDirs::of(workspace.root(), exercise),
        })
    }

    pub fn of(context: &'a Context, exercise: &'a Exercise) -> Option<Self> {
        Self::new(&context.workspace, &context.course, exercise)
    }

    /// Returns whether the ticket's code is in its working directory.
    pub fn is_open(&self) -> bool {
        self.dirs.is_open(&self.ticket.name)
    }

    /// Returns whether the ticket has never been opened.
    pub fn is_new(&self) -> bool {
        !self.is_open() && !self.saved_dir().exists()
    }

    /// Returns the name of the ticket that opening this one would put aside, if there is one.
    pub fn in_the_way(&self) -> Option<String> {
        let owner = self.dirs.owner().filter(|owner| self.dirs.is_open(owner));
        owner.filter(|owner| *owner != self.ticket.name)
    }

    /// Returns the directory that holds the code now, without opening the ticket.
    pub(crate) fn location(&self) -> PathBuf {
        if self.is_open() {
            self.dirs.working.clone()
        } else {
            self.saved_dir()
        }
    }

    /// Opens the ticket and returns a note for the learner, unless it is already open.
    ///
    /// # Errors
    /// Fails if Git is missing or the files can't be moved. None of them is lost.
    pub fn open(&self) -> anyhow::Result<Option<String>> {
        if self.is_open() {
            return Ok(None);
        }
        require_server(self.ticket)?;

        let name = &self.ticket.name;
        let dir = paths::shown(self.ticket.code_dir());
        log::info!("opening the ticket {name} in {dir}");
        let _lock = self.workspace.state_dir().lock()?;
        let previous_dir = self
            .switch()
            .with_context(|| format!("cannot open the ticket {name} in {dir}"))?;

        let mut note = format!("Opened {name} in {dir}.");
        if let Some(previous_dir) = previous_dir
            && previous_dir.exists()
        {
            let path = self.workspace.display_path(&previous_dir);
            note +=
                &format!(" The previous ticket's work is kept in {path} until you open it again.");
        }
        Ok(Some(note))
    }

    fn switch(&self) -> anyhow::Result<Option<PathBuf>> {
        self.create_if_new()?;
        let aside = switch::put_aside(&self.dirs)?;
        switch::bring_back(&self.dirs, &self.ticket.name)?;
        Ok(aside)
    }

    /// Returns whether the ticket's files may be in two places.
    fn is_being_switched(&self) -> bool {
        self.dirs.owner().as_ref() == Some(&self.ticket.name) && self.saved_dir().exists()
    }

    /// Creates the ticket where those that are put aside are.
    fn create_if_new(&self) -> anyhow::Result<()> {
        // The workspace may be a repository too, and Git would take a ticket for a submodule.
        let ignore = self.workspace.root().join(TICKETS).join(".gitignore");
        if !ignore.exists() {
            save(&ignore, b"*\n")?;
        }
        if self.is_new() {
            let new = self.create()?;
            fs::rename(new.path(), self.saved_dir())?;
        }
        Ok(())
    }

    /// Returns whether the repository has commits, branches, stashes or staged changes that a new one
    /// doesn't. If that is unknown, it may have.
    pub(crate) fn has_work_in_git(&self) -> bool {
        let dir = self.location();
        let is_new = || -> anyhow::Result<bool> {
            let new = self.create()?;
            Ok(repository::state(new.path())? == repository::state(&dir)?)
        };
        dir.join(".git").exists() && !is_new().unwrap_or(false)
    }

    /// Returns whether the learner has changed the ticket's files or its repository.
    pub(crate) fn has_work(&self) -> bool {
        !self.is_new() && (self.has_edits() || self.has_work_in_git())
    }

    /// Returns whether the files of a ticket that has been opened differ from its original code.
    pub fn has_edits(&self) -> bool {
        let code = |files: Vec<File>| code_hash(&files);
        let current = read_project(&self.location()).map(code).ok();
        current != self.course.stub(self.ticket).map(code).ok()
    }

    /// Returns the replaced repository with this name, if it is on this computer.
    pub(crate) fn kept_repository(&self, name: &str) -> Option<PathBuf> {
        let path = self.kept_path(None).with_file_name(name);
        (files::is_plain_path(name) && path.exists()).then_some(path)
    }

    /// Returns whether the repository was replaced when the snapshot was saved.
    pub(crate) fn was_kept_with(&self, snapshot: &Path) -> bool {
        self.kept_path(Some(snapshot)).exists()
    }

    /// Gives a ticket whose code was just reset its original history.
    pub(crate) fn reset(&self, saved: &mut Saved, store: &mut Store) -> anyhow::Result<()> {
        let new = self.create()?;
        self.replace(&new.path().join(".git"), saved, store)
    }

    /// Brings back the repository that was replaced when the snapshot was saved.
    pub(crate) fn restore(
        &self,
        snapshot: &Path,
        saved: &mut Saved,
        store: &mut Store,
    ) -> anyhow::Result<()> {
        self.replace(&self.kept_path(Some(snapshot)), saved, store)
    }

    /// Moves the repository at `new_repository` into place, and keeps the one that was there.
    pub(crate) fn replace(
        &self,
        new_repository: &Path,
        saved: &mut Saved,
        store: &mut Store,
    ) -> anyhow::Result<()> {
        let git_dir = self.dirs.working.join(".git");
        let describe_failure = || {
            format!(
                "cannot replace {}; check its permissions",
                git_dir.display()
            )
        };

        if git_dir.exists() {
            let backup = switch::unused_path(self.kept_path(saved.path.as_deref()));
            let backup_name = backup.file_name().unwrap_or_default().to_string_lossy();
            store.log_replaced(&Replaced::Repository {
                version: Version::of(self.ticket),
                kept_as: backup_name.into(),
            })?;

            create_parent(&backup)
                .and_then(|()| fs::rename(&git_dir, &backup))
                .with_context(describe_failure)?;
            let path = self.workspace.display_path(&backup);
            saved
                .remarks
                .push(format!("The previous Git repository was moved to {path}"));
        }
        fs::rename(new_repository, &git_dir).with_context(describe_failure)
    }

    /// Returns the place for a replaced repository, which is named after the snapshot of its files.
    fn kept_path(&self, snapshot: Option<&Path>) -> PathBuf {
        let name = snapshot
            .and_then(Path::file_name)
            .unwrap_or("unedited".as_ref());
        let dir = self.dirs.saved.join(".replaced");
        dir.join(&self.ticket.name).join(name)
    }

    /// Creates a new repository in a temporary directory.
    fn create(&self) -> anyhow::Result<TempDir> {
        create_dir_all(&self.dirs.saved)?;
        let new = TempDir::with_prefix_in(".tmp-", &self.dirs.saved)?;
        repository::create(new.path(), &self.course.commits(self.ticket)?)?;
        Ok(new)
    }

    fn saved_dir(&self) -> PathBuf {
        self.dirs.saved.join(&self.ticket.name)
    }
}

/// Reads the learner's code like [`Context::sources`], but also finds a ticket that isn't open.
pub fn sources_without_opening(context: &Context, exercise: &Exercise) -> anyhow::Result<Sources> {
    let Some(ticket) = TicketRepository::of(context, exercise).filter(|it| !it.is_open()) else {
        return Ok(context.sources(exercise)?);
    };

    let files = if ticket.is_new() {
        context.course.stub(exercise)?
    } else {
        read_project(&ticket.location())?
    };
    Ok(Sources::from_files(files))
}

/// Like [`Context::exercise`], for a command that opens a ticket. Only a ticket that the learner
/// names may take the place of another.
pub fn exercise_to_open<'c>(
    context: &'c Context,
    name: Option<&str>,
    command: &str,
) -> anyhow::Result<&'c Exercise> {
    let exercise = context.exercise(name)?;
    if name.is_none()
        && let Some(open) = TicketRepository::of(context, exercise).and_then(|it| it.in_the_way())
    {
        let current = &exercise.name;
        let dir = paths::shown(exercise.code_dir());
        bail_usage!(
            "the current exercise is {current}, but {dir} still has {open}; run `backlings \
             {command} {current}` to switch, or `backlings {command} {open}` to stay"
        );
    }
    Ok(exercise)
}
