//! Finds a chapter's headings, such as the one that a part's reading begins at.

use backlings_base::text::one_line;
use pulldown_cmark::{Event, HeadingLevel, Parser, Tag, TagEnd};

use super::language_tabs::in_language;
use crate::{Course, Exercise, Language, escape_controls, names};

impl Course {
    /// Says which parts have a `chapter_section` that the chapter lacks in some language.
    pub fn chapter_section_errors(&self, exercise: &Exercise) -> Vec<String> {
        let mut errors = Vec::new();
        for (part, number) in exercise.parts.iter().zip(1..) {
            if let Some(heading) = &part.chapter_section
                && let Some(problem) = self.heading_problem(exercise, heading)
            {
                errors.push(format!(
                    "the `chapter_section` of part {number} is \"{heading}\", but {problem}"
                ));
            }
        }
        errors
    }

    fn heading_problem(&self, exercise: &Exercise, heading: &str) -> Option<String> {
        let topic = self.topic(exercise);
        let Some(section) = self.section_of(exercise) else {
            return Some("the exercise has no chapter".into());
        };
        let path = section.chapter_path(topic);
        let Ok(Some(chapter)) = self.chapter(topic, section) else {
            return Some(format!("{path} is missing or unreadable"));
        };

        if from_heading(&chapter, heading).is_none() {
            let headings = headings(&chapter);
            let hint = names::hint(heading, headings.iter().map(|it| it.text.as_str()));
            return Some(format!("{path} has no such heading{hint}"));
        }

        let language = Language::KNOWN.into_iter().find(|&language| {
            from_heading(&in_language(&chapter, Some(language)), heading).is_none()
        })?;
        Some(format!(
            "a reader of {language} doesn't see that heading in {path}; choose one that all languages share"
        ))
    }
}

/// Returns the rest of a chapter from the first heading that has this text, if there is one.
pub fn from_heading<'c>(chapter: &'c str, text: &str) -> Option<&'c str> {
    let heading = headings(chapter).into_iter().find(|it| it.text == text)?;
    Some(&chapter[heading.start..])
}

/// A heading and its byte offsets in the chapter.
pub(super) struct Heading {
    pub(super) level: HeadingLevel,
    pub(super) text: String,
    pub(super) start: usize,
    pub(super) end: usize,
}

/// Returns the headings of all levels. Their text has no markup other than backticks.
pub(super) fn headings(chapter: &str) -> Vec<Heading> {
    let mut headings = Vec::new();
    let mut text = String::new();
    for (event, range) in Parser::new(chapter).into_offset_iter() {
        match event {
            Event::Start(Tag::Heading { .. }) => text.clear(),
            Event::Text(part) | Event::InlineHtml(part) => text.push_str(&part),
            Event::Code(code) => text.extend(["`", &code, "`"]),
            Event::End(TagEnd::Heading(level)) => {
                headings.push(Heading {
                    level,
                    // A character reference such as `&#27;` can produce a control character.
                    text: escape_controls(&one_line(&text)).into_owned(),
                    start: range.start,
                    end: range.end,
                });
            }
            _ => {}
        }
    }
    headings
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn only_a_heading_with_the_whole_text_matches() {
        let chapter =
            "# Using `WAL` well\n\n```\n# Using `WAL`\n```\n\n#### Using `WAL`\n\nText.\n";

        let rest = from_heading(chapter, "Using `WAL`");
        assert_eq!(rest, Some("#### Using `WAL`\n\nText.\n"));
        assert_eq!(from_heading(chapter, "Text."), None);
    }
}
