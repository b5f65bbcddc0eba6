mod cluster;
mod dependencies;
mod evidence;
mod incident;

use std::time::Duration;

use crate::{Pod, Simulation, Spec};

const fn ms(millis: u64) -> Duration {
    Duration::from_millis(millis)
}

/// Deploys a service that does nothing, and returns its pod.
async fn idle_pod(sim: &Simulation) -> Pod {
    let (sender, mut pods) = tokio::sync::mpsc::unbounded_channel();
    let spec = Spec {
        serves_http: false,
        ..Spec::new("idle")
    };
    let main = move |pod: Pod| {
        sender.send(pod.clone()).ok();
        async move { pod.sigterm().await }
    };
    sim.deploy(spec, main).await;
    pods.recv().await.unwrap()
}
