mod audit;
mod clients;
mod cluster;
mod faults;
mod game_day;
mod history;
mod plan;

use std::panic::resume_unwind;
use std::thread;
use std::time::Duration;

use amqpbed::Broker;
use blackbox::{Database, Launch, Request, Response, Service, Value, concurrently, json, poll};
use conduit_api::ExpectError;
use conduit_payments::payments::{
    Entry, balance, entries, eventually, impatient_payments, internal, payment_fields,
    payment_status, payments, put_payment, put_payout,
};
use conduit_payments::provider::{Fault, Kind, Operation, Provider, Status, Transaction};
use conduit_payments::serve;
use conduit_payments::tips::{self, EXCHANGE, PAYMENTS_QUEUE, with_broker};
use testbed::locks;

/// The payments service alone, with a provider whose webhooks are only sent on request.
struct Shop {
    service: Service,
    provider: Provider,
    database: Database,
}

impl Shop {
    #[track_caller]
    fn start(configure: impl FnOnce(&Database, &Provider) -> Launch) -> Self {
        let (database, provider) = (Database::create(), Provider::start());
        Self {
            service: configure(&database, &provider).start(),
            provider,
            database,
        }
    }

    /// Records a payment to Alice.
    #[track_caller]
    fn record(&self, id: &str, amount: i64, method: &str) {
        let request = put_payment(&self.service, id, payment_fields("alice", amount, method));
        request.send().expect_status(201);
    }

    /// Records payments of 1000 to Alice, and waits until they have succeeded.
    #[track_caller]
    fn pay(&self, ids: &[&str]) {
        ids.iter().for_each(|id| self.record(id, 1000, "pm_ok"));
        ids.iter().for_each(|id| self.wait_for(id, "succeeded"));
    }

    #[track_caller]
    fn wait_for(&self, id: &str, status: &str) {
        if eventually(|| payment_status(&self.service, id).filter(|it| it == status)).is_none() {
            let message = format!("expected the status of the payment {id} to become {status}");
            self.service.fail(&message);
        }
    }

    /// Asks for a refund, as the worker does.
    #[track_caller]
    fn request_refund(&self, broker: &Broker, id: &str) {
        let body = json!({"id": id}).to_string();
        let is_consuming = || broker.consumers(PAYMENTS_QUEUE).filter(|count| *count > 0);
        if eventually(is_consuming).is_none() || !broker.publish(EXCHANGE, "refund.requested", body)
        {
            self.service
                .fail("expected the payments service to consume its queue");
        }
        self.service
            .note(&format!("The test published refund.requested for {id}."));
    }

    /// Adds a succeeded transaction to the provider's books.
    fn insert(&self, kind: Kind, reference: &str, amount: i64) -> Transaction {
        self.insert_as(Status::Succeeded, kind, reference, amount)
    }

    fn insert_as(&self, status: Status, kind: Kind, reference: &str, amount: i64) -> Transaction {
        let charges = self.provider.transactions(Kind::Charge, reference);
        let charge = charges.into_iter().next().filter(|_| kind != Kind::Charge);
        let description = format!("a {} {} of {amount}", status.name(), kind.name());
        self.service
            .note(&format!("The provider got {description} for {reference}."));
        self.provider.insert(Transaction {
            id: String::new(),
            kind,
            reference: reference.into(),
            amount,
            status,
            charge: charge.map(|charge| charge.id),
            payment_method: "pm_ok".into(),
        })
    }

    fn remove(&self, kind: Kind, reference: &str) {
        let is_kept = |it: &Transaction| it.kind != kind || it.reference != reference;
        self.provider.with_books(|books| books.retain(is_kept));
        self.service.note(&format!(
            "The provider lost the {} of {reference}.",
            kind.name()
        ));
    }

    #[track_caller]
    fn expect_balance(&self, account: &str, expected: i64, about: &str) {
        let get = || balance(&self.service, account);
        if eventually(|| (get() == expected).then_some(())).is_none() {
            let message = format!(
                "{about}: expected {account} to have {expected}, got {}",
                get()
            );
            self.service.fail(&message);
        }
    }

    /// Checks that exactly the payments in `expected` have been charged back in the ledger.
    #[track_caller]
    fn expect_chargebacks(&self, expected: &[&str], about: &str) {
        // Once a later payment is visible, a projection that lags has caught up.
        self.pay(&["last"]);
        let find = || {
            let all = entries(&self.service, "alice");
            let is_current = all.iter().any(|entry| entry.reference == "last");
            let chargebacks = all.into_iter().filter(|entry| entry.kind == "chargeback");
            let mut references: Vec<String> = chargebacks.map(|entry| entry.reference).collect();
            references.sort();
            (is_current && references.len() >= expected.len()).then_some(references)
        };
        match eventually(find) {
            Some(found) if found == expected => {}
            found => {
                println!("Alice's chargebacks: {:?}", found.unwrap_or_default());
                let message =
                    format!("{about}: expected chargeback entries for exactly {expected:?}");
                self.service.fail(&message);
            }
        }
    }
}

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
    expect_report(
        &reconciliation(service).about("after the webhook").send(),
        &[],
        &[],
    );
    shop.expect_chargebacks(&["tip-1"], "after two webhooks and a reconciliation");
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
    for (reference, amount) in [("partial", 400), ("declined", 1000), ("stranger", 1000)] {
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
    provider.set_page_size(3);
    let refunded = [
        "refunded",
        "no-refund",
        "two-refunds",
        "short-refund",
        "both",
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
    ]);
    for id in ["declined", "charged-anyway"] {
        shop.record(id, 1000, "pm_declined");
        shop.wait_for(id, "failed");
    }
    refunded.iter().for_each(|id| shop.wait_for(id, "refunded"));

    shop.insert_as(Status::Failed, Kind::Charge, "fine", 5);
    shop.insert_as(Status::Processing, Kind::Refund, "fine", 1000);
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
    // Seven of the thirteen payments that succeeded are still credited.
    shop.expect_balance("alice", 7 * 950, "after a reconciliation");
    let mut later = provider.books();
    later.retain(|it| it.reference != "last");
    if later != books {
        service.fail("expected a reconciliation to change nothing at the provider");
    }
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

    // Every request can read the ledger before any of them writes to it.
    let mut session = database.connect();
    session.query("BEGIN");
    for table in database
        .tables()
        .iter()
        .filter(|it| it.starts_with("ledger."))
    {
        session.query(&format!("LOCK TABLE {table} IN EXCLUSIVE MODE"));
    }
    service.note("The test delayed all writes to the ledger, and sent these at the same time:");
    let responses = thread::scope(|scope| {
        scope.spawn(move || {
            let have_arrived = || (locks::waiting(&mut session) >= 3).then_some(());
            poll(Duration::from_millis(500), have_arrived);
            session.query("COMMIT");
        });
        concurrently(3, |index| match index {
            0 => webhook.request(&other).send(),
            1 => reconciliation(service).send(),
            _ => reconciliation(&other).send(),
        })
    });
    // Which of them loses the race is a matter of chance, so they share one message.
    if responses
        .iter()
        .any(|it| !(200..300).contains(&it.status()))
    {
        println!(
            "Statuses: {:?}",
            responses.iter().map(Response::status).collect::<Vec<_>>()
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
    for (fault, about) in [
        (Fault::ErrorBefore(503), "when the second page is a 503"),
        (Fault::GarbleAfter, "when the second page isn't JSON"),
        (
            Fault::CloseBefore,
            "when the second page's connection breaks",
        ),
        (
            Fault::StallAfter,
            "when the second page's body never arrives",
        ),
    ] {
        provider.script(move |attempt| {
            let is_later_page = attempt.call.path().contains("startingAfter=cb_");
            if is_later_page { fault } else { Fault::None }
        });
        reconciliation(service)
            .about(about)
            .send()
            .expect_error(502, "provider");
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
}

#[test]
fn the_books_agree_after_a_game_day() {
    seeded::cases(1, game_day::run);
}

#[test]
#[ignore]
fn serve_until_stopped() {
    tips::serve(serve::Layout::WithStandby);
}
