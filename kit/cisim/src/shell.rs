//! The runner of a job: its shell, and the files that scripts can use.

use std::collections::BTreeSet;

use shellsim::{Call, Entry, Host, failed, path, unsupported};

use crate::cargo::MissingComponents;
use crate::commands::{WORKSPACE, relative};
use crate::lexer::selected;
use crate::{Error, Job, Simulation, Texts};

pub(crate) use shellsim::Shell;

/// The machine that runs one job.
pub(crate) struct Runner<'a> {
    pub(crate) scenario: &'a Simulation,
    pub(crate) job: Job,
    /// Distinguishes this job's builds from those of other jobs.
    pub(crate) number: usize,
    pub(crate) checked_out: bool,
    pub(crate) has_toolchain: bool,
    /// The Python packages and requirements files that have been installed.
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

    /// Returns the relative paths of all files, including the repository's.
    fn paths(&self) -> impl Iterator<Item = &str> {
        let repository = self
            .scenario
            .project
            .files()
            .into_iter()
            .filter(|_| self.checked_out);
        self.files.keys().map(String::as_str).chain(repository)
    }

    pub(crate) fn write(&mut self, file: &str, text: &str, append: bool) {
        let content = self.files.entry(relative(file).into()).or_default();
        if !append {
            content.clear();
        }
        content.push_str(text);
    }

    /// Returns the files that match a path or are inside it.
    pub(crate) fn collect(&self, path: &str) -> Texts {
        let patterns = [relative(path).into(), format!("{}/**", relative(path))];
        let mut files = self.files.clone();
        files.retain(|name, _| selected(&patterns, name));
        files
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
            Some(subcommand) => self.missing_components.error(subcommand).is_some(),
            None => name == self.scenario.project.toolchain() && !self.has_toolchain,
        };
        Ok((!is_missing).then(|| format!("/usr/bin/{name}")))
    }

    fn entry(&self, path: &str) -> shellsim::Result<Option<Entry>> {
        let path = relative(path);
        let mut all = self.paths().chain(self.dirs.iter().map(String::as_str));
        let exists = path.is_empty() || all.any(|each| path::below(path, each).is_some());
        Ok(exists.then(|| Entry {
            is_dir: self.paths().all(|each| each != path),
            is_empty: self.files.get(path).is_some_and(String::is_empty),
            is_executable: path.ends_with(".sh"),
        }))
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
        let (file, system) = (relative(path), ["/etc/", "/proc/", "/usr/"]);
        match self.files.get(file) {
            Some(content) => Ok(content.clone()),
            None if file.ends_with("cargo/env") => Ok(String::new()),
            None if system.iter().any(|dir| path.starts_with(dir))
                || self.paths().any(|it| it == file) =>
            {
                let rewrite = "Write out the value that you need from the file.";
                unsupported(format!("reading the contents of `{file}`"), rewrite)
            }
            None => failed(format!("the file `{file}` does not exist on this runner")),
        }
    }

    fn write(&mut self, path: &str, text: &str, append: bool) -> shellsim::Result {
        self.write(path, text, append);
        Ok(())
    }
}
