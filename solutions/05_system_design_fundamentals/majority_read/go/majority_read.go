package quorum

import (
	"cmp"
	"errors"
	"slices"
)

var ErrUnavailable = errors.New("too few replicas responded")

type Versioned struct {
	Value   int
	Counter uint64
	Writer  string // The replica that accepted the write, from "A" to "Z".
}

// Read resolves a quorum read from the replicas' responses.
func Read(responses []*Versioned) (Versioned, error) {
	var received []Versioned
	for _, response := range responses {
		if response != nil {
			received = append(received, *response)
		}
	}
	if len(received) <= len(responses)/2 {
		return Versioned{}, ErrUnavailable
	}
	return slices.MaxFunc(received, func(a, b Versioned) int {
		return cmp.Or(cmp.Compare(a.Counter, b.Counter), cmp.Compare(a.Writer, b.Writer))
	}), nil
}
