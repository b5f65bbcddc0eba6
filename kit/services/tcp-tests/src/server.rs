//! The server under test.

use std::net::SocketAddr;
use std::path::Path;
use std::sync::Arc;
use std::thread;
use std::time::Duration;

use subprocess::{Pool, Process, Signal, report};

use crate::transcript::{Event, Recorder};
use crate::{Client, Launch};

/// The shared servers that no test is using, with their keys.
static IDLE: Pool<(String, Launch, Arc<Process>)> = Pool::new(drop);

/// The learner's program, with a port and a `DATA_DIR` that stay the same across restarts. Unless it's
/// shared, it's killed on drop.
pub struct Server {
    /// `None` while it's killed.
    process: Option<Arc<Process>>,
    /// Only `drop` takes this.
    launch: Option<Launch>,
    /// The key under which a shared server returns to the pool.
    shared_as: Option<String>,
    recorder: Arc<Recorder>,
    /// The server's index in the transcript.
    index: usize,
}

impl Server {
    /// Starts a new process without settings. Use [`Launch`] for one with settings.
    #[track_caller]
    pub fn start() -> Self {
        Launch::new().start()
    }

    /// Returns a process without settings that earlier tests may have used, and whose state they may have
    /// changed. No other test uses it at the same time. If it exits or its test fails, it isn't reused.
    #[track_caller]
    pub fn shared() -> Self {
        Self::shared_with("", Launch::new)
    }

    /// Like [`Server::shared`], for a process with settings. `key` identifies the settings, and `launch` is
    /// only called if no process with that key is free.
    #[track_caller]
    pub fn shared_with(key: &str, launch: impl FnOnce() -> Launch) -> Self {
        let idle =
            IDLE.take(|(it, _, process)| it == key && process.wait(Duration::ZERO).is_none());
        let mut server = match idle {
            Some((_, launch, process)) => Self::new(launch, Some(process)),
            None => launch().start(),
        };
        server.shared_as = Some(key.into());
        server
    }

    #[track_caller]
    pub(crate) fn launch(launch: Launch) -> Self {
        let mut server = Self::new(launch, None);
        server.run("startup");
        server
    }

    fn new(launch: Launch, process: Option<Arc<Process>>) -> Self {
        let recorder = Recorder::for_this_test();
        let index = recorder.transcript().add_server(&launch, process.as_ref());
        Self {
            process,
            launch: Some(launch),
            shared_as: None,
            recorder,
            index,
        }
    }

    fn settings(&self) -> &Launch {
        self.launch
            .as_ref()
            .expect("the server hasn't been dropped")
    }

    #[track_caller]
    fn run(&mut self, phase: &str) {
        let process = match self.settings().spawn() {
            Ok(process) => process,
            Err(message) => self.fail(&message),
        };
        self.recorder.transcript().servers[self.index].process = Arc::downgrade(&process);
        let outcome = self.settings().wait_until_ready(&process);
        self.process = Some(process);
        if let Err(reason) = outcome {
            if reason.is_stuck() {
                self.recorder.transcript().hung_server = Some(self.index);
            }
            self.fail(&reason.message(phase, |()| String::new()));
        }
    }

    /// Opens a connection. Reports and failure messages call it `name`.
    #[track_caller]
    pub fn connect(&self, name: &str) -> Client {
        Client::connect(&self.recorder, self.index, name, false, None)
    }

    /// Like [`Server::connect`], with a small receive buffer. If the client doesn't read, the server can
    /// write little more than its own send buffer holds, which is up to 4 MiB by default.
    #[track_caller]
    pub fn connect_with_small_buffer(&self, name: &str) -> Client {
        Client::connect(&self.recorder, self.index, name, true, None)
    }

    /// Opens a connection to the [`Launch::second_port`].
    #[track_caller]
    pub fn connect_to_second_port(&self, name: &str, has_small_buffer: bool) -> Client {
        let address = Some(self.second_address());
        Client::connect(&self.recorder, self.index, name, has_small_buffer, address)
    }

    /// Returns the address of the [`Launch::second_port`], which the server may not have opened yet.
    ///
    /// # Panics
    /// Panics if the test didn't reserve one.
    pub fn second_address(&self) -> SocketAddr {
        self.settings()
            .second_address()
            .expect("the test reserved a second port")
    }

    /// Returns the address that the server listens on.
    pub fn address(&self) -> SocketAddr {
        self.settings().address()
    }

    /// Returns the server's `DATA_DIR`.
    pub fn data_dir(&self) -> &Path {
        self.settings().data_dir.path()
    }

    /// Returns the process, for example to measure its memory or CPU time.
    ///
    /// # Panics
    /// Panics between [`Server::kill`] and [`Server::restart`].
    pub fn process(&self) -> &Process {
        self.process.as_ref().expect("the test killed the server")
    }

    /// Returns whether the server still has a socket for `client`, or `None` if the system doesn't say.
    pub fn is_connected(&self, client: &Client) -> Option<bool> {
        let sockets = self.process().sockets()?;
        Some(
            sockets
                .iter()
                .any(|it| Some(it.remote.port()) == client.local_port()),
        )
    }

    /// Returns the resident set size (RSS) in KiB, if the server is running and the system reports it.
    pub fn resident_kib(&self) -> Option<u64> {
        self.process.as_ref()?.resident_kib()
    }

    /// Kills the server with SIGKILL (`kill -9`), and waits until it has exited.
    pub fn kill(&mut self) {
        if let Some(process) = self.process.take() {
            process.signal(Signal::Kill);
            // This waits for the pipes to close, and so for the children of a wrapper script.
            process.wait(Duration::ZERO);
            self.recorder.record(Event::Kill(self.index));
        }
    }

    /// Kills the server if it's running, and starts it again with the same port and `DATA_DIR`. That only
    /// works if the server sets `SO_REUSEADDR`.
    #[track_caller]
    pub fn restart(&mut self) {
        self.restart_with(&[]);
    }

    /// Like [`Server::restart`], but first adds or replaces settings.
    #[track_caller]
    pub fn restart_with(&mut self, settings: &[(&str, &str)]) {
        self.kill();
        self.shared_as = None;
        let launch = self
            .launch
            .as_mut()
            .expect("the server hasn't been dropped");
        for (name, value) in settings {
            launch.set(name, value, value);
        }
        let event = Event::Restart(self.index, launch.settings.clone());
        self.recorder.record(event);
        self.run("a restart");
    }

    /// Records something that the test did by other means, as a sentence. It appears among the exchanges
    /// in a report, and a replay script shows it and waits for Enter.
    pub fn note(&self, sentence: &str) {
        self.recorder.record(Event::Note(sentence.into(), None));
    }

    /// Like [`Server::note`], but a replay script runs the Python `statement` instead of waiting for Enter.
    /// `definitions` is the source that the statement needs. In both, `PORT` is the first server's port.
    pub fn note_with_replay(&self, sentence: &str, definitions: &'static str, statement: &str) {
        self.recorder.transcript().define(definitions);
        self.recorder
            .record(Event::Note(sentence.into(), Some(statement.into())));
    }

    /// Prints the report, and panics with `message`.
    #[track_caller]
    pub fn fail(&self, message: &str) -> ! {
        self.recorder.report(None, &[]);
        report::fail(message)
    }
}

impl Drop for Server {
    fn drop(&mut self) {
        if thread::panicking() {
            self.recorder.report_panic();
        } else if let Some(key) = self.shared_as.take()
            && let Some((process, launch)) = self.process.take().zip(self.launch.take())
        {
            IDLE.put((key, launch, process));
        }
    }
}
