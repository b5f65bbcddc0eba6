package main

import (
	"container/heap"
	"errors"
	"math"
	"time"
)

// never is the deadline of a key without a TTL. All times are Unix times in milliseconds.
const never int64 = math.MaxInt64

// evictionSamples is the number of keys that are compared to choose one to evict.
const evictionSamples = 5

type entry struct {
	value    string
	key      string
	deadline int64
	index    int    // The entry's position in the heap, if it has a deadline.
	lastUsed uint64 // The store's clock at that moment.
}

// A change is a key's new state, which doesn't depend on its old one.
type change struct {
	key, value string
	deadline   int64
	deleted    bool
}

// A store holds the keys. It isn't safe for concurrent use.
type store struct {
	entries   map[string]*entry
	deadlines deadlineHeap
	now       int64
	limit     int // 0 means no limit.
	usage     int
	clock     uint64 // Counts uses.
	changes   []change
}

func newStore(limit int) *store {
	return &store{entries: make(map[string]*entry), limit: limit}
}

func (s *store) has(key string) bool {
	return s.entries[key] != nil
}

func (s *store) get(key string) (string, bool) {
	e := s.entries[key]
	if e == nil {
		return "", false
	}
	s.touch(e)
	return e.value, true
}

func (s *store) put(pairs map[string]string, deadline int64) error {
	size := 0
	for key, value := range pairs {
		size += len(key) + len(value)
	}
	if s.limit > 0 && size > s.limit {
		return errors.New("OOM the data is larger than MAXMEMORY")
	}
	before := s.clock
	for key, value := range pairs {
		s.insert(key, value, deadline)
		s.changes = append(s.changes, change{key: key, value: value, deadline: deadline})
	}
	s.evict(before)
	return nil
}

func (s *store) delete(key string) bool {
	if !s.has(key) {
		return false
	}
	s.remove(key)
	s.changes = append(s.changes, change{key: key, deleted: true})
	return true
}

func (s *store) deadline(key string) int64 {
	if e := s.entries[key]; e != nil {
		return e.deadline
	}
	return never
}

// setDeadline changes the deadline of a key that exists.
func (s *store) setDeadline(key string, deadline int64) {
	value := s.entries[key].value
	s.insert(key, value, deadline)
	s.changes = append(s.changes, change{key: key, value: value, deadline: deadline})
}

// expire advances now, and removes every key that is overdue. It runs before each command,
// so a command never sees an expired key, and no key expires in the middle of a command.
func (s *store) expire() {
	s.now = time.Now().UnixMilli()
	for len(s.deadlines) > 0 && s.deadlines[0].deadline < s.now {
		// This needs no record, because the deadline already has one.
		s.remove(s.deadlines[0].key)
	}
}

// evict deletes keys until the rest fit, but spares those used after the given clock reading.
// Like Redis, it approximates LRU: iteration over a map starts at a random key.
func (s *store) evict(spareAfter uint64) {
	for s.limit > 0 && s.usage > s.limit {
		var oldest *entry
		samples := 0
		for _, e := range s.entries {
			if e.lastUsed > spareAfter {
				continue
			}
			if oldest == nil || e.lastUsed < oldest.lastUsed {
				oldest = e
			}
			if samples++; samples == evictionSamples {
				break
			}
		}
		s.delete(oldest.key)
	}
}

func (s *store) touch(e *entry) {
	s.clock++
	e.lastUsed = s.clock
}

// takeChanges returns what commands have changed since the last call.
func (s *store) takeChanges() []change {
	changes := s.changes
	s.changes = nil
	return changes
}

// apply repeats recorded changes, without evicting or recording anything.
func (s *store) apply(changes []change) {
	for _, c := range changes {
		if c.deleted {
			s.remove(c.key)
		} else {
			s.insert(c.key, c.value, c.deadline)
		}
	}
}

// snapshot doesn't copy the bytes of keys and values, because strings are immutable.
func (s *store) snapshot() []change {
	changes := make([]change, 0, len(s.entries))
	for _, e := range s.entries {
		changes = append(changes, change{key: e.key, value: e.value, deadline: e.deadline})
	}
	return changes
}

func (s *store) insert(key, value string, deadline int64) {
	s.remove(key)
	e := &entry{key: key, value: value, deadline: deadline}
	s.entries[key] = e
	s.usage += len(key) + len(value)
	s.touch(e)
	if deadline != never {
		heap.Push(&s.deadlines, e)
	}
}

func (s *store) remove(key string) {
	e := s.entries[key]
	if e == nil {
		return
	}
	delete(s.entries, key)
	s.usage -= len(key) + len(e.value)
	if e.deadline != never {
		heap.Remove(&s.deadlines, e.index)
	}
}
