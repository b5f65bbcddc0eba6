use counted::expect;
use std::sync::atomic::{AtomicU64, Ordering::SeqCst};
use std::sync::{Arc, Mutex, mpsc};
use std::thread;
use std::time::Duration;

use super::Reference::{ChildOf, FollowsFrom};
use super::{Context, Host, Record, TextMap, Tracer, activate, extract, inject};

#[test]
fn a_span_is_reported_once_with_its_times() {
    let (host, tracer) = setup(9);
    let builder = tracer.start("pay").tag("card", "debit");
    host.time.store(3, SeqCst);
    let mut span = builder.begin();
    host.time.store(5, SeqCst);
    span.log("retry");
    span.log("ok");
    host.time.store(8, SeqCst);
    span.finish();
    let expected = Record {
        name: "pay".into(),
        trace: 1,
        id: 1,
        parent: None,
        start: 3,
        end: 8,
        tags: map(&[("card", "debit")]),
        logs: vec![(5, "retry".into()), (5, "ok".into())],
    };
    expect!(
        tracer.drain().records,
        vec![expected],
        "begin at 3, two logs at 5, finish at 8"
    );
    span.log("late");
    span.finish();
    drop(span);
    expect!(
        tracer.drain().records,
        vec![],
        "the new records after a finished span logs, finishes again and is dropped"
    );

    let (host, tracer) = setup(9);
    let big = u64::MAX - 9;
    host.time.store(big, SeqCst);
    host.ids.store(big - 1, SeqCst);
    let root = tracer.start("root").begin();
    let mut span = tracer
        .start("pay")
        .tag("a", "b")
        .child_of(root.context())
        .begin();
    span.set_baggage("plan", "free");
    let logs = [" A ", " A ", ""].map(|text| {
        span.log(text);
        (big, text.to_string())
    });
    span.finish();
    host.time.store(big + 1, SeqCst);
    span.log("late");
    drop(span);
    let expected = Record {
        name: "pay".into(),
        trace: big,
        id: big + 1,
        parent: Some((ChildOf, big)),
        start: big,
        end: big,
        tags: map(&[("a", "b")]),
        logs: logs.into(),
    };
    expect!(
        tracer.drain().records,
        vec![expected],
        "a child of a sampled root logs three times and finishes\n\
         it logs again and is dropped\nthe reported records"
    );
}

#[test]
fn dropping_a_span_ends_it() {
    let (host, tracer) = setup(9);
    {
        let _span = tracer.start("pay").begin();
        host.time.store(4, SeqCst);
    }
    expect!(
        tracer.drain().records.first().map(|r| r.end),
        Some(4),
        "the end of a span that is dropped at 4"
    );
    let (_, tracer) = setup(9);
    let root = tracer.start("root").begin();
    drop(tracer.start("child").child_of(root.context()).begin());
    drop(tracer.start("not sampled").begin());
    drop(root);
    expect!(
        tracer
            .drain()
            .records
            .iter()
            .map(|r| r.id)
            .collect::<Vec<_>>(),
        vec![2, 1],
        "spans 2, 3 (not sampled) and 1 are dropped: ids in the queue"
    );
}

#[test]
fn baggage_propagates_only_to_descendants() {
    let (_, tracer) = setup(9);
    let mut root = tracer.start("root").begin();
    root.set_baggage("plan", "free");
    let _scope = activate(root.context());
    let mut child = tracer.start("child").begin();
    child.set_baggage("plan", "gold");
    let sibling = tracer.start("sibling").begin();
    let below = tracer.start("below").follows_from(child.context()).begin();
    for (who, span, plan) in [
        ("root", &root, "free"),
        ("sibling", &sibling, "free"),
        ("child's follower", &below, "gold"),
    ] {
        expect!(
            span.context().baggage,
            map(&[("plan", plan)]),
            "the root sets free, a child sets gold: baggage of the {who}"
        );
    }
    root.set_baggage("plan", "later");
    expect!(
        tracer.start("child").begin().context().baggage,
        map(&[("plan", "free")]),
        "the root sets baggage after its context was activated: baggage of a new child"
    );
    let other = Context {
        sampled: false,
        baggage: map(&[("a", "1")]),
        ..child.context()
    };
    let mut span = tracer.start("other").child_of(other).begin();
    span.set_baggage("A", "");
    span.finish();
    span.set_baggage("b", " X");
    expect!(
        span.context().baggage,
        map(&[("a", "1"), ("A", ""), ("b", " X")]),
        "not sampled, explicit parent has a=1: set A, finish, set b"
    );
}

#[test]
fn active_span_is_thread_local() {
    let (_, tracer) = setup(9);
    let root = tracer.start("root").begin();
    let context = root.context();
    let _scope = activate(root.context());
    let work = || {
        let alone = tracer.start("alone").begin().context().trace;
        let _scope = activate(context);
        (alone, tracer.start("handed").begin().context().trace)
    };
    expect!(
        thread::scope(|threads| threads.spawn(work).join().unwrap()),
        (2, 1),
        "trace ids on a new thread, before and after it activates span 1"
    );
}

#[test]
fn a_full_queue_drops_and_counts() {
    counted::ends(|_| {
        for capacity in [0, 2] {
            let (_, tracer) = setup(capacity as usize);
            let root = tracer.start("kept").begin();
            let other = tracer.start("not sampled").begin();
            for first in [3, 7] {
                for parent in [&root, &root, &root, &other] {
                    tracer
                        .start("child")
                        .child_of(parent.context())
                        .begin()
                        .finish();
                }
                let queue = tracer.drain();
                let ids: Vec<u64> = queue.records.iter().map(|r| r.id).collect();
                let what = format!("capacity {capacity}, 3 sampled spans and 1 unsampled");
                expect!(
                    ids,
                    Vec::from_iter(first..first + capacity),
                    "{what}\nthe IDs in the queue"
                );
                expect!(
                    queue.dropped,
                    3 - capacity,
                    "{what}\nthe count of dropped spans"
                );
            }
        }
    });
}

#[test]
fn two_threads_cannot_both_take_the_last_slot() {
    counted::ends(|_| {
        let (host, tracer) = setup(1);
        let tracer = Arc::new(tracer);
        let mut first = tracer.start("first").begin();

        let (start, started) = mpsc::channel();
        let (finish, finished) = mpsc::channel();
        let shared = tracer.clone();
        let parent = first.context();
        let other_thread = thread::spawn(move || {
            started.recv().ok();
            shared.start("second").child_of(parent).begin().finish();
            finish.send(()).ok();
        });

        *host.interruption.lock().unwrap() = Some(Box::new(move || {
            start.send(()).ok();
            // The wait times out if `finish` reads the clock under the lock, which is also correct.
            finished.recv_timeout(Duration::from_millis(500)).ok();
        }));
        first.finish();
        // This starts the other thread even if `finish` didn't read the clock.
        host.now();
        other_thread.join().expect("the other thread panicked");

        let queue = tracer.drain();
        let what = "capacity 1: while `finish` reads the clock, another thread finishes a span";
        expect!(queue.records.len(), 1, "{what}\nthe length of the queue");
        expect!(queue.dropped, 1, "{what}\nthe count of dropped spans");
    });
}

#[test]
fn context_round_trips_through_headers() {
    for sampled in [true, false] {
        let mut headers = map(&[("accept", "*/*")]);
        expect!(extract(&headers), None, "extract without a context");
        let context = Context {
            trace: u64::MAX,
            span: 1 << 40,
            sampled,
            baggage: map(&[("accept", "a=b, c;é:"), ("baggage-Plan", "")]),
        };
        inject(&context, &mut headers);
        expect!(
            headers.get("accept").map(String::as_str),
            Some("*/*"),
            "the accept header after inject"
        );
        expect!(extract(&headers), Some(context), "inject, then extract");
    }
    for baggage in [
        map(&[]),
        map(&[
            ("a=b, c;é:", " %41|&\n\\ "),
            ("", "x"),
            ("K", "1"),
            ("k", "2"),
        ]),
        map(&[("trace", "x"), ("span-id", "y"), ("sampled", "z")]),
    ] {
        let context = Context {
            trace: (1 << 53) + 1,
            span: u64::MAX - 1,
            sampled: true,
            baggage,
        };
        let mut headers = map(&[("Lost-baggage-Desk", "")]);
        inject(&context, &mut headers);
        expect!(
            headers.get("Lost-baggage-Desk").map(String::as_str),
            Some(""),
            "the Lost-baggage-Desk header after inject"
        );
        expect!(extract(&headers), Some(context), "inject, then extract");
    }
}

#[test]
fn a_baggage_key_may_look_like_a_header_name() {
    let mut context = Context {
        trace: 1,
        span: 2,
        sampled: true,
        baggage: map(&[("plan", "free")]),
    };
    // The header names are your choice, so each round uses those from the previous round as keys.
    for _ in 0..3 {
        let mut headers = TextMap::new();
        inject(&context, &mut headers);
        expect!(
            extract(&headers),
            Some(context.clone()),
            "inject, then extract"
        );
        context.baggage = headers.into_keys().map(|name| (name, "x".into())).collect();
    }
}

#[test]
fn random_programs_across_three_services_build_correct_trees() {
    seeded::cases(200, |rng| {
        let host = Arc::new(Fake::default());
        let tracers = [(); 3].map(|()| Tracer::new(host.clone(), 9));
        let (mut made, mut scopes) = (Vec::<Context>::new(), Vec::new());
        let (mut story, mut roots) = (String::new(), 0);
        for id in 1..3 + rng.size() as u64 / 10 {
            if id > 1 && rng.chance(0.6) {
                let context = rng.pick(&made).clone();
                story += &format!("activate span {}\n", context.span);
                scopes.push((context.clone(), activate(context)));
            }
            if rng.chance(0.4) && scopes.pop().is_some() {
                story += "drop the newest scope\n";
            }
            let tracer = rng.pick(&tracers);
            let mut builder = tracer.start("work");
            let mut parent = scopes.last().map(|scope| (ChildOf, scope.0.clone()));
            story += &format!("begin span {id}");
            if id > 1 && rng.chance(0.4) {
                let (how, context) = (*rng.pick(&[ChildOf, FollowsFrom]), rng.pick(&made).clone());
                story += &format!(" {how:?} {}", context.span);
                builder = if how == ChildOf {
                    builder.child_of(context.clone())
                } else {
                    builder.follows_from(context.clone())
                };
                parent = Some((how, context));
            }
            story += "\n";
            roots += u64::from(parent.is_none());
            let (trace, sampled) = parent
                .as_ref()
                .map_or((id, roots % 2 == 1), |(_, p)| (p.trace, p.sampled));
            let mut span = builder.begin();
            span.log("working");
            span.finish();
            expect!(
                span.context(),
                Context {
                    trace,
                    span: id,
                    sampled,
                    baggage: map(&[]),
                },
                "{story}its context"
            );
            expect!(
                host.asked.load(SeqCst),
                roots,
                "{story}number of calls to sample"
            );
            expect!(
                tracer
                    .drain()
                    .records
                    .pop()
                    .map(|r| (r.trace, r.id, r.parent)),
                sampled.then_some((trace, id, parent.map(|(how, p)| (how, p.span)))),
                "{story}its reported (trace, id, parent)"
            );
            made.push(span.context());
        }
        while scopes.pop().is_some() {}
    });
}

#[test]
fn ending_span_leaves_its_context_active() {
    let (_, tracer) = setup(9);
    let mut root = tracer.start("root").begin();
    let _scope = activate(root.context());
    root.set_baggage("a", "1");
    let inner = activate(root.context());
    root.finish();
    drop(root);
    let next = || {
        let context = tracer.start("next").begin().context();
        (context.trace, context.baggage)
    };
    let story = "span 1 is activated, sets a=1, is activated again and ends";
    expect!(
        next(),
        (1, map(&[("a", "1")])),
        "{story}: (trace, baggage) of a new span"
    );
    drop(inner);
    expect!(
        next(),
        (1, map(&[])),
        "{story}: the same after the inner scope is dropped"
    );
}

/// Assigns IDs starting at 1, and samples every other trace, starting with the first.
#[derive(Default)]
struct Fake {
    time: AtomicU64,
    ids: AtomicU64,
    asked: AtomicU64,
    /// Runs during the next call to `now`.
    interruption: Mutex<Option<Box<dyn FnOnce() + Send>>>,
}

impl Host for Fake {
    fn now(&self) -> u64 {
        let interruption = self.interruption.lock().unwrap().take();
        if let Some(interruption) = interruption {
            interruption();
        }

        self.time.load(SeqCst)
    }

    fn new_id(&self) -> u64 {
        self.ids.fetch_add(1, SeqCst) + 1
    }

    fn sample(&self) -> bool {
        self.asked.fetch_add(1, SeqCst).is_multiple_of(2)
    }
}

fn setup(capacity: usize) -> (Arc<Fake>, Tracer) {
    let host = Arc::new(Fake::default());
    (host.clone(), Tracer::new(host, capacity))
}

fn map(pairs: &[(&str, &str)]) -> TextMap {
    pairs.iter().map(|&(k, v)| (k.into(), v.into())).collect()
}
