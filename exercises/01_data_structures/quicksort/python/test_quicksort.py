import sys
from functools import cmp_to_key, partial
from itertools import count, product
from random import Random

from practice import (
    Rejected,
    TestCase,
    TopLevel,
    Valid,
    cases,
    counted_comparisons,
    forbidding,
    with_memory_limit,
)

without_library = forbidding("sorted", "sort", "heapq", "_heapq")


def plain(xs):
    return [int(x) if isinstance(x, int) else x for x in xs]


def checked_partition(function, xs, start, end, pivot):
    before = plain(xs)
    result = function(xs, start, end, pivot)
    after, value = plain(xs), before[pivot]
    sides = [(x > value) - (x < value) for x in after[start:end]]
    if after[:start] != before[:start] or after[end:] != before[end:]:
        raise Rejected(f"changed the list outside the range: {after[:20]}")
    if sorted(after) != sorted(before) or sides != sorted(sides):
        raise Rejected(f"left {after[:20]}, which isn't the input partitioned around {value}")
    return Valid(repr(result), lambda expected: tuple(result) == expected)


def checker(**options):
    return TopLevel(__file__, "quicksort", in_place=True, view=plain, **options).check


quicksort, partition = checker(), TopLevel(__file__, "partition", call=checked_partition)

LISTS = [list(xs) for n in range(6) for xs in product(range(3), repeat=n)]
RISING, SHUFFLED = list(range(1000)), Random(1).sample(range(1000), 1000)
PATTERNS = [RISING, RISING[::-1], SHUFFLED, [7] * 1000, [x % 3 for x in SHUFFLED]]


class Tests(TestCase):
    def test_partitions_into_three_parts(self):
        check_partition([5, 9, 4, 5, 1, 7], 0, 6, 3)
        for xs in LISTS[:121]:
            for pivot in range(len(xs)):
                check_partition(xs, 0, len(xs), pivot)

    def test_partitions_only_the_range(self):
        for rng, size in cases(150, 12):
            start, end = sorted(rng.sample(range(size + 1), 2))
            check_partition(rng.choices(range(5), k=size), start, end, rng.randrange(start, end))

    def test_partition_makes_two_comparisons_per_element(self):
        for xs, pivot in product(PATTERNS, [0, 50, 99]):
            check_partition(xs[:100], 0, 100, pivot, limit=200)

    def test_sorts(self):
        for xs in [*LISTS, ["pear", "fig", "plum"]]:
            quicksort(xs, expected=sorted(xs))

    def test_common_inputs_take_n_log_n_comparisons(self):
        for xs in PATTERNS:
            quicksort(counted_comparisons(xs, 60_000), expected=sorted(xs), seconds=1)

    def test_works_in_place(self):
        xs = [2, 1, 0] * 2000
        checker(call=with_memory_limit(24))(xs, expected=sorted(xs), seconds=2)
        TopLevel(__file__, "partition", call=with_memory_limit(24)).check(
            xs, 0, 6000, 1, expected=[2000, 4000], seconds=2
        )

    def test_recursion_stays_shallow_with_bad_pivots(self):
        for sign in (1, -1):
            problem = TopLevel(__file__, "quicksort", call=partial(against_adversary, sign))
            problem.check(list(range(200)), expected="sorted", seconds=2)

    def test_does_not_use_a_library_sort(self):
        checker(call=without_library)([5, 2, 8, 1], expected=[1, 2, 5, 8])


def against_adversary(sign, function, xs):
    """Fixes an element's value as late as possible, and makes each likely pivot the smallest.

    A `sign` of -1 reverses the order, which makes each likely pivot the largest.
    """
    undecided, ranks, candidate = len(xs), count(), None
    values, caller = [undecided] * len(xs), sys._getframe()

    def compare(a, b):
        nonlocal candidate
        frame, depth = sys._getframe(1), 0
        while frame is not caller:
            frame, depth = frame.f_back, depth + 1
        if depth > 25:
            raise Rejected("with adversarial elements, the calls nested more than 25 deep")
        if values[a] == values[b] == undecided:
            values[a if a == candidate else b] = next(ranks)
        if undecided in (values[a], values[b]):
            candidate = a if values[a] == undecided else b
        return sign * (values[a] - values[b])

    items = list(map(cmp_to_key(compare), xs))
    function(items)
    order = [values[item.obj] for item in items]
    return "sorted" if order == sorted(values)[::sign] else "not sorted"


def check_partition(xs, start, end, pivot, limit=None):
    low = start + sum(x < xs[pivot] for x in xs[start:end])
    expected = low, low + xs[start:end].count(xs[pivot])
    partition.check(
        counted_comparisons(xs, limit) if limit else xs, start, end, pivot, expected=expected
    )
