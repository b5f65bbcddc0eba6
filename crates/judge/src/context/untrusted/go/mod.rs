//! Makes Go tests write receipts. This needs nothing from the driver, which belongs to the course.
//!
//! The receipts' names are in a package with a random name, which an answer can't import. That
//! package is in the kit's module, so `//go:embed` can't reach it either. Its files are deleted
//! before the tests run.

use std::fmt::Write as _;
use std::path::Path;
use std::{fs, io};

use backlings_base::syntax::{Code, Syntax};
use backlings_base::text::is_word_break;
use backlings_course::{File, go};
use serde_json::json;

use super::receipts::Receipts;
use crate::Request;
use crate::cache::STAGE;

const SIGNER: [(&str, &str); 2] = [
    ("signer.go", include_str!("signer.go")),
    ("tampering.go", include_str!("tampering.go")),
];

/// Rewrites the tests among `course_files` so that they write receipts, and adds the signer.
pub(crate) fn add_signer(receipts: &Receipts, request: &Request<'_>, course_files: &mut Vec<File>) {
    let exercise = request.exercise;
    let signer = package_dir(receipts);
    let (kit_files, provided_files): (Vec<_>, Vec<_>) = go_files(course_files)
        .filter(|name| !exercise.files.contains(name))
        .partition(|name| name.starts_with("kit/"));

    let tests_file = exercise.tests_file();
    let Some(tests) = course_files.iter_mut().find(|it| it.name == tests_file) else {
        return;
    };
    let source = tests.text().to_string();
    let (instrumented, names) = instrument(&source, &signer);
    tests.bytes = instrumented.into_bytes();

    let dir = request.judge.cache.join(STAGE).join(exercise.dir());
    // Strings look the same in JSON and in Go.
    let mut settings = format!(
        "package signer\nconst dir = {}\nconst tampered = {}\n",
        json!(dir.to_string_lossy()),
        json!(receipts.tampering_prefix()),
    );
    for (variable, files) in [
        ("answerFiles", go_files(&request.sources.files).collect()),
        ("courseFiles", provided_files),
        ("kitFiles", kit_files),
    ] {
        let files = String::from_iter(files.iter().map(|name| format!("{},", json!(name))));
        let _ = writeln!(settings, "var {variable} = []string{{{files}}}");
    }

    // A number becomes machine code, whereas a string would be easy to find in the binary.
    settings += "func secret(test string) uint64 {\nswitch test {\n";
    for name in names {
        let test = name.strip_prefix(exercise.test_prefix()).unwrap_or(&name);
        let _ = writeln!(settings, "case {name:?}: return {}", receipts.secret(test));
    }
    let receipts_dir = json!(receipts.dir.to_string_lossy());
    let _ = writeln!(
        settings,
        "}}\nreturn 0\n}}\nconst receipts = {receipts_dir}"
    );

    for (name, source) in SIGNER.into_iter().chain([("settings.go", &*settings)]) {
        course_files.push(File::new(format!("{signer}/{name}"), source));
    }

    // An imported package is initialized first.
    let package = go::package(&source).unwrap_or_default();
    let package = package.strip_suffix("_test").unwrap_or(package);
    let import = format!("package {package}\nimport _ {signer:?}\n");
    course_files.push(File::new(format!("{}.go", receipts.module), import));
}

/// Deletes the signer's source from the staged directory.
pub(crate) fn remove_signer(receipts: &Receipts, dir: &Path) -> io::Result<()> {
    fs::remove_dir_all(dir.join(package_dir(receipts)))
}

/// Returns the signer's directory, which is also its import path.
fn package_dir(receipts: &Receipts) -> String {
    format!("kit/{}", receipts.module)
}

fn go_files(files: &[File]) -> impl Iterator<Item = String> {
    let names = files.iter().map(|file| file.name.clone());
    names.filter(|name| name.ends_with(".go"))
}

/// Renames each test and adds a wrapper with its old name. Returns the new source and those names.
/// No line breaks are added, so messages keep their line numbers.
fn instrument(source: &str, signer: &str) -> (String, Vec<String>) {
    let code = Code::new(Syntax::GO, source);
    let code = code.without_strings();
    let word_after = |keyword: &str, start: usize| {
        let rest = code[start + keyword.len()..].trim_start();
        let word = rest.split(is_word_break).next().unwrap_or_default();
        let is_keyword = !code[..start].ends_with(|it| !is_word_break(it))
            && code[start + keyword.len()..].starts_with(is_word_break);
        is_keyword.then_some((code.len() - rest.len(), word))
    };
    let words_after = |keyword: &'static str| {
        let starts = code.match_indices(keyword);
        starts.filter_map(move |(start, _)| word_after(keyword, start))
    };

    let mut result = String::new();
    let mut copied = 0;
    if let Some((start, package)) = words_after("package").next() {
        copied = start + package.len();
        result = format!("{}; import _signer {signer:?}", &source[..copied]);
    }

    let mut names = Vec::new();
    for (start, name) in words_after("func") {
        if name.starts_with("Test") && name != "TestMain" {
            result += &source[copied..start];
            let _ = write!(
                result,
                "{name}(t *_signer.T) {{ _signer.Run(t, {name:?}, _{name}) }}; func _"
            );
            copied = start;
            names.push(name.to_string());
        }
    }

    (result + &source[copied..], names)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn only_test_functions_are_wrapped_and_lines_stay_in_place() {
        let source = "// package docs: größer\npackage a_test // func TestComment(\r\n\
            const text = `\nfunc TestString(t *testing.T) {}`\n\
            func TestMain(m *testing.M) {}\nfunc (s suite) TestMethod() {}\n\
            func TestOne(t *testing.T) {}\nfunc  TestTwo(\n_ *testing.T) {}\n";

        let (instrumented, names) = instrument(source, "kit/signer");

        assert_eq!(names, ["TestOne", "TestTwo"]);
        assert_eq!(instrumented.lines().count(), source.lines().count());
        assert!(instrumented.contains("package a_test; import _signer \"kit/signer\" //"));
        assert!(instrumented.contains("_TestOne) }; func _TestOne(t *testing.T) {}"));
    }
}
