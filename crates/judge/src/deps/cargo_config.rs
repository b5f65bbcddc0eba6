//! Decides which of the learner's cargo settings apply when a dependency group is built. Settings
//! needed to reach a registry apply, and settings that affect the build output don't.
//!
//! Cargo reads its configuration from the working directory and its ancestors, and then from its
//! home directory. Environment variables override these files.

use std::ffi::OsString;
use std::path::{Path, PathBuf};

use super::build::Build;
use crate::set_env;
use crate::toolchains::rust::workarounds::linker_variable;
use crate::toolchains::rust::{Toolchain, clean_env};

/// Where to run cargo, which determines the config files it finds.
pub struct Place {
    pub dir: PathBuf,
    /// A `CARGO_HOME` to use instead of the learner's.
    home: Option<PathBuf>,
}

/// Returns the location to run cargo from, and another one to try if that fails.
pub fn places(build: &Build, cache: &Path) -> (Place, Option<Place>) {
    let root = build.kit.ancestors().last().unwrap_or(&build.kit);
    if build.is_local() {
        // Nothing is downloaded, so none of the learner's settings are needed.
        let home = Some(cache.join("cargo"));
        let dir = root.into();
        return (Place { dir, home }, None);
    }

    // A config file above the workspace may set a proxy or mirror that we need, but it may also set
    // patches or vendored sources that break the build.
    let place = |dir| Place { dir, home: None };
    let has_config = build.kit.ancestors().any(has_config_file);
    let fallback = has_config.then(|| place(root.into()));
    (place(build.kit.clone()), fallback)
}

fn has_config_file(dir: &Path) -> bool {
    ["config.toml", "config"]
        .iter()
        .any(|file| dir.join(".cargo").join(file).is_file())
}

/// Overrides for the settings that affect the build. As environment variables, they take precedence
/// over every config file.
const OVERRIDES: [(&str, &str); 17] = [
    ("CARGO_ENCODED_RUSTFLAGS", ""),
    ("RUSTC_WRAPPER", ""),
    ("RUSTC_WORKSPACE_WRAPPER", ""),
    ("CARGO_BUILD_WARNINGS", "allow"),
    // Each crate is built only once, and incremental state accounts for over a third of the build
    // time.
    ("CARGO_INCREMENTAL", "0"),
    ("CARGO_TERM_COLOR", "never"),
    ("CARGO_PROFILE_DEV_OPT_LEVEL", "0"),
    ("CARGO_PROFILE_DEV_DEBUG", "0"),
    ("CARGO_PROFILE_DEV_DEBUG_ASSERTIONS", "true"),
    ("CARGO_PROFILE_DEV_OVERFLOW_CHECKS", "true"),
    ("CARGO_PROFILE_DEV_LTO", "false"),
    ("CARGO_PROFILE_DEV_PANIC", "unwind"),
    ("CARGO_PROFILE_DEV_RPATH", "false"),
    // macOS 27 can't load a procedural macro that Rust 1.97 or older has stripped. An override
    // doesn't inherit this setting.
    ("CARGO_PROFILE_DEV_STRIP", "none"),
    ("CARGO_PROFILE_DEV_BUILD_OVERRIDE_STRIP", "none"),
    // Crates already build in parallel, and splitting each into codegen units accounts for a fifth
    // of the build time.
    ("CARGO_PROFILE_DEV_CODEGEN_UNITS", "1"),
    ("CARGO_PROFILE_DEV_BUILD_OVERRIDE_CODEGEN_UNITS", "1"),
];

pub fn environment(build: &Build, place: &Place) -> Vec<(OsString, Option<OsString>)> {
    let mut env = group_env(&build.toolchain, &build.target, build.linker.as_deref());
    if let Some(home) = &place.home {
        set_env(&mut env, "CARGO_HOME", home);
    }
    env
}

/// Returns the environment that makes cargo build into `target` the same way it does for the judge.
pub fn group_env(
    toolchain: &Toolchain,
    target: &Path,
    linker: Option<&str>,
) -> Vec<(OsString, Option<OsString>)> {
    let mut env = clean_env();
    for (name, value) in OVERRIDES {
        set_env(&mut env, name, value);
    }
    set_env(&mut env, "RUSTC", &toolchain.rustc);
    set_env(&mut env, "CARGO_TARGET_DIR", target);
    set_env(&mut env, "CARGO_BUILD_BUILD_DIR", target);

    // Build scripts need a linker too. Outside Unix, rustc's linker discovery can't be replaced by
    // a fixed name.
    let default = cfg!(unix).then_some("cc");
    if let Some(linker) = linker.or(default) {
        set_env(&mut env, &linker_variable(&toolchain.host), linker);
    }
    env
}
