//! Creates and removes a job's private temporary directory.

use std::hash::{BuildHasher, RandomState};
use std::path::{Path, PathBuf};
use std::{env, fs, io};

use super::SuperviseError;
use crate::logging::LogError as _;

/// The environment variables that point to the temporary directory.
pub(super) const VARIABLES: [&str; 3] = ["TMPDIR", "TMP", "TEMP"];

/// The JVM ignores `TMPDIR`, but every JVM reads its first options from this variable.
#[cfg(unix)]
const JAVA_OPTIONS: &str = "JAVA_TOOL_OPTIONS";

/// Sends the temporary files of programs that ignore `TMPDIR` to `dir`. The learner's own options for
/// Java take precedence.
#[cfg(unix)]
pub(super) fn redirect_other_files(command: &mut std::process::Command, dir: &Path) {
    // Servers such as gunicorn create a control socket here, or else in the home directory.
    command.env("XDG_RUNTIME_DIR", dir);

    // The JVM understands both kinds of quotes, but no escapes.
    let dir = dir.to_string_lossy().replace('"', r#""'"'""#);
    let own = env::var(JAVA_OPTIONS).unwrap_or_default();
    let options = format!(r#"-Djava.io.tmpdir="{dir}" {own}"#);
    command.env(JAVA_OPTIONS, options.trim_end());
}

/// Creates the directory that `TMPDIR` names, which may have been deleted since the shell started.
///
/// # Errors
/// Fails if `TMPDIR` is set, and no file can be created there.
pub fn prepare_system_temp_dir() -> Result<(), SuperviseError> {
    let dir = PathBuf::from(env::var_os("TMPDIR").unwrap_or_default());
    if !dir.is_absolute() {
        return Ok(());
    }

    let file = create(&dir).and_then(|()| tempfile::tempfile_in(&dir));
    file.map(drop).map_err(|source| {
        let what = format!(
            "TMPDIR is `{}`, where no file can be created; unset it, or set it to another directory",
            dir.display()
        );
        SuperviseError::io(what, source)
    })
}

/// Returns a path in `parent` that no other job uses.
pub(super) fn name_in(parent: &Path) -> PathBuf {
    // Every `RandomState` has different keys: within a process, they count up from a random value.
    parent.join(format!(
        "job-{:016x}",
        RandomState::new().hash_one(std::process::id())
    ))
}

/// Creates the directory and any missing parents, accessible only to the current user.
pub(super) fn create(path: &Path) -> io::Result<()> {
    let mut builder = fs::DirBuilder::new();
    #[cfg(unix)]
    std::os::unix::fs::DirBuilderExt::mode(&mut builder, 0o700);
    builder.recursive(true).create(path)
}

/// Removes a directory recursively. Anything that can't be removed is left in place, which is
/// harmless because it is never used again.
pub fn remove(path: &Path) {
    try_remove(path).log_error(format_args!("removing {}", path.display()));
}

/// Removes a directory recursively, if it exists.
pub(super) fn try_remove(path: &Path) -> io::Result<()> {
    let mut result = fs::remove_dir_all(path);
    if result
        .as_ref()
        .is_err_and(|error| error.kind() == io::ErrorKind::PermissionDenied)
    {
        // The program may have made a directory inaccessible.
        #[cfg(unix)]
        restore_permissions(path);
        result = fs::remove_dir_all(path);
    }

    match result {
        Err(error) if error.kind() == io::ErrorKind::NotFound => Ok(()),
        result => result,
    }
}

/// Restores our permissions on `path` and every directory under it, without following symlinks.
#[cfg(unix)]
fn restore_permissions(path: &Path) {
    use std::os::unix::fs::PermissionsExt as _;

    let is_dir = fs::symlink_metadata(path).is_ok_and(|data| data.is_dir());
    if !is_dir || fs::set_permissions(path, fs::Permissions::from_mode(0o700)).is_err() {
        return;
    }
    for entry in fs::read_dir(path).into_iter().flatten().flatten() {
        restore_permissions(&entry.path());
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn names_are_unique() {
        let parent = Path::new("parent");
        let (one, other) = (name_in(parent), name_in(parent));
        assert_ne!(one, other);
        assert_eq!(one.parent(), Some(parent));
    }

    #[test]
    fn creates_parents_and_removes_contents() {
        let parent = tempfile::tempdir().unwrap();
        let path = name_in(&parent.path().join("not/yet"));
        create(&path).unwrap();
        fs::create_dir_all(path.join("a/b")).unwrap();
        fs::write(path.join("a/b/file"), "text").unwrap();
        remove(&path);
        assert!(!path.exists());
        assert!(path.parent().is_some_and(Path::exists));
    }

    #[cfg(unix)]
    #[test]
    fn only_the_owner_has_access() {
        use std::os::unix::fs::PermissionsExt as _;
        let parent = tempfile::tempdir().unwrap();
        let path = name_in(parent.path());
        create(&path).unwrap();
        assert_eq!(
            fs::metadata(&path).unwrap().permissions().mode() & 0o777,
            0o700
        );
    }

    #[cfg(unix)]
    #[test]
    fn restores_permissions_without_following_symlinks() {
        use std::os::unix::fs::{PermissionsExt as _, symlink};
        let parent = tempfile::tempdir().unwrap();
        let outside = parent.path().join("outside");
        fs::create_dir(&outside).unwrap();
        fs::set_permissions(&outside, fs::Permissions::from_mode(0o500)).unwrap();
        let path = name_in(parent.path());
        fs::create_dir_all(path.join("closed/inner")).unwrap();
        symlink(&outside, path.join("closed/link")).unwrap();
        fs::set_permissions(path.join("closed"), fs::Permissions::from_mode(0o000)).unwrap();
        restore_permissions(&path);
        assert_eq!(
            fs::metadata(path.join("closed"))
                .unwrap()
                .permissions()
                .mode()
                & 0o777,
            0o700
        );
        assert_eq!(
            fs::metadata(&outside).unwrap().permissions().mode() & 0o777,
            0o500
        );
        remove(&path);
        assert!(!path.exists() && outside.exists());
    }
}
