//! Runs the gateway, two replicas, a worker and a simulated user for `backlings serve`.

use std::collections::BTreeSet;
use std::net::SocketAddr;
use std::time::Duration;
use std::{env, thread};

use fault_injection::client;
use http_tests::{Companion, Database, Launch, ServerUrl};

use super::{Gateway, Instances, Settings};
use crate::output::SIMULATED;
use crate::serve::list_scrape_ports;
use crate::{
    Supervised, default_worker, main_port, nearby_port, notifier, print_as, print_log, replica,
};

/// Long enough to watch requests fail after a crash.
const TTL: Duration = Duration::from_secs(5);
const PAUSE: Duration = Duration::from_millis(100);
/// The simulated user reports on this many requests at a time.
const ROUND: usize = 10;
const HIDDEN_PATHS: &[&str] = &["/ready", "/health", "/metrics"];

/// Runs the system until this process is killed.
pub fn serve() {
    let settings = Settings {
        port: main_port(),
        admin_port: nearby_port(5),
        ttl: TTL,
    };
    let database = Database::create();
    let notifier = notifier();

    let launches = [
        ("replica A", replica(&database, "replica A")),
        ("replica B", replica(&database, "replica B")),
        ("worker", default_worker(&database, &notifier)),
    ];
    let mut processes = Vec::new();
    for (offset, (name, launch)) in (1..).zip(launches) {
        let launch = configure(launch, settings).on_log(|line| print_log(name, line, HIDDEN_PATHS));
        processes.push(Supervised::start(name, launch, nearby_port(offset), None));
    }
    list_scrape_ports(&processes[..2]);

    // This comes last, because backlings announces the system as soon as the main port is open.
    let mut gateway = start_gateway(settings);
    print_overview(&gateway, &processes, &database);
    thread::spawn(move || simulate_user(settings.address()));

    let mut listed = Instances::new();
    loop {
        thread::sleep(PAUSE);
        if let Ok(instances) = gateway.instances() {
            print_changes(&listed, &instances, &processes);
            listed = instances;
        }

        if let Some(exit) = gateway.process().and_then(Companion::exit) {
            print_as("gateway", &exit);
            drop(gateway);
            gateway = start_gateway(settings);
            listed.clear();
            if let Some(process) = gateway.process() {
                print_as("gateway", &format!("restarted (PID {})", process.pid()));
            }
        }

        for process in &mut processes {
            process.replace_if_exited();
        }
    }
}

/// Adds the settings that the learner's shell doesn't have.
fn configure(mut launch: Launch, settings: Settings) -> Launch {
    let defaults = [
        ("REGISTRY_URL", settings.registry_url()),
        ("REGISTRY_HEARTBEAT_MS", "1000".into()),
        ("SHUTDOWN_DELAY_MS", "1000".into()),
    ];
    for (name, value) in defaults {
        if env::var_os(name).is_none() {
            launch = launch.env(name, value);
        }
    }
    launch
}

/// Starts the learner's gateway. The first parts don't need it, so the stand-in can take its place.
fn start_gateway(settings: Settings) -> Gateway {
    Gateway::own(settings).unwrap_or_else(|failure| {
        for line in &failure.log {
            print_as("gateway", line);
        }
        println!("Your gateway didn't start: {}", failure.reason);
        println!(
            "Using a stand-in. Test yours with `{}`.",
            Companion::test_command()
        );
        Gateway::stand_in(settings)
    })
}

fn print_overview(gateway: &Gateway, processes: &[Supervised<'_>], database: &Database) {
    let settings = gateway.settings();
    let address = settings.address();

    println!();
    match gateway.process() {
        Some(process) => println!(
            "{:14} http://{address}  (PID {})",
            "your gateway",
            process.pid()
        ),
        None => println!("{:14} http://{address}", "stand-in"),
    }
    for process in processes {
        let address = process.entrance.address();
        println!(
            "{:14} http://{address}  (PID {})",
            process.name,
            process.service.pid()
        );
    }
    println!("{:14} {}", "registry", settings.registry_url());
    println!("{}", ServerUrl::client_command(&database.url()));
    println!("A save clears the database.");
    println!(
        "Stop a process with `kill PID`, or crash it with `kill -9 PID`. It is then replaced."
    );
    println!(
        "Leases last {} s. The simulated user's log lines are hidden.\n",
        TTL.as_secs()
    );
}

fn print_changes(before: &Instances, now: &Instances, processes: &[Supervised<'_>]) {
    for address in before.keys().filter(|it| !now.contains_key(*it)) {
        print_as("registry", &format!("{address} is no longer listed"));
    }
    for (address, state) in now {
        if before.get(address) == Some(state) {
            continue;
        }

        let mut processes = processes.iter();
        let process = processes.find(|it| it.service.address().to_string() == *address);
        let name = process.map_or("unknown process", |it| it.name);
        print_as("registry", &format!("{address} ({name}) is {state}"));
    }
}

/// Keeps listing articles through the gateway. It reports failures, and the first round without any.
fn simulate_user(gateway: SocketAddr) {
    let mut last_report = String::new();
    loop {
        let mut failures = Vec::new();
        for _ in 0..ROUND {
            thread::sleep(PAUSE);
            match client::get(gateway, "/api/articles", &[("X-Request-Id", SIMULATED)]) {
                Ok((200, _)) => {}
                Ok((status, _)) => failures.push(status.to_string()),
                Err(_) => failures.push("no response".into()),
            }
        }

        let kinds = Vec::from_iter(BTreeSet::from_iter(failures.clone())).join(", ");
        let report = match failures.len() {
            0 => "every request succeeds".into(),
            ROUND => format!("every request fails ({kinds})"),
            count => format!("{count} of {ROUND} requests failed ({kinds})"),
        };
        let is_steady = [0, ROUND].contains(&failures.len()) && report == last_report;
        if !is_steady {
            print_as("user", &report);
        }
        last_report = report;
    }
}
