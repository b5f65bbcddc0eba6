//! The gateway under test, and its backends.

use std::cell::{RefCell, RefMut};
use std::collections::BTreeMap;
use std::fmt::Display;
use std::net::{Ipv4Addr, SocketAddr, TcpStream};
use std::sync::Arc;
use std::thread;
use std::time::Instant;

use serde_json::{Value, json};
use subprocess::{Log, Port, Probe, Process, TempDir, awaited, poll_for, record_timeout};

use crate::backend::Backend;
use crate::traffic::{Cause, State, Traffic};
use crate::{config, interval, report};

const GAVE_UP: &str = "The test gave up waiting.";

/// The learner's running program, which is killed on drop.
pub struct Gateway {
    process: Option<Process>,
    pub(crate) traffic: Arc<Traffic>,
    /// The request that the test is checking.
    pub(crate) focus: RefCell<Option<Cause>>,
    /// The requests that got a response without a call, and must not cause one later.
    pub(crate) rejected: RefCell<Vec<Cause>>,
    backends: RefCell<BTreeMap<String, (Backend, Port)>>,
    config: Value,
    port: Arc<Port>,
    admin_port: Option<Port>,
    log: Log,
    dir: TempDir,
}

impl Gateway {
    /// Starts a gateway whose only service is `orders`, with the prefix `/orders`.
    #[track_caller]
    pub fn orders(service: Value) -> Self {
        Self::start(json!({"services": {"orders": service}}))
    }

    /// Starts a gateway. In `config`, a backend is a name instead of an address, and `admin_port` is `true`
    /// instead of a number. By default, a service has the prefix `/NAME` and never times out.
    #[track_caller]
    pub fn start(config: Value) -> Self {
        let mut gateway = Self {
            process: None,
            traffic: Arc::default(),
            focus: RefCell::default(),
            rejected: RefCell::default(),
            backends: RefCell::default(),
            port: Port::reserve().into(),
            admin_port: config.get("admin_port").map(|_| Port::reserve()),
            config,
            log: Log::default(),
            dir: TempDir::create(),
        };
        let start = Instant::now();
        if let Err(message) = gateway.launch() {
            gateway.fail_now(&message, "");
        }
        interval::record_start(start.elapsed());
        gateway
    }

    fn launch(&mut self) -> Result<(), String> {
        let mut config = config::complete(self.config.clone(), |name| self.address_of(name));
        if let Some(port) = &self.admin_port {
            config["admin_port"] = port.number().into();
        }
        let path = self.dir.path().join("gateway.json");
        config::save(&config, &path);
        let mut command = config::command(&path);
        command.env("HOST", "127.0.0.1");
        let (address, admin) = (self.address(false), self.address(true));
        let process =
            self.process
                .insert(Process::spawn_on(command, self.port.clone(), &self.log)?);
        let ready = process.wait_until_ready(|| match TcpStream::connect(address) {
            Ok(_) => Probe::<()>::Ready,
            Err(_) => Probe::NotYet,
        });
        ready.map_err(|reason| reason.message("startup", |()| String::new()))?;
        let connect = || TcpStream::connect(admin).ok();
        if self.admin_port.is_some()
            && tcp_tests::wait_for("the gateway to listen on admin_port", connect).is_none()
        {
            return Err("the gateway must also listen on admin_port".into());
        }
        Ok(())
    }

    pub(crate) fn address(&self, is_admin: bool) -> SocketAddr {
        let port = self
            .admin_port
            .as_ref()
            .filter(|_| is_admin)
            .unwrap_or(&self.port);
        (Ipv4Addr::LOCALHOST, port.number()).into()
    }

    /// Checks that the gateway's ports aren't open to other machines, if the system lists them.
    #[track_caller]
    pub fn expect_loopback_only(&self) {
        let ports = [false, true].map(|is_admin| self.address(is_admin).port());
        for it in self.process.iter().filter_map(Process::listeners).flatten() {
            let is_exposed = ports.contains(&it.port()) && !it.ip().to_canonical().is_loopback();
            self.check(!is_exposed, "the gateway must only listen on 127.0.0.1", it);
        }
    }

    /// Returns a backend's address, and starts the backend if it's new.
    pub fn address_of(&self, backend: &str) -> String {
        self.backend(backend).address.to_string()
    }

    fn backend(&self, name: &str) -> RefMut<'_, Backend> {
        let start = || {
            let (port, traffic, name) = (Port::reserve(), self.traffic.clone(), name.to_string());
            let is_probed = config::is_probed(&self.config, &name);
            let backend = Backend::start(port.number(), move |it| {
                traffic.read_call(&name, is_probed, it)
            });
            (backend.expect("the tests can't start a backend"), port)
        };
        RefMut::map(self.backends.borrow_mut(), |all| {
            &mut all.entry(name.into()).or_insert_with(start).0
        })
    }

    /// Makes a backend refuse new connections.
    pub fn stop(&self, backend: &str) {
        self.backend(backend).stop();
        self.note(format!("Backend {backend} now refuses connections."));
    }

    /// Undoes [`Gateway::stop`].
    pub fn resume(&self, backend: &str) {
        self.note(format!("Backend {backend} accepts connections again."));
        self.backend(backend)
            .resume()
            .expect("the tests can't restart a backend");
    }

    /// Makes the clients and the backends stop reading after the head of each new message.
    pub fn stall(&self) {
        self.note("The clients and the backends stop reading bodies.");
        self.traffic.state().is_stalled = true;
    }

    /// Adds a sentence to the events that a failure shows.
    pub fn note(&self, sentence: impl ToString) {
        self.traffic
            .state()
            .events
            .push((None, sentence.to_string()));
    }

    /// Waits until `check` returns a value.
    #[track_caller]
    pub(crate) fn wait<T>(&self, expected: &str, check: impl FnMut(&mut State) -> Option<T>) -> T {
        match self.wait_for_traffic(expected, check) {
            Some(value) => value,
            None => self.fail_as_hung(expected),
        }
    }

    /// Calls `check` until it returns a value, for a change that no message announces.
    #[track_caller]
    pub fn eventually<T>(&self, expected: &str, mut check: impl FnMut() -> Option<T>) -> T {
        let events = self.traffic.state().events.len();
        let check = || {
            // The repetitions would push their cause out of the report.
            self.traffic.state().events.truncate(events);
            check()
        };
        match poll_for(awaited(expected), interval::patience(), check) {
            Some(value) => value,
            None => self.time_out(expected),
        }
    }

    /// Like [`Gateway::wait`], for a behavior whose absence doesn't mean that the gateway hangs.
    #[track_caller]
    pub(crate) fn wait_for_behavior<T>(
        &self,
        expected: &str,
        check: impl FnMut(&mut State) -> Option<T>,
    ) -> T {
        match self.wait_for_traffic(expected, check) {
            Some(value) => value,
            None => self.time_out(expected),
        }
    }

    fn wait_for_traffic<T>(
        &self,
        expected: &str,
        check: impl FnMut(&mut State) -> Option<T>,
    ) -> Option<T> {
        let limit = interval::patience();
        let process = self.process.as_ref();
        let _wait = process.map(|it| it.begin_wait(awaited(expected), limit));
        self.traffic.wait(limit, check)
    }

    /// Gives up on something that even a responsive gateway may never do.
    #[track_caller]
    fn time_out(&self, expected: &str) -> ! {
        record_timeout();
        self.fail_now(expected, GAVE_UP)
    }

    /// Like [`Gateway::time_out`], but adds the stacks, which backlings explains as a hang.
    #[track_caller]
    fn fail_as_hung(&self, expected: &str) -> ! {
        record_timeout();
        self.report_failure(GAVE_UP);
        if let Some(process) = &self.process {
            print!("{}", process.stacks());
        }
        panic!("{expected}")
    }

    /// Fails the test unless `condition` holds.
    #[track_caller]
    pub fn check(&self, condition: bool, expected: &str, actual: impl Display) {
        if !condition {
            self.fail(expected, actual);
        }
    }

    /// Prints the report, which starts with `actual`, and panics with `expected`.
    #[track_caller]
    pub fn fail(&self, expected: &str, actual: impl Display) -> ! {
        interval::repeat_if_possible();
        self.fail_now(expected, &actual.to_string())
    }

    #[track_caller]
    fn fail_now(&self, expected: &str, actual: &str) -> ! {
        self.report_failure(actual);
        panic!("{expected}")
    }

    fn report_failure(&self, actual: &str) {
        interval::record_failure();
        let actual = Vec::from_iter(actual.lines().map(String::from));
        let calls = report::events(&self.traffic.state().events, self.focus.borrow().as_ref());
        let config = report::config(&self.config);

        let mut text = String::new();
        for (label, lines) in [("Actual:", actual), ("Calls:", calls), ("Config:", config)] {
            text += &report::labeled(label, &lines, |line| self.name_backends(line));
        }
        text += &report::process(self.process.as_ref(), &self.log);
        print!("{text}");
    }

    /// Replaces the backends' addresses, because names are easier to follow than ports.
    fn name_backends(&self, mut text: String) -> String {
        for (name, (backend, _)) in self.backends.borrow().iter() {
            text = text.replace(&backend.address.to_string(), &format!("<{name}>"));
        }
        text
    }
}

impl Drop for Gateway {
    fn drop(&mut self) {
        self.traffic.update(|state| state.is_stalled = false);
        let mut rejected = self.rejected.take().into_iter();
        let forwarded = rejected.find(|it| self.traffic.state().take_call(it).is_some());
        if forwarded.is_some() && !thread::panicking() {
            self.focus.replace(forwarded);
            self.fail("a rejected request must not reach a backend afterward", "");
        }
    }
}
