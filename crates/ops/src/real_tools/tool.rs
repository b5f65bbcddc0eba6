//! The real tools: where to find them, which versions work and how to install them.

pub(super) use backlings_judge::external::tool::{Program, Tool, Version};
pub(super) use backlings_judge::labs::containers::{DOCKER, KIND, PODMAN};
pub(super) use backlings_judge::labs::kubernetes::{ETCD, KUBE_APISERVER, KUBECTL, OPENSSL};
pub(super) use backlings_judge::labs::prometheus::PROMTOOL;
pub(super) use backlings_judge::labs::terraform::TERRAFORM;
pub(super) use backlings_judge::labs::terraform::moto::MOTO;

use backlings_judge::external::tool::tool;

pub(super) const ACTIONLINT: Tool = tool(&["actionlint"], Version(1, 7, 0));
pub(super) const CHECK_JSONSCHEMA: Tool = tool(&["check-jsonschema"], Version(0, 31, 0));
pub(super) const HADOLINT: Tool = tool(&["hadolint"], Version(2, 12, 0));
/// `docker compose` runs this executable as a plugin. Running it directly keeps the Docker CLI, with
/// its contexts and credentials, out of the check.
pub(super) const COMPOSE: Tool = Tool {
    fallback_dirs: &[
        ".docker/cli-plugins",
        "/usr/local/lib/docker/cli-plugins",
        "/usr/local/libexec/docker/cli-plugins",
        "/usr/lib/docker/cli-plugins",
        "/usr/libexec/docker/cli-plugins",
    ],
    version_args: &["version"],
    ..tool(&["docker-compose"], Version(2, 24, 0))
};

/// The tools that no lab uses, in the order that `doctor` lists them.
pub(super) const LINTERS: [&Tool; 4] = [&ACTIONLINT, &CHECK_JSONSCHEMA, &HADOLINT, &COMPOSE];
