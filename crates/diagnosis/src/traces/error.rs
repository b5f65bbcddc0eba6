//! Chooses among the errors in a program's output.

use super::learner_code::{Culprit, SourceLine};
use crate::{Trace, TraceKind};

const MAX_SUMMARY_CHARS: usize = 500;

/// These errors usually follow from an earlier one, or from a client that has disconnected.
const CONSEQUENCES: [&str; 8] = [
    "BrokenPipe",
    "CancelledError",
    "ConnectionReset",
    "JoinError",
    "PoisonError",
    "RecvError",
    "SendError",
    "value: Any { .. }",
];

/// An error or a warning, in any runtime.
pub(super) struct Reported<'a> {
    pub(super) kind: TraceKind,
    pub(super) summary: String,
    pub(super) line: Option<Culprit<'a>>,
}

impl<'a> Reported<'a> {
    pub(super) fn error(summary: &str, line: Option<SourceLine<'a>>) -> Self {
        Self::error_in_stack(summary, line.map(Culprit::from))
    }

    pub(super) fn error_in_stack(summary: &str, line: Option<Culprit<'a>>) -> Self {
        let mut summary = summary.trim().to_string();
        if let Some((end, _)) = summary.char_indices().nth(MAX_SUMMARY_CHARS) {
            summary.replace_range(end.., "…");
        }

        Self {
            kind: TraceKind::Error,
            summary,
            line,
        }
    }

    pub(super) fn warning(summary: &str, line: Option<SourceLine<'a>>) -> Self {
        Self {
            kind: TraceKind::Warning,
            ..Self::error(summary, line)
        }
    }

    pub(super) fn into_trace(self) -> Trace {
        let summary = match self.line {
            Some(culprit) => culprit.summary(&self.summary),
            None => self.summary,
        };
        Trace {
            kind: self.kind,
            summary,
            frame: self.line.map(|culprit| culprit.line.frame()),
        }
    }
}

/// Of equally relevant errors, returns the last, because it is the closest to the test's failure.
pub(super) fn most_relevant(errors: Vec<Reported<'_>>) -> Option<Trace> {
    let relevance = |error: &Reported<'_>| {
        let is_cause = !CONSEQUENCES.iter().any(|it| error.summary.contains(it));
        (
            is_cause,
            error.kind == TraceKind::Error,
            error.line.is_some(),
        )
    };
    errors
        .into_iter()
        .max_by_key(relevance)
        .map(Reported::into_trace)
}
