import gc
import random
import sys

from latency_histogram import Histogram

from practice import Rejected, TestCase, cases, expect, mismatch, show

POINTS = (0, 1, 250, 500, 501, 900, 990, 999, 1000)


class Tests(TestCase):
    def test_small_values_are_exact(self):
        for values in ([], [0], [7], [30, 10, 20], [5, 0, 5, 99, 5]):
            check(recorded(values), values)

    def test_the_rank_has_no_rounding_error(self):
        check(recorded(range(100)), range(100), points=range(0, 1001, 5))

    def test_the_error_is_within_one_percent_at_every_scale(self):
        values = [2**power + offset for power in range(7, 40) for offset in (-1, 0, 1)]
        for value in [*range(99, 300, 5), 5_000, *values]:
            check(recorded([value, 2**40]), [value, 2**40], points=[500])

    def test_no_result_exceeds_the_largest_value(self):
        for values in ([5_000], [1_000_001, 1_000_000, 3], [2**40]):
            check(recorded(values), values)

    def test_queries_and_new_values_can_alternate(self):
        for rng, size in cases(12, 100):
            histogram, values = Histogram(), []
            for _ in range(3):
                for value in latencies(rng, size):
                    histogram.record(value)
                    values.append(value)
                check(histogram, values)

    def test_merging_equals_recording_everything(self):
        pairs = [([], []), ([], [5_000]), ([5_000], []), ([1, 1, 2], [1, 3, 3]), ([5_000], [5_001])]
        for left, right in pairs + [
            (latencies(rng, n), latencies(rng, n)) for rng, n in cases(8, 20)
        ]:
            a, b, both = recorded(left), recorded(right), recorded(left + right)
            a.percentile(500)
            a.merge(b)
            what = f"merging {show(right)} into {show(left)}"
            for point in POINTS:
                expect(
                    f"percentile({point}) after {what}", a.percentile(point), both.percentile(point)
                )
            a.record(4)
            b.record(9)
            check(a, [*left, *right, 4], f"{what}, and recording 4 in the result")
            check(b, [*right, 9], f"{what}, and recording 9 in the source")

    def test_correction_backfills_the_missed_requests(self):
        for interval, values in (
            (10, [35, 25, 15]),
            (10, [30, 20, 10]),
            (10, [19]),
            (10, [3]),
            (10, [0]),
            (0, [35]),
            (1, [2, 1]),
        ):
            histogram = Histogram()
            histogram.record_corrected(values[0], interval)
            check(histogram, values, f"record_corrected({values[0]}, {interval})")

    def test_correction_reveals_a_stall(self):
        histogram = recorded([1] * 10_000)
        histogram.record_corrected(100_000, 10)
        check(
            histogram,
            [1] * 10_000 + list(range(10, 100_001, 10)),
            "10,000 values of 1 and record_corrected(100000, 10)",
        )

    def test_memory_stops_growing(self):
        rng = random.Random(1)
        if footprint(recorded(latencies(rng, 60_000))) > 2 << 20:
            self.fail(
                mismatch("the memory for 60,000 values of all sizes", "at most 2 MiB", "more")
            )
        values = rng.sample(range(2**30, 2**30 + 2**26), 20_000)
        histogram = recorded(values[:2_000])
        limit = footprint(histogram) + 16_384
        expect(
            "18,000 more values in the same range take more memory",
            footprint(recorded(values)) > limit,
            False,
        )
        for start in range(2_000, 20_000, 300):
            histogram.merge(recorded(values[start : start + 300]))
        expect(
            "60 merges of values in the same range take more memory",
            footprint(histogram) > limit,
            False,
        )


def recorded(values):
    histogram = Histogram()
    for value in values:
        histogram.record(value)
    return histogram


def check(histogram, values, what=None, points=POINTS):
    what, ordered = what or f"recording {show(values)}", sorted(values)
    expect(f"count() after {what}", histogram.count(), len(values))
    for point in points:
        call, actual = f"percentile({point}) after {what}", histogram.percentile(point)
        if not values:
            expect(call, actual, None)
            continue
        low = ordered[max(0, (len(values) * point - 1) // 1000)]
        high = min(low + low // 100, ordered[-1])
        if not isinstance(actual, int) or not low <= actual <= high:
            wanted = low if low == high else f"{low} to {high}"
            raise Rejected(mismatch(call, wanted, actual))


def latencies(rng, count):
    return [rng.getrandbits(rng.randint(1, 40)) for _ in range(count)]


def footprint(root):
    """Returns the size in bytes of an object and the data that it refers to."""
    sizes, pending = {}, [root]
    for item in pending:
        if id(item) not in sizes and not callable(item):
            sizes[id(item)] = sys.getsizeof(item)
            pending += gc.get_referents(item)
    return sum(sizes.values())
