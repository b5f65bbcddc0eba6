//! Conduit's configuration, read from environment variables once at startup.

use std::time::Duration;

use anyhow::{Context, Result, bail};

use crate::env::{http_url, millis, positive, postgres_url, seconds, var, var_or};
use crate::events::EventsConfig;
use crate::server::ServerConfig;

pub struct Config {
    pub role: Role,
    pub server: ServerConfig,
    pub token_secret: String,
    pub token_ttl: Duration,
    pub fast_password_hashing: bool,
    pub login_limit: u32,
    pub login_window: Duration,
    pub replica: ReplicaConfig,
    pub cache: CacheConfig,
    pub moderation: ModerationConfig,
    pub payments: PaymentsClientConfig,
    pub events: Option<EventsConfig>,
}

pub enum Role {
    Api,
    Worker(WorkerConfig),
}

pub struct WorkerConfig {
    pub notify_url: String,
    pub timeout: Duration,
    pub poll_interval: Duration,
    pub retry_delay: Duration,
    pub lease: Duration,
}

pub struct ReplicaConfig {
    pub url: Option<String>,
    pub timeout: Duration,
    pub cooldown: Duration,
}

pub struct CacheConfig {
    pub url: Option<String>,
    pub ttl: Duration,
    pub timeout: Duration,
}

pub struct ModerationConfig {
    pub url: Option<String>,
    pub timeout: Duration,
    pub attempts: u32,
    pub backoff: Duration,
    pub breaker_threshold: u32,
    pub breaker_cooldown: Duration,
}

pub struct PaymentsClientConfig {
    pub url: Option<String>,
    pub token: Option<String>,
    pub timeout: Duration,
}

impl Config {
    pub fn from_env() -> Result<Self> {
        Ok(Self {
            role: role()?,
            server: ServerConfig::from_env()?,
            token_secret: token_secret()?,
            token_ttl: seconds("TOKEN_TTL_SECONDS", "86400")?,
            fast_password_hashing: var_or("PASSWORD_HASHING", "")? == "fast",
            login_limit: positive("LOGIN_LIMIT", "5")?,
            login_window: seconds("LOGIN_WINDOW_SECONDS", "60")?,
            replica: ReplicaConfig {
                url: postgres_url("DATABASE_REPLICA_URL")?,
                timeout: millis("REPLICA_TIMEOUT_MS", "500")?,
                cooldown: millis("REPLICA_POLL_MS", "1000")?,
            },
            cache: CacheConfig {
                url: var("REDIS_URL")?,
                ttl: seconds("CACHE_TTL_SECONDS", "60")?,
                timeout: millis("REDIS_TIMEOUT_MS", "500")?,
            },
            moderation: ModerationConfig {
                url: http_url("MODERATION_URL")?,
                timeout: millis("MODERATION_TIMEOUT_MS", "2000")?,
                attempts: positive("MODERATION_ATTEMPTS", "3")?,
                backoff: millis("MODERATION_BACKOFF_MS", "100")?,
                breaker_threshold: positive("BREAKER_THRESHOLD", "5")?,
                breaker_cooldown: millis("BREAKER_COOLDOWN_MS", "10000")?,
            },
            payments: PaymentsClientConfig {
                url: http_url("PAYMENTS_URL")?,
                token: var("SERVICE_TOKEN")?,
                timeout: millis("PAYMENTS_TIMEOUT_MS", "2000")?,
            },
            events: EventsConfig::from_env()?,
        })
    }
}

/// Both roles get the same environment, so the API also reports mistakes in the worker's variables.
fn role() -> Result<Role> {
    let notify_url = http_url("NOTIFY_URL")?;
    let timeout = millis("NOTIFY_TIMEOUT_MS", "5000")?;
    let poll_interval = millis("OUTBOX_POLL_MS", "1000")?;
    let retry_delay = millis("OUTBOX_RETRY_MS", "5000")?;
    let lease = millis("OUTBOX_LEASE_MS", "30000")?;
    match var_or("ROLE", "api")?.as_str() {
        "api" => Ok(Role::Api),
        "worker" => Ok(Role::Worker(WorkerConfig {
            notify_url: notify_url.context("NOTIFY_URL must be set for a worker")?,
            timeout,
            poll_interval,
            retry_delay,
            lease,
        })),
        other => bail!("ROLE must be api, worker or payments, but it is {other:?}"),
    }
}

/// There is no default, because anyone who read the source could forge tokens with it.
fn token_secret() -> Result<String> {
    let secret = var_or("TOKEN_SECRET", "")?;
    if secret.len() < 32 {
        bail!("TOKEN_SECRET must be set to a secret of at least 32 bytes");
    }
    Ok(secret)
}
