from random import Random

from practice import Problem, TestCase, any_order, cases

check = Problem(__file__, "merge").check


def brute_force(intervals):
    starts = {x for x, _ in intervals if not any(s < x <= e for s, e in intervals)}
    ends = {x for _, x in intervals if not any(s <= x < e for s, e in intervals)}
    return [list(pair) for pair in zip(sorted(starts), sorted(ends))]


class Tests(TestCase):
    def test_merges_only_intervals_with_a_common_point(self):
        check([[1, 2], [2, 3]], expected=[[1, 3]])
        check([[0, 0], [1, 2], [3, 4]], expected=any_order([[0, 0], [1, 2], [3, 4]]))

    def test_merges_nested_and_unsorted_intervals(self):
        check([[9, 12], [0, 5], [2, 3], [5, 7]], expected=any_order([[0, 7], [9, 12]]))
        check([[2, 3], [4, 5], [0, 10_000]], expected=[[0, 10_000]])

    def test_matches_brute_force_on_random_intervals(self):
        for rng, size in cases(250, 9):
            intervals = [[s, s + rng.randrange(6)] for s in rng.choices(range(20), k=size)]
            check(intervals, expected=any_order(brute_force(intervals)))

    def test_many_intervals_are_fast_enough(self):
        outages = [[start, start + 1] for start in range(0, 10_000, 2)]
        check(Random(1).sample(outages, 5_000) * 6, expected=any_order(outages), seconds=1)
        check([[i, 10_000 - i] for i in range(5_000)] * 6, expected=[[0, 10_000]], seconds=1)
