//! Stands in for the kubelets of all nodes.

mod deadline;
mod events;
mod fate;
mod logs;
mod probe;
mod record;
mod registration;
mod status;
#[cfg(test)]
mod tests;

use std::collections::BTreeMap;
use std::sync::atomic::{AtomicBool, Ordering};
use std::sync::{Arc, Mutex, MutexGuard, mpsc};
use std::thread;
use std::time::SystemTime;

use serde_json::{Value, json};
use subprocess::lock;

use crate::api::Api;
use crate::kinds::{CONFIG_MAP, DEPLOYMENT, EVENT, POD, SECRET};
use crate::objects::{is_starting, is_terminating, name, uid};
use fate::{Crash, Fate};
use record::Record;

pub(crate) use registration::NODES;

/// The pods on the nodes, by UID.
type Records = Mutex<BTreeMap<String, Record>>;

pub(crate) struct Kubelet {
    api: Arc<Api>,
    records: Arc<Records>,
    /// Held while the pods are being reconciled.
    busy: Mutex<()>,
    is_holding: AtomicBool,
}

impl Kubelet {
    /// Registers the nodes, and looks after their pods until the process ends.
    pub fn start(api: Arc<Api>) -> Arc<Self> {
        let records = Arc::<Records>::default();
        registration::register(&api, logs::serve(records.clone()));

        // One pending signal is enough, because each pass looks at everything.
        let (changed, changes) = mpsc::sync_channel(1);
        for kind in [POD, CONFIG_MAP, SECRET, DEPLOYMENT] {
            let (api, changed) = (api.clone(), changed.clone());
            let on_change = move || changed.try_send(()).unwrap_or_default();
            thread::spawn(move || while api.watch(kind, &on_change).is_ok() {});
        }

        let kubelet = Arc::new(Self {
            api,
            records,
            busy: Mutex::default(),
            is_holding: AtomicBool::new(false),
        });
        let worker = kubelet.clone();
        thread::spawn(move || changes.iter().for_each(|()| worker.reconcile()));
        kubelet
    }

    /// Keeps the nodes from starting or removing pods until the guard is dropped.
    pub fn pause(&self) -> MutexGuard<'_, ()> {
        lock(&self.busy)
    }

    /// Leaves new pods pending, as if their images were being pulled.
    pub fn hold_new_pods(&self) {
        self.is_holding.store(true, Ordering::SeqCst);
    }

    /// Starts the pods that were held, and any that follow.
    pub fn start_new_pods(&self) {
        if self.is_holding.swap(false, Ordering::SeqCst) {
            self.reconcile();
        }
    }

    pub fn is_holding(&self) -> bool {
        self.is_holding.load(Ordering::SeqCst)
    }

    /// Returns the first warning about each of a pod's containers, and the last line of its log,
    /// without the parts that differ between runs.
    pub fn complaints(&self, pod: &Value) -> Vec<String> {
        let records = lock(&self.records);
        let Some(record) = records.get(uid(pod)) else {
            return Vec::new();
        };

        let mut lines = Vec::new();
        for (container, fate) in record.containers() {
            let events = events::events(record, container, fate);
            let mut warnings = events
                .iter()
                .filter(|it| it.is_warning && it.reason != "BackOff");
            if let Some(warning) = warnings.next() {
                let message = warning.message.replace(&record.address, "POD_IP");
                lines.push(format!("event: {message}"));
            }
            if matches!(
                fate,
                Fate::Crashing {
                    crash: Crash::OutOfMemory,
                    ..
                }
            ) {
                lines.push("last state: OOMKilled".into());
            }
            if let Some([.., line]) = fate.log().filter(|_| !fate.is_ready()) {
                lines.push(format!("log: {line}"));
            }
        }
        lines
    }

    fn reconcile(&self) {
        let _busy = self.pause();
        let pods = self.api.list(POD);
        lock(&self.records).retain(|known, _| pods.iter().any(|pod| uid(pod) == known));

        let mut sources = None;
        for pod in pods
            .iter()
            .filter(|pod| pod["spec"]["nodeName"].is_string())
        {
            if is_terminating(pod) {
                // It may already be gone.
                self.api
                    .delete(&format!("{}?gracePeriodSeconds=0", POD.path_of(name(pod))))
                    .ok();
                continue;
            }

            if self.is_holding() && is_starting(pod) {
                continue;
            }

            let Some(mut record) = self.record(pod).filter(|it| !it.is_final()) else {
                continue;
            };
            let sources = sources
                .get_or_insert_with(|| [CONFIG_MAP, SECRET].map(|it| self.api.list(it)).concat());
            if record.start(sources) {
                self.report(record);
            }
        }

        deadline::expire_failed_rollouts(&self.api, &pods);
    }

    /// Returns a pod's record, which starts over if an image has been changed. A new pod gets an
    /// address, unless there are none left.
    fn record(&self, pod: &Value) -> Option<Record> {
        let records = lock(&self.records);
        if let Some(record) = records.get(uid(pod)) {
            if record.pod["spec"]["containers"] != pod["spec"]["containers"] {
                return Some(Record::new(pod, record.address.clone()));
            }
            return Some(record.clone());
        }

        let mut addresses = (10..=254).map(|host| format!("192.0.2.{host}"));
        let free = addresses.find(|address| records.values().all(|it| it.address != *address))?;
        Some(Record::new(pod, free))
    }

    /// Publishes the log and the events before the status, so that whoever sees it finds them.
    /// Requests fail if the pod has been deleted in the meantime, which is fine.
    fn report(&self, record: Record) {
        lock(&self.records).insert(uid(&record.pod).into(), record.clone());

        let mut sequence = SystemTime::UNIX_EPOCH
            .elapsed()
            .unwrap_or_default()
            .as_nanos();
        for (container, fate) in record.containers() {
            for event in events::events(&record, container, fate) {
                sequence += 1;
                self.api
                    .post(&EVENT.path(), &event.object(&record, container, sequence))
                    .ok();
            }
        }

        let path = format!("{}/status", POD.path_of(name(&record.pod)));
        self.api
            .patch(&path, &json!({"status": status::pod_status(&record)}))
            .ok();
    }
}
