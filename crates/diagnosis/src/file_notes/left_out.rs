//! Explains a failure that is about a file next to a Python or Go answer, which the tests didn't get
//! because it doesn't count as part of the answer. See [`backlings_judge::added_files`].

use std::fs;
use std::path::Path;

use backlings_base::encoding::decode;
use backlings_base::fs_util::entries;
use backlings_base::syntax::{Code, Syntax};
use backlings_base::text::{has_word, is_word_break};
use backlings_course::{Exercise, Runner};
use backlings_judge::Sources;

use crate::{Explained, FileNote};

/// A larger file isn't searched for a missing declaration.
const MAX_SOURCE_BYTES: u64 = 1 << 20;

/// Returns a note about each file in the exercise's `dir` that the tests ignore, if the errors show
/// that the answer needs it.
pub(crate) fn notes(
    dir: &Path,
    exercise: &Exercise,
    sources: &Sources,
    verdict: &Explained,
) -> Vec<FileNote> {
    if verdict.passed() || !exercise.runner().ignores_unused_files() {
        return Vec::new();
    }

    let diagnostics = verdict.diagnostics.iter().map(|it| it.rendered.as_str());
    let failures = verdict.failures.iter().map(|it| it.details.as_str());
    let errors = diagnostics.chain(failures).collect::<Vec<_>>().join("\n");

    let mut paths = entries(dir);
    paths.sort();

    let mut notes = Vec::new();
    for path in &paths {
        let Some(name) = path.file_name().and_then(|name| name.to_str()) else {
            continue;
        };
        let answer_files = sources.files.iter().map(|file| &file.name);
        let mut tested_files = answer_files.chain(&exercise.given);
        let is_tested = tested_files.any(|file| Path::new(file).starts_with(name));
        if is_tested || name == exercise.tests_file() {
            continue;
        }

        let reason = match exercise.runner() {
            Runner::Python => python_reason(name, &errors),
            Runner::Go => go_reason(path, name, &errors),
            Runner::Rust => None,
        };
        if let Some(reason) = reason {
            let file = name.into();
            notes.push(FileNote::LeftOut { file, reason });
        }
    }
    notes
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

/// Returns why the tests ignore a file or directory, if Go's `errors` show that the answer needs
/// it.
fn go_reason(path: &Path, name: &str, errors: &str) -> Option<&'static str> {
    let is_embedded = errors.contains(&format!("pattern {name}"));
    let is_imported = path.is_dir() && errors.contains(&format!("/go/{name}\""));
    if is_embedded || is_imported {
        return Some("an answer can only have Go files, all in one directory");
    }

    let metadata = fs::metadata(path).ok()?;
    if !name.ends_with(".go") || !metadata.is_file() || metadata.len() > MAX_SOURCE_BYTES {
        return None;
    }
    let bytes = fs::read(path).ok()?;
    let code = decode(&bytes).ok()?;
    let parsed = Code::new(Syntax::GO, &code);
    let mentions_name_after = |prefix: &str| {
        let mut names = errors
            .split(prefix)
            .skip(1)
            .filter_map(|text| text.split(is_word_break).next());
        names.any(|name| has_word(parsed.without_strings(), name))
    };
    let has_missing_name =
        mentions_name_after("undefined: ") || mentions_name_after("no field or method ");
    if !has_missing_name {
        return None;
    }

    Some(if Runner::Go.is_tests_file(name) {
        "it is a test file"
    } else if name.starts_with(['.', '_']) {
        "Go ignores a file whose name starts with `_` or `.`"
    } else if code.starts_with("// # ") {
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
