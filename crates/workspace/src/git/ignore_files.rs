//! Applies the ignore files that Git would, even before the workspace has a repository.

use std::collections::{HashMap, HashSet};
use std::path::{Path, PathBuf};
use std::{env, fs};

use backlings_base::logging::LogError;
use backlings_base::paths::resolved;
use backlings_base::supervise::git;
use backlings_course::project::TICKETS;
use backlings_judge::gitignore::{GITIGNORE, Rules, parents};

use super::repository::top_level;
use crate::Workspace;

/// The rules of the ignore files that have been needed so far.
#[derive(Default)]
pub(crate) struct IgnoreFiles {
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
    pub(crate) fn of(workspace: &Workspace) -> Self {
        if let Some(mut enclosing) = Self::of_repository(workspace)
            && !enclosing.ignores("")
        {
            return enclosing;
        }

        Self::below(workspace.root().into())
    }

    /// Applies the learner's global rules, and the files in `top` and its subdirectories.
    fn below(top: PathBuf) -> Self {
        let global = global_excludes(&top);
        let mut files = Self {
            top,
            ..Self::default()
        };

        if let Some(path) = global {
            files.load("", path);
        }
        files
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
    pub(crate) fn ignores(&mut self, path: &str) -> bool {
        if let Some(&is_ignored) = self.results.get(path) {
            return is_ignored;
        }

        let path_from_top = self.load_rules_for(path);
        let is_ignored = self.rules.ignores(&path_from_top);
        self.results.insert(path.into(), is_ignored);
        is_ignored
    }

    /// Adds the rules that Git applies in a directory of the workspace to the directory's own `rules`,
    /// apart from those that ignore all of it.
    pub(crate) fn add_rules_for(&mut self, dir: &str, rules: &mut Rules) {
        let name = self.load_rules_for(&format!("{dir}/{GITIGNORE}"));
        rules.add_enclosing(&self.rules, name.trim_end_matches(GITIGNORE));
    }

    /// Reads the files above `path`, and returns it relative to the top.
    fn load_rules_for(&mut self, path: &str) -> String {
        let path = format!("{}{path}", self.prefix);
        // It is backlings that ignores the tickets, because each has its own repository.
        let tickets = format!("{}{TICKETS}/", self.prefix);

        for dir in [""].into_iter().chain(parents(&path)) {
            if dir != tickets && self.loaded_dirs.insert(dir.into()) {
                let path = self.top.join(dir);
                self.load(dir, excludes_of(&path));
                self.load(dir, path.join(GITIGNORE));
            }
        }
        path
    }

    fn load(&mut self, dir: &str, path: PathBuf) {
        if path.is_file()
            && let Ok(contents) = fs::read(&path)
        {
            self.rules.add(dir, &contents);
        }
        self.consulted.push(path);
    }
}

/// Returns the `info/exclude` of a repository in `dir`. A worktree or a submodule has it elsewhere.
fn excludes_of(dir: &Path) -> PathBuf {
    let args = ["rev-parse", "--git-path", "info/exclude"];
    let elsewhere = dir.join(".git").is_file().then(|| ask_for_path(dir, &args));
    elsewhere
        .flatten()
        .unwrap_or_else(|| dir.join(".git/info/exclude"))
}

/// Returns the file that `core.excludesFile` names, or else Git's default for it.
fn global_excludes(dir: &Path) -> Option<PathBuf> {
    ask_for_path(dir, &["config", "--path", "core.excludesFile"]).or_else(|| {
        let config = match env::var_os("XDG_CONFIG_HOME").filter(|it| !it.is_empty()) {
            Some(config) => PathBuf::from(config),
            None => env::home_dir()?.join(".config"),
        };
        Some(config.join("git/ignore"))
    })
}

fn ask_for_path(dir: &Path, args: &[&str]) -> Option<PathBuf> {
    let output = git::ask(dir, args).log_error("looking for Git's ignore files")??;
    Some(dir.join(String::from_utf8_lossy(&output).trim_end_matches(['\r', '\n'])))
}
