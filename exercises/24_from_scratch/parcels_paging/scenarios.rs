//! The scenarios that are replayed through the learner's rules.

use parcels_monitoring::Outcome::{
    Canceled, Denied, Duplicate, Invalid, NoRoute, NotFound, RoutingDown, RoutingSlow,
};
use parcels_monitoring::Replica::{Down, Removed, Serving};
use parcels_monitoring::{INTERVAL, Outcome, Replay, Replica, Scenario};
use prometheus_lab::{MINUTE, Seconds};

pub const MISTAKES: [Outcome; 6] = [NotFound, Invalid, Duplicate, NoRoute, Denied, Canceled];

const OUTAGE: Seconds = 20 * MINUTE;

/// Every estimate fails. Their share of the calls varies around a fifth, as it would in production.
pub fn routing_outage() -> &'static Replay {
    let mut scenario = Scenario::new("the routing service is down for 20 minutes");
    for estimates in [20, 23, 18, 22] {
        scenario = scenario.all(OUTAGE / 4, Replica::with(100, estimates, RoutingDown));
    }
    scenario.replay()
}

/// The smallest outage that has to page, with the least traffic.
pub fn partial_outage() -> &'static Replay {
    let healthy = Replica::with(30, 0, RoutingSlow);
    let replicas = [Replica::with(30, 9, RoutingSlow), healthy.clone(), healthy];
    let scenario = Scenario::new("10% of the calls time out, all on one replica");
    scenario.each(OUTAGE, replicas).replay()
}

pub fn brief_outage() -> &'static Replay {
    let scenario = Scenario::new("the routing service is down for 30 seconds");
    // `rate` can't see a series' first sample, so an earlier failure has to create the series.
    scenario
        .all(INTERVAL, Replica::with(100, 1, RoutingDown))
        .all(10 * MINUTE, Replica::healthy())
        .all(INTERVAL, Replica::with(100, 20, RoutingDown))
        .replay()
}

pub fn failures_within_the_slo() -> &'static Replay {
    let scenario = Scenario::new("a busy service has failures, but meets its SLO");
    let replica = Replica::with(6000, 5, RoutingDown);
    scenario.all(OUTAGE, replica).replay()
}

pub fn client_mistakes() -> &'static Replay {
    let traffic = MISTAKES.map(|mistake| (15, mistake));
    let scenario = Scenario::new("every call is a client's mistake");
    scenario.all(OUTAGE, Serving(traffic.into())).replay()
}

pub fn night() -> &'static Replay {
    let scenario = Scenario::new("there are no calls");
    scenario.all(OUTAGE, Serving(Vec::new())).replay()
}

pub fn all_down() -> &'static Replay {
    let scenario = Scenario::new("every replica is down");
    scenario.all(OUTAGE, Down).replay()
}

pub fn no_targets() -> &'static Replay {
    let scenario = Scenario::new("Prometheus has no replicas to scrape");
    scenario.all(OUTAGE, Removed).replay()
}

pub fn two_down() -> &'static Replay {
    let scenario = Scenario::new("two of the three replicas are down");
    let replicas = [Down, Replica::healthy(), Down];
    scenario.each(OUTAGE, replicas).replay()
}

pub fn restart() -> &'static Replay {
    let scenario = Scenario::new("every replica restarts, which takes 30 seconds");
    scenario.all(INTERVAL, Down).replay()
}

pub fn other_job_down() -> &'static Replay {
    let scenario = Scenario::new("only another job's target is down").with_other_job_down();
    scenario.all(OUTAGE, Replica::healthy()).replay()
}
