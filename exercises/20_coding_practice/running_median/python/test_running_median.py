from statistics import median

from practice import LOG_N_PER_CALL, Design, Problem, TestCase, cases, grows


class Model(list):
    def addNum(self, num):
        self.append(num)

    def findMedian(self):
        return median(self)


def add_all(find_median, nums):
    """Adds the values, and reads the median after each one."""
    for num in nums:
        find_median.__self__.addNum(num)
        yield find_median()


check = Design(__file__, "MedianFinder", Model).check
stream = Problem(__file__, "findMedian", class_name="MedianFinder", call=add_all)


def check_stream(nums: range, expected: list[float]) -> None:
    """Checks the median after each value. A failure shows the calls that `add_all` makes."""
    scenario = f"addNum(n), then findMedian(), for each n in {nums[0]}, {nums[1]}, ..., {nums[-1]}"
    stream.check(nums, expected=expected, scenario=scenario)


class Tests(TestCase):
    def test_odd_number_of_values(self):
        check(
            [],
            [
                ("addNum", 6),
                ("findMedian",),
                ("addNum", 1),
                ("addNum", 9),
                ("findMedian",),
            ],
        )

    def test_even_number_of_values(self):
        check([], [("addNum", -6), ("addNum", 1), ("findMedian",), ("findMedian",)])

    def test_matches_sorting_on_random_streams(self):
        for rng, size in cases(200, 20):
            steps = []
            for num in rng.choices(range(-9, 10), k=size):
                steps += [("addNum", num)] + [("findMedian",)] * rng.randint(0, 1)
            check([], steps + [("findMedian",)])

    def test_extreme_values(self):
        steps = [
            ("addNum", 100_000),
            ("findMedian",),
            ("addNum", -100_000),
            ("findMedian",),
        ]
        check([], steps + [("addNum", -100_000), ("findMedian",)])

    @grows(LOG_N_PER_CALL, 256, 32_000, "values")
    def test_long_stream_is_fast_enough(self, rng, size):
        check_stream(range(size), expected=[i / 2 for i in range(size)])

    # Rule 3 accepts `insort`, whose time only starts to grow on longer streams than these.
    @grows(LOG_N_PER_CALL, 64, 8_000, "values")
    def test_long_descending_stream(self, rng, size):
        start = size // 2
        check_stream(range(start, start - size, -1), expected=[start - i / 2 for i in range(size)])
