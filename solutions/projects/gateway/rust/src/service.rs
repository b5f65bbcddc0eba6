//! Calls a service according to its settings.

use std::sync::{Arc, Mutex};
use std::time::Duration;

use hyper::StatusCode;
use tokio::sync::Semaphore;
use tokio::time::Instant;

use crate::attempt::{Failure, send};
use crate::breaker::Breaker;
use crate::config::ServiceConfig;
use crate::identity::USER_ID;
use crate::limiter::Limiter;
use crate::lock;
use crate::pool::Pool;
use crate::retry::{RetryPolicy, buffer, is_idempotent};
use crate::server::{Request, Response, full, hold};
use crate::trace::Trace;

const UNAVAILABLE: StatusCode = StatusCode::SERVICE_UNAVAILABLE;

pub struct Service {
    timeout: Duration,
    pub pool: Arc<Mutex<Pool>>,
    retry: RetryPolicy,
    bulkhead: Arc<Semaphore>,
    breaker: Breaker,
    pub needs_key: bool,
    pub limiter: Option<Limiter>,
    pub ttl: Option<Duration>,
}

impl Service {
    pub fn new(config: ServiceConfig) -> Self {
        let pool = Arc::new(Mutex::new(Pool::new(&config.backends)));
        if let Some(check) = config.health_check {
            for address in config.backends {
                tokio::spawn(check.clone().watch(pool.clone(), address));
            }
        }
        let slots = config.max_in_flight.unwrap_or(Semaphore::MAX_PERMITS);
        Self {
            timeout: Duration::from_millis(config.timeout_ms),
            pool,
            retry: RetryPolicy::new(config.retry.unwrap_or_default()),
            bulkhead: Arc::new(Semaphore::new(slots)),
            breaker: Breaker::new(config.breaker),
            needs_key: config.auth,
            limiter: config.rate_limit.map(Limiter::new),
            ttl: config.ttl_ms.map(Duration::from_millis),
        }
    }

    /// Returns an attempt's result, or the status with which the gateway rejects the request.
    pub async fn call(&self, request: Request) -> Result<Response, StatusCode> {
        let slot = self
            .bulkhead
            .clone()
            .try_acquire_owned()
            .or(Err(UNAVAILABLE))?;
        let admission = self.breaker.admit().ok_or(UNAVAILABLE)?;
        let response = self.call_with_retries(request).await?;
        admission.record(response.status().as_u16() < 500);
        Ok(hold(response, slot))
    }

    async fn call_with_retries(&self, request: Request) -> Result<Response, StatusCode> {
        let deadline = Instant::now() + self.timeout;
        let (mut head, mut body) = request.into_parts();
        let trace = Trace::join(&mut head.headers);
        let user = head.headers.get(USER_ID).map(|it| it.as_bytes());
        let copy = buffer(&mut body, deadline).await?;
        let mut tried = Vec::new();
        let mut address = lock(&self.pool).pick(&tried, user).ok_or(UNAVAILABLE)?;
        self.retry.deposit();
        loop {
            tried.push(*address);
            let mut request = Request::from_parts(head.clone(), body);
            trace.start_span(request.headers_mut());
            let result = send(request, *address, self.retry.try_deadline(deadline)).await;
            let is_safe = is_idempotent(&head) || matches!(result, Err(Failure::Refused));
            let response = result.or_else(Failure::into_response)?;
            if response.status().as_u16() >= 500 {
                lock(&self.pool).record_failure(*address);
            }
            if matches!(response.status().as_u16(), 502..=504)
                && is_safe
                && tried.len() < self.retry.config.attempts
                && Instant::now() < deadline
                && let Some(copy) = &copy
                && let Some(next) = lock(&self.pool).pick(&tried, user)
                && self.retry.withdraw()
            {
                (address, body) = (next, full(copy.clone()));
            } else {
                return Ok(hold(response, address));
            }
        }
    }
}
