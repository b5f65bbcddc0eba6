//! Runs the learner's program.

use std::net::TcpStream;
use std::sync::Arc;

use subprocess::{Listener, Log, PATIENCE, Probe, Process, Signal, start_command};

use crate::grpc::Client;
use crate::report::{self, Program, fail, note};

/// Some gRPC libraries would send even a call to 127.0.0.1 through the learner's proxy.
const PROXY_VARIABLES: [&str; 5] = [
    "grpc_proxy",
    "http_proxy",
    "https_proxy",
    "HTTP_PROXY",
    "HTTPS_PROXY",
];

/// Environment variables. If a name is repeated, its last value wins.
pub type Env = Vec<(&'static str, String)>;

/// The learner's running program, which is killed on drop.
pub struct Service {
    pub(crate) program: Arc<Program>,
}

impl Service {
    /// Starts the program, and waits until it listens.
    #[track_caller]
    pub fn start(env: &[(&str, String)]) -> Self {
        let service = Self::spawn("the service", env);

        let process = service.process();
        let probe = || match TcpStream::connect(process.address()) {
            Ok(_) => Probe::<()>::Ready,
            Err(_) => Probe::NotYet,
        };
        if let Err(reason) = process.wait_until_ready(probe) {
            fail(&reason.message("startup", |()| String::new()), "");
        }
        service
    }

    /// Starts the program without waiting for it. A report refers to it as `name`.
    #[track_caller]
    pub fn spawn(name: &str, env: &[(&str, String)]) -> Self {
        Self::launch(name, env, Log::default())
    }

    /// Like [`Service::spawn`], but prints the program's output as it arrives.
    pub fn spawn_printing(name: &str, env: &[(&str, String)]) -> Self {
        let printer = Listener::new(|line| println!("{line}"));
        Self::launch(name, env, Log::new(Some(printer)))
    }

    #[track_caller]
    fn launch(name: &str, env: &[(&str, String)], log: Log) -> Self {
        let mut command = start_command();
        command.env("HOST", "127.0.0.1").envs(env.iter().cloned());
        for variable in PROXY_VARIABLES {
            command.env_remove(variable);
        }

        let process = match Process::spawn(command, &log) {
            Ok(process) => process,
            Err(message) => fail(&message, ""),
        };
        let program = Arc::new(Program {
            name: name.into(),
            process,
            log,
        });
        report::include(&program);
        Self { program }
    }

    /// Returns a client without TLS, which has a connection of its own.
    pub fn client(&self) -> Client {
        Client::new(self.process().address())
    }

    /// Returns the process.
    pub fn process(&self) -> &Process {
        &self.program.process
    }

    /// Returns the lines that the program has printed.
    pub fn log(&self) -> Vec<String> {
        self.program.log.lines()
    }

    /// Sends a signal to the program.
    pub fn signal(&self, signal: Signal) {
        note(format!(
            "The test sends {} to {}.",
            signal.name(),
            self.program.name
        ));
        self.process().signal(signal);
    }

    /// Checks that the program exits with status 0.
    #[track_caller]
    pub fn expect_clean_exit(&self) {
        if let Err(message) = self.process().wait_for_clean_exit(PATIENCE) {
            fail(&message, "");
        }
    }
}
