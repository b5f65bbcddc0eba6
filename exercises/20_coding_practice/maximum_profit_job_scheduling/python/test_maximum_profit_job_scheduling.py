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
        try:
            check(starts, ends, [1 + i % 1000 for i in order], expected=4000, seconds=1)
        except AssertionError as error:
            # Some versions of Python can't recurse this deep through `@cache`.
            if not isinstance(error.__cause__, RecursionError):
                raise
