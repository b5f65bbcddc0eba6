//! Interprets the paths in a submission.

use backlings_course::Exercise;

/// Returns an exercise's current and former names.
pub(super) fn names(exercise: &Exercise) -> impl Iterator<Item = &str> {
    [&exercise.name]
        .into_iter()
        .chain(&exercise.aliases)
        .map(String::as_str)
}

/// Splits a path into its directory, including the trailing `/`, and its file name.
pub(super) fn split(path: &str) -> (&str, &str) {
    path.split_at(path.rfind('/').map_or(0, |at| at + 1))
}

/// Returns the names of the directories in a path, innermost first.
pub(super) fn directories(path: &str) -> impl Iterator<Item = &str> + Clone {
    path.rsplit('/').skip(1)
}

/// Returns whether `name` looks like a topic's directory, such as `01_basics`.
pub(super) fn is_topic(name: &str) -> bool {
    matches!(name.as_bytes(), [b'0'..=b'9', _, b'_', ..])
}

/// Returns whether `path` is under a topic's directory in `top`, as in `solutions/01_basics/`.
pub(super) fn is_under_topic(path: &str, top: &str) -> bool {
    let mut pairs = directories(path).zip(directories(path).skip(1));
    pairs.any(|(topic, above)| above == top && is_topic(topic))
}

/// Returns whether a file can be staged under this relative path on every system. On Windows, a
/// colon selects a drive or an alternate data stream.
pub(super) fn is_portable(path: &str) -> bool {
    !path.contains(':')
}

/// Returns the extension of a file name, or an empty string.
pub(super) fn extension(name: &str) -> &str {
    name.rsplit_once('.').unwrap_or_default().1
}

/// Reduces a file name to what remains after browsers, editors and platforms have renamed it, so
/// that `Two-Sum (1).rs.txt` and `two_sum.rs` compare equal.
pub(super) fn canonical(name: &str) -> String {
    let name = name.to_lowercase();
    let mut parts: Vec<&str> = name.split('.').map(without_copy_marks).collect();
    if parts.len() > 1 {
        parts.pop_if(|last| *last == "txt");
    }
    parts.dedup();

    let parts = parts.into_iter().map(|part| match part {
        "yaml" => "yml".into(),
        _ => part.replace([' ', '-', '_'], ""),
    });
    parts.collect::<Vec<String>>().join(".")
}

fn without_copy_marks(stem: &str) -> &str {
    let mut stem = stem.trim_start_matches("copy of ");
    loop {
        let numberless = stem
            .trim_end_matches(')')
            .trim_end_matches(|it: char| it.is_ascii_digit());
        let shorter = numberless
            .strip_suffix(['(', '-', ' '])
            .or(stem.strip_suffix(" copy"));
        match shorter {
            Some(shorter) => stem = shorter,
            None => return stem,
        }
    }
}
