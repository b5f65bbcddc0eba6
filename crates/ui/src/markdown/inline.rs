//! Inline Markdown: text, code spans, emphasis and links.

use backlings_base::text::shell;
use backlings_course::escape_controls;
use pulldown_cmark::{Event, Tag, TagEnd};

use crate::invocation;
use crate::style::{Style, Tone};

/// Collects inline events into one line of styled text.
pub(super) struct Inline {
    style: Style,
    text: String,
    /// How many emphasis spans are open.
    emphasis: usize,
    /// For each open link, where its label starts in `text`, and its URL.
    links: Vec<(usize, String)>,
}

impl Inline {
    pub(super) fn new(style: Style) -> Self {
        Self {
            style,
            text: String::new(),
            emphasis: 0,
            links: Vec::new(),
        }
    }

    pub(super) fn event(&mut self, event: Event<'_>) {
        match event {
            // A terminal can't render HTML, and most of it is really a type such as `Vec<u8>`.
            Event::Text(text) | Event::Html(text) | Event::InlineHtml(text) => self.push(&text),
            Event::Code(code) => {
                let code = invocation::command(code.trim());
                if self.style.color() && shell::is_command(&code) {
                    // Wrapping keeps a command together if it is a single span.
                    self.text += &self.style.paint(Tone::Info, escape_controls(&code));
                } else if self.style.color() {
                    self.push_words(&code, Some(Tone::Info));
                } else {
                    self.push(&format!("`{code}`"));
                }
            }
            Event::SoftBreak => self.text.push(' '),
            Event::Start(Tag::Emphasis | Tag::Strong) => self.emphasis += 1,
            Event::End(TagEnd::Emphasis | TagEnd::Strong) => {
                self.emphasis = self.emphasis.saturating_sub(1);
            }
            Event::Start(Tag::Link { dest_url, .. } | Tag::Image { dest_url, .. }) => {
                self.links.push((self.text.len(), dest_url.into_string()));
            }
            Event::End(TagEnd::Link | TagEnd::Image) => {
                let Some((text_start, url)) = self.links.pop() else {
                    return;
                };
                let text_is_url = self.text.get(text_start..) == Some(&url);
                if !text_is_url {
                    self.push(&format!(" ({url})"));
                }
            }
            _ => {}
        }
    }

    /// Returns the text collected so far and clears it.
    pub(super) fn take(&mut self) -> String {
        std::mem::take(&mut self.text).trim().into()
    }

    fn push(&mut self, text: &str) {
        self.push_words(text, (self.emphasis > 0).then_some(Tone::Strong));
    }

    /// Styles each word separately, so that wrapping never splits a colored span.
    fn push_words(&mut self, text: &str, tone: Option<Tone>) {
        for (index, word) in text.split(char::is_whitespace).enumerate() {
            if index > 0 {
                self.text.push(' ');
            }
            // The parser decodes character references such as `&#27;`.
            let word = escape_controls(word);
            match tone {
                Some(tone) => self.text.push_str(&self.style.paint(tone, word)),
                None => self.text.push_str(&word),
            }
        }
    }
}
