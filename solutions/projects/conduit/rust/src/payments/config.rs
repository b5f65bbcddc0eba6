//! The variables that only the payments service reads.

use std::time::Duration;

use anyhow::{Context, Result, bail};

use crate::env::{http_url, millis, required, var, var_or};
use crate::events::EventsConfig;

pub struct Config {
    pub service_token: String,
    /// A second token that only allows reads, for callers that must not move money.
    pub read_token: Option<String>,
    pub provider_url: String,
    pub webhook_secret: String,
    pub provider_timeout: Duration,
    pub poll_interval: Duration,
    pub retry_delay: Duration,
    /// The platform's fee in basis points, which are hundredths of a percent.
    pub fee_bps: i64,
    pub events: Option<EventsConfig>,
}

impl Config {
    pub fn from_env() -> Result<Self> {
        Ok(Self {
            service_token: required("SERVICE_TOKEN")?,
            read_token: var("SERVICE_READ_TOKEN")?.filter(|token| !token.is_empty()),
            provider_url: http_url("PROVIDER_URL")?.context("PROVIDER_URL must be set")?,
            webhook_secret: required("PROVIDER_WEBHOOK_SECRET")?,
            provider_timeout: millis("PROVIDER_TIMEOUT_MS", "5000")?,
            poll_interval: millis("PAYMENTS_POLL_MS", "1000")?,
            retry_delay: millis("PAYMENTS_RETRY_MS", "5000")?,
            fee_bps: fee_bps()?,
            events: EventsConfig::from_env()?,
        })
    }
}

fn fee_bps() -> Result<i64> {
    let value = var_or("PLATFORM_FEE_BPS", "500")?;
    match value.parse() {
        Ok(bps @ 0..=10_000) => Ok(bps),
        _ => bail!("PLATFORM_FEE_BPS must be an integer from 0 to 10000, but it is {value:?}"),
    }
}
