//! Formats the paths in messages so that they are right from the directory in which backlings was
//! started.
//!
//! JSON and stored files spell a path from the workspace's root. From a clone, the same path would
//! lead to the course's source instead of the learner's file.
//!
//! Pass a workspace path through [`shown`] when you build the message.

use std::path::{MAIN_SEPARATOR, Path, PathBuf};
use std::sync::OnceLock;

/// Holds `None` if paths stay relative to the workspace's root.
static ORIGIN: OnceLock<Option<Origin>> = OnceLock::new();

struct Origin {
    root: PathBuf,
    working_dir: PathBuf,
}

/// Sets the workspace that paths refer to, and the directory from which they are shown. Only the
/// first call has an effect.
pub fn set_workspace(root: &Path, working_dir: &Path) {
    ORIGIN.get_or_init(|| {
        Some(Origin {
            root: root.into(),
            working_dir: working_dir.into(),
        })
    });
}

/// Turns formatting off, for output such as JSON. Call this before [`set_workspace`].
pub fn keep_relative_to_root() {
    ORIGIN.get_or_init(|| None);
}

/// Formats a path that is absolute or relative to the workspace's root. The result is only for
/// display, so don't store it, open it or append to it.
pub fn shown(path: impl AsRef<Path>) -> String {
    let path = path.as_ref();
    match ORIGIN.get() {
        Some(Some(origin)) => origin.shown(path),
        _ => path.display().to_string(),
    }
}

/// Returns the path from `dir` to `target`, unless the absolute path is shorter.
pub fn between(dir: &Path, target: &Path) -> PathBuf {
    let relative = dir.ancestors().enumerate().find_map(|(levels, ancestor)| {
        let below = target.strip_prefix(ancestor).ok()?;
        Some(Path::new(&"../".repeat(levels)).join(below))
    });

    let is_usable = |path: &PathBuf| {
        path.as_os_str().len() < target.as_os_str().len()
            && !path.to_string_lossy().starts_with('-')
    };
    relative.filter(is_usable).unwrap_or_else(|| target.into())
}

impl Origin {
    fn shown(&self, path: &Path) -> String {
        let path = between(&self.working_dir, &self.root.join(path));
        if path.as_os_str().is_empty() {
            return "./".into();
        }
        path.to_string_lossy().replace(MAIN_SEPARATOR, "/")
    }
}

/// Returns the canonical path of the nearest ancestor of `path` that exists, which may be `path`
/// itself.
pub fn nearest_existing(path: &Path) -> Option<PathBuf> {
    let absolute = std::path::absolute(path).ok()?;
    absolute.ancestors().find_map(|dir| dir.canonicalize().ok())
}

/// Yields variants of `path` with the symbolic links resolved: first in its longest existing
/// prefix, then in each shorter one.
pub fn resolved(path: &Path) -> impl Iterator<Item = PathBuf> {
    path.ancestors().filter_map(move |above| {
        let rest = path.strip_prefix(above).ok()?;
        Some(lexical(&std::fs::canonicalize(above).ok()?.join(rest)))
    })
}

/// Resolves `.` and `..` lexically, because the path may not exist.
pub fn lexical(path: &Path) -> PathBuf {
    let mut plain = PathBuf::new();
    for part in path.components() {
        match part {
            std::path::Component::ParentDir => {
                plain.pop();
            }
            std::path::Component::CurDir => {}
            part => plain.push(part),
        }
    }
    plain
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_path_is_shown_from_the_working_directory() {
        for (working_dir, expected) in [
            ("/home/ada/workspace", "projects/app"),
            ("/home/ada", "workspace/projects/app"),
            ("/home/ada/workspace/exercises", "../projects/app"),
            ("/home/ada/workspace/projects/app", "./"),
            ("/srv/far/away", "/home/ada/workspace/projects/app"),
        ] {
            let origin = Origin {
                root: "/home/ada/workspace".into(),
                working_dir: working_dir.into(),
            };
            assert_eq!(origin.shown(Path::new("projects/app")), expected);
        }
    }
}
