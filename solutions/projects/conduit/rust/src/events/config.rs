//! The variables for events.

use std::time::Duration;

use anyhow::{Result, anyhow, bail};
use lapin::types::ShortString;
use lapin::uri::AMQPUri;

use crate::env::{millis, var, var_or};

pub struct EventsConfig {
    pub url: AMQPUri,
    prefix: String,
    pub retry_delay: Duration,
    pub outbox_poll_interval: Duration,
    pub outbox_retry_delay: Duration,
    pub outbox_lease: Duration,
}

impl EventsConfig {
    /// Returns `None` if there is no broker. Events then wait in the outbox until there is one.
    pub fn from_env() -> Result<Option<Self>> {
        let retry_delay = millis("AMQP_RETRY_MS", "1000")?;
        let Some(url) = var("AMQP_URL")? else {
            return Ok(None);
        };
        // No connection could succeed, so say so at startup. Remove this check when you add TLS.
        if url.starts_with("amqps://") {
            bail!("AMQP_URL needs TLS, but this build doesn't have lapin's `rustls` feature");
        }
        // The URL contains a password, so the message doesn't show it.
        let invalid = |_| anyhow!("AMQP_URL must be a URL that starts with amqp:// or amqps://");
        Ok(Some(Self {
            url: url.parse().map_err(invalid)?,
            prefix: var_or("AMQP_PREFIX", "conduit.")?,
            retry_delay,
            outbox_poll_interval: millis("OUTBOX_POLL_MS", "1000")?,
            outbox_retry_delay: millis("OUTBOX_RETRY_MS", "5000")?,
            outbox_lease: millis("OUTBOX_LEASE_MS", "30000")?,
        }))
    }

    /// Returns the full name of an exchange or a queue.
    pub fn prefixed(&self, name: &str) -> ShortString {
        format!("{}{name}", self.prefix).into()
    }
}
