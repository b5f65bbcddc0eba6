//! The limits of programs that run until the learner stops them.

use std::time::Duration;

use backlings_base::supervise::Limits;
use backlings_course::Exercise;

/// The supervisor needs a wall-clock limit, but a server runs until the learner stops it.
pub(crate) const NO_TIME_LIMIT: Duration = Duration::from_secs(365 * 24 * 60 * 60);

/// Returns the limits for a server that runs until the learner stops it.
pub(crate) fn server_limits(exercise: &Exercise) -> Limits {
    Limits {
        wall: NO_TIME_LIMIT,
        cpu: None,
        memory: Some(exercise.limits.memory()),
        file_size: None,
        kept_output: 1 << 10,
        max_output: u64::MAX,
    }
}
