//! Decides which attempts are retried.

use std::sync::Mutex;
use std::time::Duration;

use http_body_util::BodyExt;
use hyper::StatusCode;
use hyper::body::{Body as _, Bytes};
use hyper::http::request::Parts;
use serde::Deserialize;
use tokio::time::{Instant, timeout_at};

use crate::lock;
use crate::server::{Body, full};

const MAX_BUFFERED_BYTES: u64 = 65_536;
/// The budget counts hundredths, which avoids rounding errors.
const TOKEN: u64 = 100;

/// The default never retries.
#[derive(Default, Deserialize)]
pub struct RetryConfig {
    pub attempts: usize,
    try_timeout_ms: Option<u64>,
    budget_percent: u64,
    budget_max: u64,
}

pub struct RetryPolicy {
    pub config: RetryConfig,
    balance: Mutex<u64>,
}

impl RetryPolicy {
    pub fn new(config: RetryConfig) -> Self {
        Self {
            balance: Mutex::new(config.budget_max * TOKEN),
            config,
        }
    }

    /// Returns the deadline of an attempt that begins now.
    pub fn try_deadline(&self, deadline: Instant) -> Instant {
        let timeout = self.config.try_timeout_ms.map(Duration::from_millis);
        timeout.map_or(deadline, |it| deadline.min(Instant::now() + it))
    }

    pub fn deposit(&self) {
        let mut balance = lock(&self.balance);
        *balance = (*balance + self.config.budget_percent).min(self.config.budget_max * TOKEN);
    }

    pub fn withdraw(&self) -> bool {
        let mut balance = lock(&self.balance);
        if *balance < TOKEN {
            return false;
        }
        *balance -= TOKEN;
        true
    }
}

/// Reads a small body into memory, and returns a copy for retries.
pub async fn buffer(body: &mut Body, deadline: Instant) -> Result<Option<Bytes>, StatusCode> {
    let length = body.size_hint().exact();
    if length.is_none_or(|it| it > MAX_BUFFERED_BYTES) {
        return Ok(None);
    }
    let Ok(Ok(collected)) = timeout_at(deadline, body.collect()).await else {
        return Err(StatusCode::BAD_REQUEST);
    };
    let bytes = collected.to_bytes();
    *body = full(bytes.clone());
    Ok(Some(bytes))
}

pub fn is_idempotent(head: &Parts) -> bool {
    head.method.is_idempotent() || head.headers.contains_key("idempotency-key")
}
