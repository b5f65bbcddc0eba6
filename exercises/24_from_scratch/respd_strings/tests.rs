use std::time::Duration;

use respd_tests::contention::check_no_lost_updates;
use respd_tests::{
    Redis, Reply, Workload, check_atomicity, check_interleavings, command, error, ok, race,
};
use tcp_tests::Server;

// Tests that share a server use different keys.

#[test]
fn get_returns_what_set_stored() {
    let server = Server::shared();
    let mut ann = server.connect("ann");
    ann.check("GET name", Reply::Null);
    ann.check("SET name Ada", ok());
    ann.check("GET name", "Ada");
    ann.check("set name Grace", ok());
    ann.check("GET NAME", Reply::Null);
    drop(ann);
    server.connect("bob").check("get name", "Grace");
}

/// Returns byte sequences that break a server that treats them as text.
fn binary_strings() -> Vec<Vec<u8>> {
    let short = [
        b"",
        &b" "[..],
        b"a\0b",
        b"a\0c",
        b"\xff",
        b"\xfe",
        b"\r\n",
        b"__proto__",
    ];
    let mut all = Vec::from(short.map(Vec::from));
    all.push((0..=255).collect());
    all.push(b"large\r\n".repeat(300_000));
    all
}

#[test]
fn keys_and_values_can_contain_any_bytes() {
    let server = Server::shared();
    let mut ann = server.connect("ann");
    for bytes in &binary_strings() {
        ann.check(command("GET").arg(bytes), Reply::Null);
        ann.check(command("SET").args([bytes, bytes]), ok());
    }
}

#[test]
fn del_and_exists_count_keys() {
    let server = Server::shared();
    let mut ann = server.connect("ann");
    ann.check("SET full 1", ok());
    ann.check(command("SET empty").arg(""), ok());
    ann.check("EXISTS full nothing empty full", 3);
    ann.check("DEL full nothing empty full", 2);
    ann.check("EXISTS full empty", 0);
    ann.check("GET full", Reply::Null);
}

#[test]
fn nx_and_xx_make_set_conditional() {
    let server = Server::shared();
    let mut ann = server.connect("ann");
    ann.check("SET lock 1 XX", Reply::Null);
    ann.check("SET lock 2 NX", ok());
    ann.check("SET lock 3 nx", Reply::Null);
    ann.check("GET lock", "2");
    ann.check(command("SET lock").args(["", "xx"]), ok());
    ann.check("SET lock 4 NX", Reply::Null);
    ann.check("GET lock", "");
    ann.check("SET lock 5 XX", ok());
    ann.check("SET XX NX", ok());
    ann.check("MGET lock XX", ["5", "NX"]);
}

#[test]
fn commands_with_several_keys_handle_repeats() {
    let server = Server::start();
    let mut ann = server.connect("ann");
    ann.check("DBSIZE", 0);
    ann.check(command("MSET a 1 b 2 a 3 c").arg(""), ok());
    ann.check("DBSIZE", 3);
    ann.check(
        "MGET a x b a c",
        [Some("3"), None, Some("2"), Some("3"), Some("")],
    );
    ann.check("MGET b", ["2"]);
    ann.check("EXISTS a x c a", 3);
    ann.check("DEL a x c a", 2);
    ann.check("EXISTS a c", 0);
    ann.check("DBSIZE", 1);
    ann.check(
        command("MSET").args((0..3000).map(|it| it.to_string())),
        ok(),
    );
    ann.check("DBSIZE", 1501);

    // On the shared server, another test expects these keys to be missing.
    let all = binary_strings();
    for bytes in &all {
        ann.check(command("SET").args([bytes, bytes]), ok());
    }
    let values = all.iter().map(|bytes| bytes[..].into()).collect();
    ann.check(command("MGET").args(&all), Reply::Array(values));
}

#[test]
fn null_depends_on_the_version_of_the_connection() {
    let server = Server::shared();
    let (mut ann, mut bob) = (server.connect("ann"), server.connect("bob"));
    ann.call("HELLO 3");
    ann.check("GET v", Reply::Null3);
    bob.check("GET v", Reply::Null);

    let replies = ann.pipeline(&["GET nothing", "HELLO 2", "GET nothing"].map(command));
    let nulls = [&replies[0], &replies[2]];
    assert!(
        nulls == [&Reply::Null3, &Reply::Null],
        "HELLO must only affect the replies after it"
    );
}

#[test]
fn null_in_an_array_depends_on_the_version() {
    let server = Server::shared();
    let mut ann = server.connect("ann");
    ann.call("HELLO 3");
    ann.check(command("SET item").arg("$-1\r\n"), ok());
    ann.check("MGET item nothing", ["$-1\r\n".into(), Reply::Null3]);
}

#[test]
fn null_from_set_depends_on_the_version() {
    let server = Server::shared();
    let mut ann = server.connect("ann");
    ann.call("HELLO 3");
    ann.check("SET w 1 XX", Reply::Null3);
    ann.check("SET w 1", ok());
    ann.check("SET w 1 NX", Reply::Null3);
}

#[test]
fn counters_are_ordinary_values() {
    let server = Server::shared();
    let mut ann = server.connect("ann");
    ann.check("INCR x", 1);
    ann.check("INCRBY x 41", 42);
    ann.check("GET x", "42");
    ann.check("DECRBY x 42", 0);
    ann.check("DECR y", -1);
    ann.check("INCRBY z 0", 0);
    ann.check("MGET x y z", ["0", "-1", "0"]);
    ann.check("SET x -10", ok());
    ann.check("DECRBY x -3", -7);
    ann.check("INCRBY x -3", -10);
}

#[test]
fn counters_use_the_whole_64_bit_range_and_do_not_overflow() {
    let server = Server::shared();
    let mut ann = server.connect("ann");
    ann.check("INCRBY max 9223372036854775806", i64::MAX - 1);
    ann.check("INCR max", i64::MAX);
    ann.check("INCRBY min -9223372036854775808", i64::MIN);
    for words in [
        "INCR max",
        "DECRBY max -1",
        "INCRBY max 9223372036854775807",
        "DECR min",
        "INCRBY min -1",
    ] {
        ann.check(words, error("ERR"));
    }
    // The results would be in range, but the value or the argument isn't.
    ann.check("SET over 9223372036854775808", ok());
    ann.check("DECR over", error("ERR"));
    ann.check("INCRBY min 9223372036854775808", error("ERR"));
    ann.check("DECRBY new -9223372036854775808", error("ERR"));
    ann.check(
        "MGET max min new",
        [
            Some("9223372036854775807"),
            Some("-9223372036854775808"),
            None,
        ],
    );
    ann.check("INCR min", i64::MIN + 1);
}

#[test]
fn only_the_shortest_form_is_an_integer() {
    let server = Server::shared();
    let mut ann = server.connect("ann");
    let texts = [
        "one", "", "-", "+1", "01", "-01", "00", "-0", "1.0", "1e3", "0x1", "1_0", " 1", "1 ",
        "1\n", "1a", "١",
    ];
    for text in texts {
        ann.check(command("SET text").arg(text), ok());
        for words in ["INCR text", "DECR text", "INCRBY text 0", "DECRBY text 1"] {
            ann.check(words, error("ERR"));
        }
        ann.check(command("INCRBY nothing").arg(text), error("ERR"));
        ann.check(command("DECRBY nothing").arg(text), error("ERR"));
        ann.check("MGET text nothing", [Some(text), None]);
    }
}

/// Checks that each command gets an error, and leaves the keys `a` and `b` unchanged.
#[track_caller]
fn check_rejected(commands: &[&str]) {
    let server = Server::shared();
    let mut ann = server.connect("ann");
    ann.check("SET a 1", ok());
    for &words in commands {
        ann.check(words, error("ERR"));
        ann.check("GET a", "1");
        ann.check("GET b", Reply::Null);
    }
}

#[test]
fn get_and_set_check_their_arguments() {
    check_rejected(&["GET", "SET", "SET a", "GET a b"]);
}

#[test]
fn del_and_exists_need_a_key() {
    check_rejected(&["DEL", "EXISTS"]);
}

#[test]
fn a_command_with_bad_arguments_changes_nothing() {
    check_rejected(&["MGET", "MSET", "MSET a", "DBSIZE a", "MSET a 2 b"]);
}

#[test]
fn set_with_bad_options_changes_nothing() {
    check_rejected(&[
        "SET a 2 NOPE",
        "SET a 2 XX NOPE",
        "SET a 2 NX NOPE",
        "SET a 2 NX XX",
        "SET b 2 xx nx",
    ]);
}

#[test]
fn counters_check_their_arguments() {
    check_rejected(&[
        "INCR",
        "DECR",
        "INCRBY a",
        "DECRBY a",
        "INCR a 1",
        "DECR a 1",
        "INCRBY a 1 1",
        "DECRBY a 1 1",
    ]);
}

#[test]
fn an_incomplete_command_changes_nothing() {
    let server = Server::shared();
    let request = command("MSET p 1 q 22").encode();
    let arrays = (1..=10).map(|missing| &request[..request.len() - missing]);
    for incomplete in arrays.chain([&b"SET p 1"[..]]) {
        let mut bob = server.connect("bob");
        bob.send(incomplete);
        bob.half_close();
        // The server may reply with an error, and needn't close the connection right away.
        bob.try_read_with(Duration::from_millis(30), |_| Ok(None::<((), _)>))
            .ok();
    }
    server.connect("ann").check("EXISTS p q", 0);
}

#[test]
fn concurrent_increments_are_never_lost() {
    let server = Server::shared();
    let replies = race(&server, |_| vec![command("INCR n"); 2500]).concat();
    let mut ann = server.connect("ann");
    ann.check("GET n", "10000");
    let mut replies: Vec<_> = replies.iter().map(Reply::to_string).collect();
    replies.sort_unstable();
    replies.dedup();
    assert!(
        replies.len() == 10000,
        "two INCR commands got the same reply"
    );
}

#[test]
fn only_one_client_wins_a_set_nx() {
    let server = Server::shared();
    let claim = |client, key| command(&format!("SET lock{key} {client} NX"));
    let replies = race(&server, |client| {
        (0..2000).map(|key| claim(client, key)).collect()
    });
    let winners = replies.iter().flatten().filter(|it| **it == ok()).count();
    println!("Four clients tried to set the same 2000 keys, and got OK {winners} times.");
    assert!(
        winners == 2000,
        "SET NX must succeed exactly once for each key"
    );
}

#[test]
fn commands_with_several_keys_are_atomic() {
    let server = Server::shared();
    check_atomicity(&server, &server);
}

#[test]
fn a_client_that_does_not_read_does_not_block_its_keys() {
    let server = Server::shared();
    let mut ann = server.connect("ann");
    let value = "large".repeat(200_000);
    ann.check(command("SET page").arg(&value), ok());
    let _slow_clients = ["GET page", "MGET page"].map(|words| {
        let mut slow = server.connect_with_small_buffer("a slow client");
        slow.send(command(words).encode().repeat(12));
        slow
    });
    // The replies need a moment to fill the sockets' buffers.
    ann.expect_silence(Duration::from_millis(150));
    ann.check("GET page", value);
    ann.check("SET page small", ok());
    ann.check("GET page", "small");
}

#[test]
fn random_commands_match_the_model() {
    let server = Server::start();
    let mut ann = server.connect("ann");
    seeded::cases(10, |rng| {
        let count = rng.size() * 4;
        Workload::strings().run_from_empty(&mut ann, rng, count);
    });
}

#[test]
fn different_commands_on_the_same_key_are_atomic() {
    let server = Server::start();
    for scripts in [
        [
            "SET k 1, GET k, MSET k 2, GET k, DEL k, INCR k",
            "INCRBY k 0",
            "DECRBY k 0",
        ],
        [
            "INCR k, DECR k",
            "DECR k, INCR k",
            "INCRBY k 10, DECRBY k 10",
        ],
        [
            "SET k 1 NX, DEL k, EXISTS k",
            "SET k 2 XX",
            "SET k 3 XX, DBSIZE",
        ],
        [
            "DEL k, SET k 1, GET k",
            "SET k 2 NX",
            "MGET k k, EXISTS k k",
        ],
        [
            "MSET a 1 b 2 a 2",
            "DEL a b, DBSIZE",
            "GET a, DBSIZE, DEL b a",
        ],
    ] {
        check_interleavings(&server, &scripts);
    }
    check_no_lost_updates(&server, &["INCRBY k 3", "DECR k", "DECRBY k 2"]);
}

#[test]
fn inline_commands_store_data_and_nothing_runs_after_a_protocol_error() {
    let server = Server::shared();
    let (mut ann, mut bob) = (server.connect("ann"), server.connect("bob"));
    for line in ["set Inline One nx\r\n", "MSET  inline  two\n"] {
        ann.send(line);
        ann.check_next(line.trim(), ok());
    }
    ann.send("*3\r\n$3\r\nDEL\r\n$6\r\nInline\r\n$x\r\nDEL inline\r\n");
    ann.read_to_end();
    bob.check("MGET Inline inline", ["One", "two"]);
}

#[test]
fn a_reply_that_is_read_late_has_the_values_of_one_moment() {
    let server = Server::shared();
    let (mut ann, mut slow) = (
        server.connect("ann"),
        server.connect_with_small_buffer("a slow client"),
    );
    let [old, new] = ["old", "new"].map(|it| it.repeat(300_000));
    ann.check(command("SET late").arg(&old), ok());
    slow.send(command("MGET").args(["late"; 8]).encode());
    slow.read_with("a reply to MGET", |bytes| {
        Ok(bytes.get(100).map(|_| ((), 0)))
    });
    ann.check(command("SET late").arg(new), ok());
    slow.check_next("MGET, which ran before the second SET", [&*old; 8]);
}
