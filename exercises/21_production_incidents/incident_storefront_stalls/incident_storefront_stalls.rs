//! # The storefront has latency spikes
//!
//! You are on call for an online bookstore, and your phone has just gone off:
//!
//! ```text
//! [FIRING] StorefrontLatencyHigh (severity: page)
//! The p99 latency of the home page has been above 250 ms for the last 10 seconds.
//! ```
//!
//! Customers say that pages sometimes take a second or two to load, although no request fails. The
//! platform team moved the service to a new node pool ten minutes ago.
//!
//! The service level objectives (SLOs) are:
//!
//! * 99% of requests succeed.
//! * 99% of home page and search requests finish within 250 ms.
//! * 99% of book pages load within 4 seconds.
//!
//! Read `RUNBOOK.md`, then run `backlings inspect incident_storefront_stalls` to see the dashboard,
//! logs and traces. They come from running the code in this directory, so they change when you
//! change it. Mitigate the incident first, then find the root cause and fix it. You may edit every
//! `.rs` file except `tests.rs`, as long as `run` keeps its signature.
//!
//! How it's tested: the tests replay today's traffic and variations of it on a virtual clock. The
//! SLOs must hold each time, and the service must still behave as the runbook describes. Your
//! mitigation isn't tested.

mod backend;
mod config;
mod error;
mod money;
mod pages;
mod settings;

use std::sync::Arc;

use prodsim::Pod;
use prodsim::http::{Method, Request, Response};
use serde_json::Value;
use tracing::info;

use backend::Backend;
use error::Error;
use settings::Settings;

/// The state that all requests share.
struct App {
    catalog: Backend,
    search: Backend,
    settings: Settings,
    home: Value,
}

/// The service's entry point.
pub async fn run(pod: Pod) {
    let settings = Settings::new(pod.client("settings"));
    let app = Arc::new(App {
        catalog: Backend::new(pod.client("catalog")),
        search: Backend::new(pod.client("search")),
        home: pages::home(&settings),
        settings,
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

async fn route(app: &Arc<App>, request: &Request) -> Result<Response, Error> {
    let page = match (request.method, &request.segments()[..]) {
        (Method::Get, ["home"]) => app.home.clone(),
        (Method::Get, ["books", id]) => {
            let id = id.parse().map_err(|_| Error::NotFound)?;
            let currency = money::Currency::parse(request.query("currency").unwrap_or("USD"))?;
            pages::book(app, id, currency).await?
        }
        (Method::Get, ["search"]) => {
            let query = request
                .query("q")
                .ok_or(Error::BadRequest("q is required"))?;
            pages::search(app, query).await?
        }
        _ => return Err(Error::NotFound),
    };
    Ok(Response::ok(page))
}

#[cfg(test)]
mod tests;
