//! Finding sections, and reading their chapters.

use super::{Exercise, Section, Topic, Track, TrackError};

impl Track {
    /// Every section with its topic, in the track's order.
    pub(crate) fn sections(&self) -> impl Iterator<Item = (&Topic, &Section)> {
        let topics = self.topics().iter();
        topics.flat_map(|topic| topic.sections.iter().map(move |section| (topic, section)))
    }

    /// A section by its id.
    pub fn section(&self, id: &str) -> Option<(&Topic, &Section)> {
        self.sections().find(|(_, section)| section.id == id)
    }

    /// The section of an exercise, where its topic has any.
    pub(crate) fn section_of(&self, exercise: &Exercise) -> Option<&Section> {
        let mut sections = self.topic(exercise).sections.iter();
        sections.find(|section| section.exercises().any(|name| *name == exercise.name))
    }

    /// The section whose chapter explains a term, in any case.
    pub(crate) fn explaining(&self, term: &str) -> Option<(&Topic, &Section)> {
        let find = |form: fn(&str) -> &str| {
            let is_it = |known: &String| form(known).eq_ignore_ascii_case(term);
            self.sections()
                .find(|(_, section)| section.explains.iter().any(is_it))
        };
        find(|whole| whole).or_else(|| find(super::bare_term))
    }

    /// The chapter of a section, as Markdown; `None` while it is not written.
    ///
    /// # Errors
    /// When it is there and cannot be read.
    pub(crate) fn chapter(
        &self,
        topic: &Topic,
        section: &Section,
    ) -> Result<Option<String>, TrackError> {
        let path = section.chapter_path(topic);
        if !self.bundle().contains(&path) {
            return Ok(None);
        }
        Ok(Some(
            super::harmless(&self.bundle().text(&path)?).into_owned(),
        ))
    }
}
