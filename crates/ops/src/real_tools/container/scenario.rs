//! Checks a service in a container: its health, its API, its shutdown and whether its data survives.

use std::time::{Duration, Instant};

use backlings_base::supervise::Cancel;
use backlings_course::{ContainerCheck, HttpCheck, RuntimeTest};

use super::fault::Fault;
use super::image::ImageConfig;
use super::lifecycle::Container;
use super::poll::poll;
use super::requests::Api;
use super::settings::Settings;
use super::stop_signal::StopSignal;
use crate::real_tools::report::Step;
use crate::real_tools::session::Session;
use crate::real_tools::stop::Stop;

const STARTUP_TIMEOUT: Duration = Duration::from_secs(60);
/// After this long without a response, the status says what usually causes that.
const SLOW_STARTUP: Duration = Duration::from_secs(10);
/// The limit for each phase of the shutdown.
const SHUTDOWN_TIMEOUT: Duration = Duration::from_secs(20);

/// The steps for one image.
pub(super) struct Scenario<'a> {
    container: &'a Container<'a>,
    check: &'a ContainerCheck,
    settings: Settings,
    signal: StopSignal,
    api: Api,
}

enum Startup {
    Responding,
    Exited(i32),
}

impl<'a> Scenario<'a> {
    pub(super) fn new(
        container: &'a Container<'a>,
        image: &ImageConfig,
        check: &'a ContainerCheck,
    ) -> Self {
        Self {
            container,
            check,
            settings: Settings::new(image, check),
            signal: StopSignal::new(image.stop_signal.as_deref().unwrap_or_default()),
            api: Api::default(),
        }
    }

    /// Runs the steps until one fails.
    pub(super) fn run(mut self, session: &mut Session<'_>) -> Result<(), Stop> {
        let check = self.check;

        (session.on_step)("starting the container");
        self.start(session)?;
        session.passed_tests.push(RuntimeTest::ContainerStarts);

        (session.on_step)("sending requests");
        for request in [&check.health].into_iter().chain(&check.requests) {
            self.send(session, request, "")?;
        }
        session.passed_tests.push(RuntimeTest::ServiceResponds);

        let signal = &self.signal;
        (session.on_step)(&format!("sending {signal} during a request"));
        let command = format!("{signal} during {}", self.api.describe(&check.in_flight));
        self.record(command, self.shut_down(session.cancel), session)?;
        session.passed_tests.push(RuntimeTest::ServiceDrains);

        match (&check.volume, &self.settings.data_dir) {
            (Some(_), Some(_)) => self.replace(session),
            (Some(variable), None) => {
                session.report().notes.push(format!(
                    "The container got no volume and wasn't replaced, because the image doesn't \
                     set {variable}."
                ));
                Ok(())
            }
            (None, _) => Ok(()),
        }
    }

    /// Starts a container, and waits until its service responds.
    fn start(&mut self, session: &mut Session<'_>) -> Result<(), Stop> {
        self.api.port = self.container.start(session, &self.settings)?;

        match self.wait_until_up(session) {
            Ok(()) => Ok(()),
            Err(stop) => self.record(self.api.describe(&self.check.health), Err(stop), session),
        }
    }

    /// Starts a new container with the same volume, and expects the data to be there.
    fn replace(&mut self, session: &mut Session<'_>) -> Result<(), Stop> {
        (session.on_step)("replacing the container");
        // If this fails, so does the start, which explains why.
        self.container.remove();
        self.start(session)?;

        for request in &self.check.after_restart {
            let context = "A new container with the same volume has lost the data. ";
            self.send(session, request, context)?;
        }
        session
            .passed_tests
            .push(RuntimeTest::DataOutlivesContainer);
        Ok(())
    }

    /// Sends a request and records the result. The message of a failure starts with `context`.
    fn send(
        &mut self,
        session: &mut Session<'_>,
        request: &HttpCheck,
        context: &str,
    ) -> Result<(), Stop> {
        let result = match self.api.check(request) {
            Ok(()) => Ok(request.status.to_string()),
            Err(mut fault) => {
                if fault.has_response() {
                    fault.message.insert_str(0, context);
                }
                Err(fault.into())
            }
        };
        self.record(self.api.describe(request), result, session)
    }

    /// Records a step. If the service failed it, the evidence ends with the container's log.
    fn record(
        &self,
        command: String,
        result: Result<String, Stop>,
        session: &mut Session<'_>,
    ) -> Result<(), Stop> {
        match result {
            Ok(output) => session.record(Step::new(command, true, output)),
            Err(Stop::Fault(fault)) => {
                let fault = fault.with_log(&self.container.log()?);
                let step = Step::new(command, false, fault.to_string());
                session.report().steps.push(step);
                Err(fault.into())
            }
            Err(stop) => Err(stop),
        }
    }

    /// Waits until the service responds to its health check.
    fn wait_until_up(&self, session: &Session<'_>) -> Result<(), Stop> {
        let port = self.settings.port;
        let started = Instant::now();
        let outcome = poll(STARTUP_TIMEOUT, session.cancel, || {
            if started.elapsed() > SLOW_STARTUP {
                (session.on_step)(&format!("waiting for the service on 0.0.0.0:{port}"));
            }
            Ok(match self.container.exit_status()? {
                Some(status) => Some(Startup::Exited(status)),
                None if self.api.responds(&self.check.health) => Some(Startup::Responding),
                None => None,
            })
        })?;

        let fault = match outcome {
            Some(Startup::Responding) => return Ok(()),
            Some(Startup::Exited(status)) => {
                Fault::new("The container exited before it responded.").with_exit_status(status)
            }
            None => Fault::new(format!(
                "There was no response within {} s. The service must listen on 0.0.0.0:{port}, \
                 because 127.0.0.1 can't be reached from outside the container.",
                STARTUP_TIMEOUT.as_secs()
            )),
        };
        Err(fault.into())
    }

    /// Sends the stop signal during a request. The service must stop accepting requests, finish that
    /// one and exit. Returns a summary of what it did.
    fn shut_down(&self, cancel: &Cancel) -> Result<String, Stop> {
        let Self {
            container,
            check,
            signal,
            api,
            ..
        } = self;
        let fail = |what: &str| Err(Fault::new(what).into());

        // The second request gives the service time to read the first one's headers.
        let in_flight = api.begin(&check.in_flight);
        let is_responding = api.responds(&check.health);
        let in_flight = match in_flight {
            Ok(in_flight) if is_responding => in_flight,
            _ => return fail("The service stopped responding before the signal was sent."),
        };

        container.send(signal)?;
        let has_closed = || Ok((!api.responds(&check.health)).then_some(()));
        if poll(SHUTDOWN_TIMEOUT, cancel, has_closed)?.is_none() {
            return fail(&format!(
                "The service kept accepting requests after {signal}. Only the container's first \
                 process (PID 1) gets the signal, so a script must start the service with `exec`."
            ));
        }

        let expected = check.in_flight.status;
        match in_flight.finish() {
            Some(status) if status == expected => {}
            Some(status) => {
                return fail(&format!(
                    "Expected status {expected} for the request in flight, but got {status}."
                ));
            }
            None => return fail("The request in flight got no response."),
        }

        match poll(SHUTDOWN_TIMEOUT, cancel, || container.exit_status())? {
            Some(status) if signal.is_clean_exit(status) => Ok(format!(
                "{expected}, and then the container exited with status {status}"
            )),
            Some(status) => fail(&format!(
                "The container exited with status {status}, not 0."
            )),
            None => fail("The container kept running after its last request."),
        }
    }
}
