//! A Kubernetes simulator.
//!
//! - [`Manifests::apply`] simulates `kubectl apply` on Kubernetes 1.34. It parses YAML, rejects
//!   unknown fields, applies defaults, and validates the fields that the exercises use, with the
//!   API server's error messages.
//! - [`Manifests::route`] and [`Manifests::launch`] follow the references between objects.
//! - [`Pod::launch`] has the checks that don't depend on the program. `kubernetes-lab` shares them.
//! - [`Cluster`] simulates the controllers, the scheduler, the kubelet and traffic in one-second
//!   steps.
//!
//! The simulation is deterministic. Wherever a real cluster is nondeterministic, the simulator
//! assumes the worst case: the last request arrives as late and takes as long as possible, and the
//! scheduler ignores soft constraints.
//!
//! It simulates one container of one Deployment, along with the Services, ConfigMaps, Secrets,
//! ServiceAccounts, HorizontalPodAutoscalers, PodDisruptionBudgets, PersistentVolumeClaims,
//! LimitRanges and NetworkPolicies in its namespace. If there are several Deployments or
//! containers, it picks the one with the image of [`Program::SHOP`]. Init containers are assumed
//! to succeed and sidecars to stay healthy, but their references and resource requests count.
//! Objects of other kinds are skipped with a note on stderr, after validation for common kinds.
//! Fields that would change a real cluster's behavior, but aren't simulated, also get a note.

mod cluster;
mod decode;
mod defaults;
mod field;
mod ignored;
mod kinds;
mod launch;
mod limit;
mod manifests;
mod pod;
mod program;
mod quantity;
mod route;
mod selector;
mod server;
mod validate;
mod workload;

pub use cluster::{Cluster, Record};
pub use decode::network_policy_spec;
pub use manifests::Manifests;
pub use pod::{Container, LaunchError, Missing, Pod, Variable, insufficient_memory_limit};
pub use program::Program;
pub use selector::{Labels, selects};
pub use server::{Exit, Request, Server};

#[cfg(test)]
mod tests;
