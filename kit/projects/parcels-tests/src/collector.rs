//! Receives the service's spans.

use std::sync::{Arc, Mutex};

use subprocess::{lock, record_timeout};

use crate::grpc::{Incoming, Server};
use crate::otlp::{ExportRequest, ExportResponse, Span};
use crate::report::{fail, patience, poll_until};
use crate::service::Env;

const MAX_LISTED_SPANS: usize = 5;

/// An OTLP/gRPC receiver that accepts every export.
pub struct Collector {
    server: Server,
    spans: Arc<Mutex<Vec<Span>>>,
}

impl Collector {
    /// Starts the receiver.
    pub fn start() -> Self {
        Self::with_listener(|_| {})
    }

    /// Starts a receiver that also passes each span to `listener`.
    pub(crate) fn with_listener(listener: fn(&Span)) -> Self {
        let spans = Arc::new(Mutex::new(Vec::new()));
        let received = spans.clone();

        let server = Server::start(0, None, move |export: Incoming<ExportRequest>| {
            let batch = export.request.spans();
            batch.iter().for_each(listener);
            lock(&received).extend(batch);
            export.reply(ExportResponse {});
        });
        Self { server, spans }
    }

    /// Returns the variables that make an SDK export to this receiver without much delay.
    pub fn env(&self) -> Env {
        vec![
            (
                "OTEL_EXPORTER_OTLP_ENDPOINT",
                format!("http://{}", self.server.address),
            ),
            ("OTEL_EXPORTER_OTLP_PROTOCOL", "grpc".into()),
            ("OTEL_SERVICE_NAME", "tracking".into()),
            ("OTEL_BSP_SCHEDULE_DELAY", "20".into()),
            ("OTEL_METRICS_EXPORTER", "none".into()),
            ("OTEL_LOGS_EXPORTER", "none".into()),
        ]
    }

    /// Returns the spans that have arrived.
    pub fn spans(&self) -> Vec<Span> {
        lock(&self.spans).clone()
    }

    /// Waits for a span that `matches`. If none arrives, the test fails with `expected`.
    #[track_caller]
    pub fn span(&self, expected: &str, matches: impl Fn(&Span) -> bool) -> Span {
        let find = || self.spans().into_iter().find(&matches);
        let Some(span) = poll_until(expected, patience(), find) else {
            record_timeout();
            fail(expected, self.summary());
        };
        span
    }

    /// Lists the latest spans, for a failure's report.
    pub fn summary(&self) -> String {
        let spans = self.spans();
        if spans.is_empty() {
            return "No span arrived over OTLP/gRPC.".into();
        }

        let latest = spans.iter().rev().take(MAX_LISTED_SPANS);
        latest.map(|span| format!("{span}\n")).collect()
    }

    pub(crate) fn clear(&self) {
        lock(&self.spans).clear();
    }
}
