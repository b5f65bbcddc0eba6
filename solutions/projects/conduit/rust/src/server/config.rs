//! The variables that every role reads.

use std::time::Duration;

use anyhow::{Context, Result, bail};

use crate::env::{millis, positive, postgres_url, seconds, var_or};

#[derive(Clone)]
pub struct ServerConfig {
    pub host: String,
    pub port: u16,
    pub database_url: String,
    pub database_pool_size: usize,
    pub database_timeout: Duration,
    pub query_timeouts: bool,
    pub migration_lock_timeout: Duration,
    pub shutdown_grace: Duration,
    pub shutdown_delay: Duration,
    pub max_body_bytes: usize,
}

impl ServerConfig {
    pub fn from_env() -> Result<Self> {
        Ok(Self {
            host: var_or("HOST", "127.0.0.1")?,
            port: port()?,
            database_url: postgres_url("DATABASE_URL")?.context("DATABASE_URL must be set")?,
            database_pool_size: positive("DATABASE_POOL_SIZE", "10")? as usize,
            database_timeout: millis("DATABASE_TIMEOUT_MS", "5000")?,
            query_timeouts: true,
            migration_lock_timeout: millis("MIGRATION_LOCK_TIMEOUT_MS", "1000")?,
            shutdown_grace: seconds("SHUTDOWN_GRACE_SECONDS", "10")?,
            shutdown_delay: shutdown_delay()?,
            max_body_bytes: positive("MAX_BODY_BYTES", "1048576")? as usize,
        })
    }
}

fn port() -> Result<u16> {
    let value = var_or("PORT", "8080")?;
    match value.parse() {
        Ok(port) if port > 0 => Ok(port),
        _ => bail!("PORT must be a number from 1 to 65535, but it is {value:?}"),
    }
}

fn shutdown_delay() -> Result<Duration> {
    let value = var_or("SHUTDOWN_DELAY_MS", "0")?;
    match value.parse() {
        Ok(millis) => Ok(Duration::from_millis(millis)),
        Err(_) => bail!("SHUTDOWN_DELAY_MS must be an integer of 0 or more, but it is {value:?}"),
    }
}
