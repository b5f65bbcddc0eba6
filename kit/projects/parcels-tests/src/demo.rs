//! Runs the service for `backlings serve`, with the servers and certificates that it needs.

use std::path::PathBuf;
use std::sync::Arc;
use std::sync::atomic::{AtomicBool, Ordering};
use std::time::Duration;
use std::{env, fs, thread};

use subprocess::replay::quote;
use subprocess::{describe_exit, poll, project_dir};

use crate::certificates::{Pki, ROUTING, SCANNER, SHOP};
use crate::collector::Collector;
use crate::grpc::{Code, Incoming, Server};
use crate::proto::{PlanRouteRequest, Route};
use crate::service::{Env, Service};

/// The environment in which a learner tries out their service.
#[derive(Default)]
pub struct Demo {
    env: Env,
    has_routing: bool,
    is_routing_down: Arc<AtomicBool>,
    certificates: Option<PathBuf>,
    collector: Option<Collector>,
}

/// The service and the servers of a [`Demo`], which all stop on drop.
pub struct RunningDemo {
    service: Service,
    _routing: Option<Server>,
    _collector: Option<Collector>,
}

impl RunningDemo {
    /// Returns whether the service exits within `limit`. Panics unless it does so with status 0.
    pub fn wait(&self, limit: Duration) -> bool {
        let Some(status) = self.service.process().wait(limit) else {
            return false;
        };
        assert!(status.success(), "the service {}", describe_exit(status));
        true
    }
}

impl Demo {
    /// Adds a routing service that prints its calls.
    pub fn with_routing(mut self) -> Self {
        self.has_routing = true;
        self
    }

    /// Makes the routing service fail its calls while `is_down` is set.
    pub fn with_routing_outage(mut self, is_down: Arc<AtomicBool>) -> Self {
        self.is_routing_down = is_down;
        self
    }

    /// Adds certificates for the service and its clients.
    pub fn with_tls(mut self) -> Self {
        let pki = Pki::get();
        let dir = certificate_dir();
        self.env.extend(pki.install(&dir));

        pki.trusted.issue(&[SHOP]).save(&dir, "shop");
        pki.trusted.issue(&[SCANNER]).save(&dir, "scanner");
        pki.trusted.issue_expired(SHOP).save(&dir, "expired");
        pki.other.issue(&[SHOP]).save(&dir, "impostor");
        self.certificates = Some(dir);
        self
    }

    /// Adds a collector that prints its spans, unless the learner has named one of their own.
    pub fn with_collector(mut self) -> Self {
        let collector = Collector::with_listener(|span| println!("span: {span}"));
        let defaults = collector.env().into_iter();
        self.env
            .extend(defaults.filter(|(name, _)| env::var_os(name).is_none()));
        self.collector = Some(collector);
        self
    }

    /// Adds variables for the service.
    pub fn with_env(mut self, env: Env) -> Self {
        self.env.extend(env);
        self
    }

    /// Returns the variables that have been added.
    pub fn env(&self) -> &Env {
        &self.env
    }

    /// Prints commands to try, and runs the service until it exits.
    pub fn run(self) {
        self.start().wait(Duration::MAX);
    }

    /// Prints commands to try, and starts the service.
    pub fn start(mut self) -> RunningDemo {
        let port = env::var("BACKLINGS_PORT")
            .expect("BACKLINGS_PORT is not set. Run this with `backlings serve`.");
        self.print_commands(&port);
        self.env.push(("PORT", port));

        let routing = self.has_routing.then(|| self.start_routing());
        if let Some(routing) = &routing {
            self.env.push(("ROUTING_ADDR", routing.address.to_string()));
        }

        let service = Service::spawn_printing("the service", &self.env);
        if self.has_routing {
            println!(
                "To send SIGTERM to the service, run `kill {}`.",
                service.process().pid()
            );
        }
        RunningDemo {
            service,
            _routing: routing,
            _collector: self.collector,
        }
    }

    fn start_routing(&self) -> Server {
        let pki = Pki::get();
        let has_tls = self.certificates.is_some();
        let tls = has_tls.then(|| pki.server(&pki.trusted.issue(&[ROUTING])));
        let is_down = self.is_routing_down.clone();
        Server::start(0, tls, move |call| {
            plan_route(call, is_down.load(Ordering::Relaxed));
        })
    }

    fn print_commands(&self, port: &str) {
        println!("Paste this into another terminal, in bash or zsh:");
        if let Some(dir) = &self.certificates {
            println!("  cd {}; who=shop", quote(&dir.to_string_lossy()));
            println!(
                r#"  rpc() {{ grpcurl -cacert ca.pem -cert $who.pem -key $who.key -connect-timeout 3 \"#
            );
        } else {
            println!(r#"  rpc() {{ grpcurl -plaintext \"#);
        }
        println!(r#"    -d "$2" "${{@:3}}" 127.0.0.1:{port} "parcels.v1.Tracking/$1"; }}"#);
        println!(r#"  rpc CreateParcel '{{"parcel_id": "p1", "destination": "Oslo"}}'"#);

        let scanner = if self.certificates.is_some() {
            "who=scanner "
        } else {
            ""
        };
        let scan = r#"{"parcel_id": "p1", "status": 1, "location": "Kiel"}"#;
        println!("  {scanner}rpc RecordScan '{scan}'");

        if self.has_routing {
            println!(r#"  rpc EstimateDelivery '{{"parcel_id": "p1"}}' -max-time 2"#);
            println!("Routing has no route to Atlantis, and never responds for Antarctica.");
        }
        if self.certificates.is_some() {
            println!("`who` can be shop, scanner, expired or impostor.");
            println!(r#"grpcurl may only say "context deadline exceeded" if the handshake fails."#);
        }
    }
}

/// Returns the same directory each time, so that the learner's commands still work after a restart.
fn certificate_dir() -> PathBuf {
    let dir = project_dir().join(".demo-certs");
    let created = fs::create_dir_all(&dir).and_then(|()| fs::write(dir.join(".gitignore"), "*\n"));
    if let Err(error) = created {
        panic!("{} can't be created: {error}", dir.display());
    }
    dir
}

fn plan_route(call: Incoming<PlanRouteRequest>, is_down: bool) {
    println!("routing: {call}");

    match call.request.destination.as_str() {
        _ if is_down => call.fail(Code::Unavailable),
        "Atlantis" => call.fail(Code::NotFound),
        "Antarctica" => {
            thread::spawn(move || {
                poll(Duration::MAX, || call.is_canceled().then_some(()));
                println!("routing: the call for Antarctica was canceled");
            });
        }
        _ => call.reply(Route { hours: 36 }),
    }
}
