//! Compares what the users were told with the provider's books and the ledger.

use std::collections::BTreeMap;

use conduit_api::Authenticate;
use conduit_payments::events::DEAD_LETTERS;
use conduit_payments::payments_api::{Entry, put_payout};
use conduit_payments::provider::{self, Kind, Transaction};
use conduit_payments::timing::eventually;
use http_tests::{Service, Value};

use crate::clients::{Clients, Outcome, Status, name_of};
use crate::faults::POISON;
use crate::history::Violation;
use crate::plan::{AUTHORS, STAYING};

/// Waits until a tip has a final status.
pub fn settle(clients: &Clients, tip: usize) -> Outcome {
    let check = || match clients.poll(tip, tip) {
        Ok(status) => status.is_final().then_some(Ok(())),
        Err(violation) => Some(Err(violation)),
    };
    eventually(check).unwrap_or_else(|| {
        check_dead_letters(clients)?;
        let message = "expected every tip to reach a final status, but one is stuck";
        Err(Violation::new(&name_of(tip), message))
    })
}

/// Checks that the dead-letter queue has only poison messages, and empties it.
pub fn check_dead_letters(clients: &Clients) -> Outcome {
    let messages = clients.cluster.broker.take(DEAD_LETTERS);
    let Some(message) = messages.iter().find(|it| !it.text().contains(POISON)) else {
        return Ok(());
    };
    let fields = message.json();
    let id = fields["id"].as_str().unwrap_or("a message");
    clients.record(id, &format!("in the dead-letter queue: {fields}"));
    let message =
        "expected only poison messages in the dead-letter queue, but a valid event is there";
    Err(Violation::new(id, message))
}

/// Checks that no tip has been charged or refunded twice. This must hold at every moment.
pub fn check_for_duplicates(clients: &Clients) -> Outcome {
    let books = clients.cluster.provider.books();
    for (tip, planned) in clients.plan.tips.iter().enumerate() {
        for kind in [Kind::Charge, Kind::Refund] {
            let is_match =
                |it: &&Transaction| it.kind == kind && it.payment_method == planned.method;
            if books.iter().filter(is_match).count() > 1 {
                let message = format!(
                    "expected at most one {} for each tip, got more",
                    kind.name()
                );
                return Err(Violation::new(&name_of(tip), message));
            }
        }
    }
    Ok(())
}

/// Checks each settled tip against the provider's books.
pub fn check_provider(clients: &Clients) -> Outcome {
    check_for_duplicates(clients)?;
    for (tip, planned) in clients.plan.tips.iter().enumerate() {
        let fail = |message: &str| Err(Violation::new(&name_of(tip), message));
        let (told, id) = (clients.poll(tip, tip + 1)?, id_of(clients, tip));
        let has = |kind| has_moved_money(clients, kind, &id, planned.amount);
        let truth = match (has(Kind::Charge), has(Kind::Refund)) {
            (false, _) => Status::Failed,
            (true, false) => Status::Succeeded,
            (true, true) => Status::Refunded,
        };
        if told != truth || (told == Status::Failed && !planned.is_declined()) {
            return fail(
                "expected each tip's status to match the provider's books, but one doesn't",
            );
        }
        if told == Status::Refunded && planned.author < STAYING {
            return fail("expected no refund for a tip whose article still exists");
        }
        if told == Status::Succeeded && planned.author >= STAYING && planned.is_delayed {
            return fail(
                "expected a refund for a tip that was charged after its article was deleted",
            );
        }
    }
    Ok(())
}

/// Checks every account's entries and balance. They may take a moment to catch up.
pub fn check_ledger(clients: &Clients) -> Outcome {
    let accounts = expected_entries(clients)?;
    let check = || {
        let mut accounts = accounts.iter();
        accounts.try_for_each(|(account, expected)| check_account(clients, account, expected))
    };
    eventually(|| check().ok()).map_or_else(check, Ok)
}

/// Returns the ledger account that a tip's payment credits.
pub fn payee_of(clients: &Clients, tip: usize) -> Outcome<String> {
    let path = format!("/payments/{}", id_of(clients, tip));
    let body = clients.ask_payments(&name_of(tip), "GET /payments/ID", &path)?;
    Ok(body["payment"]["payee"].as_str().unwrap_or_default().into())
}

fn id_of(clients: &Clients, tip: usize) -> String {
    clients.receipt(tip).id.unwrap_or_default()
}

fn has_moved_money(clients: &Clients, kind: Kind, id: &str, amount: i64) -> bool {
    let transactions = clients.cluster.provider.transactions(kind, id);
    let is_match =
        |it: &Transaction| it.status == provider::Status::Succeeded && it.amount == amount;
    transactions.iter().any(is_match)
}

/// Derives each account's entries from the provider's books and the accepted payouts.
fn expected_entries(clients: &Clients) -> Outcome<BTreeMap<String, Vec<Entry>>> {
    let mut accounts = BTreeMap::from([("system:payouts".to_string(), Vec::new())]);
    let mut add = |account: &str, entry| accounts.entry(account.into()).or_default().push(entry);
    for (tip, planned) in clients.plan.tips.iter().enumerate() {
        let (id, amount, fee) = (id_of(clients, tip), planned.amount, planned.fee());
        for (kind, name, sign) in [
            (Kind::Charge, "payment", 1),
            (Kind::Refund, "refund", -1),
            (Kind::Chargeback, "chargeback", -1),
        ] {
            if has_moved_money(clients, kind, &id, amount) {
                let entry = |amount: i64| Entry::new(name, &id, sign * amount);
                add("system:provider", entry(-amount));
                add(&clients.accounts[planned.author], entry(amount - fee));
                add("system:fees", entry(fee));
            }
        }
    }
    for payout in clients.payouts() {
        let account = &clients.accounts[payout.author];
        let debit = Entry::new("payout", &payout.id, -payout.amount);
        let is_accepted = match payout.is_accepted {
            Some(is_accepted) => is_accepted,
            None => payout_exists(clients, &payout.id, account)?,
        };
        if is_accepted {
            add(account, debit);
            add(
                "system:payouts",
                Entry::new("payout", &payout.id, payout.amount),
            );
        }
    }
    Ok(accounts)
}

/// Finds out whether a payout exists. Another amount under its ID is a conflict, whereas a new
/// payout of that amount exceeds the balance.
fn payout_exists(clients: &Clients, id: &str, account: &str) -> Outcome<bool> {
    let request = |service| put_payout(service, id, account, 99_999_999);
    let (instances, label) = (&clients.cluster.payments, "PUT /payouts/ID");
    let reply = clients.send(instances, 0, id, label, &[422, 409], request)?;
    Ok(reply.status == 409)
}

fn check_account<'a>(clients: &Clients<'a>, account: &str, expected: &[Entry]) -> Outcome {
    let path = format!("/accounts/{account}");
    let label = "GET /accounts/ID/entries";
    let body = clients.ask_payments(account, label, &format!("{path}/entries"))?;
    let mut surplus: Vec<Entry> = body["entries"]
        .as_array()
        .into_iter()
        .flatten()
        .map(parse)
        .collect();
    surplus.retain(|entry| entry.amount != 0);
    let fail = |entry: &Entry, verb: &str, message: &str| {
        let Entry {
            kind,
            reference,
            amount,
        } = entry;
        clients.record(
            reference,
            &format!("{verb} {kind} entry of {amount} in {account}"),
        );
        Err(Violation::new(reference, message))
    };
    for entry in expected {
        let Some(index) = surplus.iter().position(|it| it == entry) else {
            let message =
                "expected a ledger entry for every movement of money, but one is missing or wrong";
            return fail(entry, "there is no", message);
        };
        surplus.remove(index);
    }
    if let Some(entry) = surplus.first() {
        let message =
            "expected the ledger to record each movement of money once, but it has an extra entry";
        return fail(entry, "there is an extra", message);
    }

    let sum = |is_counted: fn(&Entry) -> bool| -> i64 {
        let counted = expected.iter().filter(|entry| is_counted(entry));
        counted.map(|entry| entry.amount).sum()
    };
    let total = sum(|_| true);
    let expect_total = |balance: &Value, source: &str| {
        if *balance == total {
            return Ok(());
        }
        clients.record(
            account,
            &format!("the balance is {balance}, but the entries sum to {total}"),
        );
        let message =
            format!("{source}: expected the balance to be the sum of the account's entries");
        Err(Violation::new(account, message))
    };
    let label = "GET /accounts/ID";
    expect_total(
        &clients.ask_payments(account, label, &path)?["account"]["balance"],
        label,
    )?;
    let Some(author) = clients.accounts[..STAYING]
        .iter()
        .position(|it| it == account)
    else {
        return Ok(());
    };
    // Only a reversal may make a balance negative.
    let without_reversals = sum(|entry| entry.kind == "payment" || entry.kind == "payout");
    if without_reversals < 0 {
        let text = format!(
            "{} withdrew {} too much",
            AUTHORS[author], -without_reversals
        );
        clients.record(account, &text);
        let message = "expected payouts never to exceed what an author has earned";
        return Err(Violation::new(account, message));
    }
    let label = "GET /api/user/balance";
    let request = |api: &'a Service| api.get("/api/user/balance").by(&clients.authors[author]);
    let reply = clients.send(
        &clients.cluster.api,
        author,
        account,
        label,
        &[200],
        request,
    )?;
    expect_total(&reply.body["balance"], label)
}

fn parse(entry: &Value) -> Entry {
    let text = |name: &str| entry[name].as_str().unwrap_or_default();
    let amount = entry["amount"].as_i64().unwrap_or_default();
    Entry::new(text("type"), text("reference"), amount)
}
