//! A running service.

use std::net::{SocketAddr, TcpStream};
use std::path::PathBuf;
use std::process::ExitStatus;
use std::sync::atomic::{AtomicBool, Ordering};
use std::sync::{Arc, Mutex};
use std::time::Duration;
use std::{io, thread};

use subprocess::{Process, describe_exit, has_timed_out, record_timeout, report};

use crate::pool::{Lease, Started};
use crate::readiness::{NotReady, is_hang, wait_until_ready};
use crate::report::Reporter;
use crate::transcript::Step;
use crate::{Database, Launch, Request, Signal, TempDir, http, lock, poll_for, record_received};

/// The service under test. Threads can share it. Unless other tests do too, it's killed on drop.
pub struct Service {
    process: Mutex<Arc<Process>>,
    launch: Mutex<Launch>,
    pub(crate) reporter: Arc<Reporter>,
    temp_dir: Arc<TempDir>,
    /// The database of the first start.
    database: Option<Database>,
    /// Whether the test failed because the service didn't respond.
    has_hung: AtomicBool,
    /// This comes last, so that a broken service is gone before the next test replaces it.
    lease: Option<Lease>,
}

impl Service {
    /// Starts the service with the default configuration. See [`Launch`] for other configurations.
    #[track_caller]
    pub fn start() -> Self {
        Launch::new().start()
    }

    /// Borrows a running service with the default configuration, which saves a start.
    ///
    /// No other test uses the service until this value is dropped, but it may hold the data of earlier
    /// tests, so get your names from [`Service::unique`]. You can't signal or restart it. A test that
    /// already has a shared service or a database gets a new process instead.
    #[track_caller]
    pub fn shared() -> Self {
        Launch::new().shared()
    }

    /// Returns a name that no other test uses on this service, and that is the same in every run. On a
    /// shared service, this appends a digit and four lowercase letters. Otherwise, it returns `name`.
    pub fn unique(&self, name: &str) -> String {
        let suffix = self.lease.as_ref().map_or("", |lease| &lease.suffix);
        format!("{name}{suffix}")
    }

    pub(crate) fn new(launch: Launch, started: Started) -> Self {
        Self::with_lease(launch, started, None)
    }

    pub(crate) fn with_lease(launch: Launch, started: Started, lease: Option<Lease>) -> Self {
        let own_database = started.database.as_ref().filter(|_| lease.is_none());
        let history = own_database.map(Database::history).unwrap_or_default();
        let reporter = Reporter::new(&launch.config, started.log, history, started.earlier);
        Self {
            process: Mutex::new(started.process),
            has_hung: AtomicBool::new(false),
            lease,
            reporter: Arc::new(reporter),
            database: started.database,
            launch: Mutex::new(launch),
            temp_dir: started.temp_dir,
        }
    }

    /// Waits until a service from [`Launch::spawn`] is ready. Fails the test if it doesn't start.
    #[track_caller]
    pub fn wait_until_ready(&self) {
        if let Err(reason) = wait_until_ready(&self.process()) {
            self.fail_to_start(&reason, "startup");
        }
    }

    #[track_caller]
    fn fail_to_start(&self, reason: &NotReady, phase: &str) -> ! {
        if is_hang(reason) {
            self.record_hang();
        }
        let message = lock(&self.launch).config.explain(reason, phase);
        self.reporter.fail_with_log(&message)
    }

    /// Adds the service's stacks to the report. That waits until the service is dropped, because it
    /// can end the process, and another thread would then fail first.
    pub(crate) fn record_hang(&self) {
        self.has_hung.store(true, Ordering::Relaxed);
    }

    /// Begins a request. `path` may include a query string, and is sent exactly as it's written.
    pub fn request(&self, method: &str, path: &str) -> Request<'_> {
        Request::new(self, method, path)
    }

    /// Begins a GET request.
    pub fn get(&self, path: &str) -> Request<'_> {
        self.request("GET", path)
    }

    /// Begins a POST request.
    pub fn post(&self, path: &str) -> Request<'_> {
        self.request("POST", path)
    }

    /// Begins a PUT request.
    pub fn put(&self, path: &str) -> Request<'_> {
        self.request("PUT", path)
    }

    /// Begins a DELETE request.
    pub fn delete(&self, path: &str) -> Request<'_> {
        self.request("DELETE", path)
    }

    /// Opens a raw connection, whose reads and writes time out after 10 seconds.
    pub fn connect(&self) -> io::Result<TcpStream> {
        let stream = TcpStream::connect_timeout(&self.address(), http::TIMEOUT)?;
        stream.set_read_timeout(Some(http::TIMEOUT))?;
        stream.set_write_timeout(Some(http::TIMEOUT))?;
        Ok(stream)
    }

    /// Returns the address that requests go to. It changes with each restart.
    pub fn address(&self) -> SocketAddr {
        self.process().address()
    }

    /// Returns the addresses that the service listens on, or `None` if the system doesn't list them.
    pub fn listeners(&self) -> Option<Vec<SocketAddr>> {
        self.process().listeners()
    }

    /// Returns the service's `DATA_DIR`.
    pub fn data_dir(&self) -> PathBuf {
        lock(&self.launch).config.data_dir(self.temp_dir.path())
    }

    /// Returns the service's database, if backlings provides PostgreSQL.
    pub fn database(&self) -> Option<Database> {
        let given = lock(&self.launch).database.clone();
        given.or_else(|| self.database.clone())
    }

    /// Returns the name from [`Launch::name`], or "the service".
    pub fn name(&self) -> &str {
        self.reporter.source.name()
    }

    /// Returns the ID of the process. It changes with each restart.
    pub fn pid(&self) -> u32 {
        self.process().pid()
    }

    /// Returns the CPU time of the service and its descendants, in steps of 10 ms. Unlike wall-clock
    /// time, it barely grows on a busy machine. Fails the test if the service has exited.
    #[track_caller]
    pub fn cpu_time(&self) -> Duration {
        self.expect_measured("CPU time", self.process().cpu_time())
    }

    /// Returns the resident set size (RSS) of the service and its descendants, in KiB. Fails the test
    /// if the service has exited.
    #[track_caller]
    pub fn resident_kib(&self) -> u64 {
        self.expect_measured("memory", self.process().resident_kib())
    }

    #[track_caller]
    fn expect_measured<T>(&self, quantity: &str, value: Option<T>) -> T {
        match (value, self.wait_for_exit(Duration::ZERO)) {
            (Some(value), _) => value,
            (None, Some(status)) => self.fail(&format!("the service {}", describe_exit(status))),
            (None, None) => panic!("the tests can't measure {quantity}. Is `ps` installed?"),
        }
    }

    /// Sends a signal to the service's main process: not to a wrapper such as `npm start`, and not to
    /// the workers of a pre-fork server. [`Signal::Kill`] goes to all of them. After it, the process
    /// has exited and [`Service::logs`] is complete.
    #[track_caller]
    pub fn signal(&self, signal: Signal) {
        self.expect_unshared("signal");
        self.reporter
            .record(Step::Signal(self.name().into(), signal));
        self.process().signal(signal);
        if signal == Signal::Kill {
            self.wait_for_exit(Duration::ZERO);
        }
    }

    /// Waits for the process to exit. Returns `None` if it's still running after `limit`.
    pub fn wait_for_exit(&self, limit: Duration) -> Option<ExitStatus> {
        self.process().wait(limit)
    }

    /// Checks that the service exits within `limit`, either with status 0 or by raising the signal
    /// again after handling it. `about` begins the failure message, for example "after SIGTERM".
    ///
    /// Some runtimes always install a handler, so check separately that requests were drained.
    #[track_caller]
    pub fn expect_clean_exit(&self, limit: Duration, about: &str) {
        if let Err(problem) = self.process().wait_for_clean_exit(limit) {
            self.fail(&format!("{about}: {problem}"));
        }
    }

    /// Kills the process if it's still running, and starts it with the same configuration and data.
    #[track_caller]
    pub fn restart(&self) {
        let launch = lock(&self.launch).clone();
        self.restart_with(launch);
    }

    /// Restarts the service with `launch` instead of its previous configuration. Unless `launch`
    /// sets `DATA_DIR`, the service gets the directory that was created for it. Unless it names a
    /// database, the service gets the one that it first started with.
    #[track_caller]
    pub fn restart_with(&self, launch: Launch) {
        self.expect_unshared("restart");
        self.process().signal(Signal::Kill);
        self.wait_for_exit(Duration::ZERO);
        let (config, log) = (&launch.config, &self.reporter.source.log);
        self.reporter
            .record(Step::Restart(self.name().into(), config.clone()));
        let database = launch.database.as_ref().or(self.database.as_ref());
        let process = config.run(self.temp_dir.path(), database, log);
        *lock(&self.launch) = launch;

        let outcome = process.and_then(|process| {
            let readiness = wait_until_ready(&process);
            *lock(&self.process) = Arc::new(process);
            readiness
        });
        if let Err(reason) = outcome {
            self.fail_to_start(&reason, "a restart");
        }
    }

    /// Returns the lines that have arrived on stdout and stderr since the first start, without color
    /// codes. Only the last 4 MiB are kept. A shared service's log begins when the test gets it.
    pub fn logs(&self) -> Vec<String> {
        self.reporter.source.log.lines()
    }

    /// Returns the first log line that `matches`, or `None` if there is none within a few seconds.
    pub fn wait_for_log(&self, matches: impl Fn(&str) -> bool) -> Option<String> {
        let limit = Duration::from_secs(if has_timed_out() { 1 } else { 4 });
        let line = poll_for("a matching line in the service's log", limit, || {
            let lines = self.logs();
            record_received(|| lines.last().cloned().unwrap_or_else(|| "nothing".into()));
            lines.into_iter().find(|line| matches(line))
        });
        if line.is_none() {
            record_timeout();
        }
        line
    }

    /// Adds a sentence to the instructions for reproducing a failure, for a step that isn't a request.
    pub fn note(&self, sentence: &str) {
        self.reporter.record(Step::Note(sentence.into()));
    }

    /// Begins an independent round of the test. The instructions for reproducing a later failure
    /// leave out the steps so far, except for requests whose captured values are still in use.
    pub fn checkpoint(&self) {
        self.reporter.record(Step::Checkpoint);
    }

    /// Fails the test with `message`, and prints the log and the steps so far.
    #[track_caller]
    pub fn fail(&self, message: &str) -> ! {
        let exit = self.wait_for_exit(Duration::ZERO);
        if exit.and_then(|status| status.code()).unwrap_or(0) != 0 {
            self.reporter.fail_with_log(message)
        }
        self.reporter.fail(None, message)
    }

    #[track_caller]
    fn expect_unshared(&self, action: &str) {
        assert!(
            self.lease.is_none(),
            "a test can't {action} a shared service: use `start` instead of `shared`"
        );
    }

    pub(crate) fn process(&self) -> Arc<Process> {
        lock(&self.process).clone()
    }
}

impl Drop for Service {
    fn drop(&mut self) {
        if thread::panicking() {
            self.reporter.explain_panic();
            if *self.has_hung.get_mut() {
                report::print("got no response", &self.process().stacks());
            }
            // A handler that crashed or hung may have left a lock or a transaction behind.
            if self.reporter.transcript().has_server_failure() {
                return;
            }
        }
        if let Some(lease) = &self.lease {
            lease.leave_service(Started {
                process: self.process(),
                log: self.reporter.source.log.clone(),
                temp_dir: self.temp_dir.clone(),
                database: self.database.clone(),
                earlier: self.reporter.tests_so_far(&lock(&self.launch).config),
            });
        }
    }
}
