//! Runs a Kubernetes control plane.

use super::recipe::Recipe;
use super::toolset::Toolset;
use crate::EnvironmentError;
use crate::external::tool::{Tool, Version, tool};

pub const ETCD: Tool = tool(
    &["etcd"],
    Version(3, 4, 0),
    "micromamba install -c conda-forge etcd",
);
pub const KUBE_APISERVER: Tool = tool(
    &["kube-apiserver"],
    Version(1, 30, 0),
    "micromamba install -c conda-forge kubernetes-server",
);
pub const KUBECTL: Tool = Tool {
    version_args: &["version", "--client"],
    ..tool(
        &["kubectl"],
        Version(1, 30, 0),
        "micromamba install -c conda-forge kubernetes-client",
    )
};

pub(super) const TOOLSET: Toolset = Toolset {
    tools: &[
        ("BACKLINGS_KUBE_APISERVER", &KUBE_APISERVER),
        ("BACKLINGS_ETCD", &ETCD),
        ("BACKLINGS_KUBECTL", &KUBECTL),
    ],
    install: "Install it with `micromamba install -c conda-forge etcd kubernetes-server \
              kubernetes-client`.",
};

pub(super) fn recipe() -> Result<Recipe, EnvironmentError> {
    Ok(Recipe::default())
}
