//! Configures the processes that the tests start.

use http_tests::{Database, Launch};
use rabbitmq_tests::Broker;

use crate::payments_api::SERVICE_TOKEN;
use crate::provider::{Provider, WEBHOOK_SECRET};
use crate::timing::NEVER;

/// Configures the payments service with its default durations.
pub fn default_payments(database: &Database, provider: &Provider) -> Launch {
    Launch::new()
        .database(database)
        .name("payments")
        .env_remove("REDIS_URL")
        .env("ROLE", "payments")
        .env("SERVICE_TOKEN", SERVICE_TOKEN)
        .env("PROVIDER_URL", provider.url())
        .env("PROVIDER_WEBHOOK_SECRET", WEBHOOK_SECRET)
}

/// Configures the payments service for a test. It polls and retries quickly, and a call to the
/// provider doesn't time out before the test ends.
pub fn payments(database: &Database, provider: &Provider) -> Launch {
    default_payments(database, provider)
        .env("PAYMENTS_POLL_MS", "20")
        .env("PAYMENTS_RETRY_MS", "20")
        .env("PROVIDER_TIMEOUT_MS", "60000")
}

/// Like [`payments`], but calls time out. Use it in any test that kills the service, because a
/// killed instance's payments may wait for that timeout.
pub fn impatient_payments(database: &Database, provider: &Provider) -> Launch {
    payments(database, provider).env("PROVIDER_TIMEOUT_MS", "300")
}

/// Like [`payments`], but nothing is retried, so only a webhook can settle a payment whose first
/// call didn't.
pub fn webhook_only_payments(database: &Database, provider: &Provider) -> Launch {
    payments(database, provider).env("PAYMENTS_RETRY_MS", NEVER)
}

/// Connects a process of any role to `broker`. It polls and retries quickly, and its leases expire
/// during a test.
pub fn with_broker(launch: Launch, broker: &Broker) -> Launch {
    launch
        .env("AMQP_URL", broker.url())
        .env("AMQP_PREFIX", broker.prefix())
        .env("AMQP_RETRY_MS", "20")
        .env("OUTBOX_POLL_MS", "20")
        .env("OUTBOX_RETRY_MS", "20")
        .env("NOTIFY_TIMEOUT_MS", "300")
        .env("OUTBOX_LEASE_MS", "400")
}
