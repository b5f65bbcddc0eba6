use super::{Store, take};
use counted::{fail, lines_with, no_panic};
use std::cell::{Cell, RefCell};

#[test]
fn takes_free_seat() {
    check(0, 10, &[]);
    check(9, 10, &[]);
    check(0, 65_536, &[]);
    check(89_999, 90_000, &[]);
}

#[test]
fn returns_false_when_full() {
    for (count, limit) in [(10, 10), (11, 10), (0, 0), (90_000, 90_000)] {
        check(count, limit, &[]);
    }
}

#[test]
fn only_one_server_gets_last_seat() {
    check(9, 10, &[0, 1]);
}

#[test]
fn retries_after_losing_race() {
    check(8, 10, &[0, 1]);
    check(0, 10_000, &[1; 3000]);
}

#[test]
fn handles_concurrent_update_before_every_call() {
    for number in 0..729 {
        for count in 7..=10 {
            check(
                count,
                10,
                &[1, 3, 9, 27, 81, 243].map(|place| number / place % 3 - 1),
            );
        }
    }
}

/// `others` holds the amount that other servers add before each call.
#[derive(Default)]
struct Seats {
    count: Cell<u64>,
    others: Vec<i64>,
    log: RefCell<Vec<String>>,
    highest: Cell<Option<u64>>,
    writes: RefCell<Vec<(u64, u64)>>,
}

impl Seats {
    fn call(&self, key: &str, what: &str) -> u64 {
        let mut log = self.log.borrow_mut();
        assert!(key == "hall", "expected the key \"hall\", got {key:?}");
        assert!(
            log.len() < 10_000,
            "expected take to return, but it made 10,000 calls, starting with {:?}",
            &log[..4]
        );
        let count = self
            .count
            .get()
            .saturating_add_signed(*self.others.get(log.len()).unwrap_or(&0));
        self.count.set(count);
        log.push(format!("{what} at a count of {count}"));
        count
    }
}

impl Store for Seats {
    fn get(&self, key: &str) -> u64 {
        let count = self.call(key, "get");
        self.highest.set(self.highest.get().max(Some(count)));
        count
    }

    fn compare_and_set(&self, key: &str, old: u64, new: u64) -> bool {
        let same = self.call(key, &format!("set {old} to {new}")) == old;
        if same {
            self.count.set(new);
            self.writes.borrow_mut().push((old, new));
        }
        same
    }
}

#[track_caller]
fn check(count: u64, limit: u64, others: &[i64]) {
    let seats = Seats {
        count: count.into(),
        others: others.into(),
        ..Seats::default()
    };
    let got = no_panic!(
        take(&seats, "hall", limit),
        "take with a count of {count} and a limit of {limit}"
    );
    let (log, writes) = (seats.log.take(), seats.writes.take());
    let calls = lines_with(&log[log.len().saturating_sub(6)..], String::clone);
    let what = format_args!(
        "take with a limit of {limit} returned {got}. Its last calls to the store:\n{calls}"
    );
    if got {
        if !matches!(writes[..], [(old, new)] if old < limit && new == old + 1) {
            let actual = format_args!("the writes {writes:?}, as (old, new)");
            fail(what, "one write that adds 1 within the limit", actual);
        }
    } else {
        assert!(
            writes.is_empty() && seats.highest.get().unwrap_or(0) >= limit,
            "{what}\nIt may only return false if it has read a count of at least {limit} and written nothing."
        );
    }
}
