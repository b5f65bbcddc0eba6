package feed

import (
	"context"
	"database/sql"
	"fmt"
	"slices"
	"strings"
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
	db    *sql.DB
	cache map[string]Author
}

// NewLoader returns a loader with an empty cache. It runs no statements.
func NewLoader(db *sql.DB) *Loader {
	return &Loader{db: db, cache: map[string]Author{}}
}

// LoadMany looks up authors. Names may repeat, and names and tags can be any strings.
func (l *Loader) LoadMany(ctx context.Context, names []string) ([]Author, error) {
	var missing []string
	for _, name := range names {
		if _, cached := l.cache[name]; !cached {
			missing = append(missing, name)
		}
	}

	// One query per batch of distinct names replaces the queries per author and per post.
	slices.Sort(missing)
	for batch := range slices.Chunk(slices.Compact(missing), MaxParameters) {
		loaded, err := l.loadBatch(ctx, batch)
		if err != nil {
			return nil, fmt.Errorf("load authors: %w", err)
		}

		// An unknown name is cached as the zero value, so it isn't queried again.
		for _, name := range batch {
			l.cache[name] = loaded[name]
		}
	}

	authors := make([]Author, len(names))
	for i, name := range names {
		authors[i] = l.cache[name]
	}
	return authors, nil
}

// loadBatch returns the authors that exist. One join is enough because the tables form a chain. A second
// list per post, such as comments, would multiply the rows and deserve a query of its own.
func (l *Loader) loadBatch(ctx context.Context, names []string) (map[string]Author, error) {
	args := make([]any, len(names))
	for i, name := range names {
		args[i] = name
	}
	placeholders := "?" + strings.Repeat(", ?", len(args)-1)

	// LEFT JOIN keeps authors without posts and posts without tags, with NULL in the missing columns.
	rows, err := l.db.QueryContext(ctx, `
		SELECT a.name, p.id, t.tag FROM authors a
		LEFT JOIN posts p ON p.author = a.name
		LEFT JOIN tags t ON t.post = p.id
		WHERE a.name IN (`+placeholders+`)
		ORDER BY p.id DESC, t.tag`, args...)
	if err != nil {
		return nil, err
	}
	defer rows.Close()

	authors := map[string]Author{}
	for rows.Next() {
		var name string
		var id sql.NullInt64
		var tag sql.NullString
		if err := rows.Scan(&name, &id, &tag); err != nil {
			return nil, err
		}

		// A post has one row per tag, and the sort order keeps those rows together.
		posts := authors[name].Posts
		samePost := len(posts) > 0 && posts[len(posts)-1].ID == id.Int64
		if id.Valid && !samePost {
			posts = append(posts, Post{ID: id.Int64})
		}
		if tag.Valid {
			post := &posts[len(posts)-1]
			post.Tags = append(post.Tags, tag.String)
		}
		authors[name] = Author{Exists: true, Posts: posts}
	}

	// Next also returns false after a failure, which only Err reveals.
	return authors, rows.Err()
}
