//! The events that a kubelet records about a pod's containers.

use serde_json::{Value, json};

use super::fate::{Crash, Fate};
use super::record::Record;
use super::status::{RESTARTS, never_pulled};
use crate::NAMESPACE;
use crate::objects::{name, text, uid};
use crate::registry::{has_repository, short_name};

/// How often something has happened that the kubelet keeps trying.
const ATTEMPTS: u32 = RESTARTS + 1;

pub(super) struct Event {
    pub is_warning: bool,
    pub reason: &'static str,
    pub message: String,
    count: u32,
}

fn normal(reason: &'static str, count: u32, message: String) -> Event {
    Event {
        is_warning: false,
        reason,
        message,
        count,
    }
}

fn warning(reason: &'static str, message: String) -> Event {
    Event {
        is_warning: true,
        ..normal(reason, ATTEMPTS, message)
    }
}

/// Returns a container's events, oldest first.
pub(super) fn events(record: &Record, container: &Value, fate: &Fate) -> Vec<Event> {
    let (name, image) = (text(&container["name"]), text(&container["image"]));
    let start = |count| {
        vec![
            normal(
                "Pulled",
                count,
                format!("Container image {image:?} already present on machine"),
            ),
            normal("Created", count, format!("Created container: {name}")),
            normal("Started", count, format!("Started container {name}")),
        ]
    };

    match fate {
        Fate::Unmounted(error) => vec![warning("FailedMount", error.clone())],
        Fate::ImageNotFound if container["imagePullPolicy"] == "Never" => vec![
            warning("ErrImageNeverPull", never_pulled(image)),
            warning("Failed", "Error: ErrImageNeverPull".into()),
        ],
        Fate::ImageNotFound => failed_pull(image),
        Fate::Misconfigured(error) => {
            let mut events = start(ATTEMPTS);
            events.truncate(1);
            events.push(warning("Failed", format!("Error: {error}")));
            events
        }
        Fate::Crashing { crash, .. } => {
            let mut events = start(ATTEMPTS);
            match crash {
                Crash::NoProgram(error) => events[2] = warning("Failed", format!("Error: {error}")),
                Crash::Unhealthy(failure) => {
                    let probe = format!("{:?}", failure.probe).to_lowercase();
                    let message =
                        format!("Container {name} failed {probe} probe, will be restarted");
                    events.push(warning("Unhealthy", failure.message()));
                    events.push(normal("Killing", ATTEMPTS, message));
                }
                Crash::Exited | Crash::OutOfMemory => {}
            }

            if record.has_ended(fate) {
                events.iter_mut().for_each(|event| event.count = 1);
                return events;
            }

            let pod = record.full_name();
            let message = format!("Back-off restarting failed container {name} in pod {pod}");
            events.push(warning("BackOff", message));
            events
        }
        Fate::Running {
            unready, ignored, ..
        } => {
            let mut events = start(1);
            let failures = unready.iter().chain(ignored);
            events.extend(failures.map(|it| warning("Unhealthy", it.message())));
            events
        }
    }
}

fn failed_pull(image: &str) -> Vec<Event> {
    let name = short_name(image);
    let prefix = if name.contains('/') {
        ""
    } else {
        "docker.io/library/"
    };
    let tag = if name.contains(':') { "" } else { ":latest" };
    let reference = format!("{prefix}{name}{tag}");
    let mut error = format!(
        "Failed to pull image {image:?}: rpc error: code = NotFound desc = failed to pull and unpack \
         image {reference:?}: failed to resolve reference {reference:?}: {reference}: not found"
    );
    if !has_repository(image) {
        error +=
            ". This lab has no network access, and only has its own images, such as admin:3.1.";
    }

    vec![
        normal("Pulling", ATTEMPTS, format!("Pulling image {image:?}")),
        warning("Failed", error),
        warning("Failed", "Error: ErrImagePull".into()),
        normal(
            "BackOff",
            ATTEMPTS,
            format!("Back-off pulling image {image:?}"),
        ),
        warning("Failed", "Error: ImagePullBackOff".into()),
    ]
}

impl Event {
    /// Returns the API object. kubectl lists the events of one second by name, so `sequence` must grow.
    pub fn object(&self, record: &Record, container: &Value, sequence: u128) -> Value {
        let (pod, node) = (name(&record.pod), &record.pod["spec"]["nodeName"]);
        json!({
            "metadata": {"name": format!("{pod}.{sequence:x}")},
            "involvedObject": {
                "apiVersion": "v1",
                "kind": "Pod",
                "namespace": NAMESPACE,
                "name": pod,
                "uid": uid(&record.pod),
                "fieldPath": format!("spec.containers{{{}}}", text(&container["name"])),
            },
            "type": if self.is_warning { "Warning" } else { "Normal" },
            "reason": self.reason,
            "message": self.message,
            "count": self.count,
            "firstTimestamp": record.time,
            "lastTimestamp": record.time,
            "source": {"component": "kubelet", "host": node},
            "reportingComponent": "kubelet",
            "reportingInstance": node,
        })
    }
}
