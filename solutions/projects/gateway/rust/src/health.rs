//! Active health checks.

use std::net::SocketAddr;
use std::sync::{Arc, Mutex};
use std::time::Duration;

use hyper::Request;
use serde::Deserialize;
use tokio::time::{Instant, sleep};

use crate::attempt::send;
use crate::lock;
use crate::pool::Pool;
use crate::server::full;

#[derive(Clone, Deserialize)]
pub struct HealthCheck {
    path: String,
    interval_ms: u64,
    timeout_ms: u64,
    fall: u32,
    rise: u32,
}

impl HealthCheck {
    pub async fn watch(self, pool: Arc<Mutex<Pool>>, address: SocketAddr) {
        let mut is_healthy = true;
        // The number of consecutive probes that contradict the current state.
        let mut streak = 0;
        loop {
            let passed = self.probe(address).await;
            streak = if passed == is_healthy { 0 } else { streak + 1 };
            if streak >= if passed { self.rise } else { self.fall } {
                (is_healthy, streak) = (passed, 0);
                lock(&pool).set_health(address, is_healthy);
                println!("{address} is healthy: {is_healthy}");
            }
            sleep(Duration::from_millis(self.interval_ms)).await;
        }
    }

    async fn probe(&self, address: SocketAddr) -> bool {
        let request = Request::get(&self.path).header("host", address.to_string());
        let Ok(request) = request.body(full("")) else {
            return false;
        };
        let deadline = Instant::now() + Duration::from_millis(self.timeout_ms);
        let result = send(request, address, deadline).await;
        result.is_ok_and(|response| response.status().is_success())
    }
}
