//! Whether watch mode is following an interview or the course.

use backlings_study::interview::{Mock, Stopwatch};

/// What watch mode checks on disk in order to follow interviews.
pub(super) enum Following {
    /// The session runs this interview.
    Interview(Box<Mock>, Stopwatch),
    /// The session runs the course, and has already looked at this many stored interviews.
    Course { mocks_seen: usize },
}

impl Following {
    /// Starts timing the interview, if there is one.
    pub(super) fn new(interview: Option<&Mock>) -> Self {
        match interview {
            Some(mock) => Self::Interview(Box::new(mock.clone()), Stopwatch::start(mock)),
            None => Self::Course { mocks_seen: 0 },
        }
    }
}
