mod client;
mod page;

use std::net::TcpStream;

use client::{
    ACCEPT, BINARY, CLOSE, CONTINUATION, FIN, KEY, PING, PONG, TEXT, WebSocket, expect_status,
    expect_upgrade, frame, request,
};
use tcp_tests::{Client, Launch, Server, eventually};

const ORIGIN: &str = "https://chat.example";
const MIB: usize = 1024 * 1024;

#[track_caller]
fn start_with(launch: Launch) -> Server {
    let server = launch.second_port("WS_PORT").start();
    if eventually(|| TcpStream::connect(server.second_address()).ok()).is_none() {
        server.fail("expected the server to listen on WS_PORT of HOST too");
    }
    server
}

#[track_caller]
fn start() -> Server {
    start_with(Launch::new())
}

#[track_caller]
fn join_by_tcp(server: &Server, name: &str) -> Client {
    let mut member = server.connect(name);
    member.send(format!("/join {name}\n"));
    member.expect(format!("* welcome, {name}\n"));
    member
}

/// Adds a WebSocket member, whom the TCP member `witness` must see joining.
#[track_caller]
fn join(server: &Server, name: &str, witness: &mut Client) -> WebSocket {
    let mut member = WebSocket::open(server, name);
    member.send(&format!("/join {name}"));
    member.expect(&format!("* welcome, {name}"));
    witness.expect(format!("* {name} joined\n"));
    member
}

#[test]
fn the_handshake_accepts_what_browsers_send() {
    let server = start();
    WebSocket::open(&server, "ann");

    let request = request("Cookie: a=b:c\r\n")
        .replace("Connection: Upgrade", "connection: keep-alive, Upgrade")
        .replace("Upgrade:", "upgrade:")
        .replace("Sec-WebSocket-Key", "sec-websocket-key")
        .replace(KEY, "AAECAwQFBgcICQoLDA0ODw==");
    let mut bob = server.connect_to_second_port("a client with lowercase headers", false);
    bob.send_fragments(request.as_bytes().chunks(40));
    expect_upgrade(&mut bob, "Bz3qJYTGdOe8gUSpLosEdiLKDrk=");
}

#[test]
fn the_handshake_requires_an_upgrade() {
    let server = start();
    let with_key = request("").replace("Upgrade: websocket\r\nConnection: Upgrade\r\n", "");
    for request in ["GET / HTTP/1.1\r\nHost: 127.0.0.1\r\n\r\n", &with_key] {
        let mut client = server.connect_to_second_port("an HTTP client", false);
        client.send(request);
        expect_status(&mut client, "4xx");
    }
    WebSocket::open(&server, "ann");
}

#[test]
fn the_handshake_checks_the_origin() {
    let check = |server: &Server, header: &str, origin: &str, status: &str| {
        let mut client = server.connect_to_second_port(&format!("a page from {origin}"), false);
        client.send(request(&format!("{header}: {origin}\r\n")));
        expect_status(&mut client, status);
    };
    check(&start(), "Origin", ORIGIN, "403");

    let server = start_with(Launch::new().env("WS_ORIGIN", ORIGIN));
    check(&server, "Origin", ORIGIN, "101");
    for origin in [
        "https://other.example",
        "https://chat.example.other.example",
        "https://chat.example:8443",
        "https://chat.ex",
        "http://chat.example",
        "null",
    ] {
        check(&server, "Origin", origin, "403");
        check(&server, "origin", origin, "403");
    }
    WebSocket::open(&server, "a client without an origin");
}

#[test]
fn the_handshake_of_a_slow_client_delays_nobody() {
    let (server, request) = (start(), request(""));
    let mut slow = server.connect_to_second_port("slow", false);
    slow.send(&request[..30]);
    WebSocket::open(&server, "ann");
    join_by_tcp(&server, "bob");
    slow.send(&request[30..]);
    expect_upgrade(&mut slow, ACCEPT);
}

#[test]
fn both_ports_are_on_the_host_and_the_second_is_optional() {
    join_by_tcp(&Server::start(), "ann");
    // Only Linux has more than one loopback address by default.
    let host = if subprocess::is_linux() {
        "127.0.0.2"
    } else {
        "127.0.0.1"
    };
    let server = start_with(Launch::new().env("HOST", host));
    WebSocket::open(&server, "bob");
    let port = server.second_address().port();
    let mut listeners = server.process().listeners().into_iter().flatten();
    if listeners.any(|it| it.port() == port && it.ip().is_unspecified()) {
        server.fail("expected WS_PORT to be open on HOST only, but it's open on all addresses");
    }
}

#[test]
fn lines_of_every_length_are_echoed_to_a_guest() {
    let server = start();
    let mut guest = WebSocket::open(&server, "a guest");
    let short = ["hello", "", " spaces\t ", &"é".repeat(100)].map(String::from);
    let long = [125, 126, 127, 256, 9999].map(|length| "x".repeat(length));
    for text in short.iter().chain(&long) {
        guest.tcp.send(frame(FIN | TEXT, text));
        guest.expect(text);
    }
}

#[test]
fn lines_arrive_however_tcp_splits_the_frames() {
    let server = start();
    let mut guest = WebSocket::open(&server, "a guest");
    let texts = [&"long ".repeat(40), "two", "three"];
    let bytes = texts.map(|text| frame(FIN | TEXT, text)).concat();
    guest.tcp.send(&bytes);
    guest
        .tcp
        .send_fragments(bytes[..10].chunks(1).chain(bytes[10..].chunks(67)));
    for text in texts.repeat(2) {
        guest.expect(text);
    }
}

#[test]
fn lines_and_names_are_shared_with_tcp_clients() {
    let server = start();
    let mut bob = join_by_tcp(&server, "bob");
    let mut guest = WebSocket::open(&server, "a guest");
    let mut ann = join(&server, "ann", &mut bob);
    let mut cem = join(&server, "cem", &mut bob);
    ann.expect("* cem joined");
    for text in ["Hi, Bob!", "", " 👋\u{2028}\r. ", &"x".repeat(9999)] {
        ann.send(text);
        bob.expect(format!("ann: {text}\n"));
        cem.expect(&format!("ann: {text}"));
        bob.send(format!("{text}\n"));
        ann.expect(&format!("bob: {text}"));
        cem.expect(&format!("bob: {text}"));
    }
    for (command, response) in [
        ("/join bob", "! name taken"),
        ("/join a b", "! invalid name"),
        ("/dance", "! unknown command"),
        ("/who", "* online: ann bob cem"),
    ] {
        guest.send(command);
        guest.expect(response);
    }
    let mut rival = server.connect("a TCP guest");
    rival.send("/join ann\n");
    rival.expect("! name taken\n");
    drop(bob);
    ann.expect("* bob left");
}

#[test]
fn lines_from_both_protocols_have_one_order() {
    let server = start();
    let mut bob = join_by_tcp(&server, "bob");
    let mut ann = join(&server, "ann", &mut bob);
    let mut dan = join_by_tcp(&server, "dan");
    let mut cem = join(&server, "cem", &mut dan);
    for batch in tcp_tests::load::batches(2000, 200) {
        let frames = batch.clone().flat_map(|n| frame(FIN | TEXT, n.to_string()));
        let lines = String::from_iter(batch.clone().map(|n| format!("{n}\n")));
        ann.tcp.send(Vec::from_iter(frames));
        bob.send(lines);
        let mut next = [("ann", batch.start), ("bob", batch.start)];
        for _ in 0..2 * batch.len() {
            let line = dan.read_until("the next message", "\n");
            let is_next = |(name, n): &(&str, usize)| line == format!("{name}: {n}\n").as_bytes();
            match next.iter().position(is_next) {
                Some(sender) => next[sender].1 += 1,
                None => dan.fail("expected each member's messages in the order they were sent"),
            }
            if cem.read("the next message", TEXT) != line.trim_ascii_end() {
                cem.tcp
                    .fail("expected cem and dan to get the same messages in the same order");
            }
        }
    }
}

#[test]
fn lines_cannot_be_forged_with_a_newline() {
    let server = start();
    let mut bob = join_by_tcp(&server, "bob");
    let mut ann = join(&server, "ann", &mut bob);
    for client in [&mut ann, &mut WebSocket::open(&server, "a guest")] {
        for text in ["hi\ncem: I quit", "hi\n", "\nhi", "/join cem\n"] {
            client.send(text);
            client.expect("! invalid message");
        }
    }
    ann.send("sorry");
    bob.expect("ann: sorry\n");
}

#[test]
fn lines_with_invalid_utf8_are_repaired_for_websockets_only() {
    let server = start();
    let mut bob = join_by_tcp(&server, "bob");
    let mut ann = join(&server, "ann", &mut bob);
    let mut cem = join_by_tcp(&server, "cem");
    ann.expect("* cem joined");
    bob.send(b"caf\xe9 or caf\xc3\xa9 \xff\n");
    ann.expect("bob: caf\u{fffd} or café \u{fffd}");
    cem.expect(b"bob: caf\xe9 or caf\xc3\xa9 \xff\n");
}

/// Returns a text message in four frames, one of which is empty.
fn fragmented(text: &[u8]) -> Vec<u8> {
    let last = text.len() - 1;
    [
        frame(TEXT, &text[..1]),
        frame(CONTINUATION, ""),
        frame(CONTINUATION, &text[1..last]),
        frame(FIN | CONTINUATION, &text[last..]),
    ]
    .concat()
}

#[test]
fn fragments_form_one_message() {
    let server = start();
    let mut guest = WebSocket::open(&server, "a guest");
    for text in ["hello", "€ or \u{fffd}", &"€".repeat(3333), "again"] {
        guest.tcp.send(fragmented(text.as_bytes()));
        guest.expect(text);
    }
    guest.tcp.send(fragmented(b"one\ntwo"));
    guest.expect("! invalid message");
}

#[test]
fn a_ping_gets_a_pong_even_between_fragments() {
    let server = start();
    let mut guest = WebSocket::open(&server, "a guest");
    for next in [frame(TEXT, "hi"), frame(FIN | CONTINUATION, "!")] {
        for payload in [&b"7\n"[..], b"", &[0xff; 125]] {
            guest.tcp.send(frame(FIN | PONG, "unasked"));
            guest.tcp.send(frame(FIN | PING, payload));
            guest.expect_payload("the pong", PONG, payload);
        }
        guest.tcp.send(next);
    }
    guest.expect("hi!");

    // Pings don't add up to a long message. The text stays short, because Python's `websockets`
    // rejects a ping that is larger than the rest of the limit.
    guest.tcp.send(frame(TEXT, "still"));
    for _ in 0..81 {
        guest.tcp.send(frame(FIN | PING, [b'p'; 125]));
        guest.expect_payload(
            "the pong (pings aren't part of a message)",
            PONG,
            &[b'p'; 125],
        );
    }
    guest.tcp.send(frame(FIN | CONTINUATION, " here"));
    guest.expect("still here");
}

#[test]
fn a_close_frame_gets_one_in_response() {
    let server = start();
    let mut bob = join_by_tcp(&server, "bob");
    // These are code 1000, code 1001 with a reason, and no code.
    for payload in [&b"\x03\xe8"[..], b"\x03\xe9tab closed", b""] {
        let mut ann = join(&server, "ann", &mut bob);
        ann.send("bye");
        ann.tcp.send(frame(FIN | CLOSE, payload));
        ann.read("a close frame", CLOSE);
        ann.tcp.expect_end();
        drop(ann);
        bob.expect("ann: bye\n* ann left\n");
    }
}

#[test]
fn a_member_whose_connection_breaks_leaves() {
    let server = start();
    let mut bob = join_by_tcp(&server, "bob");
    let whole = frame(FIN | TEXT, "unfinished");
    for last in [&[], &whole[..1], &whole[..9], &frame(TEXT, "unfinished")] {
        for end in [drop, Client::reset] {
            let mut ann = join(&server, "ann", &mut bob);
            ann.tcp.send(last);
            end(ann.tcp);
            bob.expect("* ann left\n");
        }
    }
}

#[test]
fn a_violation_closes_the_connection_with_its_code() {
    let server = start();
    let mut bob = join_by_tcp(&server, "bob");
    for (cause, bytes, code) in [
        ("an unmasked frame", b"\x81\x05hello".to_vec(), 1002),
        ("an unmasked ping", b"\x89\x05hello".to_vec(), 1002),
        ("a binary message", frame(FIN | BINARY, "hello"), 1003),
        ("invalid UTF-8", frame(FIN | TEXT, b"a\xffb"), 1007),
        ("an incomplete character", fragmented(b"caf\xc3"), 1007),
        (
            "10,000 bytes in fragments",
            fragmented("é".repeat(5000).as_bytes()),
            1009,
        ),
    ] {
        let mut ann = join(&server, "ann", &mut bob);
        ann.tcp.send(bytes);
        ann.expect_close(code, cause);
        drop(ann);
        bob.expect("* ann left\n");
    }
}

#[test]
fn a_long_frame_is_rejected_without_waiting_for_its_end() {
    let server = start();
    let mut bob = join_by_tcp(&server, "bob");
    let long = |first, length| frame(first, "x".repeat(length));
    for bytes in [
        &long(FIN | TEXT, 10_000),
        &long(FIN | TEXT, 65_540)[..30_000],
        &[long(TEXT, 6000), long(CONTINUATION, 6000)].concat(),
    ] {
        let mut ann = join(&server, "ann", &mut bob);
        ann.tcp.send(bytes);
        ann.expect_close_or_reset(1009, "more than 9,999 bytes");
        drop(ann);
        bob.expect("* ann left\n");
    }
}

fn long_text(number: usize) -> String {
    format!("{number:04}{}", "x".repeat(9990))
}

/// Has Bob send 200 kB, and returns the next line that he gets after an unknown command.
fn talk(bob: &mut Client, round: usize) -> Vec<u8> {
    let lines = (0..20).map(|n| long_text(20 * round + n) + "\n");
    bob.send(String::from_iter(lines) + "/dance\n");
    bob.read_until("a response while another member wasn't reading", "\n")
}

#[test]
fn a_slow_member_within_the_limit_loses_nothing() {
    let server = start_with(Launch::new().env("MAX_OUTBOX_BYTES", 16 * MIB));
    let mut bob = join_by_tcp(&server, "bob");
    let mut slow = join(&server, "slow", &mut bob);
    for round in 0..40 {
        if talk(&mut bob, round) != b"! unknown command\n" {
            bob.fail("expected a slow member to stay while it's within MAX_OUTBOX_BYTES");
        }
    }
    for number in 0..800 {
        if slow.read("the messages that it had missed", TEXT)
            != format!("bob: {}", long_text(number)).as_bytes()
        {
            slow.tcp
                .fail("expected the slow member to get every message, in order");
        }
    }
}

#[test]
fn a_slow_member_whose_outbox_overflows_is_disconnected() {
    let server = start();
    let mut bob = join_by_tcp(&server, "bob");
    let slow = join(&server, "slow", &mut bob);
    // This is twice the default limit, plus 8 MiB for the kernel's buffers.
    if !(0..53).any(|round| talk(&mut bob, round) == b"* slow left\n") {
        bob.expect("* slow left\n");
    }
    if eventually(|| (server.is_connected(&slow.tcp) != Some(true)).then_some(())).is_none() {
        server
            .fail("expected the server to close the socket without waiting for the client to read");
    }
}

#[test]
#[ignore]
fn serve_until_stopped() {
    page::serve();
}
