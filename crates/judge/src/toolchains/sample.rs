//! Runs a known-good program with a project's tools and settings. If that fails too, the learner's
//! code isn't at fault.

use std::path::{Path, PathBuf};
use std::time::Duration;

use backlings_base::supervise::{Cancel, ExitKind, Job, Limits, Supervisor, Termination};

use crate::{EnvironmentError, JudgeError, Overrides};

/// Go may have to compile its runtime first.
const WALL: Duration = Duration::from_secs(120);
/// How many lines of a failure's output to show.
const SHOWN_LINES: usize = 4;

/// A command that succeeds on any working installation.
pub(crate) struct Sample {
    pub(crate) language: &'static str,
    pub(crate) program: PathBuf,
    pub(crate) args: Vec<String>,
    pub(crate) env: Overrides,
    /// Says where the settings come from.
    pub(crate) help: String,
}

impl Sample {
    /// Runs the command in the project's directory, where version managers and configuration files
    /// have the same effect as on the project.
    pub(crate) fn run(
        self,
        supervisor: &Supervisor,
        dir: &Path,
        cancel: &Cancel,
    ) -> Result<(), JudgeError> {
        let job = Job {
            program: self.program,
            args: self.args.iter().map(Into::into).collect(),
            dir: dir.into(),
            env: self.env,
            limits: Limits::timeout(WALL),
            scratch: None,
        };

        let outcome = supervisor.run(&job, cancel, &mut |_, _| {})?;
        let how = match outcome.termination {
            Termination::Exited(ExitKind::Code(0)) => return Ok(()),
            Termination::Cancelled => return Err(JudgeError::Cancelled),
            Termination::TimedOut => "doesn't finish",
            _ => "fails",
        };

        let output = outcome.stderr.text() + &outcome.stdout.text();
        let lines = output.lines().filter(|it| !it.trim().is_empty());
        let what = format!(
            "a known-good {} program {how} on this machine:\n{}",
            self.language,
            lines.take(SHOWN_LINES).collect::<Vec<_>>().join("\n")
        );
        Err(EnvironmentError::new(what, self.help).into())
    }
}

/// Returns a clause that names the shell's variables with one of the `prefixes`, if there are any.
/// It leaves out their values, which can contain passwords.
pub(crate) fn shell_settings(prefixes: &[&str]) -> String {
    let mut names: Vec<String> = std::env::vars_os()
        .filter_map(|(name, _)| name.into_string().ok())
        .filter(|name| prefixes.iter().any(|prefix| name.starts_with(prefix)))
        .collect();
    if names.is_empty() {
        return String::new();
    }
    names.sort();
    format!(" (your shell sets {})", names.join(", "))
}
