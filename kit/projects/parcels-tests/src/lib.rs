//! Black-box tests for the parcel tracking service. A test plays its clients, the services that it
//! calls and its OpenTelemetry collector.
//!
//! A dependency holds each call until the test replies, so the test decides the order of events:
//!
//! ```no_run
//! use parcels_tests::{Code, System, estimate};
//!
//! let system = System::shared(System::plain);
//! let id = system.client.new_parcel();
//! let call = system.client.send(estimate(&id));
//! system.routing.call_for(&call).fail(Code::Internal);
//! call.fails(Code::Unavailable, "an estimate whose dependency fails");
//! ```
//!
//! A failure prints the last calls and the service's log. Its panic message contains only what the
//! test expected, so it's the same for every implementation.

mod certificates;
mod collector;
mod demo;
pub mod events;
mod evidence;
mod grpc;
mod otlp;
pub mod proto;
mod report;
mod requests;
mod service;
mod system;
mod text_format;
mod trace_context;

pub use certificates::{Authority, Identity, Pki, ROUTING, SCANNER, SHOP};
pub use collector::Collector;
pub use demo::{Demo, RunningDemo};
pub use evidence::collect_evidence;
pub use grpc::{Call, Client, Code, Dependency, Incoming, Rpc, Status};
pub use otlp::{ExportRequest, Span, SpanKind};
pub use report::{
    check, check_eq, eventually, eventually_within, fail, note, retry, wait, wait_up_to,
};
pub use requests::{create, estimate, get, health, scan, unique_id, watch};
pub use service::{Env, Service};
pub use subprocess::{Port, Signal};
pub use system::{ROUTING_TIMEOUT, Routing, Shared, System};
pub use trace_context::TraceContext;
