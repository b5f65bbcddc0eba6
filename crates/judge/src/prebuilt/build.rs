//! Compiles the tests of many exercises into one executable, in which each exercise is a module.
//!
//! The files keep their paths and lines, so a panic has the same location as it does in
//! the exercise's own binary. The dependencies are the ones that the judge builds.

use std::collections::BTreeSet;
use std::fs;
use std::path::{Path, PathBuf};
use std::process::Command;

use anyhow::{Context as _, ensure};
use backlings_base::fs_util;
use backlings_base::supervise::{Cancel, output};
use backlings_course::{Course, Exercise, File};

use super::adapt::adapt;
use super::prefix::PREFIX_VARIABLE;
use super::program::{self, VERSION};
use super::{can_be_prebuilt, module_of};
use crate::context::gates;
use crate::toolchains::rust::artifacts::Artifacts;
use crate::{Judge, Sources, cleanup};

const ROOT: &str = concat!(include_str!("main.rs.in"), include_str!("embedded.rs.in"));

/// What [`build`] wrote.
pub struct Summary {
    pub program: PathBuf,
    /// The number of exercises in the program.
    pub exercises: usize,
    /// One sentence for each exercise that had to be left out.
    pub notes: Vec<String>,
}

/// Writes the executable to `dir`.
///
/// # Errors
/// Fails if the course is unreadable, or if the tests or their dependencies don't compile.
pub fn build(judge: &Judge, course: &Course, dir: &Path) -> anyhow::Result<Summary> {
    let versions = course
        .exercises()
        .iter()
        .flat_map(Exercise::versions)
        .filter(|version| can_be_prebuilt(version))
        .filter(|version| cfg!(unix) || !version.needs().signals);

    let toolchain = judge.toolchain()?;
    // Another build in the same target directory may have replaced a recorded group's dependencies.
    judge.groups.discard_records();
    let source_dir = judge.cache.join("prebuilt");
    cleanup::remove_dir(&source_dir);

    let mut main_code = String::from(ROOT);
    let mut index = format!("version {VERSION}\nkit {}\n", judge.groups.kit.display());
    let mut modules = BTreeSet::new();
    let mut exercise_names = BTreeSet::new();
    let mut notes = Vec::new();
    let mut crates = BTreeSet::new();
    let mut search_paths = BTreeSet::new();

    for exercise in versions {
        let module = module_of(course, exercise)?;
        // The languages of a ticket share their tests.
        let is_new = modules.insert(module.clone());
        if !is_new {
            continue;
        }

        // Without the learner's files, a test that would embed the stub doesn't compile.
        let mut files = course.original_files(exercise)?;
        files.retain(|file| !exercise.files.contains(&file.name));
        // Such a test would select no test in the new process, and take that for a success.
        if mentions(&files, "current_exe") && !mentions(&files, PREFIX_VARIABLE) {
            notes.push(format!(
                "Left out {}, whose tests start their own executable. To include it, have them \
                 put the value of {PREFIX_VARIABLE} before each test name that they pass.",
                exercise.name
            ));
            continue;
        }

        write_module(exercise, &files, &module, &source_dir)?;
        main_code += &format!("#[path = {:?}]\nmod {module};\n", exercise.root_path());
        // The wheel's bill of materials lists the crates of these groups.
        index += &format!("module {module}\ngroup {}\n", course.group(exercise).name);
        exercise_names.insert(&exercise.name);

        let no_answer = Sources::from_files(Vec::new());
        let never = Cancel::new();
        let request = judge.request(course, exercise, &no_answer, &never);
        let artifacts = request.dependencies(course.group(exercise), toolchain)?;
        crates.extend(artifacts.crates.clone());
        search_paths.extend(artifacts.search.clone());
    }
    main_code += &format!("const CONTENTS: &str = {index:?};\n");
    fs_util::write(&source_dir.join("main.rs"), main_code)?;

    fs::create_dir_all(dir).with_context(|| format!("cannot create {}", dir.display()))?;
    let program = program::path_in(&std::path::absolute(dir)?);
    let artifacts = Artifacts {
        crates: crates.into_iter().collect(),
        search: search_paths.into_iter().collect(),
    };
    compile(judge, &source_dir, &artifacts, &program)?;
    Ok(Summary {
        program,
        exercises: exercise_names.len(),
        notes,
    })
}

/// Compiles the crate in the directory `sources` into the test executable `program`.
fn compile(
    judge: &Judge,
    sources: &Path,
    artifacts: &Artifacts,
    program: &Path,
) -> anyhow::Result<()> {
    let mut rustc = Command::new(&judge.toolchain()?.rustc);
    rustc.args(["main.rs", "--test", "--edition=2024"]);
    // Backtraces need line tables, and the learner's machine can't compile them later.
    rustc.arg("-Cdebuginfo=line-tables-only");
    rustc.arg("-o").arg(program);
    rustc.args(judge.linker().map(|linker| format!("-Clinker={linker}")));
    rustc.args(artifacts.rustc_arguments(sources, "main")?);

    let compiled = output(rustc.current_dir(sources)).context("cannot run rustc")?;
    ensure!(
        compiled.status.success(),
        "the tests in {} don't compile as one crate; if they embed a learner's file, read it at \
         run time instead (see \"Prebuilt tests\" in docs/teaching/courses.md):\n{}",
        sources.display(),
        String::from_utf8_lossy(&compiled.stderr)
    );
    Ok(())
}

/// Writes the course's `files` for an exercise.
fn write_module(
    exercise: &Exercise,
    files: &[File],
    module: &str,
    root: &Path,
) -> anyhow::Result<()> {
    let mut gated_files = files.to_vec();
    gates::add_to(exercise, &mut gated_files);

    for file in &gated_files {
        let path = root.join(exercise.dir()).join(&file.name);
        if is_code(exercise, file, files) {
            let source = file.text();
            fs_util::write(&path, adapt(&source, module, &exercise.files))?;
        } else {
            fs_util::write(&path, &file.bytes)?;
        }
    }
    Ok(())
}

/// Returns whether `file` is compiled, as opposed to a sample that the tests use as data.
fn is_code(exercise: &Exercise, file: &File, files: &[File]) -> bool {
    let Some(path) = file.name.strip_suffix(".rs") else {
        return false;
    };
    let module = path.trim_end_matches("/mod").rsplit('/').next();
    let uses = [
        format!("mod {};", module.unwrap_or_default()),
        format!("#[path = {:?}]", file.name),
        format!("include!({:?})", file.name),
    ];
    let is_used = file.name == exercise.root_file() || uses.iter().any(|it| mentions(files, it));
    is_used && !mentions(files, &format!("include_str!({:?})", file.name))
}

/// Returns whether a Rust file contains `text`.
fn mentions(files: &[File], text: &str) -> bool {
    let mut sources = files.iter().filter(|file| file.name.ends_with(".rs"));
    sources.any(|file| file.text().contains(text))
}
