//! The client of the notifier.

use std::panic::{AssertUnwindSafe, catch_unwind};
use std::time::Duration;

use opentelemetry::Context;
use opentelemetry::trace::SpanKind;
use prost::Message as _;
use rdkafka::message::{BorrowedMessage, Headers, Message as _};
use tonic::transport::Channel;
use tonic::{Request, Status};

use crate::pb::notifier_client::NotifierClient;
use crate::{config, deadline, pb, telemetry};

const SPAN_NAME: &str = "parcels.v1.Notifier/Notify";
const TIMEOUT: Duration = Duration::from_secs(30);

pub struct Notifier {
    channel: Channel,
}

impl Notifier {
    pub fn new() -> anyhow::Result<Self> {
        let address = config::required("NOTIFIER_ADDR")?;
        let channel = Channel::from_shared(format!("http://{address}"))?.connect_lazy();
        Ok(Self { channel })
    }

    /// Tells the notifier about the event in a record. A malformed one is `INVALID_ARGUMENT`.
    pub async fn notify(&self, record: &BorrowedMessage<'_>) -> Result<(), Status> {
        let event = pb::ScanEvent::decode(record.payload().unwrap_or_default())
            .map_err(|error| Status::invalid_argument(format!("not a ScanEvent: {error}")))?;

        // Protobuf has no required fields, so even an empty value decodes without an error.
        if event.event_id.is_empty() || event.parcel_id.is_empty() || event.scan.is_none() {
            return Err(Status::invalid_argument("the event lacks a field"));
        }

        let mut request = Request::new(pb::NotifyRequest {
            // The offset wouldn't do, because an event may be in the topic twice.
            idempotency_key: event.event_id,
            parcel_id: event.parcel_id,
            scan: event.scan,
        });
        request.set_timeout(TIMEOUT);

        let context = telemetry::start_span(SPAN_NAME, SpanKind::Client, &trace_of(record));
        telemetry::inject(&context, request.metadata_mut());

        let mut client = NotifierClient::new(self.channel.clone());
        deadline::enforce(TIMEOUT, client.notify(request))
            .await
            .inspect_err(|status| telemetry::set_error(&context, status.message()))?;
        Ok(())
    }
}

fn trace_of(record: &BorrowedMessage<'_>) -> Context {
    let headers = record.headers().into_iter().flat_map(Headers::iter);
    let pairs = headers.map(|header| (header.key, header.value.unwrap_or_default()));

    // rdkafka panics on a name that isn't UTF-8, which would crash every consumer of this record.
    catch_unwind(AssertUnwindSafe(|| telemetry::extract(pairs))).unwrap_or_default()
}
