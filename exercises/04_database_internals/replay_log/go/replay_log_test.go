package replay_test

import (
	"strings"
	"testing"

	. "exercises/04_database_internals/replay_log/go"
	"kit/check"
)

type table = map[string]string

func expect(t *testing.T, log string, expected table, valid int) {
	t.Helper()
	what := "Replay(" + check.Show(log) + ")"
	defer check.ReportPanic(t, what)
	actual, n := Replay(log)
	check.Equal(t, "the table from "+what, actual, expected)
	check.Equal(t, "the number of valid bytes from "+what, n, valid)
}

func TestALaterLineOverridesAnEarlierOne(t *testing.T) {
	expect(t, "a=1\nb=2\na=3\n", table{"a": "3", "b": "2"}, 12)
}

func TestALineWithoutAnEqualsSignDeletes(t *testing.T) {
	expect(t, "a=1\na\nb\nb=2\n", table{"b": "2"}, 12)
}

func TestAnIncompleteLineIsIgnored(t *testing.T) {
	expect(t, "a=1\nb=22\na=3\nb\nc=4", table{"a": "3"}, 15)
	expect(t, "a=1\na", table{"a": "1"}, 4)
	expect(t, "", nil, 0)
}

func TestTheValueIsTheRestOfTheLine(t *testing.T) {
	for _, value := range []string{"", "x=y=", " 1 ", "1\r", "é", "\xff", strings.Repeat("x", 2_000_000)} {
		expect(t, "a="+value+"\n", table{"a": value}, len(value)+3)
	}
}

func TestRandomLogsTruncatedAtEveryByte(t *testing.T) {
	for rng, size := range check.Cases(100, 10) {
		log, model := "", table{}
		for range size {
			key, rest := check.Pick(rng, "a", "A", "ab", " a", "a\r", " ", "é"), check.Pick(rng, "", "=", "=1", "==é")
			line := key + rest + "\n"
			for cut := range len(line) {
				expect(t, log+line[:cut], model, len(log))
			}
			log += line
			if delete(model, key); rest != "" {
				model[key] = rest[1:]
			}
		}
	}
}
