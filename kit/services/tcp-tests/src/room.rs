//! The contention workload of the chat project: members join, talk and leave at the same time.

use std::collections::BTreeMap;
use std::time::Duration;

use crate::load::{batches_until_busy, race_note, rounds, send_together};
use crate::{Client, Server, show};

/// The members who stay. The first one never talks, so it sees everything.
const RESIDENTS: [&str; 5] = ["ann", "bob", "cem", "yul", "zoe"];

/// How many names the visitors use. Two of them compete for each.
const NAMES: usize = 8;

const RESIDENT_MESSAGES: usize = 12;
const VISITOR_MESSAGES: usize = 2;

/// The most messages from one visitor in a burst. A whole burst has to fit in a socket's buffers.
const BURST_MESSAGES: usize = 480;

/// Silent members who make each broadcast of a burst take longer, so that another can overtake it.
const BURST_LISTENERS: usize = 25;

/// The CPU time that the server spends on bursts.
const BURST_TIME: Duration = Duration::from_millis(400);

/// The most attempts by one guest to join with a contested name.
const JOIN_ATTEMPTS: usize = 1000;

/// The CPU time that the server spends on contested names.
const CONTEST_TIME: Duration = Duration::from_millis(300);

/// A command whose response shows that the server has handled a client's earlier lines.
const MARKER: &str = "/done\n";
const MARKER_RESPONSE: &str = "! unknown command\n";

/// Makes a member leave. Returns the client if it can still read.
pub type Departure = fn(Client) -> Option<Client>;

/// Runs up to `count` rounds on an empty room, and checks that all members saw one valid order.
///
/// In a round, visitors join and talk. Then they all leave, each in one of the given ways, while others try
/// to take over their names. The residents talk throughout. Contests for one name and bursts of
/// messages follow the last round.
#[track_caller]
pub fn check_busy_room(server: &Server, count: usize, departures: &[Departure]) {
    let mut residents: Vec<Client> = Vec::new();
    for name in RESIDENTS {
        join(server, &mut residents, name);
    }
    for _ in rounds(count) {
        let round = Round::run(server, &mut residents[1..], departures);
        let order = read_lines(&mut residents[0], round.events.values().map(Vec::len).sum());
        for resident in &mut residents[1..] {
            let expected = seen_by(resident.name(), &order);
            let received = read_lines(resident, expected.len());
            check_order(resident, &received, &expected);
        }
        round.check_events(&residents[0], &order);
        round.check_visits(&order);
    }
    for batch in batches_until_busy(server, CONTEST_TIME, JOIN_ATTEMPTS) {
        check_contested_name(server, &mut residents, batch.len());
    }
    for number in 0..BURST_LISTENERS {
        join(server, &mut residents, &format!("listener{number}"));
    }
    for batch in batches_until_busy(server, BURST_TIME, BURST_MESSAGES) {
        check_burst(server, &mut residents, batch.len());
    }
}

#[track_caller]
fn join(server: &Server, residents: &mut Vec<Client>, name: &str) {
    let mut client = server.connect(name);
    client.send(format!("/join {name}\n"));
    client.expect(format!("* welcome, {name}\n"));
    for earlier in &mut *residents {
        earlier.expect(format!("* {name} joined\n"));
    }
    residents.push(client);
}

/// Has each guest try up to `attempts` times to join with the same name, and then leave.
///
/// Whenever the name becomes free, several others are asking for it, so a join can overtake the departure.
fn check_contested_name(server: &Server, residents: &mut [Client], attempts: usize) {
    let mut rivals = guests(server);
    for (index, rival) in rivals.iter_mut().enumerate() {
        rival.send("/join v\n".repeat((attempts * (index + 1)).div_ceil(NAMES)));
        rival.half_close();
    }
    let mut expected = Vec::new();
    for rival in &mut rivals {
        if String::from_utf8_lossy(&rival.read_to_end()).contains("* welcome, v\n") {
            expected.extend(lines(b"* v joined\n* v left\n"));
        }
    }
    for resident in residents {
        let received = read_lines(resident, expected.len());
        let message = "expected a member's departure before the next join with the same name";
        compare(resident, &received, &expected, message);
    }
}

/// Has each visitor join, send up to `size` empty messages and leave, without waiting for a response.
///
/// A fast server handles a round's lines as quickly as the test sends them, so its threads rarely compete.
/// A burst is much more work for the server than for the test, so it overlaps with joins and departures.
fn check_burst(server: &Server, residents: &mut [Client], size: usize) {
    let (mut visitors, mut length) = (guests(server), 0);
    for (index, visitor) in visitors.iter_mut().enumerate() {
        let (name, count) = (visitor.name(), size / (1 + index % 4));
        length += format!("* {name} joined\n* {name} left\n").len();
        length += count * format!("{name}: \n").len();
        visitor.send(format!("/join {name}\n{}", "\n".repeat(count)));
        visitor.half_close();
    }
    for visitor in &mut visitors {
        let welcome = format!("* welcome, {}\n", visitor.name());
        let first = visitor.read_until("its welcome", "\n");
        let message = "expected a new member to get its welcome before any other line";
        compare(visitor, &lines(&first), &[welcome], message);
        visitor.read_to_end();
    }
    let read = |it: &mut Client| it.read_exact("every join, message and departure", length);
    let order = read(&mut residents[0]);
    for resident in &mut residents[1..] {
        let received = read(resident);
        if received != order {
            check_order(resident, &lines(&received), &lines(&order));
        }
    }
}

#[derive(Default)]
struct Round {
    /// The lines that the room must announce about each name, in order.
    events: BTreeMap<String, Vec<String>>,
    visits: Vec<Visit>,
}

/// Everything that a member received before the server closed its connection.
struct Visit {
    client: Client,
    /// How many earlier members had the same name in this round.
    predecessors: usize,
    received: Vec<u8>,
}

impl Round {
    fn run(server: &Server, talkers: &mut [Client], departures: &[Departure]) -> Self {
        let mut round = Self::default();
        let (mut visitors, mut successors) = (guests(server), guests(server));

        let greeting = messages(VISITOR_MESSAGES).concat();
        let script = |it: &Client| format!("/join {}\n{greeting}/who\n{MARKER}", it.name());
        let scripts: Vec<_> = visitors.iter().map(script).collect();
        round.talk(talkers);
        send_together(&mut visitors, &scripts);
        let read = |it: &mut Client| it.read_until("its responses", MARKER_RESPONSE);
        let beginnings: Vec<_> = visitors.iter_mut().map(read).collect();

        let mut leaving = Vec::new();
        for (index, (visitor, received)) in visitors.into_iter().zip(beginnings).enumerate() {
            round.expect_visit(visitor.name(), VISITOR_MESSAGES);
            round.talk(&mut talkers[index % (RESIDENTS.len() - 1)..][..1]);
            successors[index].send(format!("/join {}\n", visitor.name()).repeat(10));
            let depart = departures[index % departures.len()];
            leaving.extend(depart(visitor).map(|client| (client, 0, received)));
        }
        successors.iter_mut().for_each(Client::half_close);
        leaving.extend(successors.into_iter().map(|it| (it, 1, Vec::new())));

        for (mut client, predecessors, mut received) in leaving {
            received.extend(client.read_to_end());
            if predecessors > 0 {
                if lines(&received).iter().all(|it| it == "! name taken\n") {
                    continue;
                }
                round.expect_visit(client.name(), 0);
            }
            round.visits.push(Visit {
                client,
                predecessors,
                received,
            });
        }
        round
    }

    fn talk(&mut self, talkers: &mut [Client]) {
        for talker in talkers {
            self.expect_messages(talker.name(), RESIDENT_MESSAGES);
            talker.send(messages(RESIDENT_MESSAGES).concat());
        }
    }

    fn expect(&mut self, name: &str, line: String) {
        self.events.entry(name.into()).or_default().push(line);
    }

    fn expect_messages(&mut self, name: &str, count: usize) {
        for text in messages(count) {
            self.expect(name, format!("{name}: {text}"));
        }
    }

    fn expect_visit(&mut self, name: &str, messages: usize) {
        self.expect(name, format!("* {name} joined\n"));
        self.expect_messages(name, messages);
        self.expect(name, format!("* {name} left\n"));
    }

    fn check_events(&self, observer: &Client, order: &[String]) {
        for (name, expected) in &self.events {
            let about = order.iter().filter(|it| subject(it) == name);
            let message = "expected a name's join, messages and departure once, and in that order";
            compare(observer, &Vec::from_iter(about.cloned()), expected, message);
        }
    }

    fn check_visits(&self, order: &[String]) {
        for visit in &self.visits {
            let name = visit.client.name();
            let [joined, left] = ["joined", "left"].map(|it| format!("* {name} {it}\n"));
            let mut stays = order.split(|it| *it == joined || *it == left);
            let stay = stays.nth(1 + 2 * visit.predecessors).unwrap_or_default();
            let mut expected = vec![format!("* welcome, {name}\n")];
            expected.extend(seen_by(name, stay));

            let mut received = lines(&visit.received);
            received.retain(|it| !it.starts_with("! ") && !it.starts_with("* online:"));
            // After its last message, the member may already have finished sending.
            let last_message = stay.iter().rposition(|it| subject(it) == name);
            let required = 1 + seen_by(name, &stay[..last_message.unwrap_or(0)]).len();
            expected.truncate(received.len().max(required));
            check_order(&visit.client, &received, &expected);
        }
    }
}

/// Connects a client for each name, one at a time, because the server's accept queue may be short.
fn guests(server: &Server) -> Vec<Client> {
    let connect = |number| {
        let mut client = server.connect(&format!("v{number}"));
        client.send("ready\n");
        client.expect("ready\n");
        client
    };
    (0..NAMES).map(connect).collect()
}

fn messages(count: usize) -> Vec<String> {
    (0..count).map(|number| format!("{number}\n")).collect()
}

/// Returns the name in a message or an announcement.
fn subject(line: &str) -> &str {
    let line = line.strip_prefix("* ").unwrap_or(line);
    line.split([' ', ':']).next().unwrap_or_default()
}

fn seen_by(name: &str, order: &[String]) -> Vec<String> {
    let others = order.iter().filter(|it| subject(it) != name);
    others.cloned().collect()
}

fn lines(bytes: &[u8]) -> Vec<String> {
    let text = String::from_utf8_lossy(bytes);
    text.split_inclusive('\n').map(String::from).collect()
}

/// Reads at least `count` lines.
fn read_lines(client: &mut Client, count: usize) -> Vec<String> {
    let mut all = Vec::new();
    while all.len() < count {
        all.extend(
            client.read_with("every join, message and departure", |bytes| {
                let end = bytes.iter().rposition(|byte| *byte == b'\n');
                Ok(end.map(|end| (lines(&bytes[..=end]), end + 1)))
            }),
        );
    }
    all
}

fn check_order(client: &Client, received: &[String], expected: &[String]) {
    let message = "expected all members to see joins, messages and departures in the same order";
    compare(client, received, expected, message);
}

fn compare(client: &Client, received: &[String], expected: &[String], message: &str) {
    if received == expected {
        return;
    }
    let same = received
        .iter()
        .zip(expected)
        .take_while(|(a, b)| a == b)
        .count();
    let excerpt = |lines: &[String]| show(lines[same..lines.len().min(same + 3)].concat());
    let details = [
        ("Expected:", excerpt(expected)),
        ("Received:", excerpt(received)),
        (
            "",
            format!("({}'s lines, after {same} that match)", client.name()),
        ),
        race_note(),
    ];
    client.fail_with(message, &details)
}
