//! Explains a failure that is about a file next to a Python or Go answer, which the tests didn't get
//! because it doesn't count as part of the answer. See [`crate::added_files`].

use std::fs;
use std::path::Path;

use backlings_base::fs_util::entries;
use backlings_base::text::{has_word, is_word_break};
use backlings_course::{Exercise, Runner};

use crate::{Sources, Verdict};

/// A larger file isn't searched for a missing declaration.
const MAX_SOURCE_BYTES: u64 = 1 << 20;

/// Returns a note about each such file in `dir`, which is the exercise's directory.
pub(crate) fn notes(
    dir: &Path,
    exercise: &Exercise,
    sources: &Sources,
    verdict: &Verdict,
) -> Vec<String> {
    if verdict.passed() || !exercise.runner().ignores_unused_files() {
        return Vec::new();
    }

    let diagnostics = verdict.diagnostics.iter().map(|it| it.rendered.as_str());
    let failures = verdict.failures.iter().map(|it| it.details.as_str());
    let errors = diagnostics.chain(failures).collect::<Vec<_>>().join("\n");

    let mut paths = entries(dir);
    paths.sort();
    let notes = paths.iter().filter_map(|path| {
        let name = path.file_name()?.to_str()?;
        let answer = sources.files.iter().map(|file| &file.name);
        let mut tested = answer.chain(&exercise.given);
        if name == exercise.tests_file() || tested.any(|file| Path::new(file).starts_with(name)) {
            return None;
        }

        let reason = match exercise.runner() {
            Runner::Python => python_reason(name, &errors),
            Runner::Go => go_reason(path, name, &errors),
            Runner::Rust => None,
        };
        Some(format!(
            "The tests don't use your {name}, because {}.",
            reason?
        ))
    });
    notes.collect()
}

fn python_reason(name: &str, errors: &str) -> Option<&'static str> {
    let module = name.strip_suffix(".py").unwrap_or(name);
    let lines = errors.lines();
    let mut not_found = lines.filter(|line| line.contains("NotFoundError"));
    let is_missed = not_found.any(|line| {
        line.split(['\'', '/', '\\'])
            .any(|part| part == name || part == module)
    });
    if !is_missed {
        return None;
    }

    Some(if name.starts_with('.') {
        "it is hidden"
    } else {
        "no `import` statement or string in your answer has its whole name"
    })
}

fn go_reason(path: &Path, name: &str, errors: &str) -> Option<&'static str> {
    let is_embedded = errors.contains(&format!("pattern {name}"));
    let is_imported = path.is_dir() && errors.contains(&format!("/go/{name}\""));
    if is_embedded || is_imported {
        return Some("an answer can only have Go files, all in one directory");
    }

    let found = fs::metadata(path).ok()?;
    if !name.ends_with(".go") || !found.is_file() || found.len() > MAX_SOURCE_BYTES {
        return None;
    }
    let code = fs::read_to_string(path).ok()?;
    let mut undefined = errors
        .split("undefined: ")
        .skip(1)
        .filter_map(|it| it.split(is_word_break).next());
    let mut methods = errors
        .split("no field or method ")
        .skip(1)
        .filter_map(|it| it.split(is_word_break).next());
    let is_in_file = |name: &str| has_word(&code, name);
    if !undefined.any(is_in_file) && !methods.any(is_in_file) {
        return None;
    }

    Some(if Runner::Go.is_tests_file(name) {
        "it is a test file"
    } else if name.starts_with(['.', '_']) {
        "Go ignores a file whose name starts with `_` or `.`"
    } else if code.trim_start_matches('\u{feff}').starts_with("// # ") {
        "it starts with a problem statement, like a backup of an answer"
    } else {
        "its `package` line differs from your answer's"
    })
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn only_a_python_file_that_was_not_found_is_mentioned() {
        let errors = "FileNotFoundError: [Errno 2] No such file or directory: './data1.txt'\n\
            ModuleNotFoundError: No module named 'helper'\nKeyError: 'scratch'";
        assert!(python_reason("data1.txt", errors).is_some());
        assert!(python_reason("helper.py", errors).is_some());
        assert_eq!(python_reason("scratch.py", errors), None);
    }

    #[test]
    fn only_a_go_file_that_has_the_missing_name_is_mentioned() {
        let dir = tempfile::tempdir().unwrap();
        let path = dir.path().join("helper.go");
        fs::write(&path, "package main\n\nfunc twice() {}\n").unwrap();

        let reason = go_reason(&path, "helper.go", "error: undefined: twice\n");
        assert!(reason.unwrap().contains("`package`"));
        assert_eq!(
            go_reason(&path, "helper.go", "error: undefined: half\n"),
            None
        );
    }
}
