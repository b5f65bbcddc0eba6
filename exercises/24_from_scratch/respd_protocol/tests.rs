use std::time::Duration;

use respd_tests::{Command, Redis, Reply, command, error, pong};
use subprocess::is_linux;
use tcp_tests::load::check_concurrent_echoes;
use tcp_tests::{Client, Launch, Server, expect_host, show};

/// Sends `HELLO`, and checks that the reply describes protocol `version`.
#[track_caller]
fn check_hello(client: &mut Client, hello: &str, version: i64) {
    let reply = client.call(hello);
    let fields = match (&reply, version) {
        (Reply::Array(fields), 2) | (Reply::Map(fields), 3) if fields.len() % 2 == 0 => &fields[..],
        _ => &[],
    };
    let field = |name: &str| {
        fields
            .chunks(2)
            .find(|it| it[0] == name.into())
            .map(|it| &it[1])
    };
    let is_text = |name| matches!(field(name), Some(Reply::Bulk(_)));
    if !(is_text("server") && is_text("version") && field("proto") == Some(&version.into())) {
        let kind = if version == 2 { "an array" } else { "a map" };
        let message =
            format!("{hello}: expected {kind} with server, version and proto = {version}");
        client.fail_with(&message, &[("Received:", reply.to_string())]);
    }
}

#[test]
fn every_ping_gets_a_pong() {
    let server = Server::shared();
    for name in ["ann", "bob"] {
        let mut client = server.connect(name);
        client.check("PING", pong());
        client.check("PING", pong());
    }
}

#[test]
fn echo_replies_with_its_argument() {
    let server = Server::shared();
    let mut ann = server.connect("ann");
    ann.check("ECHO hi", "hi");
    ann.check("PING", pong());
}

#[test]
fn ping_and_echo_reply() {
    let server = Server::shared();
    let mut ann = server.connect("ann");
    ann.check("PING", pong());
    ann.check("ECHO Hi", "Hi");
    ann.check("PING Hello", "Hello");
    ann.check("ping", pong());
    ann.check("eChO Hi", "Hi");
}

#[test]
fn the_server_listens_only_on_host() {
    // Other systems have only one loopback address.
    let host = if is_linux() { "127.0.0.2" } else { "127.0.0.1" };
    let server = Launch::new().env("HOST", host).start();
    server.connect("ann");
    for address in server.process().listeners().unwrap_or_default() {
        if address.port() == server.address().port() && address.ip().is_unspecified() {
            server.fail("expected the server to listen on HOST, but it listens on every address");
        }
    }
    // Otherwise, a failure below would show how to reproduce this server's traffic.
    drop(server);
    expect_host(None);
}

/// Checks that the command `name` replies with its argument, whichever bytes that contains.
fn check_any_bytes(name: &str) {
    let server = Server::shared();
    let mut ann = server.connect("ann");
    let every_byte: Vec<u8> = (0..=255).collect();
    for message in [
        b"",
        &b" a b "[..],
        "café".as_bytes(),
        b"\r\n",
        b"*1\r\n$4\r\nPING\r\n",
        &every_byte,
    ] {
        ann.check(command(name).arg(message), message);
    }
}

#[test]
fn arguments_can_contain_any_bytes() {
    check_any_bytes("ECHO");
}

#[test]
fn the_message_of_ping_can_contain_any_bytes() {
    check_any_bytes("PING");
}

#[test]
fn an_argument_can_be_megabytes_long() {
    let server = Server::shared();
    let mut ann = server.connect("ann");
    let message = seeded::Rng::new(1).bytes(5003).repeat(1000);
    ann.check(command("ECHO").arg(&message), &message[..]);
    ann.check("PING", pong());
}

#[test]
fn a_bad_command_gets_an_error_and_the_connection_stays_open() {
    let server = Server::shared();
    let mut ann = server.connect("ann");
    let words = [
        "NOPE",
        "NOPE a b",
        "PINGS",
        "PIN",
        "ECHO",
        "ECHO a b",
        "PING a b",
        "constructor",
        "__proto__",
    ];
    let names = [&b""[..], b"a\r\n+OK", b"a\nb", b"a\rb", b"\xff\xfe"];
    let odd_names = names.map(|name| Command::named(name).arg(name));
    for bad in words.map(command).into_iter().chain(odd_names) {
        ann.check(bad, error("ERR"));
        ann.check("PING", pong());
    }
    ann.check(command("ECHO").args(["x"; 1100]), error("ERR"));
    ann.check("PING", pong());
}

#[test]
fn inline_commands_work() {
    let server = Server::shared();
    let mut ann = server.connect("ann");
    for (request, reply) in [
        (&b"PING\r\n"[..], pong()),
        (b"echo Hi\n", "Hi".into()),
        (b"  ECHO   hi \r\n", "hi".into()),
        (b"ECHO \xc3\xa0\xff\r\n", b"\xc3\xa0\xff"[..].into()),
        (b"ECHO a b\r\n", error("ERR")),
        (b"$4\r\n", error("ERR")),
        (b"\r\n\n*0\r\nECHO last\r\n", "last".into()),
    ] {
        ann.send(request);
        ann.check_next(&show(request), reply);
    }
    ann.check("PING", pong());
}

#[test]
fn hello_sets_the_version_of_one_connection() {
    let server = Server::shared();
    let (mut ann, mut bob) = (server.connect("ann"), server.connect("bob"));
    check_hello(&mut ann, "HELLO", 2);
    check_hello(&mut ann, "HELLO 3", 3);
    check_hello(&mut bob, "HELLO", 2);
    for unsupported in [
        "HELLO 4",
        "HELLO 1",
        "HELLO 0",
        "HELLO 30",
        "HELLO -2",
        "HELLO 258",
    ] {
        ann.check(unsupported, error("NOPROTO"));
    }
    check_hello(&mut ann, "hello", 3);
    ann.check("ECHO hi", "hi");
    check_hello(&mut ann, "HELLO 2", 2);
    check_hello(&mut ann, "HELLO", 2);
    check_hello(&mut bob, "HELLO 3", 3);
    drop(bob);
    ann.check("PING", pong());
    check_hello(&mut server.connect("cyd"), "HELLO", 2);
}

#[test]
fn the_handshakes_of_real_clients_work() {
    let server = Server::shared();
    // These clients accept any reply, as long as there is exactly one for each command.
    let mut cli = server.connect("redis-cli");
    for words in ["COMMAND DOCS", "INFO SERVER", "COMMAND"] {
        cli.call(words);
    }
    cli.check("PING", pong());

    let mut benchmark = server.connect("redis-benchmark");
    benchmark.pipeline(&["CONFIG GET save", "CONFIG GET appendonly"].map(command));
    benchmark.check("PING", pong());

    let mut python = server.connect("redis-py");
    check_hello(&mut python, "HELLO 3", 3);
    python.pipeline(&[
        command("CLIENT MAINT_NOTIFICATIONS ON moving-endpoint-type internal-ip"),
        command("CLIENT SETINFO LIB-NAME redis-py"),
        command("CLIENT SETINFO LIB-VER 8.2.1"),
    ]);
    python.check("PING", pong());
}

#[test]
fn a_request_can_arrive_one_byte_at_a_time() {
    let server = Server::shared();
    let mut ann = server.connect("ann");
    let request = [
        command("ECHO").arg("café\r\nau lait").encode(),
        command("ECHO").arg("").encode(),
    ];
    ann.send_fragments([&request.concat()[..], b"ECHO hi\r\n"].concat().chunks(1));
    ann.check_next("the first ECHO", "café\r\nau lait");
    ann.check_next("the second ECHO", "");
    ann.check_next("the inline ECHO", "hi");
    ann.check("PING", pong());
}

#[test]
fn a_complete_command_gets_its_reply_while_the_next_is_incomplete() {
    let server = Server::shared();
    let mut ann = server.connect("ann");
    for next in [
        command("ECHO hi").encode(),
        b"ECHO hi\r\n".into(),
        b"\r\n*0\r\nECHO hi\n".into(),
    ] {
        for cut in 1..next.len() {
            ann.send([&command("PING").encode(), &next[..cut]].concat());
            ann.check_next("PING, which is followed by part of ECHO", pong());
            ann.send(&next[cut..]);
            ann.check_next("ECHO hi", "hi");
        }
    }
}

#[test]
fn a_long_pipeline_gets_its_replies_in_order() {
    let server = Server::shared();
    server
        .connect("ann")
        .check_all((0..5000).map(|number| match number % 100 {
            50 => ("NOPE".into(), error("ERR")),
            _ => (format!("ECHO {number}"), number.to_string().into()),
        }));
}

#[test]
fn random_pipelines_can_be_split_anywhere() {
    seeded::cases(15, |rng| {
        let server = Server::shared();
        let mut ann = server.connect("ann");
        let messages = rng.vec(1 + rng.size() / 10, |rng| {
            let length = rng.below(rng.size() * 2);
            rng.vec(length, |rng| *rng.pick(b"\r\n*$1 a\0\xff"))
        });
        let requests: Vec<_> = messages
            .iter()
            .map(|it| command("ECHO").arg(it).encode())
            .collect();
        ann.send_split(requests.concat(), rng);
        for message in &messages {
            ann.check_next("ECHO", &message[..]);
        }
    });
}

/// Checks that each array header in `counts`, and each first line of an element, is a protocol error.
fn check_protocol_errors(counts: &[&str], elements: &[&str]) {
    let server = Server::shared();
    let mut bob = server.connect("bob");
    let counts = counts.iter().map(ToString::to_string);
    let elements = elements
        .iter()
        .map(|it| format!("*2\r\n$4\r\nECHO\r\n{it}"));
    for line in counts.chain(elements) {
        let mut ann = server.connect("ann");
        ann.send(format!("PING\r\n{line}\r\n"));
        ann.check_next("PING, which is followed by a protocol error", pong());
        ann.check_next(&show(format!("{line}\r\n")), error("ERR"));
        ann.expect_end();
    }
    bob.check("PING", pong());
}

#[test]
fn a_protocol_error_closes_the_connection() {
    check_protocol_errors(
        &["*x", "*", "*1x", "*1.0", "*1_0"],
        &["$x", "$", "$4x", "$0x4", "$1_0", "$-1", "$-2", ":4", "PING"],
    );
}

#[test]
fn a_length_over_512_mib_is_a_protocol_error() {
    check_protocol_errors(&[], &["$536870913", "$4294967300", "$18446744073709551620"]);
}

#[test]
fn idle_and_slow_clients_do_not_block_others() {
    let server = Server::shared();
    let mut waiting = Vec::new();
    for number in 0..100 {
        let (mut client, message) = (server.connect("a slow client"), format!("client-{number}"));
        let mut request = command("ECHO").arg(&message).encode();
        let rest = request.split_off(number % request.len());
        client.send(request);
        waiting.push((client, rest, message));
    }
    server.connect("ann").check("PING", pong());
    for (client, rest, message) in waiting.iter_mut().rev() {
        client.send(rest);
        client.check_next("the rest of its ECHO", &**message);
    }
}

#[test]
fn a_client_that_does_not_read_does_not_block_others() {
    let server = Server::shared();
    let mut slow = server.connect_with_small_buffer("the slow client");
    let message = seeded::Rng::new(1).bytes(60_000);
    let requests = command("ECHO").arg(&message).encode().repeat(200);
    let sent = slow.send_without_reading(&requests, Duration::from_millis(100));
    server.connect("ann").check("PING", pong());
    slow.send(&requests[sent..]);
    for _ in 0..200 {
        slow.check_next("ECHO", &message[..]);
    }
}

#[test]
fn clients_that_vanish_do_not_affect_others() {
    let server = Server::shared();
    let mut ann = server.connect("ann");
    let unread = command("ECHO").arg([b'x'; 50_000]).encode().repeat(10);
    for request in [
        &b""[..],
        b"PIN",
        b"*2\r\n$4\r\nECHO\r\n",
        b"*2\r\n$4\r\nECHO\r\n$9\r\nhi",
        &unread,
    ] {
        for resets in [false, true] {
            let mut bob = server.connect("bob");
            bob.check("PING", pong());
            bob.send_without_reading(request, Duration::from_millis(50));
            if resets {
                bob.reset();
            } else {
                drop(bob);
            }
            ann.check("PING", pong());
        }
    }
    server.connect("cyd").check("PING", pong());
}

#[test]
fn a_length_of_512_mib_is_not_an_error() {
    let server = Server::start();
    let mut ann = server.connect("ann");
    ann.check("PING", pong());
    ann.send("*2\r\n$4\r\nECHO\r\n$536870912\r\n");
    // Only a reply counts, because a small machine may not have that much memory.
    let any = |bytes: &[u8]| Ok(bytes.first().map(|_| ((), bytes.len())));
    if ann.try_read_with(Duration::from_millis(150), any).is_ok() {
        ann.fail("expected the server to wait for an argument of exactly 512 MiB");
    }
}

#[test]
fn large_replies_arrive_in_full_before_a_protocol_error() {
    let server = Server::shared();
    let mut ann = server.connect_with_small_buffer("ann");
    let message = seeded::Rng::new(1).bytes(5003).repeat(1000);
    ann.send([&command("ECHO").arg(&message).encode()[..], b"*x\r\n"].concat());
    ann.check_next("ECHO, which is followed by a protocol error", &message[..]);
    ann.check_next(&show("*x\r\n"), error("ERR"));
    ann.expect_end();
}

#[test]
fn concurrent_clients_get_their_own_replies() {
    check_concurrent_echoes(&Server::shared(), |text| {
        let bulk = format!("${}\r\n{text}\r\n", text.len());
        (format!("*2\r\n$4\r\nECHO\r\n{bulk}"), bulk)
    });
}
