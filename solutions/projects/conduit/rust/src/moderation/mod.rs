//! The client of the moderation service, which must approve each new comment.

mod breaker;

use std::time::Duration;

use anyhow::{Context, anyhow};
use reqwest::{Client, StatusCode};
use serde_json::{Value, json};
use tokio::time::sleep;
use uuid::Uuid;

use crate::config::ModerationConfig;
use crate::http_client::{self, Failure};
use crate::trace_context::TraceContext;
use breaker::Breaker;

pub struct Moderation {
    client: Client,
    /// Without a URL, every comment is allowed.
    url: Option<String>,
    attempts: u32,
    backoff: Duration,
    breaker: Breaker,
}

pub struct Verdict {
    pub allowed: bool,
}

impl Moderation {
    pub fn new(config: &ModerationConfig) -> anyhow::Result<Self> {
        Ok(Self {
            client: http_client::new(config.timeout)?,
            url: config.url.clone(),
            attempts: config.attempts,
            backoff: config.backoff,
            breaker: Breaker::new(config.breaker_threshold, config.breaker_cooldown),
        })
    }

    /// This can take several seconds, so don't hold a database connection while you call it.
    pub async fn check(&self, text: &str, trace: &TraceContext) -> anyhow::Result<Verdict> {
        let Some(url) = &self.url else {
            return Ok(Verdict { allowed: true });
        };
        // The breaker wraps the retries, so it counts checks and not attempts.
        let permit = self
            .breaker
            .permit()
            .context("the circuit breaker is open")?;
        let verdict = self.check_with_retries(url, text, trace).await?;
        permit.succeed();
        Ok(verdict)
    }

    async fn check_with_retries(
        &self,
        url: &str,
        text: &str,
        trace: &TraceContext,
    ) -> anyhow::Result<Verdict> {
        // An attempt that timed out may still have been billed, so all attempts share one key.
        let key = Uuid::new_v4().to_string();
        let mut attempts_left = self.attempts;
        let mut backoff = self.backoff;
        loop {
            attempts_left -= 1;
            match self.attempt(url, text, &key, trace).await {
                Ok(verdict) => return Ok(verdict),
                Err(Failure::Transient(_)) if attempts_left > 0 => {}
                Err(Failure::Transient(cause) | Failure::Permanent(cause)) => return Err(cause),
            }
            sleep(with_jitter(backoff)?).await;
            backoff = backoff.saturating_mul(2);
        }
    }

    async fn attempt(
        &self,
        url: &str,
        text: &str,
        key: &str,
        trace: &TraceContext,
    ) -> Result<Verdict, Failure> {
        let response = trace
            .propagate(self.client.post(url))
            .header("idempotency-key", key)
            .json(&json!({ "text": text }))
            .send()
            .await?;
        if response.status() != StatusCode::OK {
            return Err(Failure::from_status(response.status()));
        }
        // A body that breaks off is worth a retry, but a complete one without a verdict isn't.
        let body = response.bytes().await?;
        let json: Value = serde_json::from_slice(&body).unwrap_or_default();
        match json["allowed"] {
            Value::Bool(allowed) => Ok(Verdict { allowed }),
            _ => Err(Failure::Permanent(anyhow!("the response has no verdict"))),
        }
    }
}

/// Returns between half of the delay and all of it, so that requests that failed together don't
/// retry together.
fn with_jitter(delay: Duration) -> anyhow::Result<Duration> {
    let fraction = f64::from(getrandom::u32()?) / f64::from(u32::MAX);
    Ok(delay.mul_f64(0.5 + fraction / 2.0))
}
