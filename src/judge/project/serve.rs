//! Runs a learner's project for `backlings serve`.

use std::env;
use std::fs;
use std::path::PathBuf;

use super::Service;
use crate::course::{Course, Exercise};
use crate::judge::line_buffer::{Line, LineBuffer};
use crate::judge::server::limits;
use crate::judge::{Judge, JudgeError, JudgeStep, Sources, Verdict, set_env};
use crate::supervise::{Cancel, Cancelled, Job, Termination};

/// The environment variable that tells a service which port to listen on.
const PORT_VARIABLE: &str = "PORT";
/// The environment variable that tells a service where to store its data.
const DATA_VARIABLE: &str = "DATA_DIR";

/// Returns the port that the learner's own environment asks for.
pub(crate) fn own_port() -> Option<u16> {
    let port = env::var(PORT_VARIABLE).ok()?.parse().ok();
    port.filter(|port| *port > 0)
}

impl Judge {
    /// Builds a project without running the tests. If that fails, returns a verdict that explains
    /// why.
    pub(crate) fn build_project(
        &self,
        course: &Course,
        stage: &Exercise,
        sources: &Sources,
        cancel: &Cancel,
        on: &mut dyn FnMut(JudgeStep),
    ) -> Result<Result<Service, Verdict>, Cancelled> {
        let mut verdict = Verdict::new(stage, sources);
        let service = self.build_service(course, stage, sources, &mut verdict, cancel, on)?;
        Ok(service.ok_or(verdict))
    }

    /// Returns the data directory that is emptied each time the service starts, or `None` if the
    /// learner has chosen a directory of their own.
    pub(crate) fn temporary_data_dir(&self, stage: &Exercise, port: u16) -> Option<PathBuf> {
        let dir = self.project_cache(stage).join(format!("data-{port}"));
        env::var_os(DATA_VARIABLE).is_none().then_some(dir)
    }

    /// Runs a service until it exits or is canceled, and passes each line that it prints to
    /// `print`. It gets the same configuration as in the tests, unless the learner's own environment
    /// overrides that.
    pub(crate) fn run_service(
        &self,
        course: &Course,
        stage: &Exercise,
        service: Service,
        port: u16,
        cancel: &Cancel,
        print: &mut dyn FnMut(&str),
    ) -> Result<Termination, JudgeError> {
        let mut overrides = Vec::new();
        for (name, value) in course.project_of(stage).iter().flat_map(|it| &it.env) {
            if env::var_os(name).is_none() {
                set_env(&mut overrides, name, value);
            }
        }
        // An invalid port is passed on, so that the learner can see how their service handles it.
        if env::var_os(PORT_VARIABLE).is_none() || own_port().is_some() {
            set_env(&mut overrides, PORT_VARIABLE, port.to_string());
        }
        let data = match self.temporary_data_dir(stage, port) {
            Some(dir) => {
                let _ = fs::remove_dir_all(&dir);
                fs::create_dir_all(&dir)?;
                dir
            }
            // The service runs in another directory, so a relative path would mean something else.
            None => env::current_dir()?.join(env::var_os(DATA_VARIABLE).unwrap_or_default()),
        };
        set_env(&mut overrides, DATA_VARIABLE, data);
        let job = Job {
            program: service.program.clone(),
            args: service.args.iter().map(Into::into).collect(),
            dir: service.dir.path.clone(),
            env: overrides,
            scratch: Some(self.cache_dir("tmp")?),
            limits: limits(stage),
        };
        // Let watch mode build the project while this version runs.
        drop(service);
        let mut buffers = [LineBuffer::default(), LineBuffer::default()];
        let mut forward = |line: Line| print(&String::from_utf8_lossy(&line.head));
        let outcome = self.supervisor.run(&job, cancel, &mut |stream, bytes| {
            buffers[stream as usize].push(bytes, &mut forward);
        });
        let rest = buffers.iter_mut().filter_map(LineBuffer::finish);
        rest.for_each(forward);
        Ok(outcome?.termination)
    }
}
