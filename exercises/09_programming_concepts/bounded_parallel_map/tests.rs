use super::parallel_map;
use std::panic::{AssertUnwindSafe, catch_unwind, resume_unwind};
use turns::{Log, boom, explore, same, settle, start};

#[test]
fn results_are_in_input_order() {
    for (count, limit) in [(0, 2), (1, 1), (4, 1), (5, 2), (6, 3), (2, 9)] {
        explore(12, "a plain map", move || {
            let got = parallel_map((0..count).collect(), limit, |n| {
                shuttle::thread::yield_now();
                n * 10
            });
            same(
                &format!("0..{count} times ten, with a limit of {limit}"),
                got,
                (0..count).map(|n| n * 10).collect::<Vec<usize>>(),
            );
        });
    }
}

#[test]
fn thread_count_stays_within_the_limit() {
    explore(6, "six items, a limit of 2", || {
        let ids = parallel_map(vec![(); 6], 2, |()| shuttle::thread::current().id());
        let threads = ids
            .into_iter()
            .collect::<std::collections::HashSet<_>>()
            .len();
        assert!(
            threads <= 2,
            "six items: expected at most 2 threads, got {threads}"
        );
    });
}

#[test]
fn each_finished_call_starts_another() {
    for (count, limit) in [(6, 1), (6, 2), (6, 3), (6, 9), (40, 2), (18, 17)] {
        let runs = if count == 6 { 8 } else { 1 };
        explore(
            runs,
            "calls finish one at a time, newest first",
            move || {
                let (started, freed) = (Log::default(), Log::default());
                let (log, gate) = (started.clone(), freed.clone());
                let call = start(move || {
                    parallel_map((0..count).collect(), limit, |n| {
                        log.add(n);
                        gate.wait_for(n);
                        n
                    })
                });
                for ended in 0..count {
                    settle();
                    same(
                        &format!(
                            "calls started out of {count}, limit {limit}, after {ended} had finished"
                        ),
                        started.all().len(),
                        (limit + ended).min(count),
                    );
                    freed.add(
                        started
                            .all()
                            .into_iter()
                            .rfind(|n| !freed.all().contains(n))
                            .unwrap(),
                    );
                }
                call.gives("the map", Vec::from_iter(0..count));
            },
        );
    }
    explore(1, "70 items, a limit of 70", || {
        let (started, freed) = (Log::default(), Log::default());
        let (log, gate) = (started.clone(), freed.clone());
        start(move || {
            parallel_map((0..70).collect(), 70, |n| {
                log.add(n);
                gate.wait_for(0)
            })
        });
        settle();
        same("calls started out of 70, limit 70", started.all().len(), 70);
        freed.add(0);
    });
}

#[derive(Debug, PartialEq)]
enum Outcome {
    NoPanic,
    PanicWithStr(&'static str),
    PanicWithString(String),
    PanicWithUsize(usize),
    PanicWithAnotherType,
}

fn outcome<T>(result: std::thread::Result<T>) -> Outcome {
    let Err(payload) = result else {
        return Outcome::NoPanic;
    };
    if let Some(&text) = payload.downcast_ref::<&str>() {
        Outcome::PanicWithStr(text)
    } else if let Some(text) = payload.downcast_ref::<String>() {
        Outcome::PanicWithString(text.clone())
    } else if let Some(&number) = payload.downcast_ref::<usize>() {
        Outcome::PanicWithUsize(number)
    } else {
        Outcome::PanicWithAnotherType
    }
}

#[test]
fn panic_propagates_after_running_calls_finish() {
    for bad in 0..2 {
        explore(8, "one of two calls panics", move || {
            let freed = Log::default();
            let gate = freed.clone();
            let f = move |n| {
                gate.wait_for(n);
                if n == bad {
                    boom()
                }
            };
            let call = start(move || {
                outcome(catch_unwind(AssertUnwindSafe(|| {
                    parallel_map(vec![0, 1], 2, f)
                })))
            });
            settle();
            freed.add(bad);
            call.waits("the map while a call is still running");
            freed.add(1 - bad);
            call.gives("parallel_map", Outcome::PanicWithStr("boom"));
        });
    }
    for (count, limit) in [(1, 2), (3, 1), (7, 2)] {
        explore(3, "every call panics", move || {
            let got = catch_unwind(|| parallel_map(vec![(); count], limit, |()| boom::<()>()));
            same("parallel_map", outcome(got), Outcome::PanicWithStr("boom"));
        });
    }
    for bad in 0..5_usize {
        explore(6, "one of five calls panics with its number", move || {
            let f = |n| {
                if n == bad {
                    resume_unwind(Box::new(n))
                }
            };
            let got = catch_unwind(|| parallel_map((0..5).collect(), 2, f));
            same("parallel_map", outcome(got), Outcome::PanicWithUsize(bad));
        });
    }
}

#[test]
fn a_limit_of_zero_panics() {
    explore(1, "a limit of 0", || {
        same("a limit of 1", parallel_map(vec![-1], 1, i32::abs), [1]);
        for items in [vec![], vec![1]] {
            let got = catch_unwind(|| parallel_map(items, 0, i32::abs));
            assert!(got.is_err(), "a limit of 0: expected a panic, got {got:?}");
        }
    });
}
