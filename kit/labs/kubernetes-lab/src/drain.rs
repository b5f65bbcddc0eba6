//! Evicts pods, as `kubectl drain` does. That command would retry a blocked eviction forever.

use serde_json::{Value, json};

use crate::api::{Rejection, TOO_MANY_REQUESTS, expect};
use crate::kinds::POD;
use crate::node::NODES;
use crate::objects::{is_ready, name};
use crate::{Cluster, State};

impl Cluster {
    /// Drains the node that has the most pods of a Deployment, and returns the state that follows.
    /// The error is the API server's reason for rejecting an eviction.
    pub fn drain(&self, deployment: &str) -> Result<State, String> {
        let mut state = self.state();
        let pods_on = |state: &State, node: &str| {
            let mut pods = state.deployment(deployment).pods;
            pods.retain(|pod| pod["spec"]["nodeName"] == node);
            Vec::from_iter(pods.into_iter().cloned())
        };
        let node = NODES
            .into_iter()
            .max_by_key(|node| pods_on(&state, node).len());
        let node = node.expect("there are nodes");

        let cordon = json!({"spec": {"unschedulable": true}});
        expect(
            self.plane
                .api
                .patch(&format!("/api/v1/nodes/{node}"), &cordon),
        );

        // A replacement lands on the same node if the scheduler hasn't seen the cordon yet, or if
        // it tolerates that.
        for _ in 0..state.deployment(deployment).pods.len() * 3 {
            let Some(pod) = pods_on(&state, node).pop() else {
                return Ok(state);
            };
            self.evict(&pod).map_err(|rejection| rejection.message)?;
            state = self.state();
        }
        Err("the evicted pods keep coming back to the node".into())
    }

    /// Returns how many of a Deployment's pods can be evicted before any replacement is ready.
    pub fn evict_at_once(&self, deployment: &str) -> usize {
        let state = self.state();
        let _paused = self.plane.kubelet.pause();

        let mut evicted = 0;
        for pod in state
            .deployment(deployment)
            .pods
            .into_iter()
            .filter(|pod| is_ready(pod))
        {
            match self.evict(pod) {
                Ok(()) => evicted += 1,
                Err(rejection) if rejection.status == TOO_MANY_REQUESTS => {}
                Err(rejection) => panic!("evicting a pod failed\n{}", rejection.message),
            }
        }
        evicted
    }

    fn evict(&self, pod: &Value) -> Result<(), Rejection> {
        let eviction =
            json!({"apiVersion": "policy/v1", "kind": "Eviction", "metadata": {"name": name(pod)}});
        let path = format!("{}/eviction", POD.path_of(name(pod)));
        self.plane.api.post(&path, &eviction).map(drop)
    }
}
