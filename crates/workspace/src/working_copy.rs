//! The learner's copy of one exercise.

use backlings_course::{Course, Exercise};

use crate::Workspace;

/// The learner's files for one version of an exercise, and what the workspace remembers about them.
#[derive(Clone, Copy)]
pub struct WorkingCopy<'a> {
    pub workspace: &'a Workspace,
    pub course: &'a Course,
    pub exercise: &'a Exercise,
}

impl<'a> WorkingCopy<'a> {
    pub fn new(workspace: &'a Workspace, course: &'a Course, exercise: &'a Exercise) -> Self {
        Self {
            workspace,
            course,
            exercise,
        }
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

    /// Returns the names of the starting code's files. For a project, that is in any language.
    pub(crate) fn starting_names(&self) -> Vec<String> {
        let exercise = self.exercise;
        if !exercise.edits_project() {
            return exercise.files.clone();
        }

        let languages = self.course.project_languages(exercise).iter();
        let starters = languages.flat_map(|language| self.course.starter(exercise, *language));
        let ticket = exercise
            .ticket()
            .and_then(|_| self.course.stub(exercise).ok());
        starters.chain(ticket).flatten().map(|it| it.name).collect()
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
}
