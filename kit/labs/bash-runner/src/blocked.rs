//! Recognizes a write that backlings blocked, from the error that the program printed.

use std::fs::File;
use std::path::Path;

pub(crate) const EXPLANATION: &str = "A script can write only in its working directory, HOME and TMPDIR. \
    Check for an empty variable or a failed `cd`, and create temporary files with `mktemp`.";

const READ_ONLY: &str = "Read-only file system";
/// The errors of Landlock and of macOS's sandbox, which also have other causes.
const DENIALS: [&str; 2] = ["Permission denied", "Operation not permitted"];
const WRITES: [&str; 6] = [
    "cannot create",
    "cannot delete",
    "cannot move",
    "cannot remove",
    "for writing",
    "temporary file",
];

/// Returns the first line of `errors` that reports a write outside `root`.
pub(crate) fn write_in<'e>(errors: &'e str, root: &Path) -> Option<&'e str> {
    errors.lines().find(|line| is_blocked_write(line, root))
}

fn is_blocked_write(line: &str, root: &Path) -> bool {
    if line.contains(READ_ONLY) {
        return true;
    }
    if !DENIALS.iter().any(|it| line.contains(it)) {
        return false;
    }
    if WRITES.iter().any(|it| line.contains(it)) {
        return true;
    }

    // Other errors only name the file, after the program's name and before the reason.
    let mut fields = line.rsplit(": ").skip(1);
    let (Some(name), Some(_program)) = (fields.next(), fields.next()) else {
        return false;
    };
    let name = name.split(['\'', '"']).nth(1).unwrap_or(name);
    if Path::new(name).is_relative() {
        // The script has left its working directory, unless this is a phrase instead of a name.
        return !name.contains(' ') && !root.join("files/work").join(name).exists();
    }
    !Path::new(name).starts_with(root) && is_readable_or_new(Path::new(name))
}

/// Returns whether reading the path wouldn't have been denied.
fn is_readable_or_new(path: &Path) -> bool {
    match path.try_exists() {
        Ok(true) => path.is_file() && File::open(path).is_ok(),
        Ok(false) => true,
        Err(_) => false,
    }
}
