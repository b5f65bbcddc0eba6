//! Python environments. A virtual environment keeps its state in files, so an artifact can pass it
//! to another job.

use shellsim::{Call, Result, path};

use super::absolute;
use crate::Texts;
use crate::commands::relative;
use crate::shell::Runner;

/// The file in a virtual environment that lists what is installed.
const PACKAGES: &str = "lib/packages";

/// A place where packages are installed.
pub(crate) enum Environment {
    System,
    /// Contains the absolute path.
    Virtual(String),
}

impl Environment {
    /// Creates a virtual environment in `dir`, or keeps the one that is there.
    pub(crate) fn create(runner: &mut Runner, dir: &str) -> Self {
        let activate = format!(
            "_OLD_VIRTUAL_PATH=$PATH\n\
             deactivate() {{ PATH=$_OLD_VIRTUAL_PATH; unset VIRTUAL_ENV; }}\n\
             export VIRTUAL_ENV={dir} PATH={dir}/bin:$PATH\n"
        );
        runner.write(&format!("{dir}/bin/activate"), &activate, false);
        Self::Virtual(dir.into())
    }

    /// Returns the virtual environment in `dir`, if there is one.
    pub(super) fn at(runner: &Runner, dir: &str) -> Option<Self> {
        let activate = format!("{}/bin/activate", relative(dir));
        let exists = runner.files.contains_key(&activate);
        exists.then(|| Self::Virtual(dir.into()))
    }

    /// Returns the environment of the called program, which its path or `PATH` selects.
    pub(super) fn of_program(runner: &Runner, call: Call) -> Result<Self> {
        let program = call.argv[0];
        let virtual_at = |dir: &str| Self::at(runner, &absolute(call.dir, dir, call.env));

        let found = match program.rsplit_once("/bin/") {
            Some((dir, _)) => {
                if !dir.starts_with(['/', '~']) && !dir.is_empty() {
                    runner.read_file(&path::join(call.dir, &format!("{dir}/bin/activate")))?;
                }
                virtual_at(dir)
            }
            None => {
                let search_path = call.env.get("PATH").map_or("", String::as_str);
                let dirs = search_path.split(':').map(|dir| dir.trim_end_matches('/'));
                dirs.filter_map(|dir| dir.strip_suffix("/bin"))
                    .find_map(virtual_at)
            }
        };
        Ok(found.unwrap_or(Self::System))
    }

    /// Returns the variables with this environment activated.
    pub(super) fn activate(&self, variables: &Texts) -> Texts {
        let mut variables = variables.clone();
        match self {
            Self::System => {
                variables.remove("VIRTUAL_ENV");
            }
            Self::Virtual(dir) => {
                variables.insert("VIRTUAL_ENV".into(), dir.clone());
                let search_path = variables.entry("PATH".into()).or_default();
                search_path.insert_str(0, &format!("{dir}/bin:"));
            }
        }
        variables
    }

    /// Installs a package, or everything in a requirements file.
    pub(super) fn install(&self, runner: &mut Runner, name: &str) {
        match self {
            Self::System => {
                runner.installed.insert(name.into());
            }
            Self::Virtual(dir) => {
                runner.write(&format!("{dir}/{PACKAGES}"), &format!("{name}\n"), true);
            }
        }
    }

    /// Returns whether `name` is installed here, or in the system, whose programs stay on `PATH`.
    pub(super) fn has(&self, runner: &Runner, name: &str) -> bool {
        let packages = match self {
            Self::System => None,
            Self::Virtual(dir) => runner.files.get(relative(&format!("{dir}/{PACKAGES}"))),
        };

        runner.installed.contains(name)
            || packages.is_some_and(|packages| packages.lines().any(|line| line == name))
    }
}

/// Returns the path of a virtual environment in which `name` is installed.
pub(super) fn containing<'r>(runner: &'r Runner, name: &str) -> Option<&'r str> {
    runner.files.iter().find_map(|(file, packages)| {
        let dir = file.strip_suffix(PACKAGES)?.trim_end_matches('/');
        packages.lines().any(|line| line == name).then_some(dir)
    })
}
