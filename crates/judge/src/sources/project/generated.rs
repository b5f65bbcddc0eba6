//! Recognizes what doesn't belong to a project, even if its `.gitignore` doesn't mention it.

use std::path::Path;

use crate::sources::walk::is_editor_temp_file;

const VERSION_CONTROL: [&str; 2] = [".git", ".jj"];
/// The directories of tools and of installed packages.
const TOOL_DIRS: [&str; 9] = [
    ".gradle",
    ".idea",
    ".mypy_cache",
    ".pytest_cache",
    ".ruff_cache",
    ".venv",
    "__pycache__",
    "node_modules",
    "venv",
];
/// The entries that identify a cache or a virtual environment with any name.
const MARKERS: [&str; 3] = ["CACHEDIR.TAG", "conda-meta", "pyvenv.cfg"];
/// These hold build output if they are at the top of a package. Elsewhere, they are modules.
const OUTPUT_DIRS: [&str; 2] = ["dist", "target"];
const MANIFESTS: [&str; 5] = [
    "Cargo.toml",
    "build.sbt",
    "go.mod",
    "package.json",
    "pom.xml",
];
/// The endings of what a running service writes.
const DATA_ENDINGS: [&str; 8] = [
    ".db", ".sqlite", ".sqlite3", "-journal", "-shm", "-wal", ".log", ".pid",
];
/// The endings of what a compiler, an editor or the system writes.
const TOOL_ENDINGS: [&str; 5] = [".pyc", ".tsbuildinfo", ".swp", ".swx", ".DS_Store"];

/// A kind of entry that a program writes.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Generated {
    /// A repository, or a file that backlings writes for the editor.
    Private,
    /// A cache, installed packages or a temporary file.
    ByTool,
    /// A directory with the usual name of build output.
    OutputDir,
    /// A file that is named like a database or a log, as `Dockerfile.db` happens to be.
    DataFile,
}

impl Generated {
    /// Classifies the entry at `path`, which is relative to `project`.
    pub(super) fn of(project: &Path, path: &str) -> Option<Self> {
        let (parent, name) = path.rsplit_once('/').unwrap_or(("", path));
        if VERSION_CONTROL.contains(&name) || super::editor_files::contains(project, path) {
            return Some(Self::Private);
        }
        if TOOL_DIRS.contains(&name) {
            return Some(Self::ByTool);
        }

        if project.join(path).is_dir() {
            let has_any = |dir: &str, names: &[&str]| {
                names
                    .iter()
                    .any(|name| project.join(dir).join(name).exists())
            };
            if name.ends_with(".egg-info") || has_any(path, &MARKERS) {
                return Some(Self::ByTool);
            }
            // Such a name only means build output in the project's root, or next to a manifest.
            let is_output =
                OUTPUT_DIRS.contains(&name) && (parent.is_empty() || has_any(parent, &MANIFESTS));
            return is_output.then_some(Self::OutputDir);
        }

        let ends_with_any = |endings: &[&str]| endings.iter().any(|ending| name.ends_with(ending));
        // Emacs locks a file with a symbolic link named `.#FILE`.
        let is_emacs_lock = name.starts_with(".#");
        if is_emacs_lock || is_editor_temp_file(name) || ends_with_any(&TOOL_ENDINGS) {
            return Some(Self::ByTool);
        }
        ends_with_any(&DATA_ENDINGS).then_some(Self::DataFile)
    }
}
