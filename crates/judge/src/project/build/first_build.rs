//! Builds a project's dependencies.

use std::fs;
use std::path::{Path, PathBuf};
use std::sync::Mutex;

use backlings_base::fs_util;
use backlings_base::supervise::Cancel;
use backlings_base::sync::lock;
use backlings_course::{ContentHash, File};

use super::build_lock::BuildLock;
use super::{Build, Built, Progress};
use crate::JudgeError;
use crate::deps::first_builds::{Dependencies, State, take_turn};

impl Build {
    /// Returns the files that decide which dependencies the build installs, and how.
    fn manifests(&self) -> impl Iterator<Item = &File> {
        self.files.iter().filter(|file| {
            let name = file.name.rsplit('/').next().unwrap_or_default();
            if self.config.uses_cargo() {
                ["Cargo.toml", "Cargo.lock"].contains(&name)
                    || name.starts_with("rust-toolchain")
                    || file.name.starts_with(".cargo/")
            } else {
                let is_for_pip =
                    |it: &str| it.contains("requirements") || it.contains("constraints");
                name == "go.mod" || name.ends_with(".txt") && is_for_pip(&file.name)
            }
        })
    }

    /// Runs the build command. If that is cargo or Go, reports its progress in `state`.
    fn build_with_progress(
        &self,
        is_early: bool,
        quit: &Cancel,
        state: &Mutex<State>,
    ) -> Result<Built, JudgeError> {
        if self.is_plain_go_build() {
            return self.build_go_packages(is_early, quit, state);
        }
        if !self.config.uses_cargo() {
            return self.run(quit, &mut |_| {});
        }

        let mut args = self.config.build[1..].to_vec();
        if is_early {
            args.insert(1, "--jobs=1".into());
        }

        let total = self.count_crates(quit)?;
        self.cargo(&args, quit, &mut |progress| {
            *lock(state) = match progress {
                Progress::Blocked => State::Blocked,
                Progress::Compiled { done, name } => State::Building {
                    done,
                    total,
                    name: name.into(),
                },
            };
        })
    }

    /// Returns the file that says which dependencies have been built. Cargo's is in `target`, so
    /// that it disappears along with them.
    fn key_path(&self) -> PathBuf {
        if self.config.uses_cargo() {
            self.dir.join("target/backlings-dependencies")
        } else {
            self.state.with_extension("dependencies")
        }
    }
}

impl Dependencies for Build {
    fn dir(&self) -> &Path {
        &self.dir
    }

    fn dependencies_key(&self) -> String {
        let manifests = self
            .manifests()
            .map(|file| (file.name.as_str(), file.bytes.as_slice()));
        let toolchain = self.toolchain.as_ref().map_or("", |it| &it.id);
        let settings = format!("{toolchain} {:?}", self.config.build);
        ContentHash::of(manifests.chain([("", settings.as_bytes())])).to_string()
    }

    fn is_built(&self) -> bool {
        self.config.build.is_empty()
            || self.manifests().next().is_none()
            || fs::read_to_string(self.key_path()).is_ok_and(|key| key == self.dependencies_key())
    }

    fn build(&self, is_early: bool, quit: &Cancel, state: &Mutex<State>) -> Result<(), JudgeError> {
        let build_lock = take_turn(state, |on| BuildLock::acquire(&self.state, quit, on))?;
        // Another process may have built them while we waited for the lock.
        if self.is_built() {
            return Ok(());
        }

        let (built, tracker) = self.on_current_files(&build_lock, &mut |build| {
            build.build_with_progress(is_early, quit, state)
        })?;

        // Other tools don't say how far a failed build got.
        if built.executables.is_some() || !self.config.uses_cargo() {
            // Cargo may have updated the lock file, which is part of the key.
            let mut build = self.clone();
            if let Some(tracker) = tracker {
                build.files.clone_from(&tracker.sources().files);
            }
            fs_util::write(&build.key_path(), build.dependencies_key())?;
        }
        Ok(())
    }
}
