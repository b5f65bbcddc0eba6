//! The status that a kubelet reports for a pod.

use std::hash::{DefaultHasher, Hash, Hasher};

use serde_json::{Value, json};

use super::fate::{Crash, Fate};
use super::probe::Probe;
use super::record::Record;
use crate::objects::{text, uid};
use crate::registry::short_name;

/// How often a crashing container has been restarted when it is first reported.
pub(super) const RESTARTS: u32 = 3;

pub(super) fn pod_status(record: &Record) -> Value {
    let fates = || record.containers().map(|(_, fate)| fate);
    let is_mounted = !fates().any(|fate| matches!(fate, Fate::Unmounted(_)));
    let phase = if fates().all(|fate| record.has_ended(fate)) {
        "Failed"
    } else if fates().all(|fate| fate.log().is_some()) {
        "Running"
    } else {
        "Pending"
    };

    let unready = record.containers().filter(|(_, fate)| !fate.is_ready());
    let unready = Vec::from_iter(unready.map(|(container, _)| text(&container["name"])));
    let condition = |name: &str, holds: bool| {
        let status = if holds { "True" } else { "False" };
        json!({"type": name, "status": status, "lastTransitionTime": record.time})
    };
    let readiness = |name: &str| {
        let mut condition = condition(name, unready.is_empty());
        let message = format!("containers with unready status: [{}]", unready.join(" "));
        condition["reason"] = json!((!unready.is_empty()).then_some("ContainersNotReady"));
        condition["message"] = json!((!unready.is_empty()).then_some(message));
        condition
    };

    let containers = record.containers();
    let containers = containers.map(|(container, fate)| container_status(record, container, fate));
    let mut status = json!({
        "phase": phase,
        "hostIP": "127.0.0.1",
        "hostIPs": [{"ip": "127.0.0.1"}],
        "startTime": record.pod["metadata"]["creationTimestamp"],
        "conditions": [
            condition("PodReadyToStartContainers", is_mounted),
            condition("Initialized", true),
            readiness("Ready"),
            readiness("ContainersReady"),
        ],
        "containerStatuses": Vec::from_iter(containers),
    });

    // A pod only gets its network after its volumes.
    if is_mounted {
        status["podIP"] = json!(record.address);
        status["podIPs"] = json!([{"ip": record.address}]);
    }
    status
}

fn container_status(record: &Record, container: &Value, fate: &Fate) -> Value {
    let (name, image) = (text(&container["name"]), text(&container["image"]));
    let container_id = format!("containerd://{}", digest((uid(&record.pod), name)));
    let mut status = json!({
        "name": name,
        "image": image,
        "imageID": "",
        "ready": fate.is_ready(),
        "started": false,
        "restartCount": 0,
    });

    if fate.log().is_some() {
        let repository = short_name(image).split(':').next().unwrap_or_default();
        let image_digest = digest(short_name(image));
        status["imageID"] = json!(format!(
            "docker.io/library/{repository}@sha256:{image_digest}"
        ));
        status["containerID"] = json!(container_id);
    }

    let waiting =
        |reason: &str, message: &str| json!({"waiting": {"reason": reason, "message": message}});
    let terminated = |crash: &Crash| {
        let mut terminated = termination(crash);
        terminated["containerID"] = json!(container_id);
        terminated["startedAt"] = json!(record.time);
        terminated["finishedAt"] = json!(record.time);
        json!({"terminated": terminated})
    };
    status["state"] = match fate {
        Fate::Unmounted(_) => waiting("ContainerCreating", ""),
        Fate::ImageNotFound if container["imagePullPolicy"] == "Never" => {
            waiting("ErrImageNeverPull", &never_pulled(image))
        }
        Fate::ImageNotFound => waiting(
            "ImagePullBackOff",
            &format!("Back-off pulling image {image:?}"),
        ),
        Fate::Misconfigured(error) => waiting("CreateContainerConfigError", error),
        Fate::Crashing { crash, .. } if record.has_ended(fate) => terminated(crash),
        Fate::Crashing { crash, .. } => {
            status["lastState"] = terminated(crash);
            status["restartCount"] = json!(RESTARTS);

            let pod = record.full_name();
            let message = format!("back-off 40s restarting failed container={name} pod={pod}");
            waiting("CrashLoopBackOff", &message)
        }
        Fate::Running { unready, .. } => {
            status["started"] = json!(unready.as_ref().is_none_or(|it| it.probe != Probe::Startup));
            json!({"running": {"startedAt": record.time}})
        }
    };
    status
}

fn termination(crash: &Crash) -> Value {
    match crash {
        Crash::NoProgram(error) => {
            json!({"exitCode": 128, "reason": "StartError", "message": error})
        }
        Crash::Exited => json!({"exitCode": 1, "reason": "Error"}),
        Crash::OutOfMemory => json!({"exitCode": 137, "reason": "OOMKilled"}),
        // The program handles SIGTERM.
        Crash::Unhealthy(_) => json!({"exitCode": 0, "reason": "Completed"}),
    }
}

pub(super) fn never_pulled(image: &str) -> String {
    format!("Container image {image:?} is not present with pull policy of Never")
}

/// Returns 64 hexadecimal digits that depend on `seed`.
fn digest(seed: impl Hash) -> String {
    let mut hasher = DefaultHasher::new();
    let mut digits = String::new();
    for _ in 0..4 {
        seed.hash(&mut hasher);
        digits += &format!("{:016x}", hasher.finish());
    }
    digits
}
