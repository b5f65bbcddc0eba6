use super::{Config, Queue, Receipt, SqsError};

const STANDARD: Config = Config {
    fifo: false,
    delay: 0,
    visibility: 30,
    max_receives: 9,
};
const FIFO: Config = Config {
    fifo: true,
    ..STANDARD
};

#[derive(Default)]
struct Sent<'a> {
    body: &'a str,
    id: &'a str,
    at: u64,
    until: u64,
    receipts: Vec<Receipt>,
    gone: bool,
}

/// Runs a script on the queue and on a model. The steps are `at SECOND`, `send BODY [DEDUP_ID]`, `receive MAX`,
/// `delete DELIVERY` and `change DELIVERY SECONDS`. A body's first letter is its group.
fn check(config: Config, script: &str) {
    let (mut queue, mut now) = (Queue::new(config), 0);
    let (mut sent, mut receipts, mut dead) = (Vec::<Sent>::new(), Vec::new(), Vec::new());
    let steps: Vec<_> = script.split(", ").collect();
    for (i, step) in steps.iter().enumerate() {
        let what = || {
            format!(
                "{config:?}\n(a body's first letter is its group; deliveries count from 0)\n{}",
                steps[..=i].join(", ")
            )
        };
        let words: Vec<_> = step.split(' ').collect();
        let number = |n: usize| words[n].parse::<u64>().unwrap();
        match words[0] {
            "at" => now = number(1),
            "send" => {
                let (body, id) = (words[1], words[words.len() - 1]);
                queue.send(body, &body[..1], words.get(2).copied(), now);
                if !config.fifo || sent.iter().all(|m| m.id != id || now >= m.at + 300) {
                    sent.push(Sent {
                        body,
                        id,
                        at: now,
                        until: now + config.delay,
                        ..Sent::default()
                    });
                }
            }
            "receive" => {
                let (max, mut busy) = (number(1) as usize, String::new());
                for m in sent
                    .iter_mut()
                    .filter(|m| !m.gone && !m.receipts.is_empty())
                {
                    if m.until > now {
                        busy += &m.body[..1];
                    } else if m.receipts.len() == config.max_receives as usize {
                        m.gone = true;
                        dead.push(m.body);
                    }
                }
                let held = |m: &Sent| {
                    m.gone || m.until > now || config.fifo && busy.contains(&m.body[..1])
                };
                let due: Vec<_> = sent.iter_mut().filter(|m| !held(m)).take(max).collect();
                let expected: Vec<_> = due.iter().map(|m| m.body).collect();
                let (new, got): (Vec<_>, Vec<_>) = queue.receive(max, now).into_iter().unzip();
                assert!(
                    got == expected,
                    "{}: expected {expected:?}, got {got:?}",
                    what()
                );
                for (m, receipt) in due.into_iter().zip(new) {
                    assert!(
                        !receipts.contains(&receipt),
                        "{}: expected a new receipt handle, got one that was already used",
                        what()
                    );
                    receipts.push(receipt);
                    m.receipts.push(receipt);
                    m.until = now + config.visibility;
                }
            }
            verb => {
                let Some(&receipt) = receipts.get(number(1) as usize) else {
                    continue;
                };
                let got = if verb == "delete" {
                    queue.delete(receipt)
                } else {
                    queue.change_visibility(receipt, number(2), now)
                };
                let mut expected = Ok(());
                match sent
                    .iter_mut()
                    .find(|m| !m.gone && m.receipts.last() == Some(&receipt))
                {
                    None => expected = Err(SqsError::StaleReceipt),
                    Some(m) if verb == "delete" => m.gone = true,
                    Some(m) if m.until > now => m.until = now + number(2),
                    Some(_) => expected = Err(SqsError::NotInFlight),
                }
                assert!(
                    got == expected,
                    "{}: expected {expected:?}, got {got:?}",
                    what()
                );
            }
        }
        let got = queue.dead_letters();
        assert!(
            got == dead,
            "{}: expected the dead letters {dead:?}, got {got:?}",
            what()
        );
    }
}

#[test]
fn a_message_is_hidden_during_its_delay_and_in_flight() {
    check(
        STANDARD,
        "send a, send a, send b, receive 2, at 29, receive 9, at 30, receive 9",
    );
    check(
        Config {
            delay: 5,
            ..STANDARD
        },
        "send a1, at 4, send a2, receive 9, at 5, receive 9",
    );
    check(STANDARD, "send a, at 5000000000, receive 1, receive 1");
    check(
        STANDARD,
        &("send a, ".repeat(11) + "receive 10, receive 10"),
    );
    check(
        Config {
            delay: 1_000,
            visibility: 100_000,
            ..STANDARD
        },
        "send a, at 999, receive 1, at 1000, receive 1, at 100999, receive 1, at 101000, receive 1",
    );
}

#[test]
fn messages_stay_in_the_order_they_were_sent() {
    check(
        STANDARD,
        "send a, send b, send c, receive 1, delete 0, receive 9",
    );
    check(
        STANDARD,
        "send a, send b, send c, receive 2, change 1 0, change 0 0, receive 9",
    );
    check(STANDARD, "send a, send b, receive 1, at 30, receive 9");
}

#[test]
fn only_the_latest_receipt_is_valid() {
    check(
        STANDARD,
        "send a, receive 1, at 30, receive 1, delete 0, change 0 0, at 60, delete 1, delete 1",
    );
    let mut queue = Queue::new(STANDARD);
    queue.send("a", "a", None, 0);
    for receipt in [0, 1, u64::MAX].map(Receipt) {
        let got = [
            queue.change_visibility(receipt, 1, 0),
            queue.delete(receipt),
        ];
        assert!(
            got == [Err(SqsError::StaleReceipt); 2],
            "change and delete with {receipt:?} before any delivery: expected StaleReceipt twice, got {got:?}"
        );
    }
}

#[test]
fn new_timeout_starts_at_the_call() {
    check(
        STANDARD,
        "send a, receive 1, at 15, change 0 10, at 24, receive 1, at 25, change 0 9, receive 1",
    );
    check(
        STANDARD,
        "send a, receive 1, change 0 5000000000, at 4999999999, receive 1, at 5000000000, receive 1, at 5000000030, receive 1",
    );
}

#[test]
fn undeleted_message_moves_to_the_dead_letter_queue() {
    let config = Config {
        max_receives: 2,
        ..FIFO
    };
    check(
        config,
        "send a1, send a2, receive 1, at 30, receive 1, receive 1, at 60, receive 1, delete 1",
    );
    check(
        config,
        "send a, send b, receive 2, change 1 0, receive 1, at 30, receive 1",
    );
    let mut queue = Queue::new(Config {
        visibility: 0,
        max_receives: 300,
        ..STANDARD
    });
    queue.send("a", "a", None, 0);
    let got: usize = (0..302).map(|now| queue.receive(1, now).len()).sum();
    assert!(
        got == 300,
        "max_receives 300, visibility 0, 302 receives: expected 300 deliveries, got {got}"
    );
}

#[test]
fn group_is_blocked_while_any_message_is_in_flight() {
    check(
        FIFO,
        "send a1, send a2, send b1, receive 1, receive 1, delete 0, receive 1",
    );
    check(
        FIFO,
        "send a1, send a2, send a3, receive 2, delete 0, receive 9, delete 1, receive 9",
    );
    check(
        FIFO,
        "send a1, send a2, receive 2, change 0 0, receive 9, at 30, receive 9",
    );
    for (first, second) in [("a", "ab"), ("ab", "a"), ("a", "a "), ("", "")] {
        let mut queue = Queue::new(FIFO);
        queue.send("m1", first, None, 0);
        queue.send("m2", second, None, 0);
        queue.receive(1, 0);
        let (expected, got) = (usize::from(first != second), queue.receive(1, 0).len());
        assert!(
            got == expected,
            "one message in group {first:?} is in flight, and one in {second:?} is waiting: \
             expected to receive {expected}, got {got}"
        );
    }
}

#[test]
fn delayed_message_does_not_block_its_group() {
    check(
        Config { delay: 5, ..FIFO },
        "send a1, at 4, send a2, receive 9, at 5, receive 9",
    );
}

#[test]
fn duplicates_are_dropped_for_300_seconds() {
    check(
        FIFO,
        "send a x, send b x, send a y, send a, send a, send b X, receive 9",
    );
    check(
        FIFO,
        "send a, receive 1, delete 0, at 299, send a, receive 1, at 300, send a, send a, receive 9",
    );
    check(FIFO, "send a, send b a, send c d, send d, receive 9");
    check(FIFO, "send a, at 4294967296, send a, send a, receive 9");
    check(
        Config { delay: 5, ..FIFO },
        "send a, at 300, send a, at 305, receive 9",
    );
    let mut queue = Queue::new(FIFO);
    for (body, id) in [("a", ""), ("b", ""), ("c", " ")] {
        queue.send(body, "g", Some(id), 0);
    }
    let got: Vec<_> = queue.receive(9, 0).into_iter().map(|m| m.1).collect();
    assert!(
        got == ["a", "c"],
        "a and b have an empty dedup_id, and c's is a space: expected a and c, got {got:?}"
    );
}

#[test]
fn random_runs_follow_the_rules() {
    seeded::cases(600, |rng| {
        let config = Config {
            fifo: rng.chance(0.6),
            delay: *rng.pick(&[0, 0, 29]),
            visibility: *rng.pick(&[0, 1, 30, 30]),
            max_receives: rng.range(1..=3),
        };
        let mut now = 0;
        let steps = rng.vec(3 + rng.size().min(35), |rng| match rng.below(8) {
            0 => {
                now += *rng.pick(&[1, 29, 30, 270]);
                format!("at {now}")
            }
            1 | 2 => format!(
                "send {}{}{}",
                rng.pick(&["a", "A"]),
                rng.below(4),
                rng.pick(&["", "", " x"])
            ),
            3..6 => format!("receive {}", rng.range(1..=3)),
            6 => format!("delete {}", rng.below(6)),
            _ => format!("change {} {}", rng.below(6), rng.pick(&[0, 1, 59])),
        });
        check(config, &steps.join(", "));
    });
}
