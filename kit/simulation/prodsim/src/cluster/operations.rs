//! What an on-call engineer can do to a running service.

use std::sync::Arc;
use std::sync::atomic::Ordering::Relaxed;

use super::Deployment;
use super::deployment::Replica;
use crate::lock;

/// Rejects a share of the requests under a path.
pub(super) struct Shedding {
    /// The path in lowercase, without a trailing slash.
    path: String,
    percent: u32,
    /// Grows by `percent` with each request. One is rejected whenever it reaches 100.
    credit: u32,
}

impl Deployment {
    /// Returns the names of the pods that haven't been told to terminate. Pods are numbered from 1
    /// in the order of their creation, as in `checkout-2`.
    pub fn pods(&self) -> Vec<String> {
        let pods = self.current_replicas().into_iter();
        pods.map(|replica| replica.process().pod.clone()).collect()
    }

    pub(crate) fn name(&self) -> &'static str {
        self.0.spec.name
    }

    pub(crate) fn initial_pods(&self) -> usize {
        self.0.spec.replicas
    }

    pub(crate) fn serves_http(&self) -> bool {
        self.0.spec.serves_http
    }

    /// Replaces the pods with ones that run the previous version.
    pub(crate) async fn roll_back(&self) {
        self.0.is_rolled_back.store(true, Relaxed);
        self.roll_out().await;
    }

    /// Terminates a pod, and then starts a new process under the same name.
    pub(crate) async fn restart(&self, pod: &str) {
        if let Some(old) = self.replica(pod) {
            self.terminate(Arc::clone(&old)).await;
            let new = self.start_pod(pod);
            let mut replicas = lock(&self.0.replicas);
            if let Some(slot) = replicas.iter_mut().find(|it| Arc::ptr_eq(it, &old)) {
                *slot = new;
            }
        }
    }

    /// Terminates a pod without replacing it.
    pub(crate) async fn drain(&self, pod: &str) {
        if let Some(replica) = self.replica(pod) {
            self.terminate(replica).await;
        }
    }

    /// Starts new pods, or terminates the newest ones.
    pub(crate) fn scale(&self, pods: usize) {
        let current = self.current_replicas();
        for _ in current.len()..pods {
            self.add_pod();
        }
        for replica in current.into_iter().skip(pods) {
            self.send_sigterm(replica);
        }
    }

    /// Makes the ingress reject a share of the requests under `path`, replacing any earlier rule
    /// for that path.
    pub(crate) fn shed(&self, path: &str, percent: u32) {
        let path = path.trim_end_matches('/').to_string();
        let mut rules = lock(&self.0.shedding);
        rules.retain(|rule| rule.path != path);
        rules.push(Shedding {
            path,
            percent,
            credit: 0,
        });
    }

    /// Returns whether to reject a request. The rule with the longest matching path decides.
    pub(super) fn sheds(&self, uri: &str) -> bool {
        let mut rules = lock(&self.0.shedding);
        let matching = rules.iter_mut().filter(|rule| {
            let uri = uri.to_lowercase();
            let rest = uri.strip_prefix(&rule.path);
            rest.is_some_and(|rest| rest.is_empty() || rest.starts_with(['/', '?', '&']))
        });
        matching
            .max_by_key(|rule| rule.path.len())
            .is_some_and(|rule| {
                let credit = rule.credit + rule.percent;
                rule.credit = credit % 100;
                credit >= 100
            })
    }

    fn replica(&self, pod: &str) -> Option<Arc<Replica>> {
        let mut replicas = self.current_replicas().into_iter();
        replicas.find(|replica| replica.process().pod == pod)
    }
}
