//! Keeps a test binary between saves that only change files that it reads at run time, as in a lab.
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

    let binary = path.clone();
    let list = format!("{}.d", exercise.name);
    let list_path = compilation.root.join(&list);
    let key = key(request, toolchain, &compilation)?;
    let current_stamp = || {
        let inputs = fs::read_to_string(&list_path).ok()?;
        let embedded = hash_embedded(&inputs, &request.sources.files);
        // The time tells if the exercise's version in Rust, which has the same path, has replaced the binary.
        Some(format!("{key} {embedded} {:?}", modified(&binary)))
    };

    let stamp = stamp_of(&binary);
    if fs::read_to_string(&stamp).is_ok_and(|stored| Some(stored) == current_stamp()) {
        log::debug!("test binary of {}: cache hit", exercise.name);
        return Ok((Compiled::Done(Vec::new()), Duration::ZERO));
    }
    cleanup::remove_file(&stamp);

    compilation.input_list = Some(list);
    let result = rustc::compile(supervisor, &compilation, request.cancel)?;

    let is_clean = matches!(&result.0, Compiled::Done(warnings) if warnings.is_empty());
    if is_clean && let Some(current) = current_stamp() {
        fs::write(stamp, current).log_error("stamping a test binary");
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

/// Hashes the learner's files that the tests may embed, such as an incident's seed. `inputs` is the
/// compiler's list of what it read, in the format of a Makefile.
fn hash_embedded(inputs: &str, files: &[File]) -> ContentHash {
    let inputs = inputs.replace("\\ ", " ");
    let embedded = files.iter().filter(|file| {
        let name = file.name.rsplit('/').next();
        name.is_some_and(|name| inputs.contains(name))
    });
    ContentHash::of(embedded.map(|file| (file.name.as_str(), &*file.bytes)))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn an_edit_only_changes_the_hash_if_the_compiler_read_the_file() {
        let before = [File::new("sql/my query.sql", "SELECT 1")];
        let after = [File::new("sql/my query.sql", "SELECT 2")];

        let tests = "lab.d: exercises/01_sql/lab/tests.rs";
        assert_eq!(hash_embedded(tests, &before), hash_embedded(tests, &after));

        let both = format!("{tests} exercises/01_sql/lab/sql/my\\ query.sql");
        assert_ne!(hash_embedded(&both, &before), hash_embedded(&both, &after));
    }
}
