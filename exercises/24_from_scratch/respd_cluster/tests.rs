use std::net::SocketAddr;

use respd_tests::{Redis, Reply, command, error, ok, pong, slot};
use tcp_tests::{Launch, Server};

/// The first slot, the last slot and the owner of each range.
type Ranges = [(u16, u16, usize)];

const THIRDS: &Ranges = &[(0, 5460, 0), (5461, 10922, 1), (10923, 16383, 2)];

/// Returns three nodes that haven't started yet, and their addresses.
fn cluster(ranges: &Ranges) -> ([Launch; 3], [SocketAddr; 3]) {
    let nodes = ["node 1", "node 2", "node 3"].map(Launch::named);
    let addresses = nodes.each_ref().map(Launch::address);
    let entries = ranges
        .iter()
        .map(|(first, last, node)| format!("{}={first}-{last}", addresses[*node]));
    let setting = entries.collect::<Vec<_>>().join(",");
    (
        nodes.map(|node| node.env("CLUSTER_NODES", &setting)),
        addresses,
    )
}

fn moved(key: impl AsRef<[u8]>, owner: SocketAddr) -> Reply {
    error(&format!("MOVED {} {owner}", slot(key)))
}

// With THIRDS, node 1 owns "b" and "bar", node 2 owns "c", and node 3 owns "a" and "foo".

#[test]
fn cluster_mode_is_off_by_default() {
    let server = Server::start();
    let mut ann = server.connect("ann");
    ann.check("CLUSTER KEYSLOT foo", error("ERR"));
    ann.check("MSET foo 1 bar 2", ok());
}

#[test]
fn keyslot_hashes_the_key_or_its_tag() {
    let ([first, ..], _) = cluster(THIRDS);
    let first = first.start();
    let mut ann = first.connect("ann");
    ann.check("CLUSTER KEYSLOT 123456789", 0x31C3);
    ann.check("cluster keyslot foo", 12182);
    for words in [
        "CLUSTER",
        "CLUSTER NOPE foo",
        "CLUSTER KEYSLOT",
        "CLUSTER KEYSLOT a b",
    ] {
        ann.check(words, error("ERR"));
    }
    let keys = [
        "", "Foo", "café", "{foo}", "a{foo}b", "{a}{b}", "{}", "{}{foo}", "a{}b}", "{{foo}}",
        "}{foo}", "a}b{c", "{foo", "foo}", "{a\nb}", "é{é}",
    ];
    for key in keys {
        ann.check(command("CLUSTER KEYSLOT").arg(key), i64::from(slot(key)));
    }
    seeded::cases(100, |rng| {
        let key = rng.vec(rng.size() / 4, |rng| {
            if rng.chance(0.2) {
                *rng.pick(b"{}")
            } else {
                rng.range(..)
            }
        });
        ann.check(command("CLUSTER KEYSLOT").arg(&key), i64::from(slot(&key)));
    });
}

#[test]
fn every_command_with_a_key_is_redirected() {
    let ([first, ..], addresses) = cluster(THIRDS);
    let first = first.start();
    let mut ann = first.connect("ann");
    let reads = [
        "GET foo",
        "get foo",
        "MGET foo",
        "EXISTS foo {foo}2",
        "TTL foo",
        "PTTL foo",
    ];
    let writes = [
        "SET foo bar",
        "SET foo bar NX EX 100",
        "MSET foo b {foo}2 c",
        "DEL foo",
        "INCR foo",
        "DECR foo",
    ];
    let others = [
        "INCRBY foo 1",
        "DECRBY foo 1",
        "EXPIRE foo 1",
        "PEXPIRE foo 1",
        "PERSIST foo",
    ];
    for words in [&reads[..], &writes, &others].concat() {
        ann.check(words, moved("foo", addresses[2]));
    }
    ann.check("SET c 1", moved("c", addresses[1]));
    ann.check("DBSIZE", 0);
    // The values and options are in other slots.
    ann.check("SET bar foo NX EX 100", ok());
    ann.check("MSET {bar}1 foo {bar}2 c", ok());
    ann.check("INCRBY {bar}3 1", 1);
    ann.check("EXPIRE bar 200", 1);
    ann.check("MGET bar {bar}2", ["foo", "c"]);
    ann.check("DEL bar {bar}1 {bar}4", 2);
    ann.check(command("SET").args(["", "empty"]), ok());
}

#[test]
fn keys_in_different_slots_get_crossslot() {
    let ([first, ..], _) = cluster(THIRDS);
    let first = first.start();
    let mut ann = first.connect("ann");
    ann.check("SET bar 1", ok());
    for keys in [
        "bar foo",
        "foo bar",
        "bar b",
        "foo a",
        "foo c",
        "bar {bar}2 b",
        "bar b {bar}2",
    ] {
        for name in ["MGET", "EXISTS", "DEL"] {
            ann.check(format!("{name} {keys}"), error("CROSSSLOT"));
        }
        ann.check(
            command("MSET").args(keys.split(' ').flat_map(|key| [key, "2"])),
            error("CROSSSLOT"),
        );
    }
    ann.check(command("MGET bar").arg(""), error("CROSSSLOT"));
    ann.check("GET bar", "1");
    ann.check("DBSIZE", 1);
}

#[test]
fn commands_without_keys_and_bad_commands_are_not_redirected() {
    let ([first, ..], _) = cluster(THIRDS);
    let first = first.start();
    let mut ann = first.connect("ann");
    ann.check("PING", pong());
    ann.check("PING foo", "foo");
    ann.check("ECHO foo", "foo");
    ann.check("HELLO 4", error("NOPROTO"));
    let bad = [
        "NOPE foo",
        "GET",
        "MGET",
        "SET foo",
        "MSET foo",
        "INCRBY foo",
        "EXPIRE foo",
    ];
    for words in bad {
        ann.check(words, error("ERR"));
    }
}

#[test]
fn each_slot_has_one_owner_and_redirections_lead_to_it() {
    let (nodes, addresses) = cluster(&[
        (9000, 16382, 0),
        (100, 100, 2),
        (0, 99, 1),
        (16383, 16383, 1),
        (101, 4999, 0),
        (5000, 8999, 2),
    ]);
    let nodes = nodes.map(Launch::start);
    let mut clients = nodes.each_ref().map(|node| node.connect("ann"));
    // These keys are in the first and the last slot of each range.
    let owned: [&[&str]; 3] = [
        &["k9529", "k22874", "k52280", "k8340"],
        &["k596", "k17955", "k10322"],
        &["k2136", "k20214", "k63823"],
    ];
    for (owner, keys) in owned.into_iter().enumerate() {
        for key in keys {
            for (node, client) in clients.iter_mut().enumerate() {
                let expected = if node == owner {
                    1.into()
                } else {
                    moved(key, addresses[owner])
                };
                client.check(command("INCR").arg(key), expected);
            }
        }
    }
    for (client, keys) in clients.iter_mut().zip(owned) {
        client.check("DBSIZE", keys.len() as i64);
    }
}

#[test]
fn a_node_is_identified_by_both_its_host_and_its_port() {
    let node = Launch::new();
    // Nothing connects to the other nodes.
    let other = SocketAddr::new([127, 0, 0, 2].into(), node.address().port());
    let prefix = SocketAddr::new(node.address().ip(), node.address().port() / 10);
    let setting = format!(
        "{other}=8192-16383,{}=0-5999,{prefix}=6000-8191",
        node.address()
    );
    let node = node.env("CLUSTER_NODES", setting).start();
    let mut ann = node.connect("ann");
    ann.check("SET bar 1", ok());
    ann.check("SET foo 1", moved("foo", other));
    ann.check("SET c 1", moved("c", prefix));
}

#[test]
fn a_node_can_have_a_limit_a_file_and_a_replica() {
    let ([first, ..], addresses) = cluster(THIRDS);
    let mut first = first.env("MAXMEMORY", 20).env("APPENDONLY", "yes").start();
    let mut ann = first.connect("ann");
    ann.check("SET b 123456789", ok());
    ann.check("SET bar 1234567", ok());
    ann.check("SET foo 1234567", moved("foo", addresses[2]));
    ann.check("SET foo 12345678901234567890", moved("foo", addresses[2]));
    ann.check("SET b 12345678901234567890", error("OOM"));
    first.restart();
    let replica = Launch::named("the replica")
        .env("REPLICAOF", first.address())
        .start();
    let mut bob = replica.connect("bob");
    bob.check_eventually("MGET b bar foo", [Some("123456789"), Some("1234567"), None]);
    first
        .connect("ann")
        .check("SET b 1234567890123456789", ok());
    bob.check_eventually("MGET b bar", [Some("1234567890123456789"), None]);
    // The last record has keys from two slots.
    first.restart();
    let mut ann = first.connect("ann");
    ann.check("GET b", "1234567890123456789");
    ann.check("DBSIZE", 1);
}

#[test]
fn any_key_is_redirected_in_any_form_of_the_protocol() {
    let ([first, ..], addresses) = cluster(&[(0, 16382, 1), (16383, 16383, 0)]);
    let first = first.start();
    let mut ann = first.connect("ann");
    ann.call("HELLO 3");
    let long = "x".repeat(70_000);
    for key in [
        &b""[..],
        b"\xff\0\r\n",
        b"{\xfe}a",
        long.as_bytes(),
        format!("{long}{{a}}").as_bytes(),
    ] {
        ann.check(command("GET").arg(key), moved(key, addresses[1]));
        ann.check(
            command("mset").args([key, b"1", key, b"2"]),
            moved(key, addresses[1]),
        );
    }
    ann.send("incr Foo\r\n");
    ann.check_next("an inline INCR", moved("Foo", addresses[1]));
    // The empty key is in slot 0.
    ann.check(command("DEL").args(["", "foo"]), error("CROSSSLOT"));
    ann.check(
        command("MGET").args(["foo"; 1100]).arg("bar"),
        error("CROSSSLOT"),
    );
    ann.check("DBSIZE", 0);
}
