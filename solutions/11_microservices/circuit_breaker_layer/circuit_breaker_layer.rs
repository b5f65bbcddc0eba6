use axum::{body::Body, extract::Request, response::Response};
use bytes::Bytes;
use http_body::{Body as HttpBody, Frame, SizeHint};
use std::io::{self, ErrorKind};
use std::pin::Pin;
use std::sync::{Arc, Mutex};
use std::task::{Context, Poll, ready};
use tokio::time::{Duration, Instant};
use tower::ServiceExt;

#[path = "breaker.rs"]
mod breaker;
// Given: `Breaker::default()` creates a breaker, and its clones share state. `permit()` returns an
// `Option<Permit>`. `permit.finish(success)` records the outcome. Dropping a permit records
// nothing.
use breaker::{Breaker, Permit};

/// `client.oneshot(request).await` makes a call.
pub type Client = tower::util::BoxCloneSyncService<Request, Response, io::Error>;

const MAX_HOSTS: usize = 100;
const SLOW_CALL: Duration = Duration::from_secs(1);
/// The tests create this with `Breakers::default()`.
#[derive(Clone, Default)]
pub struct Breakers {
    hosts: Arc<Mutex<Vec<(String, Breaker)>>>,
}

/// Given: `breakers.layer(client)` returns a client whose calls go through `guarded`.
impl tower::Layer<Client> for Breakers {
    type Service = Client;

    fn layer(&self, inner: Client) -> Client {
        let breakers = self.clone();
        Client::new(tower::service_fn(move |request: Request| {
            let host = request.headers().get("host").and_then(|h| h.to_str().ok());
            let breaker = breakers.for_host(host.unwrap_or(""));
            guarded(breaker, inner.clone(), request)
        }))
    }
}

impl Breakers {
    fn for_host(&self, host: &str) -> Breaker {
        // One breaker per host, so that a failing service doesn't block calls to the others. The
        // list has the most recently used host first.
        let mut hosts = self.hosts.lock().unwrap();
        let breaker = match hosts.iter().position(|(name, _)| name == host) {
            Some(index) => hosts.remove(index).1,
            None => Breaker::default(),
        };
        hosts.insert(0, (host.into(), breaker.clone()));
        hosts.truncate(MAX_HOSTS);
        breaker
    }
}

async fn guarded(breaker: Breaker, inner: Client, request: Request) -> io::Result<Response> {
    let permit = breaker.permit().ok_or(ErrorKind::ResourceBusy)?;

    let start = Instant::now();
    let result = inner.oneshot(request).await;
    let in_time = start.elapsed() <= SLOW_CALL;

    match result {
        // A 4xx is the caller's mistake, and says nothing bad about the service.
        Ok(response) if in_time && response.status().as_u16() < 500 => {
            // An empty body may never be polled, so record its success now.
            if response.body().is_end_stream() {
                permit.finish(true);
                return Ok(response);
            }

            // The connection can still drop, so the permit travels with the body.
            let permit = Some(permit);
            Ok(response.map(|inner| Body::new(Watched { inner, permit })))
        }
        failed => {
            permit.finish(false);
            failed
        }
    }
}

/// A body that reports how it ends. `Body::new(watched)` converts it to a regular `Body`.
struct Watched {
    inner: Body,
    permit: Option<Permit>,
}

impl HttpBody for Watched {
    type Data = Bytes;
    type Error = axum::Error;

    fn poll_frame(
        mut self: Pin<&mut Self>,
        cx: &mut Context<'_>,
    ) -> Poll<Option<Result<Frame<Bytes>, axum::Error>>> {
        let frame = ready!(Pin::new(&mut self.inner).poll_frame(cx));
        let failed = matches!(frame, Some(Err(_)));
        // A reader may stop polling once `is_end_stream` is true, so don't wait for `None`.
        let has_ended = failed || frame.is_none() || self.inner.is_end_stream();
        if has_ended && let Some(permit) = self.permit.take() {
            permit.finish(!failed);
        }
        Poll::Ready(frame)
    }

    fn is_end_stream(&self) -> bool {
        self.inner.is_end_stream()
    }

    fn size_hint(&self) -> SizeHint {
        self.inner.size_hint()
    }
}

#[cfg(test)]
mod tests;
