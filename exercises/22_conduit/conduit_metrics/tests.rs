mod dashboard;
mod replay;
mod scrape;

use std::collections::{BTreeMap, BTreeSet};
use std::time::Instant;

use blackbox::{Database, Launch, Service, concurrently, poll};
use conduit_api::{Authenticate, create_article, create_comment, register};
use conduit_system::{Layout, moderator, new_comment, notifier, replica, worker};
use promsim::NAME;
use replay::{BACKLOG_LIMIT, Scenario};
use scrape::{
    BACKLOG, DURATION, DURATION_COUNT, ERROR_ALERT, PATIENCE, REQUESTS, changes, fail, samples,
    scrape, scrape_after,
};
use testbed::fake::Reply;
use testbed::tcp::Proxy;

#[test]
fn every_request_is_recorded_once() {
    let service = Service::start();
    let requests = [
        ("GET", "/api/tags", 200),
        ("PUT", "/api/user", 401),
        ("POST", "/api/users", 422),
        ("DELETE", "/nowhere", 404),
    ];
    service.note("The test sent each of its requests from four clients at once.");
    for (method, path, status) in requests {
        for response in concurrently(4, |_| service.request(method, path).send()) {
            response.expect_status(status);
        }
    }
    service.get("/health").send().expect_status(200);
    scrape(&service);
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
}

#[test]
fn each_route_template_has_its_own_series() {
    let service = Service::start();
    let ada = register(&service, "ada");
    let slug = create_article(&service, &ada, "Hello", &[]);
    let mut before = samples(&scrape_after(&service, 2), REQUESTS);
    let mut paths_by_route = BTreeMap::new();
    let paths = "/api/user /api/tags /api/articles /api/articles/feed /api/articles/SLUG \
        /api/articles/SLUG/comments /api/profiles/ada /nowhere";
    for (sent, path) in (3..).zip(paths.split(' ')) {
        service.get(&path.replace("SLUG", &slug)).by(&ada).send();
        let after = samples(&scrape_after(&service, sent), REQUESTS);
        let changed = changes(&before, &after);
        let route = changed.first().and_then(|(labels, _)| labels.get("route"));
        if let Some(other) = paths_by_route.insert(route.cloned(), path) {
            fail(
                &service,
                &changed,
                &format!("{other} and {path} have the same route label"),
            );
        }
        before = after;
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
    ] {
        let [first, second] = ["1", "2"].map(|number| {
            service
                .request(method, &path.replace('N', number))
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
        service.request(method, "/api/tags").attempt().ok();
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
}

#[test]
fn a_scrape_succeeds_while_the_database_is_down() {
    let database = Database::create();
    let proxy = Proxy::start(database.address());
    let service = Launch::new()
        .database(&database)
        .env("DATABASE_URL", database.url_via(proxy.address()))
        .env("DATABASE_TIMEOUT_MS", "2000")
        .start();
    service.get("/nowhere").send().expect_status(404);
    scrape_after(&service, 1);

    proxy.refuse();
    service.note("The test took the database down here.");
    let response = service
        .get("/metrics")
        .about("while the database is down")
        .send();
    let text = response.expect_status(200).text();
    let has_sample = |name| text.lines().any(|line| line.starts_with(name));
    response
        .expect(has_sample(REQUESTS), &format!("expected {REQUESTS}"))
        .expect(
            !has_sample(BACKLOG),
            &format!("expected no sample for {BACKLOG}"),
        );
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
        traffic("6% of the requests get 503", [[94, 0, 6]; 2]),
        traffic("10% of a few requests get 503", [[9, 0, 1], [0, 0, 0]]),
        Scenario {
            restarts: true,
            ..traffic(
                "a replica restarts during an outage",
                [[80, 0, 20], [100, 0, 0]],
            )
        },
    ] {
        scenario.expect_firing(ERROR_ALERT, 8);
    }
}

#[test]
fn the_error_alert_stays_quiet_otherwise() {
    for scenario in [
        traffic("4% of the requests get 503", [[960, 0, 40]; 2]),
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
    backlog("11 notifications stay pending", BACKLOG_LIMIT + 1, 15).expect_firing(ALERT, 6);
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
