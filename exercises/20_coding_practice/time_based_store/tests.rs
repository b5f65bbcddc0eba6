use super::TimeMap;
use counted::growth::{LOG_N_PER_CALL, grows};
use counted::problem::{equal, expect, run};

use seeded::cases;

/// Checks every key at each of these times, after every write.
fn check(writes: &[(&str, &str, u64)], times: &[u64]) {
    let mut map = TimeMap::new();
    for (i, &(key, value, timestamp)) in writes.iter().enumerate() {
        let done = &writes[..=i];
        run(format_args!("set with {done:?}"), || {
            map.set(key, value, timestamp)
        });
        for key in ["a", "ab", "é", "mode"] {
            for &time in times {
                let expected = done
                    .iter()
                    .rfind(|write| write.0 == key && write.2 <= time)
                    .map(|write| write.1);
                expect(
                    format_args!("get({key:?}, {time}) after {done:?}"),
                    expected,
                    || map.get(key, time),
                );
            }
        }
    }
}

#[test]
fn solves_the_example() {
    expect(
        format_args!("mode is fast from 10 and safe from 20; get at 9, 19 and 20"),
        [None, Some("fast".to_string()), Some("safe".to_string())],
        || {
            let mut map = TimeMap::new();
            map.set("mode", "fast", 10);
            map.set("mode", "safe", 20);
            [9, 19, 20].map(|time| map.get("mode", time).map(String::from))
        },
    );
}

#[test]
fn finds_exact_timestamp() {
    check(&[("a", "fast", 10), ("a", "safe", 20)], &[10]);
}

#[test]
fn returns_latest_earlier_version() {
    check(
        &[("a", "fast", 10), ("a", "safe", 20)],
        &[19, 21, 1 << 32, 1 << 60],
    );
    check(
        &[("mode", "fast", 10), ("mode", "safe", 20)],
        &[9, 10, 19, 20],
    );
}

#[test]
fn returns_none_before_first_write() {
    check(&[("a", "fast", 10)], &[0, 9]);
}

#[test]
fn same_timestamp_replaces_value() {
    check(&[("a", "fast", 10), ("a", "", 10)], &[10]);
}

#[test]
fn keys_have_independent_timestamps() {
    check(&[("a", "x", 1 << 60), ("ab", "y", 0)], &[0, 1 << 60]);
}

#[test]
fn random_calls_match_model() {
    cases(60, |rng| {
        let mut clocks = [0; 3];
        let writes = rng.vec(12, |rng| {
            let key = rng.below(3);
            clocks[key] += rng.range(0..3_u64);
            (
                ["a", "ab", "é"][key],
                *rng.pick(&["w", "x", "y", "z"]),
                clocks[key],
            )
        });
        check(&writes, &[0, 1, 2, 3, 4, 5, 6, 9]);
    });
}

#[test]
fn reads_are_fast() {
    grows(LOG_N_PER_CALL, 256, 60_000, "versions", |trial| {
        let values: Vec<String> = (0..trial.size).map(|i| i.to_string()).collect();
        let mut map = TimeMap::new();
        trial.time("write every version of one key, and then read each", || {
            for (value, i) in values.iter().zip(0..) {
                map.set("key", value, 2 * i);
            }
            for (value, i) in values.iter().zip(0..) {
                equal(map.get("key", 2 * i + 1), Some(value.as_str()));
            }
        });
    });
}

#[test]
fn handles_many_keys() {
    grows(LOG_N_PER_CALL, 256, 30_000, "keys", |trial| {
        let keys: Vec<String> = (0..trial.size).map(|i| format!("key{i:05}")).collect();
        let mut map = TimeMap::new();
        trial.time("reads that find a value and reads that don't", || {
            for key in &keys {
                map.set(key, key, 10);
            }
            for key in &keys {
                equal(map.get(key, 10), Some(key.as_str()));
                equal(map.get(key, 9), None);
                equal(map.get("missing", 10), None);
            }
        });
    });
}

#[test]
fn handles_many_writes_at_one_timestamp() {
    grows(LOG_N_PER_CALL, 256, 40_000, "writes", |trial| {
        let mut map = TimeMap::new();
        trial.time(
            "one key and one timestamp, with a read after each write",
            || {
                for i in 0..trial.size {
                    let value = i.to_string();
                    map.set("key", &value, 5);
                    equal(map.get("key", 5), Some(value.as_str()));
                }
            },
        );
    });
}
