use super::{Queue, Receipt};
use Step::{DeleteDelivery, ReceiveAt};
use counted::{expect, lines_with, no_panic};

/// Deliveries are numbered from 0.
#[derive(Clone, Copy, Debug)]
enum Step {
    ReceiveAt(u64),
    DeleteDelivery(usize),
}

fn check(bodies: &[&str], steps: &[Step]) {
    let mut queue = Queue::default();
    for body in bodies {
        queue.send(body);
    }
    assert!(
        !queue.delete(Receipt(0)),
        "delete before any delivery: expected false, got true"
    );
    let (mut deliveries, mut gone) = (Vec::<(usize, u64, Receipt)>::new(), Vec::new());
    for (i, step) in steps.iter().enumerate() {
        let done = lines_with(&steps[..=i], |step| match step {
            ReceiveAt(now) => format!("receive(now: {now})"),
            DeleteDelivery(n) => format!("delete(the receipt of delivery {})", n + 1),
        });
        let what = format_args!("a queue with the messages {bodies:?}\n{done}");
        match *step {
            ReceiveAt(now) => {
                let next = (0..bodies.len()).find(|m| {
                    !gone.contains(m) && deliveries.iter().all(|d| d.0 != *m || now - d.1 >= 30)
                });
                let (receipt, got) = no_panic!(queue.receive(now), "{what}").unzip();
                expect!(got.as_deref(), next.map(|m| bodies[m]), "{what}");
                assert!(
                    deliveries.iter().all(|d| Some(d.2) != receipt),
                    "{what}\nexpected a new receipt handle, got one that was already used"
                );
                deliveries.extend(next.zip(receipt).map(|(m, receipt)| (m, now, receipt)));
            }
            DeleteDelivery(n) => {
                let Some(&(m, _, receipt)) = deliveries.get(n) else {
                    return;
                };
                let expected = !gone.contains(&m) && deliveries[n + 1..].iter().all(|d| d.0 != m);
                expect!(queue.delete(receipt), expected, "{what}");
                gone.extend(expected.then_some(m));
            }
        }
    }
}

#[test]
fn a_received_message_is_hidden_for_thirty_seconds() {
    check(
        &["a"],
        &[1, 30, 31, 60, 61, 1 << 40, 1 << 40].map(ReceiveAt),
    );
}

#[test]
fn reappearing_message_keeps_its_position() {
    check(&["b", "a"], &[0, 30, 30].map(ReceiveAt));
}

#[test]
fn only_the_latest_receipt_deletes() {
    check(
        &["a"],
        &[
            ReceiveAt(1),
            ReceiveAt(31),
            DeleteDelivery(0),
            DeleteDelivery(1),
            ReceiveAt(99),
        ],
    );
    let (mut queue, mut used) = (Queue::default(), Vec::new());
    for round in 0..2 {
        queue.send(" é ");
        for n in round * 300..(round + 1) * 300 {
            let got = queue.receive(n * 30);
            assert!(
                got.as_ref()
                    .is_some_and(|(receipt, body)| !used.contains(receipt) && body == " é "),
                "a receive every 30 seconds, and a new message after 300; delivery {n}: expected \" é \" with a new receipt, got {got:?}"
            );
            used.push(got.unwrap().0);
        }
        let latest = used[used.len() - 1];
        for receipt in [
            Receipt(latest.0.wrapping_add(1)),
            Receipt(latest.0 ^ (1 << 32)),
            latest,
        ] {
            let expected = receipt == latest;
            expect!(
                queue.delete(receipt),
                expected,
                "the latest is {latest:?}; delete({receipt:?})"
            );
        }
    }
}

#[test]
fn deleting_leaves_the_others_in_order() {
    check(
        &["a", "a", "b"],
        &[ReceiveAt(0), DeleteDelivery(0), ReceiveAt(0), ReceiveAt(0)],
    );
}

#[test]
fn every_sequence_of_five_operations_follows_the_rules() {
    for code in 0..7_776 {
        let mut now = 0;
        check(
            &["a", "b"],
            &[1, 6, 36, 216, 1_296].map(|digit| match code / digit % 6 {
                n @ 0..3 => {
                    now += [0, 29, 30][n];
                    ReceiveAt(now)
                }
                n => DeleteDelivery(n - 3),
            }),
        );
    }
}
