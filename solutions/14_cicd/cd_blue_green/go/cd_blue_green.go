package bluegreen

import "time"

// A Color names one of the two sets of pods.
type Color string

const (
	Blue  Color = "blue"
	Green Color = "green"
)

// A SmokeResult is the outcome of a set's smoke test.
type SmokeResult string

const (
	Untested SmokeResult = "untested"
	Passed   SmokeResult = "passed"
	Failed   SmokeResult = "failed"
)

// A PodSet is a group of pods that run the same version.
type PodSet struct {
	Version  int
	Pods     int // The full replica count, or 0 if the set is scaled down.
	Ready    int
	InFlight int // The requests that the set is still serving.
	Smoke    SmokeResult
}

// A Cluster is a snapshot of everything that the controller knows.
type Cluster struct {
	Wanted     int
	Live       Color // The set that gets new requests.
	Sets       map[Color]PodSet
	Now        time.Time
	SwitchedAt time.Time
	Window     time.Duration
}

// A Kind says what an action does.
type Kind string

const (
	// Deploy replaces a set's pods with new ones that are untested and not ready yet.
	Deploy Kind = "deploy"
	// SmokeTest tests a set through its own route, and stores the result in Smoke.
	SmokeTest Kind = "smoke test"
	// Switch atomically makes a set live, and records the time.
	Switch Kind = "switch"
	// ScaleDown removes all pods in a set. Version and Smoke are unchanged.
	ScaleDown Kind = "scale down"
)

// An Action is one change to the cluster. The zero value does nothing.
type Action struct {
	Kind    Kind
	Color   Color
	Version int // The version to deploy, or 0 for the other kinds.
}

// NextAction returns the action that brings the cluster closer to the wanted state.
func NextAction(cluster Cluster) Action {
	// Every action applies to the idle set.
	color := Blue
	if cluster.Live == Blue {
		color = Green
	}
	idle := cluster.Sets[color]

	// The release is complete. Keep the idle pods for as long as a rollback could use them.
	if cluster.Sets[cluster.Live].Version == cluster.Wanted {
		expired := cluster.Now.Sub(cluster.SwitchedAt) >= cluster.Window
		if expired || idle.Smoke == Failed {
			return scaleDown(color, idle)
		}
		return Action{}
	}

	// The release is abandoned. Scaling down keeps Version and Smoke, so even a restarted controller
	// won't try it again.
	if idle.Version == cluster.Wanted && idle.Smoke == Failed {
		return scaleDown(color, idle)
	}
	return release(color, idle, cluster.Wanted)
}

// release returns the next step toward making version live on the idle set.
func release(color Color, idle PodSet, version int) Action {
	// Only deploy if no pods run this version yet. Reusing them is what makes a rollback fast.
	if idle.Version != version || idle.Pods == 0 {
		// Requests from before the last switch have to drain first.
		if idle.InFlight > 0 {
			return Action{}
		}
		return Action{Kind: Deploy, Color: color, Version: version}
	}

	if idle.Ready < idle.Pods {
		return Action{}
	}
	if idle.Smoke == Untested {
		return Action{Kind: SmokeTest, Color: color}
	}
	return Action{Kind: Switch, Color: color}
}

// scaleDown removes the idle set's pods once they have drained.
func scaleDown(color Color, idle PodSet) Action {
	if idle.Pods == 0 || idle.InFlight > 0 {
		return Action{}
	}
	return Action{Kind: ScaleDown, Color: color}
}
