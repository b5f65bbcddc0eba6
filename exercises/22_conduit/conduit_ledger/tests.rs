mod schemas;

use std::collections::BTreeMap;
use std::panic::resume_unwind;
use std::sync::Mutex;
use std::thread::{self, ScopedJoinHandle};
use std::time::{Duration, Instant};

use blackbox::{Database, Request, Response, Service, Signal, concurrently, json, poll};
use conduit_api::ExpectError;
use conduit_payments::harness::{Harness, QUIET};
use conduit_payments::payments::{
    Entry, PATIENCE, balance, entries, eventually, impatient_payments, internal, put_payout,
};
use conduit_payments::serve::{self, Layout};
use schemas::{Breakpoint, SLOW, Schema};

/// How long to wait for a step that some designs never take, such as waiting for a database lock.
const OVERLAP: Duration = Duration::from_secs(2);

/// The payments service, and a model of what its ledger should contain.
struct Books {
    harness: Harness,
    expected: Mutex<BTreeMap<String, Vec<Entry>>>,
}

fn rebuild(service: &Service) -> Request<'_> {
    internal(service, "POST", "/projections/rebuild")
}

fn join<T>(thread: ScopedJoinHandle<'_, T>) -> T {
    thread.join().unwrap_or_else(|panic| resume_unwind(panic))
}

fn sorted(mut entries: Vec<Entry>) -> Vec<Entry> {
    entries.sort();
    entries
}

fn sum(entries: &[Entry]) -> i64 {
    entries.iter().map(|entry| entry.amount).sum()
}

fn describe(entries: &[Entry]) -> String {
    let describe = |it: &Entry| format!("{} {} {:+}", it.kind, it.reference, it.amount);
    let entries: Vec<String> = entries.iter().take(8).map(describe).collect();
    format!("[{}]", entries.join(", "))
}

impl Books {
    #[track_caller]
    fn start() -> Self {
        let harness = Harness::start(impatient_payments);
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

    fn service(&self) -> &Service {
        &self.harness.service
    }

    fn database(&self) -> &Database {
        &self.harness.database
    }

    fn expect_entry(&self, account: &str, kind: &str, reference: &str, amount: i64) {
        let mut expected = self.expected.lock().unwrap();
        let entries = expected.entry(account.into()).or_default();
        entries.extend((amount != 0).then(|| Entry::new(kind, reference, amount)));
    }

    fn expect_payment(&self, id: &str, payee: &str, amount: i64, fee: i64) {
        self.expect_entry(payee, "payment", id, amount - fee);
        self.expect_entry("system:provider", "payment", id, -amount);
        self.expect_entry("system:fees", "payment", id, fee);
    }

    fn expect_payout(&self, id: &str, account: &str, amount: i64) {
        self.expect_entry(account, "payout", id, -amount);
        self.expect_entry("system:payouts", "payout", id, amount);
    }

    /// Makes a payment that succeeds, and waits until the payee's balance includes it.
    #[track_caller]
    fn pay(&self, id: &str, payee: &str, amount: i64, fee: i64) {
        self.harness.pay(id, payee, amount, "pm_ok");
        self.expect_payment(id, payee, amount, fee);
        if !self.has_right_balance(payee) {
            self.report(payee, "after a payment");
        }
    }

    /// Starts a payment of 1000 whose charge stays `processing`.
    #[track_caller]
    fn prepare(&self, id: &str, payee: &str) {
        self.harness.pay(id, payee, 1000, "pm_processing");
        self.harness.expect_call(id);
        self.expect_payment(id, payee, 1000, 50);
    }

    /// Lets a prepared payment succeed, and sends its webhook to `service` once.
    fn complete(&self, id: &str, service: &Service) {
        let provider = &self.harness.provider;
        provider.settle(id);
        for charge in provider.books().iter().filter(|it| it.reference == id) {
            provider.send_webhook(&charge.webhook(), service.address());
        }
    }

    #[track_caller]
    fn pay_out(&self, id: &str, account: &str, amount: i64) {
        let request = put_payout(self.service(), id, account, amount);
        let response = request.about("that the balance covers").send();
        response.expect_status(201);
        self.expect_payout(id, account, amount);
    }

    #[track_caller]
    fn expect_pause(&self, breakpoint: &mut Breakpoint) {
        if !breakpoint.wait(PATIENCE) {
            let message = "expected a new row with the account's ID in the schema ledger";
            self.service().fail(message);
        }
    }

    fn expected_entries(&self, account: &str) -> Vec<Entry> {
        let expected = self.expected.lock().unwrap().get(account).cloned();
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
    fn audit_account(&self, account: &str, about: &str) {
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
        println!("Account:  {account}");
        println!("Expected: {} {}", sum(&expected), describe(&expected));
        println!("Got:      {balance} {}", describe(&actual));
        let problem = if actual == expected {
            "an account's entries are right, but its balance isn't their sum"
        } else {
            "an account has missing, extra or wrong entries"
        };
        service.fail(&format!("{about}: {problem}"))
    }

    #[track_caller]
    fn audit(&self, about: &str) {
        let accounts: Vec<String> = self.expected.lock().unwrap().keys().cloned().collect();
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
    fn overlap<A: Send, B: Send>(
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
    fn expect_outcomes(&self, responses: &[Response], expected: &[u16], about: &str) {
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
    books.audit_account("nobody", "for an account without entries");
}

#[test]
fn fees_are_rounded_half_up_and_never_change() {
    let books = Books::start();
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
    schemas::empty_projections(books.database());
    rebuild(service).send().expect_status(204);
    books.audit("after a change of PLATFORM_FEE_BPS and a rebuild");

    for value in ["-1", "10001", "2.5"] {
        let (name, about) = ("PLATFORM_FEE_BPS", format!("with PLATFORM_FEE_BPS={value}"));
        launch
            .clone()
            .env(name, value)
            .expect_config_error(name, &about);
    }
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
}

#[test]
fn a_kill_does_not_separate_a_payment_from_its_entries() {
    let books = Books::start();
    let (service, provider) = (books.service(), &books.harness.provider);
    for (id, schema) in [("tip-1", Schema::Ledger), ("tip-2", Schema::Projections)] {
        books.prepare(id, SLOW);
        let mut breakpoint = Breakpoint::set(books.database(), schema);
        provider.settle(id);
        match schema {
            Schema::Ledger => books.expect_pause(&mut breakpoint),
            Schema::Projections => drop(breakpoint.wait(PATIENCE)),
        }
        service.signal(Signal::Kill);
        breakpoint.terminate_paused();
        service.restart();
        let about = format!("after a kill during a write to {}", schema.name());
        books.harness.expect_settled(id, "succeeded", &about);
        books.audit(&about);
    }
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
        service.post("/projections/rebuild"),
    ] {
        request
            .about("without a token")
            .send()
            .expect_error(401, "token");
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
    let _locks = schemas::lock(books.database(), &tables);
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
fn a_rebuild_needs_only_the_ledger() {
    let books = Books::start();
    let (service, database) = (books.service(), books.database());
    books.pay("old-tip-1", "alice", 1000, 50);
    books.pay("old-tip-2", "carol", 3000, 150);
    books.pay_out("old-out-1", "alice", 173);
    books.audit_account("alice", "after a payout");

    schemas::corrupt_projections(database, 777, 778);
    service.note("The test changed Alice's balance in projections from 777 to 778.");
    rebuild(service).send().expect_status(204);
    books.audit_account(
        "alice",
        "after a rebuild of a projection with a wrong balance",
    );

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
    books.audit("after a kill during a rebuild");

    schemas::corrupt_projections(books.database(), 850, 851);
    service.note("The test changed Alice's balance in projections from 850 to 851.");
    if !kill_during_a_rebuild() {
        rebuild(service).send().expect_status(204);
    }
    books.audit("after a kill during a rebuild that was acknowledged with 204");
    books.pay("tip-3", SLOW, 1000, 50);
}

#[test]
#[ignore]
fn serve_until_stopped() {
    serve::serve(Layout::PrimaryOnly, &[]);
}
