//! What all parts of a simulation share: the clock, randomness and the platform's own metrics.

use std::cell::{Cell, RefCell};
use std::pin::pin;
use std::sync::{Arc, Mutex};
use std::task::Waker;
use std::time::Duration;

use seeded::Rng;
use tokio::time::Instant;

use crate::lock;
use crate::registry::{Kind, Registry};
use crate::targets::Targets;

thread_local! {
    /// The source of [`random`]. It is only set on the thread that runs a simulation.
    static SERVICE_RNG: RefCell<Option<Rng>> = const { RefCell::new(None) };
    /// When this thread's simulation started.
    static STARTED: Cell<Option<Instant>> = const { Cell::new(None) };
}

/// The Unix time at which every simulation starts: 2026-03-10 14:00:00 UTC.
pub(crate) const START: u64 = 1_773_151_200;

/// Returns the simulated Unix time in milliseconds. Use it wherever production code would use
/// `SystemTime::now`.
pub fn unix_millis() -> u64 {
    let started = STARTED.get();
    let started = started.expect("call prodsim::unix_millis from an async task");
    START * 1000 + started.elapsed().as_millis() as u64
}

/// Returns a number from 0 up to, but not including, 1. It is seeded by the simulation, so use it
/// wherever production code would use the `rand` crate.
pub fn random() -> f64 {
    SERVICE_RNG.with_borrow_mut(|rng| {
        let rng = rng.as_mut();
        rng.expect("call prodsim::random from an async task").unit()
    })
}

pub(crate) struct Context {
    pub(crate) start: Instant,
    rng: Mutex<Rng>,
    /// The metrics that the service records.
    pub(crate) application: Registry,
    /// The same metrics by pod. Only the evidence needs them.
    pub(crate) targets: Targets,
    /// The metrics of the infrastructure. To save time, tests don't record them.
    pub(crate) platform: Option<Registry>,
}

impl Context {
    /// Creates the context of a simulation that runs on the current thread.
    pub(crate) fn new(seed: u64, platform: Option<Registry>) -> Arc<Self> {
        let mut rng = Rng::new(seed);
        SERVICE_RNG.set(Some(rng.fork()));
        STARTED.set(Some(Instant::now()));
        Arc::new(Self {
            start: Instant::now(),
            rng: Mutex::new(rng),
            application: Registry::default(),
            targets: Targets::default(),
            platform,
        })
    }

    pub(crate) fn fork_rng(&self) -> Rng {
        lock(&self.rng).fork()
    }

    pub(crate) fn count(&self, name: &'static str, labels: &[(&'static str, &str)], by: f64) {
        self.record(Kind::Counter, name, labels, by);
    }

    pub(crate) fn gauge(&self, name: &'static str, labels: &[(&'static str, &str)], value: f64) {
        self.record(Kind::Gauge, name, labels, value);
    }

    pub(crate) fn time(&self, name: &'static str, labels: &[(&'static str, &str)], took: Duration) {
        self.record(Kind::Histogram, name, labels, took.as_secs_f64());
    }

    fn record(&self, kind: Kind, name: &'static str, labels: &[(&'static str, &str)], value: f64) {
        if let Some(platform) = &self.platform {
            platform.record(kind, name, labels, value);
        }
    }

    /// Blocks the current thread. On the runtime's thread, the clock advances while no other task
    /// can run.
    pub(crate) fn block(&self, duration: Duration) {
        if STARTED.get().is_none() {
            return;
        }
        // The first poll advances the clock. The rest of the future only yields.
        let mut task = std::task::Context::from_waker(Waker::noop());
        let _ = pin!(tokio::time::advance(duration)).poll(&mut task);
        let busy = "tokio_worker_busy_seconds_total";
        self.count(busy, &[], duration.as_secs_f64());
    }
}
