//! Checks that names a learner might define don't change the meaning of `tests.rs`.
//!
//! A learner's own `Option` or `type Result<T>` shadows the prelude's in any test file that has
//! `use super::*`. Macros are not checked, because a macro defined above `mod tests;` is visible in
//! `tests.rs` regardless of its imports.

use std::collections::HashSet;

use backlings_base::syntax::Syntax;
use backlings_base::text::is_word_break;
use backlings_course::{Exercise, File};

/// The names of the prelude's types, traits, variants and functions.
const PRELUDE_NAMES: [&str; 38] = [
    "AsMut",
    "AsRef",
    "Box",
    "Clone",
    "Copy",
    "Default",
    "DoubleEndedIterator",
    "Drop",
    "Eq",
    "Err",
    "ExactSizeIterator",
    "Extend",
    "Fn",
    "FnMut",
    "FnOnce",
    "From",
    "FromIterator",
    "Into",
    "IntoIterator",
    "Iterator",
    "None",
    "Ok",
    "Option",
    "Ord",
    "PartialEq",
    "PartialOrd",
    "Result",
    "Send",
    "Sized",
    "Some",
    "String",
    "Sync",
    "ToOwned",
    "ToString",
    "TryFrom",
    "TryInto",
    "Vec",
    "drop",
];

/// Returns the solution with a struct appended for each prelude name that it doesn't use. Returns
/// `None` if `tests.rs` is not a submodule of the learner's file.
pub(crate) fn with_shadowed_prelude(
    exercise: &Exercise,
    mut solution: Vec<File>,
) -> Option<Vec<File>> {
    if !exercise.declares_tests() {
        return None;
    }

    let texts: Vec<String> = solution
        .iter()
        .map(|file| file.text().into_owned())
        .collect();
    let used_words: HashSet<&str> = texts.iter().flat_map(|text| words(text)).collect();

    let mut text = texts.first()?.clone();
    for name in PRELUDE_NAMES
        .iter()
        .filter(|name| !used_words.contains(*name))
    {
        text.push_str(&format!("\n#[allow(warnings)]\npub struct {name};\n"));
    }
    solution.first_mut()?.bytes = text.into_bytes();
    Some(solution)
}

/// Returns all words in the source, skipping comment lines. A false positive only means that one
/// name isn't shadowed.
fn words(source: &str) -> impl Iterator<Item = &str> {
    source
        .lines()
        .filter(|line| !Syntax::RUST.is_comment(line))
        .flat_map(|line| line.split(is_word_break))
}

/// Returns whether the tests have a glob import from `super`.
pub(crate) fn has_glob_import(tests: &str) -> bool {
    let mut imports = tests.split(';').map(str::trim_end);
    imports.any(|text| {
        let last = text.rsplit("use super::").next().unwrap_or_default();
        last.len() < text.len() && last.contains('*') && !last.contains('(')
    })
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn shadows_only_names_that_the_solution_does_not_use() {
        let exercise = crate::testing::exercise("");
        let file = File {
            name: "x.rs".into(),
            bytes: b"//! An Err.\nfn x() -> Option<u8> { None }\n".into(),
        };
        let files = with_shadowed_prelude(&exercise, vec![file]).unwrap();
        let text = String::from_utf8_lossy(&files[0].bytes);
        for (name, shadowed) in [
            ("Option", false),
            ("None", false),
            ("Err", true),
            ("Vec", true),
        ] {
            assert_eq!(
                text.contains(&format!("struct {name};")),
                shadowed,
                "{name}"
            );
        }
    }

    #[test]
    fn detects_glob_imports_from_super() {
        assert!(has_glob_import("use super::*;\n"));
        assert!(has_glob_import("use a::b;\nuse super::{x, *};\n"));
        assert!(!has_glob_import(
            "use super::{\n    a,\n    b,\n};\nfn f() { 2 * 3 }\n"
        ));
        assert!(!has_glob_import(
            "use super::a;\nfn f() { 2 * 3 }\nuse std::fmt::*;"
        ));
    }
}
