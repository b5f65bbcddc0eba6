//! The error type, which distinguishes invalid files from the simulator's limitations.

use std::fmt;

use sim_common::yaml::Node;

/// The reason a file could not be simulated.
#[derive(Debug, Clone, PartialEq, Eq)]
pub enum Error {
    /// The real service would also reject the file.
    Invalid(String),
    /// The file may be valid, but it uses a feature that the simulator does not support.
    /// Contains the whole message for the learner.
    Unknown(String),
}

impl Error {
    /// Adds the path of the invalid value, and reports its line.
    pub(crate) fn within(self, node: &Node) -> Self {
        match self {
            Self::Invalid(why) => {
                let message = format!("in `{}`: {why}", node.path);
                node.blame_term(&message, &why);
                Self::Invalid(message)
            }
            limitation => limitation,
        }
    }
}

impl fmt::Display for Error {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Self::Invalid(why) => write!(f, "the file is not valid: {why}"),
            Self::Unknown(message) => f.write_str(message),
        }
    }
}

impl std::error::Error for Error {}

pub(crate) type Result<T> = std::result::Result<T, Error>;

pub(crate) fn invalid<T>(why: impl Into<String>) -> Result<T> {
    Err(Error::Invalid(why.into()))
}

/// Reports a limitation of the simulator, and how to `rewrite` the file.
pub(crate) fn unsupported<T>(what: impl AsRef<str>, rewrite: &str) -> Result<T> {
    Err(Error::Unknown(sim_common::limitation::message(
        what.as_ref(),
        rewrite,
    )))
}

impl From<sim_common::yaml::Error> for Error {
    fn from(error: sim_common::yaml::Error) -> Self {
        Self::Invalid(error.0)
    }
}
