//! The services that Prometheus monitors, and their outages.

use std::collections::BTreeSet;
use std::time::Instant;

use crate::http::Response;
use crate::time::{SCALE, SPEEDUP, Speed};

/// The outage in which half of the shop's requests fail. The others are named after a host.
const ERRORS: &str = "errors";
pub(crate) const OUTAGES: [&str; 5] = ["shop-1", "shop-2", "shop-3", "payments", ERRORS];

const REQUESTS_PER_SECOND: f64 = 10.0;

/// Three instances of the shop, and a payments service that behaves like a Spring Boot application.
pub(crate) struct Services {
    outages: BTreeSet<String>,
    speed: Speed,
    /// How many requests each instance has handled.
    requests: f64,
    /// How many of them failed, if it's an instance of the shop.
    shop_errors: f64,
    counted_until: Instant,
}

impl Services {
    pub(crate) fn new(speed: Speed) -> Self {
        Self {
            outages: BTreeSet::new(),
            speed,
            requests: 0.0,
            shop_errors: 0.0,
            counted_until: Instant::now(),
        }
    }

    pub(crate) fn set_outage(&mut self, name: &str, is_active: bool) {
        self.count_requests();
        if is_active {
            self.outages.insert(name.into());
        } else {
            self.outages.remove(name);
        }
    }

    pub(crate) fn has_outage(&self, name: &str) -> bool {
        self.outages.contains(name)
    }

    /// Returns `None` if the host is down.
    pub(crate) fn respond(&mut self, host: &str, path: &str) -> Option<Response> {
        if self.outages.contains(host) {
            return None;
        }

        self.count_requests();
        Some(match (host, path) {
            ("payments", "/") => Response::ok("The payments API. For its status, see /actuator.\n"),
            ("payments", "/actuator") => Response::ok("/actuator/health\n/actuator/prometheus\n"),
            ("payments", "/actuator/health") => Response::ok("{\"status\":\"UP\"}\n"),
            ("payments", "/actuator/prometheus") => self.metrics(0.0),
            ("payments", _) => Response::not_found(),
            (_, "/") => Response::ok("Welcome to the shop.\n"),
            (_, "/metrics") => self.metrics(self.shop_errors),
            _ => Response::not_found(),
        })
    }

    fn count_requests(&mut self) {
        let now = Instant::now();
        let elapsed = match self.speed {
            Speed::Real => now - self.counted_until,
            Speed::Fast => (now - self.counted_until) * SPEEDUP,
            Speed::Scaled => (now - self.counted_until) * SCALE,
        };
        self.counted_until = now;

        let requests = REQUESTS_PER_SECOND * elapsed.as_secs_f64();
        self.requests += requests;
        if self.outages.contains(ERRORS) {
            self.shop_errors += requests / 2.0;
        }
    }

    fn metrics(&self, errors: f64) -> Response {
        let successes = self.requests - errors;
        Response::ok(format!(
            "# HELP http_requests_total Requests handled.\n\
             # TYPE http_requests_total counter\n\
             http_requests_total{{status=\"2xx\"}} {successes:.0}\n\
             http_requests_total{{status=\"5xx\"}} {errors:.0}\n"
        ))
    }
}
