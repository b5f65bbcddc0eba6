use std::ops::Range;

use respd_tests::contention::{check_no_lost_updates, check_usage_under_contention};
use respd_tests::{Command, Expiry, Redis, Reply, Workload, command, error, ok, race};
use tcp_tests::{Client, Launch, Server};

fn start(limit: usize) -> Server {
    Launch::new().env("MAXMEMORY", limit).start()
}

/// Returns keys such as "new00042". With a value of two digits, each takes 10 bytes.
fn keys(prefix: &str, numbers: Range<usize>) -> Vec<String> {
    numbers
        .map(|number| format!("{prefix}{number:05}"))
        .collect()
}

#[track_caller]
fn store(client: &mut Client, keys: &[String]) {
    client.check_all(keys.iter().map(|key| (format!("SET {key} 10"), ok())));
}

#[test]
fn there_is_no_limit_by_default_or_with_zero() {
    for server in [Server::start(), start(0)] {
        let mut ann = server.connect("ann");
        for key in ["a", "b", "c"] {
            ann.check(command("SET").args([key, &"x".repeat(1_000_000)]), ok());
        }
        ann.check("DBSIZE", 3);
    }
}

#[test]
fn keys_are_evicted_only_when_the_usage_is_over_the_limit() {
    let server = start(20);
    let mut ann = server.connect("ann");
    ann.check("MSET a 123456789 b 123456789", ok());
    ann.check("DBSIZE", 2);
    ann.check("SET a 987654321 EX 1000", ok());
    ann.check("DBSIZE", 2);
    ann.check(command("SET c").arg(""), ok());
    ann.check("EXISTS a b", 1);
    ann.check("SET d 1234567890123456789", ok());
    ann.check(
        "MGET a b c d",
        [None, None, None, Some("1234567890123456789")],
    );
}

#[test]
fn the_usage_follows_every_kind_of_change() {
    let server = start(20);
    let mut ann = server.connect("ann");
    // Each of these leaves 10 bytes in use, under the key a.
    for steps in [
        &["SET a 1234567890123456789", "SET a 123456789"][..],
        &["SET a 1", "MSET a 1234 a 123456789"],
        &["SET a 1000000000", "DECR a"],
        &["SET a 99999999", "INCR a"],
        &["SET a éééé!"],
        &["SET a 123456789", "SET b 123456789", "DEL b b"],
        &["SET a 123456789", "SET b 123456789", "EXPIRE b 0"],
        &["SET a 123456789", "SET a 1 NX", "SET b 1 XX", "INCRBY b x"],
    ] {
        for words in steps {
            ann.call(*words);
        }
        ann.check("SET z 999999999", ok());
        ann.check("EXISTS a z", 2);
        ann.check("INCR z", 1_000_000_000);
        ann.check("MGET a z", [None, Some("1000000000")]);
        ann.check("DEL z", 1);
    }
}

#[test]
fn expired_keys_free_their_bytes() {
    let server = start(20);
    let mut ann = server.connect("ann");
    ann.check("SET a 123456789", ok());
    for (words, reply) in [
        ("GET b", Reply::Null),
        ("DEL b", 0.into()),
        ("DBSIZE", 1.into()),
    ] {
        Expiry::set(&mut ann, "SET b 123456789 PX 1", ok(), 1).wait();
        ann.check_eventually(words, reply);
        ann.check_eventually("DBSIZE", 1);
        ann.check("SET c 123456789", ok());
        ann.check("EXISTS a c", 2);
        ann.check("DEL c", 1);
    }
    Expiry::set(&mut ann, "SET b 123456789 PX 1", ok(), 1).wait();
    ann.check("SET b 123456789", ok());
    ann.check("EXISTS a b", 2);
    ann.check("SET c 1", ok());
    ann.check("EXISTS a b", 1);
}

#[test]
fn an_evicted_key_loses_its_ttl() {
    let server = start(20);
    let mut ann = server.connect("ann");
    let expiry = Expiry::check_in_time(&mut ann, |ttl| {
        vec![
            (format!("SET a 5 PX {ttl}"), ok()),
            ("SET b 1234567890123456789".into(), ok()),
            ("INCR a".into(), 1.into()),
            ("TTL a".into(), (-1).into()),
            (format!("SET c 1 PX {ttl}"), ok()),
        ]
    });
    expiry.wait();
    ann.check_eventually("DBSIZE", 1);
    ann.check("GET a", "1");
}

#[test]
fn a_write_that_can_never_fit_gets_oom_and_changes_nothing() {
    let server = start(20);
    let mut ann = server.connect("ann");
    ann.check("SET b 2", ok());
    let expiry = Expiry::set(&mut ann, "SET a 1 EX 1000", ok(), 1_000_000);
    for words in [
        "SET c 12345678901234567890",
        "SET a 12345678901234567890",
        "SET a 12345678901234567890 EX 5",
        "MSET a 123456789 c 1234567890",
        "INCR a-key-of-twenty-byte",
        "DECRBY a 9000000000000000000",
    ] {
        ann.check(words, error("OOM"));
        ann.check("MGET a b c", [Some("1"), Some("2"), None]);
    }
    expiry.check(&mut ann, "a");
    ann.check("SET a 12345678901234567890 NX", Reply::Null);
    ann.check("SET c 123456789012345", ok());
    ann.check("DBSIZE", 3);
    ann.check("MSET a 12345678901234567890 d 123456789 a 123456789", ok());
    ann.check(
        "MGET a b c d",
        [Some("123456789"), None, None, Some("123456789")],
    );
}

#[test]
fn a_command_never_evicts_the_keys_that_it_stores() {
    let server = start(200);
    let mut ann = server.connect("ann");
    let all = keys("key", 0..60);
    store(&mut ann, &all[10..30]);
    for stored in [&all[0..19], &all[18..38], &all[30..49], &all[40..60]] {
        ann.check(
            command("MSET").args(stored.iter().flat_map(|key| [key, "20"])),
            ok(),
        );
        ann.check(command("EXISTS").args(stored), stored.len() as i64);
        ann.check("DBSIZE", 20);
    }
}

/// Streams new keys through a cache of 200 keys, and uses 20 hot keys after every 20 new ones.
#[track_caller]
fn check_hot_keys_stay(server: &Server, name: &str, usage: impl Fn(&str) -> Command) {
    let mut ann = server.connect("ann");
    let hot = keys("hot", 0..20);
    let mut misses = 0;
    for prefix in ["new", "NEW"] {
        let mut initial = keys("old", 0..180);
        for (index, key) in hot.iter().enumerate() {
            initial.insert(index * 10, key.clone());
        }
        store(&mut ann, &[initial, hot.clone()].concat());
        for new in keys(prefix, 0..240).chunks(20) {
            store(&mut ann, new);
            ann.pipeline(&hot.iter().map(|key| usage(key)).collect::<Vec<_>>());
        }
        let values = ann.pipeline(
            &hot.iter()
                .map(|key| command("GET").arg(key))
                .collect::<Vec<_>>(),
        );
        misses += values.iter().filter(|it| **it != "10".into()).count();
        ann.call(command("DEL").args(&hot));
    }
    if misses >= 20 {
        let details = [("Evicted:", format!("{misses} of 40 hot keys"))];
        ann.fail_with(
            &format!("the server evicted keys that {name} keeps using"),
            &details,
        );
    }
}

#[test]
fn keys_that_are_in_use_are_rarely_evicted() {
    let server = start(2000);
    check_hot_keys_stay(&server, "GET", |key| command("GET").arg(key));
    check_hot_keys_stay(&server, "MGET", |key| command("MGET missing").arg(key));
    check_hot_keys_stay(&server, "SET", |key| {
        command(&format!("SET {key} 10 XX EX 1000"))
    });
    // If the key was evicted, INCRBY stores it again as 0.
    check_hot_keys_stay(&server, "INCRBY", |key| command(&format!("INCRBY {key} 0")));
}

#[test]
fn keys_that_are_no_longer_used_are_evicted() {
    let server = start(2000);
    let mut ann = server.connect("ann");
    let popular = keys("old", 0..100);
    store(&mut ann, &popular);
    // Half of them have a TTL, which is no reason to keep a key or to evict it.
    ann.check_all(
        popular[50..]
            .iter()
            .map(|key| (format!("EXPIRE {key} 1000"), 1.into())),
    );
    ann.pipeline(&vec![command("MGET").args(&popular); 20]);
    store(&mut ann, &keys("new", 0..800));
    ann.check("DBSIZE", 200);
    let left = ann.integer(command("EXISTS").args(&popular));
    if left > 25 {
        let details = [("Left:", format!("{left} of 100 keys, after 800 newer ones"))];
        ann.fail_with(
            "the server keeps keys that haven't been used for a long time",
            &details,
        );
    }
}

#[test]
fn concurrent_writers_keep_the_cache_exactly_full() {
    let server = start(2000);
    race(&server, |client| {
        let keys = keys("key", client * 200..client * 200 + 600);
        keys.iter()
            .flat_map(|key| [command("SET").args([key, "10"]), command("GET").arg(key)])
            .collect()
    });
    server.connect("ann").check("DBSIZE", 200);
}

#[test]
fn random_commands_stay_within_the_limit() {
    let server = start(40);
    let mut ann = server.connect("ann");
    seeded::cases(8, |rng| {
        let count = rng.size() * 2;
        Workload::with_limit(40).run_from_empty(&mut ann, rng, count);
    });
}

#[test]
fn concurrent_commands_keep_the_usage_exact() {
    check_usage_under_contention(&start(200), 20);
}

#[test]
fn marking_a_key_as_used_never_undoes_a_concurrent_write() {
    check_no_lost_updates(&start(200), &["GET k", "MGET k"]);
}

#[test]
fn a_limit_can_be_larger_than_4_gib() {
    let server = Launch::new().env("MAXMEMORY", (1_u64 << 32) + 20).start();
    let mut ann = server.connect("ann");
    store(&mut ann, &keys("key", 0..3));
    ann.check("DBSIZE", 3);
}

#[test]
fn one_write_can_evict_more_than_a_thousand_keys() {
    let server = start(12_000);
    let mut ann = server.connect("ann");
    store(&mut ann, &keys("key", 0..1200));
    ann.check_all([
        (command("SET a").arg("x".repeat(11_979)), ok()),
        (command("DBSIZE"), 3.into()),
    ]);
}

#[test]
fn overwriting_a_key_counts_as_a_use() {
    for name in ["SET", "MSET"] {
        let server = start(2000);
        let mut ann = server.connect("ann");
        let (hot, mut misses) = (keys("hot", 0..20), 0);
        store(&mut ann, &hot);
        for new in keys("new", 0..600).chunks(20) {
            store(&mut ann, new);
            misses += 20 - ann.integer(command("EXISTS").args(&hot));
            ann.check_all(hot.iter().map(|key| (format!("{name} {key} 10"), ok())));
        }
        // Evicting in the order of insertion loses each hot key twice or more.
        if misses >= 40 {
            let details = [("Evicted:", format!("20 hot keys, {misses} times in all"))];
            ann.fail_with(
                &format!("the server evicted keys that {name} keeps using"),
                &details,
            );
        }
    }
}
