//! Compares the ledger with a model of what it should contain.

use std::collections::BTreeMap;
use std::panic::resume_unwind;
use std::sync::Mutex;
use std::thread::{self, ScopedJoinHandle};
use std::time::Duration;

use conduit_payments::payments_api::{Entry, balance, entries, put_payout};
use conduit_payments::payments_harness::Harness;
use conduit_payments::processes::impatient_payments;
use conduit_payments::timing::eventually;
use http_tests::{Database, PATIENCE, Response, Service, lock, poll};

use crate::schemas;
use crate::schemas::{Breakpoint, Schema};

/// How long to wait for a step that some designs never take, such as waiting for a database lock.
pub const OVERLAP: Duration = Duration::from_secs(2);

/// The payments service, and a model of what its ledger should contain.
pub struct Books {
    pub harness: Harness,
    expected: Mutex<BTreeMap<String, Vec<Entry>>>,
}

pub fn join<T>(thread: ScopedJoinHandle<'_, T>) -> T {
    thread.join().unwrap_or_else(|panic| resume_unwind(panic))
}

fn sorted(mut entries: Vec<Entry>) -> Vec<Entry> {
    entries.sort();
    entries
}

fn sum(entries: &[Entry]) -> i64 {
    entries.iter().map(|entry| entry.amount).sum()
}

/// Lists the first few of `entries` that have no counterpart in `others`.
fn describe_surplus(entries: &[Entry], others: &[Entry]) -> String {
    let mut entries = entries.to_vec();
    for other in others {
        if let Some(index) = entries.iter().position(|it| it == other) {
            entries.remove(index);
        }
    }
    let describe = |it: &Entry| format!("{} {} {:+}", it.kind, it.reference, it.amount);
    let entries: Vec<String> = entries.iter().take(8).map(describe).collect();
    format!("[{}]", entries.join(", "))
}

impl Books {
    #[track_caller]
    pub fn start() -> Self {
        Self::watch(Harness::start(impatient_payments))
    }

    #[track_caller]
    pub fn watch(harness: Harness) -> Self {
        for schema in [Schema::Ledger, Schema::Projections] {
            if schema.tables(&harness.database).is_empty() {
                let name = schema.name();
                let message =
                    format!("expected the migrations to create a table in the schema {name}");
                harness.service.fail(&message);
            }
        }
        schemas::add_triggers(&harness.database);
        Self {
            harness,
            expected: Mutex::default(),
        }
    }

    pub fn service(&self) -> &Service {
        &self.harness.service
    }

    pub fn database(&self) -> &Database {
        &self.harness.database
    }

    fn expect_entry(&self, account: &str, kind: &str, reference: &str, amount: i64) {
        let mut expected = lock(&self.expected);
        let entries = expected.entry(account.into()).or_default();
        entries.extend((amount != 0).then(|| Entry::new(kind, reference, amount)));
    }

    pub fn expect_payment(&self, id: &str, payee: &str, amount: i64, fee: i64) {
        self.expect_entry(payee, "payment", id, amount - fee);
        self.expect_entry("system:provider", "payment", id, -amount);
        self.expect_entry("system:fees", "payment", id, fee);
    }

    pub fn expect_payout(&self, id: &str, account: &str, amount: i64) {
        self.expect_entry(account, "payout", id, -amount);
        self.expect_entry("system:payouts", "payout", id, amount);
    }

    /// Makes a payment that succeeds, and waits until the payee's balance includes it.
    #[track_caller]
    pub fn pay(&self, id: &str, payee: &str, amount: i64, fee: i64) {
        self.harness.pay(id, payee, amount, "pm_ok");
        self.expect_payment(id, payee, amount, fee);
        if !self.has_right_balance(payee) {
            self.report(payee, "after a payment");
        }
    }

    /// Starts a payment of 1000 whose charge stays `processing`.
    #[track_caller]
    pub fn prepare(&self, id: &str, payee: &str) {
        self.harness.prepare(id, payee);
        self.expect_payment(id, payee, 1000, 50);
    }

    /// Lets a prepared payment succeed, and sends its webhook to `service` once.
    pub fn complete(&self, id: &str, service: &Service) {
        let webhook = self.harness.settle(id);
        self.harness
            .provider
            .send_webhook(&webhook, service.address());
    }

    #[track_caller]
    pub fn pay_out(&self, id: &str, account: &str, amount: i64) {
        let request = put_payout(self.service(), id, account, amount);
        let response = request.about("that the balance covers").send();
        response.expect_status(201);
        self.expect_payout(id, account, amount);
    }

    #[track_caller]
    pub fn expect_pause(&self, breakpoint: &mut Breakpoint) {
        if !breakpoint.wait(PATIENCE) {
            let message = "expected a new row with the account's ID in the schema ledger";
            self.service().fail(message);
        }
    }

    fn expected_entries(&self, account: &str) -> Vec<Entry> {
        let expected = lock(&self.expected).get(account).cloned();
        sorted(expected.unwrap_or_default())
    }

    /// Waits until an account's balance matches the model.
    #[track_caller]
    fn has_right_balance(&self, account: &str) -> bool {
        let expected = sum(&self.expected_entries(account));
        eventually(|| (balance(self.service(), account) == expected).then_some(())).is_some()
    }

    /// Waits until an account's balance and entries match the model.
    #[track_caller]
    pub fn audit_account(&self, account: &str, about: &str) {
        let expected = self.expected_entries(account);
        let matches = || (sorted(entries(self.service(), account)) == expected).then_some(());
        if !self.has_right_balance(account) || eventually(matches).is_none() {
            self.report(account, about);
        }
    }

    /// Fails the test because an account differs from the model.
    #[track_caller]
    fn report(&self, account: &str, about: &str) -> ! {
        let (service, expected) = (self.service(), self.expected_entries(account));
        let (balance, actual) = (balance(service, account), sorted(entries(service, account)));
        println!("Account: {account}");
        println!("Balance: expected {}, got {balance}", sum(&expected));
        println!("Missing entries: {}", describe_surplus(&expected, &actual));
        println!("Extra entries:   {}", describe_surplus(&actual, &expected));
        let problem = if actual == expected {
            "an account's entries are right, but its balance isn't their sum"
        } else {
            "an account has missing, extra or wrong entries"
        };
        service.fail(&format!("{about}: {problem}"))
    }

    #[track_caller]
    pub fn audit(&self, about: &str) {
        let accounts: Vec<String> = lock(&self.expected).keys().cloned().collect();
        for account in accounts {
            self.audit_account(&account, about);
        }
        if schemas::has_ledger_changed(self.database()) {
            let message = "a row in the schema ledger was updated or deleted";
            self.service().fail(message);
        }
    }

    /// Runs `first` until it has written to `schema`, and then `second` until it has finished or has
    /// to wait. Then both continue.
    #[track_caller]
    pub fn overlap<A: Send, B: Send>(
        &self,
        schema: Schema,
        first: impl FnOnce() -> A + Send,
        second: impl FnOnce() -> B + Send,
    ) -> (A, B) {
        thread::scope(|scope| {
            let mut breakpoint = Breakpoint::set(self.database(), schema);
            let first = scope.spawn(first);
            match schema {
                Schema::Ledger => self.expect_pause(&mut breakpoint),
                // A rebuild may fill new tables, which have no breakpoint.
                Schema::Projections => drop(breakpoint.wait(OVERLAP)),
            }
            let (blocked, second) = (breakpoint.blocked(), scope.spawn(second));
            let has_stopped =
                || (second.is_finished() || breakpoint.blocked() > blocked).then_some(());
            poll(OVERLAP, has_stopped);
            drop(breakpoint);
            (join(first), join(second))
        })
    }

    /// Checks the statuses of concurrent payouts in any order, and adds the accepted ones to the model.
    #[track_caller]
    pub fn expect_outcomes(&self, responses: &[Response], expected: &[u16], about: &str) {
        let mut statuses: Vec<u16> = responses.iter().map(Response::status).collect();
        statuses.sort_unstable();
        if statuses != expected {
            println!("The statuses were {statuses:?}.");
            let message = format!("{about}: expected the statuses {expected:?}");
            self.service().fail(&message);
        }
        for response in responses.iter().filter(|it| it.status() == 201) {
            let amount = response.at("/payout/amount").as_i64().unwrap_or_default();
            let (id, account) = (
                response.string("/payout/id"),
                response.string("/payout/account"),
            );
            self.expect_payout(id, account, amount);
        }
    }
}
