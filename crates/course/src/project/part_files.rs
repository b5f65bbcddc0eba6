//! Finds the source files that a part's commit changes.

use std::cmp::Reverse;
use std::path::Path;

use crate::Language;

/// A source file that a commit adds code to.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct PartFile {
    /// Its path in the project.
    pub name: String,
    pub is_new: bool,
}

/// Returns the source files that `diff` adds to, starting with the one that gains the most lines.
pub fn changed_by(diff: &str, language: Language) -> Vec<PartFile> {
    let mut files: Vec<(PartFile, usize)> = Vec::new();
    let mut previous = "";
    for line in diff.lines() {
        if previous.starts_with("--- ")
            && let Some(path) = line.strip_prefix("+++ ")
        {
            let name = path.strip_prefix("b/").unwrap_or(path).to_string();
            let is_new = previous == "--- /dev/null";
            files.push((PartFile { name, is_new }, 0));
        } else if line.starts_with('+')
            && let Some((_, added_lines)) = files.last_mut()
        {
            *added_lines += 1;
        }
        previous = line;
    }

    files.retain(|(file, added_lines)| *added_lines > 0 && is_source(&file.name, language));
    files.sort_by_key(|(_, added_lines)| Reverse(*added_lines));
    files.into_iter().map(|(file, _)| file).collect()
}

/// Returns whether a file has the service's code, as opposed to its tests, settings or documentation.
pub fn is_source(name: &str, language: Language) -> bool {
    let Some(extension) = Path::new(name).extension().and_then(|it| it.to_str()) else {
        return false;
    };

    let is_test = name.starts_with("tests/") || name.ends_with("_test.go");
    !is_test && (extension == "sql" || Some(extension) == language.extension())
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::File;
    use crate::project::patch;

    #[test]
    fn only_source_files_are_listed_and_the_largest_change_comes_first() {
        let before = [File::new("gone.go", "a\n"), File::new("main.go", "a\n")];
        let after = [
            File::new("README.md", "a\nb\nc\n"),
            File::new("main.go", "a\nb\n"),
            File::new("users.go", "c\nd\n"),
            File::new("users_test.go", "e\n"),
        ];

        let files = changed_by(&patch::diff(&before, &after), Language::Go);
        let listed = Vec::from_iter(files.iter().map(|file| (&*file.name, file.is_new)));
        assert_eq!(listed, [("users.go", true), ("main.go", false)]);
    }
}
