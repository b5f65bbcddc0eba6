use respd_tests::contention::{
    Contents, ONE_ENTRY, check_kill_under_contention, evict_concurrently, overwrite_concurrently,
};
use respd_tests::{Expiry, Redis, Reply, Workload, check_torn, command, error, file_sizes, ok};
use tcp_tests::{Client, Launch, Server};

const REORDERED: &str =
    "after concurrent writes, a restart recovered different data than clients had seen";

fn launch() -> Launch {
    Launch::new().env("APPENDONLY", "yes")
}

/// Kills the server with SIGKILL, starts it again and connects.
#[track_caller]
fn restart(server: &mut Server) -> Client {
    server.restart();
    server.connect("ann")
}

#[test]
fn acknowledged_writes_survive_kill_9() {
    let mut server = launch().start();
    let mut ann = server.connect("ann");
    let binary = [
        &b"\xff\0\r\n*1\r\n\n \""[..],
        &b"\xf0\x9f\x98\x80a\xfe\n".repeat(200_000),
        b"",
    ];
    ann.check("MSET a 1 b 2 c 3", ok());
    ann.check("DEL b", 1);
    ann.check("INCRBY a 41", 42);
    for bytes in binary {
        ann.check(command("SET").args([bytes, bytes]), ok());
    }
    // The second restart shows whether recovery loses or repeats records.
    for _ in 0..2 {
        ann = restart(&mut server);
        ann.check("MGET a b c", [Some("42"), None, Some("3")]);
        ann.check(command("MGET").args(binary), binary);
        ann.check("DBSIZE", 5);
    }
}

#[test]
fn persistence_is_off_by_default() {
    let server = Server::start();
    server.connect("ann").check("INCR a", 1);
    if !file_sizes(server.data_dir()).is_empty() {
        server.fail("the server wrote to a file without APPENDONLY=yes");
    }
}

#[test]
fn the_file_grows_before_each_acknowledgment_until_appendonly_is_no() {
    let parent = subprocess::TempDir::create();
    let dir = parent.path().join("not/there");
    let mut server = launch()
        .env_shown_as("DATA_DIR", dir.display(), "not/there")
        .start();
    let mut ann = server.connect("ann");
    let writes = [
        "SET a 1",
        "INCR a",
        "EXPIRE a 100",
        "PERSIST a",
        "MSET b 1",
        "DEL a",
        "PEXPIRE b 0",
    ];
    for words in writes.repeat(10) {
        let before = file_sizes(&dir);
        ann.call(words);
        if file_sizes(&dir) == before {
            let details = [
                ("Command:", words.into()),
                (
                    "Note:",
                    "Compare the file's size before and after that command.".into(),
                ),
            ];
            ann.fail_with(
                "a write was acknowledged before any file in DATA_DIR had grown",
                &details,
            );
        }
    }
    ann.check("INCR a", 1);
    server.kill();
    let files = file_sizes(&dir);
    server.restart_with(&[("APPENDONLY", "no")]);
    server.connect("ann").check("INCR a", 1);
    if file_sizes(&dir) != files {
        server.fail("the server wrote to a file without APPENDONLY=yes");
    }
}

#[test]
fn a_kill_in_a_stream_of_writes_leaves_a_prefix_of_them() {
    let mut server = launch().start();
    let mut ann = server.connect("ann");
    let write = |n| {
        [
            command(&format!("MSET a {n} b {n}")).encode(),
            command("INCR n").encode(),
        ]
        .concat()
    };
    ann.send((1..=1000).flat_map(write).collect::<Vec<_>>());
    for number in 1..=50 {
        ann.check_next("MSET", ok());
        ann.check_next("INCR n", number);
    }
    let reply = restart(&mut server).call("MGET a b n");
    let state = |a: i32, n: i32| Reply::from([a, a, n].map(|it| it.to_string()));
    if !(50..=1000).any(|n| reply == state(n, n) || reply == state(n + 1, n)) {
        println!(
            "The test sent `MSET a 1 b 1`, `INCR n`, `MSET a 2 b 2` and so on, and got 100 replies."
        );
        server.fail(
            "the recovered data isn't a prefix of the writes that includes the acknowledged ones",
        );
    }
}

#[test]
fn a_torn_record_is_dropped_as_a_whole() {
    let mut server = launch().start();
    check_torn(&mut server, &[command("MSET a 1 b 2")], |_| 2);
    let torn = [
        ("MSET a 1 b 2 c 3", 1),
        ("DEL a b c", 3),
        ("SET a 12345 EX 1000", 2),
    ];
    for (round, (words, missing)) in torn.into_iter().enumerate() {
        // The first write follows the previous round's recovery, and has to survive this round's.
        let writes = [
            command(&format!("MSET a {round}0 b {round}1 c {round}2")),
            command(words),
        ];
        check_torn(&mut server, &writes, |sizes| sizes[2] - missing);
    }
    check_torn(&mut server, &["SET a x", "SET b y"].map(command), |sizes| {
        sizes[1] + 1
    });
    seeded::cases(3, |rng| {
        // The values look like records, which misleads a recovery that searches for the last one.
        let lookalike = ["é\n".as_bytes(), &command("SET c never").encode()].concat();
        let writes = rng.vec(4, |rng| {
            let value = [rng.word(5).as_bytes(), &lookalike].concat();
            command("MSET").args(
                ["a", "b"]
                    .into_iter()
                    .flat_map(|key| [key.as_bytes(), &value]),
            )
        });
        check_torn(&mut server, &writes, |sizes| rng.range(sizes[1]..sizes[4]));
    });
}

#[test]
fn time_keeps_running_while_the_server_is_down() {
    let mut server = launch().start();
    let mut ann = server.connect("ann");
    ann.check("MSET b 1 c 1", ok());
    let long = [
        ("a", "SET a 1 EX 1000", ok()),
        ("b", "EXPIRE b 1000", 1.into()),
        ("c", "PEXPIRE c 1000000", 1.into()),
    ]
    .map(|(key, words, reply)| (key, Expiry::set(&mut ann, words, reply, 1_000_000)));
    ann.check("INCR a", 2);
    Expiry::set(&mut ann, "SET reborn 5 PX 1", ok(), 1).wait();
    ann.check("INCR reborn", 1);
    let short = Expiry::check_in_time(&mut ann, |ttl| {
        let sets = ["gone", "counter", "extended", "persisted"]
            .map(|key| (format!("SET {key} 5 PX {ttl}"), ok()));
        let changes = [
            ("INCR counter", 6.into()),
            ("EXPIRE extended 1000", 1.into()),
            ("PERSIST persisted", 1.into()),
            ("INCR persisted", 6.into()),
        ];
        sets.into_iter()
            .chain(changes.map(|(words, reply)| (words.into(), reply)))
            .collect()
    });
    // This key is probably recovered, and then has to expire like any other.
    let later = Expiry::set(&mut ann, "SET later 1 PX 700", ok(), 700);
    server.kill();
    short.wait();
    ann = restart(&mut server);
    ann.check("EXISTS gone counter", 0);
    later.wait();
    ann.check_eventually("DBSIZE", 6);
    ann.check(
        "MGET gone counter extended persisted reborn",
        [None, None, Some("5"), Some("6"), Some("1")],
    );
    ann.check("TTL reborn", -1);
    for (key, expiry) in long {
        expiry.check(&mut ann, key);
    }
    // The file still has the old values of these keys.
    ann.check("INCR counter", 1);
    ann.check("SET later 2 NX", ok());
    let decade = Expiry::set(&mut ann, "EXPIRE a 315360000", 1, 315_360_000_000);
    ann = restart(&mut server);
    ann.check("MGET counter later", ["1", "2"]);
    decade.check(&mut ann, "a");
}

#[test]
fn evicted_keys_stay_evicted() {
    let mut server = launch().env("MAXMEMORY", 200).start();
    let mut ann = server.connect("ann");
    let keys: Vec<_> = (0..50).map(|number| format!("key{number:05}")).collect();
    for key in &keys {
        // The reads aren't in the file, but they decide which keys are evicted.
        ann.pipeline(&[
            command("SET").args([key, "10"]),
            command("MGET").args(&keys[..5]),
        ]);
    }
    ann.check(
        command("MSET").args(keys[5..9].iter().flat_map(|key| [key, "20"])),
        ok(),
    );
    ann.check(command("DEL").arg(&keys[8]), 1);
    ann.check(
        command("SET").args([&keys[7], &"x".repeat(200)]),
        error("OOM"),
    );
    let mget = command("MGET").args(&keys);
    let before = ann.call(&mget);
    ann = restart(&mut server);
    ann.check(&mget, before);
    ann.check("MSET new00001 10 new00002 10", ok());
    ann.check("DBSIZE", 20);

    server.restart_with(&[("MAXMEMORY", "50")]);
    ann = server.connect("ann");
    ann.check("DBSIZE", 5);
    let before = ann.call(&mget);
    server.restart_with(&[("MAXMEMORY", "0")]);
    server
        .connect("ann")
        .check_all([(command("DBSIZE"), 5.into()), (mget, before)]);
}

#[test]
fn concurrent_and_random_commands_survive_restarts() {
    seeded::cases(1, |rng| {
        let mut server = launch().start();
        let keys = overwrite_concurrently(&server);
        let (mut workload, mut ann) = (Workload::with_ttls(), server.connect("ann"));
        let contents = Contents::read(&mut ann, &keys);
        for _ in 0..2 {
            workload.run(&mut ann, rng, 120);
            ann = restart(&mut server);
            contents.check(&mut ann, REORDERED);
            workload.check(&mut ann);
        }
    });
}

#[test]
fn concurrent_writes_are_logged_in_the_order_that_they_ran() {
    let mut server = launch().env("MAXMEMORY", ONE_ENTRY).start();
    let keys = evict_concurrently(&server);
    let contents = Contents::read(&mut server.connect("ann"), &keys);
    server.restart_with(&[("MAXMEMORY", "0")]);
    contents.check(&mut server.connect("ann"), REORDERED);
}

#[test]
fn acknowledged_writes_of_concurrent_clients_survive() {
    check_kill_under_contention(&mut launch().start());
}

#[test]
fn an_acknowledged_write_survives_whatever_follows_it_in_a_pipeline() {
    let mut server = launch().start();
    server
        .connect("ann")
        .check(command("SET large").arg("x".repeat(500_000)), ok());
    let endings = ["*2\r\n$3\r\nGET", "*x\r\n", &"GET large\r\n".repeat(20)];
    for (number, ending) in (1..).zip(endings) {
        let mut bob = server.connect_with_small_buffer("bob");
        bob.send(format!("INCR n\r\n{ending}"));
        bob.check_next("INCR n", number);
        restart(&mut server).check("GET n", number.to_string());
    }
}

#[test]
fn a_large_record_can_be_torn_in_a_large_file() {
    let mut server = launch().start();
    let large = |key: &str, text: &str| command("SET").args([key, &text.repeat(40_000)]);
    check_torn(
        &mut server,
        &[large("a", "é\r\n"), large("b", "b\r\n")],
        |sizes| sizes[2] - (sizes[2] - sizes[1]) / 4,
    );
    // If records are RESP arrays, these cuts leave only whole lines.
    for (words, kept) in [("SET b 1", 4), ("SET b 2", 8)] {
        check_torn(
            &mut server,
            &[words, "SET c 1234567890"].map(command),
            |sizes| sizes[1] + kept,
        );
    }
}

#[test]
fn expired_keys_do_not_displace_live_ones_after_a_restart() {
    let mut server = launch().env("MAXMEMORY", 200).start();
    let mut ann = server.connect("ann");
    // Each group of keys takes half of the limit.
    let [old, brief, new] =
        ["old", "ttl", "new"].map(|it| Vec::from_iter((0..10).map(|n| format!("{it}{n:05}"))));
    ann.check_all(old.iter().map(|key| (format!("SET {key} 10"), ok())));
    ann.check_all(
        brief
            .iter()
            .map(|key| (format!("SET {key} 10 PX 20"), ok())),
    );
    ann.check_eventually("DBSIZE", 10);
    ann.check_all(new.iter().map(|key| (format!("SET {key} 10"), ok())));
    let contents = Contents::read(&mut ann, &[old, new].concat());
    contents.check(
        &mut restart(&mut server),
        "a restart with the same MAXMEMORY lost keys that the server had",
    );
}

#[test]
fn random_commands_stay_within_the_limit_across_restarts() {
    seeded::cases(1, |rng| {
        let mut server = launch().env("MAXMEMORY", 40).start();
        let (mut workload, mut ann) = (Workload::with_limit(40), server.connect("ann"));
        for _ in 0..2 {
            workload.run(&mut ann, rng, 50);
            ann = restart(&mut server);
            workload.check(&mut ann);
        }
    });
}
