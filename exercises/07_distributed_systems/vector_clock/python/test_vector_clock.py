from itertools import product

from vector_clock import Causality, VectorClock, maximal

from practice import TestCase, cases, fresh, mismatch

SMALL = [
    {node: count for node, count in zip("abc", counts) if count is not None}
    for counts in product([None, 0, 1, 3], repeat=3)
]
SMALL += [{"b": 1, "a": 3}, {"eu-1": 999, "a": 10}, {"a": 9, "eu-1": 1000}]
SMALL += [{"eu-10": 1000}, {"eu-1": 1000, "EU-1": 2**53}, {"eu-1": 1000, "EU-1": 2**53 + 1}]


class Tests(TestCase):
    def test_increment_changes_one_counter(self):
        for a, node in product(SMALL, ["a", "c", "eu-1"]):
            ours = clock(a)
            ours.increment(fresh(node))
            expected = nonzero(incremented(a, node))
            same(f"the counters after {a}.increment({node!r})", expected, nonzero(ours.counters))

    def test_merge_keeps_the_larger_counters(self):
        for a, b in product(SMALL[::3], SMALL):
            check_update("merge", a, b, merged(a, b))

    def test_receive_merges_and_then_increments(self):
        for a, b in product(SMALL[::3], SMALL):
            check_update("receive", a, b, incremented(merged(a, b), "b"), "b")
        check_update("receive", {"eu-1": 5}, {"eu-1": 999}, {"eu-1": 1000}, fresh("eu-1"))

    def test_compare_distinguishes_the_four_cases(self):
        orders = [[Causality.CONCURRENT, Causality.BEFORE], [Causality.AFTER, Causality.EQUAL]]
        for a, b in product(SMALL, repeat=2):
            ours, theirs = clock(a), clock(b)
            same(f"{a}.compare({b})", orders[covers(a, b)][covers(b, a)], ours.compare(theirs))
            after = [dict(sorted(each.counters.items())) for each in (ours, theirs)]
            same(f"the clocks after {a}.compare({b})", [a, b], after)

    def test_maximal_drops_superseded_versions(self):
        check_maximal([])
        check_maximal([{"a": 2}, {"a": 2, "b": 1}, {"a": 3}])
        check_maximal([{"a": 1}, {"b": 1}, {"c": 1}, {"a": 1, "b": 1}])

    def test_maximal_keeps_the_first_of_equal_versions(self):
        check_maximal([{"a": 1}, {"b": 1}, {"a": 1}])
        check_maximal([{"a": 1, "b": 0}, {"a": 1}])
        check_maximal([{"eu-1": 1000}, {"eu-10": 1000}, {"eu-1": 1000}])

    def test_maximal_ignores_the_values(self):
        clocks = [{"a": 1}, {"b": 1}, {"c": 1}, {"a": 2}]
        check_maximal(clocks, [["tea"], ["milk"], ["milk"], ["milk"]])
        check_maximal(clocks, ["tea", 0, "", None])

    def test_maximal_matches_the_model_on_random_lists(self):
        for rng, size in cases(300, 8):
            check_maximal(rng.choices(SMALL, k=size))

    def test_before_means_happened_before(self):
        for rng, size in cases(40, 20):
            clocks = {node: VectorClock() for node in "abcd"}
            known = {node: set() for node in "abcd"}
            events, log = [], []
            for i in range(size):
                node = rng.choice("abcd")
                if events and rng.random() < 0.5:
                    sent = rng.randrange(i)
                    clocks[node].receive(node, events[sent][0])
                    known[node] |= events[sent][1]
                    log.append(f"{i}: {node} receives from event {sent}")
                else:
                    clocks[node].increment(node)
                    log.append(f"{i}: {node} increments")
                known[node].add(i)
                events.append((clock(clocks[node].counters), set(known[node])))
                for j, (earlier, _) in enumerate(events[:i]):
                    expected = Causality.BEFORE if j in known[node] else Causality.CONCURRENT
                    what = f"{', '.join(log)}\nevent {j} compared with event {i}"
                    same(what, expected, earlier.compare(clocks[node]))


def clock(counters):
    return VectorClock(fresh(counters))


def nonzero(counters):
    return {node: count for node, count in sorted(counters.items()) if count}


def merged(a, b):
    return {node: max(a.get(node, 0), b.get(node, 0)) for node in {**a, **b}}


def incremented(a, node):
    return {**a, node: a.get(node, 0) + 1}


def covers(a, b):
    return all(a.get(node, 0) >= count for node, count in b.items())


def same(what, expected, actual):
    if expected != actual:
        raise AssertionError(mismatch(what, expected, actual))


def check_update(method, a, b, expected, *node):
    ours, theirs = clock(a), clock(b)
    getattr(ours, method)(*node, theirs)
    call = f"{a}.{method}({', '.join(map(repr, [*node, b]))})"
    same(f"the counters after {call}", nonzero(expected), nonzero(ours.counters))
    same(f"the clocks share a dictionary after {call}", False, ours.counters is theirs.counters)
    ours.increment("a")
    same(f"the argument after {call} and increment('a')", b, theirs.counters)


def check_maximal(clocks, values=None):
    values = values or [f"v{(i * 5 + 3) % 11}" for i in range(len(clocks))]
    versions = [(clock(counters), value) for counters, value in zip(clocks, values)]
    before = [(nonzero(counters), value) for counters, value in zip(clocks, values)]
    expected = [
        before[i]
        for i, a in enumerate(clocks)
        if not any(covers(b, a) and (j < i or not covers(a, b)) for j, b in enumerate(clocks))
    ]
    call = f"maximal({list(zip(clocks, values))})"
    same(call, expected, [(nonzero(c.counters), value) for c, value in maximal(versions)])
    after = [(c.counters, value) for c, value in versions]
    same(f"the list after {call}", list(zip(clocks, values)), after)
