from itertools import combinations

from practice import Problem, TestCase, any_order, cases

check = Problem(__file__, "threeSum").check


def check_triplets(nums, triplets, **options):
    check(nums, expected=any_order(triplets, nested=True), **options)


class Tests(TestCase):
    def test_finds_all_triplets(self):
        check_triplets([2, -1, 0, -1, -2], [[-2, 0, 2], [-1, -1, 2]])

    def test_uses_each_index_once(self):
        check_triplets([-2, 1, 4], [])
        check_triplets([0, 0, 1], [])

    def test_reports_each_triplet_once(self):
        check_triplets([0, 0, 0, 0], [[0, 0, 0]])
        check_triplets([-2, 0, 0, 2, 2], [[-2, 0, 2]])

    def test_matches_brute_force_on_random_lists(self):
        for rng, size in cases(300, 12, min_size=3):
            nums = rng.choices(range(-6, 7), k=size)
            triplets = {t for t in combinations(sorted(nums), 3) if sum(t) == 0}
            check_triplets(nums, sorted(map(list, triplets)))

    def test_large_lists_are_fast_enough(self):
        odd = list(range(-1_099, 1_100, 2))
        check_triplets(odd + [0], [[-a, 0, a] for a in odd if a > 0], seconds=2)
        nums = list(range(-170, 171))
        triplets = [[a, b, -a - b] for a, b in combinations(nums, 2) if b < -a - b <= 170]
        check_triplets(nums, triplets, seconds=1)
        check_triplets([-100_000, 0, 100_000] * 330, [[-100_000, 0, 100_000], [0, 0, 0]], seconds=2)
