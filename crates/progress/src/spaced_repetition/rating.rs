//! The recall rating that spaced repetition is based on.
//!
//! A round's rating ignores its failed attempts, because an editor that saves automatically makes
//! many more of them for the same work.

use jiff::SignedDuration;
use serde::{Deserialize, Serialize};

use crate::history_views::activity::Round;

/// How well the learner remembered something. The variants describe how a round of work on an
/// exercise is rated.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
#[serde(rename_all = "lowercase")]
pub enum Rating {
    /// The learner viewed the solution.
    Again,
    /// The learner needed at least two hints, or a part's solution.
    Hard,
    /// The learner needed one hint, or took long.
    Good,
    /// The learner passed quickly and without hints.
    Easy,
}

/// A round is quick if it takes at most this many times the exercise's estimate, in wall-clock time.
/// A longer one may have included a break, so the time alone never makes a round hard.
const QUICK_FACTOR: i64 = 2;

impl Rating {
    /// Rates a round of an exercise that is estimated at `minutes`.
    pub fn of(round: &Round, minutes: u32) -> Self {
        if round.solution {
            return Self::Again;
        }
        if !round.seen_parts.is_empty() {
            return Self::Hard;
        }

        let limit = SignedDuration::from_mins(QUICK_FACTOR * i64::from(minutes));
        let is_quick = round
            .began
            .is_none_or(|began| round.at.duration_since(began) <= limit);

        match round.hints {
            2.. => Self::Hard,
            0 if is_quick => Self::Easy,
            _ => Self::Good,
        }
    }

    /// Returns the name used in output.
    pub fn name(self) -> &'static str {
        match self {
            Self::Again => "again",
            Self::Hard => "hard",
            Self::Good => "good",
            Self::Easy => "easy",
        }
    }
}
