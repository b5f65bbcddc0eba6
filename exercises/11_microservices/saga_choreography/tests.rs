use super::Event::{
    self, CancelRequested, Cancelled, Confirmed, Declined, OutOfStock, Paid, Placed, Refunded,
    Released, Reserved, Shipped, Tipped,
};
use super::{Crash, Database, Inventory, Message, Orders, Payments, Service, Shipping, consume};
use counted::{expect, lines, lines_with};
use std::collections::BTreeSet;

const PAID: Event = Paid { pieces: 2 };

#[test]
fn payments_charges_up_to_the_limit_and_refunds() {
    let tip = Tipped { cents: 5 };
    for (events, expected, till) in [
        (vec![placed(10_000)], vec![PAID], 10_000),
        (vec![placed(10_001), Cancelled], vec![Declined], 0),
        (
            vec![tip, placed(30), tip, Cancelled, tip],
            vec![PAID, Refunded],
            15,
        ),
        (vec![Cancelled, placed(30)], vec![], 0),
        (vec![placed(0)], vec![PAID], 0),
        (vec![placed(10_001), tip], vec![Declined], 5),
        (vec![tip, placed(10_000)], vec![PAID], 10_005),
        (vec![Cancelled, Cancelled, placed(30), tip], vec![], 5),
        (
            vec![CancelRequested, placed(30), Confirmed, Shipped, Cancelled],
            vec![PAID, Refunded],
            0,
        ),
        (vec![placed(1 << 32)], vec![Declined], 0),
        (vec![Tipped { cents: 1 << 32 }, Cancelled], vec![], 1 << 32),
        (
            vec![Placed {
                cents: 1,
                pieces: 1 << 32,
            }],
            vec![Paid { pieces: 1 << 32 }],
            1,
        ),
        (
            vec![placed(30), Cancelled, Cancelled],
            vec![PAID, Refunded],
            0,
        ),
        (vec![Cancelled, placed(10_001)], vec![], 0),
        (
            vec![placed(30), CancelRequested, OutOfStock],
            vec![PAID],
            30,
        ),
    ] {
        let mut payments = Payments::default();
        says(&mut payments, &events, &expected);
        expect!(payments.till, till, "`till` after {events:?}");
    }
}

#[test]
fn inventory_reserves_available_stock_and_releases_it() {
    for (events, expected, stock) in [
        (vec![PAID, CancelRequested], vec![Reserved], 0),
        (vec![Paid { pieces: 3 }, Cancelled], vec![OutOfStock], 2),
        (vec![PAID, Cancelled], vec![Reserved, Released], 2),
        (vec![Cancelled, PAID], vec![], 2),
        (vec![Paid { pieces: 1 << 32 }], vec![OutOfStock], 2),
        (
            vec![Paid { pieces: 1 }, Cancelled, Cancelled, PAID, PAID],
            vec![Reserved, Released],
            2,
        ),
        (vec![Cancelled, Paid { pieces: 3 }], vec![], 2),
        (vec![placed(30)], vec![], 2),
        (vec![Paid { pieces: 0 }], vec![Reserved], 2),
        (
            vec![
                CancelRequested,
                Declined,
                Refunded,
                PAID,
                Confirmed,
                Shipped,
                Cancelled,
            ],
            vec![Reserved, Released],
            2,
        ),
    ] {
        let mut inventory = Inventory::default();
        inventory.stock += 2;
        says(&mut inventory, &events, &expected);
        expect!(inventory.stock, stock, "a stock of 2 after {events:?}");
    }
}

#[test]
fn an_order_is_decided_once_and_shipped_when_confirmed() {
    says(
        &mut Orders::default(),
        &[PAID, Reserved, placed(30), CancelRequested],
        &[Confirmed],
    );
    for bad in [Declined, OutOfStock, CancelRequested] {
        says(
            &mut Orders::default(),
            &[bad, placed(30), Reserved, CancelRequested],
            &[Cancelled],
        );
    }
    says(&mut Shipping::default(), &[PAID, Reserved, Cancelled], &[]);
    says(&mut Shipping::default(), &[Confirmed], &[Shipped]);
    let others = [
        Cancelled,
        Confirmed,
        Refunded,
        Released,
        Shipped,
        Tipped { cents: 5 },
    ];
    says(&mut Orders::default(), &others, &[]);
    says(
        &mut Orders::default(),
        &[Reserved, Reserved, Declined, OutOfStock],
        &[Confirmed],
    );
    says(
        &mut Shipping::default(),
        &[CancelRequested, Cancelled, Confirmed],
        &[Shipped],
    );
    says(
        &mut Orders::default(),
        &[Reserved, Confirmed, Shipped, CancelRequested],
        &[Confirmed],
    );
}

#[test]
fn orders_are_distinguished_by_their_full_id() {
    let services: [(&mut dyn Service, _, _, _); 3] = [
        (&mut Payments::default(), Cancelled, placed(30), PAID),
        (&mut Inventory::default(), Cancelled, PAID, OutOfStock),
        (&mut Orders::default(), Declined, Reserved, Confirmed),
    ];
    for (service, first, second, answer) in services {
        for order in 0..2000 {
            service.hear(order, first);
        }
        expect!(
            [1 << 32, 0].map(|order| service.hear(order, second)),
            [Some(answer), None],
            "{first:?} for orders 0 to 1999, then {second:?} for orders 2^32 and 0"
        );
    }
}

#[test]
fn duplicates_are_detected_by_message_id() {
    let (mut db, mut bus) = (
        Db::<Payments>::default(),
        vec![message(7, Tipped { cents: 5 }); 2],
    );
    for id in [1, 0, 1, 0] {
        db.deliver(id, 0, &mut bus);
    }
    expect!(
        db.state.till,
        10,
        "two tips of 5, each delivered twice; `till`"
    );
    db.crash_in = 1;
    expect!(
        consume(1 << 32, bus[0], &mut db),
        Err(Crash),
        "a tip with the new id 2^32, and the commit crashes"
    );
}

#[test]
fn every_id_is_stored_and_kept() {
    let mut db = Db::<Payments> {
        handled: (0..2000).collect(),
        ..Db::default()
    };
    for (id, event) in (2000..).zip([placed(30), Shipped, Cancelled]) {
        expect!(
            consume(id, message(7, event), &mut db),
            Ok(()),
            "consuming {event:?} without a crash"
        );
    }
    expect!(
        db.handled.len(),
        2003,
        "2000 IDs are stored, and three new messages arrive; stored IDs"
    );
}

#[test]
fn crash_neither_loses_nor_duplicates_the_outgoing_message() {
    for moment in 0..=4 {
        let (mut db, mut bus) = (Db::<Payments>::default(), vec![message(7, placed(30))]);
        let is_ok = db.deliver(0, moment, &mut bus);
        assert!(
            !(is_ok && matches!(moment, 1 | 2)),
            "expected the crash to be returned, got Ok"
        );
        db.deliver(0, 0, &mut bus);
        let paid = Message {
            causation: Some(0),
            ..message(7, PAID)
        };
        let crash = match moment {
            0 => "doesn't crash".into(),
            _ => format!(
                "crashes {} commit {}, if there is one",
                if moment % 2 == 1 { "before" } else { "after" },
                (moment + 1) / 2
            ),
        };
        let what =
            format!("Placed arrives, for 30 cents\n`consume` {crash}\nPlaced is redelivered");
        expect!(db.state.till, 30, "{what}\n`till`");
        expect!(&bus[1..], [paid], "{what}\nthe outgoing messages");
    }
}

#[test]
fn state_is_consistent_once_the_bus_is_idle() {
    seeded::cases(100, |rng| {
        let mut dbs: (Db<Payments>, Db<Inventory>, Db<Orders>, Db<Shipping>) = Default::default();
        dbs.1.state.stock = 4;
        let prices = [30, 500, 7000, 10_001];
        let mut bus: Vec<_> = (0..4)
            .map(|order| message(order, placed(prices[order as usize])))
            .collect();
        let (mut pending, mut queued, cancel_at) = (vec![], 0, rng.below(80));
        for turn in 0.. {
            if turn == cancel_at {
                bus.push(message(rng.range(0..4), CancelRequested));
            }
            pending.extend(4 * queued..4 * bus.len());
            queued = bus.len();
            assert!(
                turn < 2000 && queued < 50,
                "expected the bus to become idle, but deliveries never stopped"
            );
            if pending.is_empty() {
                break;
            }
            let at = rng.below(pending.len());
            let (id, crash) = (pending[at] / 4, rng.range(0..12));
            let is_ok = match pending[at] % 4 {
                0 => dbs.0.deliver(id, crash, &mut bus),
                1 => dbs.1.deliver(id, crash, &mut bus),
                2 => dbs.2.deliver(id, crash, &mut bus),
                _ => dbs.3.deliver(id, crash, &mut bus),
            };
            for new in &bus[queued..] {
                expect!(
                    (new.correlation, new.causation),
                    (bus[id].correlation, Some(id as u64)),
                    "an outgoing message's (correlation, causation)"
                );
            }
            if is_ok && rng.chance(0.8) {
                pending.swap_remove(at);
            }
        }
        let story: Vec<_> = bus.iter().map(|m| (m.order, m.event)).collect();
        let shipped: Vec<_> = (0..4)
            .filter(|&order| !story.contains(&(order, Cancelled)))
            .collect();
        dbs.3.state.parcels.sort();
        let till: u64 = shipped.iter().map(|&order| prices[order as usize]).sum();
        let story = lines_with(&story, |(order, event)| format!("order {order}: {event:?}"));
        expect!(
            dbs.0.state.till,
            till,
            "{story}\n`till`, which must hold the price of each shipped order"
        );
        expect!(
            dbs.1.state.stock + 2 * shipped.len() as u64,
            4,
            "{story}\nthe stock plus the shipped units"
        );
        expect!(
            &dbs.3.state.parcels,
            &shipped,
            "{story}\nthe shipped orders"
        );
    });
}

#[derive(Default)]
struct Db<S> {
    state: S,
    handled: BTreeSet<u64>,
    out: Vec<Message>,
    /// When to crash: 1 is before the next commit, 2 is after it, and so on. 0 means never.
    crash_in: i32,
}

impl<S: Clone> Database<S> for Db<S> {
    fn load(&self) -> (S, BTreeSet<u64>) {
        (self.state.clone(), self.handled.clone())
    }
    fn commit(
        &mut self,
        state: S,
        handled: BTreeSet<u64>,
        answer: Option<Message>,
    ) -> Result<(), Crash> {
        let moment = self.crash_in;
        self.crash_in -= 2;
        if moment != 1 {
            (self.state, self.handled) = (state, handled);
            self.out.extend(answer);
        }
        if matches!(moment, 1 | 2) {
            Err(Crash)
        } else {
            Ok(())
        }
    }
}

impl<S: Service + Clone> Db<S> {
    fn deliver(&mut self, id: usize, crash_in: i32, bus: &mut Vec<Message>) -> bool {
        self.crash_in = crash_in;
        let result = consume(id as u64, bus[id], self);
        bus.append(&mut self.out);
        result.is_ok()
    }
}

fn message(order: u64, event: Event) -> Message {
    Message {
        order,
        event,
        correlation: 100 + order,
        causation: None,
    }
}

fn placed(cents: u64) -> Event {
    Placed { cents, pieces: 2 }
}

#[track_caller]
fn says(service: &mut dyn Service, events: &[Event], expected: &[Event]) {
    expect!(
        Vec::from_iter(events.iter().filter_map(|&event| service.hear(7, event))),
        expected,
        "the service receives these events for one order:\n{}\nthe events that it publishes",
        lines(events)
    );
}
