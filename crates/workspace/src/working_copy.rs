//! The learner's copy of one exercise. Its operations are in the modules named after them, such as
//! `reset` and `restore`.

use std::path::PathBuf;

use backlings_course::{Course, Exercise, File};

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
        let project = self.workspace.project(self.course, self.exercise);
        self.exercise.edits_project().then_some(project)
    }

    /// Returns the names of the exercises that the code answers. A project answers all of its stages.
    pub(crate) fn answered(&self) -> Vec<String> {
        match self.exercise.project() {
            Some(project) if self.exercise.is_stage() => {
                let stages = self.course.all_stages(project).into_iter();
                stages.map(|stage| stage.name.clone()).collect()
            }
            _ => vec![self.exercise.name.clone()],
        }
    }

    /// Returns the directory for the snapshots of code that is replaced, which all stages of a project
    /// share.
    pub(crate) fn code_folder(&self) -> String {
        if self.exercise.is_stage() {
            self.exercise.code_dir()
        } else {
            self.exercise.snapshot_dir()
        }
    }

    /// Returns the directory that has the code now. A ticket's may have been put aside.
    pub(crate) fn code_location(&self) -> PathBuf {
        match self.workspace.ticket(self.course, self.exercise) {
            Some(ticket) => ticket.location(),
            None => self.workspace.project_dir(self.exercise),
        }
    }

    /// Returns the base copies of the files that the learner edits.
    pub(crate) fn base_files(&self) -> Vec<File> {
        let base = |name: &String| {
            Some(File::new(
                name,
                self.workspace.base_copy(self.exercise, name)?,
            ))
        };
        self.exercise.files.iter().filter_map(base).collect()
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
