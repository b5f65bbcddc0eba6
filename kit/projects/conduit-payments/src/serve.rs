//! Runs Conduit and the payments service for `backlings serve`.

use std::collections::BTreeMap;
use std::time::{Duration, Instant};
use std::{env, thread};

use conduit_system::{
    Controls, Supervised, Traffic, define_for_shell, main_port, nearby_port, open_main_port,
    print_as, print_log,
};
use http_tests::{Database, Launch, ServerUrl};
use rabbitmq_tests::{Broker, Event, Step};

use crate::payments_api::SERVICE_TOKEN;
use crate::processes::default_payments;
use crate::provider::{Provider, Status};
use crate::standby::Standby;

/// How long the provider leaves a transaction `processing`.
const PROCESSING_TIME: Duration = Duration::from_secs(5);

const HIDDEN_PATHS: &[&str] = &["/ready", "/health", "/metrics"];

/// The shell functions that the statements' examples call.
const FUNCTIONS: &str = r#"pay() { curl -X PUT $PAYMENTS/payments/$1 -H "$SERVICE" --json '{"payment": {
"payer": "bob", "payee": "alice", "amount": '$2', "paymentMethod": "'$3'"}}'; }
payout() { curl -X PUT $PAYMENTS/payouts/$1 -H "$SERVICE" --json '{"payout": {
"account": "alice", "amount": '$2'}}'; }
"#;

/// The servers that Conduit's database is on.
#[derive(Clone, Copy, PartialEq, Eq)]
pub enum Layout {
    PrimaryOnly,
    WithStandby,
}

/// Runs the blogging site, the payments service and the provider until this process is killed.
/// Every process also gets `variables`.
pub fn serve(layout: Layout, variables: &[(&str, String)]) {
    let url = format!("http://127.0.0.1:{}", main_port());
    let (database, payments_database) = (Database::create(), Database::create());
    let controls = Controls::start(nearby_port(5));
    let (moderator, notifier) = (controls.moderator(), controls.notifier());
    let provider = Provider::start();
    provider.on_event(|text| print_as("provider", text));

    let start = |name: &'static str, offset, mut launch: Launch| {
        for (variable, value) in variables {
            launch = launch.env(variable, value);
        }
        let launch = launch.on_log(move |line| print_log(name, line, HIDDEN_PATHS));
        Supervised::start(name, launch, nearby_port(offset), None)
    };
    let payments = default_payments(&payments_database, &provider);
    let payments = start("payments", 4, payments);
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
        start(name, offset, launch)
    };
    let worker = conduit_system::default_worker(&database, &notifier);
    let mut processes = [
        api("replica A", 1),
        api("replica B", 2),
        start("worker", 3, worker),
        payments,
    ];

    println!("\n{:14} {url}", "load balancer");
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
    let print_client = |label: &str, url: &str| {
        println!("{label:14} {}", ServerUrl::client_command(url));
    };
    print_client("Conduit's data", &database.url());
    if let Some(url) = &standby_url {
        print_client("its standby", url);
    }
    print_client("payments' data", &payments_database.url());
    if let Some(url) = database.redis_url() {
        print_client("cache", &url);
    }
    println!("A save clears the databases.");
    println!("A process that exits is restarted. Its URL stays the same.");
    let paths = HIDDEN_PATHS.join(", ");
    println!("Log lines for {paths} and simulated users are hidden.\n");
    controls.print_usage();
    define_for_shell(&format!(
        "PAYMENTS={payments_url}\nSERVICE='Authorization: Bearer {SERVICE_TOKEN}'\n{FUNCTIONS}"
    ));

    let replicas = ..2;
    let balancer = open_main_port(&processes[replicas]);
    let [replica_a, replica_b, worker, payments] = &mut processes;
    // The commands that reproduce a failed test of one process set its ROLE, and use the main port.
    match env::var("ROLE").as_deref() {
        Ok("payments") => payments.join(&balancer),
        Ok("worker") => worker.join(&balancer),
        _ => {
            replica_a.join(&balancer);
            replica_b.join(&balancer);
        }
    }
    let mut traffic = Traffic::default();
    let mut first_seen = BTreeMap::new();
    loop {
        thread::sleep(Duration::from_secs(1));
        for process in &mut processes {
            process.check_readiness();
            process.replace_if_exited();
        }
        if controls.is_traffic_on() {
            traffic.send(&processes[replicas]);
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
