//! Starts the parcel tracking service.

mod config;
mod consumer;
mod deadline;
mod notifier;
pub mod pb;
mod permissions;
mod publisher;
mod request_id;
mod routing;
mod service;
mod shutdown;
mod store;
mod telemetry;
mod tls;

use std::net::SocketAddr;

use axum::middleware;
use tonic::service::Routes;
use tonic::transport::Server;

use crate::pb::tracking_server::TrackingServer;
use crate::publisher::Publisher;
use crate::routing::Routing;
use crate::service::TrackingService;

#[tokio::main]
async fn main() -> anyhow::Result<()> {
    let provider = telemetry::start()?;
    let result = if config::optional("ROLE", "server") == "consumer" {
        consumer::run().await
    } else {
        serve().await
    };

    // Flush last, because the calls that were in flight have only now ended their spans.
    if let Some(provider) = provider {
        telemetry::flush(&provider);
    }
    result
}

async fn serve() -> anyhow::Result<()> {
    let publisher = if config::is_set("KAFKA_BROKERS") {
        Some(Publisher::new(config::required("KAFKA_TOPIC")?)?)
    } else {
        None
    };

    let grace_period = config::milliseconds("SHUTDOWN_TIMEOUT_MS", "20000")?;
    let stopping = shutdown::on_sigterm()?;
    let tracking = TrackingService::new(Routing::new()?, stopping.clone(), publisher);

    // The empty name, which means the whole server, is SERVING from the start.
    let (reporter, health) = tonic_health::server::health_reporter();
    reporter
        .set_serving::<TrackingServer<TrackingService>>()
        .await;

    // Reflection lets tools such as grpcurl ask the server for its schema.
    let reflection = tonic_reflection::server::Builder::configure()
        .register_encoded_file_descriptor_set(pb::FILE_DESCRIPTOR_SET)
        .register_encoded_file_descriptor_set(tonic_health::pb::FILE_DESCRIPTOR_SET)
        .build_v1()?;

    let host = config::optional("HOST", "127.0.0.1").parse()?;
    let port = config::optional("PORT", "8080").parse()?;
    let address = SocketAddr::new(host, port);

    let mut builder = Server::builder();
    if tls::is_enabled() {
        builder = builder.tls_config(tls::server_config()?)?;
    }

    println!("listening on {address}");
    let server = builder
        .add_routes(with_middleware(tracking))
        .add_service(health)
        .add_service(reflection)
        .serve_with_shutdown(address, stopping.cancelled());

    // tonic waits for the calls in flight without a time limit.
    tokio::select! {
        result = server => result?,
        () = shutdown::deadline(&stopping, grace_period) => eprintln!("some calls didn't finish"),
    }
    Ok(())
}

/// tonic's interceptors only see the request. Its routes are an axum router, though, whose
/// middleware sees the response too. Services that are added later don't get this middleware.
fn with_middleware(tracking: TrackingService) -> Routes {
    let mut router = Routes::new(TrackingServer::new(tracking)).into_axum_router();

    // The last layer is the outermost, so a call that is denied still gets its request ID.
    if tls::is_enabled() {
        router = router.route_layer(middleware::from_fn(permissions::authorize));
    }
    router = router.route_layer(middleware::from_fn(request_id::echo));
    router = router.route_layer(middleware::from_fn(telemetry::server_span));

    Routes::from(router)
}
