import thread_scheduler  # This patches `threading`, so it has to come before the answer.

# isort: split
import ast
import inspect
from functools import partial
from itertools import product
from threading import Lock, Thread

import futex_condvar
from futex_condvar import BoundedQueue, Closed, Condition

from practice import TestCase, expect
from thread_scheduler import check_atomic, concurrently, races, settle

CLOSED = "raises Closed"
FORBIDDEN = {
    "threading.Condition",
    "threading.Event",
    "threading.Semaphore",
    "threading.BoundedSemaphore",
    "queue.Queue",
    "queue.SimpleQueue",
}
schedules = partial(thread_scheduler.explored, futex_condvar)


def outcome(function, *args):
    try:
        return function(*args)
    except Closed:
        return CLOSED


def start(count, function, *args):
    """Makes a call on `count` threads, and returns a list that collects their outcomes."""
    outcomes = []
    for _ in range(count):
        Thread(target=lambda: outcomes.append(outcome(function, *args))).start()
    settle()
    return outcomes


def holding(mutex, *functions):
    with mutex:
        for function in functions:
            function()


def filled(capacity, items):
    queue = BoundedQueue(capacity)
    for item in items:
        queue.put(item)
    return queue


class Tests(TestCase):
    def test_uses_only_plain_locks(self):
        Condition(Lock())
        used = set()
        for node in ast.walk(ast.parse(inspect.getsource(futex_condvar))):
            if isinstance(node, ast.Attribute):
                used.add(ast.unparse(node))
            elif isinstance(node, ast.ImportFrom):
                used.update(f"{node.module}.{alias.name}" for alias in node.names)
        expect("the other primitives that your code uses", sorted(used & FORBIDDEN), [])

    @schedules(8)
    def test_notifications_wake_one_or_all_current_waiters(self):
        mutex = Lock()
        condition = Condition(mutex)
        for _ in range(2):
            holding(mutex, condition.notify_all, condition.notify)
            woken = start(6, holding, mutex, condition.wait)
            expect("the waiters woken by a notification from before they waited", len(woken), 0)
            for names, total in ((["notify"], 1), (["notify", "notify"], 3), (["notify_all"], 6)):
                before = len(woken)
                with mutex:
                    for name in names:
                        getattr(condition, name)()
                    settle()
                    expect(
                        "wait returns while another thread holds the mutex",
                        len(woken) > before,
                        False,
                    )
                settle()
                expect(
                    f"{6 - before} threads wait: those woken by {names}",
                    len(woken) - before,
                    total - before,
                )

    @schedules(1)
    def test_a_notification_just_before_the_sleep_is_not_lost(self):
        for name in ("notify", "notify_all"):
            for race in races():
                mutex = Lock()
                condition = Condition(mutex)
                mutex.acquire()
                race(condition.wait, partial(holding, mutex, getattr(condition, name)))

    @schedules(8)
    def test_a_later_waiter_cannot_steal_a_notification(self):
        mutex = Lock()
        condition = Condition(mutex)
        early = start(1, holding, mutex, condition.wait)
        late = start(1, holding, mutex, condition.notify, condition.wait)
        expect(
            "A waits, then B notifies and waits: whether A and B wake",
            (bool(early), bool(late)),
            (True, False),
        )
        holding(mutex, condition.notify)

    @schedules(1)
    def test_items_come_out_in_order(self):
        items = [3, None, 0, "a"]
        queue = filled(4, items)
        expect(f"get after putting {items}", [queue.get() for _ in items], items)

    @schedules(8)
    def test_each_item_or_free_slot_wakes_one_thread(self):
        wakeups, wait = [], Condition.wait
        Condition.wait = lambda self: wakeups.append(wait(self))
        try:
            empty, full = filled(2, ""), filled(2, "ab")
            gets, puts = start(3, empty.get), start(3, full.put, "c")
            for count, total in ((0, 0), (2, 2), (1, 3)):
                for _ in range(count):
                    empty.put("x")
                    full.get()
                settle()
                expect(f"3 gets on an empty queue: those done after {total} puts", len(gets), total)
                expect(f"3 puts on a full queue: those done after {total} gets", len(puts), total)
                expect("the number of times that Condition.wait returned", len(wakeups), 2 * total)
        finally:
            Condition.wait = wait

    @schedules(40)
    def test_competing_threads_deliver_each_item_once(self):
        queue = BoundedQueue(1)
        results = concurrently(
            *[partial(outcome, queue.get)] * 3, *[partial(queue.put, item) for item in "abc"]
        )
        expect("3 consumers get the items of 3 producers", set(results[:3]) == set("abc"), True)

    @schedules(16)
    def test_a_woken_thread_may_find_the_slot_or_item_gone(self):
        queue = filled(1, "a")
        first = start(1, queue.put, "b")
        second = start(1, lambda: (queue.get(), queue.put("c")))
        expect("2 producers race for 1 slot: the calls that finish", len(first + second), 1)
        queue.get()
        queue.get()
        first = start(1, queue.get)
        second = start(1, lambda: queue.put("d") or queue.get())
        expect("2 consumers race for 1 item: the calls that finish", len(first + second), 1)
        queue.put("e")

    @schedules(8)
    def test_close_wakes_everyone_and_keeps_the_items(self):
        empty, full = filled(2, ""), filled(2, "ab")
        gets, puts = start(3, empty.get), start(3, full.put, "c")
        empty.close()
        full.close()
        settle()
        expect("3 sleeping consumers after close", gets, [CLOSED] * 3)
        expect("3 sleeping producers after close", puts, [CLOSED] * 3)
        for queue in (empty, full):
            expect("put after close", outcome(queue.put, "d"), CLOSED)
        expect(
            "get after closing a queue with 2 items",
            [outcome(full.get) for _ in range(3)],
            ["a", "b", CLOSED],
        )

    @schedules(8)
    def test_close_before_a_woken_thread_runs(self):
        empty, full = filled(1, ""), filled(1, "a")
        gets, puts = start(1, empty.get), start(1, full.put, "b")
        empty.put("x")
        empty.close()
        full.close()
        full.get()
        settle()
        expect("a sleeping consumer after put('x') and close", gets, ["x"])
        expect("a sleeping producer after close and get", puts, [CLOSED])

    @schedules(1)
    def test_close_races_with_a_call_that_is_about_to_sleep(self):
        for items, order in product(["", "a"], [1, -1]):
            for race in races():
                queue = filled(1, items)
                call = partial(queue.put, "b") if items else queue.get
                result, _ = race(*[partial(outcome, call), queue.close][::order])[::order]
                expect("a blocking call races with close", result, CLOSED)

    @schedules(1)
    def test_put_and_get_race_as_one_is_about_to_sleep(self):
        for items, order in product(["", "a"], [1, -1]):
            for race in races():
                queue = filled(1, items)
                item, _ = race(*[queue.get, partial(queue.put, "b")][::order])[::order]
                expect(
                    f"get races with put('b') on the queue {list(items)}",
                    item,
                    items or "b",
                )

    @schedules(1)
    def test_close_races_with_calls_that_do_not_sleep(self):
        def drain(queue):
            queue.close()
            return f"4 gets after close give {[outcome(queue.get) for _ in range(4)]}"

        calls = {
            "calls get()": lambda it: outcome(it.get),
            "calls put('c')": lambda it: outcome(it.put, "c"),
            "calls close()": BoundedQueue.close,
        }
        check_atomic("with 2 of 4 slots in use", partial(filled, 4, "ab"), calls, drain)
        for race in races():
            queue = filled(1, "")
            put, got = race(partial(outcome, queue.put, "a"), partial(drain, queue))
            what = (
                "put('a') races with a thread that closes and empties the queue: it gets the item"
            )
            expect(what, "'a'" in got, put != CLOSED)
