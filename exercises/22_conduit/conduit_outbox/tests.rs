mod site;

use std::collections::BTreeSet;
use std::thread;
use std::time::{Duration, Instant};

use conduit_api::{Authenticate, create_article, create_comment, dotenv_sets};
use conduit_system::{InFlight, Layout, expect_status_despite, is_starting, new_comment};
use fault_injection::fake::{Call, Reply};
use fault_injection::locks::waiting;
use fault_injection::postgres;
use fault_injection::tcp::Proxy;
use http_tests::{Database, PATIENCE, STARTUP_LIMIT, Service, Signal, json, poll};
use site::{LEASE, QUIET, Site, is_about, operation};

/// Timers and clocks round differently, so a wait may seem this much too short.
const TOLERANCE: Duration = Duration::from_millis(5);

/// Ends the sessions in the current database that are waiting for a lock.
const END_WAITING: &str = "SELECT pg_terminate_backend(pid) FROM pg_stat_activity
    WHERE datname = current_database() AND wait_event_type = 'Lock'";

#[test]
fn a_worker_serves_health_checks_but_not_the_api() {
    let (database, notifier) = (Database::create(), conduit_system::notifier());
    let worker = conduit_system::worker(&database, &notifier).start();
    worker
        .get("/health")
        .about("on a worker")
        .send()
        .expect_status(200);
    for request in [
        worker.get("/api/tags"),
        worker.get("/api/user"),
        worker.post("/api/users"),
    ] {
        request.about("on a worker").send().expect_status(404);
    }
}

#[test]
fn a_worker_notifies_the_author_of_each_comment() {
    let (database, notifier) = (Database::create(), conduit_system::notifier());
    let worker = conduit_system::worker(&database, &notifier).start();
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
        (alice, slug, alice, "Thanks"),
    ] {
        let response = new_comment(api, commenter, slug, text)
            .send()
            .expect_status(201);
        let is_new = |call: &Call| call.number > keys.len() && is_about(call, text);
        let Some(call) = site.notifier.wait_for_call(is_new) else {
            site.fail(
                &worker,
                text,
                "expected a notification with the comment's `body`, but none was sent",
            );
        };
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
    // This notification may be dropped, but it must not get in the way of the others.
    let id = create_comment(&site.api, &site.bob, &site.slug, "Deleted");
    let deletion = site
        .api
        .delete(&format!("/api/articles/{}/comments/{id}", site.slug));
    deletion.by(&site.bob).send().expect_status(204);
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
    site.expect_notifications_for_stored_comments(&worker, &texts, "after the API was killed");
}

#[test]
fn a_failed_or_slow_transaction_loses_no_notification() {
    let database = Database::create();
    let proxy = postgres::Proxy::start(&database.url());
    let api = conduit_system::replica(&database, "API").env("DATABASE_URL", proxy.url());
    let site = Site::start_with(api, database, conduit_system::notifier());
    let Site {
        api,
        alice,
        bob,
        slug,
        ..
    } = &site;
    let worker = site.worker().start();
    let mut texts = Vec::new();
    proxy.sweep(|round| {
        let text = format!("Comment {}", round.index());
        let (response, lost) = round.run(|| new_comment(api, bob, slug, &text).send());
        expect_status_despite(api, lost.as_deref(), &response, 201);
        if let Some(sql) = lost {
            site.timeline.record(
                &operation(&text),
                &format!("the connection is lost before {sql}"),
            );
        }
        texts.push(text);
    });
    site.expect_notifications_for_stored_comments(
        &worker,
        &texts,
        "after the API lost connections",
    );

    // IDs don't become visible in order, so a worker can't just remember the highest one.
    let other = create_article(api, bob, "Other", &[]);
    thread::scope(|scope| {
        let mut has_written = false;
        let commit = proxy.hold_statement(move |sql| {
            has_written |= postgres::is_write(sql);
            has_written && sql.to_uppercase().starts_with("COMMIT")
        });
        let slow = InFlight::send(scope, new_comment(api, bob, slug, "Slow"));
        if slow.reaches(&commit) {
            site.timeline.record(
                &operation("Slow"),
                "its COMMIT is delayed until after the next comment",
            );
        }
        let fast = InFlight::send(scope, new_comment(api, alice, &other, "Fast"));
        poll(Duration::from_secs(1), || site.attempts("Fast").pop());
        commit.release();
        for request in [slow, fast] {
            request.response().expect_status(201);
        }
    });
    for text in ["Slow", "Fast"] {
        site.expect_delivery(&worker, text, "for two concurrent comments");
    }
}

#[test]
fn a_failed_delivery_is_retried_after_a_delay() {
    let site = Site::start();
    let failures = [
        ("500", Reply::status(500)),
        ("501", Reply::status(501)),
        ("502", Reply::status(502)),
        ("503", Reply::status(503)),
        ("504", Reply::status(504)),
        ("529", Reply::status(529)),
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

    // The delay counts from the failure, not from the start of the attempt.
    site.notifier.script(conduit_system::notify);
    site.comment("notify-hang");
    let call = site.expect_attempt(&worker, "notify-hang");
    worker.wait_for_exit(retry);
    let failed = Instant::now();
    site.notifier.release(&call, Reply::status(503));
    let attempts = site.expect_delivery(&worker, "notify-hang", "after a late 503");
    if attempts[1].arrived + TOLERANCE < failed + retry {
        site.fail(
            &worker,
            "notify-hang",
            "after a late 503: the retry came before OUTBOX_RETRY_MS had passed",
        );
    }
}

#[test]
fn only_a_permanent_rejection_ends_the_retries() {
    let site = Site::start();
    let mut failures = 0..26;
    // A comment that is a number gets that status.
    site.notifier.script(move |call| {
        let status = call.json()["body"]
            .as_str()
            .and_then(|text| text.parse().ok());
        Reply::status(status.unwrap_or_else(|| failures.next().map_or(204, |_| 503)))
    });
    let worker = site
        .worker()
        .env("OUTBOX_RETRY_MS", "1")
        .env("OUTBOX_POLL_MS", "5")
        .start();
    let rejections = ["400", "401", "404", "408", "409", "422", "302", "307"];
    let texts = [&rejections[..], &["200", "201", "202", "204"]].concat();
    texts.iter().for_each(|text| site.comment(text));
    site.comment("Nice post");
    site.expect_delivery(
        &worker,
        "Nice post",
        "after rejected notifications and 26 failed attempts",
    );
    if site
        .notifier
        .calls()
        .iter()
        .any(|call| call.path() != "/notifications")
    {
        site.fail(
            &worker,
            "307",
            "expected a redirect to be a permanent rejection, but it was followed",
        );
    }
    site.expect_one_attempt_each(&worker, &texts, "after a status other than 429 or 5xx");
    for status in rejections {
        let rejected = site.expect_attempt(&worker, status);
        let has_key = |line: &str| rejected.key().is_some_and(|key| line.contains(key));
        if worker.wait_for_log(has_key).is_none() {
            site.fail(
                &worker,
                status,
                &format!(
                    "after a {status}: expected a log line with the notification's Idempotency-Key"
                ),
            );
        }
    }
}

#[test]
fn notifications_that_wait_for_a_retry_do_not_block_the_others() {
    let site = Site::start();
    (1..=33).for_each(|number| site.comment(&format!("notify-down {number}")));
    let worker = site.worker().env("OUTBOX_RETRY_MS", "600000").start();
    if site
        .notifier
        .wait_for(|calls| calls.get(32).map(drop))
        .is_none()
    {
        let message =
            "with 33 notifications that fail: expected an attempt for each before any retry";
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
    poll(STARTUP_LIMIT, || {
        (!workers.iter().any(is_starting) || are_blocked()).then_some(())
    });
    // Workers that skip locked rows never block.
    poll(QUIET * 3, || are_blocked().then_some(()));
    session.query("ROLLBACK");
    workers.iter().for_each(Service::wait_until_ready);
    let (worker, about) = (&workers[0], "with several workers");
    for text in &texts {
        site.expect_delivery(worker, text, about);
    }

    site.comment("notify-hang");
    site.expect_attempt(worker, "notify-hang");
    // A worker that starts must leave the claims of the others alone.
    let _third = site.worker().name("worker C").start();
    site.comment("Nice post");
    site.expect_delivery(
        worker,
        "Nice post",
        "while another worker waits for a response",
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
    let notifier = Proxy::start(site.notifier.address());
    let notify_url = format!("http://{}/notifications", notifier.address());
    let worker = site
        .impatient_worker()
        .env("DATABASE_URL", url)
        .env("NOTIFY_URL", notify_url)
        .start();
    let finished = ["Delivered", "notify-reject"];
    finished.iter().for_each(|text| site.comment(text));
    site.comment("notify-hang");
    site.expect_delivery(
        &worker,
        "notify-hang",
        "after an attempt without a response",
    );

    notifier.refuse();
    site.comment("Refused");
    site.timeline.record(
        &operation("Refused"),
        "the notifier refuses connections for a moment",
    );
    worker.wait_for_exit(QUIET);
    notifier.resume();
    site.expect_delivery(
        &worker,
        "Refused",
        "after the notification service was down",
    );

    // The worker can neither record the outcome of this call nor claim the next notification.
    site.comment("notify-hang again");
    let call = site.expect_attempt(&worker, "notify-hang again");
    proxy.refuse();
    site.notifier.release(&call, Reply::status(503));
    site.timeline
        .record_fault("the test cuts the worker off from the database");
    worker.note("The test cut the worker's database connections for a moment.");
    site.comment("Nice post");
    worker.wait_for_exit(QUIET);
    proxy.resume();
    site.timeline
        .record_fault("the database is reachable again");
    for text in ["Nice post", "notify-hang again"] {
        site.expect_delivery(&worker, text, "after a database outage");
    }

    // A busy machine can cause a timeout and a second attempt, but not one after every lease.
    for text in finished {
        let has_stopped =
            || (site.attempts(text).pop()?.arrived.elapsed() > LEASE * 2).then_some(());
        if poll(PATIENCE, has_stopped).is_none() {
            site.expect_attempt(&worker, text);
            site.fail(
                &worker,
                text,
                "a delivered or rejected notification is sent again whenever its lease expires",
            );
        }
    }
}

#[test]
fn invalid_settings_are_configuration_errors() {
    let (database, notifier) = (Database::create(), conduit_system::notifier());
    let worker = || conduit_system::worker(&database, &notifier);
    if !dotenv_sets("NOTIFY_URL") {
        worker()
            .env_remove("NOTIFY_URL")
            .expect_config_error("NOTIFY_URL", "a worker without NOTIFY_URL");
    }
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
