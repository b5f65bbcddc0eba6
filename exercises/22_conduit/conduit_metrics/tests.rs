mod dashboard;
mod replay;
mod scrape;

use std::collections::{BTreeMap, BTreeSet};
use std::time::Instant;

use conduit_api::{Authenticate, create_article, create_comment, register};
use conduit_system::{Layout, moderator, new_comment, notifier, replica, worker};
use fault_injection::fake::Reply;
use fault_injection::{postgres, tcp};
use http_tests::{Database, Launch, PATIENCE, Service, concurrently, poll};
use promsim::NAME;
use replay::{BACKLOG_LIMIT, Scenario};
use scrape::{
    BACKLOG, DURATION, DURATION_COUNT, ERROR_ALERT, REQUESTS, changes, fail, parse, samples,
    scrape, scrape_after,
};

#[test]
fn every_request_is_recorded_once() {
    let service = Service::start();
    let requests = [
        ("GET", "/api/tags", 200),
        ("PUT", "/api/user", 401),
        ("POST", "/api/users", 422),
        ("DELETE", "/nowhere", 404),
        ("GET", "/api/profiles/health", 404),
        ("POST", "/healthy", 404),
        ("PUT", "/metrics-old", 404),
    ];
    service.note("The test sent each of its requests from four clients at once.");
    for (method, path, status) in requests {
        for response in concurrently(4, |_| service.request(method, path).send()) {
            response.expect_status(status);
        }
    }
    for path in [
        "/health",
        "/health?probe=1",
        "/metrics",
        "/metrics?job=conduit",
    ] {
        service.get(path).send().expect_status(200);
    }
    let page = scrape_after(&service, 4 * requests.len());

    for (name, kind) in [
        (REQUESTS, "counter"),
        (DURATION, "histogram"),
        (BACKLOG, "gauge"),
    ] {
        if page.types.get(name).is_none_or(|it| it != kind) || !page.help.contains_key(name) {
            service.fail(&format!(
                "expected a HELP line for {name}, and the line `# TYPE {name} {kind}`"
            ));
        }
    }
    for name in [REQUESTS, DURATION_COUNT] {
        let all = samples(&page, name);
        for (method, path, status) in requests {
            let selector = format!(r#"{name}{{method="{method}",status="{status}"}}"#);
            if page.sum(&selector) != Some(4.0) {
                fail(
                    &service,
                    &all,
                    &format!("after {method} {path} four times, expected {selector} to be 4"),
                );
            }
        }
        if !all.iter().all(|(labels, _)| labels.contains_key("route")) {
            fail(
                &service,
                &all,
                &format!("expected every series of {name} to have a route label"),
            );
        }
    }

    service.note("The test then sent a request with a wrong method, and one with invalid JSON.");
    service.delete("/api/tags").send();
    service
        .post("/api/users")
        .body("application/json", "{")
        .send();
    scrape_after(&service, 4 * requests.len() + 2);
}

#[test]
fn each_route_template_has_its_own_series() {
    let service = Service::start();
    let ada = register(&service, "ada");
    let slug = create_article(&service, &ada, "Hello", &[]);
    let mut before = samples(&scrape_after(&service, 2), REQUESTS);
    let mut sent = 2;
    let mut route_of = |request: &str| {
        let (method, path) = request.split_once(' ').expect("there is a method");
        service
            .request(method, &path.replace("SLUG", &slug))
            .by(&ada)
            .send();
        sent += 1;
        let after = samples(&scrape_after(&service, sent), REQUESTS);
        let changed = changes(&before, &after);
        before = after;
        let route = changed.first().and_then(|(labels, _)| labels.get("route"));
        (route.cloned(), changed)
    };
    let routes: [&[&str]; _] = [
        &["GET /api/user"],
        &["POST /api/users"],
        &["POST /api/users/login"],
        &["GET /api/tags"],
        &["GET /api/articles", "GET /api/articles?limit=1"],
        &["GET /api/articles/feed"],
        &["GET /api/articles/SLUG", "GET /api/articles/missing"],
        &["GET /api/articles/SLUG/comments"],
        &["DELETE /api/articles/SLUG/comments/7"],
        &["POST /api/articles/SLUG/favorite"],
        &["GET /api/profiles/ada", "GET /api/profiles/articles"],
        &["POST /api/profiles/nobody/follow"],
        &["GET /nowhere", "GET /api/nowhere", "GET /a/b/c/d"],
    ];
    let mut requests_by_route = BTreeMap::new();
    for requests in routes {
        let first = requests[0];
        let (route, changed) = route_of(first);
        if let Some(other) = requests_by_route.insert(route.clone(), first) {
            fail(
                &service,
                &changed,
                &format!("{other} and {first} have the same route label"),
            );
        }
        for other in &requests[1..] {
            let (other_route, also_changed) = route_of(other);
            if other_route != route {
                fail(
                    &service,
                    &[changed, also_changed].concat(),
                    &format!("{first} and {other} have different route labels"),
                );
            }
        }
    }
}

#[test]
fn clients_cannot_create_unlimited_series() {
    let service = Service::start();
    let ada = register(&service, "ada");
    let mut sent = 1;
    for (method, path) in [
        ("GET", "/api/articles/missing-N"),
        ("GET", "/api/profiles/nobodyN"),
        ("DELETE", "/api/articles/missing-N/comments/N"),
        ("GET", "/api/articles?limit=N"),
        ("GET", "/wp-admin-N/setup-N.php"),
        ("GET", "/api/articles/hello/unknown-N"),
        ("POST", "/api/profiles/nobodyN"),
        ("DELETE", "/api/articles/missing/comments/xN"),
    ] {
        let [first, second] = ["1", "2"].map(|number| {
            service
                .request(method, &path.replace('N', number))
                .header("User-Agent", &format!("client/{number}"))
                .by(&ada)
                .send();
            sent += 1;
            scrape_after(&service, sent)
        });
        let mut new = second.samples;
        new.retain(|(labels, _)| labels[NAME] == REQUESTS || labels[NAME] == DURATION_COUNT);
        new.retain(|(labels, _)| first.samples.iter().all(|old| old.0 != *labels));
        if !new.is_empty() {
            fail(
                &service,
                &new,
                &format!("{method} {path} creates a new series for each N"),
            );
        }
    }

    // An HTTP library may reject these methods before the service can record them.
    for method in ["BREW", "STEEP", "POUR"] {
        for path in ["/api/tags", "/nowhere"] {
            service.request(method, path).attempt().ok();
        }
    }
    let mut odd = scrape(&service).samples;
    let is_standard = |method: &String| ["GET", "POST", "DELETE"].contains(&method.as_str());
    odd.retain(|(labels, _)| labels[NAME] == REQUESTS || labels[NAME] == DURATION_COUNT);
    odd.retain(|(labels, _)| !labels.get("method").is_none_or(is_standard));
    if BTreeSet::from_iter(odd.iter().map(|(labels, _)| &labels["method"])).len() > 1 {
        fail(
            &service,
            &odd,
            "each nonstandard method creates a new series",
        );
    }
}

#[test]
fn the_histogram_measures_seconds_in_cumulative_buckets() {
    let moderator = moderator();
    let service = Launch::new()
        .env("MODERATION_URL", moderator.url("/checks"))
        .env("MODERATION_TIMEOUT_MS", "100")
        .env("MODERATION_ATTEMPTS", "1")
        .start();
    let ada = register(&service, "ada");
    let slug = create_article(&service, &ada, "Hello", &[]);
    let start = Instant::now();
    new_comment(&service, &ada, &slug, "moderation-hang")
        .send()
        .expect_status(503);
    let mut page = scrape_after(&service, 3);
    let longest = start.elapsed().as_secs_f64() + 0.01;

    page.samples.retain(|(labels, _)| {
        labels[NAME].starts_with(DURATION) && labels.get("status").is_some_and(|it| it == "503")
    });
    let expect = |condition: bool, message: &str| {
        if !condition {
            fail(
                &service,
                &page.samples,
                &format!("after a moderation timeout of 100 ms, {message}"),
            );
        }
    };
    let seconds = page.sum(&format!("{DURATION}_sum")).unwrap_or(0.0);
    expect(
        seconds >= 0.09,
        "expected the histogram's sum to be at least 0.1",
    );
    expect(
        seconds <= longest,
        "the histogram's sum is more seconds than the request took",
    );

    let bucket =
        |(labels, count): (promsim::Labels, f64)| Some((labels.get("le")?.parse().ok()?, count));
    let buckets = samples(&page, &format!("{DURATION}_bucket")).into_iter();
    let buckets: Vec<(f64, f64)> = buckets.filter_map(bucket).collect();
    expect(
        buckets.contains(&(f64::INFINITY, 1.0)),
        r#"expected the bucket le="+Inf" to be 1"#,
    );
    let is_cumulative = buckets
        .iter()
        .all(|&(bound, count)| count == f64::from(seconds <= bound));
    expect(
        is_cumulative,
        "expected the request in exactly the buckets whose bound is at least its duration",
    );

    let bounds = || {
        buckets
            .iter()
            .map(|it| it.0)
            .filter(|bound| bound.is_finite())
    };
    let (lowest, highest) = (
        bounds().fold(f64::MAX, f64::min),
        bounds().fold(0.0, f64::max),
    );
    if buckets.len() > 20 || lowest > 0.01 || !(1.0..=60.0).contains(&highest) {
        let message =
            "expected at most 20 buckets, from at most 0.01 up to between 1 and 60 seconds";
        fail(&service, &page.samples, message);
    }
}

#[test]
fn every_replica_reports_the_outbox_backlog() {
    let (database, notifier) = (Database::create(), notifier());
    let replicas =
        Launch::start_together(["replica A", "replica B"].map(|name| replica(&database, name)));
    let expect_backlog = |expected: f64, when: &str| {
        for replica in &replicas {
            let page = scrape(replica);
            if page.sum(BACKLOG) != Some(expected) {
                let message =
                    format!("{when}, expected {BACKLOG} to be {expected} on every replica");
                fail(replica, &samples(&page, BACKLOG), &message);
            }
        }
    };
    expect_backlog(0.0, "on an empty database");
    let ada = register(&replicas[0], "ada");
    let slug = create_article(&replicas[0], &ada, "Hello", &[]);
    for comment in ["Nice", "notify-reject", "notify-down"] {
        create_comment(&replicas[0], &ada, &slug, comment);
    }
    expect_backlog(3.0, "after three comments and without a worker");

    notifier.always(Reply::Hold);
    let worker = worker(&database, &notifier).start();
    scrape(&worker);
    if notifier.wait_for_call(|_| true).is_none() {
        worker.fail("the worker never called the notification service");
    }
    expect_backlog(3.0, "while the worker waits for its first response");

    let reply = |body: &str| {
        let statuses = [("notify-reject", 400), ("notify-down", 503)];
        Reply::status(
            statuses
                .iter()
                .find(|it| body.contains(it.0))
                .map_or(202, |it| it.1),
        )
    };
    notifier.script(move |call| reply(&call.body));
    for call in notifier.calls() {
        if matches!(call.reply, Some((_, Reply::Hold))) {
            notifier.release(&call, reply(&call.body));
        }
    }
    poll(PATIENCE, || {
        scrape(&replicas[0])
            .sum(BACKLOG)
            .filter(|backlog| *backlog <= 1.0)
    });
    expect_backlog(1.0, "after one delivery and one permanent rejection");
    if notifier
        .wait_for_call(|call| call.body.contains("notify-down") && call.attempt > 1)
        .is_none()
    {
        worker.fail("the worker never retried a notification that got 503");
    }
    expect_backlog(1.0, "while a notification is being retried");
}

#[test]
fn a_scrape_succeeds_while_the_database_is_down() {
    let database = Database::create();
    let statements = postgres::Proxy::start(&database.url());
    let server = tcp::Proxy::start(statements.address());
    let service = Launch::new()
        .database(&database)
        .env("DATABASE_URL", database.url_via(server.address()))
        .env("DATABASE_TIMEOUT_MS", "2000")
        .start();
    let ada = register(&service, "ada");
    let slug = create_article(&service, &ada, "Hello", &[]);
    create_comment(&service, &ada, &slug, "Nice");
    service.get("/nowhere").send().expect_status(404);
    scrape_after(&service, 4);

    statements.sweep(|round| {
        let (response, lost) = round.run(|| service.get("/metrics").send());
        if let Some(sql) = lost {
            service.note(&format!(
                "During a scrape, the database connection was lost at: {sql}"
            ));
        }
        response.expect(
            parse(&response)
                .sum(BACKLOG)
                .is_none_or(|backlog| backlog == 1.0),
            &format!("expected {BACKLOG} to be 1, or left out if its query fails"),
        );
    });

    server.refuse();
    service.note("The test took the database down here.");
    let response = service
        .get("/metrics")
        .about("while the database is down")
        .send();
    let page = parse(&response);
    for name in [REQUESTS, DURATION_COUNT] {
        response.expect(page.sum(name).is_some(), &format!("expected {name}"));
    }
    response.expect(
        page.sum(BACKLOG).is_none(),
        &format!("expected no sample for {BACKLOG}"),
    );

    server.resume();
    service.note("The database came back here.");
    if poll(PATIENCE, || scrape(&service).sum(BACKLOG)) != Some(1.0) {
        service.fail(&format!(
            "expected {BACKLOG} to be 1 again once the database is back"
        ));
    }
}

fn traffic(about: &'static str, traffic: [replay::Traffic; 2]) -> Scenario {
    Scenario {
        about,
        traffic,
        ..Scenario::HEALTHY
    }
}

#[test]
fn the_error_alert_fires_during_an_outage() {
    for scenario in [
        traffic("half of the requests get 503", [[50, 0, 50]; 2]),
        traffic("every request gets 503", [[0, 0, 100]; 2]),
        traffic("5.1% of the requests get 503", [[949, 0, 51]; 2]),
        Scenario {
            error_status: "500",
            ..traffic("half of the requests get 500", [[50, 0, 50]; 2])
        },
        Scenario {
            error_status: "504",
            ..traffic("half of the requests get 504", [[50, 0, 50]; 2])
        },
        traffic("10% of a few requests get 503", [[9, 0, 1], [0, 0, 0]]),
        Scenario {
            restarts: true,
            ..traffic(
                "a replica restarts during an outage",
                [[80, 0, 20], [100, 0, 0]],
            )
        },
    ] {
        scenario.expect_firing(ERROR_ALERT, 5..8);
    }
    // This ratio only exceeds 5% once the errors fill the whole 2-minute window.
    traffic("6% of the requests get 503", [[94, 0, 6]; 2]).expect_firing(ERROR_ALERT, 7..8);
}

#[test]
fn the_error_alert_stays_quiet_otherwise() {
    for scenario in [
        traffic("4% of the requests get 503", [[960, 0, 40]; 2]),
        traffic("4.9% of the requests get 503", [[951, 0, 49]; 2]),
        traffic("half of the requests get 404", [[50, 50, 0]; 2]),
        traffic(
            "half of the requests get 404 and 4% get 503",
            [[46, 50, 4]; 2],
        ),
        traffic(
            "one replica has errors, but only 3% of all requests fail",
            [[4, 0, 6], [190, 0, 0]],
        ),
        traffic("there is no traffic", [[0, 0, 0]; 2]),
        Scenario {
            minutes: 2,
            ..traffic("an outage lasts only 2 minutes", [[0, 0, 100]; 2])
        },
    ] {
        scenario.expect_quiet(ERROR_ALERT);
    }
}

#[test]
fn the_backlog_alert_fires_only_for_a_lasting_backlog() {
    const ALERT: &str = "ConduitOutboxBacklog";
    let backlog = |about, backlog, minutes| Scenario {
        about,
        backlog,
        minutes,
        ..Scenario::HEALTHY
    };
    backlog("11 notifications stay pending", BACKLOG_LIMIT + 1, 15).expect_firing(ALERT, 5..6);
    backlog("10 notifications stay pending", BACKLOG_LIMIT, 15).expect_quiet(ALERT);
    backlog("a backlog lasts only 4 minutes", BACKLOG_LIMIT + 1, 4).expect_quiet(ALERT);
}

#[test]
#[ignore]
fn collect_evidence() {
    dashboard::collect();
}

#[test]
#[ignore]
fn serve_until_stopped() {
    conduit_system::serve(Layout::WithWorker);
}
