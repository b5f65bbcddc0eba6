//! What every role has: a database, a port, health checks, metrics and graceful shutdown.

mod config;
mod routes;

use anyhow::{Context, Result};
use axum::Router;
use tokio::net::TcpListener;

use crate::db::Pool;
use crate::metrics::Metrics;
use crate::shutdown::{self, Shutdown};
pub use config::ServerConfig;

pub struct Server {
    pub config: ServerConfig,
    pub pool: Pool,
    pub metrics: Metrics,
    pub shutdown: Shutdown,
}

impl Server {
    /// The port only opens in `run`, after the migrations, so the process can't be ready too early.
    pub async fn prepare(config: ServerConfig, migrations: &[&str]) -> Result<Self> {
        let new_pool = if config.query_timeouts {
            Pool::new
        } else {
            Pool::without_timeouts
        };
        let pool = new_pool(
            &config.database_url,
            config.database_pool_size,
            config.database_timeout,
        )
        .context("DATABASE_URL is invalid")?;
        pool.migrate(migrations, config.migration_lock_timeout)
            .await
            .context("can't use the database at DATABASE_URL")?;
        Ok(Self {
            config,
            pool,
            metrics: Metrics::new()?,
            // This comes before the port opens, so that an early signal can't cut off a request.
            shutdown: Shutdown::on_signal().context("can't install the signal handlers")?,
        })
    }

    /// Serves `routes` and runs `background`, until both have finished after a signal.
    pub async fn run(&self, routes: Router, background: impl Future<Output = ()>) -> Result<()> {
        let ServerConfig { host, port, .. } = &self.config;
        let listener = TcpListener::bind((host.as_str(), *port))
            .await
            .with_context(|| format!("can't listen on HOST {host} and PORT {port}"))?;
        tracing::info!("listening on http://{host}:{port}");

        let app = routes::with_common_parts(routes, self);
        let delay = self.config.shutdown_delay;
        let serving = shutdown::serve(listener, app, self.shutdown.clone(), delay);
        // Without a deadline, one stalled client could keep the process alive forever.
        tokio::select! {
            _ = async { tokio::join!(serving, background) } => {}
            () = self.shutdown.clone().after(self.config.shutdown_grace) => {
                tracing::warn!("the grace period ended with work still in flight");
            }
        }
        Ok(())
    }
}
