package creation

import (
	"maps"
	"slices"
)

// A CycleError names a resource that depends on itself, directly or indirectly.
type CycleError struct{ Resource string }

func (e *CycleError) Error() string { return e.Resource + " is on a dependency cycle" }

// Steps returns each resource's step. needs maps a resource to its dependencies, which may repeat.
// Every dependency is also a key of needs.
func Steps(needs map[string][]string) (map[string]int, error) {
	steps, onPath := map[string]int{}, map[string]bool{}
	var visit func(resource string) error
	visit = func(resource string) error {
		if onPath[resource] {
			return &CycleError{Resource: resource}
		}
		if steps[resource] > 0 {
			return nil
		}
		onPath[resource] = true
		latest := 0
		for _, dependency := range needs[resource] {
			if err := visit(dependency); err != nil {
				return err
			}
			latest = max(latest, steps[dependency])
		}
		delete(onPath, resource)
		steps[resource] = latest + 1
		return nil
	}
	// A map's order is random. Sorting makes the error the same on every run.
	for _, resource := range slices.Sorted(maps.Keys(needs)) {
		if err := visit(resource); err != nil {
			return nil, err
		}
	}
	return steps, nil
}
