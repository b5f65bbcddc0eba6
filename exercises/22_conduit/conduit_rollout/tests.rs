mod lifecycle;
mod traffic;

use std::sync::Mutex;
use std::sync::atomic::AtomicBool;
use std::thread;
use std::time::{Duration, Instant};

use conduit_api::{
    ExpectError, create_article, create_comment, has_stopped_accepting, register, registration,
    user_fields,
};
use conduit_system::routes::Samples;
use conduit_system::{InFlight, Layout, is_starting, new_comment};
use fault_injection::audit::Timeline;
use fault_injection::balancer::Balancer;
use fault_injection::fake::{Call, Fake, Reply};
use fault_injection::tcp::Proxy;
use http_tests::{Database, Launch, PATIENCE, Port, STARTUP_LIMIT, Service, poll};
use lifecycle::{begin_shutdown, expect_ready, readiness};
use traffic::{StopOnDrop, Traffic};

const DELAY: &str = "SHUTDOWN_DELAY_MS";
const GRACE: &str = "SHUTDOWN_GRACE_SECONDS";

/// Adds a shutdown delay that doesn't end before the test does.
fn with_long_delay(launch: Launch) -> Launch {
    launch.env(DELAY, "60000").env(GRACE, "120")
}

/// Starts the API with one article. Returns a function that comments on it.
#[track_caller]
fn start_api(database: &Database) -> impl Fn(&str) {
    let api = conduit_system::replica(database, "API").start();
    let alice = register(&api, "alice");
    let slug = create_article(&api, &alice, "Hello", &[]);
    move |text| drop(create_comment(&api, &alice, &slug, text))
}

#[track_caller]
fn expect_delivery(
    notifier: &Fake,
    worker: &Service,
    timeline: &Timeline,
    text: &str,
    about: &str,
) {
    let is_about = |call: &Call| call.json()["body"] == text;
    if notifier
        .wait_for_call(|call| is_about(call) && call.succeeded())
        .is_none()
    {
        notifier.add_to(timeline, text, is_about);
        timeline.fail(
            worker,
            text,
            &format!("{about}: expected every notification to be delivered, but one wasn't"),
        );
    }
}

#[test]
fn a_process_is_ready_only_after_its_migrations() {
    let database = Database::create();
    let proxy = Proxy::start(database.address());
    proxy.stall();
    let launch = conduit_system::replica(&database, "API").env("DATABASE_TIMEOUT_MS", "60000");
    let service = launch
        .env("DATABASE_URL", database.url_via(proxy.address()))
        .spawn();
    service.note("The test held back the database's responses during the startup.");
    poll(STARTUP_LIMIT, || {
        (proxy.accepted() > 0 || !is_starting(&service)).then_some(())
    });
    poll(PATIENCE, || (proxy.accepted() > 0).then_some(()));
    let is_ready = || (readiness(&service) == Some(200)).then_some(());
    if poll(Duration::from_millis(100), is_ready).is_some() {
        service.fail("GET /ready before the migrations have run: expected no 200, but got one");
    }
    proxy.resume();
    service.wait_until_ready();
    expect_ready(&service, "after the startup");
    register(&service, "alice");

    // So far, the only GET requests were for /health and /ready.
    let metrics = service.get("/metrics").send().expect_status(200).text();
    let counts_a_get = |line: &&str| {
        let value = line.rsplit(' ').next().and_then(|it| it.parse().ok());
        line.starts_with("http_requests_total") && line.contains("\"GET\"") && value > Some(0.0)
    };
    if let Some(line) = metrics.lines().find(counts_a_get) {
        print!("{}", http_tests::section("Metric:", &[line]));
        service.fail("expected GET /ready to be left out of the HTTP metrics");
    }
}

#[test]
fn readiness_does_not_depend_on_shared_services() {
    let (database, closed) = (Database::create(), Port::reserve());
    let proxy = Proxy::start(database.address());
    let closed = format!("127.0.0.1:{}", closed.number());
    let mut launch = conduit_system::replica(&database, "API")
        .env("DATABASE_URL", database.url_via(proxy.address()))
        .env("MODERATION_URL", format!("http://{closed}/checks"))
        .env("MODERATION_ATTEMPTS", "1")
        .env("BREAKER_THRESHOLD", "1");
    if database.redis_url().is_some() {
        launch = launch.env("REDIS_URL", format!("redis://{closed}"));
    }
    let service = launch.clone().start();
    expect_ready(&service, "while Redis and the moderation service are down");
    let worker = launch
        .name("worker")
        .env("ROLE", "worker")
        .env("NOTIFY_URL", format!("http://{closed}/notifications"))
        .env("OUTBOX_POLL_MS", "5")
        .start();
    expect_ready(
        &worker,
        "on a worker, while the notification service is down",
    );

    let alice = register(&service, "alice");
    let slug = create_article(&service, &alice, "Hello", &[]);
    new_comment(&service, &alice, &slug, "Hi")
        .about("while the moderation service is down")
        .send()
        .expect_status(503);
    service
        .get("/ready")
        .about("while the circuit breaker is open")
        .send()
        .expect_status(200);

    proxy.refuse();
    service.note("The test cut the API and the worker off from the database.");
    thread::scope(|scope| {
        // Give both processes a chance to notice the outage.
        let request = InFlight::send(scope, service.get("/api/tags"));
        request.finishes_within(Duration::from_millis(100));
        worker.wait_for_exit(Duration::from_millis(20));
        for process in [&service, &worker] {
            let about = format!("on the {}, while the database is down", process.name());
            process
                .get("/ready")
                .about(&about)
                .send()
                .expect_status(200);
        }
        proxy.resume();
    });
}

#[test]
fn a_signal_fails_the_readiness_check_but_not_the_requests() {
    let database = Database::create();
    let service = with_long_delay(conduit_system::replica(&database, "API")).start();
    expect_ready(&service, "after the startup");
    begin_shutdown(&service);
    let about = "during SHUTDOWN_DELAY_MS";
    service
        .get("/ready")
        .about(about)
        .send()
        .expect_error(503, "ready");
    service
        .get("/health")
        .about(about)
        .send()
        .expect_status(200);
    service
        .get("/api/tags")
        .about(about)
        .send()
        .expect_status(200);
    registration(&service, user_fields("alice"))
        .about(about)
        .send()
        .expect_status(201);
    for case in Samples::new(&service).all() {
        case.send(about);
    }
}

#[test]
fn the_service_drains_after_the_delay() {
    let service = conduit_system::replica(&Database::create(), "API")
        .env(DELAY, "300")
        .env(GRACE, "60")
        .start();
    let request = registration(&service, user_fields("alice"));
    let pending = request
        .about("in flight during the shutdown")
        .send_partly(20);
    expect_ready(&service, "after the startup");
    let signaled = Instant::now();
    begin_shutdown(&service);
    let has_stopped = || {
        thread::sleep(Duration::from_millis(20));
        has_stopped_accepting(&service).then_some(())
    };
    if poll(PATIENCE, has_stopped).is_none() {
        service.fail(
            "with SHUTDOWN_DELAY_MS=300: expected new connections to be refused after the delay",
        );
    }
    if signaled.elapsed() < Duration::from_millis(300) {
        service.fail(
            "with SHUTDOWN_DELAY_MS=300: new connections were refused before the delay was over",
        );
    }
    pending.finish().expect_status(201);
    service.expect_clean_exit(PATIENCE, "after the delay and the last request");
}

#[test]
fn a_stopping_worker_finishes_or_releases_its_notifications() {
    let (database, notifier, timeline) = (
        Database::create(),
        conduit_system::notifier(),
        Timeline::new(),
    );
    let texts = ["First comment", "Second comment", "Third comment"];
    let comment = start_api(&database);
    texts.into_iter().for_each(&comment);
    notifier.always(Reply::Hold);
    let worker = conduit_system::worker(&database, &notifier)
        .env(GRACE, "60")
        .start();
    expect_ready(&worker, "on a worker");
    if notifier.wait_for_call(|_| true).is_none() {
        worker.fail("expected the worker to send a notification");
    }
    timeline.record_fault("the worker gets SIGTERM");
    begin_shutdown(&worker);
    // A worker that doesn't wait for the response has time to exit.
    worker.wait_for_exit(Duration::from_millis(100));
    comment("Late comment");
    notifier.always(Reply::status(202));
    notifier
        .calls()
        .iter()
        .for_each(|call| notifier.release(call, Reply::status(503)));
    worker.expect_clean_exit(PATIENCE, "after SIGTERM to a worker");
    if notifier
        .calls()
        .iter()
        .any(|call| call.json()["body"] == "Late comment")
    {
        worker
            .fail("after SIGTERM: expected the worker to claim no more notifications, but it did");
    }
    timeline.record_fault("the worker has exited, and the test starts another");
    worker.restart();
    for text in texts {
        expect_delivery(
            &notifier,
            &worker,
            &timeline,
            text,
            "after a worker was stopped during a delivery",
        );
    }
}

#[test]
fn a_stuck_worker_exits_after_the_grace_period() {
    let (database, notifier, timeline) = (
        Database::create(),
        conduit_system::notifier(),
        Timeline::new(),
    );
    start_api(&database)("notify-hang");
    let worker = conduit_system::worker(&database, &notifier)
        .env(GRACE, "1")
        .start();
    if notifier.wait_for_call(|_| true).is_none() {
        worker.fail("expected the worker to send a notification");
    }
    timeline.record_fault("the worker gets SIGTERM");
    let signaled = Instant::now();
    begin_shutdown(&worker);
    if worker.wait_for_exit(PATIENCE).is_none() {
        worker.fail(
            "a worker with a stuck delivery and SHUTDOWN_GRACE_SECONDS=1: \
             expected it to exit, but it's still running",
        );
    }
    // A worker may exit early only if it has released the notification.
    if signaled.elapsed() < Duration::from_millis(900) {
        timeline.record_fault("the worker has exited early, and the test starts another");
        worker.restart();
        expect_delivery(
            &notifier,
            &worker,
            &timeline,
            "notify-hang",
            "after a worker exited during a delivery, before its grace period was over",
        );
    }
}

#[test]
fn the_delay_is_zero_or_more_milliseconds() {
    let database = Database::create();
    let launch = |value| conduit_system::replica(&database, "API").env(DELAY, value);
    for value in ["soon", "-1", "1.5"] {
        launch(value).expect_config_error(DELAY, &format!("with {DELAY}={value}"));
    }
    launch("0").start();
}

#[test]
fn no_request_fails_during_a_rolling_deploy() {
    seeded::cases(1, |rng| {
        let (database, moderator, notifier) = (
            Database::create(),
            conduit_system::moderator(),
            conduit_system::notifier(),
        );
        let replica = |name| {
            with_long_delay(conduit_system::replica(&database, name))
                .env("MODERATION_URL", moderator.url("/checks"))
                .env("MODERATION_TIMEOUT_MS", "60000")
        };
        let old = ["replica A", "replica B"].map(|name| replica(name).start());
        let worker = conduit_system::worker(&database, &notifier)
            .env(GRACE, "60")
            .start();
        let (alice, balancer) = (register(&old[0], "alice"), Balancer::start());
        for replica in &old {
            expect_ready(replica, "after the startup");
            balancer.add(replica.name(), replica.address());
        }
        let traffic = &Traffic {
            builder: &old[0],
            balancer,
            slug: create_article(&old[0], &alice, "Hello", &[]),
            alice,
            timeline: Timeline::new(),
            is_stopped: AtomicBool::new(false),
            outcomes: Mutex::default(),
        };
        old[0].note("The test sent the following requests through a load balancer.");
        let new = thread::scope(|scope| {
            let _stop = StopOnDrop(&traffic.is_stopped);
            for client in 1..=2 {
                let rng = rng.fork();
                scope.spawn(move || traffic.run_client(client, rng));
            }
            let first = traffic.replace(&old[0], replica("replica C"));
            traffic
                .timeline
                .record_fault("the worker gets SIGTERM, and is replaced");
            begin_shutdown(&worker);
            worker.expect_clean_exit(PATIENCE, "after SIGTERM to a worker");
            worker.restart();
            [first, traffic.replace(&old[1], replica("replica D"))]
        });
        for text in traffic.audit(&new[0]) {
            expect_delivery(
                &notifier,
                &worker,
                &traffic.timeline,
                &text,
                "after a rolling deploy",
            );
        }
    });
}

#[test]
#[ignore]
fn serve_until_stopped() {
    conduit_system::serve(Layout::WithReadiness);
}
