//! Creates a wrong-answer diff from an edited solution.

use std::path::{Path, PathBuf};

use anyhow::{Context as _, bail};
use backlings_base::exit::bail_usage;
use backlings_base::fs_util::save;
use backlings_base::text::one_line;
use backlings_course::project::patch;
use backlings_course::{
    Course, Exercise, File, WrongAnswer, WrongAnswerError, is_name, problem_text,
};

/// A wrong answer that is being created or edited.
pub struct Draft<'a> {
    course: &'a Course,
    exercise: &'a Exercise,
    name: String,
    solution: Vec<File>,
    /// The solution's files with the mistake applied.
    answer: Vec<File>,
}

impl<'a> Draft<'a> {
    /// Starts from the wrong answer with this name if it exists, and from the solution otherwise.
    ///
    /// # Errors
    /// Fails if the name is invalid or the solution cannot be read.
    pub fn new(course: &'a Course, exercise: &'a Exercise, name: &str) -> anyhow::Result<Self> {
        let name = name.trim_end_matches(".diff").to_string();
        let has_language = exercise.is_stage() && WrongAnswer::language(&name).is_some();
        let stem = match name.rsplit_once('.') {
            Some((stem, _)) if has_language => stem,
            _ => &name,
        };
        // A file that was added by hand may have any name, such as one with a hyphen.
        let known_answers = course.wrong_answers(exercise)?;
        let exists = known_answers.iter().any(|(known, _)| *known == name);
        if !exists && !is_name(stem) {
            bail_usage!(
                "invalid name \"{name}\": use lowercase letters, digits and underscores, \
                 starting with a letter"
            );
        }

        let solution = course.solution(exercise)?;
        let solution = course
            .wrong_answer_base(exercise, &name, &solution)?
            .into_owned();
        let mut draft = Self {
            course,
            exercise,
            name,
            answer: solution.clone(),
            solution,
        };

        if let Some(existing_answer) = draft.existing()
            && let Ok(answer) = existing_answer.apply(&draft.solution)
        {
            draft.answer = answer;
        }
        Ok(draft)
    }

    /// Returns the existing wrong answer with this name, if any.
    pub fn existing(&self) -> Option<WrongAnswer> {
        let known = self.course.wrong_answer(self.exercise, &self.name);
        known.ok()?.ok()
    }

    /// Returns the path of the diff, relative to the course directory.
    pub fn path(&self) -> String {
        format!("{}/wrong/{}.diff", self.exercise.solution_dir(), self.name)
    }

    /// Loads edited files, matching them to the solution's files by name.
    ///
    /// # Errors
    /// Fails if a file cannot be read or is not part of the solution.
    pub fn load_files(&mut self, paths: &[PathBuf]) -> anyhow::Result<()> {
        // If the solution has a single file, the edited copy may have any name.
        let has_one_file = self.answer.len() == 1;
        for path in paths {
            let bytes = std::fs::read(path).with_context(|| path.display().to_string())?;
            let matches = |file: &&mut File| has_one_file || path.ends_with(&file.name);
            // `db/main.go` also ends with `main.go`.
            let candidates = self.answer.iter_mut().filter(matches);
            let Some(file) = candidates.max_by_key(|file| file.name.len()) else {
                let names: Vec<&str> = self.solution.iter().map(|file| &*file.name).collect();
                let names = names.join(", ");
                bail_usage!(
                    "{} is not one of the solution's files ({names})",
                    path.display()
                );
            };
            file.bytes = bytes;
        }

        if !self.exercise.edits_project() {
            problem_text::copy_header(&self.solution[0], &mut self.answer[0]);
        }
        Ok(())
    }

    /// Loads the working copies in `edit_dir`, creating them if needed. Returns their paths if the
    /// author hasn't edited them yet.
    ///
    /// # Errors
    /// Fails if the directory cannot be read or written.
    pub fn load_working_copies(&mut self, edit_dir: &Path) -> anyhow::Result<Option<Vec<PathBuf>>> {
        let paths: Vec<PathBuf> = self
            .answer
            .iter()
            .map(|file| edit_dir.join(&file.name))
            .collect();
        let before = self.answer.clone();
        if paths.iter().all(|path| path.is_file()) {
            self.load_files(&paths)?;
            return Ok((self.answer == before).then_some(paths));
        }
        for (file, path) in self.answer.iter().zip(&paths) {
            save(path, &file.bytes)?;
        }
        Ok(Some(paths))
    }

    /// Writes the diff to the course.
    ///
    /// # Errors
    /// Fails if the diff is empty or cannot be written.
    pub fn write(&self, why: &str, hint: &str) -> anyhow::Result<()> {
        let text = self.text(why, hint);
        match WrongAnswer::parse(&self.name, &text).and_then(|it| it.apply(&self.solution)) {
            Ok(_) => {}
            Err(WrongAnswerError::NoDiff) => bail_usage!(
                "the edited files are identical to the solution: introduce the mistake first"
            ),
            Err(error) => bail!("the generated diff does not apply to the solution: {error}"),
        }

        let dir = self.course.bundle().dir().unwrap_or(Path::new("."));
        save(&dir.join(self.path()), text)
    }

    fn text(&self, why: &str, hint: &str) -> String {
        let mut text = format!("why: {}\nhint: {}\n", one_line(why), one_line(hint));
        for (key, code) in self.existing().iter().flat_map(WrongAnswer::conditions) {
            text.push_str(&format!("{key}:{code}\n"));
        }
        text + &patch::diff(&self.solution, &self.answer)
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn only_an_existing_wrong_answer_may_have_a_hyphen_in_its_name() {
        let course = Course::in_repository();
        let ticket = course.exercise("ticket_incomplete_download").unwrap();

        let draft = Draft::new(&course, ticket, "downloads-anonymously").unwrap();
        assert_ne!(draft.answer, draft.solution);
        assert!(Draft::new(&course, ticket, "a-new-one").is_err());
    }

    #[test]
    fn editing_a_wrong_answer_keeps_the_file_that_it_adds() {
        let course = Course::in_repository();
        let stage = course.exercise("conduit_feed").unwrap();
        let draft = Draft::new(&course, stage, "duplicate_migration_number").unwrap();
        assert!(draft.answer.len() > draft.solution.len());

        let rewritten = WrongAnswer::parse(&draft.name, &draft.text("A why.", "A hint.")).unwrap();
        assert_eq!(rewritten.apply(&draft.solution).unwrap(), draft.answer);
    }

    #[test]
    fn an_edited_file_does_not_replace_its_namesake_in_a_parent_directory() {
        let course = Course::in_repository();
        let stage = course.exercise("conduit_health").unwrap();
        let mut draft = Draft::new(&course, stage, "typo").unwrap();
        draft.answer = vec![File::new("main.go", "a"), File::new("db/main.go", "b")];

        let dir = tempfile::tempdir().unwrap();
        let path = dir.path().join("db/main.go");
        save(&path, "edited").unwrap();
        draft.load_files(&[path]).unwrap();

        let expected = [File::new("main.go", "a"), File::new("db/main.go", "edited")];
        assert_eq!(draft.answer, expected);
    }
}
