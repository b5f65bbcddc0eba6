//! Other HTTP services that the service under test calls.

use std::sync::{Arc, Mutex};
use std::time::Duration;

use tokio::time::Instant;
use tracing::field::Empty;
use tracing::{Instrument, Span, info_span};

use crate::capacity::Capacity;
use crate::cluster::Process;
use crate::context::Context;
use crate::http::{Request, Response};
use crate::lock;

/// How an upstream service handles one request.
#[derive(Clone, Debug)]
pub struct Reply {
    /// The response.
    pub response: Response,
    /// How long the request occupies a worker.
    pub work: Duration,
    /// How much longer the response takes to arrive, without occupying a worker.
    pub delay: Duration,
}

impl Reply {
    /// Creates a reply that takes `millis` milliseconds of work.
    pub fn after(millis: u64, response: Response) -> Self {
        Self {
            response,
            work: Duration::from_millis(millis),
            delay: Duration::ZERO,
        }
    }

    /// Delays the response on the network.
    #[must_use]
    pub fn delayed_by(self, delay: Duration) -> Self {
        Self { delay, ..self }
    }
}

type Handler = Box<dyn FnMut(&Request) -> Reply + Send>;

/// A test's handle on an upstream service.
#[derive(Clone)]
pub struct Upstream(Arc<Inner>);

struct Inner {
    context: Arc<Context>,
    name: String,
    handler: Mutex<Handler>,
    capacity: Mutex<Capacity>,
    received: Mutex<Vec<(Duration, Request)>>,
}

impl Upstream {
    pub(crate) fn new(
        context: &Arc<Context>,
        name: &str,
        workers: usize,
        handler: Handler,
    ) -> Self {
        Self(Arc::new(Inner {
            context: Arc::clone(context),
            name: name.into(),
            handler: Mutex::new(handler),
            capacity: Mutex::new(Capacity::new(workers)),
            received: Mutex::default(),
        }))
    }

    /// Returns every request so far, with the time at which it arrived.
    pub fn received(&self) -> Vec<(Duration, Request)> {
        lock(&self.0.received).clone()
    }

    /// Returns how long a new request would wait for a worker.
    pub fn queue_delay(&self) -> Duration {
        lock(&self.0.capacity).queue_delay()
    }

    /// Handles a request, and returns the response and the time at which it is sent.
    fn handle(&self, request: Request) -> (Response, Instant) {
        let Inner { context, name, .. } = &*self.0;
        let reply = lock(&self.0.handler)(&request);
        let sent = lock(&self.0.capacity).schedule(reply.work) + reply.delay;
        let status = reply.response.status.to_string();
        let labels = [("upstream", name.as_str()), ("status", &status)];
        context.count("upstream_requests_total", &labels, 1.0);
        let took = sent - Instant::now();
        context.time("upstream_request_duration_seconds", &labels[..1], took);
        lock(&self.0.received).push((context.start.elapsed(), request));
        (reply.response, sent)
    }

    pub(crate) fn update_gauges(&self) {
        let Inner { context, name, .. } = &*self.0;
        let delay = self.queue_delay().as_secs_f64();
        context.gauge("upstream_queue_seconds", &[("upstream", name)], delay);
    }
}

/// Marks a request's span as failed if the request is dropped before its response arrives.
struct Pending<'a>(Option<&'a Span>);

impl Drop for Pending<'_> {
    fn drop(&mut self) {
        if let Some(span) = self.0 {
            span.record("error", "canceled before the response arrived");
        }
    }
}

/// A service's HTTP client for another service. It has no timeout of its own. If a request is
/// canceled, the other service still processes it.
#[derive(Clone)]
pub struct Client {
    upstream: Upstream,
    process: Arc<Process>,
}

impl Client {
    pub(crate) fn new(upstream: Upstream, process: &Arc<Process>) -> Self {
        let process = Arc::clone(process);
        Self { upstream, process }
    }

    /// Sends a request and waits for the response.
    pub async fn send(&self, request: Request) -> Response {
        self.process.stop_if_exited().await;
        let span = self.span(&request);
        let (response, sent) = span.in_scope(|| self.upstream.handle(request));
        let mut pending = Pending(Some(&span));
        self.process.receive(sent).instrument(span.clone()).await;
        pending.0 = None;
        span.record("status", response.status);
        response
    }

    /// Sends a request and blocks the current thread until the response arrives.
    pub fn send_blocking(&self, request: Request) -> Response {
        let span = self.span(&request);
        let (response, sent) = span.in_scope(|| self.upstream.handle(request));
        self.upstream.0.context.block(sent - Instant::now());
        span.record("status", response.status);
        response
    }

    fn span(&self, request: &Request) -> Span {
        info_span!(
            "client",
            otel.name = format!("{} {}", self.upstream.0.name, request.route()),
            uri = request.uri,
            headers = (!request.headers.is_empty()).then(|| format!("{:?}", request.headers)),
            status = Empty,
            error = Empty,
        )
    }
}
