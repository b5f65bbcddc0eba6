//! The error type, which distinguishes real failures from the simulator's limitations.

/// The reason a command produced no output.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Error {
    /// The real command would also fail. Contains the reason.
    Failed(String),
    /// The command can't be simulated, so a script can't recover from this error. Contains the
    /// whole message for the learner.
    Unsupported(String),
}

/// The result of simulating a command.
pub type Result<T = ()> = std::result::Result<T, Error>;

/// Returns [`Error::Failed`].
pub fn failed<T>(why: impl Into<String>) -> Result<T> {
    Err(Error::Failed(why.into()))
}

/// Returns [`Error::Unsupported`], with a sentence that says how to `rewrite` the script.
pub fn unsupported<T>(what: impl AsRef<str>, rewrite: &str) -> Result<T> {
    let message = sim_common::limitation::message(what.as_ref(), rewrite);
    Err(Error::Unsupported(message))
}
