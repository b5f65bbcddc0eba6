//! Judges an exercise's Go version. The driver, `kit/go/runtests`, builds and runs the tests.
//!
//! Each test has its own process. If the tests import `kit/turns`, the driver compiles a copy of
//! the answer with scheduling points, using `-overlay` and, where it works, `-race`.

mod kit;

use std::ffi::OsString;
use std::path::{Path, PathBuf};
use std::time::Duration;

use backlings_base::supervise::{Job, Limits};
use backlings_course::{Course, Exercise, go};

use super::driver;
use crate::context::staging::Stage;
use crate::context::untrusted;
use crate::{Dependent, Judge, JudgeStep, Request, TestFilter};
use kit::Kit;

/// Any build may have to compile more of the standard library.
const BUILD_LIMITS: Limits = Limits {
    memory: Some(4 << 30),
    ..Limits::timeout(Duration::from_secs(15 * 60))
};

/// Starts building the kit in the background. Returns whether there is nothing left to do.
pub(crate) fn prepare(judge: &Judge, course: &Course, exercise: &Exercise) -> bool {
    let kit = Kit::new(judge, course, exercise).ok();
    kit.is_none_or(|kit| judge.first_builds.prepare(&kit))
}

/// Builds the tests, and runs them once.
pub(crate) fn run(request: &Request<'_>) -> driver::Run {
    let judge = request.judge;
    let course = request.course;
    let exercise = request.exercise;

    let kit = Kit::new(judge, course, exercise)?;
    let dependent = Dependent::Group("the Go exercises".into());
    request.wait_for(&kit, &dependent)?;

    let mut course_files = request.course_files()?;
    course_files.extend(go::own_module(course.bundle(), exercise)?);
    let receipts = judge.trust.receipts();
    if let Some(receipts) = receipts {
        untrusted::go::add_signer(receipts, request, &mut course_files);
    }

    let answer_files = &request.sources.files;
    let stage = Stage::create(request, &course_files)?;
    let dir = std::path::absolute(&stage.dir)?;
    let output = tempfile::tempdir_in(&dir)?;

    let options = driver_options(request, &kit, dir.clone(), output.path());
    let job = |command: &str| {
        let options = options
            .iter()
            .flat_map(|(name, value)| [name.into(), value.clone()]);
        let files = answer_files.iter().map(|file| OsString::from(&file.name));
        let args = options.chain([command.into()]).chain(files).collect();
        driver::job(request, &kit.driver(), args, kit.go.env())
    };

    request.report(JudgeStep::Compiling);
    // The driver rejects cgo, so a build runs none of the code and reads only its directory.
    let build_job = Job {
        limits: BUILD_LIMITS,
        ..job("build")?
    };
    let (build_report, build_outcome) = driver::listen(request, &judge.supervisor, &build_job)?;
    if !build_report.load_errors.is_empty() {
        return Ok((build_report, build_outcome));
    }

    if let Some(receipts) = receipts {
        untrusted::go::remove_signer(receipts, &dir)?;
    }

    let supervisor = untrusted::driver_supervisor(request, vec![kit.driver()])?;
    let (mut report, outcome) = driver::listen(request, &supervisor, &job("run")?)?;
    report.compile = build_outcome.wall;
    report.notes.extend(build_report.notes);
    Ok((report, outcome))
}

/// Returns the driver's options for the package in `dir`, whose test binary goes into `output`.
fn driver_options(
    request: &Request<'_>,
    kit: &Kit,
    dir: PathBuf,
    output: &Path,
) -> Vec<(&'static str, OsString)> {
    let judge = request.judge;
    let exercise = request.exercise;

    let reproduce = judge.invocation.command(&["run", &exercise.name]) + " --test";
    let mut options: Vec<(&str, OsString)> = vec![
        ("-go", kit.go.path.clone().into()),
        ("-dir", dir.into()),
        ("-binary", output.join("tests.exe").into()),
        ("-tests", exercise.tests_file().into()),
        ("-no-race", kit.race_problem().into()),
        ("-reproduce", reproduce.into()),
    ];
    if let Some(time) = request.stop_after {
        options.push(("-stop-after", format!("{}ms", time.as_millis()).into()));
    }

    match &judge.plan.filter {
        Some(TestFilter::Contains(part)) => options.push(("-contains", part.into())),
        Some(TestFilter::Exact(name)) => options.push(("-exact", name.into())),
        Some(TestFilter::Except(names)) => options.push(("-except", names.join(",").into())),
        Some(TestFilter::AnyOf(_) | TestFilter::Lacks { .. }) | None => {}
    }
    options
}
