//! The conventions of Go versions, and their kit.

use backlings_base::syntax::Syntax;
use backlings_base::text::is_word_break;

use crate::{Bundle, CourseError, Exercise, File};

/// The course directory with the module `kit`: the test helpers and the program that runs the tests.
pub const KIT: &str = "kit/go";
/// The file that makes the exercises one module, in a course or a workspace.
pub const MODULE: &str = "exercises/go.mod";
/// The kit's directory for the program that runs the tests. Only the judge needs it.
pub const DRIVER: &str = "runtests";

/// Returns the kit without its own tests. The names are relative to [`KIT`].
pub fn kit(bundle: &Bundle) -> Result<Vec<File>, CourseError> {
    let paths = bundle.list(KIT)?;
    let paths = paths
        .iter()
        .filter(|it| !it.ends_with("_test.go") && !it.contains("/testdata/"));
    paths
        .map(|path| bundle.file(KIT, &path[KIT.len() + 1..]))
        .collect()
}

/// Returns the part of the kit that `go test` needs, as files in `dir`.
pub fn test_helpers(bundle: &Bundle, dir: &str) -> Result<Vec<File>, CourseError> {
    let mut files = kit(bundle)?;
    files.retain(|file| !file.name.starts_with(DRIVER));
    for file in &mut files {
        file.name = format!("{dir}/{}", file.name);
    }
    Ok(files)
}

/// Returns the [`MODULE`] file for a kit in the directory `kit` next to `exercises`.
pub fn shared_module(kit: &str) -> File {
    module(MODULE, "exercises", &format!("../{kit}"))
}

/// Returns the files that make a copy of an exercise's directory a module of its own, with the same
/// import path.
pub fn own_module(bundle: &Bundle, exercise: &Exercise) -> Result<Vec<File>, CourseError> {
    let mut files = test_helpers(bundle, "kit")?;
    files.push(module("go.mod", &exercise.dir(), "./kit"));
    Ok(files)
}

fn module(name: &str, path: &str, kit: &str) -> File {
    let text =
        format!("module {path}\n\ngo 1.25.0\n\nrequire kit v0.0.0\n\nreplace kit => {kit}\n");
    File::new(name, text)
}

/// Returns the name in a file's package clause.
pub fn package(source: &str) -> Option<&str> {
    let mut rest = source;
    loop {
        rest = Syntax::GO.skip_comments(rest);
        if let Some(after) = rest.strip_prefix("package")
            && after.starts_with(is_word_break)
        {
            return Syntax::GO.skip_comments(after).split(is_word_break).next();
        }
        // This line is a syntax error, which the compiler reports.
        (_, rest) = rest.split_once('\n')?;
    }
}

/// Returns the names of the tests in a file, without `Test`, for display only.
pub(crate) fn apparent_tests(source: &str) -> Vec<String> {
    let lines = source.lines().filter(|line| line.contains("*testing.T"));
    let names = lines.filter_map(|line| line.strip_prefix("func Test")?.split_once('('));
    names.map(|(name, _)| name.into()).collect()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn comments_neither_hide_nor_imitate_the_package_clause() {
        for source in [
            "/* Counts. */ package count",
            "/*\npackage docs are here\n*/\npackage count\n",
            "// package main\npackage /* ours */\n\tcount; import \"os\"",
            "// A long\ncomment\npackage count",
        ] {
            assert_eq!(package(source), Some("count"), "{source}");
        }
        assert_eq!(package("/* package count"), None);
    }
}
