//! Builds an exercise's test binary for a caller that runs one of its ignored tests, such as a server.

use std::path::{Path, PathBuf};
use std::{fs, io};

use backlings_base::supervise::Cancelled;
use backlings_course::LabServer;

use super::self_test::triage::{self, Triage};
use crate::context::staging::Stage;
use crate::languages::rust::compile;
use crate::project::{self, ProjectExercise};
use crate::{Access, Overrides, Request, Service, Verdict, cleanup, needed_servers};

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
    pub access: Access,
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
        cleanup::remove_file(path);
        // A child that is forked while the copy is open for writing would keep us from running it.
        backlings_base::supervise::with_spawns_paused(|| fs::copy(&self.binary, path)).map(drop)
    }
}

/// Compiles the code without running the tests. If that fails, returns a verdict that explains
/// why.
pub fn build(request: &Request<'_>) -> Result<Result<ServerBuild, Verdict>, Cancelled> {
    let judge = request.judge.for_run(request.cancel);
    let request = &request.with_judge(&judge);
    let servers = needed_servers(request.exercise, request.sources);

    if let Some(stage) = ProjectExercise::of(request.exercise) {
        let built = request
            .build_with(|verdict| project::build_system(&request.for_stage(stage), verdict))?;
        return Ok(built.map(|(binary, service)| ServerBuild {
            binary: binary.path,
            data: None,
            env: binary.env,
            shell_env: project::from_shell(request.course, &stage, service.config()),
            access: binary.access,
            servers,
            _lock: Lock::Project { _service: service },
        }));
    }

    let workarounds = judge.workarounds();
    let attempt = || request.build_with(|verdict| compile::build(request, verdict));
    let mut result = attempt()?;
    if let Err(verdict) = &mut result {
        // If the environment caused the failure and has been repaired, try once more.
        let triaged = triage::triage(request, verdict, &workarounds);
        if verdict.catch(triaged)? == Some(Triage::Retry) {
            result = attempt()?;
        }
    }

    Ok(result.map(|built| ServerBuild {
        binary: built.binary.path,
        data: built.stage.data.clone(),
        env: built.binary.env,
        shell_env: Vec::new(),
        access: Access {
            writable: Vec::from_iter(built.stage.data.clone()),
            ..Access::default()
        },
        servers,
        _lock: Lock::Exercise {
            _stage: built.stage,
        },
    }))
}
