//! Reads settings from environment variables.

use std::env;
use std::time::Duration;

use anyhow::Context as _;

pub fn optional(name: &str, default: &str) -> String {
    env::var(name).unwrap_or_else(|_| default.to_string())
}

pub fn required(name: &str) -> anyhow::Result<String> {
    env::var(name).with_context(|| format!("reading {name}"))
}

pub fn is_set(name: &str) -> bool {
    env::var_os(name).is_some()
}

pub fn milliseconds(name: &str, default: &str) -> anyhow::Result<Duration> {
    let text = optional(name, default);
    let milliseconds = text.parse().with_context(|| format!("reading {name}"))?;
    Ok(Duration::from_millis(milliseconds))
}
