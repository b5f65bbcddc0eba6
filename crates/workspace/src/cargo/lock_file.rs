//! Distinguishes the learner's changes to `Cargo.lock` from cargo's.

use std::collections::HashSet;

/// Returns whether a lock file has no comments or pinned versions other than those in `complete`.
/// cargo rewrites the file whenever it builds, so comparing the bytes would always find an edit.
pub(super) fn is_subset(lock: &[u8], complete: &[u8]) -> bool {
    let (Ok(lock), Ok(complete)) = (str::from_utf8(lock), str::from_utf8(complete)) else {
        return false;
    };
    let known: HashSet<&str> = complete.lines().collect();
    let is_chosen = |line: &&str| {
        line.contains('#') || line.starts_with("source") || line.starts_with("checksum")
    };
    let mut chosen = lock.lines().filter(is_chosen);
    lock.parse::<toml::Table>().is_ok() && chosen.all(|line| known.contains(line))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn only_other_versions_and_comments_count_as_changes() {
        let package = |sum: &str| format!("[[package]]\nchecksum = \"{sum}\"\n");
        let complete = package("a") + &package("b");
        let is_subset = |lock: String| is_subset(lock.as_bytes(), complete.as_bytes());
        assert!(is_subset(package("b") + "[[package]]\nname = \"local\"\n"));
        assert!(!is_subset(package("c")));
        assert!(!is_subset(package("a") + "# mine\n"));
        assert!(!is_subset(package("a") + "mine\n"));
    }
}
