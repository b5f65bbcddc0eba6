use std::time::{Duration, Instant};

use subprocess::poll;
use tcp_tests::room::check_busy_room;
use tcp_tests::{Client, Launch, Server, eventually, patience, show, sleep_since};

const MIB: usize = 1024 * 1024;

/// The most that the kernel is assumed to buffer for one connection.
const KERNEL_BYTES: usize = 8 * MIB;

/// Ann sends this many long messages at a time, so a member that reads is never far behind.
const BATCH: usize = 20;
const BATCH_BYTES: usize = BATCH * 10_000;

#[track_caller]
fn request(client: &mut Client, line: &str, response: &str) {
    client.send(format!("{line}\n"));
    client.expect(format!("{response}\n"));
}

/// Has the clients join in this order. Those whose names start with "slow" have a small receive buffer.
fn join<const N: usize>(server: &Server, names: [&str; N]) -> [Client; N] {
    let mut members = names.map(|name| {
        if name.starts_with("slow") {
            server.connect_with_small_buffer(name)
        } else {
            server.connect(name)
        }
    });
    for (index, name) in names.iter().enumerate() {
        request(
            &mut members[index],
            &format!("/join {name}"),
            &format!("* welcome, {name}"),
        );
        for member in &mut members[..index] {
            member.expect(format!("* {name} joined\n"));
        }
    }
    members
}

fn start_with_limit(bytes: usize) -> Server {
    Launch::new().env("MAX_OUTBOX_BYTES", bytes).start()
}

/// Returns a batch of numbered messages, each after `prefix`. With "ann: ", each has 10,000 bytes. The
/// padding has three bytes per character, because the limit counts bytes.
fn batch(prefix: &str, number: usize) -> String {
    let padding = "€".repeat(3329);
    (0..BATCH)
        .map(|n| format!("{prefix}{:07}{padding}\n", number * BATCH + n))
        .collect()
}

/// Has Ann send almost `bytes`, and checks that Bob receives them. Returns what he received.
fn talk(ann: &mut Client, bob: &mut Client, bytes: usize) -> String {
    let send = |number| {
        let expected = batch("ann: ", number);
        ann.send(batch("", number));
        bob.expect_as(
            "Ann's messages while another member wasn't reading",
            &expected,
        );
        expected
    };
    (0..bytes / BATCH_BYTES).map(send).collect()
}

/// Has Ann talk until the `slow` members have left. The readers must get all of her messages and each
/// departure once, in the same order.
fn talk_until_they_leave(
    ann: &mut Client,
    readers: &mut [&mut Client],
    slow: &[&str],
    limit: usize,
) {
    let mut departures: Vec<_> = slow.iter().map(|name| format!("* {name} left\n")).collect();
    let mut number = 0;
    while !departures.is_empty() {
        let (mut messages, mut what) = (String::new(), "the member that stopped reading to leave");
        if number * BATCH_BYTES <= 2 * limit + KERNEL_BYTES {
            ann.send(batch("", number));
            (messages, what) = (
                batch("ann: ", number),
                "Ann's messages while another member wasn't reading",
            );
        }
        let (mut rest, mut seen) = (messages.as_bytes(), Vec::new());
        while seen.is_empty() || !rest.is_empty() {
            let line = readers[0].read_until(what, "\n");
            if let Some(index) = departures.iter().position(|it| it.as_bytes() == line) {
                ann.expect(departures.remove(index));
            } else if let Some(after) = rest.strip_prefix(&line[..]) {
                rest = after;
            } else {
                let details = [("Expected:", show(rest)), ("Received:", show(line))];
                readers[0].fail_with(
                    "expected Ann's next message, or a slow member to leave",
                    &details,
                );
            }
            seen.extend(line);
        }
        for reader in &mut readers[1..] {
            reader.expect_as(
                "the same lines in the same order as the other reader",
                &seen,
            );
        }
        number += 1;
    }
}

/// Checks that the server closes its end of the connection, although the client isn't reading.
fn expect_disconnected(server: &Server, client: &mut Client) {
    if eventually(|| (server.is_connected(client) != Some(true)).then_some(())).is_none() {
        client.fail(
            "expected the server to close a slow client's socket without waiting for it to read",
        );
    }
    client.read_to_end();
}

/// Sends `lines` without reading the responses, and checks that the server disconnects the client.
fn flood_until_disconnected(server: &Server, client: &mut Client, lines: &str) {
    let mut rest = lines.as_bytes();
    // A sender isn't always told that the connection has been closed, so this checks between attempts.
    poll(patience(), || {
        rest = &rest[client.send_without_reading(rest, Duration::from_millis(100))..];
        (rest.is_empty() || server.is_connected(client) == Some(false)).then_some(())
    });
    expect_disconnected(server, client);
}

#[test]
fn a_line_without_a_newline_in_10_000_bytes_is_rejected() {
    let server = Server::start();
    for line in ["x".repeat(10_000), "é".repeat(5000), "/".repeat(10_000)] {
        let mut guest = server.connect("a guest");
        guest.send_fragments(format!("hello\n{line}").as_bytes().chunks(3000));
        guest.expect("hello\n! line too long\n");
        guest.expect_end();
    }
}

#[test]
fn a_line_of_exactly_10_000_bytes_is_accepted() {
    let server = Server::start();
    let [mut ann, mut bob] = join(&server, ["ann", "bob"]);
    let text = "x".repeat(9999);
    ann.send_fragments([&text, "\n"]);
    bob.expect(format!("ann: {text}\n"));
}

#[test]
fn a_member_whose_line_is_too_long_leaves() {
    let server = Server::start();
    let [mut ann] = join(&server, ["ann"]);
    for (length, ending) in [(10_000, "\n"), (9999, "\r\n"), (25_000, "\n")] {
        let [mut bob] = join(&server, ["bob"]);
        bob.send(format!("before\n{}{ending}after\n", "x".repeat(length)));
        ann.expect("* bob joined\nbob: before\n* bob left\n");
        bob.read_to_end();
    }
    request(&mut ann, "/who", "* online: ann");
}

#[test]
fn a_member_that_stops_reading_does_not_delay_anyone() {
    let server = start_with_limit(16 * MIB);
    let [mut ann, mut slow, mut bob] = join(&server, ["ann", "slow", "bob"]);
    let backlog = talk(&mut ann, &mut bob, KERNEL_BYTES);
    request(&mut server.connect("a guest"), "hello", "hello");
    let [cem] = join(&server, ["cem"]);
    drop(cem);
    bob.expect("* cem joined\n* cem left\n");
    slow.send("/who\n/dance\n/join slow\nI can still talk.\n");
    bob.expect("slow: I can still talk.\n");
    slow.expect_as("the messages that it had missed", backlog);
    slow.expect(
        "* cem joined\n* cem left\n* online: ann bob slow\n! unknown command\n! already joined\n",
    );
}

#[test]
fn each_member_can_fall_behind_by_the_whole_limit() {
    let server = start_with_limit(12 * MIB);
    let [mut ann, slow1, slow2, mut bob] = join(&server, ["ann", "slow1", "slow2", "bob"]);
    let mut backlog = talk(&mut ann, &mut bob, 12 * MIB - 100_000);
    // The limit counts bytes, so many short lines fit too.
    ann.send(".\n".repeat(5000));
    bob.expect("ann: .\n".repeat(5000));
    backlog += &"ann: .\n".repeat(5000);
    for slow in &mut [slow1, slow2] {
        slow.expect_as("the messages that it had missed", &backlog);
        request(slow, "/who", "* online: ann bob slow1 slow2");
    }
}

/// Has a member that is far behind send `last_line` and finish. It must get its backlog and `response`.
fn check_outbox_is_drained(last_line: &str, response: &str) {
    let server = start_with_limit(16 * MIB);
    let [mut ann, mut slow, mut bob] = join(&server, ["ann", "slow", "bob"]);
    let backlog = talk(&mut ann, &mut bob, 6 * MIB);
    // Bob can get the last message before it's in the other outbox, where an error could overtake it.
    request(&mut ann, "/who", "* online: ann bob slow");
    slow.send(last_line);
    slow.half_close();
    bob.expect("* slow left\n");
    ann.send("Too late for that one.\n");
    bob.expect("ann: Too late for that one.\n");
    let [mut successor] = join(&server, ["slow"]);
    slow.expect_as("the messages that it had missed", backlog);
    slow.expect(response);
    slow.expect_end();
    drop(slow);
    request(&mut successor, "/who", "* online: ann bob slow");
    successor.send("I'm new.\n");
    bob.expect("* slow joined\nslow: I'm new.\n");
}

#[test]
fn a_client_that_has_finished_sending_still_gets_its_outbox() {
    check_outbox_is_drained("", "");
}

#[test]
fn a_client_whose_line_is_too_long_still_gets_its_outbox() {
    check_outbox_is_drained(&"x".repeat(10_000), "! line too long\n");
}

#[test]
fn a_slow_member_that_resets_its_connection_leaves_once() {
    let server = start_with_limit(16 * MIB);
    let [mut ann, slow, mut bob] = join(&server, ["ann", "slow", "bob"]);
    talk(&mut ann, &mut bob, 6 * MIB);
    slow.reset();
    bob.expect("* slow left\n");
    talk(&mut ann, &mut bob, BATCH_BYTES);
    request(&mut bob, "/who", "* online: ann bob");
}

#[test]
fn a_member_whose_outbox_overflows_is_disconnected() {
    let server = start_with_limit(2 * MIB);
    let [mut ann, mut slow, mut bob] = join(&server, ["ann", "slow", "bob"]);
    talk_until_they_leave(&mut ann, &mut [&mut bob], &["slow"], 2 * MIB);
    let [mut successor] = join(&server, ["slow"]);
    bob.expect("* slow joined\n");
    expect_disconnected(&server, &mut slow);
    slow.send("I'm a ghost.\n");
    drop(slow);
    request(&mut successor, "/who", "* online: ann bob slow");
    successor.send("I'm new.\n");
    bob.expect("slow: I'm new.\n");
}

#[test]
fn several_members_can_overflow_the_default_limit_at_once() {
    let server = Server::start();
    let names = ["bob", "slow1", "slow2", "ann", "slow3", "cem"];
    let [mut bob, _slow1, _slow2, mut ann, _slow3, mut cem] = join(&server, names);
    talk_until_they_leave(
        &mut ann,
        &mut [&mut bob, &mut cem],
        &["slow1", "slow2", "slow3"],
        MIB,
    );
    for member in [&mut ann, &mut bob, &mut cem] {
        request(member, "/who", "* online: ann bob cem");
    }
}

#[test]
fn a_guest_that_never_reads_its_echoes_is_disconnected() {
    let server = Server::start();
    let [mut ann] = join(&server, ["ann"]);
    let mut guest = server.connect_with_small_buffer("a guest");
    let lines = batch("", 0).repeat((2 * MIB + KERNEL_BYTES) / BATCH_BYTES + 2);
    request(&mut guest, "hello", "hello");
    flood_until_disconnected(&server, &mut guest, &lines);
    request(&mut ann, "/who", "* online: ann");
}

#[test]
fn a_member_that_never_reads_its_responses_is_disconnected() {
    let limit = 50_000;
    let server = start_with_limit(limit);
    // Many long names make the response to /who large.
    let names = Vec::from_iter((0..40).map(|n| format!("member_number_{n:02}")));
    let _members = Vec::from_iter(names.iter().map(|name| join(&server, [name])));
    let [mut ann, mut slow] = join(&server, ["ann", "slow"]);
    let online = format!("* online: ann {}", names.join(" "));
    let commands = "/who\n".repeat((2 * limit + KERNEL_BYTES) / online.len());
    flood_until_disconnected(&server, &mut slow, &commands);
    ann.expect("* slow left\n");
    request(&mut ann, "/who", &online);
}

#[test]
fn an_outbox_holds_exactly_the_limit_and_frees_what_it_has_sent() {
    let server = start_with_limit(4000);
    let line = "x".repeat(3999);
    request(&mut server.connect("ann"), &line, &line);
    let (mut bob, lines) = (server.connect("bob"), ".\n".repeat(500));
    for _ in 0..10 {
        bob.send(&lines);
        bob.expect(&lines);
    }
}

#[test]
fn a_member_can_fall_behind_by_the_default_limit() {
    let server = Server::start();
    let [mut ann, mut slow, mut bob] = join(&server, ["ann", "slow", "bob"]);
    let backlog = talk(&mut ann, &mut bob, MIB);
    slow.expect_as("the messages that it had missed", backlog);
}

#[test]
fn a_client_within_the_limit_can_take_its_time() {
    let server = start_with_limit(16 * MIB);
    let lines = batch("", 0).repeat(6 * MIB / BATCH_BYTES);
    let mut guests = ["ann", "bob"].map(|name| server.connect_with_small_buffer(name));
    for guest in &mut guests {
        if guest.send_without_reading(&lines, patience()) < lines.len() {
            guest.fail(
                "expected the server to keep handling the lines of a guest that isn't reading",
            );
        }
    }
    guests[1].half_close();
    sleep_since(Instant::now(), Duration::from_millis(2300));
    for guest in &mut guests {
        guest.expect_as("all of its echoes after a pause", &lines);
    }
    guests[1].expect_end();
}

#[test]
fn concurrent_departures_for_long_lines_have_one_order() {
    let overflow = |mut client: Client| {
        client.send("x".repeat(10_000));
        client.half_close();
        Some(client)
    };
    check_busy_room(&Server::start(), 12, &[overflow]);
}
