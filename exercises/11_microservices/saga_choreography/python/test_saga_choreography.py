from collections import Counter
from contextlib import suppress
from copy import deepcopy
from itertools import product

import saga_messages as m
from saga_choreography import Inventory, Orders, Payments, Shipping, consume

from practice import LARGE_IDS, TestCase, cases, check_calls, expect, fresh, random_calls

EVENTS = [m.Placed(30, 2), m.Tipped(5), m.Paid(2), m.CancelRequested(), m.Declined(), m.Refunded()]
EVENTS += [m.Reserved(), m.OutOfStock(), m.Released(), m.Confirmed(), m.Cancelled(), m.Shipped()]


class Tests(TestCase):
    def test_payments_charges_up_to_the_limit_and_refunds(self):
        steps = [(1, m.Placed(30, 2), m.Paid(2), 30), (1, m.Tipped(5), None, 35)]
        steps += [(2, m.Placed(10_001, 1), m.Declined(), 35), (2, m.Cancelled(), None, 35)]
        steps += [(3, m.Placed(10_000, 7), m.Paid(7), 10_035), (3, m.Tipped(1), None, 10_036)]
        steps += [(1, m.Cancelled(), m.Refunded(), 10_006), (1, m.Tipped(2), None, 10_008)]
        check(Payments(), "balance", *steps)

    def test_the_limit_does_not_apply_to_tips(self):
        steps = [(0, m.Tipped(10_001), None, 10_001), (0, m.Placed(30, 2), m.Paid(2), 10_031)]
        check(Payments(), "balance", *steps, (0, m.Cancelled(), m.Refunded(), 10_001))

    def test_inventory_reserves_and_releases(self):
        steps = [(1, m.Paid(2), m.Reserved(), 3), (2, m.Paid(4), m.OutOfStock(), 3)]
        steps += [(3, m.Paid(3), m.Reserved(), 0), (2, m.Cancelled(), None, 0)]
        steps += [(1, m.Cancelled(), m.Released(), 2), (4, m.Paid(2), m.Reserved(), 0)]
        check(Inventory(5), "stock", *steps)

    def test_a_cancellation_can_arrive_first(self):
        for cents in (30, 10_001):
            steps = [(1, m.Cancelled(), None, 0), (1, m.Placed(cents, 1), None, 0)]
            check(Payments(), "balance", *steps, (2, m.Placed(4, 1), m.Paid(1), 4))
        for quantity in (2, 6):
            steps = [(1, m.Cancelled(), None, 5), (1, m.Paid(quantity), None, 5)]
            check(Inventory(5), "stock", *steps, (2, m.Paid(1), m.Reserved(), 4))

    def test_a_cancellation_is_remembered_after_the_compensation(self):
        steps = [(0, m.Placed(30, 2), m.Paid(2), 30), (0, m.Cancelled(), m.Refunded(), 0)]
        check(Payments(), "balance", *steps, *[(0, m.Placed(30, 2), None, 0)] * 2)
        steps = [(0, m.Paid(2), m.Reserved(), 3), (0, m.Cancelled(), m.Released(), 5)]
        check(Inventory(5), "stock", *steps, *[(0, m.Paid(2), None, 5)] * 2)

    def test_an_order_is_decided_once_and_shipped_when_confirmed(self):
        causes = [m.Reserved(), m.Declined(), m.OutOfStock(), m.CancelRequested()]
        for first, second in product(causes, repeat=2):
            decision = m.Confirmed() if first == m.Reserved() else m.Cancelled()
            steps = [(257, first, decision), (0, m.Reserved(), m.Confirmed()), (257, second, None)]
            check(Orders(), None, *steps)
        steps = [(7, m.Confirmed(), m.Shipped(), [7]), (3, m.Confirmed(), m.Shipped(), [7, 3])]
        check(Shipping(), "parcels", *steps)

    def test_other_events_are_ignored(self):
        for event in EVENTS:
            if not isinstance(event, (m.Placed, m.Tipped, m.Cancelled)):
                steps = [
                    (1, event, None, 0),
                    (1, m.Placed(9, 1), m.Paid(1), 9),
                    (1, event, None, 9),
                ]
                check(Payments(), "balance", *steps, (1, m.Cancelled(), m.Refunded(), 0))
            if not isinstance(event, (m.Paid, m.Cancelled)):
                steps = [(1, event, None, 5), (1, m.Paid(1), m.Reserved(), 4), (1, event, None, 4)]
                check(Inventory(5), "stock", *steps, (1, m.Cancelled(), m.Released(), 5))
            if not isinstance(event, (m.Reserved, m.Declined, m.OutOfStock, m.CancelRequested)):
                check(Orders(), None, (1, event, None), (1, m.Declined(), m.Cancelled()))
            if not isinstance(event, m.Confirmed):
                check(Shipping(), "parcels", (1, event, None, []))

    def test_services_match_the_model_on_random_events(self):
        events = [m.Placed(10_000, 500), m.Paid(500), m.Cancelled()]
        for rng, size in cases(30, 24):
            # `consume` filters out duplicates, so each call appears once.
            calls = dict.fromkeys(random_calls(rng, size, ("handle", [0, *LARGE_IDS], events)))
            check_calls("Payments()", Payments(), Model(m.Placed), calls, ["balance"])
            check_calls("Inventory(1000)", Inventory(1_000), Model(m.Paid), calls, ["stock"])

    def test_an_outgoing_message_names_its_cause(self):
        db, message = Database(Inventory(5)), m.Message(7, m.Paid(2), correlation=90, causation=3)
        consume(4, message, db)
        expect(
            f"the outbox after consume(4, {message})",
            db.outbox,
            [m.Message(7, m.Reserved(), 90, 4)],
        )
        expect("the stored stock and IDs", (db.service.stock, db.processed), (3, {4}))
        for message_id, correlation in [(0, 90), (4, 0)]:
            db, message = Database(Inventory(5)), m.Message(7, m.Paid(2), correlation, 3)
            consume(message_id, message, db)
            wanted = [m.Message(7, m.Reserved(), correlation, message_id)]
            expect(f"the outbox after consume({message_id}, {message})", db.outbox, wanted)

    def test_duplicates_are_detected_by_message_id(self):
        db, ids = Database(Payments(), range(100, 3_000)), [8, 8, 0, 9, 8, 0, 100, LARGE_IDS[0]]
        for message_id in ids:
            consume(fresh(message_id), m.Message(7, m.Tipped(5), 90), db)
        what = f"the IDs 100 to 2,999 are processed, and tips of 5 arrive with the IDs {ids}"
        expect(f"{what}: the balance and the outbox", (db.service.balance, db.outbox), (15, []))
        expect(f"{what}: the number of stored IDs", len(db.processed), 2_903)

    def test_a_crash_neither_loses_nor_duplicates_anything(self):
        for crash in ("before", "after"):
            db, message = Database(Payments()), m.Message(7, m.Placed(30, 2), 90)
            db.crash = crash
            with self.assertRaises(m.Crash, msg="consume must let the exception propagate"):
                consume(1, message, db)
            consume(1, message, db)
            what = f"a crash {crash} the commit of Placed(30, 2), and a redelivery"
            state = db.service.balance, [outgoing.event for outgoing in db.outbox]
            expect(f"{what}: the balance and the published events", state, (30, [m.Paid(2)]))

    def test_the_state_is_consistent_once_the_bus_is_idle(self):
        for rng, size in cases(12, 4):
            orders = {n: m.Placed(rng.choice([30, 70, 10_001]), n) for n in range(1, size + 1)}
            log = [m.Message(n, event, n) for n, event in orders.items()]
            log += [m.Message(n, m.CancelRequested(), n) for n in orders if rng.random() < 0.4]
            dbs = [
                Database(service) for service in (Payments(), Inventory(6), Orders(), Shipping())
            ]
            pending = list(product(range(len(log)), dbs))
            while pending and len(log) < 200:
                index = rng.randrange(len(pending))
                message_id, db = pending[index]
                db.crash = rng.choice([None] * 8 + ["before", "after"])
                with suppress(m.Crash):
                    consume(message_id, log[message_id], db)
                    if rng.random() < 0.8:  # Otherwise, the acknowledgment is lost.
                        del pending[index]
                pending += product(range(len(log), len(log) + len(db.outbox)), dbs)
                log, db.outbox = log + db.outbox, []
            what = f"the orders {orders}, a stock of 6, and random faults"
            ends = [x for x in log if isinstance(x.event, (m.Shipped, m.Cancelled))]
            counts = Counter(x.order for x in ends)
            expect(
                f"{what}: Shipped or Cancelled per order", [counts[n] for n in orders], [1] * size
            )
            shipped = sorted(x.order for x in ends if x.event == m.Shipped())
            state = dbs[0].service.balance, dbs[1].service.stock, sorted(dbs[3].service.parcels)
            wanted = sum(orders[n].cents for n in shipped), 6 - sum(shipped), shipped
            expect(f"{what}: the balance, stock and parcels", state, wanted)


def check(service, attribute, *steps):
    """Each step has an order, an event, the event to publish and the attribute's new value."""
    what = type(service).__name__
    for order, event, published, *value in steps:
        what += f"\nhandle({order}, {event})"
        expect(what, service.handle(fresh(order), fresh(event)), published)
        if attribute:
            expect(f"{what}\n{attribute}", getattr(service, attribute), *value)


class Database:
    def __init__(self, service, processed=()):
        self.service, self.processed, self.outbox = service, set(processed), []
        self.crash = None  # Whether the next commit crashes "before" or "after" it takes effect.

    def load(self):
        return deepcopy(self.service), set(self.processed)

    def commit(self, service, processed, outgoing):
        crash, self.crash = self.crash, None
        if crash != "before":
            self.service, self.processed = deepcopy(service), set(processed)
            self.outbox += [] if outgoing is None else [outgoing]
        if crash:
            raise m.Crash


class Model:
    """Models `Payments` if `trigger` is `Placed`, and `Inventory(1_000)` if it is `Paid`."""

    def __init__(self, trigger):
        self.trigger, self.balance, self.stock = trigger, 0, 1_000
        self.taken, self.canceled = {}, set()

    def handle(self, order, event):
        is_payment, result = self.trigger is m.Placed, None
        if isinstance(event, m.Cancelled):
            self.canceled.add(order)
            if self.taken.pop(order, None):
                result = m.Refunded() if is_payment else m.Released()
        elif isinstance(event, self.trigger) and order not in self.canceled:
            if is_payment:
                self.taken[order], result = event.cents, m.Paid(event.quantity)
            elif event.quantity <= self.stock:
                self.taken[order], result = event.quantity, m.Reserved()
            else:
                result = m.OutOfStock()
        self.balance = sum(self.taken.values())
        self.stock = 1_000 - self.balance
        return result
