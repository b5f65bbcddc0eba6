from itertools import product

from my_orders_page import Event, Line, OrdersPage, Status

from practice import TestCase, expect, fresh


def life_of(order, cents):
    return [
        Event(order, Status.PLACED, cents),
        Event(order, Status.PAID),
        Event(order, Status.SENT),
    ]


PLACED, PAID, SENT = life_of(8, 20)


def check(*events):
    page, received = OrdersPage(), []
    expect("orders() of a new page", page.orders(), [])
    for event in events:
        page.apply(fresh(event))
        received.append(event)
        expected = []
        for order in sorted({it.order for it in received}):
            life = sorted((it for it in received if it.order == order), key=lambda it: it.status)
            expected.append(Line(order, life[-1].status, life[0].cents))
        expect(f"orders() after {received}", page.orders(), expected)


class Tests(TestCase):
    def test_events_in_order(self):
        check(PLACED, PAID, SENT)

    def test_lines_are_sorted_by_order_number(self):
        check(*(Event(order, Status.PLACED, 5) for order in (9, 100, 0, 10)))

    def test_a_late_event_supplies_the_price_but_not_the_status(self):
        check(PAID, PLACED)
        check(SENT, PAID, PLACED)

    def test_duplicates_change_nothing(self):
        check(PLACED, PLACED, PAID, PAID, SENT, PLACED, PAID, SENT)

    def test_an_order_can_be_free(self):
        check(*life_of(8, 0))

    def test_every_sequence_of_four_events(self):
        for events in product(life_of(999, 30) + life_of(1000, 0), repeat=4):
            check(*events)
