//! Test scenarios: a repository event and the conditions under which it happens.

use std::fmt;
use std::ops::Deref;

use crate::{Command, Project};

/// An event that can trigger a run.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Event {
    /// A push to a branch that has no open pull request.
    Push(&'static str),
    /// A tag push.
    Tag(&'static str),
    /// A pull request or merge request is opened (commit 1) or receives a new commit.
    PullRequest {
        /// The pull request number.
        number: u32,
        /// The target branch.
        base: &'static str,
        /// Whether the pull request comes from a fork. If so, its source branch is named `main`.
        fork: bool,
    },
    /// A manual run on `main`, with the name and value of one input.
    Manual(&'static str, &'static str),
}

impl fmt::Display for Event {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Self::Push(branch) => write!(f, "a push to {branch}"),
            Self::Tag(tag) => write!(f, "a push of the tag {tag}"),
            Self::PullRequest { number, base, fork } => {
                let source = if *fork { " from a fork" } else { "" };
                write!(f, "pull request {number}{source} into {base}")
            }
            Self::Manual(input, value) => write!(f, "a manual run with {input}={value}"),
        }
    }
}

/// An event and the conditions under which it happens.
#[derive(Debug, Clone, Copy)]
pub struct Scenario {
    /// The triggering event.
    pub event: Event,
    /// Identifies the commit, its source code and the run number.
    pub commit: u32,
    /// Identifies the contents of the lock file.
    pub lockfile: u32,
    /// Whether jobs that require approval or a manual start are allowed to run.
    pub approved: bool,
    /// Selects the commands that should fail even though their requirements are met.
    pub failing: fn(&Command) -> bool,
}

impl Scenario {
    /// Creates a scenario for the first commit, in which nothing fails and everything is approved.
    pub fn new(event: Event) -> Self {
        Self {
            event,
            commit: 1,
            lockfile: 1,
            approved: true,
            failing: |_| false,
        }
    }

    pub(crate) fn sha(&self) -> String {
        format!("{:08x}", self.commit).repeat(5)
    }

    /// Returns the commit's source branch or tag.
    pub(crate) fn source(&self) -> String {
        match self.event {
            Event::Push(name) | Event::Tag(name) => name.into(),
            Event::PullRequest {
                number,
                fork: false,
                ..
            } => format!("change-{number}"),
            _ => "main".into(),
        }
    }
}

/// A scenario in one of the projects.
pub(crate) struct Simulation {
    pub(crate) project: Project,
    pub(crate) scenario: Scenario,
}

impl Deref for Simulation {
    type Target = Scenario;

    fn deref(&self) -> &Scenario {
        &self.scenario
    }
}

impl Simulation {
    /// Returns a fake hash of the matching files, or an empty string if no file matches.
    pub(crate) fn hash_files(&self, patterns: &[String]) -> String {
        // go.mod has exact versions, so it changes along with go.sum.
        let manifest = if self.project == Project::Go {
            self.lockfile
        } else {
            0
        };
        let files = [
            (self.project.lock_file(), self.lockfile),
            (self.project.manifest(), manifest),
            (self.project.source_file(), self.commit),
        ];
        let matching = files
            .iter()
            .filter(|(name, _)| crate::lexer::selected(patterns, name));
        matching
            .map(|(_, content)| format!("{content:04x}"))
            .collect()
    }
}

/// Returns the value of `DEPLOY_TOKEN` in an environment.
pub(crate) fn token(environment: &str) -> Option<String> {
    matches!(environment, "staging" | "production").then(|| format!("token-of-{environment}"))
}
