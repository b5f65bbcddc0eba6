//! Builds the project's image and starts a container, both in the simulator.

use std::fs;

use dockersim::{Container, Context};
use http_tests::{Value, project_dir};

use crate::kubernetes::Manifest;
use crate::validation::{items, text};
use crate::{docker, project};

const ADVICE: &str = "Try it with `backlings run conduit_deploy --real`.";

/// The variables that the manifest is going to set by the last part. A start script may need them.
const LATER_VARIABLES: [(&str, &str); 3] = [
    ("DATABASE_URL", "postgres://conduit@db/conduit"),
    ("DATA_DIR", "/tmp"),
    ("TOKEN_SECRET", "a-secret-that-was-created-with-kubectl"),
];

/// Starts the image with its own command.
pub fn start_image() -> Result<(), String> {
    let mut container = Container {
        env: docker::outline().image.env,
        ..Container::default()
    };
    set_defaults(&mut container, &[("HOST", "0.0.0.0"), ("PORT", "8080")]);
    start(container)
}

/// Starts the image with the manifest's command, user, variables and volumes.
pub fn start_pod(manifest: &Manifest) -> Result<(), String> {
    let spec = manifest.container();
    let variables = manifest.environment().into_iter();
    let mounts = items(&spec["volumeMounts"]).iter();
    let empty_mounts = mounts.filter(|mount| starts_empty(manifest, mount));

    start(Container {
        command: Some(manifest.command()),
        workdir: spec["workingDir"].as_str().map(String::from),
        user: user(manifest),
        env: variables.map(|(name, it)| (name, it.value)).collect(),
        mounts: empty_mounts
            .map(|it| text(&it["mountPath"]).into())
            .collect(),
        port: Some(manifest.number("PORT", 8080)),
    })
}

fn user(manifest: &Manifest) -> Option<String> {
    let user = manifest.security("runAsUser").as_u64()?;
    let group = manifest.security("runAsGroup").as_u64();
    Some(group.map_or(user.to_string(), |group| format!("{user}:{group}")))
}

/// Returns whether the mount is a volume that neither Kubernetes nor an init container fills.
fn starts_empty(manifest: &Manifest, mount: &Value) -> bool {
    let mut volumes = items(&manifest.pod()["volumes"]).iter();
    let volume = volumes.find(|volume| volume["name"] == mount["name"]);
    let is_storage = volume
        .is_none_or(|it| it.get("persistentVolumeClaim").is_some() || it.get("emptyDir").is_some());
    is_storage && items(&manifest.pod()["initContainers"]).is_empty()
}

fn set_defaults(container: &mut Container, defaults: &[(&str, &str)]) {
    for (name, value) in defaults {
        let entry = container.env.entry(name.to_string());
        entry.or_insert(value.to_string());
    }
}

fn start(mut container: Container) -> Result<(), String> {
    set_defaults(&mut container, &LATER_VARIABLES);
    dockersim::check_project(&project::read("Dockerfile"), &context(), &container, ADVICE)
}

fn context() -> Context {
    let mut context = Context::default();
    for path in project::files() {
        let file = project_dir().join(&path);
        if file.is_dir() {
            context.add_data(&format!("{path}/.contents"), 0);
        } else if path.starts_with("vendor/") {
            context.add_data("vendor/.contents", 0);
        } else if fs::read_to_string(file).is_ok_and(|it| !it.contains('\0')) {
            let text = project::read(&path);
            // Windows has no executable bit, so a script is recognized by its first line.
            if text.starts_with("#!") {
                context.write_script(&path, &text);
            } else {
                context.write(&path, &text, 0);
            }
        } else {
            context.add_data(&path, 0);
        }
    }
    context
}
