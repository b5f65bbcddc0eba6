//! Keeps the manifests in step with the kit, whose crates a release of the course can move.
//!
//! This can't wait for `update`: the judge installs the new kit as soon as it builds anything, and Git
//! can bring manifests from a computer that has another release.

use std::collections::BTreeSet;
use std::fs;

use backlings_base::fs_util::entries;

use super::{
    CargoPackages, KIT_FROM_EXERCISES, KIT_FROM_PACKAGE, OldPackages, REGISTRY_WORKSPACE, manifests,
};
use crate::files;

impl CargoPackages<'_> {
    /// Installs the kit and writes the packages again if a manifest names a crate that the course or the
    /// installed kit doesn't have in that place. Returns notes about the files that were saved.
    ///
    /// # Errors
    /// Fails if the workspace isn't writable.
    pub fn follow_moved_crates(&self) -> anyhow::Result<Vec<String>> {
        let state = self.workspace.state();
        let is_in_place = |dir: &String| {
            let manifest = format!("kit/{dir}/Cargo.toml");
            self.course.bundle().contains(&manifest) && state.join(&manifest).is_file()
        };
        if self.named_crates().iter().all(is_in_place)
            || files::is_newer_than(self.workspace, self.course)
        {
            return Ok(Vec::new());
        }

        log::info!("writing the cargo packages again, because the kit's crates have moved");
        self.install_kit()?;
        self.write_packages(OldPackages::Remove)
    }

    /// Returns the directories in the kit that the workspace's manifests depend on.
    fn named_crates(&self) -> BTreeSet<String> {
        let registry_packages = entries(&self.workspace.state().join(REGISTRY_WORKSPACE));
        let registry_manifests = registry_packages.iter().map(|dir| dir.join("Cargo.toml"));

        let mut dirs = BTreeSet::new();
        for path in manifests(self.workspace).chain(registry_manifests) {
            let text = fs::read_to_string(path).unwrap_or_default();
            let (_, dependencies) = text.rsplit_once("[dependencies]").unwrap_or_default();
            for value in dependencies.split('"') {
                let in_kit = value
                    .strip_prefix(KIT_FROM_EXERCISES)
                    .or_else(|| value.strip_prefix(KIT_FROM_PACKAGE));
                dirs.extend(in_kit.map(|dir| dir.trim_start_matches('/').to_string()));
            }
        }
        dirs
    }
}
