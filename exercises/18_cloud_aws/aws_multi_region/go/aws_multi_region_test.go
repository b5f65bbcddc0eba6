package multiregion_test

import (
	"fmt"
	"maps"
	"slices"
	"strings"
	"testing"
	"time"

	. "exercises/18_cloud_aws/aws_multi_region/go"
	"kit/check"
)

// checkRouter takes checks such as "eu-" for a failure and "us+" for a success.
func checkRouter(t *testing.T, fallback map[Region]Region, threshold int, checks string) {
	var history check.History
	defer history.ReportPanic(t)
	what := history.Add("NewRouter(%s, %d)", check.Show(fallback), threshold)
	router, results, down := NewRouter(maps.Clone(fallback), threshold), map[Region]string{}, map[Region]bool{}
	checkRoutes := func() {
		for _, own := range Regions {
			choices := []Region{own, fallback[own], EU, US, AP}
			expected := choices[max(0, slices.IndexFunc(choices, func(r Region) bool { return !down[r] }))]
			check.Equal(t, fmt.Sprintf("Resolve(%s) after %s", own, what), router.Resolve(own), expected)
		}
	}
	checkRoutes()
	for field := range strings.FieldsSeq(checks) {
		region, sign := Region(field[:2]), field[2:]
		what = history.Add("OnCheck(%s, %t)", region, sign == "+")
		router.OnCheck(region, sign == "+")
		if results[region] += sign; strings.HasSuffix(results[region], strings.Repeat(sign, threshold)) {
			down[region] = sign == "-"
		}
		checkRoutes()
	}
}

func TestCustomersGoToTheirFirstHealthyChoice(t *testing.T) {
	checkRouter(t, map[Region]Region{EU: AP, US: EU, AP: EU}, 1, "eu- ap- us- ap+ eu+ ap- us+")
}

func TestHealthChangesAfterConsecutiveChecks(t *testing.T) {
	checkRouter(t, map[Region]Region{EU: US, US: AP, AP: EU}, 2, "eu- eu+ eu- us+ eu- eu+ eu- eu+ eu+ eu- eu-")
}

func TestRouterMatchesTheModelOnRandomChecks(t *testing.T) {
	for rng, size := range check.Cases(300, 60) {
		fallback, checks := map[Region]Region{}, ""
		for _, own := range Regions {
			fallback[own] = check.Pick(rng, others(own)...)
		}
		for range size {
			checks += string(check.Pick(rng, Regions...)) + check.Pick(rng, "+ ", "- ")
		}
		checkRouter(t, fallback, 1+rng.IntN(4), checks)
	}
}

func TestMergeComparesTimeThenRegionThenValue(t *testing.T) {
	zones := map[Region]*time.Location{
		EU: time.FixedZone("CET", 3600), US: time.FixedZone("EST", -5*3600), AP: time.FixedZone("JST", 9*3600),
	}
	var ascending []Version
	for _, nanos := range []int64{0, 1, 1e9} {
		for _, region := range []Region{AP, EU, US} {
			for _, value := range []string{"", "Z", "aa", "b"} {
				at := time.Unix(1_736_942_400, nanos).In(zones[region])
				ascending = append(ascending, Version{Value: value, Region: region, Time: at})
			}
		}
	}
	for i, a := range ascending {
		for j, b := range ascending {
			what := fmt.Sprintf("Merge(a, b)\na:        %s\nb:        %s", check.Show(a), check.Show(b))
			check.Equal(t, what, Merge(a, b), ascending[max(i, j)])
		}
	}
}

func validDesign(t *testing.T) Design {
	d := ChooseDesign()
	require := func(ok bool, field, expected string, actual any) {
		if !ok {
			check.Fail(t, "the design's "+field, expected, check.Show(actual))
		}
	}
	for _, own := range Regions {
		require(d.Capacity[own] > 0 && d.Capacity[own] <= 1e6, "Capacity", "1 to 1,000,000 per region", d.Capacity)
		require(slices.Contains(others(own), d.Fallback[own]), "Fallback", "another region for each", d.Fallback)
	}
	require(d.CheckEvery == 10*time.Second || d.CheckEvery == 30*time.Second,
		"CheckEvery", "10s or 30s", d.CheckEvery)
	require(d.Threshold >= 1 && d.Threshold <= 10, "Threshold", "1 to 10", d.Threshold)
	for i, duration := range []time.Duration{d.TTL, d.BackupEvery} {
		require(duration > 0 && duration%time.Second == 0,
			[]string{"TTL", "BackupEvery"}[i], "whole seconds, and at least 1s", duration)
	}
	for i, p := range []Placement{d.Carts, d.Stock, d.Orders} {
		require(p == Everywhere || p == Quorum || slices.Contains(Regions, Region(p)),
			[]string{"Carts", "Stock", "Orders"}[i], "Everywhere, Quorum or Home(region)", p)
	}
	return d
}

func TestCustomersFailOverWithin180Seconds(t *testing.T) {
	for _, region := range Regions {
		result := simulateTraffic(validDesign(t), region, func(now int) bool { return now >= 1 })
		what := fmt.Sprintf("seconds with errors when %s fails just after a check", region)
		check.AtMost(t, what, result.secondsWithErrors, 180)
	}
}

func TestNoRegionIsOverloaded(t *testing.T) {
	d := validDesign(t)
	for _, region := range Regions {
		result := simulateTraffic(d, region, func(now int) bool { return now >= 1 && now < 360 })
		for _, other := range Regions {
			what := fmt.Sprintf("the load on %s, compared with its capacity, when %s fails", other, region)
			check.AtMost(t, what, result.peak[other], d.Capacity[other])
		}
	}
}

func TestBriefOutagesDoNotTriggerAFailover(t *testing.T) {
	for _, region := range Regions {
		result := simulateTraffic(validDesign(t), region, func(now int) bool { return now%120 < 45 })
		what := fmt.Sprintf("seconds spent failed over when %s is down for 45 of every 120 seconds", region)
		check.Equal(t, what, result.secondsAway, 0)
	}
}

func TestCartsAreAlwaysWritable(t *testing.T) {
	for _, region := range Regions {
		what := fmt.Sprintf("rejected writes to carts, by region, when %s is cut off", region)
		check.Equal(t, what, simulateWrites(validDesign(t).Carts, region).rejected, nil)
	}
}

func TestStockIsNeverOversoldAndWritesAreFast(t *testing.T) {
	stock := validDesign(t).Stock
	for _, region := range Regions {
		what := fmt.Sprintf("sales made without seeing an earlier sale when %s is cut off", region)
		check.Equal(t, what, simulateWrites(stock, region).blind, 0)
	}
	check.AtMost(t, "the average write latency for stock, in ms", averageWriteMillis(stock), 70)
}

func TestOrdersSurviveTheLossOfARegion(t *testing.T) {
	for _, region := range Regions {
		result := simulateWrites(validDesign(t).Orders, region)
		check.Equal(t, fmt.Sprintf("accepted orders that are lost along with %s", region), result.stranded, 0)
		delete(result.rejected, region)
		check.Equal(t, fmt.Sprintf("orders rejected elsewhere when %s is lost", region), result.rejected, nil)
	}
}

func TestABadWriteCostsAtMostAnHour(t *testing.T) {
	what := "the data that is lost when a bad write comes just before a backup"
	check.AtMost(t, what, validDesign(t).BackupEvery, time.Hour)
}

func TestTheDesignIsWithinTheBudget(t *testing.T) {
	check.AtMost(t, "the monthly cost", validDesign(t).Cost(), 3100)
}
