use std::collections::BTreeSet;
use std::thread;
use std::time::Duration;

use blackbox::{Database, Launch, Service, Signal, json, poll};
use conduit_api::{User, create_article, register};
use conduit_system::{Layout, new_comment};
use testbed::audit::Timeline;
use testbed::fake::{Call, Fake, Reply};
use testbed::locks::waiting;
use testbed::tcp::Proxy;

/// The time allowed for anything that should happen soon.
const PATIENCE: Duration = Duration::from_secs(8);

/// How long to watch for a call that must not happen. This is several polling intervals.
const QUIET: Duration = Duration::from_millis(100);

/// Timers and clocks round differently, so a wait may seem this much too short.
const TOLERANCE: Duration = Duration::from_millis(5);

/// Ends the sessions in the current database that are waiting for a lock.
const END_WAITING: &str = "SELECT pg_terminate_backend(pid) FROM pg_stat_activity
    WHERE datname = current_database() AND wait_event_type = 'Lock'";

/// The API with an article by Alice, and the notification service. Bob writes the comments.
struct Site {
    api: Service,
    notifier: Fake,
    database: Database,
    alice: User,
    bob: User,
    slug: String,
    timeline: Timeline,
}

fn operation(text: &str) -> String {
    format!("the comment {text:?}")
}

fn is_about(call: &Call, text: &str) -> bool {
    call.json()["body"] == text
}

impl Site {
    #[track_caller]
    fn start() -> Self {
        let database = Database::create();
        Self::start_with(
            conduit_system::replica(&database, "API"),
            database,
            conduit_system::notifier(),
        )
    }

    #[track_caller]
    fn start_with(api: Launch, database: Database, notifier: Fake) -> Self {
        let api = api.start();
        let [alice, bob] = ["alice", "bob"].map(|name| register(&api, name));
        let slug = create_article(&api, &alice, "Hello", &[]);
        Self {
            api,
            notifier,
            database,
            alice,
            bob,
            slug,
            timeline: Timeline::new(),
        }
    }

    fn worker(&self) -> Launch {
        conduit_system::worker(&self.database, &self.notifier)
    }

    /// Configures a worker whose attempts time out and whose leases expire during a test.
    fn impatient_worker(&self) -> Launch {
        self.worker()
            .env("NOTIFY_TIMEOUT_MS", "300")
            .env("OUTBOX_LEASE_MS", "400")
    }

    #[track_caller]
    fn comment(&self, text: &str) {
        let request = new_comment(&self.api, &self.bob, &self.slug, text);
        request
            .about("with a valid comment")
            .send()
            .expect_status(201);
        self.timeline
            .record(&operation(text), "the API responds 201");
    }

    fn attempts(&self, text: &str) -> Vec<Call> {
        let calls = self.notifier.calls().into_iter();
        calls.filter(|call| is_about(call, text)).collect()
    }

    #[track_caller]
    fn expect_attempt(&self, worker: &Service, text: &str) -> Call {
        let call = self.notifier.wait_for_call(|call| is_about(call, text));
        let message = "expected a notification with the comment's `body`, but none was sent";
        call.unwrap_or_else(|| self.fail(worker, text, message))
    }

    /// Waits until a notification is delivered, and returns its attempts, which must have one key.
    #[track_caller]
    fn expect_delivery(&self, worker: &Service, text: &str, about: &str) -> Vec<Call> {
        let is_delivery = |call: &Call| is_about(call, text) && call.succeeded();
        if self.notifier.wait_for_call(is_delivery).is_none() {
            self.fail(
                worker,
                text,
                &format!("{about}: expected the notification to be delivered, but it wasn't"),
            );
        }
        let attempts = self.attempts(text);
        if attempts
            .iter()
            .any(|call| call.key().is_none() || call.key() != attempts[0].key())
        {
            self.fail(
                worker,
                text,
                &format!(
                    "{about}: expected one Idempotency-Key on all attempts for a notification"
                ),
            );
        }
        attempts
    }

    /// Checks that each of the comments has caused one call, and that no more follow.
    #[track_caller]
    fn expect_one_attempt_each(&self, worker: &Service, texts: &[impl AsRef<str>], about: &str) {
        let mut texts = texts.iter().map(AsRef::as_ref);
        thread::sleep(QUIET);
        if let Some(text) = texts.find(|text| self.attempts(text).len() > 1) {
            self.fail(
                worker,
                text,
                &format!(
                    "{about}: expected the notification to be sent once, but it was sent again"
                ),
            );
        }
    }

    #[track_caller]
    fn fail(&self, process: &Service, text: &str, message: &str) -> ! {
        self.notifier
            .add_to(&self.timeline, &operation(text), |call| {
                is_about(call, text)
            });
        self.timeline.fail(process, &operation(text), message)
    }
}

#[test]
fn a_worker_notifies_the_author_of_each_comment() {
    let (database, notifier) = (Database::create(), conduit_system::notifier());
    let worker = conduit_system::worker(&database, &notifier).start();
    worker
        .get("/health")
        .about("on a worker")
        .send()
        .expect_status(200);
    worker
        .get("/api/tags")
        .about("on a worker")
        .send()
        .expect_status(404);

    let site = Site::start_with(
        conduit_system::replica(&database, "API"),
        database,
        notifier,
    );
    let Site {
        api,
        alice,
        bob,
        slug,
        ..
    } = &site;
    let other = create_article(api, bob, "Other", &[]);
    let mut keys = BTreeSet::new();
    for (commenter, slug, author, text) in [
        (bob, slug, alice, "She said \"olé\""),
        (alice, &other, bob, "Nice post"),
        (alice, slug, alice, "Thanks"),
    ] {
        let response = new_comment(api, commenter, slug, text)
            .send()
            .expect_status(201);
        let call = site.expect_attempt(&worker, text);
        let expected =
            json!({"to": author.email, "article": slug, "commentId": response.at("/comment/id")});
        let is_wrong = |field: &&str| call.json()[field] != expected[field];
        if let Some(field) = ["to", "article", "commentId"].into_iter().find(is_wrong) {
            println!(
                "Expected {field}: {}\nThe body was {}",
                expected[field], call.body
            );
            worker.fail(&format!("a notification has the wrong value for `{field}`"));
        }
        if (call.method(), call.path()) != ("POST", "/notifications") {
            worker.fail("expected a notification to be a POST to NOTIFY_URL");
        }
        if !call.key().is_some_and(|key| keys.insert(key.to_string())) {
            site.fail(
                &worker,
                text,
                "expected each notification to have an Idempotency-Key of its own",
            );
        }
    }
}

#[test]
fn notifications_wait_in_the_database_for_a_worker() {
    let (database, notifier, moderator) = (
        Database::create(),
        conduit_system::notifier(),
        conduit_system::moderator(),
    );
    let api = conduit_system::worker(&database, &notifier)
        .name("API")
        .env("ROLE", "api")
        .env("MODERATION_URL", moderator.url("/checks"))
        .env("MODERATION_TIMEOUT_MS", "60000");
    let site = Site::start_with(api, database, notifier);
    let spam = new_comment(&site.api, &site.bob, &site.slug, "Buy spam");
    spam.about("that moderation rejects")
        .send()
        .expect_status(422);
    let texts = ["First", "Second", "Third"];
    texts.iter().for_each(|text| site.comment(text));
    thread::sleep(QUIET);
    if !site.notifier.calls().is_empty() {
        site.fail(
            &site.api,
            "First",
            "with ROLE=api: expected no call to NOTIFY_URL, but got one",
        );
    }

    site.api.signal(Signal::Kill);
    site.timeline
        .record_fault("the test kills the API and starts a worker");
    let worker = site.worker().start();
    let about = "for a comment from before the worker started";
    for text in texts {
        site.expect_delivery(&worker, text, about);
    }
    site.expect_one_attempt_each(&worker, &texts, about);
    if !site.attempts("Buy spam").is_empty() {
        site.fail(
            &worker,
            "Buy spam",
            "expected no notification for a comment that moderation rejected",
        );
    }
}

#[test]
fn a_comment_and_its_notification_are_stored_atomically() {
    let site = Site::start();
    let (mut session, mut observer) = (site.database.connect(), site.database.connect());
    let mut texts = Vec::new();
    // A lock on each table in turn stops the API just before each of its writes.
    for table in site.database.tables() {
        let text = format!("Interrupted at {table}");
        session.query(&format!("BEGIN; LOCK TABLE {table} IN SHARE MODE"));
        let is_blocked = thread::scope(|scope| {
            let client =
                scope.spawn(|| new_comment(&site.api, &site.bob, &site.slug, &text).attempt());
            poll(PATIENCE, || {
                (client.is_finished() || waiting(&mut observer) > 0).then_some(())
            });
            // A write may also come just after the response.
            let blocked = poll(QUIET / 20, || (waiting(&mut observer) > 0).then_some(()));
            let is_blocked = blocked.is_some();
            if is_blocked {
                site.timeline.record(
                    &operation(&text),
                    &format!("the API is about to write to {table}"),
                );
                site.timeline
                    .record(&operation(&text), "the test kills the API");
                site.api.signal(Signal::Kill);
                // PostgreSQL would otherwise run the waiting statement once the lock is released.
                observer.query(END_WAITING);
                poll(PATIENCE, || (waiting(&mut observer) == 0).then_some(()));
            }
            is_blocked
        });
        session.query("ROLLBACK");
        if is_blocked {
            site.api.restart();
        }
        texts.push(text);
    }

    let worker = site.worker().start();
    let list = site
        .api
        .get(&format!("/api/articles/{}/comments", site.slug));
    let list = list.send().expect_status(200);
    let exists = |text: &&String| {
        list.array("/comments")
            .iter()
            .any(|it| it["body"] == **text)
    };
    let (stored, lost): (Vec<&String>, Vec<&String>) = texts.iter().partition(exists);
    for text in stored {
        site.timeline
            .record(&operation(text), "the comment exists after the restart");
        site.expect_delivery(
            &worker,
            text,
            "for a comment that was stored just before the API was killed",
        );
    }
    site.comment("Last");
    site.expect_delivery(&worker, "Last", "after the API was restarted");
    if let Some(text) = lost.iter().find(|text| !site.attempts(text).is_empty()) {
        site.fail(
            &worker,
            text,
            "after the API was killed: a notification was sent for a comment that doesn't exist",
        );
    }
}

#[test]
fn a_failed_delivery_is_retried_after_a_delay() {
    let site = Site::start();
    let failures = [
        ("500", Reply::status(500)),
        ("503", Reply::status(503)),
        ("429", Reply::status(429)),
        ("a closed connection", Reply::Close),
    ];
    let (mut pending, retry) = (failures.to_vec(), Duration::from_millis(100));
    site.notifier.script(move |call| {
        let index = pending.iter().position(|(text, _)| is_about(call, text));
        index.map_or(Reply::status(200), |index| pending.remove(index).1)
    });
    let worker = site
        .worker()
        .env("OUTBOX_RETRY_MS", retry.as_millis().to_string())
        .start();
    failures.iter().for_each(|(text, _)| site.comment(text));
    for (text, _) in failures {
        let about = format!("after {text} from the notification service");
        let attempts = site.expect_delivery(&worker, text, &about);
        if attempts[1].arrived + TOLERANCE < attempts[0].arrived + retry {
            site.fail(
                &worker,
                text,
                &format!("{about}: the retry came before OUTBOX_RETRY_MS had passed"),
            );
        }
    }
}

#[test]
fn only_a_permanent_rejection_ends_the_retries() {
    let site = Site::start();
    let mut failures = 0..12;
    site.notifier.script(move |call| {
        if is_about(call, "notify-reject") {
            Reply::status(400)
        } else {
            Reply::status(failures.next().map_or(204, |_| 503))
        }
    });
    let worker = site
        .worker()
        .env("OUTBOX_RETRY_MS", "1")
        .env("OUTBOX_POLL_MS", "5")
        .start();
    site.comment("notify-reject");
    let rejected = site.expect_attempt(&worker, "notify-reject");
    site.comment("Nice post");
    site.expect_delivery(
        &worker,
        "Nice post",
        "after a rejected notification and 12 failed attempts",
    );
    site.expect_one_attempt_each(&worker, &["notify-reject"], "after a 400");
    let has_key = |line: &str| rejected.key().is_some_and(|key| line.contains(key));
    if worker.wait_for_log(has_key).is_none() {
        site.fail(
            &worker,
            "notify-reject",
            "after a 400: expected a log line with the notification's Idempotency-Key",
        );
    }
}

#[test]
fn notifications_that_wait_for_a_retry_do_not_block_the_others() {
    let site = Site::start();
    (1..=12).for_each(|number| site.comment(&format!("notify-down {number}")));
    let worker = site.worker().env("OUTBOX_RETRY_MS", "600000").start();
    if site
        .notifier
        .wait_for(|calls| calls.get(11).map(drop))
        .is_none()
    {
        let message =
            "with 12 notifications that fail: expected an attempt for each before any retry";
        site.fail(&worker, "notify-down 1", message);
    }
    site.comment("Nice post");
    site.expect_delivery(
        &worker,
        "Nice post",
        "while other notifications wait for a retry",
    );
}

#[test]
fn two_workers_share_the_work_without_duplicates() {
    let site = Site::start();
    let mut texts: Vec<String> = (1..=12).map(|number| format!("Comment {number}")).collect();
    texts.iter().for_each(|text| site.comment(text));
    // While every row is locked, both workers can read the same notification but neither can claim it.
    let (mut session, mut observer) = (site.database.connect(), site.database.connect());
    session.query("BEGIN");
    for table in site.database.tables() {
        session.query(&format!("SELECT FROM {table} FOR SHARE"));
    }
    let workers = ["worker A", "worker B"].map(|name| site.worker().name(name).spawn());
    let mut are_blocked = || waiting(&mut observer) >= 2;
    let is_up = |worker: &Service| worker.connect().is_ok();
    poll(PATIENCE, || {
        (workers.iter().all(is_up) || are_blocked()).then_some(())
    });
    // Workers that skip locked rows never block.
    poll(QUIET * 3, || are_blocked().then_some(()));
    session.query("ROLLBACK");
    workers.iter().for_each(Service::wait_until_ready);
    let (worker, about) = (&workers[0], "with two workers");
    for text in &texts {
        site.expect_delivery(worker, text, about);
    }

    site.comment("notify-hang");
    site.expect_attempt(worker, "notify-hang");
    site.comment("Nice post");
    site.expect_delivery(
        worker,
        "Nice post",
        "while one of two workers waits for a response",
    );
    texts.extend(["notify-hang".into(), "Nice post".into()]);
    site.expect_one_attempt_each(worker, &texts, about);
}

#[test]
fn a_killed_workers_notifications_are_taken_over() {
    let site = Site::start();
    site.notifier.always(Reply::Hold);
    let texts = ["First", "Second", "Third"];
    texts.iter().for_each(|text| site.comment(text));
    let worker = site.impatient_worker().start();
    if site.notifier.wait_for_call(|_| true).is_none() {
        site.expect_attempt(&worker, "First");
    }
    worker.signal(Signal::Kill);
    site.timeline
        .record_fault("the test kills the worker and starts another");
    site.notifier.always(Reply::status(202));
    worker.restart();
    for text in texts {
        site.expect_delivery(&worker, text, "after a worker was killed during a delivery");
    }
}

#[test]
fn a_worker_survives_a_timeout_and_a_database_outage() {
    let site = Site::start();
    let proxy = Proxy::start(site.database.address());
    let url = site.database.url_via(proxy.address());
    let worker = site.impatient_worker().env("DATABASE_URL", url).start();
    site.comment("notify-hang");
    site.expect_delivery(
        &worker,
        "notify-hang",
        "after an attempt without a response",
    );

    proxy.refuse();
    site.timeline
        .record_fault("the test cuts the worker off from the database");
    worker.note("The test cut the worker's database connections for a moment.");
    site.comment("Nice post");
    worker.wait_for_exit(QUIET);
    proxy.resume();
    site.timeline
        .record_fault("the database is reachable again");
    site.expect_delivery(&worker, "Nice post", "after a database outage");
}

#[test]
fn invalid_settings_are_configuration_errors() {
    let (database, notifier) = (Database::create(), conduit_system::notifier());
    let worker = || conduit_system::worker(&database, &notifier);
    worker()
        .env_remove("NOTIFY_URL")
        .expect_config_error("NOTIFY_URL", "a worker without NOTIFY_URL");
    for (name, value) in [
        ("ROLE", "wroker"),
        ("NOTIFY_URL", "127.0.0.1/notifications"),
        ("NOTIFY_TIMEOUT_MS", "5s"),
        ("OUTBOX_POLL_MS", "0"),
        ("OUTBOX_RETRY_MS", "-1"),
        ("OUTBOX_LEASE_MS", "long"),
    ] {
        worker()
            .env(name, value)
            .expect_config_error(name, &format!("a worker with {name}={value}"));
    }
}

#[test]
#[ignore]
fn serve_until_stopped() {
    conduit_system::serve(Layout::WithWorker);
}
