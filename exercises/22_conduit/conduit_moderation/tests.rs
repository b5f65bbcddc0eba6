mod site;

use std::collections::BTreeSet;
use std::thread;
use std::time::{Duration, Instant};

use conduit_api::{Authenticate, ExpectError, create_article, register};
use conduit_system::{Layout, article_path, edit, new_comment, verdict};
use fault_injection::fake::{Call, Reply};
use http_tests::{Database, PATIENCE, Port, Response, concurrently, json, poll};
use site::{COOLDOWN, Site, TOLERANCE, launch, operation};

#[test]
fn only_allowed_comments_are_stored() {
    let site = Site::start(&[]);
    let text = "She said \"olé\"\ntwice";
    site.vendor
        .always(Reply::json(200, json!({"score": 0.1, "allowed": true})));
    site.comment(text, "that the vendor allows", 201);
    let Some(call) = site.vendor.calls().pop() else {
        site.fail(
            text,
            "a valid comment: expected a call to MODERATION_URL, got none",
        );
    };
    if (call.method(), call.path()) != ("POST", "/v1/checks") || call.json()["text"] != text {
        println!(
            "The vendor got {} {} {}",
            call.method(),
            call.path(),
            call.body
        );
        site.service
            .fail(r#"a valid comment: expected a POST to MODERATION_URL with {"text": BODY}"#);
    }
    site.vendor.always(verdict(false));
    site.comment("Buy spam", "that the vendor rejects", 422);
    site.expect_attempts("Buy spam", "that the vendor rejects", 1);
    site.expect_stored("after an allowed and a rejected comment", &[text]);

    // The vendor has to see exactly what would be stored, every time.
    site.comment(text, "that the vendor allowed before, but rejects now", 422);
    let long = format!(" {} ", "Long. ".repeat(2000));
    new_comment(&site.service, &site.alice, &site.slug, &long)
        .send()
        .expect_status(422)
        .expect(
            site.attempts(&long).len() == 1,
            "expected the vendor to get the whole body, neither trimmed nor shortened",
        );

    let Site {
        service,
        alice,
        slug,
        ..
    } = &site;
    let anonymous = service.post(&format!("/api/articles/{slug}/comments"));
    let anonymous = anonymous.json(json!({"comment": {"body": "Hi"}}));
    anonymous.about("without a token").send().expect_status(401);
    new_comment(service, alice, "missing", "Hi")
        .send()
        .expect_error(404, "article");
    site.expect_attempts("Hi", "without a token or an article", 0);
    site.comment(" ", "with a blank body", 422);
    site.expect_attempts(" ", "with a blank body", 0);
}

#[test]
fn transient_failures_are_retried_with_the_same_key() {
    let site = Site::start(&[]);
    let failures = [500, 501, 502, 503, 504, 529, 429]
        .map(|status| (status.to_string(), Reply::status(status)));
    for (name, failure) in failures
        .into_iter()
        .chain([("a closed connection".into(), Reply::Close)])
    {
        let about = format!("whose first attempt gets {name}");
        let mut failure = Some(failure);
        site.vendor
            .script(move |_| failure.take().unwrap_or(verdict(true)));
        site.comment(&name, &about, 201);
        let attempts = site.expect_attempts(&name, &about, 2);
        if attempts[0].key().is_none() || attempts[0].key() != attempts[1].key() {
            site.fail(
                &name,
                "a retried check: expected the same Idempotency-Key on both attempts",
            );
        }
    }
    site.vendor.always(Reply::status(503));
    let about = "whose attempts all fail, with the default MODERATION_ATTEMPTS";
    site.comment("moderation-down", about, 503);
    site.expect_attempts("moderation-down", about, 3);
    site.expect_stored(
        "after retried checks and a failed one",
        &[
            "500",
            "501",
            "502",
            "503",
            "504",
            "529",
            "429",
            "a closed connection",
        ],
    );

    let about = "whose first attempt breaks off in the response's body";
    let request = new_comment(&site.service, &site.alice, &site.slug, "Cut off").about(about);
    site.during_check(request, Reply::StallBody, || Reply::Close)
        .expect_status(201);
    site.expect_attempts("Cut off", about, 2);

    let about = "whose attempts get 503 and then 400";
    site.vendor
        .script(|call| Reply::status(if call.attempt == 1 { 503 } else { 400 }));
    site.comment("Mixed", about, 503);
    site.expect_attempts("Mixed", about, 2);
}

#[test]
fn other_failures_are_not_retried() {
    let site = Site::start(&[]);
    for (name, reply) in [
        ("400", Reply::status(400)),
        ("401", Reply::json(401, json!({"allowed": false}))),
        ("404", Reply::json(404, json!({"allowed": true}))),
        ("201", Reply::json(201, json!({"allowed": true}))),
        ("202", Reply::json(202, json!({"allowed": true}))),
        ("204", Reply::status(204)),
        ("a 302 redirect", Reply::status(302)),
        ("a 307 redirect", Reply::status(307)),
        ("403", Reply::status(403)),
        ("408", Reply::status(408)),
        ("409", Reply::status(409)),
        ("422", Reply::status(422)),
        ("200 with no body", Reply::status(200)),
        ("200 with an array", Reply::json(200, json!([true]))),
        (
            "200 with null as the verdict",
            Reply::json(200, json!({"allowed": null})),
        ),
        (
            "200 with a number as the verdict",
            Reply::json(200, json!({"allowed": 1})),
        ),
        ("200 without a verdict", Reply::json(200, json!({}))),
        (
            "200 with a string as the verdict",
            Reply::json(200, json!({"allowed": "false"})),
        ),
        (
            "200 with HTML",
            Reply::Respond(200, "<h1>Maintenance</h1>".into()),
        ),
    ] {
        site.vendor.always(reply);
        let about = format!("whose check gets {name}");
        site.comment(name, &about, 503);
        if site
            .vendor
            .calls()
            .iter()
            .any(|call| call.path() != "/v1/checks")
        {
            site.fail(
                name,
                &format!(
                    "a comment {about}: expected the check to fail, but the redirect was followed"
                ),
            );
        }
        site.expect_attempts(name, &about, 1);
    }
    site.expect_stored("after checks without a verdict", &[]);
}

#[test]
fn retries_back_off_exponentially() {
    let site = Site::start(&[
        ("MODERATION_ATTEMPTS", "5"),
        ("MODERATION_BACKOFF_MS", "30"),
    ]);
    // Every kind of transient failure needs the wait.
    site.vendor.script(|call| match call.number {
        2 => Reply::Close,
        3 => Reply::status(429),
        _ => Reply::status(503),
    });
    let (text, about) = (
        "moderation-down",
        "whose attempts all fail, with MODERATION_ATTEMPTS=5",
    );
    site.comment(text, about, 503);
    let attempts = site.expect_attempts(text, about, 5);
    for (retry, pair) in attempts.windows(2).enumerate() {
        let minimum = Duration::from_millis(15 << retry);
        if pair[1].arrived + TOLERANCE < pair[0].arrived + minimum {
            site.fail(
                text,
                "with MODERATION_BACKOFF_MS=30: \
                 expected waits of at least 15, 30, 60 and 120 ms between the attempts",
            );
        }
    }
}

#[test]
fn every_check_has_its_own_key() {
    let site = Site::start(&[]);
    let other = launch(&site.database, &site.vendor)
        .name("replica B")
        .start();
    for service in [&site.service, &site.service, &other, &other] {
        let request = new_comment(service, &site.alice, &site.slug, "Same text");
        request.send().expect_status(201);
    }
    let attempts = site.expect_attempts("Same text", "that is posted four times", 4);
    let keys: BTreeSet<&str> = attempts.iter().filter_map(Call::key).collect();
    if keys.len() != 4 {
        site.fail(
            "Same text",
            "four comments with the same text on two replicas: \
             expected four different Idempotency-Key headers",
        );
    }
}

#[test]
fn an_attempt_times_out() {
    let site = Site::start(&[
        ("MODERATION_TIMEOUT_MS", "100"),
        ("MODERATION_ATTEMPTS", "2"),
    ]);
    for (reply, about) in [
        (Reply::Hold, "while the vendor doesn't respond"),
        (
            Reply::StallBody,
            "while the vendor sends headers but no body",
        ),
    ] {
        site.vendor.always(reply);
        // On a busy machine, an attempt can time out before it has been sent.
        let mut texts = (1..=10).map(|round| format!("moderation-hang {round}, {about}"));
        let complete = texts.find(|text| {
            site.comment(text, about, 503);
            site.attempts(text).len() >= 2
        });
        let text = complete.unwrap_or(format!("moderation-hang 1, {about}"));
        let attempts = site.expect_attempts(&text, about, 2);
        if attempts[0].key() != attempts[1].key() {
            site.fail(
                &text,
                "after a timeout: expected the same Idempotency-Key on both attempts",
            );
        }
    }

    site.vendor.always(verdict(true));
    site.vendor.set_trickling(true);
    let trickling = launch(&site.database, &site.vendor)
        .env("MODERATION_TIMEOUT_MS", "200")
        .env("MODERATION_ATTEMPTS", "1");
    site.service.restart_with(trickling);
    let about = "while the vendor's body trickles in for longer than MODERATION_TIMEOUT_MS";
    site.comment("Nice post", about, 503);
    site.expect_stored("after checks that timed out", &[]);
}

#[test]
fn an_unreachable_vendor_only_affects_new_comments() {
    let closed = Port::reserve();
    let url = format!("http://127.0.0.1:{}/v1/checks", closed.number());
    let site = Site::start(&[("MODERATION_URL", &url), ("MODERATION_BACKOFF_MS", "60")]);
    let start = Instant::now();
    site.comment("Hi", "while the vendor refuses connections", 503);
    if start.elapsed() + TOLERANCE < Duration::from_millis(30 + 60) {
        site.fail(
            "Hi",
            "a comment while the vendor refuses connections: \
             expected two retries, but the 503 came before their backoff had passed",
        );
    }
    site.expect_stored("while the vendor refuses connections", &[]);
    site.service.get("/health").send().expect_status(200);
}

#[test]
fn consecutive_failed_checks_open_the_breaker() {
    let site = Site::start(&[
        ("MODERATION_ATTEMPTS", "2"),
        ("BREAKER_THRESHOLD", "3"),
        ("BREAKER_COOLDOWN_MS", "600000"),
    ]);
    let about = "after fewer than BREAKER_THRESHOLD consecutive failed checks";
    for (text, status, attempts) in [
        ("moderation-down 1", 503, 2),
        ("moderation-down 2", 503, 2),
        ("Buy spam", 422, 1),
        ("moderation-down 3", 503, 2),
        ("moderation-down 4", 503, 2),
        ("Allowed", 201, 1),
        ("moderation-down 5", 503, 2),
        ("moderation-down 6", 503, 2),
        (" ", 422, 0),
        ("moderation-down 7", 503, 2),
    ] {
        site.comment(text, about, status);
        site.expect_attempts(text, about, attempts);
    }
    let about = "after BREAKER_THRESHOLD consecutive failed checks";
    site.comment("Nice post", about, 503);
    site.expect_attempts("Nice post", about, 0);
    site.expect_stored("while the breaker is open", &["Allowed"]);
    site.comment(" ", "with a blank body, while the breaker is open", 422);
    new_comment(&site.service, &site.alice, "missing", "Hi")
        .about("while the breaker is open")
        .send()
        .expect_error(404, "article");
}

#[test]
fn every_failed_check_counts_and_a_late_verdict_does_not_end_the_cooldown() {
    let site = Site::start(&[
        ("MODERATION_ATTEMPTS", "1"),
        ("BREAKER_THRESHOLD", "5"),
        ("BREAKER_COOLDOWN_MS", "600000"),
    ]);
    let request = |text| new_comment(&site.service, &site.alice, &site.slug, text);
    site.during_check(request("Slow"), Reply::Hold, || {
        let overlapping = site.during_check(request("Overlapping"), Reply::Hold, || {
            for reply in [
                Reply::status(400),
                Reply::status(429),
                Reply::json(200, json!({})),
                Reply::Close,
            ] {
                site.vendor.always(reply);
                site.comment("Fails", "whose check ends without a verdict", 503);
            }
            Reply::status(503)
        });
        overlapping.expect_status(503);
        site.vendor.always(verdict(true));
        let about =
            "after five overlapping checks failed in different ways, with BREAKER_THRESHOLD=5";
        site.comment("Too early", about, 503);
        verdict(true)
    });
    let about = "during the cooldown, after a verdict for a check from before the breaker opened";
    site.comment("Still too early", about, 503);
}

#[test]
fn a_late_failure_does_not_extend_the_cooldown() {
    let cooldown = Duration::from_millis(800);
    let site = Site::start(&[
        ("MODERATION_ATTEMPTS", "1"),
        ("BREAKER_THRESHOLD", "1"),
        ("BREAKER_COOLDOWN_MS", &cooldown.as_millis().to_string()),
    ]);
    let start = Instant::now();
    let mut opened = start;
    let slow = new_comment(&site.service, &site.alice, &site.slug, "Slow");
    let slow = site.during_check(slow, Reply::Hold, || {
        site.comment("moderation-down", "while the vendor is down", 503);
        opened = Instant::now();
        site.service.note("Wait for half of the cooldown.");
        thread::sleep(cooldown / 2);
        Reply::status(503)
    });
    slow.expect_status(503);
    // On a busy machine, the failure can arrive after the cooldown, when it may reopen the breaker.
    if start.elapsed() > cooldown {
        opened = Instant::now();
    }
    site.service.note("Wait for the rest of the cooldown.");
    thread::sleep((cooldown + cooldown / 8).saturating_sub(opened.elapsed()));
    site.comment(
        "Nice post",
        "after a cooldown during which an earlier check failed",
        201,
    );
}

#[test]
fn a_single_probe_reopens_or_closes_the_breaker() {
    let site = Site::start_with_open_breaker();
    let probe = site.hold_probe("First probe");
    site.comment("Me too", "while the probe is in flight", 503);
    site.expect_attempts("Me too", "while the probe is in flight", 0);
    site.finish_probe(probe, Reply::status(503), 503);

    let probe = site.hold_probe("Second probe");
    site.finish_probe(probe, verdict(true), 201);
    site.vendor.always(Reply::status(503));
    site.comment("moderation-down 3", "while the vendor is down again", 503);
    site.vendor.always(verdict(true));
    site.comment(
        "Nice post",
        "after a successful probe and a single failure",
        201,
    );

    site.vendor.always(Reply::status(503));
    for text in ["moderation-down 4", "moderation-down 5"] {
        site.comment(text, "while the vendor is down again", 503);
    }
    let probe = site.hold_probe("Third probe");
    site.finish_probe(probe, verdict(false), 422);
    site.comment(
        "Thanks",
        "after the vendor rejected the probe's comment",
        201,
    );
}

#[test]
fn the_breaker_recovers_from_an_abandoned_probe() {
    let site = Site::start_with_open_breaker();
    let (probe, connection) = site.hold_probe("Probe");
    site.service
        .note("The test closed that comment's connection.");
    site.timeline
        .record(&operation("Probe"), "the client disconnects");
    drop(connection);
    // Some servers cancel the handler of a closed connection, and others let it finish.
    poll(COOLDOWN, || site.attempts("Probe")[0].abandoned);
    site.vendor.release(&probe, verdict(true));
    let start = Instant::now();
    while site.send("Nice post", "after an abandoned probe").status() != 201 {
        if start.elapsed() > PATIENCE {
            site.fail(
                "Probe",
                "after the probe's client disconnected: \
                 expected the breaker to recover, but comments keep failing",
            );
        }
        thread::sleep(COOLDOWN / 4 + start.elapsed() / 2);
    }
}

#[test]
fn waiting_for_the_vendor_holds_no_database_connection() {
    let site = Site::start(&[("DATABASE_POOL_SIZE", "1")]);
    let Site {
        service,
        vendor,
        alice,
        ..
    } = &site;
    let doomed = create_article(service, alice, "Doomed", &[]);
    let slugs = [&site.slug, &site.slug, &doomed];
    vendor.always(Reply::Hold);
    service.note("The test held the vendor's responses to the next three comments.");
    let (responses, meanwhile) = thread::scope(|scope| {
        let post =
            |index: usize| new_comment(service, alice, slugs[index], "moderation-hang").attempt();
        let clients = scope.spawn(move || concurrently(3, post));
        let all_arrived = vendor.wait_for(|calls| (calls.len() >= 3).then_some(()));
        let meanwhile = all_arrived.map(|()| {
            let about = "while three comments are being checked";
            let list = service.get(&format!("/api/articles/{}/comments", site.slug));
            let delete = service.delete(&format!("/api/articles/{doomed}")).by(alice);
            (list.about(about).send(), delete.about(about).send())
        });
        vendor.always(verdict(true));
        vendor
            .calls()
            .iter()
            .for_each(|call| vendor.release(call, verdict(true)));
        (clients.join().expect("a client failed"), meanwhile)
    });
    let Some((list, delete)) = meanwhile else {
        site.fail(
            "moderation-hang",
            "three comments with DATABASE_POOL_SIZE=1: \
             expected their checks to run at the same time",
        );
    };
    list.expect_status(200).expect_json("/comments", json!([]));
    delete.expect_status(204);
    let statuses: Vec<u16> = responses.iter().flatten().map(Response::status).collect();
    if statuses != [201, 201, 404] {
        service.fail(&format!(
            "three allowed comments, the last on an article that was deleted during its check: \
             expected the statuses [201, 201, 404], got {statuses:?}"
        ));
    }
}

#[test]
fn a_comment_never_lands_on_another_article_that_took_the_slug() {
    let site = Site::start(&[]);
    let Site { service, alice, .. } = &site;
    let bob = register(service, "bob");
    for change in ["deleted", "renamed"] {
        service.checkpoint();
        let title = format!("Soon {change}");
        let slug = create_article(service, alice, &title, &[]);
        let request = new_comment(service, alice, &slug, "Hi")
            .about(&format!("whose article is {change} during the check"));
        let mut other = String::new();
        let response = site.during_check(request, Reply::Hold, || {
            if change == "deleted" {
                service
                    .delete(&article_path(&slug))
                    .by(alice)
                    .send()
                    .expect_status(204);
            } else {
                edit(service, alice, &slug, json!({"title": "Moved"}))
                    .send()
                    .expect_status(200);
            }
            other = create_article(service, &bob, &title, &[]);
            verdict(true)
        });
        let list = service
            .get(&format!("/api/articles/{other}/comments"))
            .send()
            .expect_status(200);
        if !list.array("/comments").is_empty() {
            println!(
                "An earlier release's reference had this bug. For the fix, see docs/upgrading.md."
            );
            response.fail("the comment was stored on another article, which had taken the slug");
        }
        if change == "deleted" || response.status() != 201 {
            response.expect_error(404, "article");
        }
    }
}

#[test]
fn invalid_settings_are_configuration_errors() {
    let (database, vendor) = (Database::create(), conduit_system::moderator());
    for (name, value) in [
        ("MODERATION_URL", "127.0.0.1/checks"),
        ("MODERATION_TIMEOUT_MS", "2s"),
        ("MODERATION_ATTEMPTS", "0"),
        ("MODERATION_BACKOFF_MS", "-1"),
        ("BREAKER_THRESHOLD", "0"),
        ("BREAKER_COOLDOWN_MS", "1.5"),
    ] {
        let launch = launch(&database, &vendor).env(name, value);
        launch.expect_config_error(name, &format!("with {name}={value}"));
    }
}

#[test]
#[ignore]
fn serve_until_stopped() {
    conduit_system::serve(Layout::WithModeration);
}
