//! Opens the executable that has the prebuilt tests, and says why it can't be used.

use std::collections::HashSet;
use std::env;
use std::path::{Path, PathBuf};
use std::process::Command;
use std::sync::OnceLock;

use backlings_base::installation;
use backlings_base::supervise::probe;

use crate::{EnvironmentError, clean_env};

/// The name of the executable, without an extension.
const NAME: &str = "backlings-tests";
pub(super) const VERSION: &str = env!("CARGO_PKG_VERSION");

/// Why an installation has no prebuilt tests.
#[derive(Debug, thiserror::Error)]
pub enum Unavailable {
    /// This is normal if cargo built backlings.
    #[error("{} is missing", .0.display())]
    Missing(PathBuf),
    #[error("{} doesn't run ({cause})", path.display())]
    Broken { path: PathBuf, cause: String },
    #[error("{} belongs to another release of backlings", .0.display())]
    OtherRelease(PathBuf),
}

impl From<Unavailable> for EnvironmentError {
    fn from(error: Unavailable) -> Self {
        let help = match error {
            Unavailable::Missing(_) => {
                "install backlings from a release's wheel or archive, and keep its two programs in \
                 one directory"
            }
            Unavailable::Broken { .. } => {
                "check that the file is executable and not quarantined, or reinstall backlings"
            }
            Unavailable::OtherRelease(_) => {
                "if backlings was upgraded while it was running, restart it; otherwise, reinstall it"
            }
        };
        Self::new(error.to_string(), help)
    }
}

/// An executable that `dev prebuild` wrote.
pub(super) struct Program {
    pub(super) path: PathBuf,
    /// Where the kit was on the machine that built it.
    pub(super) kit: String,
    /// The names of the exercises' modules.
    pub(super) modules: HashSet<String>,
}

impl Program {
    /// Returns the executable next to backlings. A failure isn't cached, so the learner can repair
    /// the installation while watch mode is running.
    pub(super) fn installed() -> Result<&'static Self, Unavailable> {
        static INSTALLED: OnceLock<Program> = OnceLock::new();
        if let Some(program) = INSTALLED.get() {
            return Ok(program);
        }
        let dir = installation::program_dir().ok_or_else(|| Unavailable::Missing(NAME.into()))?;
        let program = Self::open(&path_in(dir))?;
        Ok(INSTALLED.get_or_init(|| program))
    }

    pub(super) fn open(path: &Path) -> Result<Self, Unavailable> {
        let contents = query(path, &["contents", "--exact", "--ignored", "--no-capture"])?;
        let values = |key| contents.lines().filter_map(move |it| it.strip_prefix(key));
        let kit = values("kit ").next().ok_or_else(|| Unavailable::Broken {
            path: path.into(),
            cause: "it doesn't list its contents".into(),
        })?;
        if values("version ").next() != Some(VERSION) {
            return Err(Unavailable::OtherRelease(path.into()));
        }
        Ok(Self {
            path: path.into(),
            kit: kit.into(),
            modules: values("module ").map(String::from).collect(),
        })
    }
}

pub(super) fn path_in(dir: &Path) -> PathBuf {
    dir.join(NAME).with_extension(env::consts::EXE_EXTENSION)
}

/// Returns what the executable prints. `args` must not select any of an exercise's tests to run.
pub(super) fn query(path: &Path, args: &[&str]) -> Result<String, Unavailable> {
    if !path.exists() {
        return Err(Unavailable::Missing(path.into()));
    }

    let mut command = Command::new(path);
    for (name, _) in clean_env() {
        command.env_remove(name);
    }

    let cause = match probe(command.args(args)) {
        Ok(output) if output.status.success() => {
            return Ok(String::from_utf8_lossy(&output.stdout).into());
        }
        Ok(output) => {
            let stderr = String::from_utf8_lossy(&output.stderr);
            match stderr.trim().lines().next() {
                Some(message) => message.into(),
                None => output.status.to_string(),
            }
        }
        Err(error) => error.to_string(),
    };
    let path = path.into();
    Err(Unavailable::Broken { path, cause })
}
