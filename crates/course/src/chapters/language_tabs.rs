//! Finds the passages of a Markdown text that are given in several programming languages: adjacent
//! code blocks, or consecutive sections with headings such as "In Rust" and "In Go".

use std::ops::Range;

use pulldown_cmark::{CodeBlockKind, Event, HeadingLevel, Parser, Tag};

use crate::Language;

/// A part of a text.
#[derive(Debug)]
pub enum Passage<'t> {
    /// Markdown for every reader.
    Shared(&'t str),
    /// The same passage in at least two languages.
    Tabs(Vec<Tab<'t>>),
}

/// A passage in one language.
#[derive(Debug)]
pub struct Tab<'t> {
    /// One of [`Language::KNOWN`].
    pub language: Language,
    /// The heading that names the language. It is empty for a code block.
    heading: &'t str,
    /// The Markdown below the heading.
    pub body: &'t str,
}

/// Returns the text for a reader of `language`. A passage that lacks it keeps all of its tabs,
/// and so does every passage if the language is unknown.
pub fn in_language(source: &str, language: Option<Language>) -> String {
    let mut kept = String::new();
    for passage in passages(source) {
        match passage {
            Passage::Shared(text) => kept += text,
            Passage::Tabs(tabs) => match tabs.iter().find(|tab| Some(tab.language) == language) {
                Some(own) => kept += own.body,
                None => kept.extend(tabs.iter().flat_map(|tab| [tab.heading, tab.body])),
            },
        }
    }
    kept
}

/// Splits a text into passages. A horizontal rule that ends a language's section is left out.
pub fn passages(source: &str) -> Vec<Passage<'_>> {
    let blocks = blocks(source);

    let mut passages = Vec::new();
    let mut shared_start = 0;
    let mut remaining_blocks = &blocks[..];
    while let Some(first_block) = remaining_blocks.first() {
        let (tabs, later_blocks) = leading_tabs(source, remaining_blocks);
        if tabs.len() < 2 {
            remaining_blocks = &remaining_blocks[1..];
            continue;
        }

        passages.push(Passage::Shared(
            &source[shared_start..first_block.range.start],
        ));
        passages.push(Passage::Tabs(tabs));
        let tabs_are_sections = matches!(first_block.kind, BlockKind::Heading(_));
        shared_start = match later_blocks.first() {
            Some(next) if tabs_are_sections && next.kind == BlockKind::Rule => next.range.end,
            _ => start_of(source, later_blocks),
        };
        remaining_blocks = later_blocks;
    }

    passages.push(Passage::Shared(&source[shared_start..]));
    passages
}

/// Returns the tabs that `blocks` start with, and the blocks that follow them. The tabs are all of
/// the same kind, and in different languages.
fn leading_tabs<'t, 'b>(source: &'t str, blocks: &'b [Block]) -> (Vec<Tab<'t>>, &'b [Block]) {
    let mut tabs: Vec<Tab<'t>> = Vec::new();
    let mut remaining_blocks = blocks;
    while let [block, later_blocks @ ..] = remaining_blocks {
        let Some(language) = block.language else {
            break;
        };
        let repeats_language = tabs.iter().any(|tab| tab.language == language);
        if repeats_language || block.kind != blocks[0].kind {
            break;
        }

        // A heading's tab includes the blocks in its section.
        let section_length = later_blocks
            .iter()
            .take_while(|later| block.contains(later))
            .count();
        remaining_blocks = &later_blocks[section_length..];

        let body_start = match block.kind {
            BlockKind::Heading(_) => block.range.end,
            _ => block.range.start,
        };
        tabs.push(Tab {
            language,
            heading: &source[block.range.start..body_start],
            body: &source[body_start..start_of(source, remaining_blocks)],
        });
    }
    (tabs, remaining_blocks)
}

/// Returns the offset of the first block, or the end of `source` if there is none.
fn start_of(source: &str, blocks: &[Block]) -> usize {
    blocks
        .first()
        .map_or(source.len(), |block| block.range.start)
}

/// A top-level element of a text.
pub(crate) struct Block {
    pub(crate) kind: BlockKind,
    language: Option<Language>,
    pub(crate) range: Range<usize>,
}

#[derive(Clone, Copy, PartialEq, Eq)]
pub(crate) enum BlockKind {
    Heading(HeadingLevel),
    Code,
    Rule,
    Other,
}

impl Block {
    /// Returns whether this is a heading whose section continues through `later`.
    fn contains(&self, later: &Self) -> bool {
        match (self.kind, later.kind) {
            (BlockKind::Heading(own), BlockKind::Heading(level)) => level > own,
            (BlockKind::Heading(_), BlockKind::Code | BlockKind::Other) => true,
            _ => false,
        }
    }
}

/// Returns the top-level blocks of a text, with the language that each one names, if any.
pub(crate) fn blocks(source: &str) -> Vec<Block> {
    let mut blocks: Vec<Block> = Vec::new();
    for (event, range) in Parser::new(source).into_offset_iter() {
        let is_nested = blocks
            .last()
            .is_some_and(|last| range.start < last.range.end);
        if is_nested {
            continue;
        }

        let mut languages = Language::KNOWN.into_iter();
        let (kind, language) = match event {
            Event::Start(Tag::Heading { level, .. }) => {
                let title = source[range.clone()].trim_start_matches('#').trim();
                let language = languages.find(|language| title == format!("In {language}"));
                (BlockKind::Heading(level), language)
            }
            Event::Start(Tag::CodeBlock(CodeBlockKind::Fenced(info))) => {
                let name = info.split([' ', ',']).next();
                let language = languages.find(|language| name == Some(language.name()));
                (BlockKind::Code, language)
            }
            Event::Rule => (BlockKind::Rule, None),
            _ => (BlockKind::Other, None),
        };

        blocks.push(Block {
            kind,
            language,
            range,
        });
    }
    blocks
}

#[cfg(test)]
mod tests {
    use backlings_base::text::one_line;

    use crate::Language;

    fn in_language(source: &str, name: &str) -> String {
        super::in_language(source, Some(Language::from_name(name)))
    }

    #[test]
    fn a_section_ends_at_a_rule_a_heading_or_the_end_of_the_text() {
        let tabs =
            "A\n\n## In Rust\n\nR\n\n### Deeper\n\n```yaml\n---\n# no\n```\n\n## In Go\n\nG\n";
        for (end, shown) in [("", ""), ("\n---\n\nZ", " Z"), ("\n## Z", " ## Z")] {
            for line_ending in ["\n", "\r\n"] {
                let text = format!("{tabs}{end}").replace('\n', line_ending);
                let view = |language| one_line(&in_language(&text, language));
                assert_eq!(view("go"), format!("A G{shown}"));
                assert_eq!(
                    view("rust"),
                    format!("A R ### Deeper ```yaml --- # no ```{shown}")
                );
                assert_eq!(view("python"), one_line(tabs) + shown);
            }
        }
    }

    #[test]
    fn a_repeated_language_starts_the_next_passage() {
        let text = "```rust\nr\n```\n\n```go\ng\n```\n\n".repeat(2);
        assert_eq!(in_language(&text, "go"), "```go\ng\n```\n\n".repeat(2));
    }

    #[test]
    fn a_passage_in_one_language_is_for_everyone() {
        let text = "## In Rust\n\n```rust\nr\n```\n\n---\n\n```go\ng\n```\n\n## In Go\n\nG\n";
        assert_eq!(in_language(text, "go"), text);
    }
}
