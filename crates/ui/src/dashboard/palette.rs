//! Chooses a series' color from its name, so that it is the same in every graph and every replay.

use backlings_ops::evidence::{Panel, Series};

use crate::{Style, Tone};

/// The number of colors for series that are neither good nor bad.
const NEUTRAL_COLORS: usize = 5;

/// The endings of the names of labels that say how a request went.
const OUTCOME_LABELS: [&str; 5] = ["status", "code", "outcome", "result", "state"];

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Color {
    /// Server errors and other failures, in red.
    Failure,
    /// Client errors and other rejections, in yellow.
    Rejection,
    /// Green.
    Success,
    Neutral(usize),
}

impl Color {
    /// Colors a series by the outcome that it counts, or else by its name.
    pub(super) fn of(panel: &Panel, series: &Series) -> Self {
        let labels = series.labels();
        for (name, value) in &labels {
            let is_outcome = OUTCOME_LABELS.iter().any(|suffix| name.ends_with(suffix));
            if is_outcome && let Some(color) = Self::of_outcome(value) {
                return color;
            }
        }

        let title = panel.title.to_lowercase();
        // The title of a learner's graph is its query, which may mention errors for other reasons.
        let counts_errors = panel.title != panel.query
            && labels.is_empty()
            && (title.contains("error") || title.contains("fail"));
        if counts_errors {
            return Self::Failure;
        }

        // A plain sum gives consecutive pods different colors.
        let sum: usize = series.short_name().bytes().map(usize::from).sum();
        Self::Neutral(sum % NEUTRAL_COLORS)
    }

    fn of_outcome(value: &str) -> Option<Self> {
        match value.as_bytes() {
            [b'5', _, _] => return Some(Self::Failure),
            [b'4', _, _] => return Some(Self::Rejection),
            [b'2' | b'3', _, _] => return Some(Self::Success),
            _ => {}
        }

        let value = value.to_ascii_lowercase();
        let is_any = |stems: &[&str]| stems.iter().any(|stem| value.starts_with(stem));
        if is_any(&["err", "fail", "timeout", "timed", "unavailable"]) {
            Some(Self::Failure)
        } else if is_any(&["declined", "denied", "invalid", "rejected"]) {
            Some(Self::Rejection)
        } else if is_any(&["ok", "succe", "accepted", "captured"]) {
            Some(Self::Success)
        } else {
            None
        }
    }

    pub(super) fn paint(self, text: &str, style: &Style) -> String {
        match self {
            Self::Failure => style.paint(Tone::Bad, text),
            Self::Rejection => style.paint(Tone::Warn, text),
            Self::Success => style.paint(Tone::Good, text),
            Self::Neutral(index) => style.series(index, text),
        }
    }

    /// Returns the CSS class.
    pub(super) fn class(self) -> String {
        match self {
            Self::Failure => "bad".into(),
            Self::Rejection => "warn".into(),
            Self::Success => "good".into(),
            Self::Neutral(index) => format!("c{index}"),
        }
    }
}
