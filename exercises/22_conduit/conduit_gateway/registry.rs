//! A fake registry that records a process's calls, and replies as a test tells it to.

use std::thread;
use std::time::{Duration, Instant};

use fault_injection::fake::{Call, Fake, Reply};
use http_tests::{Database, Launch, PATIENCE, Service, Signal, poll, section};

pub const URL: &str = "REGISTRY_URL";
pub const HEARTBEAT: &str = "REGISTRY_HEARTBEAT_MS";
pub const TIMEOUT: &str = "REGISTRY_TIMEOUT_MS";
pub const DELAY: &str = "SHUTDOWN_DELAY_MS";
pub const GRACE: &str = "SHUTDOWN_GRACE_SECONDS";

/// A number of milliseconds that doesn't pass during a test.
pub const NEVER: &str = "100000";

/// Not the name in the statement's example, so that it has to come from the variable.
pub const SERVICE_PATH: &str = "/services/blog";

/// How long a test watches for something that must not happen.
pub const QUIET: Duration = Duration::from_millis(300);

/// A process that uses no CPU time for this long isn't about to make a call.
const IDLE: Duration = Duration::from_secs(2);

/// How many of the latest calls a failure shows.
const SHOWN_CALLS: usize = 6;

pub struct Registry {
    pub fake: Fake,
}

/// Configures a process whose timeout, shutdown delay and grace period don't end during a test.
pub fn patient(launch: Launch, registry_url: &str) -> Launch {
    launch
        .env(URL, registry_url)
        .env(HEARTBEAT, "100")
        .env(TIMEOUT, NEVER)
        .env(DELAY, NEVER)
        .env(GRACE, "300")
}

pub fn terminate(service: &Service) {
    // A Python thread that is just starting or ending can take the signal, so wait for a quiet moment.
    service.wait_for_exit(Duration::from_millis(20));
    service.signal(Signal::Term);
}

pub fn is_put(call: &Call) -> bool {
    call.method() == "PUT"
}

pub fn is_delete(call: &Call) -> bool {
    call.method() == "DELETE"
}

impl Registry {
    /// Starts a registry that gives every call this reply.
    pub fn replying(reply: Reply) -> Self {
        Self {
            fake: Fake::start("registry", move |_| reply.clone()),
        }
    }

    pub fn working() -> Self {
        Self::replying(Reply::status(204))
    }

    pub fn url(&self) -> String {
        self.fake.url(SERVICE_PATH)
    }

    /// Configures a [`patient`] replica that uses this registry.
    pub fn replica(&self, database: &Database) -> Launch {
        patient(conduit_system::replica(database, "API"), &self.url())
    }

    /// Waits for a call that `matches`, or fails the test with `expected`.
    #[track_caller]
    pub fn expect_call(
        &self,
        service: &Service,
        expected: &str,
        matches: impl Fn(&Call) -> bool,
    ) -> Call {
        let find = || self.fake.calls().into_iter().find(&matches);
        let cpu_time = || match service.wait_for_exit(Duration::ZERO) {
            None => service.cpu_time(),
            Some(_) => Duration::ZERO,
        };

        // On a busy machine, a process may need much longer, but it keeps using the CPU meanwhile.
        let deadline = Instant::now() + 2 * PATIENCE;
        let mut earlier_cpu_time = None;
        loop {
            // The first measurement comes late, because a process that has made its call may exit.
            let limit = if earlier_cpu_time.is_some() {
                IDLE
            } else {
                QUIET
            };
            if let Some(call) = poll(limit, find) {
                return call;
            }

            let now = cpu_time();
            let is_idle = earlier_cpu_time.is_some_and(|earlier| now <= earlier);
            if is_idle || Instant::now() > deadline {
                self.fail(service, expected);
            }
            earlier_cpu_time = Some(now);
        }
    }

    #[track_caller]
    pub fn expect_registration(&self, service: &Service) -> Call {
        self.expect_call(
            service,
            "expected the API to register with a PUT, but got none",
            is_put,
        )
    }

    #[track_caller]
    pub fn expect_deregistration(&self, service: &Service) -> Call {
        let expected = "after SIGTERM: expected a DELETE to the registry right away, but got none";
        let call = self.expect_call(service, expected, is_delete);
        self.expect_own_path(service, &call);
        call
    }

    /// Watches for a moment, and fails the test with `expected` if any call `matches`.
    #[track_caller]
    pub fn expect_no_call(
        &self,
        service: &Service,
        expected: &str,
        matches: impl Fn(&Call) -> bool,
    ) {
        thread::sleep(QUIET);
        if self.fake.calls().iter().any(matches) {
            self.fail(service, expected);
        }
    }

    #[track_caller]
    pub fn expect_own_path(&self, service: &Service, call: &Call) {
        let path = format!("{SERVICE_PATH}/instances/{}", service.address());
        if call.path() != path {
            print!("{}", section("Expected:", &[path]));
            print!("{}", section("Actual:", &[call.path()]));
            let method = call.method();
            service.fail(&format!(
                "expected the {method} to go to REGISTRY_URL/instances/HOST:PORT"
            ));
        }
    }

    /// Prints the latest calls, and fails the test.
    #[track_caller]
    pub fn fail(&self, service: &Service, message: &str) -> ! {
        let calls = self.fake.calls();
        let latest = &calls[calls.len().saturating_sub(SHOWN_CALLS)..];
        let describe = |call: &Call| {
            let reply = call.reply.as_ref().map(|(_, reply)| reply.describe());
            let reply = reply.unwrap_or_default();
            format!(
                "#{} {}, and the registry {reply}",
                call.number,
                call.method()
            )
        };
        print!(
            "{}",
            section("Calls:", &Vec::from_iter(latest.iter().map(describe)))
        );
        service.fail(message)
    }
}
