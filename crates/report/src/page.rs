//! Builds a text report that is wrapped and colored for stdout.

use backlings_base::text;
use backlings_study::Completion;
use backlings_ui::{Mark, Style, Tone, bar, invocation, output};

pub(crate) struct Page {
    pub(crate) style: Style,
    pub(crate) width: usize,
    pub(crate) lines: Vec<String>,
}

impl Page {
    pub(crate) fn new() -> Self {
        Self {
            style: Style::stdout(),
            width: output::page(),
            lines: Vec::new(),
        }
    }

    pub(crate) fn blank(&mut self) {
        self.lines.push(String::new());
    }

    /// Adds text whose first line begins with `first`, and the others with `rest`. Empty text adds nothing.
    pub(crate) fn wrapped(&mut self, text: &str, first: &str, rest: &str) {
        if !text.is_empty() {
            let text = invocation::message(text);
            self.lines
                .extend(text::wrap(&text, self.width, first, rest));
        }
    }

    pub(crate) fn painted(&mut self, tone: Tone, text: &str, indent: &str) {
        let start = self.lines.len();
        self.wrapped(text, indent, indent);
        for line in &mut self.lines[start..] {
            *line = self.style.paint(tone, &line);
        }
    }

    pub(crate) fn heading(&mut self, title: &str) {
        if !self.lines.is_empty() {
            self.blank();
        }
        self.painted(Tone::Strong, title, "");
    }

    pub(crate) fn paragraph(&mut self, text: &str) {
        self.wrapped(text, "  ", "  ");
    }

    pub(crate) fn bullet(&mut self, text: &str) {
        let bullet = format!("  {} ", self.style.sign(Mark::Bullet));
        self.wrapped(text, &bullet, "    ");
    }

    /// Adds a line with `label`, and the bar for a roadmap or an interview plan in the rest of it.
    pub(crate) fn total(&mut self, label: &str, steps: Completion) {
        let room = self.width.saturating_sub(text::width(label));
        let bar = bar::bar(steps, room, &self.style);
        self.lines.push(format!("{label}{bar}"));
    }
}
