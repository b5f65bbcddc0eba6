//! The results of a simulated run.

use crate::Texts;
use std::fmt;

/// A job's final status.
#[derive(Debug, Clone, Copy, Default, PartialEq, Eq)]
pub enum Status {
    /// The job ran and passed.
    Success,
    /// The job ran and failed.
    Failure,
    /// The job did not run.
    #[default]
    Skipped,
    /// The job, or one that it depends on, is waiting for manual approval.
    Waiting,
}

/// An invocation of the project's toolchain or one of its scripts.
#[derive(Debug, Clone, Default)]
pub struct Command {
    /// The program and its arguments, without any `./` prefix or `+toolchain` argument.
    pub words: Vec<String>,
    /// The command's environment variables.
    pub env: Texts,
    /// The command's output.
    pub output: String,
    /// Whether the command succeeded.
    pub ok: bool,
}

impl Command {
    /// Returns whether the command starts with these words.
    pub fn is(&self, start: &str) -> bool {
        start
            .split(' ')
            .enumerate()
            .all(|(at, word)| self.words.get(at).is_some_and(|own| own == word))
    }

    /// Returns whether this is one of the scripts in `ci/`.
    pub fn is_script(&self) -> bool {
        self.words
            .first()
            .is_some_and(|name| name.starts_with("ci/"))
    }

    /// Returns the value of a variable, or an empty string if it is unset.
    pub fn var(&self, name: &str) -> &str {
        self.env.get(name).map_or("", String::as_str)
    }
}

/// A concurrency group or resource group.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Group {
    /// The group's name.
    pub name: String,
    /// Whether a new run cancels the one in progress in this group.
    pub cancels: bool,
}

/// Directories that are cached between runs.
#[derive(Debug, Clone)]
pub struct Cache {
    /// The cache key.
    pub key: String,
    /// The cached paths, as written in the file.
    pub paths: Vec<String>,
    /// The number of commands that the job ran before the cache was restored.
    pub after: usize,
}

/// One job, or one combination of a matrix.
#[derive(Debug, Clone, Default)]
pub struct Job {
    /// The job's key in the file.
    pub name: String,
    /// The job's final status.
    pub status: Status,
    /// Whether the run can pass even if this job does not succeed.
    pub optional: bool,
    /// The reason for the most recent command failure.
    pub reason: String,
    /// The commands that the job ran, in order.
    pub commands: Vec<Command>,
    /// The environment whose secret the job can read, or an empty string.
    pub environment: String,
    /// Whether the job checked out exactly the commit that triggered the run.
    pub has_commit: bool,
    /// GitHub only: the token's permissions, such as `contents: read`, in sorted order.
    pub permissions: Vec<String>,
    /// GitHub only: the `uses` values of the steps that ran.
    pub actions: Vec<String>,
    /// The job's groups, including the workflow's group.
    pub groups: Vec<Group>,
    /// The job's caches.
    pub caches: Vec<Cache>,
}

impl Job {
    /// Returns the key of the cache that restores `target` before this command runs.
    pub fn target_key(&self, command: &str) -> Option<&str> {
        let at = self.commands.iter().position(|each| each.is(command))?;
        let target = |path: &String| path.split('/').any(|part| part == "target");
        let cache = self
            .caches
            .iter()
            .find(|cache| cache.after <= at && cache.paths.iter().any(target))?;
        Some(&cache.key)
    }
}

/// The pipelines and jobs that an event triggered.
#[derive(Debug, Clone, Default)]
pub struct Run {
    /// The event name of each triggered pipeline, as the CI service reports it.
    pub triggers: Vec<&'static str>,
    /// The jobs in dependency order.
    pub jobs: Vec<Job>,
}

impl Run {
    /// Returns the commands that start with these words, including those that failed.
    pub fn calls(&self, start: &str) -> Vec<(&Job, &Command)> {
        let all = self
            .jobs
            .iter()
            .flat_map(|job| job.commands.iter().map(move |command| (job, command)));
        all.filter(|(_, command)| command.is(start)).collect()
    }

    /// Returns the environment and digest of each successful deployment.
    pub fn deployed(&self) -> Vec<(&str, &str)> {
        let done = self
            .calls("ci/deploy.sh")
            .into_iter()
            .filter(|(_, call)| call.ok);
        done.map(|(_, call)| (call.words[1].as_str(), call.words[2].as_str()))
            .collect()
    }

    /// Returns whether the run passed, meaning that no required job failed or is waiting.
    pub fn green(&self) -> bool {
        self.jobs
            .iter()
            .all(|job| job.optional || matches!(job.status, Status::Success | Status::Skipped))
    }
}

impl fmt::Display for Run {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        if self.jobs.is_empty() {
            return write!(f, "\n  no jobs were triggered by this event");
        }
        for job in &self.jobs {
            write!(f, "\n  {}: {:?}", job.name, job.status)?;
            for command in &job.commands {
                let words: Vec<_> = command
                    .words
                    .iter()
                    .map(|word| shorten_digest(word))
                    .collect();
                write!(f, ", `{}`", words.join(" "))?;
            }
            if !job.reason.is_empty() {
                write!(f, " ({})", job.reason)?;
            }
        }
        Ok(())
    }
}

/// Abbreviates an image digest, and returns any other word unchanged.
fn shorten_digest(word: &str) -> String {
    match word.strip_prefix("sha256:") {
        Some(hash) if hash.len() == 64 => format!("sha256:{hash:.12}…"),
        _ => word.into(),
    }
}
