//! A simulated production environment for the incident exercises.
//!
//! The service under test is ordinary tokio code that logs and traces with `tracing` and records
//! metrics with `metrics`. It runs on a single-threaded runtime whose clock is virtual: time skips
//! ahead whenever every task is waiting, so minutes of traffic take a fraction of a second.
//!
//! * A service gets a [`Pod`], through which it serves [`http`] requests and reaches its
//!   dependencies: a [`database`], a [`cache`], a message [`broker`] and [`upstream`] services.
//! * A test gets a [`Simulation`], with which it creates those dependencies, deploys the service
//!   and sends it [`traffic`]. It then checks the service's [`Objective`]s.
//! * An [`Incident`] names the scenarios that the tests replay and the actions that mitigate them.
//!   It writes a scenario's logs, traces, metrics and [`Dashboard`] for `backlings inspect`.
//! * [`OnCall`] judges an incident's on-call version: a mitigation and a [`handover`].
//!
//! ```
//! use prodsim::http::{Request, Response};
//! use prodsim::{Objective, Pod, Spec, assert_met};
//! use std::time::Duration;
//!
//! async fn service(pod: Pod) {
//!     let _server = pod.serve(|_request| async { Response::ok("pong") });
//!     pod.sigterm().await;
//! }
//!
//! let objectives = prodsim::run(1, async |sim| {
//!     let ping = sim.deploy(Spec::new("ping"), service).await;
//!     let user = |mut user: prodsim::traffic::User| async move {
//!         user.send(Request::get("/ping")).await;
//!     };
//!     ping.traffic(Duration::from_secs(60), |_second| 10.0, user).await;
//!     vec![Objective::availability(&ping.exchanges(), 0.999)]
//! });
//! assert_met(&objectives);
//! ```
//!
//! # Differences from production
//!
//! * Computation is free. Only sleeping, calling a dependency and blocking take time, and timers
//!   have a resolution of one millisecond.
//! * Use `tokio::time::Instant` and [`unix_millis`]. The standard library's clocks are only virtual
//!   on 64-bit Linux.
//! * A blocking call stalls every pod, because they share one runtime. Inside `spawn_blocking`,
//!   it takes no time at all.
//! * A request handler keeps running after the client has given up on it.
//! * A pod's memory usage is calculated from its number of time series; see [`Memory`].
//! * In tests, the pods of a service share one set of application metrics. In the evidence, a metric
//!   has the `pod` label of the span that recorded it, and a deleted pod's counters don't disappear.
//! * The hour of metrics before a run is extrapolated from its first 20 seconds, so a scenario should
//!   start healthy.

pub mod broker;
pub mod cache;
mod capacity;
mod cluster;
mod context;
pub mod database;
mod evidence;
pub mod handover;
pub mod http;
mod incident;
mod objective;
mod registry;
mod simulation;
#[cfg(all(target_os = "linux", target_pointer_width = "64"))]
mod std_clock;
mod targets;
pub mod traffic;
pub mod upstream;

pub use cluster::{Deployment, Memory, Pod, Server, Spec};
pub use context::{random, unix_millis};
pub use evidence::{
    Alert, Change, ChangeKind, Dashboard, Panel, Span, Trace, Unit, collect_evidence,
};
pub use incident::{Incident, OnCall, Outcome, cause, evidence_hint};
pub use objective::{Objective, assert_met};
pub use registry::Sample;
pub use simulation::{Simulation, run};

#[cfg(test)]
mod tests;

use std::sync::{Mutex, MutexGuard, PoisonError};

/// Locks a mutex even if it is poisoned, because a panic in the service must not break the
/// simulation.
fn lock<T>(mutex: &Mutex<T>) -> MutexGuard<'_, T> {
    mutex.lock().unwrap_or_else(PoisonError::into_inner)
}
