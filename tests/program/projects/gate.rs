//! Holds up a check in the background for as long as a test needs.

use std::fs::{self, File};
use std::path::PathBuf;
use std::process::Command;

use crate::support::pty::eventually;
use crate::support::{TestProject, write};

/// A named pipe at which a service that is a shell script stops.
pub(super) struct Gate(PathBuf);

impl Gate {
    /// Creates a gate at which the tests of `stage` can wait.
    pub(super) fn new(project: &TestProject, stage: &str) -> Self {
        // Waiting at the gate counts toward the test's idle timeout.
        let dir = project.course_dir().join("exercises/01_basics").join(stage);
        let spec = dir.join("exercise.toml");
        let settings = fs::read_to_string(&spec).unwrap();
        write(&spec, &(settings + "limits = { seconds = 120 }\n"));

        let path = project.path().join("gate");
        let status = Command::new("mkfifo").arg(&path).status().unwrap();
        assert!(status.success());
        Self(path)
    }

    /// Returns the line that makes a script stop here if the shell command `condition` succeeds.
    pub(super) fn script(&self, condition: &str) -> String {
        let path = self.0.display();
        format!("{condition} && touch {path}.reached && cat {path}\n")
    }

    pub(super) fn wait_until_reached(&self) {
        eventually("the service to reach the gate", || {
            self.0.with_extension("reached").exists()
        });
    }

    /// Releases the service that is waiting, if any, and every later one.
    pub(super) fn open(self) {
        let _writer = File::options()
            .read(true)
            .write(true)
            .open(&self.0)
            .unwrap();
        fs::remove_file(&self.0).unwrap();
    }
}
