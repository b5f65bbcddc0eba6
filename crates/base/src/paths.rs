//! Formats the paths in messages so that they are right from the directory in which backlings was
//! started.
//!
//! JSON and stored files spell a path from the workspace's root. From a clone, the same path would
//! lead to the course's source instead of the learner's file.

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
