//! Judges the stages of a project: builds the learner's service, and runs the course's tests
//! against it.
//!
//! The tests start the service themselves, because they also restart it, signal it and change its
//! configuration. It is therefore part of the supervised process tree, and ends with the tests.

mod build;
mod build_dir;
mod first_build;
mod previous;
mod regressions;
mod serve;
mod stage_tests;

pub(super) use first_build::FirstBuilds;
pub(crate) use serve::build_system;
pub use serve::{build_project, own_port, run_service, system_stage, temporary_data_dir};

use std::collections::BTreeMap;
use std::path::PathBuf;
use std::time::Instant;

use backlings_base::supervise::{Cancel, Cancelled};
use backlings_course::project::config::{CONFIG, ProjectConfig};
use backlings_course::{Course, Exercise, LabServer, is_name};

use super::labs::with_servers;
use super::{
    Diagnostic, EnvironmentError, Judge, JudgeError, JudgeStep, Sources, Verdict, VerdictKind,
    mistakes,
};
use build::Build;
use build_dir::BuildDir;
use previous::previous_versions;
use regressions::test_earlier_stages;
use stage_tests::test_service;

/// A project that has been built. Until it is dropped, nobody else can build the project.
pub struct Service {
    dir: BuildDir,
    program: PathBuf,
    args: Vec<String>,
    /// The previous version for each stage that needs one, by the stage's name.
    previous: BTreeMap<String, previous::Version>,
}

/// Returns the servers that an exercise's tests get. A project that has come to depend on a server
/// also gets it when the learner goes back to an earlier stage.
pub fn needed_servers(exercise: &Exercise, sources: &Sources) -> Vec<LabServer> {
    let config = ProjectConfig::among(&sources.files).ok();
    let own = config.filter(|_| exercise.is_stage()).map(|it| it.servers);
    LabServer::union(&exercise.servers, &own.unwrap_or_default())
}

/// Returns the reason that `exercise` can't run, if it is a stage and this platform has no support
/// for stages.
pub fn unsupported(exercise: &Exercise) -> Option<EnvironmentError> {
    (cfg!(windows) && exercise.is_stage()).then(|| {
        EnvironmentError::new(
            "a project's tests send Unix signals, which Windows doesn't have",
            "Run backlings in WSL to do the project.",
        )
    })
}

/// Builds the project once and runs the stage's tests `times` times. The earlier stages' tests
/// follow the first run, if it passes.
pub(crate) fn attempt(
    judge: &Judge,
    course: &Course,
    stage: &Exercise,
    sources: &Sources,
    times: u32,
    cancel: &Cancel,
    on: &mut dyn FnMut(JudgeStep),
) -> Result<Vec<Verdict>, Cancelled> {
    let mut built = Verdict::new(stage, sources);
    built.filter.clone_from(&judge.plan.filter);
    // The servers start while the project is being built.
    let mut leases = match judge.servers.lease_all(&needed_servers(stage, sources)) {
        Ok(leases) => leases,
        Err(error) => {
            built.blame(error);
            return Ok(vec![built]);
        }
    };
    let Some(service) = build_service(judge, course, stage, sources, &mut built, cancel, on)?
    else {
        return Ok(vec![built]);
    };
    let run = |run| {
        let mut verdict = built.clone();
        with_servers(&mut leases, cancel, on, &mut verdict, |on, verdict| {
            test_service(judge, course, stage, &service, verdict, cancel, on)?;
            verdict.known_mistake = mistakes::recognize_mistake(course, stage, sources, verdict);
            if run == 0 && verdict.passed() && verdict.filter.is_none() {
                test_earlier_stages(judge, course, stage, &service, verdict, cancel, on)?;
            }
            Ok(())
        })?;
        Ok(verdict)
    };
    (0..times).map(run).collect()
}

/// Builds the project, and adds the compiler's messages to `verdict`. If the result is `None`,
/// the verdict says why.
fn build_service(
    judge: &Judge,
    course: &Course,
    stage: &Exercise,
    sources: &Sources,
    verdict: &mut Verdict,
    cancel: &Cancel,
    on: &mut dyn FnMut(JudgeStep),
) -> Result<Option<Service>, Cancelled> {
    let started = Instant::now();
    let built = try_build_service(
        judge,
        course,
        stage,
        sources,
        &mut verdict.diagnostics,
        cancel,
        on,
    );
    verdict.compile = started.elapsed();
    match built {
        Ok(Some(service)) => return Ok(Some(service)),
        Ok(None) => verdict.kind = VerdictKind::CompileFailed,
        Err(JudgeError::Environment(error)) => verdict.blame(error),
        Err(JudgeError::Cancelled) => return Err(Cancelled),
    }
    Ok(None)
}

fn try_build_service(
    judge: &Judge,
    course: &Course,
    stage: &Exercise,
    sources: &Sources,
    diagnostics: &mut Vec<Diagnostic>,
    cancel: &Cancel,
    on: &mut dyn FnMut(JudgeStep),
) -> Result<Option<Service>, JudgeError> {
    if let Some(error) = unsupported(stage) {
        return Err(error.into());
    }
    let config = match ProjectConfig::among(&sources.files) {
        Ok(config) => config,
        Err(error) => {
            let example = "language = \"rust\"\nbuild = [\"cargo\", \"build\"]\n\
                start = [\"target/debug/NAME\"]";
            let text = format!("{error}\n\nA typical {CONFIG} looks like this:\n{example}");
            diagnostics.push(build::error(text, Some(&stage.code_dir())));
            return Ok(None);
        }
    };
    // Building the tests' crates first also finds a linker that works.
    judge.groups.ready(
        course.group(stage),
        course.bundle(),
        judge.toolchain()?,
        cancel,
        on,
    )?;
    let previous = previous_versions(judge, course, stage, sources, cancel, on)?;
    let build = project_build(judge, stage, sources, config)?;
    let dir = fill_build_dir(judge, stage, &build, cancel, on)?;
    on(JudgeStep::Compiling);
    let built = build.run(&dir, cancel)?;
    diagnostics.extend(built.diagnostics);
    if !built.succeeded {
        return Ok(None);
    }
    let (name, args) = (&build.config.start[0], build.config.start[1..].to_vec());
    let Some(program) = build::find_program(name, &dir.path)? else {
        diagnostics.insert(0, build.no_such_file("start", name));
        return Ok(None);
    };
    Ok(Some(Service {
        dir,
        program,
        args,
        previous,
    }))
}

/// Waits for the dependencies, then locks the build directory and copies the project there.
fn fill_build_dir(
    judge: &Judge,
    stage: &Exercise,
    build: &Build,
    cancel: &Cancel,
    on: &mut dyn FnMut(JudgeStep),
) -> Result<BuildDir, JudgeError> {
    let project = stage.project.as_deref().unwrap_or_default();
    judge.first_builds.wait(build, project, cancel, on)?;
    let dir = BuildDir::lock(&build.dir, cancel, &mut || on(JudgeStep::Waiting))?;
    dir.sync(&build.files)?;
    build_dir::link_packages(&dir.path, &judge.dir.join(stage.code_dir()));
    Ok(dir)
}

fn project_build(
    judge: &Judge,
    stage: &Exercise,
    sources: &Sources,
    config: ProjectConfig,
) -> Result<Build, EnvironmentError> {
    // Each language has its own directory, so that trying another one costs no rebuild.
    let language = Some(&*config.language).filter(|name| is_name(name));
    let dir = project_cache(judge, stage).join("build");
    Ok(Build {
        supervisor: judge.supervisor.clone(),
        toolchain: judge.toolchain()?.clone(),
        linker: judge.linker(),
        shown_dir: stage.code_dir(),
        dir: dir.join(language.unwrap_or("other")),
        config,
        files: sources.files.clone(),
    })
}

/// Returns the project's part of the cache. All workers share it, because each copy would need
/// its own build of the dependencies.
fn project_cache(judge: &Judge, stage: &Exercise) -> PathBuf {
    judge.groups.cache.join(stage.code_dir())
}

/// Starts building the dependencies of the learner's project in the background. Returns whether
/// there is nothing left to do.
pub(crate) fn prepare(judge: &Judge, stage: &Exercise) -> bool {
    let build = || {
        let sources = Sources::read(&judge.dir, stage).ok()?;
        let config = ProjectConfig::among(&sources.files).ok()?;
        project_build(judge, stage, &sources, config).ok()
    };
    // A problem is reported when the learner gets to the stage.
    build().is_none_or(|build| judge.first_builds.prepare(&build))
}

/// Returns Clippy's messages about a project, or none if cargo doesn't build it.
pub(crate) fn lints(
    judge: &Judge,
    stage: &Exercise,
    sources: &Sources,
    cancel: &Cancel,
) -> Result<Vec<Diagnostic>, JudgeError> {
    let config = ProjectConfig::among(&sources.files).ok();
    let Some(config) = config.filter(ProjectConfig::uses_cargo) else {
        return Ok(Vec::new());
    };
    let build = project_build(judge, stage, sources, config)?;
    let dir = fill_build_dir(judge, stage, &build, cancel, &mut |_| {})?;
    let checked = build.cargo(&dir, &["clippy".into()], cancel, &mut |_, _| {})?;
    Ok(checked.diagnostics)
}
