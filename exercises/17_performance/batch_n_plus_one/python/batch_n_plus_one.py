"""Fix N+1 queries with a batching data loader

A feed shows posts from several authors. It calls `load_one` for each author, and `load_one` runs
two more queries for each post. Read it and the schema in `feed_database.py`, and then implement
`Loader.load_many` to replace this loop.

1. Each entry of the result equals what `load_one` returns for that name.
2. Each loader caches its results for later calls, including the fact that an author doesn't exist.
3. Nothing is ever evicted, even when a later call fails.
4. A call with no new names runs no statements.
5. A call runs at most 3 statements per 100 distinct new names (rounded up), regardless of the
   number of posts.
6. The database rejects a statement with more than `MAX_PARAMETERS` parameters.
7. A call doesn't read other authors' rows. `EXPLAIN QUERY PLAN` shows whether a query would.
8. A `sqlite3.Error` propagates to the caller.
9. Incomplete results are never cached.

The docstrings in the code specify the rest.

Example: ["bo", "ann", "bo"] takes up to 3 statements. After that, ["ann"] takes none, and 101 new
names take up to 6.

Before you start: 100 authors have 400 posts. How do you fetch their tags with only 100 parameters?

How it's tested: an in-memory SQLite database counts your statements and makes each one fail in
turn. It also counts the steps of SQLite's virtual machine. Loading three authors with few posts,
out of 3,000 authors, may take at most 2,000 steps.
"""

from __future__ import annotations

import sqlite3

from feed_database import Post


class Loader:
    def __init__(self, db: sqlite3.Connection) -> None:
        raise NotImplementedError("step 1: keep the connection, and create an empty cache")

    def load_many(self, names: list[str]) -> list[list[Post] | None]:
        """Returns one entry per name, in the order of `names`.

        Names may repeat. Names and tags may contain any letters or punctuation.
        """
        raise NotImplementedError("step 2: load the new names in batches, and build the result")
