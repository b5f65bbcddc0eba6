//! The error type, which distinguishes invalid input from the simulator's limitations.

use std::fmt;

use sim_common::{limitation, yaml};

/// An error in a metrics page, a query or a rule file.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Error {
    /// The input is not valid for Prometheus.
    Invalid(String),
    /// The input may be valid, but the simulator does not support it. The message says how to
    /// rewrite it.
    Unsupported(String),
}

pub(crate) type Result<T> = std::result::Result<T, Error>;

pub(crate) fn invalid<T>(why: impl Into<String>) -> Result<T> {
    Err(Error::Invalid(why.into()))
}

pub(crate) fn unsupported<T>(what: impl AsRef<str>, rewrite: &str) -> Result<T> {
    Err(Error::Unsupported(limitation::message(
        what.as_ref(),
        rewrite,
    )))
}

impl From<yaml::Error> for Error {
    fn from(error: yaml::Error) -> Self {
        Self::Invalid(error.0)
    }
}

impl Error {
    pub(crate) fn within(self, place: &str) -> Self {
        match self {
            Self::Invalid(why) => Self::Invalid(format!("{place}: {why}")),
            Self::Unsupported(why) => Self::Unsupported(format!("{place}: {why}")),
        }
    }
}

impl fmt::Display for Error {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let (Self::Invalid(why) | Self::Unsupported(why)) = self;
        f.write_str(why)
    }
}

impl std::error::Error for Error {}
