//! Runs a throwaway server for the duration of a check.

pub(super) use backlings_judge::external::free_ports;

use backlings_judge::external::daemon::Daemon;

use super::session::{Command, Session};
use super::stop::Stop;

/// A server to start. Its arguments must bind every port to loopback.
pub(super) struct Server<'a> {
    /// The command runs in a temporary directory that the supervisor removes even if backlings is
    /// killed, so relative paths are the place for the server's data.
    pub(super) command: Command<'a>,
    /// The text that the server logs once it is listening. Unlike a successful connection, this
    /// proves that the port belongs to our server.
    pub(super) ready: &'static str,
}

impl Server<'_> {
    /// Starts the server, calls `work` once it is ready, and then kills it.
    pub(super) fn run<'s>(
        &self,
        session: &mut Session<'s>,
        work: impl FnOnce(&mut Session<'s>) -> Result<(), Stop>,
    ) -> Result<(), Stop> {
        let name = self.command.program.name;
        (session.on_step)(&format!("starting {name}"));
        let mut job = session.job(&self.command);
        job.dir = job.scratch.clone().unwrap_or(job.dir);
        let mut daemon = Daemon::spawn(session.supervisor.clone(), name, job, self.ready)?;
        daemon.wait_until_ready(session.cancel)?;

        let result = work(session);
        if session.cancel.is_cancelled() {
            return Err(Stop::Cancelled);
        }
        if result.is_err() {
            // A client that lost its server says nothing about the learner's files.
            daemon.check()?;
        }
        result
    }
}
