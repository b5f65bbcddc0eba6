//! The learner's copy of one exercise. Its operations are in the modules named after them, such as
//! `reset` and `restore`.

use backlings_course::{Course, Exercise};

use crate::{Context, ProjectCode, Workspace};

/// The learner's files for one version of an exercise, and what the workspace remembers about them.
#[derive(Clone, Copy)]
pub struct WorkingCopy<'a> {
    pub(crate) workspace: &'a Workspace,
    pub(crate) course: &'a Course,
    pub(crate) exercise: &'a Exercise,
}

impl<'a> WorkingCopy<'a> {
    /// Returns `None` unless the exercise is a stage or a ticket.
    pub fn project(&self) -> Option<ProjectCode<'a>> {
        let (workspace, course, exercise) = (self.workspace, self.course, self.exercise);
        let project = workspace.project(course, exercise);
        exercise.edits_project().then_some(project)
    }
}

impl Workspace {
    pub fn working_copy<'a>(
        &'a self,
        course: &'a Course,
        exercise: &'a Exercise,
    ) -> WorkingCopy<'a> {
        WorkingCopy {
            workspace: self,
            course,
            exercise,
        }
    }
}

impl Context {
    pub fn working_copy<'a>(&'a self, exercise: &'a Exercise) -> WorkingCopy<'a> {
        self.workspace.working_copy(&self.course, exercise)
    }
}
