//! What each kind of server provides, so that an instance of it can be started and reset.

use backlings_base::supervise::{Cancel, Supervisor};

use super::script::Script;
use crate::JudgeError;

/// Removes what a test run left on a server.
pub(super) type Reset = Box<dyn Fn(&Supervisor, &Cancel) -> Result<(), JudgeError> + Send>;

/// How to run a server.
pub(super) struct Recipe {
    /// Each script starts when the previous one is ready.
    pub(super) scripts: Vec<Script>,
    /// One URL for each of [`backlings_course::LabServer::url_variables`].
    pub(super) urls: Vec<String>,
    pub(super) reset: Option<Reset>,
}
