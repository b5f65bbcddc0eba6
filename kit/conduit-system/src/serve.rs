//! Runs the whole system for `backlings serve`.

use std::time::Duration;
use std::{env, thread};

use blackbox::{Database, Launch, Service};
use testbed::balancer::Balancer;
use testbed::fake::{Call, Fake, Reply};

use crate::{default_worker, moderate, notify, replica};

/// The parts of the system that a stage has. Each layout includes the ones before it.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub enum Layout {
    OneReplica,
    TwoReplicas,
    WithModeration,
    WithWorker,
    /// The replicas have a shutdown delay, and the load balancer checks their readiness.
    WithReadiness,
    /// The first replica runs the previous version.
    MixedVersions,
}

/// Runs the system for `backlings serve` until this process is killed.
pub fn serve(layout: Layout) {
    let port = env::var("BACKLINGS_PORT").ok();
    let port: u16 = port
        .and_then(|port| port.parse().ok())
        .expect("BACKLINGS_PORT is not set. Run this with `backlings serve`.");
    let balancer = Balancer::start_on(port).unwrap_or_else(|error| {
        panic!("can't listen on port {port}: {error}. Set PORT to a free one.")
    });
    let database = Database::create();
    let moderator = Fake::start("moderation", printing("moderation", moderate));
    let notifier = Fake::start("notifier", printing("notifier", notify));

    let api = |name| {
        let mut launch = replica(&database, name);
        if layout >= Layout::WithModeration && env::var_os("MODERATION_URL").is_none() {
            launch = launch.env("MODERATION_URL", moderator.url("/checks"));
        }
        if layout >= Layout::WithReadiness && env::var_os("SHUTDOWN_DELAY_MS").is_none() {
            launch = launch.env("SHUTDOWN_DELAY_MS", "3000");
        }
        (name, launch, Some(&balancer))
    };
    let mut launches = match layout {
        Layout::OneReplica => vec![api("service")],
        Layout::MixedVersions => {
            let (name, launch, balancer) = api("old");
            vec![(name, launch.previous_version(), balancer), api("new")]
        }
        _ => vec![api("replica A"), api("replica B")],
    };
    if layout >= Layout::WithWorker {
        launches.push(("worker", default_worker(&database, &notifier), None));
    }
    let has_checks = layout >= Layout::WithReadiness;
    let mut processes = Vec::new();
    for (offset, (name, launch, balancer)) in (1..).zip(launches) {
        let launch = launch.on_log(move |line: &str| {
            let is_check = line.contains("\"/ready\"") || line.contains("\"/health\"");
            if !(has_checks && is_check) {
                print_as(name, line);
            }
        });
        let port = port.checked_add(offset).unwrap_or(0);
        processes.push(Supervised::start(name, launch, port, balancer));
    }

    println!();
    if layout > Layout::OneReplica {
        println!("{:14} http://{}", "load balancer", balancer.address());
    }
    for process in &processes {
        let is_alone = layout == Layout::OneReplica;
        let entrance = if is_alone {
            &balancer
        } else {
            &process.entrance
        };
        let (name, pid) = (process.name, process.service.pid());
        println!("{name:14} http://{}  (PID {pid})", entrance.address());
    }
    println!("These URLs forward to the processes, which get a new PORT at each start.");
    println!("psql {}", database.url());
    if let Some(url) = database.redis_url() {
        println!("redis-cli -u {url}");
    }
    if has_checks {
        println!("Log lines for /ready and /health are hidden.");
    }
    println!();

    loop {
        thread::sleep(Duration::from_secs(1));
        for process in &mut processes {
            if has_checks {
                process.check_readiness();
            }
            process.replace_if_exited();
        }
    }
}

/// A process that is replaced when it exits, like a pod.
pub struct Supervised<'a> {
    pub name: &'static str,
    launch: Launch,
    pub service: Service,
    /// Forwards to this process alone, so that its URL survives restarts.
    pub entrance: Balancer,
    /// The shared load balancer, if the process gets traffic from it.
    balancer: Option<&'a Balancer>,
}

impl<'a> Supervised<'a> {
    pub fn start(
        name: &'static str,
        launch: Launch,
        port: u16,
        balancer: Option<&'a Balancer>,
    ) -> Self {
        let process = Self {
            name,
            service: launch.clone().start(),
            launch,
            entrance: Balancer::start_on(port).unwrap_or_else(|_| Balancer::start()),
            balancer,
        };
        process.register();
        process
    }

    fn register(&self) {
        for balancer in self.balancer.into_iter().chain([&self.entrance]) {
            balancer.add(self.name, self.service.address());
        }
    }

    pub fn check_readiness(&self) {
        let Some(balancer) = self.balancer else {
            return;
        };
        // The learner may not have written /ready yet.
        let response = self.service.get("/ready").attempt();
        let is_missing = response.is_ok_and(|response| response.status() == 404);
        let path = if is_missing { "/health" } else { "/ready" };
        let was_ready = balancer.backend(self.name).is_in_rotation;
        if balancer.check(self.name, path) != was_ready {
            let change = if was_ready { "leaves" } else { "rejoins" };
            print_as("balancer", &format!("{} {change} the rotation", self.name));
        }
    }

    pub fn replace_if_exited(&mut self) {
        if let Some(status) = self.service.wait_for_exit(Duration::ZERO) {
            print_as(self.name, &format!("exited ({status})"));
            self.service = self.launch.clone().start();
            self.register();
            print_as(
                self.name,
                &format!("restarted (PID {})", self.service.pid()),
            );
        }
    }
}

/// Makes a fake's script print each call and its reply.
pub fn printing(name: &'static str, script: fn(&Call) -> Reply) -> impl Fn(&Call) -> Reply {
    move |call| {
        let reply = script(call);
        let (method, path) = (call.method(), call.path());
        print_as(name, &format!("{method} {path} {}", call.body));
        for header in ["Idempotency-Key", "X-Request-Id", "traceparent"] {
            if let Some(value) = call.header(header) {
                print_as(name, &format!("  {header}: {value}"));
            }
        }
        print_as(name, &format!("  {}", reply.describe()));
        reply
    }
}

pub fn print_as(name: &str, line: &str) {
    println!("{name:10} | {line}");
}
