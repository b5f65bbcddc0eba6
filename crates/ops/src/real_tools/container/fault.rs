//! Describes what is wrong with the learner's image, manifest or service.

use std::fmt;

use backlings_judge::{Section, SectionKind};

use crate::real_tools::stop::Stop;

/// How many lines to keep from the end of a log. A long traceback can separate the error from the log's last line.
pub(super) const LOG_LINES: usize = 100;

/// A mistake of the learner's, as opposed to a problem with their machine.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(in crate::real_tools) struct Fault {
    /// What happened. It includes the cause if that is known, because a small screen shows little else.
    pub(in crate::real_tools) message: String,
    pub(in crate::real_tools) evidence: Vec<Section>,
}

impl Fault {
    pub(in crate::real_tools) fn new(message: impl Into<String>) -> Self {
        Self {
            message: message.into(),
            evidence: Vec::new(),
        }
    }

    pub(super) fn with_request(self, line: &str) -> Self {
        self.with(SectionKind::Request, "Request:", line, None)
    }

    pub(super) fn with_response(self, status: u16, body: &str) -> Self {
        let text = format!("{status} {body}");
        self.with(
            SectionKind::Response,
            "Response:",
            &text,
            Some(status.into()),
        )
    }

    pub(super) fn with_exit_status(self, status: i32) -> Self {
        let text = format!("exited with status {status}");
        self.with(SectionKind::Process, "Process:", &text, Some(status))
    }

    pub(super) fn with_event(self, event: &str) -> Self {
        self.with(SectionKind::Finding, "Event:", event, None)
    }

    pub(super) fn with_log(self, log: &str) -> Self {
        self.with(SectionKind::Log, "Log:", log, None)
    }

    /// Adds the end of a build's output.
    pub(super) fn with_output(self, output: &str) -> Self {
        self.with(SectionKind::Events, "Output:", output, None)
    }

    /// Returns whether the service responded, although wrongly.
    pub(super) fn has_response(&self) -> bool {
        let mut evidence = self.evidence.iter();
        evidence.any(|section| section.is(SectionKind::Response))
    }

    fn with(mut self, kind: SectionKind, label: &str, text: &str, status: Option<i32>) -> Self {
        let text = text.trim_end();
        if !text.is_empty() {
            let mut section = Section::new(kind, &format!("{label:<10}"), text);
            section.facts.status = status;
            self.evidence.push(section);
        }
        self
    }
}

impl fmt::Display for Fault {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "{}", self.message)?;
        let mut evidence = self.evidence.iter();
        evidence.try_for_each(|section| write!(f, "\n{section}"))
    }
}

impl From<Fault> for Stop {
    fn from(fault: Fault) -> Self {
        Self::Fault(fault)
    }
}
