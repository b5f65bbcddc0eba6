use super::{Ack, Packet, Receiver};
use counted::{allocations, expect, no_panic};
use std::fmt;

#[global_allocator]
static ALLOC: counted::Alloc = counted::Alloc;

#[test]
fn delivers_in_order_messages_immediately() {
    let mut test = Test::new(7, 4);
    test.assert_messages(&[]);
    test.packets(&[7]);
    test.assert_messages(&[7]);
    test.packets(&[8, 9]);
    test.assert_messages(&[8, 9]);
    test.assert_messages(&[]);
    test.receiver.on_packet(Packet {
        seq: 10,
        payload: vec![0xff; 70_000],
    });
    expect!(
        test.receiver.next_message().map(|message| message.len()),
        Some(70_000),
        "length of a message of 70,000 bytes"
    );
}

#[test]
fn buffers_early_packet_until_gap_is_filled() {
    let mut test = Test::new(7, 4);
    test.packets(&[8]);
    test.assert_messages(&[]);
    test.packets(&[10]);
    test.assert_messages(&[]);
    test.packets(&[7]);
    test.assert_messages(&[7, 8]);
    test.packets(&[9]);
    test.assert_messages(&[9, 10]);
}

#[test]
fn buffered_packet_needs_no_retransmission() {
    let mut test = Test::new(7, 4);
    test.packets(&[8, 7, 9, 9]);
    test.assert_messages(&[7, 8, 9]);
}

#[test]
fn delivers_duplicate_packets_only_once() {
    let mut test = Test::new(7, 4);
    test.packets(&[7, 7, 9, 9]);
    test.assert_messages(&[7]);
    test.packets(&[7, 8, 9, 8]);
    test.assert_messages(&[8, 9]);
    test.packets(&[8, 9]);
    test.assert_messages(&[]);
}

#[test]
fn ack_names_first_missing_sequence_number() {
    let mut test = Test::new(7, 4);
    test.packets(&[7]);
    test.assert_ack(Some(8));
    test.packets(&[9]);
    test.assert_ack(Some(8));
    test.packets(&[10]);
    test.assert_ack(Some(8));
    test.packets(&[8]);
    test.assert_ack(Some(11));
    test.packets(&[11]);
    test.assert_ack(Some(12));
}

#[test]
fn returns_pending_ack_only_once() {
    let mut test = Test::new(7, 4);
    test.assert_ack(None);
    test.packets(&[7, 8]);
    test.assert_ack(Some(9));
    test.assert_ack(None);
    // Taking the messages doesn't affect the ACK.
    test.assert_messages(&[7, 8]);
    test.assert_ack(None);
    test.packets(&[9]);
    test.assert_messages(&[9]);
    test.assert_ack(Some(10));
}

#[test]
fn early_packet_triggers_ack() {
    let mut test = Test::new(7, 4);
    test.packets(&[9]);
    assert!(
        test.receiver.poll_ack().is_some(),
        "{}: your poll_ack returned None",
        test.what()
    );
}

#[test]
fn duplicate_packet_triggers_another_ack() {
    let mut test = Test::new(7, 4);
    test.packets(&[7, 8]);
    test.assert_ack(Some(9));
    test.packets(&[7]);
    test.assert_ack(Some(9));
    test.packets(&[8]);
    test.assert_ack(Some(9));
    test.packets(&[10]);
    test.assert_ack(Some(9));
    test.packets(&[10]);
    test.assert_ack(Some(9));
    for far in [13, 266, 32_777, 50_000] {
        test.packets(&[far]);
        test.assert_ack(Some(9));
        test.assert_ack(None);
    }
}

#[test]
fn sequence_numbers_wrap_around() {
    let mut test = Test::new(65_534, 4);
    test.packets(&[65_535, 0]);
    test.assert_messages(&[]);
    test.assert_ack(Some(65_534));
    test.packets(&[65_534]);
    test.assert_messages(&[65_534, 65_535, 0]);
    test.assert_ack(Some(1));
    // Duplicates from before the wraparound.
    test.packets(&[65_535, 65_534]);
    test.assert_messages(&[]);
    test.assert_ack(Some(1));
    test.packets(&[1, 2]);
    test.assert_messages(&[1, 2]);
}

#[test]
fn window_has_exact_bounds() {
    let mut test = Test::new(10, 4);
    test.packets(&[13, 12, 11, 10]);
    test.assert_messages(&[10, 11, 12, 13]);
    let mut test = Test::new(10, 1);
    test.packets(&[10, 11]);
    test.assert_messages(&[10, 11]);
    // The largest window, which is half of the sequence number space.
    let mut test = Test::new(40_000, 32_768);
    test.packets(&[7_231, 40_000]);
    test.assert_messages(&[40_000]);
    let others: Vec<u16> = (1..32_768_u16)
        .map(|i| 40_000_u16.wrapping_add(i))
        .collect();
    for seq in &others[..others.len() - 1] {
        let payload = Vec::new();
        test.receiver.on_packet(Packet { seq: *seq, payload });
    }
    expect!(
        test.receiver.poll_ack(),
        Some(Ack { next: 7_232 }),
        "a receiver with window 32,768, starting at 40,000, received 7,231 and then 40,000 through 7,230: poll_ack"
    );
}

#[test]
fn buffers_full_window_behind_one_missing_packet() {
    for window in [1, 300, 32_768] {
        let mut receiver = Receiver::new(0, window);
        for seq in (0..=window).rev() {
            receiver.on_packet(Packet {
                seq,
                payload: Vec::new(),
            });
        }
        let what =
            format!("window {window}, starting at 0, with empty packets from {window} down to 0");
        expect!(receiver.poll_ack(), Some(Ack { next: window }), "{what}");
        expect!(
            (0..=window).map_while(|_| receiver.next_message()).count(),
            usize::from(window),
            "{what}: message count"
        );
    }
}

#[test]
fn never_delivers_packet_from_outside_window() {
    let mut test = Test::new(10, 4);
    // This 14 is a stale duplicate. The real 14 hasn't been sent yet.
    let copy = Packet {
        seq: 14,
        payload: b"an old copy".to_vec(),
    };
    test.receiver.on_packet(copy);
    test.packets(&[10, 11, 12, 13]);
    test.assert_messages(&[10, 11, 12, 13]);
    test.assert_ack(Some(14));
    test.packets(&[14]);
    test.assert_messages(&[14]);
    let copy = Packet {
        seq: 30_000,
        payload: b"an old copy".to_vec(),
    };
    test.receiver.on_packet(copy);
    let mut expected = Vec::new();
    for seq in 15..=30_000 {
        let payload = Vec::new();
        test.receiver.on_packet(Packet { seq, payload });
        expected.push(Vec::<u8>::new());
    }
    for (seq, expected) in (15_u16..).zip(expected) {
        let message = test.receiver.next_message();
        expect!(
            message.as_deref(),
            Some(expected.as_slice()),
            "a stale duplicate of 30,000 arrived while 15 was missing, followed by empty packets 15 through 30,000: message {seq}"
        );
    }
}

#[test]
fn packets_outside_window_use_no_memory() {
    let mut receiver = Receiver::new(0, 4);
    let (_, heap) = allocations(|| {
        for seq in 4..1_004 {
            let payload = vec![7; 1_000];
            receiver.on_packet(Packet { seq, payload });
        }
    });
    assert!(
        heap.left <= 16 * 1024,
        "1,000 packets of 1,000 bytes outside the window of 4 left {} bytes allocated; the \
         limit is 16 KiB",
        heap.left
    );
}

/// Sends 1,000-byte packets starting at 0, with each pair swapped, and asserts that all are
/// delivered. Returns the number of bytes still allocated afterward.
#[track_caller]
fn stream(receiver: &mut Receiver, counts: std::ops::Range<u64>) -> i64 {
    let packet = |count: u64| {
        let mut payload = vec![0; 1_000];
        payload[..8].copy_from_slice(&count.to_be_bytes());
        let seq = count as u16;
        Packet { seq, payload }
    };
    let mut lost = None;
    let (_, heap) = allocations(|| {
        lost = counts.clone().step_by(2).find(|&count| {
            receiver.on_packet(packet(count + 1));
            receiver.on_packet(packet(count));
            [count, count + 1]
                .iter()
                .any(|&count| receiver.next_message() != Some(packet(count).payload))
        });
    });
    if let Some(count) = lost {
        panic!(
            "in a stream that starts at 0 with each pair of packets swapped, {count} packets \
             were followed by {} and {}, but next_message did not return exactly those two",
            (count + 1) as u16,
            count as u16
        );
    }
    heap.left
}

/// Enough memory for one slot per sequence number, but not for the payloads.
const SLOTS: i64 = 2 << 20;

#[test]
fn delivered_packets_use_no_memory() {
    let left = stream(&mut Receiver::new(0, 4), 0..10_000);
    assert!(
        left <= SLOTS,
        "10,000 delivered packets of 1,000 bytes left {left} bytes allocated; the limit is 2 MiB"
    );
}

#[test]
fn reused_sequence_numbers_are_treated_as_new() {
    let mut receiver = Receiver::new(0, 4);
    let left = stream(&mut receiver, 0..10_000);
    assert!(
        left <= SLOTS,
        "delivered packets are still stored and would be delivered again when their sequence \
         numbers are reused"
    );
    stream(&mut receiver, 10_000..70_000);
    let mut test = Test::new(7, 4);
    test.packets(&[7, 7, 6]);
    for count in 8..65_542_u32 {
        test.receiver.on_packet(Packet {
            seq: count as u16,
            payload: Vec::new(),
        });
    }
    let what = "starting at 7, the receiver got 7, stale duplicates of 7 and 6, then 8 through 65,535 \
        and 0 through 5";
    expect!(test.receiver.poll_ack(), Some(Ack { next: 6 }), "{what}");
    test.packets(&[6]);
    expect!(
        test.receiver.poll_ack(),
        Some(Ack { next: 7 }),
        "{what}, then 6"
    );
}

#[test]
fn random_streams_match_64_bit_model() {
    seeded::cases(400, |rng| {
        let window = rng.range(1..=16_u64);
        let start = 65_536 - rng.range(0..=150_u64);
        let mut test = Test::new(start as u16, window as u16);
        // The first missing sequence number and the packets that arrived early.
        let mut next = start;
        let mut early = std::collections::BTreeSet::new();
        for _ in 0..3 * rng.size() {
            let number = match rng.weighted(&[6, 3, 2, 1]) {
                0 => next,
                1 => next + rng.range(0..window),
                2 => next.saturating_sub(rng.range(1..=40)).max(start),
                _ => next + window + rng.range(0..40),
            };
            if (next..next + window).contains(&number) {
                early.insert(number);
            }
            let mut expected = Vec::new();
            while early.remove(&next) {
                expected.push(next as u16);
                next += 1;
            }
            test.packets(&[number as u16]);
            if rng.chance(0.7) {
                test.assert_ack(Some(next as u16));
            }
            test.assert_messages(&expected);
        }
    });
}

/// A receiver and the sequence numbers of the packets it has been given.
struct Test {
    receiver: Receiver,
    window: u16,
    first: u16,
    came: Vec<u16>,
}

impl Test {
    fn new(first: u16, window: u16) -> Self {
        Test {
            receiver: Receiver::new(first, window),
            window,
            first,
            came: Vec::new(),
        }
    }

    /// Delivers packets. Each payload is the packet's sequence number as a string.
    fn packets(&mut self, numbers: &[u16]) {
        for &seq in numbers {
            self.came.push(seq);
            let payload = seq.to_string().into_bytes();
            let receiver = &mut self.receiver;
            no_panic!(
                receiver.on_packet(Packet { seq, payload }),
                "a receiver with window {}, starting at {}, received {:?}",
                self.window,
                self.first,
                self.came
            );
        }
    }

    /// Returns all ready messages as strings, with a cap in case they never end.
    fn messages(&mut self) -> Vec<String> {
        let next = |_| self.receiver.next_message();
        let messages = (0..1_000).map_while(next);
        messages
            .map(|message| String::from_utf8_lossy(&message).into_owned())
            .collect()
    }

    #[track_caller]
    fn assert_messages(&mut self, expected: &[u16]) {
        let expected: Vec<String> = expected.iter().map(u16::to_string).collect();
        let messages = self.messages();
        expect!(
            messages,
            expected,
            "{}\nthe messages since the last check",
            self.what()
        );
    }

    #[track_caller]
    fn assert_ack(&mut self, expected: Option<u16>) {
        let ack = self.receiver.poll_ack();
        expect!(
            ack,
            expected.map(|next| Ack { next }),
            "{}\npoll_ack()",
            self.what()
        );
    }

    fn what(&self) -> impl fmt::Display {
        let Test {
            window,
            first,
            came,
            ..
        } = self;
        fmt::from_fn(move |f| {
            write!(
                f,
                "a receiver with window {window}, starting at {first}, received {came:?}"
            )
        })
    }
}
