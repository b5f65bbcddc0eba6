//! Runs `prometheus.yml` on the real servers, and replays outages against `rules.yml` with promtool.

use std::ops::Range;

use prometheus_lab::{
    Alert, AlertmanagerConfig, Firing, History, MINUTE, PrometheusConfig, RuleFile, Seconds, Stack,
    Target, format_duration, mismatch,
};

const INTERVAL: Seconds = 15;
const END: Seconds = 40 * MINUTE;
const SHOP: [&str; 3] = ["shop-1:8080", "shop-2:8080", "shop-3:8080"];

/// Stands in for `rules.yml`, so that a mistake there only fails that file's part. It aggregates,
/// as `ShopDown` has to, so it gets none of the targets' labels.
const INSTANCE_DOWN: &str = r#"
groups:
  - name: shop
    rules:
      - alert: InstanceDown
        expr: count(up{job="shop"} == 0) > 0
        for: 1m
        labels: { severity: ticket }
"#;

#[test]
fn every_target_is_scraped() {
    let config = PrometheusConfig::read();
    let jobs = config.json()["scrape_configs"].as_array();
    if jobs.is_none_or(|jobs| jobs.iter().all(|job| job["job_name"] == "payments")) {
        todo!("step 1: scrape the shop, and fix the payments job");
    }

    // Alertmanager runs too, because a configuration may also scrape both servers.
    let stack = Stack::start(&config, &RuleFile::default(), &AlertmanagerConfig::empty());
    let targets = stack.prometheus.targets();
    let shop = targets_of("shop", &SHOP, &targets);
    for (target, zone) in shop.iter().zip(["a", "a", "b"]) {
        let instance = target.label("instance");
        assert!(
            target.interval == INTERVAL,
            "{}",
            mismatch(
                &format!("{instance} has the wrong scrape interval"),
                "15s",
                format_duration(target.interval)
            )
        );
        assert!(
            target.label("zone") == zone,
            "{}",
            mismatch(
                &format!("{instance} has the wrong zone label"),
                format!("{zone:?}"),
                format!("{:?}", target.label("zone"))
            )
        );
    }

    targets_of("payments", &["payments:8080"], &targets);
    for target in &targets {
        if let Some(error) = &target.error {
            panic!("the target {} is down: {error}", target.url);
        }
    }
}

#[test]
fn an_alert_reaches_its_receiver() {
    let config = PrometheusConfig::read();
    if config.json()["rule_files"].is_null() && config.json()["alerting"].is_null() {
        todo!("step 2: load the rules, and send the alerts to Alertmanager");
    }
    // Unless the global interval is right, each group needs its own.
    if config.evaluation_interval() != INTERVAL {
        for interval in RuleFile::read().intervals(config.evaluation_interval()) {
            assert!(
                interval == INTERVAL,
                "{}",
                mismatch(
                    "rules are evaluated at the wrong interval",
                    "15s",
                    format_duration(interval)
                )
            );
        }
    }

    println!(
        "This test replaces rules.yml with a rule of its own, as if someone had added it later."
    );
    let rules = RuleFile::parse(INSTANCE_DOWN).unwrap();
    let routing = AlertmanagerConfig::parse(include_str!("alertmanager.yml")).unwrap();
    let stack = Stack::start(&config, &rules, &routing);
    // A healthy instance could miss a scrape on a busy machine, and fire only briefly.
    for host in ["shop-1", "shop-2", "shop-3"] {
        stack.prometheus.network.start_outage(host);
    }

    stack.prometheus.expect_rule("InstanceDown");
    targets_of("shop", &SHOP, &stack.prometheus.targets());
    stack.expect_delivery(
        &Alert::new("InstanceDown environment=production"),
        "http://tickets:8080/alerts",
    );
}

#[test]
fn an_outage_of_two_instances_pages() {
    expect_one_page(
        "shop-1 and shop-3 are down from 5m to 25m",
        [&[minutes(5, 25)], &[], &[minutes(5, 25)]],
    );
}

#[test]
fn an_outage_of_all_instances_pages() {
    let outage: &[_] = &[minutes(5, 25)];
    expect_one_page("all instances are down from 5m to 25m", [outage; 3]);
}

#[test]
fn a_blip_does_not_page() {
    let blips: &[_] = &[5, 15, 25].map(|minute| minute * MINUTE..minute * MINUTE + 90);
    expect_no_page(
        "all instances are down for 90 seconds at 5m, 15m and 25m, and another job throughout",
        [blips; 3],
    );
}

#[test]
fn a_single_instance_does_not_page() {
    expect_no_page(
        "the instances are down one after another, for 10m each, and another job is down throughout",
        [&[minutes(5, 15)], &[minutes(15, 25)], &[minutes(25, 35)]],
    );
}

#[test]
fn a_growing_outage_pages_once() {
    expect_one_page(
        "shop-1 and shop-2 are down from 5m to 25m, and shop-3 from 15m to 25m",
        [&[minutes(5, 25)], &[minutes(5, 25)], &[minutes(15, 25)]],
    );
}

#[test]
fn a_crash_loop_pages_once() {
    let crashes: &[_] = &[
        minutes(5, 12),
        minutes(13, 14),
        minutes(15, 16),
        minutes(17, 25),
    ];
    expect_one_page(
        "all instances are down from 5m to 25m, but up for a minute at 12m, 14m and 16m",
        [crashes; 3],
    );
}

#[test]
fn no_group_is_evaluated_less_often() {
    let interval = rules().longest_interval().unwrap_or(INTERVAL);
    assert!(
        interval <= INTERVAL,
        "{}",
        mismatch(
            "a group's `interval` overrides the evaluation interval",
            "15s",
            format_duration(interval)
        )
    );
}

#[test]
#[ignore]
fn serve_until_stopped() {
    prometheus_lab::serve(
        "You're on call for the shop. Open these pages in a browser:",
        &[],
        &[],
        &[
            "lab curl shop-1:8080/metrics",
            "lab curl payments:8080",
            "lab curl -X PUT chaos/outages/shop-1",
            "lab curl -X DELETE chaos/outages/shop-1",
        ],
    );
}

/// Checks that a job has exactly these instances, and returns their targets.
fn targets_of<'a>(job: &str, instances: &[&str], targets: &'a [Target]) -> Vec<&'a Target> {
    let found = Vec::from_iter(targets.iter().filter(|target| target.label("job") == job));
    let addresses = found.iter().map(|target| target.url.split('/').nth(2));
    let addresses = Vec::from_iter(addresses.flatten());
    assert!(
        addresses == instances,
        "{}",
        mismatch(
            &format!("the job {job} has the wrong targets"),
            format!("{instances:?}"),
            format!("{addresses:?}")
        )
    );
    found
}

/// When each of the three instances is down.
type Downtime<'a> = [&'a [Range<Seconds>]; 3];

fn minutes(start: u64, end: u64) -> Range<Seconds> {
    start * MINUTE..end * MINUTE
}

fn rules() -> RuleFile {
    let rules = RuleFile::read();
    if rules.alert_names() == ["InstanceDown"] {
        todo!("step 3: write ShopDown");
    }
    rules
}

/// Returns the pages. Another job is there to mislead a rule that doesn't select the shop's.
fn pages(downtime: Downtime<'_>, is_other_job_up: bool) -> Vec<Firing> {
    let rules = rules();

    let mut history = History::new(END, INTERVAL, INTERVAL);
    for ((instance, zone), outages) in SHOP.iter().zip(["a", "a", "b"]).zip(downtime) {
        history.add(
            &format!(r#"up{{job="shop",instance="{instance}",zone="{zone}"}}"#),
            |time| u64::from(!outages.iter().any(|outage| outage.contains(&time))),
        );
    }
    for instance in ["search-1:8080", "search-2:8080"] {
        history.add(
            &format!(r#"up{{job="search",instance="{instance}"}}"#),
            |_| u64::from(is_other_job_up),
        );
    }

    let mut pages = rules.replay(&history);
    pages.retain(|it| it.alert.name() == "ShopDown" || it.alert.label("severity") == "page");
    pages
}

fn expect_no_page(situation: &str, downtime: Downtime<'_>) {
    let pages = pages(downtime, false);
    assert!(
        pages.is_empty(),
        "{}",
        mismatch(situation, "no page", describe(&pages))
    );
}

/// The outage has to last from 5m to 25m.
fn expect_one_page(situation: &str, downtime: Downtime<'_>) {
    let pages = pages(downtime, true);
    let is_right = |page: &Firing| {
        page.alert.includes(&Alert::new("ShopDown severity=page"))
            && (5 * MINUTE..=10 * MINUTE).contains(&page.start)
            && (25 * MINUTE..=35 * MINUTE).contains(&page.end.unwrap_or(END))
    };
    if pages.len() != 1 || !is_right(&pages[0]) {
        let expected = "ShopDown{severity=\"page\"} fires by 10m and resolves between 25m and 35m";
        panic!("{}", mismatch(situation, expected, describe(&pages)));
    }
}

fn describe(pages: &[Firing]) -> String {
    if pages.is_empty() {
        return "no page".into();
    }
    Vec::from_iter(pages.iter().take(4).map(Firing::to_string)).join("\n          ")
}
