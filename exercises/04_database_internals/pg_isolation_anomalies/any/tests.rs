use database_lab::{Database, Script, same};
use learner_files::Queries;

/// Customer 7 has 60 in account 1 and 40 in account 2. Customer 8 has 500 in account 3.
const SCHEMA: &str = include_str!("schema.sql");
const BEFORE_WRITE: &str = "BEFORE INSERT OR UPDATE ON accounts";
const AFTER_WRITE: &str = "AFTER INSERT OR UPDATE ON accounts";
const BALANCES: &str = "SELECT balance FROM accounts ORDER BY id";
const BIG: i64 = 5_000_000_000;

fn script(name: &'static str) -> Script {
    let names = ["deposit", "withdraw", "open_account", "net_worth"];
    Script::new(&Queries::read("bank.sql", &names), name)
}

fn deposit(account: i64, amount: i64) -> Script {
    script("deposit").bigint(account).bigint(amount)
}

fn withdraw(account: i64, amount: i64) -> Script {
    script("withdraw").bigint(account).bigint(amount)
}

fn open_account(customer: i64, account: i64) -> Script {
    script("open_account").bigint(customer).bigint(account)
}

fn net_worth(customer: i64) -> Script {
    script("net_worth").bigint(customer)
}

/// Runs the calls one after another, and checks the balances after each.
fn sequence(steps: &[(Script, &str)]) -> Database {
    let db = Database::new(&format!("{SCHEMA} INSERT INTO loans VALUES (7, 10)"));
    for (call, expected) in steps {
        let before = db.text("SELECT * FROM accounts ORDER BY id");
        db.call(call);
        let what = format!(
            "the accounts (id, customer, balance) are {before}\n{} leaves the wrong balances",
            call.label()
        );
        same(&what, db.text(BALANCES), expected);
    }
    db
}

/// Runs the other calls while the first one is paused, and checks the balances.
fn race(first: Script, others: &[Script], allowed: &[&str]) {
    for (when, pause) in [("before", BEFORE_WRITE), ("after", AFTER_WRITE)] {
        let db = Database::new(SCHEMA);
        let mut calls = vec![db.start_paused(pause, &first)];
        calls.extend(others.iter().map(|it| db.start(it)));
        db.resume();
        for call in calls {
            call.finish();
        }
        let got = db.text(BALANCES);
        assert!(
            allowed.contains(&got.as_str()),
            "concurrent calls leave the wrong balances\n\
             customer 7 has 60 and 40 in accounts 1 and 2, and customer 8 has 500\n\
             {} pauses {when} its write\n\
             meanwhile, the test calls {}\n\
             expected: {}\ngot:      {got}",
            first.label(),
            Vec::from_iter(others.iter().map(Script::label)).join(" and "),
            allowed.join(" or ")
        );
    }
}

#[test]
fn deposit_adds_to_one_account() {
    sequence(&[
        (deposit(1, 5), "65, 40, 500"),
        (deposit(2, BIG), "65, 5000000040, 500"),
    ]);
}

#[test]
fn concurrent_deposits_all_count() {
    race(deposit(1, 5), &[deposit(1, 7)], &["72, 40, 500"]);
}

#[test]
fn withdraw_checks_the_total_of_the_customer() {
    sequence(&[
        (withdraw(1, 101), "60, 40, 500"),
        (withdraw(1, 20), "40, 40, 500"),
        (withdraw(1, 50), "-10, 40, 500"),
        (withdraw(2, 31), "-10, 40, 500"),
        (withdraw(1, 30), "-40, 40, 500"),
        (withdraw(3, BIG), "-40, 40, 500"),
        (withdraw(3, 500), "-40, 40, 0"),
    ]);
}

#[test]
fn concurrent_withdrawals_do_not_overdraw() {
    race(
        withdraw(1, 70),
        &[withdraw(2, 70)],
        &["-10, 40, 500", "60, -30, 500"],
    );
    race(withdraw(1, 70), &[withdraw(1, 70)], &["-10, 40, 500"]);
}

#[test]
fn concurrent_changes_within_the_limit_all_count() {
    race(withdraw(1, 20), &[withdraw(2, 70)], &["40, -30, 500"]);
    race(withdraw(1, 20), &[deposit(1, 5)], &["45, 40, 500"]);
    race(deposit(1, 5), &[withdraw(1, 20)], &["45, 40, 500"]);
}

#[test]
fn withdrawals_that_wait_for_a_row_lock_do_not_deadlock() {
    for locked in [1, 2] {
        let db = Database::new(SCHEMA);
        let mut holder = db.session(&format!(
            "BEGIN; SELECT FROM accounts WHERE id = {locked} FOR UPDATE"
        ));
        let calls = [locked, 3 - locked].map(|account| db.start(&withdraw(account, 70)));
        holder.run("ROLLBACK");
        for call in calls {
            call.finish();
        }
        let what = format!(
            "the total is wrong after two withdrawals of 70 from 100 while account {locked} is locked"
        );
        same(
            &what,
            db.text("SELECT sum(balance) FROM accounts WHERE customer = 7"),
            30,
        );
    }
}

#[test]
fn open_account_stops_at_three_accounts() {
    let db = sequence(&[
        (open_account(7, 4), "60, 40, 500, 0"),
        (open_account(7, 5), "60, 40, 500, 0"),
        (open_account(BIG, BIG + 1), "60, 40, 500, 0, 0"),
    ]);
    let opened = db.text("SELECT id, customer FROM accounts WHERE id > 3 ORDER BY id");
    same(
        "the new accounts have the wrong IDs or customers",
        opened,
        "(4, 7), (5000000001, 5000000000)",
    );
}

#[test]
fn concurrent_openings_respect_the_account_limit() {
    race(
        open_account(7, 4),
        &[open_account(7, 5)],
        &["60, 40, 500, 0"],
    );
    let others = [5, 6, 7].map(|account| open_account(9, account));
    race(open_account(9, 4), &others, &["60, 40, 500, 0, 0, 0"]);
}

#[test]
fn net_worth_is_accounts_minus_loans() {
    let db = Database::new(SCHEMA);
    db.run("INSERT INTO loans VALUES (7, 10), (7, 10), (9, 5000000000)");
    db.run("INSERT INTO accounts VALUES (4, 8, 500), (5, 8, -1)");
    for (customer, what, expected) in [
        (7, "accounts of 60 and 40 and two loans of 10", 80),
        (8, "accounts of 500, 500 and -1 and no loans", 999),
        (9, "no accounts and a loan of 5000000000", -BIG),
        (10, "no accounts or loans", 0),
    ] {
        same(
            &format!("net_worth is wrong for a customer with {what}"),
            db.call(&net_worth(customer)).text(),
            expected,
        );
    }
}

#[test]
fn net_worth_reads_one_snapshot() {
    let db = Database::new(SCHEMA);
    let payout = "INSERT INTO loans VALUES (7, 1000); UPDATE accounts SET balance = balance + 1000 WHERE id = 1";
    for lock in ["LOCK loans", "LOCK accounts", payout] {
        let mut lender = db.session(&format!("BEGIN; {lock}"));
        let report = db.start(&net_worth(7));
        lender.run(&format!("{payout}; COMMIT"));
        same(
            "net_worth is wrong while a loan is paid into an account",
            report.finish().text(),
            100,
        );
    }
}

#[test]
fn different_customers_do_not_wait_for_each_other() {
    for first in [deposit(1, 5), withdraw(1, 5), open_account(7, 4)] {
        let db = Database::new(SCHEMA);
        let paused = db.start_paused(AFTER_WRITE, &first);
        for second in [
            deposit(3, 5),
            withdraw(3, 5),
            open_account(8, 5),
            net_worth(8),
        ] {
            let call = db.start(&second);
            assert!(
                !call.is_waiting(),
                "{} for customer 8 waits for a lock held by {} for customer 7",
                second.name,
                first.name
            );
            call.finish();
        }
        db.resume();
        paused.finish();
    }
}

#[test]
#[ignore]
fn serve_until_stopped() {
    Database::public(SCHEMA)
        .serve("`accounts` and `loans` are loaded. Open psql twice to interleave transactions.");
}
