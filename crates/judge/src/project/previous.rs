//! Builds the version of a project that a stage began from, for tests that run it next to the
//! current one, as a rolling deploy does.

use std::collections::BTreeMap;
use std::fs;
use std::path::{Path, PathBuf};

use backlings_base::supervise::{Cancel, with_spawns_paused};
use backlings_course::project::config::ProjectConfig;
use backlings_course::{Course, Exercise, File};

use super::build::{Build, find_program};
use super::build_dir::{link_packages, write};
use super::{fill_build_dir, project_build, project_cache};
use crate::{EnvironmentError, Judge, JudgeError, JudgeStep, Sources, read_project};

/// A version of the project that is ready to start.
pub(super) struct Version {
    pub(super) dir: PathBuf,
    pub(super) program: PathBuf,
    pub(super) args: Vec<String>,
}

/// Returns the previous version for `stage` and for each earlier stage, if it needs one.
pub(super) fn previous_versions(
    judge: &Judge,
    course: &Course,
    stage: &Exercise,
    current: &Sources,
    cancel: &Cancel,
    on: &mut dyn FnMut(JudgeStep),
) -> Result<BTreeMap<String, Version>, JudgeError> {
    let mut versions = BTreeMap::new();
    let stages = course.earlier_stages(stage).into_iter().chain([stage]);
    for stage in stages.filter(|it| it.previous_version) {
        let sources = Sources::from_files(previous_files(judge, course, stage, current)?);
        let version = previous_version(judge, stage, &sources, cancel, on)?;
        versions.insert(stage.name.clone(), version);
    }
    Ok(versions)
}

/// Returns the code that `current` has grown from. That is the learner's own, unless they have
/// since taken the reference, whose database schema is unrelated to theirs.
fn previous_files(
    judge: &Judge,
    course: &Course,
    stage: &Exercise,
    current: &Sources,
) -> Result<Vec<File>, JudgeError> {
    let language = course.project_of(stage).map(|it| it.default_language());
    let reference = course.reference_before(stage, language.unwrap_or_default())?;
    let start = judge.stage_starts.as_ref().map(|dir| dir.join(&stage.name));
    let own = start.and_then(|dir| read_project(&dir).ok());
    let shared = |files: &[File]| files.iter().filter(|it| current.files.contains(it)).count();
    let own = own.filter(|own| !own.is_empty() && shared(own) >= shared(&reference));
    Ok(own.unwrap_or(reference))
}

/// Builds `sources` once, and keeps a copy of the result.
fn previous_version(
    judge: &Judge,
    stage: &Exercise,
    sources: &Sources,
    cancel: &Cancel,
    on: &mut dyn FnMut(JudgeStep),
) -> Result<Version, JudgeError> {
    let config = ProjectConfig::among(&sources.files).map_err(|_| broken(stage))?;
    let build = project_build(judge, stage, sources, config)?;
    let kept = project_cache(judge, stage)
        .join("previous")
        .join(&stage.name);
    let dir = kept.join(sources.hash.to_string());
    if !dir.is_dir() {
        // The regular build directory already has the dependencies.
        let build_dir = fill_build_dir(judge, stage, &build, cancel, on)?;
        // Another process may have built it while we waited for the lock.
        if !dir.is_dir() {
            on(JudgeStep::Compiling);
            if !build.run(&build_dir, cancel)?.succeeded {
                return Err(broken(stage).into());
            }
            let _ = fs::remove_dir_all(&kept);
            copy_version(judge, stage, &build, &kept.join("new"))?;
            fs::rename(kept.join("new"), &dir)?;
        }
    }
    link_packages(&dir, &judge.dir.join(stage.code_dir()));
    let start = &build.config.start;
    Ok(Version {
        program: find_program(&start[0], &dir)?.ok_or_else(|| broken(stage))?,
        args: start[1..].to_vec(),
        dir,
    })
}

/// Copies the source files, and the output of the build that the start command names.
fn copy_version(judge: &Judge, stage: &Exercise, build: &Build, to: &Path) -> std::io::Result<()> {
    for file in &build.files {
        write(&to.join(&file.name), &file.bytes)?;
    }
    link_packages(to, &judge.dir.join(stage.code_dir()));
    for word in &build.config.start {
        let (output, copy) = (build.dir.join(word), to.join(word));
        if output.is_file() && !copy.exists() {
            fs::create_dir_all(copy.parent().unwrap_or(to))?;
            // A child that is forked while the copy is open would keep us from running it.
            with_spawns_paused(|| fs::copy(&output, &copy))?;
        }
    }
    Ok(())
}

fn broken(stage: &Exercise) -> EnvironmentError {
    let name = &stage.name;
    EnvironmentError::new(
        format!("the tests need your project as it was when {name} began, but it no longer builds"),
        format!(
            "run `backlings reset {name}` to see why, and `backlings restore {name}` to return to \
             your current code"
        ),
    )
}
