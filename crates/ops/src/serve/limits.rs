//! The resource limits of a server that runs until it is stopped.

use backlings_base::supervise::Limits;
use backlings_course::Exercise;
use backlings_judge::external::NO_TIME_LIMIT;

pub(super) fn server_limits(exercise: &Exercise) -> Limits {
    Limits {
        memory: Some(exercise.limits.memory()),
        kept_output: 1 << 10,
        ..Limits::timeout(NO_TIME_LIMIT)
    }
}
