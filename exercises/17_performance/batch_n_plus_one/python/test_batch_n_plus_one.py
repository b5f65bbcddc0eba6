import math
import sqlite3
from random import Random

from batch_n_plus_one import Loader
from feed_database import SCHEMA, load_one

from practice import TestCase, batch_boundaries, cases, fresh, mismatch, show

NAMES = ["ann", "bo", "Ann", "O'Brien", 'a,"b"', "Zoë", "%", "?", " ann", "007"]
USERS = [f"user{i}" for i in range(230)]
TAGS = ["sql", "go", "Web", "a,b", "c d", "x|y;z", "été", "it's", "10", "9"]


class Tests(TestCase):
    def setUp(self):
        self.db = Database()
        self.addCleanup(self.db.close)

    def test_each_author_has_the_same_posts_as_before(self):
        for name in NAMES:
            self.start()
            self.load([name])

    def test_author_without_posts_differs_from_a_missing_one(self):
        self.start()
        self.load(["lurker", "nobody", "ANN", "", "' OR 1=1 --"])

    def test_results_follow_the_order_of_the_names(self):
        self.start()
        self.load(["bo", "ann", "nobody", "bo", "Ann"])

    def test_cached_names_and_empty_lists_run_no_statements(self):
        self.start()
        self.load([], limit=0)
        self.load(["ann", "lurker", "nobody"])
        self.load(["bo"])
        self.load(["nobody", "bo", "lurker", "ann"], limit=0)

    def test_cached_results_are_never_evicted(self):
        self.start()
        self.load(["ann", "nobody"])
        self.load([f"visitor{i}" for i in range(5_000)], limit=150)
        self.load(["ann", "nobody"], limit=0)

    def test_loaders_do_not_share_a_cache(self):
        self.start()
        self.load(["newcomer"])
        self.db.executemany("INSERT INTO authors VALUES (?)", [["newcomer"]])
        self.db.feeds["newcomer"] = []
        self.start()
        self.calls.append("after an earlier loader didn't find 'newcomer', who has since signed up")
        self.load(["newcomer"])

    def test_batches_have_100_distinct_new_names(self):
        for count in batch_boundaries(100):
            limit = 3 * math.ceil(count / 100)
            self.start()
            self.load(USERS[:count] * 2, limit)
        self.start()
        self.load(USERS[:200:2])
        self.load(USERS[:200])
        self.load(USERS[:200], limit=0)

    def test_other_authors_are_not_read(self):
        self.db.executescript("""
            WITH RECURSIVE n(i) AS (SELECT 1000 UNION ALL SELECT i + 1 FROM n WHERE i < 3758)
            INSERT INTO posts SELECT i, 'other' || i FROM n;
            INSERT INTO authors SELECT author FROM posts WHERE id >= 1000;
            INSERT INTO comments (post) SELECT id FROM posts WHERE id >= 1000;
            INSERT INTO tags SELECT id, 'sql' FROM posts WHERE id >= 1000;""")
        steps = []
        self.start()
        self.db.set_progress_handler(lambda: steps.append(1), 1)
        self.load(["user7", "lurker", "user200"])
        if len(steps) > 2000:
            self.reject("at most 2,000 steps", "more than that, so a query scans a whole table")

    def test_errors_propagate_and_are_not_cached(self):
        for names in [["bo", "nobody", "lurker"], USERS[:110]]:
            self.start()
            for failing in range(1, self.load(names, limit=6) + 1):
                self.start()
                self.load(["ann"])
                self.db.statements, self.db.fail_at = 0, failing
                self.calls.append(f"load_many({show(names)}), whose statement {failing} fails")
                try:
                    self.loader.load_many(fresh(list(names)))
                except sqlite3.Error:
                    self.load(["ann"], limit=0)
                    self.load(["Zoë"])
                    self.load(names, limit=6)
                else:
                    self.reject("the error propagates", "the call returned")

    def test_matches_load_one_on_random_calls(self):
        for rng, size in cases(40, 8):
            self.start()
            seen = set()
            for _ in range(4):
                names = rng.choices([*NAMES, "lurker", "nobody"], k=size)
                self.load(names, limit=0 if seen.issuperset(names) else 3)
                seen.update(names)

    def start(self):
        self.loader, self.calls = Loader(self.db), []

    def reject(self, expected, actual):
        self.fail(mismatch("\n".join(self.calls), expected, actual))

    def load(self, names, limit=3):
        """Checks a call's result, and returns the number of statements that it ran."""
        self.calls.append(f"load_many({show(names)})")
        self.db.statements, self.db.fail_at = 0, None
        try:
            feeds = self.loader.load_many(fresh(list(names)))
        except sqlite3.Error as error:
            raise AssertionError("\n".join([*self.calls, "raised a database error"])) from error
        if not isinstance(feeds, list) or len(feeds) != len(names):
            self.reject(f"a list of length {len(names)}", show(feeds))
        for name, feed in zip(names, feeds):
            if feed != self.db.feeds.get(name):
                self.reject(f"for {name!r}, {self.db.feeds.get(name)}", f"for {name!r}, {feed}")
        if self.db.statements > limit:
            self.reject(f"at most {limit} statements", self.db.statements)
        return self.db.statements


class Cursor(sqlite3.Cursor):
    def execute(self, sql, parameters=()):
        self.connection.statements += 1
        if self.connection.statements == self.connection.fail_at:
            raise sqlite3.OperationalError("database is locked")
        if len(parameters) > 100:
            raise sqlite3.OperationalError("too many SQL variables")
        return super().execute(sql, parameters)


class Database(sqlite3.Connection):
    def __init__(self):
        super().__init__(":memory:", check_same_thread=False)
        self.statements, self.fail_at, rng = 0, None, Random(1)
        self.executescript(SCHEMA + "PRAGMA reverse_unordered_selects = ON;")
        self.executemany("INSERT INTO authors VALUES (?)", zip([*NAMES, *USERS, "lurker"]))
        posts = list(enumerate(NAMES * 4 + USERS * 2))
        self.executemany("INSERT INTO posts VALUES (?, ?)", posts)
        comments = [(post,) for post, _ in posts for _ in range(rng.randrange(4))]
        self.executemany("INSERT INTO comments (post) VALUES (?)", comments)
        tags = [(post, tag) for post, _ in posts for tag in rng.choices(TAGS, k=rng.randrange(4))]
        self.executemany("INSERT INTO tags VALUES (?, ?)", tags)
        self.feeds = {name: load_one(self, name) for name in [*NAMES, *USERS, "lurker"]}

    def cursor(self):
        return super().cursor(Cursor)

    def execute(self, sql, parameters=()):
        return self.cursor().execute(sql, parameters)
