//! The build context and `.dockerignore`.

use crate::filesystem::{Content, File, Files};
use crate::path;
use crate::project::Project;

/// The directory that is sent to the builder.
#[derive(Clone, Debug, Default)]
pub struct Context {
    pub(crate) files: Files,
    /// The learner's own project, or `None` for `shop`.
    pub(crate) project: Option<Project>,
}

impl Context {
    /// Writes a text file with a modification time. Use 0 for a time before all builds, or
    /// [`crate::Builder::now`] for the current time.
    pub fn write(&mut self, path: &str, text: &str, modified: u64) {
        self.put(
            path,
            File {
                modified,
                ..File::text(text)
            },
        );
    }

    /// Writes an executable text file, with a modification time before all builds.
    pub fn write_script(&mut self, path: &str, text: &str) {
        self.put(
            path,
            File {
                mode: 0o755,
                ..File::text(text)
            },
        );
    }

    /// Adds a file that has a size but no simulated contents.
    pub fn add_data(&mut self, path: &str, size: u64) {
        self.put(path, File::new(Content::Data, size));
    }

    fn put(&mut self, path: &str, file: File) {
        self.files
            .put(&path::join("/", path), file)
            .expect("a path cannot be both a file and a directory");
    }

    /// Returns the paths of the files that `.dockerignore` does not exclude.
    pub fn visible(&self) -> Vec<String> {
        self.filtered()
            .0
            .into_iter()
            .filter(|(_, file)| !file.is_dir())
            .map(|(path, _)| path[1..].to_string())
            .collect()
    }

    pub(crate) fn filtered(&self) -> Files {
        let text = self.files.text("/.dockerignore").unwrap_or_default();
        let lines = text.lines().filter(|line| !line.starts_with('#'));
        let patterns: Vec<&str> = lines.map(str::trim).collect();
        let kept: Vec<&String> = self
            .files
            .0
            .keys()
            .filter(|path| !excluded(&patterns, path))
            .collect();
        let mut files = self.files.clone();
        files
            .0
            .retain(|dir, _| kept.iter().any(|path| path::below(dir, path).is_some()));
        files
    }
}

/// Returns whether a path is excluded. The last pattern that matches the path or one of its parents
/// wins.
pub(crate) fn excluded(patterns: &[&str], path: &str) -> bool {
    let last = patterns.iter().rfind(|pattern| {
        let pattern = path::join("/", pattern.strip_prefix('!').unwrap_or(pattern).trim());
        path::matches(&pattern, path) || path::matches(&format!("{pattern}/**"), path)
    });
    path != "/" && last.is_some_and(|pattern| !pattern.starts_with('!'))
}
