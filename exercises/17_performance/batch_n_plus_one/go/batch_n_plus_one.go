// # Fix N+1 queries with a batching data loader
//
// A feed shows posts from several authors. For each author, it runs the first two of these queries,
// and for each post, the third. Implement `Loader` to get the same results with fewer round trips.
//
// ```sql
// SELECT name FROM authors WHERE name = ?
// SELECT id FROM posts WHERE author = ? ORDER BY id DESC
// SELECT tag FROM tags WHERE post = ? ORDER BY tag
// ```
//
// 1. `LoadMany` returns one `Author` per name, in the order of `names`, which it doesn't modify.
// 2. Each loader caches its results for later calls, including the fact that an author doesn't
//    exist.
// 3. Nothing is ever evicted, even when a later call fails.
// 4. A call runs at most 3 statements per 100 distinct new names (rounded up), regardless of the
//    number of posts.
// 5. The database rejects a statement with more than `MaxParameters` parameters.
// 6. A call doesn't fetch other authors' rows.
// 7. Return every database error, even if some rows have already arrived.
// 8. Incomplete results are never cached.
// 9. Run every query with `ctx`, and close its rows.
//
// Example: ["bo", "ann", "bo"] takes up to 3 statements. After that, ["ann"] takes none, and 101
// new names take up to 6.
//
// Before you start: 100 authors have 400 posts. How do you fetch their tags with only 100
// parameters?
//
// How it's tested: Go doesn't come with a SQL driver, so the database is a fake that counts your
// statements and rows, and makes each statement fail in turn. It runs a subset of SQLite's
// `SELECT`, with `?`, `IN`, `JOIN` and `LEFT JOIN`, but has no aggregates or query planner. For the
// details, run `go doc kit/fakesql` in this directory.

package feed

import (
	"context"
	"database/sql"
)

const MaxParameters = 100

// A Post's tags are sorted. It can have the same tag more than once.
type Post struct {
	ID   int64
	Tags []string
}

// An Author's posts are in descending order of ID. An unknown name gets the zero value.
type Author struct {
	Exists bool
	Posts  []Post
}

// A Loader is used by one goroutine, which doesn't modify the results.
type Loader struct {
	// Add your fields here.
}

// NewLoader returns a loader with an empty cache. It runs no statements.
func NewLoader(db *sql.DB) *Loader {
	panic("step 1: keep the database, and create the cache")
}

// LoadMany looks up authors. Names may repeat, and names and tags can be any strings.
func (l *Loader) LoadMany(ctx context.Context, names []string) ([]Author, error) {
	panic("step 2: load the new names in batches, and build the result")
}
