use std::time::{Duration, Instant};

use respd_tests::contention::{check_no_lost_updates, check_writes_during_expiration};
use respd_tests::{Expiry, Redis, Reply, Workload, check_interleavings, command, error, ok};
use tcp_tests::{Server, sleep_since};

// Tests that share a server start by overwriting the key "a".

#[test]
fn ttl_reports_missing_keys_and_keys_without_a_ttl() {
    let server = Server::shared();
    let mut ann = server.connect("ann");
    ann.check("SET a 1", ok());
    for (name, expected) in [
        ("TTL a", -1),
        ("PTTL a", -1),
        ("TTL missing", -2),
        ("PTTL missing", -2),
    ] {
        ann.check(name, expected);
    }
}

#[test]
fn expire_and_persist_reply_0_if_they_change_nothing() {
    let server = Server::shared();
    let mut ann = server.connect("ann");
    ann.check("SET a 1", ok());
    for words in [
        "EXPIRE new 10",
        "PEXPIRE new 10000",
        "EXPIRE new 0",
        "PERSIST new",
        "PERSIST a",
        "EXISTS new",
    ] {
        ann.check(words, 0);
    }
    ann.check("INCR new", 1);
    ann.check("TTL new", -1);
}

#[test]
fn set_with_ex_or_px_sets_a_ttl() {
    let server = Server::shared();
    let mut ann = server.connect("ann");
    for (words, milliseconds) in [
        ("SET a 1 EX 100", 100_000),
        ("SET a 1 px 200400", 200_400),
        ("SET a 1 PX 300900 XX", 300_900),
        ("SET a 1 XX ex 50", 50_000),
        ("SET a 1 EX 315360000", 315_360_000_000),
    ] {
        Expiry::set(&mut ann, words, ok(), milliseconds).check(&mut ann, "a");
    }
    ann.check("SET a 1", ok());
    ann.check("TTL a", -1);
}

#[test]
fn four_commands_set_a_ttl() {
    let server = Server::shared();
    let mut ann = server.connect("ann");
    for (words, reply, milliseconds) in [
        ("SET a 1 EX 100", ok(), 100_000),
        ("EXPIRE a 400", 1.into(), 400_000),
        ("PEXPIRE a 30700", 1.into(), 30_700),
        ("EXPIRE a 315360000", 1.into(), 315_360_000_000),
        ("PEXPIRE a 315360000000", 1.into(), 315_360_000_000),
        ("SET a 1 PX 315360000000", ok(), 315_360_000_000),
    ] {
        Expiry::set(&mut ann, words, reply, milliseconds).check(&mut ann, "a");
    }
}

#[test]
fn a_short_ttl_runs_out_and_a_long_one_does_not() {
    let server = Server::shared();
    let mut ann = server.connect("ann");
    ann.check("SET a 1 PX 315360000000", ok());
    Expiry::set(&mut ann, "SET b 1 PX 30", ok(), 30).wait();
    ann.check("MGET a b", [Some("1"), None]);
}

#[test]
fn a_key_exists_until_its_ttl_runs_out() {
    let server = Server::shared();
    let mut ann = server.connect("ann");
    let expiry = Expiry::set(&mut ann, "SET a 1 PX 600", ok(), 600);
    for _ in 0..11 {
        expiry.check(&mut ann, "a");
        if ann.call("GET a") != "1".into() && !expiry.may_have_passed() {
            ann.fail("a key disappeared before its TTL ran out");
        }
        Expiry::set(&mut ann, "SET timer 1 PX 45", ok(), 45).wait();
    }
    expiry.wait();
    ann.check("GET a", Reply::Null);
}

#[test]
fn every_command_treats_an_expired_key_as_missing() {
    let server = Server::shared();
    let mut ann = server.connect("ann");
    for (words, reply, ttl_afterward) in [
        ("GET a", Reply::Null, -2),
        ("MGET a", [Reply::Null].into(), -2),
        ("EXISTS a", 0.into(), -2),
        ("DEL a", 0.into(), -2),
        ("TTL a", (-2).into(), -2),
        ("PTTL a", (-2).into(), -2),
        ("EXPIRE a 100", 0.into(), -2),
        ("PEXPIRE a 0", 0.into(), -2),
        ("PERSIST a", 0.into(), -2),
        ("SET a 1 XX", Reply::Null, -2),
        ("SET a 1 NX", ok(), -1),
        ("MSET a 1", ok(), -1),
        ("PEXPIRE a 100000", 0.into(), -2),
        ("DEL missing a", 0.into(), -2),
        ("EXISTS missing a a", 0.into(), -2),
        ("DECR a", (-1).into(), -1),
        ("INCRBY a 2", 2.into(), -1),
        ("INCR a", 1.into(), -1),
        ("DECRBY a 2", (-2).into(), -1),
    ] {
        // Active expiration could hide a mistake once, but hardly twice.
        for _ in 0..2 {
            Expiry::set(&mut ann, "SET a 5 PX 1", ok(), 1).wait();
            ann.check(words, reply.clone());
            ann.check("TTL a", ttl_afterward);
        }
    }
}

#[test]
fn a_ttl_of_zero_or_less_deletes_the_key() {
    let server = Server::start();
    let mut ann = server.connect("ann");
    for words in ["EXPIRE a 0", "EXPIRE a -1", "PEXPIRE a 0", "PEXPIRE a -2"] {
        ann.check_all([
            ("SET a 1", ok()),
            (words, 1.into()),
            ("DBSIZE", 0.into()),
            ("GET a", Reply::Null),
        ]);
    }
}

/// Checks that each command gets an error, and leaves the value and the TTL of the key `a` unchanged.
#[track_caller]
fn check_rejected(commands: &[impl AsRef<str>]) {
    let server = Server::shared();
    let mut ann = server.connect("ann");
    let expiry = Expiry::set(&mut ann, "SET a 1 EX 1000", ok(), 1_000_000);
    for words in commands {
        ann.check(words.as_ref(), error("ERR"));
        ann.check("GET a", "1");
    }
    expiry.check(&mut ann, "a");
}

#[test]
fn an_invalid_duration_changes_nothing() {
    let options = [
        "EX",
        "NX PX",
        "EX 0",
        "PX 0",
        "EX -1",
        "PX -5",
        "EX 1.5",
        "PX soon",
        "EX 05",
        "EX 5 PX 5",
        "PX 5 EX 5",
        "EX 0 NX",
        "EX 5 5",
        "PX +5",
        "EX 5 NX XX",
        "NX PX 5 XX",
        "EX 5 XX PX 5",
    ];
    check_rejected(&options.map(|it| format!("SET a 2 {it}")));
    check_rejected(&["TTL", "PTTL a b"]);
}

#[test]
fn expire_and_persist_check_their_arguments() {
    check_rejected(&[
        "EXPIRE a",
        "EXPIRE a 1.5",
        "EXPIRE a +5",
        "PEXPIRE a x",
        "EXPIRE b x",
        "PEXPIRE b 1.5",
        "PEXPIRE a 5 5",
        "PERSIST",
        "PERSIST a b",
    ]);
}

#[test]
fn reads_counters_and_failed_writes_keep_the_ttl() {
    let server = Server::shared();
    let mut ann = server.connect("ann");
    let expiry = Expiry::set(&mut ann, "SET a 1 EX 1000", ok(), 1_000_000);
    // After this, a TTL that starts over is noticeably too long.
    Expiry::set(&mut ann, "SET timer 1 PX 100", ok(), 100).wait();
    for words in [
        "GET a",
        "MGET a",
        "INCR a",
        "DECR a",
        "INCRBY a 2",
        "DECRBY a 2",
        "SET a 2 NX",
        "SET a 2 NX EX 5",
        "MSET a 2 b",
        "EXISTS a",
        "INCRBY a 9223372036854775807",
    ] {
        ann.call(words);
        expiry.check(&mut ann, "a");
    }
}

#[test]
fn a_ttl_that_was_replaced_does_not_delete_the_key() {
    let server = Server::start();
    let mut ann = server.connect("ann");
    let keys = ["a", "b", "c", "d", "e", "f", "g", "h"];
    let changes = [
        ("SET a 1", ok()),
        ("SET b 1 XX", ok()),
        ("MSET c 1", ok()),
        ("PERSIST d", 1.into()),
        ("DEL e", 1.into()),
        ("INCR e", 1.into()),
        ("EXPIRE f 1000", 1.into()),
        ("SET g 1 EX 1000", ok()),
    ];
    let expiry = Expiry::check_in_time(&mut ann, |ttl| {
        let sets = keys.map(|key| (format!("SET {key} 1 PX {ttl}"), ok()));
        sets.into_iter()
            .chain(changes.clone().map(|(words, reply)| (words.into(), reply)))
            .collect()
    });
    expiry.wait();
    // Once h is gone, active expiration has also had its chance to delete the others.
    ann.check_eventually("DBSIZE", 7);
    ann.check(
        command("MGET").args(keys),
        keys.map(|key| (key != "h").then_some("1")),
    );
    ann.check_all(
        keys[..5]
            .iter()
            .map(|key| (format!("TTL {key}"), (-1).into())),
    );
}

#[test]
fn expired_keys_are_deleted_without_being_used() {
    let server = Server::start();
    let mut ann = server.connect("ann");
    // The keys that stay come first, and their TTLs are set first. They are too many for a sweep that
    // starts over each time and gives up early.
    ann.check_all((0..5000).map(|number| (format!("SET kept{number} 1 EX 1000"), ok())));
    ann.check("MSET forever 1 shortened 1 extended 1 counter 1", ok());
    ann.check("EXPIRE shortened 1000", 1);
    ann.check("PEXPIRE shortened 50", 1);
    Expiry::check_in_time(&mut ann, |ttl| {
        vec![
            (format!("SET extended 1 PX {ttl}"), ok()),
            (format!("PEXPIRE extended {}", ttl + 200), 1.into()),
            (format!("SET counter 1 PX {ttl}"), ok()),
            ("INCR counter".into(), 2.into()),
        ]
    })
    .wait();
    ann.check_eventually("DBSIZE", 5001);
    // A busy machine can make one attempt late. Frequent polling would help a server that deletes a few
    // keys for each command.
    let is_in_time = (0..3).any(|_| {
        ann.check_all((0..4000).map(|number| (format!("SET gone{number} 1 PX 50"), ok())));
        let start = Instant::now();
        let is_in_time = [200, 600, 1200, 2200].into_iter().any(|milliseconds| {
            sleep_since(start, Duration::from_millis(milliseconds));
            ann.integer("DBSIZE") == 5001
        });
        ann.check_eventually("DBSIZE", 5001);
        is_in_time
    });
    if !is_in_time {
        ann.fail(
            "expected expired keys to be deleted within about a second, but it took more than two",
        );
    }
    // The background task has to keep running.
    ann.check("SET later 1 PX 20", ok());
    ann.check_eventually("DBSIZE", 5001);
    ann.check("EXISTS forever kept0 kept4999", 3);
}

#[test]
fn random_commands_with_ttls_match_the_model() {
    let server = Server::start();
    let mut ann = server.connect("ann");
    seeded::cases(10, |rng| {
        let count = rng.size() * 3;
        Workload::with_ttls().run_from_empty(&mut ann, rng, count);
    });
}

#[test]
fn expiration_never_deletes_a_key_that_was_stored_again() {
    check_writes_during_expiration(&Server::start());
}

#[test]
fn a_value_and_its_ttl_change_atomically() {
    let server = Server::start();
    for scripts in [
        ["SET k 1 EX 1000, DEL k", "PTTL k", "SET k 2 NX PX 1000000"],
        [
            "SET k 1, GET k, DEL k, PTTL k, INCRBY k 2",
            "EXPIRE k 1000",
            "PERSIST k",
        ],
        [
            "SET k 1, PTTL k, EXPIRE k 1000, PERSIST k, PTTL k",
            "INCRBY k 0",
            "GET k",
        ],
    ] {
        check_interleavings(&server, &scripts);
    }
    check_no_lost_updates(
        &server,
        &["EXPIRE k 1000", "PERSIST k", "PEXPIRE k 1000000"],
    );
}
