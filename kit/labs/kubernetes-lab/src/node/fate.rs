//! Decides what would happen to a container on a real node.

use clustersim::{Container, LaunchError, Missing, Pod, insufficient_memory_limit};
use serde_json::Value;

use super::probe::{Failure, Probe, Target, not_in_image};
use crate::NAMESPACE;
use crate::objects::{items, text};
use crate::registry::{self, Health, Image};

/// The state that a container ends up in.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(super) enum Fate {
    /// A volume has no source. Contains the kubelet's error.
    Unmounted(String),
    ImageNotFound,
    /// The kubelet can't put the container's configuration together. Contains its error.
    Misconfigured(String),
    /// The container ends each time that it is started.
    Crashing {
        crash: Crash,
        log: Vec<String>,
    },
    Running {
        /// The probe that keeps the container from being ready.
        unready: Option<Failure>,
        /// A liveness probe that can't be sent, and so has no effect.
        ignored: Option<Failure>,
        log: Vec<String>,
    },
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub(super) enum Crash {
    /// The image doesn't have the container's `command`. Contains the runtime's error.
    NoProgram(String),
    Exited,
    OutOfMemory,
    /// The kubelet stops the container because of a probe.
    Unhealthy(Failure),
}

impl Fate {
    /// `sources` are the namespace's ConfigMaps and Secrets.
    pub fn of(pod: &Value, container: &Value, sources: &[Value], address: &str) -> Self {
        if !items(&pod["spec"]["initContainers"]).is_empty() {
            return Self::Misconfigured("the lab's nodes don't support init containers".into());
        }

        let launched = Pod::new(&pod["spec"], sources).launch(container, registry::USER);
        let image = registry::pull(text(&container["image"]));

        match (launched, image) {
            (Err(LaunchError::Mount { volume, missing }), _) => Self::Unmounted(format!(
                "MountVolume.SetUp failed for volume {volume:?} : {}",
                describe(&missing)
            )),
            (_, None) => Self::ImageNotFound,
            (Err(LaunchError::Environment(missing)), _) => Self::Misconfigured(describe(&missing)),
            (Err(LaunchError::RunsAsRoot), _) => {
                Self::Misconfigured("container's runAsUser breaks non-root policy".into())
            }
            (Ok(launched), Some(image)) => Self::of_program(container, &launched, image, address),
        }
    }

    fn of_program(container: &Value, launched: &Container, image: &Image, address: &str) -> Self {
        let crashing = |crash, log| Self::Crashing { crash, log };

        let command = items(&container["command"]).iter().map(text);
        let mut arguments = command
            .clone()
            .skip(1)
            .chain(items(&container["args"]).iter().map(text));
        if let Some(program) = command.clone().next()
            && program.rsplit('/').next() != Some(image.program())
        {
            return crashing(Crash::NoProgram(not_in_image(program)), Vec::new());
        }
        if let Some(argument) = arguments.next() {
            return crashing(
                Crash::Exited,
                vec![format!("FATAL unknown argument {argument:?}")],
            );
        }

        if insufficient_memory_limit(container, image.memory).is_some() {
            return crashing(Crash::OutOfMemory, image.first_lines());
        }

        let behavior = image.run(launched);
        let mut log = behavior.log;
        if behavior.health == Health::Exited {
            return crashing(Crash::Exited, log);
        }

        let target = Target {
            container,
            image,
            health: behavior.health,
            address,
        };
        // Until the startup probe has succeeded, the other probes don't run.
        let fatal = Probe::Startup
            .failure(&target)
            .or(Probe::Liveness.failure(&target));
        let (unready, ignored) = match fatal {
            Some(failure) if !failure.is_invalid => {
                log.push("INFO received SIGTERM, shutting down".into());
                return crashing(Crash::Unhealthy(failure), log);
            }
            Some(failure) if failure.probe == Probe::Startup => (Some(failure), None),
            ignored => (Probe::Readiness.failure(&target), ignored),
        };
        Self::Running {
            unready,
            ignored,
            log,
        }
    }

    pub fn is_ready(&self) -> bool {
        matches!(self, Self::Running { unready: None, .. })
    }

    /// Returns the container's log, if it has ever been started.
    pub fn log(&self) -> Option<&[String]> {
        match self {
            Self::Crashing { log, .. } | Self::Running { log, .. } => Some(log),
            Self::Unmounted(_) | Self::ImageNotFound | Self::Misconfigured(_) => None,
        }
    }
}

fn describe(missing: &Missing) -> String {
    match missing {
        Missing::Object { kind, name } => format!("{} {name:?} not found", kind.to_lowercase()),
        Missing::Key { kind, name, key } => {
            format!("couldn't find key {key} in {kind} {NAMESPACE}/{name}")
        }
    }
}
