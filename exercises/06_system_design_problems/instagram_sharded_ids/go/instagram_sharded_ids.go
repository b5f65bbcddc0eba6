// # Instagram: Snowflake-style IDs and logical shards
//
// Photos are sharded across many databases, and there is no central counter to assign IDs. The IDs still
// have to be unique, sort by time, and identify the shard that stores the photo. Implement the ID format,
// a generator and the map from shards to servers. Only one goroutine uses them.
//
// 1. Starting from the most significant bit, an ID consists of a 41-bit timestamp in milliseconds, a
//    13-bit logical shard and a 10-bit sequence number.
// 2. `Next` returns the smallest allowed ID whose timestamp isn't earlier than the clock's time.
// 3. A shard's IDs strictly increase, even if the clock stalls or jumps backward.
// 4. A timestamp is never later than the latest time that the shard's clock has shown. If that leaves no
//    ID, `Next` returns an `*ExhaustedError` instead of waiting.
// 5. A resumed generator continues as if it had never stopped.
// 6. A user's logical shard is the user ID modulo the number of logical shards.
// 7. Initially, shard `s` is on server `s % servers`.
//
// The comments in the code specify the rest.
//
// Example, from "Sharding & IDs at Instagram": user 31341 is on shard 1341 of 2000. With timestamp
// 1387263000 and sequence number 905, the ID is 11637205501278089.
//
// How it's tested: the tests check the example and each individual bit. They stall a fake clock and set it
// back while restarting generators and requesting more than 1,024 IDs per millisecond. The clock can also
// change between two reads in the same call. Other tests move shards between servers.

package shardedid

import (
	"errors"
	"fmt"
)

const (
	TimeBits     = 41
	ShardBits    = 13
	SequenceBits = 10
)

var ErrOutOfRange = errors.New("the value doesn't fit in its field")

type ExhaustedError struct {
	RetryAt int64 // The earliest time at which a retry will succeed.
}

func (e *ExhaustedError) Error() string {
	return fmt.Sprintf("no IDs are left until millisecond %d", e.RetryAt)
}

type ID uint64

// Compose returns ErrOutOfRange if a value is negative or too large for its field.
func Compose(ms int64, shard, sequence int) (ID, error) {
	panic("step 1: pack the three fields into an ID")
}

// Split is the inverse of Compose.
func (id ID) Split() (ms int64, shard, sequence int) {
	panic("step 2: unpack an ID")
}

// A Clock returns the time in milliseconds, which is never negative.
type Clock func() int64

// A Generator generates the IDs for one logical shard.
type Generator struct {
	// Add your fields here.
}

// NewGenerator is for a valid shard that has no IDs yet.
func NewGenerator(shard int, clock Clock) *Generator {
	panic("step 3: decide what a generator has to remember")
}

// Resume is called after a restart, with the last ID that the shard generated.
func Resume(last ID, clock Clock) *Generator {
	panic("step 4: recover the state from the last ID")
}

// Next returns ErrOutOfRange if the clock's time doesn't fit in an ID. A call that fails changes nothing.
func (g *Generator) Next() (ID, error) {
	panic("step 5: return a greater ID, regardless of the clock")
}

// A ShardMap maps logical shards to servers. There are 1 to 8,192 of each.
type ShardMap struct {
	// Add your fields here.
}

func NewShardMap(shards, servers int) *ShardMap {
	panic("step 6: distribute the shards across the servers")
}

func (m *ShardMap) ShardOf(user uint64) int {
	panic("step 7: find the shard for this user's photos")
}

// ServerOf finds a photo's server from its ID alone.
func (m *ShardMap) ServerOf(photo ID) int {
	panic("step 8: find the server that stores this photo")
}

// Move moves one shard, possibly to a new server.
func (m *ShardMap) Move(shard, server int) {
	panic("step 9: move one shard")
}
