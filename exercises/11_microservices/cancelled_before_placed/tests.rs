use super::Deed::{self, Charge, Refund};
use super::Event::{self, Cancelled, Placed};
use super::Payments;
use counted::{expect, lines, no_panic};

#[track_caller]
fn check(events: &[Event], expected: Option<Deed>) {
    let (mut payments, mut got) = (Payments::default(), None);
    for (i, &event) in events.iter().enumerate() {
        got = no_panic!(payments.hear(event), "{}", lines(&events[..=i]));
    }
    expect!(
        got,
        expected,
        "{}\nthe action for the last event",
        lines(events)
    );
}

#[test]
fn charges_order_and_refunds_on_cancellation() {
    for cents in [30, 0, u64::MAX] {
        let events = [Placed { order: 7, cents }, Cancelled { order: 7 }];
        check(&events[..1], Some(Charge(cents)));
        check(&events, Some(Refund(cents)));
    }
}

#[test]
fn an_early_cancellation_is_remembered() {
    check(
        &[
            Cancelled { order: 8 },
            Placed {
                order: 8,
                cents: 20,
            },
        ],
        None,
    );
}

#[test]
fn nothing_is_charged_or_refunded_twice() {
    for len in 1..=5 {
        for code in 0..1_usize << (2 * len) {
            let (mut events, mut expected) = (vec![], None);
            for i in 0..len {
                let choice = (code >> (2 * i)) & 3;
                let (order, cents) = [(7, 30), (7 + (1 << 32), 20)][choice / 2];
                let pair = [Placed { order, cents }, Cancelled { order }];
                expected = match (choice % 2, pair.map(|event| events.contains(&event))) {
                    (0, [false, false]) => Some(Charge(cents)),
                    (1, [true, false]) => Some(Refund(cents)),
                    _ => None,
                };
                events.push(pair[choice % 2]);
            }
            check(&events, expected);
        }
    }
    let placed = |cents| Placed { order: 7, cents };
    let events = [placed(0), placed(45), Cancelled { order: 7 }];
    check(&events[..2], None);
    check(&events, Some(Refund(0)));
}

#[test]
fn no_order_is_forgotten() {
    let mut payments = Payments::default();
    for order in 0..5000 {
        payments.hear(Cancelled { order });
    }
    for order in 0..5000 {
        let got = payments.hear(Placed { order, cents: 30 });
        assert!(
            got.is_none(),
            "5000 orders are canceled, and then one of them is placed: expected None, got {got:?}"
        );
    }
}
