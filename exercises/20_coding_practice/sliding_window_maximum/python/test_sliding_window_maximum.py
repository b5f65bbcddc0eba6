from practice import Problem, TestCase, cases

check = Problem(__file__, "maxSlidingWindow").check


class Tests(TestCase):
    def test_returns_the_maximum_of_each_window(self):
        check([8, 3, 5, 4, 1, 6], 3, expected=[8, 5, 5, 6])

    def test_smallest_and_largest_windows(self):
        check([-1, -3, -2], 1, expected=[-1, -3, -2])
        check([-1, -3, -2], 3, expected=[-1])
        check([-10_000, -10_000, 10_000], 2, expected=[-10_000, 10_000])

    def test_maximum_may_repeat(self):
        check([5, 5, 1, 1], 2, expected=[5, 5, 1])

    def test_matches_brute_force_on_random_lists(self):
        for rng, size in cases(300, 14):
            nums, k = rng.choices(range(-4, 5), k=size), rng.randint(1, size)
            check(nums, k, expected=[max(nums[i : i + k]) for i in range(size - k + 1)])

    def test_large_window_is_fast_enough(self):
        nums = [10_000 - i // 3 for i in range(60_000)]
        check(nums, 30_000, expected=nums[:30_001], seconds=1)
        check(nums[::-1], 30_000, expected=nums[30_000::-1], seconds=1)
