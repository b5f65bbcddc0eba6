//! The client of the routing service.

use std::time::Duration;

use opentelemetry::Context;
use opentelemetry::trace::SpanKind;
use tonic::metadata::MetadataMap;
use tonic::transport::Channel;
use tonic::{Code, Request, Status};

use crate::pb::routing_client::RoutingClient;
use crate::{config, deadline, pb, request_id, telemetry, tls};

const SERVER_NAME: &str = "routing.parcels.test";
const SPAN_NAME: &str = "parcels.v1.Routing/PlanRoute";

pub struct Routing {
    channel: Channel,
    max_timeout: Duration,
}

impl Routing {
    pub fn new() -> anyhow::Result<Self> {
        let address = config::optional("ROUTING_ADDR", "127.0.0.1:8081");
        let endpoint = tls::endpoint(&address, SERVER_NAME)?;

        Ok(Self {
            // A lazy channel connects on its first call, and reconnects by itself.
            channel: endpoint.connect_lazy(),
            max_timeout: config::milliseconds("ROUTING_TIMEOUT_MS", "5000")?,
        })
    }

    pub async fn plan(
        &self,
        trip: pb::PlanRouteRequest,
        caller: &MetadataMap,
    ) -> Result<pb::Route, Status> {
        let time_left = deadline::of_caller(caller).unwrap_or(Duration::MAX);
        let timeout = time_left.min(self.max_timeout);

        // This sends `grpc-timeout`, so that the routing service knows when to give up too.
        let mut request = Request::new(trip);
        request.set_timeout(timeout);
        if let Some(id) = caller.get(request_id::KEY) {
            request.metadata_mut().insert(request_id::KEY, id.clone());
        }

        // Inject the new context, so that the client span becomes the parent.
        let context = telemetry::start_span(SPAN_NAME, SpanKind::Client, &Context::current());
        telemetry::inject(&context, request.metadata_mut());

        // The clones of a channel share its connection.
        let mut client = RoutingClient::new(self.channel.clone());
        let response = deadline::enforce(timeout, client.plan_route(request))
            .await
            .inspect_err(|status| telemetry::set_error(&context, status.message()))?;
        Ok(response.into_inner())
    }
}

/// The routing service's status describes our request, and not our caller's.
pub fn status_for_caller(status: &Status) -> Status {
    match status.code() {
        Code::NotFound => Status::failed_precondition("there is no route to the destination"),
        Code::DeadlineExceeded => Status::deadline_exceeded("the routing service took too long"),
        _ => {
            eprintln!("PlanRoute failed: {status}");
            Status::unavailable("the routing service is unavailable")
        }
    }
}
