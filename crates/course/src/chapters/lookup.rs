//! Finds the chapter that explains a term, and reads chapters.

use crate::{Course, CourseError, Guide, Section, Topic, bare_term, escape_controls};

impl Course {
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
            escape_controls(&self.bundle().text(&path)?).into_owned(),
        ))
    }
}
