//! The Git history of a ticket's code: one commit for each stage, followed by the ticket's own.

use std::fmt;

use super::patch;
use crate::{Course, CourseError, Exercise, File, Language};

/// How the first line of a commit starts. No line of a diff can start like this.
const AUTHOR: &str = "Author: ";
/// The author of the stages' commits.
const TEAM: &str = "API team";
/// The tag of the last stage's commit.
const BASE_TAG: &str = "v1.0.0";

/// The contents of a ticket's `history/LANGUAGE.diff`.
#[derive(Default)]
pub struct History {
    /// A diff that becomes part of a stage's commit, so that the log doesn't give it away.
    pub planted: Option<String>,
    pub commits: Vec<Change>,
}

/// One of a ticket's own commits, as it is stored.
pub struct Change {
    pub author: String,
    /// This may have `Tag: NAME` and `Branch: NAME` lines.
    pub message: String,
    pub diff: String,
}

/// A commit in the learner's repository.
pub struct Commit {
    pub author: String,
    pub message: String,
    pub tag: Option<String>,
    /// The branch that starts with this commit.
    pub branch: Option<String>,
    pub files: Vec<File>,
}

impl History {
    /// Parses the planted diff, followed by the commits. Each has an author, a message and a diff.
    fn parse(text: &str) -> Self {
        let mut history = Self::default();
        for line in text.split_inclusive('\n') {
            if let Some(author) = line.strip_prefix(AUTHOR) {
                history.commits.push(Change {
                    author: author.trim().into(),
                    message: String::new(),
                    diff: String::new(),
                });
                continue;
            }

            let Some(commit) = history.commits.last_mut() else {
                history.planted.get_or_insert_default().push_str(line);
                continue;
            };

            let is_in_diff = !commit.diff.is_empty() || line.starts_with("--- ");
            if is_in_diff {
                commit.diff.push_str(line);
            } else {
                commit.message.push_str(line);
            }
        }
        history
    }
}

impl fmt::Display for History {
    fn fmt(&self, formatter: &mut fmt::Formatter<'_>) -> fmt::Result {
        formatter.write_str(self.planted.as_deref().unwrap_or_default())?;
        for commit in &self.commits {
            writeln!(formatter, "{AUTHOR}{}", commit.author)?;
            write!(formatter, "{}\n\n{}", commit.message.trim(), commit.diff)?;
        }
        Ok(())
    }
}

impl Commit {
    fn new(author: &str, message: &str, files: &[File]) -> Self {
        let mut lines: Vec<&str> = message.lines().collect();
        let mut take = |key: &str| {
            let index = lines.iter().rposition(|line| line.starts_with(key))?;
            Some(lines.remove(index)[key.len()..].trim().to_string())
        };
        Self {
            tag: take("Tag: "),
            branch: take("Branch: "),
            author: author.into(),
            message: format!("{}\n", lines.join("\n").trim()),
            files: files.into(),
        }
    }
}

/// One of the diffs in a [`History`].
pub(super) enum Step<'h> {
    Planted(&'h str),
    Commit(&'h Change),
}

impl Course {
    /// Returns the changes that lead from the reference to a ticket's code.
    pub fn history(&self, ticket: &Exercise, language: Language) -> Result<History, CourseError> {
        let text = self.bundle.text(&ticket.history_path(language))?;
        Ok(History::parse(&text))
    }

    /// Applies a ticket's history to `files`, and calls `on_step` with the files after every step.
    pub(super) fn replay_history(
        &self,
        ticket: &Exercise,
        language: Language,
        mut files: Vec<File>,
        mut on_step: impl FnMut(Step<'_>, &[File]),
    ) -> Result<Vec<File>, CourseError> {
        let history = self.history(ticket, language)?;

        let mut steps = Vec::new();
        if let Some(diff) = &history.planted {
            steps.push((diff, Step::Planted(diff)));
        }
        for change in &history.commits {
            steps.push((&change.diff, Step::Commit(change)));
        }

        for (diff, step) in steps {
            patch::apply(diff, &mut files).map_err(|error| {
                self.bundle
                    .wrong(&ticket.history_path(language), error.to_string())
            })?;
            on_step(step, &files);
        }
        Ok(files)
    }

    /// Returns all commits of a ticket's repository, oldest first.
    pub fn commits(&self, ticket: &Exercise) -> Result<Vec<Commit>, CourseError> {
        let language = ticket.language();
        let starter = self.starter(ticket, language)?;
        let mut commits = vec![Commit::new(TEAM, "Start the project", &starter)];
        let base = self.replay_stages(ticket, language, |stage, files| {
            commits.push(Commit::new(TEAM, &stage.title, files));
        })?;
        if let Some(last) = commits.last_mut() {
            last.tag = Some(BASE_TAG.into());
        }

        self.replay_history(ticket, language, base, |step, files| match step {
            Step::Planted(diff) => plant(diff, &mut commits),
            Step::Commit(change) => {
                commits.push(Commit::new(&change.author, &change.message, files))
            }
        })?;
        Ok(commits)
    }
}

/// Applies a diff to the commits, going back for as long as it applies.
fn plant(diff: &str, commits: &mut [Commit]) {
    for commit in commits.iter_mut().rev() {
        let mut files = commit.files.clone();
        if patch::apply(diff, &mut files).is_err() {
            return;
        }
        commit.files = files;
    }
}
