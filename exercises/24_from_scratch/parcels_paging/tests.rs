mod scenarios;

use std::collections::BTreeSet;
use std::fmt::Display;
use std::ops::RangeInclusive;
use std::time::{Duration, Instant};

use parcels_monitoring::Outcome::{
    Canceled, Created, Denied, Duplicate, Estimated, Found, Internal, Invalid, NoRoute, NotFound,
    RoutingDown, RoutingSlow, Unknown,
};
use parcels_monitoring::{
    CALLS, Change, DURATION, Endpoint, INTERVAL, JOB, Outcome, RULE_FILE, Replica, Scenario,
    alertmanager_config, describe, require_alert, rule_file,
};
use parcels_tests::proto::Route;
use parcels_tests::proto::ScanStatus::PickedUp;
use parcels_tests::{
    Code, Signal, System, check, create, estimate, eventually_within, fail, get, health, note,
    scan, unique_id, wait,
};
use prometheus_lab::{
    Alert, Alertmanager, Delivery, HOUR, MINUTE, Seconds, Speed, Stack, Timing, format_duration,
    mismatch,
};
use promsim::{NAME, Page};

const DURATION_COUNT: &str = "grpc_server_handling_seconds_count";
const DURATION_BUCKET: &str = "grpc_server_handling_seconds_bucket";
const SLI: &str = "job:grpc_errors:ratio_rate5m";

const ERROR_RATE: &str = "ParcelsHighErrorRate";
const DOWN: &str = "ParcelsDown";
const REPLICA_DOWN: &str = "ParcelsReplicaDown";
const WATCHDOG: &str = "Watchdog";

const PAGER: &str = "http://pager:8080/parcels";
const TICKETS: &str = "http://tickets:8080/alerts";
const HEARTBEAT: &str = "http://heartbeat:8080/parcels";

/// Long enough for the SLI's range to have nothing of the previous phase.
const SLI_PHASE: Seconds = 7 * MINUTE;

/// Correct rules are certain to page and to resolve, so this is generous.
const LIVE_PATIENCE: Duration = Duration::from_secs(50);

/// Checks that a call has added 1 to one series of the counter, which has the right labels.
#[track_caller]
fn expect_counted(change: &Change, method: &str, outcome: Outcome) {
    let changes = change.of(CALLS);
    let [(labels, 1.0)] = changes.as_slice() else {
        fail(
            &format!("{CALLS} must count each call once"),
            describe(&changes),
        );
    };

    let label = |name| labels.get(name).map_or("", String::as_str);
    check(
        label("grpc_method") == method,
        &format!("a call to {method} must have grpc_method=\"{method}\""),
        describe(&changes),
    );
    check(
        outcome.has_code(label("grpc_code")),
        &format!(
            "a call that ends with {} must have that grpc_code",
            outcome.code()
        ),
        describe(&changes),
    );
}

#[track_caller]
fn expect_each_counted(endpoint: &Endpoint, system: &System, outcomes: &[Outcome]) {
    let parcel = endpoint.new_parcel(system, &[CALLS]);
    for &outcome in outcomes {
        let change = endpoint.measure(system, &parcel, outcome, &[CALLS]);
        expect_counted(&change, outcome.method(), outcome);
    }
}

#[track_caller]
fn expect_type(page: &Page, metric: &str, wanted: &str) {
    let actual = page
        .types
        .get(metric)
        .map_or("no TYPE line", String::as_str);
    check(
        actual == wanted,
        &format!("{metric} must be a {wanted}"),
        actual,
    );
}

#[test]
fn calls_are_counted_by_method_and_code() {
    let (system, endpoint) = Endpoint::shared();
    let outcomes = [
        Found,
        Found,
        NotFound,
        Created,
        Invalid,
        Duplicate,
        Estimated,
        NoRoute,
        RoutingDown,
        RoutingSlow,
    ];
    expect_each_counted(&endpoint, &system, &outcomes);

    let parcel = endpoint.new_parcel(&system, &[CALLS]);
    let before = endpoint.scrape();
    system.client.send(scan(&parcel, PickedUp, "Kiel")).ok();
    let after = endpoint.wait_for_growth(&before, CALLS, 1, "RecordScan must be counted");
    expect_counted(&Change::between(&before, &after), "RecordScan", Found);
    expect_type(&after, CALLS, "counter");
}

#[test]
fn the_metrics_port_is_optional_and_on_the_same_host() {
    let (system, endpoint) = Endpoint::shared();
    endpoint.scrape();
    for address in system.service.process().listeners().unwrap_or_default() {
        check(
            address.ip().to_canonical().is_loopback(),
            "the service must only listen on HOST, which is 127.0.0.1",
            format!("It listens on {address}."),
        );
    }
    drop(system);

    note("The service starts again, without METRICS_PORT.");
    let system = System::plain();
    system.client.new_parcel();
    let process = system.service.process();
    for address in process.listeners().unwrap_or_default() {
        check(
            address.port() == process.address().port(),
            "without METRICS_PORT, the service must only listen on PORT",
            format!("It listens on {address} too."),
        );
    }
}

#[test]
fn the_metrics_server_does_not_prevent_a_clean_exit() {
    let endpoint = Endpoint::reserve();
    let system = System::with_env(endpoint.env());
    endpoint.new_parcel(&system, &[CALLS]);
    system.client.disconnect();

    system.service.signal(Signal::Term);

    system.service.expect_clean_exit();
}

#[test]
fn a_denied_call_is_counted() {
    let endpoint = Endpoint::reserve();
    note("Mutual TLS is on, but Prometheus doesn't use it.");
    expect_each_counted(&endpoint, &endpoint.start_secure(), &[Denied]);
}

#[test]
fn a_canceled_call_is_counted() {
    let (system, endpoint) = Endpoint::shared();
    expect_each_counted(&endpoint, &system, &[Canceled, Found]);
}

#[test]
fn a_health_check_is_not_counted() {
    let (system, endpoint) = Endpoint::shared();
    let parcel = endpoint.new_parcel(&system, &[CALLS]);
    let before = endpoint.scrape();

    system.client.send(health("")).ok();
    system.client.send(health("parcels.v1.Tracking")).ok();
    endpoint.measure(&system, &parcel, Found, &[CALLS]);

    let changes = Change::between(&before, &endpoint.scrape()).of(CALLS);
    check(
        matches!(changes.as_slice(), [(_, 1.0)]),
        "health checks must not be counted",
        describe(&changes),
    );
}

#[test]
fn the_histogram_has_the_same_calls_as_the_counter() {
    let endpoint = Endpoint::reserve();
    let system = endpoint.start_secure();
    let counts = [CALLS, DURATION_COUNT];
    let parcel = endpoint.new_parcel(&system, &counts);

    for outcome in [Found, Invalid, RoutingDown, Denied, Canceled] {
        let before = endpoint.scrape();
        system.client.send(health("")).ok();
        endpoint.measure(&system, &parcel, outcome, &counts);

        let changes = Change::between(&before, &endpoint.scrape()).of(DURATION_COUNT);
        let is_right = matches!(changes.as_slice(), [(labels, 1.0)]
            if labels.get("grpc_method").is_some_and(|method| method == outcome.method()));
        check(
            is_right,
            &format!("{DURATION} must have each call once, by grpc_method, and no health check"),
            describe(&changes),
        );
    }
}

#[test]
fn a_duration_is_in_seconds_and_includes_the_routing_service() {
    const HOLD: Duration = Duration::from_millis(150);
    /// A service may round its durations to milliseconds.
    const ROUNDING: f64 = 0.002;

    let (system, endpoint) = Endpoint::shared();
    let counts = [CALLS, DURATION_COUNT];
    let parcel = endpoint.new_parcel(&system, &counts);
    let before = endpoint.scrape();

    let sent = Instant::now();
    let call = system.client.send(estimate(&parcel));
    let plan = system.routing.call_for(&call);
    let arrived = Instant::now();
    // Other calls begin and end meanwhile, and must not disturb this one's clock.
    wait("other calls must go on", || {
        endpoint.measure(&system, &parcel, Found, &counts);
        (arrived.elapsed() >= HOLD).then_some(())
    });
    let at_least = arrived.elapsed().as_secs_f64() - ROUNDING;
    plan.reply(Route { hours: 36 });
    call.ok();

    let series = |suffix| format!("{DURATION}_{suffix}{{grpc_method=\"EstimateDelivery\"}}");
    endpoint.wait_for_growth(&before, &series("count"), 1, "an estimate must be timed");
    let total = |page: &Page| page.sum(&series("sum")).unwrap_or(0.0);
    let observed = total(&endpoint.scrape()) - total(&before);
    let at_most = sent.elapsed().as_secs_f64() + ROUNDING;
    check(
        (at_least..=at_most).contains(&observed),
        "the histogram must have the seconds that a call took",
        format!("It has {observed:.4} for a call that took from {at_least:.3} to {at_most:.3} s."),
    );
}

#[test]
fn the_buckets_cover_fast_and_slow_calls() {
    let (system, endpoint) = Endpoint::shared();
    endpoint.new_parcel(&system, &[CALLS, DURATION_COUNT]);
    let page = endpoint.scrape();
    expect_type(&page, DURATION, "histogram");

    let buckets = page
        .samples
        .iter()
        .filter(|it| it.0[NAME] == DURATION_BUCKET);
    let bounds = buckets.filter_map(|(labels, _)| labels.get("le")?.parse::<f64>().ok());
    let mut bounds = Vec::from_iter(bounds.filter(|bound| bound.is_finite()));
    bounds.sort_by(f64::total_cmp);
    bounds.dedup();

    let actual = format!("The bounds are {bounds:?}.");
    check(
        bounds.len() <= 20,
        "there must be at most 20 buckets",
        &actual,
    );
    check(
        bounds.first().is_some_and(|lowest| *lowest <= 0.01),
        "the lowest bound must be at most 0.01",
        &actual,
    );
    check(
        bounds.last().is_some_and(|it| (5.0..=60.0).contains(it)),
        "the highest finite bound must be between 5 and 60",
        &actual,
    );
}

#[test]
fn clients_cannot_create_series() {
    const CLIENTS: u32 = 10;
    const BARRIER: &str = r#"grpc_server_handled_total{grpc_method="CreateParcel"}"#;

    let endpoint = Endpoint::reserve();
    let system = System::with_env(endpoint.env());
    let send_round = || {
        let before = endpoint.scrape();
        for _ in 0..CLIENTS {
            let id = unique_id();
            let client = system.client.with_new_connection();
            let client = client.with_metadata("x-request-id", &id);
            let client = client.with_metadata("user-agent", &id);

            for path in [
                format!("/parcels.v1.Tracking/Get{id}"),
                format!("/{id}.Api/GetParcel"),
            ] {
                let call = client.send_to(&path, get(&id));
                call.fails(Code::Unimplemented, "an unknown method");
            }
            client
                .send(get(&id))
                .fails(Code::NotFound, "an unknown parcel");

            let mut request = create(&id);
            request.destination = id.clone();
            client.send(request).ok();
            client.send(scan(&id, PickedUp, &id)).ok();
        }
        endpoint.wait_for_growth(&before, BARRIER, CLIENTS, "CreateParcel must be counted")
    };

    let known = BTreeSet::from_iter(send_round().samples.into_iter().map(|it| it.0));
    let mut added = send_round().samples;
    added.retain(|(labels, _)| !known.contains(labels));
    let count = added.len();
    added.truncate(3);
    check(
        count < CLIENTS as usize,
        "more clients with other IDs and unknown methods must not create more series",
        format!("{count} series are new, such as:\n{}", describe(&added)),
    );
}

/// Checks the SLI at the end of each phase. `expected` describes the phases, and gives their ranges.
#[track_caller]
fn expect_sli(scenario: &Scenario, expected: &[(String, RangeInclusive<f64>)]) {
    let is_recorded = rule_file().rules().any(|rule| rule["record"] == SLI);
    assert!(
        is_recorded,
        "{RULE_FILE} must have the recording rule {SLI}"
    );

    for (values, (about, range)) in scenario.recorded(SLI).iter().zip(expected) {
        let actual = match values.as_slice() {
            [] if range.contains(&0.0) => continue,
            [value] if range.contains(value) => continue,
            [] => "no series".into(),
            [value] => format!("{value:.3}"),
            several => format!("{} series", several.len()),
        };

        let middle = range.start().midpoint(*range.end());
        let problem = format!("{SLI} is wrong when {about}");
        panic!(
            "{}",
            mismatch(&problem, format!("one series, near {middle:.2}"), actual)
        );
    }
}

fn near(ratio: f64) -> RangeInclusive<f64> {
    ratio - 0.005..=ratio + 0.005
}

/// Checks the SLI while a fifth of the calls have each of the outcomes in turn.
#[track_caller]
fn expect_sli_for_each(outcomes: &[Outcome], ratio: f64) {
    let mut scenario = Scenario::new("a fifth of the calls have the same error");
    let mut expected = Vec::new();
    for &outcome in outcomes {
        scenario = scenario.all(SLI_PHASE, Replica::with(100, 20, outcome));
        let about = format!("20% of the calls end with {}", outcome.code());
        expected.push((about, near(ratio)));
    }
    expect_sli(&scenario, &expected);
}

#[test]
fn the_sli_counts_your_failures() {
    expect_sli_for_each(&[RoutingDown, RoutingSlow, Internal, Unknown], 0.2);
}

#[test]
fn the_sli_does_not_count_clients_mistakes() {
    expect_sli_for_each(&scenarios::MISTAKES, 0.0);
}

#[test]
fn the_sli_is_a_share_of_all_calls() {
    let example = Replica::Serving(vec![(150, Found), (40, NotFound), (10, RoutingDown)]);
    let uneven = [
        Replica::with(100, 50, RoutingDown),
        Replica::with(200, 0, RoutingDown),
        Replica::with(700, 0, RoutingDown),
    ];
    let scenario = Scenario::new("calls differ").all(SLI_PHASE, example);

    let in_example = "of 200 calls, 40 end with NOT_FOUND and 10 with UNAVAILABLE";
    let on_one_replica = "50 of one replica's 100 calls fail, and none of the others' 900";
    expect_sli(
        &scenario.each(SLI_PHASE, uneven),
        &[
            (in_example.into(), near(0.05)),
            (on_one_replica.into(), near(0.05)),
        ],
    );
}

#[test]
fn the_sli_leaves_out_other_jobs() {
    let scenario = Scenario::new("another service is healthy")
        .with_other_service()
        .all(SLI_PHASE, Replica::with(100, 20, RoutingDown));

    let about = "20% of your calls fail, and another job has the same metrics without failures";
    expect_sli(&scenario, &[(about.into(), near(0.2))]);
}

#[test]
fn the_sli_covers_5_minutes_and_survives_a_restart() {
    let failing = || Replica::with(100, 20, RoutingDown);
    let scenario = Scenario::new("a replica restarts during an outage")
        .all(SLI_PHASE, failing())
        .each(MINUTE, [Replica::Down, failing(), failing()])
        .all(2 * MINUTE, failing())
        .all(SLI_PHASE, failing())
        .all(2 * MINUTE, Replica::healthy());

    let during = "20% of the calls fail";
    expect_sli(
        &scenario,
        &[
            (during.into(), near(0.2)),
            (format!("{during}, and a replica is down"), near(0.2)),
            (format!("{during}, and a replica has restarted"), near(0.2)),
            (during.into(), near(0.2)),
            (
                "20% of the calls failed until 2 minutes ago".into(),
                0.09..=0.14,
            ),
        ],
    );
}

/// Returns whether this alert pages, unless it's one that a later part adds.
fn pages_for_errors(alert: &Alert) -> bool {
    alert.label("severity") == "page" && ![DOWN, REPLICA_DOWN, WATCHDOG].contains(&alert.name())
}

#[track_caller]
fn expect_severity(alerts: &[Alert], severity: &str) {
    if let Some(alert) = alerts.iter().find(|it| it.label("severity") != severity) {
        let problem = format!("{} has the wrong labels", alert.name());
        panic!(
            "{}",
            mismatch(&problem, format!("severity={severity:?}"), alert)
        );
    }
}

fn is_link(text: Option<&str>) -> bool {
    let address = text.and_then(|it| it.strip_prefix("https://").or(it.strip_prefix("http://")));
    address.is_some_and(|it| !it.trim().is_empty())
}

#[track_caller]
fn expect_runbook(name: &str) {
    for rule in rule_file().rules().filter(|rule| rule["alert"] == name) {
        assert!(
            is_link(rule["annotations"]["runbook_url"].as_str()),
            "{name} must have the annotation runbook_url, with an http:// or https:// link"
        );
    }
}

#[test]
fn a_routing_outage_fires_one_alert() {
    require_alert(ERROR_RATE);
    scenarios::routing_outage().expect_alerts(ERROR_RATE, 1, 15 * MINUTE, 10 * MINUTE);
}

#[test]
fn a_partial_outage_fires_it_too() {
    require_alert(ERROR_RATE);
    scenarios::partial_outage().expect_alerts(ERROR_RATE, 1, 15 * MINUTE, 10 * MINUTE);
}

#[test]
fn nobody_is_paged_for_clients_mistakes_or_a_quiet_night() {
    require_alert(ERROR_RATE);
    scenarios::client_mistakes().expect_quiet(pages_for_errors);
    scenarios::night().expect_quiet(pages_for_errors);
}

#[test]
fn nobody_is_paged_for_a_few_failures() {
    require_alert(ERROR_RATE);
    scenarios::brief_outage().expect_quiet(pages_for_errors);
    scenarios::failures_within_the_slo().expect_quiet(pages_for_errors);
}

#[test]
fn the_error_alert_is_a_page_with_a_runbook() {
    require_alert(ERROR_RATE);
    expect_runbook(ERROR_RATE);
    expect_severity(&scenarios::routing_outage().alerts(ERROR_RATE), "page");

    for rule in rule_file().rules() {
        let name = rule["alert"].as_str();
        if let Some(name) =
            name.filter(|it| ![ERROR_RATE, DOWN, REPLICA_DOWN, WATCHDOG].contains(it))
        {
            assert!(
                rule["labels"]["severity"] == "ticket",
                "an alert that you add must have the label `severity: ticket`, but {name} doesn't"
            );
        }
    }
}

#[test]
fn a_service_that_is_down_fires_one_alert() {
    require_alert(DOWN);
    scenarios::all_down().expect_alerts(DOWN, 1, 5 * MINUTE, 5 * MINUTE);
    scenarios::no_targets().expect_alerts(DOWN, 1, 5 * MINUTE, 5 * MINUTE);
}

#[test]
fn each_replica_that_is_down_fires_an_alert() {
    require_alert(REPLICA_DOWN);
    scenarios::two_down().expect_alerts(REPLICA_DOWN, 2, 10 * MINUTE, 5 * MINUTE);
    scenarios::all_down().expect_alerts(REPLICA_DOWN, 3, 10 * MINUTE, 5 * MINUTE);
}

#[test]
fn a_service_that_is_up_is_not_reported_as_down() {
    require_alert(DOWN);
    require_alert(REPLICA_DOWN);
    scenarios::two_down().expect_quiet(|alert| alert.name() == DOWN);

    for scenario in [
        scenarios::restart,
        scenarios::other_job_down,
        scenarios::night,
        scenarios::client_mistakes,
        scenarios::routing_outage,
    ] {
        scenario().expect_quiet(|alert| [DOWN, REPLICA_DOWN].contains(&alert.name()));
    }
}

#[test]
fn the_service_is_a_page_and_a_replica_is_a_ticket() {
    require_alert(DOWN);
    expect_runbook(DOWN);
    expect_severity(&scenarios::all_down().alerts(DOWN), "page");
    expect_severity(&scenarios::no_targets().alerts(DOWN), "page");
    expect_severity(&scenarios::two_down().alerts(REPLICA_DOWN), "ticket");
}

#[test]
fn the_watchdog_always_fires() {
    require_alert(WATCHDOG);
    for scenario in [scenarios::night, scenarios::all_down, scenarios::no_targets] {
        let replay = scenario();
        let alerts = replay.alerts(WATCHDOG);
        let firings = replay.named(WATCHDOG);
        if firings.len() > 1 || firings[0].start > 10 * MINUTE || firings[0].end.is_some() {
            let actual = "It starts late, stops, or is several alerts.";
            replay.fail("Watchdog must be one alert that fires all the time", actual);
        }

        if ["page", "ticket"].contains(&alerts[0].label("severity")) {
            let problem = "Watchdog has the wrong labels";
            panic!(
                "{}",
                mismatch(problem, "another severity, or none", &alerts[0])
            );
        }
    }
}

/// Returns one of each of the learner's pages, with the labels that their rules really give it.
fn pages() -> Vec<Alert> {
    let alerts = [
        scenarios::routing_outage().alerts(ERROR_RATE),
        scenarios::all_down().alerts(DOWN),
        scenarios::no_targets().alerts(DOWN),
    ];
    Vec::from_iter(BTreeSet::from_iter(alerts.concat()))
}

fn watchdog() -> Alert {
    scenarios::all_down().alerts(WATCHDOG).remove(0)
}

/// Checks that Alertmanager sends each alert to its webhook, and to no other.
#[track_caller]
fn expect_routes(routes: &[(Alert, &str)]) {
    let config = alertmanager_config().without_inhibition();
    for (alert, url) in routes {
        let receivers = config.receivers(alert);
        let webhooks = Vec::from_iter(receivers.iter().flat_map(|it| config.webhooks(it)));
        if webhooks != [*url] {
            let problem = format!("Alertmanager sends {alert} to the wrong webhooks");
            let actual = format!("{webhooks:?}, through the receivers {receivers:?}");
            panic!("{}", mismatch(&problem, format!("{:?}", [url]), actual));
        }
    }

    let alertmanager = Alertmanager::start(&config);
    alertmanager.post(&Vec::from_iter(routes.iter().map(|it| it.0.clone())));
    for (alert, url) in routes {
        alertmanager.expect_delivery(alert, url);
    }
}

/// Returns the receiver and the durations of the first route that an alert takes.
fn route_of(alert: &Alert) -> (String, Timing) {
    alertmanager_config().timings(alert).remove(0)
}

fn repeats(timing: Timing) -> String {
    format!(
        "every {}, with a repeat_interval of {} and a group_interval of {}",
        format_duration(timing.repeat_period()),
        format_duration(timing.repeat_interval),
        format_duration(timing.group_interval)
    )
}

fn list(items: impl IntoIterator<Item = impl Display>) -> String {
    let items = Vec::from_iter(items.into_iter().map(|item| item.to_string()));
    if items.is_empty() {
        "none".into()
    } else {
        items.join(", ")
    }
}

#[test]
fn each_alert_goes_to_its_receiver() {
    alertmanager_config();
    let mut routes = Vec::from_iter(pages().into_iter().map(|page| (page, PAGER)));
    routes.push((
        scenarios::two_down().alerts(REPLICA_DOWN).remove(0),
        TICKETS,
    ));
    routes.push((watchdog(), HEARTBEAT));
    expect_routes(&routes);
}

#[test]
fn an_alert_that_is_added_later_is_routed_too() {
    expect_routes(&[
        (Alert::new("CertificateExpired severity=page"), PAGER),
        (Alert::new("DiskFillingUp job=node"), TICKETS),
        (Alert::new("SlowBackup severity=none"), TICKETS),
    ]);
}

#[test]
fn a_page_is_prompt_is_not_repeated_and_resolves() {
    let config = alertmanager_config();
    for page in pages() {
        let name = page.name();
        let (receiver, timing) = route_of(&page);
        if timing.group_wait > MINUTE {
            let problem = format!("the page for {name} waits too long for its group");
            let actual = format_duration(timing.group_wait);
            panic!("{}", mismatch(&problem, "at most 1m", actual));
        }
        if timing.repeat_period() < HOUR {
            let problem = format!("the page for {name} is repeated too often");
            panic!(
                "{}",
                mismatch(&problem, "at most every hour", repeats(timing))
            );
        }

        let receivers = config.json()["receivers"].as_array().into_iter().flatten();
        for receiver in receivers.filter(|it| it["name"] == receiver) {
            assert!(
                receiver["webhook_configs"][0]["send_resolved"] != false,
                "the pager must be told when {name} resolves"
            );
        }
    }
}

#[test]
fn replicas_that_are_down_together_share_a_ticket() {
    let alertmanager = Alertmanager::start(&alertmanager_config().without_inhibition());
    alertmanager.post(&scenarios::two_down().alerts(REPLICA_DOWN));

    let notifications = alertmanager.notifications();
    if notifications.len() != 1 {
        let problem = "two replicas that are down aren't in one notification";
        let actual = format!("{} notifications", notifications.len());
        panic!(
            "{}",
            mismatch(problem, "1 notification with 2 alerts", actual)
        );
    }
}

#[test]
fn the_heartbeat_is_repeated_every_10_minutes() {
    alertmanager_config();
    let (_, timing) = route_of(&watchdog());
    if timing.repeat_period() > 10 * MINUTE {
        let problem = "the heartbeat service doesn't hear from Watchdog often enough";
        panic!(
            "{}",
            mismatch(problem, "at least every 10m", repeats(timing))
        );
    }
}

/// Checks which of the alerts get past the inhibition rules when they all fire.
#[track_caller]
fn expect_notified(about: &str, alerts: &[Alert], is_wanted: impl Fn(&Alert) -> bool) {
    let alertmanager = Alertmanager::start(&alertmanager_config());
    alertmanager.post(alerts);
    let inhibitions = alertmanager.inhibitions();

    for alert in alerts {
        let name = alert.name();
        match inhibitions.get(alert) {
            Some(source) if is_wanted(alert) => {
                panic!(
                    "when {about}, {name} must not be inhibited\n  source: {source}\n  target: {alert}"
                )
            }
            None if !is_wanted(alert) => {
                let sources = list(alerts.iter().filter(|it| it.name() == DOWN));
                panic!(
                    "when {about}, {name} must be inhibited\n  source: {sources}\n  target: {alert}"
                )
            }
            _ => {}
        }
    }
}

#[test]
fn a_service_that_is_down_is_one_page() {
    alertmanager_config();
    for (about, replay) in [
        ("every replica is down", scenarios::all_down()),
        (
            "Prometheus has no replicas to scrape",
            scenarios::no_targets(),
        ),
    ] {
        // A service often fails for a while before it goes down, and that alert takes minutes to resolve.
        let mut alerts = scenarios::routing_outage().alerts(ERROR_RATE);
        alerts.extend(replay.firings.iter().map(|firing| firing.alert.clone()));
        expect_notified(about, &alerts, |it| [DOWN, WATCHDOG].contains(&it.name()));
    }
}

#[test]
fn the_page_fires_before_the_tickets_are_sent() {
    alertmanager_config();
    let replay = scenarios::all_down();
    replay.alerts(DOWN);
    let inhibited_from = replay.named(DOWN)[0].start;

    let others = replay
        .firings
        .iter()
        .filter(|it| it.alert.name() != WATCHDOG);
    for firing in others.filter(|firing| firing.start < inhibited_from) {
        let group_wait = route_of(&firing.alert).1.group_wait;
        if firing.start + group_wait <= inhibited_from {
            replay.fail(
                &format!("{DOWN} must fire before {} is sent", firing.alert.name()),
                format!(
                    "That alert only waits {} for its group.",
                    format_duration(group_wait)
                ),
            );
        }
    }
}

#[test]
fn nothing_is_inhibited_while_a_replica_is_up() {
    alertmanager_config();
    let mut alerts = scenarios::routing_outage().alerts(ERROR_RATE);
    alerts.extend(
        scenarios::two_down()
            .firings
            .iter()
            .map(|it| it.alert.clone()),
    );
    expect_notified("calls fail, and two replicas are down", &alerts, |_| true);
}

#[test]
fn finally_a_real_outage_pages_and_resolves() {
    // A busy machine can miss enough scrapes for ParcelsDown, which would then mute the resolution.
    let config = alertmanager_config().without_inhibition();
    let rules = rule_file().with_short_ranges();
    let endpoint = Endpoint::reserve();
    let system = endpoint.start_secure();
    let parcel = endpoint.new_parcel(&system, &[CALLS]);

    let replicas = [endpoint.address()];
    let stack = Stack::monitor(JOB, &replicas, INTERVAL, &rules, &config, Speed::Fast);
    for target in stack.prometheus.targets() {
        if let Some(error) = target.error {
            fail("Prometheus must be able to scrape the service", error);
        }
    }

    let wait_for_pager = |expected: &str, outcome: Outcome, is_awaited: fn(&Delivery) -> bool| {
        eventually_within(LIVE_PATIENCE, expected, || {
            outcome.call(&system, &parcel);
            Found.call(&system, &parcel);

            let mut deliveries = stack.prometheus.network.deliveries().into_iter();
            let latest = deliveries.rfind(|it| it.url == PAGER && it.alert.name() == ERROR_RATE);
            latest.filter(is_awaited).ok_or_else(|| {
                let state = stack.prometheus.rule_state(ERROR_RATE).unwrap_or_default();
                format!(
                    "Estimates end with {}, and {ERROR_RATE} is {state}.",
                    outcome.code()
                )
            })
        })
    };

    let page = wait_for_pager("the pager must get the page", RoutingDown, |_| true);
    check(
        is_link(page.annotations["runbook_url"].as_str()),
        "the page must have a link in runbook_url",
        &page.annotations,
    );
    wait_for_pager("the page must resolve", Estimated, |it| it.is_resolved);
}

#[test]
#[ignore]
fn serve_until_stopped() {
    parcels_monitoring::serve();
}

#[test]
#[ignore]
fn collect_evidence() {
    parcels_monitoring::collect_evidence();
}
