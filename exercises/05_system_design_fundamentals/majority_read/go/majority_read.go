// # Quorum read from a majority of replicas
//
// You have queried every replica for a value. Only some have responded, and they don't all agree. A write
// is complete once a quorum of the replicas has stored it. What do you return to the client?
//
// Implement `Read`. `responses` has one entry per replica, which is nil if the replica didn't respond.
//
// 1. Reads and writes use the same quorum size: the smallest one with which a read can never miss a
//    completed write. Without a quorum of responses, or without any replicas, return `ErrUnavailable`.
// 2. The result is one of the responses, and it is never older than a write that has reached any of the
//    responding replicas.
// 3. Writes are ordered by `Counter`, and then alphabetically by `Writer`, so (2, B) is newer than (2, A).
//    Two responses with the same counter and writer always have the same value.
//
// Example with five replicas: two don't respond, two return 10 with counter 1, and one returns 7 with
// counter 2. The result is the response with the 7.
//
// Before you start: in the example, how can the write of 7 be complete when two of the three responses
// don't include it?
//
// How it's tested: the tests run examples for each rule, and compare random responses with a model.

package quorum

import "errors"

var ErrUnavailable = errors.New("too few replicas responded")

type Versioned struct {
	Value   int
	Counter uint64
	Writer  string // The replica that accepted the write, from "A" to "Z".
}

// Read resolves a quorum read from the replicas' responses.
func Read(responses []*Versioned) (Versioned, error) {
	panic("step 1: decide what you can safely return")
}
