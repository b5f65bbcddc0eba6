//! An API gateway in front of Conduit: the learner's own, or a stand-in with the same admin API.

mod serve;

use std::collections::BTreeMap;
use std::fs;
use std::net::{Ipv4Addr, SocketAddr, TcpStream};
use std::time::Duration;

use fault_injection::balancer::Balancer;
use fault_injection::client::{self, Outcome};
use fault_injection::registry::Registry;
use http_tests::{Companion, PATIENCE, TempDir, Value, json, poll_for};

pub use serve::serve;

/// Conduit's name in the registry.
const SERVICE: &str = "conduit";

/// Where a gateway listens, and how long its leases last.
#[derive(Clone, Copy)]
pub struct Settings {
    pub port: u16,
    pub admin_port: u16,
    pub ttl: Duration,
}

/// A running gateway that sends requests to the registered replicas, and never retries.
pub struct Gateway {
    settings: Settings,
    program: Program,
}

enum Program {
    StandIn {
        _registry: Registry,
    },
    Own {
        process: Companion,
        _config: TempDir,
    },
}

/// Why the learner's gateway isn't running.
pub struct StartFailure {
    pub reason: String,
    pub log: Vec<String>,
}

/// The state of each listed instance, such as `active`, by its address.
pub type Instances = BTreeMap<String, String>;

impl Settings {
    /// Returns the value of `REGISTRY_URL`.
    pub fn registry_url(&self) -> String {
        format!("http://{}/services/{SERVICE}", self.admin_address())
    }

    /// Returns the address that clients connect to.
    pub fn address(&self) -> SocketAddr {
        (Ipv4Addr::LOCALHOST, self.port).into()
    }

    fn admin_address(&self) -> SocketAddr {
        (Ipv4Addr::LOCALHOST, self.admin_port).into()
    }

    /// Returns the contents of `GATEWAY_CONFIG`.
    fn config(&self) -> Value {
        json!({
            "admin_port": self.admin_port,
            "routes": [
                {"prefix": "/api", "service": SERVICE},
                {"prefix": "/health", "service": SERVICE},
            ],
            "services": {
                SERVICE: {"backends": [], "timeout_ms": 30_000, "ttl_ms": self.ttl.as_millis()},
            },
        })
    }
}

impl Gateway {
    /// Starts the course's own gateway.
    pub fn stand_in(settings: Settings) -> Self {
        let registry = Balancer::start_on(settings.port).and_then(|balancer| {
            Registry::start(settings.admin_port, SERVICE, settings.ttl, balancer)
        });
        let _registry = registry.unwrap_or_else(|error| {
            let Settings {
                port, admin_port, ..
            } = settings;
            panic!("can't listen on the ports {port} and {admin_port}: {error}")
        });
        Self {
            settings,
            program: Program::StandIn { _registry },
        }
    }

    /// Starts the learner's gateway, and waits until it listens on both ports.
    pub fn own(settings: Settings) -> Result<Self, StartFailure> {
        let dir = TempDir::create();
        let path = dir.path().join("gateway.json");
        if let Err(error) = fs::write(&path, format!("{:#}\n", settings.config())) {
            panic!("the tests can't write {}: {error}", path.display());
        }

        let process = Companion::spawn(settings.port, &[("GATEWAY_CONFIG", path.as_os_str())])
            .map_err(|reason| StartFailure {
                reason,
                log: Vec::new(),
            })?;
        let ready = process.wait_until_ready().and_then(|()| {
            let admin = poll_for("the gateway to listen on admin_port", PATIENCE, || {
                TcpStream::connect(settings.admin_address()).ok()
            });
            admin.ok_or_else(|| "it doesn't listen on admin_port".into())
        });
        if let Err(reason) = ready {
            let log = process.logs();
            return Err(StartFailure { reason, log });
        }

        Ok(Self {
            settings,
            program: Program::Own {
                process,
                _config: dir,
            },
        })
    }

    pub fn settings(&self) -> Settings {
        self.settings
    }

    /// Returns the learner's program, unless this is the stand-in.
    pub fn process(&self) -> Option<&Companion> {
        match &self.program {
            Program::StandIn { .. } => None,
            Program::Own { process, .. } => Some(process),
        }
    }

    /// Asks the admin API for Conduit's instances. An error describes the response.
    pub fn instances(&self) -> Result<Instances, String> {
        let path = format!("/services/{SERVICE}");
        let outcome = client::get(self.settings.admin_address(), &path, &[]);
        let body = match &outcome {
            Ok((200, body)) => body.parse().unwrap_or_default(),
            _ => Value::Null,
        };
        let Some(instances) = body["instances"].as_object() else {
            return Err(format!("GET {path} got {}", describe(&outcome)));
        };

        let entry = |(address, state): (&String, &Value)| {
            (address.clone(), state.as_str().unwrap_or_default().into())
        };
        Ok(instances.iter().map(entry).collect())
    }
}

/// Describes what a request got, such as `502 Bad Gateway`.
pub fn describe(outcome: &Outcome) -> String {
    match outcome {
        Ok((status, body)) => format!("{status} {}", body.trim()).trim_end().into(),
        Err(error) => format!("no response ({error})"),
    }
}
