//! Splits a failure's details into the sections that the kit has reported, and the text between them.

use std::fmt;

use serde::Deserialize;

use crate::{CpuUse, Failure};

/// A part of a failure's details.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Section {
    pub facts: SectionFacts,
    /// The label with its colon and the spaces after it. It is empty for text without one.
    pub label: String,
    /// The lines, without the columns of the label.
    pub lines: Vec<String>,
}

/// What the kit has reported about a section's text.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Deserialize)]
#[serde(default)]
pub struct SectionFacts {
    pub kind: SectionKind,
    /// Whether the text only stands in for an empty log, or for a response that never came.
    pub placeholder: bool,
    /// A response's status code, or a process's exit status.
    pub status: Option<i32>,
    /// What the service was doing when its stacks were requested.
    pub program: Option<CpuUse>,
    /// How many clients appear in the traffic.
    pub clients: Option<usize>,
    /// The index of the event that explains the most, such as an injected fault.
    pub key_line: Option<usize>,
}

/// What a [`Section`] contains.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Deserialize)]
#[serde(rename_all = "snake_case")]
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
    Expected,
    /// The value to compare with the expected one.
    Actual,
    /// Which process failed, or how it exited.
    Process,
    /// What the service printed.
    Log,
    /// A line that says whether a service that didn't respond was busy, and then its stack dump.
    Stacks,
    /// The test's circumstances, as opposed to its failure.
    Aside,
    /// The commands that reproduce the failure, with their introduction.
    Reproduction,
    /// A remark about those commands.
    Remark,
    /// A line that says how to rerun the test, or where its full record is.
    Pointer,
    /// Any other evidence, including whatever a test prints by itself.
    #[default]
    Other,
}

/// The size and the facts of a section that the kit has reported.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Deserialize)]
pub struct ReportedSection {
    #[serde(flatten)]
    facts: SectionFacts,
    /// The number of lines.
    pub(crate) lines: usize,
    /// The number of bytes that the label or its indentation takes in each line.
    #[serde(default)]
    pub(crate) margin: usize,
}

impl Section {
    /// Creates a section that has no facts besides its kind.
    pub fn new(kind: SectionKind, label: &str, text: &str) -> Self {
        Self {
            facts: SectionFacts {
                kind,
                ..SectionFacts::default()
            },
            label: label.into(),
            lines: text.split('\n').map(String::from).collect(),
        }
    }

    pub fn is(&self, kind: SectionKind) -> bool {
        self.facts.kind == kind
    }

    fn reported(reported: &ReportedSection, lines: &[&str]) -> Self {
        let text = |line: &&str| line.get(reported.margin..).unwrap_or_default().to_owned();
        Self {
            facts: reported.facts,
            label: lines[0].get(..reported.margin).unwrap_or(lines[0]).into(),
            lines: lines.iter().map(text).collect(),
        }
    }
}

/// Writes the section as the kit does, without a final line break.
impl fmt::Display for Section {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let line_break = format!("\n{}", " ".repeat(self.label.len()));
        let text = self.lines.join("\n").replace('\n', &line_break);
        write!(f, "{}{text}", self.label)
    }
}

impl Failure {
    /// Splits the details into the request, the response, the log and so on. Where the kit has reported
    /// nothing, a section is a line with the indented ones below it.
    pub fn sections(&self) -> Vec<Section> {
        let lines = Vec::from_iter(self.details.lines());
        let reported = &self.facts.sections;

        let mut sections = Vec::new();
        let mut start = 0;
        while start < lines.len() {
            let rest = &lines[start..];
            let section = if let Some(reported) = reported.get(&start) {
                Section::reported(reported, &rest[..reported.lines.clamp(1, rest.len())])
            } else {
                let continues = |&index: &usize| {
                    rest[index].starts_with(' ') && !reported.contains_key(&(start + index))
                };
                let last = (1..rest.len()).take_while(continues).count();
                Section::new(SectionKind::Other, "", &rest[..=last].join("\n"))
            };

            start += section.lines.len();
            sections.push(section);
        }
        sections
    }

    /// Replaces the details.
    pub fn set_sections(&mut self, sections: &[Section]) {
        let texts = Vec::from_iter(sections.iter().map(Section::to_string));
        self.details = texts.join("\n");

        self.facts.sections.clear();
        let mut start = 0;
        for (section, text) in sections.iter().zip(&texts) {
            let reported = ReportedSection {
                facts: section.facts,
                lines: text.split('\n').count(),
                margin: section.label.len(),
            };
            self.facts.sections.insert(start, reported);
            start += reported.lines;
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn sections_are_read_as_they_were_set() {
        let sections = [
            Section::new(SectionKind::Other, "", "A timeline:\n  first"),
            Section::new(SectionKind::Log, "Log: ", "starting\n\nResponse: 200"),
            Section::new(SectionKind::Pointer, "", "  See timeline.html"),
        ];
        let mut failure = Failure::default();

        failure.set_sections(&sections);

        assert!(failure.details.contains("Log: starting\n     \n     Resp"));
        assert_eq!(failure.sections(), sections);
    }

    #[test]
    fn a_label_means_nothing_unless_the_kit_has_reported_it() {
        let failure = Failure {
            details: "Log:      one\n          two\nRequest:  GET /".into(),
            ..Failure::default()
        };

        let expected = ["Log:      one\n          two", "Request:  GET /"];
        let expected = expected.map(|text| Section::new(SectionKind::Other, "", text));
        assert_eq!(failure.sections(), expected);
    }
}
