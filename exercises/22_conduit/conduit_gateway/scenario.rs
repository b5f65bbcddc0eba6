//! Restarts and crashes replicas behind a gateway, and works out which program a failure belongs to.
//!
//! The gateway only has to do what `gateway_routing`, `gateway_identity` and `gateway_discovery` test.

use std::sync::Mutex;
use std::sync::atomic::{AtomicBool, AtomicUsize, Ordering};
use std::thread;
use std::time::{Duration, Instant};

use conduit_api::{article_fields, register};
use conduit_system::gateway::{Gateway, Settings, StartFailure, describe};
use fault_injection::client;
use http_tests::{
    Companion, Database, Launch, PATIENCE, Port, Service, Signal, json, lock, log_section, poll,
    section,
};

use crate::registry::{patient, terminate};

/// A replica that leaves without telling the registry stays listed for the whole test.
const LONG_LEASE: Duration = Duration::from_secs(600);
/// A stalled machine can make a healthy replica miss the first lease, so a lapse gets another try.
const SHORT_LEASES: [Duration; 2] = [Duration::from_millis(1500), Duration::from_secs(5)];

/// How many requests have to succeed after each change.
const REQUESTS: usize = 10;
const PAUSE: Duration = Duration::from_millis(10);

#[derive(Clone, Copy)]
pub enum Scenario {
    RollingRestart,
    Crash,
}

/// How a scenario went wrong.
struct Problem {
    expected: String,
    actual: String,
    /// Whether a lease that ended too early would explain it.
    may_be_lapse: bool,
}

/// A problem and its evidence. The processes are gone by the time that it's reported.
struct Failure {
    problem: Problem,
    events: Vec<String>,
    gateway_log: Vec<String>,
    /// The log of the replica that started last.
    replica_log: Vec<String>,
}

/// Everything that runs during a scenario.
struct System {
    gateway: Gateway,
    database: Database,
    replicas: Vec<Service>,
    events: Vec<String>,
}

/// A user who reads and writes through the gateway.
struct Client {
    settings: Settings,
    authorization: String,
    sent: AtomicUsize,
}

impl Scenario {
    /// Runs the scenario through the stand-in, so that any failure is Conduit's.
    #[track_caller]
    pub fn check_conduit(self) {
        if let Err(failure) = self.run(&Gateway::stand_in) {
            failure.print();
            print!("{}", log_section("Log tail:", &failure.replica_log));
            panic!(
                "Conduit, behind the stand-in gateway: {}",
                failure.problem.expected
            );
        }
    }

    /// Runs the scenario through the learner's gateway.
    #[track_caller]
    pub fn check_gateway(self) {
        let start = |settings| Gateway::own(settings).unwrap_or_else(|it| fail_to_start(&it));
        let Err(failure) = self.run(&start) else {
            return;
        };

        // The gateway is only at fault if the same Conduit passes without it.
        self.check_conduit();
        failure.print();
        print!("{}", log_section("Gateway:", &failure.gateway_log));
        panic!(
            "Your gateway fails where the stand-in passes. Test it with `{}`.\n{}",
            Companion::test_command(),
            failure.problem.expected
        );
    }

    fn run(self, start_gateway: &dyn Fn(Settings) -> Gateway) -> Result<(), Box<Failure>> {
        // The processes of several scenarios could starve each other of CPU time, and miss heartbeats.
        static RUNNING: Mutex<()> = Mutex::new(());
        let _turn = lock(&RUNNING);

        match self {
            Self::RollingRestart => System::run(start_gateway, LONG_LEASE, System::rolling_restart),
            Self::Crash => match System::run(start_gateway, SHORT_LEASES[0], System::crash) {
                Err(failure) if failure.problem.may_be_lapse => {
                    System::run(start_gateway, SHORT_LEASES[1], System::crash)
                }
                result => result,
            },
        }
    }
}

fn fail_to_start(failure: &StartFailure) -> ! {
    print!("{}", log_section("Gateway:", &failure.log));
    let command = Companion::test_command();
    panic!(
        "Your gateway didn't start. Test it with `{command}`.\n{}",
        failure.reason
    );
}

impl Failure {
    fn print(&self) {
        print!("{}", section("Actual:", &[&self.problem.actual]));
        print!("{}", section("Events:", &self.events));
    }
}

impl System {
    /// Starts a gateway and two replicas, and then takes `steps`.
    fn run(
        start_gateway: &dyn Fn(Settings) -> Gateway,
        ttl: Duration,
        steps: fn(&mut Self, &Client) -> Result<(), Problem>,
    ) -> Result<(), Box<Failure>> {
        let ports = [Port::reserve(), Port::reserve()];
        let settings = Settings {
            port: ports[0].number(),
            admin_port: ports[1].number(),
            ttl,
        };
        let mut system = Self {
            database: Database::create(),
            gateway: start_gateway(settings),
            replicas: Vec::new(),
            events: Vec::new(),
        };

        let launches = ["replica A", "replica B"].map(|name| system.launch(name));
        system.replicas.extend(Launch::start_together(launches));
        let client = Client {
            settings,
            authorization: format!("Token {}", register(&system.replicas[0], "alice").token),
            sent: AtomicUsize::new(0),
        };
        system.events.push(format!(
            "replicas A and B start, with ttl_ms {}",
            ttl.as_millis()
        ));

        let result = (0..2).try_for_each(|index| system.wait_until_active(index));
        let result = result.and_then(|()| steps(&mut system, &client));
        result.map_err(|problem| system.into_failure(problem))
    }

    /// Replaces each replica while a client keeps sending requests.
    fn rolling_restart(&mut self, client: &Client) -> Result<(), Problem> {
        let about = "during a rolling restart";
        let is_over = AtomicBool::new(false);

        thread::scope(|scope| {
            let traffic = scope.spawn(|| {
                while !is_over.load(Ordering::Relaxed) {
                    client.send(about)?;
                }
                Ok(())
            });
            let stop = SetOnDrop(&is_over);

            for (old, new) in [(0, "replica C"), (1, "replica D")] {
                self.replace(old, new)?;
                client.send_for(Duration::ZERO, about)?;
                if traffic.is_finished() {
                    break;
                }
            }

            drop(stop);
            traffic.join().expect("the client doesn't panic")
        })
    }

    fn replace(&mut self, old: usize, new_name: &str) -> Result<(), Problem> {
        self.replicas.push(self.launch(new_name).start());
        self.events.push(format!("{new_name} starts"));
        self.wait_until_active(self.replicas.len() - 1)?;

        terminate(&self.replicas[old]);
        self.record(old, "gets SIGTERM");
        self.wait_for_state(
            old,
            None,
            "after SIGTERM: expected the replica to leave the registry",
        )?;

        // The registry says that it has no requests left, so its long delay can be cut short.
        self.replicas[old].signal(Signal::Kill);
        self.record(old, "is no longer listed, so the test ends its delay");
        Ok(())
    }

    /// Kills a replica, and then watches the other one outlive its first lease.
    fn crash(&mut self, client: &Client) -> Result<(), Problem> {
        client.send_for(Duration::ZERO, "before the crash")?;

        self.replicas[0].signal(Signal::Kill);
        self.record(0, "is killed");
        for _ in 0..REQUESTS {
            // The gateway can't know yet, so these may fail.
            client.send("").ok();
        }

        self.wait_for_state(
            0,
            None,
            "after a crash: expected the registry to drop the replica",
        )?;
        self.record(0, "is no longer listed");
        client.send_for(
            client.settings.ttl,
            "after the registry dropped a crashed replica",
        )
    }

    fn launch(&self, name: &str) -> Launch {
        let replica = conduit_system::replica(&self.database, name);
        patient(replica, &self.gateway.settings().registry_url())
    }

    fn record(&mut self, replica: usize, event: &str) {
        self.events
            .push(format!("{} {event}", self.replicas[replica].name()));
    }

    fn wait_until_active(&self, replica: usize) -> Result<(), Problem> {
        self.wait_for_state(
            replica,
            Some("active"),
            "expected a new replica to be listed as active",
        )
    }

    /// Waits until the registry lists a replica with this state or, given `None`, not at all.
    fn wait_for_state(
        &self,
        replica: usize,
        state: Option<&str>,
        expected: &str,
    ) -> Result<(), Problem> {
        let replica = &self.replicas[replica];
        let address = replica.address().to_string();
        let ttl = self.gateway.settings().ttl;
        let limit = if ttl < LONG_LEASE {
            ttl + PATIENCE
        } else {
            PATIENCE
        };

        let mut actual = String::new();
        let reached = poll(limit, || {
            let instances = self
                .gateway
                .instances()
                .map_err(|error| actual = error)
                .ok()?;
            let listed = instances.get(&address).map(String::as_str);
            actual = format!("{} is {}", replica.name(), listed.unwrap_or("not listed"));
            (listed == state).then_some(())
        });
        reached.ok_or_else(|| Problem {
            expected: expected.into(),
            actual,
            may_be_lapse: false,
        })
    }

    fn into_failure(mut self, problem: Problem) -> Box<Failure> {
        let gateway = self.gateway.process();
        if let Some(exit) = gateway.and_then(Companion::exit) {
            self.events.push(format!("the gateway {exit}"));
        }
        Box::new(Failure {
            problem,
            gateway_log: gateway.map(Companion::logs).unwrap_or_default(),
            replica_log: self.replicas.last().map(Service::logs).unwrap_or_default(),
            events: self.events,
        })
    }
}

impl Client {
    /// Sends [`REQUESTS`] requests, and more until `duration` has passed.
    fn send_for(&self, duration: Duration, about: &str) -> Result<(), Problem> {
        let start = Instant::now();
        let mut count = 0;
        while count < REQUESTS || start.elapsed() < duration {
            self.send(about)?;
            count += 1;
        }
        Ok(())
    }

    /// Sends one request. Every third is a write, so that both replicas get both kinds.
    fn send(&self, about: &str) -> Result<(), Problem> {
        thread::sleep(PAUSE);
        let address = self.settings.address();
        let number = self.sent.fetch_add(1, Ordering::Relaxed);

        let (request, status, outcome) = if number.is_multiple_of(3) {
            let headers = [("Authorization", self.authorization.as_str())];
            let body = json!({"article": article_fields(&format!("Article {number}"), &[])});
            let outcome = client::post(address, "/api/articles", &headers, &body);
            ("POST /api/articles", 201, outcome)
        } else {
            ("GET /api/tags", 200, client::get(address, "/api/tags", &[]))
        };

        match outcome {
            Ok((actual, _)) if actual == status => Ok(()),
            _ => Err(Problem {
                expected: format!("{about}: expected every request to succeed"),
                actual: format!("{request} got {}", describe(&outcome)),
                may_be_lapse: matches!(outcome, Ok((503, _))),
            }),
        }
    }
}

/// Stops the client even if a replica fails to start.
struct SetOnDrop<'a>(&'a AtomicBool);

impl Drop for SetOnDrop<'_> {
    fn drop(&mut self) {
        self.0.store(true, Ordering::Relaxed);
    }
}
