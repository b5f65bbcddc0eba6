mod nack_proxy;

use std::thread;
use std::time::Duration;

use conduit_api::{
    Authenticate, ExpectError, article_fields, create_article, create_comment, new_article,
    register, user_update, with,
};
use conduit_payments::blocked_writes::{block_writes, cancel_writes, race, wait_until_blocked_or};
use conduit_payments::events::{
    FAILED, PAYMENTS_QUEUE, REQUESTED, SUCCEEDED, TIPS_QUEUE, is_step, poison_bodies, tip_requested,
};
use conduit_payments::outside_services::Outside;
use conduit_payments::payments_api::{get_payment, payment_fields, put_payment};
use conduit_payments::processes::with_broker;
use conduit_payments::provider::{Fault, Kind, Operation};
use conduit_payments::serve::{Layout, serve_with_broker};
use conduit_payments::statement_sweep::sweep;
use conduit_payments::timing::{HEAD_START, NEVER, QUIET, eventually};
use conduit_payments::tipping_site::Site;
use conduit_payments::tips_api::{get_tip, new_tip};
use conduit_system::InFlight;
use fault_injection::{postgres, tcp};
use http_tests::{Database, Launch, PATIENCE, Response, Service, Signal, Value, json, poll};
use nack_proxy::NackProxy;
use rabbitmq_tests::{Event, Step};

/// How long to wait for a step that a sound design may leave out. For example, a publisher that uses
/// AMQP transactions gets no confirms.
const OPTIONAL: Duration = Duration::from_secs(2);

/// Waits for a step of a message about `id` that the proxy doesn't lose.
fn wait_for_step(outside: &Outside, step: Step, key: &str, id: &str, limit: Duration) -> bool {
    let matches =
        |it: &Event| is_step(it, step, key) && !it.is_lost && it.message.json()["id"] == id;
    let find = |events: &[Event]| events.iter().any(matches).then_some(());
    outside.broker.wait_for(limit, find).is_some()
}

/// Waits until the broker has an event.
#[track_caller]
fn expect_published(outside: &Outside, publisher: &Service, key: &str, id: &str, about: &str) {
    if !wait_for_step(outside, Step::Publish, key, id, PATIENCE) {
        let message = format!("{about}: expected {key} to be published, but it wasn't");
        outside.fail(publisher, id, &message);
    }
    wait_for_step(outside, Step::Confirm, key, id, OPTIONAL);
}

/// Checks that a publisher's first event is published again, if its confirm was negative.
#[track_caller]
fn expect_republished(
    outside: &Outside,
    proxy: &NackProxy,
    publisher: &Service,
    key: &str,
    id: &str,
) {
    if poll(OPTIONAL, || proxy.has_nacked().then_some(())).is_none() {
        return;
    }
    outside.fault(publisher, "has replaced the first confirm with basic.nack");
    let second = |events: &[Event]| {
        let mut publishes = events.iter().filter(|it| is_step(it, Step::Publish, key));
        publishes.nth(1).map(drop)
    };
    if outside.broker.wait_for(PATIENCE, second).is_none() {
        let message = format!("after a negative confirm: expected {key} to be published again");
        outside.fail(publisher, id, &message);
    }
}

/// Loses the `tip.requested` for the `pm_declined` tip that `send_tip` sends, and returns its ID.
#[track_caller]
fn lose_request(outside: &Outside, worker: &Service, send_tip: impl FnOnce() -> String) -> String {
    let stall = outside.broker.stall_at(|it| {
        is_step(it, Step::Publish, REQUESTED) && it.message.json()["paymentMethod"] == "pm_declined"
    });
    let id = send_tip();
    if stall.wait(PATIENCE).is_some() {
        thread::sleep(QUIET);
        outside.fault(worker, "loses a message, and closes its connection");
    }
    stall.cut();

    // Reconnecting belongs to a later part.
    if !wait_for_step(outside, Step::Publish, REQUESTED, &id, OPTIONAL) {
        outside.fault(worker, "restarts the worker");
        worker.restart();
    }
    id
}

/// Configures a worker that runs without an API.
fn lone_worker(outside: &Outside, database: &Database) -> Launch {
    let launch = conduit_system::worker(database, &outside.notifier);
    with_broker(launch, &outside.broker)
}

fn rename_article(site: &Site, title: &str) -> String {
    let request = site.api.put(&format!("/api/articles/{}", site.slug));
    let request = request.by(&site.alice);
    let response = request.json(json!({"article": {"title": title}})).send();
    response.expect_status(200).capture("/article/slug", "SLUG")
}

#[test]
fn a_valid_tip_is_accepted() {
    let site = Site::start();
    let request = new_tip(&site.api, &site.bob, &site.slug, "7f3a", 500, "pm_ok");
    let response = request.about("with a valid tip").send().expect_status(202);
    response.expect_json("/tip/amount", 500).string("/tip/id");

    let anonymous = site
        .api
        .post(&format!("/api/articles/{}/tips", site.slug))
        .header("Idempotency-Key", "7f3a")
        .json(json!({"tip": {"amount": 500, "paymentMethod": "pm_ok"}}));
    anonymous.about("without a token").send().expect_status(401);
}

#[test]
fn a_tip_is_visible_only_to_its_reader() {
    let site = Site::start();
    let (api, alice, bob, slug) = (&site.api, &site.alice, &site.bob, &site.slug);
    let id = site.tip("pm_ok");
    let tip = get_tip(api, bob, &id).send().expect_status(200);
    tip.expect_json("/tip/id", &*id)
        .expect_json("/tip/amount", 500)
        .expect_json("/tip/status", "pending")
        .expect_json("/tip/article", &**slug);
    let by_author = get_tip(api, alice, &id).about("by another user");
    by_author.send().expect_error(404, "tip");
    for id in ["missing", "99999999999999999999", "a%00"] {
        get_tip(api, bob, id).send().expect_error(404, "tip");
    }
    let anonymous = api.get(&format!("/api/tips/{id}"));
    anonymous.about("without a token").send().expect_status(401);

    let renamed = rename_article(&site, "Hello again");
    let tip = get_tip(api, bob, &id).about("after a rename").send();
    tip.expect_status(200)
        .expect_json("/tip/article", &*renamed);
    site.delete_article(&renamed);
    for title in ["Hello", "Hello again"] {
        create_article(api, alice, title, &[]);
    }
    let tip = get_tip(api, bob, &id).about("after a deletion").send();
    tip.expect_status(200)
        .expect_json("/tip/article", Value::Null);
}

#[test]
fn an_invalid_tip_is_rejected() {
    let site = Site::start();
    let (api, alice, bob, slug) = (&site.api, &site.alice, &site.bob, &site.slug);
    let valid = json!({"amount": 500, "paymentMethod": "pm_ok"});
    let post = |body: Value| api.post(&format!("/api/articles/{slug}/tips")).json(body);
    let keyed = |body| post(body).header("Idempotency-Key", "7f3a");

    let missing = new_tip(api, bob, "missing", "7f3a", 500, "pm_ok");
    missing.send().expect_error(404, "article");
    let own = new_tip(api, alice, slug, "7f3a", 500, "pm_ok").about("by the author");
    own.send().expect_error(403, "article");
    let keyless = post(json!({"tip": valid})).by(bob).about("without a key");
    keyless.send().expect_error(422, "idempotency_key");
    let empty = keyed(json!({"tip": {}})).by(bob).about("without fields");
    empty
        .send()
        .expect_errors(422, &["amount", "paymentMethod"]);
    for (field, value) in [
        ("amount", json!(0)),
        ("amount", json!(-5)),
        ("amount", json!(true)),
        ("amount", json!(100_000_000)),
        ("amount", json!(4.5)),
        ("amount", json!("500")),
        ("paymentMethod", json!("")),
        ("paymentMethod", json!("pm ok")),
        ("paymentMethod", json!("é")),
        ("paymentMethod", json!("a".repeat(65))),
        ("paymentMethod", json!(7)),
    ] {
        let about = format!("with {field} {value}");
        let request = keyed(json!({"tip": with(valid.clone(), field, value)})).by(bob);
        request.about(&about).send().expect_error(422, field);
    }
    let largest = new_tip(api, bob, slug, "7f3a", 99_999_999, "pm_ok");
    let largest = largest.about("with the key of rejected requests").send();
    largest
        .expect_status(202)
        .expect_json("/tip/amount", 99_999_999);
}

#[test]
fn a_retry_returns_the_original_tip() {
    let site = Site::start();
    let (api, alice, bob, slug) = (&site.api, &site.alice, &site.bob, &site.slug);
    let send = |about| {
        new_tip(api, bob, slug, "7f3a", 500, "pm_ok")
            .about(about)
            .send()
    };
    let first = send("with a valid tip").expect_status(202);
    let id = first.capture("/tip/id", "TIP");
    let retry = send("retried").expect_status(202);
    retry.expect_json("/tip/id", &*id);

    let other = create_article(api, alice, "Other", &[]);
    for (slug, amount, method, about) in [
        (&other, 500, "pm_ok", "with a used key and another article"),
        (slug, 900, "pm_ok", "with a used key and another amount"),
        (slug, 500, "pm_new", "with a used key and another method"),
    ] {
        let request = new_tip(api, bob, slug, "7f3a", amount, method).about(about);
        request.send().expect_error(422, "idempotency_key");
    }

    for key in ["7f3a", "article-key"] {
        let article =
            new_article(api, bob, article_fields("Keyed", &[])).header("Idempotency-Key", key);
        article
            .about("with a key that no article has")
            .send()
            .expect_status(201);
    }
    let [long, similar] = ["1", "2"].map(|end| "k:".repeat(127) + end);
    for (amount, key) in (1..).zip(["article-key", "7F3A", &long, &similar]) {
        let request = new_tip(api, bob, slug, key, amount, "pm_ok");
        let response = request.about("with a key that no tip has").send();
        response
            .expect_status(202)
            .expect_json("/tip/amount", amount);
    }
    let carol = register(api, "carol");
    let request = new_tip(api, &carol, slug, "7f3a", 500, "pm_ok");
    let response = request.about("with another user's key").send();
    let is_new = response.expect_status(202).string("/tip/id") != id;
    response.expect(is_new, "expected a new tip");

    let renamed = rename_article(&site, "Hello again");
    let retry = send("retried after a rename").expect_status(202);
    retry
        .expect_json("/tip/id", &*id)
        .expect_json("/tip/article", &*renamed);
    if renamed != *slug {
        let request = new_tip(api, bob, &renamed, "7f3a", 500, "pm_ok")
            .about("with a used key and the article's new slug");
        request.send().expect_error(422, "idempotency_key");
    }
    site.delete_article(&renamed);
    let retry = send("retried after a deletion").expect_status(202);
    retry
        .expect_json("/tip/id", &*id)
        .expect_json("/tip/article", Value::Null);
}

#[test]
fn concurrent_retries_create_one_tip() {
    let site = Site::start();
    let (api, alice, bob, slug) = (&site.api, &site.alice, &site.bob, &site.slug);
    let request = new_tip(api, bob, slug, "7f3a", 500, "pm_ok").about("with concurrent retries");
    let responses = race(block_writes(&site.database, ""), vec![request; 6]);
    let id = responses[0].expect_status(202).capture("/tip/id", "TIP");
    for response in &responses {
        let is_same = response.expect_status(202).string("/tip/id") == id;
        response.expect(is_same, "expected every response to have the same tip");
    }

    let other = create_article(api, alice, "Other", &[]);
    let rivals = [slug, &other].map(|slug| new_tip(api, bob, slug, "raced", 500, "pm_ok"));
    let statuses = Vec::from_iter(
        race(block_writes(&site.database, ""), rivals.into())
            .iter()
            .map(Response::status),
    );
    if !matches!(statuses[..], [202, 422] | [422, 202]) {
        println!("The statuses were {statuses:?}.");
        api.fail("with one key for two articles at once: expected 202 and 422");
    }
}

#[test]
fn the_worker_declares_the_payments_queue() {
    let (outside, database) = (Outside::start(), Database::create());
    let worker = lone_worker(&outside, &database).start();
    let body = tip_requested("tip-1", "pm_ok").to_string();
    outside.publish(&worker, REQUESTED, &body);
    let about = "after the test published an event to P.events";
    outside.expect_event(&worker, (PAYMENTS_QUEUE, REQUESTED), "tip-1", about);
}

#[test]
fn a_tip_is_published_as_an_event() {
    let outside = Outside::start();
    let site = outside.start_site();
    let id = site.tip("pm_ok");
    let worker = outside.worker(&site).start();
    let about = "with a tip that was sent while the worker was down";
    outside.expect_event(&worker, (PAYMENTS_QUEUE, REQUESTED), &id, about);
}

#[test]
fn the_first_result_settles_a_tip() {
    let outside = Outside::start();
    let site = outside.start_site();
    let [paid, declined] = ["pm_ok", "pm_declined"].map(|method| site.tip(method));
    let worker = outside.worker(&site).start();
    outside.send(&worker, FAILED, json!({"id": "no-such-tip"}));
    outside.send(&worker, SUCCEEDED, json!({"id": "no-such-tip"}));
    for (id, result, opposite, status) in [
        (&paid, SUCCEEDED, FAILED, "succeeded"),
        (&declined, FAILED, SUCCEEDED, "failed"),
    ] {
        outside.send(&worker, result, json!({"id": id, "addedLater": true}));
        outside.expect_tip(&site, &worker, id, status, &format!("after {result}"));
        outside.send(&worker, result, json!({"id": id}));
        outside.send(&worker, opposite, json!({"id": id}));
        outside.expect_tip(&site, &worker, id, status, "after further results");
    }
    outside.expect_dead_letters(&worker, &[]);
    let retry = new_tip(&site.api, &site.bob, &site.slug, "key-0", 500, "pm_ok");
    let response = retry.about("retried after the tip has succeeded").send();
    response
        .expect_status(202)
        .expect_json("/tip/status", "succeeded");
}

#[test]
fn the_worker_dead_letters_poison_messages() {
    let (outside, database) = (Outside::start(), Database::create());
    let worker = lone_worker(&outside, &database).start();
    let poison = poison_bodies(&json!({"id": "tip-1"}));
    for (body, key) in poison.iter().zip([SUCCEEDED, FAILED].iter().cycle()) {
        outside.send(&worker, key, body);
    }
    outside.send(&worker, FAILED, json!({"id": "no-such-tip"}));
    outside.send(&worker, SUCCEEDED, json!({"id": "no-such-tip"}));
    outside.expect_dead_letters(&worker, &poison);
}

#[test]
fn the_worker_keeps_its_side_of_the_contract() {
    let outside = Outside::start();
    let site = outside.start_site();
    let (paid, proxy) = (site.tip("pm_ok"), NackProxy::start(outside.broker.url()));
    let worker = outside.worker(&site).env("AMQP_URL", &proxy.url).start();
    let request_for = |id: &str| {
        let about = "before the payments service has ever run";
        outside.expect_event(&worker, (PAYMENTS_QUEUE, REQUESTED), id, about)
    };
    let first = request_for(&paid);
    expect_republished(&outside, &proxy, &worker, REQUESTED, &paid);
    if first["amount"] != 500 || first["paymentMethod"] != "pm_ok" {
        println!("The message was {first}");
        worker.fail("expected tip.requested to have the tip's amount and paymentMethod");
    }
    for (user, name) in [(&site.alice, "alicia"), (&site.bob, "robert")] {
        let fields = json!({"username": name, "email": format!("{name}@example.com")});
        user_update(&site.api, user, fields)
            .send()
            .expect_status(200);
    }
    let declined = lose_request(&outside, &worker, || site.tip("pm_declined"));
    let about = "after the broker lost a message without confirming it";
    let second = outside.expect_event(&worker, (PAYMENTS_QUEUE, REQUESTED), &declined, about);
    let is_stable = |field| first[field].is_string() && first[field] == second[field];
    if !is_stable("payer") || !is_stable("payee") || first["payer"] == first["payee"] {
        println!("The messages were\n{first}\n{second}");
        worker.fail("expected payer and payee to be two IDs that a rename doesn't change");
    }

    let carol = register(&site.api, "carol");
    let other = create_article(&site.api, &site.alice, "Other", &[]);
    let third = request_for(&site.tip_as(&carol, &other, "pm_ok"));
    if third["payee"] != first["payee"] || third["payer"] == first["payer"] {
        println!("The messages were\n{first}\n{third}");
        worker.fail("expected payer to identify the reader, and payee the author");
    }
}

#[test]
fn a_requested_tip_is_charged_once() {
    let (outside, database) = (Outside::start(), Database::create());
    let payments = outside.payments(&database).start();
    for _ in 0..2 {
        outside.send(&payments, REQUESTED, tip_requested("tip-1", "pm_ok"));
    }
    outside.expect_payment(&payments, "tip-1", "succeeded", "after tip.requested");
    outside.expect_booked(&payments, "tip-1", Kind::Charge, 1, "after a duplicate");
}

#[test]
fn the_payments_service_keeps_its_side_of_the_contract() {
    let outside = Outside::start();
    let (database, proxy) = (Database::create(), NackProxy::start(outside.broker.url()));
    let payments = outside
        .payments(&database)
        .env("AMQP_URL", &proxy.url)
        .start();
    let about = "before the worker has ever run";
    let paid = with(tip_requested("tip-1", "pm_ok"), "addedLater", true);
    outside.send(&payments, REQUESTED, &paid);
    outside.send(&payments, REQUESTED, &paid);
    outside.expect_event(&payments, (TIPS_QUEUE, SUCCEEDED), "tip-1", about);
    expect_republished(&outside, &proxy, &payments, SUCCEEDED, "tip-1");

    let valid = tip_requested("tip-2", "pm_ok");
    let mut poison = poison_bodies(&valid);
    for amount in [json!(-500), json!(0), json!(100_000_000), json!(2.5)] {
        poison.push(with(valid.clone(), "amount", amount).to_string());
    }
    poison.push(with(paid.clone(), "amount", 900).to_string());
    for name in ["payer", "payee", "paymentMethod"] {
        poison.push(with(paid.clone(), name, "other").to_string());
    }
    for body in &poison {
        outside.send(&payments, REQUESTED, body);
    }
    outside.send(&payments, REQUESTED, &paid);
    outside.send(&payments, REQUESTED, tip_requested("tip-3", "pm_declined"));
    outside.expect_event(&payments, (TIPS_QUEUE, FAILED), "tip-3", about);
    outside.send(&payments, REQUESTED, tip_requested("tip-3", "pm_declined"));

    // The webhook gets there before a lookup can.
    let provider = &outside.provider;
    provider.fail_once(Operation::Lookup, "tip-4", Fault::HoldBefore);
    outside.send(
        &payments,
        REQUESTED,
        tip_requested("tip-4", "pm_processing_declined"),
    );
    provider.wait_for_attempt(|it| it.reference == "tip-4");
    provider.settle("tip-4");
    provider.deliver_webhooks(payments.address());
    outside.expect_event(&payments, (TIPS_QUEUE, FAILED), "tip-4", "after a webhook");
    outside.expect_dead_letters(&payments, &poison);

    let payment = get_payment(&payments, "tip-1").about("after tip.requested");
    let payment = payment.send().expect_status(200);
    for field in ["payer", "payee", "amount"] {
        payment.expect_json(&format!("/payment/{field}"), paid[field].clone());
    }
    outside.expect_booked(&payments, "tip-1", Kind::Charge, 1, "after duplicates");
    outside.expect_booked(&payments, "tip-2", Kind::Charge, 0, "after poison messages");
}

#[test]
fn a_tip_and_its_event_are_stored_atomically() {
    let outside = Outside::start();
    let (proxy, site) = Site::start_proxied(|launch| with_broker(launch, &outside.broker));
    let hold = proxy.hold_commit_response();
    let request = new_tip(&site.api, &site.bob, &site.slug, "7f3a", 500, "pm_ok");
    outside.kill_at_commit(&site.api, hold, request.clone());
    site.api.restart();
    let retry = request.about("retried after the API was killed").send();
    let id = retry.expect_status(202).capture("/tip/id", "TIP");
    let worker = outside.worker(&site).start();
    let about = "after a tip, a kill of the API and a retry";
    outside.expect_event(&worker, (PAYMENTS_QUEUE, REQUESTED), &id, about);

    let (api, bob, route) = (&site.api, &site.bob, "POST /api/articles/SLUG/tips");
    let mut tips = vec![(id.clone(), about)];
    let tip = |slug: &str, key: &str| new_tip(api, bob, slug, key, 500, "pm_ok");
    sweep(&proxy, |round| {
        let sent = round.send(api, route, tip(&site.slug, &round.name("new")), &[202]);
        tips.push((sent.response.capture("/tip/id", "TIP"), sent.about));
    });
    for (route, request, status) in [
        ("a retried tip", tip(&site.slug, "7f3a"), 202),
        ("GET /api/tips/ID", get_tip(api, bob, &id), 200),
    ] {
        sweep(&proxy, |round| {
            let sent = round.send(api, route, request.clone(), &[status]);
            sent.response
                .expect_json("/tip/id", &*id)
                .expect_json("/tip/article", &*site.slug);
        });
    }

    let about = "when a tip overlaps the deletion of its article";
    let mut observer = site.database.connect();
    sweep(&proxy, |round| {
        let slug = create_article(api, &site.alice, &round.name("Doomed"), &[]);
        let response = thread::scope(|scope| {
            let hold = round.hold();
            let tipping = InFlight::send(scope, tip(&slug, &round.name("late")).about(about));
            let hold = tipping.reaches(&hold).then_some(hold);
            let deletion = InFlight::send(scope, site.article_deletion(&slug).about(about));
            wait_until_blocked_or(&mut observer, || deletion.is_done());
            drop(hold);
            deletion.response().expect_status(204);
            tipping.response()
        });
        match response.status() {
            202 => tips.push((response.capture("/tip/id", "TIP"), about)),
            404 => response.expect_error(404, "article"),
            status => response.fail(&format!("expected status 202 or 404, got {status}")),
        }
    });

    for (id, about) in &tips {
        get_tip(api, bob, id).about(about).send().expect_status(200);
        outside.expect_event(&worker, (PAYMENTS_QUEUE, REQUESTED), id, about);
    }
    for message in outside.received(PAYMENTS_QUEUE) {
        if !tips.iter().any(|(id, _)| message.json()["id"] == *id) {
            println!("The message was {}", message.text());
            api.fail("tip.requested was published for a tip that no response has returned");
        }
    }
}

#[test]
fn a_result_and_its_event_are_stored_atomically() {
    let (outside, database) = (Outside::start(), Database::create());
    let payments = outside.payments(&database).start();
    outside.send(
        &payments,
        REQUESTED,
        tip_requested("tip-1", "pm_processing"),
    );
    if outside.provider.wait_for_attempt(|_| true).is_none() {
        outside.fail(&payments, "tip-1", "after tip.requested: expected a charge");
    }

    // With its loops idle, the service's next commit is the one for the webhook.
    let proxy = postgres::Proxy::start(&database.url());
    let idle = outside.payments(&database).env("DATABASE_URL", proxy.url());
    payments.restart_with(
        idle.env("PAYMENTS_POLL_MS", NEVER)
            .env("OUTBOX_POLL_MS", NEVER),
    );
    thread::sleep(QUIET);
    outside.provider.settle("tip-1");
    let webhook = outside.provider.books()[0].webhook();
    let hold = proxy.hold_commit_response();
    outside.kill_at_commit(&payments, hold, webhook.request(&payments));
    payments.restart_with(outside.payments(&database));
    outside.provider.send_webhook(&webhook, payments.address());
    let about = "after a webhook, a kill of the service and the same webhook";
    outside.expect_event(&payments, (TIPS_QUEUE, SUCCEEDED), "tip-1", about);
}

#[test]
fn a_failed_statement_in_the_payments_service_loses_no_event() {
    let (outside, database) = (Outside::start(), Database::create());
    let proxy = postgres::Proxy::start(&database.url());
    let payments = outside
        .payments(&database)
        .env("DATABASE_URL", proxy.url())
        .start();
    let request = |id: &str| {
        outside.publish(
            &payments,
            REQUESTED,
            &tip_requested(id, "pm_ok").to_string(),
        )
    };
    let expect_result = |id: &str, about| {
        outside.expect_dead_letters(&payments, &[]);
        outside.expect_event(&payments, (TIPS_QUEUE, SUCCEEDED), id, about);
        outside.expect_booked(&payments, id, Kind::Charge, 1, about);
    };
    expect_result("canceled", cancel_writes(&database, || request("canceled")));
    sweep(&proxy, |round| {
        payments.checkpoint();
        let id = round.name("tip");
        let (_, about) = round.cut(&payments, || {
            request(&id);
            eventually(|| outside.find_event(TIPS_QUEUE, SUCCEEDED, &id))
        });
        expect_result(&id, about);
    });
    sweep(&proxy, |round| {
        round.cut(&payments, || {
            outside.send(&payments, REQUESTED, tip_requested("tip-1", "pm_ok"))
        });
    });
    outside.expect_dead_letters(&payments, &[]);
}

#[test]
fn a_result_is_applied_once_despite_failed_and_slow_statements() {
    let outside = Outside::start();
    let site = outside.start_site();
    let id = site.tip("pm_ok");
    let proxy = postgres::Proxy::start(&site.database.url());
    let launch = outside.worker(&site).env("DATABASE_URL", proxy.url());
    let worker = launch.clone().start();
    let publish = |key, id: &str| outside.publish(&worker, key, &json!({"id": id}).to_string());
    let is_settled = |id: &str| site.status(id) != "pending";
    outside.expect_event(
        &worker,
        (PAYMENTS_QUEUE, REQUESTED),
        &id,
        "with a valid tip",
    );
    let about = cancel_writes(&site.database, || publish(SUCCEEDED, &id));
    outside.expect_tip(&site, &worker, &id, "succeeded", about);
    for (key, status) in [(SUCCEEDED, "succeeded"), (FAILED, "failed")] {
        sweep(&proxy, |round| {
            worker.checkpoint();
            let id = site.tip("pm_ok");
            let (_, about) = round.cut(&worker, || {
                eventually(|| outside.find_event(PAYMENTS_QUEUE, REQUESTED, &id))?;
                publish(key, &id);
                eventually(|| is_settled(&id).then_some(()))
            });
            outside.expect_event(&worker, (PAYMENTS_QUEUE, REQUESTED), &id, about);
            outside.expect_tip(&site, &worker, &id, status, about);
        });
    }

    let _other = launch.name("worker B").start();
    eventually(|| {
        outside
            .broker
            .consumers(TIPS_QUEUE)
            .filter(|count| *count > 1)
    });
    let mut observer = site.database.connect();
    for (slow, fast) in [(SUCCEEDED, FAILED), (FAILED, SUCCEEDED)] {
        sweep(&proxy, |round| {
            worker.checkpoint();
            let id = site.tip("pm_ok");
            let hold = outside.hold_while_handling(&worker, round, slow, &id);
            publish(fast, &id);
            wait_until_blocked_or(&mut observer, || outside.handled(fast, &id) > 0);
            let seen = site.status(&id);
            drop(hold);
            eventually(|| {
                [slow, fast]
                    .iter()
                    .all(|key| outside.handled(key, &id) > 0)
                    .then_some(())
            });
            if seen != "pending" && site.status(&id) != seen {
                let message =
                    "when two workers got opposite results at once: a final status changed";
                outside.fail(&worker, &id, message);
            }
        });
    }
    outside.expect_dead_letters(&worker, &[]);
}

#[test]
fn a_consumer_that_cannot_commit_loses_no_event() {
    let outside = Outside::start();
    let (site, database) = (outside.start_site(), Database::create());
    let [worker_proxy, payments_proxy] =
        [&site.database, &database].map(|it| tcp::Proxy::start(it.address()));
    // An expired lease would publish the event again, and hide the loss of the first copy.
    let connect = |launch: Launch, url| {
        launch
            .env("DATABASE_URL", url)
            .env("OUTBOX_LEASE_MS", NEVER)
    };
    let [worker, payments] = Launch::start_together([
        connect(
            outside.worker(&site),
            site.database.url_via(worker_proxy.address()),
        ),
        connect(
            outside.payments(&database),
            database.url_via(payments_proxy.address()),
        ),
    ]);

    // Each consumer is interrupted while it has a message and is waiting for its database.
    let send_tip = |about: &str, interrupt: &dyn Fn(&Service, &tcp::Proxy)| {
        payments_proxy.stall();
        let id = site.tip("pm_processing");
        expect_published(&outside, &worker, REQUESTED, &id, "with a valid tip");
        wait_for_step(&outside, Step::Deliver, REQUESTED, &id, OPTIONAL);
        thread::sleep(QUIET);
        interrupt(&payments, &payments_proxy);
        outside.expect_payment(&payments, &id, "pending", about);

        worker_proxy.stall();
        outside.provider.wait_for_attempt(|it| it.reference == id);
        outside.provider.settle(&id);
        expect_published(&outside, &payments, SUCCEEDED, &id, about);
        wait_for_step(&outside, Step::Deliver, SUCCEEDED, &id, OPTIONAL);
        thread::sleep(QUIET);
        interrupt(&worker, &worker_proxy);
        outside.expect_tip(&site, &worker, &id, "succeeded", about);
    };
    send_tip(
        "after a consumer was killed before it could commit",
        &|consumer, proxy| {
            outside.fault(
                consumer,
                &format!("kills {} before it can commit", consumer.name()),
            );
            consumer.signal(Signal::Kill);
            proxy.refuse();
            proxy.resume();
            consumer.restart();
        },
    );
    send_tip(
        "after a consumer's database was down",
        &|consumer, proxy| {
            outside.fault(
                consumer,
                &format!("cuts {} off from its database", consumer.name()),
            );
            let seen = outside.broker.events().len();
            proxy.refuse();
            // This outlasts a small limit on retries, but not a quorum queue's default.
            outside.broker.wait_for(HEAD_START, |events| {
                let mut requeues = events[seen..].iter().filter(|it| it.step == Step::Requeue);
                requeues.nth(10).map(drop)
            });
            proxy.resume();
        },
    );
    outside.expect_dead_letters(&worker, &[]);
}

#[test]
fn a_broker_restart_loses_no_event() {
    let outside = Outside::start();
    let (site, database) = (outside.start_site(), Database::create());
    let about = "after a broker restart";
    // At each restart, the consumer is down, one event is in its queue and another is on its way.
    let restart_during = |publisher: &Service, key: &'static str, id: &str, trigger: &dyn Fn()| {
        let tip = id.to_string();
        let stall = outside.broker.stall_at(move |event| {
            is_step(event, Step::Publish, key) && event.message.json()["id"] != tip
        });
        trigger();
        let Some(lost) = stall.wait(PATIENCE) else {
            publisher.fail(&format!(
                "expected a second {key} to be published, but it wasn't"
            ));
        };
        thread::sleep(QUIET);
        outside.fault(publisher, "restarts the broker");
        outside.broker.restart();
        let id = lost.message.json()["id"]
            .as_str()
            .unwrap_or_default()
            .to_string();
        let about = "after the broker restarted without confirming an event";
        expect_published(&outside, publisher, key, &id, about);
        id
    };

    let worker = outside.worker(&site).start();
    let first = site.tip("pm_ok");
    expect_published(&outside, &worker, REQUESTED, &first, "with a valid tip");
    let second = restart_during(&worker, REQUESTED, &first, &|| {
        drop(site.tip("pm_processing"))
    });
    worker.signal(Signal::Kill);

    let payments = outside.payments(&database).start();
    outside.expect_payment(&payments, &first, "succeeded", about);
    outside.expect_payment(&payments, &second, "pending", about);
    expect_published(&outside, &payments, SUCCEEDED, &first, about);
    outside
        .provider
        .wait_for_attempt(|it| it.reference == second);
    restart_during(&payments, SUCCEEDED, &first, &|| {
        outside.provider.settle(&second)
    });

    worker.restart();
    for id in [&first, &second] {
        outside.expect_tip(&site, &worker, id, "succeeded", about);
    }
}

#[test]
fn both_services_recover_from_an_outage_and_broken_connections() {
    let outside = Outside::start();
    outside.broker.stop();
    let (site, database) = (outside.start_site(), Database::create());
    let processes = Launch::start_together([outside.worker(&site), outside.payments(&database)]);
    let [worker, payments] = &processes;
    let about = "while the broker is down";
    let id = site.tip("pm_ok");
    create_comment(&site.api, &site.bob, &site.slug, "Nice post");
    let direct = put_payment(payments, "direct", payment_fields("alice", 500, "pm_ok"));
    direct.about(about).send().expect_status(201);
    outside.expect_payment(payments, "direct", "succeeded", about);
    if outside.notifier.wait_for_call(|_| true).is_none() {
        worker.fail("while the broker is down: expected a comment's notification to be sent");
    }
    for process in &processes {
        process.get("/ready").about(about).send().expect_status(200);
    }

    let stall = |step, key, id: &str| {
        let id = id.to_string();
        outside
            .broker
            .stall_at(move |it| is_step(it, step, key) && it.message.json()["id"] == id)
    };
    let stalls = [Step::Confirm, Step::Ack]
        .map(|step| [REQUESTED, SUCCEEDED].map(|key| stall(step, key, &id)));
    outside.fault(worker, "starts the broker");
    outside.broker.resume();
    thread::scope(|scope| {
        // Each stall closes its connection as soon as it has lost something.
        for stall in stalls.into_iter().flatten() {
            scope.spawn(move || stall.wait(OPTIONAL));
        }
    });
    let about = "after an outage and lost confirms and acknowledgments";
    outside.expect_payment(payments, &id, "succeeded", about);
    outside.expect_tip(&site, worker, &id, "succeeded", about);
    expect_published(&outside, payments, SUCCEEDED, "direct", about);

    let (next, about) = (site.tip("pm_declined"), "after connections were broken");
    outside.expect_payment(payments, &next, "failed", about);
    outside.expect_tip(&site, worker, &next, "failed", about);
    outside.expect_booked(payments, &id, Kind::Charge, 1, about);
    outside.expect_dead_letters(worker, &[]);

    outside.fault(worker, "replaces the broker with one that has no queues");
    outside.broker.stop();
    for queue in ["payments", "tips"] {
        outside.broker.delete_queue(queue);
    }
    outside.broker.resume();
    let has_consumers = |queue| matches!(outside.broker.consumers(queue), Some(1..));
    if poll(PATIENCE, || {
        (has_consumers("payments") && has_consumers("tips")).then_some(())
    })
    .is_none()
    {
        worker.fail("after a reconnect: expected the queues to be declared and consumed again");
    }
    let (next, about) = (site.tip("pm_ok"), "after the queues were declared again");
    outside.expect_tip(&site, worker, &next, "succeeded", about);

    for process in &processes {
        process.signal(Signal::Term);
        process.expect_clean_exit(PATIENCE, "after SIGTERM");
        // The second process shuts down while it is trying to reconnect.
        outside.broker.stop();
    }
}

#[test]
fn invalid_settings_are_configuration_errors() {
    let (outside, database) = (Outside::start(), Database::create());
    let worker = lone_worker(&outside, &database);
    for launch in [worker, outside.payments(&database)] {
        for (name, value) in [("AMQP_URL", "127.0.0.1:5672"), ("AMQP_RETRY_MS", "0")] {
            let launch = launch.clone().env(name, value);
            launch.expect_config_error(name, &format!("with {name}={value}"));
        }
    }
}

#[test]
#[ignore]
fn serve_until_stopped() {
    serve_with_broker(Layout::PrimaryOnly);
}
