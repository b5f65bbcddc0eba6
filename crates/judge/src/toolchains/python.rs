//! Finds a Python interpreter that is recent enough.

use std::env;
use std::ffi::OsString;
use std::path::{Path, PathBuf};
use std::process::Command;
use std::time::{SystemTime, UNIX_EPOCH};

use backlings_base::{fs_util, installation, supervise};
use serde::{Deserialize, Serialize};

use super::rust::identify;
use crate::external::tool::Version;
use crate::{EnvironmentError, set_env};

const MINIMUM: Version = Version(3, 9, 0);

/// The programs to try, in order. Some distributions have an old `python3` next to a newer one.
const PROGRAMS: [&str; 10] = [
    "python3",
    "python",
    "py",
    "python3.15",
    "python3.14",
    "python3.13",
    "python3.12",
    "python3.11",
    "python3.10",
    "python3.9",
];

/// Prints the version, the installation's directory and the interpreter behind any shim, launcher
/// or virtual environment. It also works on Python 2.
const PROBE: &str = "import sys; print(sys.version.split()[0]); \
    print(getattr(sys, 'base_prefix', sys.prefix)); \
    print(getattr(sys, '_base_executable', None) or sys.executable)";

/// The files that pyenv, asdf and mise read in a directory and its parents to select a version.
const VERSION_FILES: [&str; 3] = [".python-version", ".tool-versions", "mise.toml"];

const INSTALL: &str = if cfg!(windows) {
    "install Python with `winget install Python.Python.3.13`, then open a new terminal"
} else if cfg!(target_os = "macos") {
    "install Python with `brew install python` or `xcode-select --install`"
} else {
    "install Python 3.9 or later (Debian: `apt install python3`; Fedora: `dnf install python3`)"
};

/// An installed Python interpreter.
#[derive(Clone, Debug, Serialize, Deserialize)]
pub struct Python {
    pub path: PathBuf,
    /// The version, such as `3.12.1`.
    pub version: String,
    /// The directory that contains the standard library.
    pub(crate) prefix: PathBuf,
}

#[derive(Serialize, Deserialize)]
struct Cached {
    /// The result of [`selection_key`].
    key: String,
    /// Changes when the interpreter is updated or removed.
    id: String,
    python: Python,
}

impl Python {
    /// Finds the first usable Python on the `PATH`, as a version manager would select it in `dir`.
    /// The last resort is the one that backlings was installed into.
    ///
    /// # Errors
    /// Fails if there is none, and says what is wrong with the first one that was found.
    pub fn find(dir: &Path) -> Result<Self, EnvironmentError> {
        let mut first_error = None;
        for program in candidates() {
            match Self::probe(&program, dir) {
                Ok(Some(python)) => return Ok(python),
                Ok(None) => {}
                Err(error) => first_error = first_error.or(Some(error)),
            }
        }
        Err(first_error.unwrap_or_else(|| {
            EnvironmentError::new("Python is not installed, or not on the PATH", INSTALL)
        }))
    }

    /// Like [`Self::find`], but reuses the result saved in `cache`, because a shim can take longer
    /// than the tests.
    pub(crate) fn find_cached(dir: &Path, cache: &Path) -> Result<Self, EnvironmentError> {
        let path = cache.join("python.json");
        let key = selection_key(dir);
        if let Some(known) = fs_util::read_cache::<Cached>(&path)
            && known.key == key
            && known.id == identify(&known.python.path)
        {
            log::debug!("Python: cache hit, {}", known.python.path.display());
            return Ok(known.python);
        }

        log::debug!("Python: cache miss, the interpreter or its selection is new");
        let python = Self::find(dir)?;
        let id = identify(&python.path);
        let cached = Cached { key, id, python };
        fs_util::write_cache(&path, &cached);
        Ok(cached.python)
    }

    /// Runs `program` to see whether it is usable. Returns `None` if it is only the placeholder
    /// that Windows installs for the Microsoft Store.
    fn probe(program: &Path, dir: &Path) -> Result<Option<Self>, EnvironmentError> {
        let mut command = Command::new(program);
        command.args(["-S", "-c", PROBE]);
        command.current_dir(dir);
        for (name, value) in Self::env() {
            match value {
                Some(value) => command.env(name, value),
                None => command.env_remove(name),
            };
        }

        let broken = |cause: &str| {
            let what = format!("{} doesn't work: {cause}", program.display());
            let help = format!("repair it, select another version in its manager, or {INSTALL}");
            EnvironmentError::new(what, help)
        };
        let output = supervise::probe(&mut command).map_err(|error| broken(&error.to_string()))?;
        let stdout = String::from_utf8_lossy(&output.stdout);
        let lines: Vec<&str> = stdout.lines().collect();

        if let [.., version, prefix, path] = lines[..]
            && output.status.success()
            && Path::new(path).is_absolute()
        {
            if Version::find(version).is_none_or(|version| version < MINIMUM) {
                let what = format!("{path} is Python {version}, but 3.9 or later is required");
                return Err(EnvironmentError::new(what, INSTALL));
            }
            return Ok(Some(Self {
                path: path.into(),
                version: version.into(),
                prefix: prefix.into(),
            }));
        }

        let errors = String::from_utf8_lossy(&output.stderr) + "\n" + stdout.as_ref();
        let status = output.status.to_string();
        let cause = errors.trim().lines().next().unwrap_or(&status);
        if cause.starts_with("Python was not found") {
            return Ok(None);
        }
        Err(broken(cause))
    }

    /// The options that every run gets: no site packages or customizations, and no bytecode files.
    pub const OPTIONS: [&str; 2] = ["-S", "-B"];

    /// Returns environment overrides that make Python behave the same on every machine and in
    /// every run.
    pub fn env() -> Vec<(OsString, Option<OsString>)> {
        let names = env::vars_os().map(|(name, _)| name);
        let theirs = names.filter(|it| it.to_string_lossy().to_uppercase().starts_with("PYTHON"));
        let mut env: Vec<_> = theirs.map(|name| (name, None)).collect();
        set_env(&mut env, "PYTHONUTF8", "1");
        set_env(&mut env, "PYTHONHASHSEED", "0");
        // There is no terminal for a `breakpoint()` that was left in the code.
        set_env(&mut env, "PYTHONBREAKPOINT", "0");
        env
    }
}

fn candidates() -> impl Iterator<Item = PathBuf> {
    let found = PROGRAMS.into_iter().flat_map(which::which_all).flatten();
    let found = found.chain(installation::python());
    found.filter_map(|path| std::path::absolute(path).ok())
}

/// Describes what determines the result of a search in `dir`. It changes every day, because not
/// every version manager's rules are known.
fn selection_key(dir: &Path) -> String {
    let now = SystemTime::now().duration_since(UNIX_EPOCH);
    let day = now.unwrap_or_default().as_secs() / (24 * 60 * 60);
    let first = candidates().next().unwrap_or_default();
    let pyenv_default = first.ancestors().nth(2).map(|root| root.join("version"));
    let local = dir.ancestors();
    let local = local.flat_map(|dir| VERSION_FILES.map(|name| dir.join(name)));
    let files = local.chain(pyenv_default).chain([first]);
    let files: Vec<String> = files
        .filter(|it| it.exists())
        .map(|it| identify(&it))
        .collect();
    let variables = ["PATH", "PYENV_VERSION", "ASDF_PYTHON_VERSION"].map(env::var_os);
    format!("{day} {files:?} {variables:?}")
}
