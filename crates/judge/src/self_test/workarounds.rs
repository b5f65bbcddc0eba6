//! Fallback linker and test output format for this machine.

use std::fs;
use std::path::{Path, PathBuf};
use std::process::Command;

use backlings_base::supervise::output;
use serde::{Deserialize, Serialize};

use crate::Toolchain;
use crate::runner::libtest::Format;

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
        let record = fs::read(file(cache)).ok();
        record
            .and_then(|bytes| serde_json::from_slice::<Record>(&bytes).ok())
            .filter(|record| record.toolchain == toolchain.id)
            .map(|record| record.ways)
            .unwrap_or_default()
    }

    /// Saves the workarounds. Errors are ignored, because at worst the next run is slower.
    pub fn save(&self, cache: &Path, toolchain: &Toolchain) {
        if *self == Self::default() {
            let _ = fs::remove_file(file(cache));
            return;
        }
        let record = Record {
            toolchain: toolchain.id.clone(),
            ways: self.clone(),
        };
        let _ = serde_json::to_vec(&record).map(|json| fs::write(file(cache), json));
    }
}

/// Returns the linkers that the learner's environment and cargo configuration specify for the host,
/// as seen from `dir`.
pub(crate) fn configured_linkers(toolchain: &Toolchain, dir: &Path) -> Vec<String> {
    let variable = std::env::var(linker_variable(&toolchain.host)).ok();
    // The kit directory doesn't exist if the course has no dependencies.
    let dir = dir.ancestors().find(|dir| dir.is_dir()).unwrap_or(dir);
    // `cargo config` is nightly-only unless `RUSTC_BOOTSTRAP` is set.
    let mut cargo = Command::new(&toolchain.cargo);
    cargo
        .args([
            "-Zunstable-options",
            "config",
            "get",
            "--format",
            "json",
            "target",
        ])
        .current_dir(dir)
        .env("RUSTC_BOOTSTRAP", "1");
    let text = output(&mut cargo)
        .map(|output| output.stdout)
        .unwrap_or_default();
    let config: serde_json::Value = serde_json::from_slice(&text).unwrap_or_default();
    let targets = config["target"].as_object().into_iter().flatten();
    // Include every `cfg(…)` table. The canary determines which linker works.
    let ours = targets.filter(|(name, _)| **name == toolchain.host || name.starts_with("cfg("));
    let named = ours.filter_map(|(_, table)| Some(table["linker"].as_str()?.to_string()));
    variable.into_iter().chain(named).collect()
}

/// Returns the name of the environment variable that sets cargo's linker for `target`.
pub(crate) fn linker_variable(target: &str) -> String {
    let target = target.to_uppercase().replace(['-', '.'], "_");
    format!("CARGO_TARGET_{target}_LINKER")
}
