package ttlcache_test

import (
	"strings"
	"testing"
	"time"

	. "exercises/05_system_design_fundamentals/ttl_cache/go"
	"kit/check"
)

func TestReturnsTheLatestValue(t *testing.T) {
	play(t, time.Minute, "eur=1.08 eur gbp eur=1.09 eur eur= eur")
}

func TestAnEntryExpiresExactlyAtItsTTL(t *testing.T) {
	play(t, time.Minute, "eur=1.08 59s eur 1s eur 1s eur 50000h eur")
	play(t, time.Second, "1ns eur=1.08 999999999ns eur 1ns eur")
}

func TestEveryPutResetsTheTTL(t *testing.T) {
	play(t, time.Minute, "eur=1.08 40s eur=1.08 40s eur 40s eur eur=1.08 eur")
}

func TestKeysExpireIndependently(t *testing.T) {
	play(t, time.Minute, "eur=1.08 40s gbp=1.27 40s eur gbp")
}

func TestRandomCalls(t *testing.T) {
	for rng, size := range check.Cases(300, 40) {
		script := ""
		for range size {
			script += check.Pick(rng, " ", " 500ms ") + check.Pick(rng, "a", "A", "ab")
			script += check.Pick(rng, "", "", "", "=", "=1", "=2")
		}
		play(t, time.Duration(rng.IntN(6))*time.Second/2, script)
	}
}

// play compares a cache with a model. In a script, "a=1" is a Put, "a" is a Get, and "5s" lets time pass.
func play(t *testing.T, ttl time.Duration, script string) {
	t.Helper()
	var history check.History
	history.Add("New(%v)", ttl)
	defer history.ReportPanic(t)
	cache, values, written := New(ttl), map[string]string{}, map[string]time.Time{}
	now := time.Date(2024, 5, 1, 12, 0, 0, 0, time.UTC)
	for word := range strings.FieldsSeq(script) {
		clock := now.Format("15:04:05.999999999")
		if wait, err := time.ParseDuration(word); err == nil {
			now = now.Add(wait)
		} else if key, value, isPut := strings.Cut(word, "="); isPut {
			history.Add("Put(%q, %q, %s)", key, value, clock)
			cache.Put(key, value, now)
			values[key], written[key] = value, now
		} else {
			expected := []any{"", false}
			if now.Sub(written[key]) < ttl {
				expected = []any{values[key], true}
			}
			what := history.Add("Get(%q, %s)", key, clock)
			actual, ok := cache.Get(key, now)
			check.Equal(t, what, []any{actual, ok}, expected)
		}
	}
}
