use std::fs;
use std::net::TcpListener;
use std::time::{Duration, Instant};

use fault_injection::tcp::Proxy;
use respd_tests::contention::{
    ONE_ENTRY, evict_concurrently, overwrite_concurrently, write_backlog,
};
use respd_tests::{
    Expiry, Pair, Redis, Reply, Workload, check_atomicity, command, error, file_sizes, ok,
    replica_of,
};
use subprocess::poll;
use tcp_tests::{Client, Launch, patience, sleep_since};

#[track_caller]
fn check_read_only(reader: &mut Client) {
    let writes = [
        "SET a 5",
        "set a 5 NX",
        "MSET a 5",
        "DEL a",
        "DEL x",
        "INCR a",
        "DECR a",
        "INCRBY a 0",
        "DECRBY a 1",
        "EXPIRE a 5",
        "PEXPIRE a 5",
        "PERSIST a",
    ];
    for words in writes {
        reader.check(words, error("READONLY"));
    }
}

#[test]
fn a_replica_is_read_only() {
    let primary = Launch::named("the primary").start();
    primary.connect("the writer").check("MSET a 1 b 2", ok());

    let replica = Launch::named("the replica")
        .env("REPLICAOF", primary.address())
        .start();
    let mut reader = replica.connect("the reader");
    // A replica may reply differently until its first snapshot has arrived.
    reader.check_eventually("DEL missing", error("READONLY"));
    check_read_only(&mut reader);
}

#[test]
fn a_new_replica_receives_a_snapshot() {
    let primary = Launch::named("the primary").start();
    primary.connect("the writer").check("MSET a 1 b 2", ok());

    let replica = Launch::named("the replica")
        .env("REPLICAOF", primary.address())
        .start();
    replica
        .connect("the reader")
        .check_eventually("MGET a b", ["1", "2"]);
}

#[test]
fn a_replica_receives_writes_and_rejects_its_own() {
    let mut pair = Pair::start();
    pair.writer.check("MSET a 1 b 2", ok());
    pair.reader.check_eventually("MGET a b", ["1", "2"]);
    check_read_only(&mut pair.reader);
    for (words, reply) in [
        ("EXISTS a b", 2),
        ("DBSIZE", 2),
        ("TTL a", -1),
        ("PTTL a", -1),
    ] {
        pair.reader.check(words, reply);
    }
    pair.reader.check("ECHO hi", "hi");
    pair.reader.check("NOPE", error("ERR"));
    pair.writer.check("DEL b", 1);
    pair.reader.check_eventually("MGET a b", [Some("1"), None]);
    pair.reader.send("del a\r\n");
    pair.reader.check_next("an inline DEL", error("READONLY"));
    pair.reader.call("HELLO 3");
    pair.reader.check("GET b", Reply::Null3);
}

#[test]
fn every_replica_receives_the_existing_data_and_later_writes() {
    let launch = Launch::named("the primary");
    let proxies = [(); 2].map(|()| Proxy::start(launch.address()));
    let replicas = proxies.each_ref().map(|proxy| replica_of(&launch, proxy));
    let primary = launch.start();
    let mut writer = primary.connect("the writer");
    let binary = [&b"\xff\0\r\n*1\r\n"[..], b"", b"__proto__"];
    writer.check(
        command("MSET").args(binary.map(|it| [it, it]).concat()),
        ok(),
    );
    let replicas = replicas.map(Launch::start);
    let mut readers = replicas.each_ref().map(|it| it.connect("a reader"));
    for number in 1..=2 {
        writer.check("INCR n", number);
        for reader in &mut readers {
            reader.check_eventually("GET n", number.to_string());
            reader.check(command("MGET").args(binary), binary);
        }
    }
    primary.note("The first replica's connection is closed for good.");
    proxies[0].refuse();
    for number in 3..=6 {
        writer.check("INCR n", number);
        readers[1].check_eventually("GET n", number.to_string());
    }
}

#[test]
fn a_replica_serves_old_data_until_it_can_catch_up() {
    let mut pair = Pair::start();
    pair.writer.check("MSET changed 1 deleted 1", ok());
    pair.writer.check("SET persisted 1 EX 1000", ok());
    pair.catch_up();
    pair.disconnect();
    pair.writer.check("MSET changed 2 added 2", ok());
    pair.writer.check("DEL deleted", 1);
    pair.writer.check("PERSIST persisted", 1);
    pair.reader.expect_silence(Duration::from_millis(200));
    pair.reader
        .check("MGET changed deleted added", [Some("1"), Some("1"), None]);
    pair.reader.check("SET a 1", error("READONLY"));
    pair.resume();
    pair.catch_up();
    pair.reader
        .check("MGET changed deleted added", [Some("2"), None, Some("2")]);
    pair.reader.check("TTL persisted", -1);

    pair.primary.restart();
    pair.reader.check_eventually("DBSIZE", 0);
    pair.writer = pair.primary.connect("the writer");
    pair.catch_up();
}

#[test]
fn writes_arrive_whole_in_order_and_once_even_during_a_resync() {
    let mut pair = Pair::start();
    pair.catch_up();
    check_atomicity(&pair.primary, &pair.replica);
    let keys = overwrite_concurrently(&pair.primary);
    pair.check_same(&keys);
    pair.check_resyncs_under_contention();

    // A steady stream of writes also reaches a primary that takes its snapshot later.
    let mut written = 0;
    for round in ["1", "2"] {
        pair.disconnect();
        pair.writer.check(command("SET round").arg(round), ok());
        pair.resume();
        let start = Instant::now();
        while pair.reader.call("GET round") != round.into() && start.elapsed() < patience() {
            let writes =
                (written..written + 10).map(|it| [format!("SET new{it} 1"), "INCR count".into()]);
            pair.writer
                .pipeline(&writes.flatten().map(Into::into).collect::<Vec<_>>());
            written += 10;
        }
        pair.catch_up();
        for words in ["DBSIZE", "GET count"] {
            let (expected, received) = (pair.writer.call(words), pair.reader.call(words));
            if received != expected {
                let details = [
                    ("Command:", words.into()),
                    ("Primary:", expected.to_string()),
                    ("Replica:", received.to_string()),
                ];
                let message = "the replica lost or repeated writes that were made during a resync";
                pair.reader.fail_with(message, &details);
            }
        }
    }
}

#[test]
fn a_replica_never_shows_part_of_a_snapshot_or_a_write() {
    let mut pair = Pair::start();
    let keys: Vec<_> = (0..100).map(|number| format!("k{number}")).collect();
    let mset = |value: &dyn Fn(usize) -> String| {
        command("MSET").args(
            keys.iter()
                .enumerate()
                .flat_map(|(it, key)| [key.clone(), value(it)]),
        )
    };
    let (mget, text) = (
        command("MGET").args(&keys),
        seeded::Rng::new(1).word(500_000),
    );
    for is_snapshot in [true, false] {
        pair.writer.check(mset(&|_| "old".into()), ok());
        pair.catch_up();
        if is_snapshot {
            pair.disconnect();
        }
        let hold = pair.hold_after(200_000);
        pair.writer
            .check(mset(&|number| text[number * 5000..][..5000].into()), ok());
        let new = pair.writer.call(&mget);
        let check_whole = |reader: &mut Client| {
            reader.expect_silence(Duration::from_millis(80));
            // The replica may have given up on the paused connection, and used another.
            let reply = reader.call(&mget);
            if reply != new && reply != ["old"; 100].into() {
                let message = "expected either all of the old values or all of the new ones";
                reader.fail_with(message, &[("Received:", reply.to_string())]);
            }
        };
        pair.resume();
        pair.wait_for(&hold);
        check_whole(&mut pair.reader);
        pair.disconnect();
        hold.cut();
        check_whole(&mut pair.reader);
        pair.resume();
        pair.catch_up();
        pair.reader.check(&mget, new);
    }
}

#[test]
fn a_stalled_replica_does_not_block_the_primary() {
    let mut pair = Pair::start();
    pair.catch_up();
    // This is more than the sockets can buffer, first as a stream of writes and then as a snapshot.
    pair.stall();
    let ascii = seeded::Rng::new(1).word(1000).repeat(1000);
    // A read from the socket usually ends in the middle of one of these characters.
    let unicode: String = ascii[..200_000].chars().flat_map(|it| [it, '😀']).collect();
    for number in 0..12 {
        let value = if number < 2 { &unicode } else { &ascii };
        pair.writer
            .check(command(&format!("SET large{number}")).arg(value), ok());
    }
    pair.writer.check("INCR small", 1);
    let keys = write_backlog(&mut pair.writer);
    pair.resume();
    pair.check_same(&keys);
    pair.reader.check(
        "MGET small large0 large1 large11",
        ["1", &unicode, &unicode, &ascii],
    );

    // A replica that has restarted needs a snapshot, even if it supports partial resyncs.
    pair.replica.kill();
    let hold = pair.hold_after(1000);
    pair.replica.restart();
    pair.reader = pair.replica.connect("the reader");
    pair.wait_for(&hold);
    pair.writer.check("INCR small", 2);
    pair.writer.check("DEL large0 large11", 2);
    hold.release();
    pair.resume();
    pair.catch_up();
    pair.reader
        .check("MGET small large0 large11", [Some("2"), None, None]);
    pair.reader
        .check("MGET large1 large10", [&*unicode, &ascii]);
}

#[test]
fn a_key_expires_at_the_same_time_even_if_its_ttl_arrives_late() {
    let mut pair = Pair::start();
    pair.catch_up();
    // A change to a TTL arrives after the old expiration time.
    let keys = ["persisted", "extended", "counter"];
    let ((), expiry) = Expiry::outrun(200, |ttl| {
        pair.resume();
        pair.writer
            .check_all(keys.map(|key| (format!("SET {key} 5 PX {ttl}"), ok())));
        pair.catch_up();
        pair.stall();
        pair.writer
            .pipeline(&["PERSIST persisted", "EXPIRE extended 1000", "INCR counter"].map(command));
    });
    expiry.wait();
    pair.reader
        .check(command("MGET").args(keys), [None::<&str>; 3]);
    pair.resume();
    pair.catch_up();
    pair.reader
        .check(command("MGET").args(keys), [Some("5"), Some("5"), None]);
    pair.reader.check_eventually("DBSIZE", 3);

    // The TTLs arrive late, first in the stream of writes and then in a snapshot.
    for delay in [Pair::stall, Pair::disconnect] {
        pair.writer.check("SET b 1", ok());
        pair.catch_up();
        delay(&pair);
        let a = Expiry::set(&mut pair.writer, "SET a 1 EX 1000", ok(), 1_000_000);
        let b = Expiry::set(&mut pair.writer, "EXPIRE b 1000", 1, 1_000_000);
        Expiry::set(&mut pair.writer, "SET c 1 PX 100", ok(), 100).wait();
        pair.resume();
        pair.catch_up();
        pair.reader.check("GET c", Reply::Null);
        a.check(&mut pair.reader, "a");
        b.check(&mut pair.reader, "b");
    }
    // A key from a snapshot expires without the primary's help, and a TTL from before it doesn't.
    pair.writer.check("SET b 1 PX 450", ok());
    pair.catch_up();
    pair.disconnect();
    pair.writer.check("SET b 1", ok());
    let d = Expiry::set(&mut pair.writer, "SET d 1 PX 500", ok(), 500);
    pair.resume();
    pair.catch_up();
    pair.disconnect();
    d.wait();
    pair.reader.check("EXISTS a b d", 2);
}

#[test]
fn a_replica_follows_evictions_and_recovery_on_the_primary() {
    let mut pair = Pair::with(
        |primary| primary.env("MAXMEMORY", 40).env("APPENDONLY", "yes"),
        |replica| replica.env("MAXMEMORY", 5).env("APPENDONLY", "yes"),
    );
    let mut workload = Workload::with_limit(40);
    let rng = &mut seeded::Rng::new(1);
    for _ in 0..10 {
        workload.run(&mut pair.writer, rng, 10);
        workload.check_eventually(&mut pair.reader);
    }
    if !file_sizes(pair.replica.data_dir()).is_empty() {
        pair.replica
            .fail("a replica must ignore APPENDONLY, but it wrote a file");
    }
    pair.primary.kill();
    // A server that used to be a primary still has its file.
    pair.replica.kill();
    let (from, to) = (pair.primary.data_dir(), pair.replica.data_dir());
    for path in file_sizes(from).keys() {
        let copy = to.join(path.strip_prefix(from).unwrap());
        fs::create_dir_all(copy.parent().unwrap()).unwrap();
        fs::copy(path, copy).unwrap();
    }
    pair.replica
        .note("The test copied the primary's DATA_DIR to the replica's.");
    pair.replica.restart();
    pair.reader = pair.replica.connect("the reader");
    pair.reader.check("DBSIZE", 0);
    pair.primary.restart();
    workload.check_eventually(&mut pair.reader);
}

#[test]
fn a_replica_matches_the_model_after_random_faults() {
    seeded::cases(1, |rng| {
        let mut pair = Pair::start();
        let mut workload = Workload::with_ttls();
        let mut faults = [Pair::disconnect, Pair::stall, Pair::resume].repeat(2);
        rng.shuffle(&mut faults);
        for fault in faults {
            workload.run(&mut pair.writer, rng, 30);
            fault(&pair);
            workload.run(&mut pair.writer, rng, 30);
            pair.resume();
            workload.check_eventually(&mut pair.reader);
        }
    });
}

#[test]
fn concurrent_evictions_reach_the_replica_in_order() {
    let mut pair = Pair::with(
        |primary| primary.env("MAXMEMORY", ONE_ENTRY),
        |replica| replica,
    );
    pair.catch_up();
    let keys = evict_concurrently(&pair.primary);
    // The key that shows whether the replica has caught up was evicted, so it needs a new value.
    pair.writer.check("SET n 100", ok());
    pair.check_same(&keys);
}

#[test]
fn a_long_outage_does_not_slow_down_reconnecting() {
    // A busy machine can make one attempt late.
    for attempts_left in (0..3).rev() {
        let primary = Launch::named("the primary");
        let replica = Launch::named("the replica")
            .env("REPLICAOF", primary.address())
            .start();
        replica.connect("the reader").check("DBSIZE", 0);
        // By now, exponential backoff would wait for seconds.
        sleep_since(Instant::now(), Duration::from_millis(3200));
        replica.note("The test listens on the primary's port, and closes each connection.");
        let listener = TcpListener::bind(primary.address()).unwrap();
        listener.set_nonblocking(true).unwrap();
        let connects = |_| poll(Duration::from_millis(1600), || listener.accept().ok()).is_some();
        if (0..2).all(connects) {
            return;
        } else if attempts_left == 0 {
            replica.fail("expected the replica to try to connect at least once a second");
        }
    }
}
