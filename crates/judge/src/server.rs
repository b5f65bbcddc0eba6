//! Builds an exercise's test binary for a caller that runs one of its ignored tests, such as a server.

use std::path::{Path, PathBuf};
use std::{fs, io};

use backlings_base::supervise::{Cancel, Cancelled};
use backlings_course::{Course, Exercise, LabServer};

use super::self_test::triage::Triage;
use super::sources::staging::Stage;
use super::{Judge, JudgeStep, Service, Sources, Verdict, VerdictKind, needed_servers};
use crate::compile::{self, BuildError};
use crate::project::{self, ProjectExercise, System};
use crate::self_test::triage;
use crate::toolchain::Overrides;

/// The test binary of a server, an incident or a stage. Until it is run or dropped, no other process
/// can judge the exercise.
pub struct ServerBuild {
    pub binary: PathBuf,
    /// The directory that holds the exercise's data files.
    pub data: Option<PathBuf>,
    /// Additional environment variables.
    pub env: Overrides,
    /// The variables from the learner's shell that take precedence in `serve`.
    pub shell_env: Overrides,
    pub servers: Vec<LabServer>,
    _lock: Lock,
}

/// Keeps other processes from replacing what was built.
enum Lock {
    Exercise { _stage: Stage },
    Project { _service: Service },
}

impl ServerBuild {
    /// Copies the test binary, so that the judge can replace the original while the copy runs.
    pub fn copy_to(self, path: &Path) -> io::Result<()> {
        let _ = fs::remove_file(path);
        // A child that is forked while the copy is open for writing would keep us from running it.
        backlings_base::supervise::with_spawns_paused(|| fs::copy(&self.binary, path)).map(drop)
    }
}

/// Compiles `sources` without running the tests. If that fails, returns a verdict that explains
/// why.
pub fn build(
    judge: &Judge,
    course: &Course,
    exercise: &Exercise,
    sources: &Sources,
    cancel: &Cancel,
    on: &mut dyn FnMut(JudgeStep),
) -> Result<Result<ServerBuild, Verdict>, Cancelled> {
    let judge = &judge.for_run(cancel);
    if let Some(stage) = ProjectExercise::of(exercise) {
        let system = project::build_system(judge, course, &stage, sources, cancel, on)?;
        return Ok(system.map(
            |System {
                 binary,
                 env,
                 shell_env,
                 service,
             }| ServerBuild {
                binary,
                data: None,
                env,
                shell_env,
                servers: needed_servers(exercise, sources),
                _lock: Lock::Project { _service: service },
            },
        ));
    }
    let mut retried = false;
    loop {
        let mut verdict = Verdict::new(exercise, sources);
        let used = judge.workarounds();
        match compile::build(judge, course, exercise, sources, cancel, on) {
            Ok(built) => {
                return Ok(Ok(ServerBuild {
                    binary: built.binary.path,
                    data: built.stage.data.clone(),
                    env: built.binary.env,
                    shell_env: Vec::new(),
                    servers: exercise.needs().servers.to_vec(),
                    _lock: Lock::Exercise {
                        _stage: built.stage,
                    },
                }));
            }
            Err(BuildError::Compile(diagnostics, _)) => {
                verdict.diagnostics = diagnostics;
                verdict.kind = VerdictKind::CompileFailed;
            }
            Err(BuildError::Environment(error)) => verdict.kind = error.into(),
            Err(BuildError::Cancelled) => return Err(Cancelled),
        }
        verdict.check_cancelled(cancel)?;
        match triage::triage(judge, course, exercise, &verdict, &used, cancel)? {
            Triage::Retry if !retried => {
                retried = true;
                continue;
            }
            Triage::EnvironmentError(error) => verdict.blame(error),
            Triage::Retry | Triage::Confirmed => {}
        }
        return Ok(Err(verdict));
    }
}
