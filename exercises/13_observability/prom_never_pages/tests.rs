//! Checks each step from a failing request to the pager, and then all of them together.

use prometheus_lab::{
    Alert, Alertmanager, AlertmanagerConfig, Firing, History, MINUTE, Prometheus, PrometheusConfig,
    RuleFile, Seconds, Stack, format_duration, mismatch,
};

const PAGER: &str = "http://pager:8080/shop";
const TICKETS: &str = "http://tickets:8080/alerts";
const SHOP: [&str; 3] = ["shop-1:8080", "shop-2:8080", "shop-3:8080"];

const MANY_ERRORS: &str = "ManyErrors environment=production job=shop severity=page";
const STAGING_DOWN: &str = "ServiceDown environment=staging job=shop severity=page";

const OUTAGE_START: Seconds = 15 * MINUTE;
const END: Seconds = 40 * MINUTE;

#[test]
fn prometheus_loads_the_rule_and_scrapes_the_shop() {
    let prometheus = Prometheus::start(&PrometheusConfig::read(), &RuleFile::read());
    expect_rule_and_targets(&prometheus);
}

#[test]
fn the_rule_fires_for_many_errors_but_not_for_a_few() {
    expect_firing(50);
    expect_firing(10);

    if let Some(firing) = replay(2).first() {
        panic!(
            "{}",
            mismatch("2% of the requests fail from 15m on", "no alert", firing)
        );
    }
}

#[test]
fn only_productions_pages_are_routed_to_the_pager() {
    let config = AlertmanagerConfig::read();
    for page in [
        MANY_ERRORS,
        "ServiceDown environment=production job=shop severity=page",
        "ServiceDown environment=production job=search severity=page",
    ] {
        let page = Alert::new(page);
        let mut routes = config.timings(&page).into_iter();
        let to_pager =
            routes.find(|(receiver, _)| config.webhooks(receiver).contains(&PAGER.into()));
        let Some((_, timing)) = to_pager else {
            panic!("{}", wrong_route(&config, &page, PAGER));
        };
        assert!(
            timing.group_wait <= MINUTE,
            "{page} has a group_wait of {}",
            format_duration(timing.group_wait)
        );
    }

    let ticket = Alert::new("InstanceDown environment=production job=shop severity=ticket");
    assert!(
        webhooks(&config, &ticket) == [TICKETS],
        "{}",
        wrong_route(&config, &ticket, TICKETS)
    );

    for alert in [
        STAGING_DOWN,
        "InstanceDown environment=staging job=shop severity=ticket",
    ] {
        let alert = Alert::new(alert);
        assert!(
            webhooks(&config, &alert).is_empty(),
            "{}",
            wrong_route(&config, &alert, "no webhook")
        );
    }
}

#[test]
fn only_the_same_services_outage_inhibits_the_page() {
    let alertmanager = Alertmanager::start(&AlertmanagerConfig::read());
    let page = Alert::new(MANY_ERRORS);

    for unrelated in [
        STAGING_DOWN,
        "ServiceDown environment=production job=search severity=page",
    ] {
        alertmanager.post(&[page.clone(), Alert::new(unrelated)]);
        if let Some(source) = alertmanager.inhibitions().get(&page) {
            panic!("an unrelated alert inhibits the page\n  source: {source}\n  target: {page}");
        }
    }

    let cause = Alert::new("ServiceDown environment=production job=shop severity=page");
    alertmanager.post(std::slice::from_ref(&cause));
    assert!(
        alertmanager.inhibitions().contains_key(&page),
        "the page isn't inhibited\n  source: {cause}\n  target: {page}"
    );
}

#[test]
fn the_page_arrives() {
    // Otherwise, the stack would wait for an alert that never fires.
    expect_firing(50);

    let stack = Stack::start(
        &PrometheusConfig::read(),
        &RuleFile::read(),
        &AlertmanagerConfig::read().without_inhibition(),
    );
    stack.prometheus.network.start_outage("errors");
    expect_rule_and_targets(&stack.prometheus);
    stack.expect_delivery(&Alert::new(MANY_ERRORS), PAGER);
}

#[test]
#[ignore]
fn serve_until_stopped() {
    prometheus_lab::serve(
        "Half of the shop's requests are failing, and nobody has been paged. Open these pages in a browser:",
        &["errors"],
        &[Alert::new(STAGING_DOWN)],
        &[
            "lab curl shop-1:8080/metrics",
            "lab amtool alert query --active --inhibited --output=extended",
            "lab amtool config routes",
            "lab curl -X DELETE chaos/outages/errors",
        ],
    );
}

fn expect_rule_and_targets(prometheus: &Prometheus) {
    prometheus.expect_rule("ManyErrors");

    let mut targets = prometheus.targets();
    targets.retain(|target| target.label("job") == "shop");
    let instances = Vec::from_iter(targets.iter().map(|target| target.label("instance")));
    assert!(
        instances == SHOP,
        "{}",
        mismatch(
            "the job shop has the wrong targets",
            format!("{SHOP:?}"),
            format!("{instances:?}")
        )
    );
    for target in &targets {
        if let Some(error) = &target.error {
            panic!("the target {} is down: {error}", target.url);
        }
    }
}

/// Returns when `ManyErrors` fires if `percent` of the requests fail from [`OUTAGE_START`] on.
fn replay(percent: u64) -> Vec<Firing> {
    let config = PrometheusConfig::read();
    let mut history = History::new(
        END,
        config.scrape_interval("shop"),
        config.evaluation_interval(),
    );

    // Each instance handles 10 requests per second.
    let errors = |time: Seconds| time.saturating_sub(OUTAGE_START) * 10 * percent / 100;
    for instance in SHOP {
        let target = format!(r#"job="shop",instance="{instance}""#);
        let requests = |status| format!(r#"http_requests_total{{{target},status="{status}"}}"#);
        history.add(&format!("up{{{target}}}"), |_| 1);
        history.add(&requests("2xx"), |time| time * 10 - errors(time));
        history.add(&requests("5xx"), errors);
    }

    let mut firings = RuleFile::read().replay(&history);
    firings.retain(|firing| firing.alert.name() == "ManyErrors");
    firings
}

fn expect_firing(percent: u64) {
    let firings = replay(percent);
    let expected = Alert::new("ManyErrors job=shop severity=page");
    let is_right = |firing: &Firing| {
        let delay = firing.start.checked_sub(OUTAGE_START);
        firing.alert.includes(&expected)
            && delay.is_some_and(|delay| delay <= 10 * MINUTE)
            && firing.end.is_none()
    };
    assert!(
        firings.first().is_some_and(is_right),
        "{}",
        mismatch(
            &format!(
                "{percent}% of the requests fail from 15m on, and the shop is scraped every {}",
                format_duration(PrometheusConfig::read().scrape_interval("shop"))
            ),
            format!("{expected} fires by 25m and never resolves"),
            firings.first().map_or("no alert".into(), Firing::to_string)
        )
    );
}

fn webhooks(config: &AlertmanagerConfig, alert: &Alert) -> Vec<String> {
    let receivers = config.receivers(alert);
    Vec::from_iter(
        receivers
            .iter()
            .flat_map(|receiver| config.webhooks(receiver)),
    )
}

fn wrong_route(config: &AlertmanagerConfig, alert: &Alert, expected: &str) -> String {
    let webhooks = webhooks(config, alert);
    let actual = if webhooks.is_empty() {
        "no webhook".into()
    } else {
        webhooks.join(", ")
    };
    format!(
        "amtool routes an alert to the wrong place\n  alert:    {alert}\n  \
         receiver: {}\n  it should go to {expected}, but goes to {actual}",
        config.receivers(alert).join(", ")
    )
}
