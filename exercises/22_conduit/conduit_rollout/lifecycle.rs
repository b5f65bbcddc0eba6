//! Watches a process become ready and shut down.

use std::time::Duration;

use http_tests::{PATIENCE, Service, Signal, poll};

/// Returns the status of `GET /ready`, or `None` if there is no response.
pub fn readiness(service: &Service) -> Option<u16> {
    let response = service.get("/ready").attempt();
    response.ok().map(|response| response.status())
}

#[track_caller]
pub fn expect_ready(service: &Service, about: &str) {
    poll(PATIENCE, || (readiness(service) != Some(503)).then_some(()));
    let response = service.get("/ready").about(about).send();
    response.expect_status(200).expect_json("/status", "ready");
}

/// Sends SIGTERM, and waits until the process no longer says that it's ready.
#[track_caller]
pub fn begin_shutdown(service: &Service) {
    // A Python thread that is just starting or ending can take the signal, so wait for a quiet moment.
    service.wait_for_exit(Duration::from_millis(20));
    service.signal(Signal::Term);
    service.wait_for_exit(Duration::from_millis(20));
    if poll(PATIENCE, || (readiness(service) != Some(200)).then_some(())).is_none() {
        service.fail("GET /ready after the signal: expected status 503, got 200");
    }
}
