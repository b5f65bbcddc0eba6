//! Runs the program of another project next to the service.

use std::env;
use std::ffi::OsStr;
use std::net::TcpStream;
use std::time::Duration;

use subprocess::{Log, Probe, Process, bypass_proxies, companion_start_command, describe_exit};

/// The server that the stage's `companion` key names. It is killed on drop.
pub struct Companion {
    process: Process,
    log: Log,
}

impl Companion {
    /// Starts the server on 127.0.0.1 and `port`, with additional `variables`. An error says why there
    /// is no program to start.
    pub fn spawn(port: u16, variables: &[(&str, &OsStr)]) -> Result<Self, String> {
        let mut command = companion_start_command()?;
        bypass_proxies(&mut command);
        command.env("HOST", "127.0.0.1");
        command.env("PORT", port.to_string());
        command.envs(variables.iter().copied());

        let log = Log::default();
        let process = Process::spawn(command, &log)?;
        Ok(Self { process, log })
    }

    /// Returns the command that runs the tests of the companion's own project.
    pub fn test_command() -> String {
        env::var("BACKLINGS_COMPANION_COMMAND").unwrap_or_default()
    }

    /// Waits until the server accepts connections. An error is a failure message.
    pub fn wait_until_ready(&self) -> Result<(), String> {
        let probe = || match TcpStream::connect(self.process.address()) {
            Ok(_) => Probe::<()>::Ready,
            Err(_) => Probe::NotYet,
        };
        let ready = self.process.wait_until_ready(probe);
        ready.map_err(|reason| reason.message("startup", |()| String::new()))
    }

    /// Returns the ID of the process.
    pub fn pid(&self) -> u32 {
        self.process.pid()
    }

    /// Says how the process has ended, such as "exited with status 1", unless it's still running.
    pub fn exit(&self) -> Option<String> {
        self.process.wait(Duration::ZERO).map(describe_exit)
    }

    /// Returns the lines that have arrived on stdout and stderr.
    pub fn logs(&self) -> Vec<String> {
        self.log.wait_until_idle();
        self.log.lines()
    }
}
