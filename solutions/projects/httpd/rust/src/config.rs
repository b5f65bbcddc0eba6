//! The settings, which come from environment variables.

use std::env;
use std::fs;
use std::path::PathBuf;
use std::str::FromStr;
use std::time::Duration;

pub struct Config {
    pub host: String,
    pub port: u16,
    /// Absolute, and without symbolic links.
    pub document_root: Option<PathBuf>,
    pub max_body_bytes: u64,
    pub request_timeout: Duration,
    pub idle_timeout: Duration,
}

impl Config {
    pub fn from_env() -> Result<Self, String> {
        Ok(Self {
            host: setting("HOST", "127.0.0.1")?,
            port: setting("PORT", "8080")?,
            document_root: env::var_os("DOCUMENT_ROOT")
                .filter(|root| !root.is_empty())
                .map(fs::canonicalize)
                .transpose()
                .map_err(|error| format!("DOCUMENT_ROOT: {error}"))?,
            max_body_bytes: setting("MAX_BODY_BYTES", "10485760")?,
            request_timeout: Duration::from_millis(setting("REQUEST_TIMEOUT_MS", "60000")?),
            idle_timeout: Duration::from_millis(setting("IDLE_TIMEOUT_MS", "60000")?),
        })
    }
}

fn setting<T: FromStr>(name: &str, default: &str) -> Result<T, String> {
    let value = env::var(name).unwrap_or_else(|_| default.to_owned());
    value
        .parse()
        .map_err(|_| format!("invalid {name}: {value}"))
}
