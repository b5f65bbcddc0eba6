use super::{Cache, CacheAside, CacheError, Entry, Source, SourceError};
use seeded::Rng;
use std::cell::{Cell, RefCell};
use std::collections::{BTreeMap, BTreeSet};

#[test]
fn miss_fills_the_cache_and_hit_skips_the_source() {
    run(|test| {
        test.get("7", 0);
        test.get("7", 20_000);
    });
}

#[test]
fn missing_row_is_cached_briefly() {
    run(|test| {
        test.get("8", 50_000);
        test.get("8", 54_999);
        test.get("8", 55_000);
    });
}

#[test]
fn entry_is_not_served_at_its_expiration_time() {
    run(|test| {
        test.get("7", 1 << 40);
        let expires = test.world.entry("7").unwrap().expires;
        test.get("7", expires - 1);
        test.get("7", expires);
    });
}

#[test]
fn source_error_is_returned_and_not_cached() {
    run(|test| {
        test.get("7", 0);
        test.fail(&["source.read"]);
        test.get("8", 1);
        test.get("7", 1);
        test.get("7", 80_000);
    });
}

#[test]
fn updated_row_is_visible_immediately() {
    run(|test| {
        test.get("7", 0);
        test.put("7", "coffee");
        test.get("7", 1);
    });
}

#[test]
fn new_row_is_visible_immediately() {
    run(|test| {
        test.get("8", 0);
        test.put("8", "cake");
        test.get("8", 1);
    });
}

#[test]
fn concurrent_read_during_put_leaves_no_stale_value() {
    run(|test| {
        test.world.reader_before_write.set(true);
        test.done.push(
            "another server reads 7 and fills the cache just before your write arrives".into(),
        );
        test.put("7", "coffee");
        test.fail(&["the answer of source.write"]);
        test.put("7", "milk");
    });
}

#[test]
fn a_failed_write_deletes_the_entry_too() {
    for failing in [&["the answer of source.write"], &["source.write"]] {
        run(|test| {
            test.get("7", 0);
            test.fail(failing);
            test.put("7", "coffee");
            test.get("7", 1);
        });
    }
}

#[test]
fn cache_error_does_not_reach_the_caller() {
    for failing in [&["cache.get"], &["cache.set"], &["cache.delete"]] {
        run(|test| {
            test.fail(failing);
            test.get("7", 0);
            test.get("8", 0);
            test.put("7", "coffee");
        });
    }
}

#[test]
fn entries_cached_together_expire_at_different_times() {
    for (what, keys) in [("10000 keys", 10_000), ("one key 10000 times", 1)] {
        run(|test| {
            let mut per_second = [0; 10];
            let mut different = BTreeSet::new();
            for number in 0..10_000 {
                let key = (number % keys).to_string();
                test.world
                    .rows
                    .replace([(key.clone(), "tea".into())].into());
                test.world.entries.take();
                test.done.clear();
                test.get(&key, 0);
                let jitter = test.world.entry(&key).unwrap().expires - 60_000;
                per_second[(jitter / 1_000).min(9) as usize] += 1;
                different.insert(jitter);
            }
            assert!(
                different.len() > 5_000,
                "loaded {what} at time 0: expected more than 5000 distinct expiration times, got {}",
                different.len()
            );
            assert!(
                per_second.iter().all(|count| (800..1_200).contains(count)),
                "loaded {what} at time 0: expected about 1000 expirations in each second from \
                 60 to 70, got {per_second:?}"
            );
        });
    }
}

#[test]
fn the_jitter_reaches_both_ends_of_its_range() {
    run(|test| {
        let mut missing = vec![60_000, 70_000];
        // With this many samples, uniform jitter misses an endpoint for only one seed in a million.
        for _ in 0..150_000 {
            test.world.calls.borrow_mut().clear();
            let _ = test.aside.get("7", 0);
            let entry = test.world.entries.borrow_mut().remove("7");
            let expires = entry
                .expect("get(\"7\", 0): expected an entry afterward, got none")
                .expires;
            missing.retain(|&end| end != expires);
            if missing.is_empty() {
                return;
            }
        }
        panic!(
            "loaded a key 150000 times at time 0: expected every expiration time from 60000 to \
             70000, got none at {missing:?}"
        );
    });
}

#[test]
fn random_calls_and_failures_follow_all_rules() {
    const FAILING: [&[&str]; 6] = [
        &[],
        &[],
        &["cache.get", "cache.set", "cache.delete"],
        &["source.read", "source.write"],
        &["cache.get", "source.read"],
        &["cache.delete", "the answer of source.write"],
    ];
    seeded::cases(300, |rng| {
        run(|test| {
            let mut now = 0;
            for _ in 0..rng.size() / 2 {
                now += rng.pick(&[0, 1_000, 4_000, 30_000]);
                let key = ["7", " Ké ", "ké"][rng.below(3)];
                match rng.weighted(&[6, 2, 2, 1]) {
                    0 => test.get(key, now),
                    1 => test.put(key, ["tea", " Café ", ""][rng.below(3)]),
                    2 => test.fail(FAILING[rng.below(6)]),
                    _ => drop(test.world.entries.take()),
                }
            }
        })
    });
}

/// Formats the most recent calls for a failure message.
fn last(done: &[String]) -> String {
    let skipped = done.len().saturating_sub(12);
    let calls = done[skipped..].join("\n");
    match skipped {
        0 => calls,
        _ => format!("({skipped} earlier lines)\n{calls}"),
    }
}

/// The cache and the source.
#[derive(Default)]
struct World {
    entries: RefCell<BTreeMap<String, Entry>>,
    rows: RefCell<BTreeMap<String, String>>,
    calls: RefCell<Vec<&'static str>>,
    failing: Cell<&'static [&'static str]>,
    reader_before_write: Cell<bool>,
}

impl World {
    fn fails(&self, call: &str) -> bool {
        self.failing.get().contains(&call)
    }

    fn call<E>(&self, call: &'static str, error: E) -> Result<(), E> {
        let mut calls = self.calls.borrow_mut();
        calls.push(call);
        assert!(
            calls.len() < 12,
            "expected only a few calls per request, got {calls:?}"
        );
        if self.fails(call) { Err(error) } else { Ok(()) }
    }

    fn count(&self, call: &str) -> usize {
        self.calls
            .borrow()
            .iter()
            .filter(|each| **each == call)
            .count()
    }

    fn entry(&self, key: &str) -> Option<Entry> {
        self.entries.borrow().get(key).cloned()
    }

    fn row(&self, key: &str) -> Option<String> {
        self.rows.borrow().get(key).cloned()
    }
}

impl Cache for &World {
    fn get(&self, key: &str) -> Result<Option<Entry>, CacheError> {
        self.call("cache.get", CacheError)?;
        Ok(self.entry(key))
    }

    fn set(&self, key: &str, entry: Entry) -> Result<(), CacheError> {
        self.call("cache.set", CacheError)?;
        self.entries.borrow_mut().insert(key.into(), entry);
        Ok(())
    }

    fn delete(&self, key: &str) -> Result<(), CacheError> {
        self.call("cache.delete", CacheError)?;
        self.entries.borrow_mut().remove(key);
        Ok(())
    }
}

impl Source for &World {
    fn read(&self, key: &str) -> Result<Option<String>, SourceError> {
        self.call("source.read", SourceError)?;
        Ok(self.row(key))
    }

    fn write(&self, key: &str, value: &str) -> Result<(), SourceError> {
        if self.reader_before_write.get() {
            let entry = Entry {
                value: self.row(key),
                expires: 60_000,
            };
            self.entries.borrow_mut().insert(key.into(), entry);
        }
        self.call("source.write", SourceError)?;
        self.rows.borrow_mut().insert(key.into(), value.into());
        self.call("the answer of source.write", SourceError)
    }
}

/// Checks each call against the rules, based on the state of the cache and the source before the
/// call.
struct Test<'a> {
    world: &'a World,
    aside: CacheAside<&'a World, &'a World>,
    done: Vec<String>,
}

fn run(script: impl FnOnce(&mut Test)) {
    let world = &World::default();
    world.rows.borrow_mut().insert("7".into(), "tea".into());
    script(&mut Test {
        world,
        aside: CacheAside::new(world, world, Rng::new(1)),
        done: vec!["the source has 7 = tea".into()],
    });
}

impl Test<'_> {
    fn fail(&mut self, calls: &'static [&'static str]) {
        self.done.push(format!("failing from now on: {calls:?}"));
        self.world.failing.set(calls);
    }

    #[track_caller]
    fn calls(&self, call: &str, expected: usize) {
        let got = self.world.count(call);
        assert!(
            got == expected,
            "{}: expected {expected} x {call}, got {got}",
            last(&self.done)
        );
    }

    #[track_caller]
    fn get(&mut self, key: &str, now: u64) {
        let world = self.world;
        let before = world.entry(key);
        self.done
            .push(format!("get({key:?}, {now}), with {before:?} in the cache"));
        let hit = before.filter(|entry| now < entry.expires && !world.fails("cache.get"));
        let expected = match &hit {
            Some(entry) => Ok(entry.value.clone()),
            None if world.fails("source.read") => Err(SourceError),
            None => Ok(world.row(key)),
        };
        world.calls.take();
        let got = self.aside.get(key, now);
        assert!(
            got == expected,
            "{}: expected {expected:?}, got {got:?}",
            last(&self.done)
        );
        self.calls("source.read", usize::from(hit.is_none()));
        self.calls("source.write", 0);
        if hit.is_some() {
            self.calls("cache.delete", 0);
        }
        let (None, Ok(value)) = (hit, got) else {
            return self.calls("cache.set", 0);
        };
        let expires = if value.is_some() {
            now + 60_000..=now + 70_000
        } else {
            now + 5_000..=now + 5_000
        };
        let got = world.entry(key);
        let stored = got
            .as_ref()
            .is_some_and(|entry| entry.value == value && expires.contains(&entry.expires));
        assert!(
            stored || world.fails("cache.set"),
            "{}: expected an entry of {value:?} that expires in {expires:?}, got {got:?}",
            last(&self.done)
        );
    }

    #[track_caller]
    fn put(&mut self, key: &str, value: &str) {
        let world = self.world;
        self.done.push(format!("put({key:?}, {value:?})"));
        let refused = world.fails("source.write");
        let expected = if refused || world.fails("the answer of source.write") {
            Err(SourceError)
        } else {
            Ok(())
        };
        world.calls.take();
        let got = self.aside.put(key, value);
        assert!(
            got == expected,
            "{}: expected {expected:?}, got {got:?}",
            last(&self.done)
        );
        self.calls("source.write", 1);
        self.calls("cache.set", 0);
        let (row, entry) = (world.row(key), world.entry(key));
        assert!(
            refused || row.as_deref() == Some(value),
            "{}: expected {value:?} in the source, got {row:?}",
            last(&self.done)
        );
        assert!(
            entry.is_none() || world.fails("cache.delete"),
            "{}: expected no entry afterward, got {entry:?}",
            last(&self.done)
        );
    }
}
