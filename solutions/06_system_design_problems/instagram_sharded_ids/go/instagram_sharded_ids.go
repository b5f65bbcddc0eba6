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

// The timestamp takes the most significant bits, so IDs sort by time.
const (
	timeShift  = ShardBits + SequenceBits
	shardShift = SequenceBits
)

// A field's maximum has all of its bits set, so it is also the field's mask.
const (
	maxTime     = 1<<TimeBits - 1
	maxShard    = 1<<ShardBits - 1
	maxSequence = 1<<SequenceBits - 1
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
	// Packing doesn't detect overflow: extra bits would spill into another field or be lost.
	timeFits := 0 <= ms && ms <= maxTime
	shardFits := 0 <= shard && shard <= maxShard
	sequenceFits := 0 <= sequence && sequence <= maxSequence
	if !timeFits || !shardFits || !sequenceFits {
		return 0, ErrOutOfRange
	}

	return ID(ms)<<timeShift | ID(shard)<<shardShift | ID(sequence), nil
}

// Split is the inverse of Compose.
func (id ID) Split() (ms int64, shard, sequence int) {
	// Shift before converting, because an int64 would treat the ID's top bit as a sign.
	ms = int64(id >> timeShift)
	shard = int((id >> shardShift) & maxShard)
	sequence = int(id & maxSequence)
	return ms, shard, sequence
}

// A Clock returns the time in milliseconds, which is never negative.
type Clock func() int64

// A Generator generates the IDs for one logical shard.
type Generator struct {
	clock        Clock
	shard        int
	lastTime     int64 // The timestamp of the last ID.
	nextSequence int   // The first unused sequence number for that timestamp.
}

// NewGenerator is for a valid shard that has no IDs yet.
func NewGenerator(shard int, clock Clock) *Generator {
	return &Generator{clock: clock, shard: shard}
}

// Resume is called after a restart, with the last ID that the shard generated.
func Resume(last ID, clock Clock) *Generator {
	// Continue from the last ID, because the clock may have jumped back during the restart.
	ms, shard, sequence := last.Split()
	return &Generator{clock: clock, shard: shard, lastTime: ms, nextSequence: sequence + 1}
}

// Next returns ErrOutOfRange if the clock's time doesn't fit in an ID. A call that fails changes nothing.
func (g *Generator) Next() (ID, error) {
	// Only follow the clock forward. If it stalls or jumps back, keep counting under the last timestamp,
	// because an earlier one could repeat an ID.
	ms, sequence := g.lastTime, g.nextSequence
	if now := g.clock(); now > ms {
		ms, sequence = now, 0
	}

	// Wrapping around would repeat an ID, so the caller has to wait until the clock passes ms.
	if sequence > maxSequence {
		return 0, &ExhaustedError{RetryAt: ms + 1}
	}

	id, err := Compose(ms, g.shard, sequence)
	if err != nil {
		return 0, err
	}

	g.lastTime, g.nextSequence = ms, sequence+1
	return id, nil
}

// A ShardMap maps logical shards to servers. There are 1 to 8,192 of each.
type ShardMap struct {
	serverByShard []int
}

func NewShardMap(shards, servers int) *ShardMap {
	m := &ShardMap{serverByShard: make([]int, shards)}
	for shard := range shards {
		m.serverByShard[shard] = shard % servers
	}
	return m
}

func (m *ShardMap) ShardOf(user uint64) int {
	return int(user % uint64(len(m.serverByShard)))
}

// ServerOf finds a photo's server from its ID alone.
func (m *ShardMap) ServerOf(photo ID) int {
	_, shard, _ := photo.Split()
	return m.serverByShard[shard]
}

// Move moves one shard, possibly to a new server.
func (m *ShardMap) Move(shard, server int) {
	// IDs contain the logical shard instead of the server, so none of them has to change.
	m.serverByShard[shard] = server
}
