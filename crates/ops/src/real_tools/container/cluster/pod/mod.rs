//! Reads the pods' status and the namespace's warnings, to say why a pod won't run as soon as that is known.

#[cfg(test)]
mod tests;

use backlings_base::text::mentions_any;
use serde::Deserialize;

use crate::real_tools::container::build_output::is_unknown_image;
use crate::real_tools::container::fault::Fault;
use crate::real_tools::container::lifecycle::cause_in_image;

/// The reasons for which a container waits until someone changes the manifest.
const WONT_START: [&str; 4] = [
    "CreateContainerConfigError",
    "CreateContainerError",
    "InvalidImageName",
    "RunContainerError",
];

const PULL_FAILED: [&str; 3] = ["ErrImageNeverPull", "ErrImagePull", "ImagePullBackOff"];

/// The reasons of the warnings that waiting won't resolve, each with the lowercase words that show it.
const FINAL_WARNINGS: [(&str, &[&str]); 4] = [
    ("FailedCreate", &["forbidden", "invalid"]),
    ("FailedMount", &["not found", "non-existent"]),
    (
        "FailedScheduling",
        &["insufficient", "didn't match", "\" not found"],
    ),
    ("ProvisioningFailed", &["not found", "only support"]),
];

/// Lowercase words of the errors that a new namespace has until its controllers have caught up.
const TRANSIENT: [&str; 3] = [
    "failed to sync",
    "kube-root-ca.crt",
    "serviceaccount \"default\"",
];

#[derive(Debug, Default, Deserialize)]
#[serde(default)]
pub(super) struct Pod {
    pub(super) metadata: Metadata,
    spec: Spec,
    status: Status,
}

#[derive(Debug, Default, Deserialize)]
#[serde(default)]
pub(super) struct Metadata {
    name: String,
    pub(super) uid: String,
}

#[derive(Debug, Default, Deserialize)]
#[serde(default, rename_all = "camelCase")]
struct Spec {
    containers: Vec<Container>,
    init_containers: Vec<Container>,
}

#[derive(Debug, Default, Deserialize)]
#[serde(default, rename_all = "camelCase")]
struct Container {
    name: String,
    image: String,
    image_pull_policy: String,
}

#[derive(Debug, Default, Deserialize)]
#[serde(default, rename_all = "camelCase")]
struct Status {
    phase: String,
    container_statuses: Vec<ContainerStatus>,
    init_container_statuses: Vec<ContainerStatus>,
}

#[derive(Debug, Default, Deserialize)]
#[serde(default, rename_all = "camelCase")]
struct ContainerStatus {
    name: String,
    ready: bool,
    state: State,
    last_state: State,
}

#[derive(Debug, Default, Deserialize)]
#[serde(default)]
struct State {
    waiting: Option<Cause>,
    terminated: Option<Cause>,
}

/// Why a container is waiting or has terminated.
#[derive(Debug, Default, Deserialize)]
#[serde(default, rename_all = "camelCase")]
struct Cause {
    reason: String,
    message: String,
    exit_code: i32,
}

/// An event of the type `Warning`.
#[derive(Debug, Default, Deserialize)]
#[serde(default, rename_all = "camelCase")]
pub(super) struct Warning {
    reason: String,
    message: String,
    /// The scheduler's events have none. They come before the kubelet's, so they sort correctly.
    pub(super) last_timestamp: Option<String>,
}

/// A container whose log may explain a fault.
#[derive(Debug, PartialEq, Eq)]
pub(super) struct LogSource {
    pub(super) pod: String,
    pub(super) container: String,
    /// Whether the container has been restarted since.
    pub(super) is_previous: bool,
}

/// Why a pod doesn't work.
#[derive(Debug, PartialEq, Eq)]
pub(super) enum Problem {
    /// The manifest or the image is at fault.
    Fault(Fault, Option<LogSource>),
    /// The cluster is.
    Cluster(String),
}

/// The pods of a namespace and its warnings, oldest first.
pub(super) struct Observation<'a> {
    pub(super) pods: Vec<Pod>,
    pub(super) warnings: Vec<Warning>,
    /// The name of the image that has been loaded into the nodes.
    pub(super) image: &'a str,
}

impl Observation<'_> {
    pub(super) fn is_ready(&self) -> bool {
        !self.pods.is_empty() && self.pods.iter().all(Pod::is_ready)
    }

    /// Returns a problem that waiting won't resolve.
    pub(super) fn problem(&self) -> Option<Problem> {
        for pod in &self.pods {
            if let Some(problem) = self.problem_of(pod) {
                return Some(problem);
            }
        }
        if self.is_ready() {
            return None;
        }

        let warning = self.warnings.iter().find(|warning| warning.is_final())?;
        let what = format!("The pod can't start. {}", warning.describe());
        Some(Problem::Fault(Fault::new(what), None))
    }

    fn problem_of(&self, pod: &Pod) -> Option<Problem> {
        for status in &pod.status.init_container_statuses {
            let has_failed = status.ending().is_some_and(|it| it.exit_code != 0);
            let problem = if has_failed {
                self.crash(pod, status)
            } else {
                self.failure_to_start(pod, status)
            };
            if problem.is_some() {
                return problem;
            }
        }

        pod.status.container_statuses.iter().find_map(|status| {
            let crash = self.crash(pod, status);
            crash.or_else(|| self.failure_to_start(pod, status))
        })
    }

    fn crash(&self, pod: &Pod, status: &ContainerStatus) -> Option<Problem> {
        let ending = status.ending()?;
        let name = &status.name;

        let fault = match (ending.reason.as_str(), self.failed_liveness_probe()) {
            ("OOMKilled", _) => Fault::new(format!(
                "OOMKilled: the container {name} was killed, because it exceeded its memory limit."
            )),
            ("StartError", _) => Fault::new(format!(
                "StartError: the container {name} couldn't start: {}",
                cause_in_image(&ending.message).unwrap_or(&ending.message)
            )),
            (_, Some(probe)) => Fault::new(format!("The container {name} has stopped."))
                .with_event(&probe.message)
                .with_exit_status(ending.exit_code),
            _ => Fault::new(format!("The container {name} exited."))
                .with_exit_status(ending.exit_code),
        };

        // For a container that is waiting to be restarted, kubectl shows the last log by default.
        let is_running = status.state.terminated.is_none() && status.state.waiting.is_none();
        Some(Problem::Fault(fault, Some(pod.log(name, is_running))))
    }

    fn failed_liveness_probe(&self) -> Option<&Warning> {
        let is_probe = |it: &&Warning| mentions_any(&it.message, &["liveness probe failed"]);
        self.warnings.iter().rfind(is_probe)
    }

    fn failure_to_start(&self, pod: &Pod, status: &ContainerStatus) -> Option<Problem> {
        let Cause {
            reason, message, ..
        } = status.state.waiting.as_ref()?;
        let fault = |what: String| Some(Problem::Fault(Fault::new(what), None));

        if WONT_START.contains(&reason.as_str()) && !mentions_any(message, &TRANSIENT) {
            return fault(format!("{reason}: {message}"));
        }
        if !PULL_FAILED.contains(&reason.as_str()) {
            return None;
        }

        let mut containers = pod.spec.containers.iter().chain(&pod.spec.init_containers);
        let container = containers.find(|container| container.name == status.name)?;
        let is_loaded = container.image == self.image;
        if is_loaded && container.image_pull_policy == "Always" {
            fault(format!(
                "{reason}: with `imagePullPolicy: Always`, the node ignores the image that was \
                 loaded into it, and asks a registry that doesn't have it."
            ))
        } else if !is_loaded && (is_unknown_image(message) || reason == "ErrImageNeverPull") {
            fault(format!("{reason}: {message}"))
        } else {
            let what = format!("the node couldn't get an image. {reason}: {message}");
            Some(Problem::Cluster(what))
        }
    }

    /// Returns what the pod is doing, for the status line.
    pub(super) fn activity(&self) -> &str {
        let Some(pod) = self.pods.first() else {
            return "not created yet";
        };

        let mut statuses = pod.status.container_statuses.iter();
        match statuses.find_map(|status| status.state.waiting.as_ref()) {
            Some(waiting) => &waiting.reason,
            None if pod.status.phase == "Running" => "running, but not ready",
            None => &pod.status.phase,
        }
    }

    /// Explains why the pod still isn't ready after `seconds`.
    pub(super) fn timeout(&self, seconds: u64) -> Problem {
        const ABOUT_THE_MANIFEST: [&str; 3] = ["FailedMount", "FailedPostStartHook", "Unhealthy"];

        let warning = self.warnings.last();
        let is_running = self.pods.iter().any(|pod| pod.status.phase == "Running");
        let is_fault =
            is_running || warning.is_some_and(|it| ABOUT_THE_MANIFEST.contains(&&*it.reason));

        let reason =
            warning.map_or_else(|| format!("It is {}.", self.activity()), Warning::describe);
        if is_fault {
            let what = format!("The pod wasn't ready within {seconds} s. {reason}");
            Problem::Fault(Fault::new(what), self.service_log())
        } else {
            Problem::Cluster(format!(
                "the cluster didn't start the pod within {seconds} s. {reason}"
            ))
        }
    }

    /// Returns the container that runs the learner's service.
    pub(super) fn service_log(&self) -> Option<LogSource> {
        let pod = self.pods.first()?;
        Some(pod.log(&pod.spec.containers.first()?.name, false))
    }
}

impl Pod {
    fn is_ready(&self) -> bool {
        let statuses = &self.status.container_statuses;
        !statuses.is_empty() && statuses.iter().all(|status| status.ready)
    }

    fn log(&self, container: &str, is_previous: bool) -> LogSource {
        LogSource {
            pod: self.metadata.name.clone(),
            container: container.into(),
            is_previous,
        }
    }
}

impl ContainerStatus {
    /// Returns how the container ended, even if it has been restarted since.
    fn ending(&self) -> Option<&Cause> {
        let last_ending = self.last_state.terminated.as_ref();
        self.state.terminated.as_ref().or(last_ending)
    }
}

impl Warning {
    fn is_final(&self) -> bool {
        let matches = |(reason, signs): &(&str, &[&str])| {
            self.reason == *reason && mentions_any(&self.message, signs)
        };
        FINAL_WARNINGS.iter().any(matches) && !mentions_any(&self.message, &TRANSIENT)
    }

    fn describe(&self) -> String {
        // After its first sentence, the scheduler only says why each of its remedies wouldn't help.
        let message = match self.message.split_once(". ") {
            Some((first, _)) if self.reason == "FailedScheduling" => first,
            _ => &self.message,
        };
        format!("{}: {message}", self.reason)
    }
}
