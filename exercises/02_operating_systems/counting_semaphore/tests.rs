use super::futex::{calls, explore, no_spinning, together};
use super::{MAX, Semaphore};
use std::mem::forget;

#[test]
fn permits_are_counted() {
    explore(0, || {
        let s = Semaphore::new(2);
        adds(&s);
        has(&s, 3, "new(2) and release(1)");
        s.release(0).unwrap();
        has(&s, 0, "release(0)");
        s.release(3).unwrap();
        keeps(&s);
        drop(s.acquire());
        has(&s, 2, "release(3), one permit kept and one dropped");
    });
    explore(0, || {
        for n in [1 << 16, 1 << 30, MAX] {
            keeps(&Semaphore::new(n));
            has(&Semaphore::new(n), 9, &format!("new({n})"));
        }
    });
}

#[test]
fn release_rejects_overflow() {
    explore(0, || {
        for closed in [false, true] {
            let s = Semaphore::new(2);
            if closed {
                s.close();
                has(&s, 0, "close");
                refused(&s);
            }
            let got = [u32::MAX, MAX + 1, MAX - 1, MAX - 2, 1, 0].map(|n| s.release(n).is_ok());
            let expected = [false, false, false, true, false, true];
            assert!(
                got == expected,
                "2 permits, closed: {closed}. Is release Ok for u32::MAX, MAX + 1, MAX - 1, MAX - 2, 1, 0? \
                 Expected {expected:?}, got {got:?}"
            );
            has(&s, if closed { 0 } else { 9 }, "filling it up");
        }
    });
    explore(2, || {
        let s = together(
            Semaphore::new(MAX - 1),
            &[|s| _ = s.release(1), |s| _ = s.release(1)],
        );
        has(&s, 9, "two concurrent releases at MAX - 1");
    });
    explore(2, || {
        together(Semaphore::new(2), &[|s| _ = s.release(MAX), keeps]);
    });
    explore(2, || {
        fn counts((s, accepted): &(Semaphore, std::cell::Cell<u32>)) {
            if s.release(1).is_ok() {
                accepted.set(accepted.get() + 1);
            }
        }
        let got = together((Semaphore::new(MAX - 1), 0.into()), &[counts, counts])
            .1
            .get();
        assert!(
            got == 1,
            "two concurrent releases at MAX - 1: expected 1 Ok, got {got}"
        );
    });
}

#[test]
fn closed_semaphore_grants_no_permits() {
    explore(0, || {
        let s = Semaphore::new(2);
        for _ in 0..2 {
            s.close();
            has(&s, 0, "close");
            adds(&s);
            refused(&s);
        }
    });
}

#[test]
fn one_permit_protects_data() {
    type Shared = (Semaphore, loom::cell::Cell<u32>);
    fn waits(s: &Shared) {
        keeps(&s.0);
        s.1.set(1);
        adds(&s.0);
    }
    fn tries(s: &Shared) {
        if s.0.try_acquire().map(forget).is_some() {
            s.1.set(1);
            adds(&s.0);
        }
    }
    fn race(tasks: &[fn(&Shared)]) {
        has(
            &together((Semaphore::new(1), Default::default()), tasks).0,
            1,
            "two threads acquired and released 1 permit",
        );
    }
    explore(3, || race(&[waits, waits]));
    explore(3, || race(&[waits, tries]));
}

#[test]
fn retries_after_losing_a_race() {
    fn gets(s: &Semaphore) {
        assert!(
            s.try_acquire().map(forget).is_some(),
            "enough permits for all threads: expected a permit from try_acquire, got None"
        );
    }
    explore(2, || {
        has(
            &together(Semaphore::new(2), &[gets, gets]),
            0,
            "2 threads took 2 permits",
        )
    });
    explore(2, || {
        has(
            &together(Semaphore::new(2), &[keeps, keeps]),
            0,
            "2 threads took 2 permits",
        )
    });
    explore(2, || {
        has(
            &together(Semaphore::new(0), &[adds, adds]),
            2,
            "two concurrent releases",
        )
    });
    explore(6, || {
        together(Semaphore::new(1), &[gets, |s| (0..3).for_each(|_| adds(s))]);
    });
}

#[test]
fn each_new_permit_wakes_a_waiter() {
    explore(3, || {
        together(Semaphore::new(0), &[keeps, adds]);
    });
    explore(1, || {
        together(
            Semaphore::new(0),
            &[keeps, keeps, |s| s.release(2).unwrap()],
        );
    });
    explore(1, || {
        together(
            Semaphore::new(0),
            &[keeps, keeps, |s| {
                adds(s);
                adds(s)
            }],
        );
    });
    explore(0, || {
        in_order();
        together(
            Semaphore::new(0),
            &[keeps, keeps, keeps, |s| s.release(1 << 22).unwrap()],
        );
        no_limit("release(1 << 22)");
        no_spinning(8);
    });
}

#[test]
fn close_wakes_all_waiters() {
    explore(3, || {
        together(Semaphore::new(0), &[refused, Semaphore::close]);
    });
    explore(1, || {
        together(Semaphore::new(0), &[refused, refused, Semaphore::close]);
    });
    explore(0, || {
        in_order();
        together(
            Semaphore::new(0),
            &[refused, refused, refused, Semaphore::close],
        );
        no_limit("close");
    });
    explore(0, || {
        let any = |s: &Semaphore| _ = s.acquire().map(forget);
        together(
            Semaphore::new(0),
            &[any, any, |s| {
                adds(s);
                s.close()
            }],
        );
    });
}

#[test]
fn close_is_not_undone_by_a_race() {
    explore(2, || {
        refused(&together(
            Semaphore::new(2),
            &[|s| drop(s.acquire()), Semaphore::close],
        ))
    });
    explore(2, || {
        let s = together(Semaphore::new(0), &[Semaphore::close, adds]);
        assert!(
            s.release(MAX).is_err(),
            "close racing with release(1), then release(MAX): expected Overflow, got Ok"
        );
    });
    explore(2, || {
        refused(&together(
            Semaphore::new(2),
            &[|s| drop(s.try_acquire()), Semaphore::close],
        ))
    });
    fn closes_and_adds(s: &Semaphore) {
        s.close();
        adds(s);
    }
    explore(2, || {
        together(Semaphore::new(0), &[refused, closes_and_adds]);
    });
    explore(2, || {
        together(
            Semaphore::new(0),
            &[|s| has(s, 0, "close, then release(1)"), closes_and_adds],
        );
    });
}

fn keeps(s: &Semaphore) {
    forget(
        s.acquire()
            .expect("acquire on an open semaphore: expected a permit, got"),
    );
}

fn adds(s: &Semaphore) {
    s.release(1).expect("release(1): expected Ok, got");
}

fn refused(s: &Semaphore) {
    assert!(
        s.acquire().map(forget).is_err(),
        "acquire and close: expected Closed, got a permit"
    );
}

/// Takes all available permits, up to 9.
fn has(s: &Semaphore, expected: usize, after: &str) {
    let got = (0..9).map_while(|_| s.try_acquire().map(forget)).count();
    assert!(
        got == expected,
        "after {after}: expected try_acquire to return {expected} permits, got {got}"
    );
}

/// Four threads have too many interleavings to explore. In the first one, each thread runs until it
/// sleeps.
fn in_order() {
    loom::stop_exploring();
}

/// With three waiters, a `wake` count above three must be large enough for every thread that could
/// proceed.
fn no_limit(what: &str) {
    let got = calls().most_asked;
    assert!(
        !(4..1 << 22).contains(&got),
        "{what}: expected a wake count large enough for any number of waiters, got wake({got})"
    );
}
