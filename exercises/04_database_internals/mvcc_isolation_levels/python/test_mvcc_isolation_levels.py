from itertools import product

from mvcc_isolation_levels import Conflict, Database, Level, WouldBlock

from practice import Rejected, TestCase, cases, expect, fresh, with_memory_limit

PREDICATES = {
    "all": lambda value: True,
    "odd": lambda value: value % 2 == 1,
    "even": lambda value: value % 2 == 0,
    "negative": lambda value: value < 0,
}


class Model:
    """A transaction that copies the table, and is told about every later commit."""

    def __init__(self, table, active, level):
        self.table, self.active, self.level = table, active, level
        self.view = table if level is Level.READ_COMMITTED else dict(table)
        self.own, self.missed, self.watches = {}, [], []
        active.append(self)

    def get(self, key):
        self.watches.append(lambda k, v: k == key)
        return (self.view | self.own).get(key)

    def scan(self, matches):
        rows = {k: v for k, v in (self.view | self.own).items() if v is not None and matches(v)}
        self.watches.append(lambda k, v: k in rows or (v is not None and matches(v)))
        return rows

    def put(self, key, value):
        if any(key in other.own for other in self.active if other is not self):
            raise WouldBlock
        if self.view is not self.table and key in dict(self.missed):
            raise Conflict
        self.own[key] = value

    def delete(self, key):
        self.put(key, None)

    def abort(self):
        self.active.remove(self)

    def commit(self):
        self.abort()
        is_stale = any(watch(*write) for watch, write in product(self.watches, self.missed))
        if is_stale and self.own and self.level is Level.SERIALIZABLE:
            raise Conflict
        self.table.update(self.own)
        for other in self.active:
            other.missed += self.own.items()


def outcome(transaction, method, args):
    try:
        result = getattr(transaction, method)(*fresh(args))
    except (WouldBlock, Conflict) as error:
        return f"raises {type(error).__name__}"
    if isinstance(result, dict):
        return dict(sorted(result.items()))
    return result if method in ("get", "scan") else "succeeds"


def run(script, next_level):
    """Runs steps such as "T1 put ann 5". A transaction begins at its first step."""
    db, table, active, pairs, history = Database(), {}, [], {}, []
    for step in f"T0 put ann 1, T0 put bob 1, T0 commit, {script}, T9 scan all".split(", "):
        name, method, *words = step.split()
        if name not in pairs:
            level = next_level()
            pairs[name] = db.begin(level), Model(table, active, level)
            history.append(f"{name} begins at {level.name}")
        if method != "begin":
            history.append(step)
            args = (
                [PREDICATES[words[0]]] if method == "scan" else [*words[:1], *map(int, words[1:])]
            )
            actual, expected = (outcome(it, method, args) for it in pairs[name])
            expect(", ".join(history), actual, expected)
            if str(actual).startswith("raises"):
                history[-1] += f" ({actual})"
        if method in ("commit", "abort"):
            del pairs[name]


def check(script):
    for level in Level:
        run(script, lambda level=level: level)


def check_random(levels):
    for rng, size in cases(400, 45, 5):
        steps = []
        for _ in range(size):
            key, value = rng.choice(["ann", "bob", "anna", "Bob"]), rng.choice([-2, 0, 1, 1001])
            choices = [f"get {key}", f"scan {rng.choice(list(PREDICATES))}", f"put {key} {value}"]
            choices += [f"delete {key}", "commit", "abort"]
            steps.append(f"T{rng.randint(1, 3)} {rng.choices(choices, [4, 3, 7, 2, 5, 1])[0]}")
        run(", ".join(steps), lambda rng=rng: rng.choice(levels))


class Tests(TestCase):
    def test_later_transactions_see_committed_writes(self):
        check(
            "T1 get ann, T1 get eve, T1 put ann 0, T1 delete bob, T1 commit, T2 get ann, T2 get bob"
        )

    def test_a_transaction_sees_its_own_writes(self):
        check("T1 put ann 3, T1 put ann 0, T1 get ann, T1 put eve 5, T1 scan odd")
        check("T1 delete ann, T1 get ann, T1 scan all, T1 put ann 2, T1 commit")

    def test_there_are_no_dirty_reads(self):
        check("T1 put ann 2, T1 delete bob, T1 put eve 3, T2 get ann, T2 scan all, T1 abort")

    def test_only_read_committed_has_read_skew_and_phantoms(self):
        check("T1 get ann, T2 put ann 0, T2 put bob 2, T2 commit, T1 get bob, T1 get ann")
        check("T1 scan odd, T2 put eve 3, T2 delete ann, T2 commit, T1 scan odd")

    def test_a_snapshot_is_taken_at_begin(self):
        check("T1 put ann 2, T2 begin, T1 commit, T2 get ann")
        check("T1 begin, " + "T2 put ann 2, T2 commit, " * 20 + "T1 get ann")

    def test_snapshots_do_not_copy_the_table(self):
        db, readers = Database(), []

        def write(keys, value):
            writer = db.begin(Level.READ_COMMITTED)
            for key in keys:
                writer.put(key, value)
            writer.commit()

        def take_snapshots():
            for i, level in enumerate(list(Level) * 10):
                readers.append(db.begin(level))
                readers[-1].get("0")
                write(["0"], i)

        write(map(str, range(3000)), 1)
        try:
            with_memory_limit(700)(take_snapshots)
        except Rejected as error:
            raise Rejected(f"30 open readers and 30 updates on 3,000 rows {error}") from None

    def test_writing_a_locked_row_would_block(self):
        for key, end in product(["ann", "eve"], ["abort", "commit"]):
            for first, second in product([f"put {key} 1", f"delete {key}"], repeat=2):
                check(f"T1 {first}, T2 {second}, T2 put bob 4, T1 {end}, T2 {second}, T2 commit")

    def test_writing_over_a_newer_commit_is_a_lost_update(self):
        check("T1 get ann, T2 get ann, T1 put ann 2, T1 commit, T2 put ann 2")

    def test_writing_checks_the_lock_first(self):
        check("T1 begin, T2 put ann 2, T2 commit, T3 put ann 3, T1 put ann 4")

    def test_a_rejected_write_changes_nothing(self):
        check("T1 put ann 2, T2 put ann 3, T2 get ann, T2 abort, T3 put ann 4")
        check("T1 get ann, T2 put ann 2, T2 commit, T1 put ann 3, T3 put ann 4, T1 commit")

    def test_random_histories_below_serializable(self):
        check_random([Level.READ_COMMITTED, Level.SNAPSHOT])

    def test_serializable_prevents_write_skew(self):
        reads = "T1 get ann, T1 get bob, T2 get ann, T2 get bob"
        check(f"{reads}, T1 put ann 0, T2 put bob 0, T1 commit, T2 commit")

    def test_serializable_rejects_exactly_the_stale_reads(self):
        reads = ["get ann", "get eve", "scan odd", "scan even", "scan negative"]
        writes = ["put ann 0", "put ann 1", "delete ann", "put eve 0", "put eve 3", "delete eve"]
        for read, write in product(reads, writes):
            check(f"T1 {read}, T2 {write}, T2 commit, T1 put bob 0, T1 commit")
            check(f"T1 delete bob, T2 {write}, T2 commit, T1 {read}, T1 commit")

    def test_serializable_checks_every_scan_against_every_commit(self):
        start = "T1 scan negative, T1 scan even, T1 scan negative, T1 put bob 3, T2 put eve 2"
        check(f"{start}, T2 commit, T3 put eve 3, T3 commit, T1 commit")
        check(f"{start}, T2 put eve 3, T2 commit, T1 commit")
        check(f"{start}, T1 commit")

    def test_serializable_readers_always_commit(self):
        check("T1 get ann, T1 scan all, T2 put ann 2, T2 commit, T1 commit")

    def test_a_rejected_commit_is_an_abort(self):
        check("T1 get ann, T1 put bob 0, T2 put ann 0, T2 commit, T1 commit, T3 put bob 5")

    def test_random_histories_at_every_level(self):
        check_random([*Level, Level.SERIALIZABLE, Level.SERIALIZABLE])
