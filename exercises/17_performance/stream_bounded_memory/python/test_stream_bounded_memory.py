import io
import tracemalloc
from collections import deque

from stream_bounded_memory import BadLine, Summary, summarize

from practice import Rejected, TestCase, cases, expect


class Tests(TestCase):
    def test_the_summaries_stay_the_same(self):
        check(
            b"60,bo,5\n70,Al,5\n80,cy,9\n185,bo,1",
            [Summary(1, 19, ["cy", "al", "bo"]), Summary(3, 1, ["bo"])],
        )
        check("0, Straße ,1\n0,STRASSE,2\n".encode(), [Summary(0, 3, ["strasse"])])
        for rng, size in cases(100, 4, min_size=0):
            text, wanted = "", []
            for minute in sorted(rng.sample(range(-1, 6), size)):
                rows = [(rng.choice("abcdé"), rng.randint(-1, 3)) for _ in range(rng.randint(1, 7))]
                for user, cents in rows:
                    text += f"{60 * minute + rng.choice([0, 59])},{user},{cents}" + rng.choice(
                        ["\n", "\r\n"]
                    )
                sums = {
                    user: sum(cents for name, cents in rows if name == user)
                    for user, _ in sorted(rows)
                }
                wanted.append(
                    Summary(
                        minute, sum(sums.values()), sorted(sums, key=sums.get, reverse=True)[:3]
                    )
                )
            check(text.encode(), wanted)

    def test_reports_the_number_of_a_bad_line(self):
        for line in (b"", b"60,a", b"120,a,x", b"60,\xff,1", b"59,a,1"):
            check(b"60,a,1\n61,a,1\n" + line + b"\n62,a,1\n", ["raises BadLine(3)"])

    def test_the_line_limit_includes_the_terminator(self):
        for end in (b"\n", b"\r\n", b""):
            check(b"0,a," + (b"7" + end).rjust(196, b"0"), [Summary(0, 7, ["a"])])
            check(b"0,a," + (b"7" + end).rjust(197, b"0"), ["raises BadLine(1)"])

    def test_the_line_limit_counts_bytes_not_characters(self):
        name = "é" * 97
        check(f"0,{name},10\n".encode(), [Summary(0, 10, [name])])
        check(f"0,{name},100\n".encode(), ["raises BadLine(1)"])

    def test_yields_each_minute_as_soon_as_it_is_complete(self):
        data = b"000,a,1\n060,a,1\n061,a,1\n120,a,1\n121,a,1\n"
        pipe = Pipe(data, chunk=8)
        expect(
            f"the lines of {data!r} read before each summary",
            [pipe.source.tell() // 8 for _ in results(pipe)],
            [2, 4, 5],
        )
        check(b"0,a,1\n120,a,2\n60,a,3\n", [Summary(0, 1, ["a"]), "raises BadLine(3)"])

    def test_memory_does_not_grow_with_the_minutes(self):
        check_memory(
            "a stream of 6,000 minutes",
            (b"%d,a,1\n" % (60 * n) for n in range(6_000)),
            Summary(5_999, 1, ["a"]),
        )

    def test_memory_does_not_grow_within_a_minute(self):
        check_memory(
            "a minute with 12,000 payments",
            [b"0,ann,1000\n"] * 12_000,
            Summary(0, 12_000_000, ["ann"]),
        )

    def test_memory_does_not_grow_with_the_users(self):
        lines = (b"%d,user%d,1\n" % (12 * n, n) for n in range(6_001))
        check_memory(
            "a stream of 6,001 users, 5 per minute,", lines, Summary(1_200, 1, ["user6000"])
        )

    def test_a_huge_line_is_rejected_without_being_stored(self):
        check_memory("a line of 2 MB", [b"0,a,1\n", b"x" * 2_000_000], "raises BadLine(2)")


class Pipe(io.RawIOBase):
    """Returns at most `chunk` bytes for each read."""

    def __init__(self, data, chunk=4096):
        self.source, self.chunk = io.BytesIO(data), chunk

    def readable(self):
        return True

    def readinto(self, buffer):
        return self.source.readinto(memoryview(buffer)[: self.chunk])


def results(pipe):
    try:
        yield from summarize(io.BufferedReader(pipe, 8192))
    except BadLine as error:
        yield f"raises {error!r}"


def check(data, wanted):
    for chunk in (4096, 1, 7):
        expect(f"{data!r} in chunks of {chunk}", list(results(Pipe(data, chunk))), wanted)


def check_memory(what, lines, last):
    pipe = Pipe(b"".join(lines))
    tracemalloc.start()
    try:
        actual = deque(results(pipe), maxlen=1)
        peak = tracemalloc.get_traced_memory()[1]
    finally:
        tracemalloc.stop()
    if peak >= 384 * 1024:
        print(f"The peak was {peak // 1024:,} KiB.")
        raise Rejected(f"{what} took more than 384 KiB")
    expect(f"the last result for {what}", list(actual), [last])
