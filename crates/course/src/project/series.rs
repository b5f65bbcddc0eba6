//! The format of a stage's changes if its reference has a commit for each part: the line `# Part 1`
//! and that part's diff, the line `# Part 2` and its diff against part 1, and so on.

use super::patch::{self, PatchError};
use crate::File;

/// How a part's first line starts. No line of a diff can start like this.
const HEADING: &str = "# Part ";

/// Returns whether `changes` is a series, rather than one diff for the whole stage.
pub(super) fn is_series(changes: &str) -> bool {
    changes.starts_with(HEADING)
}

/// Returns the series that consists of the parts' diffs.
pub fn join(diffs: &[String]) -> String {
    let mut series = String::new();
    for (diff, number) in diffs.iter().zip(1..) {
        series += &format!("{HEADING}{number}\n{diff}");
    }
    series
}

/// Returns the diffs of a series, some of which may be empty. Any other text is a single diff.
pub fn split(changes: &str) -> Vec<&str> {
    if !is_series(changes) {
        return vec![changes];
    }

    let mut diffs = Vec::new();
    let mut rest = changes;
    while !rest.is_empty() {
        let start = rest.find('\n').map_or(rest.len(), |newline| newline + 1);
        let next_heading = rest.find(&format!("\n{HEADING}"));
        let end = next_heading.map_or(rest.len(), |newline| newline + 1);
        diffs.push(&rest[start..end]);
        rest = &rest[end..];
    }
    diffs
}

/// Applies a series or a single diff to `files`, and calls `each` with the files after every diff.
pub(super) fn replay(
    changes: &str,
    files: &mut Vec<File>,
    mut each: impl FnMut(&[File]),
) -> Result<(), PatchError> {
    for diff in split(changes) {
        let is_empty_part = diff.is_empty() && is_series(changes);
        if !is_empty_part {
            patch::apply(diff, files)?;
        }
        each(files);
    }
    Ok(())
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_series_has_the_code_of_each_part() {
        let first = vec![File::new("README.md", "# Part 1\n")];
        let second = vec![File::new("README.md", "# Part 1\n# Part 2")];
        let diffs = [
            patch::diff(&[], &first),
            String::new(),
            patch::diff(&first, &second),
            String::new(),
        ];
        let series = join(&diffs);
        assert_eq!(split(&series), diffs);

        let mut revisions = Vec::new();
        let keep = |files: &[File]| revisions.push(files.to_vec());
        replay(&series, &mut Vec::new(), keep).unwrap();
        assert_eq!(revisions, [first.clone(), first, second.clone(), second]);
    }

    #[test]
    fn a_plain_diff_is_not_divided() {
        let diff = patch::diff(&[], &[File::new("README.md", "# Part 1\n")]);
        assert_eq!(split(&diff), [&diff]);
    }
}
