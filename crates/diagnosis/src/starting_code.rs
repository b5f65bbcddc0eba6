//! Tells the code that the course has provided from the code that the learner has written.

use std::cell::OnceCell;

use backlings_base::logging::LogError;
use backlings_course::project::patch::align;
use backlings_course::{Course, Exercise, File, Language};

/// The files that a stage's starting code, or an earlier stage's, has. They are only read when needed.
pub(crate) struct StartingCode<'a> {
    source: Option<(&'a Course, &'a Exercise, Language)>,
    /// Every version of each file, oldest first.
    versions: OnceCell<Vec<File>>,
}

impl<'a> StartingCode<'a> {
    /// A ticket has none, because its bug is in the code that the learner gets.
    pub(crate) fn of(
        course: &'a Course,
        exercise: &'a Exercise,
        language: Option<Language>,
    ) -> Self {
        let language = language.filter(|_| exercise.is_stage());
        Self {
            source: language.map(|language| (course, exercise, language)),
            versions: OnceCell::new(),
        }
    }

    #[cfg(test)]
    pub(crate) fn with_files(files: &[File]) -> Self {
        Self {
            source: None,
            versions: files.to_vec().into(),
        }
    }

    pub(crate) fn is_unedited(&self, file: &File) -> bool {
        let own = lines(file);
        self.versions_of(file).any(|version| lines(version) == own)
    }

    /// Returns whether the line with this number is in the course's version of the file too.
    pub(crate) fn has_line(&self, file: &File, number: usize) -> bool {
        let own = lines(file);

        // The learner began with the version that has the most in common with theirs.
        let kept_lines = |version: &File| align(&lines(version), &own);
        let closest = self.versions_of(file).map(kept_lines).max_by_key(Vec::len);
        closest.is_some_and(|kept| kept.iter().any(|&(_, index)| index + 1 == number))
    }

    fn versions_of(&self, file: &File) -> impl Iterator<Item = &File> {
        let versions = self.versions.get_or_init(|| {
            let files = self.source.and_then(|(course, stage, language)| {
                let files = course.starting_files(stage, language);
                files.log_error("reading the starting code")
            });
            files.unwrap_or_default()
        });
        versions.iter().filter(|version| version.name == file.name)
    }
}

/// Returns a file's lines, each with the same line ending.
fn lines(file: &File) -> Vec<String> {
    let text = file.text();
    text.lines().map(|line| format!("{line}\n")).collect()
}
