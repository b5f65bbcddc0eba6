//! What a node knows about one of its pods.

use std::time::SystemTime;

use serde_json::Value;

use super::fate::Fate;
use crate::objects::{items, name, text};

#[derive(Clone)]
pub(super) struct Record {
    pub pod: Value,
    pub address: String,
    /// When the containers reached their fates, in RFC 3339 format.
    pub time: String,
    /// One for each container, or none before the first report.
    fates: Vec<Fate>,
}

impl Record {
    pub fn new(pod: &Value, address: String) -> Self {
        Self {
            pod: pod.clone(),
            address,
            time: now(),
            fates: Vec::new(),
        }
    }

    /// Returns each container's `spec` and fate.
    pub fn containers(&self) -> impl Iterator<Item = (&Value, &Fate)> {
        items(&self.pod["spec"]["containers"])
            .iter()
            .zip(&self.fates)
    }

    /// Returns whether nothing can change anymore, because a container only reads its configuration
    /// when it starts.
    pub fn is_final(&self) -> bool {
        let is_final = |fate: &Fate| matches!(fate, Fate::Running { .. }) || self.has_ended(fate);
        !self.fates.is_empty() && self.fates.iter().all(is_final)
    }

    /// Returns whether a container has crashed in a pod that doesn't restart it.
    pub fn has_ended(&self, fate: &Fate) -> bool {
        matches!(fate, Fate::Crashing { .. }) && self.pod["spec"]["restartPolicy"] == "Never"
    }

    /// Tries to start the containers. Returns whether their fates have changed.
    pub fn start(&mut self, sources: &[Value]) -> bool {
        let containers = items(&self.pod["spec"]["containers"]).iter();
        let fates = containers.map(|it| Fate::of(&self.pod, it, sources, &self.address));
        let fates = Vec::from_iter(fates);
        if fates == self.fates {
            return false;
        }

        self.fates = fates;
        self.time = now();
        true
    }

    /// Returns the pod's name as it appears in the kubelet's messages.
    pub fn full_name(&self) -> String {
        let metadata = &self.pod["metadata"];
        let (namespace, uid) = (text(&metadata["namespace"]), text(&metadata["uid"]));
        format!("{}_{namespace}({uid})", name(&self.pod))
    }
}

pub(super) fn now() -> String {
    humantime::format_rfc3339_seconds(SystemTime::now()).to_string()
}
