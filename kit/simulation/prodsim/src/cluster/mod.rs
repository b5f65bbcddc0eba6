//! Runs a service the way Kubernetes does: as pods behind an ingress.

mod deployment;
mod ingress;
mod operations;
mod pod;
mod process;
mod server;

use std::time::Duration;

pub use deployment::Deployment;
pub(crate) use deployment::payload_message;
pub use pod::Pod;
pub(crate) use process::Process;
pub use server::Server;

/// How a service is deployed.
#[derive(Clone, Copy, Debug)]
pub struct Spec {
    /// The service's name.
    pub name: &'static str,
    /// The number of pods.
    pub replicas: usize,
    /// Whether the service receives HTTP requests. If not, a pod is ready as soon as it runs.
    pub serves_http: bool,
    /// How long the ingress waits for a response before it returns 504.
    pub request_timeout: Duration,
    /// How long the ingress keeps sending requests to a pod after the pod has received SIGTERM.
    pub endpoint_delay: Duration,
    /// The time from SIGTERM to SIGKILL.
    pub grace_period: Duration,
    /// How long it takes to restart a process that has crashed.
    pub restart_delay: Duration,
    /// How memory usage is calculated and limited.
    pub memory: Memory,
}

impl Spec {
    /// Returns the defaults for an HTTP service with one pod.
    pub const fn new(name: &'static str) -> Self {
        Self {
            name,
            replicas: 1,
            serves_http: true,
            request_timeout: Duration::from_secs(5),
            endpoint_delay: Duration::from_secs(2),
            grace_period: Duration::from_secs(30),
            restart_delay: Duration::from_secs(10),
            memory: Memory {
                base: 48 << 20,
                per_series: 1 << 10,
                limit: 256 << 20,
            },
        }
    }
}

/// A pod's memory in bytes. Real allocations aren't measured, because a short run with little
/// traffic stands in for hours of production.
#[derive(Clone, Copy, Debug)]
pub struct Memory {
    /// The usage of a new process.
    pub base: usize,
    /// The additional usage for each time series that the service has created.
    pub per_series: usize,
    /// The usage above which the process is killed.
    pub limit: usize,
}
