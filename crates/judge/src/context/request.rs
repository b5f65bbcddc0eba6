//! What every step of the judge works on.

use std::cell::RefCell;
use std::rc::Rc;
use std::sync::Arc;
use std::time::Duration;

use backlings_base::supervise::{Cancel, Cancelled};
use backlings_course::{Course, Exercise, File, Group};

use crate::deps::first_builds::Dependencies;
use crate::toolchains::rust::artifacts::Artifacts;
use crate::{Dependent, Judge, JudgeError, JudgeStep, Sources, Toolchain, Verdict};

/// An answer to an exercise that is to be built or tested.
#[derive(Clone)]
pub struct Request<'a> {
    pub judge: &'a Judge,
    pub course: &'a Course,
    pub exercise: &'a Exercise,
    pub sources: &'a Sources,
    pub(crate) cancel: &'a Cancel,
    /// If set, this source takes the place of a code exercise's tests.
    pub(crate) tests: Option<&'a str>,
    /// If set, a Python or Go test that runs for this long fails with its stack.
    pub(crate) stop_after: Option<Duration>,
    on: Rc<dyn Fn(JudgeStep) + 'a>,
}

impl Judge {
    /// Returns a request that doesn't report its progress.
    pub fn request<'a>(
        &'a self,
        course: &'a Course,
        exercise: &'a Exercise,
        sources: &'a Sources,
        cancel: &'a Cancel,
    ) -> Request<'a> {
        Request {
            judge: self,
            course,
            exercise,
            sources,
            cancel,
            tests: None,
            stop_after: None,
            on: Rc::new(drop),
        }
    }
}

impl<'a> Request<'a> {
    /// Passes each step to `on`.
    #[must_use]
    pub fn reporting(mut self, on: impl FnMut(JudgeStep) + 'a) -> Self {
        let on = RefCell::new(on);
        self.on = Rc::new(move |step| on.borrow_mut()(step));
        self
    }

    pub(crate) fn with_judge(&self, judge: &'a Judge) -> Self {
        Self {
            judge,
            ..self.clone()
        }
    }

    /// Returns the course's files for the exercise, including the tests to run.
    pub(crate) fn course_files(&self) -> Result<Vec<File>, JudgeError> {
        let mut files = self.course.original_files(self.exercise)?;
        if let Some(tests) = self.tests {
            files.retain(|file| !self.exercise.runner().is_tests_file(&file.name));
            files.push(File::new(
                self.exercise.tests_file(),
                tests.as_bytes().to_vec(),
            ));
        }
        Ok(files)
    }

    /// Returns a dependency group's artifacts, and waits for their build if necessary.
    pub(crate) fn dependencies(
        &self,
        group: &Group,
        toolchain: &Toolchain,
    ) -> Result<Arc<Artifacts>, JudgeError> {
        let groups = &self.judge.groups;
        groups.artifacts(
            group,
            self.course.bundle(),
            toolchain,
            self.cancel,
            &*self.on,
        )
    }

    /// Waits until the dependencies of a project or a Go exercise are built.
    pub(crate) fn wait_for(
        &self,
        build: &impl Dependencies,
        dependent: &Dependent,
    ) -> Result<(), JudgeError> {
        let builds = &self.judge.first_builds;
        builds.wait(build, dependent, self.cancel, &*self.on)
    }

    pub(crate) fn report(&self, step: JudgeStep) {
        (self.on)(step);
    }

    /// Returns what `build` produces, or else the verdict that explains why it failed.
    pub(crate) fn build_with<T>(
        &self,
        build: impl FnOnce(&mut Verdict) -> Result<Option<T>, JudgeError>,
    ) -> Result<Result<T, Verdict>, Cancelled> {
        let mut verdict = self.new_verdict();
        let built = build(&mut verdict);
        let built = verdict.catch(built)?.flatten();
        verdict.check_cancelled(self.cancel)?;
        Ok(built.ok_or(verdict))
    }

    /// Returns a verdict without any results yet.
    pub(crate) fn new_verdict(&self) -> Verdict {
        Verdict {
            runner: self.exercise.runner(),
            of_project: self.exercise.edits_project(),
            of_ticket: self.exercise.is_ticket(),
            parts: self.exercise.parts.clone(),
            filter: self.judge.plan.filter.clone(),
            ..Verdict::empty(&self.exercise.name, self.sources.hash)
        }
    }
}
