//! A Python installation or virtual environment, and the packages in it.

use crate::base_images::LIBC;
use crate::commands::Args;
use crate::error::{Result, refused};
use crate::filesystem::{Content, File};
use crate::path;
use crate::shell::Shell;

/// The prefix of the interpreter in the `python` image.
pub(crate) const SYSTEM: &str = "/usr/local";

/// The line in pyvenv.cfg that lets a virtual environment import the system's packages.
const SHARES_PACKAGES: &str = "include-system-site-packages = true";

/// What precedes the module's name in a package's command.
const RUNS_MODULE: &str = "\n# Runs the module ";

pub(super) struct Environment {
    pub prefix: String,
    /// The interpreter's name with its version, such as `python3.13`.
    pub version: String,
}

impl Environment {
    /// Returns the environment of the interpreter that was started as `executable`.
    pub fn of(shell: &Shell, executable: &str, version: &str) -> Self {
        let venv = path::join(executable, "../..");
        let is_virtual = shell.files.get(&path::join(&venv, "pyvenv.cfg")).is_some();
        Self {
            prefix: if is_virtual { venv } else { SYSTEM.into() },
            version: version.into(),
        }
    }

    /// Returns the N of Python 3.N.
    pub fn minor_version(&self) -> u32 {
        let minor = self.version.trim_start_matches("python3.");
        minor.parse().unwrap_or(u32::MAX)
    }

    pub fn interpreter(&self) -> String {
        path::join(&self.prefix, "bin/python")
    }

    pub fn site_packages(&self, prefix: &str) -> String {
        path::join(prefix, &format!("lib/{}/site-packages", self.version))
    }

    /// Describes what a compiled extension has to be built for.
    pub fn platform(&self, shell: &Shell) -> String {
        let libc = shell.files.get(LIBC).map_or("musl", |_| "glibc");
        format!("{} with {libc}", self.version)
    }

    /// Returns the directories that Python imports packages from.
    pub fn search_path(&self, shell: &Shell) -> Vec<String> {
        let mut dirs = Vec::from_iter(shell.var("PYTHONPATH").split(':').map(|it| shell.path(it)));
        dirs.extend((self.prefix == SYSTEM).then(|| self.site_packages(&user_base(shell))));
        dirs.push(self.site_packages(&self.prefix));

        let config = shell.files.text(&path::join(&self.prefix, "pyvenv.cfg"));
        dirs.extend((config == Some(SHARES_PACKAGES)).then(|| self.site_packages(SYSTEM)));
        dirs
    }

    /// Returns an installed package that the user can read.
    pub fn find(&self, shell: &Shell, name: &str) -> Option<Package> {
        let mut dirs = self.search_path(shell).into_iter();
        dirs.find_map(|dir| Package::read(shell, &path::join(&dir, name)))
    }

    /// Like `find`, but fails as an `import` does.
    pub fn import(&self, shell: &Shell, name: &str) -> Result<Package> {
        let missing = || {
            let dirs = self.search_path(shell).join(", ");
            refused(format!(
                "ModuleNotFoundError: No module named '{name}' that user {} can read in {dirs}",
                shell.user.uid
            ))
        };
        self.find(shell, name).map_or_else(missing, Ok)
    }

    pub fn create_virtual(
        &self,
        shell: &mut Shell,
        dir: &str,
        args: &Args,
        has_pip: bool,
    ) -> Result {
        let dir = shell.path(dir);
        let bin = path::join(&dir, "bin");
        let config = if args.has("--system-site-packages") {
            SHARES_PACKAGES
        } else {
            ""
        };
        shell.write(&path::join(&dir, "pyvenv.cfg"), File::text(config))?;

        for name in ["python", "python3", &self.version] {
            let (link, target) = (path::join(&bin, name), format!("{SYSTEM}/bin/python"));
            shell.files.remove(&link);
            shell.write(&link, File::new(Content::Link(target), 0))?;
        }
        if has_pip {
            for name in ["pip", "pip3"] {
                shell.write(
                    &path::join(&bin, name),
                    script(&format!("{bin}/python"), "pip"),
                )?;
            }
        }
        let activate = format!("export VIRTUAL_ENV={dir}\nexport PATH={bin}:$PATH\n");
        shell.write(&path::join(&bin, "activate"), File::text(&activate))
    }
}

/// Returns the prefix that `pip install --user` installs to.
pub(super) fn user_base(shell: &Shell) -> String {
    let default = || path::join(shell.var("HOME"), ".local");
    shell
        .vars
        .get("PYTHONUSERBASE")
        .cloned()
        .unwrap_or_else(default)
}

/// Returns a package's command, which names its interpreter by an absolute path.
pub(crate) fn script(interpreter: &str, module: &str) -> File {
    File {
        mode: 0o755,
        ..File::text(&format!("#!{interpreter}{RUNS_MODULE}{module}"))
    }
}

/// Returns the module that a file runs, if the file is a package's command.
pub(super) fn module_of_script(text: &str) -> Option<&str> {
    Some(text.split_once(RUNS_MODULE)?.1)
}

/// A wheel or an installed package. Either one is modeled as a single file.
pub(super) struct Package {
    /// The name and, if it was pinned, the version, as in `gunicorn==27.0.1`.
    pub requirement: String,
    pub platform: String,
}

impl Package {
    pub fn read(shell: &Shell, path: &str) -> Option<Self> {
        let (requirement, platform) = shell.readable_text(path)?.split_once('\0')?;
        Some(Self {
            requirement: requirement.into(),
            platform: platform.into(),
        })
    }

    pub fn file(&self) -> File {
        File::text(&format!("{}\0{}", self.requirement, self.platform))
    }
}

/// Returns the name of the module that a requirement provides.
pub(super) fn module(requirement: &str) -> &str {
    let name = requirement.split(['=', '<', '>', '~', '!', '[']).next();
    name.unwrap_or_default().trim_end_matches("-binary")
}
