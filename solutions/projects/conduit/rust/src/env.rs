//! Reads and checks environment variables. Every error names its variable.

use std::env::{self, VarError};
use std::time::Duration;

use anyhow::{Result, bail};
use reqwest::Url;

pub fn var(name: &str) -> Result<Option<String>> {
    match env::var(name) {
        Ok(value) => Ok(Some(value)),
        Err(VarError::NotPresent) => Ok(None),
        Err(VarError::NotUnicode(_)) => bail!("{name} must be valid UTF-8"),
    }
}

/// Only an unset variable gets the default. A bad value is an error, so that typos get noticed.
pub fn var_or(name: &str, default: &str) -> Result<String> {
    Ok(var(name)?.unwrap_or_else(|| default.to_string()))
}

pub fn required(name: &str) -> Result<String> {
    let value = var_or(name, "")?;
    if value.is_empty() {
        bail!("{name} must be set");
    }
    Ok(value)
}

/// The URL contains a password, so the message doesn't show it.
pub fn postgres_url(name: &str) -> Result<Option<String>> {
    let Some(url) = var(name)? else {
        return Ok(None);
    };
    if !url.starts_with("postgres://") && !url.starts_with("postgresql://") {
        bail!("{name} must be a URL such as postgres://USER:PASSWORD@HOST/DATABASE");
    }
    Ok(Some(url))
}

pub fn http_url(name: &str) -> Result<Option<String>> {
    let Some(url) = var(name)? else {
        return Ok(None);
    };
    // Every call would fail, so say so at startup. Remove this check when you add TLS.
    if url.starts_with("https://") {
        bail!("{name} needs TLS, but this build doesn't have reqwest's `rustls` feature");
    }
    let is_http = url.starts_with("http://") || url.starts_with("https://");
    if !is_http || Url::parse(&url).is_err() {
        bail!("{name} must be a URL that starts with http:// or https://");
    }
    Ok(Some(url))
}

pub fn seconds(name: &str, default: &str) -> Result<Duration> {
    Ok(Duration::from_secs(positive(name, default)?.into()))
}

pub fn millis(name: &str, default: &str) -> Result<Duration> {
    Ok(Duration::from_millis(positive(name, default)?.into()))
}

pub fn positive(name: &str, default: &str) -> Result<u32> {
    let value = var_or(name, default)?;
    match value.parse() {
        Ok(number) if number > 0 => Ok(number),
        _ => bail!("{name} must be a positive integer, but it is {value:?}"),
    }
}
