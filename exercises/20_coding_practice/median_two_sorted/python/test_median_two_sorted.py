from statistics import median

from practice import Problem, TestCase, cases, counted

check = Problem(__file__, "findMedianSortedArrays").check


class Tests(TestCase):
    def test_odd_number_of_values(self):
        check([1, 9], [6], expected=6)

    def test_even_number_of_values(self):
        check([1, 3, 9], [6], expected=4.5)
        check([-(10**6)], [10**6], expected=0)
        check([10**6], [10**6], expected=10**6)
        check([-(10**6)], [-(10**6)], expected=-(10**6))

    def test_either_list_may_be_empty(self):
        check([], [-2, 1], expected=-0.5)
        check([7], [], expected=7)

    def test_matches_sorting_on_random_lists(self):
        for rng, size in cases(400, 12):
            values, split = rng.choices(range(-8, 9), k=size), rng.randint(0, size)
            check(sorted(values[:split]), sorted(values[split:]), expected=median(values))

    def test_reads_few_elements(self):
        evens = list(range(0, 40_000, 2))
        short_lists = [[5], [50_000], [-1, 20_001, 50_000], []]
        for other in (range(1, 30_000, 2), range(50_000, 60_000), *short_lists):
            a, b = counted(evens, limit=300), counted(list(other), limit=300)
            expected = median([*evens, *other])
            check(a, b, expected=expected)
            check(b, a, expected=expected)
        check(counted([7] * 20_000, limit=300), counted([7] * 9_999, limit=300), expected=7)
