//! Whether watch mode runs the course or a mock interview.

use backlings_study::interview::{Mock, Stopwatch};

/// What watch mode runs.
pub(crate) enum Mode {
    Course {
        /// The number of stored interviews that were already looked at.
        mocks_seen: usize,
    },
    Interview {
        mock: Box<Mock>,
        stopwatch: Stopwatch,
        /// The exercise that becomes the current one again afterward.
        interrupted: Option<String>,
    },
}

impl Mode {
    /// Starts timing an interview.
    pub(crate) fn interview(mock: Mock, interrupted: Option<String>) -> Self {
        Self::Interview {
            stopwatch: Stopwatch::start(&mock),
            mock: Box::new(mock),
            interrupted,
        }
    }

    pub(crate) fn mock(&self) -> Option<&Mock> {
        match self {
            Self::Course { .. } => None,
            Self::Interview { mock, .. } => Some(mock),
        }
    }
}
