//! Builds a project for a caller that runs it, instead of judging it.

use std::path::PathBuf;

use backlings_base::supervise::{Cancel, Cancelled, Job, Limits};
use backlings_course::{Course, Exercise};

use super::ProjectExercise;
use super::selection::Selection;
use super::service::Service;
use super::stage_tests::stage_binary;
use super::{environment, previous};
use crate::toolchain::Overrides;
use crate::{Judge, JudgeError, JudgeStep, Sources, Verdict};

/// A project and a stage's test binary, one of whose ignored tests starts the whole system.
pub(crate) struct System {
    pub(crate) binary: PathBuf,
    pub(crate) env: Overrides,
    /// The variables from the learner's shell that take precedence in `serve`.
    pub(crate) shell_env: Overrides,
    pub(crate) service: Service,
}

/// Builds a project and the stage's test binary, in order to run one of its ignored tests.
pub(crate) fn build_system(
    judge: &Judge,
    course: &Course,
    stage: &ProjectExercise<'_>,
    sources: &Sources,
    cancel: &Cancel,
    on: &mut dyn FnMut(JudgeStep),
) -> Result<Result<System, Verdict>, Cancelled> {
    let service = match build_project(judge, course, stage, sources, cancel, on)? {
        Ok(service) => service,
        Err(verdict) => return Ok(Err(verdict)),
    };
    let prepared = stage_binary(judge, course, stage, cancel, on).and_then(|binary| {
        let selection = Selection::new(course, stage, None);
        let build = || previous::version(judge, course, stage, &service, &selection, cancel, on);
        Ok((
            binary,
            selection.needs_previous_version.then(build).transpose()?,
        ))
    });
    match prepared {
        Ok((binary, previous)) => Ok(Ok(System {
            binary: binary.path,
            env: [
                environment::for_tests(judge, course, stage, &service, previous.as_ref()),
                binary.env,
            ]
            .concat(),
            shell_env: environment::from_shell(course, stage),
            service,
        })),
        Err(JudgeError::Cancelled) => Err(Cancelled),
        Err(JudgeError::Environment(error)) => {
            let mut verdict = Verdict::new(stage, sources);
            verdict.blame(error);
            Ok(Err(verdict))
        }
    }
}

/// Builds a project without running the tests. If that fails, returns a verdict that explains
/// why.
pub fn build_project(
    judge: &Judge,
    course: &Course,
    stage: &ProjectExercise<'_>,
    sources: &Sources,
    cancel: &Cancel,
    on: &mut dyn FnMut(JudgeStep),
) -> Result<Result<Service, Verdict>, Cancelled> {
    let (judge, mut verdict) = (&judge.for_run(cancel), Verdict::new(stage, sources));
    let service = Service::build(judge, course, stage, sources, &mut verdict, cancel, on)?;
    verdict.check_cancelled(cancel)?;
    Ok(service.ok_or(verdict))
}

impl Service {
    /// Returns the job that starts the service, and lets others build the project again. It has the
    /// same configuration as in the tests, unless the learner's own environment overrides that.
    pub fn into_job(self, course: &Course, stage: &Exercise, limits: Limits) -> Job {
        let mut env = environment::for_service(course, stage, &self);
        env.extend(environment::from_shell(course, stage));
        Job {
            args: self.start.args.iter().map(Into::into).collect(),
            program: self.start.program,
            dir: self.start.dir,
            env,
            scratch: None,
            limits,
        }
    }
}
