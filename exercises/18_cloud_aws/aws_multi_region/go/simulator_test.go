package multiregion_test

import (
	"maps"
	"math"
	"slices"
	"time"

	. "exercises/18_cloud_aws/aws_multi_region/go"
)

type traffic struct {
	secondsWithErrors int // Some customers were sent to a region that was down.
	secondsAway       int // Some customers were served outside their own region.
	peak              map[Region]int
}

// simulateTraffic simulates twelve minutes, in which one region is down whenever isDown says so.
func simulateTraffic(d Design, failing Region, isDown func(second int) bool) traffic {
	type route struct{ own, target Region }
	router, result := NewRouter(maps.Clone(d.Fallback), d.Threshold), traffic{peak: map[Region]int{}}
	cachedUntil := map[route]int{}
	for now := range 720 {
		if now%int(d.CheckEvery/time.Second) == 0 {
			for _, region := range Regions {
				router.OnCheck(region, region != failing || !isDown(now))
			}
		}
		for _, own := range Regions {
			cachedUntil[route{own, router.Resolve(own)}] = now + int(d.TTL/time.Second)
		}
		load, away := map[Region]int{}, false
		for r, until := range cachedUntil {
			if now < until {
				load[r.target] += Load[r.own]
				result.peak[r.target] = max(result.peak[r.target], load[r.target])
				away = away || r.target != r.own
			}
		}
		if isDown(now) && load[failing] > 0 {
			result.secondsWithErrors++
		}
		if away {
			result.secondsAway++
		}
	}
	return result
}

type writes struct {
	rejected map[Region]int // By the customer's region.
	blind    int            // Accepted without seeing an earlier write.
	stranded int            // Accepted, but stored only in the isolated region.
}

// simulateWrites has each region's customers write one item every second for 20 seconds. Replication takes
// 2 seconds, and one region is cut off from second 10 on.
func simulateWrites(placement Placement, isolated Region) writes {
	type write struct {
		region Region
		second int
	}
	connected := func(a, b Region, now int) bool { return a == b || now < 10 || a != isolated && b != isolated }
	hasSeen := func(region Region, w write, now int) bool {
		replicated := w.second+2 <= now && connected(region, w.region, w.second+2)
		return placement == Quorum || w.region == region || replicated
	}
	result := writes{rejected: map[Region]int{}}
	var log []write
	for now := range 20 {
		for _, own := range Regions {
			reachable := func(other Region) bool { return connected(own, other, now) }
			if !slices.ContainsFunc(acknowledgers(placement, own), reachable) {
				result.rejected[own]++
				continue
			}
			accepted := write{own, now}
			if home := Region(placement); slices.Contains(Regions, home) {
				accepted.region = home
			}
			if slices.ContainsFunc(log, func(w write) bool { return !hasSeen(accepted.region, w, now) }) {
				result.blind++
			}
			if !hasSeen(others(isolated)[0], accepted, 60) {
				result.stranded++
			}
			log = append(log, accepted)
		}
	}
	return result
}

// acknowledgers returns the regions of which a write from own has to reach one.
func acknowledgers(placement Placement, own Region) []Region {
	switch placement {
	case Everywhere:
		return []Region{own}
	case Quorum:
		return others(own)
	}
	return []Region{Region(placement)}
}

func others(own Region) []Region {
	return slices.DeleteFunc([]Region{EU, US, AP}, func(region Region) bool { return region == own })
}

func averageWriteMillis(placement Placement) int {
	var sum, requests int
	for own, load := range Load {
		fastest := math.MaxInt
		for _, region := range acknowledgers(placement, own) {
			fastest = min(fastest, RoundTripMillis[own][region])
		}
		sum, requests = sum+load*fastest, requests+load
	}
	return sum / requests
}
