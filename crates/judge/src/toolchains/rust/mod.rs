//! Locates the Rust toolchain and prepares a clean environment for it.

pub(crate) mod artifacts;
mod cache;
pub(crate) mod canary;
pub(crate) mod libtest;
pub(crate) mod rustc;
pub(crate) mod workarounds;

use std::path::{Path, PathBuf};
use std::process::Command;
use std::time::UNIX_EPOCH;

use backlings_base::supervise::{is_timeout, probe};
use serde::{Deserialize, Serialize};

use crate::external::tool::Version;
use crate::{EnvironmentError, Overrides};

/// What is stripped from a test binary, so that it links faster. On macOS, rustc strips with a separate
/// program, which can crash unless rustup's proxy has set its library path.
pub const STRIP: &str = if cfg!(target_os = "macos") {
    "none"
} else {
    "debuginfo"
};

/// The oldest supported compiler, from `rust-version` in Cargo.toml.
const MIN_VERSION: &str = env!("CARGO_PKG_RUST_VERSION");

/// The paths and version of a Rust toolchain.
#[derive(Clone, Debug)]
pub struct Toolchain {
    /// The path of rustc itself. Going through rustup's proxy would add 10 ms to each call.
    pub rustc: PathBuf,
    /// The path of cargo, which builds dependency groups.
    pub cargo: PathBuf,
    /// The path of clippy-driver, which provides advice after a pass.
    pub clippy: Option<PathBuf>,
    /// The host target, such as `x86_64-unknown-linux-gnu`.
    pub host: String,
    /// The release number, such as `1.95.0`.
    pub version: String,
    /// The compiler's commit hash, which distinguishes nightly builds.
    pub commit: String,
    /// Uniquely identifies this compiler on this machine.
    pub id: String,
}

impl Toolchain {
    /// Returns the compiler's version, commit and host triple.
    pub fn describe(&self) -> String {
        format!("{} {} {}", self.version, self.commit, self.host)
    }

    /// Returns a cargo command that uses this toolchain's compiler. Otherwise, rustup's proxy would
    /// follow a `rust-toolchain` file in a dependency's source.
    pub fn cargo_command(&self) -> Command {
        let mut cargo = Command::new(&self.cargo);
        cargo.env("RUSTC", &self.rustc);
        cargo
    }

    /// Returns the directories with the compiler's programs and libraries.
    pub(crate) fn directories(&self) -> Vec<PathBuf> {
        let root = self.rustc.ancestors().nth(2).map(PathBuf::from);
        let roots = root.into_iter().chain(wrapped_installation(&self.rustc));
        roots
            .flat_map(|it| [it.join("bin"), it.join("lib")])
            .collect()
    }

    /// Finds the toolchain that is active in `dir`. If it is unusable, for example because a parent
    /// directory has another project's `rust-toolchain.toml`, falls back to the default toolchain.
    ///
    /// # Errors
    /// Fails with a suggested fix if Rust is not installed, is too old or does not run.
    pub fn find(dir: &Path) -> Result<Self, EnvironmentError> {
        let proxy = which::which("rustc").map_err(|_| {
            EnvironmentError::new(
                "the Rust compiler (rustc) was not found on your PATH",
                "install Rust from https://rustup.rs",
            )
        })?;
        Self::query(&proxy, dir).or_else(|here| {
            let top = dir.ancestors().last().unwrap_or(dir);
            Self::query(&proxy, top).map_err(|_| here)
        })
    }

    fn query(proxy: &Path, dir: &Path) -> Result<Self, EnvironmentError> {
        Self::new(&Probe::run(proxy, dir)?)
    }

    /// Checks the compiler's version and finds the tools that come with it.
    fn new(probe: &Probe) -> Result<Self, EnvironmentError> {
        let field = |name: &str| {
            let line = probe
                .version_info
                .lines()
                .find_map(|line| line.strip_prefix(name));
            line.unwrap_or_default().trim().to_string()
        };
        let version = field("release:");
        let host = field("host:");
        if older(&version, MIN_VERSION) {
            return Err(EnvironmentError::new(
                format!("rustc {version} is too old: the exercises require {MIN_VERSION} or later"),
                "run `rustup update`",
            ));
        }

        let cargo = match tool(&probe.sysroot, "cargo") {
            Some(cargo) => cargo,
            None => which::which("cargo").map_err(|_| {
                EnvironmentError::new(
                    "cargo was not found next to rustc or on your PATH",
                    "install Rust from https://rustup.rs",
                )
            })?,
        };

        Ok(Self {
            rustc: probe.rustc.clone(),
            cargo,
            clippy: tool(&probe.sysroot, "clippy-driver")
                .or_else(|| tool(&wrapped_installation(&probe.rustc)?, "clippy-driver")),
            host,
            version,
            commit: field("commit-hash:"),
            id: identify(&probe.rustc),
        })
    }
}

/// What a compiler reports about itself.
#[derive(Serialize, Deserialize)]
struct Probe {
    sysroot: PathBuf,
    rustc: PathBuf,
    /// The output of `rustc -vV`.
    version_info: String,
}

impl Probe {
    fn run(proxy: &Path, dir: &Path) -> Result<Self, EnvironmentError> {
        let sysroot = PathBuf::from(run_rustc(proxy, &["--print", "sysroot"], dir)?.trim());
        let rustc = tool(&sysroot, "rustc").unwrap_or_else(|| proxy.into());
        Ok(Self {
            version_info: run_rustc(&rustc, &["-vV"], dir)?,
            sysroot,
            rustc,
        })
    }
}

/// Returns the path of one of a toolchain's programs, if it is installed.
fn tool(sysroot: &Path, name: &str) -> Option<PathBuf> {
    Some(sysroot.join("bin").join(exe(name))).filter(|path| path.is_file())
}

/// Returns where the compiler is really installed, if `rustc` is a wrapper with no libraries next
/// to it.
fn wrapped_installation(rustc: &Path) -> Option<PathBuf> {
    let root = rustc.ancestors().nth(2)?;
    if root.join("lib").is_dir() {
        return None;
    }
    let libraries = run_rustc(rustc, &["--print", "target-libdir"], root).ok()?;
    let mut dirs = Path::new(libraries.trim()).ancestors();
    dirs.find(|it| it.is_absolute() && tool(it, "rustc").is_some())
        .map(Into::into)
}

/// Runs rustc and returns its stdout.
fn run_rustc(rustc: &Path, args: &[&str], dir: &Path) -> Result<String, EnvironmentError> {
    let mut command = Command::new(rustc);
    command.args(args).current_dir(dir);
    // Don't let rustup download a toolchain just because a config file names it.
    command.env("RUSTUP_AUTO_INSTALL", "0");
    let output = probe(&mut command).map_err(|error| {
        let what = format!("cannot run {}: {error}", rustc.display());
        let help = if is_timeout(&error) {
            "run `rustc -vV` in this directory to see what it is waiting for"
        } else {
            "reinstall Rust from https://rustup.rs"
        };
        EnvironmentError::new(what, help)
    })?;

    if output.status.success() {
        return Ok(String::from_utf8_lossy(&output.stdout).into_owned());
    }

    let text = String::from_utf8_lossy(&output.stderr).trim().to_string();
    Err(EnvironmentError::new(
        format!("`rustc {}` failed: {text}", args.join(" ")),
        "run `rustc -vV` in this directory and fix the error it reports; a rust-toolchain.toml \
         in a parent directory may name a toolchain that isn't installed",
    ))
}

fn older(version: &str, wanted: &str) -> bool {
    Version::find(version) < Version::find(wanted)
}

fn exe(name: &str) -> String {
    format!("{name}{}", std::env::consts::EXE_SUFFIX)
}

/// Identifies a compiler by its path, size and modification time. Querying its version would take
/// 11 ms.
pub(crate) fn identify(rustc: &Path) -> String {
    let (size, changed) = stamp(rustc).unwrap_or_default();
    format!("{} {size} {changed}", rustc.display())
}

/// Returns a file's size and its modification time in nanoseconds, following symbolic links.
fn stamp(path: &Path) -> Option<(u64, u128)> {
    let found = std::fs::metadata(path).ok()?;
    let changed = found.modified().unwrap_or(UNIX_EPOCH);
    let since = changed.duration_since(UNIX_EPOCH).unwrap_or_default();
    Some((found.len(), since.as_nanos()))
}

/// Prefixes of the Rust variables that are passed through because they don't affect the build
/// output: they configure registry access and storage locations. `CARGO_UNSTABLE_` opts in to
/// behavior that newer cargo versions have anyway.
const KEPT: [&str; 9] = [
    "CARGO_HOME",
    "CARGO_HTTP_",
    "CARGO_NET_",
    "CARGO_REGISTRY_",
    "CARGO_REGISTRIES_",
    "CARGO_SOURCE_",
    "CARGO_BUILD_JOBS",
    "CARGO_UNSTABLE_",
    "RUSTUP_",
];

/// Returns environment overrides that unset every variable that could make cargo, rustc or the
/// tests behave differently than on other machines.
pub fn clean_env() -> Overrides {
    std::env::vars_os()
        .filter(|(name, _)| affects_build(&name.to_string_lossy()))
        .map(|(name, _)| (name, None))
        .collect()
}

fn affects_build(name: &str) -> bool {
    let prefixes = ["CARGO", "RUST", "SEEDED_"];
    prefixes.iter().any(|theirs| name.starts_with(theirs))
        && (name == "CARGO_UNSTABLE_BUILD_STD" || !KEPT.iter().any(|kept| name.starts_with(kept)))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn versions_compare_numerically() {
        assert!(older("1.9.0", "1.95"));
        assert!(!older("1.95.0", "1.95"));
        assert!(!older("1.100.0-nightly", "1.95"));
        assert!(!older("2.0.0", "1.95"));
    }

    #[test]
    fn keeps_registry_settings_and_removes_build_settings() {
        for name in [
            "CARGO_HTTP_PROXY",
            "CARGO_HOME",
            "CARGO_REGISTRIES_X_TOKEN",
            "RUSTUP_HOME",
            "PATH",
            "CC",
        ] {
            assert!(!affects_build(name), "{name}");
        }
        for name in [
            "RUSTFLAGS",
            "CARGO_PROFILE_DEV_PANIC",
            "CARGO_BUILD_TARGET",
            "RUSTC_WRAPPER",
            "RUST_TEST_THREADS",
            "RUST_MIN_STACK",
            "SEEDED_CASE",
        ] {
            assert!(affects_build(name), "{name}");
        }
    }
}
