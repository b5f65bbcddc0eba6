//! Scrapes the service's `/metrics`.

use std::collections::BTreeMap;
use std::net::{Ipv4Addr, SocketAddr};
use std::sync::{Arc, Mutex};

use parcels_tests::{Env, Pki, Port, ROUTING, Routing, Shared, System, check, eventually, fail};
use promsim::{Labels, NAME, Page, Vector, openmetrics};
use subprocess::{PATIENCE, lock};

use crate::Outcome;

/// The counter of calls.
pub const CALLS: &str = "grpc_server_handled_total";
/// The histogram of their durations.
pub const DURATION: &str = "grpc_server_handling_seconds";

/// The port on which a service is to serve its metrics.
pub struct Endpoint {
    port: u16,
    _reservation: Port,
}

/// How far each counter and each series of a histogram has moved between two scrapes.
#[derive(Clone, Debug)]
pub struct Change(pub Vector);

impl Endpoint {
    /// Finds a free port.
    pub fn reserve() -> Self {
        let reservation = Port::reserve();
        Self {
            port: reservation.number(),
            _reservation: reservation,
        }
    }

    /// Waits for this test's turn with a shared system, and returns that with its endpoint.
    pub fn shared() -> (Shared, Arc<Self>) {
        // While a test is stalled, the others start more systems, and each needs a port of its own.
        static ENDPOINTS: Mutex<BTreeMap<SocketAddr, Arc<Endpoint>>> = Mutex::new(BTreeMap::new());

        let system = System::shared(|| {
            let endpoint = Self::reserve();
            let system = System::with_env(endpoint.env());
            lock(&ENDPOINTS).insert(address_of(&system), Arc::new(endpoint));
            system
        });
        let endpoint = lock(&ENDPOINTS)[&address_of(&system)].clone();
        (system, endpoint)
    }

    /// Prefers the port after the service's own, which stays the same when `serve` restarts.
    pub(crate) fn for_learner() -> Self {
        let mut endpoint = Self::reserve();
        endpoint.port = prometheus_lab::nearby_port(1).unwrap_or(endpoint.port);
        endpoint
    }

    /// Returns the address to scrape.
    pub fn address(&self) -> SocketAddr {
        (Ipv4Addr::LOCALHOST, self.port).into()
    }

    /// Returns the variable that tells the service about the port.
    pub fn env(&self) -> Env {
        vec![("METRICS_PORT", self.port.to_string())]
    }

    /// Starts a service with this endpoint, and with mutual TLS for its calls.
    #[track_caller]
    pub fn start_secure(&self) -> System {
        let pki = Pki::get();
        let routing = Routing::start_secure(pki.server(&pki.trusted.issue(&[ROUTING])));
        System::secure_with_env(routing, self.env())
    }

    /// Returns the metrics. The port may open a little later than gRPC's.
    #[track_caller]
    pub fn scrape(&self) -> Page {
        let url = format!("http://{}/metrics", self.address());
        let response = eventually("GET /metrics must get a response on METRICS_PORT", || {
            let request = minreq::get(&url).with_follow_redirects(false);
            let response = request.with_timeout(PATIENCE.as_secs()).send();
            response.map_err(|error| error.to_string())
        });
        let status = response.status_code;
        check(status == 200, "GET /metrics must return 200", status);

        let body = String::from_utf8_lossy(response.as_bytes());
        let content_type = response.header("content-type").unwrap_or("none");
        let converted = openmetrics::convert(&body);
        if content_type.starts_with(openmetrics::CONTENT_TYPE) {
            let expected = "a response in OpenMetrics must end with `# EOF`";
            check(converted.is_some(), expected, "It doesn't.");
        } else {
            let expected = "the Content-Type of /metrics must be text/plain or OpenMetrics";
            check(
                content_type.starts_with("text/plain"),
                expected,
                content_type,
            );
        }

        match Page::parse(converted.as_deref().unwrap_or(&body)) {
            Ok(page) => page,
            Err(error) => fail("/metrics must be in Prometheus's text format", error),
        }
    }

    /// Waits until `series` has grown by at least `count` in total, because a service may record a call
    /// after it has responded. The test fails with `expected` if it doesn't.
    #[track_caller]
    pub fn wait_for_growth(&self, before: &Page, series: &str, count: u32, expected: &str) -> Page {
        let total = |page: &Page| page.sum(series).unwrap_or(0.0);
        eventually(expected, || {
            let page = self.scrape();
            let growth = total(&page) - total(before);
            if growth >= f64::from(count) {
                Ok(page)
            } else if page.sum(series).is_some() {
                Err(format!(
                    "{series} has grown by {growth} instead of {count}."
                ))
            } else {
                Err(format!("/metrics has no {series}.{}", similar_names(&page)))
            }
        })
    }

    /// Creates a parcel, waits until each of `counts` has counted that call, and returns the ID.
    #[track_caller]
    pub fn new_parcel(&self, system: &System, counts: &[&str]) -> String {
        let before = self.scrape();
        let id = system.client.new_parcel();
        for series in counts {
            self.wait_for_growth(
                &before,
                series,
                1,
                &format!("{series} must count each call"),
            );
        }
        id
    }

    /// Makes one call, waits until each of `counts` has counted it, and returns what has changed.
    #[track_caller]
    pub fn measure(
        &self,
        system: &System,
        parcel: &str,
        outcome: Outcome,
        counts: &[&str],
    ) -> Change {
        let before = self.scrape();
        outcome.call(system, parcel);

        for series in counts {
            let expected = format!(
                "{series} must count a call that ends with {}",
                outcome.code()
            );
            self.wait_for_growth(&before, series, 1, &expected);
        }
        // A scrape isn't atomic, so the one that first showed the call may only have a part of it.
        Change::between(&before, &self.scrape())
    }
}

impl Change {
    /// Compares two scrapes.
    pub fn between(before: &Page, after: &Page) -> Self {
        let old_value = |labels: &Labels| {
            let sample = before.samples.iter().find(|(old, _)| old == labels);
            sample.map_or(0.0, |(_, value)| *value)
        };

        let samples = after.samples.iter();
        let cumulative = samples.filter(|(labels, _)| is_cumulative(after, labels));
        let changes = cumulative.map(|(labels, value)| (labels.clone(), value - old_value(labels)));
        Self(changes.filter(|(_, change)| *change != 0.0).collect())
    }

    /// Returns the changes of the series with this name.
    pub fn of(&self, name: &str) -> Vector {
        let named = self.0.iter().filter(|(labels, _)| labels[NAME] == name);
        named.cloned().collect()
    }
}

fn address_of(system: &System) -> SocketAddr {
    system.service.process().address()
}

/// Lists changes for a report, one on each line.
pub fn describe(changes: &[(Labels, f64)]) -> String {
    if changes.is_empty() {
        return "Nothing has changed.".into();
    }

    let line = |(labels, change): &(Labels, f64)| format!("{} {change:+}", promsim::show(labels));
    Vec::from_iter(changes.iter().map(line)).join("\n")
}

/// Returns whether a series only ever increases.
pub(crate) fn is_cumulative(page: &Page, labels: &Labels) -> bool {
    matches!(page.type_of(&labels[NAME]), "counter" | "histogram")
}

/// Some libraries add a prefix or a suffix to the name that they are given.
fn similar_names(page: &Page) -> String {
    let names = page.types.keys().filter(|name| name.contains("grpc"));
    let names = Vec::from_iter(names.map(String::as_str));
    if names.is_empty() {
        return String::new();
    }
    format!(" It declares {}.", names.join(", "))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_change_has_new_and_grown_counters_but_no_gauges() {
        let page = |samples: &str, gauge| {
            let text =
                format!("# TYPE a counter\n{samples}# TYPE a_created gauge\na_created {gauge}\n");
            Page::parse(&text).unwrap()
        };
        let before = page("a{x=\"1\"} 5\na{x=\"2\"} 5\n", 1);
        let after = page("a{x=\"1\"} 5\na{x=\"2\"} 7\na{x=\"3\"} 1\n", 2);

        let change = Change::between(&before, &after);

        assert_eq!(describe(&change.0), "a{x=\"2\"} +2\na{x=\"3\"} +1");
    }
}
