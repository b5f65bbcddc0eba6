//! Combines a ticket's original code with the learner's tests.

use std::collections::BTreeMap;
use std::path::{Path, PathBuf};
use std::{fs, io};

/// The contents of a project's files, by their relative paths.
pub(super) type Tree = BTreeMap<PathBuf, Vec<u8>>;

/// Reads a project, without its hidden files, installed packages, build output and data.
pub(super) fn read(root: &Path) -> io::Result<Tree> {
    let (mut tree, mut dirs) = (Tree::new(), vec![PathBuf::new()]);
    while let Some(dir) = dirs.pop() {
        for entry in fs::read_dir(root.join(&dir))? {
            let entry = entry?;
            let name = dir.join(entry.file_name());
            let is_skipped = entry.file_name().to_string_lossy().starts_with('.')
                || name.ends_with("__pycache__")
                || name.starts_with("target")
                || name.starts_with("data")
                || entry.path().join("pyvenv.cfg").exists();
            if is_skipped {
                continue;
            }
            if entry.file_type()?.is_dir() {
                dirs.push(name);
            } else if entry.path().is_file() {
                tree.insert(name, fs::read(entry.path())?);
            }
        }
    }
    Ok(tree)
}

pub(super) fn write(tree: &Tree, root: &Path) -> io::Result<()> {
    for (name, bytes) in tree {
        let path = root.join(name);
        fs::create_dir_all(path.parent().unwrap_or(root))?;
        fs::write(path, bytes)?;
    }
    Ok(())
}

/// Returns the `original` code with the tests from `own` and whatever they may need: the settings,
/// and new modules such as a `lib.rs`. Other new files, such as migrations, are part of the fix.
/// So is a new Go file, because it would be compiled along with the original code of its package.
pub(super) fn with_tests_of(original: &Tree, own: &Tree) -> Tree {
    let mut tree = original.clone();
    tree.retain(|name, _| !is_test(name));
    for (name, bytes) in own {
        let extension = name.extension().and_then(|it| it.to_str());
        match (extension.unwrap_or_default(), tree.get_mut(name)) {
            ("rs", Some(file)) => {
                let ([code, old], [_, new]) = (split_off_tests(file), split_off_tests(bytes));
                if new != old {
                    *file = (code + &new).into();
                }
            }
            ("rs" | "py", None) | ("toml" | "lock" | "ini" | "cfg" | "mod" | "sum", _) => {
                tree.insert(name.clone(), bytes.clone());
            }
            _ if is_test(name) => {
                tree.insert(name.clone(), bytes.clone());
            }
            _ => {}
        }
    }
    tree
}

fn is_test(name: &Path) -> bool {
    let mut parts = name.iter().map(|part| part.to_string_lossy());
    parts.any(|part| part.starts_with("test") || part.ends_with("_test.go") || part == "apitest")
}

/// Splits a Rust file into its code and its top-level `#[cfg(test)]` items, as rustfmt lays them out.
fn split_off_tests(file: &[u8]) -> [String; 2] {
    let (mut parts, mut is_test) = ([String::new(), String::new()], false);
    for line in String::from_utf8_lossy(file).lines() {
        is_test |= line.starts_with("#[cfg(test)]");
        parts[usize::from(is_test)] += &format!("{line}\n");
        is_test &= line.starts_with(char::is_whitespace) || !line.ends_with(['}', ';']);
    }
    parts
}

#[cfg(test)]
mod tests {
    use super::*;

    fn tree(files: &[(&str, &str)]) -> Tree {
        let files = files.iter();
        files
            .map(|&(name, text)| (name.into(), text.into()))
            .collect()
    }

    #[test]
    fn the_code_is_the_original_and_the_tests_are_the_learners() {
        let original = [
            ("app/query.py", "bug"),
            ("app/removed.py", "old"),
            ("pyproject.toml", "old"),
            ("tests/test_removed.py", "old"),
        ];
        let own = [
            ("app/helper.py", "new"),
            ("app/query.py", "fix"),
            ("migrations/2.sql", "fix"),
            ("pyproject.toml", "new"),
            ("tests/rows.sql", "new"),
        ];
        assert_eq!(
            with_tests_of(&tree(&original), &tree(&own)),
            tree(&[original[0], original[1], own[0], own[3], own[4]])
        );
    }

    #[test]
    fn a_go_package_gets_only_the_learners_tests() {
        let original = [("go.mod", "old"), ("store.go", "bug")];
        let own = [
            ("apitest/helpers.go", "new"),
            ("go.mod", "new"),
            ("store_test.go", "new"),
            ("moved.go", "fix"),
            ("store.go", "fix"),
        ];
        assert_eq!(
            with_tests_of(&tree(&original), &tree(&own)),
            tree(&[original[1], own[0], own[1], own[2]])
        );
    }

    #[test]
    fn a_rust_file_keeps_the_learners_test_module() {
        let module = "#[cfg(test)]\nmod tests {\n    use super::*;\n\n    fn test() {}\n}";
        let original = "#[cfg(test)]\nmod tests;\nfn bug() {}";
        let own = format!("fn fix() {{}}\n{module}\nfn helper() {{}}\n").replace('\n', "\r\n");
        assert_eq!(
            with_tests_of(&tree(&[("a.rs", original)]), &tree(&[("a.rs", &own)])),
            tree(&[("a.rs", &format!("fn bug() {{}}\n{module}\n"))])
        );
    }
}
