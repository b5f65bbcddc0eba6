//! Finds a chapter's headings.

use backlings_base::text::one_line;
use pulldown_cmark::{Event, HeadingLevel, Parser, Tag, TagEnd};

use crate::escape_controls;

/// A heading and its byte offsets in the chapter.
pub(super) struct Heading {
    pub(super) level: HeadingLevel,
    pub(super) text: String,
    pub(super) start: usize,
    pub(super) end: usize,
}

/// Returns the headings of levels 1 to 3.
pub(super) fn headings(chapter: &str) -> Vec<Heading> {
    let mut headings = Vec::new();
    let mut text = String::new();
    for (event, range) in Parser::new(chapter).into_offset_iter() {
        match event {
            Event::Start(Tag::Heading { .. }) => text.clear(),
            Event::Text(part) | Event::InlineHtml(part) => text.push_str(&part),
            Event::Code(code) => text.extend(["`", &code, "`"]),
            Event::End(TagEnd::Heading(level)) if level <= HeadingLevel::H3 => {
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
