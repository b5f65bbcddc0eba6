//! Looks up sections and reads their chapters.

use std::collections::HashMap;

use super::{Course, CourseError, Exercise, Section, Topic};

/// Builds an index of the sections by id.
pub(super) fn places(topics: &[Topic]) -> HashMap<String, (usize, usize)> {
    let mut places = HashMap::new();
    for (topic_index, topic) in topics.iter().enumerate() {
        for (index, section) in topic.sections.iter().enumerate() {
            places.insert(section.id.clone(), (topic_index, index));
        }
    }
    places
}

impl Course {
    /// Returns every section with its topic, in course order.
    pub fn sections(&self) -> impl Iterator<Item = (&Topic, &Section)> {
        let topics = self.topics().iter();
        topics.flat_map(|topic| topic.sections.iter().map(move |section| (topic, section)))
    }

    /// Finds a section by id.
    pub fn section(&self, id: &str) -> Option<(&Topic, &Section)> {
        let &(topic, index) = self.section_places.get(id)?;
        let topic = &self.topics()[topic];
        Some((topic, &topic.sections[index]))
    }

    /// Returns the section that lists an exercise, if there is one.
    pub fn section_of(&self, exercise: &Exercise) -> Option<&Section> {
        let mut sections = self.topic(exercise).sections.iter();
        sections.find(|section| section.exercises().any(|name| *name == exercise.name))
    }

    /// Finds the section whose chapter explains a term, ignoring case.
    ///
    /// The lookup tries current and former names first, then the same names without their
    /// qualifiers, and finally synonyms.
    pub fn explaining(&self, term: &str) -> Option<(&Topic, &Section)> {
        let guide = self.guide().unwrap_or_default();
        let explains = |is_match: &dyn Fn(&String) -> bool| {
            self.sections()
                .find(|(_, section)| section.explains.iter().any(is_match))
        };
        let by_name = |form: fn(&str) -> &str| {
            let is_term = |name: &String| form(name).eq_ignore_ascii_case(term);
            let renamed = |name: &String| {
                let mut renames = guide.renamed_terms.iter();
                renames.any(|(old, new)| new == name && is_term(old))
            };
            explains(&is_term).or_else(|| explains(&renamed))
        };
        let by_synonym = || {
            self.sections().find(|(_, section)| {
                let mut synonyms = section.synonyms.values().flatten();
                synonyms.any(|synonym| synonym.eq_ignore_ascii_case(term))
            })
        };
        let by_guide_entry = || {
            let entry = guide.terms.iter().find(|entry| {
                let mut renames = guide.renamed_terms.iter();
                entry.is_called(term)
                    || renames.any(|(old, new)| {
                        *new == entry.name
                            && super::bare_term(old).eq_ignore_ascii_case(super::bare_term(term))
                    })
            })?;
            explains(&|name| entry.is_called(name))
        };
        by_name(|whole| whole)
            .or_else(|| by_name(super::bare_term))
            .or_else(by_synonym)
            .or_else(by_guide_entry)
    }

    /// Returns a section's chapter as Markdown, or `None` if it hasn't been written.
    ///
    /// # Errors
    /// Fails if the file exists but is unreadable.
    pub fn chapter(&self, topic: &Topic, section: &Section) -> Result<Option<String>, CourseError> {
        let path = section.chapter_path(topic);
        if !self.bundle().contains(&path) {
            return Ok(None);
        }
        Ok(Some(
            super::escape_controls(&self.bundle().text(&path)?).into_owned(),
        ))
    }
}
