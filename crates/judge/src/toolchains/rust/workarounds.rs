//! Fallback linker and test output format for this machine.

use std::fs;
use std::path::{Path, PathBuf};

use backlings_base::fs_util;
use serde::{Deserialize, Serialize};

use super::libtest::Format;
use crate::{Toolchain, cleanup};

/// The settings that the canary found to work. The defaults work almost everywhere and are not
/// saved.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct Workarounds {
    /// The linker, if it is not rustc's default.
    pub linker: Option<String>,
    /// libtest's output format.
    pub format: Format,
}

#[derive(Serialize, Deserialize)]
struct Record {
    toolchain: String,
    ways: Workarounds,
}

fn file(cache: &Path) -> PathBuf {
    cache.join("ways.json")
}

impl Workarounds {
    /// Loads the workarounds saved for `toolchain`.
    pub fn load(cache: &Path, toolchain: &Toolchain) -> Self {
        fs_util::read_cache::<Record>(&file(cache))
            .filter(|record| record.toolchain == toolchain.id)
            .map(|record| record.ways)
            .unwrap_or_default()
    }

    /// Saves the workarounds. Errors are ignored, because at worst the next run is slower.
    pub fn save(&self, cache: &Path, toolchain: &Toolchain) {
        if *self == Self::default() {
            cleanup::remove_file(&file(cache));
            return;
        }
        let record = Record {
            toolchain: toolchain.id.clone(),
            ways: self.clone(),
        };
        fs_util::write_cache(&file(cache), &record);
    }
}

/// Returns the linkers that the learner's environment and cargo configuration specify for the host,
/// as seen from `dir`.
pub(crate) fn configured_linkers(toolchain: &Toolchain, dir: &Path) -> Vec<String> {
    let variable = std::env::var(linker_variable(&toolchain.host)).ok();
    // These are the places under "Configuration" in the Cargo Book.
    let cargo_home = std::env::var_os("CARGO_HOME")
        .map(PathBuf::from)
        .or_else(|| Some(std::env::home_dir()?.join(".cargo")));
    let config_dirs = dir
        .ancestors()
        .map(|dir| dir.join(".cargo"))
        .chain(cargo_home);

    let mut linkers = Vec::new();
    linkers.extend(variable);
    for dir in config_dirs {
        for name in ["config", "config.toml"] {
            linkers.extend(linkers_in(&dir.join(name), &toolchain.host).unwrap_or_default());
        }
    }
    linkers
}

fn linkers_in(file: &Path, host: &str) -> Option<Vec<String>> {
    let config: toml::Table = fs::read_to_string(file).ok()?.parse().ok()?;
    let targets = config.get("target")?.as_table()?;

    // Include every `cfg(…)` table. The canary determines which linker works.
    let linkers = targets
        .iter()
        .filter(|(name, _)| *name == host || name.starts_with("cfg("))
        .filter_map(|(_, table)| table.get("linker")?.as_str());

    // A relative path starts at the parent of `.cargo`, and a plain name is on the `PATH`.
    let base = file.ancestors().nth(2)?;
    let resolve = |linker: &str| {
        if linker.contains(['/', '\\']) {
            base.join(linker).display().to_string()
        } else {
            linker.into()
        }
    };
    Some(linkers.map(resolve).collect())
}

/// Returns the name of the environment variable that sets cargo's linker for `target`.
pub(crate) fn linker_variable(target: &str) -> String {
    let target = target.to_uppercase().replace(['-', '.'], "_");
    format!("CARGO_TARGET_{target}_LINKER")
}
