//! Starts the program from the Deployment's pod template, and explains why that fails.

use serde_json::Value;
use sim_common::{limitation, note};

use crate::field::Field;
use crate::limit::unsupported;
use crate::pod::{Container, LaunchError, Missing, Pod, insufficient_memory_limit};
use crate::quantity::milli;
use crate::workload::{image, runs_shop};
use crate::{Manifests, Program};

impl Manifests {
    /// Starts the Deployment's container. The error explains why it cannot run.
    pub fn launch(&self, program: &Program) -> Result<Container, String> {
        let (pod, container) = (self.pod()?, self.container()?);
        pull(&container, program)?;
        check_sizes(&pod).inspect_err(|error| self.blame(error))?;
        self.check_volumes(&pod)?;
        let account = pod.at("serviceAccountName").text();
        if !["", "default"].contains(&account) && self.named("ServiceAccount", account).is_err() {
            return Err(format!("serviceaccount {account:?} not found"));
        }
        let class = pod.at("priorityClassName").text();
        let is_class =
            |each: &Value| each["kind"] == "PriorityClass" && each["metadata"]["name"] == class;
        if !class.is_empty()
            && !class.starts_with("system-")
            && !self.objects().iter().any(is_class)
        {
            return Err(format!("no PriorityClass with name {class} was found"));
        }

        let sources = ["ConfigMap", "Secret", "PersistentVolumeClaim"].map(|kind| self.all(kind));
        let launcher = Pod::new(pod.value, sources.iter().flatten().map(|it| it.value));
        let explain = |error| self.explain(error);
        self.start_others(&launcher, &pod, &container)?;

        // If there are several mistakes, they are reported in this order.
        launcher.user(&container, program.user).map_err(explain)?;
        if let Some(limit) = insufficient_memory_limit(container.value, program.memory) {
            return Err(format!(
                "OOMKilled: the program needs {} bytes, but its limit is {limit} bytes",
                program.memory
            ));
        }
        launcher.environment(&container).map_err(explain)?;
        launcher
            .launch(container.value, program.user)
            .map_err(explain)
    }

    /// Checks the settings of volumes that the API server accepts, but the kubelet doesn't.
    fn check_volumes(&self, pod: &Field) -> Result<(), String> {
        for volume in pod.at("volumes").items() {
            let medium = volume.at("emptyDir.medium").text();
            if !["", "Memory"].contains(&medium) && !medium.starts_with("HugePages") {
                return Err(format!(
                    "FailedMount: unknown storage medium {medium:?}; write \"Memory\", or leave \
                     `medium` out to use the node's disk"
                ));
            }

            let source = volume.at("configMap");
            let Ok(map) = self.named("ConfigMap", source.at("name").text()) else {
                continue;
            };
            for item in source.at("items").items() {
                let key = item.at("key").text();
                let is_missing =
                    map.value["data"][key].is_null() && map.value["binaryData"][key].is_null();
                if is_missing && !source.at("optional").is_true() {
                    return Err(format!(
                        "FailedMount: configmap references non-existent config key: {key}"
                    ));
                }
            }
        }
        Ok(())
    }

    /// Checks what can be known about init containers and sidecars without running them.
    fn start_others(&self, launcher: &Pod, pod: &Field, main: &Field) -> Result<(), String> {
        let mut others = [
            pod.at("initContainers").items(),
            pod.at("containers").items(),
        ]
        .concat();
        others.retain(|each| each.path != main.path);
        for other in others {
            let name = other.at("name").text();
            if runs_shop(&other) && starts_shop(&other, &[]) {
                return Err(format!(
                    "the container {name:?} starts a second server, which either never exits or \
                     finds its port in use"
                ));
            }
            let explain = |error| self.explain(error);
            launcher.environment(&other).map_err(explain)?;
            launcher.mount(&other).map_err(explain)?;
            note::ignored(format!(
                "what the container {name:?} does, and assumes that it succeeds"
            ));
        }
        Ok(())
    }

    fn explain(&self, error: LaunchError) -> String {
        let (reason, missing) = match error {
            LaunchError::RunsAsRoot => {
                return "CreateContainerConfigError: container has runAsNonRoot and would run as root".into();
            }
            LaunchError::Environment(missing) => ("CreateContainerConfigError", missing),
            LaunchError::Mount { missing, .. } => match missing {
                Missing::Object {
                    kind: "PersistentVolumeClaim",
                    ..
                } => ("FailedScheduling", missing),
                _ => ("FailedMount", missing),
            },
        };

        let why = match missing {
            Missing::Object { kind: "Secret", .. } if self.has_secret_operator() => {
                limitation::message(
                    "Secrets that an operator creates",
                    "Replace the custom resource with a plain Secret.",
                )
            }
            Missing::Object { kind, name } => self.not_found(kind, &name),
            Missing::Key { kind, name, key } => format!("couldn't find key {key} in {kind} {name}"),
        };
        format!("{reason}: {why}")
    }

    fn has_secret_operator(&self) -> bool {
        !self.all("ExternalSecret").is_empty() || !self.all("SealedSecret").is_empty()
    }
}

/// Rejects a size such as `64m`. The API server only warns about it, but it is never intended.
fn check_sizes(pod: &Field) -> Result<(), String> {
    let volumes = pod.at("volumes").items();
    let mut sizes = Vec::from_iter(volumes.iter().map(|it| it.at("emptyDir.sizeLimit")));
    for container in [
        pod.at("containers").items(),
        pod.at("initContainers").items(),
    ]
    .concat()
    {
        // A missing request is a copy of the limit, so the limit comes first.
        for bound in ["resources.limits", "resources.requests"] {
            sizes.extend(["memory", "ephemeral-storage"].map(|key| container.at(bound).at(key)));
        }
    }

    for size in sizes {
        // kubectl prints a large size with a fraction, such as 1.1Gi, in thousandths too.
        if let Some(number) = size.text().strip_suffix('m')
            && let Some(thousandths @ 1..100_000) = milli(&size)
        {
            return Err(format!(
                "{}: {number}m is {} bytes, because the suffix `m` means thousandths; write \
                 {number}Mi for mebibytes",
                size.path,
                thousandths as f64 / 1e3
            ));
        }
    }
    Ok(())
}

fn pull(container: &Field, program: &Program) -> Result<(), String> {
    let image = image(container);
    if image != program.image {
        return Err(format!(
            "ErrImagePull: expected the image {:?}, got {image:?}",
            program.image
        ));
    }
    if container.at("imagePullPolicy").text() == "Always" {
        return Err(format!(
            "ErrImagePull: imagePullPolicy is Always, but {image:?} exists only on the nodes, \
             not in a registry"
        ));
    }
    if !starts_shop(container, &[]) {
        return unsupported(
            "a custom `command` or `args` for the application",
            "Remove them, because the image's entrypoint already starts it.",
        );
    }
    if container.has("lifecycle.postStart.exec") {
        return unsupported("`postStart` commands", "Remove the hook.");
    }
    Ok(())
}

/// Returns whether the `command` and `args` of a container or probe run the shop's binary with
/// exactly these arguments.
pub(crate) fn starts_shop(of: &Field, arguments: &[&str]) -> bool {
    let words = [of.at("command").items(), of.at("args").items()].concat();
    let words: Vec<_> = words.iter().map(Field::text).collect();
    match &words[..] {
        [program, rest @ ..] if !of.at("command").items().is_empty() => {
            program.rsplit('/').next() == Some("shop") && rest == arguments
        }
        rest => rest == arguments,
    }
}
