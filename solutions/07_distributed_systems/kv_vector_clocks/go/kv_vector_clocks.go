package replica

import "maps"

type Dot struct {
	Replica string
	Counter uint64
}

// A VersionVector has a counter for each replica. A missing counter is 0.
type VersionVector map[string]uint64

func (v VersionVector) covers(dot Dot) bool { return v[dot.Replica] >= dot.Counter }

// An Entry's maps may be nil if they are empty.
type Entry struct {
	Siblings map[Dot]string
	Context  VersionVector
}

// A Replica is used by one goroutine.
type Replica struct {
	name    string
	entries map[string]Entry
}

func New(name string) *Replica {
	return &Replica{name: name, entries: map[string]Entry{}}
}

func (r *Replica) Get(key string) Entry {
	entry := r.entries[key]
	return Entry{maps.Clone(entry.Siblings), maps.Clone(entry.Context)}
}

func (r *Replica) Put(key, value string, seen VersionVector) {
	r.Delete(key, seen)
	entry := r.entries[key]
	entry.Context[r.name]++
	entry.Siblings[Dot{r.name, entry.Context[r.name]}] = value
}

func (r *Replica) Delete(key string, seen VersionVector) {
	// A tombstone is an entry that has heard of these writes and kept none of them.
	r.Merge(key, Entry{Context: seen})
}

// Merge merges in an entry that a replica's Get has returned.
func (r *Replica) Merge(key string, other Entry) {
	own, ok := r.entries[key]
	if !ok {
		own = Entry{map[Dot]string{}, VersionVector{}}
		r.entries[key] = own
	}
	for dot := range own.Siblings {
		if _, kept := other.Siblings[dot]; !kept && other.Context.covers(dot) {
			delete(own.Siblings, dot)
		}
	}
	for dot, value := range other.Siblings {
		if !own.Context.covers(dot) {
			own.Siblings[dot] = value
		}
	}
	for name, counter := range other.Context {
		own.Context[name] = max(own.Context[name], counter)
	}
}
