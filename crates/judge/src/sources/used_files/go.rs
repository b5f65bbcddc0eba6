//! Decides which of the files next to a Go answer are part of it.

use backlings_base::encoding::decode;
use backlings_course::{File, Runner, go};

/// Returns the added files that belong to the answer's package, and the README for an export.
/// Profiles, test binaries and the learner's own tests don't count. See [`crate::added_files`].
pub(crate) fn used_files<E>(
    own: &[File],
    read: impl Fn(&dyn Fn(&str) -> bool) -> Result<Vec<File>, E>,
) -> Result<Vec<File>, E> {
    let is_code = |path: &str| {
        let is_ignored = path.contains('/') || path.starts_with(['.', '_']);
        path.ends_with(".go") && !is_ignored && !Runner::Go.is_tests_file(path)
    };
    let mut files = read(&|path| !is_code(path) && path != "README.md")?;

    let own_code = own.first().and_then(|file| decode(&file.bytes).ok());
    let package = own_code.as_deref().and_then(go::package);
    let belongs = |file: &File| match decode(&file.bytes) {
        // A file with a problem statement is a backup, or the answer to another exercise.
        Ok(code) => go::package(&code) == package && !code.starts_with("// # "),
        // The file stays, so that the verdict can say what is wrong with it.
        Err(_) => true,
    };
    files.retain(|file| !is_code(&file.name) || belongs(file));
    Ok(files)
}
