//! Looks up sections and reads their chapters.

use std::collections::HashMap;

use super::{Course, CourseError, Exercise, Guide, Section, Topic, bare_term};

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

fn index_by_exercise(topics: &[Topic]) -> HashMap<String, usize> {
    let count = topics.iter().map(|topic| topic.exercises.len()).sum();

    let mut sections = HashMap::with_capacity(count);
    for topic in topics {
        for (index, section) in topic.sections.iter().enumerate() {
            for name in section.exercises() {
                sections.insert(name.clone(), index);
            }
        }
    }
    sections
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
        let sections = self
            .lookups
            .sections
            .get_or_init(|| index_by_exercise(self.topics()));
        let index = *sections.get(&exercise.name)?;
        self.topic(exercise).sections.get(index)
    }

    /// Finds the section whose chapter explains a term, ignoring case.
    ///
    /// The lookup tries current and former names first, then the same names without their
    /// qualifiers, and finally synonyms.
    pub fn explaining(&self, term: &str) -> Option<(&Topic, &Section)> {
        let guide = self.guide().unwrap_or_default();
        self.explaining_name(&guide, term, |whole| whole)
            .or_else(|| self.explaining_name(&guide, term, bare_term))
            .or_else(|| self.explaining_synonym(term))
            .or_else(|| self.explaining_guide_entry(&guide, term))
    }

    /// Looks for a current name, and then a former one, whose `form` equals `term`.
    fn explaining_name(
        &self,
        guide: &Guide,
        term: &str,
        form: fn(&str) -> &str,
    ) -> Option<(&Topic, &Section)> {
        let is_term = |name: &String| form(name).eq_ignore_ascii_case(term);
        let was_term = |name: &String| {
            let mut renames = guide.renamed_terms.iter();
            renames.any(|(old, new)| new == name && is_term(old))
        };
        self.first_explaining(is_term)
            .or_else(|| self.first_explaining(was_term))
    }

    fn explaining_synonym(&self, term: &str) -> Option<(&Topic, &Section)> {
        self.sections().find(|(_, section)| {
            let mut synonyms = section.synonyms.values().flatten();
            synonyms.any(|synonym| synonym.eq_ignore_ascii_case(term))
        })
    }

    /// Looks for another name of the guide's entry for `term`.
    fn explaining_guide_entry(&self, guide: &Guide, term: &str) -> Option<(&Topic, &Section)> {
        let was_term = |name: &String| {
            let mut renames = guide.renamed_terms.iter();
            renames.any(|(old, new)| {
                new == name && bare_term(old).eq_ignore_ascii_case(bare_term(term))
            })
        };
        let entry = guide
            .terms
            .iter()
            .find(|entry| entry.is_called(term) || was_term(&entry.name))?;
        self.first_explaining(|name| entry.is_called(name))
    }

    fn first_explaining(&self, is_match: impl Fn(&String) -> bool) -> Option<(&Topic, &Section)> {
        self.sections()
            .find(|(_, section)| section.explains.iter().any(&is_match))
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
