//! A cluster that runs one Deployment, simulated in one-second steps.

mod autoscaler;
mod eviction;
mod kubelet;
mod log;
mod probe;
mod rollout;
mod scheduler;
mod termination;

use crate::{Container, Manifests, Program};
use log::Log;

/// Statistics collected since the start or since the last [`Cluster::reset_record`].
#[derive(Clone, Debug, Default)]
pub struct Record {
    /// A description of why the first dropped request failed.
    pub lost: Option<String>,
    /// The number of container restarts that the kubelet has triggered.
    pub restarts: i64,
    /// The lowest value of [`Cluster::ready`].
    pub fewest_ready: i64,
    /// The highest value of [`Cluster::pods`].
    pub most_pods: i64,
    /// Whether the Deployment has reported `ProgressDeadlineExceeded`.
    pub deadline_exceeded: bool,
}

/// A pod that is not terminating.
#[derive(Clone)]
struct Pod {
    id: i64,
    program: Program,
    node: Option<usize>,
    process: Option<kubelet::Process>,
    ready_since: Option<i64>,
}

/// A cluster of eight nodes in three zones, each with 4 CPUs and 8 GiB of memory: `a1` to `a4`,
/// `b1`, `b2`, `c1` and `c2`.
#[derive(Clone)]
pub struct Cluster {
    /// The total CPU load shared by the ready pods, in millicores.
    pub load: i64,
    /// Whether the pods can reach their database.
    pub database_up: bool,
    /// The statistics collected so far.
    pub record: Record,
    now: i64,
    replicas: i64,
    program: Program,
    container: Container,
    pods: Vec<Pod>,
    leaving: Vec<termination::Leaving>,
    nodes: Vec<scheduler::Node>,
    placement: scheduler::Placement,
    probes: probe::Probes,
    shutdown: termination::Shutdown,
    rollout: rollout::Rollout,
    autoscaler: Result<autoscaler::Autoscaler, String>,
    budgets: Vec<eviction::Budget>,
    log: Log,
}

impl Cluster {
    /// Creates a cluster with `manifests` just applied. The error explains why the pods cannot run.
    pub fn new(manifests: &Manifests, program: Program) -> Result<Self, String> {
        let container = manifests.launch(&program)?;
        let (pod, spec, labels) = (
            manifests.pod()?,
            manifests.container()?,
            manifests.pod_labels()?,
        );
        let rollout = rollout::Rollout::read(&manifests.deployment()?.at("spec"));
        Ok(Self {
            load: 0,
            database_up: true,
            record: Record::default(),
            now: 0,
            replicas: rollout.written_replicas.unwrap_or(1),
            program,
            pods: Vec::new(),
            leaving: Vec::new(),
            nodes: scheduler::nodes(&pod),
            placement: scheduler::Placement::read(manifests, &pod, &labels),
            probes: probe::Probes::read(&spec, program.port)?,
            shutdown: termination::Shutdown::read(&pod, &spec),
            rollout,
            autoscaler: autoscaler::Autoscaler::read(manifests),
            budgets: eviction::budgets(manifests, &labels),
            container,
            log: Log::default(),
        })
    }

    /// Advances the simulation by this many seconds.
    pub fn run(&mut self, seconds: i64) {
        self.run_until(seconds, |_| false);
    }

    /// Advances the simulation until `done` returns true. Returns whether that happened within
    /// `seconds`.
    pub fn run_until(&mut self, seconds: i64, done: fn(&Self) -> bool) -> bool {
        (0..seconds).any(|_| {
            self.tick();
            done(self)
        })
    }

    fn tick(&mut self) {
        self.leaving.retain(|pod| pod.gone > self.now);
        self.autoscale();
        self.evict();
        self.reconcile();
        self.record.fewest_ready = self.record.fewest_ready.min(self.ready());
        self.record.most_pods = self.record.most_pods.max(self.pods());
        self.schedule();
        self.run_containers();
        self.now += 1;
    }

    /// Returns the number of pods, excluding terminating ones.
    pub fn pods(&self) -> i64 {
        self.pods.len() as i64
    }

    /// Returns the number of ready pods.
    pub fn ready(&self) -> i64 {
        self.count(&|pod| pod.ready_since.is_some())
    }

    fn count(&self, fits: &dyn Fn(&Pod) -> bool) -> i64 {
        self.pods.iter().filter(|pod| fits(pod)).count() as i64
    }

    /// Resets the [`Record`] and clears the event log.
    pub fn reset_record(&mut self) {
        self.record = Record {
            fewest_ready: self.ready(),
            most_pods: self.pods(),
            ..Record::default()
        };
        self.log = Log::since(self.now);
    }

    /// Returns the most recent events, one per line.
    pub fn events(&self) -> String {
        self.log.latest()
    }
}
