from itertools import combinations_with_replacement, product
from random import Random

from practice import (
    Rejected,
    TestCase,
    TopLevel,
    Valid,
    counted_comparisons,
    forbidding,
    without_recursion,
)

without_library = forbidding("sorted", "sort", "heapq", "_heapq")

merge = TopLevel(__file__, "merge").check
merge_sort = TopLevel(__file__, "merge_sort").check

RUNS = [list(run) for n in range(4) for run in combinations_with_replacement(range(3), n)]
LISTS = [list(xs) for n in range(6) for xs in product(range(3), repeat=n)]


class Tests(TestCase):
    def test_merges_two_sorted_lists(self):
        merge([1, 4, 6], [2, 4, 9], expected=[1, 2, 4, 4, 6, 9])
        merge(["b"], ["a", "c"], expected=["a", "b", "c"])
        for left, right in product(RUNS, RUNS):
            merge(left, right, expected=sorted(left + right))

    def test_merge_takes_equal_elements_from_the_left_first(self):
        for left, right in product(RUNS, RUNS):
            left, right = tagged(left), tagged(right, "xyz")
            merge(left, right, expected=exactly(sorted(left + right)))

    def test_merge_makes_one_comparison_per_element(self):
        evens, odds = list(range(0, 100, 2)), list(range(1, 100, 2))
        for left, right in [(evens, odds), (evens, evens), (odds, [-1] * 50), ([-1] * 50, odds)]:
            expected = sorted(left + right)
            check("merge", counted_comparisons(left, 100), right, expected=expected, view=integers)

    def test_merge_does_not_use_recursion(self):
        values = list(range(1_200))
        check("merge", values[::2], values[1::2], expected=values, call=without_recursion)

    def test_sorts(self):
        merge_sort([5, 2, 8, 1], expected=[1, 2, 5, 8])
        merge_sort(["pear", "fig", "plum"], expected=["fig", "pear", "plum"])
        for xs in LISTS:
            merge_sort(xs, expected=sorted(xs))

    def test_sort_is_stable(self):
        for xs in map(tagged, LISTS):
            merge_sort(xs, expected=exactly(sorted(xs)))

    def test_sort_makes_n_log_n_comparisons(self):
        rising, shuffled = list(range(500)), Random(1).sample(range(500), 500)
        for xs in (rising, rising[::-1], shuffled, [7] * 500, [x % 3 for x in shuffled]):
            check("merge_sort", counted_comparisons(xs, 4500), expected=sorted(xs), view=integers)

    def test_does_not_change_the_arguments(self):
        check("merge", [1, 4], [2, 3], expected=[1, 2, 3, 4], call=leaving_arguments)
        for xs in ([3, 1, 2], [1], []):
            check("merge_sort", xs, expected=sorted(xs), call=leaving_arguments)

    def test_does_not_use_a_library_sort(self):
        check("merge", [1, 4], [2, 3], expected=[1, 2, 3, 4], call=without_library)
        check("merge_sort", [5, 2, 8, 1], expected=[1, 2, 5, 8], call=without_library)


class Tagged(int):
    """An integer with a letter that comparisons ignore."""

    def __repr__(self):
        return f"{int(self)}{self.letter}"


def tagged(values, letters="abcde"):
    items = list(map(Tagged, values))
    for item, letter in zip(items, letters):
        item.letter = letter
    return items


def exactly(expected):
    return Valid(repr(expected), lambda actual: repr(actual) == repr(expected))


def integers(result):
    return list(map(int, result)) if isinstance(result, list) else result


def leaving_arguments(function, *lists):
    before = [xs.copy() for xs in lists]
    result = function(*lists)
    if list(lists) != before:
        raise Rejected("changed its argument")
    if len(lists) == 1 and result is lists[0]:
        raise Rejected("returned its argument instead of a new list")
    return result


def check(name, *args, expected, **options):
    TopLevel(__file__, name, **options).check(*args, expected=expected, seconds=1)
