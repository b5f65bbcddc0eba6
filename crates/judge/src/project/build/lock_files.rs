//! Recognizes the files in which package managers record the versions that they have chosen.

/// Returns whether the project's file `name` is a lock file, which a build may update.
pub fn is_lock_file(name: &str) -> bool {
    const ENDINGS: [&str; 8] = [
        ".lock",
        ".lockb",
        ".lockfile",
        "-lock.json",
        ".lock.json",
        "-lock.yaml",
        "go.sum",
        "go.work.sum",
    ];
    ENDINGS.iter().any(|ending| name.ends_with(ending))
}
