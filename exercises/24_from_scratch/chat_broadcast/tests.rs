use tcp_tests::room::check_busy_room;
use tcp_tests::{Client, Server, show};

#[track_caller]
fn request(client: &mut Client, line: &str, response: &str) {
    client.send(format!("{line}\n"));
    client.expect(format!("{response}\n"));
}

/// Connects the clients, and has them join in this order.
fn join<const N: usize>(server: &Server, names: [&str; N]) -> [Client; N] {
    let mut members = names.map(|name| server.connect(name));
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

fn read_lines(client: &mut Client, count: usize) -> Vec<String> {
    let read = |_| String::from_utf8_lossy(&client.read_until("another line", "\n")).into();
    (0..count).map(read).collect()
}

/// Returns the lines "0" to `count - 1`, each after `prefix`.
fn numbered(prefix: &str, count: usize) -> String {
    (0..count).map(|n| format!("{prefix}{n}\n")).collect()
}

#[track_caller]
fn expect_same(client: &Client, actual: &[String], expected: &[String], message: &str) {
    if actual != expected {
        let same = actual
            .iter()
            .zip(expected)
            .take_while(|(a, b)| a == b)
            .count();
        let [expected, actual] = [expected, actual].map(|lines| show(lines[same..].concat()));
        let context = format!("({}'s lines, after {same} that match)", client.name());
        client.fail_with(
            message,
            &[
                ("Expected:", expected),
                ("Received:", actual),
                ("", context),
            ],
        );
    }
}

#[test]
fn a_join_is_welcomed_and_announced() {
    join(&Server::start(), ["ann", "bob", "cem"]);
}

#[test]
fn who_lists_the_members_in_ascii_order() {
    let server = Server::start();
    let mut guest = server.connect("a guest");
    request(&mut guest, "/who", "* online:");
    let [bob, ..] = &mut join(&server, ["bob", "ann", "Zoe", "_x", "9", "10", "Ann"]);
    request(&mut guest, "/who", "* online: 10 9 Ann Zoe _x ann bob");
    request(bob, "/who is here", "* online: 10 9 Ann Zoe _x ann bob");
}

#[test]
fn a_message_goes_to_the_other_members_only() {
    let server = Server::start();
    let mut guest = server.connect("a guest");
    let [mut ann, mut bob, mut cem] = join(&server, ["ann", "bob", "cem"]);
    request(&mut guest, "hello", "hello");
    bob.send("Hi, all!\n");
    ann.expect("bob: Hi, all!\n");
    cem.expect("bob: Hi, all!\n");
    for client in [&mut bob, &mut guest, &mut ann, &mut cem] {
        request(client, "/who", "* online: ann bob cem");
    }
}

#[test]
fn a_message_keeps_its_bytes() {
    let server = Server::start();
    let [mut ann, mut bob] = join(&server, ["ann", "bob"]);
    let long = [b'x'; 9999];
    for text in [
        &b""[..],
        b"  a  b\t ",
        b" /who",
        b"a\rb",
        b"%s {} $&",
        b"\xff\x00",
        &long,
    ] {
        ann.send([text, b"\n"].concat());
        bob.expect([b"ann: ", text, b"\n"].concat());
    }
}

#[track_caller]
fn check_unknown_commands(client: &mut Client) {
    for line in [
        "/dance",
        "/",
        "/JOIN cem",
        "/joincem",
        "/join\tcem",
        "/whoami",
        "/ who",
        "//who",
    ] {
        request(client, line, "! unknown command");
    }
    client.send(b"/\xff\n");
    client.expect("! unknown command\n");
}

#[test]
fn an_unknown_command_is_an_error() {
    let server = Server::start();
    check_unknown_commands(&mut server.connect("a guest"));
}

#[test]
fn only_the_sender_gets_the_error_for_an_unknown_command() {
    let server = Server::start();
    let [mut ann, mut bob] = join(&server, ["ann", "bob"]);
    check_unknown_commands(&mut server.connect("a guest"));
    check_unknown_commands(&mut ann);
    request(&mut bob, "/who", "* online: ann bob");
}

#[test]
fn a_name_is_1_to_16_letters_digits_or_underscores() {
    let server = Server::start();
    let mut ann = server.connect("ann");
    request(&mut ann, "/join", "! invalid name");
    for name in [
        "",
        "seventeen_letters",
        "a b",
        " ann",
        "ann ",
        "a-b",
        "a:",
        "[a",
        "zoë",
        "٣",
        "a\r\r",
    ] {
        request(&mut ann, &format!("/join {name}"), "! invalid name");
    }
    for byte in (0..=u8::MAX).filter(|it| !it.is_ascii_alphanumeric() && !b"_\n".contains(it)) {
        ann.send([&b"/join a"[..], &[byte], b"b\n"].concat());
        ann.expect("! invalid name\n");
    }
    request(&mut ann, "still a guest", "still a guest");
    join(
        &server,
        [
            "a",
            "Sixteen_letters0",
            "azAZ09",
            "constructor",
            "__proto__",
        ],
    );
}

#[test]
fn a_failed_join_changes_nothing() {
    let server = Server::start();
    let [mut ann, mut bob] = join(&server, ["ann", "bob"]);
    for line in ["/join cem", "/join ann", "/join bob", "/join a b", "/join"] {
        request(&mut ann, line, "! already joined");
    }
    let mut guest = server.connect("a guest");
    request(&mut guest, "/join ann", "! name taken");
    request(&mut guest, "still a guest", "still a guest");
    guest.half_close();
    guest.expect_end();
    ann.send("still ann\n");
    bob.expect("ann: still ann\n");
    request(&mut ann, "/who", "* online: ann bob");
}

#[test]
fn commands_and_messages_may_end_with_crlf() {
    let server = Server::start();
    let [mut ann] = join(&server, ["ann"]);
    let mut bob = server.connect("bob");
    bob.send_fragments("/join bob\r\n/who\r\né\r\n\r\nb\r\r\n".as_bytes().chunks(1));
    bob.expect("* welcome, bob\n* online: ann bob\n");
    ann.expect("* bob joined\nbob: é\nbob: \nbob: b\r\n");
}

#[test]
fn leaving_is_announced_once_and_frees_the_name() {
    let server = Server::start();
    let [mut ann] = join(&server, ["ann"]);
    let close: fn(Client) = drop;
    for disconnect in [close, Client::reset, close] {
        let [bob] = join(&server, ["bob"]);
        ann.expect("* bob joined\n");
        disconnect(bob);
        ann.expect("* bob left\n");
        request(&mut ann, "/who", "* online: ann");
    }
}

#[test]
fn a_member_that_has_finished_sending_gets_its_responses() {
    let server = Server::start();
    let [mut ann] = join(&server, ["ann"]);
    let mut bob = server.connect("bob");
    bob.send("echo\n/join bob\n/dance\nbye\n/who\nunfinished");
    bob.half_close();
    bob.expect("echo\n* welcome, bob\n! unknown command\n* online: ann bob\n");
    bob.expect_end();
    ann.expect("* bob joined\nbob: bye\n* bob left\n");
}

#[test]
fn only_one_client_gets_a_contested_name() {
    let server = Server::start();
    let [mut bob, mut talkers @ ..] = join(&server, ["bob", "cem", "dee"]);
    for _ in 0..8 {
        let mut clients = [(); 8].map(|()| server.connect("a client"));
        clients
            .iter_mut()
            .for_each(|it| request(it, "ready", "ready"));
        // Races are more likely while the room is busy.
        talkers.iter_mut().for_each(|it| it.send(numbered("", 150)));
        clients.iter_mut().for_each(|it| it.send("/join ann\n"));
        let mut responses: Vec<_> = clients
            .iter_mut()
            .flat_map(|it| read_lines(it, 1))
            .collect();
        responses.sort();
        if responses.concat() != "! name taken\n".repeat(7) + "* welcome, ann\n" {
            server.fail("8 clients sent `/join ann` at once: expected 1 welcome and 7 errors as their next lines");
        }
        drop(clients);
        bob.read_until("the winner to leave", "* ann left\n");
    }
}

#[test]
fn all_members_see_the_same_order() {
    let server = Server::start();
    let names = ["first", "ann", "bob", "cem", "dee", "last"];
    let [mut first, mut senders @ .., mut last] = join(&server, names);
    let mut late = server.connect("late");
    senders.iter_mut().for_each(|it| it.send(numbered("", 500)));
    late.send("/join late\n");
    let order = read_lines(&mut first, 2001);
    let message = "expected all members to see the same lines in the same order";
    let actual = read_lines(&mut last, 2001);
    expect_same(&last, &actual, &order, message);
    for sender in &mut senders {
        let prefix = format!("{}: ", sender.name());
        let (own, others): (Vec<_>, Vec<_>) = order
            .iter()
            .cloned()
            .partition(|it| it.starts_with(&prefix));
        let sent: Vec<_> = (0..500).map(|n| format!("{prefix}{n}\n")).collect();
        expect_same(&first, &own, &sent, message);
        let actual = read_lines(sender, others.len());
        expect_same(sender, &actual, &others, message);
    }
    let missed = order
        .iter()
        .take_while(|it| *it != "* late joined\n")
        .count();
    let rest: String = order.iter().skip(missed + 1).cloned().collect();
    late.expect_as(
        "its welcome and all later messages",
        format!("* welcome, late\n{rest}"),
    );
}

#[test]
fn members_that_vanish_during_a_broadcast_do_not_affect_the_others() {
    let server = Server::start();
    let names = ["ann", "first", "v1", "v2", "v3", "v4", "last"];
    let [mut ann, mut first, vanishing @ .., mut last] = join(&server, names);
    ann.send(numbered("", 1000));
    first.expect("ann: 0\n");
    last.expect("ann: 0\n");
    vanishing.into_iter().for_each(Client::reset);
    let mut order = read_lines(&mut first, 1003);
    let actual = read_lines(&mut last, 1003);
    let message =
        "expected every message and each departure once, in the same order for all members";
    expect_same(&last, &actual, &order, message);
    // This moves the departures to the front, and keeps the messages in their order.
    order.sort_by_key(|line| {
        if line.starts_with('*') {
            line.clone()
        } else {
            "ann".into()
        }
    });
    let departures = (1..=4).map(|n| format!("* v{n} left\n"));
    let expected: Vec<_> = departures
        .chain((1..1000).map(|n| format!("ann: {n}\n")))
        .collect();
    expect_same(&first, &order, &expected, message);
    read_lines(&mut ann, 4);
    request(&mut ann, "/who", "* online: ann first last");
}

#[test]
fn a_random_conversation_matches_a_model() {
    seeded::cases(2, |rng| {
        let server = Server::start();
        let [mut watcher] = join(&server, ["watcher"]);
        let mut clients = ["c0", "c1", "c2", "c3"].map(|it| server.connect(it));
        let mut names: [Option<&str>; 4] = [None; 4];
        for _ in 0..30 {
            let (who, word) = (rng.below(4), *rng.pick(&["ann", "Ann", "anna", "bob"]));
            let (mut line, mut response, mut broadcast) = (format!("{word}\n"), None, None);
            match (rng.weighted(&[3, 4, 1]), names[who]) {
                (0, None) => response = Some(line.clone()),
                (0, Some(name)) => broadcast = Some(format!("{name}: {line}")),
                (1, name) => {
                    line = format!("/join {word}\n");
                    response = Some(if name.is_some() {
                        "! already joined\n".into()
                    } else if names.contains(&Some(word)) {
                        "! name taken\n".into()
                    } else {
                        (names[who], broadcast) = (Some(word), Some(format!("* {word} joined\n")));
                        format!("* welcome, {word}\n")
                    });
                }
                _ => {
                    clients[who].half_close();
                    clients[who].expect_end();
                    clients[who] = server.connect(clients[who].name());
                    broadcast = names[who].take().map(|name| format!("* {name} left\n"));
                    response = Some(line.clone());
                }
            }
            // A message has no response, so the command after it shows that it has been handled.
            clients[who].send_split(line + "/x\n", rng);
            let response = response.unwrap_or_default() + "! unknown command\n";
            clients[who].expect_as("the model's response", response);
            let broadcast = broadcast.unwrap_or_default();
            watcher.expect_as("the model's broadcast", &broadcast);
            for other in (0..4).filter(|it| *it != who && names[*it].is_some()) {
                clients[other].expect_as("the model's broadcast", &broadcast);
            }
        }
    });
}

#[test]
fn fifty_members_can_share_the_room() {
    let server = Server::start();
    let names: [String; 50] = std::array::from_fn(|n| format!("member_number_{n:02}"));
    let mut members = Vec::from_iter(names.iter().flat_map(|name| join(&server, [name])));
    request(
        &mut members[49],
        "/who",
        &format!("* online: {}", names.join(" ")),
    );
    members[49].send("hello\n");
    for (index, member) in members[..49].iter_mut().enumerate() {
        let joins = names[index + 1..]
            .iter()
            .map(|it| format!("* {it} joined\n"));
        member.expect(String::from_iter(joins) + "member_number_49: hello\n");
    }
}

#[test]
fn concurrent_joins_messages_and_departures_have_one_order() {
    let finish = |mut client: Client| {
        client.half_close();
        Some(client)
    };
    let reset = |client: Client| {
        client.reset();
        None
    };
    check_busy_room(&Server::start(), 25, &[finish, finish, reset]);
}
