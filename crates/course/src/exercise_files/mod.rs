//! Reads an exercise's files from the course: its stub, provided files, tests and solution.

mod incident;
mod includes;
pub mod merge;
mod part_solution;
pub(crate) mod server;

use crate::exercise::causes::seed_file;
use crate::exercise::conventions::rust;
use crate::{
    Course, CourseError, Exercise, File, Runner, escape_controls, go, problem_text, python,
};

impl Course {
    /// Returns an exercise's unmodified files: the stub, the provided files and the tests.
    ///
    /// # Errors
    /// Fails if a course file is unreadable.
    pub fn original_files(&self, exercise: &Exercise) -> Result<Vec<File>, CourseError> {
        let read = |name: &str| self.own_file(exercise, &exercise.dir(), name);
        let own = exercise.files.iter().map(|name| read(name));
        let given = exercise.given.iter().map(|name| self.given(exercise, name));
        let mut files: Vec<File> = own.chain(given).collect::<Result<_, _>>()?;
        files.iter_mut().for_each(|file| exercise.add_outline(file));

        if exercise.has_tests_file() {
            files.push(self.tests(exercise)?);
        }
        Ok(files)
    }

    /// Reads the file that holds an exercise's tests.
    pub fn tests(&self, exercise: &Exercise) -> Result<File, CourseError> {
        let name = exercise.tests_file();
        self.bundle.file(&self.source_dir(exercise, &name), &name)
    }

    /// Returns the code that the learner starts from. For a stage, that is the reference as of the
    /// previous stage.
    pub fn stub(&self, exercise: &Exercise) -> Result<Vec<File>, CourseError> {
        if let Some(project) = self.project_of(exercise) {
            return self.reference_before(exercise, project.language_of(exercise));
        }
        let read = |name: &String| self.own_file(exercise, &exercise.dir(), name);
        let mut files: Vec<File> = exercise.files.iter().map(read).collect::<Result<_, _>>()?;
        files.iter_mut().for_each(|file| exercise.add_outline(file));
        Ok(files)
    }

    /// Returns an exercise's test names in source order, for display only. The judge gets the
    /// authoritative list from the test binary.
    ///
    /// # Errors
    /// Fails if the tests are unreadable.
    pub fn apparent_tests(&self, exercise: &Exercise) -> Result<Vec<String>, CourseError> {
        if let Some(runtime) = exercise.runtime() {
            return Ok(runtime.test_names());
        }

        let find = match exercise.runner() {
            Runner::Rust => rust::apparent_tests,
            Runner::Python => python::apparent_tests,
            Runner::Go => go::apparent_tests,
        };
        Ok(find(&escape_controls(&self.tests(exercise)?.text())))
    }

    /// Returns the solution's copy of each file that the learner edits, including the problem
    /// statement. For a stage, that is the whole reference in the project's default language.
    ///
    /// # Errors
    /// Fails if a course file is unreadable.
    pub fn solution(&self, exercise: &Exercise) -> Result<Vec<File>, CourseError> {
        if let Some(project) = self.project_of(exercise) {
            return self.reference_after(exercise, project.language_of(exercise));
        }
        let files = exercise.files.iter();
        let mut files: Vec<File> = files
            .map(|name| self.own_file(exercise, &self.solution_dir_of(exercise, name), name))
            .collect::<Result<_, _>>()?;
        let mut stub = self.bundle.file(&exercise.dir(), &exercise.files[0])?;
        exercise.add_outline(&mut stub);
        problem_text::copy_header(&stub, &mut files[0]);
        Ok(files)
    }

    /// Like [`Self::solution`], but leaves out the files that an incident's fix doesn't change.
    pub fn changed_by_solution(&self, exercise: &Exercise) -> Result<Vec<File>, CourseError> {
        let mut files = self.solution(exercise)?;
        files.retain(|file| self.solution_dir_of(exercise, &file.name) != exercise.dir());
        Ok(files)
    }

    /// Returns the directory that holds the solution's copy of a file.
    pub fn solution_dir_of(&self, exercise: &Exercise, file: &str) -> String {
        if exercise.is_seed(file) {
            return exercise.dir();
        }
        let mut dirs = exercise.solution_dirs().into_iter();
        dirs.find(|dir| self.bundle.contains(&format!("{dir}/{file}")))
            .unwrap_or_else(|| exercise.solution_dir())
    }

    /// Returns the course directory that has a version's tests, or one of its provided files. In a
    /// workspace, all of them are in the version's own directory.
    pub fn source_dir(&self, version: &Exercise, file: &str) -> String {
        let is_in = |dir: String| self.bundle.contains(&format!("{dir}/{file}"));
        let may_share =
            version.has_subdirectory && !version.kind.has_own_root() || version.is_on_call();
        let is_shared = may_share && !is_in(version.dir()) && is_in(version.shared_dir());
        if is_shared || version.is_scenarios(file) {
            version.shared_dir()
        } else {
            version.dir()
        }
    }

    /// Reads one of the files that the learner edits from `dir`. The seed selects the exercise's
    /// cause.
    fn own_file(&self, exercise: &Exercise, dir: &str, name: &str) -> Result<File, CourseError> {
        if exercise.is_seed(name) {
            return Ok(seed_file(exercise.cause() as u64));
        }
        self.bundle.file(dir, name)
    }
}
