//! The directory that an export is written to.

use std::fs;
use std::path::{Path, PathBuf};

use backlings_base::clutter::is_new_or_empty;
use backlings_base::exit::bail_usage;
use backlings_base::fs_util::entries;
use backlings_base::logging::LogError;
use backlings_base::paths::nearest_existing;

use crate::Workspace;

/// Checks that exporting to `dir` would neither overwrite anything nor add files to an
/// exercise.
pub fn check_dir(workspace: &Workspace, dir: &Path) -> anyhow::Result<()> {
    let name = dir.display();
    if dir.exists() && !dir.is_dir() {
        bail_usage!("{name} is not a directory; choose a new or empty directory");
    }
    if is_new_or_empty(dir).is_ok_and(|is_empty| !is_empty) {
        bail_usage!("{name} is not empty; choose a new or empty directory");
    }

    let nearest_dir = nearest_existing(dir);
    let is_inside = |managed_dir: PathBuf| match (&nearest_dir, managed_dir.canonicalize()) {
        (Some(nearest_dir), Ok(managed_dir)) => nearest_dir.starts_with(managed_dir),
        _ => false,
    };
    if is_inside(workspace.root().join("exercises")) || is_inside(workspace.state()) {
        bail_usage!(
            "{name} is inside a directory that backlings manages; choose one outside `exercises` \
             and `.backlings`"
        );
    }
    Ok(())
}

/// Runs `write`. If that fails, whatever it has added to `dir` is removed, so that it can be tried again.
pub(super) fn write_or_clean_up<T>(
    dir: &Path,
    write: impl FnOnce() -> anyhow::Result<T>,
) -> anyhow::Result<T> {
    let was_there = dir.exists();
    let earlier = entries(dir);

    write().inspect_err(|_| {
        for path in entries(dir).iter().filter(|path| !earlier.contains(path)) {
            let removed = fs::remove_file(path).or_else(|_| fs::remove_dir_all(path));
            removed.log_error("removing a failed export");
        }
        if !was_there {
            fs::remove_dir(dir).log_error("removing a failed export");
        }
    })
}

#[cfg(test)]
mod tests {
    use backlings_base::fs_util::save;

    use super::*;

    #[test]
    fn a_failed_export_leaves_only_what_was_there() {
        let root = tempfile::tempdir().unwrap();
        let [new, repository] = ["new", "repository"].map(|name| root.path().join(name));
        save(&repository.join(".git/HEAD"), "").unwrap();

        for dir in [&new, &repository] {
            let result: anyhow::Result<()> = write_or_clean_up(dir, || {
                save(&dir.join(".gitignore"), "")?;
                save(&dir.join("src/main.rs"), "")?;
                anyhow::bail!("the disk is full")
            });
            result.unwrap_err();
        }

        assert!(!new.exists());
        assert_eq!(entries(&repository), [repository.join(".git")]);
    }
}
