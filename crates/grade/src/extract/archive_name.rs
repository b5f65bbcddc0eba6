//! Recognizes archives by their names, and names the files inside them.

/// Separates the path of an archive from the path of a file inside it.
pub(crate) const INSIDE: &str = "!/";

/// Returns whether a file is named like an archive, including the formats that we can only report.
pub(crate) fn is_archive(path: &str) -> bool {
    const EXTENSIONS: [&str; 9] = ["zip", "tar", "gz", "tgz", "rar", "7z", "xz", "bz2", "zst"];
    let (_, extension) = path.rsplit_once('.').unwrap_or_default();
    EXTENSIONS
        .iter()
        .any(|it| it.eq_ignore_ascii_case(extension))
}
