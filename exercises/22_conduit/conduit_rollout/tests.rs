use std::io::ErrorKind;
use std::sync::Mutex;
use std::sync::atomic::{AtomicBool, Ordering};
use std::thread;
use std::time::{Duration, Instant};

use blackbox::{Database, Launch, Port, Request, Service, Signal, poll};
use conduit_api::{
    ExpectError, User, article_fields, create_article, create_comment, new_article, register,
    registration, user_fields,
};
use conduit_system::{Layout, new_comment};
use seeded::Rng;
use testbed::audit::Timeline;
use testbed::balancer::Balancer;
use testbed::fake::{Call, Fake, Reply};
use testbed::tcp::Proxy;

/// The time allowed for anything that should happen soon.
const PATIENCE: Duration = Duration::from_secs(8);

const DELAY: &str = "SHUTDOWN_DELAY_MS";
const GRACE: &str = "SHUTDOWN_GRACE_SECONDS";

/// Adds a shutdown delay that doesn't end before the test does.
fn with_long_delay(launch: Launch) -> Launch {
    launch.env(DELAY, "60000").env(GRACE, "120")
}

/// Returns the status of `GET /ready`, or `None` if there is no response.
fn readiness(service: &Service) -> Option<u16> {
    let response = service.get("/ready").attempt();
    response.ok().map(|response| response.status())
}

#[track_caller]
fn expect_ready(service: &Service, about: &str) {
    poll(PATIENCE, || (readiness(service) != Some(503)).then_some(()));
    let response = service.get("/ready").about(about).send();
    response.expect_status(200).expect_json("/status", "ready");
}

/// Sends a signal, and waits until the process no longer says that it's ready.
#[track_caller]
fn begin_shutdown(service: &Service, signal: Signal) {
    // A Python thread that is just starting or ending can take the signal, so wait for a quiet moment.
    service.wait_for_exit(Duration::from_millis(20));
    service.signal(signal);
    service.wait_for_exit(Duration::from_millis(20));
    if poll(PATIENCE, || (readiness(service) != Some(200)).then_some(())).is_none() {
        service.fail("GET /ready after the signal: expected status 503, got 200");
    }
}

#[track_caller]
fn expect_clean_exit(service: &Service, about: &str) {
    let outcome = match service.wait_for_exit(PATIENCE).map(|status| status.code()) {
        Some(Some(0)) => return,
        Some(Some(code)) => format!("got status {code}"),
        Some(None) => "but the signal killed it".into(),
        None => "but it's still running".into(),
    };
    service.fail(&format!(
        "{about}: expected the process to exit with status 0, {outcome}"
    ));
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
    poll(PATIENCE, || (proxy.accepted() > 0).then_some(()));
    let is_ready = || (readiness(&service) == Some(200)).then_some(());
    if poll(Duration::from_millis(100), is_ready).is_some() {
        service.fail("GET /ready before the migrations have run: expected no 200, but got one");
    }
    proxy.resume();
    service.wait_until_ready();
    expect_ready(&service, "after the startup");
    register(&service, "alice");
}

#[test]
fn readiness_does_not_depend_on_shared_services() {
    let (database, closed) = (Database::create(), Port::reserve());
    let proxy = Proxy::start(database.address());
    let closed = format!("127.0.0.1:{}", closed.number());
    let mut launch = conduit_system::replica(&database, "API")
        .env("DATABASE_URL", database.url_via(proxy.address()))
        .env("MODERATION_URL", format!("http://{closed}/checks"));
    if database.redis_url().is_some() {
        launch = launch.env("REDIS_URL", format!("redis://{closed}"));
    }
    let service = launch.start();
    expect_ready(&service, "while Redis and the moderation service are down");
    proxy.refuse();
    service.note("The test cut the service off from the database.");
    let response = service
        .get("/ready")
        .about("while the database is down")
        .send();
    response.expect_status(200);
}

#[test]
fn a_signal_fails_the_readiness_check_but_not_the_requests() {
    let database = Database::create();
    for (signal, username) in [(Signal::Term, "alice"), (Signal::Int, "bob")] {
        let service = with_long_delay(conduit_system::replica(&database, "API")).start();
        expect_ready(&service, "after the startup");
        begin_shutdown(&service, signal);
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
        registration(&service, user_fields(username))
            .about(about)
            .send()
            .expect_status(201);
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
    begin_shutdown(&service, Signal::Term);
    let is_closed = || {
        thread::sleep(Duration::from_millis(20));
        let error = service.connect().err()?;
        (error.kind() == ErrorKind::ConnectionRefused).then_some(())
    };
    if poll(PATIENCE, is_closed).is_none() {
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
    expect_clean_exit(&service, "after the delay and the last request");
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
    begin_shutdown(&worker, Signal::Term);
    // A worker that doesn't wait for the response has time to exit.
    worker.wait_for_exit(Duration::from_millis(100));
    comment("Late comment");
    notifier.always(Reply::status(202));
    notifier
        .calls()
        .iter()
        .for_each(|call| notifier.release(call, Reply::status(503)));
    expect_clean_exit(&worker, "after SIGTERM to a worker");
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
    timeline.record_fault("the worker gets SIGINT");
    let signaled = Instant::now();
    begin_shutdown(&worker, Signal::Int);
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

/// Clients that send requests through a load balancer, and what happened to those requests.
struct Traffic<'a> {
    /// Only builds the requests, which go to the load balancer.
    builder: &'a Service,
    balancer: Balancer,
    alice: User,
    slug: String,
    timeline: Timeline,
    is_stopped: AtomicBool,
    outcomes: Mutex<Vec<Outcome>>,
}

struct Outcome {
    action: Action,
    /// The operation's name, which is also the title of its article or the body of its comment.
    name: String,
    succeeded: bool,
}

#[derive(Clone, Copy, PartialEq)]
enum Action {
    Read,
    Publish,
    Comment,
}

/// Stops the clients even if the deploy fails.
struct StopOnDrop<'a>(&'a AtomicBool);

impl Drop for StopOnDrop<'_> {
    fn drop(&mut self) {
        self.0.store(true, Ordering::Relaxed);
    }
}

impl Traffic<'_> {
    fn run_client(&self, client: usize, mut rng: Rng) {
        for number in (1..).take_while(|_| !self.is_stopped.load(Ordering::Relaxed)) {
            let action = *rng.pick(&[Action::Read, Action::Publish, Action::Comment]);
            let name = format!("request {number} of client {client}");
            let (request, description, expected) = self.request(action, &name);
            self.timeline
                .record(&name, &format!("the client sends {description}"));
            let response = request.via(self.balancer.address()).attempt();
            let event = response.as_ref().map_or("no response".into(), |response| {
                let source = response
                    .header("X-Served-By")
                    .map(|name| format!("from {name} "));
                format!(
                    "{} {}{}",
                    response.status(),
                    source.unwrap_or_default(),
                    response.text()
                )
            });
            self.timeline.record(&name, &event);
            let succeeded = response.is_ok_and(|response| response.status() == expected);
            self.outcomes.lock().unwrap().push(Outcome {
                action,
                name,
                succeeded,
            });
            thread::sleep(Duration::from_millis(rng.range(2..10)));
        }
    }

    fn request(&self, action: Action, name: &str) -> (Request<'_>, &'static str, u16) {
        let Self {
            builder,
            alice,
            slug,
            ..
        } = self;
        match action {
            Action::Read => (
                builder.get(&format!("/api/articles/{slug}")),
                "GET /api/articles/SLUG",
                200,
            ),
            Action::Publish => (
                new_article(builder, alice, article_fields(name, &[])),
                "POST /api/articles",
                201,
            ),
            Action::Comment => (
                new_comment(builder, alice, slug, name),
                "POST /api/articles/SLUG/comments",
                201,
            ),
        }
    }

    /// Starts a replica, and then retires `old`.
    #[track_caller]
    fn replace(&self, old: &Service, new: Launch) -> Service {
        let new = new.start();
        expect_ready(&new, "on a new replica");
        self.balancer.add(new.name(), new.address());
        let name = old.name();
        self.timeline.record_fault(&format!("{name} gets SIGTERM"));
        begin_shutdown(old, Signal::Term);
        self.balancer.wait_for_requests(name, 3);
        if !self.balancer.check(name, "/ready") {
            self.timeline
                .record_fault(&format!("the load balancer takes {name} out of rotation"));
        }
        self.balancer.wait_until_drained(name);
        old.signal(Signal::Kill);
        new
    }

    /// Checks that no request has failed and no write is missing. Returns the comments.
    #[track_caller]
    fn audit(&self, replica: &Service) -> Vec<String> {
        let outcomes = self.outcomes.lock().unwrap();
        if let Some(failed) = outcomes.iter().find(|outcome| !outcome.succeeded) {
            let message =
                "during a rolling deploy: expected every request to succeed, but one failed";
            self.timeline.fail(self.builder, &failed.name, message);
        }
        let list = |path: String, pointer| {
            replica
                .get(&path)
                .send()
                .expect_status(200)
                .array(pointer)
                .to_vec()
        };
        let comments = list(format!("/api/articles/{}/comments", self.slug), "/comments");
        let pages = (0..).map(|page| {
            list(
                format!("/api/articles?limit=50&offset={}", page * 50),
                "/articles",
            )
        });
        let articles: Vec<_> = pages.take(outcomes.len() / 50 + 1).flatten().collect();
        for Outcome { action, name, .. } in outcomes.iter() {
            let copies = match action {
                Action::Read => continue,
                Action::Publish => articles.iter().filter(|it| it["title"] == *name).count(),
                Action::Comment => comments.iter().filter(|it| it["body"] == *name).count(),
            };
            if copies != 1 {
                let message = format!(
                    "after a rolling deploy: \
                     expected an acknowledged write to be stored once, not {copies} times"
                );
                self.timeline.fail(replica, name, &message);
            }
        }
        let comments = outcomes
            .iter()
            .filter(|outcome| outcome.action == Action::Comment);
        comments.map(|outcome| outcome.name.clone()).collect()
    }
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
            begin_shutdown(&worker, Signal::Term);
            expect_clean_exit(&worker, "after SIGTERM to a worker");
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
