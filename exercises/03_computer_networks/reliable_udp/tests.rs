use super::{Ack, Packet, Receiver, Sender, transfer};
use netsim::{Context, Faults, Node, NodeId, Sim, explore};
use std::io;
use std::net::{SocketAddr, UdpSocket};
use std::ops::Range;
use std::sync::Arc;
use std::sync::atomic::{AtomicBool, Ordering};
use std::thread;
use std::time::{Duration, Instant};

const TIMEOUT: Duration = Duration::from_millis(100);

fn ms(ms: u64) -> Duration {
    Duration::from_millis(ms)
}

/// A sender with a window of 3 and a 100 ms timeout, plus a log of the calls made to it.
struct Test {
    sender: Sender,
    start: Instant,
    done: Vec<String>,
}

impl Test {
    fn new(first: u16) -> Self {
        Test {
            sender: Sender::new(first, 3, TIMEOUT),
            start: Instant::now(),
            done: vec![format!("a sender with window 3, starting at {first}")],
        }
    }

    /// Returns a sender that accepted and sent three messages at 0 ms.
    fn with_three(first: u16) -> Self {
        let mut test = Test::new(first);
        for message in ["a", "b", "c"] {
            test.offer(message);
        }
        test.poll(0);
        test
    }

    fn offer(&mut self, message: &str) -> bool {
        self.done.push(format!("offer({message:?})"));
        self.sender.offer(message.as_bytes())
    }

    fn ack(&mut self, next: u16) {
        self.done.push(format!("on_ack({next})"));
        self.sender.on_ack(Ack { next });
    }

    /// Returns all packets that are due, with a cap in case they never end.
    fn poll(&mut self, at: u64) -> Vec<(u16, String)> {
        self.done.push(format!("poll at {at} ms until None"));
        let packets = (0..10).map_while(|_| self.sender.poll(self.start + ms(at)));
        packets
            .map(|packet| {
                let text = String::from_utf8_lossy(&packet.payload).into_owned();
                (packet.seq, text)
            })
            .collect()
    }

    #[track_caller]
    fn assert_polled(&mut self, at: u64, expected: &[(u16, &str)]) {
        let packets = self.poll(at);
        let packets: Vec<(u16, &str)> = packets
            .iter()
            .map(|(seq, text)| (*seq, text.as_str()))
            .collect();
        assert_eq!(
            packets,
            expected,
            "{}: packets (left: yours, right: expected)",
            self.what()
        );
    }

    #[track_caller]
    fn assert_offered(&mut self, message: &str, expected: bool) {
        let taken = self.offer(message);
        assert!(
            taken == expected,
            "{}: the last offer returned {taken}, expected {expected}",
            self.what()
        );
    }

    /// Returns the next wakeup in milliseconds since the start.
    fn wakeup(&self) -> Option<u64> {
        let wakeup = self.sender.next_wakeup()?;
        Some(wakeup.saturating_duration_since(self.start).as_millis() as u64)
    }

    #[track_caller]
    fn assert_wakeup(&self, expected: Option<u64>) {
        assert_eq!(
            self.wakeup(),
            expected,
            "{}: next_wakeup in ms (left: yours, right: expected)",
            self.what()
        );
    }

    fn what(&self) -> String {
        self.done.join(", ")
    }
}

#[test]
fn sends_new_packets_immediately_and_in_order() {
    let mut test = Test::new(7);
    test.assert_polled(0, &[]);
    test.offer("a");
    test.offer("b");
    test.assert_polled(0, &[(7, "a"), (8, "b")]);
    test.assert_polled(0, &[]);
    test.offer("c");
    test.assert_polled(5, &[(9, "c")]);
    let mut test = Test::new(7);
    for message in ["", " a\n", " a\n"] {
        test.assert_offered(message, true);
    }
    test.assert_polled(0, &[(7, ""), (8, " a\n"), (9, " a\n")]);
    let mut sender = Sender::new(0, 1, TIMEOUT);
    sender.offer(&[0xff; 9_000]);
    let len = sender.poll(test.start).map(|packet| packet.payload.len());
    assert_eq!(len, Some(9_000), "payload length for a 9,000-byte message");
}

#[test]
fn full_window_rejects_messages() {
    let mut test = Test::new(7);
    for message in ["a", "b", "c"] {
        test.assert_offered(message, true);
    }
    test.assert_offered("d", false);
    test.assert_polled(0, &[(7, "a"), (8, "b"), (9, "c")]);
    test.assert_offered("d", false);
    let mut sender = Sender::new(0, 32_768, TIMEOUT);
    let taken = (0..32_769).filter(|_| sender.offer(b"")).count();
    assert_eq!(taken, 32_768, "messages accepted with a window of 32,768");
}

#[test]
fn ack_covers_all_earlier_packets() {
    let mut test = Test::with_three(7);
    test.ack(9);
    test.assert_polled(10, &[]);
    test.assert_offered("d", true);
    test.assert_offered("e", true);
    test.assert_offered("f", false);
    test.assert_polled(10, &[(10, "d"), (11, "e")]);
    test.ack(12);
    test.assert_polled(500, &[]);
    for message in ["g", "h", "i"] {
        test.assert_offered(message, true);
    }
    let mut sender = Sender::new(0, 300, TIMEOUT);
    for _ in 0..300 {
        sender.offer(b"a");
        sender.poll(test.start);
    }
    sender.on_ack(Ack { next: 299 });
    let taken = (0..300).filter(|_| sender.offer(b"a")).count();
    assert_eq!(
        taken, 299,
        "window 300, packets 0 to 299 sent, on_ack(299): offers accepted"
    );
}

#[test]
fn ignores_acks_that_acknowledge_nothing_new() {
    for next in [
        7, 6, 5, 0, 65_535, 11, 12, 264, 20_000, 32_775, 32_776, 40_000,
    ] {
        let mut test = Test::with_three(7);
        test.ack(next);
        test.assert_offered("d", false);
        let repeated = test.poll(100);
        assert!(
            repeated.iter().any(|(seq, _)| *seq == 7),
            "{}: packets 7 to 9 are in flight and unacknowledged, but 7 was not retransmitted; \
             your packets: {repeated:?}",
            test.what()
        );
    }
}

#[test]
fn ignores_ack_for_offered_but_unsent_packet() {
    let mut test = Test::new(7);
    test.ack(9);
    test.offer("a");
    test.ack(8);
    test.assert_polled(0, &[(7, "a")]);
    test.offer("b");
    test.offer("c");
    test.ack(9);
    test.assert_offered("d", false);
    test.ack(8);
    test.assert_offered("d", true);
    test.assert_polled(10, &[(8, "b"), (9, "c"), (10, "d")]);
}

#[test]
fn retransmits_after_timeout() {
    let mut test = Test::new(7);
    test.offer("a");
    test.assert_polled(0, &[(7, "a")]);
    test.assert_polled(99, &[]);
    test.assert_polled(100, &[(7, "a")]);
    test.assert_polled(100, &[]);
    for timeout in [Duration::from_nanos(1_500), ms(90_500)] {
        let mut sender = Sender::new(0, 1, timeout);
        sender.offer(b"a");
        sender.poll(test.start);
        let wakeup = sender.next_wakeup().map(|at| at - test.start);
        assert_eq!(
            wakeup,
            Some(timeout),
            "next_wakeup, measured from the first transmission"
        );
        let times = [timeout - Duration::from_nanos(1), timeout];
        let due = times.map(|after| sender.poll(test.start + after).is_some());
        assert_eq!(
            due,
            [false, true],
            "timeout {timeout:?}: whether the packet is due after {times:?}"
        );
    }
}

#[test]
fn retransmits_until_acknowledged() {
    let mut test = Test::new(7);
    test.offer("a");
    test.assert_polled(0, &[(7, "a")]);
    for round in 1..300 {
        test.done.truncate(3);
        test.done
            .push(format!("{} retransmissions 100 ms apart", round - 1));
        test.assert_polled(100 * round - 1, &[]);
        test.assert_polled(100 * round, &[(7, "a")]);
    }
    test.ack(8);
    test.assert_polled(100_000, &[]);
}

#[test]
fn next_wakeup_is_the_retransmission_deadline() {
    let mut test = Test::new(7);
    test.assert_wakeup(None);
    test.offer("a");
    test.poll(0);
    test.assert_wakeup(Some(100));
    test.poll(100);
    test.assert_wakeup(Some(200));
    // Poll late, as if the machine were busy.
    test.poll(230);
    test.assert_wakeup(Some(330));
    test.ack(8);
    test.assert_wakeup(None);
}

#[test]
fn next_wakeup_follows_longest_waiting_packet() {
    let mut test = Test::new(7);
    test.offer("a");
    test.assert_polled(0, &[(7, "a")]);
    test.offer("b");
    test.assert_polled(60, &[(8, "b")]);
    test.assert_wakeup(Some(100));
    test.offer("c");
    assert!(
        test.wakeup().is_some(),
        "{}: next_wakeup is None, but 7 is unacknowledged",
        test.what()
    );
    test.poll(100);
    let wakeup = test.wakeup().unwrap_or(0).max(101);
    test.done.push(format!("next_wakeup returned {wakeup} ms"));
    test.assert_polled(wakeup - 1, &[]);
    let packets = test.poll(wakeup);
    assert!(
        !packets.is_empty(),
        "{}: expected a packet, got none",
        test.what()
    );
}

#[test]
fn retransmits_remaining_packets_after_partial_ack() {
    let mut test = Test::with_three(7);
    test.ack(8);
    test.poll(10);
    let wakeup = test.wakeup();
    assert!(
        wakeup.is_some_and(|wakeup| (100..=110).contains(&wakeup)),
        "{}: your next_wakeup is {wakeup:?} ms, expected 100 to 110 ms because 8 and 9 were \
         sent at 0 ms and the last new ACK arrived at 10 ms",
        test.what()
    );
    let mut repeated = test.poll(100);
    repeated.extend(test.poll(110));
    assert!(
        repeated.iter().any(|(seq, _)| *seq == 8) && repeated.iter().all(|(seq, _)| *seq != 7),
        "{}: expected a retransmission of 8 but not of 7; your packets at 100 and 110 ms: \
         {repeated:?}",
        test.what()
    );
}

#[test]
fn sequence_numbers_wrap_around() {
    let mut test = Test::with_three(65_534);
    test.ack(65_533);
    test.assert_offered("d", false);
    test.ack(0);
    test.assert_offered("d", true);
    test.assert_offered("e", true);
    test.assert_offered("f", false);
    test.assert_polled(10, &[(1, "d"), (2, "e")]);
    // A stale ACK that arrives late.
    test.ack(65_535);
    test.assert_offered("f", false);
    test.ack(3);
    test.assert_wakeup(None);
    test.assert_polled(500, &[]);
}

/// The two endpoints on the simulated network, with the invariants that must always hold.
enum End {
    Sending(Box<Sending>),
    Receiving {
        receiver: Receiver,
        messages: Vec<Vec<u8>>,
    },
}

#[derive(Clone, Debug)]
enum Datagram {
    Packet(Packet),
    Ack(Ack),
}

struct Sending {
    sender: Sender,
    start: Instant,
    first: u16,
    window: usize,
    messages: usize,
    offered: usize,
    /// The number of acknowledged messages, and when the last one was acknowledged.
    ended: usize,
    progress: Duration,
    /// When each message was last sent.
    sent: Vec<Duration>,
    repeated: u64,
}

/// The timeout on the simulated network, which is longer than any round trip.
const SIM_TIMEOUT: Duration = Duration::from_millis(200);

fn message(i: usize) -> Vec<u8> {
    format!("message {i}").into_bytes()
}

impl Sending {
    /// Acts as the driver: offers, polls, sends and sets the timer.
    fn drive(&mut self, context: &mut Context<Datagram>) {
        let now = self.start + context.now();
        while self.offered < self.messages && self.sender.offer(&message(self.offered)) {
            self.offered += 1;
        }
        let open = self.offered - self.ended;
        assert!(
            open <= self.window,
            "offer accepted a message even though {} messages were unacknowledged and the \
             window is {}",
            open - 1,
            self.window
        );
        assert!(
            open == self.window || self.offered == self.messages,
            "offer rejected a message even though only {open} were unacknowledged and the \
             window is {}",
            self.window
        );
        // When the oldest packet was last sent, before this round of sending.
        let oldest = self.sent.get(self.ended).copied();
        for polls in 0.. {
            let Some(packet) = self.sender.poll(now) else {
                break;
            };
            assert!(
                polls < self.window,
                "poll returned more than {} packets at the same instant; the last was {packet:?}",
                self.window
            );
            self.check(&packet, oldest, context.now());
            context.send(1, Datagram::Packet(packet));
        }
        assert!(
            self.sent.len() == self.offered,
            "{} messages were accepted, but poll returned only {} of them",
            self.offered,
            self.sent.len()
        );
        self.sleep(now, context);
    }

    /// Checks that this packet may be sent now.
    fn check(&mut self, packet: &Packet, oldest: Option<Duration>, now: Duration) {
        let base = self.first.wrapping_add(self.ended as u16);
        let i = self.ended + usize::from(packet.seq.wrapping_sub(base));
        assert!(
            i < self.offered && packet.payload == message(i),
            "poll returned {packet:?}, but the unacknowledged packets start at {base} and there \
             are {} of them",
            self.offered - self.ended
        );
        if let Some(sent) = self.sent.get_mut(i) {
            let is_due = |sent: Duration| now >= sent + SIM_TIMEOUT;
            assert!(
                is_due(*sent) || oldest.is_some_and(is_due),
                "{packet:?} was retransmitted at {now:?}, but it was last sent at {sent:?}, \
                 less than {SIM_TIMEOUT:?} earlier"
            );
            *sent = now;
            self.repeated += 1;
        } else {
            assert!(
                i == self.sent.len(),
                "poll returned {packet:?}, but an earlier message has not been sent yet"
            );
            self.sent.push(now);
        }
    }

    fn sleep(&mut self, now: Instant, context: &mut Context<Datagram>) {
        let open = self.offered - self.ended;
        let Some(wakeup) = self.sender.next_wakeup() else {
            assert!(
                open == 0,
                "next_wakeup is None, but {open} packets are unacknowledged"
            );
            return context.cancel_timer(0);
        };
        assert!(
            open > 0,
            "everything is acknowledged, but next_wakeup is not None"
        );
        assert!(
            wakeup > now,
            "next_wakeup is not in the future, even though poll reported that nothing is due"
        );
        let wakeup = wakeup - self.start;
        let latest = self.sent[self.ended].max(self.progress) + SIM_TIMEOUT;
        assert!(
            wakeup <= latest,
            "next_wakeup is {wakeup:?}, but the oldest unacknowledged packet was sent at {:?} \
             and the last new ACK arrived at {:?}",
            self.sent[self.ended],
            self.progress
        );
        context.set_timer(0, wakeup - context.now());
    }

    fn on_ack(&mut self, ack: Ack, context: &mut Context<Datagram>) {
        let base = self.first.wrapping_add(self.ended as u16);
        let news = usize::from(ack.next.wrapping_sub(base));
        if (1..=self.offered - self.ended).contains(&news) {
            self.ended += news;
            self.progress = context.now();
        }
        self.sender.on_ack(ack);
    }
}

impl Node for End {
    type Message = Datagram;

    fn on_start(&mut self, context: &mut Context<Datagram>) {
        self.on_timer(0, context);
    }

    fn on_message(&mut self, from: NodeId, datagram: Datagram, context: &mut Context<Datagram>) {
        match (self, datagram) {
            (End::Sending(end), Datagram::Ack(ack)) => {
                end.on_ack(ack, context);
                end.drive(context);
            }
            (End::Receiving { receiver, messages }, Datagram::Packet(packet)) => {
                receiver.on_packet(packet);
                messages.extend(std::iter::from_fn(|| receiver.next_message()));
                if let Some(ack) = receiver.poll_ack() {
                    context.send(from, Datagram::Ack(ack));
                }
            }
            _ => panic!("test bug: a datagram was sent in the wrong direction"),
        }
    }

    fn on_timer(&mut self, _: u64, context: &mut Context<Datagram>) {
        if let End::Sending(end) = self {
            end.drive(context);
        }
    }
}

/// Returns the endpoint factory: node 0 sends messages and node 1 receives them.
fn ends(first: u16, window: u16, messages: usize) -> impl FnMut(NodeId, Option<End>) -> End {
    let start = Instant::now();
    move |id, _| match id {
        0 => End::Sending(Box::new(Sending {
            sender: Sender::new(first, window, SIM_TIMEOUT),
            start,
            first,
            window: usize::from(window),
            messages,
            offered: 0,
            ended: 0,
            progress: Duration::ZERO,
            sent: Vec::new(),
            repeated: 0,
        })),
        _ => End::Receiving {
            receiver: Receiver::new(first, window),
            messages: Vec::new(),
        },
    }
}

/// Asserts that all messages arrived exactly once, in order, and were acknowledged. Returns the
/// number of retransmissions.
fn assert_arrived(sim: &Sim<End>, messages: usize) -> u64 {
    let (
        End::Sending(sending),
        End::Receiving {
            messages: arrived, ..
        },
    ) = (sim.node(0), sim.node(1))
    else {
        panic!("test bug: the endpoints are swapped");
    };
    let arrived: Vec<_> = arrived
        .iter()
        .map(|text| String::from_utf8_lossy(text))
        .collect();
    let expected: Vec<_> = (0..messages).map(|i| format!("message {i}")).collect();
    assert_eq!(
        arrived, expected,
        "left: what arrived; right: what was sent"
    );
    let ended = sending.ended;
    assert!(
        ended == messages,
        "only {ended} of {messages} messages were acknowledged"
    );
    sending.repeated
}

#[test]
fn retransmission_fills_gap_left_by_lost_packet() {
    let mut sim = Sim::scripted(2, ends(65_534, 3, 5));
    sim.lose(0, 1);
    sim.deliver_all();
    // 65,535 and 0 have arrived, but 65,534 is missing, so the ACKs acknowledged nothing new.
    sim.fire(0, 0);
    sim.deliver_all();
    for _ in 0..5 {
        if sim.timer(0, 0).is_some() {
            sim.fire(0, 0);
            sim.deliver_all();
        }
    }
    assert_arrived(&sim, 5);
}

#[test]
fn recovers_from_lost_ack() {
    let mut sim = Sim::scripted(2, ends(65_535, 2, 2));
    sim.deliver(0, 1);
    sim.deliver(0, 1);
    sim.lose_all();
    for _ in 0..3 {
        // The retransmissions arrive, but their ACKs are lost again.
        sim.fire(0, 0);
        sim.deliver(0, 1);
        sim.lose_all();
    }
    sim.fire(0, 0);
    sim.deliver_all();
    assert_arrived(&sim, 2);
    assert!(
        sim.is_quiet(),
        "everything is acknowledged, but the timer is still set"
    );
}

#[test]
fn no_retransmissions_without_loss() {
    explore(8, &Faults::NONE, |schedule| {
        let window = schedule.rng().range(1..=8);
        let mut sim = Sim::new(schedule, 2, ends(65_530, window, 40));
        assert!(
            sim.run_until_quiet(ms(10_000)),
            "the network is still busy after 10 s"
        );
        let repeated = assert_arrived(&sim, 40);
        assert!(repeated == 0, "{repeated} packets were retransmitted");
    });
}

#[test]
fn delivers_exactly_once_and_in_order_despite_loss() {
    let faults = Faults {
        loss: 0.3,
        duplication: 0.1,
        delay: 0.2,
        max_delay: ms(60),
        until: ms(1_000_000),
        ..Faults::NONE
    };
    explore(1_000, &faults, |schedule| {
        let mut rng = schedule.rng();
        let window = rng.range(1..=8_u16);
        let first = 65_535 - rng.range(0..=20_u16);
        let mut sim = Sim::new(schedule, 2, ends(first, window, 20));
        assert!(
            sim.run_until_quiet(ms(100_000)),
            "the network is still busy after 100 s"
        );
        let repeated = assert_arrived(&sim, 20);
        let most = sim.losses() * u64::from(window);
        assert!(
            repeated <= most,
            "{repeated} packets were retransmitted; with {} datagrams lost and a window of \
             {window}, the limit is {most}",
            sim.losses()
        );
    });
}

/// `transfer` running on its own thread, and the peer's socket.
struct Transfer {
    peer: UdpSocket,
    running: thread::JoinHandle<io::Result<()>>,
}

impl Transfer {
    fn start(window: u16, timeout: Duration, messages: Range<usize>) -> Self {
        Self::with(Sender::new(0, window, timeout), messages, None)
    }

    /// `waiting` is a datagram that arrives before the transfer starts.
    fn with(mut sender: Sender, messages: Range<usize>, waiting: Option<&[u8]>) -> Self {
        let [socket, peer] = [socket(), socket()];
        connect(&socket, &peer);
        connect(&peer, &socket);
        if let Some(datagram) = waiting {
            peer.send(datagram).expect("the peer can send");
        }
        socket
            .set_read_timeout(None)
            .expect("the read timeout can be cleared");
        let messages: Vec<Vec<u8>> = messages.map(message).collect();
        let running = thread::spawn(move || transfer(&socket, &mut sender, &messages));
        Transfer { peer, running }
    }

    /// Waits briefly for a datagram, and returns whether it is this packet.
    fn receives(&self, seq: u16) -> bool {
        let mut datagram = [0; 64];
        let length = self.peer.recv(&mut datagram).unwrap_or(0);
        Packet::decode(&datagram[..length]).is_some_and(|packet| packet.seq == seq)
    }

    /// Waits for this packet, skipping any others.
    fn wait_for(&self, seq: u16, what: &str) {
        while !self.receives(seq) {
            assert!(
                !self.running.is_finished(),
                "transfer returned while the test was still waiting for {what}"
            );
        }
    }

    fn ack(&self, next: u16) {
        // If `transfer` has returned, nothing is listening. The test detects that elsewhere.
        self.peer.send(&Ack { next }.encode()).ok();
    }

    fn join(self) {
        let outcome = self.running.join().expect("transfer does not panic");
        outcome.expect("transfer returns Ok once everything is acknowledged");
    }
}

#[test]
fn transfer_offers_rejected_message_again() {
    counted::ends(|doing| {
        doing.note(|| {
            "transfer of 5 messages with window 2; each is acknowledged on arrival, after stray \
             datagrams of 0 and 1 bytes"
                .into()
        });
        let transfer = Transfer::start(2, ms(60_000), 0..5);
        for seq in 0..5 {
            transfer.wait_for(seq, &format!("packet {seq} (of 0 to 4)"));
            transfer.peer.send(&[]).ok();
            transfer.peer.send(&[0]).ok();
            transfer.ack(seq + 1);
        }
        transfer.join();
    });
}

#[test]
fn transfer_retransmits_when_no_ack_arrives() {
    counted::ends(|doing| {
        doing.note(|| {
            "transfer of 2 messages with window 1; packet 0 is acknowledged on its 25th arrival"
                .into()
        });
        let transfer = Transfer::start(1, ms(5), 0..2);
        for _ in 0..25 {
            transfer.wait_for(0, "packet 0");
        }
        transfer.ack(1);
        transfer.wait_for(1, "packet 1");
        transfer.ack(2);
        transfer.join();
    });
}

#[test]
fn transfer_waits_for_final_ack() {
    counted::ends(|doing| {
        doing.note(|| "transfer of 1 message, which is acknowledged on its second arrival".into());
        let transfer = Transfer::start(4, ms(5), 0..1);
        transfer.wait_for(0, "packet 0");
        transfer.wait_for(0, "a retransmission of the unacknowledged packet 0");
        transfer.ack(1);
        transfer.join();
    });
}

#[test]
fn transfer_does_not_mistake_longer_datagram_for_ack() {
    counted::ends(|doing| {
        doing.note(|| "transfer of 1 message; the only reply is the datagram [0, 1, 0]".into());
        let transfer = Transfer::with(Sender::new(0, 1, ms(5)), 0..1, Some(&[0, 1, 0]));
        for _ in 0..5 {
            transfer.wait_for(0, "packet 0 again (because [0, 1, 0] is not an ACK)");
        }
        transfer.ack(1);
        transfer.join();
    });
}

#[test]
fn transfer_waits_only_until_next_wakeup() {
    let mut sender = Sender::new(0, 1, ms(60_000));
    sender.offer(&message(0));
    sender.poll(Instant::now() - ms(59_700));
    let transfer = Transfer::with(sender, 1..2, None);
    let deadline = Instant::now() + ms(8_000);
    for seq in 0..2_u16 {
        loop {
            let is_over = transfer.running.is_finished() || Instant::now() > deadline;
            if transfer.receives(seq) {
                break;
            }
            assert!(
                !is_over,
                "window 1, timeout 60 s, packet 0 sent 59.7 s before a transfer of one more \
                 message: expected 0 to be retransmitted after 0.3 s and 1 to follow its ACK, \
                 but packet {seq} did not arrive within 8 s"
            );
        }
        transfer.ack(seq + 1);
    }
}

#[test]
fn transfer_retransmits_while_datagrams_keep_arriving() {
    for (what, datagram) in [("duplicate ACK", &[0, 0][..]), ("1-byte datagram", &[0])] {
        let transfer = Transfer::start(1, ms(300), 0..1);
        let deadline = Instant::now() + ms(8_000);
        let mut arrivals = 0;
        while arrivals < 2 {
            let is_over = transfer.running.is_finished() || Instant::now() > deadline;
            transfer.peer.send(datagram).ok();
            if transfer.receives(0) {
                arrivals += 1;
            } else if is_over {
                panic!(
                    "transfer of 1 message with a timeout of 0.3 s, while a {what} arrives every \
                     few milliseconds: expected packet 0 to be retransmitted after 0.3 s (rule 4), \
                     but no retransmission arrived within 8 s"
                );
            }
        }
        transfer.ack(1);
    }
}

#[test]
fn transfer_returns_socket_errors() {
    counted::ends(|doing| {
        doing.note(|| "transfer to a closed port, which the socket reports as an error".into());
        let socket = socket();
        let closed = UdpSocket::bind("127.0.0.1:0").expect("there is a free port");
        connect(&socket, &closed);
        drop(closed);
        let mut sender = Sender::new(0, 4, ms(5));
        let outcome = transfer(&socket, &mut sender, &[message(0)]);
        assert!(outcome.is_err(), "transfer to a closed port returned Ok");
    });
    counted::ends(|doing| {
        doing.note(|| "transfer of a 70,000-byte message, which `send` rejects".into());
        let [socket, peer] = [socket(), socket()];
        connect(&socket, &peer);
        let mut sender = Sender::new(0, 4, ms(60_000));
        let outcome = transfer(&socket, &mut sender, &[vec![0; 70_000]]);
        assert!(
            outcome.is_err(),
            "transfer of a 70,000-byte message returned Ok, although `send` rejects it"
        );
    });
}

/// Forwards datagrams between two sockets and drops a third of them.
fn relay(socket: &UdpSocket, ends: [SocketAddr; 2], stop: &AtomicBool) {
    let mut rng = seeded::Rng::new(3);
    let mut datagram = [0; 64];
    while !stop.load(Ordering::Relaxed) {
        let Ok((length, from)) = socket.recv_from(&mut datagram) else {
            continue;
        };
        let to = if from == ends[0] { ends[1] } else { ends[0] };
        if !rng.chance(1.0 / 3.0) {
            socket
                .send_to(&datagram[..length], to)
                .expect("the relay can send");
        }
    }
}

/// Receives messages until it is told to stop.
fn receive(socket: &UdpSocket, mut receiver: Receiver, stop: &AtomicBool) -> Vec<Vec<u8>> {
    let mut messages = Vec::new();
    let mut datagram = [0; 64];
    while !stop.load(Ordering::Relaxed) {
        let Ok(length) = socket.recv(&mut datagram) else {
            continue;
        };
        let packet = Packet::decode(&datagram[..length]).expect("packets have at least two bytes");
        receiver.on_packet(packet);
        messages.extend(std::iter::from_fn(|| receiver.next_message()));
        if let Some(ack) = receiver.poll_ack() {
            socket.send(&ack.encode()).expect("the receiver can send");
        }
    }
    messages
}

fn socket() -> UdpSocket {
    let socket = UdpSocket::bind("127.0.0.1:0").expect("there is a free port");
    socket
        .set_read_timeout(Some(ms(5)))
        .expect("the socket timeout can be set");
    socket
}

fn address(socket: &UdpSocket) -> SocketAddr {
    socket.local_addr().expect("a bound socket has an address")
}

fn connect(socket: &UdpSocket, to: &UdpSocket) {
    socket
        .connect(address(to))
        .expect("a socket can be connected");
}

/// Sends messages through a relay. Returns the result of `transfer` and the messages that arrived.
fn through_a_relay(messages: Range<usize>) -> (io::Result<()>, Vec<Vec<u8>>) {
    let [left, middle, right] = [socket(), socket(), socket()];
    let address = |socket: &UdpSocket| socket.local_addr().expect("a bound socket has an address");
    let ends = [address(&left), address(&right)];
    for end in [&left, &right] {
        end.connect(address(&middle))
            .expect("the endpoint can be connected");
    }
    let stop = Arc::new(AtomicBool::new(false));
    let stopped = stop.clone();
    let relay = thread::spawn(move || relay(&middle, ends, &stopped));
    let stopped = stop.clone();
    let receiver = Receiver::new(65_500, 32);
    let receiving = thread::spawn(move || receive(&right, receiver, &stopped));
    let messages: Vec<Vec<u8>> = messages.map(message).collect();
    let mut sender = Sender::new(65_500, 32, ms(5));
    let outcome = transfer(&left, &mut sender, &messages);
    stop.store(true, Ordering::Relaxed);
    relay.join().expect("the relay thread exits");
    (
        outcome,
        receiving.join().expect("the receiver thread exits"),
    )
}

#[test]
fn delivers_200_messages_through_lossy_relay() {
    for count in [0, 1, 200] {
        let what = format!(
            "transfer of {count} messages through a relay that drops a third of all datagrams"
        );
        // A transfer that retransmits the wrong packets never goes idle, so only a wall-clock
        // timeout can stop it.
        let (tell, hear) = std::sync::mpsc::channel();
        std::thread::spawn(move || tell.send(through_a_relay(0..count)));
        let Ok((outcome, arrived)) = hear.recv_timeout(RELAY) else {
            panic!("{what} did not return within {} seconds", RELAY.as_secs());
        };
        if let Err(error) = outcome {
            panic!("{what}: {error}");
        }
        let expected: Vec<Vec<u8>> = (0..count).map(message).collect();
        assert!(
            arrived == expected,
            "transfer returned after sending {count} messages, and {} arrived",
            arrived.len()
        );
    }
}

/// A correct transfer takes a second or two, or a little longer on a busy machine.
const RELAY: Duration = Duration::from_secs(20);
