//! Runs the whole system for `backlings serve`.

use std::time::Duration;
use std::{env, fs, thread};

use fault_injection::balancer::Balancer;
use http_tests::{Database, ServerUrl};

use crate::{Controls, Supervised, Traffic, default_worker, print_log, replica};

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
    let port = main_port();
    let database = Database::create();
    let controls = Controls::start(nearby_port(5));
    let (moderator, notifier) = (controls.moderator(), controls.notifier());

    // The commands that reproduce a failed test of the worker set ROLE, and use the main port.
    let reproduces_worker =
        layout >= Layout::WithWorker && env::var("ROLE").is_ok_and(|role| role == "worker");

    let api = |name| {
        let mut launch = replica(&database, name);
        if reproduces_worker {
            launch = launch.env("ROLE", "api");
        }
        if layout >= Layout::WithModeration && env::var_os("MODERATION_URL").is_none() {
            launch = launch.env("MODERATION_URL", moderator.url("/checks"));
        }
        if layout >= Layout::WithReadiness && env::var_os("SHUTDOWN_DELAY_MS").is_none() {
            launch = launch.env("SHUTDOWN_DELAY_MS", "3000");
        }
        (name, launch)
    };
    let mut launches = match layout {
        Layout::OneReplica => vec![api("service")],
        Layout::MixedVersions => {
            let (name, launch) = api("old");
            vec![(name, launch.previous_version()), api("new")]
        }
        _ => vec![api("replica A"), api("replica B")],
    };
    let replicas = ..launches.len();
    if layout >= Layout::WithWorker {
        launches.push(("worker", default_worker(&database, &notifier)));
    }
    let has_checks = layout >= Layout::WithReadiness;
    let hidden_paths: &[&str] = match layout {
        _ if has_checks => &["/ready", "/health", "/metrics"],
        Layout::WithWorker => &["/metrics"],
        _ => &[],
    };
    let mut processes = Vec::new();
    for (offset, (name, launch)) in (1..).zip(launches) {
        let launch = launch.on_log(move |line| print_log(name, line, hidden_paths));
        processes.push(Supervised::start(name, launch, nearby_port(offset), None));
    }

    println!();
    if layout > Layout::OneReplica {
        println!("{:14} http://127.0.0.1:{port}", "load balancer");
    }
    for process in &processes {
        let port = match layout {
            Layout::OneReplica => port,
            _ => process.entrance.address().port(),
        };
        let (name, pid) = (process.name, process.service.pid());
        println!("{name:14} http://127.0.0.1:{port}  (PID {pid})");
    }
    println!("These URLs forward to the processes, which get a new PORT at each start.");
    println!("A save clears the database.");
    println!("{}", ServerUrl::client_command(&database.url()));
    if let Some(url) = database.redis_url() {
        println!("{}", ServerUrl::client_command(&url));
    }
    if layout >= Layout::WithWorker {
        let paths = hidden_paths.join(", ");
        println!("Log lines for {paths} and simulated users are hidden.\n");
        controls.print_usage();
    }

    let variables: &[&str] = match layout {
        Layout::OneReplica => &[],
        Layout::MixedVersions => &["OLD", "NEW"],
        _ => &["A", "B"],
    };
    let assignments = variables
        .iter()
        .zip(&processes)
        .map(|(name, process)| format!("{name}=http://{}\n", process.entrance.address()));
    define_for_shell(&String::from_iter(assignments));

    let balancer = open_main_port(&processes[replicas]);
    let (replica_processes, workers) = processes.split_at_mut(replicas.end);
    let backends = if reproduces_worker {
        workers
    } else {
        replica_processes
    };
    for process in backends {
        process.join(&balancer);
    }
    let mut traffic = Traffic::default();
    loop {
        thread::sleep(Duration::from_secs(1));
        for process in &mut processes {
            if has_checks {
                process.check_readiness();
            }
            process.replace_if_exited();
        }
        if controls.is_traffic_on() {
            traffic.send(&processes[replicas]);
        }
    }
}

/// Returns the port that `backlings serve` has chosen for the load balancer.
pub fn main_port() -> u16 {
    let port = env::var("BACKLINGS_PORT").ok();
    port.and_then(|port| port.parse().ok())
        .expect("BACKLINGS_PORT is not set. Run this with `backlings serve`.")
}

/// Returns the port that is `offset` above the main one, or 0 for any free port.
pub fn nearby_port(offset: u16) -> u16 {
    main_port().checked_add(offset).unwrap_or(0)
}

/// Tells backlings which `replicas` Prometheus should scrape, and starts the load balancer. Call
/// this last, because backlings announces the system as soon as the main port accepts connections.
pub fn open_main_port(replicas: &[Supervised<'_>]) -> Balancer {
    list_scrape_ports(replicas);
    let port = main_port();
    Balancer::start_on(port).unwrap_or_else(|error| {
        panic!("can't listen on port {port}: {error}. Set PORT to a free one.")
    })
}

/// Tells backlings which `replicas` Prometheus should scrape.
pub(crate) fn list_scrape_ports(replicas: &[Supervised<'_>]) {
    let line = |it: &Supervised| format!("{}\n", it.entrance.address().port());
    let ports = String::from_iter(replicas.iter().map(line));
    write_for_backlings("BACKLINGS_SCRAPE_PORTS", &ports);
}

/// Has backlings print `lines` with the variables that the learner pastes into their shell. Call this
/// before the main port opens.
pub fn define_for_shell(lines: &str) {
    write_for_backlings("BACKLINGS_SHELL_DEFINITIONS", lines);
}

/// Writes the file that the environment variable names.
fn write_for_backlings(variable: &str, text: &str) {
    if let Some(path) = env::var_os(variable) {
        fs::write(&path, text)
            .unwrap_or_else(|error| panic!("can't write {}: {error}", path.display()));
    }
}
