//! An HTTP service is ready once it sends any response to `GET /health`.

use subprocess::{Probe, Process};

use crate::http::{self, Outgoing};

pub(crate) type NotReady = subprocess::NotReady<http::Error>;

pub(crate) fn probe(process: &Process) -> Probe<http::Error> {
    match Outgoing::new("GET", "/health").send(process.address()) {
        Ok(_) => Probe::Ready,
        Err(http::Error::Refused) => Probe::NotYet,
        Err(error @ http::Error::TimedOut) => Probe::TimedOut(error),
        Err(error @ http::Error::Stalled) => Probe::Stalled(error),
        Err(error) => Probe::Failed(error),
    }
}

pub(crate) fn wait_until_ready(process: &Process) -> Result<(), NotReady> {
    process.wait_until_ready(|| probe(process))
}

pub(crate) fn is_hang(reason: &NotReady) -> bool {
    reason.is_stuck() || matches!(reason, NotReady::NoResponse(http::Error::TimedOut))
}

/// Returns the failure message. `phase` is "startup" or "a restart".
pub(crate) fn message(reason: &NotReady, phase: &str) -> String {
    let subject = format!("GET /health after {phase}");
    reason.message(phase, |error| error.message(&subject))
}
