//! Configures and starts the service.

use std::ffi::OsStr;
use std::sync::{Arc, Mutex, OnceLock};

use subprocess::{Listener, Log};

use crate::config::Config;
use crate::pool::{self, Lease, Started};
use crate::printer::Printer;
use crate::readiness::{self, NotReady, wait_until_ready};
use crate::slot::Slot;
use crate::{Database, Service, TempDir, config_error, lock, report};

/// Changes to the environment that the service starts with.
#[derive(Clone, Debug, Default)]
pub struct Launch {
    pub(crate) config: Config,
    pub(crate) database: Option<Database>,
    listener: Option<Listener>,
}

impl Launch {
    /// Returns the default configuration.
    pub fn new() -> Self {
        Self::default()
    }

    /// Sets a variable.
    ///
    /// Set `PORT` only for [`Launch::expect_config_error`], because requests always go to the port
    /// that was reserved for the test. They go to `HOST` if you set it to a loopback address.
    #[must_use]
    pub fn env(mut self, name: &str, value: impl AsRef<OsStr>) -> Self {
        let value = Some(value.as_ref().into());
        self.config.variables.insert(name.into(), value);
        self
    }

    /// Removes a variable that the service would inherit.
    #[must_use]
    pub fn env_remove(mut self, name: &str) -> Self {
        self.config.variables.insert(name.into(), None);
        self
    }

    /// Uses `database` instead of a new one. To route the service through a proxy, also set
    /// `DATABASE_URL` or `REDIS_URL` with [`Launch::env`].
    #[must_use]
    pub fn database(mut self, database: &Database) -> Self {
        self.database = Some(database.clone());
        self
    }

    /// Names the process in failure reports, for example "replica A" or "worker".
    #[must_use]
    pub fn name(mut self, name: &str) -> Self {
        self.config.name = Some(name.into());
        self
    }

    /// Runs the project as it was when the stage began, which `BACKLINGS_PREVIOUS_DIR` and
    /// `BACKLINGS_PREVIOUS_START` describe.
    #[must_use]
    pub fn previous_version(mut self) -> Self {
        self.config.is_previous_version = true;
        self
    }

    /// Calls `listener` with each line of the service's output, as soon as it arrives.
    #[must_use]
    pub fn on_log(mut self, listener: impl Fn(&str) + Send + Sync + 'static) -> Self {
        self.listener = Some(Listener::new(listener));
        self
    }

    /// Starts the service and waits until it's ready. Fails the test if it doesn't start.
    #[track_caller]
    pub fn start(self) -> Service {
        if self.database.is_some() {
            let service = self.spawn();
            service.wait_until_ready();
            return service;
        }
        let started = self.unused_process();
        Service::new(self, started)
    }

    /// Like [`Service::shared`], but shares the service among the tests with this configuration.
    #[track_caller]
    pub fn shared(self) -> Service {
        assert!(
            self.database.is_none() && self.listener.is_none(),
            "a shared service can't have a test's database or log listener: use `start`"
        );
        // The test that this one would wait for may be waiting for what this one holds.
        if Lease::is_held_by_this_thread() || Slot::is_held_by_this_thread() {
            return self.start();
        }
        let lease = Lease::acquire(&self.config);
        let started = match lease.take_service() {
            Some(started) => started,
            None => self.unused_process(),
        };
        Service::with_lease(self, started, Some(lease))
    }

    /// Like [`Launch::start`], but returns the failure message instead of failing the test.
    pub fn try_start(self) -> Result<Service, String> {
        let started = self.run_until_ready().map_err(|failure| failure.message)?;
        Ok(Service::new(self, started))
    }

    /// Starts the service without waiting for it. See [`Service::wait_until_ready`].
    #[track_caller]
    pub fn spawn(self) -> Service {
        match self.run(&self.new_log()) {
            Ok(started) => Service::new(self, started),
            Err(reason) => panic!("{}", readiness::message(&reason, "startup")),
        }
    }

    /// Starts several services at the same moment, and waits until all of them are ready.
    #[track_caller]
    pub fn start_together<const N: usize>(launches: [Self; N]) -> [Service; N] {
        let services = launches.map(Self::spawn);
        for service in &services {
            service.wait_until_ready();
        }
        services
    }

    /// Checks that the service refuses to start: it must exit with a nonzero status and print
    /// `variable`, in uppercase or lowercase and outside a stack trace. `about` describes the
    /// configuration, for example "with PORT=http".
    #[track_caller]
    pub fn expect_config_error(self, variable: &str, about: &str) {
        if self.database.is_none() {
            // A service that never starts would pass this check.
            expect_default_to_start();
        }
        let log = self.new_log();
        let started = self.run(&log);
        let message = match started.and_then(|started| wait_until_ready(&started.process)) {
            Err(NotReady::Exited(status)) => {
                match config_error::check(variable, status, &log.lines()) {
                    Ok(()) => return,
                    Err(message) => message,
                }
            }
            Err(NotReady::CannotRun(message)) => message,
            _ => "expected the service to exit with an error, but it kept running".into(),
        };
        let failure = StartFailure {
            message: format!("starting {about}: {message}"),
            details: report::startup(&self.config, &log),
        };
        failure.raise()
    }

    fn is_default(&self) -> bool {
        let config = &self.config;
        config.variables.is_empty() && !config.is_previous_version && self.listener.is_none()
    }

    fn new_log(&self) -> Log {
        Log::new(self.listener.clone())
    }

    /// Returns a process that is ready and has no data.
    #[track_caller]
    fn unused_process(&self) -> Started {
        if self.is_default() {
            expect_default_to_start();
            if let Some(started) = pool::take_unused() {
                return started;
            }
        }
        match self.run_in_turn() {
            Ok(started) => started,
            Err(failure) => failure.raise(),
        }
    }

    /// Starts one process at a time until a start has succeeded. Otherwise, a service with a
    /// hardcoded port would fail differently from run to run.
    fn run_in_turn(&self) -> Result<Started, StartFailure> {
        static HAS_SUCCEEDED: Mutex<bool> = Mutex::new(false);
        // The thread that this one would wait for may itself be waiting for a database.
        let turn = (!Slot::is_held_by_this_thread()).then(|| lock(&HAS_SUCCEEDED));
        let turn = turn.filter(|has_succeeded| !**has_succeeded);
        let started = self.run_until_ready()?;
        if let Some(mut has_succeeded) = turn {
            *has_succeeded = true;
        }
        Ok(started)
    }

    fn run_until_ready(&self) -> Result<Started, StartFailure> {
        let log = self.new_log();
        let explain = |reason: &NotReady| StartFailure {
            message: self.config.explain(reason, "startup"),
            details: report::startup(&self.config, &log),
        };

        let started = self.run(&log).map_err(|reason| explain(&reason))?;
        let Err(reason) = wait_until_ready(&started.process) else {
            return Ok(started);
        };

        let mut failure = explain(&reason);
        if readiness::is_hang(&reason) {
            failure.details += &started.process.stacks();
        }
        Err(failure)
    }

    /// Runs the service with a new directory, and a new database unless it has been given one.
    fn run(&self, log: &Log) -> Result<Started, NotReady> {
        let temp_dir = TempDir::create();
        let database = self.database.clone();
        let database = database.or_else(|| Database::is_provided().then(Database::create));
        Ok(Started {
            process: Arc::new(self.config.run(temp_dir.path(), database.as_ref(), log)?),
            log: log.clone(),
            temp_dir: Arc::new(temp_dir),
            database,
            earlier: Vec::new(),
        })
    }
}

struct StartFailure {
    message: String,
    details: String,
}

impl StartFailure {
    #[track_caller]
    fn raise(&self) -> ! {
        Printer::for_this_test().print(|| self.details.clone());
        panic!("{}", self.message)
    }
}

/// Starts the service with the default configuration, once per test binary, and keeps it for the
/// first test that needs it. If it doesn't start, every caller fails in the same way.
#[track_caller]
fn expect_default_to_start() {
    static OUTCOME: OnceLock<Result<(), StartFailure>> = OnceLock::new();
    // The thread that this one would wait for may itself be waiting for a database.
    if Slot::is_held_by_this_thread() {
        return;
    }
    let keep = |started| pool::put(Config::default(), started);
    if let Err(failure) = OUTCOME.get_or_init(|| Launch::new().run_in_turn().map(keep)) {
        failure.raise();
    }
}
