//! Finds and renews the packages' dependencies on the kit's crates.

use std::collections::BTreeSet;
use std::fs;

use backlings_base::fs_util::entries;

use super::{
    CargoPackages, KIT_FROM_EXERCISES, KIT_FROM_PACKAGE, OldPackages, REGISTRY_WORKSPACE, manifests,
};

impl CargoPackages<'_> {
    /// Installs the kit and writes the packages again. Returns notes about the files that were saved.
    ///
    /// # Errors
    /// Fails if the workspace isn't writable.
    pub fn reinstall(&self) -> anyhow::Result<Vec<String>> {
        self.install_kit()?;
        self.write_packages(OldPackages::Remove)
    }

    /// Returns the directories in the kit that the workspace's manifests depend on.
    pub fn kit_crates(&self) -> BTreeSet<String> {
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
