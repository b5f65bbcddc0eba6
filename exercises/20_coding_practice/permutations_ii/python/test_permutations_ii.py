from itertools import permutations

from practice import Problem, TestCase, any_order, cases

check = Problem(__file__, "permuteUnique").check


class Tests(TestCase):
    def test_distinct_values(self):
        check([0], expected=[[0]])
        check([10, -10], expected=any_order([[-10, 10], [10, -10]]))

    def test_lists_each_permutation_once(self):
        check([5, 5], expected=[[5, 5]])
        check([8, 3, 8], expected=any_order([[3, 8, 8], [8, 3, 8], [8, 8, 3]]))

    def test_matches_brute_force_on_random_lists(self):
        for rng, size in cases(100, 6):
            nums = rng.choices([-1, 0, 1, 10], k=size)
            check(nums, expected=any_order([list(p) for p in sorted(set(permutations(nums)))]))

    def test_many_duplicates_are_fast_enough(self):
        rows = [[(i == a) + 2 * (i == b) for i in range(10)] for a, b in permutations(range(10), 2)]
        check([0, 0, 2, 0, 0, 0, 1, 0, 0, 0], expected=any_order(rows), seconds=0.1)
