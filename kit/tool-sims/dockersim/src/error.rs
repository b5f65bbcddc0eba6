//! The error type, which distinguishes real failures from the simulator's limitations.

use std::fmt;

use learner_files::Place;

/// Precedes each step during which an error happened, from the innermost.
const STEP_LABEL: &str = "\n  in: ";

/// The reason a simulation failed.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Error {
    /// The real tool would also fail. Contains the reason.
    Refused(String),
    /// The input may be valid, but the simulator does not support it.
    Unknown(String),
}

pub(crate) type Result<T = ()> = std::result::Result<T, Error>;

impl Error {
    /// Adds a sentence with the likely cause of a real failure.
    pub(crate) fn because(self, cause: &str) -> Self {
        match self {
            Self::Refused(why) => Self::Refused(format!("{why}. {cause}")),
            unknown => unknown,
        }
    }

    /// Says what was being done when a real failure happened.
    pub(crate) fn during(self, activity: &str) -> Self {
        match self {
            Self::Refused(why) => Self::Refused(format!("{activity}: {why}")),
            unknown => unknown,
        }
    }

    /// Reports the line that this error is about, unless it happened in a step, which has done so.
    pub(crate) fn blame(&self, place: Option<&Place>) {
        if let Some(place) = place
            && !self.to_string().contains(STEP_LABEL)
        {
            place.blame(self);
        }
    }

    /// Adds the failing step to the message.
    pub(crate) fn at(self, step: &str) -> Self {
        match self {
            Self::Refused(why) => Self::Refused(format!("{why}{STEP_LABEL}{step}")),
            Self::Unknown(what) => Self::Unknown(format!("{what}{STEP_LABEL}{step}")),
        }
    }
}

impl fmt::Display for Error {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Self::Refused(message) | Self::Unknown(message) => f.write_str(message),
        }
    }
}

impl std::error::Error for Error {}

impl From<shellsim::Error> for Error {
    fn from(error: shellsim::Error) -> Self {
        match error {
            shellsim::Error::Failed(why) => Self::Refused(why),
            shellsim::Error::Unsupported(message) => Self::Unknown(message),
        }
    }
}

impl From<Error> for shellsim::Error {
    fn from(error: Error) -> Self {
        match error {
            Error::Refused(why) => Self::Failed(why),
            Error::Unknown(message) => Self::Unsupported(message),
        }
    }
}

pub(crate) fn refused<T>(why: impl Into<String>) -> Result<T> {
    Err(Error::Refused(why.into()))
}

/// Reports a limitation of the simulator, with a sentence that says how to `rewrite` the file.
pub(crate) fn unsupported<T>(what: impl AsRef<str>, rewrite: &str) -> Result<T> {
    let message = sim_common::limitation::message(what.as_ref(), rewrite);
    Err(Error::Unknown(message))
}
