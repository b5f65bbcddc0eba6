package bluegreen_test

import (
	"fmt"
	"testing"
	"time"

	. "exercises/14_cicd/cd_blue_green/go"
	"kit/check"
)

const (
	window  = 10 * time.Minute
	wanted  = 5
	nothing = Kind("")
)

var switchedAt = time.Date(2025, time.March, 3, 9, 0, 0, 500, time.UTC)

var (
	isWanted     = []int{wanted}
	notWanted    = []int{wanted - 1, wanted + 1}
	scaledDown   = []pods{{0, 0}}
	starting     = []pods{{3, 0}, {3, 2}}
	allReady     = []pods{{1, 1}, {3, 3}}
	running      = []pods{{3, 0}, {3, 2}, {1, 1}, {3, 3}}
	drained      = []int{0}
	busy         = []int{1, 40}
	failed       = []SmokeResult{Failed}
	notFailed    = []SmokeResult{Untested, Passed}
	insideWindow = []time.Duration{0, window - time.Nanosecond}
	afterWindow  = []time.Duration{window, 48 * time.Hour}
)

func TestAReleaseReplacesAnyOtherVersion(t *testing.T) {
	states{liveVersion: notWanted, version: notWanted, inFlight: drained}.expect(t, Deploy)
}

func TestAScaledDownSetIsDeployedAgain(t *testing.T) {
	states{liveVersion: notWanted, version: isWanted, pods: scaledDown, smoke: notFailed}.expect(t, Deploy)
}

func TestAReleaseWaitsUntilAllPodsAreReady(t *testing.T) {
	states{liveVersion: notWanted, version: isWanted, pods: starting, smoke: notFailed}.expect(t, nothing)
}

func TestReadyPodsAreTestedAndThenMadeLive(t *testing.T) {
	ready := states{liveVersion: notWanted, version: isWanted, pods: allReady}
	ready.smoke = []SmokeResult{Untested}
	ready.expect(t, SmokeTest)
	ready.smoke = []SmokeResult{Passed}
	ready.expect(t, Switch)
}

func TestAFailedSmokeTestAbandonsTheRelease(t *testing.T) {
	abandoned := states{liveVersion: notWanted, version: isWanted, inFlight: drained, smoke: failed}
	abandoned.pods = running
	abandoned.expect(t, ScaleDown)
	abandoned.pods = scaledDown
	abandoned.expect(t, nothing)
}

func TestIdlePodsAreKeptUntilTheWindowEnds(t *testing.T) {
	states{liveVersion: isWanted, smoke: notFailed, elapsed: insideWindow}.expect(t, nothing)
	states{liveVersion: isWanted, pods: running, inFlight: drained, elapsed: afterWindow}.expect(t, ScaleDown)
	states{liveVersion: isWanted, pods: scaledDown}.expect(t, nothing)
}

func TestFailedPodsAreNotKeptForARollback(t *testing.T) {
	states{liveVersion: isWanted, pods: running, inFlight: drained, smoke: failed}.expect(t, ScaleDown)
}

func TestNoRequestIsInterrupted(t *testing.T) {
	states{liveVersion: notWanted, version: notWanted, inFlight: busy}.expect(t, nothing)
	states{liveVersion: notWanted, version: isWanted, inFlight: busy, smoke: failed}.expect(t, nothing)
	states{liveVersion: isWanted, inFlight: busy}.expect(t, nothing)
}

func TestAReleaseAndARollbackFromStartToFinish(t *testing.T) {
	c := Cluster{Wanted: 2, Live: Blue, Now: switchedAt, Window: time.Minute, Sets: map[Color]PodSet{
		Blue:  {Version: 1, Pods: 2, Ready: 2, Smoke: Passed},
		Green: {Smoke: Untested},
	}}
	expectAction(t, c, Action{Kind: Deploy, Color: Green, Version: 2})
	c.Sets[Green] = PodSet{Version: 2, Pods: 2, Ready: 2, Smoke: Untested}
	expectAction(t, c, Action{Kind: SmokeTest, Color: Green})
	c.Sets[Green] = PodSet{Version: 2, Pods: 2, Ready: 2, Smoke: Passed}
	expectAction(t, c, Action{Kind: Switch, Color: Green})

	c.Live = Green
	c.SwitchedAt = c.Now
	expectAction(t, c, Action{})

	rollback := c
	rollback.Wanted = 1
	expectAction(t, rollback, Action{Kind: Switch, Color: Blue})

	c.Now = c.Now.Add(time.Minute)
	expectAction(t, c, Action{Kind: ScaleDown, Color: Blue})
}

// states describes every combination of its fields' values. A nil field stands for all usual values.
type states struct {
	liveVersion []int
	version     []int // This field and the next three belong to the idle set.
	pods        []pods
	inFlight    []int
	smoke       []SmokeResult
	elapsed     []time.Duration
}

type pods struct{ total, ready int }

func orAll[T any](values []T, groups ...[]T) []T {
	if values != nil {
		return values
	}
	for _, group := range groups {
		values = append(values, group...)
	}
	return values
}

func (s states) idleSets() []PodSet {
	var sets []PodSet
	for _, version := range orAll(s.version, notWanted, isWanted) {
		for _, count := range orAll(s.pods, running, scaledDown) {
			for _, inFlight := range orAll(s.inFlight, drained, busy) {
				if count.total == 0 && inFlight > 0 {
					continue
				}
				for _, smoke := range orAll(s.smoke, notFailed, failed) {
					sets = append(sets, PodSet{
						Version: version, Pods: count.total, Ready: count.ready,
						InFlight: inFlight, Smoke: smoke,
					})
				}
			}
		}
	}
	return sets
}

// expect checks that the controller takes the same kind of action in all of these states.
func (s states) expect(t *testing.T, kind Kind) {
	t.Helper()
	for _, idle := range s.idleSets() {
		for _, elapsed := range orAll(s.elapsed, insideWindow, afterWindow) {
			for _, version := range s.liveVersion {
				healthy := PodSet{Version: version, Pods: 3, Ready: 3, InFlight: 7, Smoke: Passed}
				unhealthy := PodSet{Version: version, Pods: 3, Smoke: Passed}
				for _, live := range []PodSet{healthy, unhealthy} {
					expectForBothColors(t, live, idle, elapsed, kind)
				}
			}
		}
	}
}

func expectForBothColors(t *testing.T, live, idle PodSet, elapsed time.Duration, kind Kind) {
	t.Helper()
	for _, colors := range [][2]Color{{Blue, Green}, {Green, Blue}} {
		cluster := Cluster{
			Wanted:     wanted,
			Live:       colors[0],
			Sets:       map[Color]PodSet{colors[0]: live, colors[1]: idle},
			Now:        switchedAt.Add(elapsed),
			SwitchedAt: switchedAt,
			Window:     window,
		}
		var expected Action
		if kind != nothing {
			expected = Action{Kind: kind, Color: colors[1]}
		}
		if kind == Deploy {
			expected.Version = wanted
		}
		expectAction(t, cluster, expected)
	}
}

func expectAction(t *testing.T, c Cluster, expected Action) {
	t.Helper()
	what := fmt.Sprintf("NextAction with version %d wanted and %s live, %v after a switch with a %v window",
		c.Wanted, c.Live, c.Now.Sub(c.SwitchedAt), c.Window)
	what += fmt.Sprintf("\nblue:  %+v\ngreen: %+v", c.Sets[Blue], c.Sets[Green])
	defer check.ReportPanic(t, what)
	check.Equal(t, what, NextAction(c), expected)
}
