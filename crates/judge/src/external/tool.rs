//! Finds an installed program and checks its version.

use std::fmt;
use std::path::PathBuf;

use super::install::{SEE_DOCTOR, directory};
use crate::EnvironmentError;

/// A program that the learner may have installed.
pub struct Tool {
    /// The names of its executable, in order of preference.
    pub executables: &'static [&'static str],
    /// The directories to search after `PATH`. A relative one is in the user's home directory,
    /// and `*` matches a version number.
    pub fallback_dirs: &'static [&'static str],
    pub version_args: &'static [&'static str],
    /// The variables that it needs even to print its version.
    pub env: &'static [(&'static str, &'static str)],
    pub minimum: Version,
    pub install: &'static str,
    /// Replaces `install` if the tool is too old, because that may suggest the same package again.
    pub upgrade: Option<&'static str>,
}

pub const fn tool(executables: &'static [&'static str], minimum: Version) -> Tool {
    Tool {
        executables,
        fallback_dirs: &[],
        version_args: &["--version"],
        env: &[],
        minimum,
        install: SEE_DOCTOR,
        upgrade: None,
    }
}

/// An installed tool.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Program {
    pub name: &'static str,
    pub path: PathBuf,
    /// `None` for a build that doesn't report a version number, which is assumed to be recent.
    pub version: Option<Version>,
}

impl Program {
    /// Returns the version and the path.
    pub fn describe(&self) -> String {
        match self.version {
            Some(version) => format!("{version}, {}", self.path.display()),
            None => self.path.display().to_string(),
        }
    }
}

impl Tool {
    pub fn name(&self) -> &'static str {
        self.executables[0]
    }

    /// Returns every installation, starting with those that `doctor`'s commands made, and then
    /// those on the `PATH` and in `BACKLINGS_SERVER_PATH`.
    pub fn candidates(&self) -> Vec<Program> {
        let home = std::env::home_dir().unwrap_or_default();
        let home_pattern = PathBuf::from(glob::Pattern::escape(&home.to_string_lossy()));
        let fallback_dirs = self.fallback_dirs.iter().flat_map(|dir| {
            if !dir.contains('*') {
                return vec![home.join(dir)];
            }

            let matches = glob::glob(&home_pattern.join(dir).to_string_lossy());
            let mut versions: Vec<_> = matches.into_iter().flatten().flatten().collect();
            versions.reverse();
            versions
        });
        let names = self.executables.iter();
        let on_path = names.filter_map(|name| locate(name, name.into()));
        let chosen_dirs = directory::chosen_dirs().unwrap_or_default();

        self.candidates_in(directory::bin_dirs().into_iter())
            .chain(on_path)
            .chain(self.candidates_in(chosen_dirs.into_iter()))
            .chain(self.candidates_in(fallback_dirs))
            .collect()
    }

    /// Returns the installations in `dirs`.
    pub(crate) fn candidates_in(
        &self,
        dirs: impl Iterator<Item = PathBuf>,
    ) -> impl Iterator<Item = Program> {
        dirs.flat_map(|dir| {
            let names = self.executables.iter();
            names.filter_map(move |name| locate(name, dir.join(name)))
        })
    }

    /// Returns the first candidate that works and is recent enough, or else the first problem.
    /// `probe` returns a candidate's version, or the reason that it can't be used.
    pub(crate) fn first_usable(
        &self,
        product: &str,
        candidates: impl IntoIterator<Item = Program>,
        probe: impl Fn(&Program) -> Result<Option<Version>, String>,
    ) -> Result<Program, EnvironmentError> {
        let mut first_problem = None;
        for program in candidates {
            let version = probe(&program).map_err(|what| self.problem(what));
            match version.and_then(|version| self.accept(program, version)) {
                Ok(program) => return Ok(program),
                Err(problem) => first_problem = first_problem.or(Some(problem)),
            }
        }
        Err(first_problem.unwrap_or_else(|| self.problem(format!("{product} was not found"))))
    }

    /// Returns `program` with its version, unless that is too old.
    pub fn accept(
        &self,
        program: Program,
        version: Option<Version>,
    ) -> Result<Program, EnvironmentError> {
        match version {
            Some(version) if version < self.minimum => Err(EnvironmentError::new(
                format!(
                    "{} is version {version}, but {} or later is required",
                    program.path.display(),
                    self.minimum
                ),
                self.upgrade.unwrap_or(self.install),
            )),
            version => Ok(Program { version, ..program }),
        }
    }

    /// Returns an error that says how to install the tool.
    pub fn problem(&self, what: String) -> EnvironmentError {
        EnvironmentError::new(what, self.install)
    }
}

fn locate(name: &'static str, path: PathBuf) -> Option<Program> {
    Some(Program {
        name,
        path: std::path::absolute(which::which(path).ok()?).ok()?,
        version: None,
    })
}

/// A major, minor and patch version.
#[derive(
    Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, serde::Serialize, serde::Deserialize,
)]
pub struct Version(pub u32, pub u32, pub u32);

impl Version {
    /// Finds the version number in the first line of `text`.
    pub fn find(text: &str) -> Option<Self> {
        let line = text.lines().next()?;
        let mut words = line.split(|it: char| !it.is_ascii_digit() && it != '.');
        words.find_map(|word| {
            let mut numbers = word.split('.').map(|number| number.parse().ok());
            let major = numbers.next()??;
            let minor = numbers.next()??;
            // PostgreSQL's versions have only two parts.
            Some(Self(major, minor, numbers.next().unwrap_or(Some(0))?))
        })
    }
}

impl fmt::Display for Version {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "{}.{}.{}", self.0, self.1, self.2)
    }
}
