//! Picks one language from code examples that are given in both.

use std::ops::Range;

use backlings_course::Language;
use pulldown_cmark::{CodeBlockKind, Event, Parser, Tag};

/// Removes the other language's half of each pair of code blocks: a Rust block that is directly
/// followed by a Python block.
pub fn in_language(source: &str, language: Language) -> String {
    let mut kept = String::new();
    let mut copied = 0;
    let mut rust: Option<Range<usize>> = None;
    for (event, block) in Parser::new(source).into_offset_iter() {
        let Event::Start(Tag::CodeBlock(CodeBlockKind::Fenced(info))) = event else {
            continue;
        };
        let name = info.split([' ', ',']).next().unwrap_or_default();
        let is_adjacent = |rust: &Range<usize>| source[rust.end..block.start].trim().is_empty();
        match (Language::from_name(name), rust.take().filter(is_adjacent)) {
            (Some(Language::Rust), _) => rust = Some(block),
            (Some(Language::Python), Some(rust)) => {
                let removed = match language {
                    Language::Rust => rust.end..block.end,
                    Language::Python => rust.start..block.start,
                };
                kept += &source[copied..removed.start];
                copied = removed.end;
            }
            _ => {}
        }
    }
    kept + &source[copied..]
}
