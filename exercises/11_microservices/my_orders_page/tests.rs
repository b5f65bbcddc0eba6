use super::Event::{self, Paid, Placed, Sent};
use super::{Line, Page, Status};
use counted::{expect, lines, no_panic};

#[track_caller]
fn check(events: &[Event], expected: &[Line]) {
    let mut page = Page::default();
    for (i, event) in events.iter().enumerate() {
        no_panic!(page.hear(event), "{}", lines(&events[..=i]));
    }
    expect!(
        page.orders(),
        expected,
        "orders() after these events:\n{}",
        lines(events)
    );
}

#[test]
fn any_event_creates_a_line() {
    check(
        &[Paid { order: 8 }],
        &[Line {
            order: 8,
            status: Status::Paid,
            cents: None,
        }],
    );
}

#[test]
fn a_late_event_adds_the_price_and_keeps_the_status() {
    check(
        &[
            Paid { order: 8 },
            Placed {
                order: 8,
                cents: 20,
            },
        ],
        &[Line {
            order: 8,
            status: Status::Paid,
            cents: Some(20),
        }],
    );
}

#[test]
fn page_is_unaffected_by_reordering_and_duplicates() {
    let orders = [(9, u64::MAX - 1), (9 + (3 << 32), 0)];
    let all =
        orders.map(|(order, cents)| [Placed { order, cents }, Paid { order }, Sent { order }]);
    for len in 0..=5 {
        for code in 0..6_usize.pow(len) {
            let events: Vec<_> = (0..len)
                .map(|i| all.as_flattened()[code / 6_usize.pow(i) % 6])
                .collect();
            let mut expected = vec![];
            for ((order, cents), own) in orders.into_iter().zip(all) {
                if let Some(at) = own.iter().rposition(|event| events.contains(event)) {
                    expected.push(Line {
                        order,
                        status: [Status::Placed, Status::Paid, Status::Sent][at],
                        cents: events.contains(&own[0]).then_some(cents),
                    });
                }
            }
            check(&events, &expected);
        }
    }
}

#[test]
fn a_long_page_has_all_its_lines_in_order() {
    let numbers: Vec<_> = (0..2000).chain([u64::MAX - 1, u64::MAX]).collect();
    let mut page = Page::default();
    for &order in numbers.iter().rev() {
        page.hear(&Sent { order });
    }
    let got: Vec<_> = page.orders().iter().map(|line| line.order).collect();
    assert!(
        got == numbers,
        "orders 0 to 1999 and the two largest numbers: expected these 2002 lines in order, got {} lines (sorted: {})",
        got.len(),
        got.is_sorted()
    );
}
