//! Deploys a project to the learner's kind cluster, and checks that its data outlives its pod.
//!
//! The learner creates and deletes the cluster. A run only adds an image and a namespace, and removes both.

mod kind;
mod kubeconfig;
mod kubectl;
mod manifest;
mod pod;
mod scenario;

use std::path::Path;

use backlings_course::{ContainerCheck, File};

use super::cleanup::with_cleanup;
use super::image::Image;
use crate::real_tools::session::Session;
use crate::real_tools::stop::Stop;
use kind::KindCluster;
use kubectl::Kubectl;
use scenario::Scenario;

/// Builds the project in `dir`, and runs it as its `manifest` says.
pub(in crate::real_tools) fn run(
    session: &mut Session<'_>,
    dir: &Path,
    manifest: &File,
    check: &ContainerCheck,
) -> Result<(), Stop> {
    (session.on_step)("connecting to the cluster");
    let cluster = KindCluster::find(session)?;
    let kubectl = Kubectl::connect(session, &cluster.commands)?;
    let image = Image::of(&cluster.engine, session);

    let scenario = Scenario {
        cluster: &cluster,
        kubectl: &kubectl,
        image: &image,
        check,
    };

    let remove = || {
        let mut notes = Vec::from_iter(kubectl.delete_namespaces_of(&image.owner));
        notes.extend(cluster.unload(&image));
        notes.extend(image.remove());
        notes
    };
    with_cleanup(session, "the namespace and the image", remove, |session| {
        scenario.run(session, dir, manifest)
    })
}

/// Describes the course's cluster if it is ready, for `doctor`.
pub(in crate::real_tools) fn describe(session: &Session<'_>) -> Result<String, Stop> {
    let cluster = KindCluster::find(session)?;
    Kubectl::connect(session, &cluster.commands)?;
    Ok(cluster.describe())
}
