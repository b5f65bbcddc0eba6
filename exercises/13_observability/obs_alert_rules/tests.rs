//! Runs `rules.yml` against 22 minutes of simulated traffic and checks which alerts fire.

use std::collections::BTreeMap;
use std::ops::Range;

use promsim::{Rules, Store, labels};

const MINUTE: u64 = 60_000;
const END: u64 = 22;
const ALWAYS: Range<u64> = 0..END;
const ALERTS: [(&str, &str); 4] = [
    ("InstanceDown", "ticket"),
    ("ShopMissing", "page"),
    ("ManyErrors", "page"),
    ("SlowAnswers", "page"),
];

fn rules() -> Rules {
    let rules = Rules::parse(learner_files::read("rules.yml"))
        .unwrap_or_else(|error| panic!("rules.yml: {error}"));
    if rules.rules().is_empty() {
        todo!("step 1: write the four rules")
    }
    rules
}

/// One kind of traffic: job, status, duration in seconds, requests per minute, and the minutes in
/// which it occurs. Each kind has its own instance and route.
type Traffic = (&'static str, &'static str, f64, u32, Range<u64>);

#[test]
fn an_instance_that_stays_down_is_reported() {
    check(
        "a is down in minutes 5 to 9, and b in minutes 5, 6, 8 and 9; c and d, from other jobs, \
         are down from minute 10",
        ups("1x4 0x4 1x11", "1x4 0 0 1 0 0 1x11"),
        &[("InstanceDown of a", 7..10)],
    );
    check(
        "a is down from minute 5, b from 10",
        ups("1x4 0x16", "1x9 0x11"),
        &[
            ("InstanceDown of a", 7..END),
            ("InstanceDown of b", 12..END),
        ],
    );
}

#[test]
fn fires_when_shop_has_no_instances() {
    check(
        "a is removed in minute 2, and b is absent in minutes 6 to 10; other jobs remain",
        ups("1 1 stale", "1x5 stale _ _ _ _ 1x10"),
        &[("ShopMissing", 8..11)],
    );
}

#[test]
fn error_alert_fires_after_three_minutes_and_resolves_with_window() {
    let traffic = [
        ("shop", "2xx", 0.1, 100, ALWAYS),
        ("shop", "5xx", 0.1, 100, 7..13),
    ];
    check(
        "Half of the requests fail in minutes 7 to 12",
        world(&traffic, false),
        &[("ManyErrors", 10..16)],
    );
}

#[test]
fn error_ratio_covers_whole_shop() {
    for (failed, expected) in [(49, &[][..]), (51, &[("ManyErrors", 4..END)])] {
        let traffic = [
            ("shop", "2xx", 0.1, 600 - failed, ALWAYS),
            ("shop", "3xx", 0.1, 200, ALWAYS),
            ("shop", "4xx", 0.1, 200, ALWAYS),
            ("shop", "5xx", 0.1, 20, ALWAYS),
            ("shop", "5xx", 0.1, failed - 20, ALWAYS),
        ];
        check(
            &format!(
                "Of 1,000 requests a minute on five instances, 200 are 3xx, 200 are 4xx and {failed} are 5xx"
            ),
            world(&traffic, false),
            expected,
        );
    }
    check(
        "There is one request a minute, and it fails",
        world(&[("shop", "5xx", 0.1, 1, ALWAYS)], false),
        &[("ManyErrors", 4..END)],
    );
}

#[test]
fn exactly_five_percent_does_not_fire() {
    let traffic = [
        ("shop", "2xx", 0.1, 1140, ALWAYS),
        ("shop", "5xx", 0.1, 60, ALWAYS),
    ];
    check(
        "60 of 1,200 requests per minute fail (in floating point, 1 - 0.95 is slightly more \
         than 0.05)",
        world(&traffic, false),
        &[],
    );
}

#[test]
fn latency_alert_fires_after_three_minutes_and_resolves_with_window() {
    let traffic = [
        ("shop", "2xx", 0.1, 100, ALWAYS),
        ("shop", "4xx", 2.0, 100, 7..13),
    ];
    check(
        "Half of the requests take 2 seconds in minutes 7 to 12",
        world(&traffic, false),
        &[("SlowAnswers", 10..16)],
    );
}

#[test]
fn quantile_covers_whole_shop() {
    for (slow, quantile, expected) in [
        (82, 0.695, &[][..]),
        (85, 0.706, &[("SlowAnswers", 4..END)]),
    ] {
        let traffic = [
            ("shop", "2xx", 0.1, 1000 - slow, ALWAYS),
            ("shop", "2xx", 0.9, slow - 20, ALWAYS),
            ("shop", "5xx", 0.9, 20, ALWAYS),
        ];
        check(
            &format!(
                "Two low-traffic instances are slow, and the quantile over all requests is {quantile}"
            ),
            world(&traffic, false),
            expected,
        );
    }
    check(
        "There is one request a minute, a slow 3xx. The instance restarts in minute 10",
        world(&[("shop", "3xx", 2.0, 1, ALWAYS)], true),
        &[("SlowAnswers", 4..END)],
    );
}

#[test]
fn quantile_exactly_at_threshold_does_not_fire() {
    let traffic = [
        ("shop", "2xx", 0.1, 5580, ALWAYS),
        ("shop", "2xx", 0.9, 300, ALWAYS),
        ("shop", "2xx", 2.0, 120, ALWAYS),
    ];
    check("The quantile is exactly 0.7", world(&traffic, false), &[]);
}

#[test]
fn other_jobs_neither_cause_nor_hide_an_alert() {
    let traffic = [
        ("shop", "2xx", 0.1, 10, ALWAYS),
        ("shop-test", "5xx", 2.0, 900, ALWAYS),
        ("workshop", "5xx", 2.0, 900, ALWAYS),
    ];
    check(
        "Other jobs are slow and failing",
        world(&traffic, false),
        &[],
    );
    let traffic = [
        ("shop", "5xx", 2.0, 10, ALWAYS),
        ("shop-test", "2xx", 0.1, 900, ALWAYS),
    ];
    check(
        "The shop is slow and failing, while another busy job is healthy",
        world(&traffic, false),
        &[("ManyErrors", 4..END), ("SlowAnswers", 4..END)],
    );
}

#[test]
fn no_traffic_and_restarts_do_not_fire() {
    check(
        "There were errors long ago, and now there are no requests",
        world(&[("shop", "5xx", 2.0, 0, ALWAYS)], false),
        &[],
    );
    let traffic = [
        ("shop", "2xx", 0.1, 198, ALWAYS),
        ("shop", "5xx", 0.1, 1, ALWAYS),
        ("shop", "5xx", 0.1, 1, ALWAYS),
    ];
    check(
        "1% of the requests fail, and an instance restarts in minute 10",
        world(&traffic, true),
        &[],
    );
}

#[test]
fn each_alert_has_a_severity_and_a_summary() {
    for rule in rules().rules().iter().filter(|rule| !rule.records) {
        let name = &rule.name;
        let Some((_, expected)) = ALERTS.iter().find(|alert| alert.0 == name) else {
            panic!("expected only the four alerts, got {name}");
        };
        let got = rule.labels.get("severity").map_or("none", String::as_str);
        assert!(
            got == *expected,
            "{name}: expected severity {expected}, got {got}"
        );
        assert!(
            rule.annotations
                .get("summary")
                .is_some_and(|text| !text.trim().is_empty()),
            "{name}: expected a `summary` annotation, got none"
        );
    }
}

/// With `restart`, the counters for the last kind of traffic reset in minute 10.
fn world(traffic: &[Traffic], restart: bool) -> Store {
    let mut store = Store::default();
    for (i, (job, status, seconds, each_minute, when)) in traffic.iter().enumerate() {
        let target = format!("job='{job}',instance='{i}'");
        store.load(&format!("up{{{target}}}"), MINUTE, "1x21");
        let mut counter = |name: &str, le: &str, counts: bool| {
            let series = labels(&format!(
                "{name}{{{target},route='/{i}',status='{status}',le='{le}'}}"
            ));
            let mut value = 100_000;
            for minute in ALWAYS {
                if restart && minute == 10 && i + 1 == traffic.len() {
                    value = 0;
                }
                if counts && when.contains(&minute) {
                    value += each_minute;
                }
                store.append(&series, minute * MINUTE, value.into());
            }
        };
        counter("http_requests_total", "", true);
        counter("http_request_duration_seconds_count", "", true);
        for le in ["0.5", "1.0", "+Inf"] {
            counter(
                "http_request_duration_seconds_bucket",
                le,
                *seconds <= le.parse().unwrap(),
            );
        }
    }
    store
}

/// Asserts that exactly these alerts fire, in exactly these minutes.
#[track_caller]
fn check(story: &str, mut store: Store, expected: &[(&str, Range<u64>)]) {
    let mut rules = rules();
    let mut got = BTreeMap::<String, Vec<u64>>::new();
    for minute in ALWAYS {
        let alerts = rules
            .eval(&mut store, minute * MINUTE)
            .unwrap_or_else(|error| panic!("rules.yml: {error}"));
        for alert in alerts.iter().filter(|alert| alert.firing) {
            let mut name = alert.labels["alertname"].clone();
            if let Some(instance) = alert.labels.get("instance") {
                name += &format!(" of {instance}");
            }
            got.entry(name).or_default().push(minute);
        }
    }
    let expected: BTreeMap<String, Vec<u64>> = expected
        .iter()
        .map(|(name, when)| (name.to_string(), when.clone().collect()))
        .collect();
    assert!(
        got == expected,
        "{story}.\nFiring alerts, with the minutes in which they fire:\nexpected \
         {expected:?}\n     got {got:?}"
    );
}

fn ups(a: &str, b: &str) -> Store {
    let mut store = Store::default();
    store.load("up{job='shop',instance='a'}", MINUTE, a);
    store.load("up{job='shop',instance='b'}", MINUTE, b);
    store.load("up{job='shop-test',instance='c'}", MINUTE, "1x9 0x11");
    store.load("up{job='workshop',instance='d'}", MINUTE, "1x9 0x11");
    store
}
