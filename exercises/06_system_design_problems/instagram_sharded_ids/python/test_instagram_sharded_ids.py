from itertools import cycle, groupby

from instagram_sharded_ids import IdGenerator, SequenceExhausted, ShardMap, compose, split

from practice import LARGE_IDS, TestCase, cases, check_calls, fresh, mismatch, random_calls

RESTART = "restart"


class Tests(TestCase):
    def test_id_is_time_then_shard_then_sequence(self):
        for photo_id in [11637205501278089, 0, 2**64 - 1, *(1 << bit for bit in range(64))]:
            fields = (photo_id >> 23, photo_id >> 10 & 8191, photo_id & 1023)
            expect(f"compose{fields}", compose(*fields), photo_id)
            expect(f"split({photo_id})", split(photo_id), fields)

    def test_value_that_does_not_fit_is_rejected(self):
        too_large = [(2**41, 0, 0), (0, 8192, 0), (0, 0, 1024)]
        for fields in [*too_large, (-1, 1, 1), (1, -1, 1), (1, 1, -1)]:
            try:
                actual = compose(*fields)
            except ValueError:
                actual = "ValueError"
            expect(f"compose{fields}", actual, "ValueError")

    def test_sequence_starts_at_zero_each_millisecond(self):
        check([0, 0, 1, 1, 1, 7])
        check([1_700_000_000_000] * 2 + [2**41 - 1] * 2, shard=8191)

    def test_millisecond_has_1024_ids(self):
        check([7] * 1026 + [8, 8])
        check([7] * 1024 + [8] * 1025 + [9])

    def test_no_duplicate_ids_when_the_clock_jumps_backward(self):
        check([9, 9, 4, 5, 9, 10, 0])
        check([9] + [4] * 1025 + [5, 9, 10])

    def test_no_duplicate_ids_when_the_clock_changes_during_a_call(self):
        for times in [(9, 4), (4, 9)]:
            generator = IdGenerator(5, cycle(times).__next__)
            ids = [generator.next_id() for _ in range(4)]
            if ids != sorted(set(ids)):
                what = f"the clock alternates between {times[0]} and {times[1]} ms on every read"
                raise AssertionError(
                    mismatch(what, "increasing IDs", "; ".join(map(describe, ids)))
                )

    def test_no_duplicate_ids_after_a_restart(self):
        check([9, 9, RESTART, 9, RESTART, 3, RESTART, 10])
        check([0, RESTART, 0, 0], shard=0)
        check([9, 3, 10], last=pack(9, 5, 1023))

    def test_matches_the_model_on_random_clocks(self):
        for rng, size in cases(200, 12):
            shard = rng.choice([0, 1, 8191])
            last = rng.choice([None, pack(3, shard, rng.randint(1019, 1023))])
            check(rng.choices([RESTART, 0, 1, 2, 3, 3, 4, 5], k=size), shard, last)

    def test_user_shard_does_not_depend_on_the_servers(self):
        for shards, servers, user in [(2000, 3, 31341), (1, 1, 9), (8192, 5, 2**63 + 7), (7, 9, 8)]:
            shard_map = ShardMap(shards, servers)
            for call in [f"ShardMap({shards}, {servers})", "after move_shard(0, 20)"]:
                expect(
                    f"{call}: shard_of_user({user})", shard_map.shard_of_user(user), user % shards
                )
                shard_map.move_shard(0, 20)

    def test_moving_a_shard_changes_only_its_server(self):
        for shards in [8192, 2000, 7]:
            shard_map, moved, log = ShardMap(shards, 3), {}, [f"ShardMap({shards}, 3)"]
            for move in [None, (4, 3), (5, 0), (shards - 1, 9), (4, 2), (0, 1)]:
                if move:
                    shard_map.move_shard(*move)
                    moved.update([move])
                    log.append(f"move_shard{move}")
                for shard in [*range(7), shards - 1]:
                    photo_id = pack(1387263001, shard, 905)
                    call = f"{', '.join(log)}\nserver_of({photo_id}), an ID from shard {shard}"
                    expect(call, shard_map.server_of(photo_id), moved.get(shard, shard % 3))

    def test_shard_map_matches_the_model_on_random_calls(self):
        shards = [0, 299, 300, 1999]
        methods = [("move_shard", shards, [0, 299, 300]), ("shard_of_user", [0, 2000, *LARGE_IDS])]
        methods += [("server_of", [pack(2**41 - 1, shard, 1023) for shard in shards])]
        for rng, size in cases(20, 30):
            calls = random_calls(rng, size, *methods)
            check_calls("ShardMap(2000, 300)", ShardMap(2000, 300), ShardModel(), calls)


def pack(ms, shard, sequence):
    return (ms * 8192 + shard) * 1024 + sequence


def expect(call, actual, expected):
    if actual != expected:
        raise AssertionError(mismatch(call, expected, actual))


def describe(photo_id):
    if not isinstance(photo_id, int):
        return repr(photo_id)
    return f"timestamp {photo_id >> 23}, shard {photo_id >> 10 & 8191}, sequence {photo_id & 1023}"


def check(steps, shard=5, last=None):
    """Each step is a restart, or the time of a call to `next_id`."""
    now, reads = 0, 0

    def clock():
        nonlocal reads
        reads += 1
        if reads > 100:
            raise AssertionError("next_id keeps reading the clock, but it must not wait")
        return fresh(now)

    generator = IdGenerator(shard, clock, fresh(last))
    start = f"shard {shard}, last ID: {describe(last)}"
    for i, step in enumerate(steps):
        reads = 0
        if step == RESTART:
            generator = IdGenerator(shard, clock, fresh(last))
            continue
        now = step
        if last is None or now > last >> 23:
            expected = last = pack(now, shard, 0)
        elif last % 1024 < 1023:
            expected = last = last + 1
        else:
            expected = f"SequenceExhausted(retry_at={(last >> 23) + 1})"
        try:
            actual = generator.next_id()
        except SequenceExhausted as error:
            actual = f"SequenceExhausted(retry_at={error.retry_at})"
        if actual != expected:
            runs = [(at, len(list(run))) for at, run in groupby(steps[: i + 1])]
            log = [at if at == RESTART else f"{n} x next_id() at {at} ms" for at, n in runs]
            call = f"{start}\n{', '.join(log)}"
            raise AssertionError(mismatch(call, describe(expected), describe(actual)))


class ShardModel:
    """Has 2,000 shards on 300 servers."""

    def __init__(self):
        self.moved = {}

    def shard_of_user(self, user_id):
        return user_id % 2000

    def server_of(self, photo_id):
        shard = photo_id >> 10 & 8191
        return self.moved.get(shard, shard % 300)

    def move_shard(self, shard, server):
        self.moved[shard] = server
        return ...
