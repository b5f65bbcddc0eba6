use super::{Log, explore, same, settle, start};
use shuttle::sync::atomic::{AtomicUsize, Ordering::SeqCst};
use std::sync::{Arc, Mutex};

fn count_twice(raise: fn(&AtomicUsize)) {
    explore(40, "two threads increment a counter", move || {
        let count = Arc::new(AtomicUsize::new(0));
        for count in [count.clone(), count.clone()] {
            start(move || raise(&count));
        }
        settle();
        same("the count", count.load(SeqCst), 2);
    });
}

#[test]
fn a_correct_counter_passes() {
    count_twice(|count| {
        count.fetch_add(1, SeqCst);
    });
}

#[test]
#[should_panic(expected = "the count: expected 2, got 1")]
fn detects_a_lost_update() {
    count_twice(|count| count.store(count.load(SeqCst) + 1, SeqCst));
}

#[test]
#[should_panic(expected = "blocked forever")]
fn detects_a_thread_that_is_never_woken() {
    explore(1, "a blocked thread", || Log::default().wait_for(1));
}

#[test]
#[should_panic(expected = "keeps running")]
fn detects_a_spinning_thread() {
    explore(1, "a spinning thread", || {
        loop {
            shuttle::thread::yield_now();
        }
    });
}

#[test]
#[should_panic(expected = "expected it to block")]
fn detects_a_call_that_returns_early() {
    explore(1, "a call that does not block", || {
        start(|| ()).waits("the call")
    });
}

#[test]
fn interleavings_vary_and_are_reproducible() {
    let [first, second] = [(); 2].map(|()| {
        let orders = Arc::new(Mutex::new(Vec::new()));
        let theirs = orders.clone();
        explore(20, "three threads", move || {
            let log = Log::default();
            for n in 0..3 {
                let log = log.clone();
                start(move || log.add(n));
            }
            settle();
            theirs.lock().unwrap().push(log.all());
        });
        orders.lock().unwrap().clone()
    });
    assert_eq!(first, second);
    assert_eq!(first.len(), 20);
    assert!(first.iter().any(|order| *order != first[0]));
}

#[test]
fn a_panic_outside_a_scenario_does_not_silence_later_ones() {
    explore(1, "installs the panic hook", || ());
    std::panic::catch_unwind(|| panic!("caught by the test")).unwrap_err();
    assert!(!super::REPORTED.get());
}
