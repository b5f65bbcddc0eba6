//! Reads chapters, problem statements and explanations in the learner's language.

use backlings_course::language_tabs::in_language;
use backlings_course::{Course, CourseError, Exercise, Language, Section, Topic};

use super::Workspace;

impl Workspace {
    /// Returns a chapter as Markdown, or `None` if it hasn't been written. A project's chapters are
    /// in the language of the learner's project, and all others are in `problems`.
    pub fn chapter(
        &self,
        course: &Course,
        (topic, section): (&Topic, &Section),
        problems: Language,
    ) -> Result<Option<String>, CourseError> {
        // A chapter without exercises goes with the rest of its topic.
        let first = section.exercises().next().or(topic.exercises.first());
        let language = match first.and_then(|name| course.exercise(name)) {
            Some(stage) if stage.edits_project() => self.language_of(stage),
            _ => Some(problems),
        };
        let chapter = course.chapter(topic, section)?;
        Ok(chapter.map(|text| in_language(&text, language)))
    }

    /// Returns an exercise's problem statement as Markdown.
    pub fn problem(&self, course: &Course, exercise: &Exercise) -> Result<String, CourseError> {
        let text = course.problem_markdown(exercise)?;
        Ok(in_language(&text, self.language_of(exercise)))
    }

    /// Returns the explanation that follows a pass, as Markdown.
    pub fn after(&self, course: &Course, exercise: &Exercise) -> String {
        in_language(&course.after(exercise), self.language_of(exercise))
    }
}
