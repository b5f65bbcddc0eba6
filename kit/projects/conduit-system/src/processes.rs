//! The API's replicas and the worker.

use std::time::Duration;

use fault_injection::fake::Fake;
use http_tests::{Database, Launch, Service};

/// Configures a replica of the API.
pub fn replica(database: &Database, name: &str) -> Launch {
    Launch::new().database(database).name(name)
}

/// Configures a worker for a test. It polls and retries quickly, and neither its timeout nor its
/// lease ends before the test does.
pub fn worker(database: &Database, notifier: &Fake) -> Launch {
    default_worker(database, notifier)
        .env("OUTBOX_POLL_MS", "20")
        .env("OUTBOX_RETRY_MS", "20")
        .env("NOTIFY_TIMEOUT_MS", "60000")
        .env("OUTBOX_LEASE_MS", "120000")
}

pub fn default_worker(database: &Database, notifier: &Fake) -> Launch {
    replica(database, "worker")
        .env("ROLE", "worker")
        .env("NOTIFY_URL", notifier.url("/notifications"))
}

/// Returns whether a process from [`Launch::spawn`] has neither begun to listen nor exited.
pub fn is_starting(service: &Service) -> bool {
    service.connect().is_err() && service.wait_for_exit(Duration::ZERO).is_none()
}
