//! Keeps the manifests in step with the kit, whose crates a release of the course can move.
//!
//! This can't wait for `update`: the judge installs the new kit as soon as it builds anything, and Git
//! can bring manifests from a computer that has another release.

use backlings_base::logging::LogError;
use backlings_workspace::setup::CargoPackages;
use backlings_workspace::{Context, files};

/// Installs the kit and writes the packages again if a manifest names a crate that the course or the
/// installed kit doesn't have in that place.
///
/// A failure only affects cargo and the editor, and the next command tries again.
pub(crate) fn follow(context: &Context) -> Vec<String> {
    let workspace = &context.workspace;
    let course = &context.course;
    let packages = CargoPackages::new(workspace, course);

    let is_in_place = |dir: &String| {
        let manifest = format!("kit/{dir}/Cargo.toml");
        course.bundle().contains(&manifest) && workspace.state().join(&manifest).is_file()
    };
    if packages.kit_crates().iter().all(is_in_place) || files::is_newer_than(workspace, course) {
        return Vec::new();
    }

    log::info!("writing the cargo packages again, because the kit's crates have moved");
    packages
        .reinstall()
        .log_error("updating the paths of the kit's crates")
        .unwrap_or_default()
}
