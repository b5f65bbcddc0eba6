//! Applies the ignore files that Git would, even before the workspace has a repository.

use std::collections::{HashMap, HashSet};
use std::fs;
use std::path::PathBuf;

use backlings_base::paths::resolved;
use backlings_course::project::TICKETS;
use backlings_judge::gitignore::{GITIGNORE, Rules, parents};

use super::repository::top_level;
use crate::Workspace;

/// The rules of the ignore files that have been needed so far.
#[derive(Default)]
pub(super) struct IgnoreFiles {
    /// The outermost directory whose rules apply.
    top: PathBuf,
    /// The path from there to the workspace, with a trailing slash unless it is empty.
    prefix: String,
    rules: Rules,
    loaded_dirs: HashSet<String>,
    /// The results of [`Self::ignores`], because hundreds of snapshots can have the same paths.
    results: HashMap<String, bool>,
    /// The files that were looked for, whether or not they exist.
    pub(super) consulted: Vec<PathBuf>,
}

impl IgnoreFiles {
    /// Includes the rules of an enclosing repository, unless that ignores the whole workspace.
    pub(super) fn of(workspace: &Workspace) -> Self {
        if let Some(mut enclosing) = Self::of_repository(workspace)
            && !enclosing.ignores("")
        {
            return enclosing;
        }

        Self::below(workspace.root().into())
    }

    /// Only applies the files in `top` and its subdirectories. Paths are relative to it.
    pub(super) fn below(top: PathBuf) -> Self {
        Self {
            top,
            ..Self::default()
        }
    }

    fn of_repository(workspace: &Workspace) -> Option<Self> {
        let root = resolved(workspace.root()).next()?;
        let mut files = Self::below(top_level(&root)?);
        for name in root.strip_prefix(&files.top).ok()? {
            files.prefix += &format!("{}/", name.display());
        }
        Some(files)
    }

    /// Returns whether a path in the workspace is ignored. That of a directory ends with a slash.
    pub(super) fn ignores(&mut self, path: &str) -> bool {
        if let Some(&is_ignored) = self.results.get(path) {
            return is_ignored;
        }

        let path_from_top = self.load_rules_for(path);
        let is_ignored = self.rules.ignores(&path_from_top);
        self.results.insert(path.into(), is_ignored);
        is_ignored
    }

    /// Returns whether a `!` rule includes a path.
    pub(super) fn includes(&mut self, path: &str) -> bool {
        let path = self.load_rules_for(path);
        self.rules.includes(&path)
    }

    /// Reads the files above `path`, and returns it relative to the top.
    fn load_rules_for(&mut self, path: &str) -> String {
        let path = format!("{}{path}", self.prefix);
        // It is backlings that ignores the tickets, because each has its own repository.
        let tickets = format!("{}{TICKETS}/", self.prefix);

        for dir in [""].into_iter().chain(parents(&path)) {
            if dir != tickets && self.loaded_dirs.insert(dir.into()) {
                self.load(dir, ".git/info/exclude");
                self.load(dir, GITIGNORE);
            }
        }
        path
    }

    fn load(&mut self, dir: &str, name: &str) {
        let path = self.top.join(dir).join(name);
        if path.is_file()
            && let Ok(contents) = fs::read(&path)
        {
            self.rules.add(dir, &contents);
        }
        self.consulted.push(path);
    }
}
