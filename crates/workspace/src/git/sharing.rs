//! Decides whose copies may be where Git would commit them.
//!
//! The learner can ignore a file at any time before its first commit, without running backlings
//! afterwards. Until that commit, only the copies of the course's own files are safe to share.

use std::collections::{BTreeSet, HashMap};
use std::path::{Path, PathBuf};

use backlings_base::logging::LogError;
use backlings_base::supervise::git;
use backlings_course::{Course, Exercise};

use super::ignore_files::IgnoreFiles;
use super::repository::top_level;
use crate::{WorkingCopy, Workspace};

/// Its methods take a directory in the workspace, which ends with a slash unless it is the root, and
/// the name of a file in it.
pub(crate) struct Sharing<'a> {
    workspace: &'a Workspace,
    course: &'a Course,
    ignore_files: Option<IgnoreFiles>,
    /// The files that are in `HEAD` and still in the index, for each directory in which Git has been asked.
    committed: HashMap<String, BTreeSet<String>>,
    /// The names of the starting code's files, by the key of the exercise's version.
    provided: HashMap<String, Vec<String>>,
}

impl<'a> Sharing<'a> {
    pub(crate) fn of(workspace: &'a Workspace, course: &'a Course) -> Self {
        Self {
            workspace,
            course,
            ignore_files: None,
            committed: HashMap::new(),
            provided: HashMap::new(),
        }
    }

    /// Returns whether a new copy of a file may be committed.
    pub(crate) fn allows(&mut self, dir: &str, name: &str, exercise: Option<&Exercise>) -> bool {
        !self.is_ignored(dir, name)
            && (self.is_provided(dir, name, exercise) || self.is_committed(dir, name))
    }

    /// Returns whether the copies that were allowed earlier have to leave the next commit. A rule that
    /// matches a committed file isn't enough, because it may only exist on this computer.
    pub(crate) fn must_withdraw(&mut self, dir: &str, name: &str) -> bool {
        self.is_ignored(dir, name) && !self.is_committed(dir, name)
    }

    /// Returns the files that the answers so far depend on, besides the workspace's index.
    pub(super) fn consulted(self) -> Vec<PathBuf> {
        let root = self.workspace.root();
        let own_repositories = self.committed.keys().filter(|dir| !dir.is_empty());

        let mut paths = Vec::from_iter(own_repositories.map(|it| root.join(it).join(".git/index")));
        paths.extend(self.ignore_files.into_iter().flat_map(|it| it.consulted));
        paths
    }

    fn is_ignored(&mut self, dir: &str, name: &str) -> bool {
        let workspace = self.workspace;
        let ignore_files = (self.ignore_files).get_or_insert_with(|| IgnoreFiles::of(workspace));
        ignore_files.ignores(&format!("{dir}{name}"))
    }

    fn is_provided(&mut self, dir: &str, name: &str, exercise: Option<&Exercise>) -> bool {
        let is_starting_code = exercise.is_some_and(|exercise| {
            let copy = WorkingCopy::new(self.workspace, self.course, exercise);
            let names = self.provided.entry(exercise.version_key());
            let names = names.or_insert_with(|| copy.starting_names());
            names.iter().any(|it| it == name)
        });
        is_starting_code || self.workspace.base_dir(dir).join(name).is_file()
    }

    /// A ticket has its own repository, and so may a project.
    fn is_committed(&mut self, dir: &str, name: &str) -> bool {
        let has_own_repository = self.workspace.root().join(dir).join(".git").exists();
        (has_own_repository && self.committed_in(dir).contains(name))
            || self.committed_in("").contains(&format!("{dir}{name}"))
    }

    fn committed_in(&mut self, dir: &str) -> &BTreeSet<String> {
        let path = self.workspace.root().join(dir);
        self.committed.entry(dir.into()).or_insert_with(|| {
            let in_head = list(&path, &["ls-tree", "-r", "-z", "--name-only", "HEAD"]);
            &in_head & &list(&path, &["ls-files", "-z"])
        })
    }
}

/// Returns no files if Git fails, as it does before the first commit.
pub(super) fn list(dir: &Path, args: &[&str]) -> BTreeSet<String> {
    let output =
        top_level(dir).and_then(|_| git::ask(dir, args).log_error("listing Git's files")?);
    let output = output.unwrap_or_default();

    let names = String::from_utf8_lossy(&output);
    names.split_terminator('\0').map(String::from).collect()
}
