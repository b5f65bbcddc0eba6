//! Creates and applies unified diffs of whole directory trees.

use std::collections::{BTreeSet, HashMap, HashSet};

use diffy::patch_set::{FileOperation, ParseOptions, PatchSet};
use diffy::{DiffOptions, Line};

use crate::File;

/// Why a diff can't be applied.
#[derive(Debug, PartialEq, Eq, thiserror::Error)]
pub enum PatchError {
    #[error("the diff is malformed: {0}")]
    Malformed(String),
    #[error("the diff names \"{0}\", which is not a relative path inside the project")]
    BadPath(String),
    #[error(
        "the changes to {0} don't apply to the code before them; restore the project's diffs from a \
         commit in which they did, and repeat the edit with `backlings dev reference PROJECT DIR \
         --write`, which rebases what depends on it"
    )]
    DoesNotApply(String),
}

/// Applies a diff to `files`, and sorts them by name.
pub fn apply(diff: &str, files: &mut Vec<File>) -> Result<(), PatchError> {
    for patch in PatchSet::parse(diff, ParseOptions::unidiff()) {
        let patch = patch.map_err(|error| PatchError::Malformed(error.to_string()))?;
        let operation = patch.operation().strip_prefix(1);
        let (old_name, new_name) = match &operation {
            FileOperation::Create(name) => (None, Some(name)),
            FileOperation::Delete(name) => (Some(name), None),
            FileOperation::Modify { original, modified } => (Some(original), Some(modified)),
            FileOperation::Rename { .. } | FileOperation::Copy { .. } => {
                return Err(PatchError::Malformed("it uses Git's extensions".into()));
            }
        };

        let does_not_apply = || {
            let name = old_name.or(new_name).map(|name| name.to_string());
            PatchError::DoesNotApply(name.unwrap_or_default())
        };
        let position = |files: &[File], name: &str| files.iter().position(|file| file.name == name);

        // Every operation removes the old file and adds the new one, if each exists.
        let before = match old_name {
            Some(name) => {
                let index = position(files, name).ok_or_else(does_not_apply)?;
                files.remove(index).bytes
            }
            None => Vec::new(),
        };

        let Some(name) = new_name else { continue };
        if !is_plain_path(name) {
            return Err(PatchError::BadPath(name.to_string()));
        }

        let hunks = patch.patch().as_text().ok_or_else(does_not_apply)?;
        let after =
            diffy::apply(&String::from_utf8_lossy(&before), hunks).map_err(|_| does_not_apply())?;
        let name_is_taken = position(files, name).is_some();
        if name_is_taken {
            return Err(does_not_apply());
        }
        files.push(File::new(&**name, after));
    }

    files.sort_by(|one, two| one.name.cmp(&two.name));
    Ok(())
}

fn is_plain_path(path: &str) -> bool {
    let is_plain = |part: &str| !["", ".", "..", ".git"].contains(&part);
    !path.contains(['\\', ':']) && path.split('/').all(is_plain)
}

/// Returns the index pairs of the lines that a diff leaves unchanged.
pub fn align(old: &[impl AsRef<str>], new: &[impl AsRef<str>]) -> Vec<(usize, usize)> {
    let old_text: String = old.iter().map(AsRef::as_ref).collect();
    let new_text: String = new.iter().map(AsRef::as_ref).collect();
    if old_text == new_text {
        return (0..old.len()).zip(0..).collect();
    }

    let patch = DiffOptions::new()
        .set_context_len(old.len() + new.len())
        .create_patch(&old_text, &new_text);

    let mut pairs = Vec::new();
    let mut old_index = 0;
    let mut new_index = 0;
    for line in patch.hunks().iter().flat_map(diffy::Hunk::lines) {
        match line {
            Line::Context(_) => {
                pairs.push((old_index, new_index));
                old_index += 1;
                new_index += 1;
            }
            Line::Delete(_) => old_index += 1,
            Line::Insert(_) => new_index += 1,
        }
    }
    pairs
}

/// Maps each added file that is at least half the same as a deleted one to that file's name.
fn renames<'a>(old: &'a [File], new: &'a [File]) -> HashMap<&'a str, &'a str> {
    const MIN_SIMILARITY_PERCENT: usize = 50;

    let added_files = lines_of_files_only_in(new, old);
    let deleted_files = lines_of_files_only_in(old, new);

    let mut candidates = Vec::new();
    for (old_name, old_lines) in deleted_files {
        for (new_name, new_lines) in &added_files {
            // A shared line counts once in each of the two files.
            let shared_lines = 2 * old_lines.intersection(new_lines).count();
            let total_lines = old_lines.len() + new_lines.len();
            let similarity = 100 * shared_lines / total_lines.max(1);
            candidates.push((similarity, old_name, *new_name));
        }
    }
    candidates.sort_unstable();

    // Pair the most similar files first, and use each file only once.
    let mut renames = HashMap::new();
    for (similarity, old_name, new_name) in candidates.into_iter().rev() {
        let is_paired = renames.values().any(|&name| name == old_name);
        if similarity >= MIN_SIMILARITY_PERCENT && !is_paired {
            renames.entry(new_name).or_insert(old_name);
        }
    }
    renames
}

/// Returns the name and the nonblank lines of each file that `others` doesn't have.
fn lines_of_files_only_in<'a>(
    files: &'a [File],
    others: &[File],
) -> Vec<(&'a str, HashSet<&'a [u8]>)> {
    let mut found = Vec::new();
    for file in files {
        if others.iter().all(|other| other.name != file.name) {
            let lines = file.bytes.split(|&byte| byte == b'\n');
            let lines = lines
                .map(<[u8]>::trim_ascii)
                .filter(|line| !line.is_empty());
            found.push((file.name.as_str(), lines.collect()));
        }
    }
    found
}

/// Returns the diff that turns `old` into `new`. Line endings are ignored. A file that has moved
/// has both of its names in its header.
pub fn diff(old: &[File], new: &[File]) -> String {
    let names: BTreeSet<&str> = old
        .iter()
        .chain(new)
        .map(|file| file.name.as_str())
        .collect();
    let renames = renames(old, new);
    let text = |files: &[File], name: &str| {
        let file = files.iter().find(|file| file.name == name)?;
        Some(file.text().replace("\r\n", "\n"))
    };

    let mut diff = String::new();
    for name in names {
        let old_name = renames.get(name).copied().unwrap_or(name);
        let before = text(old, old_name);
        let after = text(new, name);
        let is_unchanged = old_name == name && before == after;
        let has_moved_away = renames.values().any(|&moved| moved == name);
        if is_unchanged || has_moved_away {
            continue;
        }

        diff += &match before {
            Some(_) => format!("--- a/{old_name}\n"),
            None => "--- /dev/null\n".into(),
        };
        diff += &match after {
            Some(_) => format!("+++ b/{name}\n"),
            None => "+++ /dev/null\n".into(),
        };

        let before = before.unwrap_or_default();
        let after = after.unwrap_or_default();
        let patch = diffy::create_patch(&before, &after).to_string();
        // An empty or unchanged file needs a hunk too, or its header would run into the next one.
        diff += match patch.find("@@") {
            Some(first_hunk) => &patch[first_hunk..],
            None => "@@ -0,0 +0,0 @@\n",
        };
    }
    diff
}

#[cfg(test)]
mod tests {
    use super::*;

    fn tree(files: &[(&str, &str)]) -> Vec<File> {
        let files = files.iter().map(|&(name, text)| File {
            name: name.into(),
            bytes: text.into(),
        });
        files.collect()
    }

    #[test]
    fn a_diff_creates_changes_and_deletes_files() {
        let trees = [
            tree(&[]),
            tree(&[(".gitignore", "/target\n"), ("src/main.rs", "a\n\nb\n")]),
            tree(&[
                ("app/__init__.py", ""),
                ("schema.sql", "-- a comment\n++ b/x\n"),
                ("src/main.rs", "a\n\nc"),
            ]),
            tree(&[("schema.sql", "\n"), ("src/main.rs", "a\n\nc\n")]),
        ];
        for pair in trees.windows(2) {
            let mut files = pair[0].clone();
            apply(&diff(&pair[0], &pair[1]), &mut files).unwrap();
            assert_eq!(files, pair[1]);
        }
    }

    #[test]
    fn a_moved_file_only_shows_its_changes() {
        let mut files = tree(&[("a", "1\n2\n3\n"), ("b", "same\n")]);
        let new = tree(&[("x/a", "1\n2\n4\n"), ("x/b", "same\n"), ("x/c", "1\n")]);
        let diff = diff(&files, &new);
        for header in ["a/a\n+++ b/x/a", "a/b\n+++ b/x/b", "/dev/null\n+++ b/x/c"] {
            assert!(diff.contains(header), "{diff}");
        }
        apply(&diff, &mut files).unwrap();
        assert_eq!(files, new);
    }

    #[test]
    fn a_diff_for_other_code_is_rejected() {
        let (one, two) = (tree(&[("a", "1\n")]), tree(&[("a", "2\n")]));
        for (diff, mut files) in [
            (diff(&one, &two), tree(&[("a", "3\n")])),
            (diff(&one, &two), tree(&[])),
            (diff(&[], &two), one.clone()),
        ] {
            let error = PatchError::DoesNotApply("a".into());
            assert_eq!(apply(&diff, &mut files), Err(error));
        }
    }

    #[test]
    fn a_diff_cannot_write_outside_the_project() {
        for name in ["../x", "/x", "a/../../x", ".git/config", "C:x"] {
            let result = apply(&diff(&[], &tree(&[(name, "1\n")])), &mut Vec::new());
            assert_eq!(result, Err(PatchError::BadPath(name.into())));
        }
    }
}
