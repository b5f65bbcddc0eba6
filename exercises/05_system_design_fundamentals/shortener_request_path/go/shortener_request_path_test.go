package shortener_test

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"maps"
	"math"
	"slices"
	"strings"
	"testing"
	"time"

	. "exercises/05_system_design_fundamentals/shortener_request_path/go"
	"kit/check"
)

const (
	page    = "https://a.example/"
	noCache = "the whole cache ring"
)

func TestEncodeWritesBase62(t *testing.T) {
	codes := map[uint64]string{0: "0", 10: "A", 61: "z", 62: "10", 3844: "100", 100_000: "Q0u",
		math.MaxUint64: "LygHa16AHYF"}
	for _, id := range slices.Sorted(maps.Keys(codes)) {
		what := fmt.Sprintf("Encode(%d)", id)
		defer check.ReportPanic(t, what)
		check.Equal(t, what, Encode(id), codes[id])
	}
}

func TestResolveCachesLinksAndMissingLinks(t *testing.T) {
	c := withLink(t).replicate()
	for _, code := range []string{"abc", "abc", "ABC", "ABC"} {
		c.resolve(code)
	}
}

func TestResolveFallsBackToTheLeader(t *testing.T) {
	withLink(t).resolve("abc")
	withLink(t).replicate().resolve("abc", "ReadFollower")
	withLink(t).resolve("abc", "ReadLeader")
}

func TestResolveSurvivesCacheFailures(t *testing.T) {
	for _, failure := range []string{"Get", "Set", noCache} {
		withLink(t).replicate().resolve("abc", failure)
		withLink(t).resolve("xyz", failure)
	}
}

func TestCreateReplacesACachedMiss(t *testing.T) {
	c := newCluster(t)
	c.resolve("Q0u")
	c.create("ann", "k1", page)
	c.resolve("Q0u")
}

func TestOnlyANewKeyTakesAToken(t *testing.T) {
	c := newCluster(t)
	for _, key := range []string{"k1", "k1", "k2", "k3", "k4", "k1"} {
		c.create("ann", key, page)
	}
	c.create("ann", "k1", page+"other")
	c.create("bob", "k1", page)
}

var createFailures = []string{"InsertLink", "InsertLink's response", "FindRecord", "InsertRecord",
	"InsertRecord's response", "Delete", noCache}

func TestARetryFinishesTheSameLink(t *testing.T) {
	for _, failure := range createFailures {
		c := newCluster(t)
		c.create("ann", "k1", page, failure)
		c.create("ann", "k1", page)
	}
}

func TestTheFirstRecordWinsARace(t *testing.T) {
	for _, url := range []string{page, page + "other"} {
		c := newCluster(t)
		c.rival = &Link{Code: "zz", URL: url}
		c.history.Add("another server is about to insert the record %s", check.Show(c.rival))
		c.cache["zz"] = Entry{Missing: true}
		c.create("ann", "k1", page)
	}
}

func TestRandomRequestsAndFailures(t *testing.T) {
	for rng, size := range check.Cases(300, 30) {
		c := newCluster(t)
		some := func(names ...string) []string {
			return slices.DeleteFunc(slices.Clone(names), func(string) bool { return rng.IntN(6) > 0 })
		}
		for range size {
			switch rng.IntN(8) {
			case 0:
				c.replicate()
			case 1:
				c.history.Add("the cache entries expire")
				clear(c.cache)
			case 2, 3, 4:
				c.resolve(check.Pick(rng, "Q0u", "Q0v"), some("Get", "Set", "ReadFollower", "ReadLeader", noCache)...)
			default:
				url := page + check.Pick(rng, "a", "a", "a", "A", "a/", "a ")
				key := check.Pick(rng, "k", "K", "k ", "")
				c.create(check.Pick(rng, "ann", "bob"), key, url, some(createFailures...)...)
			}
		}
	}
}

// A cluster is the state of all the machines.
type cluster struct {
	t                *testing.T
	cache            map[string]Entry
	leader, follower map[string]string
	records          map[[2]string]Link
	spent            map[string]int // Each client has three tokens.
	lastID           uint64
	rival            *Link // The record that another server inserts right after a lookup.

	// These describe the current request.
	what           string
	failing, calls []string
	ttl            time.Duration
	history        check.History
}

func newCluster(t *testing.T) *cluster {
	return &cluster{t: t, cache: map[string]Entry{}, leader: map[string]string{}, follower: map[string]string{},
		records: map[[2]string]Link{}, spent: map[string]int{}, lastID: 99_999}
}

func (c *cluster) fails(name string) bool       { return slices.Contains(c.failing, name) }
func (c *cluster) Shard(name string) Shard      { return machine{c, name} }
func (c *cluster) NextID() uint64               { c.lastID++; return c.lastID }
func (c *cluster) TakeToken(client string) bool { c.spent[client]++; return c.spent[client] <= 3 }

func (c *cluster) Cache(name string) (Cache, bool) {
	if c.fails(noCache) {
		return nil, false
	}
	return machine{c, name}, true
}

// A machine is the cache node or shard that owns a string.
type machine struct {
	*cluster
	owns string
}

func (m machine) call(ctx context.Context, name, about string, apply func()) error {
	if slices.Contains(m.calls, name) {
		check.Fail(m.t, m.what, "at most one call to "+name+" (rule 5)", "a second call")
	}
	m.calls = append(m.calls, name)
	check.Equal(m.t, "the string that selects the machine for "+name+" in "+m.what, m.owns, about)
	if ctx.Value(m.cluster) == nil || ctx.Done() == nil && name != "Delete" {
		check.Fail(m.t, "the context of "+name+" (rule 5)", "the request's context", "another one")
	}
	if !m.fails(name) {
		if apply(); !m.fails(name + "'s response") {
			return nil
		}
	}
	return errors.New(name + " timed out")
}

func lookUp[K comparable, V any](failure error, table map[K]V, key K) (value V, err error) {
	if failure != nil {
		return value, failure
	}
	if found, ok := table[key]; ok {
		return found, nil
	}
	return value, fmt.Errorf("%v: %w", key, ErrNotFound)
}

func (m machine) Get(ctx context.Context, code string) (Entry, error) {
	return lookUp(m.call(ctx, "Get", code, func() {}), m.cache, code)
}

func (m machine) Set(ctx context.Context, code string, entry Entry, ttl time.Duration) error {
	return m.call(ctx, "Set", code, func() { m.cache[code], m.ttl = entry, ttl })
}

func (m machine) Delete(ctx context.Context, code string) error {
	return m.call(ctx, "Delete", code, func() { delete(m.cache, code) })
}

func (m machine) ReadFollower(ctx context.Context, code string) (string, error) {
	return lookUp(m.call(ctx, "ReadFollower", code, func() {}), m.follower, code)
}

func (m machine) ReadLeader(ctx context.Context, code string) (string, error) {
	return lookUp(m.call(ctx, "ReadLeader", code, func() {}), m.leader, code)
}

func (m machine) InsertLink(ctx context.Context, link Link) error {
	return m.call(ctx, "InsertLink", link.Code, func() { m.leader[link.Code] = link.URL })
}

func (m machine) FindRecord(ctx context.Context, client, key string) (Link, error) {
	return lookUp(m.call(ctx, "FindRecord", key, func() {}), m.records, [2]string{client, key})
}

func (m machine) InsertRecord(ctx context.Context, client, key string, link Link) (Link, error) {
	id := [2]string{client, key}
	insert := func() { m.records[id] = cmp.Or(m.records[id], *cmp.Or(m.rival, &link)) }
	return lookUp(m.call(ctx, "InsertRecord", key, insert), m.records, id)
}

func (c *cluster) begin(call string, failing []string) context.Context {
	if len(failing) > 0 {
		call += " with a failure of " + strings.Join(failing, " and ")
	}
	c.what, c.failing, c.calls = c.history.Add("%s", call), failing, nil
	return context.WithValue(c.t.Context(), c, true)
}

func (c *cluster) expect(actual string, err error, expected string, expectedErr error, calls []string) {
	check.ErrorIs(c.t, "the error from "+c.what, err, expectedErr)
	for _, other := range []error{ErrNotFound, ErrUnavailable} {
		if other != expectedErr && errors.Is(err, other) {
			check.Fail(c.t, c.what, "only "+check.Show(expectedErr), check.Show(err))
		}
	}
	if err == nil {
		check.Equal(c.t, c.what, actual, expected)
	}
	if c.fails(noCache) {
		calls = slices.DeleteFunc(calls, func(s string) bool { return s == "Get" || s == "Set" || s == "Delete" })
	}
	check.Equal(c.t, "the calls made by "+c.what, c.calls, calls)
}

func (c *cluster) resolve(code string, failing ...string) {
	ctx := c.begin(fmt.Sprintf("Resolve(%q)", code), failing)
	defer check.ReportPanic(c.t, c.what)
	var expected error
	calls, ttl := []string{"Get"}, TTL
	entry, hit := c.cache[code]
	if !hit || c.fails("Get") || c.fails(noCache) {
		entry = Entry{URL: c.leader[code], Missing: c.leader[code] == ""}
		switch {
		case c.follower[code] != "" && !c.fails("ReadFollower"):
			calls = append(calls, "ReadFollower", "Set")
		case c.fails("ReadLeader"):
			calls, expected = append(calls, "ReadFollower", "ReadLeader"), ErrUnavailable
		default:
			calls = append(calls, "ReadFollower", "ReadLeader", "Set")
		}
	}
	if entry.Missing {
		expected, ttl = cmp.Or(expected, ErrNotFound), NegativeTTL
	}
	url, err := Resolve(ctx, c, code)
	c.expect(url, err, entry.URL, expected, calls)
	if slices.Contains(c.calls, "Set") && !c.fails("Set") {
		check.Equal(c.t, "the entry and TTL cached by "+c.what, []any{c.cache[code], c.ttl}, []any{entry, ttl})
	}
}

func (c *cluster) create(client, key, url string, failing ...string) {
	ctx := c.begin(fmt.Sprintf("Create(%q, %q, %q)", client, key, url), failing)
	defer check.ReportPanic(c.t, c.what)
	var expected error
	var calls []string
	step := func(name string) {
		if expected == nil {
			if calls = append(calls, name); name != "Delete" && (c.fails(name) || c.fails(name+"'s response")) {
				expected = ErrUnavailable
			}
		}
	}
	spent, links := maps.Clone(c.spent), maps.Clone(c.leader)
	link, found := c.records[[2]string{client, key}]
	if step("FindRecord"); expected == nil && !found {
		if spent[client]++; spent[client] > 3 {
			expected = ErrRateLimited
		}
		step("InsertRecord")
		link = *cmp.Or(c.rival, &Link{Code: Encode(c.lastID + 1), URL: url})
	}
	if link.URL != url {
		expected = cmp.Or(expected, ErrKeyReused)
	}
	if expected == nil && !c.fails("InsertLink") {
		links[link.Code] = url
	}
	step("InsertLink")
	step("Delete")

	code, err := Create(ctx, c, client, key, url)
	if last := len(c.calls) - 1; err != nil && last >= 0 && c.calls[last] == "Delete" {
		c.calls = c.calls[:last] // Deleting the entry after a failed write is harmless.
	}
	c.expect(code, err, link.Code, expected, calls)
	check.Equal(c.t, "the stored links after "+c.what, c.leader, links)
	check.Equal(c.t, "each client's calls to TakeToken, up to "+c.what, c.spent, spent)
	if entry, cached := c.cache[code]; cached && err == nil && !c.fails("Delete") && !c.fails(noCache) {
		check.Fail(c.t, "the code's cache entry after "+c.what, "none", check.Show(entry))
	}
}

func (c *cluster) replicate() *cluster {
	c.history.Add("the followers catch up")
	maps.Copy(c.follower, c.leader)
	return c
}

func withLink(t *testing.T) *cluster {
	c := newCluster(t)
	c.history.Add(`the leader stores "abc"`)
	c.leader["abc"] = page
	return c
}
