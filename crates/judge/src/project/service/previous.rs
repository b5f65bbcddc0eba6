//! Builds the revision of a project that a stage began from, for tests that run it next to the
//! current one, as a rolling deploy does.
//!
//! A ticket's previous revision is its original code. A pull request hasn't been released, so only
//! the learner's regression test gets its original code, and the other tests get the main branch.

use std::path::{Path, PathBuf};

use backlings_base::{fs_util, paths};
use backlings_course::project::config::ProjectConfig;
use backlings_course::{Course, CourseError, Exercise, File, Language};

use super::start_id::is_mixed_start;
use super::{Service, packages};
use crate::project::build::command::{Command, allow_scripts};
use crate::project::build::{Build, Place};
use crate::project::cache::project_cache;
use crate::project::selection::Selection;
use crate::{
    EnvironmentError, Judge, JudgeError, JudgeStep, ProjectTree, Request, RunNote, Sources,
    cleanup, read_project,
};

/// A previous revision that is ready to start.
pub(crate) struct Revision {
    pub(crate) start: Command,
    /// Tells the learner if the code isn't their own.
    pub(crate) note: Option<RunNote>,
}

/// Where a previous revision comes from.
enum Origin {
    /// The learner's own code, in this directory.
    Own(PathBuf),
    /// The reference, because the learner's project continues from it or there is no learner.
    Reference,
    /// A ticket's code before the fix.
    BeforeFix,
    /// The branch that a ticket's pull request would be merged into.
    MainBranch,
}

/// Returns the previous revision for `stage`, which is built on first use.
pub(crate) fn revision(
    request: &Request<'_>,
    current: &Service,
    selection: &Selection,
) -> Result<Revision, JudgeError> {
    let judge = request.judge;
    let stage = request.exercise;
    let (origin, files) = match stage.ticket() {
        Some(_) => choose_for_ticket(request.course, stage, selection)?,
        None => choose_for_stage(request, &current.build)?,
    };
    let broken = |why: &str| broken(judge, stage, &origin, why);
    let config = ProjectConfig::among(&files).map_err(|error| broken(&error.to_string()))?;
    let sources = Sources::from_files(files);

    let name = match origin {
        Origin::MainBranch => format!("{}.main", stage.name),
        _ => stage.name.clone(),
    };
    let revisions_dir = project_cache(judge, stage).join("previous").join(name);
    let dir = revisions_dir.join(sources.hash.to_string());

    // The start command is saved last, so it also marks the build as complete. It is saved with
    // the directory, because a build doesn't survive a move of the workspace.
    let marker = dir.with_extension("start");
    let start_words = match fs_util::read_cache::<(String, Vec<String>)>(&marker) {
        Some((built_in, start_words)) if built_in == dir.to_string_lossy() => {
            log::debug!("previous revision of {}: cache hit", stage.name);
            start_words
        }
        _ => {
            log::debug!(
                "previous revision of {}: cache miss, no build in {}",
                stage.name,
                dir.display()
            );
            request.report(JudgeStep::PreviousRevision);
            cleanup::remove_dir(&revisions_dir);
            let start_words = build_in(&dir, request, current, &origin, config, sources.files)?;
            fs_util::write_cache(&marker, &(dir.to_string_lossy(), &start_words));
            start_words
        }
    };

    let is_learners = judge.stage_starts.is_some();
    let needs_note = is_learners && matches!(origin, Origin::Reference);
    let start = Command::find("start", &start_words, &dir)?.map_err(|why| broken(&why))?;
    Ok(Revision {
        start,
        note: needs_note.then_some(RunNote::PreviousIsReference),
    })
}

/// Writes a revision to `dir` and builds it. Returns its start command.
fn build_in(
    dir: &Path,
    request: &Request<'_>,
    current: &Service,
    origin: &Origin,
    config: ProjectConfig,
    files: Vec<File>,
) -> Result<Vec<String>, JudgeError> {
    let broken = |why: &str| broken(request.judge, request.exercise, origin, why);
    let is_learners = request.judge.stage_starts.is_some();

    let tree = match origin {
        Origin::Own(start) => {
            ProjectTree::read(start).map_err(|error| broken(&error.to_string()))?
        }
        Origin::Reference | Origin::BeforeFix | Origin::MainBranch => files.clone().into(),
    };
    tree.write(dir)?;
    if is_learners || matches!(origin, Origin::BeforeFix | Origin::MainBranch) {
        packages::copy_ignored(&current.build.dir, dir)?;
    }
    allow_scripts(&config.build, &files, dir);
    allow_scripts(&config.start, &files, dir);

    let build = Build {
        place: Place::Previous {
            dependencies: current.target_dir.clone(),
            is_learners,
        },
        dir: dir.into(),
        config,
        files,
        ..Build::clone(&current.build)
    };
    let built = build.run(request.cancel, &mut |_| {})?;
    if !built.succeeded {
        let first = built.diagnostics.first();
        return Err(broken(first.map_or("", |error| &error.rendered)).into());
    }

    Ok(built.start_command(&build).map_err(|why| broken(&why))?)
}

/// Returns a pull request's main branch, unless the regression test needs the code before the fix.
fn choose_for_ticket(
    course: &Course,
    ticket: &Exercise,
    selection: &Selection,
) -> Result<(Origin, Vec<File>), JudgeError> {
    if !selection.has_regression_test
        && let Some(files) = course.merge_target(ticket)?
    {
        return Ok((Origin::MainBranch, files));
    }
    Ok((Origin::BeforeFix, course.stub(ticket)?))
}

/// Returns the code that `current` has grown from. That is the learner's own, unless they have
/// since taken the reference, whose database schema is unrelated to theirs.
fn choose_for_stage(
    request: &Request<'_>,
    current: &Build,
) -> Result<(Origin, Vec<File>), JudgeError> {
    let course = request.course;
    let stage = request.exercise;
    let Some(starts) = &request.judge.stage_starts else {
        let files = match current.config.language {
            Some(language) if course.has_reference(stage, language) => {
                course.reference_before(stage, language)?
            }
            _ => course.stub(stage)?,
        };
        return Ok((Origin::Reference, files));
    };

    let dir = starts.join(&stage.name);
    let previous_files =
        read_project(&dir).map_err(|error| EnvironmentError::new(error.to_string(), ""))?;
    if let Some(language) = current.config.language
        && follows_reference(course, stage, current, language, &previous_files)?
    {
        let files = course.reference_before(stage, language)?;
        return Ok((Origin::Reference, files));
    }

    let language = current.config.language;
    if previous_files.is_empty() {
        return Err(unusable(course, stage, language, "there is none").into());
    }
    if is_mixed_start(&dir) {
        let reason = "Git has mixed those of two computers";
        return Err(unusable(course, stage, language, reason).into());
    }
    Ok((Origin::Own(dir), previous_files))
}

/// Returns whether the project has at least a third of the files of some stage's reference, and
/// has little in common with the learner's `previous_files`. The starter's files don't count.
fn follows_reference(
    course: &Course,
    stage: &Exercise,
    current: &Build,
    language: Language,
    previous_files: &[File],
) -> Result<bool, CourseError> {
    let supports_language = course
        .project_of(stage)
        .is_some_and(|it| it.languages.contains(&language));
    if !supports_language || !course.has_reference(stage, language) {
        return Ok(false);
    }

    let starter = course.starter(stage, language)?;
    let resembles = |files: &[File]| {
        let added_files: Vec<&File> = files
            .iter()
            .filter(|file| !starter.contains(file))
            .collect();
        let shared_count = added_files
            .iter()
            .filter(|file| current.files.contains(file))
            .count();
        shared_count > 0 && shared_count * 3 >= added_files.len()
    };
    if resembles(previous_files) {
        return Ok(false);
    }

    let parts = course.reference_after_parts(stage, language)?;
    if parts.iter().any(|files| resembles(files)) {
        return Ok(true);
    }

    let stages = std::iter::successors(Some(stage), |it| course.next_stage(it));
    for stage in stages.take_while(|it| course.has_reference(it, language)) {
        if resembles(&course.reference_after(stage, language)?) {
            return Ok(true);
        }
    }
    Ok(false)
}

/// Explains how to get a previous revision, preferably in the learner's language.
fn unusable(
    course: &Course,
    stage: &Exercise,
    learners_language: Option<Language>,
    reason: &str,
) -> EnvironmentError {
    let name = &stage.name;
    let previous = course.previous_stage(stage);
    let before = &previous.unwrap_or(stage).name;

    let language = match (previous, learners_language) {
        (Some(previous), Some(language)) if course.has_reference(previous, language) => language,
        _ => course
            .project_of(stage)
            .map(|project| project.default_language())
            .unwrap_or_default(),
    };

    EnvironmentError::new(
        format!("the tests of {name} need the previous revision of your project, but {reason}"),
        format!(
            "run `backlings run {before}` on your code from before this stage, because a pass saves \
             it as the previous revision; or get the starting code with `backlings reset {name} \
             --language {}`",
            language.name()
        ),
    )
}

fn broken(judge: &Judge, stage: &Exercise, origin: &Origin, why: &str) -> EnvironmentError {
    let name = &stage.name;
    let why = console::strip_ansi_codes(why);
    let help = match origin {
        Origin::Own(dir) => {
            let dir = paths::shown(dir.strip_prefix(&judge.dir).unwrap_or(dir));
            format!("that code is in {dir}; fix it there, then run the tests again")
        }
        Origin::Reference | Origin::BeforeFix | Origin::MainBranch => {
            "that code is the reference; report this to the course's author".into()
        }
    };
    EnvironmentError::new(
        format!(
            "the tests need the project as it was when {name} began, which doesn't build: {why}"
        ),
        help,
    )
}
