//! Builds a project for a caller that runs it, instead of judging it.

use backlings_base::supervise::{Cancelled, Job, Limits};
use backlings_course::{Course, Exercise};

use super::stage_tests::tests_for;
use crate::prebuilt::Executable;
use crate::project::exercise::{ProjectExercise, StageRequest};
use crate::project::service::{Service, environment};
use crate::{Access, JudgeError, Request, Verdict};

/// Builds a project and the stage's test binary, in order to run one of its ignored tests.
pub(crate) fn build_system(
    request: &StageRequest<'_>,
    verdict: &mut Verdict,
) -> Result<Option<(Executable, Service)>, JudgeError> {
    let Some(service) = Service::build(request, verdict)? else {
        return Ok(None);
    };
    let tests = tests_for(request, &service, verdict)?;
    Ok(Some((tests.binary, service)))
}

/// Builds a project without running the tests. If that fails, returns a verdict that explains
/// why.
pub fn build_project(
    request: &Request<'_>,
    stage: ProjectExercise<'_>,
) -> Result<Result<Service, Verdict>, Cancelled> {
    let judge = request.judge.for_run(request.cancel);
    let request = request.with_judge(&judge).for_stage(stage);
    request.build_with(|verdict| Service::build(&request, verdict))
}

impl Service {
    /// Returns the job that starts the service and what it may access, and lets others build the
    /// project again. It has the same configuration as in the tests, unless the learner's own
    /// environment overrides that.
    pub fn into_job(self, course: &Course, stage: &Exercise, limits: Limits) -> (Job, Access) {
        let mut env = environment::for_service(course, stage, &self);
        env.extend(environment::from_shell(course, stage, self.config()));
        let access = self.access(&env);

        let job = Job {
            args: self.start.args.iter().map(Into::into).collect(),
            program: self.start.program,
            dir: self.start.dir,
            env,
            scratch: None,
            limits,
        };
        (job, access)
    }
}
