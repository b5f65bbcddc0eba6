//! The configuration file.

use std::collections::HashMap;
use std::net::SocketAddr;

use serde::Deserialize;

use crate::breaker::BreakerConfig;
use crate::health::HealthCheck;
use crate::limiter::RateLimit;
use crate::retry::RetryConfig;

#[derive(Deserialize)]
pub struct Config {
    pub routes: Vec<Route>,
    pub services: HashMap<String, ServiceConfig>,
    #[serde(default)]
    pub api_keys: HashMap<String, String>,
    pub admin_port: Option<u16>,
}

#[derive(Deserialize)]
pub struct Route {
    pub prefix: String,
    pub service: String,
}

#[derive(Deserialize)]
pub struct ServiceConfig {
    pub backends: Vec<SocketAddr>,
    pub timeout_ms: u64,
    pub health_check: Option<HealthCheck>,
    pub retry: Option<RetryConfig>,
    pub max_in_flight: Option<usize>,
    pub breaker: Option<BreakerConfig>,
    #[serde(default)]
    pub auth: bool,
    pub rate_limit: Option<RateLimit>,
    pub ttl_ms: Option<u64>,
}
