package feed_test

import (
	"fmt"
	"maps"
	"math/rand/v2"
	"reflect"
	"slices"
	"strings"
	"testing"

	. "exercises/17_performance/batch_n_plus_one/go"
	"kit/check"
	"kit/fakesql"
)

func TestReturnsOneResultPerName(t *testing.T) {
	start(t, 20).load("bo", "ann", "bo")
	start(t, 0).load()
}

func TestAnAuthorWithoutPostsStillExists(t *testing.T) { start(t, 0).load("quiet", "nobody") }

func TestNamesAndTagsCanBeAnyString(t *testing.T) { start(t, 0).load("O'Né, ?", "", "ANN", "a%") }

func TestEveryResultIsCached(t *testing.T) {
	f := start(t, 0)
	f.load("ann", "quiet", "nobody")
	for _, name := range []string{"ann", "quiet", "nobody", "bo"} {
		f.load(name, "ann")
	}
	f.load(numbered(12_000)...)
	f.load(append(numbered(12_000), "ann")...)
}

func TestEachLoaderHasItsOwnCache(t *testing.T) {
	first, second := start(t, 0), start(t, 1)
	first.load("u0")
	second.history.Add(`another loader didn't find "u0" in its database`)
	second.load("u0")
}

func TestLoadsNewNamesInBatches(t *testing.T) {
	for _, count := range check.BatchBoundaries(100) {
		start(t, count).load(numbered(count)...)
	}
	start(t, 100).load(slices.Repeat(numbered(100), 5)...)
	f := start(t, 0)
	f.load(slices.DeleteFunc(numbered(1000), func(name string) bool { return strings.HasSuffix(name, "0") })...)
	f.load(numbered(1000)...)
}

func TestAFailureLeavesTheCacheCorrect(t *testing.T) {
	names := numbered(110)
	for i := range start(t, 110).load(names...) {
		for j, how := range []string{"right away", "after half of its rows"} {
			f := start(t, 110)
			f.load("ann", "nobody")
			f.db.Fault = fakesql.Fault{Statement: i + 1, Midway: j == 1}
			what := f.history.Add("LoadMany(111 names) whose statement %d fails %s", i+1, how)
			defer check.ReportPanic(t, what)
			_, err := f.loader.LoadMany(t.Context(), append(numbered(110), "ann"))
			check.ErrorIs(t, "the error from "+what, err, fakesql.ErrInjected)
			f.db.Take(t, what)
			f.db.Fault = fakesql.Fault{}
			f.load("ann", "nobody")
			f.load(names...)
		}
	}
}

func TestRandomCalls(t *testing.T) {
	pool := append(numbered(8), "ann", "bo", "quiet", "", "Ann", "ann ", "O'Né, ?")
	for rng, size := range check.Cases(60, 8) {
		f := start(t, rng.IntN(8))
		for range size {
			var names []string
			for range rng.IntN(6) {
				names = append(names, check.Pick(rng, pool...))
			}
			f.load(names...)
		}
	}
}

// A fixture is a loader, its database, and a model of what it should have cached.
type fixture struct {
	t       *testing.T
	db      *fakesql.DB
	loader  *Loader
	authors map[string]Author
	cached  map[string]bool
	history check.History
}

func numbered(count int) (names []string) {
	for i := range count {
		names = append(names, fmt.Sprint("u", i))
	}
	return names
}

// start creates a few named authors, and count numbered ones with two posts each.
func start(t *testing.T, count int) *fixture {
	data := map[string][]Post{
		"ann":     {{ID: 10, Tags: []string{"db", "go", "go"}}, {ID: 3}, {ID: 1, Tags: []string{"sql"}}},
		"bo":      {{ID: 2, Tags: []string{"go"}}},
		"quiet":   nil,
		"O'Né, ?": {{ID: 1<<53 + 1, Tags: []string{"", "Z", "a,b"}}, {ID: 0}},
		"":        {{ID: 4}},
	}
	for i, name := range numbered(count) {
		data[name] = []Post{{ID: int64(1000 + i), Tags: []string{name}}, {ID: int64(100 + i)}}
	}
	f := &fixture{t: t, authors: map[string]Author{}, cached: map[string]bool{}}
	authors := fakesql.Table{Name: "authors", Columns: []string{"name"}}
	posts := fakesql.Table{Name: "posts", Columns: []string{"id", "author"}}
	tags := fakesql.Table{Name: "tags", Columns: []string{"post", "tag"}}
	for _, name := range slices.Sorted(maps.Keys(data)) {
		f.authors[name], authors.Rows = Author{Exists: true, Posts: data[name]}, append(authors.Rows, []any{name})
		for _, post := range data[name] {
			posts.Rows = append(posts.Rows, []any{post.ID, name})
			for _, tag := range post.Tags {
				tags.Rows = append(tags.Rows, []any{post.ID, tag})
			}
		}
	}
	rng := rand.New(rand.NewPCG(1, 0))
	rng.Shuffle(len(posts.Rows), reflect.Swapper(posts.Rows))
	rng.Shuffle(len(tags.Rows), reflect.Swapper(tags.Rows))
	f.db = fakesql.Open(t, authors, posts, tags)
	f.db.MaxParameters = 100
	f.loader = NewLoader(f.db.DB)
	return f
}

func describe(names []string) string {
	if len(names) > 6 {
		return fmt.Sprintf("LoadMany(%d names)", len(names))
	}
	return "LoadMany(" + check.Show(names) + ")"
}

// load checks a successful call, and returns the number of statements that it ran.
func (f *fixture) load(names ...string) int {
	t, what, input := f.t, f.history.Add("%s", describe(names)), slices.Clone(names)
	defer check.ReportPanic(t, what)
	actual, err := f.loader.LoadMany(t.Context(), input)
	check.NoError(t, what, err)
	check.Equal(t, "the caller's names after "+what, input, names)
	check.Equal(t, "the number of results from "+what, len(actual), len(names))
	newNames, newRows := 0, 0
	for i, name := range names {
		check.Equal(t, fmt.Sprintf("result %d, for %q, from %s", i, name, what), actual[i], f.authors[name])
		if !f.cached[name] {
			f.cached[name], newNames = true, newNames+1
			for _, post := range f.authors[name].Posts {
				newRows += max(1, len(post.Tags))
			}
		}
	}
	statements := f.db.Take(t, what)
	check.AtMost(t, fmt.Sprintf("the statements for %d distinct new names in %s", newNames, what),
		len(statements), (newNames+99)/100*3)
	for _, statement := range statements {
		check.AtMost(t, "the rows fetched (rule 6) by one statement of "+what, statement.Rows, newNames+newRows)
	}
	return len(statements)
}
