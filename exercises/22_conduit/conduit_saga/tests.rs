use std::thread;

use conduit_api::{
    Authenticate, ExpectError, User, article_fields, create_article, create_comment, current_user,
    login, new_article, register, user_update,
};
use conduit_payments::blocked_writes::{block_writes, race, wait_until_blocked_or};
use conduit_payments::events::{
    FAILED, PAYMENTS_QUEUE, REFUND, REFUNDED, REQUESTED, SUCCEEDED, TIPS_QUEUE, poison_bodies,
    tip_requested,
};
use conduit_payments::outside_services::Outside;
use conduit_payments::payments_api::{
    Entry, SERVICE_TOKEN, balance, entries, internal, payment_status, put_payout,
};
use conduit_payments::processes::with_broker;
use conduit_payments::provider::{Fault, Kind, Operation, Status};
use conduit_payments::serve::{Layout, serve_with_broker};
use conduit_payments::statement_sweep::sweep;
use conduit_payments::timing::{NEVER, QUIET, eventually};
use conduit_payments::tipping_site::Site;
use conduit_payments::tips_api::get_tip;
use conduit_system::{InFlight, send_until_available};
use fault_injection::fake::{Fake, Reply};
use fault_injection::hold::Hold;
use fault_injection::postgres;
use http_tests::{Database, Launch, Request, Service, Signal, Value, json};

/// What a tip of 500 cents to Alice adds to each account, at the default fee.
const CREDITS: [(&str, i64); 3] = [
    ("alice", 475),
    ("system:fees", 25),
    ("system:provider", -500),
];

#[track_caller]
fn delete_user(api: &Service, user: &User) {
    api.delete("/api/user").by(user).send().expect_status(204);
}

/// Plays the worker, and waits until the payment has succeeded.
#[track_caller]
fn pay(outside: &Outside, payments: &Service, id: &str) {
    outside.send(payments, REQUESTED, tip_requested(id, "pm_ok"));
    outside.expect_payment(payments, id, "succeeded", "after tip.requested");
}

#[track_caller]
fn expect_refund_call(outside: &Outside, payments: &Service, id: &str) {
    let provider = &outside.provider;
    let call =
        provider.wait_for_attempt(|it| it.operation == Operation::Refund && it.reference == id);
    if call.is_none() {
        let message = "after refund.requested: expected POST /v1/refunds with the charge's ID";
        outside.fail(payments, id, message);
    }
}

#[track_caller]
fn expect_not_refunded_yet(outside: &Outside, payments: &Service, id: &str) {
    let status = payment_status(payments, id);
    let is_announced = outside.find_event(TIPS_QUEUE, REFUNDED, id).is_some();
    if is_announced || !matches!(status.as_deref(), Some("succeeded" | "refunding")) {
        let message = "before the provider has made the refund: expected the payment to be \
                       succeeded or refunding, and no payment.refunded";
        outside.fail(payments, id, message);
    }
}

/// Checks that the status, the event and the provider's books all show one refund.
#[track_caller]
fn expect_refunded(outside: &Outside, payments: &Service, id: &str, about: &str) {
    outside.expect_payment(payments, id, "refunded", about);
    outside.expect_event(payments, (TIPS_QUEUE, REFUNDED), id, about);
    outside.expect_booked(payments, id, Kind::Refund, 1, about);
}

/// Checks that each account has one entry for each of the payments, and its reversal.
#[track_caller]
fn expect_reversed(outside: &Outside, payments: &Service, ids: &[&str], about: &str) {
    for (account, credit) in CREDITS {
        let mut all = Vec::new();
        eventually(|| {
            all = entries(payments, account);
            let is_reversed = |id: &&str| {
                all.iter()
                    .any(|it| it.kind == "refund" && it.reference == *id)
            };
            ids.iter().all(is_reversed).then_some(())
        });
        for id in ids {
            let actual: Vec<&Entry> = all.iter().filter(|it| it.reference == *id).collect();
            let expected = [
                Entry::new("payment", id, credit),
                Entry::new("refund", id, -credit),
            ];
            if !actual.iter().copied().eq(&expected) {
                println!("Expected {expected:?}\n but got {actual:?}");
                let problem = format!("expected {account} to have the payment and one reversal");
                outside.fail(payments, id, &format!("{about}: {problem}"));
            }
        }
    }
}

#[track_caller]
fn expect_balance(process: &Service, read: impl Fn() -> Value, expected: i64, about: &str) {
    if eventually(|| (read() == expected).then_some(())).is_none() {
        let actual = read();
        process.fail(&format!(
            "{about}: expected Alice's balance to be {expected}, got {actual}"
        ));
    }
}

/// Creates an article by Bob that both users have favorited. Alice has two comments on it, and Bob
/// has one.
#[track_caller]
fn create_shared_article(site: &Site) -> String {
    let (api, alice, bob) = (&site.api, &site.alice, &site.bob);
    let shared = create_article(api, bob, "Shared", &[]);
    for user in [alice, alice, bob] {
        create_comment(api, user, &shared, "Agreed");
        api.post(&format!("/api/articles/{shared}/favorite"))
            .by(user)
            .send()
            .expect_status(200);
    }
    shared
}

#[test]
fn deleting_an_account_removes_everything_but_its_tips() {
    let site = Site::start();
    let (api, alice, bob) = (&site.api, &site.alice, &site.bob);
    let [liked, discussed] =
        ["Liked", "Discussed"].map(|title| create_article(api, bob, title, &[]));
    let keyed = new_article(api, alice, article_fields("Tagged", &["rust"]));
    keyed
        .header("Idempotency-Key", "7f3a")
        .send()
        .expect_status(201);
    create_comment(api, alice, &discussed, "Nice post");
    create_comment(api, bob, &site.slug, "Thanks");
    for (user, path) in [
        (alice, format!("/api/articles/{liked}/favorite")),
        (alice, "/api/profiles/bob/follow".into()),
        (bob, "/api/profiles/alice/follow".into()),
    ] {
        api.post(&path).by(user).send().expect_status(200);
    }
    let (received, sent) = (site.tip("pm_ok"), site.tip_as(alice, &liked, "pm_ok"));
    let shared = create_shared_article(&site);
    // Bob's reads bypass the cache.
    let article = |slug: &str| api.get(&format!("/api/articles/{slug}")).by(bob);

    let anonymous = api.delete("/api/user").about("without a token");
    anonymous.send().expect_status(401);
    delete_user(api, alice);
    let about = "after Alice has deleted her account";
    let read = |request: Request, status| request.about(about).send().expect_status(status);
    read(current_user(api, alice), 401);
    read(login(api, &alice.email, &alice.password), 401);
    read(api.get("/api/profiles/alice"), 404);
    read(article(&site.slug), 404);
    read(article(&shared), 200)
        .expect_json("/article/favoritesCount", 1)
        .expect_json("/article/commentsCount", 1);
    for request in [
        api.delete("/api/user").by(alice),
        api.get("/api/user/balance").by(alice),
        get_tip(api, alice, &sent),
    ] {
        read(request, 401);
    }
    read(article(&liked), 200).expect_json("/article/favoritesCount", 0);
    read(article(&discussed), 200).expect_json("/article/commentsCount", 0);
    read(api.get("/api/tags"), 200).expect_json("/tags", json!([]));
    read(get_tip(api, bob, &received), 200).expect_json("/tip/article", Value::Null);

    let successor = register(api, "alice");
    let about = "after a new user has taken the name";
    let read = |request: Request, status| request.about(about).send().expect_status(status);
    read(current_user(api, alice), 401);
    read(get_tip(api, &successor, &sent), 404);
    read(api.get("/api/profiles/alice").by(bob), 200).expect_json("/profile/following", false);
}

#[test]
fn deleting_an_account_invalidates_cached_articles() {
    let site = Site::start();
    let (api, alice, bob) = (&site.api, &site.alice, &site.bob);
    let [liked, discussed] =
        ["Liked", "Discussed"].map(|title| create_article(api, bob, title, &[]));
    let favorite = api.post(&format!("/api/articles/{liked}/favorite"));
    favorite.by(alice).send().expect_status(200);
    create_comment(api, alice, &discussed, "Nice post");
    // These don't fit on one page of a list.
    let own = Vec::from_iter(
        (1..=21).map(|number| create_article(api, alice, &format!("Part {number}"), &[])),
    );
    let shared = create_shared_article(&site);
    let article = |slug: &str| api.get(&format!("/api/articles/{slug}"));
    // Two reads put an article in the cache.
    for slug in own.iter().chain([&site.slug, &liked, &discussed, &shared]) {
        article(slug).send().expect_status(200);
        article(slug).send().expect_status(200);
    }

    delete_user(api, alice);
    let about = "for a cached article, after Alice has deleted her account";
    let read = |slug: &str, status| article(slug).about(about).send().expect_status(status);
    for slug in own.iter().chain([&site.slug]) {
        read(slug, 404);
    }
    read(&shared, 200)
        .expect_json("/article/favoritesCount", 1)
        .expect_json("/article/commentsCount", 1);
    read(&liked, 200).expect_json("/article/favoritesCount", 0);
    read(&discussed, 200).expect_json("/article/commentsCount", 0);
}

#[test]
fn deleting_an_account_leaves_unrelated_articles_in_the_cache() {
    let (proxy, site) = Site::start_proxied(|launch| launch);
    let api = &site.api;
    let discussed = create_article(api, &site.bob, "Discussed", &[]);
    let path = format!("/api/articles/{}", site.slug);
    let read = || api.get(&path).send().expect_status(200);
    // There are a few attempts, in case a connection pool runs a statement in the background.
    let stays_cached = ["carol", "dave", "erin"].into_iter().any(|name| {
        api.checkpoint();
        let user = register(api, name);
        create_article(api, &user, name, &[]);
        create_comment(api, &user, &discussed, "Nice post");
        // Two reads put an article in the cache.
        read();
        read();
        delete_user(api, &user);
        proxy.take_statements();
        read();
        proxy.take_statements().is_empty()
    });
    if !stays_cached {
        api.fail(
            "after an unrelated user deleted their account: \
             expected Alice's article to stay in the cache, but reading it ran SQL",
        );
    }
}

#[test]
fn an_account_is_deleted_atomically() {
    let outside = Outside::start();
    let (proxy, site) = Site::start_proxied(|launch| launch);
    let (api, alice) = (&site.api, &site.alice);
    let liked = create_article(api, &site.bob, "Liked", &[]);
    let favorite = api.post(&format!("/api/articles/{liked}/favorite"));
    favorite.by(alice).send().expect_status(200);
    let hold = proxy.hold_commit_response();
    outside.kill_at_commit(api, hold, api.delete("/api/user").by(alice));
    api.restart();
    let article = |slug: &str| api.get(&format!("/api/articles/{slug}")).send();
    let remains = [
        current_user(api, alice).send().status() == 200,
        article(&site.slug).status() == 200,
        *article(&liked).at("/article/favoritesCount") == 1,
    ];
    if remains != [true; 3] && remains != [false; 3] {
        api.fail("after DELETE /api/user and a kill: the account is partly deleted");
    }

    sweep(&proxy, |round| {
        api.checkpoint();
        let user = register(api, &format!("user{}", round.number));
        let [own, other] = [(&user, "Own"), (&site.bob, "Other")]
            .map(|(author, title)| create_article(api, author, &round.name(title), &[]));
        let get = |slug: &str| api.get(&format!("/api/articles/{slug}"));
        create_comment(api, &user, &other, "Nice post");
        api.post(&format!("/api/articles/{other}/favorite"))
            .by(&user)
            .send()
            .expect_status(200);
        for slug in [&own, &other].repeat(2) {
            get(slug).send().expect_status(200);
        }

        let (response, about) = round.cut(api, || api.delete("/api/user").by(&user).send());
        let status = response.status();
        response.expect(
            [204, 503].contains(&status),
            &format!("expected status 204 or 503 {about}, got {status}"),
        );
        // Only a deletion that was acknowledged must show in the cache, which Bob's reads bypass.
        let read = |slug| {
            send_until_available(&if status == 204 {
                get(slug)
            } else {
                get(slug).by(&site.bob)
            })
        };
        let other = read(&other).expect_status(200);
        let remains = [
            send_until_available(&current_user(api, &user)).status() == 200,
            read(&own).status() == 200,
            *other.at("/article/favoritesCount") == 1,
            *other.at("/article/commentsCount") == 1,
        ];
        if remains != [false; 4] && (status == 204 || remains != [true; 4]) {
            println!("Whether the user, article, favorite and comment remain: {remains:?}");
            api.fail(&format!(
                "DELETE /api/user got {status} {about}, and some of the account remains"
            ));
        }
    });
}

/// Pauses each statement for a tip's result in turn. Meanwhile, the article is deleted, and the other
/// worker gets a duplicate. Each status must agree with the events.
fn race_deletions_with_results(
    outside: &Outside,
    site: &Site,
    worker: &Service,
    proxy: &postgres::Proxy,
) {
    let (mut ids, mut observer) = (Vec::new(), site.database.connect());
    sweep(proxy, |round| {
        let slug = create_article(&site.api, &site.alice, &round.name("Race"), &[]);
        let id = site.tip_as(&site.bob, &slug, "pm_ok");
        thread::scope(|scope| {
            let hold = outside.hold_while_handling(worker, round, SUCCEEDED, &id);
            let deletion = site
                .article_deletion(&slug)
                .about("while a tip's result arrives");
            let deletion = InFlight::send(scope, deletion);
            wait_until_blocked_or(&mut observer, || deletion.is_done());
            outside.publish(worker, SUCCEEDED, &json!({"id": id}).to_string());
            wait_until_blocked_or(&mut observer, || outside.handled(SUCCEEDED, &id) > 0);
            drop(hold);
            deletion.response().expect_status(204);
        });
        eventually(|| (outside.handled(SUCCEEDED, &id) > 1).then_some(()));
        ids.push(id);
    });
    // Once a later event has been published, any for these tips should have been too.
    let later = site.tip_as(
        &site.bob,
        &create_article(&site.api, &site.alice, "Later", &[]),
        "pm_ok",
    );
    outside.expect_event(
        worker,
        (PAYMENTS_QUEUE, REQUESTED),
        &later,
        "with a valid tip",
    );
    let about = "after a deletion overlapped payment.succeeded";
    for id in &ids {
        let status = eventually(|| Some(site.status(id)).filter(|status| status != "pending"));
        if status.as_deref() != Some("succeeded") {
            outside.expect_tip(site, worker, id, "refunding", about);
            outside.expect_event(worker, (PAYMENTS_QUEUE, REFUND), id, about);
        }
    }
    for id in ids.iter().filter(|id| site.status(id) == "succeeded") {
        if outside.find_event(PAYMENTS_QUEUE, REFUND, id).is_some() {
            let message = format!("{about}: a refund was requested for a tip that has succeeded");
            outside.fail(worker, id, &message);
        }
    }
}

#[test]
fn the_worker_requests_a_refund_only_if_the_article_is_gone() {
    let outside = Outside::start();
    let site = outside.start_site();
    let (api, alice, bob) = (&site.api, &site.alice, &site.bob);
    let proxy = postgres::Proxy::start(&site.database.url());
    let launch = outside.worker(&site).env("DATABASE_URL", proxy.url());
    let [worker, _other] = Launch::start_together([launch.clone(), launch.name("worker B")]);
    let [carol, dave] = ["carol", "dave"].map(|name| register(api, name));
    let slugs = [(alice, "Replaced"), (&carol, "Orphaned")]
        .map(|(author, title)| create_article(api, author, title, &[]));
    let [replaced, orphaned] = slugs.each_ref().map(|slug| site.tip_as(bob, slug, "pm_ok"));
    let abandoned = site.tip_as(&dave, &slugs[0], "pm_ok");
    let (renamed, anonymous) = (site.tip("pm_ok"), site.tip_as(&dave, &site.slug, "pm_ok"));

    let rename = api.put(&format!("/api/articles/{}", site.slug)).by(alice);
    let rename = rename.json(json!({"article": {"title": "Hello again"}}));
    rename.send().expect_status(200);
    let rename = user_update(api, alice, json!({"username": "alicia"}));
    rename.send().expect_status(200);
    site.delete_article(&slugs[0]);
    create_article(api, alice, "Replaced", &[]);
    delete_user(api, &carol);
    create_article(api, &register(api, "carol"), "Orphaned", &[]);
    delete_user(api, &dave);

    let about = "for a tip whose reader has been deleted";
    outside.expect_event(&worker, (PAYMENTS_QUEUE, REQUESTED), &anonymous, about);
    outside.send(&worker, SUCCEEDED, json!({"id": abandoned}));
    outside.expect_event(&worker, (PAYMENTS_QUEUE, REFUND), &abandoned, about);
    outside.send(&worker, SUCCEEDED, json!({"id": anonymous}));
    outside.send(&worker, SUCCEEDED, json!({"id": renamed}));
    let about = "after the article and its author were renamed";
    outside.expect_tip(&site, &worker, &renamed, "succeeded", about);
    for (id, about) in [
        (
            &replaced,
            "after the article was deleted and its slug reused",
        ),
        (
            &orphaned,
            "after the author was deleted and their name reused",
        ),
    ] {
        outside.send(&worker, SUCCEEDED, json!({"id": id}));
        outside.expect_tip(&site, &worker, id, "refunding", about);
        outside.expect_event(&worker, (PAYMENTS_QUEUE, REFUND), id, about);
    }
    for id in [&renamed, &anonymous] {
        if outside.find_event(PAYMENTS_QUEUE, REFUND, id).is_some() {
            outside.fail(
                &worker,
                id,
                "a refund was requested for an article that exists",
            );
        }
    }
    race_deletions_with_results(&outside, &site, &worker, &proxy);
    outside.expect_dead_letters(&worker, &[]);
}

#[test]
fn a_status_only_moves_forward() {
    let outside = Outside::start();
    let site = outside.start_site();
    let proxy = postgres::Proxy::start(&site.database.url());
    let worker = outside
        .worker(&site)
        .env("DATABASE_URL", proxy.url())
        .start();
    let [kept, declined, returned] = ["pm_ok", "pm_declined", "pm_ok"].map(|it| site.tip(it));
    let step = |id: &str, key: &str, status: &str| {
        let about = format!("after {key} for a tip that was {}", site.status(id));
        outside.send(&worker, key, json!({"id": id}));
        outside.expect_tip(&site, &worker, id, status, &about);
    };
    step(&kept, REFUNDED, "pending");
    step(&kept, SUCCEEDED, "succeeded");
    site.delete_article(&site.slug);
    step(&kept, SUCCEEDED, "succeeded");
    step(&kept, REFUNDED, "succeeded");
    step(&kept, FAILED, "succeeded");
    for key in [FAILED, SUCCEEDED, REFUNDED] {
        step(&declined, key, "failed");
    }
    step(&returned, REFUNDED, "pending");
    step(&returned, SUCCEEDED, "refunding");
    step(&returned, FAILED, "refunding");
    step(&returned, SUCCEEDED, "refunding");
    let about = "after the article was deleted";
    outside.expect_event(&worker, (PAYMENTS_QUEUE, REFUND), &returned, about);
    step(&returned, REFUNDED, "refunded");
    step(&returned, SUCCEEDED, "refunded");
    step(&returned, FAILED, "refunded");
    step(&returned, REFUNDED, "refunded");
    for id in [&kept, &declined] {
        if outside.find_event(PAYMENTS_QUEUE, REFUND, id).is_some() {
            outside.fail(
                &worker,
                id,
                "a refund was requested for a tip with a final status",
            );
        }
    }

    for (key, status) in [(SUCCEEDED, "refunding"), (REFUNDED, "refunded")] {
        sweep(&proxy, |round| {
            worker.checkpoint();
            let slug = create_article(&site.api, &site.alice, &round.name(status), &[]);
            let id = site.tip_as(&site.bob, &slug, "pm_ok");
            site.delete_article(&slug);
            if key == REFUNDED {
                step(&id, SUCCEEDED, "refunding");
            }
            let ((), about) = round.cut(&worker, || outside.send(&worker, key, json!({"id": id})));
            outside.expect_tip(&site, &worker, &id, status, about);
            outside.expect_event(&worker, (PAYMENTS_QUEUE, REFUND), &id, about);
        });
    }
    let slug = create_article(&site.api, &site.alice, "Kept", &[]);
    sweep(&proxy, |round| {
        worker.checkpoint();
        let id = site.tip_as(&site.bob, &slug, "pm_ok");
        let ((), about) = round.cut(&worker, || {
            outside.send(&worker, SUCCEEDED, json!({"id": id}))
        });
        outside.expect_tip(&site, &worker, &id, "succeeded", about);
    });

    outside.send(&worker, REFUNDED, json!({"id": "no-such-tip"}));
    let poison = poison_bodies(&json!({"id": "tip-1"}));
    for body in &poison {
        outside.send(&worker, REFUNDED, body);
    }
    outside.expect_dead_letters(&worker, &poison);
}

#[test]
fn a_decision_and_its_event_are_stored_atomically() {
    let outside = Outside::start();
    let site = outside.start_site();
    let id = site.tip("pm_ok");
    site.delete_article(&site.slug);
    // The worker's loops are idle, but they may still commit something right after it starts.
    let proxy = postgres::Proxy::start(&site.database.url());
    let idle = outside.worker(&site).env("DATABASE_URL", proxy.url());
    let worker = idle.env("OUTBOX_POLL_MS", NEVER).start();
    // Each commit takes the next hold, so none slips through while the test looks at another.
    let mut holds = Vec::from_iter((0..64).map(|_| proxy.hold_commit_response()));
    outside.publish(&worker, SUCCEEDED, &json!({"id": id}).to_string());
    // The status decides, because the proxy can't recognize every way to write.
    let has_decided = eventually(|| {
        let is_held = holds.first().is_some_and(Hold::is_reached);
        if site.status(&id) != "pending" {
            return Some(());
        }
        if is_held {
            holds.remove(0).release();
        }
        None
    });
    if has_decided.is_none() {
        let message = "after payment.succeeded: expected the worker to commit a new status";
        outside.fail(&worker, &id, message);
    }
    outside.fault(
        &worker,
        "kills the process once it has committed the status",
    );
    worker.signal(Signal::Kill);
    holds.into_iter().for_each(Hold::cut);
    worker.restart_with(outside.worker(&site));
    let about = "after payment.succeeded and a kill of the worker";
    outside.expect_tip(&site, &worker, &id, "refunding", about);
    outside.expect_event(&worker, (PAYMENTS_QUEUE, REFUND), &id, about);
}

#[test]
fn only_a_succeeded_payment_is_refunded() {
    let (outside, database) = (Outside::start(), Database::create());
    let payments = outside.payments(&database).start();
    for (id, method) in [("slow", "pm_processing"), ("declined", "pm_declined")] {
        outside.send(&payments, REQUESTED, tip_requested(id, method));
    }
    pay(&outside, &payments, "tip-1");
    outside.expect_payment(&payments, "slow", "pending", "after tip.requested");
    outside.expect_payment(&payments, "declined", "failed", "after tip.requested");
    let mut poison = poison_bodies(&json!({"id": "tip-1"}));
    poison.extend(["missing", "slow", "declined"].map(|id| json!({"id": id}).to_string()));
    for body in &poison {
        outside.send(&payments, REFUND, body);
    }

    let request = json!({"id": "tip-1"});
    outside.publish(&payments, REFUND, &request.to_string());
    outside.send(&payments, REFUND, &request);
    expect_refund_call(&outside, &payments, "tip-1");
    expect_refunded(&outside, &payments, "tip-1", "after refund.requested");

    outside.send(&payments, REFUND, &request);
    let about = "after refund.requested for a refunded payment";
    expect_refunded(&outside, &payments, "tip-1", about);
    outside.expect_dead_letters(&payments, &poison);
}

#[test]
fn a_payment_is_refunded_once_whatever_the_provider_does() {
    let (outside, database) = (Outside::start(), Database::create());
    let instance = |name| outside.payments(&database).name(name);
    let [payments, _other] =
        Launch::start_together([instance("payments A"), instance("payments B")]);
    let provider = &outside.provider;
    let mut cases = vec![(
        "delayed".to_string(),
        "after a delayed refund without a webhook".to_string(),
    )];
    provider.fail_once(Operation::Refund, "delayed", Fault::Processing);
    // A lookup gets a sample of the faults, because each case needs a payment of its own.
    for (operation, call, step) in [
        (Operation::Refund, "POST /v1/refunds", 1),
        (Operation::Lookup, "GET /v1/refunds/ID", 6),
    ] {
        for (fault, cause) in Fault::UNKNOWN_OUTCOMES.into_iter().step_by(step) {
            let id = format!("tip-{}", cases.len());
            if operation == Operation::Lookup {
                provider.fail_once(Operation::Refund, &id, Fault::Processing);
            }
            provider.fail_once(operation, &id, fault);
            cases.push((id, format!("after {call} got {cause}")));
        }
    }
    cases.push(("outage".into(), "after 12 failed calls".into()));
    provider.script(
        |it| match (it.operation, it.reference.as_str(), it.number) {
            (Operation::Refund, "outage", ..=12) => {
                Fault::ErrorBefore([400, 404, 409, 500][it.number % 4])
            }
            _ => Fault::None,
        },
    );
    let ids = Vec::from_iter(cases.iter().map(|it| it.0.as_str()));
    for id in &ids {
        outside.publish(
            &payments,
            REQUESTED,
            &tip_requested(id, "pm_ok").to_string(),
        );
    }
    for id in &ids {
        outside.expect_payment(&payments, id, "succeeded", "after tip.requested");
    }

    for id in &ids {
        outside.publish(&payments, REFUND, &json!({"id": id}).to_string());
        outside.send(&payments, REFUND, json!({"id": id}));
    }
    expect_refund_call(&outside, &payments, "delayed");
    // A second call shows that the service has handled the response to the first.
    eventually(|| {
        expect_not_refunded_yet(&outside, &payments, "delayed");
        let mut calls = outside.provider.attempts();
        calls.retain(|it| it.reference == "delayed" && it.operation != Operation::Charge);
        calls.get(1).map(drop)
    });
    for id in &ids {
        expect_refund_call(&outside, &payments, id);
        provider.settle(id);
    }
    for (id, about) in &cases {
        expect_refunded(&outside, &payments, id, about);
        provider.release(id);
        outside.expect_booked(&payments, id, Kind::Refund, 1, about);
    }
    expect_reversed(&outside, &payments, &ids, "after a refund");
    outside.expect_dead_letters(&payments, &[]);
}

#[test]
fn a_refund_survives_faults_and_reverses_the_original_entries() {
    let (outside, database) = (Outside::start(), Database::create());
    let proxy = postgres::Proxy::start(&database.url());
    let payments = outside
        .payments(&database)
        .env("DATABASE_URL", proxy.url())
        .start();
    sweep(&proxy, |round| {
        let id = round.name("swept");
        pay(&outside, &payments, &id);
        let ((), about) = round.cut(&payments, || {
            outside.send(&payments, REFUND, json!({"id": id}))
        });
        outside.expect_dead_letters(&payments, &[]);
        expect_refunded(&outside, &payments, &id, about);
        payments.checkpoint();
    });

    pay(&outside, &payments, "tip-1");
    let read = || json!(balance(&payments, "alice"));
    expect_balance(&payments, read, 475, "after a tip");
    let payout = put_payout(&payments, "out-1", "alice", 400);
    payout.send().expect_status(201);

    outside.provider.always(Fault::HoldAfter);
    outside.publish(&payments, REFUND, r#"{"id": "tip-1"}"#);
    expect_refund_call(&outside, &payments, "tip-1");
    outside.fault(
        &payments,
        "kills the service, and restarts it with another fee",
    );
    payments.signal(Signal::Kill);
    outside.provider.always(Fault::None);
    payments.restart_with(outside.payments(&database).env("PLATFORM_FEE_BPS", "2000"));
    let about = "after a kill during the refund and a change of the fee";
    expect_refunded(&outside, &payments, "tip-1", about);
    expect_reversed(&outside, &payments, &["tip-1"], about);

    outside.send(&payments, REFUND, json!({"id": "tip-1"}));
    outside.send(&payments, REQUESTED, tip_requested("tip-1", "pm_ok"));
    for webhook in outside.provider.take_webhooks().iter().rev() {
        outside.provider.send_webhook(webhook, payments.address());
    }
    let rebuild = internal(&payments, "POST", "/projections/rebuild");
    rebuild.send().expect_status(204);
    thread::sleep(QUIET);
    let about = "after late events and webhooks for a refunded payment";
    expect_refunded(&outside, &payments, "tip-1", about);
    expect_reversed(&outside, &payments, &["tip-1"], about);
    expect_balance(&payments, read, -400, "after a payout and a refund");
    let payout = put_payout(&payments, "out-2", "alice", 1).about("from a negative balance");
    payout.send().expect_error(422, "amount");
    outside.expect_dead_letters(&payments, &[]);
}

#[test]
fn a_webhook_completes_a_refund() {
    let (outside, database) = (Outside::start(), Database::create());
    let launch = outside.payments(&database).env("PAYMENTS_RETRY_MS", NEVER);
    let proxy = postgres::Proxy::start(&database.url());
    let payments = launch
        .env("PROVIDER_TIMEOUT_MS", NEVER)
        .env("DATABASE_URL", proxy.url())
        .start();
    pay(&outside, &payments, "tip-1");
    outside.provider.always(Fault::Processing);
    outside.publish(&payments, REFUND, r#"{"id": "tip-1"}"#);
    expect_refund_call(&outside, &payments, "tip-1");
    outside.provider.deliver_webhooks(payments.address());
    expect_not_refunded_yet(&outside, &payments, "tip-1");
    outside.provider.settle("tip-1");
    outside.provider.deliver_webhooks(payments.address());
    expect_refunded(
        &outside,
        &payments,
        "tip-1",
        "after the webhook refund.succeeded",
    );

    let provider = &outside.provider;
    provider.calm();
    let prepare = |id: &str| {
        payments.checkpoint();
        pay(&outside, &payments, id);
        provider.fail_once(Operation::Refund, id, Fault::Processing);
        outside.publish(&payments, REFUND, &json!({"id": id}).to_string());
        expect_refund_call(&outside, &payments, id);
        provider.settle(id);
        provider.transactions(Kind::Refund, id)[0].webhook()
    };
    let request = prepare("raced").request(&payments);
    race(block_writes(&database, "ledger."), vec![request; 2]);
    expect_reversed(
        &outside,
        &payments,
        &["raced"],
        "after two webhooks at once",
    );
    sweep(&proxy, |round| {
        let id = round.name("swept");
        let about = round.send_webhook(&payments, &prepare(&id));
        expect_refunded(&outside, &payments, &id, &about);
        expect_reversed(&outside, &payments, &[&id], &about);
    });
}

#[test]
fn a_tip_for_a_deleted_article_is_refunded() {
    let (outside, database) = (Outside::start(), Database::create());
    let payments = outside.payments(&database).start();
    let site = Site::start_with(|launch, _| {
        with_broker(launch, &outside.broker)
            .env("PAYMENTS_URL", format!("http://{}", payments.address()))
            .env("PAYMENTS_TIMEOUT_MS", NEVER)
            .env("SERVICE_TOKEN", SERVICE_TOKEN)
    });
    let worker = outside.worker(&site).start();
    let read = || {
        let response = site.api.get("/api/user/balance").by(&site.alice).send();
        response.expect_status(200).at("/balance").clone()
    };
    expect_balance(&site.api, read, 0, "before any tip");
    let (kept, returned) = (site.tip("pm_ok"), site.tip("pm_processing"));
    outside.expect_tip(&site, &worker, &kept, "succeeded", "with a valid tip");
    let charges = || outside.provider.transactions(Kind::Charge, &returned);
    eventually(|| {
        charges()
            .iter()
            .find(|it| it.status == Status::Processing)
            .map(drop)
    });

    site.delete_article(&site.slug);
    outside.provider.settle(&returned);
    let about = "after the article was deleted during the charge";
    outside.expect_payment(&payments, &returned, "refunded", about);
    outside.expect_tip(&site, &worker, &returned, "refunded", about);
    outside.expect_booked(&payments, &returned, Kind::Refund, 1, about);
    let tip = get_tip(&site.api, &site.bob, &returned).about(about).send();
    tip.expect_json("/tip/amount", 500)
        .expect_json("/tip/article", Value::Null);

    let about = "for a tip that succeeded before the deletion";
    outside.expect_tip(&site, &worker, &kept, "succeeded", about);
    outside.expect_booked(&payments, &kept, Kind::Refund, 0, about);
    expect_balance(&site.api, read, 475, "after two tips and a refund");
}

#[test]
fn the_balance_is_unavailable_without_the_payments_service() {
    let site = Site::start();
    let request = site.api.get("/api/user/balance");
    request
        .clone()
        .about("without a token")
        .send()
        .expect_status(401);
    let expect_503 = |about: &str| {
        let request = request.clone().by(&site.alice).about(about);
        request.send().expect_error(503, "payments");
    };
    expect_503("without PAYMENTS_URL");

    let payments = Fake::start("payments", |_| Reply::status(401));
    let launch = conduit_system::replica(&site.database, "API")
        .env("PAYMENTS_URL", payments.url(""))
        .env("PAYMENTS_TIMEOUT_MS", "250")
        .env("SERVICE_TOKEN", SERVICE_TOKEN);
    site.api.restart_with(launch);
    let account = |balance: i64| json!({"account": {"id": "alice", "balance": balance}});
    // This comes first, because a circuit breaker may stay open after the failures.
    for expected in [-400, 5_000_000_000] {
        payments.always(Reply::json(200, account(expected)));
        let about = format!("when the payments service reports a balance of {expected}");
        send_until_available(&request.clone().by(&site.alice).about(&about))
            .expect_status(200)
            .expect_json("/balance", expected);
    }
    payments.set_trickling(true);
    expect_503("while the payments service's body trickles in for longer than PAYMENTS_TIMEOUT_MS");
    payments.set_trickling(false);
    for (reply, behavior) in [
        (Reply::status(401), "responds with 401"),
        (Reply::Hold, "doesn't respond"),
        (Reply::StallBody, "never sends the body"),
        (Reply::status(404), "responds with 404"),
        (Reply::status(302), "responds with 302"),
        (Reply::json(500, account(0)), "responds with 500"),
        (Reply::json(200, json!({})), "responds without a balance"),
        (
            Reply::Respond(200, "<h1>Maintenance</h1>".into()),
            "responds with HTML",
        ),
        (Reply::Close, "closes the connection"),
    ] {
        payments.always(reply);
        expect_503(&format!("while the payments service {behavior}"));
    }
}

#[test]
#[ignore]
fn serve_until_stopped() {
    serve_with_broker(Layout::PrimaryOnly);
}
