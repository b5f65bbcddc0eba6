//! Opens tickets, and replaces their Git repositories along with their code.

mod repository;
mod switch;

use std::fs;
use std::path::{Path, PathBuf};

use anyhow::Context as _;
use backlings_base::exit::bail_usage;
use backlings_base::fs_util::{create_parent, save};
use backlings_course::project::TICKETS;
use backlings_course::{Course, Exercise};
use backlings_judge::{Sources, TicketDirs, read_project};
use backlings_study::labs::require_server;
use tempfile::TempDir;

use crate::{Context, Saved, Workspace};

impl Workspace {
    /// Returns whether `exercise` is a ticket whose code isn't in its working directory.
    pub fn is_put_aside(&self, exercise: &Exercise) -> bool {
        exercise.has_repository() && !self.ticket_dirs(exercise).is_open(&exercise.name)
    }

    /// Returns whether `exercise` is a ticket that has never been opened.
    pub fn is_new_ticket(&self, exercise: &Exercise) -> bool {
        self.is_put_aside(exercise)
            && !self
                .ticket_dirs(exercise)
                .saved
                .join(&exercise.name)
                .exists()
    }

    /// Returns the name of the ticket that opening `exercise` would put aside, if there is one.
    pub fn ticket_in_the_way(&self, exercise: &Exercise) -> Option<String> {
        let dirs = self
            .is_put_aside(exercise)
            .then(|| self.ticket_dirs(exercise))?;
        dirs.owner().filter(|owner| dirs.is_open(owner))
    }

    /// Returns the directory that holds a project's code now, without opening a ticket.
    pub(crate) fn current_location(&self, exercise: &Exercise) -> PathBuf {
        if self.is_put_aside(exercise) {
            self.ticket_dirs(exercise).saved.join(&exercise.name)
        } else {
            self.project_dir(exercise)
        }
    }

    /// If `exercise` is a ticket that isn't open, opens it and returns a note for the learner.
    ///
    /// # Errors
    /// Fails if Git is missing or the files can't be moved. None of them is lost.
    pub fn open_ticket(
        &self,
        course: &Course,
        exercise: &Exercise,
    ) -> anyhow::Result<Option<String>> {
        if !self.is_put_aside(exercise) {
            return Ok(None);
        }
        require_server(exercise)?;
        let (name, dir) = (&exercise.name, exercise.code_dir());
        let _lock = self.state_dir().lock()?;
        let aside = self.switch_to(course, exercise);
        let aside = aside.with_context(|| format!("cannot open the ticket {name} in {dir}"))?;
        let mut note = format!("Opened {name} in {dir}.");
        if let Some(aside) = aside.filter(|aside| aside.exists()) {
            let aside = self.display_path(&aside);
            note +=
                &format!(" The previous ticket's work is kept in {aside} until you open it again.");
        }
        Ok(Some(note))
    }

    fn switch_to(&self, course: &Course, ticket: &Exercise) -> anyhow::Result<Option<PathBuf>> {
        // The workspace may be a repository too, and Git would take a ticket for a submodule.
        let ignore = self.root().join(TICKETS).join(".gitignore");
        if !ignore.exists() {
            save(&ignore, b"*\n")?;
        }
        let dirs = self.ticket_dirs(ticket);
        if self.is_new_ticket(ticket) {
            let new = self.new_repository(course, ticket)?;
            fs::rename(new.path(), dirs.saved.join(&ticket.name))?;
        }
        let aside = switch::put_aside(&dirs)?;
        switch::bring_back(&dirs, &ticket.name)?;
        Ok(aside)
    }

    /// Returns whether a ticket's repository has commits, branches, stashes or staged changes that a
    /// new one doesn't. If that is unknown, it may have.
    pub(crate) fn has_work_in_git(&self, course: &Course, exercise: &Exercise) -> bool {
        let dir = self.current_location(exercise);
        let is_new = || -> anyhow::Result<bool> {
            let new = self.new_repository(course, exercise)?;
            Ok(repository::state(new.path())? == repository::state(&dir)?)
        };
        exercise.has_repository() && dir.join(".git").exists() && !is_new().unwrap_or(false)
    }

    /// Returns whether a ticket's repository was replaced when the snapshot was saved.
    pub(crate) fn has_kept_repository(&self, exercise: &Exercise, snapshot: &Path) -> bool {
        exercise.has_repository() && self.kept_repository(exercise, Some(snapshot)).exists()
    }

    /// Gives a ticket whose code was just reset its original history.
    pub(crate) fn reset_repository(
        &self,
        course: &Course,
        ticket: &Exercise,
        saved: &mut Saved,
    ) -> anyhow::Result<()> {
        let new = self.new_repository(course, ticket)?;
        self.replace_repository(ticket, &new.path().join(".git"), saved)
    }

    /// Brings back the repository that was replaced when the snapshot was saved.
    pub(crate) fn restore_repository(
        &self,
        ticket: &Exercise,
        snapshot: &Path,
        saved: &mut Saved,
    ) -> anyhow::Result<()> {
        let kept = self.kept_repository(ticket, Some(snapshot));
        self.replace_repository(ticket, &kept, saved)
    }

    fn replace_repository(
        &self,
        ticket: &Exercise,
        new: &Path,
        saved: &mut Saved,
    ) -> anyhow::Result<()> {
        let current = self.project_dir(ticket).join(".git");
        let failed = || {
            format!(
                "cannot replace {}; check its permissions",
                current.display()
            )
        };
        if current.exists() {
            let kept = switch::unused_path(self.kept_repository(ticket, saved.path.as_deref()));
            create_parent(&kept)
                .and_then(|()| fs::rename(&current, &kept))
                .with_context(failed)?;
            let kept = self.display_path(&kept);
            saved
                .remarks
                .push(format!("The previous Git repository was moved to {kept}"));
        }
        fs::rename(new, &current).with_context(failed)
    }

    /// Returns the place for a replaced repository, which is named after the snapshot of its files.
    fn kept_repository(&self, ticket: &Exercise, snapshot: Option<&Path>) -> PathBuf {
        let name = snapshot
            .and_then(Path::file_name)
            .unwrap_or("unedited".as_ref());
        let dir = self.ticket_dirs(ticket).saved.join(".replaced");
        dir.join(&ticket.name).join(name)
    }

    fn new_repository(&self, course: &Course, ticket: &Exercise) -> anyhow::Result<TempDir> {
        let saved = self.ticket_dirs(ticket).saved;
        fs::create_dir_all(&saved)?;
        let new = TempDir::with_prefix_in(".tmp-", saved)?;
        repository::create(new.path(), &course.commits(ticket)?)?;
        Ok(new)
    }

    fn ticket_dirs(&self, ticket: &Exercise) -> TicketDirs {
        TicketDirs::of(self.root(), ticket)
    }
}

impl Context {
    /// Reads the learner's code like [`Self::sources`], but also finds a ticket that isn't open.
    pub fn sources_without_opening(&self, exercise: &Exercise) -> anyhow::Result<Sources> {
        let workspace = &self.workspace;
        if !workspace.is_put_aside(exercise) {
            return Ok(self.sources(exercise)?);
        }
        Ok(Sources::from_files(if workspace.is_new_ticket(exercise) {
            self.course.stub(exercise)?
        } else {
            read_project(&workspace.current_location(exercise))?
        }))
    }

    /// Like [`Self::exercise`], for a command that opens a ticket. Only a ticket that the learner
    /// names may take the place of another.
    pub fn exercise_to_open(&self, name: Option<&str>, command: &str) -> anyhow::Result<&Exercise> {
        let exercise = self.exercise(name)?;
        if let (None, Some(open)) = (name, self.workspace.ticket_in_the_way(exercise)) {
            let (current, dir) = (&exercise.name, exercise.code_dir());
            bail_usage!(
                "the current exercise is {current}, but {dir} still has {open}; run `backlings \
                 {command} {current}` to switch, or `backlings {command} {open}` to stay"
            );
        }
        Ok(exercise)
    }
}
