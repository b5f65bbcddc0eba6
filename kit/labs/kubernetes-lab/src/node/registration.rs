//! The Node objects.

use serde_json::{Value, json};

use super::record::now;
use crate::api::{Api, CONFLICT, expect, expect_unless};

pub(crate) const NODES: [&str; 3] = ["node-1", "node-2", "node-3"];

/// Creates the nodes if they are new, and tells the API server the port that has their logs.
pub(super) fn register(api: &Api, port: u16) {
    let version = expect(api.get("/version"))["gitVersion"].take();

    for (name, zone) in NODES.into_iter().zip(["a", "b", "c"]) {
        let labels = json!({
            "kubernetes.io/hostname": name,
            "kubernetes.io/os": "linux",
            "topology.kubernetes.io/zone": zone,
        });
        let node = json!({"metadata": {"name": name, "labels": labels}});
        expect_unless(CONFLICT, api.post("/api/v1/nodes", &node));

        let status = json!({"status": status(port, &version)});
        expect(api.patch(&format!("/api/v1/nodes/{name}/status"), &status));
    }
}

fn status(port: u16, version: &Value) -> Value {
    let resources = json!({"cpu": "2", "memory": "4Gi", "ephemeral-storage": "50Gi", "pods": "80"});
    json!({
        "capacity": resources,
        "allocatable": resources,
        "addresses": [{"type": "InternalIP", "address": "127.0.0.1"}],
        "daemonEndpoints": {"kubeletEndpoint": {"Port": port}},
        "nodeInfo": {"kubeletVersion": version, "operatingSystem": "linux"},
        "conditions": [{
            "type": "Ready",
            "status": "True",
            "reason": "KubeletReady",
            "message": "kubelet is posting ready status",
            "lastHeartbeatTime": now(),
            "lastTransitionTime": now(),
        }],
    })
}
