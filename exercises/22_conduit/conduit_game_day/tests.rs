mod audit;
mod clients;
mod cluster;
mod faults;
mod game_day;
mod history;
mod plan;
mod shop;

use std::panic::resume_unwind;
use std::thread;

use conduit_api::ExpectError;
use conduit_payments::blocked_writes::{block_writes, race};
use conduit_payments::payments_api::{Entry, entries, internal, put_payout};
use conduit_payments::payments_harness::Harness;
use conduit_payments::processes::{impatient_payments, payments, with_broker};
use conduit_payments::provider::{Fault, Kind, Operation, Status};
use conduit_payments::serve::{Layout, serve_with_broker};
use conduit_payments::statement_sweep::{Sent, sweep, sweep_repeats};
use conduit_payments::timing::eventually;
use fault_injection::fake::{Fake, Reply};
use http_tests::{Request, Response, Service, Value, json};
use rabbitmq_tests::Broker;

use crate::shop::Shop;

fn reconciliation(service: &Service) -> Request<'_> {
    internal(service, "POST", "/reconciliations")
}

/// Checks a report. Each discrepancy is a reference and a kind.
#[track_caller]
fn expect_report(response: &Response, repaired: &[&str], discrepancies: &[(&str, &str)]) {
    let text = |value: &Value| value.as_str().unwrap_or("?").to_string();
    let describe = |it: &Value| format!("{} for {}", text(&it["kind"]), text(&it["reference"]));
    response.expect_status(200);
    let compare = |field: &str, mut actual: Vec<String>, expected: Vec<String>| {
        actual.sort();
        for item in &expected {
            match actual.iter().position(|it| it == item) {
                Some(index) => drop(actual.remove(index)),
                None => response.fail(&format!("expected {field} to include {item}")),
            }
        }
        if let Some(item) = actual.first() {
            response.fail(&format!("expected {field} not to include {item}"));
        }
    };
    let actual = response.array("/discrepancies").iter().map(describe);
    let expected = discrepancies
        .iter()
        .map(|(id, kind)| format!("{kind} for {id}"));
    compare("discrepancies", actual.collect(), expected.collect());
    let actual = response.array("/repaired").iter().map(text);
    compare(
        "repaired",
        actual.collect(),
        repaired.iter().map(|id| id.to_string()).collect(),
    );
}

#[track_caller]
fn expect_acknowledged(response: &Response) {
    response.expect(
        (200..300).contains(&response.status()),
        "expected a 2xx status",
    );
}

#[test]
fn the_example_repairs_one_payment_and_reports_another() {
    let shop = Shop::start(payments);
    let Shop { service, .. } = &shop;
    shop.record("tip-1", 700, "pm_chargeback");
    shop.record("tip-2", 1000, "pm_double_charge");
    shop.expect_balance("alice", 1615, "before the reconciliation");
    let discrepancies = [("tip-2", "extra_charge")];
    expect_report(&reconciliation(service).send(), &["tip-1"], &discrepancies);
    shop.expect_balance("alice", 950, "after the reconciliation");
    expect_report(
        &reconciliation(service).about("again").send(),
        &[],
        &discrepancies,
    );
}

#[test]
fn a_chargeback_webhook_reverses_the_original_entries() {
    let shop = Shop::start(payments);
    let Shop {
        service,
        provider,
        database,
    } = &shop;
    shop.pay(&["tip-1"]);
    shop.expect_balance("alice", 950, "after a payment");
    put_payout(service, "out-1", "alice", 900)
        .send()
        .expect_status(201);
    service.restart_with(payments(database, provider).env("PLATFORM_FEE_BPS", "2000"));

    let webhook = shop.insert(Kind::Chargeback, "tip-1", 1000).webhook();
    webhook
        .unsigned(service)
        .about("without a signature")
        .send()
        .expect_error(401, "signature");
    for _ in 0..2 {
        expect_acknowledged(&webhook.request(service).send());
    }
    let about = "after a chargeback";
    for (account, expected, reversal) in [
        ("alice", -900, -950),
        ("system:fees", 0, -50),
        ("system:provider", 0, 1000),
    ] {
        shop.expect_balance(account, expected, about);
        let entry = Entry::new("chargeback", "tip-1", reversal);
        if eventually(|| entries(service, account).contains(&entry).then_some(())).is_none() {
            service.fail(&format!(
                "{about}: expected a chargeback entry of {reversal} in {account}"
            ));
        }
    }
    shop.wait_for("tip-1", "succeeded");
    let second = shop.insert(Kind::Chargeback, "tip-1", 1000).webhook();
    expect_acknowledged(&second.request(service).send());
    shop.expect_chargebacks(&["tip-1"], "after three webhooks");
}

#[test]
fn a_reconciliation_repairs_only_a_missed_chargeback() {
    let shop = Shop::start(payments);
    let Shop {
        service, provider, ..
    } = &shop;
    for request in [
        service.post("/reconciliations"),
        service
            .post("/reconciliations")
            .header("Authorization", "Bearer wrong"),
    ] {
        request
            .about("without the service token")
            .send()
            .expect_error(401, "token");
    }
    expect_report(
        &reconciliation(service).about("without payments").send(),
        &[],
        &[],
    );

    shop.pay(&["reported", "missed", "fine"]);
    shop.expect_balance("alice", 3 * 950, "after three payments");
    let webhook = shop.insert(Kind::Chargeback, "reported", 1000).webhook();
    expect_acknowledged(&webhook.request(service).send());
    shop.expect_balance("alice", 2 * 950, "after a chargeback");
    shop.insert_as(Status::Failed, Kind::Chargeback, "fine", 1000);
    shop.insert(Kind::Chargeback, "missed", 1000);

    provider.set_page_size(2);
    let request = reconciliation(service).about("when the list has three pages");
    expect_report(&request.send(), &["missed"], &[]);
    expect_report(&reconciliation(service).about("again").send(), &[], &[]);
    shop.expect_chargebacks(&["missed", "reported"], "after two reconciliations");
}

#[test]
fn a_webhook_that_does_not_match_is_left_to_the_reconciliation() {
    let shop = Shop::start(payments);
    let Shop {
        service, provider, ..
    } = &shop;
    shop.pay(&["partial"]);
    shop.record("declined", 1000, "pm_declined");
    shop.wait_for("declined", "failed");
    for (reference, amount) in [
        ("partial", 400),
        ("partial", 1001),
        ("declined", 1000),
        ("stranger", 1000),
    ] {
        let webhook = shop.insert(Kind::Chargeback, reference, amount).webhook();
        expect_acknowledged(&webhook.request(service).send());
    }
    shop.remove(Kind::Chargeback, "declined");

    // This chargeback overtakes the news that its charge has succeeded.
    provider.always(Fault::ErrorAfter(500));
    shop.record("early", 1000, "pm_ok");
    eventually(|| provider.transactions(Kind::Charge, "early").pop());
    let webhook = shop.insert(Kind::Chargeback, "early", 1000).webhook();
    expect_acknowledged(&webhook.request(service).send());
    provider.calm();
    shop.wait_for("early", "succeeded");

    let discrepancies = [("partial", "wrong_amount"), ("stranger", "unknown_payment")];
    let response = reconciliation(service).send().expect_status(200);
    // A service that stores its webhooks may have processed that one after the charge.
    let is_repair = !response.array("/repaired").is_empty();
    expect_report(
        &response,
        if is_repair { &["early"] } else { &[] },
        &discrepancies,
    );
    shop.expect_chargebacks(&["early"], "after webhooks that don't match their payments");
}

#[test]
fn every_kind_of_discrepancy_is_reported_and_not_repaired() {
    let broker = Broker::start();
    let shop = Shop::start(|database, provider| with_broker(payments(database, provider), &broker));
    let Shop {
        service, provider, ..
    } = &shop;
    provider.set_page_size(1);
    let refunded = [
        "refunded",
        "no-refund",
        "two-refunds",
        "short-refund",
        "both",
        "disputed-instead",
    ];
    shop.pay(&refunded);
    refunded
        .iter()
        .for_each(|id| shop.request_refund(&broker, id));
    shop.pay(&[
        "fine",
        "no-charge",
        "twice",
        "short",
        "by-hand",
        "two-disputes",
        "disputed",
        "excess",
        "only-refund",
        "partial-refund",
    ]);
    for id in ["declined", "charged-anyway"] {
        shop.record(id, 1000, "pm_declined");
        shop.wait_for(id, "failed");
    }
    refunded.iter().for_each(|id| shop.wait_for(id, "refunded"));

    shop.insert_as(Status::Failed, Kind::Charge, "fine", 5);
    shop.insert_as(Status::Processing, Kind::Refund, "fine", 1000);
    shop.insert_as(Status::Failed, Kind::Chargeback, "fine", 1000);
    shop.insert_as(Status::Processing, Kind::Chargeback, "fine", 1000);
    shop.insert_as(Status::Failed, Kind::Charge, "never-paid", 1000);
    shop.insert(Kind::Charge, "stranger", 1000);
    shop.insert(Kind::Refund, "stranger", 1000);
    shop.insert(Kind::Charge, "charged-anyway", 1000);
    shop.insert(Kind::Charge, "twice", 999);
    shop.insert(Kind::Chargeback, "twice", 1000);
    shop.remove(Kind::Charge, "no-charge");
    shop.remove(Kind::Charge, "short");
    shop.insert(Kind::Charge, "short", 999);
    shop.insert(Kind::Refund, "by-hand", 1000);
    shop.insert(Kind::Refund, "two-refunds", 1000);
    shop.remove(Kind::Refund, "no-refund");
    shop.remove(Kind::Refund, "short-refund");
    shop.insert(Kind::Refund, "short-refund", 999);
    shop.insert(Kind::Chargeback, "two-disputes", 1000);
    shop.insert(Kind::Chargeback, "two-disputes", 1000);
    shop.insert(Kind::Chargeback, "disputed", 1000);
    shop.remove(Kind::Charge, "excess");
    shop.insert(Kind::Charge, "excess", (1 << 32) + 1000);
    shop.insert(Kind::Refund, "only-refund", 999);
    shop.remove(Kind::Charge, "only-refund");
    shop.insert(Kind::Refund, "partial-refund", 400);
    shop.remove(Kind::Refund, "disputed-instead");
    for _ in 0..2 {
        shop.insert(Kind::Chargeback, "disputed-instead", 1000);
    }
    shop.insert(Kind::Refund, "FINE", 1000);
    let webhook = shop.insert(Kind::Chargeback, "both", 1000).webhook();
    expect_acknowledged(&webhook.request(service).send());

    let discrepancies = [
        ("stranger", "unknown_payment"),
        ("charged-anyway", "extra_charge"),
        ("twice", "extra_charge"),
        ("no-charge", "missing_charge"),
        ("short", "wrong_amount"),
        ("short-refund", "wrong_amount"),
        ("by-hand", "extra_refund"),
        ("two-refunds", "extra_refund"),
        ("no-refund", "missing_refund"),
        ("two-disputes", "double_reversal"),
        ("both", "double_reversal"),
        ("excess", "wrong_amount"),
        ("only-refund", "missing_charge"),
        ("partial-refund", "wrong_amount"),
        ("disputed-instead", "missing_refund"),
        ("FINE", "unknown_payment"),
    ];
    let books = provider.books();
    expect_report(
        &reconciliation(service).send(),
        &["disputed"],
        &discrepancies,
    );
    expect_report(
        &reconciliation(service).about("again").send(),
        &[],
        &discrepancies,
    );
    shop.expect_chargebacks(&["disputed"], "after a reconciliation");
    // Ten of the seventeen payments that succeeded are still credited.
    shop.expect_balance("alice", 10 * 950, "after a reconciliation");
    let mut later = provider.books();
    later.retain(|it| it.reference != "last");
    if later != books {
        service.fail("expected a reconciliation to change nothing at the provider");
    }

    shop.insert(Kind::Chargeback, "disputed", 1000);
    let discrepancies = [&discrepancies[..], &[("disputed", "double_reversal")]].concat();
    let request = reconciliation(service).about("after a repaired payment's second chargeback");
    expect_report(&request.send(), &[], &discrepancies);
}

#[test]
fn concurrent_reconciliations_and_webhooks_reverse_a_payment_once() {
    let shop = Shop::start(payments);
    let Shop {
        service,
        provider,
        database,
    } = &shop;
    let other = payments(database, provider).name("payments B").start();
    shop.pay(&["tip-1"]);
    shop.expect_balance("alice", 950, "after a payment");
    let webhook = shop.insert(Kind::Chargeback, "tip-1", 1000).webhook();

    service.note("The test delayed all writes to the ledger, and sent these at the same time:");
    let requests = vec![
        webhook.request(&other),
        reconciliation(service),
        reconciliation(&other),
    ];
    let responses = race(block_writes(database, "ledger."), requests);
    // Which of them loses the race is a matter of chance, so they share one message.
    if responses
        .iter()
        .any(|it| !(200..300).contains(&it.status()))
    {
        let statuses: Vec<_> = responses.iter().map(Response::status).collect();
        print!(
            "{}",
            http_tests::section("Statuses:", &[format!("{statuses:?}")])
        );
        other.fail("expected two reconciliations and a webhook to succeed at the same time");
    }
    let count = |response: &Response| response.expect_status(200).array("/repaired").len();
    let repairs = count(&responses[1]) + count(&responses[2]);
    shop.expect_chargebacks(
        &["tip-1"],
        "after two reconciliations and a webhook at once",
    );
    if repairs > 1 {
        service.fail("expected only one of two concurrent reconciliations to report the repair");
    }
}

#[test]
fn timing_differences_are_not_discrepancies() {
    let broker = Broker::start();
    let shop = Shop::start(|database, provider| with_broker(payments(database, provider), &broker));
    let Shop {
        service, provider, ..
    } = &shop;
    shop.pay(&["twice", "unconfirmed-refund"]);
    shop.insert(Kind::Charge, "twice", 1000);
    // The list is made either when the call arrives or when it is released.
    for (hold, suffix) in [(Fault::HoldAfter, "1"), (Fault::HoldBefore, "2")] {
        let [slow, new, refunded] = ["slow", "new", "refunded"].map(|id| format!("{id}-{suffix}"));
        let mut hold = Some(hold);
        provider.script(move |attempt| match attempt.operation {
            Operation::List => hold.take().unwrap_or(Fault::None),
            _ if attempt.reference.starts_with("unconfirmed") => Fault::ErrorAfter(500),
            _ => Fault::None,
        });
        if suffix == "1" {
            service.note("The provider made the unconfirmed charge and refund, but responded 500.");
            shop.record("unconfirmed-charge", 1000, "pm_ok");
            shop.request_refund(&broker, "unconfirmed-refund");
            eventually(|| {
                provider
                    .transactions(Kind::Charge, "unconfirmed-charge")
                    .pop()
            });
            eventually(|| {
                provider
                    .transactions(Kind::Refund, "unconfirmed-refund")
                    .pop()
            });
        }
        shop.record(&slow, 1000, "pm_processing");
        shop.pay(&[&refunded]);
        eventually(|| provider.transactions(Kind::Charge, &slow).pop());

        let calls = provider.attempts().len();
        let is_listing = || {
            provider.attempts()[calls..]
                .iter()
                .any(|it| it.operation == Operation::List)
        };
        let response = thread::scope(|scope| {
            let request = || {
                reconciliation(service)
                    .about("while payments were settling")
                    .attempt()
            };
            let run = scope.spawn(request);
            eventually(|| (is_listing() || run.is_finished()).then_some(()));
            service.note("The provider delayed its list until the following had happened.");
            provider.settle(&slow);
            shop.request_refund(&broker, &refunded);
            shop.pay(&[&new]);
            shop.wait_for(&slow, "succeeded");
            shop.wait_for(&refunded, "refunded");
            provider.release("");
            run.join().unwrap_or_else(|panic| resume_unwind(panic))
        });
        let Ok(response) = response else {
            service.fail("expected a response to a reconciliation whose list was delayed");
        };
        expect_report(&response, &[], &[("twice", "extra_charge")]);
    }

    let webhook = shop
        .insert(Kind::Chargeback, "unconfirmed-refund", 1000)
        .webhook();
    let request = reconciliation(service).about("with a chargeback during a refund");
    expect_report(&request.send(), &[], &[("twice", "extra_charge")]);
    expect_acknowledged(&webhook.request(service).send());
    provider.calm();
    shop.wait_for("unconfirmed-refund", "refunded");
    shop.wait_for("unconfirmed-charge", "succeeded");
    // Three of the nine payments have been reversed.
    shop.expect_balance("alice", 6 * 950, "after a chargeback during a refund");
}

#[test]
fn an_incomplete_list_is_an_error() {
    let shop = Shop::start(impatient_payments);
    let Shop {
        service, provider, ..
    } = &shop;
    shop.pay(&["tip-1", "tip-2"]);
    // On the first page, tip-1 has a chargeback that looks safe to repair.
    provider.set_page_size(3);
    shop.insert(Kind::Chargeback, "tip-1", 1000);
    shop.insert(Kind::Refund, "tip-1", 1000);
    shop.insert(Kind::Chargeback, "tip-2", 1000);
    for (page, is_later) in [("second", true), ("first", false)] {
        for (fault, problem) in [
            (Fault::ErrorBefore(503), "is a 503"),
            (Fault::ErrorBefore(429), "is a 429"),
            (Fault::ErrorBefore(404), "is a 404"),
            (Fault::Misreport(206, "partial"), "is a 206"),
            (Fault::Misreport(500, "error"), "is a 500 with data"),
            (Fault::ErrorBefore(200), "has neither data nor hasMore"),
            (Fault::GarbleAfter, "isn't JSON"),
            (Fault::CloseBefore, "has a broken connection"),
            (Fault::StallAfter, "has a body that never arrives"),
        ] {
            provider.script(move |attempt| {
                let is_hit = attempt.call.path().contains("startingAfter=cb_") == is_later;
                if is_hit { fault } else { Fault::None }
            });
            let request = reconciliation(service).about(&format!("when the {page} page {problem}"));
            request.send().expect_error(502, "provider");
        }
    }
    provider.calm();
    // On a busy machine, a healthy provider can also miss the short timeout.
    let attempt = || {
        reconciliation(service)
            .about("once the provider is back")
            .send()
    };
    let response = eventually(|| Some(attempt()).filter(|it| it.status() != 502));
    expect_report(
        &response.unwrap_or_else(attempt),
        &["tip-2"],
        &[("tip-1", "extra_refund")],
    );
    shop.expect_chargebacks(&["tip-2"], "after reconciliations with an incomplete list");

    let malformed = Fake::start("provider", |_| Reply::Close);
    let launch = impatient_payments(&shop.database, provider);
    service.restart_with(launch.env("PROVIDER_URL", malformed.url("")));
    for (page, about) in [
        (
            json!({"data": [provider.books()[0].to_json()]}),
            "when a page lacks hasMore",
        ),
        (json!({"hasMore": false}), "when a page lacks data"),
    ] {
        malformed.always(Reply::json(200, page));
        reconciliation(service)
            .about(about)
            .send()
            .expect_error(502, "provider");
    }
    malformed.always(Reply::json(200, json!({"data": [], "hasMore": false})));
    malformed.set_trickling(true);
    reconciliation(service)
        .about("when a page trickles in for longer than PROVIDER_TIMEOUT_MS")
        .send()
        .expect_error(502, "provider");
}

#[test]
fn a_lost_database_connection_never_hides_a_chargeback() {
    let (proxy, harness) = Harness::start_proxied(payments);
    let shop = Shop::new(harness);
    let service = &shop.service;
    shop.pay(&["lost"]);
    shop.remove(Kind::Charge, "lost");
    let dispute = |id: &str| {
        shop.pay(&[id]);
        shop.expect_balance("alice", 2 * 950, "after a payment");
        shop.insert(Kind::Chargeback, id, 1000).webhook()
    };
    sweep(&proxy, |round| {
        let webhook = dispute(&round.name("reported"));
        shop.expect_balance("alice", 950, &round.send_webhook(service, &webhook));
    });
    // A reconciliation may read the payments twice with the same statement.
    sweep_repeats(&proxy, 2, |round| {
        let id = round.name("silent");
        dispute(&id);
        let Sent {
            response,
            is_retry,
            about,
        } = round.send(
            service,
            "POST /reconciliations",
            reconciliation(service),
            &[200],
        );
        // The attempt that failed may have made the repair.
        let repaired = response.array("/repaired");
        let has_repair = repaired == [json!(id)] || is_retry && repaired.is_empty();
        let has_discrepancy =
            matches!(response.array("/discrepancies"), [only] if only["reference"] == "lost");
        let message = format!("expected 503, or one repair and one discrepancy, {about}");
        response.expect(has_repair && has_discrepancy, &message);
        shop.expect_balance("alice", 950, about);
    });
}

#[test]
fn the_books_agree_after_a_game_day() {
    seeded::cases(1, game_day::run);
}

#[test]
#[ignore]
fn serve_until_stopped() {
    serve_with_broker(Layout::WithStandby);
}
