//! An open workspace with its progress store and its course, which most commands start from.

use std::path::PathBuf;

use backlings_base::exit::{UsageError, bail_usage};
use backlings_base::supervise::Supervisor;
use backlings_course::{Course, Exercise, FULL_ROADMAP, Status, names, standard_names};
use backlings_judge::{Invocation, Judge, Sources, Unreadable};
use backlings_progress::{Activity, Store};
use backlings_study::activity;

use crate::{WorkingCopy, Workspace, files};

/// An open workspace with its progress store and course.
pub struct Context {
    pub workspace: Workspace,
    pub store: Store,
    pub course: Course,
    pub cwd: PathBuf,
    pub invocation: Invocation,
}

impl Context {
    /// Resolves an exercise argument. Without one, returns the exercise that contains the working
    /// directory, or else the current exercise.
    pub fn exercise(&self, name: Option<&str>) -> anyhow::Result<&Exercise> {
        let Some(name) = name else {
            let in_cwd = self.workspace.exercise_containing(&self.course, &self.cwd);
            return in_cwd
                .or_else(|| self.current())
                .ok_or_else(|| UsageError("the course has no exercises".into()).into());
        };

        self.course.require_intact(&[name])?;
        if let Some(exercise) = self.find_exercise(name) {
            return Ok(exercise);
        }

        let stage = backlings_study::reached_stage(&self.course, self.store.progress(), name);
        if let Some(stage) = stage.map(|it| &it.name) {
            bail_usage!("{name} is a project; name one of its stages instead, such as {stage}");
        }

        if let Some(exercise) = standard_names::find(&self.course, name)? {
            return Ok(exercise);
        }

        let help = names::suggestion(name, self.course.exercise_names());
        let help = help.unwrap_or("run `backlings list` to see all exercises".into());
        bail_usage!("unknown exercise \"{name}\"; {help}")
    }

    /// Returns whether `exercise` is the current one.
    pub fn is_current(&self, exercise: &Exercise) -> bool {
        self.current().is_some_and(|it| it.name == exercise.name)
    }

    /// Finds an exercise by name or path. A path may be relative to the working directory or, like
    /// the paths that backlings prints, to the workspace root.
    pub fn find_exercise(&self, name: &str) -> Option<&Exercise> {
        let from = |dir| self.workspace.resolve_exercise(&self.course, name, dir);
        from(&self.cwd).or_else(|| from(self.workspace.root()))
    }

    /// Returns the current exercise, falling back to the next pending one.
    pub fn current(&self) -> Option<&Exercise> {
        backlings_study::current_exercise(&self.course, self.store.progress())
    }

    /// Returns the learner's roadmap, or the full roadmap if theirs no longer exists.
    pub fn roadmap(&self) -> &str {
        let name = self.store.progress().roadmap();
        if self.course.roadmap(name).is_some() {
            name
        } else {
            FULL_ROADMAP
        }
    }

    /// Returns statistics aggregated from the history.
    pub fn activity(&self) -> anyhow::Result<Activity> {
        Ok(activity(&self.course, &self.store)?)
    }

    pub fn status(&self, exercise: &Exercise) -> Status {
        backlings_study::selection::status(self.store.progress(), exercise)
    }

    /// Reads the learner's source files for an exercise.
    pub fn sources(&self, exercise: &Exercise) -> Result<Sources, Unreadable> {
        Sources::read(self.workspace.root(), exercise)
            .map_err(|error| files::explain_missing(&self.workspace, exercise, error))
    }

    /// Creates a judge for this workspace.
    pub fn judge(&self) -> anyhow::Result<Judge> {
        let supervisor = Supervisor::from_current_exe()?;
        let judge = new_judge(&self.workspace, &self.course, supervisor);
        Ok(judge.with_invocation(self.invocation.clone()))
    }

    pub fn working_copy<'a>(&'a self, exercise: &'a Exercise) -> WorkingCopy<'a> {
        WorkingCopy {
            workspace: &self.workspace,
            course: &self.course,
            exercise,
        }
    }
}

/// Creates a judge that builds the learner's projects in their own directories.
pub fn new_judge(workspace: &Workspace, course: &Course, supervisor: Supervisor) -> Judge {
    Judge::new(
        supervisor,
        workspace.root(),
        &files::build_dir(workspace, course),
    )
    .with_prebuilt_tests()
    .with_own_projects(workspace.starts_dir())
}
