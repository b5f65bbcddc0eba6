//! The glossary, which combines the terms in the guide with those defined in chapters.

use backlings_base::text::one_line;

use crate::{Course, CourseError, Section, Term, names};

impl Course {
    /// Returns all terms: first the guide's entries, then the terms defined in chapters, in course
    /// order.
    ///
    /// # Errors
    /// Fails if the guide is malformed or a chapter is unreadable.
    pub fn terms(&self) -> Result<Vec<Term>, CourseError> {
        let guide = self.guide()?;
        let mut terms = guide.terms;
        for (topic, section) in self.sections() {
            if let Some(chapter) = self.chapter(topic, section)? {
                add_terms(&mut terms, section, &chapter);
            }
        }

        for (old_name, new_name) in guide.renamed_terms {
            if let Some(term) = entry(&mut terms, &new_name) {
                term.old_names.push(old_name);
            }
        }

        // Synonyms are added last, so that a term keeps its own entry even if it is also a synonym
        // for another term.
        for (name, synonyms) in self.sections().flat_map(|(_, section)| &section.synonyms) {
            if let Some(term) = entry(&mut terms, name) {
                for synonym in synonyms {
                    if !term.is_called(synonym) {
                        term.aliases.push(synonym.clone());
                    }
                }
            }
        }
        Ok(terms)
    }

    /// Returns an error message for each key in a section's `synonyms` that isn't listed in
    /// `explains`.
    pub fn synonym_errors(&self) -> Vec<String> {
        let mut errors = Vec::new();
        for (_, section) in self.sections() {
            let keys = section.synonyms.keys();
            for key in keys.filter(|key| !section.explains.contains(key)) {
                errors.push(format!(
                    "section \"{}\": `synonyms` has the key \"{key}\", which is not in its `explains`{}",
                    section.id,
                    names::hint(key, section.explains.iter().map(String::as_str))
                ));
            }
        }
        errors
    }

    /// Returns an error message for each `[renamed_terms]` entry that points to an unknown term.
    pub fn renamed_term_errors(&self) -> Vec<String> {
        // A malformed guide is reported by `guide_errors`.
        let guide = self.guide().unwrap_or_default();
        let explained = self.sections().flat_map(|(_, section)| &section.explains);
        let terms = explained.chain(guide.terms.iter().map(|term| &term.name));
        let terms: Vec<&str> = terms.map(String::as_str).collect();
        let renamed = guide.renamed_terms.iter();
        renamed
            .filter(|(_, new)| !terms.contains(&new.as_str()))
            .map(|(old, new)| {
                format!(
                    "`renamed_terms` maps \"{old}\" to \"{new}\", which is neither in a section's `explains` nor a `[[term]]`{}",
                    names::hint(new, terms.iter().copied())
                )
            })
            .collect()
    }
}

/// Adds the terms that a chapter defines, and links those that are already there to it.
pub(crate) fn add_terms(terms: &mut Vec<Term>, section: &Section, chapter: &str) {
    for (name, definition) in section.definitions(chapter) {
        let known = terms.iter_mut().find(|term| term.is_called(name));
        match (known, definition) {
            (Some(term), _) => term.chapter = Some(section.id.clone()),
            (None, Some(text)) => terms.push(Term::defined(section, name, text)),
            (None, None) => {}
        }
    }
}

/// Finds the entry with this name, falling back to a guide entry that has it as an alias.
fn entry<'t>(terms: &'t mut [Term], name: &str) -> Option<&'t mut Term> {
    let candidates = terms.iter_mut().filter(|term| term.is_called(name));
    candidates.min_by_key(|term| !term.name.eq_ignore_ascii_case(name))
}

impl Term {
    fn defined(section: &Section, name: &str, text: String) -> Self {
        Self {
            name: name.to_string(),
            aliases: Vec::new(),
            old_names: Vec::new(),
            text,
            concepts: Vec::new(),
            chapter: Some(section.id.clone()),
        }
    }

    /// Returns whether `word` is this term's name or one of its aliases, ignoring case.
    pub fn is_called(&self, word: &str) -> bool {
        let mut names = std::iter::once(&self.name).chain(&self.aliases);
        names.any(|name| name.eq_ignore_ascii_case(word))
    }
}

impl Section {
    /// Returns each term that the section explains, along with the sentence in which it appears in
    /// bold.
    pub fn definitions(&self, chapter: &str) -> Vec<(&String, Option<String>)> {
        let paragraphs = paragraphs(chapter);
        let defined = |term| {
            definition(&paragraphs, term).or_else(|| definition(&paragraphs, bare_term(term)))
        };
        self.explains
            .iter()
            .map(|term| (term, defined(term)))
            .collect()
    }
}

/// Strips a term's qualifier: "weight (of a server)" becomes "weight".
pub fn bare_term(term: &str) -> &str {
    term.split(" (").next().unwrap_or(term)
}

/// Returns the paragraphs that contain bold text, each joined into one line and paired with a
/// lowercase copy.
fn paragraphs(chapter: &str) -> Vec<(String, String)> {
    let mut paragraphs = Vec::new();
    for text in chapter.split("\n\n") {
        if text.contains("**") && !text.starts_with("```") {
            let line = one_line(text);
            let lowercase = line.to_ascii_lowercase();
            paragraphs.push((line, lowercase));
        }
    }
    paragraphs
}

fn definition(paragraphs: &[(String, String)], term: &str) -> Option<String> {
    // The abbreviation may be in bold too: "**depth-first search (DFS)**".
    let bold = |close: &str| {
        ["", "s", "es"].map(|plural| format!("**{term}{plural}{close}").to_ascii_lowercase())
    };
    sentence(paragraphs, &bold("**")).or_else(|| sentence(paragraphs, &bold(" (")))
}

/// Returns the first sentence that contains one of these lowercase strings.
fn sentence(paragraphs: &[(String, String)], bold: &[String]) -> Option<String> {
    const ENDINGS: [&str; 3] = [". ", "? ", "! "];
    let (text, at) = paragraphs.iter().find_map(|(text, lowercase)| {
        let at = bold.iter().find_map(|bold| lowercase.find(bold))?;
        Some((text, at))
    })?;

    let previous_end = ENDINGS.iter().filter_map(|end| text[..at].rfind(end)).max();
    let start = previous_end.map_or(0, |end| end + 2);
    let own_end = ENDINGS.iter().filter_map(|end| text[at..].find(end)).min();
    let end = own_end.map_or(text.len(), |end| at + end + 1);

    Some(text[start..end].trim_start_matches("- ").replace('*', ""))
}

#[cfg(test)]
mod tests {
    use super::{definition, paragraphs};

    #[test]
    fn definition_is_the_sentence_with_the_term_in_bold() {
        let chapter = "# Rows\n\nBefore it? An **array** is a row\nof slots. After it.\n\n- A **Slot** holds one value\n";
        let found = |term| definition(&paragraphs(chapter), term);
        assert_eq!(
            found("array").as_deref(),
            Some("An array is a row of slots.")
        );
        assert_eq!(found("slot").as_deref(), Some("A Slot holds one value"));
        assert_eq!(found("row"), None);
        assert_eq!(found("arr"), None);
    }
}
