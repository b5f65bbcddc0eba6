from itertools import combinations

from practice import Problem, TestCase, any_order, cases

check = Problem(__file__, "subsetsWithDup").check


def brute_force(nums):
    subsets = {s for size in range(len(nums) + 1) for s in combinations(sorted(nums), size)}
    return [list(subset) for subset in sorted(subsets)]


class Tests(TestCase):
    def test_includes_the_empty_subset(self):
        check([0], expected=any_order([[], [0]]))

    def test_lists_each_subset_once(self):
        subsets = [[], [4], [4, 7], [4, 7, 7], [7], [7, 7]]
        check([7, 4, 7], expected=any_order(subsets, nested=True))

    def test_matches_brute_force_on_random_lists(self):
        for rng, size in cases(100, 10):
            nums = rng.choices([-10, -1, 0, 1, 2, 10], k=size)
            check(nums, expected=any_order(brute_force(nums), nested=True))

    def test_most_subsets(self):
        check(range(-5, 5), expected=any_order(brute_force(range(-5, 5)), nested=True), seconds=1)

    def test_many_duplicates_are_fast_enough(self):
        subsets = [[1] * ones + [2] * twos for ones in range(13) for twos in range(13)]
        check([2, 1] * 12, expected=any_order(subsets, nested=True))
