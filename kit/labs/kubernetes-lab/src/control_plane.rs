//! Connects to the control plane, and empties it between scenarios.

use std::sync::Arc;

use serde_json::json;
use tool_runner::Tool;

use crate::api::{Api, NOT_FOUND, expect, expect_unless};
use crate::kinds::{
    CONFIG_MAP, DEPLOYMENT, ENDPOINT_SLICE, Kind, POD, ROLE_BINDING, SERVICE, SERVICE_ACCOUNT,
    UNJUDGED, WRITABLE,
};
use crate::node::{Kubelet, NODES};
use crate::objects::{items, name};
use crate::settle::wait_for;
use crate::{access, kubectl};

const URL_VARIABLE: &str = "BACKLINGS_KUBERNETES_URL";

/// The objects that belong to the namespace, and not to a scenario.
const PERMANENT: [(Kind, &str); 4] = [
    (CONFIG_MAP, "kube-root-ca.crt"),
    (ROLE_BINDING, access::LEARNER_BINDING),
    (SERVICE, "kubernetes"),
    (SERVICE_ACCOUNT, "default"),
];

pub(crate) struct ControlPlane {
    /// An administrator's client.
    pub api: Arc<Api>,
    pub kubelet: Arc<Kubelet>,
    /// kubectl, with the learner's account.
    pub kubectl: Tool,
}

impl ControlPlane {
    pub fn connect() -> Self {
        let Some(api) = Api::from_url(&tool_runner::variable(URL_VARIABLE)) else {
            panic!("{URL_VARIABLE} isn't a lab's cluster. Use `backlings run`, which starts one.");
        };
        let api = Arc::new(api);

        let token = access::learner_token(&api);
        let kubectl = Tool::from_env("kubectl", "BACKLINGS_KUBECTL");
        let plane = Self {
            kubelet: Kubelet::start(api.clone()),
            kubectl: kubectl::configure(kubectl, api.port, &token),
            api,
        };

        // Pods can't be created or started without these.
        for (kind, name) in PERMANENT {
            wait_for(name, || plane.api.get(&kind.path_of(name)).ok());
        }
        plane.uncordon();
        plane.wait_for_scheduler(&NODES);
        plane
    }

    /// Removes what the previous scenario left behind, which may be from another process.
    pub fn reset(&self) {
        for kind in WRITABLE {
            let permanent = PERMANENT.iter().find(|(it, _)| *it == kind);
            let kept = permanent.map(|(_, name)| format!("?fieldSelector=metadata.name!={name}"));
            expect(self.api.delete(&(kind.path() + &kept.unwrap_or_default())));
        }

        // A controller that hasn't noticed yet can replace an object, which the garbage collector
        // then deletes. Deleting them here too is faster.
        wait_for("the previous scenario to be deleted", || {
            let mut left = [&[DEPLOYMENT], &UNJUDGED[..]].concat();
            left.retain(|kind| !self.api.list(*kind).is_empty());
            for kind in &left {
                let path = format!("{}?gracePeriodSeconds=0", kind.path());
                expect_unless(NOT_FOUND, self.api.delete(&path));
            }

            let slices = self.api.list(ENDPOINT_SLICE);
            (left.is_empty() && slices.iter().all(|it| name(it) == "kubernetes")).then_some(())
        });

        self.uncordon();
    }

    fn uncordon(&self) {
        let nodes = expect(self.api.get("/api/v1/nodes"));
        for node in items(&nodes["items"]) {
            if node["spec"]["unschedulable"].is_null() && node["spec"]["taints"].is_null() {
                continue;
            }

            let patch = json!({"spec": {"unschedulable": null, "taints": null}});
            expect(
                self.api
                    .patch(&format!("/api/v1/nodes/{}", name(node)), &patch),
            );
            self.wait_for_scheduler(&[name(node)]);
        }
    }

    /// Waits until the scheduler uses these nodes, by giving it a pod for each.
    fn wait_for_scheduler(&self, nodes: &[&str]) {
        let pods = POD.path_in("kube-system");
        for node in nodes {
            let pod = json!({
                "metadata": {"generateName": "marker-"},
                "spec": {
                    "nodeSelector": {"kubernetes.io/hostname": node},
                    "containers": [{"name": "marker", "image": "marker"}],
                },
            });
            let pod = wait_for("a service account", || self.api.post(&pods, &pod).ok());

            let path = format!("{pods}/{}", name(&pod));
            wait_for("the scheduler", || {
                let is_bound = expect(self.api.get(&path))["spec"]["nodeName"].is_string();
                is_bound.then_some(())
            });
        }
        expect(self.api.delete(&format!("{pods}?gracePeriodSeconds=0")));
    }
}
