//! Runs a learner's manifests and scripts on a real Kubernetes control plane.
//!
//! ```no_run
//! let state = kubernetes_lab::State::after("", &["shop.yaml"]);
//! state.deployment("shop").expect_ready(3);
//! state.expect_endpoints("shop", 80, "shop");
//! ```
//!
//! backlings runs etcd, the API server, the controller manager and the scheduler. This crate stands
//! in for the kubelets of three nodes. It runs no containers, but works out what would happen to
//! each one, and reports that through statuses, events and logs. It skips the waiting: a crashing
//! container has already been restarted, and a failed rollout reaches its progress deadline at once.
//! A script still has to wait for a rollout, on [a simulated clock](Cluster::connect).
//!
//! Tests take turns, because each [`Cluster`] starts by emptying the namespace `default`. They wait
//! for the controllers to finish, and never for a length of time.
//!
//! # Guards
//!
//! - Manifests and scripts use a service account that can only change a few kinds of objects in
//!   that namespace. It can't register a webhook or an API server, or use a proxy subresource.
//! - The wrapper of kubectl only accepts known commands and flags, and no URL in place of a file.
//! - The pods' addresses are reserved for documentation (RFC 5737), and nothing connects to them.
//!   A probe is answered from the image's description.
//!
//! **This is not a sandbox.** See [`tool_runner`].

mod access;
mod api;
mod clock;
mod cluster;
mod control_plane;
mod drain;
mod kinds;
mod kubectl;
mod manifest;
mod node;
mod objects;
mod registry;
mod settle;
mod state;

pub use access::Permission;
pub use cluster::Cluster;
pub use state::{Deployment, Endpoint, State};
pub use tool_runner::mismatch;

/// The namespace of every scenario.
const NAMESPACE: &str = "default";
