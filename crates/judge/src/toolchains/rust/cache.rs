//! Remembers which toolchain rustup selects, because asking it starts three processes.
//!
//! The cache key covers every input of rustup's choice, as listed under "Overrides" in the rustup
//! book. Other version managers have their own rules, so their toolchains are never cached.

use std::fmt::Write as _;
use std::path::{Path, PathBuf};
use std::{env, fs};

use backlings_base::fs_util;
use backlings_base::logging::LogError;
use serde::{Deserialize, Serialize};

use super::{Probe, Toolchain, exe, identify, stamp};
use crate::EnvironmentError;

/// The files that override the toolchain for a directory and its subdirectories.
const TOOLCHAIN_FILES: [&str; 2] = ["rust-toolchain", "rust-toolchain.toml"];
/// The system-wide settings that rustup falls back to on Unix.
const SYSTEM_SETTINGS: &str = "/etc/rustup/settings.toml";

#[derive(Serialize, Deserialize)]
struct Record {
    /// The result of [`Rustup::selection_key`].
    key: String,
    /// The compiler's [`Toolchain::id`], which changes when it is updated in place.
    id: String,
    probe: Probe,
}

impl Toolchain {
    /// Like [`Self::find`], but reuses the result saved in `cache` if nothing has changed since.
    pub(crate) fn find_cached(dir: &Path, cache: &Path) -> Result<Self, EnvironmentError> {
        // Only the toolchain selected for `dir` is cached. Fallbacks and errors are not.
        let cached = Rustup::find().and_then(|rustup| rustup.toolchain(dir, cache));
        cached.map_or_else(|| Self::find(dir), Ok)
    }
}

/// A rustup installation that provides the `rustc` on the `PATH`.
struct Rustup {
    proxy: PathBuf,
    home: PathBuf,
}

impl Rustup {
    fn find() -> Option<Self> {
        let proxy = which::which("rustc").ok()?;
        // A proxy is a hard link or a symbolic link to rustup itself.
        if stamp(&proxy)? != stamp(&proxy.with_file_name(exe("rustup")))? {
            return None;
        }

        let home = match env::var_os("RUSTUP_HOME") {
            Some(home) => home.into(),
            None => env::home_dir()?.join(".rustup"),
        };
        let home = fs::canonicalize(home).ok()?;
        Some(Self { proxy, home })
    }

    /// Returns the toolchain that rustup selects in `dir`, if it is usable.
    fn toolchain(&self, dir: &Path, cache: &Path) -> Option<Toolchain> {
        let path = cache.join("toolchain.json");
        let key = self.selection_key(dir)?;
        if let Some(known) = self.load(&path, &key) {
            return Some(known);
        }

        let probe = Probe::run(&self.proxy, dir).ok()?;
        let toolchain = Toolchain::new(&probe).ok()?;

        if self.manages(&probe) {
            let id = toolchain.id.clone();
            // If the record can't be written, the next run asks rustup again.
            if let Ok(json) = serde_json::to_vec(&Record { key, id, probe }) {
                fs::write(path, json).log_error("saving the toolchain cache");
            }
        }
        Some(toolchain)
    }

    fn load(&self, path: &Path, key: &str) -> Option<Toolchain> {
        let Some(record) = fs_util::read_cache::<Record>(path) else {
            log::debug!("toolchain: cache miss, no toolchain is recorded");
            return None;
        };

        if record.key != key {
            log::debug!("toolchain: cache miss, rustup's settings have changed");
            return None;
        }
        if record.id != identify(&record.probe.rustc) || !self.manages(&record.probe) {
            log::debug!("toolchain: cache miss, the compiler has been replaced");
            return None;
        }

        log::debug!("toolchain: cache hit, {}", record.probe.rustc.display());
        Toolchain::new(&record.probe).ok()
    }

    /// Returns whether rustup installed the compiler. A linked toolchain can change at any time.
    fn manages(&self, probe: &Probe) -> bool {
        let toolchains = self.home.join("toolchains");
        fs::canonicalize(&probe.rustc).is_ok_and(|rustc| rustc.starts_with(toolchains))
    }

    /// Describes everything that determines which toolchain rustup selects in `dir`.
    fn selection_key(&self, dir: &Path) -> Option<String> {
        let dir = fs::canonicalize(dir).ok()?;
        let mut key = format!(
            "{}\n{}\n{}\n{:?}\n",
            dir.display(),
            identify(&self.proxy),
            // This changes when a toolchain is installed or removed.
            identify(&self.home.join("toolchains")),
            env::var_os("RUSTUP_TOOLCHAIN"),
        );

        // The settings contain the default toolchain and the directory overrides.
        let settings = [self.home.join("settings.toml"), SYSTEM_SETTINGS.into()];
        let overrides = dir
            .ancestors()
            .flat_map(|dir| TOOLCHAIN_FILES.map(|name| dir.join(name)));
        for path in settings.into_iter().chain(overrides) {
            if let Ok(bytes) = fs::read(&path) {
                let text = String::from_utf8_lossy(&bytes);
                let _ = writeln!(key, "{} {text:?}", path.display());
            }
        }
        Some(key)
    }
}
