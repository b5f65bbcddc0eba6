//! The search terms among the filters. They match any part of a word, so `uber` also finds Kubernetes.

use backlings_course::{Course, Exercise, Section, contains_words};

/// The filters that aren't of the form `key=value`.
pub(super) struct Terms<'a>(Vec<&'a str>);

impl<'a> Terms<'a> {
    pub(super) fn of(filters: &'a [String]) -> Self {
        let filters = filters.iter().map(String::as_str);
        Self(filters.filter(|filter| !filter.contains('=')).collect())
    }

    /// Returns whether each term is a whole word in the exercise's name or in one of its titles.
    pub(super) fn are_words_in(&self, exercise: &Exercise) -> bool {
        self.0.iter().all(|term| {
            let mut texts = exercise.names_and_titles();
            texts.any(|text| contains_words(text, term))
        })
    }

    /// Returns a sentence that points to the chapter about the terms, if no exercise has them as words.
    pub(super) fn chapter_advice(&self, course: &Course) -> Option<String> {
        if self.0.is_empty() || course.exercises().iter().any(|it| self.are_words_in(it)) {
            return None;
        }

        let phrase = self.0.join(" ");
        let Section { id, title, .. } = chapter_about(course, &phrase)?;
        Some(format!(
            "The chapter \"{title}\" covers {phrase}. Open it with `backlings read {id}`."
        ))
    }
}

/// Finds the chapter that explains a phrase, or else one that has it in its title.
fn chapter_about<'c>(course: &'c Course, phrase: &str) -> Option<&'c Section> {
    let (_, section) = course.explaining(phrase).or_else(|| {
        let mut sections = course.sections();
        sections.find(|(_, section)| contains_words(&section.title, phrase))
    })?;
    Some(section)
}
