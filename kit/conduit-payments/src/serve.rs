//! Runs Conduit and the payments service for `backlings serve`.

use std::collections::BTreeMap;
use std::time::{Duration, Instant};
use std::{env, thread};

use amqpbed::{Broker, Event, Step};
use blackbox::{Database, Launch};
use conduit_system::{Supervised, print_as, printing};
use testbed::balancer::Balancer;
use testbed::fake::Fake;

use crate::payments_api::SERVICE_TOKEN;
use crate::processes::default_payments;
use crate::provider::{Provider, Status};
use crate::standby::Standby;

/// How long the provider leaves a transaction `processing`.
const PROCESSING_TIME: Duration = Duration::from_secs(5);

/// The servers that Conduit's database is on.
#[derive(Clone, Copy, PartialEq, Eq)]
pub enum Layout {
    PrimaryOnly,
    WithStandby,
}

/// Runs the system of part 2, the payments service and the provider until this process is killed.
/// Every process also gets `variables`.
pub fn serve(layout: Layout, variables: &[(&str, String)]) {
    let port = setting("BACKLINGS_PORT").parse::<u16>();
    let port = port.expect("backlings passes a valid port");
    let balancer = Balancer::start_on(port).unwrap_or_else(|error| {
        panic!("can't listen on port {port}: {error}. Set PORT to a free one.")
    });
    let (database, payments_database) = (Database::create(), Database::create());
    let moderator = Fake::start(
        "moderation",
        printing("moderation", conduit_system::moderate),
    );
    let notifier = Fake::start("notifier", printing("notifier", conduit_system::notify));
    let provider = Provider::start();
    provider.on_event(|text| print_as("provider", text));

    let start = |name: &'static str, offset, mut launch: Launch, balancer| {
        for (variable, value) in variables {
            launch = launch.env(variable, value);
        }
        let launch = launch.on_log(move |line: &str| {
            if !line.contains("\"/ready\"") && !line.contains("\"/health\"") {
                print_as(name, line);
            }
        });
        let port = port.checked_add(offset).unwrap_or(0);
        Supervised::start(name, launch, port, balancer)
    };
    let payments = default_payments(&payments_database, &provider);
    // The commands that reproduce a failed test of the payments service set ROLE, and use PORT.
    let is_for_payments = env::var("ROLE").is_ok_and(|role| role == "payments");
    let payments = start(
        "payments",
        4,
        payments,
        is_for_payments.then_some(&balancer),
    );
    let payments_address = payments.entrance.address();
    let payments_url = format!("http://{payments_address}");
    let standby_url = (layout == Layout::WithStandby).then(|| database.url_via(Standby::address()));
    let api = |name, offset| {
        let mut launch = conduit_system::replica(&database, name)
            .env("ROLE", "api")
            .env("MODERATION_URL", moderator.url("/checks"))
            .env("PAYMENTS_URL", &payments_url)
            .env("SERVICE_TOKEN", SERVICE_TOKEN);
        if let Some(url) = &standby_url {
            launch = launch.env("DATABASE_REPLICA_URL", url);
        }
        start(
            name,
            offset,
            launch,
            (!is_for_payments).then_some(&balancer),
        )
    };
    let worker = conduit_system::default_worker(&database, &notifier);
    let mut processes = [
        api("replica A", 1),
        api("replica B", 2),
        start("worker", 3, worker, None),
        payments,
    ];

    println!("\n{:14} http://{}", "load balancer", balancer.address());
    for process in &processes {
        let (name, address) = (process.name, process.entrance.address());
        println!(
            "{name:14} http://{address}  (PID {})",
            process.service.pid()
        );
    }
    println!("{:14} {}", "provider", provider.url());
    for (variable, value) in variables {
        println!("{variable:14} {value}");
    }
    println!("{:14} psql {}", "Conduit's data", database.url());
    if let Some(url) = &standby_url {
        println!("{:14} psql {url}", "its standby");
    }
    println!("{:14} psql {}", "payments' data", payments_database.url());
    if let Some(url) = database.redis_url() {
        println!("{:14} redis-cli -u {url}", "cache");
    }
    println!("A process that exits is restarted. Its URL stays the same.");
    println!("Log lines for /ready and /health are hidden. In another terminal, try:\n");
    println!("API=http://{}/api", balancer.address());
    println!("PAYMENTS={payments_url}");
    println!("SERVICE='Authorization: Bearer {SERVICE_TOKEN}'");
    println!("curl $PAYMENTS/payments/tip-1 -H \"$SERVICE\"\n");

    let mut first_seen = BTreeMap::new();
    loop {
        thread::sleep(Duration::from_secs(1));
        for process in &mut processes {
            process.check_readiness();
            process.replace_if_exited();
        }
        for transaction in provider.books() {
            let since = first_seen.entry(transaction.id).or_insert(Instant::now());
            if transaction.status == Status::Processing && since.elapsed() >= PROCESSING_TIME {
                provider.settle(&transaction.reference);
            }
        }
        provider.deliver_webhooks(payments_address);
    }
}

/// Runs the system with a broker for `backlings serve`, and prints every event.
pub fn serve_with_broker(layout: Layout) {
    let broker = Broker::start();
    let variables = [
        ("AMQP_URL", broker.url().to_string()),
        ("AMQP_PREFIX", broker.prefix().to_string()),
    ];
    thread::spawn(move || {
        for index in 0.. {
            let next = |events: &[Event]| events.get(index).cloned();
            let event = loop {
                if let Some(event) = broker.wait_for(Duration::from_secs(60), next) {
                    break event;
                }
            };
            if matches!(event.step, Step::Publish | Step::Reject) {
                let text = format!("{}: {}", event.describe(), event.message.text());
                print_as("broker", &text);
            }
        }
    });
    serve(layout, &variables);
}

fn setting(name: &str) -> String {
    env::var(name).unwrap_or_else(|_| panic!("{name} is not set. Run this with `backlings serve`."))
}
