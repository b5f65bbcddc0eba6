use super::LfuCache;
use Op::{Get, Put};
use counted::Probe;
use counted::growth::{CONSTANT_PER_CALL, grows};
use counted::problem::{equal, expect, large, run, within};
use seeded::cases;

#[derive(Clone, Copy, Debug)]
enum Op {
    Get(char),
    Put(char, u8),
}

/// Runs the operations, and then gets every key to reveal which ones were evicted.
fn check(capacity: usize, ops: &[Op]) {
    let ops: Vec<Op> = ops.iter().copied().chain(('a'..='f').map(Get)).collect();
    let mut cache = LfuCache::new(capacity);
    // Each entry is (use count, time of last use, key, value).
    let mut model: Vec<(u32, usize, char, u8)> = Vec::new();
    for (now, &op) in ops.iter().enumerate() {
        let done = &ops[..=now];
        let (Get(key) | Put(key, _)) = op;
        let found = model.iter().position(|entry| entry.2 == key);
        if let Some(i) = found {
            model[i].0 += 1;
            model[i].1 = now;
        }
        let Put(_, value) = op else {
            expect(
                format_args!("capacity {capacity}, the last of {done:?}"),
                found.map(|i| model[i].3),
                || cache.get(&key).copied(),
            );
            continue;
        };
        run(format_args!("capacity {capacity}, {done:?}"), || {
            cache.put(key, value)
        });
        if let Some(i) = found {
            model[i].3 = value;
        } else if capacity > 0 {
            model.sort_unstable_by(|a, b| b.cmp(a));
            model.truncate(capacity - 1);
            model.push((1, now, key, value));
        }
    }
}

#[test]
fn stores_and_replaces_values() {
    check(2, &[Put('a', 1), Put('b', 2), Get('a'), Put('b', 3)]);
}

#[test]
fn zero_capacity_stores_nothing() {
    check(0, &[Put('a', 1), Put('b', 2)]);
}

#[test]
fn evicts_lowest_count() {
    check(2, &[Put('a', 1), Get('a'), Put('b', 2), Put('c', 3)]);
}

#[test]
fn breaks_ties_by_recency() {
    check(2, &[Put('a', 1), Put('b', 2), Put('c', 3)]);
    check(
        2,
        &[Put('a', 1), Put('b', 2), Get('b'), Get('a'), Put('c', 3)],
    );
    check(
        2,
        &[
            Put('a', 1),
            Put('b', 2),
            Get('a'),
            Put('c', 3),
            Get('c'),
            Put('d', 4),
        ],
    );
}

#[test]
fn replacing_a_value_counts_as_a_use() {
    check(2, &[Put('a', 1), Put('b', 2), Put('a', 3), Put('c', 4)]);
}

#[test]
fn new_key_enters_when_all_counts_are_high() {
    check(1, &[Put('a', 1), Get('a'), Get('a'), Put('b', 2)]);
}

#[test]
fn new_key_starts_with_lowest_count() {
    check(
        2,
        &[
            Put('a', 1),
            Put('b', 2),
            Get('a'),
            Get('b'),
            Put('c', 3),
            Put('d', 4),
        ],
    );
}

#[test]
fn distinguishes_high_counts() {
    let what =
        format_args!("get(a) and get(b) after using a 400 times, b 300 times and then putting c");
    expect(what, (Some(1), None), || {
        let mut cache = LfuCache::new(2);
        for (key, value, uses) in [('a', 1, 400), ('b', 2, 300)] {
            cache.put(key, value);
            for _ in 1..uses {
                cache.get(&key);
            }
        }
        cache.put('c', 3);
        (cache.get(&'a').copied(), cache.get(&'b').copied())
    });
}

#[test]
fn random_operations_match_model() {
    cases(500, |rng| {
        let ops = rng.vec(4 + rng.size() / 2, |rng| {
            let key = char::from(rng.range(b'a'..=b'f'));
            if rng.chance(0.5) {
                Get(key)
            } else {
                Put(key, rng.range(0..100))
            }
        });
        check(rng.range(1..=4), &ops);
    });
}

#[test]
fn operations_do_not_scan_the_cache() {
    large(
        "capacity 15,000: 15,000 puts, 5,000 gets, then 20,000 puts of new keys",
        || {
            let mut cache = LfuCache::new(15_000);
            within(32 * 40_000, || {
                for key in 0..15_000 {
                    cache.put(Probe::new(key), key);
                }
                for key in 5_000..10_000 {
                    equal(cache.get(&Probe::new(key)), Some(&key));
                }
                for key in 15_000..35_000 {
                    cache.put(Probe::new(key), key);
                }
            });
            for (key, kept) in [(0, false), (5_000, true), (24_999, false), (25_000, true)] {
                expect(format_args!("get({key})"), kept.then_some(key), || {
                    cache.get(&Probe::new(key)).copied()
                });
            }
        },
    );
}

#[test]
fn get_does_not_scan_entries_with_the_same_count() {
    grows(CONSTANT_PER_CALL, 400, 51_200, "entries", |trial| {
        let size = trial.size;
        let mut cache = LfuCache::new(size);
        trial.time("put a new key until the cache is full", || {
            for key in 0..size {
                cache.put(key, key);
            }
        });
        trial.time(
            "get the middle third of the keys, which all have the same count",
            || {
                for key in size / 3..size * 2 / 3 {
                    equal(cache.get(&key), Some(&key));
                }
            },
        );
    });
}
