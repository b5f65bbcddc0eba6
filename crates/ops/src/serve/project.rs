//! Runs a learner's project.

use std::env;
use std::net::IpAddr;
use std::path::PathBuf;

use backlings_base::fs_util;
use backlings_base::logging::LogError as _;
use backlings_base::supervise::{self, Cancel, Termination};
use backlings_course::{Course, Exercise};
use backlings_judge::line_buffer::by_line;
use backlings_judge::project::project_cache;
use backlings_judge::{Judge, JudgeError, Service, Sources, needed_servers, set_env};

use super::limits::server_limits;

/// The environment variable that tells a service which address to listen on.
const HOST_VARIABLE: &str = "HOST";
/// The environment variable that tells a service which port to listen on.
const PORT_VARIABLE: &str = "PORT";
/// The environment variable that tells a service where to store its data.
const DATA_VARIABLE: &str = "DATA_DIR";

/// Returns the address that the learner's own environment tells the service to listen on, unless that
/// is every address.
pub fn own_host() -> Option<IpAddr> {
    let host: IpAddr = env::var(HOST_VARIABLE).ok()?.parse().ok()?;
    (!host.is_unspecified()).then_some(host)
}

/// Returns the port that the learner's own environment asks for.
pub fn own_port() -> Option<u16> {
    let port = env::var(PORT_VARIABLE).ok()?.parse().ok();
    port.filter(|port| *port > 0)
}

/// Returns the value of `PORT` in the learner's environment if it isn't a port to listen on. The
/// service gets it anyway, so that the learner can reproduce the test of an invalid port.
pub fn invalid_port() -> Option<String> {
    if own_port().is_some() {
        return None;
    }

    let value = env::var_os(PORT_VARIABLE)?;
    Some(value.to_string_lossy().into())
}

/// Returns the data directory that the learner's own environment asks for. The path is absolute,
/// because the service may run in another directory.
pub fn own_data_dir() -> Option<PathBuf> {
    let dir = env::var_os(DATA_VARIABLE).filter(|dir| !dir.is_empty())?;
    Some(env::current_dir().ok()?.join(dir))
}

/// Returns the stage whose `serve_until_stopped` test starts the whole system for `stage`, or
/// `None` if the service runs alone. A project that has come to depend on servers can't do that, so
/// it uses a later stage's test.
pub fn system_stage<'c>(
    course: &'c Course,
    stage: &'c Exercise,
    sources: &Sources,
) -> Option<&'c Exercise> {
    let has_servers = !needed_servers(stage, sources).is_empty();

    let mut candidate = stage;
    loop {
        let has_server_test = course
            .is_server(candidate)
            .log_error("looking for a server test")
            .unwrap_or(false);
        if has_server_test {
            return Some(candidate);
        }

        candidate = if candidate.is_side_stage() {
            course.previous_stage(candidate)?
        } else if has_servers {
            course.next_stage(candidate)?
        } else {
            return None;
        };
    }
}

/// Returns the data directory that is emptied each time the service starts, or `None` if the
/// learner has chosen a directory of their own.
pub fn temporary_data_dir(judge: &Judge, stage: &Exercise, port: u16) -> Option<PathBuf> {
    if own_data_dir().is_some() {
        return None;
    }

    Some(project_cache(judge, stage).join(format!("data-{port}")))
}

/// Runs a service until it exits or is canceled, and passes each line that it prints to
/// `print`.
pub fn run_service(
    judge: &Judge,
    course: &Course,
    stage: &Exercise,
    service: Service,
    port: u16,
    cancel: &Cancel,
    print: &mut dyn FnMut(&str),
) -> Result<Termination, JudgeError> {
    let (mut job, mut access) = service.into_job(course, stage, server_limits(stage));
    job.scratch = Some(judge.cache_dir("tmp")?);
    if invalid_port().is_none() {
        set_env(&mut job.env, PORT_VARIABLE, port.to_string());
    }

    let data_dir = match temporary_data_dir(judge, stage, port) {
        Some(dir) => {
            supervise::remove_dir(&dir);
            fs_util::create_dir_all(&dir)?;
            dir
        }
        None => own_data_dir().unwrap_or_default(),
    };
    set_env(&mut job.env, DATA_VARIABLE, &data_dir);
    access.allow(data_dir);

    let supervisor = judge.own_code_supervisor(stage, &access)?;
    let forward = |_, line: &str| print(line);
    let outcome = by_line(forward, |sink| supervisor.run(&job, cancel, sink));
    Ok(outcome?.termination)
}
