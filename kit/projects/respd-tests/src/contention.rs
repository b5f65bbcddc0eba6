//! Workloads with thousands of concurrent commands. A slow server gets fewer: see [`tcp_tests::load`].

use std::time::{Duration, Instant};

use tcp_tests::load::{batches, batches_for, batches_until_busy, crowd, race_note, send_together};
use tcp_tests::{Client, Server};

use crate::client::{encode, receive_many};
use crate::{Command, Expiry, Redis, Reply, command, ok};

/// Long enough to include a run of active expiration that happens once a second.
const SWEEP_PERIOD: Duration = Duration::from_millis(1500);

/// Sends each client's commands at the same time, and returns each client's replies.
#[track_caller]
fn run(clients: &mut [Client], commands: impl Fn(usize) -> Vec<Command>) -> Vec<Vec<Reply>> {
    let pipelines: Vec<_> = (0..clients.len()).map(commands).collect();
    send_together(
        clients,
        &Vec::from_iter(pipelines.iter().map(|it| encode(it))),
    );
    let pairs = clients.iter_mut().zip(pipelines);
    pairs
        .map(|(client, sent)| receive_many(client, sent.len()))
        .collect()
}

/// The values that a server had, for comparison with a replica or with the same server after a restart.
pub struct Contents(Vec<(String, Reply)>);

impl Contents {
    /// Reads the values of `keys`.
    #[track_caller]
    pub fn read(client: &mut Client, keys: &[String]) -> Self {
        let mut entries = Vec::new();
        for keys in keys.chunks(1000) {
            match client.call(command("MGET").args(keys)) {
                Reply::Array(values) if values.len() == keys.len() => {
                    entries.extend(keys.iter().cloned().zip(values));
                }
                _ => client.fail("expected MGET to reply with a value or null for each key"),
            }
        }
        Self(entries)
    }

    /// Fails with `message` unless the server of `client` has the same values.
    #[track_caller]
    pub fn check(&self, client: &mut Client, message: &str) {
        let keys: Vec<_> = self.0.iter().map(|(key, _)| key.clone()).collect();
        let actual = Self::read(client, &keys);
        let mut differences = self.0.iter().zip(&actual.0).filter(|(a, b)| a != b);
        if let Some(((key, expected), (_, received))) = differences.next() {
            let count = 1 + differences.count();
            let details = [
                (
                    "Keys:",
                    format!("{count} of {} differ. The first is {key}.", keys.len()),
                ),
                ("Expected:", expected.to_string()),
                ("Received:", received.to_string()),
            ];
            client.fail_with(message, &details);
        }
    }
}

/// Has eight clients apply different writes to the same keys, so that the values depend on the order.
/// Returns the keys.
#[track_caller]
pub fn overwrite_concurrently(server: &Server) -> Vec<String> {
    let (mut clients, mut keys) = (crowd(server, 8), Vec::new());
    // Short pipelines keep the clients close to the same key.
    for batch in batches(600, 12) {
        keys.extend(batch.clone().map(|number| format!("shared{number}")));
        run(&mut clients, |client| {
            let write = |number: usize| {
                let key = &keys[number];
                command(&match (client + number) % 7 {
                    0 => format!("SET {key} 1{client}0"),
                    1 => format!("MSET {key} 2{client}0"),
                    2 => format!("DEL {key}"),
                    3 => format!("EXPIRE {key} 1000"),
                    4 => format!("DECRBY {key} 10"),
                    _ => format!("INCR {key}"),
                })
            };
            batch.clone().map(write).collect()
        });
    }
    keys
}

/// Has eight clients alternate between `INCR k` and `others`, which together must leave its value as it is.
///
/// If any of these commands writes back a value that it read earlier, the counter stays too low for good.
#[track_caller]
pub fn check_no_lost_updates(server: &Server, others: &[&str]) {
    let script = Vec::from_iter(["INCR k"].iter().chain(others).copied());
    let cycle = encode(&Vec::from_iter(script.iter().map(|it| command(it))));
    let mut clients = crowd(server, 8);
    clients[0].check("SET k 0", ok());
    for batch in batches_until_busy(server, Duration::from_millis(300), 2000) {
        let streams = vec![cycle.repeat(batch.len()); clients.len()];
        send_together(&mut clients, &streams);
        for client in &mut clients {
            receive_many(client, script.len() * batch.len());
        }
        let expected = Reply::from((clients.len() * batch.end).to_string());
        let received = clients[0].call("GET k");
        if received != expected {
            let details = [
                ("Loop:", format!("{} (8 clients)", script.join(", "))),
                ("Expected:", expected.to_string()),
                ("Received:", received.to_string()),
                race_note(),
            ];
            let message = "a counter lost increments while other commands were using its key";
            clients[0].fail_with(message, &details);
        }
    }
}

/// The `MAXMEMORY` for [`evict_concurrently`], which is the size of one of its entries.
pub const ONE_ENTRY: usize = 10;

/// Has eight clients store new keys in a cache that has room for one. Returns the keys.
///
/// Each write evicts the key of the write before it. So if any two consecutive records swap places, or one
/// is lost, a key stays behind, and no later write can hide that.
#[track_caller]
pub fn evict_concurrently(server: &Server) -> Vec<String> {
    let (mut clients, mut keys) = (crowd(server, 8), Vec::new());
    for batch in batches(1000, 500) {
        let own = |client| batch.clone().map(move |it| format!("key{client}:{it:04}"));
        keys.extend((0..clients.len()).flat_map(own));
        run(&mut clients, |client| {
            let write = ["SET", "INCRBY", "MSET"][client % 3];
            own(client)
                .map(|key| command(write).args([&key, "1"]))
                .collect()
        });
    }
    keys
}

/// Sends tens of thousands of small writes, which is more than a typical bounded queue holds. Returns the
/// keys.
#[track_caller]
pub fn write_backlog(client: &mut Client) -> Vec<String> {
    // Fewer keys than writes keep a snapshot small, and a lost run of records still shows.
    const WRITES_PER_KEY: usize = 20;
    let mut keys = Vec::new();
    for batch in batches(1750, 250) {
        keys.extend(batch.clone().map(|number| format!("count{number}")));
        let writes = |key| command("INCR").arg(key).encode().repeat(WRITES_PER_KEY);
        client.send(Vec::from_iter(keys[batch.clone()].iter().map(writes)).concat());
        receive_many(client, batch.len() * WRITES_PER_KEY);
    }
    keys
}

/// Checks that expiration never deletes a key that a client has stored again in the meantime, whether
/// active expiration or another client's read found it expired.
#[track_caller]
pub fn check_writes_during_expiration(server: &Server) {
    let (mut clients, mut busy) = (crowd(server, 4), Duration::ZERO);
    let (mut size, mut streams) = (0, Vec::new());
    for batch in batches(usize::MAX, 2000) {
        // Encoding every round would leave a fast server idle most of the time.
        if batch.len() != size {
            size = batch.len();
            streams = Vec::from_iter(clients.iter().map(|it| rewrites(it.name(), size)));
        }
        let start = Instant::now();
        send_together(&mut clients, &streams);
        for client in &mut clients {
            client.expect_as("OK for each SET", "+OK\r\n".repeat(2 * size));
            check_count(client, size);
        }
        busy += start.elapsed();
        // On a busy machine, that time passes before the server has done much.
        if busy >= SWEEP_PERIOD && batch.end >= 16_000 {
            break;
        }
    }
    check_writes_during_reads(server, &mut clients);
}

/// Has the last client overwrite expired keys while the others are reading them.
#[track_caller]
fn check_writes_during_reads(server: &Server, clients: &mut [Client]) {
    const READS: usize = 200;
    let keys = Vec::from_iter((0..3 * READS).map(|number| format!("read{number}")));
    let sets = encode(&Vec::from_iter(
        keys.iter()
            .map(|key| command("SET").args([key, "1", "PX", "1"])),
    ));
    let reads = |(keys, name): (&[String], _)| {
        encode(&Vec::from_iter(
            keys.iter().map(|key| command(name).arg(key)),
        ))
    };
    let mut streams = Vec::from_iter(keys.chunks(READS).zip(["GET", "TTL", "EXISTS"]).map(reads));
    let mset = command("MSET")
        .args(keys.iter().flat_map(|key| [key, "2"]))
        .encode();
    let exists = command("EXISTS").args(&keys).encode();
    let (writer, readers) = clients.split_last_mut().expect("there are four clients");
    // The server has parsed most of the MSET by the time that the reads begin.
    let (beginning, end) = mset.split_at(mset.len() - 3);
    for round in batches_for(server, 9, 1).flatten() {
        writer.send(&sets);
        receive_many(writer, keys.len());
        writer.send(beginning);
        Expiry::since(Instant::now(), 1).wait();
        let early = 1 + round / 3 % 3;
        send_together(&mut readers[..early], &streams[..early]);
        writer.send(end);
        send_together(&mut readers[early..], &streams[early..]);
        for reader in &mut *readers {
            receive_many(reader, READS);
        }
        writer.check_next("MSET", ok());
        writer.send(&exists);
        check_count(writer, keys.len());
        streams.rotate_left(1);
    }
}

/// Returns commands that store keys with a TTL of 1 ms, store them again without one, and count them.
/// It encodes them itself, because building each `Command` takes longer than a fast server needs to run it.
fn rewrites(prefix: &str, count: usize) -> String {
    let (mut expiring, mut lasting) = (String::new(), String::new());
    let mut exists = format!("*{}\r\n$6\r\nEXISTS\r\n", count + 1);
    for number in 0..count {
        let key = format!("${}\r\n{prefix}{number:04}\r\n", prefix.len() + 4);
        expiring += &format!("*5\r\n$3\r\nSET\r\n{key}$1\r\n1\r\n$2\r\nPX\r\n$1\r\n1\r\n");
        lasting += &format!("*3\r\n$3\r\nSET\r\n{key}$1\r\n2\r\n");
        exists += &key;
    }
    expiring + &lasting + &exists
}

#[track_caller]
fn check_count(client: &mut Client, count: usize) {
    let reply = receive_many(client, 1).remove(0);
    if reply != Reply::Integer(count as i64) {
        let details = [
            ("Command:", format!("EXISTS with {count} such keys")),
            ("Received:", reply.to_string()),
            race_note(),
        ];
        let message = "keys that had expired were stored again without a TTL, and then disappeared";
        client.fail_with(message, &details);
    }
}

/// Checks that concurrent clients never see a cache over its limit or below it, and that concurrent
/// changes of every kind leave its usage exact. `MAXMEMORY` must be ten bytes for each of `capacity` keys.
#[track_caller]
pub fn check_usage_under_contention(server: &Server, capacity: usize) {
    let mut clients = crowd(server, 4);
    for batch in batches(2500, 1000) {
        run(&mut clients, |client| {
            let change = |number: usize| {
                let key = format!("k{}", number % 3);
                command(&match (client + number) % 7 {
                    0 => format!("SET {key} 99"),
                    1 => format!("INCR {key}"),
                    2 => format!("DEL {key}"),
                    3 => format!("SET {key} 12345 PX 1"),
                    4 => format!("MSET {key} {}", "x".repeat(6 * capacity)),
                    _ => format!("GET {key}"),
                })
            };
            batch.clone().map(change).collect()
        });
    }
    clients[0].call("MSET k0 1 k1 1 k2 1");
    clients[0].check("DEL k0 k1 k2", 3);

    let set = |client: usize, number: usize| command(&format!("SET key{client}{number:04} 10"));
    run(&mut clients[..1], |_| {
        (0..capacity).map(|it| set(9, it)).collect()
    });
    let full = Reply::Integer(capacity as i64);
    let cycle = |client| {
        encode(&Vec::from_iter(
            (0..2 * capacity).flat_map(|it| [set(client, it), command("DBSIZE")]),
        ))
    };
    let cycles = Vec::from_iter((0..clients.len()).map(cycle));
    for batch in batches_for(server, 1000, 3000) {
        let repeats = batch.len().div_ceil(2 * capacity);
        send_together(
            &mut clients,
            &Vec::from_iter(cycles.iter().map(|it| it.repeat(repeats))),
        );
        let replies = Vec::from_iter(
            clients
                .iter_mut()
                .map(|it| receive_many(it, 4 * capacity * repeats)),
        );
        let mut sizes = replies.iter().flatten().skip(1).step_by(2);
        if let Some(size) = sizes.find(|it| **it != full) {
            let details = [
                (
                    "Command:",
                    "DBSIZE, while four clients store entries of 10 bytes".into(),
                ),
                ("Expected:", full.to_string()),
                ("Received:", size.to_string()),
                race_note(),
            ];
            clients[0].fail_with(
                "expected the cache to be exactly full after every command",
                &details,
            );
        }
    }
}

/// Kills the server while eight clients are writing, and checks that a restart recovers every write that
/// was acknowledged.
#[track_caller]
pub fn check_kill_under_contention(server: &mut Server) {
    let (mut clients, mut size) = (crowd(server, 8), 0);
    let increments = Vec::from_iter(clients.iter().map(|it| command("INCR").arg(it.name())));
    let mut acknowledged = 0;
    for batch in batches(248, 128) {
        (size, acknowledged) = (batch.len(), batch.end);
        run(&mut clients, |client| {
            vec![increments[client].clone(); size]
        });
    }
    let streams = Vec::from_iter(increments.iter().map(|it| it.encode().repeat(2 * size)));
    send_together(&mut clients, &streams);
    clients[0].read_with("a reply to INCR", |bytes| {
        Ok(bytes.first().map(|_| ((), 0)))
    });
    server.restart();
    let mut reader = server.connect("the reader");
    for client in &mut clients {
        let replies = client
            .read_to_end()
            .iter()
            .filter(|it| **it == b'\n')
            .count();
        let (least, most) = (acknowledged + replies, acknowledged + 2 * size);
        let recovered = reader.integer(format!("INCRBY {} 0", client.name()));
        if !(least as i64..=most as i64).contains(&recovered) {
            let details = [
                ("Expected:", format!("an integer from {least} to {most}")),
                ("Received:", recovered.to_string()),
            ];
            reader.fail_with(
                "after a restart, a counter doesn't match its acknowledged increments",
                &details,
            );
        }
    }
}
