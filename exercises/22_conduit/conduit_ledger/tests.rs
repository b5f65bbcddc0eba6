mod books;
mod schemas;

use std::thread;
use std::time::Instant;

use conduit_api::ExpectError;
use conduit_payments::blocked_writes::lock_tables;
use conduit_payments::payments_api::{Entry, balance, entries, internal, put_payout};
use conduit_payments::payments_harness::Harness;
use conduit_payments::processes::webhook_only_payments;
use conduit_payments::serve::{Layout, serve};
use conduit_payments::statement_sweep::{Sent, sweep};
use conduit_payments::timing::{QUIET, eventually};
use conduit_system::send_until_available;
use http_tests::{PATIENCE, Request, Service, Signal, concurrently, json, poll};

use crate::books::{Books, OVERLAP, join};
use crate::schemas::{Breakpoint, SLOW, Schema};

fn rebuild(service: &Service) -> Request<'_> {
    internal(service, "POST", "/projections/rebuild")
}

#[track_caller]
fn expect_token_required(request: Request<'_>) {
    let forged = request.clone().header("Authorization", "Bearer wrong");
    forged
        .about("with a wrong token")
        .send()
        .expect_error(401, "token");
    request
        .about("without a token")
        .send()
        .expect_error(401, "token");
}

#[test]
fn the_example_balances_to_zero() {
    let books = Books::start();
    let service = books.service();
    books.pay("tip-1", "alice", 1000, 50);
    books.pay("tip-2", "alice", 250, 13);
    let response = put_payout(service, "out-1", "alice", 1000).send();
    response
        .expect_status(201)
        .expect_json("/payout/id", "out-1")
        .expect_json("/payout/account", "alice")
        .expect_json("/payout/amount", 1000);
    books.expect_payout("out-1", "alice", 1000);
    let too_much = put_payout(service, "out-2", "alice", 1000).about("beyond the balance");
    too_much.send().expect_error(422, "amount");
    books.audit_account("alice", "after a payout");
    rebuild(service).send().expect_status(204);
    books.audit("after a rebuild");

    let history = [
        Entry::new("payment", "tip-1", 950),
        Entry::new("payment", "tip-2", 237),
        Entry::new("payout", "out-1", -1000),
    ];
    if eventually(|| (entries(service, "alice") == history).then_some(())).is_none() {
        service.fail("expected an account's entries to be listed oldest first");
    }
    let account = internal(service, "GET", "/accounts/alice").send();
    account
        .expect_status(200)
        .expect_json("/account/id", "alice");
    for account in ["nobody", "Alice", "al_ce", "ali"] {
        books.audit_account(account, "for an account without entries");
    }

    let mut history = history.to_vec();
    for number in 2..=101 {
        let id = format!("out-{number}");
        books.pay_out(&id, "alice", 1);
        history.push(Entry::new("payout", &id, -1));
    }
    books.pay("tip-0", "alice", 1000, 50);
    history.push(Entry::new("payment", "tip-0", 950));
    schemas::empty_projections(books.database());
    service.note("The test emptied the tables in projections.");
    rebuild(service).send().expect_status(204);
    books.audit("after a rebuild with more than 100 entries in one account");
    if entries(service, "alice") != history {
        service.fail("expected a long history to be listed oldest first");
    }
}

/// Makes payments at several fee rates, and takes Carol's balance beyond 32 bits.
fn pay_at_several_rates(books: &Books) {
    let Harness {
        service, launch, ..
    } = &books.harness;
    for (amount, fee) in [
        (1, 0),
        (9, 0),
        (10, 1),
        (29, 1),
        (50, 3),
        (99_999_989, 4_999_999),
    ] {
        books.pay(&format!("tip-{amount}"), "alice", amount, fee);
    }
    // In floating point, 100 × 0.145 is just below 14.5.
    for (rate, amount, fee) in [(1450, 100, 15), (10000, 70, 70), (0, 80, 0)] {
        service.restart_with(launch.clone().env("PLATFORM_FEE_BPS", rate.to_string()));
        let id = format!("rate-{rate}");
        books.pay(&id, "alice", amount, fee);
        // The rate must not change before the payment is recorded, even if Alice gets nothing.
        books.audit_account("system:provider", "after a payment");
    }
    for number in 1..=22 {
        let id = format!("large-{number}");
        books.harness.pay(&id, "carol", 99_999_999, "pm_ok");
        books.expect_payment(&id, "carol", 99_999_999, 0);
    }
    for account in ["carol", "system:provider"] {
        books.audit_account(account, "with a balance beyond 32 bits");
    }
}

#[test]
fn fees_are_rounded_half_up_and_never_change() {
    let books = Books::start();
    pay_at_several_rates(&books);
    books.audit("after a change of PLATFORM_FEE_BPS");

    for value in ["-1", "10001", "2.5"] {
        let launch = books.harness.launch.clone().env("PLATFORM_FEE_BPS", value);
        let about = format!("with PLATFORM_FEE_BPS={value}");
        launch.expect_config_error("PLATFORM_FEE_BPS", &about);
    }
}

#[test]
fn a_rebuild_keeps_old_fees_and_large_balances() {
    let books = Books::start();
    let service = books.service();
    pay_at_several_rates(&books);

    let too_large = put_payout(service, "out-1", "carol", 100_000_000);
    too_large
        .about("of 100,000,000")
        .send()
        .expect_error(422, "amount");
    books.pay_out("out-1", "carol", 1);
    schemas::empty_projections(books.database());
    rebuild(service).send().expect_status(204);
    books.audit("after a change of PLATFORM_FEE_BPS and a rebuild");
}

#[test]
fn a_payment_is_recorded_once_and_only_if_it_succeeds() {
    let books = Books::start();
    let (harness, other) = (&books.harness, books.harness.second_instance());
    harness.pay("declined", SLOW, 700, "pm_declined");
    harness.pay("pending", SLOW, 800, "pm_processing");
    harness.expect_settled("declined", "failed", "with a declined card");
    books.prepare("tip-1", SLOW);
    let report = |service| books.complete("tip-1", service);
    books.overlap(
        Schema::Ledger,
        || report(books.service()),
        || report(&other),
    );
    report(&other);
    harness.deliver_webhooks(&other);
    // Once a later payment has reached the projection, so has any duplicate.
    books.harness.pay("tip-2", "alice", 1000, "pm_ok");
    books.expect_payment("tip-2", "alice", 1000, 50);
    let about = "after duplicate webhooks, and a declined and a pending payment";
    books.audit_account("alice", about);
    books.audit(about);

    for (schema, [first, second]) in [
        (Schema::Ledger, ["tip-3", "tip-4"]),
        (Schema::Projections, ["tip-5", "tip-6"]),
    ] {
        books.prepare(first, SLOW);
        books.prepare(second, SLOW);
        books.overlap(
            schema,
            || books.complete(first, books.service()),
            || books.complete(second, &other),
        );
        books.audit("after two payments to one account at once");
    }
    books.prepare("tip-7", SLOW);
    books.overlap(
        Schema::Projections,
        || books.complete("tip-7", &other),
        || books.pay_out("out-1", SLOW, 100),
    );
    books.audit("after a payment and a payout at once");
}

#[test]
fn a_kill_does_not_separate_a_payment_from_its_entries() {
    let books = Books::start();
    let (service, provider) = (books.service(), &books.harness.provider);
    for (id, schema) in [("tip-1", Schema::Ledger), ("tip-2", Schema::Projections)] {
        books.prepare(id, SLOW);
        let mut breakpoint = Breakpoint::set(books.database(), schema);
        provider.settle(id);
        if let Schema::Ledger = schema {
            books.expect_pause(&mut breakpoint);
        }
        let about = if breakpoint.wait(PATIENCE) {
            format!("after a kill during a write to {}", schema.name())
        } else {
            "after a kill".into()
        };
        service.signal(Signal::Kill);
        breakpoint.terminate_paused();
        service.restart();
        books.harness.expect_settled(id, "succeeded", &about);
        books.audit(&about);
    }
}

#[test]
fn a_lost_database_connection_never_falsifies_the_books() {
    let (proxy, harness) = Harness::start_proxied(webhook_only_payments);
    let books = Books::watch(harness);
    let service = books.service();
    sweep(&proxy, |round| {
        let id = round.name("tip");
        books.prepare(&id, "alice");
        books.audit_account(
            "alice",
            &round.send_webhook(service, &books.harness.settle(&id)),
        );
    });
    sweep(&proxy, |round| {
        let id = round.name("out");
        let request = put_payout(service, &id, "alice", 10);
        let sent = round.send(service, "PUT /payouts/ID", request, &[201, 200]);
        books.expect_payout(&id, "alice", 10);
        books.audit_account(
            "alice",
            &format!("when a payout was acknowledged {}", sent.about),
        );
    });

    let payout = |id, amount| put_payout(service, id, "alice", amount);
    let get = |path| internal(service, "GET", path);
    for (route, request, status, pointer) in [
        ("a repeated payout", payout("out-1", 10), 200, "/payout"),
        (
            "a payout with a used ID",
            payout("out-1", 11),
            409,
            "/errors",
        ),
        (
            "a payout beyond the balance",
            payout("large", 999_999),
            422,
            "/errors",
        ),
        (
            "GET /accounts/ID",
            get("/accounts/alice"),
            200,
            "/account/balance",
        ),
        (
            "GET /accounts/ID/entries",
            get("/accounts/alice/entries"),
            200,
            "/entries",
        ),
    ] {
        let usual = send_until_available(&request).expect_status(status);
        sweep(&proxy, |round| {
            let Sent {
                response, about, ..
            } = round.send(service, route, request.clone(), &[status]);
            let is_usual = response.at(pointer) == usual.at(pointer);
            response.expect(is_usual, &format!("expected 503 or the usual body {about}"));
        });
    }
    books.audit("after lost database connections");

    let right = balance(service, "alice");
    sweep(&proxy, |round| {
        schemas::corrupt_projections(books.database(), right, right + 1);
        service.note("The test added 1 to Alice's balance in projections.");
        // The fault also lasts through a rebuild in the background.
        let (response, about) = round.cut(service, || {
            let response = send_until_available(&rebuild(service));
            eventually(|| {
                (response.status() != 204 || balance(service, "alice") == right).then_some(())
            });
            response
        });
        response.expect_status(204);
        books.audit_account("alice", &format!("when a rebuild was acknowledged {about}"));
    });
}

#[test]
fn a_transaction_that_commits_late_is_not_skipped() {
    let books = Books::start();
    let (service, other) = (books.service(), books.harness.second_instance());
    books.pay("tip-1", SLOW, 1000, 50);
    books.pay("tip-2", "alice", 1000, 50);
    service.note("The test delayed the commit of the next payout until after the one after it.");
    books.overlap(
        Schema::Ledger,
        || books.pay_out("out-1", SLOW, 100),
        || {
            let payout = put_payout(&other, "out-2", "alice", 200);
            payout.send().expect_status(201);
            // A projection may also wait for the earlier transaction.
            let start = Instant::now();
            eventually(|| {
                (balance(&other, "alice") == 750 || start.elapsed() > OVERLAP).then_some(())
            });
        },
    );
    books.expect_payout("out-2", "alice", 200);
    books.audit("after two transactions committed out of order");
}

#[test]
fn a_payout_is_validated_and_idempotent() {
    let books = Books::start();
    let service = books.service();
    let payout = json!({"payout": {"account": "alice", "amount": 1}});
    for request in [
        service.put("/payouts/out-1").json(payout),
        service.get("/accounts/alice"),
        service.get("/accounts/alice/entries"),
    ] {
        expect_token_required(request);
    }
    books.pay("tip-1", "alice", 1000, 50);
    books.pay("tip-2", "carol", 1000, 50);
    for (id, account, amount, key, about) in [
        ("out.1", "alice", 1, "id", "with an invalid ID"),
        (
            "out-1",
            "system:fees",
            1,
            "account",
            "from a system account",
        ),
        ("out-1", "alice", 0, "amount", "of 0"),
        ("out-1", "alice", -5, "amount", "of a negative amount"),
        ("out-1", "alice", 951, "amount", "of one cent too much"),
        ("out-1", "nobody", 1, "amount", "from an empty account"),
    ] {
        let request = put_payout(service, id, account, amount).about(about);
        request.send().expect_error(422, key);
    }
    for amount in [json!(1.5), json!("1"), json!(true), json!(null)] {
        let body = json!({"payout": {"account": "alice", "amount": amount}});
        let request = internal(service, "PUT", "/payouts/out-1").json(body);
        request
            .about(&format!("of {amount}"))
            .send()
            .expect_error(422, "amount");
    }

    books.pay_out("out-1", "alice", 950);
    let repeated = put_payout(service, "out-1", "alice", 950)
        .about("again")
        .send();
    repeated
        .expect_status(200)
        .expect_json("/payout/amount", 950);
    for (account, amount) in [("alice", 949), ("carol", 950)] {
        let changed = put_payout(service, "out-1", account, amount).about("with other fields");
        changed.send().expect_error(409, "id");
    }
    books.pay_out("tip-2", "carol", 300);
    books.pay("out-1", "carol", 1000, 50);
    books.audit("after rejected and repeated payouts");
}

#[test]
fn concurrent_payouts_never_overdraw() {
    let books = Books::start();
    let instances = [books.service(), &books.harness.second_instance()];
    let send = |index: usize, id: &str, account, amount| {
        put_payout(instances[index % 2], id, account, amount).send()
    };
    books.pay("tip-0", "alice", 1000, 50);
    for (schema, ids, account, status, about) in [
        (
            Schema::Ledger,
            ["a", "b"],
            SLOW,
            422,
            "two payouts that the balance covers only singly",
        ),
        (
            Schema::Projections,
            ["c", "d"],
            SLOW,
            422,
            "two payouts while the projection is behind",
        ),
        (
            Schema::Ledger,
            ["e", "e"],
            SLOW,
            200,
            "one payout sent twice at once",
        ),
        (
            Schema::Ledger,
            ["f", "f"],
            "alice",
            409,
            "one ID used for two accounts at once",
        ),
    ] {
        books.pay(&format!("tip-{}", ids[0]), SLOW, 1000, 50);
        let (first, second) = books.overlap(
            schema,
            || send(0, ids[0], SLOW, 950),
            || send(1, ids[1], account, 950),
        );
        let mut expected = [201, status];
        expected.sort_unstable();
        books.expect_outcomes(&[first, second], &expected, &format!("with {about}"));
    }

    books.pay("tip-1", "carol", 1000, 50);
    let responses = concurrently(8, |index| {
        send(index, &format!("out-{index}"), "carol", 190)
    });
    let expected = [201, 201, 201, 201, 201, 422, 422, 422];
    books.expect_outcomes(&responses, &expected, "with 8 payouts of 190 from 950");
    books.audit("after concurrent payouts");
}

#[test]
fn a_balance_is_read_from_the_projection() {
    let books = Books::start();
    books.pay("tip-1", "alice", 1000, 50);
    let mut tables = books.database().tables();
    tables.retain(|table| !Schema::Projections.contains(table));
    let _locks = lock_tables(books.database(), &tables, "ACCESS EXCLUSIVE");
    let service = books.service();
    service.note("The test locked every table outside the schema projections.");
    match internal(service, "GET", "/accounts/alice").attempt() {
        Ok(response) => drop(
            response
                .expect_status(200)
                .expect_json("/account/balance", 950),
        ),
        Err(_) => service.fail("GET /accounts/ID waits for a table outside the schema projections"),
    }
}

#[test]
fn a_rebuild_requires_the_service_token() {
    let books = Books::start();
    expect_token_required(books.service().post("/projections/rebuild"));
}

#[test]
fn a_rebuild_needs_only_the_ledger() {
    let books = Books::start();
    let (service, database) = (books.service(), books.database());
    books.pay("old-tip-1", "alice", 1000, 50);
    books.pay("old-tip-2", "carol", 3000, 150);
    books.pay_out("old-out-1", "alice", 173);
    books.audit_account("alice", "after a payout");

    schemas::corrupt_projections(database, 777, 778);
    service.note("The test changed Alice's balance in projections from 777 to 778.");
    if schemas::copy_projected_account(database, "carol", "stray") {
        service.note("The test copied Carol's rows in projections to the account `stray`.");
    }
    rebuild(service).send().expect_status(204);
    books.audit_account(
        "alice",
        "after a rebuild of a projection with a wrong balance",
    );
    books.audit_account("stray", "after a rebuild of a projection with a stray row");

    schemas::delete_elsewhere(database, "old-tip");
    schemas::empty_projections(database);
    service.note("The test deleted the payments, and emptied the tables in projections.");
    rebuild(service).send().expect_status(204);
    books.audit("after a rebuild from the ledger alone");

    let repeated = put_payout(service, "old-out-1", "alice", 173).about("again after a rebuild");
    repeated.send().expect_status(200);
    books.pay_out("out-2", "alice", 777);
    books.pay("tip-3", "carol", 1000, 50);
    books.audit("after writes that followed a rebuild");
}

#[test]
fn writes_during_a_rebuild_are_counted_once() {
    let books = Books::start();
    let (harness, service) = (&books.harness, books.service());
    books.pay("tip-1", SLOW, 1000, 50);
    books.pay("tip-2", "alice", 1000, 50);
    let rebuild = || rebuild(service).send().expect_status(204);

    let about = "after a payment during a rebuild";
    books.overlap(Schema::Projections, rebuild, || {
        harness.pay("tip-3", "carol", 1000, "pm_ok");
        harness.expect_settled("tip-3", "succeeded", about);
    });
    books.expect_payment("tip-3", "carol", 1000, 50);
    books.audit(about);

    let payout = || books.pay_out("out-1", SLOW, 100);
    books.overlap(Schema::Ledger, payout, || {
        rebuild();
        // The rebuild may run in the background.
        thread::sleep(QUIET);
    });
    books.audit("after a rebuild that began before a payout had committed");

    thread::scope(|scope| {
        let mut breakpoint = Breakpoint::set(books.database(), Schema::Projections);
        let payout = scope.spawn(|| books.pay_out("out-2", SLOW, 100));
        breakpoint.wait(OVERLAP);
        let (blocked, rebuild) = (breakpoint.blocked(), scope.spawn(rebuild));
        poll(OVERLAP, || (breakpoint.blocked() > blocked).then_some(()));
        drop(breakpoint);
        join(payout);
        join(rebuild);
    });
    // This payout queues up behind the rebuild, so the audit doesn't finish before the rebuild has.
    books.pay_out("out-3", SLOW, 100);
    books.audit("after a rebuild that began while a balance was being updated");

    books.overlap(Schema::Projections, rebuild, rebuild);
    books.audit("after two rebuilds at once");

    let payout = |index| put_payout(service, &format!("out-4{index}"), "alice", 600).send();
    let (_, responses) = books.overlap(Schema::Projections, rebuild, || concurrently(2, payout));
    let about = "with two payouts of 600 from 950 during a rebuild";
    books.expect_outcomes(&responses, &[201, 422], about);
    books.audit(about);
}

#[test]
fn a_rebuild_survives_a_kill() {
    let books = Books::start();
    let service = books.service();
    books.pay("tip-1", "alice", 1000, 50);
    books.pay("tip-2", SLOW, 1000, 50);
    books.pay_out("out-1", "alice", 100);
    books.audit_account("alice", "after a payout");
    let kill_during_a_rebuild = || {
        let mut breakpoint = Breakpoint::set(books.database(), Schema::Projections);
        let response = thread::scope(|scope| {
            let request = scope.spawn(|| rebuild(service).attempt());
            breakpoint.wait(OVERLAP);
            service.signal(Signal::Kill);
            join(request).ok()
        });
        breakpoint.terminate_paused();
        service.restart();
        response.is_some_and(|response| response.status() == 204)
    };
    kill_during_a_rebuild();
    books.audit("after a request for a rebuild and a kill");

    schemas::corrupt_projections(books.database(), 850, 851);
    service.note("The test changed Alice's balance in projections from 850 to 851.");
    if !kill_during_a_rebuild() {
        rebuild(service).send().expect_status(204);
    }
    books.audit("after a kill and a rebuild that was acknowledged with 204");
    books.pay("tip-3", SLOW, 1000, 50);
}

#[test]
#[ignore]
fn serve_until_stopped() {
    serve(Layout::PrimaryOnly, &[]);
}
