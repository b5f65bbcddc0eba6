//! Finds a Go that is recent enough for the exercises.

use std::env;
use std::path::{Path, PathBuf};

use super::{Go, INSTALL, LOCAL, OFFLINE};
use crate::external::tool::Version;
use crate::{EnvironmentError, INSTALL_C_TOOLCHAIN, Overrides, set_env};

/// The first release with `testing/synctest`.
const MINIMUM: Version = Version(1, 25, 0);

/// An installed Go toolchain.
#[derive(Clone, Debug)]
pub struct GoToolchain {
    /// The `go` command behind any version manager's shim.
    pub path: PathBuf,
    /// The version, such as `1.25.1`.
    pub version: String,
    /// The C compiler, which the race detector needs everywhere but on macOS.
    pub c_compiler: Option<String>,
    /// The learner's own build cache, so that `go test` and the judge share their work.
    pub(crate) cache: PathBuf,
}

impl GoToolchain {
    /// How to install a C compiler that Go can use.
    pub const INSTALL_C: &str = if cfg!(windows) {
        "install MinGW-w64, and add its `gcc` to your PATH"
    } else {
        INSTALL_C_TOOLCHAIN
    };

    /// Finds the toolchain that `go` selects in `dir`, without downloading one.
    ///
    /// # Errors
    /// Fails if there is none, or it is too old.
    pub fn find(dir: &Path) -> Result<Self, EnvironmentError> {
        let go = Go::find(dir, &[])?;
        let query = |setting| go.query(&["env", "GOROOT", "GOVERSION", "GOCACHE", "CC"], setting);
        let broken = |cause: String| {
            let help = format!("run it to see which setting is wrong, or {INSTALL}");
            EnvironmentError::new(format!("`go env` fails: {cause}"), help)
        };

        let settings = query(OFFLINE).or_else(|_| query(LOCAL)).map_err(broken)?;
        let lines: Vec<&str> = settings.lines().collect();
        let [root, version_text, cache, compiler] = lines[..] else {
            return Err(broken(format!("its output is unexpected: {settings:.200}")));
        };
        let Some(version) = Version::find(version_text).filter(|version| *version >= MINIMUM)
        else {
            let what =
                format!("the exercises need Go {MINIMUM} or later, but {root} has {version_text}");
            return Err(EnvironmentError::new(what, INSTALL));
        };

        // `CC` may include arguments.
        let is_installed = |command: &&str| {
            let program = command.split(' ').next().unwrap_or_default();
            which::which(program).is_ok()
        };
        let c_compiler = [compiler, "gcc", "clang"].into_iter().find(is_installed);

        Ok(Self {
            path: which::which(Path::new(root).join("bin/go")).unwrap_or(go.program),
            version: version.to_string(),
            c_compiler: c_compiler.map(String::from),
            cache: cache.into(),
        })
    }

    /// Returns environment overrides that make Go behave the same on every machine. Unlike a project,
    /// an exercise downloads nothing, so only the settings for the cache and for C code apply.
    pub fn env(&self) -> Overrides {
        let mut env: Overrides = env::vars_os()
            .filter(|(name, _)| name.to_string_lossy().starts_with("GO"))
            .map(|(name, _)| (name, None))
            .collect();

        let cgo = if self.c_compiler.is_some() { "1" } else { "0" };
        for (name, value) in [
            LOCAL,
            OFFLINE,
            ("GOENV", "off"),
            ("GOWORK", "off"),
            ("GOFLAGS", "-buildvcs=false"),
            ("CGO_ENABLED", cgo),
            ("CC", self.c_compiler.as_deref().unwrap_or_default()),
        ] {
            set_env(&mut env, name, value);
        }
        set_env(&mut env, "GOCACHE", &self.cache);
        env
    }
}
