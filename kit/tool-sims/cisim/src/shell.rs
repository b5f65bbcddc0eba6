//! The runner of a job, and its shell.

use std::collections::BTreeSet;

use shellsim::{Call, Entry, Host, among, path, unsupported};

use crate::cargo::MissingComponents;
use crate::commands::WORKSPACE;
use crate::{Error, Job, Simulation, Texts, tools};

pub(crate) use shellsim::Shell;

/// The machine that runs one job.
pub(crate) struct Runner<'a> {
    pub(crate) scenario: &'a Simulation,
    pub(crate) job: Job,
    /// Distinguishes this job's builds from those of other jobs.
    pub(crate) number: usize,
    pub(crate) checked_out: bool,
    pub(crate) has_toolchain: bool,
    /// The job's image, and the commands and actions whose effects aren't simulated.
    pub(crate) history: Vec<String>,
    /// The Python packages and requirements files that are installed outside virtual environments.
    pub(crate) installed: BTreeSet<String>,
    pub(crate) missing_components: MissingComponents,
    pub(crate) may_publish: bool,
    pub(crate) files: Texts,
    /// The directories that exist even if they contain no files.
    pub(crate) dirs: Vec<String>,
    /// The number of programs that are waiting for one that they started.
    pub(crate) depth: usize,
    pub(crate) shell: Shell,
}

/// A command's success status and output.
pub(crate) type Outcome = (bool, String);

impl<'a> Runner<'a> {
    pub(crate) fn new(scenario: &'a Simulation, job: Job, number: usize) -> Self {
        Self {
            scenario,
            job,
            number,
            checked_out: false,
            has_toolchain: true,
            history: Vec::new(),
            installed: BTreeSet::new(),
            missing_components: MissingComponents::default(),
            may_publish: true,
            files: Texts::new(),
            dirs: ["", "tmp", "scratch"].map(String::from).into(),
            depth: 0,
            shell: Shell::default(),
        }
    }

    /// Runs a script in the current shell. The shell's directory may be relative to the workspace.
    pub(crate) fn script(&mut self, source: &str) -> crate::error::Result<Outcome> {
        let mut shell = std::mem::take(&mut self.shell);
        shell.dir = path::join(WORKSPACE, &shell.dir);
        let outcome = shell.run(source, self);
        self.shell = shell;
        match outcome {
            Ok(shellsim::Outcome {
                output,
                failure: None,
            }) => Ok((true, output)),
            Ok(shellsim::Outcome {
                output,
                failure: Some(reason),
            }) => Ok((self.fail(&reason).0, output)),
            Err(shellsim::Error::Failed(why)) => Err(Error::Invalid(why)),
            Err(shellsim::Error::Unsupported(message)) => Err(Error::Unknown(message)),
        }
    }

    pub(crate) fn fail(&mut self, reason: &str) -> Outcome {
        self.job.reason = reason.into();
        (false, String::new())
    }
}

impl Host for Runner<'_> {
    fn run(&mut self, call: Call) -> shellsim::Result<String> {
        if self.depth > 16 {
            return unsupported("scripts nested this deeply", "Call the commands directly.");
        }
        self.depth += 1;
        let result = self.program(call);
        self.depth -= 1;
        result
    }

    fn locate(&mut self, name: &str, _: &Texts) -> shellsim::Result<Option<String>> {
        let is_missing = match name.strip_prefix("cargo-") {
            Some(subcommand) => tools::cargo::missing(self, subcommand).is_some(),
            None if among(name, "gotestsum uv virtualenv") => !self.has_seen(name),
            None => name == self.scenario.project.toolchain() && !self.has_toolchain,
        };
        Ok((!is_missing).then(|| format!("/usr/bin/{name}")))
    }

    fn entry(&self, path: &str) -> shellsim::Result<Option<Entry>> {
        Ok(self.file_entry(path))
    }

    fn glob(&self, pattern: &str) -> Vec<String> {
        let root = if pattern.starts_with(WORKSPACE) {
            WORKSPACE
        } else {
            "/"
        };
        let all = self.paths().map(|each| path::join(root, each));
        all.filter(|each| path::matches(pattern, each)).collect()
    }

    fn read(&mut self, path: &str) -> shellsim::Result<String> {
        self.read_file(path)
    }

    fn write(&mut self, path: &str, text: &str, append: bool) -> shellsim::Result {
        self.write(path, text, append);
        Ok(())
    }
}
