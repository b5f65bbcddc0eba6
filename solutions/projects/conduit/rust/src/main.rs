mod api;
mod auth;
mod body_limit;
mod cache;
mod config;
mod db;
mod detach;
mod env;
mod error;
mod events;
mod extract;
mod http_client;
mod http_server;
mod idempotency;
mod jwt;
mod logging;
mod login_limiter;
mod metrics;
mod models;
mod moderation;
mod passwords;
mod payments;
mod payments_client;
mod replica;
mod request;
mod server;
mod shutdown;
mod slug;
mod state;
mod tipping;
mod trace_context;
mod validation;
mod worker;

use std::process::ExitCode;
use std::time::Duration;

use crate::config::{Config, Role};
use crate::events::Queue;
use crate::server::Server;
use crate::state::AppState;
use crate::worker::Worker;

#[tokio::main]
async fn main() -> ExitCode {
    if let Err(error) = run().await {
        // `:#` also prints the error's causes.
        eprintln!("error: {error:#}");
        return ExitCode::FAILURE;
    }
    ExitCode::SUCCESS
}

async fn run() -> anyhow::Result<()> {
    logging::init();
    if env::var_or("ROLE", "api")? == "payments" {
        payments::run().await
    } else {
        run_conduit().await
    }
}

async fn run_conduit() -> anyhow::Result<()> {
    let config = Config::from_env()?;
    let mut server = Server::prepare(config.server.clone(), db::MIGRATIONS).await?;
    let state = AppState::new(&config, &server)?;
    match config.role {
        Role::Api => {
            tokio::spawn(state.login_limiter.clone().sweep_periodically());
            server.run(api::router(state), async {}).await
        }
        Role::Worker(worker_config) => {
            // No load balancer sends traffic to a worker, so it stops without a delay.
            server.config.shutdown_delay = Duration::ZERO;
            let worker = Worker::new(server.pool.clone(), worker_config)?;
            let (pool, shutdown) = (&server.pool, &server.shutdown);
            let handle = async |event: &_| tipping::handle(pool, event).await;
            let background = async {
                tokio::join!(
                    worker.run(shutdown.clone()),
                    events::run(config.events.as_ref(), pool, shutdown, Queue::TIPS, handle),
                );
            };
            server.run(api::worker_router(state), background).await
        }
    }
}
