//! Reads earlier revisions of a solution from git.

use std::path::Path;

use anyhow::Context as _;
use backlings_course::{Exercise, File, problem_text};

/// The git history of a course.
pub struct History<'a> {
    dir: &'a Path,
    /// The only commit to read, if the user specified one.
    commit: Option<String>,
}

impl<'a> History<'a> {
    /// Opens the history of the course in `dir`, limited to `revision` if one is given.
    ///
    /// Returns `None` if the revision doesn't exist or the course has no commits.
    pub fn open(dir: &'a Path, revision: Option<&str>) -> anyhow::Result<Option<Self>> {
        let name = format!("{}^{{commit}}", revision.unwrap_or("HEAD"));
        let found = git(dir, &["rev-parse", "--verify", "--end-of-options", &name])?;
        Ok(found.map(|id| Self {
            dir,
            commit: revision.map(|_| String::from_utf8_lossy(&id).trim().to_string()),
        }))
    }

    /// Returns the committed revisions of an exercise's solution, newest first.
    pub(super) fn solutions(&self, exercise: &Exercise) -> anyhow::Result<Vec<Vec<File>>> {
        let commits = match &self.commit {
            Some(commit) => commit.clone(),
            None => {
                let log = git(
                    self.dir,
                    &["rev-list", "HEAD", "--", &exercise.solution_dir()],
                )?;
                String::from_utf8_lossy(&log.unwrap_or_default()).into_owned()
            }
        };

        let mut revisions = Vec::new();
        for commit in commits.lines() {
            revisions.extend(self.solution(exercise, commit)?);
        }
        Ok(revisions)
    }

    /// Returns the solution at a commit with that commit's problem statement, so that line numbers
    /// match.
    fn solution(&self, exercise: &Exercise, commit: &str) -> anyhow::Result<Option<Vec<File>>> {
        if exercise.edits_project() {
            // A stage's solution isn't stored as files, so there is no earlier revision to read.
            return Ok(None);
        }

        let mut files = Vec::new();
        for name in exercise.files.iter().filter(|name| !exercise.is_seed(name)) {
            let Some(file) = self.solution_file(exercise, commit, name)? else {
                return Ok(None);
            };
            files.push(file);
        }

        if let Some(stub) = self.file(commit, &exercise.dir(), &exercise.files[0])? {
            problem_text::copy_header(&stub, &mut files[0]);
        }
        Ok(Some(files))
    }

    /// Reads a file from the first of the solution's directories that has it.
    fn solution_file(
        &self,
        exercise: &Exercise,
        commit: &str,
        name: &str,
    ) -> anyhow::Result<Option<File>> {
        for dir in exercise.solution_dirs() {
            if let Some(file) = self.file(commit, &dir, name)? {
                return Ok(Some(file));
            }
        }
        Ok(None)
    }

    fn file(&self, commit: &str, dir: &str, name: &str) -> anyhow::Result<Option<File>> {
        let bytes = git(
            self.dir,
            &["cat-file", "blob", &format!("{commit}:./{dir}/{name}")],
        )?;
        Ok(bytes.map(|bytes| File::new(name.to_string(), bytes)))
    }
}

/// Runs git and returns its output, or `None` if the command failed.
fn git(dir: &Path, args: &[&str]) -> anyhow::Result<Option<Vec<u8>>> {
    let output =
        crate::command::logged_output(&mut backlings_base::supervise::git::command(dir, args));
    let output = output.context("cannot run git to read the earlier solutions; install git")?;
    Ok(output.status.success().then_some(output.stdout))
}
