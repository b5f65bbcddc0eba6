//! Lays out a section of a failure's report, and tells backlings what it contains.

use crate::facts::MAX_QUOTE;
use crate::json::Object;
use crate::{Activity, file};

/// The number of columns that a label takes.
pub const LABEL_WIDTH: usize = 10;

/// What a section contains. `docs/reference/events.md` says what backlings does with each kind.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum SectionKind {
    /// The request line with its headers, and then the body.
    Request,
    /// The response's status and body.
    Response,
    /// The last events on the test's connections, oldest first.
    Traffic,
    /// A call log or a timeline, oldest first.
    Events,
    /// The part of the response that the failed check was about.
    Finding,
    /// The value that the test expected.
    Expected,
    /// The value that it got instead.
    Actual,
    /// Which process failed, or how it exited.
    Process,
    /// What the program printed.
    Log,
    /// A line that says whether the program is busy, and then its stack dump.
    Stacks,
    /// The test's circumstances, as opposed to its failure.
    Aside,
    /// The commands that reproduce the failure, with their introduction.
    Reproduction,
    /// A remark about those commands.
    Remark,
    /// A line that says how to rerun the test, or where its full record is.
    Pointer,
    /// Any other evidence.
    Other,
}

impl SectionKind {
    fn name(self) -> &'static str {
        match self {
            Self::Request => "request",
            Self::Response => "response",
            Self::Traffic => "traffic",
            Self::Events => "events",
            Self::Finding => "finding",
            Self::Expected => "expected",
            Self::Actual => "actual",
            Self::Process => "process",
            Self::Log => "log",
            Self::Stacks => "stacks",
            Self::Aside => "aside",
            Self::Reproduction => "reproduction",
            Self::Remark => "remark",
            Self::Pointer => "pointer",
            Self::Other => "other",
        }
    }

    /// Reports `text` as a section without a label, and returns it with a final line break.
    pub fn of(self, text: &str) -> String {
        Section::new(self, "").write(&Vec::from_iter(text.lines()))
    }
}

/// A section whose text is yet to be written. Each detail is set at most once.
#[derive(Debug)]
#[must_use = "a section has no effect until it's written"]
pub struct Section<'a> {
    label: &'a str,
    event: Object,
}

impl<'a> Section<'a> {
    /// Begins a section. `label` is empty, or ends in a colon and is shorter than [`LABEL_WIDTH`].
    pub fn new(kind: SectionKind, label: &'a str) -> Self {
        let event = Object::new("section").text("kind", kind.name());
        Self { label, event }
    }

    /// Says whether the text only stands in for an empty log, or for a response that never came.
    pub fn placeholder(self, is_placeholder: bool) -> Self {
        self.with(|event| event.optional_literal("placeholder", is_placeholder.then_some(true)))
    }

    /// Gives a response's status code, or a process's exit status.
    pub fn status(self, status: Option<i32>) -> Self {
        self.with(|event| event.optional_literal("status", status))
    }

    /// Says what the program was doing when its stacks were requested.
    pub fn activity(self, activity: Activity) -> Self {
        self.with(|event| event.text("program", activity.name()))
    }

    /// Says how many clients appear in the traffic.
    pub fn clients(self, count: usize) -> Self {
        self.with(|event| event.literal("clients", count))
    }

    /// Gives the index of the event that a small screen should keep, such as an injected fault.
    pub fn key_line(self, index: Option<usize>) -> Self {
        self.with(|event| event.optional_literal("key_line", index))
    }

    /// Returns the text to print, with the label in front of the first line and the others indented. It
    /// has to be printed unchanged, and has no effect otherwise. Without lines, there is no section.
    pub fn write(self, lines: &[impl AsRef<str>]) -> String {
        let (text, event) = self.lay_out(lines);
        if !text.is_empty() {
            file::append(event);
        }
        text
    }

    fn with(self, add: impl FnOnce(Object) -> Object) -> Self {
        Self {
            label: self.label,
            event: add(self.event),
        }
    }

    fn lay_out(self, lines: &[impl AsRef<str>]) -> (String, Object) {
        let mut label = self.label;
        let margin = if label.is_empty() { 0 } else { LABEL_WIDTH };

        let mut text = String::new();
        for line in lines {
            text += &format!("{label:margin$}{}\n", line.as_ref());
            label = "";
        }

        let quote = text[..text.floor_char_boundary(MAX_QUOTE)].trim_end();
        let event = self.event.text("quote", quote);
        let event = event.literal("lines", text.lines().count());
        (text, event.literal("margin", margin))
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_shared_examples_are_written_exactly() {
        let written = [
            Section::new(SectionKind::Traffic, "Traffic:")
                .clients(1)
                .key_line(Some(1))
                .lay_out(&["ann connects", "ann sends \"hi\""]),
            Section::new(SectionKind::Actual, "Received:")
                .placeholder(true)
                .lay_out(&["nothing"]),
            Section::new(SectionKind::Response, "Response:")
                .status(Some(500))
                .lay_out(&["500 {}"]),
            Section::new(SectionKind::Stacks, "Stacks:")
                .activity(Activity::Busy)
                .lay_out(&["The program is using the CPU.", ""]),
            Section::new(SectionKind::Pointer, "").lay_out(&["Diagram: timeline.html"]),
        ];

        let events = written.map(|(_, event)| event.finish());
        assert_eq!(crate::json::examples(&["section"]), events);
    }
}
