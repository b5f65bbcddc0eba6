package indexes_test

import (
	"fmt"
	"strings"
	"testing"

	. "exercises/17_performance/index_prefix/go"
	"kit/check"
)

func expect(t *testing.T, index, equal, ranges string, expected int) {
	t.Helper()
	i, e, r := strings.Fields(index), strings.Fields(equal), strings.Fields(ranges)
	what := fmt.Sprintf("Useful for an index on %v, with = on %v and a range on %v", i, e, r)
	defer check.ReportPanic(t, what)
	check.Equal(t, what, Useful(i, e, r), expected)
}

func TestEqualityConditionsExtendThePrefix(t *testing.T) {
	expect(t, "shop day cents", "shop", "", 1)
	expect(t, "shop day cents", "cents shop day", "", 3)
}

func TestAColumnWithoutAConditionEndsThePrefix(t *testing.T) {
	expect(t, "shop day cents", "shop cents", "", 1)
	expect(t, "shop day cents", "day", "cents", 0)
}

func TestARangeIsTheLastColumnOfThePrefix(t *testing.T) {
	expect(t, "shop day cents", "cents shop", "day", 2)
	expect(t, "shop day cents", "", "day shop", 1)
}

func TestRandomConditions(t *testing.T) {
	columns := []string{"shop", "day", "shop_id", "cents", "weekday"}
	for rng, size := range check.Cases(1000, 5) {
		size = min(size, 4)
		operators, lists := make([]byte, len(columns)), map[byte]string{}
		for _, i := range rng.Perm(len(columns)) {
			operators[i] = check.Pick[byte](rng, '=', '=', '<', ' ')
			lists[operators[i]] += " " + columns[i]
		}
		unused := strings.TrimPrefix(strings.TrimLeft(string(operators[:size]), "="), "<")
		expect(t, strings.Join(columns[:size], " "), lists['='], lists['<'], size-len(unused))
	}
}
