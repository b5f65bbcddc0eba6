//! Puts the learner on call for three replicas of their service, during `backlings serve`.

use std::sync::Arc;
use std::sync::atomic::{AtomicBool, Ordering};
use std::time::Duration;

use parcels_tests::{Demo, System};
use prometheus_lab::{AlertmanagerConfig, Drill, MINUTE, RuleFile, SCALE};

use crate::files::read;
use crate::traffic::Traffic;
use crate::{ALERTMANAGER_FILE, Endpoint, INTERVAL, JOB, RULE_FILE};

const ROUTING_OUTAGE: &str = "routing";
const REPLICA_OUTAGE: &str = "replica";
const SERVICE_OUTAGE: &str = "service";

/// The pause between a replica's batches of calls. Several fit between two scrapes.
const PAUSE: Duration = Duration::from_millis(500);

/// Runs until the first replica exits.
///
/// That replica only gets the learner's own calls, and prints its log. The simulated calls go to the
/// other two, whose logs would push the pages off the screen.
pub fn serve() {
    let is_routing_down = Arc::new(AtomicBool::new(false));
    let endpoints = [
        Endpoint::for_learner(),
        Endpoint::reserve(),
        Endpoint::reserve(),
    ];
    let first = Demo::default()
        .with_routing()
        .with_routing_outage(is_routing_down.clone())
        .with_env(endpoints[0].env())
        .start();
    let others = [1, 2].map(|index| Traffic::new(System::with_env(endpoints[index].env())));

    let mut drill = start_drill(&endpoints);
    while !first.wait(PAUSE) {
        is_routing_down.store(drill.is_active(ROUTING_OUTAGE), Ordering::Relaxed);
        let is_up = !drill.is_active(SERVICE_OUTAGE);
        let is_last_up = is_up && !drill.is_active(REPLICA_OUTAGE);

        drill.set_reachable(1, is_up);
        for (number, traffic, is_up) in [(2, &others[0], is_up), (3, &others[1], is_last_up)] {
            drill.set_reachable(number, is_up);
            if is_up {
                traffic.send_batch(drill.is_active(ROUTING_OUTAGE));
            }
        }
        drill.print_changes();
    }
}

/// Starts the servers without any file that they can't load, so that the rest can still be tried out.
fn start_drill(endpoints: &[Endpoint; 3]) -> Drill {
    let rules = read(RULE_FILE).and_then(|text| RuleFile::parse(&text));
    let routing = read(ALERTMANAGER_FILE).and_then(|text| AlertmanagerConfig::parse(&text));

    let drill = Drill::start(
        JOB,
        &endpoints.each_ref().map(Endpoint::address),
        INTERVAL,
        rules.as_ref().unwrap_or(&RuleFile::default()),
        routing.as_ref().unwrap_or(&AlertmanagerConfig::empty()),
        &[ROUTING_OUTAGE, REPLICA_OUTAGE, SERVICE_OUTAGE],
    );

    print_instructions(&drill, &endpoints[0]);
    if let Err(error) = rules {
        println!("Prometheus has no rules: {error}");
    }
    if let Err(error) = routing {
        println!("Alertmanager has no routes: {error}");
    }
    drill
}

fn print_instructions(drill: &Drill, endpoint: &Endpoint) {
    let five_minutes = 5 * MINUTE / u64::from(SCALE);

    println!("\nYour own calls go to replica 1, and simulated ones to replicas 2 and 3.");
    println!("  Replica 1     http://{}/metrics", endpoint.address());
    println!("  Prometheus    {}", drill.prometheus_url());
    println!("  Alertmanager  {}", drill.alertmanager_url());
    println!(
        "Time is sped up, so 5m in your files takes {five_minutes} seconds. To break the routing"
    );
    println!("service, one replica or all three, run one of these. DELETE ends the outage.");
    for outage in [ROUTING_OUTAGE, REPLICA_OUTAGE, SERVICE_OUTAGE] {
        println!("  curl -X PUT {}", drill.outage_url(outage));
    }
}
