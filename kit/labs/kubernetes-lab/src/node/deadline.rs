//! Skips the wait for a failed rollout's progress deadline.
//!
//! A short deadline would also expire during a good rollout on a busy machine. Instead, the last
//! progress is backdated once a new pod has failed, and the real controller draws the conclusion.

use serde_json::{Value, json};

use crate::api::Api;
use crate::kinds::{DEPLOYMENT, REPLICA_SET};
use crate::objects::{
    condition, is_observed, is_owned_by, is_ready, is_reported, name, newest_replica_set,
};

const LONG_AGO: &str = "2000-01-01T00:00:00Z";

pub(super) fn expire_failed_rollouts(api: &Api, pods: &[Value]) {
    let failed = Vec::from_iter(pods.iter().filter(|pod| is_reported(pod) && !is_ready(pod)));
    if failed.is_empty() {
        return;
    }

    let mut deployments = api.list(DEPLOYMENT);
    deployments.retain(is_rolling_out);
    if deployments.is_empty() {
        return;
    }

    let replica_sets = api.list(REPLICA_SET);
    for deployment in &deployments {
        let newest = newest_replica_set(deployment, &replica_sets);
        if !newest.is_some_and(|newest| failed.iter().any(|pod| is_owned_by(pod, newest))) {
            continue;
        }

        // If the Deployment has changed in the meantime, this fails, and the change causes another look.
        let patch = json!({
            "metadata": {"resourceVersion": deployment["metadata"]["resourceVersion"]},
            "status": {"conditions": [{"type": "Progressing", "lastUpdateTime": LONG_AGO}]},
        });
        let path = format!("{}/status", DEPLOYMENT.path_of(name(deployment)));
        api.patch(&path, &patch).ok();
    }
}

fn is_rolling_out(deployment: &Value) -> bool {
    let progress = condition(deployment, "Progressing");
    is_observed(deployment)
        && progress["status"] == "True"
        && progress["reason"] != "NewReplicaSetAvailable"
        && progress["lastUpdateTime"] != LONG_AGO
}
