-- Schema design II: Uber, Netflix, Drive, crawler, rate limits
--
-- Many servers write to these tables concurrently, so any check in application code is subject to a
-- race condition. Make the database enforce the invariants of five designs. Add keys, constraints,
-- indexes and triggers in this file, and write the five statements in `queries.sql`.
--
-- 1. Don't change the tables, their columns or the column order.
-- 2. The comment above each table states its invariants and lists the only columns that are ever
--    updated. SQLite must reject any statement that violates the invariants and accept every other
--    statement. Foreign key enforcement is on.
-- 3. Each statement in `queries.sql` may take at most 400 steps of SQLite's virtual machine, which
--    isn't enough for a table scan.
--
-- Example: driver 5 is on a trip in state 'started'. Setting another trip to 'accepted' with driver
-- 5 is rejected. Once the first trip is 'done', the same update succeeds.
--
-- The tests don't run until you remove the TODO lines from this file. Delete them early to see your
-- progress.
--
-- How it's tested: SQLite runs valid and invalid sequences of statements, including the transition
-- from every trip state to every other. Your statements run against hundreds of rows, and the tests
-- count their steps. To experiment, end either file with the line
-- `-- name: scratch` and write statements below it. They run on every save, in a database that has
-- your tables and no rows, and their results appear with the verdict. Put EXPLAIN QUERY PLAN
-- before a query to see its plan.

-- A trip is inserted as 'requested' and moves to 'accepted', 'started' and 'done', one state at a
-- time. It can also move to 'cancelled' from the first two states. An UPDATE may leave the state
-- unchanged. A trip has no driver while 'requested', and must have one when 'accepted', 'started'
-- or 'done'. A trip is active unless it is 'done' or 'cancelled'. Each rider and each driver has at
-- most one active trip.
-- Updated columns: driver, state.
CREATE TABLE trips (
    id     INTEGER PRIMARY KEY,
    rider  INTEGER NOT NULL,
    driver INTEGER,
    state  TEXT NOT NULL,
    CHECK (state = 'cancelled' OR (driver IS NULL) = (state = 'requested'))
) STRICT;
CREATE UNIQUE INDEX active_rider ON trips (rider) WHERE state NOT IN ('done', 'cancelled');
CREATE UNIQUE INDEX active_driver ON trips (driver) WHERE state NOT IN ('done', 'cancelled');
CREATE TRIGGER trip_begins BEFORE INSERT ON trips WHEN NEW.state <> 'requested'
BEGIN SELECT RAISE(ABORT, 'a trip begins as requested'); END;
CREATE TRIGGER trip_steps BEFORE UPDATE ON trips
WHEN NEW.state <> OLD.state AND (OLD.state, NEW.state) NOT IN (VALUES
    ('requested', 'accepted'), ('accepted', 'started'), ('started', 'done'),
    ('requested', 'cancelled'), ('accepted', 'cancelled'))
BEGIN SELECT RAISE(ABORT, 'a trip cannot take this step'); END;

CREATE TABLE titles (id INTEGER PRIMARY KEY, seconds INTEGER NOT NULL) STRICT;

-- One row per profile and title. The title must exist. The position ranges from 0 to the title's
-- `seconds`.
-- Updated columns: position, watched_at.
CREATE TABLE progress (
    profile    INTEGER NOT NULL,
    title      INTEGER NOT NULL REFERENCES titles,
    position   INTEGER NOT NULL CHECK (position >= 0),
    watched_at INTEGER NOT NULL,
    PRIMARY KEY (profile, title)
) STRICT;
CREATE INDEX recently_watched ON progress (profile, watched_at);
CREATE TRIGGER progress_begins BEFORE INSERT ON progress
WHEN NEW.position > (SELECT seconds FROM titles WHERE id = NEW.title)
BEGIN SELECT RAISE(ABORT, 'after the end of the title'); END;
CREATE TRIGGER progress_moves BEFORE UPDATE ON progress
WHEN NEW.position > (SELECT seconds FROM titles WHERE id = NEW.title)
BEGIN SELECT RAISE(ABORT, 'after the end of the title'); END;

-- Files and folders. The parent must exist, or be NULL at the top level. No row may be its own
-- ancestor, at any depth. Rows are inserted one at a time.
-- Updated columns: parent.
CREATE TABLE files (
    id     INTEGER PRIMARY KEY,
    parent INTEGER REFERENCES files CHECK (parent <> id)
) STRICT;
CREATE TRIGGER file_moves BEFORE UPDATE ON files WHEN NEW.id IN (
    WITH RECURSIVE up (id) AS (SELECT NEW.parent UNION SELECT parent FROM files JOIN up USING (id))
    SELECT id FROM up)
BEGIN SELECT RAISE(ABORT, 'a folder cannot move into itself'); END;

CREATE TABLE versions (id INTEGER PRIMARY KEY, file INTEGER NOT NULL REFERENCES files) STRICT;

-- `refs` is a reference count. It starts at 0 and always equals the number of `version_chunks` rows
-- that reference this chunk. You can assume that no outside statement sets it to any other value.
CREATE TABLE chunks (id INTEGER PRIMARY KEY, refs INTEGER NOT NULL DEFAULT 0) STRICT;
CREATE INDEX unused_chunks ON chunks (id) WHERE refs = 0;

-- The version and the chunk must exist. A version's positions must be inserted in the order 0, 1,
-- 2, each only once. Deleting a version deletes its rows here (ON DELETE CASCADE, which also fires
-- triggers).
CREATE TABLE version_chunks (
    version  INTEGER NOT NULL REFERENCES versions ON DELETE CASCADE,
    position INTEGER NOT NULL,
    chunk    INTEGER NOT NULL REFERENCES chunks,
    PRIMARY KEY (version, position)
) STRICT;
CREATE TRIGGER no_gaps BEFORE INSERT ON version_chunks
WHEN NEW.position <> coalesce((SELECT max(position) + 1 FROM version_chunks WHERE version = NEW.version), 0)
BEGIN SELECT RAISE(ABORT, 'not the next position'); END;
CREATE TRIGGER chunk_used AFTER INSERT ON version_chunks
BEGIN UPDATE chunks SET refs = refs + 1 WHERE id = NEW.chunk; END;
CREATE TRIGGER chunk_released AFTER DELETE ON version_chunks
BEGIN UPDATE chunks SET refs = refs - 1 WHERE id = OLD.chunk; END;

-- The next URL for each host, so hosts are unique. A row can be claimed at or after time `free_at`.
-- Updated columns: worker, free_at.
CREATE TABLE frontier (
    url     INTEGER PRIMARY KEY,
    host    TEXT NOT NULL UNIQUE,
    worker  INTEGER,
    free_at INTEGER NOT NULL
) STRICT;
CREATE INDEX claimable ON frontier (free_at);

-- A tenant is a customer. Tenant 0 matches every tenant, and route 0 matches every route. Each
-- (tenant, route) pair is unique. `per_minute` must not be negative.
CREATE TABLE rate_rules (
    tenant     INTEGER NOT NULL,
    route      INTEGER NOT NULL,
    per_minute INTEGER NOT NULL CHECK (per_minute >= 0),
    PRIMARY KEY (tenant, route)
) STRICT;
