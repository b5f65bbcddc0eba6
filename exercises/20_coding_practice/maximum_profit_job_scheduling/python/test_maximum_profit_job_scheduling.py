from practice import Problem, TestCase, cases

check = Problem(__file__, "jobScheduling").check


def brute_force(jobs, now=0):
    return max([0] + [pay + brute_force(jobs, end) for start, end, pay in jobs if start >= now])


class Tests(TestCase):
    def test_skips_overlapping_jobs(self):
        check([1], [2], [5], expected=5)
        check([1, 1, 4], [2, 9, 5], [3, 10, 3], expected=10)

    def test_job_may_start_when_another_ends(self):
        check([1, 2, 3], [3, 5, 7], [30, 60, 40], expected=70)

    def test_matches_brute_force_on_random_jobs(self):
        for rng, size in cases(300, 8):
            jobs = [(*sorted(rng.sample(range(1, 12), 2)), rng.randint(1, 20)) for _ in range(size)]
            check(*zip(*jobs), expected=brute_force(jobs))

    def test_many_jobs_are_fast_enough(self):
        order = [i * 7919 % 20_000 for i in range(20_000)]
        starts = [1 + 2000 * i for i in order]
        ends = [start + 10_000_000 for start in starts]
        check(starts, ends, [1 + i % 1000 for i in order], expected=4000, seconds=1)

    def test_largest_profit(self):
        ends = list(range(10**9, 10**9 - 20_000, -1))
        check([end - 1 for end in ends], ends, [10_000] * 20_000, expected=2 * 10**8, seconds=1)
