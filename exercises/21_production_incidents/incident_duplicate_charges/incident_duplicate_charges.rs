//! # Payments don't match purchases
//!
//! You are on call for an online bookstore, and the finance team's monitoring has paged you:
//!
//! ```text
//! [FIRING] ExcessCharges (severity: page)
//! The payment provider has captured more charges than there are purchases.
//! ```
//!
//! Several customers have sent screenshots from their banking apps. Each of them received one order
//! confirmation, but paid two or more times. The provider's support says that it only did what it
//! was asked to do.
//!
//! The service level objectives (SLOs) are:
//!
//! * Every confirmed purchase is charged exactly once, and nobody else is charged.
//! * 99% of purchases with a valid card are confirmed in the end.
//!
//! Read `RUNBOOK.md`, then run `backlings inspect incident_duplicate_charges` to see the dashboard,
//! logs and traces. They come from running the code in this directory, so they change when you
//! change it. Mitigate the incident first, then find the root cause and fix it. You may edit every
//! `.rs` file except `tests.rs`, as long as `run` keeps its signature.
//!
//! How it's tested: the tests replay today's traffic and variations of it on a virtual clock. The
//! SLOs must hold each time, and the service must still behave as the runbook describes. Your
//! mitigation isn't tested.

mod config;
mod error;
mod ledger;
mod orders;
mod provider;

use std::sync::Arc;

use prodsim::Pod;
use prodsim::database::Pool;
use prodsim::http::{Method, Request, Response};
use serde_json::json;
use tracing::info;

use error::Error;
use provider::Provider;

/// The state that all requests share.
struct App {
    db: Pool,
    provider: Provider,
}

/// The service's entry point.
pub async fn run(pod: Pod) {
    let app = Arc::new(App {
        db: pod.database("orders-db", config::POOL),
        provider: Provider::new(pod.client("payments")),
    });
    let server = pod.serve(move |request| {
        let app = Arc::clone(&app);
        async move {
            route(&app, &request)
                .await
                .unwrap_or_else(Error::into_response)
        }
    });
    info!("listening");
    pod.sigterm().await;
    tokio::time::sleep(config::SHUTDOWN_DELAY).await;
    server.graceful_shutdown().await;
}

async fn route(app: &App, request: &Request) -> Result<Response, Error> {
    match (request.method, &request.segments()[..]) {
        (Method::Post, ["orders"]) => {
            let cart = orders::Cart::parse(&request.body)?;
            let order = orders::place(app, &cart).await?;
            Ok(Response::new(201, json!({ "order": order })))
        }
        (Method::Get, ["customers", id, "orders"]) => {
            let customer = id.parse().map_err(|_| Error::NotFound)?;
            let orders = orders::history(&app.db, customer).await?;
            Ok(Response::ok(json!({ "orders": orders })))
        }
        _ => Err(Error::NotFound),
    }
}

#[cfg(test)]
mod tests;
