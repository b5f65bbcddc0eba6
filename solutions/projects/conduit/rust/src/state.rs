//! The state that all requests share.

use std::sync::Arc;

use crate::cache::ArticleCache;
use crate::config::Config;
use crate::db::Pool;
use crate::jwt::Jwt;
use crate::login_limiter::LoginLimiter;
use crate::metrics::Metrics;
use crate::moderation::Moderation;
use crate::passwords::Passwords;
use crate::payments_client::PaymentsClient;
use crate::replica::ReadRouter;
use crate::server::Server;

/// Each request gets a clone, and the clones share one pool. Users' data isn't kept
/// here, because the other replicas couldn't see it.
#[derive(Clone)]
pub struct AppState {
    /// The primary.
    pub pool: Pool,
    /// For reads that may miss other people's latest writes.
    pub reads: ReadRouter,
    pub cache: ArticleCache,
    pub jwt: Jwt,
    pub passwords: Passwords,
    pub login_limiter: LoginLimiter,
    pub moderation: Arc<Moderation>,
    pub payments: PaymentsClient,
    pub metrics: Metrics,
}

impl AppState {
    pub fn new(config: &Config, server: &Server) -> anyhow::Result<Self> {
        let pool = server.pool.clone();
        let login_limiter =
            LoginLimiter::new(pool.clone(), config.login_limit, config.login_window);
        Ok(Self {
            pool,
            reads: ReadRouter::new(&config.replica, server)?,
            cache: ArticleCache::new(&config.cache)?,
            jwt: Jwt::new(&config.token_secret, config.token_ttl),
            passwords: Passwords::new(config.fast_password_hashing),
            login_limiter,
            moderation: Arc::new(Moderation::new(&config.moderation)?),
            payments: PaymentsClient::new(&config.payments)?,
            metrics: server.metrics.clone(),
        })
    }
}
