use std::time::Duration;

use subprocess::is_linux;
use tcp_tests::load::check_concurrent_echoes;
use tcp_tests::{Client, Launch, Server, expect_host};

#[track_caller]
fn expect_echo(client: &mut Client, line: impl AsRef<[u8]>) {
    client.send(&line);
    client.expect(&line);
}

#[test]
fn each_line_is_echoed() {
    let server = Server::shared();
    let mut ann = server.connect("ann");
    for line in ["Is anyone there?\n", "hello\n", "hello\n"] {
        expect_echo(&mut ann, line);
    }
}

#[test]
fn whitespace_and_empty_lines_are_unchanged() {
    let server = Server::shared();
    let mut ann = server.connect("ann");
    for line in [
        "  Two  Words \t\n",
        "\n",
        "telnet\r\n",
        "\r\n",
        "a\rb\n",
        " /who\n",
    ] {
        expect_echo(&mut ann, line);
    }
}

#[test]
fn a_line_can_contain_any_byte() {
    let server = Server::shared();
    let mut ann = server.connect("ann");
    expect_echo(&mut ann, b"\xff\x00 isn't UTF-8\n");
    let mut all_bytes: Vec<u8> = (0..=255).filter(|byte| *byte != b'\n').collect();
    all_bytes.push(b'\n');
    expect_echo(&mut ann, all_bytes);
}

#[test]
fn lines_that_arrive_together_are_all_echoed() {
    let server = Server::shared();
    let mut ann = server.connect("ann");
    expect_echo(&mut ann, "one\ntwo\nthree\n");
    let many: String = (0..2000).map(|n| format!("line {n}\n")).collect();
    expect_echo(&mut ann, many);
}

#[test]
fn a_line_is_echoed_only_when_it_is_complete() {
    let server = Server::shared();
    let mut ann = server.connect("ann");
    ann.send("one\ntw\r");
    ann.expect("one\n");
    ann.expect_silence(Duration::from_millis(200));
    ann.send("o\n");
    ann.expect("tw\ro\n");
}

#[test]
fn a_line_can_arrive_one_byte_at_a_time() {
    let server = Server::shared();
    let mut ann = server.connect("ann");
    let lines = "café ☕\r\nand/or\n";
    ann.send_fragments(lines.as_bytes().chunks(1));
    ann.expect(lines);
}

#[test]
fn lines_of_up_to_10_000_bytes_are_echoed() {
    let server = Server::shared();
    let mut ann = server.connect("ann");
    let line = |length: usize| "x".repeat(length - 1) + "\n";
    for length in [1024, 1025, 4096, 4097, 8193, 10_000] {
        expect_echo(&mut ann, line(length));
    }
    expect_echo(&mut ann, line(10_000).repeat(20));
}

#[test]
fn randomly_split_lines_are_echoed() {
    let server = Server::shared();
    seeded::cases(12, |rng| {
        let mut lines = Vec::new();
        for _ in 0..rng.range(1..=5) {
            let length = rng.below(rng.size().pow(2).min(9000));
            lines.extend(rng.bytes(length).into_iter().filter(|byte| *byte != b'/'));
            lines.push(b'\n');
        }
        let mut ann = server.connect("ann");
        ann.send_split(&lines, rng);
        ann.expect_as("the echo of its lines", &lines);
    });
}

#[test]
fn a_silent_client_does_not_keep_another_waiting() {
    let server = Server::shared();
    let mut ann = server.connect("ann");
    let mut bob = server.connect("bob");
    expect_echo(&mut bob, "Ann hasn't said anything.\n");
    expect_echo(&mut ann, "Now I have.\n");
}

#[test]
fn fifty_clients_can_be_in_the_middle_of_a_line() {
    let server = Server::shared();
    let mut clients = Vec::new();
    for number in 0..50 {
        let mut client = server.connect("a client");
        client.send(format!("hello\nI am number {number}"));
        client.expect("hello\n");
        clients.push(client);
    }
    for (number, client) in clients.iter_mut().enumerate().rev() {
        client.send(".\n");
        client.expect_as("its own line", format!("I am number {number}.\n"));
    }
}

#[test]
fn the_server_closes_the_connection_after_the_last_echo() {
    let server = Server::shared();
    let many: String = (0..2000).map(|n| format!("line {n}\n")).collect();
    for lines in ["", "bye\n", &many] {
        let mut ann = server.connect("ann");
        ann.send(lines);
        ann.half_close();
        ann.expect(lines);
        ann.expect_end();
    }
}

#[test]
fn an_unfinished_line_is_discarded() {
    let server = Server::shared();
    let mut ann = server.connect("ann");
    ann.send("finished\nunfinished");
    ann.half_close();
    ann.expect("finished\n");
    ann.expect_end();
    expect_echo(&mut server.connect("bob"), "hello\n");
}

#[test]
fn the_server_survives_clients_that_vanish() {
    let server = Server::start();
    let mut ann = server.connect("ann");
    let many = "unread\n".repeat(1000);
    for last_words in ["", "unfinished", &many] {
        let mut bob = server.connect("bob");
        expect_echo(&mut bob, "hello\n");
        bob.send(last_words);
        bob.reset();
        let mut cem = server.connect("cem");
        cem.send(last_words);
        drop(cem);
        server.connect("dee").reset();
        expect_echo(&mut ann, "still here\n");
    }
    ann.expect_silence(Duration::from_millis(100));
    expect_echo(&mut server.connect("eve"), "hello\n");
}

#[test]
fn clients_can_keep_coming_and_going() {
    let server = Server::shared();
    for _ in 0..150 {
        expect_echo(&mut server.connect("a client"), "hello\n");
        let mut client = server.connect("a vanishing client");
        client.send("hello\nunfinished");
        client.expect("hello\n");
        client.reset();
    }
}

fn start_with_host() -> Server {
    // Other systems have only one loopback address.
    let host = if is_linux() { "127.0.0.2" } else { "127.0.0.1" };
    Launch::new().env("HOST", host).start()
}

#[test]
fn the_server_listens_only_on_host() {
    let server = start_with_host();
    for address in server.process().listeners().unwrap_or_default() {
        if address.port() == server.address().port() && address.ip().is_unspecified() {
            server.fail("expected the server to listen on HOST, but it listens on every address");
        }
    }
    // Otherwise, a failure below would show how to reproduce this server's traffic.
    drop(server);
    expect_host(None);
}

#[test]
fn a_restarted_server_can_listen_on_the_same_port() {
    let mut server = start_with_host();
    let mut ann = server.connect("ann");
    expect_echo(&mut ann, "hello\n");
    server.restart();
    expect_echo(&mut server.connect("bob"), "hello again\n");
}

#[test]
fn concurrent_clients_get_their_own_echoes() {
    check_concurrent_echoes(&Server::shared(), |text| {
        (format!("{text}\n"), format!("{text}\n"))
    });
}
