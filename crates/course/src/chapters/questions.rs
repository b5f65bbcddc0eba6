//! Finds a chapter's questions. Each is a level 3 heading, with its answer below it.

use std::ops::Range;

use pulldown_cmark::HeadingLevel;

use super::headings::headings;

/// The level 2 heading of the questions about a whole topic.
pub(crate) const INTERVIEW: &str = "Interview questions";
/// The level 2 heading of the questions about the chapter itself.
pub const REVIEW: &str = "Check your understanding";

/// A question and its answer.
pub struct Question<'c> {
    /// The question, without any markup other than backticks.
    pub(crate) text: String,
    /// The question as Markdown.
    pub markdown: &'c str,
    /// The answer as Markdown.
    pub answer: &'c str,
    /// Where the question and its answer are in the chapter.
    pub range: Range<usize>,
}

/// Returns the questions under the heading `title`. Those without an answer are omitted.
pub fn under<'c>(title: &str, chapter: &'c str) -> Vec<Question<'c>> {
    // Most chapters have no questions, and searching is much faster than parsing.
    if !chapter
        .to_ascii_lowercase()
        .contains(&title.to_ascii_lowercase())
    {
        return Vec::new();
    }

    let mut headings = headings(chapter);
    headings.retain(|heading| heading.level <= HeadingLevel::H3);

    let mut questions = Vec::new();
    let mut is_under_title = false;
    for (index, heading) in headings.iter().enumerate() {
        if heading.level < HeadingLevel::H3 {
            is_under_title =
                heading.level == HeadingLevel::H2 && heading.text.eq_ignore_ascii_case(title);
        } else if is_under_title {
            let next = headings.get(index + 1);
            let end = next.map_or(chapter.len(), |next| next.start);
            let answer = chapter[heading.end..end]
                .trim_start_matches('\n')
                .trim_end();

            if !heading.text.is_empty() && !answer.is_empty() {
                questions.push(Question {
                    text: heading.text.clone(),
                    markdown: chapter[heading.start..heading.end]
                        .trim_start_matches('#')
                        .trim(),
                    answer,
                    range: heading.start..end,
                });
            }
        }
    }
    questions
}
