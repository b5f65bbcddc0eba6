//! Renders Markdown (CommonMark with tables) as wrapped text for a terminal.

mod inline;
mod passage;
pub mod preview;
mod table;
mod unwrap;

pub use unwrap::unwrap_paragraphs;

use backlings_base::text::{self, shell};
use backlings_course::{Figure, from_heading};
use pulldown_cmark::{CodeBlockKind, Event, Options, Parser, Tag, TagEnd};

use super::style::{Mark, Style, Tone};
use super::{invocation, sanitize};
use inline::Inline;

const CODE_INDENT: &str = "    ";
const QUOTE_INDENT: &str = "  ";
const RULE_WIDTH: usize = 20;

/// Renders `source` as lines of at most `columns` columns.
pub fn lines(source: &str, columns: usize, style: &Style) -> Vec<String> {
    let source = backlings_course::escape_controls(source);
    let mut page = Page {
        source: &source,
        columns: columns.max(1),
        style,
        lines: Vec::new(),
        prefixes: Vec::new(),
        lists: Vec::new(),
        inline: Inline::new(*style),
        code: None,
        caption: None,
        is_shell: false,
        table: Vec::new(),
    };

    for (event, range) in Parser::new_ext(&source, Options::ENABLE_TABLES).into_offset_iter() {
        page.event(event, range.start);
    }
    while page.lines.last().is_some_and(String::is_empty) {
        page.lines.pop();
    }
    page.lines
}

/// Returns the index among [`lines`] of the first heading that has this text, if there is one.
pub fn heading_row(source: &str, heading: &str, columns: usize, style: &Style) -> Option<usize> {
    let rest = from_heading(source, heading)?;
    let all_rows = lines(source, columns, style).len();
    Some(all_rows.saturating_sub(lines(rest, columns, style).len()))
}

/// Removes a text's own title, for a page or screen that already has one.
pub fn without_title(markdown: &str) -> &str {
    match markdown.strip_prefix("# ") {
        Some(rest) => rest.split_once('\n').map_or("", |(_, body)| body),
        None => markdown,
    }
}

/// Returns the delimiter of the here-document that a shell command opens.
fn document_end(command: &str) -> Option<String> {
    let word = command.split_once("<<")?.1.split_whitespace().next()?;
    let word = word.trim_matches(['\'', '"']);
    word.starts_with(char::is_uppercase).then(|| word.into())
}

struct Page<'a> {
    source: &'a str,
    columns: usize,
    style: &'a Style,
    lines: Vec<String>,
    /// The prefix that each open list item or block quote adds to the next line: first its marker,
    /// then spaces of the same width.
    prefixes: Vec<String>,
    /// The next number of each open list, or `None` for a bulleted list.
    lists: Vec<Option<u64>>,
    /// The text of the current paragraph, heading or table cell.
    inline: Inline,
    /// The text of the current code block.
    code: Option<String>,
    /// The caption of the current code block, if it is a figure.
    caption: Option<String>,
    /// Whether the current code block is a shell script.
    is_shell: bool,
    /// The rows of the current table.
    table: Vec<Vec<String>>,
}

impl Page<'_> {
    fn event(&mut self, event: Event<'_>, offset: usize) {
        match (event, &mut self.code) {
            (Event::Text(text), Some(code)) => code.push_str(&text),
            (Event::Start(tag), _) => self.start(tag, offset),
            (Event::End(tag), _) => self.end(tag),
            (Event::HardBreak, _) => self.flush(),
            (Event::Rule, _) => {
                self.start_block(offset);
                let rule = self.style.mark(Mark::Rule);
                self.unwrapped(&rule.repeat(self.columns.min(RULE_WIDTH)), Tone::Dim);
            }
            (event, _) => self.inline.event(event),
        }
    }

    fn start(&mut self, tag: Tag<'_>, offset: usize) {
        match tag {
            Tag::Paragraph | Tag::HtmlBlock | Tag::Table(_) => self.start_block(offset),
            Tag::Heading { .. } => {
                self.start_block(offset);
                // The whole heading is bold, so only backticks can set code apart.
                self.inline = Inline::new(self.style.without_color());
            }
            Tag::CodeBlock(kind) => {
                self.start_block(offset);
                self.caption = Figure::of(&kind).map(|figure| figure.caption.into());
                self.is_shell = match &kind {
                    CodeBlockKind::Fenced(language) => matches!(&**language, "sh" | "bash"),
                    CodeBlockKind::Indented => false,
                };
                self.code = Some(String::new());
            }
            Tag::BlockQuote(_) => {
                self.flush();
                self.prefixes.push(QUOTE_INDENT.into());
            }
            Tag::List(first_number) => {
                self.flush();
                self.lists.push(first_number);
            }
            Tag::Item => {
                self.start_block(offset);
                let prefix = format!("{} ", self.next_marker());
                self.prefixes.push(prefix);
            }
            Tag::TableHead | Tag::TableRow => self.table.push(Vec::new()),
            tag => self.inline.event(Event::Start(tag)),
        }
    }

    fn end(&mut self, tag: TagEnd) {
        match tag {
            TagEnd::Paragraph | TagEnd::HtmlBlock => self.flush(),
            TagEnd::Heading(_) => {
                let title = self.inline.take();
                // Turn the colors back on after the heading.
                self.inline = Inline::new(*self.style);
                for line in self.wrap(&title) {
                    self.lines.push(self.style.paint(Tone::Strong, line));
                }
            }
            TagEnd::CodeBlock => self.end_code_block(),
            TagEnd::Item | TagEnd::BlockQuote(_) => {
                self.flush();
                // An empty item still shows its marker.
                let has_unused_marker = self
                    .prefixes
                    .last()
                    .is_some_and(|prefix| !prefix.trim().is_empty());
                if has_unused_marker {
                    self.unwrapped("", Tone::Dim);
                }
                self.prefixes.pop();
            }
            TagEnd::List(_) => {
                self.lists.pop();
            }
            TagEnd::TableCell => {
                if let Some(row) = self.table.last_mut() {
                    row.push(self.inline.take());
                }
            }
            TagEnd::Table => self.end_table(),
            tag => self.inline.event(Event::End(tag)),
        }
    }

    fn end_code_block(&mut self) {
        let code = self.code.take().unwrap_or_default();
        self.code_block(&code);
        if let Some(caption) = self.caption.take().filter(|text| !text.is_empty()) {
            self.lines.push(String::new());
            self.prefixes.push(CODE_INDENT.into());
            self.inline
                .event(Event::Text(format!("Figure: {caption}").into()));
            self.flush();
            self.prefixes.pop();
        }
    }

    fn end_table(&mut self) {
        let rows = std::mem::take(&mut self.table);
        let mut indent = self.indent();
        let columns = self.columns.saturating_sub(text::width(&indent));
        for line in table::lines(&rows, columns, self.style) {
            let line = format!("{indent}{line}");
            self.lines
                .push(self.style.cut(&line, self.columns).into_owned());
            indent = self.indent();
        }
    }

    /// Ends the previous block, and leaves a blank line if the source has one before `offset`.
    fn start_block(&mut self, offset: usize) {
        self.flush();
        let before = self.source.get(..offset).unwrap_or_default();
        let previous = before.rsplit('\n').nth(1);
        let blank = |line: &str| line.chars().all(|c| c == '>' || c.is_whitespace());
        if previous.is_some_and(blank) && self.lines.last().is_some_and(|last| !last.is_empty()) {
            self.lines.push(String::new());
        }
    }

    fn next_marker(&mut self) -> String {
        match self.lists.last_mut() {
            Some(Some(next)) => {
                let marker = format!("{next}.");
                *next += 1;
                marker
            }
            _ => self.style.mark(Mark::Bullet).into(),
        }
    }

    /// Returns the prefix of the next line. Each list marker is returned only once.
    fn indent(&mut self) -> String {
        let prefixes = self.prefixes.iter_mut().map(|prefix| {
            let spaces = " ".repeat(text::width(prefix));
            std::mem::replace(prefix, spaces)
        });
        prefixes.collect()
    }

    fn wrap(&mut self, paragraph: &str) -> Vec<String> {
        let first = self.indent();
        let rest = self.indent();
        text::wrap(paragraph, self.columns, &first, &rest)
    }

    /// Adds a code block. A long line continues on further rows, unless it belongs to a figure.
    fn code_block(&mut self, code: &str) {
        // The line that ends a here-document only works without an indentation.
        let has_here_document = self.is_shell && code.lines().any(|it| document_end(it).is_some());
        let margin = if has_here_document { "" } else { CODE_INDENT };

        let mut script = shell::Script::default();
        // The delimiter that ends the open here-document.
        let mut open_delimiter = None;
        for source in sanitize::lines(code, &Style::plain()) {
            let line = format!("{margin}{}", invocation::command(&source));
            let is_figure = self.caption.is_some();
            if is_figure {
                self.unwrapped(&line, Tone::Info);
                continue;
            }

            let line = self.indent() + &line;
            let is_command = self.is_shell || source.starts_with("$ ") || script.continues();
            let rows = if is_command && open_delimiter.is_none() {
                open_delimiter = document_end(&source);
                script.fold(line.trim_end(), self.columns)
            } else {
                if open_delimiter.as_ref() == Some(&source) {
                    open_delimiter = None;
                }
                text::fold_code(line.trim_end(), self.columns)
            };

            for row in rows {
                // A wide character doesn't fit in a single column.
                let row = self.style.cut(&row, self.columns);
                self.lines.push(self.style.paint(Tone::Info, row));
            }
        }
    }

    /// Adds a line that is truncated instead of wrapped.
    fn unwrapped(&mut self, line: &str, tone: Tone) {
        let line = self.indent() + line;
        let line = self.style.cut(line.trim_end(), self.columns);
        self.lines.push(self.style.paint(tone, line));
    }

    /// Adds the pending inline text as a paragraph.
    fn flush(&mut self) {
        let paragraph = self.inline.take();
        if !paragraph.is_empty() {
            let lines = self.wrap(&paragraph);
            self.lines.extend(lines);
        }
    }
}

#[cfg(test)]
mod tests;
