//! Keeps each pod's application metrics apart, so that the evidence can label them by pod.

use std::collections::BTreeMap;
use std::sync::{Arc, Mutex};

use metrics::{Counter, CounterFn, Gauge, GaugeFn, Histogram, HistogramFn};
use metrics::{Key, KeyName, Metadata, Recorder, SharedString, Unit};
use promsim::NAME;

use crate::context::Context;
use crate::evidence::current_pod;
use crate::lock;
use crate::registry::{Kind, Metric, Registry, Sample};

#[derive(Clone, Copy, PartialEq, Eq)]
enum State {
    Running,
    /// The process has exited, but the pod still exists.
    Down,
    Deleted,
}

struct Target {
    service: &'static str,
    state: State,
    registry: Registry,
}

/// The pods that Prometheus scrapes.
#[derive(Default)]
pub(crate) struct Targets {
    pods: Mutex<BTreeMap<String, Target>>,
    /// The metrics of tasks that don't run in a pod's span.
    unattributed: Registry,
}

impl Targets {
    /// Notes that a pod has a new process, whose metrics start from zero.
    pub(crate) fn started(&self, service: &'static str, pod: &str) {
        let target = Target {
            service,
            state: State::Running,
            registry: Registry::default(),
        };
        lock(&self.pods).insert(pod.into(), target);
    }

    pub(crate) fn exited(&self, pod: &str) {
        self.set_state(pod, State::Down);
    }

    pub(crate) fn deleted(&self, pod: &str) {
        self.set_state(pod, State::Deleted);
    }

    fn set_state(&self, pod: &str, state: State) {
        if let Some(target) = lock(&self.pods).get_mut(pod) {
            target.state = state;
        }
    }

    /// Returns a metric of the pod whose code is running.
    fn metric(&self, kind: Kind, key: &Key) -> Arc<Metric> {
        let (pod, pods) = (current_pod(), lock(&self.pods));
        let only_pod = pods.values().next().filter(|_| pods.len() == 1);
        let target = pod.and_then(|pod| pods.get(&pod)).or(only_pod);
        let registry = target.map_or(&self.unattributed, |target| &target.registry);
        registry.metric(kind, key)
    }

    /// Returns every pod's series, and `up`. A deleted pod's counters keep their final values, so
    /// that totals still add up after a rollout.
    pub(crate) fn scrape(&self) -> Vec<Sample> {
        let mut all = self.unattributed.scrape();
        for (pod, target) in lock(&self.pods).iter() {
            let mut samples = target.registry.scrape();
            samples.retain(|sample| match target.state {
                State::Running => true,
                State::Down => false,
                State::Deleted => sample.kind != Kind::Gauge,
            });
            if target.state != State::Deleted {
                samples.push(Sample {
                    labels: [
                        (NAME.into(), "up".into()),
                        ("job".into(), target.service.into()),
                    ]
                    .into(),
                    value: f64::from(target.state == State::Running),
                    kind: Kind::Gauge,
                });
            }
            for Sample { labels, .. } in &mut samples {
                if let Some(own) = labels.insert("pod".into(), pod.clone()) {
                    labels.insert("exported_pod".into(), own);
                }
            }
            all.append(&mut samples);
        }
        all
    }
}

/// The copies of a metric that an update goes to: the service's, which determines its memory usage,
/// and the pod's, which only exists while evidence is collected.
struct Handle(Vec<Arc<Metric>>);

impl CounterFn for Handle {
    fn increment(&self, value: u64) {
        self.0.iter().for_each(|it| it.add(value as f64));
    }

    fn absolute(&self, value: u64) {
        self.0.iter().for_each(|it| it.raise_to(value as f64));
    }
}

impl GaugeFn for Handle {
    fn increment(&self, value: f64) {
        self.0.iter().for_each(|it| it.add(value));
    }

    fn decrement(&self, value: f64) {
        self.0.iter().for_each(|it| it.add(-value));
    }

    fn set(&self, value: f64) {
        self.0.iter().for_each(|it| it.set(value));
    }
}

impl HistogramFn for Handle {
    fn record(&self, value: f64) {
        self.0.iter().for_each(|it| it.observe(value));
    }
}

impl Context {
    fn handle(&self, kind: Kind, key: &Key) -> Arc<Handle> {
        let mut copies = vec![self.application.metric(kind, key)];
        if self.platform.is_some() {
            copies.push(self.targets.metric(kind, key));
        }
        Arc::new(Handle(copies))
    }
}

impl Recorder for Context {
    fn describe_counter(&self, _: KeyName, _: Option<Unit>, _: SharedString) {}

    fn describe_gauge(&self, _: KeyName, _: Option<Unit>, _: SharedString) {}

    fn describe_histogram(&self, _: KeyName, _: Option<Unit>, _: SharedString) {}

    fn register_counter(&self, key: &Key, _: &Metadata<'_>) -> Counter {
        Counter::from_arc(self.handle(Kind::Counter, key))
    }

    fn register_gauge(&self, key: &Key, _: &Metadata<'_>) -> Gauge {
        Gauge::from_arc(self.handle(Kind::Gauge, key))
    }

    fn register_histogram(&self, key: &Key, _: &Metadata<'_>) -> Histogram {
        Histogram::from_arc(self.handle(Kind::Histogram, key))
    }
}
