package shardedid_test

import (
	"errors"
	"fmt"
	"math"
	"slices"
	"testing"

	. "exercises/06_system_design_problems/instagram_sharded_ids/go"
	"kit/check"
)

func pack(ms int64, shard, sequence int) ID { return (ID(ms)*8192+ID(shard))*1024 + ID(sequence) }

func TestComposeAndSplitAgreeOnEveryBit(t *testing.T) {
	ids := []ID{11637205501278089, 0, math.MaxUint64}
	for bit := range 64 {
		ids = append(ids, 1<<bit)
	}
	for _, id := range ids {
		ms, shard, sequence := int64(id/1024/8192), int(id/1024%8192), int(id%1024)
		what := fmt.Sprintf("Compose(%d, %d, %d)", ms, shard, sequence)
		actual, err := Compose(ms, shard, sequence)
		check.NoError(t, what, err)
		check.Equal(t, what, uint64(actual), uint64(id))
		a, b, c := id.Split()
		check.Equal(t, fmt.Sprintf("ID(%d).Split()", id), []any{a, b, c}, []any{ms, shard, sequence})
	}
}

func TestComposeRejectsValuesThatDoNotFit(t *testing.T) {
	for field, limit := range []int64{1 << 41, 1 << 13, 1 << 10} {
		for _, value := range []int64{limit, -1, 8 * limit, 1 << 62, math.MinInt64} {
			args := []int64{1, 1, 1}
			args[field] = value
			_, err := Compose(args[0], int(args[1]), int(args[2]))
			check.ErrorIs(t, fmt.Sprintf("Compose(%d, %d, %d)", args[0], args[1], args[2]), err, ErrOutOfRange)
		}
	}
}

// A shard compares a generator with a model.
type shard struct {
	t          *testing.T
	number     int
	generator  *Generator
	last       int64 // The last ID without its shard bits, or -1.
	now, drift int64 // The clock moves by drift after the first read in a call.
	readings   []int64
	history    check.History
}

func newShard(t *testing.T, number int) *shard {
	s := &shard{t: t, number: number, last: -1}
	s.history.Add("NewGenerator(shard %d)", number)
	s.generator = NewGenerator(number, s.clock)
	return s
}

func (s *shard) clock() int64 {
	if len(s.readings) > 1000 {
		panic("Next keeps reading the clock, but it must not wait (rule 4)")
	}
	now := s.now + s.drift*int64(min(1, len(s.readings)))
	s.readings = append(s.readings, now)
	return now
}

func (s *shard) restart() *shard {
	s.history.Add("Resume(the last ID)")
	s.generator = Resume(pack(s.last/1024, s.number, int(s.last%1024)), s.clock)
	return s
}

func describe(id ID, err error) string {
	var exhausted *ExhaustedError
	switch {
	case err == nil:
		return fmt.Sprintf("timestamp %d, shard %d, sequence %d", id/1024/8192, id/1024%8192, id%1024)
	case errors.Is(err, ErrOutOfRange):
		return "ErrOutOfRange"
	case !errors.As(err, &exhausted):
		return check.Show(err)
	case exhausted == nil:
		return "a non-nil error that holds a nil *ExhaustedError"
	}
	return fmt.Sprintf("an *ExhaustedError with RetryAt %d", exhausted.RetryAt)
}

func (s *shard) expected(now int64) string {
	next := max(s.last+1, now*1024)
	if now >= 1<<41 {
		return describe(0, ErrOutOfRange)
	}
	if next/1024 > max(now, s.last/1024) {
		return describe(0, &ExhaustedError{RetryAt: next / 1024})
	}
	return describe(pack(next/1024, s.number, int(next%1024)), nil)
}

// next calls Next count times at the time now. The result may follow from any reading of the clock.
func (s *shard) next(count int, now int64) *shard {
	defer s.history.ReportPanic(s.t)
	what := s.history.Add("%d x Next() at %d ms", count, now)
	for i := range count {
		s.now, s.readings = now, nil
		id, err := s.generator.Next()
		actual := describe(id, err)
		if !slices.ContainsFunc(append(s.readings, now), func(at int64) bool { return s.expected(at) == actual }) {
			check.Fail(s.t, fmt.Sprintf("call %d of %s", i+1, what), s.expected(now), actual)
		}
		if err == nil {
			s.last = int64(id/1024/8192*1024 + id%1024)
		}
	}
	return s
}

func TestTheSequenceRestartsInEachMillisecond(t *testing.T) {
	newShard(t, 5).next(3, 100).next(2, 101).next(1, 500)
	newShard(t, 0).next(3, 0)
}

func TestIDsIncreaseWhenTheClockJumpsBackward(t *testing.T) {
	newShard(t, 5).next(2, 100).next(2, 40).next(1, 41).next(1, 100).next(1, 101)
	for _, drift := range []int64{-5, -1, 1} {
		s := newShard(t, 5).next(2, 100)
		s.drift = drift
		s.history.Add("the clock now moves by %d ms after a call's first read", drift)
		s.next(2, 100).next(2, 101).next(2, 103)
	}
}

func TestAFailedCallChangesNothing(t *testing.T) {
	newShard(t, 5).next(1027, 100).next(2, 40).next(1, 100).next(2, 101)
	newShard(t, 5).next(2, 100).next(1, 1<<41).next(1, 100).next(1, 1<<41-1)
}

func TestAResumedGeneratorContinues(t *testing.T) {
	newShard(t, 5).next(2, 100).restart().next(1, 100).restart().next(1, 40).restart().next(1, 101)
	newShard(t, 8191).next(1024, 100).restart().next(1, 100).next(1, 101)
	newShard(t, 0).next(1, 0).restart().next(1, 0)
}

func TestMatchesTheModelWithARandomClock(t *testing.T) {
	for rng, size := range check.Cases(60, 12) {
		now := check.Pick[int64](rng, 100, 1<<40-2)
		s := newShard(t, check.Pick(rng, 0, 1341, 8191))
		for range size {
			now += rng.Int64N(6) - 2
			if s.next(check.Pick(rng, 1, 1, 2, 512), now); rng.IntN(3) == 0 {
				s.restart()
			}
		}
	}
}

func TestAUsersShardDoesNotDependOnTheServers(t *testing.T) {
	for _, shards := range []int{2000, 1, 7, 8192} {
		m := NewShardMap(shards, 3)
		for _, user := range []uint64{31341, 0, 1<<32 + 1, math.MaxUint64} {
			what := fmt.Sprintf("NewShardMap(%d, 3).ShardOf(%d)", shards, user)
			check.Equal(t, what, m.ShardOf(user), int(user%uint64(shards)))
		}
	}
}

func TestMovingAShardAffectsOnlyThatShard(t *testing.T) {
	var history check.History
	defer history.ReportPanic(t)
	for rng, size := range check.Cases(200, 20) {
		shards, servers := check.Pick(rng, 1, 7, 2000, 8192), check.Pick(rng, 1, 3, 300, 8192)
		history = check.History{}
		history.Add("NewShardMap(%d, %d)", shards, servers)
		m, moved := NewShardMap(shards, servers), map[int]int{}
		for range size {
			number := check.Pick(rng, 0, 1, 4, 8191) % shards
			if rng.IntN(3) == 0 {
				moved[number] = check.Pick(rng, 0, 1, 8191)
				history.Add("Move(%d, %d)", number, moved[number])
				m.Move(number, moved[number])
			}
			expected, ok := moved[number]
			if !ok {
				expected = number % servers
			}
			photo := pack(rng.Int64N(1<<41), number, rng.IntN(1024))
			check.Equal(t, history.Add("ServerOf(a photo on shard %d)", number), m.ServerOf(photo), expected)
		}
		check.Equal(t, history.Add("ShardOf(31341)"), m.ShardOf(31341), 31341%shards)
	}
}
