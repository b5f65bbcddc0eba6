//! Confines a learner's own code, so that a careless mistake can't damage their files.
//!
//! The whole test binary is confined, so the rule also covers whatever it starts, and doesn't depend
//! on the version of the kit.

use std::ffi::OsString;
use std::path::PathBuf;
use std::{env, io};

use backlings_base::fs_util;
use backlings_base::logging::LogError as _;
use backlings_base::supervise::{Place, Supervisor, confines_code, consent};
use backlings_course::Exercise;

use crate::{EnvironmentError, Judge};

/// What a learner's code gets from the machine. By default, it can only write to its temporary
/// directory and to its events, and inherits the environment.
#[derive(Clone, Debug, Default)]
pub struct Access {
    /// The other directories that it may write to.
    pub(crate) writable: Vec<PathBuf>,
    /// The variables of the learner's shell that it doesn't inherit.
    pub(crate) hidden_variables: Vec<OsString>,
    /// Whether it is started by a snap, which can't run under Landlock.
    pub(crate) uses_snap: bool,
}

impl Access {
    /// Lets the code write to `dir`. A rule can only name an existing directory, so this creates it.
    pub fn allow(&mut self, dir: impl Into<PathBuf>) {
        let dir = dir.into();
        fs_util::create_dir_all(&dir).log_error(format_args!("creating {}", dir.display()));
        self.writable.push(dir);
    }

    /// Adds what another program of the same run needs.
    pub(crate) fn merge(&mut self, other: Self) {
        self.writable.extend(other.writable);
        self.hidden_variables.extend(other.hidden_variables);
        self.uses_snap |= other.uses_snap;
    }
}

impl Judge {
    /// Returns the supervisor for whatever runs the learner's own code for `exercise`.
    ///
    /// # Errors
    /// Fails if the exercise has scripts that can't be confined on this computer, and the learner
    /// hasn't agreed to run them anyway.
    pub fn own_code_supervisor(
        &self,
        exercise: &Exercise,
        access: &Access,
    ) -> Result<Supervisor, EnvironmentError> {
        let hidden_variables = access.hidden_variables.clone();
        let supervisor = self.supervisor.without_variables(hidden_variables);
        if access.uses_snap {
            return Ok(supervisor);
        }

        let mut writable = access.writable.clone();
        writable.push(self.events_dir()?);
        let place = self.place(exercise)?;
        if !exercise.runs_scripts() {
            return Ok(supervisor.for_code(writable, &place.scratch));
        }
        match supervisor.for_scripts(writable, &place)? {
            Some(confined) => Ok(confined),
            None if consent::is_given() => Ok(supervisor),
            None => Err(no_consent(exercise)),
        }
    }

    /// Returns whether the exercise has scripts that only run once the learner has agreed.
    ///
    /// # Errors
    /// Fails if they can't run for another reason.
    pub fn needs_consent(&self, exercise: &Exercise) -> Result<bool, EnvironmentError> {
        if !exercise.runs_scripts() || consent::is_given() {
            return Ok(false);
        }

        let place = self.place(exercise)?;
        Ok(self.supervisor.for_scripts(Vec::new(), &place)?.is_none())
    }

    /// Returns whether Landlock blocks the stray writes of an exercise that has no scripts.
    pub fn blocks_writes(&self, exercise: &Exercise) -> bool {
        let scratch = self.scratch_dir(exercise);
        !exercise.runs_scripts() && scratch.is_ok_and(|dir| confines_code(&dir))
    }

    /// Returns the directory in which the tests may write their events. A submission has its own, so
    /// that it can't add to the events of another.
    pub fn events_dir(&self) -> io::Result<PathBuf> {
        match self.trust.receipts() {
            Some(receipts) => std::path::absolute(&receipts.dir),
            None => std::path::absolute(self.cache_dir("events")?),
        }
    }

    fn place(&self, exercise: &Exercise) -> io::Result<Place> {
        Ok(Place {
            scratch: std::path::absolute(self.scratch_dir(exercise)?)?,
            files: std::path::absolute(self.cache_dir("tmp")?)?,
        })
    }

    /// Returns the parent of the temporary directories of an exercise's tests.
    ///
    /// A lab's programs create sockets and map files, which fails if the workspace is in a shared
    /// folder. They get the system's directory, unless their wrappers couldn't be executed there.
    ///
    /// An unquoted `$(mktemp)` only breaks in a path with a space. Scripts therefore run elsewhere,
    /// so that their verdict doesn't depend on the path.
    pub fn scratch_dir(&self, exercise: &Exercise) -> io::Result<PathBuf> {
        let system_dir = env::temp_dir();
        let dir = if exercise.lab_server().is_some() && fs_util::allows_programs(&system_dir) {
            system_dir
        } else {
            self.cache_dir("tmp")?
        };

        if exercise.runs_scripts() && dir.canonicalize()?.to_string_lossy().contains(' ') {
            return Ok("/tmp".into());
        }
        Ok(dir)
    }
}

fn no_consent(exercise: &Exercise) -> EnvironmentError {
    EnvironmentError::new(
        "your scripts weren't run, because this computer can't keep them from changing your files",
        format!(
            "To allow them anyway, run `backlings run {}` in a terminal, or set {}=1.",
            exercise.name,
            consent::VARIABLE
        ),
    )
}
