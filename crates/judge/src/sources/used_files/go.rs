//! Decides which of the files next to a Go answer are part of it.

use backlings_base::encoding::without_bom;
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

    let package = own.first().and_then(text).and_then(go::package);
    // A file with a problem statement is a backup, or the answer to another exercise.
    let belongs = |code: &str| go::package(code) == package && !code.starts_with("// # ");
    // A file that isn't UTF-8 stays, so that the verdict can say so.
    files.retain(|it| !is_code(&it.name) || text(it).is_none_or(belongs));
    Ok(files)
}

/// Returns a UTF-8 file's text, without its byte order mark.
fn text(file: &File) -> Option<&str> {
    let text = str::from_utf8(&file.bytes).ok()?;
    (!text.contains('\0')).then(|| without_bom(text))
}
