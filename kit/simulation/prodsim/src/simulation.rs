//! Runs a scenario on the virtual clock, and keeps track of what it has created.

use std::collections::BTreeMap;
use std::sync::{Arc, Mutex};
use std::time::Duration;

use seeded::Rng;

use crate::broker::Topic;
use crate::cache::CacheServer;
use crate::context::Context;
use crate::database::{DatabaseOptions, DatabaseServer};
use crate::http::Request;
use crate::incident::Controls;
use crate::registry::{Registry, Sample};
use crate::upstream::{Reply, Upstream};
use crate::{Deployment, Pod, Spec, lock};

/// A scenario that takes longer than this is waiting for something that will never happen.
const LONGEST_RUN: Duration = Duration::from_secs(30 * 60);

/// Runs a scenario and returns its result. The same seed always produces the same run.
pub fn run<T>(seed: u64, scenario: impl AsyncFnOnce(&Simulation) -> T) -> T {
    run_with(seed, None, scenario)
}

pub(crate) fn run_with<T>(
    seed: u64,
    platform: Option<Registry>,
    scenario: impl AsyncFnOnce(&Simulation) -> T,
) -> T {
    let (runtime, sim) = start(seed, platform);
    let _recorder = metrics::set_default_local_recorder(&*sim.context);
    runtime
        .block_on(async {
            #[cfg(all(target_os = "linux", target_pointer_width = "64"))]
            let _clocks = crate::std_clock::VirtualClocks::enable();
            tokio::time::timeout(LONGEST_RUN, scenario(&sim)).await
        })
        .expect("the scenario did not finish within 30 simulated minutes")
}

fn start(seed: u64, platform: Option<Registry>) -> (tokio::runtime::Runtime, Simulation) {
    let runtime = tokio::runtime::Builder::new_current_thread()
        .enable_time()
        .start_paused(true)
        .build()
        .expect("a runtime without I/O can always be built");
    let context = runtime.block_on(async { Context::new(seed, platform) });
    let sim = Simulation {
        context,
        dependencies: Arc::default(),
        deployments: Arc::default(),
    };
    (runtime, sim)
}

/// The dependencies that a pod can look up by name.
#[derive(Default)]
pub(crate) struct Dependencies {
    pub(crate) databases: Directory<DatabaseServer>,
    pub(crate) caches: Directory<CacheServer>,
    pub(crate) topics: Directory<Topic>,
    pub(crate) upstreams: Directory<Upstream>,
    pub(crate) controls: Controls,
}

pub(crate) struct Directory<T>(Mutex<BTreeMap<String, T>>);

impl<T> Default for Directory<T> {
    fn default() -> Self {
        Self(Mutex::default())
    }
}

impl<T: Clone> Directory<T> {
    fn add(&self, name: &str, item: T) -> T {
        lock(&self.0).insert(name.into(), item.clone());
        item
    }

    #[track_caller]
    pub(crate) fn get(&self, name: &str) -> T {
        let items = lock(&self.0);
        match items.get(name) {
            Some(item) => item.clone(),
            None => panic!(
                "{name:?} does not exist; expected one of {:?}",
                items.keys()
            ),
        }
    }

    pub(crate) fn all(&self) -> Vec<T> {
        lock(&self.0).values().cloned().collect()
    }
}

/// A test's handle on the simulated environment.
#[derive(Clone)]
pub struct Simulation {
    pub(crate) context: Arc<Context>,
    pub(crate) dependencies: Arc<Dependencies>,
    pub(crate) deployments: Arc<Directory<Deployment>>,
}

impl Simulation {
    /// Creates an empty database.
    pub fn database(&self, name: &str, options: DatabaseOptions) -> DatabaseServer {
        let server = DatabaseServer::new(&self.context, name, options);
        self.dependencies.databases.add(name, server)
    }

    /// Creates a read replica. Do this before [`DatabaseServer::set_up`] is called on the primary.
    pub fn replica(&self, name: &str, primary: &DatabaseServer) -> DatabaseServer {
        let replica = primary.add_replica(name);
        self.dependencies.databases.add(name, replica)
    }

    /// Creates an empty cache.
    pub fn cache(&self, name: &str) -> CacheServer {
        let server = CacheServer::new(&self.context, name);
        self.dependencies.caches.add(name, server)
    }

    /// Creates an empty topic.
    pub fn topic(&self, name: &str, partitions: usize) -> Topic {
        let topic = Topic::new(&self.context, name, partitions);
        self.dependencies.topics.add(name, topic)
    }

    /// Creates a service that can work on `workers` requests at a time, and queues the others.
    /// `handler` is called as soon as a request arrives.
    pub fn upstream(
        &self,
        name: &str,
        workers: usize,
        handler: impl FnMut(&Request) -> Reply + Send + 'static,
    ) -> Upstream {
        let upstream = Upstream::new(&self.context, name, workers, Box::new(handler));
        self.dependencies.upstreams.add(name, upstream)
    }

    /// Starts a service's pods and waits until they are ready, or for a minute at most. Each pod
    /// runs `main`, and its process exits when `main` returns.
    pub async fn deploy<F>(
        &self,
        spec: Spec,
        main: impl Fn(Pod) -> F + Send + Sync + 'static,
    ) -> Deployment
    where
        F: Future<Output = ()> + Send + 'static,
    {
        let deployment = Deployment::new(self, spec, Box::new(move |pod| Box::pin(main(pod))));
        self.deployments.add(spec.name, deployment.clone());
        deployment.start().await;
        deployment
    }

    /// Returns a service that has been deployed.
    #[track_caller]
    pub fn service_named(&self, name: &str) -> Deployment {
        self.deployments.get(name)
    }

    /// Returns a topic that has been created.
    #[track_caller]
    pub fn topic_named(&self, name: &str) -> Topic {
        self.dependencies.topics.get(name)
    }

    /// Returns an upstream service that has been created.
    #[track_caller]
    pub fn upstream_named(&self, name: &str) -> Upstream {
        self.dependencies.upstreams.get(name)
    }

    /// Returns the time since the simulation started.
    pub fn now(&self) -> Duration {
        self.context.start.elapsed()
    }

    /// Waits until `second` seconds after the start of the simulation.
    pub async fn at(&self, second: u64) {
        tokio::time::sleep_until(self.context.start + Duration::from_secs(second)).await;
    }

    /// Returns a new random number generator that is derived from the simulation's seed.
    pub fn rng(&self) -> Rng {
        self.context.fork_rng()
    }

    /// Returns the metrics that the service has recorded, sorted by name and labels.
    pub fn application_metrics(&self) -> Vec<Sample> {
        let mut samples = self.context.application.scrape();
        samples.sort_by(|a, b| a.labels.cmp(&b.labels));
        samples
    }

    /// Adds to a counter that appears in the evidence but doesn't belong to the service.
    pub fn count(&self, name: &'static str, labels: &[(&'static str, &str)], by: f64) {
        self.context.count(name, labels, by);
    }

    /// Sets a gauge that appears in the evidence but doesn't belong to the service.
    pub fn gauge(&self, name: &'static str, labels: &[(&'static str, &str)], value: f64) {
        self.context.gauge(name, labels, value);
    }

    /// Returns the current value of every series.
    pub(crate) fn scrape(&self) -> Vec<Sample> {
        let dependencies = &self.dependencies;
        (dependencies.databases.all().iter()).for_each(DatabaseServer::update_gauges);
        (dependencies.caches.all().iter()).for_each(CacheServer::update_gauges);
        (dependencies.topics.all().iter()).for_each(Topic::update_gauges);
        (dependencies.upstreams.all().iter()).for_each(Upstream::update_gauges);
        (self.deployments.all().iter()).for_each(Deployment::update_gauges);
        let platform = self.context.platform.iter().flat_map(Registry::scrape);
        platform.chain(self.context.targets.scrape()).collect()
    }
}
