//! Runs a stage in a real container or cluster, and has the judge turn the results into a verdict.

use std::path::Path;
use std::time::Instant;

use backlings_base::paths;
use backlings_base::supervise::{Cancel, Cancelled};
use backlings_course::Runtime;
use backlings_judge::{
    EnvironmentError, JudgeStep, Request, RuntimeProblem, RuntimeResults, Verdict, needed_servers,
};

use super::container::{self, Fault};
use super::session::Session;
use super::stop::Stop;

/// Runs the stage of `request` in `runtime`, and passes each step to `on`. Only call this when the learner
/// has asked for it. `state` is the workspace's state directory.
pub fn run_stage(
    request: &Request<'_>,
    runtime: Runtime,
    state: &Path,
    cancel: &Cancel,
    on: &dyn Fn(JudgeStep),
) -> Result<Verdict, Cancelled> {
    let started = Instant::now();
    let on_step = |activity: &str| on(JudgeStep::Deploying(activity.into()));
    let dir = state.join("cache/real").join(&request.exercise.name);
    let project = state.with_file_name(request.exercise.code_dir());

    let mut passed = Vec::new();
    let mut notes = Vec::new();
    let result = Session::open(dir, cancel, &on_step).and_then(|mut session| {
        let result = run_tests(&mut session, request, runtime, &project);
        passed.append(&mut session.passed_tests);
        notes.append(&mut session.report().notes);
        result
    });

    Ok(request.runtime_verdict(RuntimeResults {
        passed,
        problem: result.err().map(problem).transpose()?,
        notes,
        elapsed: started.elapsed(),
    }))
}

fn run_tests(
    session: &mut Session<'_>,
    request: &Request<'_>,
    runtime: Runtime,
    project: &Path,
) -> Result<(), Stop> {
    let stage = request.exercise;
    let check = request.course.runtime_settings(stage, runtime);
    let check = check.map_err(|what| EnvironmentError::new(what, "Fix the course."))?;

    if let Some(server) = needed_servers(stage, request.sources).first() {
        return Err(Stop::Environment(EnvironmentError::new(
            format!(
                "your service now needs {}, but this stage can only run it alone",
                server.product()
            ),
            format!(
                "Your project has moved past this stage. Run `backlings skip {}` to leave it out.",
                stage.name
            ),
        )));
    }

    let file = |name: &str| {
        let file = request.sources.files.iter().find(|file| file.name == name);
        file.ok_or_else(|| {
            let path = paths::shown(format!("{}/{name}", stage.code_dir()));
            Fault::new(format!(
                "Create {path}, and make sure that it isn't in .gitignore."
            ))
        })
    };
    file("Dockerfile")?;

    match (runtime, &check.manifest) {
        (Runtime::Cluster, Some(manifest)) => {
            container::cluster::run(session, project, file(manifest)?, check)
        }
        _ => container::run(session, project, check),
    }
}

fn problem(stop: Stop) -> Result<RuntimeProblem, Cancelled> {
    match stop {
        Stop::Fault(Fault { message, evidence }) => {
            Ok(RuntimeProblem::Failure { message, evidence })
        }
        Stop::Environment(error) => Ok(RuntimeProblem::Environment(error)),
        Stop::Cancelled => Err(Cancelled),
        // Only the other tools of `run --real` end in these ways.
        Stop::Rejected | Stop::Unsupported(_) | Stop::CompileFailed => {
            Ok(RuntimeProblem::Environment(EnvironmentError::new(
                format!("the run ended unexpectedly ({stop:?})"),
                "Try again. If this keeps happening, `backlings doctor` says how to report it.",
            )))
        }
    }
}
