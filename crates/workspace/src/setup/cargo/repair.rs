//! Repairs cargo's files after Git has changed them, or an installation was interrupted.

use std::fs;

use backlings_course::{Exercise, File};

use super::packages::{LOCAL, lists, package_of};
use super::{
    CargoPackages, GROUPS_LOCK, OldPackages, PACKAGES, REGISTRY_WORKSPACE, local_manifest,
    lock_file,
};
use crate::files::{self, Contents};

impl CargoPackages<'_> {
    /// Adds an installed exercise to the packages that lack it. Git may have brought it from another
    /// computer, or its installation may have been interrupted. Returns notes about the files that
    /// were saved.
    pub(crate) fn add_target(&self, exercise: &Exercise) -> anyhow::Result<Vec<String>> {
        let package = package_of(self.course, exercise);
        let member = match package.as_str() {
            LOCAL => local_manifest(self.workspace),
            name => self.manifest_path(PACKAGES, name),
        };
        // A package that hasn't joined is only in the registry workspace.
        let manifest = fs::read_to_string(member)
            .or_else(|_| fs::read_to_string(self.manifest_path(REGISTRY_WORKSPACE, &package)));

        if manifest.is_ok_and(|text| lists(&text, exercise)) {
            return Ok(Vec::new());
        }
        self.repair_packages()
    }

    /// Writes the packages again, because two computers may have installed different exercises. Returns
    /// notes about the files that were saved.
    pub(crate) fn repair_packages(&self) -> anyhow::Result<Vec<String>> {
        let has_cargo = files::layout(self.workspace).has_cargo();
        // Creating the directory would keep the learner from moving it back.
        let has_exercises = self.workspace.root().join("exercises").is_dir();
        if !has_cargo || !has_exercises || files::is_newer_than(self.workspace, self.course) {
            return Ok(Vec::new());
        }

        log::info!("writing the cargo packages again");
        if self.state_gitignore().is_file() {
            self.write_packages(OldPackages::Keep)
        } else {
            // The packages are incomplete, so one may have joined without its crates.
            self.write_packages(OldPackages::Remove)
        }
    }

    /// Replaces the lock file if Git has merged two of them into one that cargo rejects.
    pub(crate) fn repair_lock_file(&self) -> anyhow::Result<()> {
        let current = Contents::of(&self.workspace.root().join("Cargo.lock"));
        let Some(current) = current.bytes() else {
            return Ok(());
        };

        let complete = File::new("Cargo.lock", self.course.bundle().read(GROUPS_LOCK)?);
        if lock_file::is_mixed(current, &complete.bytes) {
            log::info!("replacing Cargo.lock, because Git has mixed two of them");
            files::write_from_root(self.workspace, &[complete], "dependencies", &|_, _| true)?;
        }
        Ok(())
    }
}
