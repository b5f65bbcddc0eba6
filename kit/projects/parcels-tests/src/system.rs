//! The service together with everything that it talks to.

use std::ops::Deref;
use std::thread;
use std::time::Duration;

use subprocess::{Lease, Leases, Pool, TempDir, has_timed_out, poll};

use crate::certificates::{Identity, Pki, SCANNER, SHOP};
use crate::collector::Collector;
use crate::grpc::{Client, Dependency};
use crate::proto::PlanRouteRequest;
use crate::report;
use crate::requests::get;
use crate::service::{Env, Service};

/// The value of `ROUTING_TIMEOUT_MS`, which is longer than any test.
pub const ROUTING_TIMEOUT: Duration = Duration::from_secs(90);

/// A service that rejects calls in its own code may not send GOAWAY at all.
const GOAWAY_WAIT: Duration = Duration::from_secs(3);

static IDLE: Pool<System> = Pool::new(drop);
static LEASES: Leases<()> = Leases::new();

/// The routing service.
pub type Routing = Dependency<PlanRouteRequest>;

/// The learner's service and its test environment.
pub struct System {
    /// The learner's service.
    pub service: Service,
    /// A client that may call every method.
    pub client: Client,
    /// The server at `ROUTING_ADDR`.
    pub routing: Routing,
    /// It only gets spans if the system was started with tracing.
    pub collector: Collector,
    _certificates: Option<TempDir>,
}

impl System {
    /// Starts the service without TLS or tracing.
    #[track_caller]
    pub fn plain() -> Self {
        Self::with_env(Env::new())
    }

    /// Like [`System::plain`], with additional variables.
    #[track_caller]
    pub fn with_env(env: Env) -> Self {
        Self::start(Routing::start(), Collector::start(), env)
    }

    /// Starts the service with tracing, and with additional variables.
    #[track_caller]
    pub fn traced(env: Env) -> Self {
        let collector = Collector::start();
        let env = [collector.env(), env].concat();
        Self::start(Routing::start(), collector, env)
    }

    /// Starts the service with mutual TLS.
    #[track_caller]
    pub fn secure(routing: Routing) -> Self {
        Self::secure_with_env(routing, Env::new())
    }

    /// Like [`System::secure`], with additional variables.
    #[track_caller]
    pub fn secure_with_env(routing: Routing, env: Env) -> Self {
        Self::start_secure(routing, Collector::start(), env)
    }

    /// Starts the service with mutual TLS and tracing.
    #[track_caller]
    pub fn secure_and_traced(routing: Routing) -> Self {
        let collector = Collector::start();
        let env = collector.env();
        Self::start_secure(routing, collector, env)
    }

    #[track_caller]
    fn start_secure(routing: Routing, collector: Collector, mut env: Env) -> Self {
        let pki = Pki::get();
        let dir = TempDir::create();
        env.extend(pki.install(dir.path()));
        let system = Self::start(routing, collector, env);

        Self {
            client: system.client_with(Some(&pki.trusted.issue(&[SHOP, SCANNER]))),
            _certificates: Some(dir),
            ..system
        }
    }

    #[track_caller]
    fn start(routing: Routing, collector: Collector, extra: Env) -> Self {
        let mut env = vec![
            ("ROUTING_ADDR", routing.address().to_string()),
            (
                "ROUTING_TIMEOUT_MS",
                ROUTING_TIMEOUT.as_millis().to_string(),
            ),
        ];
        env.extend(extra);

        let service = Service::start(&env);
        Self {
            client: service.client(),
            service,
            routing,
            collector,
            _certificates: None,
        }
    }

    /// Returns a TLS client that presents `identity`.
    pub fn client_with(&self, identity: Option<&Identity>) -> Client {
        Pki::get().client(self.service.process().address(), identity)
    }

    /// Checks that the service stops accepting calls. `id` names an existing parcel.
    #[track_caller]
    pub fn expect_draining(&self, id: &str) {
        // grpcio may never respond to a call that arrives just as the server stops.
        poll(GOAWAY_WAIT, || self.client.is_turned_away().then_some(()));

        report::retry(
            "the service must stop accepting calls after SIGTERM",
            || self.client.send(get(id)).outcome().err(),
        );
    }

    /// Waits for this test's turn with the system that a stage's tests share. They must all pass the
    /// same `start`.
    pub fn shared(start: fn() -> Self) -> Shared {
        let turn = LEASES.acquire(());
        let is_running = |system: &Self| system.service.process().wait(Duration::ZERO).is_none();
        let mut system = IDLE.take(is_running).unwrap_or_else(start);

        system.client = system.client.with_new_connection();
        system.routing.clear();
        system.collector.clear();
        report::include(&system.service.program);
        Shared {
            system: Some(system),
            _turn: turn,
        }
    }
}

/// A test's turn with the shared [`System`].
pub struct Shared {
    system: Option<System>,
    _turn: Lease<()>,
}

impl Deref for Shared {
    type Target = System;

    fn deref(&self) -> &System {
        self.system.as_ref().expect("only drop takes the system")
    }
}

impl Drop for Shared {
    fn drop(&mut self) {
        let may_be_stuck = thread::panicking() && has_timed_out();
        if let Some(system) = self.system.take()
            && !may_be_stuck
        {
            system.client.disconnect();
            system.service.program.log.clear();
            IDLE.put(system);
        }
    }
}
