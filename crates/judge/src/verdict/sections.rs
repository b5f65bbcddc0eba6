//! Splits the report of a stage's failure into its labeled sections.
//!
//! The kit writes a label in the first columns of a section's first line, and indents the others.

use std::fmt;

use super::markers;

/// The number of columns that the kit reserves for a label.
const LABEL_WIDTH: usize = 10;

/// A part of a failure's details.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Section<'a> {
    pub kind: SectionKind,
    /// The label with its colon, such as `Request:`. It is empty for text without one.
    pub label: &'a str,
    /// The lines, without the columns of the label.
    pub lines: Vec<&'a str>,
}

/// What a [`Section`] contains.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum SectionKind {
    /// The request line with its headers, and then the body.
    Request,
    /// The last events on the test's connections, oldest first.
    Traffic,
    /// A call log or a timeline, oldest first.
    Events,
    /// The response's status and body.
    Response,
    /// The part of the response that the failed check was about.
    Finding,
    Expected,
    /// The value to compare with the expected one.
    Actual,
    /// Which process failed, or how it exited.
    Process,
    /// What the service printed.
    Log,
    /// Where the threads of a service that didn't respond were.
    Stacks,
    /// The commands that reproduce the failure, with their heading.
    Reproduction,
    Other,
}

impl SectionKind {
    fn of_label(label: &str) -> Self {
        match label {
            markers::REQUEST_LABEL => Self::Request,
            markers::TRAFFIC_LABEL => Self::Traffic,
            markers::PROCESS_LABEL => Self::Process,
            markers::RESPONSE_LABEL => Self::Response,
            markers::EXPECTED_LABEL => Self::Expected,
            markers::ACTUAL_LABEL | markers::RECEIVED_LABEL => Self::Actual,
            markers::LOG_LABEL | markers::LOG_TAIL_LABEL => Self::Log,
            markers::STACKS_LABEL => Self::Stacks,
            _ if markers::EVENT_LABELS.contains(&label) => Self::Events,
            _ if markers::FINDING_LABELS.contains(&label) => Self::Finding,
            _ => Self::Other,
        }
    }
}

impl<'a> Section<'a> {
    fn starting_with(line: &'a str) -> Self {
        let (label, text) = split_label(line).unwrap_or(("", line));
        let kind = if line.starts_with(markers::REPRODUCTION_HEADING) {
            SectionKind::Reproduction
        } else {
            SectionKind::of_label(label)
        };

        Self {
            kind,
            label,
            lines: vec![text],
        }
    }

    /// Returns the text of `line` if it belongs to this section.
    fn continuation(&self, line: &'a str) -> Option<&'a str> {
        if self.label.is_empty() {
            return line.starts_with(' ').then_some(line);
        }

        let (margin, text) = line.split_at_checked(LABEL_WIDTH)?;
        margin.trim().is_empty().then_some(text)
    }
}

/// Writes the section as the kit does, without a final line break.
impl fmt::Display for Section<'_> {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let width = if self.label.is_empty() {
            0
        } else {
            LABEL_WIDTH
        };
        let separator = format!("\n{:width$}", "");
        write!(f, "{:width$}{}", self.label, self.lines.join(&separator))
    }
}

pub(crate) fn parse(details: &str) -> Vec<Section<'_>> {
    let mut sections: Vec<Section<'_>> = Vec::new();
    for line in details.lines() {
        if let Some(section) = sections.last_mut()
            && let Some(text) = section.continuation(line)
        {
            section.lines.push(text);
        } else {
            sections.push(Section::starting_with(line));
        }
    }
    sections
}

fn split_label(line: &str) -> Option<(&str, &str)> {
    let (margin, text) = line.split_at_checked(LABEL_WIDTH)?;
    let label = margin.strip_suffix(' ')?.trim_end();
    let is_label = label.starts_with(char::is_uppercase) && label.ends_with(':');
    is_label.then_some((label, text))
}

#[cfg(test)]
mod tests {
    use super::*;

    const REPORT: &str = "\
Request:  POST /api/users
          {}
Log tail: Traceback:
            File \"app.py\"
          Response: 200
To reproduce this, run:
  curl localhost
See rule 2";

    #[test]
    fn a_label_inside_the_log_starts_no_section() {
        use SectionKind::{Log, Other, Reproduction, Request};

        let sections = parse(REPORT);

        let kinds = Vec::from_iter(sections.iter().map(|it| it.kind));
        assert_eq!(kinds, [Request, Log, Reproduction, Other]);
        assert_eq!(
            sections[1].lines,
            ["Traceback:", "  File \"app.py\"", "Response: 200"]
        );
    }

    #[test]
    fn sections_are_written_as_they_were_read() {
        let written = Vec::from_iter(parse(REPORT).iter().map(Section::to_string));
        assert_eq!(written.join("\n"), REPORT);
    }
}
