//! The payments service. It has its own database, and shares only infrastructure code with Conduit.

mod api;
mod config;
mod db;
mod inbox;
mod ledger;
mod models;
mod poller;
mod provider;
mod rebuilder;
mod reconciliation;
mod secrets;
mod settlement;

use std::sync::Arc;

use crate::db::Pool;
use crate::events::{self, Queue};
use crate::metrics::Metrics;
use crate::server::{Server, ServerConfig};
use config::Config;
use provider::Provider;

/// What the request handlers and the background tasks share.
struct Service {
    config: Config,
    pool: Pool,
    provider: Provider,
    metrics: Metrics,
}

pub async fn run() -> anyhow::Result<()> {
    let config = Config::from_env()?;
    // While a maintenance job locks a table, payments should wait for it instead of failing.
    let server_config = ServerConfig {
        query_timeouts: false,
        ..ServerConfig::from_env()?
    };
    let server = Server::prepare(server_config, db::MIGRATIONS).await?;
    let service = Arc::new(Service {
        provider: Provider::new(&config.provider_url, config.provider_timeout)?,
        config,
        pool: server.pool.clone(),
        metrics: server.metrics.clone(),
    });

    let (pool, shutdown) = (&server.pool, &server.shutdown);
    let handle = async |event: &_| inbox::handle(pool, event).await;
    let background = async {
        tokio::join!(
            poller::run(&service, shutdown),
            rebuilder::run(&service, shutdown),
            events::run(
                service.config.events.as_ref(),
                pool,
                shutdown,
                Queue::PAYMENTS,
                handle
            ),
        );
    };
    server.run(api::router(service.clone()), background).await
}
