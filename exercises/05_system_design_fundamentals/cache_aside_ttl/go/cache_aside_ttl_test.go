package cacheaside_test

import (
	"context"
	"errors"
	"fmt"
	"maps"
	"slices"
	"testing"
	"testing/synctest"
	"time"

	. "exercises/05_system_design_fundamentals/cache_aside_ttl/go"
	"kit/check"
)

var errDown = errors.New("connection reset")

func TestAMissFillsTheCacheAndAHitSkipsTheSource(t *testing.T) {
	b := newBackends()
	b.rows = map[string]string{"7": "tea", "empty": ""}
	for _, key := range []string{"7", "7", "empty", "empty"} {
		b.checkGet(t, key)
	}
}

func TestAMissingRowIsCachedBriefly(t *testing.T) {
	b := newBackends()
	b.checkGet(t, "8")
	b.checkGet(t, "8")
}

func TestPutWritesAndThenDeletes(t *testing.T) {
	b := newBackends()
	b.entries["8"] = Entry{Missing: true}
	for _, value := range []string{"cake", "cake", "pie"} {
		b.checkPut(t, "8", value)
		b.checkGet(t, "8")
	}
}

func TestPutDeletesDespiteErrorsAndCancellation(t *testing.T) {
	b := newBackends()
	for _, b.cancelIn = range []string{"", "Source.Write", "Cache.Delete"} {
		for _, b.failures = range []map[string]error{nil, {"Source.Write": errDown}} {
			b.checkPut(t, "8", "cake")
		}
	}
	check.Equal(t, "whether Cache.Delete outlives a cancellation during that call", b.detached, true)
	b.cancelIn = "advance"
	ctx, what := b.begin(`Put("8", "pie")`)
	check.ErrorIs(t, what, b.store.Put(ctx, "8", "pie"), context.Canceled)
	check.Equal(t, "the calls that reached a server in "+what, b.calls, []string{"Cache.Delete"})

	b.calls = nil
	expired, cancel := context.WithTimeout(context.Background(), 0)
	defer cancel()
	b.store.Put(expired, "8", "pie")
	check.Equal(t, "the calls that reached a server in a Put past its deadline", b.calls,
		[]string{"Cache.Delete"})
}

func TestPutDeletesAfterASlowWrite(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		b := newBackends()
		b.writeTime = 2 * time.Hour
		for _, b.cancelIn = range []string{"", "Source.Write"} {
			for _, b.failures = range []map[string]error{nil, {"Source.Write": errDown}} {
				b.checkPut(t, "8", "cake")
			}
		}
	})
}

func TestGetPassesItsContextOn(t *testing.T) {
	for _, name := range []string{"Cache.Get", "Source.Read", "Cache.Set"} {
		for _, key := range []string{"7", "8"} {
			b := newBackends()
			b.rows["7"], b.cancelIn = "tea", name
			ctx, _ := b.begin("Get")
			b.store.Get(ctx, key)
			check.Equal(t, "whether "+name+" is canceled along with Get's context", !b.detached, true)
		}
	}
}

func TestMatchesTheModelWithRandomFailures(t *testing.T) {
	for rng, size := range check.Cases(300, 30) {
		b := newBackends()
		keys := []string{"tea", "", check.Pick(rng, check.SimilarNames("tea")...)}
		for range size {
			clear(b.failures)
			for _, name := range []string{"Cache.Get", "Cache.Set", "Cache.Delete", "Source.Read", "Source.Write"} {
				if rng.IntN(4) == 0 {
					b.failures[name] = check.Pick(rng, errDown, context.DeadlineExceeded, context.Canceled)
				}
			}
			switch key := check.Pick(rng, keys...); rng.IntN(6) {
			case 0:
				b.history.Add("%q expires", key)
				delete(b.entries, key)
			case 1, 2:
				b.checkPut(t, key, check.Pick(rng, "", "cake", " Café "))
			default:
				b.checkGet(t, key)
			}
		}
	}
}

func TestJitterIsUniformAndNewEveryTime(t *testing.T) {
	b := newBackends()
	b.rows["7"] = "tea"
	var fifths [5]int
	for range 2000 {
		clear(b.entries)
		b.checkGet(t, "7")
		fifths[min(4, (b.ttl-TTL)*5/Jitter)]++
	}
	// Chance can't reach these bounds, even with jitter in whole seconds.
	if slices.Min(fifths[:]) < 240 || slices.Max(fifths[:]) > 700 {
		check.Fail(t, "2,000 TTLs for one key", "about 400 in each fifth of the range", "an uneven distribution")
	}
}

// backends is both the cache and the source.
type backends struct {
	store     *Store
	entries   map[string]Entry
	rows      map[string]string
	failures  map[string]error
	cancelIn  string // The call during which the caller's context is canceled, or "advance".
	cancel    func()
	calls     []string
	detached  bool // Whether a call failed to notice the cancellation.
	ttl       time.Duration
	writeTime time.Duration
	history   check.History
}

func newBackends() *backends {
	b := &backends{entries: map[string]Entry{}, rows: map[string]string{}, failures: map[string]error{}}
	b.store = &Store{Cache: b, Source: b}
	return b
}

func (b *backends) call(ctx context.Context, name string) error {
	if err := ctx.Err(); err != nil {
		return fmt.Errorf("%s: %w", name, err)
	}
	if b.calls = append(b.calls, name); len(b.calls) > 100 {
		panic("a failed call is retried over and over")
	}
	if name == b.cancelIn {
		b.cancel()
		b.detached = ctx.Err() == nil
	}
	if err := b.failures[name]; err != nil {
		return fmt.Errorf("%s: %w", name, err)
	}
	return nil
}

func (b *backends) Get(ctx context.Context, key string) (Entry, error) {
	if err := b.call(ctx, "Cache.Get"); err != nil {
		return Entry{}, err
	}
	if entry, ok := b.entries[key]; ok {
		return entry, nil
	}
	return Entry{}, fmt.Errorf("key %q: %w", key, ErrMiss)
}

func (b *backends) Set(ctx context.Context, key string, entry Entry, ttl time.Duration) error {
	err := b.call(ctx, "Cache.Set")
	if b.ttl = ttl; err == nil {
		b.entries[key] = entry
	}
	return err
}

func (b *backends) Delete(ctx context.Context, key string) error {
	err := b.call(ctx, "Cache.Delete")
	if err == nil {
		delete(b.entries, key)
	}
	return err
}

func (b *backends) Read(ctx context.Context, key string) (string, error) {
	if err := b.call(ctx, "Source.Read"); err != nil {
		return "", err
	}
	if value, ok := b.rows[key]; ok {
		return value, nil
	}
	return "", fmt.Errorf("key %q: %w", key, ErrNotFound)
}

// Write always stores the value, because only its response is ever lost.
func (b *backends) Write(ctx context.Context, key, value string) error {
	b.rows[key] = value
	defer time.Sleep(b.writeTime)
	return b.call(ctx, "Source.Write")
}

func (b *backends) begin(call string) (ctx context.Context, what string) {
	if len(b.failures) > 0 {
		call += fmt.Sprint(" with failures in ", slices.Sorted(maps.Keys(b.failures)))
	}
	if b.writeTime > 0 {
		call += fmt.Sprint(", with a write that takes ", b.writeTime)
	}
	if b.cancelIn != "" {
		call += ", canceled in " + b.cancelIn
	}
	b.calls = nil
	if ctx, b.cancel = context.WithCancel(context.Background()); b.cancelIn == "advance" {
		b.cancel()
	}
	return ctx, b.history.Add("%s", call)
}

func (b *backends) checkGet(t *testing.T, key string) {
	defer b.history.ReportPanic(t)
	ctx, what := b.begin(fmt.Sprintf("Get(%q)", key))
	entries, calls := maps.Clone(b.entries), []string{"Cache.Get"}
	entry, hit := entries[key]
	var expected error
	if !hit || b.failures["Cache.Get"] != nil {
		value, found := b.rows[key]
		entry, calls = Entry{Value: value, Missing: !found}, append(calls, "Source.Read")
		if expected = b.failures["Source.Read"]; expected == nil {
			if calls = append(calls, "Cache.Set"); b.failures["Cache.Set"] == nil {
				entries[key] = entry
			}
		}
	}
	if expected == nil && entry.Missing {
		expected = ErrNotFound
	}
	value, err := b.store.Get(ctx, key)
	b.checkError(t, what, err, expected)
	if err == nil {
		check.Equal(t, what, value, entry.Value)
	}
	check.Equal(t, "the calls made by "+what, b.calls, calls)
	check.Equal(t, "the cache after "+what, b.entries, entries)
	if filled := len(calls) == 3; filled && entry.Missing {
		check.Equal(t, "the TTL of the negative entry from "+what, b.ttl, NegativeTTL)
	} else if filled && (b.ttl < TTL || b.ttl > TTL+Jitter) {
		fmt.Printf("The TTL was %v. TTL is %v, and Jitter is %v.\n", b.ttl, TTL, Jitter)
		check.Fail(t, "the TTL from "+what, "between TTL and TTL+Jitter", "outside that range")
	}
}

func (b *backends) checkPut(t *testing.T, key, value string) {
	defer b.history.ReportPanic(t)
	ctx, what := b.begin(fmt.Sprintf("Put(%q, %q)", key, value))
	entries, rows := maps.Clone(b.entries), maps.Clone(b.rows)
	if rows[key] = value; b.failures["Cache.Delete"] == nil {
		delete(entries, key)
	}
	b.checkError(t, what, b.store.Put(ctx, key, value), b.failures["Source.Write"])
	check.Equal(t, "the calls that reached a server in "+what, b.calls, []string{"Source.Write", "Cache.Delete"})
	check.Equal(t, "the source after "+what, b.rows, rows)
	check.Equal(t, "the cache after "+what, b.entries, entries)
}

func (b *backends) checkError(t *testing.T, what string, actual, expected error) {
	check.ErrorIs(t, what, actual, expected)
	for _, other := range append(slices.Collect(maps.Values(b.failures)), ErrMiss, ErrNotFound) {
		if other != expected && errors.Is(actual, other) {
			check.Fail(t, what, "only "+check.Show(expected), check.Show(actual))
		}
	}
}
