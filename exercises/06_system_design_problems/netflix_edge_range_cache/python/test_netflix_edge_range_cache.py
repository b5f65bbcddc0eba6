import thread_scheduler  # This patches `threading`, so it has to come before the answer.

# isort: split
from functools import partial
from threading import Thread

import netflix_edge_range_cache
from edge_http import OriginError, RangeNotSatisfiable, Request, Response, parse_range
from netflix_edge_range_cache import Edge

from practice import Rejected, TestCase, cases, fresh, mismatch
from thread_scheduler import concurrently, pause, races, settle, uninterrupted

VERSIONS = {"v1": b"ABCDEFGHIJ", "v2": b"klmnopqrstuvw", "v3": b"0123456"}


def part(spec, path="/a", if_range=None):
    return Request(path, f"bytes={spec}", if_range)


def schedules(count):
    """Runs a test under `count` schedules, and adds the requests to the report of a failure."""

    def run(test):
        try:
            thread_scheduler.explore(test, netflix_edge_range_cache, count, polling=True)
        except Rejected as error:
            raise Rejected("\n".join([*World.latest.log, str(error)])) from None

    return lambda test: lambda self: run(partial(test, self))


class Tests(TestCase):
    @schedules(1)
    def test_responds_with_200_206_or_416(self):
        for spec in ["2-5", "4-7", "0-0", "-3", "8-99", "0-", "10-", "-0", "5-2"]:
            World().get(part(spec))
        World().get(Request("/a"))

    @schedules(1)
    def test_range_applies_only_when_if_range_matches(self):
        for if_range in ["v1", "v2", ""]:
            for request in [part("2-5"), part("10-"), Request("/a")]:
                World().get(Request("/a", request.range, if_range))

    @schedules(1)
    def test_fetches_only_missing_chunks(self):
        world = World()
        for spec, fetches in [("10-", []), ("2-5", [0, 4]), ("4-7", []), ("-3", [8])]:
            world.get(part(spec), fetches)
        world.get(part("4-7", "/b"), [4])
        for chunk_size in range(1, 12):  # Some of these divide the file's 10 bytes exactly.
            for request in [Request("/a"), part("0-"), part("0-99")]:
                World(chunk_size).get(request, list(range(0, 10, chunk_size)))

    @schedules(1)
    def test_evicts_the_least_recently_used_chunks(self):
        for rng, size in cases(40, 10):
            chunk_size = rng.randint(1, 4)
            capacity, cached = rng.randint(chunk_size, 12), {}
            world = World(chunk_size, capacity)
            for _ in range(size):
                first, fetches = rng.randrange(10), []
                request = part(
                    f"{first}-{first + rng.choice([0, 2, 9])}", rng.choice(["/a", "/a", "/a1"])
                )
                for start in model(request, "v1")[1]:
                    key = (request.path, start - start % chunk_size)
                    fetches += [] if cached.pop(key, None) else [key[1]]
                    cached[key] = min(chunk_size, 10 - key[1])
                    while sum(cached.values()) > capacity:
                        del cached[next(iter(cached))]
                world.get(request, fetches)

    @schedules(1)
    def test_failed_fetch_caches_and_evicts_nothing(self):
        world = World(4, 4, {2: "fail"})
        world.get(Request("/a"), [0, 4], Response(502))
        world.get(part("0-7"), [4])

    @schedules(1)
    def test_replaced_file_is_not_served_from_old_chunks(self):
        world = World()
        for world.etag in ["v1", "v2", "v3"]:
            world.log.append(f"the current version is {world.etag}")
            world.get(Request("/a"))
            world.get(part("2-5"), [])

    @schedules(1)
    def test_request_restarts_when_the_file_is_replaced_midway(self):
        flapping = {i: "v2" if i % 2 else "v3" for i in range(1, 13)}
        for events in [{1: "v2"}, {2: "v3"}, {2: "v2", 3: "v1"}, flapping]:
            for request in [Request("/a"), part("-7"), part("7-"), part("2-5", if_range="v1")]:
                World(events=events).get(request)

    @schedules(20)
    def test_concurrent_viewers_cause_one_fetch_per_chunk(self):
        world = World()
        world.view_together([Request("/a"), part("2-5"), part("4-")])
        world.expect("the offsets fetched:", sorted(start for _, start in world.fetches), [0, 4, 8])

    @schedules(10)
    def test_fetch_does_not_block_other_chunks(self):
        world = World()
        world.get(part("8-9"))
        world.log.append("the first chunk of /a doesn't arrive until the other requests finish")
        world.gate = lambda *chunk: chunk != ("/a", 0) or len(world.responses) >= 2
        world.view_together([part("0-3"), part("0-1"), part("4-7"), part("8-9")])

    @schedules(10)
    def test_fetch_does_not_block_other_files(self):
        world = World()
        world.log.append("the first chunk of /a doesn't arrive until the other request ends")
        world.gate = lambda *chunk: chunk != ("/a", 0) or len(world.responses) >= 1
        world.view_together([part("0-3"), part("0-3", "/b")])

    @schedules(20)
    def test_waiters_continue_after_a_failed_fetch(self):
        world = World(events={1: "fail", 2: "fail"})
        world.view_together([part("0-3")] * 4, failures=2)
        world.expect("the number of fetches:", len(world.fetches), 3)

    @schedules(8)
    def test_waiters_continue_when_their_chunk_is_evicted_or_replaced(self):
        for events in [{}, {1: "v2"}, {2: "v2"}, {3: "v2"}]:
            World(4, 4, events).view_together([part("0-7"), part("0-7"), part("4-9")])

    @schedules(1)
    def test_racing_misses_cause_one_fetch(self):
        for race in races():
            world = World()
            world.view_together([part("0-3")] * 2, race)
            world.expect("the number of fetches:", len(world.fetches), 1)

    @schedules(1)
    def test_racing_miss_outlives_a_failed_or_outdated_fetch(self):
        for event, failures in [("fail", 1), ("v2", 0)]:
            for race in races():
                World(events={1: event}).view_together([part("0-3")] * 2, race, failures)

    @schedules(1)
    def test_waiters_for_one_chunk_continue_while_another_is_slow(self):
        def in_turn(*views):
            for view in views:
                Thread(target=view).start()
                settle()
            arrived.add(4)
            pause(lambda: len(world.responses) == 2)
            arrived.add(0)
            pause(lambda: len(world.responses) == 4)
            return [world.responses[i] for i in range(4)]

        world, arrived = World(), set()
        world.log.append("chunk 0 doesn't arrive until both requests for chunk 1 have finished")
        world.gate = lambda path, start: start in arrived
        world.view_together([part("0-3")] * 2 + [part("4-7")] * 2, in_turn)

    @schedules(1)
    def test_hit_or_miss_races_with_an_eviction(self):
        for spec in ["0-1", "2-3"]:
            for race in races():
                world = World(2, 2)
                world.get(part("0-1"))
                world.view_together([part(spec), part("4-5")], race)
                world.events = dict.fromkeys(range(9), "fail")
                responses = [world.edge.handle(part(each)) for each in (spec, "4-5")]
                cached = 2 - responses.count(Response(502))
                world.expect("how many of these two chunks are cached afterward:", cached, 1)


def content(path, etag):
    return VERSIONS[etag] if path == "/a" else VERSIONS[etag][::-1]


def model(request, etag):
    """Returns the response, and the offsets of the bytes in it."""
    data = content(request.path, etag)
    try:
        part = parse_range(request.range if request.if_range in (None, etag) else None, len(data))
    except RangeNotSatisfiable:
        return Response(416, etag, f"bytes */{len(data)}"), []
    if part is None:
        return Response(200, etag, None, data), range(len(data))
    first, last = part
    header = f"bytes {first}-{last}/{len(data)}"
    return Response(206, etag, header, data[first : last + 1]), range(first, last + 1)


class World:
    """The origin. `events` maps a fetch's number to "fail", or to a new version of the files."""

    latest = None

    def __init__(self, chunk_size=4, capacity=99, events=()):
        self.etag, self.events, self.fetches, self.in_flight = "v1", dict(events), [], set()
        self.chunk_size, self.responses, self.gate = chunk_size, {}, lambda path, start: True
        self.log = [f"chunk_size={chunk_size}, capacity={capacity}, and /a is ABCDEFGHIJ (v1)"]
        for number, event in self.events.items():
            what = "fails" if event == "fail" else f"finds the files replaced with {event}"
            self.log.append(f"fetch number {number} {what}")
        World.latest = self
        self.edge = Edge(self, chunk_size, capacity)

    def head(self, path):
        pause()
        return fresh(self.etag), len(content(path, self.etag))

    def fetch(self, path, start, length):
        self.fetches.append((path, start))
        if len(self.fetches) > 200:
            self.fail("the origin has received more than 200 fetches")
        if (path, start) in self.in_flight and self.etag == "v1":
            self.fail("two threads are fetching the same chunk at the same time")
        if length > self.chunk_size:
            self.fail(f"a fetch asked for {length} bytes, which is more than one chunk")
        event = self.events.get(len(self.fetches))
        self.in_flight.add((path, start))
        pause(lambda: self.gate(path, start))
        self.in_flight.discard((path, start))
        if event == "fail":
            raise OriginError
        self.etag = event or self.etag
        return fresh(self.etag), content(path, self.etag)[start : start + length]

    def fail(self, message):
        raise Rejected(message)

    def expect(self, what, actual, expected):
        if actual != expected:
            self.fail(mismatch(what, expected, actual))

    def run(self, requests, together):
        """Handles the requests with `concurrently` or in a race, and returns the responses."""

        def view(i):
            self.responses[i] = self.edge.handle(fresh(requests[i]))
            return self.responses[i]

        self.responses.clear()
        return together(*(partial(view, i) for i in range(len(requests))))

    def get(self, request, fetches=None, expected=None):
        self.log.append(repr(request))
        before = len(self.fetches)
        actual = uninterrupted(self.edge.handle, fresh(request))
        self.expect("the response:", actual, expected or model(request, self.etag)[0])
        if fetches is not None:
            self.expect(
                "the offsets fetched:", [start for _, start in self.fetches[before:]], fetches
            )

    def view_together(self, requests, together=concurrently, failures=0):
        self.log += ["at the same time:", *(f"  {request}" for request in requests)]
        responses = self.run(requests, together)
        self.expect("the number of 502 responses:", responses.count(Response(502)), failures)
        for request, response in zip(requests, responses):
            if response != Response(502):
                etag = response.etag if response.etag in VERSIONS else self.etag
                self.expect("a response:", response, model(request, etag)[0])
