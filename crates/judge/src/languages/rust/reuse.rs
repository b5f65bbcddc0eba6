//! Keeps a test binary between saves if it has none of the learner's files in it, as in a lab.
//!
//! A *stamp* next to such a binary holds the hash of everything that it was built from.

use std::fs;
use std::path::{Path, PathBuf};
use std::time::Duration;

use backlings_base::fs_util::modified;
use backlings_base::logging::LogError;
use backlings_base::supervise::Supervisor;
use backlings_course::{ContentHash, File};

use crate::toolchains::rust::rustc::{self, Compilation, Compiled, Output};
use crate::{JudgeError, Request, Toolchain, cleanup, deps, prebuilt};

/// Like [`rustc::compile`], but does nothing if the binary is up to date.
pub(super) fn compile(
    request: &Request<'_>,
    toolchain: &Toolchain,
    supervisor: &Supervisor,
    mut compilation: Compilation<'_>,
) -> Result<(Compiled, Duration), JudgeError> {
    let exercise = request.exercise;
    let (Output::Binary { path, .. } | Output::Traced { path }) = &compilation.output else {
        return rustc::compile(supervisor, &compilation, request.cancel);
    };
    if !prebuilt::reads_answer_at_run_time(request.course, exercise) {
        return rustc::compile(supervisor, &compilation, request.cancel);
    }

    // The time tells if the exercise's version in Rust, which has the same path, has replaced the binary.
    let binary = path.clone();
    let key = key(request, toolchain, &compilation)?;
    let current_stamp = || format!("{key} {:?}", modified(&binary));

    let stamp = stamp_of(&binary);
    if fs::read_to_string(&stamp).is_ok_and(|it| it == current_stamp()) {
        log::debug!("test binary of {}: cache hit", exercise.name);
        return Ok((Compiled::Done(Vec::new()), Duration::ZERO));
    }
    cleanup::remove_file(&stamp);

    let list = format!("{}.d", exercise.name);
    let list_path = compilation.root.join(&list);
    compilation.input_list = Some(list);
    let result = rustc::compile(supervisor, &compilation, request.cancel)?;

    // A course's tests may still embed an answer with `include_str!`.
    let is_clean = matches!(&result.0, Compiled::Done(warnings) if warnings.is_empty());
    let inputs = fs::read_to_string(list_path);
    if is_clean && inputs.is_ok_and(|it| !names_any(&it, &request.sources.files)) {
        fs::write(stamp, current_stamp()).log_error("stamping a test binary");
    }
    Ok(result)
}

pub(super) fn is_kept(binary: &Path) -> bool {
    stamp_of(binary).is_file()
}

fn stamp_of(binary: &Path) -> PathBuf {
    binary.with_added_extension("stamp")
}

fn key(
    request: &Request<'_>,
    toolchain: &Toolchain,
    compilation: &Compilation<'_>,
) -> Result<ContentHash, JudgeError> {
    let course = request.course;
    let dependencies = deps::key(course.bundle(), course.group(request.exercise), toolchain)?;
    let settings = format!(
        "{dependencies} {:?} {:?} {:?}",
        compilation.package, compilation.features, compilation.linker
    );

    let files = request.course_files()?;
    let files = files.iter().map(|file| (file.name.as_str(), &*file.bytes));
    Ok(ContentHash::of(files.chain([("", settings.as_bytes())])))
}

/// Returns whether the compiler's list of inputs, in the format of a Makefile, may have one of `files`.
fn names_any(inputs: &str, files: &[File]) -> bool {
    let inputs = inputs.replace("\\ ", " ");
    let mut names = files.iter().filter_map(|it| it.name.rsplit('/').next());
    names.any(|name| inputs.contains(name))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn an_embedded_answer_is_found_among_the_inputs() {
        let answer = [File::new("sql/my query.sql", "")];
        let tests = "lab.d: exercises/01_sql/lab/tests.rs";

        assert!(!names_any(tests, &answer));
        let both = format!("{tests} exercises/01_sql/lab/sql/my\\ query.sql");
        assert!(names_any(&both, &answer));
    }
}
