//! Starts the servers that labs and project stages need, and keeps them running between test runs.
//!
//! A test run leases a server for its exclusive use, so parallel runs never share one. Before a
//! server is used again, whatever the previous run left behind is removed. Until then, the learner
//! can inspect it.
//!
//! Each server and operations tool is defined here once, for the labs, `--real` and `serve`. A lab's
//! tests get the tools' paths, and only run them through `kit/labs/tool-runner`. That crate reports a
//! program that is killed or crashes, and `external::outage` turns the report into an environment
//! error, as it does for a server.

mod client;
pub mod containers;
mod installation;
mod instance;
mod kafka;
pub mod kubernetes;
pub mod needs;
mod postgres;
mod probe;
pub mod prometheus;
mod rabbitmq;
mod recipe;
mod redis;
mod script;
pub mod terraform;
mod toolset;

use std::ffi::OsString;
use std::sync::{Mutex, MutexGuard};

pub use crate::verdict::LabVariable;
pub use client::client_command;
pub use installation::{find_program, find_server, try_server};
pub use script::Script;

use backlings_base::supervise::{Cancel, Job, Supervisor};
use backlings_base::sync::lock;
use backlings_course::LabServer;

use crate::external::secret;
use crate::{EnvironmentError, JudgeError, JudgeStep};
use instance::Instance;

/// Returns a random password that is short enough for a URL to fit on one line of the screen.
fn password() -> String {
    secret()[..16].into()
}

/// The running servers. Dropping this stops them.
pub struct Servers {
    supervisor: Supervisor,
    idle: Mutex<Vec<Instance>>,
}

impl Servers {
    pub fn new(supervisor: Supervisor) -> Self {
        Self {
            supervisor,
            idle: Mutex::default(),
        }
    }

    /// Takes an idle server, or starts one without waiting for it.
    pub fn lease(&self, server: LabServer) -> Result<Lease<'_>, EnvironmentError> {
        let reused = {
            let mut idle = self.idle();
            let index = idle.iter().position(|it| it.server == server);
            index.map(|index| idle.swap_remove(index))
        };

        let instance = match reused.filter(Instance::is_running) {
            Some(instance) => instance,
            None => Instance::start(&self.supervisor, server)?,
        };
        Ok(Lease {
            servers: self,
            server,
            instance: Some(instance),
        })
    }

    /// Leases each of `servers`. Those that aren't running yet start at the same time.
    pub(super) fn lease_all(
        &self,
        servers: &[LabServer],
    ) -> Result<Vec<Lease<'_>>, EnvironmentError> {
        servers.iter().map(|server| self.lease(*server)).collect()
    }

    /// Gives a job the variables of `servers`, which are reserved until the leases are dropped.
    pub fn connect(
        &self,
        servers: &[LabServer],
        job: &mut Job,
        cancel: &Cancel,
        on: &mut dyn FnMut(JudgeStep),
    ) -> Result<Vec<Lease<'_>>, JudgeError> {
        let mut leases = self.lease_all(servers)?;
        set_variables(&mut job.env, &ready(&mut leases, cancel, on)?);
        Ok(leases)
    }

    /// Stops every idle server other than one of each kind in `needed`, because parallel runs may have
    /// started several. The oldest one stays, because the learner may have its URL.
    pub fn keep_only(&self, needed: &[LabServer]) {
        let mut idle = self.idle();
        idle.sort_by_key(|it| it.started);

        let mut missing = needed.to_vec();
        idle.retain(|it| {
            let is_missing = missing.contains(&it.server);
            missing.retain(|server| *server != it.server);
            is_missing
        });
    }

    fn idle(&self) -> MutexGuard<'_, Vec<Instance>> {
        lock(&self.idle)
    }
}

/// The exclusive use of a server. Dropping it makes the server available to the next run.
pub struct Lease<'a> {
    servers: &'a Servers,
    server: LabServer,
    /// `None` after the server has failed.
    instance: Option<Instance>,
}

impl Lease<'_> {
    /// Waits until the server is ready for a test run, and returns the tests' variables.
    pub fn ready(
        &mut self,
        cancel: &Cancel,
        on: &mut dyn FnMut(JudgeStep),
    ) -> Result<Vec<LabVariable>, JudgeError> {
        // Another program can take a port before the server binds it, so a start is retried.
        const MAX_STARTS: u32 = 2;

        let mut starts = 0;
        loop {
            let mut instance = match self.instance.take() {
                Some(instance) => instance,
                None => Instance::start(&self.servers.supervisor, self.server)?,
            };
            if !instance.was_used() {
                starts += 1;
                on(JudgeStep::StartingServer(self.server));
            }

            match instance.prepare(cancel) {
                Ok(()) => {
                    let variables = instance.variables.clone();
                    self.instance = Some(instance);
                    return Ok(variables);
                }
                Err(JudgeError::Cancelled) => {
                    self.instance = Some(instance);
                    return Err(JudgeError::Cancelled);
                }
                Err(error) if starts == MAX_STARTS => return Err(error),
                // The error quotes the server's log, which can contain its password.
                Err(JudgeError::Environment(_)) => {
                    log::warn!("{} isn't ready, restarting it", self.server.product())
                }
            }
        }
    }

    /// Returns an error if the server has stopped.
    pub fn check(&mut self) -> Result<(), EnvironmentError> {
        let Some(instance) = &mut self.instance else {
            return Ok(());
        };
        instance.wait_if_stopping();
        instance.check()
    }

    /// Stops a server that can't be reset, because runaway tests may have filled its memory.
    /// Returns whether it was stopped.
    pub(crate) fn stop_unless_resettable(&mut self) -> bool {
        self.instance.take_if(|it| !it.can_reset()).is_some()
    }
}

impl Drop for Lease<'_> {
    fn drop(&mut self) {
        self.servers.idle().extend(self.instance.take());
    }
}

/// Waits until all servers are ready for a test run, and returns the tests' variables.
pub(crate) fn ready(
    leases: &mut [Lease<'_>],
    cancel: &Cancel,
    on: &mut dyn FnMut(JudgeStep),
) -> Result<Vec<LabVariable>, JudgeError> {
    let mut variables = Vec::new();
    for lease in leases {
        variables.extend(lease.ready(cancel, on)?);
    }
    Ok(variables)
}

/// Passes the variables to a job that runs tests, and hides every inherited variable that could point a
/// client at the learner's own server.
pub(super) fn set_variables(
    env: &mut Vec<(OsString, Option<OsString>)>,
    variables: &[LabVariable],
) {
    for (name, _) in std::env::vars_os() {
        if configures_client(&name.to_string_lossy()) {
            env.push((name, None));
        }
    }
    for variable in variables {
        super::set_env(env, variable.name, &variable.value);
    }
}

fn configures_client(name: &str) -> bool {
    let is_url = name.starts_with("BACKLINGS_") && name.ends_with("_URL");
    let prefixes = ["PG", "REDIS", "RABBITMQ", "KAFKA", "KUBE", "AWS_", "TF_"];
    is_url || prefixes.iter().any(|prefix| name.starts_with(prefix))
}

#[cfg(test)]
mod tests {
    use std::time::{Duration, Instant};

    use super::*;
    use LabServer::{Kubernetes, Redis};
    use recipe::Recipe;

    #[test]
    fn only_the_oldest_instance_of_a_needed_server_is_kept() {
        let servers = Servers::new(Supervisor::new("unused"));
        let start = Instant::now();
        for (server, seconds) in [(Kubernetes, 2), (Redis, 1), (Kubernetes, 0)] {
            let mut instance =
                Instance::from_recipe(&servers.supervisor, server, Recipe::default()).unwrap();
            instance.started = start + Duration::from_secs(seconds);
            servers.idle().push(instance);
        }

        servers.keep_only(&[Kubernetes]);

        let kept = Vec::from_iter(servers.idle().iter().map(|it| (it.server, it.started)));
        assert_eq!(kept, [(Kubernetes, start)]);
    }
}
