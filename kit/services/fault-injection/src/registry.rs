//! A service registry that decides which backends a [`Balancer`] has in rotation.
//!
//! It has the admin API of the gateway project, for one service and without canaries. Leases are
//! checked whenever a request reaches that API.

use std::collections::BTreeMap;
use std::io;
use std::net::SocketAddr;
use std::time::{Duration, Instant};

use serde_json::{Map, json};

use crate::balancer::Balancer;
use crate::fake::{Call, Fake, Reply};

/// A running registry and its load balancer. Both stop listening on drop.
pub struct Registry {
    /// Puts the API on the port that the caller has chosen.
    _entrance: Balancer,
    _api: Fake,
}

struct State {
    balancer: Balancer,
    /// The path of the service, such as `/services/orders`.
    path: String,
    ttl: Duration,
    /// The time of each instance's last heartbeat, or `None` once it has left.
    heartbeats: BTreeMap<SocketAddr, Option<Instant>>,
}

impl Registry {
    /// Listens on `port`, and adds the instances of `service` to `balancer` until `ttl` after their
    /// last heartbeat.
    pub fn start(port: u16, service: &str, ttl: Duration, balancer: Balancer) -> io::Result<Self> {
        let mut state = State {
            balancer,
            path: format!("/services/{service}"),
            ttl,
            heartbeats: BTreeMap::new(),
        };
        let api = Fake::start("registry", move |call| state.handle(call));
        let entrance = Balancer::start_on(port)?;
        entrance.add("registry", api.address());
        Ok(Self {
            _entrance: entrance,
            _api: api,
        })
    }
}

impl State {
    fn handle(&mut self, call: &Call) -> Reply {
        self.expire_leases();

        let path = call.path().strip_prefix(&self.path);
        let instance = path.and_then(|it| it.strip_prefix("/instances/")?.parse().ok());
        match (call.method(), instance) {
            ("GET", _) if path == Some("") => self.list(),
            ("PUT", Some(_)) if !call.json()["canary"].is_boolean() => Reply::status(400),
            ("PUT", Some(address)) => {
                self.heartbeats.insert(address, Some(Instant::now()));
                self.balancer.add(&address.to_string(), address);
                Reply::status(204)
            }
            ("DELETE", Some(address)) => {
                if let Some(heartbeat) = self.heartbeats.get_mut(&address) {
                    *heartbeat = None;
                    self.balancer.remove(&address.to_string());
                }
                Reply::status(204)
            }
            _ => Reply::status(404),
        }
    }

    fn expire_leases(&mut self) {
        for (address, heartbeat) in &mut self.heartbeats {
            if heartbeat.is_some_and(|time| time.elapsed() >= self.ttl) {
                *heartbeat = None;
                self.balancer.remove(&address.to_string());
            }
        }
    }

    fn list(&self) -> Reply {
        let mut instances = Map::new();
        for address in self.heartbeats.keys() {
            let backend = self.balancer.backend(&address.to_string());
            if backend.is_in_rotation {
                instances.insert(backend.name, "active".into());
            } else if backend.finished < backend.started {
                instances.insert(backend.name, "draining".into());
            }
        }
        Reply::json(200, json!({"instances": instances}))
    }
}

#[cfg(test)]
mod tests {
    use http_tests::Port;

    use super::*;
    use crate::client;

    #[test]
    fn an_instance_gets_requests_until_it_leaves_or_its_lease_ends() {
        for (ttl, registered_status) in [(Duration::MAX, 200), (Duration::ZERO, 503)] {
            let backend = Fake::start("backend", |_| Reply::status(200));
            let balancer = Balancer::start();
            let front = balancer.address();
            let port = Port::reserve();
            let _registry = Registry::start(port.number(), "orders", ttl, balancer).unwrap();

            let service = format!("http://127.0.0.1:{}/services/orders", port.number());
            let instance = format!("{service}/instances/{}", backend.address());
            let status_after = |request: minreq::Request| {
                assert_eq!(request.send().unwrap().status_code, 204);
                assert_eq!(minreq::get(&service).send().unwrap().status_code, 200);
                client::get(front, "/", &[]).unwrap().0
            };

            let heartbeat = minreq::put(&instance).with_body(r#"{"canary": false}"#);
            assert_eq!(status_after(heartbeat), registered_status);
            assert_eq!(status_after(minreq::delete(&instance)), 503);
        }
    }
}
