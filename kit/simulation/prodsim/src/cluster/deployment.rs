//! Starts, probes, restarts and replaces a service's pods.

use std::any::Any;
use std::pin::Pin;
use std::sync::atomic::{AtomicBool, AtomicUsize, Ordering::Relaxed};
use std::sync::{Arc, Mutex};
use std::time::Duration;

use tokio::task::{JoinError, JoinHandle};
use tokio::time::{Instant, sleep, timeout};
use tracing::{Instrument, error, info, info_span, warn};

use super::operations::Shedding;
use super::{Pod, Process, Spec};
use crate::context::Context;
use crate::evidence::POD_SPAN;
use crate::simulation::Dependencies;
use crate::traffic::Exchange;
use crate::{Simulation, lock};

const PROBE_INTERVAL: Duration = Duration::from_secs(1);
/// How long a deploy waits for a new pod to become ready.
const PROGRESS_DEADLINE: Duration = Duration::from_secs(60);

type Main = Box<dyn Fn(Pod) -> Pin<Box<dyn Future<Output = ()> + Send>> + Send + Sync>;

/// A running service.
#[derive(Clone)]
pub struct Deployment(pub(crate) Arc<Inner>);

pub(crate) struct Inner {
    pub(crate) context: Arc<Context>,
    dependencies: Arc<Dependencies>,
    pub(super) spec: Spec,
    main: Main,
    /// Every pod that has ever been started.
    pub(super) replicas: Mutex<Vec<Arc<Replica>>>,
    pub(super) exchanges: Mutex<Vec<Exchange>>,
    /// The position of the ingress's round robin.
    pub(super) next: AtomicUsize,
    pub(super) shedding: Mutex<Vec<Shedding>>,
    /// Whether new pods run the previous version.
    pub(super) is_rolled_back: AtomicBool,
    restarts: AtomicUsize,
    forced_kills: AtomicUsize,
}

/// A pod as the cluster sees it. It gets a new process at each restart.
pub(super) struct Replica {
    process: Mutex<Arc<Process>>,
    /// Whether the ingress sends requests to this pod.
    pub(super) is_endpoint: AtomicBool,
    is_rolled_back: bool,
    /// When the pod was told to terminate.
    deleted_at: Mutex<Option<Instant>>,
}

impl Replica {
    pub(super) fn process(&self) -> Arc<Process> {
        Arc::clone(&lock(&self.process))
    }

    fn deleted_at(&self) -> Option<Instant> {
        *lock(&self.deleted_at)
    }
}

impl Deployment {
    pub(crate) fn new(sim: &Simulation, spec: Spec, main: Main) -> Self {
        Self(Arc::new(Inner {
            context: Arc::clone(&sim.context),
            dependencies: Arc::clone(&sim.dependencies),
            spec,
            main,
            replicas: Mutex::default(),
            exchanges: Mutex::default(),
            next: AtomicUsize::new(0),
            shedding: Mutex::default(),
            is_rolled_back: AtomicBool::new(false),
            restarts: AtomicUsize::new(0),
            forced_kills: AtomicUsize::new(0),
        }))
    }

    pub(crate) async fn start(&self) {
        let replicas: Vec<_> = (0..self.0.spec.replicas).map(|_| self.add_pod()).collect();
        for replica in replicas {
            becomes_ready(&replica).await;
        }
    }

    /// Performs a rolling update. For each old pod, it starts a new one, waits until that is ready,
    /// and then terminates the old pod and waits for it to exit. Returns `false` if a new pod
    /// didn't become ready within a minute.
    pub async fn roll_out(&self) -> bool {
        let service = self.0.spec.name;
        info!(target: "kubernetes", service, "rollout started");
        for replica in self.current_replicas() {
            // Another operation may have removed the pod in the meantime.
            if replica.deleted_at().is_some() {
                continue;
            }
            if !becomes_ready(&self.add_pod()).await {
                error!(target: "kubernetes", service, "rollout exceeded its progress deadline");
                return false;
            }
            self.terminate(replica).await;
        }
        info!(target: "kubernetes", service, "rollout complete");
        true
    }

    /// Returns how many times a process has crashed or run out of memory.
    pub fn restarts(&self) -> usize {
        self.0.restarts.load(Relaxed)
    }

    /// Returns how many processes were killed because they outlasted the grace period.
    pub fn forced_kills(&self) -> usize {
        self.0.forced_kills.load(Relaxed)
    }

    /// Returns the current memory usage of a pod, in bytes.
    pub fn memory_usage(&self) -> usize {
        let memory = self.0.spec.memory;
        memory.base + memory.per_series * self.0.context.application.series_count()
    }

    /// Returns the pods that haven't been told to terminate.
    pub(super) fn current_replicas(&self) -> Vec<Arc<Replica>> {
        let mut replicas = lock(&self.0.replicas).clone();
        replicas.retain(|replica| replica.deleted_at().is_none());
        replicas
    }

    pub(super) fn add_pod(&self) -> Arc<Replica> {
        let mut replicas = lock(&self.0.replicas);
        let replica = self.start_pod(&format!("{}-{}", self.0.spec.name, replicas.len() + 1));
        replicas.push(Arc::clone(&replica));
        replica
    }

    pub(super) fn start_pod(&self, name: &str) -> Arc<Replica> {
        let replica = Arc::new(Replica {
            process: Mutex::new(Process::new(name)),
            is_endpoint: AtomicBool::new(false),
            is_rolled_back: self.0.is_rolled_back.load(Relaxed),
            deleted_at: Mutex::default(),
        });
        tokio::spawn(self.clone().supervise(Arc::clone(&replica)));
        replica
    }

    /// Sends SIGTERM, and waits for the process to exit.
    pub(super) async fn terminate(&self, replica: Arc<Replica>) {
        let process = replica.process();
        self.send_sigterm(replica);
        while process.is_alive() {
            sleep(PROBE_INTERVAL).await;
        }
    }

    /// As in Kubernetes, the pod is removed from the ingress concurrently, and that takes a moment.
    pub(super) fn send_sigterm(&self, replica: Arc<Replica>) {
        let process = replica.process();
        info!(target: "kubernetes", pod = process.pod, "sending SIGTERM");
        *lock(&replica.deleted_at) = Some(Instant::now());
        process.sigterm.send_replace(true);
        let delay = self.0.spec.endpoint_delay;
        tokio::spawn(async move {
            sleep(delay).await;
            set_endpoint(&replica, false);
        });
    }

    /// Keeps a process running in a pod until the pod is deleted.
    async fn supervise(self, replica: Arc<Replica>) {
        while replica.deleted_at().is_none() {
            let process = replica.process();
            let pod = process.pod.as_str();
            info!(target: "kubernetes", pod, "container started");
            self.0.context.targets.started(self.0.spec.name, pod);
            let main = (self.0.main)(Pod {
                process: Arc::clone(&process),
                dependencies: Arc::clone(&self.0.dependencies),
                is_rolled_back: replica.is_rolled_back,
            });
            let mut task = tokio::spawn(main.instrument(info_span!(parent: None, POD_SPAN, pod)));
            self.monitor(&replica, &mut task).await;
            task.abort();
            process.exit();
            self.0.context.targets.exited(pod);
            if replica.deleted_at().is_none() {
                set_endpoint(&replica, false);
                self.0.restarts.fetch_add(1, Relaxed);
                self.0.context.application.clear();
                sleep(self.0.spec.restart_delay).await;
                if replica.deleted_at().is_none() {
                    *lock(&replica.process) = Process::new(pod);
                }
            }
        }
        self.0.context.targets.deleted(&replica.process().pod);
    }

    /// Probes a process until it exits or has to be killed.
    async fn monitor(&self, replica: &Replica, main: &mut JoinHandle<()>) {
        let (spec, process) = (self.0.spec, replica.process());
        let pod = process.pod.as_str();
        let mut next_probe = Duration::from_millis(1);
        loop {
            if let Ok(result) = timeout(next_probe, &mut *main).await {
                return log_exit(pod, result);
            }
            next_probe = PROBE_INTERVAL;
            if self.memory_usage() > spec.memory.limit {
                let reason = "OOMKilled";
                error!(target: "kubernetes", pod, reason, exit_code = 137, "container killed");
                return;
            }
            match replica.deleted_at() {
                Some(deleted) if deleted.elapsed() >= spec.grace_period => {
                    warn!(target: "kubernetes", pod, "grace period expired, sending SIGKILL");
                    self.0.forced_kills.fetch_add(1, Relaxed);
                    return;
                }
                Some(_) => {}
                None => {
                    let listens = process.listener().is_some_and(|it| it.is_accepting());
                    let ready = process.ready.load(Relaxed) && (listens || !spec.serves_http);
                    set_endpoint(replica, ready);
                }
            }
        }
    }

    pub(crate) fn update_gauges(&self) {
        let Inner { context, spec, .. } = &*self.0;
        let (mut ready, mut running, mut in_flight) = (0_u32, 0_u32, 0);
        for replica in lock(&self.0.replicas).iter() {
            let process = replica.process();
            ready += u32::from(replica.is_endpoint.load(Relaxed));
            running += u32::from(process.is_alive());
            in_flight += process.listener().map_or(0, |it| it.in_flight());
        }
        let labels = [("service", spec.name)];
        let memory = if running > 0 { self.memory_usage() } else { 0 };
        context.gauge("pods_ready", &labels, ready.into());
        context.gauge("pods_running", &labels, running.into());
        context.gauge("pod_restarts", &labels, self.restarts() as f64);
        context.gauge("container_memory_bytes", &labels, memory as f64);
        let series = context.application.series_count();
        context.gauge("scrape_samples_scraped", &labels, series as f64);
        context.count("tokio_worker_busy_seconds_total", &[], 0.0);
        if spec.serves_http {
            context.gauge("http_requests_in_flight", &labels, in_flight as f64);
        }
    }
}

async fn becomes_ready(replica: &Replica) -> bool {
    let started = Instant::now();
    let mut pause = Duration::from_millis(2);
    while !replica.is_endpoint.load(Relaxed) && started.elapsed() < PROGRESS_DEADLINE {
        sleep(pause).await;
        pause = PROBE_INTERVAL;
    }
    replica.is_endpoint.load(Relaxed)
}

fn set_endpoint(replica: &Replica, is_endpoint: bool) {
    if replica.is_endpoint.swap(is_endpoint, Relaxed) != is_endpoint {
        let change = if is_endpoint { "added" } else { "removed" };
        info!(target: "ingress", pod = replica.process().pod, "endpoint {change}");
    }
}

fn log_exit(pod: &str, result: Result<(), JoinError>) {
    match result {
        Ok(()) => info!(target: "kubernetes", pod, exit_code = 0, "container exited"),
        Err(error) => {
            let panic = panic_message(error);
            error!(target: "kubernetes", pod, exit_code = 101, panic, "container exited");
        }
    }
}

pub(super) fn panic_message(error: JoinError) -> Option<String> {
    payload_message(error.try_into_panic().ok()?)
}

pub(crate) fn payload_message(payload: Box<dyn Any + Send>) -> Option<String> {
    let literal = payload.downcast_ref::<&str>().map(ToString::to_string);
    literal.or_else(|| payload.downcast_ref::<String>().cloned())
}
